//! How leaders sent snapshots up to release 1.4, which saved runs need to replay. This is not part of the algorithm.
//!
//! Such a leader keeps no backlog, and does not wait for an answer before it sends a snapshot. A follower that is far
//! away or far behind may then never catch up.

use super::node::Node;
use super::progress::{Pace, Progress};
use super::types::{Micros, NodeId};

impl Node {
    /// Only for the simulation, before the node's first step.
    #[doc(hidden)]
    pub const fn replay_earlier_release(&mut self) {
        self.replays_earlier_release = true;
    }

    /// Such a leader keeps a responsive follower's entries without a limit, but only until the snapshot has arrived.
    pub(super) const fn earlier_release_keeps_entries(&self, progress: &Progress) -> bool {
        self.replays_earlier_release && matches!(progress.pace, Pace::Snapshot { .. })
    }

    /// Such a leader switches to its latest snapshot if the first chunk is unanswered for an election timeout.
    pub(super) fn earlier_release_switches_snapshot(&self, now: Micros, to: NodeId) -> bool {
        let progress = &self.progress[to.index()];
        let is_unresponsive = progress.heard.after(self.min_election_timeout()) <= now;

        self.replays_earlier_release
            && is_unresponsive
            && matches!(progress.pace, Pace::Snapshot { offset: 0, .. })
    }
}
