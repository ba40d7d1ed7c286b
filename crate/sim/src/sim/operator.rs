//! The operator, who asks leaders for transfers and configuration changes, and repeats a change until it is done.
//!
//! A leader that waits for a new voter to catch up remembers this only in memory (dissertation §4.2.1). The next leader
//! finds a learner in its log, but does not know that it should become a voter. Nor does it know about a configuration
//! that reached nobody. So each new leader is asked for the change again, until it is done or refused, or another one
//! is requested.
//!
//! The operator does not know the cluster. It is told who leads and how replicas react, and returns what to ask.

use crate::raft::{Change, Event, Node, NodeId, Term};

use super::action::Order;
use crate::trace::record::{Record, What};

/// What the operator asks of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Ask {
    pub whom: NodeId,
    pub order: Order,
    /// Whether the user named this replica. Otherwise the order is for the current leader.
    pub named: bool,
}

/// The operator of a cluster.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Operator {
    unfinished: Option<Unfinished>,
}

/// A change that is not done yet.
#[derive(Clone, Copy, Debug)]
struct Unfinished {
    change: Change,
    /// The leader that accepted it, and its term. `None` if it has yet to be asked of a leader.
    by: Option<(NodeId, Term)>,
}

impl Operator {
    /// Whom to ask for this, given who leads. `None` if there is nobody to ask. Then an earlier change is not requested
    /// again either.
    pub fn ask(&mut self, order: Order, leader: Option<NodeId>) -> Option<Ask> {
        let whom = match (leader, order) {
            (Some(leader), _) => leader,
            // The target reports that it does not lead.
            (None, Order::HandOver(to)) => to,
            (None, Order::Change(_)) => {
                self.unfinished = None;
                return None;
            }
        };
        Some(Ask { whom, order, named: false })
    }

    /// Notes how a replica reacted. `by` is that replica, and its term when it was asked.
    pub fn hear(&mut self, ask: Ask, by: Option<(NodeId, Term)>, reaction: &[Record]) {
        let Order::Change(change) = ask.order else { return };
        let begun = |record: &Record| matches!(record.what, What::Node(Event::ChangeBegun { .. }));
        let before = self.unfinished;
        self.unfinished = match (reaction.iter().any(begun), ask.named) {
            (true, false) => Some(Unfinished { change, by }),
            // A refused change is not requested again. Nor is an earlier one, unless this leader still works on it.
            (false, false) => before.filter(|before| before.by == by),
            // Users who name a replica want to see how that one reacts, so this change is not repeated. The leader has
            // dropped its earlier one in favor of it.
            (true, true) => before.filter(|before| before.by != by),
            (false, true) => before,
        };
    }

    /// The leader crashed or was replaced before it heard of a change, so the next one is asked.
    pub const fn ask_next_leader(&mut self, change: Change) {
        self.unfinished = Some(Unfinished { change, by: None });
    }

    /// Whether there is a change that may have to be requested again.
    #[inline]
    pub const fn has_unfinished(&self) -> bool {
        self.unfinished.is_some()
    }

    /// Whether to request the change again now: as soon as another leader accepts changes.
    pub fn wants_to_ask_again(&mut self, leader: Option<&Node>) -> bool {
        let leader = leader.filter(|leader| leader.takes_changes());
        let (Some(Unfinished { change, by }), Some(leader)) = (self.unfinished, leader) else { return false };
        let is_done = change.of(leader.configuration()) == leader.configuration();
        if !is_done && by != Some((leader.id(), leader.term())) {
            return true;
        }
        // If this leader no longer works on the change, it has given it up, and recorded that.
        if is_done || !leader.awaits_newcomers() {
            self.unfinished = None;
        }
        false
    }

    /// Takes the change that is requested again.
    pub fn ask_again(&mut self) -> Option<Order> {
        self.unfinished.take().map(|unfinished| Order::Change(unfinished.change))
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
            cluster.newest_leader().is_some_and(Node::takes_changes)
        });
        assert!(is_ready);
        run
    }

    /// The operator after this replica has accepted the change.
    fn accepted(change: Change, by: (NodeId, Term)) -> Operator {
        let mut operator = Operator::default();
        let ask = operator.ask(Order::Change(change), Some(by.0)).expect("somebody leads");
        operator.hear(ask, Some(by), &[begun()]);
        operator
    }

    fn begun() -> Record {
        let (voters, learners) = (NodeSet::first(4), NodeSet::default());
        let what = What::Node(Event::ChangeBegun { voters, learners });
        Record { at: Micros::ZERO, subject: None, what, message: None }
    }

    #[test]
    fn only_another_leader_is_asked_for_a_change_again() {
        let run = led();
        let leader = run.cluster().newest_leader().expect("it leads");
        let (id, term) = (leader.id(), leader.term());
        let mut operator = accepted(REMOVE, (id, Term(term.0 - 1)));
        assert!(!operator.wants_to_ask_again(None), "nobody leads");
        assert!(operator.wants_to_ask_again(Some(leader)), "it leads in a later term");
        assert_eq!(operator.ask_again(), Some(Order::Change(REMOVE)));
        assert!(!operator.has_unfinished());

        let mut operator = accepted(REMOVE, (id, term));
        assert!(!operator.wants_to_ask_again(Some(leader)));
        assert!(!operator.has_unfinished(), "the leader has given up");
    }

    #[test]
    fn a_change_that_is_done_is_not_asked_for_again() {
        let run = led();
        let mut operator = Operator::default();
        operator.ask_next_leader(Change::AddVoter(NodeId(4)));
        assert!(!operator.wants_to_ask_again(run.cluster().newest_leader()));
        assert!(!operator.has_unfinished());
    }

    #[test]
    fn without_a_leader_only_a_transfer_is_asked_for() {
        let mut operator = accepted(REMOVE, (NodeId(0), Term(1)));
        let order = Order::HandOver(NodeId(2));
        assert_eq!(operator.ask(order, None), Some(Ask { whom: NodeId(2), order, named: false }));
        assert!(operator.has_unfinished());
        assert_eq!(operator.ask(Order::Change(REMOVE), None), None);
        assert!(!operator.has_unfinished());
    }

    #[test]
    fn an_earlier_change_is_kept_while_its_leader_works_on_it() {
        let by = (NodeId(0), Term(1));
        for (named, is_begun, asked, kept) in [
            (false, false, by, true),
            (false, false, (NodeId(0), Term(2)), false),
            (true, false, by, true),
            (true, true, by, false),
            (true, true, (NodeId(1), Term(1)), true),
        ] {
            let mut operator = accepted(REMOVE, by);
            let order = Order::Change(Change::Remove(NodeId(3)));
            let reaction = if is_begun { vec![begun()] } else { Vec::new() };
            operator.hear(Ask { whom: asked.0, order, named }, Some(asked), &reaction);
            let left = operator.ask_again();
            assert_eq!(left, kept.then_some(Order::Change(REMOVE)), "{named} {is_begun} {asked:?}");
        }
    }
}
