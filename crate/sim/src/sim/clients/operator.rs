//! The operator, who asks leaders for transfers and configuration changes, and repeats a change until it is done.
//!
//! A leader that waits for a new voter to catch up remembers this only in memory (dissertation §4.2.1). The next leader
//! finds a learner in its log, but does not know that it should become a voter. Nor does it know about a configuration
//! that reached nobody. So each new leader is asked for the change again, until it is done or refused, or another one
//! is requested.
//!
//! The operator does not know the cluster. It is told who leads and how replicas react, and returns what to ask.

use crate::raft::{Change, Event, Node, NodeId, Term};
use crate::scenario::OperatorRequest;
use crate::trace::record::{Record, RecordKind};

/// A request, and the replica that gets it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::sim) struct AddressedRequest {
    pub to: NodeId,
    pub request: OperatorRequest,
    /// Whether the user chose this replica. Otherwise the request is for the current leader.
    pub is_explicit: bool,
}

/// The operator of a cluster.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::sim) struct Operator {
    unfinished: Option<Unfinished>,
}

/// A change that is not done yet.
#[derive(Clone, Copy, Debug)]
struct Unfinished {
    change: Change,
    /// The leader that accepted it, and its term. `None` if no leader has heard of it yet.
    accepted_by: Option<(NodeId, Term)>,
}

impl Operator {
    /// Chooses the replica that gets a request. `None` if there is nobody to ask.
    pub fn address(&mut self, request: OperatorRequest, leader: Option<NodeId>) -> Option<AddressedRequest> {
        let to = match (leader, request) {
            (Some(leader), _) => leader,
            // The transfer's target will report that it does not lead.
            (None, OperatorRequest::Transfer(to)) => to,
            // A new change replaces an earlier one, even if it reaches nobody.
            (None, OperatorRequest::Change(_)) => {
                self.unfinished = None;
                return None;
            }
        };

        Some(AddressedRequest { to, request, is_explicit: false })
    }

    /// Notes how a replica reacted to a request. `receiver` is that replica, and its term when it was asked.
    pub fn observe(
        &mut self,
        addressed: AddressedRequest,
        receiver: Option<(NodeId, Term)>,
        reaction: &[Record],
    ) {
        let OperatorRequest::Change(change) = addressed.request else { return };
        let was_accepted =
            reaction.iter().any(|record| matches!(record.kind, RecordKind::Node(Event::ChangeBegun { .. })));

        let earlier = self.unfinished;
        self.unfinished = match (was_accepted, addressed.is_explicit) {
            (true, false) => Some(Unfinished { change, accepted_by: receiver }),
            // A refused change is not retried. Neither is an earlier one, unless this leader is still working on it.
            (false, false) => earlier.filter(|earlier| earlier.accepted_by == receiver),
            // Users who choose a replica want to see how that one reacts, so their change is not retried. But it
            // replaces any change that this leader was working on.
            (true, true) => earlier.filter(|earlier| earlier.accepted_by != receiver),
            (false, true) => earlier,
        };
    }

    /// The leader crashed or was replaced before it heard of a change, so the next one is asked.
    pub const fn ask_next_leader(&mut self, change: Change) {
        self.unfinished = Some(Unfinished { change, accepted_by: None });
    }

    /// Whether there is a change that may have to be requested again.
    #[inline]
    pub const fn has_unfinished(&self) -> bool {
        self.unfinished.is_some()
    }

    pub fn unfinished_change(&self) -> Option<Change> {
        self.unfinished.map(|unfinished| unfinished.change)
    }

    /// Whether to request the change again now: as soon as another leader accepts changes.
    pub fn should_retry(&mut self, leader: Option<&Node>) -> bool {
        let Some(Unfinished { change, accepted_by }) = self.unfinished else { return false };
        let Some(leader) = leader.filter(|leader| leader.accepts_changes()) else { return false };

        let is_done = change.of(leader.configuration()) == leader.configuration();
        if !is_done && accepted_by != Some((leader.id(), leader.term())) {
            return true;
        }

        // If the leader that accepted the change no longer waits for new voters, it has given up.
        if is_done || !leader.is_waiting_for_catch_up() {
            self.unfinished = None;
        }
        false
    }

    /// Takes the change that is requested again.
    pub fn take_retry(&mut self) -> Option<OperatorRequest> {
        self.unfinished.take().map(|unfinished| OperatorRequest::Change(unfinished.change))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Micros, NodeSet};
    use crate::sim::{Run, Scenario};

    const REMOVE: Change = Change::Remove(NodeId(4));

    /// A cluster of five whose leader accepts changes.
    fn led() -> Run<()> {
        let mut run = Run::new(&Scenario::default(), ());
        let is_ready = run.run_until_that(Micros::from_millis(5_000), |cluster| {
            cluster.newest_leader().is_some_and(Node::accepts_changes)
        });
        assert!(is_ready);
        run
    }

    /// The operator after this replica has accepted the change.
    fn accepted(change: Change, by: (NodeId, Term)) -> Operator {
        let mut operator = Operator::default();
        let ask = operator.address(OperatorRequest::Change(change), Some(by.0)).expect("somebody leads");
        operator.observe(ask, Some(by), &[begun()]);
        operator
    }

    fn begun() -> Record {
        let voters = NodeSet::first(4);
        let learners = NodeSet::default();
        let kind = RecordKind::Node(Event::ChangeBegun { voters, learners });
        Record { at: Micros::ZERO, subject: None, kind, message: None }
    }

    #[test]
    fn only_another_leader_is_asked_for_a_change_again() {
        let run = led();
        let leader = run.cluster().newest_leader().expect("it leads");
        let id = leader.id();
        let term = leader.term();
        let mut operator = accepted(REMOVE, (id, Term(term.0 - 1)));
        assert!(!operator.should_retry(None), "nobody leads");
        assert!(operator.should_retry(Some(leader)), "it leads in a later term");
        assert_eq!(operator.take_retry(), Some(OperatorRequest::Change(REMOVE)));
        assert!(!operator.has_unfinished());

        let mut operator = accepted(REMOVE, (id, term));
        assert!(!operator.should_retry(Some(leader)));
        assert!(!operator.has_unfinished(), "the leader has given up");
    }

    #[test]
    fn a_change_that_is_done_is_not_asked_for_again() {
        let run = led();
        let mut operator = Operator::default();
        operator.ask_next_leader(Change::AddVoter(NodeId(4)));
        assert!(!operator.should_retry(run.cluster().newest_leader()));
        assert!(!operator.has_unfinished());
    }

    #[test]
    fn without_a_leader_only_a_transfer_is_asked_for() {
        let mut operator = accepted(REMOVE, (NodeId(0), Term(1)));
        let request = OperatorRequest::Transfer(NodeId(2));
        assert_eq!(
            operator.address(request, None),
            Some(AddressedRequest { to: NodeId(2), request, is_explicit: false })
        );
        assert!(operator.has_unfinished());
        assert_eq!(operator.address(OperatorRequest::Change(REMOVE), None), None);
        assert!(!operator.has_unfinished());
    }

    #[test]
    fn an_earlier_change_is_kept_while_its_leader_works_on_it() {
        let by = (NodeId(0), Term(1));
        for (is_explicit, is_begun, asked, remains) in [
            (false, false, by, true),
            (false, false, (NodeId(0), Term(2)), false),
            (true, false, by, true),
            (true, true, by, false),
            (true, true, (NodeId(1), Term(1)), true),
        ] {
            let mut operator = accepted(REMOVE, by);
            let request = OperatorRequest::Change(Change::Remove(NodeId(3)));
            let reaction = if is_begun { vec![begun()] } else { Vec::new() };
            operator.observe(AddressedRequest { to: asked.0, request, is_explicit }, Some(asked), &reaction);
            let left = operator.take_retry();
            assert_eq!(
                left,
                remains.then_some(OperatorRequest::Change(REMOVE)),
                "{is_explicit} {is_begun} {asked:?}"
            );
        }
    }
}
