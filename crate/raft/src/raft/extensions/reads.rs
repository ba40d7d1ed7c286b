//! Reads that bypass the log (§8; dissertation §6.4).
//!
//! A leader may have been deposed without knowing it, so it cannot simply read its state machine. With ReadIndex, it
//! notes its commitIndex, confirms with a round of heartbeats that it still leads, and then answers. `lease` saves that
//! round.
//!
//! Rounds are numbered. Each AppendEntries carries the current number, and the response repeats it. A response confirms
//! only the reads that arrived before its round started.

use std::collections::VecDeque;

use super::lease::Lease;
use crate::raft::effect::Effects;
use crate::raft::event::{Assurance, Event, Role};
use crate::raft::node::Node;
use crate::raft::rule::Rule;
use crate::raft::types::{LogIndex, Micros, NodeId, ReadId, Round};

/// How a get is answered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReadWay {
    /// Through the log, like any command.
    #[default]
    Log,
    /// By the leader, after a round of heartbeats confirms that it still leads (dissertation §6.4).
    ReadIndex,
    /// By the leader alone while its lease lasts, and otherwise as with ReadIndex (dissertation §6.4.1).
    Lease,
}

impl ReadWay {
    /// Every way, the most expensive first.
    pub const ALL: [Self; 3] = [Self::Log, Self::ReadIndex, Self::Lease];

    /// The name used on the page and in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Log => "log",
            Self::ReadIndex => "read_index",
            Self::Lease => "lease",
        }
    }
}

/// A leader's reads, heartbeat rounds and lease.
#[derive(Clone, Debug, Default)]
pub(in crate::raft) struct Reads {
    /// Reads that wait for this term's first commit, oldest first.
    pub deferred: Vec<(ReadId, ReadWay)>,
    /// Reads that wait for a quorum to answer their round, oldest first.
    pub pending: VecDeque<PendingRead>,
    /// The latest round.
    pub round: Round,
    /// The first message from this time on starts a new round. That renews the lease, or replaces a round that was lost.
    pub next_round_at: Micros,
    pub lease: Lease,
}

/// A read that waits for a quorum to confirm the leader.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct PendingRead {
    pub read: ReadId,
    /// The commit index when the read arrived.
    pub index: LogIndex,
    /// The first round that starts after the read arrived.
    pub round: Round,
}

impl Node {
    /// Handles a client's read. [`Effects::read_ready`] says when the state machine can answer it.
    #[inline(never)]
    pub(in crate::raft) fn start_read(
        &mut self,
        now: Micros,
        read: ReadId,
        way: ReadWay,
        effects: &mut impl Effects,
    ) {
        if self.role != Role::Leader {
            effects.read_lost(read);
            return;
        }
        effects.tell(Event::ReadAsked { read });

        if !self.knows_commit_index() {
            self.reads.deferred.push((read, way));
            effects.tell(Event::ReadHeld { read });
            return;
        }

        self.record_read_index(now, read, way, effects);
        self.start_round_if_idle(now, effects);
    }

    /// A new leader has every committed entry, but does not know which ones are committed until it commits an entry of
    /// its own term (§8).
    fn knows_commit_index(&self) -> bool {
        self.has_committed_in_current_term() || !self.rules.on(Rule::ReadAfterOwnCommit)
    }

    /// Continues the deferred reads, once an entry of this term is committed.
    pub(in crate::raft) fn maybe_release_deferred_reads(&mut self, now: Micros, effects: &mut impl Effects) {
        if !self.reads.deferred.is_empty() && self.knows_commit_index() {
            self.release_deferred_reads(now, effects);
        }
    }

    #[cold]
    fn release_deferred_reads(&mut self, now: Micros, effects: &mut impl Effects) {
        for (read, way) in std::mem::take(&mut self.reads.deferred) {
            self.record_read_index(now, read, way, effects);
        }
        self.start_round_if_idle(now, effects);
    }

    /// Notes the commitIndex that a read must see, and serves the read now or queues it for the next round.
    fn record_read_index(&mut self, now: Micros, read: ReadId, way: ReadWay, effects: &mut impl Effects) {
        let index = self.commit_index;
        let lease_until = self.reads.lease.until;

        if way == ReadWay::Lease && now < lease_until {
            serve(read, index, Assurance::Lease, effects);
            return;
        }
        if !self.rules.on(Rule::ReadAfterConfirmation) {
            serve(read, index, Assurance::Nothing, effects);
            return;
        }

        if way == ReadWay::Lease && lease_until > Micros::ZERO {
            effects.tell(Event::LeaseOver { until: lease_until });
        }

        // The current round started before this read arrived, so only the next one can confirm it.
        self.reads.pending.push_back(PendingRead { read, index, round: self.reads.round.next() });
    }

    /// Starts a round for waiting reads, unless one is under way. Reads that arrive meanwhile share the next one.
    fn start_round_if_idle(&mut self, now: Micros, effects: &mut impl Effects) {
        let Some(oldest) = self.reads.pending.front() else { return };

        if oldest.round > self.reads.round {
            self.start_round(now, effects);
        } else {
            // The round in flight may get lost, so schedule another.
            self.reads.next_round_at = self.reads.next_round_at.min(now.after(self.settings.heartbeat));
        }
    }

    /// Starts a round, and sends its heartbeats at once.
    pub(in crate::raft) fn start_round(&mut self, now: Micros, effects: &mut impl Effects) {
        self.advance_round(now);

        for to in self.peers() {
            // Leave the follower's timer as it is. Otherwise frequent reads would keep lost entries from being resent.
            let due = self.progress[to.index()].due;
            self.send_heartbeat_with_due(now, to, due, effects);
        }

        // The leader may be a quorum by itself.
        self.confirm_rounds(now, effects);
    }

    /// Starts a new round, to which all messages belong from now on.
    pub(in crate::raft) fn advance_round(&mut self, now: Micros) {
        let round = self.reads.round.next();
        self.reads.round = round;
        self.progress[self.id.index()].round = round;

        // A lease needs a new round in every heartbeat interval.
        if self.uses_leases() && !self.reads.lease.is_revoked {
            let duration = self.lease_duration();
            self.reads.lease.start_round(round, now, duration);
            self.reads.next_round_at = now.after(self.settings.heartbeat);
        } else {
            self.reads.next_round_at = Micros::NEVER;
        }
    }

    /// The round of a message that is sent now.
    #[inline]
    pub(in crate::raft) fn round_to_send(&mut self, now: Micros) -> Round {
        if now >= self.reads.next_round_at {
            self.advance_round(now);
        }
        self.reads.round
    }

    /// Whether `to` should answer a round soon: a new one is due, or a read waits for one that `to` has not
    /// answered and may have missed.
    pub(in crate::raft) fn needs_round_from(&self, now: Micros, to: NodeId) -> bool {
        let answered = self.progress[to.index()].round;
        let awaited = self.reads.pending.front().is_some_and(|first| answered < first.round);
        awaited || now >= self.reads.next_round_at
    }

    /// Records that a follower has answered a round. Returns false if this leader never started that round.
    pub(in crate::raft) fn acknowledge_round(
        &mut self,
        now: Micros,
        from: NodeId,
        round: Round,
        effects: &mut impl Effects,
    ) -> bool {
        // The bug that this rule prevents: counting any response for the latest round, however old it is.
        let latest_round = self.reads.round;
        let counted_round = if self.rules.on(Rule::ConfirmationBoundToRead) { round } else { latest_round };

        if let Some(oldest) = self.reads.pending.front()
            && counted_round < oldest.round
        {
            effects.tell(Event::NotConfirmed { from, read: oldest.read });
        }

        let progress = &mut self.progress[from.index()];
        if counted_round > progress.round {
            if round > latest_round {
                return false;
            }
            progress.round = counted_round;
            self.confirm_rounds(now, effects);
        }
        true
    }

    /// The latest round that a quorum has answered.
    #[inline]
    pub(in crate::raft) fn confirmed_round(&self) -> Round {
        Round(self.reached_by_quorum(|progress| progress.round.0))
    }

    /// Answers the reads whose round a quorum has answered, and extends the lease.
    fn confirm_rounds(&mut self, now: Micros, effects: &mut impl Effects) {
        let confirmed = self.confirmed_round();

        let duration = self.lease_duration();
        self.reads.lease.extend(confirmed, duration);

        // Entries are applied as soon as they commit, so the state machine has already reached each read's index.
        while let Some(&PendingRead { read, index, round }) = self.reads.pending.front()
            && round <= confirmed
        {
            self.reads.pending.pop_front();
            serve(read, index, Assurance::Quorum, effects);
        }

        self.start_round_if_idle(now, effects);
    }

    /// Drops all reads, because only a leader can confirm them. Their clients have to ask the next leader.
    pub(in crate::raft) fn abort_reads(&mut self, effects: &mut impl Effects) {
        let Reads { deferred, pending, .. } = std::mem::take(&mut self.reads);
        let pending = pending.iter().map(|pending| pending.read);
        let deferred = deferred.iter().map(|&(read, _)| read);

        for read in pending.chain(deferred) {
            effects.tell(Event::ReadDropped { read });
            effects.read_lost(read);
        }
    }

    /// Called when another configuration takes effect. The lease ends, because the new quorums may not have
    /// promised anything. Waiting reads stay: quorums of successive configurations overlap, so the new ones
    /// can confirm them, and may have done so already.
    pub(in crate::raft) fn recheck_reads(&mut self, now: Micros, effects: &mut impl Effects) {
        self.reset_lease();
        self.confirm_rounds(now, effects);
    }

    /// The reads that wait at this leader, oldest first, with the commit index they noted and their round.
    /// Those that wait for the first commit of the term have neither.
    pub fn pending_reads(&self) -> impl Iterator<Item = (ReadId, Option<(LogIndex, Round)>)> {
        let pending =
            self.reads.pending.iter().map(|pending| (pending.read, Some((pending.index, pending.round))));
        let deferred = self.reads.deferred.iter().map(|&(read, _)| (read, None));

        pending.chain(deferred)
    }
}

fn serve(read: ReadId, index: LogIndex, sure: Assurance, effects: &mut impl Effects) {
    effects.tell(Event::ReadServed { read, index, sure });
    effects.read_ready(read, index);
}
