//! Keeps a leader from filling a slow link with copies of large batches and chunks. None of this affects safety.
//!
//! On such a link, an unanswered message is often only late, and a copy would delay everything behind it. So after a
//! timeout, the leader asks with an empty message, and sends a large one again only if the answer shows that it is missing.
//!
//! A missing batch may mean that the link's queue was full, and a whole window at once would overflow it again. So the
//! leader then leaves a gap between its large batches.

use crate::raft::effect::Effects;
use crate::raft::log::{Entries, Entry};
use crate::raft::node::Node;
use crate::raft::progress::Pace;
use crate::raft::types::{Micros, NodeId, Round};

/// About what an entry adds to a message besides its command.
const ENTRY_HEADER_BYTES: usize = 16;

/// Each batch that had to wait shortens the gap by this fraction, and each loss doubles it.
const GAP_DIVISOR: u64 = 16;

/// What a leader remembers after a follower has missed a large batch or chunk.
#[derive(Clone, Debug)]
pub(in crate::raft) struct Loss {
    follower: NodeId,
    /// The round that started when we noticed. Answers from earlier rounds may report the same loss again.
    round: Round,
    /// The minimum time between large batches that are in flight together.
    gap: Micros,
    /// Whether the next batch has waited for the gap.
    has_waited: bool,
}

impl Node {
    /// Whether this many bytes are too many to send again without asking.
    pub(in crate::raft) const fn is_large(&self, bytes: usize) -> bool {
        bytes > self.limits.small_message_bytes
    }

    /// Whether the entries in flight to a follower are large, taken together.
    pub(in crate::raft) fn has_large_entries_in_flight(&self, to: NodeId) -> bool {
        let progress = &self.progress[to.index()];
        if !matches!(progress.pace, Pace::Replicate { .. }) {
            return false;
        }

        let first = progress.matched.max(self.log.base()).next();
        let count = progress.next.0.saturating_sub(first.0) as usize;
        self.is_large(self.log.from(first).take(count).map(size_in_message).sum())
    }

    /// Sends an empty AppendEntries, which the follower accepts only if it has everything before its nextIndex.
    pub(in crate::raft) fn ask_about_entries(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        let prev_log_index = self.progress[to.index()].next.previous();
        self.send_append_entries(now, to, prev_log_index, Entries::default(), effects);
    }

    /// Returns whether a follower's next batch has to wait, either for the answer to a probe or for its gap.
    #[inline(never)]
    pub(in crate::raft) fn hold_back_large_batch(
        &mut self,
        now: Micros,
        to: NodeId,
        batch: &Entries,
        effects: &mut impl Effects,
    ) -> bool {
        if !self.is_large(batch.as_slice().iter().map(size_in_message).sum()) {
            return false;
        }

        // A probe may be rejected or repeated, so it goes without the batch.
        let progress = &mut self.progress[to.index()];
        if matches!(progress.pace, Pace::Probe { .. }) {
            progress.record_sent(progress.next, now);
            self.ask_about_entries(now, to, effects);
            self.progress[to.index()].due = now.after(self.response_timeout(to));
            return true;
        }

        let Some(loss) = self.losses.iter_mut().find(|loss| loss.follower == to) else { return false };
        let end_of_gap = progress.sent.after(loss.gap);
        if progress.in_flight() > 0 && now < end_of_gap {
            progress.due = progress.due.min(end_of_gap);
            loss.has_waited = true;
            return true;
        }

        if loss.has_waited {
            // If the answer came before the gap ended, the link needs no more time than that. A longer gap would keep us
            // at one batch in each round trip for long after a single loss.
            loss.gap = loss.gap.min(Micros(now.0.saturating_sub(progress.sent.0)));
            loss.gap.0 -= loss.gap.0.div_ceil(GAP_DIVISOR);
            loss.has_waited = false;
        }
        false
    }

    /// Notes that a follower has missed a large batch or chunk.
    #[cold]
    pub(in crate::raft) fn record_loss(&mut self, now: Micros, follower: NodeId) {
        // At first we know only that a working link carries any message within an election timeout.
        let longest = self.settings.election_timeout_most;
        let old_gap = self.loss_of(follower).map(|loss| loss.gap).filter(|&gap| gap > Micros::ZERO);
        let gap = old_gap.map_or(longest, |gap| Micros(2 * gap.0).min(longest));

        self.advance_round(now);
        self.losses.retain(|loss| loss.follower != follower);
        self.losses.push(Loss { follower, round: self.reads.round, gap, has_waited: false });
    }

    /// Whether a follower's answers may still be about messages that we sent before we noticed its last loss.
    pub(in crate::raft) fn may_report_old_loss(&self, follower: NodeId) -> bool {
        self.loss_of(follower).is_some_and(|loss| self.progress[follower.index()].round < loss.round)
    }

    pub(in crate::raft) fn loss_of(&self, follower: NodeId) -> Option<&Loss> {
        self.losses.iter().find(|loss| loss.follower == follower)
    }
}

fn size_in_message(entry: &Entry) -> usize {
    entry.payload.len() + ENTRY_HEADER_BYTES
}
