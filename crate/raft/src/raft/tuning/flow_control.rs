//! Keeps a leader from filling a slow link with copies of large batches and chunks. None of this affects safety.
//!
//! On such a link, an unanswered message is often only late, and a copy would delay everything behind it. So after a
//! timeout, the leader asks with an empty message, and sends a large one again only if the answer shows that it is missing.
//!
//! A missing batch may mean that the link's queue was full, and a whole window at once would overflow it again. So the
//! leader then leaves a gap between its large batches.

use std::collections::VecDeque;

use crate::raft::effect::Effects;
use crate::raft::log::{Entries, Entry};
use crate::raft::node::Node;
use crate::raft::progress::Pace;
use crate::raft::types::{LogIndex, Micros, NodeId, Round, Term};

/// About what an entry adds to a message besides its command.
const ENTRY_HEADER_BYTES: usize = 16;

/// Each batch that had to wait shortens the gap by this fraction, and each loss lengthens it by half. With 12, some
/// slow links get more than three times what they lack. A larger divisor makes lossy links slower.
const GAP_DIVISOR: u64 = 14;

/// The same for a leader that does not recover quickly.
const SLOW_GAP_DIVISOR: u64 = 16;

/// Random loss seldom hits this many copies of a batch in a row.
const LOST_COPIES_BEFORE_PROBE: u8 = 2;

/// What a leader remembers after a follower has missed a large batch or chunk.
#[derive(Clone, Debug)]
pub(in crate::raft) struct Loss {
    /// The round that started when we noticed. Answers from earlier rounds may report the same loss again.
    round: Round,
    /// The minimum time between large batches that are in flight together.
    gap: Micros,
    /// Whether the next batch has waited for the gap.
    has_waited: bool,
    /// The follower's matchIndex when we noticed.
    matched: LogIndex,
    /// How many losses came before this one at the same matchIndex.
    repeats: u8,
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

    /// Asks a follower whether it has the large entries that it has not acknowledged in time.
    pub(in crate::raft) fn ask_about_overdue_entries(
        &mut self,
        now: Micros,
        to: NodeId,
        effects: &mut impl Effects,
    ) {
        if !self.pacing.recovers_quickly {
            self.ask_about_entries(now, to, self.settings.heartbeat, effects);
            return;
        }

        self.followers[to.index()].was_asked = true;
        self.ask_about_entries(now, to, self.response_timeout(to), effects);
    }

    /// Sends an empty AppendEntries, which the follower accepts only if it has everything before its nextIndex.
    fn ask_about_entries(&mut self, now: Micros, to: NodeId, timeout: Micros, effects: &mut impl Effects) {
        let prev_log_index = self.progress[to.index()].next.previous();
        self.send_append_entries(now, to, prev_log_index, Entries::default(), now.after(timeout), effects);
    }

    /// Answers a rejection with entries, if its hint shows that the logs match up to the follower's new nextIndex.
    /// An empty probe would take a round trip to tell us the same.
    #[cold]
    pub(in crate::raft) fn resend_without_probe(
        &mut self,
        now: Micros,
        follower: NodeId,
        hint_index: LogIndex,
        hint_term: Term,
        effects: &mut impl Effects,
    ) {
        if !self.pacing.recovers_quickly {
            return;
        }

        // If each copy gets lost too, the batches after it may still fill the queue. A probe waits until they have left.
        if self.loss_of(follower).is_some_and(|loss| loss.repeats >= LOST_COPIES_BEFORE_PROBE) {
            return;
        }

        let progress = &mut self.progress[follower.index()];
        if hint_index.next() == progress.next && self.log.term_at(hint_index) == Some(hint_term) {
            progress.pace = Pace::Replicate { in_flight: VecDeque::new() };
            self.replicate(now, follower, effects);
        }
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

        let gap_divisor = if self.pacing.recovers_quickly { GAP_DIVISOR } else { SLOW_GAP_DIVISOR };

        // A probe may be rejected or repeated, so it goes without the batch.
        let progress = &mut self.progress[to.index()];
        if matches!(progress.pace, Pace::Probe { .. }) {
            progress.record_sent(progress.next, now);
            self.ask_about_entries(now, to, self.response_timeout(to), effects);
            return true;
        }

        let Some(loss) = &mut self.followers[to.index()].loss else { return false };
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
            loss.gap.0 -= loss.gap.0.div_ceil(gap_divisor);
            loss.has_waited = false;
        }
        false
    }

    /// Notes that a follower has missed a large batch or chunk.
    #[cold]
    pub(in crate::raft) fn record_loss(&mut self, now: Micros, follower: NodeId) {
        // Nothing else is in flight, and nothing has been acknowledged since the batch left.
        let progress = &self.progress[follower.index()];
        let was_sent_alone = progress.in_flight() == 1 && progress.heard <= progress.sent;

        // At first we know only that a working link carries any message within an election timeout.
        let longest = self.settings.election_timeout_most;
        let old_gap = self.loss_of(follower).map(|loss| loss.gap).filter(|&gap| gap > Micros::ZERO);
        let gap = match old_gap {
            None => longest,
            Some(gap) if !self.pacing.recovers_quickly => gap.after(gap).min(longest),
            // A longer gap would not have saved a batch that had the link to itself.
            Some(gap) if was_sent_alone => gap,
            Some(gap) => gap.after(Micros(gap.0.div_ceil(2))).min(longest),
        };

        let matched = progress.matched;
        let repeats = match self.loss_of(follower) {
            Some(earlier) if earlier.matched == matched => earlier.repeats.saturating_add(1),
            _ => 0,
        };

        self.advance_round(now);
        self.followers[follower.index()].loss =
            Some(Loss { round: self.reads.round, gap, has_waited: false, matched, repeats });
    }

    /// Whether a follower's answers may still be about messages that we sent before we noticed its last loss.
    pub(in crate::raft) fn may_report_old_loss(&self, follower: NodeId) -> bool {
        self.loss_of(follower).is_some_and(|loss| self.progress[follower.index()].round < loss.round)
    }

    pub(in crate::raft) fn loss_of(&self, follower: NodeId) -> Option<&Loss> {
        self.followers[follower.index()].loss.as_ref()
    }
}

fn size_in_message(entry: &Entry) -> usize {
    entry.payload.len() + ENTRY_HEADER_BYTES
}
