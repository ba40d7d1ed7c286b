//! Lets a follower catch up after one snapshot, although the leader keeps compacting its log (§7).
//!
//! New entries arrive while a snapshot is being sent, and again while those entries are. A leader that discarded them
//! would have to send snapshot after snapshot. So it keeps them in memory, as that follower's [`Backlog`].
//!
//! A follower whose link is slower than the load never catches up. Its backlog ends at [`Limits::backlog_bytes`].

use crate::raft::log::Log;
use crate::raft::node::Node;
use crate::raft::progress::Progress;
use crate::raft::types::{LogIndex, Micros, NodeId};

/// What a leader spends on a follower that is behind. These are not settings, so a host cannot change them.
#[derive(Clone, Debug)]
pub(in crate::raft) struct Limits {
    /// The most that a backlog may hold. All backlogs end at the same entry and share their memory, so this is also the
    /// limit for all of them together.
    pub backlog_bytes: u64,
    /// After more timeouts in a row than this, a follower must answer before it gets a snapshot.
    pub silences_before_snapshot: u8,
    /// The largest batch or chunk that is sent again without asking: see `flow_control`.
    pub small_message_bytes: usize,
}

pub(in crate::raft) const LIMITS: Limits =
    Limits { backlog_bytes: 64 << 20, silences_before_snapshot: 0, small_message_bytes: 1_000 };

/// What an entry counts besides its command, so that empty commands reach the limit too.
const BYTES_PER_ENTRY: u64 = 64;

/// A follower seems down after this many silent heartbeat intervals. A far one times out too, but answers in between.
const MAX_SILENCES: u8 = 8;

/// The entries that a leader's latest snapshot covers, but that a follower needs after an earlier one.
#[derive(Clone, Debug)]
pub(in crate::raft) struct Backlog {
    /// The entry before the first one.
    after: LogIndex,
    /// Their size. Adding it up anew at each compaction would take quadratic time.
    bytes: u64,
}

impl Node {
    /// Whether to hold a snapshot back until this follower answers. We keep no backlog for a follower that may be down,
    /// so a snapshot could be out of date by the time it returns.
    pub(in crate::raft) fn must_answer_before_snapshot(&self, follower: NodeId) -> bool {
        self.progress[follower.index()].silences > self.limits.silences_before_snapshot
    }

    /// A heartbeat names index 0 once we have compacted the follower's last entry. The answer then says 0, but is not late.
    #[cold]
    pub(in crate::raft) fn answers_heartbeat_without_entry(&self, follower: NodeId, index: LogIndex) -> bool {
        let is_compacted = self.progress[follower.index()].matched < self.log.base();
        index == LogIndex::ZERO && is_compacted
    }

    /// Starts to keep the entries after our latest snapshot for a follower.
    pub(in crate::raft) fn start_backlog(&mut self, follower: NodeId) {
        self.followers[follower.index()].backlog =
            Some(Backlog { after: self.log.snapshot_index(), bytes: 0 });
    }

    /// Prepares the backlogs for a new snapshot that ends at `last_index`.
    pub(in crate::raft) fn update_backlogs(&mut self, last_index: LogIndex) {
        for follower in (0..).map(NodeId).take(self.followers.len()) {
            let Some(Backlog { after, bytes }) = self.followers[follower.index()].backlog.take() else {
                continue;
            };
            let progress = &self.progress[follower.index()];
            let stored = progress.match_index_after_snapshot().min(last_index);

            // The follower was removed, or has rejoined with an empty log.
            if !self.configuration.members().contains(follower) || stored < after {
                continue;
            }

            // Silence ends a backlog only after the follower has caught up. Until then, it may be busy with the snapshot.
            if self.is_within_window(stored, last_index) && self.seems_down(follower) {
                continue;
            }

            let added = size_of_entries(&self.log, self.log.snapshot_index(), last_index);
            let bytes = bytes + added - size_of_entries(&self.log, after, stored);
            if bytes <= self.limits.backlog_bytes {
                self.followers[follower.index()].backlog = Some(Backlog { after: stored, bytes });
            }
        }
    }

    /// Never true during a snapshot, because unanswered chunks do not count as silences.
    fn seems_down(&self, follower: NodeId) -> bool {
        // With `resend`, the first timeouts are shorter than a heartbeat interval.
        let earlier = self.progress[follower.index()].silences.checked_sub(MAX_SILENCES);
        earlier.is_some_and(|timeouts| self.backoff(timeouts, Micros::ZERO) == self.settings.heartbeat)
    }

    /// The last entry up to `last_index` that we keep for no follower.
    pub(in crate::raft) fn last_discardable_index(&self, now: Micros, last_index: LogIndex) -> LogIndex {
        let backlogs = self.followers.iter().filter_map(|follower| follower.backlog.as_ref());
        let mut discardable = backlogs.map(|backlog| backlog.after).min().unwrap_or(last_index);

        // Sending a few entries is much cheaper than sending a snapshot, so they stay until the next compaction.
        for progress in &self.progress {
            let match_index = progress.match_index_after_snapshot();
            if !self.is_responsive(now, progress) || match_index == LogIndex::ZERO {
                continue;
            }

            if self.is_within_window(match_index, last_index) {
                discardable = discardable.min(match_index);
            }
        }
        discardable
    }

    /// Whether a follower has acknowledged something within the last election timeout.
    pub(in crate::raft) fn is_responsive(&self, now: Micros, progress: &Progress) -> bool {
        progress.heard.after(self.min_election_timeout()) > now
    }

    /// Whether all entries after `match_index`, up to `last_index`, can be in flight at once.
    const fn is_within_window(&self, match_index: LogIndex, last_index: LogIndex) -> bool {
        // A host may say "no limit" with `usize::MAX`.
        let max_in_flight = (self.settings.window as u64).saturating_mul(self.settings.max_batch as u64);
        match_index.0.saturating_add(max_in_flight) >= last_index.0
    }
}

/// What the entries after `after`, up to `last`, count toward the limit.
fn size_of_entries(log: &Log, after: LogIndex, last: LogIndex) -> u64 {
    let entries = log.from(after.next()).take((last.0 - after.0) as usize);
    entries.map(|entry| entry.payload.len() as u64 + BYTES_PER_ENTRY).sum()
}
