//! Delivers the `operator`'s requests to replicas: leadership transfers and membership changes.

use crate::raft::{Change, Log, Node, NodeSet, Term};
use crate::scenario::{Action, OperatorRequest, write_action};
use crate::sim::clients::operator::AddressedRequest;
use crate::sim::replica::Replica;
use crate::trace::record::RecordKind;

use super::Cluster;

#[doc(hidden)]
impl Cluster {
    /// Handles an action that only a leader can carry out.
    #[cold]
    #[inline(never)]
    pub(super) fn operate(&mut self, action: &Action) {
        if let &Action::Transfer(to) = action {
            self.request_from_leader(OperatorRequest::Transfer(to));
            return;
        }

        // The run's hash does not cover the contents of entries, so a configuration has to be added here.
        self.transport.hash.mix_bytes(write_action(action).as_bytes());

        match *action {
            Action::Change(change) => self.request_from_leader(OperatorRequest::Change(change)),
            Action::Ask { whom, request } => {
                self.submit_operator_request(AddressedRequest { to: whom, request, is_explicit: true });
            }
            _ => unreachable!("only the operator's requests are declared with this effect"),
        }
    }

    /// Gives a request to the current leader.
    #[inline(never)]
    fn request_from_leader(&mut self, request: OperatorRequest) {
        let leader = self.newest_leader().map(Node::id);
        let Some(addressed) = self.operator.address(request, leader) else {
            self.record(None, RecordKind::NobodyLeads);
            return;
        };

        // Without a leader the request will be refused, and that need not wait for a disk.
        if leader.is_some() || self.replica(addressed.to).is_some_and(Replica::is_paused) {
            self.submit_operator_request(addressed);
        } else {
            self.execute_operator_request(addressed);
        }
    }

    /// Gives a request to a replica now, or puts it into the replica's backlog.
    fn submit_operator_request(&mut self, addressed: AddressedRequest) {
        if let Some(replica) = self.replicas.get_mut(addressed.to.index())
            && (replica.is_blocked(self.now, &self.replica_config) || !replica.backlog.is_empty())
        {
            replica.backlog.operator_requests.push_back(addressed);
            self.refresh_deadline(addressed.to);
        } else {
            self.execute_operator_request(addressed);
        }
    }

    /// Handles a request that has waited in a backlog. The leader may have changed meanwhile.
    pub(super) fn execute_delayed_operator_request(&mut self, addressed: AddressedRequest) {
        let leader = self.newest_leader().map(Node::id);
        if addressed.is_explicit || leader == Some(addressed.to) {
            self.execute_operator_request(addressed);
            return;
        }

        match (leader, addressed.request) {
            (None, OperatorRequest::Change(change)) => self.operator.ask_next_leader(change),
            _ => self.request_from_leader(addressed.request),
        }
    }

    /// Passes a request to a replica's node, which refuses it unless it leads.
    fn execute_operator_request(&mut self, addressed: AddressedRequest) {
        let receiver =
            self.replica(addressed.to).and_then(Replica::node).map(|node| (node.id(), node.term()));
        if addressed.is_explicit && receiver.is_none() {
            self.record(Some(addressed.to.into()), RecordKind::AskedWhileDown);
            return;
        }

        let first_record = self.records.len();
        self.with_replica(addressed.to, |replica, context| match addressed.request {
            OperatorRequest::Transfer(to) => replica.transfer(to, context),
            OperatorRequest::Change(change) => replica.change(change, context),
        });

        self.operator.observe(addressed, receiver, &self.records[first_record..]);
    }

    /// Whether exactly these voters are the committed configuration, and no other change is under way.
    pub fn has_committed_voters(&self, voters: NodeSet) -> bool {
        let end_of = |log: &Log| (log.last_term(), log.last_index());
        let newest_end = self.replicas.iter().map(|replica| end_of(replica.log())).max();

        self.replicas.iter().any(|replica| {
            let Some(node) = replica.node() else { return false };
            let (log, current) = (replica.log(), node.configuration());
            let keeps_it = |change: Change| change.of(current) == current;

            // If the newest log has a committed entry of its last term, no other log can replace it (§5.4).
            let is_final = Some(end_of(log)) == newest_end
                && log.term_at(node.commit_index()) == Some(log.last_term())
                && node.configured_at() <= node.commit_index();

            is_final
                && keeps_it(Change::Configure { voters, learners: NodeSet::default() })
                && self.operator.unfinished_change().is_none_or(keeps_it)
                && !self.has_waiting_orders(node)
        })
    }

    /// The leader, if it would start a change now. `asked_in` is the term in which the caller last asked, or zero.
    pub fn leader_to_ask(&self, asked_in: Term) -> Option<&Node> {
        let leader = self.newest_leader()?;

        // Asking again would start the new voters' round of catching up anew.
        let is_working = leader.term() == asked_in && leader.is_waiting_for_catch_up();
        (leader.accepts_changes() && !is_working && !self.has_waiting_orders(leader)).then_some(leader)
    }

    /// The last change that waits in a backlog, unless it is for a replica that will refuse it as a follower.
    pub fn waiting_change(&self) -> Option<Change> {
        let leader = self.newest_leader().map(Node::id);
        let mut requests = self.replicas.iter().flat_map(|replica| &replica.backlog.operator_requests).rev();

        requests.find_map(|addressed| match addressed.request {
            OperatorRequest::Change(change) if !addressed.is_explicit || Some(addressed.to) == leader => {
                Some(change)
            }
            _ => None,
        })
    }

    fn has_waiting_orders(&self, node: &Node) -> bool {
        !self.replicas[node.id().index()].backlog.operator_requests.is_empty()
    }

    /// Asks the current leader for a change that an earlier one did not finish.
    #[cold]
    pub(super) fn retry_change(&mut self) {
        let leader = self.newest_leader().map(|leader| leader.id().into());

        if let Some(request) = self.operator.take_retry() {
            self.record(leader, RecordKind::ChangeAskedAgain);
            self.request_from_leader(request);
        }
    }
}
