//! Delivers the `operator`'s orders to replicas: leadership transfers and membership changes.

use crate::raft::{Change, Log, Node, NodeSet, Term};
use crate::scenario::{Action, Order, write_action};
use crate::sim::clients::operator::OrderRequest;
use crate::sim::replica::Replica;
use crate::trace::record::RecordKind;

use super::Cluster;

#[doc(hidden)]
impl Cluster {
    /// Handles an action that only a leader can carry out.
    #[cold]
    #[inline(never)]
    pub(super) fn order(&mut self, action: &Action) {
        if let &Action::Transfer(to) = action {
            self.order_leader(Order::HandOver(to));
            return;
        }

        // The run's hash does not cover the contents of entries, so a configuration has to be added here.
        self.transport.hash.mix_bytes(write_action(action).as_bytes());

        match *action {
            Action::Change(change) => self.order_leader(Order::Change(change)),
            Action::Ask { whom, order } => {
                self.submit_order(OrderRequest { to: whom, order, is_explicit: true });
            }
            _ => unreachable!("only orders are declared with this effect"),
        }
    }

    /// Gives an order to the current leader.
    #[inline(never)]
    fn order_leader(&mut self, order: Order) {
        let leader = self.newest_leader().map(Node::id);
        let Some(request) = self.operator.address(order, leader) else {
            self.record(None, RecordKind::NobodyLeads);
            return;
        };

        // Without a leader the order will be refused, and that need not wait for a disk.
        if leader.is_some() || self.replica(request.to).is_some_and(Replica::is_paused) {
            self.submit_order(request);
        } else {
            self.execute_order(request);
        }
    }

    /// Gives an order to a replica now, or puts it into the replica's backlog.
    fn submit_order(&mut self, request: OrderRequest) {
        if let Some(replica) = self.replicas.get_mut(request.to.index())
            && (replica.is_blocked(self.now, &self.replica_config) || !replica.backlog.is_empty())
        {
            replica.backlog.orders.push_back(request);
            self.refresh_deadline(request.to);
        } else {
            self.execute_order(request);
        }
    }

    /// Handles an order that has waited in a backlog. The leader may have changed meanwhile.
    pub(super) fn execute_delayed_order(&mut self, request: OrderRequest) {
        let leader = self.newest_leader().map(Node::id);
        if request.is_explicit || leader == Some(request.to) {
            self.execute_order(request);
            return;
        }

        match (leader, request.order) {
            (None, Order::Change(change)) => self.operator.ask_next_leader(change),
            _ => self.order_leader(request.order),
        }
    }

    /// Passes an order to a replica's node, which refuses it unless it leads.
    fn execute_order(&mut self, request: OrderRequest) {
        let receiver = self.replica(request.to).and_then(Replica::node).map(|node| (node.id(), node.term()));
        if request.is_explicit && receiver.is_none() {
            self.record(Some(request.to.into()), RecordKind::AskedWhileDown);
            return;
        }

        let first_record = self.records.len();
        self.with_replica(request.to, |replica, context| match request.order {
            Order::HandOver(to) => replica.transfer(to, context),
            Order::Change(change) => replica.change(change, context),
        });

        self.operator.observe(request, receiver, &self.records[first_record..]);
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
        let mut requests = self.replicas.iter().flat_map(|replica| &replica.backlog.orders).rev();

        requests.find_map(|request| match request.order {
            Order::Change(change) if !request.is_explicit || Some(request.to) == leader => Some(change),
            _ => None,
        })
    }

    fn has_waiting_orders(&self, node: &Node) -> bool {
        !self.replicas[node.id().index()].backlog.orders.is_empty()
    }

    /// Asks the current leader for a change that an earlier one did not finish.
    #[cold]
    pub(super) fn retry_change(&mut self) {
        let leader = self.newest_leader().map(|leader| leader.id().into());

        if let Some(order) = self.operator.take_retry() {
            self.record(leader, RecordKind::ChangeAskedAgain);
            self.order_leader(order);
        }
    }
}
