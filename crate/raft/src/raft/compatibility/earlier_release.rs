//! How leaders behaved in earlier releases, which saved runs need to replay. This is not part of the algorithm.
//!
//! In 1.6, a leader recovers slowly from the loss of a large batch: it probes before it resends the batch, doubles its
//! gap, and repeats an unanswered question only after a heartbeat interval.
//!
//! Up to 1.5, a leader resends every unanswered message, however large it is. Up to 1.4, it also keeps no backlog, and
//! does not wait for an answer before it sends a snapshot. A slow or far follower may then never catch up.

use crate::raft::node::Node;
use crate::raft::progress::{Pace, Progress};
use crate::raft::types::{LogIndex, Micros, NodeId};

/// The release whose behavior a node has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::raft) enum Release {
    UpTo1_4,
    UpTo1_6,
    Current,
}

impl Node {
    /// Behaves as in release 1.6. Only for the simulation, before the node's first step.
    #[doc(hidden)]
    pub const fn replay_release_1_6(&mut self) {
        self.release = Release::UpTo1_6;
    }

    /// Behaves as in release 1.5. Only for the simulation, before the node's first step.
    #[doc(hidden)]
    pub const fn replay_release_1_5(&mut self) {
        self.replay_release_1_6();
        self.limits.small_message_bytes = usize::MAX;
    }

    /// Behaves as up to release 1.4. Only for the simulation, before the node's first step.
    #[doc(hidden)]
    pub const fn replay_earlier_release(&mut self) {
        self.replay_release_1_5();
        self.limits.backlog_bytes = 0;
        self.limits.silences_before_snapshot = u8::MAX;
        self.release = Release::UpTo1_4;
    }

    /// Up to 1.6, a leader takes longer to recover from a lost message.
    pub(in crate::raft) fn earlier_release_recovers_slowly(&self) -> bool {
        self.release != Release::Current
    }

    /// In 1.6, the gap between large batches shrinks a little more slowly.
    pub(in crate::raft) fn earlier_release_gap_divisor(&self) -> Option<u64> {
        self.earlier_release_recovers_slowly().then_some(16)
    }

    /// Up to 1.4, a leader keeps a responsive follower's entries without a limit, but only until the snapshot has arrived.
    pub(in crate::raft) fn earlier_release_discards_through(
        &self,
        now: Micros,
        discardable: LogIndex,
    ) -> LogIndex {
        if self.release != Release::UpTo1_4 {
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

    /// Up to 1.4, a leader switches to its latest snapshot if the first chunk is unanswered for an election timeout.
    pub(in crate::raft) fn earlier_release_switches_snapshot(&self, now: Micros, to: NodeId) -> bool {
        let progress = &self.progress[to.index()];

        self.release == Release::UpTo1_4
            && !self.is_responsive(now, progress)
            && matches!(progress.pace, Pace::Snapshot { offset: 0, .. })
    }

    /// Up to 1.4, a leader reports the answer to a heartbeat without an entry as late.
    pub(in crate::raft) fn earlier_release_reports_heartbeat(&self) -> bool {
        self.release == Release::UpTo1_4
    }
}
