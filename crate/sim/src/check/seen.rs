//! The last known state of each replica, to compare with its state after the next event.

use crate::raft::{Configuration, Event, LogIndex, NodeId, NodeSet, Progress, Term};
use crate::sim::{RecordKind, Replica};

/// The last known state of a replica. A crash resets all but the durable term.
#[derive(Clone, Debug, Default)]
pub(super) struct Seen {
    /// The term on its disk, which survives crashes.
    pub durable_term: Term,
    /// Its current term.
    pub term: Term,
    /// Whether it is the leader.
    pub leads: bool,
    /// The end of its log, updated with each record.
    pub last: LogIndex,
    /// Its commit index, updated with each record.
    pub commit: LogIndex,
    /// Its commit index after the previous event.
    pub settled_commit: LogIndex,
    /// The last entry it applied.
    pub applied: LogIndex,
    /// Its configuration after the previous event.
    pub configuration: Configuration,
    /// If it is the leader, the matchIndex of each replica.
    matched: [LogIndex; NodeSet::CAPACITY as usize],
}

impl Seen {
    /// Updates the state from a record. `Appended` and `Committed` records are handled by the caller.
    pub(super) fn happened(&mut self, kind: &RecordKind) {
        match *kind {
            RecordKind::Node(Event::BecameLeader { .. }) => {
                self.leads = true;
                self.matched = Default::default();
            }
            RecordKind::Node(
                Event::BecameFollower { .. }
                | Event::BecameCandidate { .. }
                | Event::LostQuorum { .. }
                | Event::Resigned { .. },
            ) => self.leads = false,
            RecordKind::Node(Event::Truncated { from, .. }) => self.last = from.previous(),
            RecordKind::Node(Event::Installed { index, kept, .. }) => {
                self.commit = index;
                self.last = LogIndex(index.0 + kept);
            }
            RecordKind::Crashed { .. } => *self = Self { durable_term: self.durable_term, ..Self::default() },
            _ => {}
        }
    }

    /// Updates the state at the end of an event.
    #[inline]
    pub(super) fn changed(&mut self, replica: &Replica) {
        self.durable_term = replica.disk().durable().0.term;
        let Some(node) = replica.node() else { return };
        self.term = node.term();
        self.last = node.log().last_index();
        self.commit = node.commit_index();
        self.settled_commit = self.commit;
        self.applied = replica.applied();
        self.configuration = node.configuration();
    }

    /// The matchIndex that this leader last had for `node`.
    #[inline]
    pub(super) fn matched(&self, node: NodeId) -> LogIndex {
        self.matched[node.index()]
    }

    /// Records this leader's progress for `node`.
    #[inline]
    pub(super) fn learnt(&mut self, node: NodeId, known: &Progress) {
        self.matched[node.index()] = known.matched;
    }
}
