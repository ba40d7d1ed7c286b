//! Switches that take corrections of a leader's pacing back, so that stored runs replay. This is not part of the algorithm.

use crate::raft::node::Node;
use crate::raft::progress::{Pace, Progress};
use crate::raft::types::{LogIndex, Micros, NodeId};

/// When a leader sends what to a follower. A new node has everything on.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pacing {
    /// A leader keeps the entries that a follower needs after a snapshot, and waits for an answer before it sends one.
    /// Without this, a slow or far follower may never catch up.
    pub keeps_backlog: bool,
    /// A leader sends a large batch or chunk again only if it is missing. Without this, it resends every unanswered one.
    pub asks_before_resending: bool,
    /// A leader resends a lost batch at once. Without this, it probes first, doubles its gap, and repeats an unanswered
    /// question only after a heartbeat interval.
    pub recovers_quickly: bool,
}

impl Pacing {
    /// Everything on.
    pub const DEFAULT: Self =
        Self { keeps_backlog: true, asks_before_resending: true, recovers_quickly: true };
}

impl Node {
    /// Only for the simulation, before the node's first step.
    #[doc(hidden)]
    pub const fn set_pacing(&mut self, pacing: Pacing) {
        self.pacing = pacing;

        if !pacing.asks_before_resending {
            self.limits.small_message_bytes = usize::MAX;
        }
        if !pacing.keeps_backlog {
            self.limits.backlog_bytes = 0;
            self.limits.silences_before_snapshot = u8::MAX;
        }
    }

    /// Without a backlog, a leader keeps a responsive follower's entries without a limit, but only until the snapshot has
    /// arrived.
    pub(in crate::raft) fn discards_through(&self, now: Micros, discardable: LogIndex) -> LogIndex {
        if self.pacing.keeps_backlog {
            return discardable;
        }

        self.progress
            .iter()
            .filter(|progress| {
                matches!(progress.pace, Pace::Snapshot { .. }) && self.is_responsive(now, progress)
            })
            .map(Progress::match_index_after_snapshot)
            .fold(discardable, LogIndex::min)
    }

    /// Without a backlog, a leader switches to its latest snapshot if the first chunk is unanswered for an election timeout.
    pub(in crate::raft) fn abandons_snapshot(&self, now: Micros, to: NodeId) -> bool {
        let progress = &self.progress[to.index()];

        !self.pacing.keeps_backlog
            && !self.is_responsive(now, progress)
            && matches!(progress.pace, Pace::Snapshot { offset: 0, .. })
    }
}
