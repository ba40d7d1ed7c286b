//! Reads that bypass the log (§8; dissertation §6.4).
//!
//! ReadIndex: the leader notes its commit index, confirms with a round of heartbeats that it still leads, and
//! answers once that index is applied. Rounds are numbered: an AppendEntries carries the number, and the
//! answer repeats it. So an answer confirms only reads that arrived before its round began.
//!
//! Lease: after a quorum has answered a round, no other leader can be elected for a while, so reads need no
//! round of their own. This relies on a promise: with leases on, a replica does not vote until the minimum
//! election timeout has passed since it heard from a leader or restarted. Until then `Input::TimeOut` does
//! not make it stand for election either. A leader gives up its lease before it hands over, and loses it when
//! another configuration takes effect.

use std::collections::VecDeque;

use super::effect::Effects;
use super::event::{Assurance, Event, Role};
use super::node::Node;
use super::rule::Rule;
use super::types::{LogIndex, Micros, NodeId, ReadId, Round};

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
pub(super) struct Reads {
    /// Reads that wait for the first commit of this term, oldest first.
    pub early: Vec<(ReadId, ReadWay)>,
    /// Reads that wait for their round, oldest first. Their rounds are in order, too.
    pub waiting: VecDeque<Waiting>,
    /// The last round that was started.
    pub begun: Round,
    /// From when on the next message starts a new round. This renews the lease, and replaces a lost round
    /// that reads are waiting for.
    pub next_due: Micros,
    /// The rounds that no quorum has answered yet and that can still extend the lease, with their starting times.
    pub under_way: VecDeque<(Round, Micros)>,
    pub lease_until: Micros,
    /// Whether this leader has told another replica to stand for election. Followers may vote for that one
    /// despite their promise.
    pub gave_up_lease: bool,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Waiting {
    pub read: ReadId,
    /// The commit index when the read arrived.
    pub index: LogIndex,
    /// The first round that starts after the read arrived.
    pub round: Round,
}

impl Node {
    /// Handles a client's read. [`Effects::read_ready`] says when the state machine can answer it.
    #[inline(never)]
    pub(super) fn read(&mut self, now: Micros, read: ReadId, way: ReadWay, effects: &mut impl Effects) {
        if self.role != Role::Leader {
            effects.read_lost(read);
            return;
        }
        effects.tell(Event::ReadAsked { read });
        if self.knows_what_is_committed() {
            self.note_index(now, read, way, effects);
            self.begin_round_if_idle(now, effects);
        } else {
            self.reads.early.push((read, way));
            effects.tell(Event::ReadHeld { read });
        }
    }

    /// A new leader has every committed entry, but only the first commit of its own term shows it which ones
    /// are committed.
    fn knows_what_is_committed(&self) -> bool {
        self.has_own_commit() || !self.rules.on(Rule::ReadAfterOwnCommit)
    }

    /// Takes up the reads that came too early, once an entry of this term is committed.
    #[inline(always)]
    pub(super) fn take_up_early_reads(&mut self, now: Micros, effects: &mut impl Effects) {
        if !self.reads.early.is_empty() && self.knows_what_is_committed() {
            self.take_up(now, effects);
        }
    }

    #[cold]
    fn take_up(&mut self, now: Micros, effects: &mut impl Effects) {
        for (read, way) in std::mem::take(&mut self.reads.early) {
            self.note_index(now, read, way, effects);
        }
        self.begin_round_if_idle(now, effects);
    }

    fn note_index(&mut self, now: Micros, read: ReadId, way: ReadWay, effects: &mut impl Effects) {
        let index = self.commit;
        let lease_until = self.reads.lease_until;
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
        self.reads.waiting.push_back(Waiting { read, index, round: self.reads.begun.next() });
    }

    /// Starts a round for waiting reads, unless one is under way. Reads that arrive meanwhile share the next one.
    fn begin_round_if_idle(&mut self, now: Micros, effects: &mut impl Effects) {
        let begun = self.reads.begun;
        match self.reads.waiting.front() {
            Some(first) if first.round > begun => self.begin_round(now, effects),
            Some(_) => {
                self.reads.next_due = self.reads.next_due.min(now.after(self.settings.heartbeat));
            }
            None => {}
        }
    }

    fn begin_round(&mut self, now: Micros, effects: &mut impl Effects) {
        self.number_round(now);
        for to in self.peers() {
            // Frequent reads must not keep the leader from sending lost entries again.
            let due = self.progress[to.index()].due;
            self.send_heartbeat(now, to, effects);
            self.progress[to.index()].due = due;
        }
        self.confirm_rounds(now, effects);
    }

    /// Starts a new round, to which all messages belong from now on.
    fn number_round(&mut self, now: Micros) {
        let leases = self.leases() && !self.reads.gave_up_lease;
        let reads = &mut self.reads;
        reads.begun = reads.begun.next();
        reads.next_due = if leases { now.after(self.settings.heartbeat) } else { Micros::NEVER };
        self.progress[self.id.index()].round = reads.begun;
        if leases {
            let begun = reads.begun;
            let length = self.lease_length();
            let under_way = &mut self.reads.under_way;
            while under_way.front().is_some_and(|&(_, start)| start.after(length) <= now) {
                under_way.pop_front();
            }
            under_way.push_back((begun, now));
        }
    }

    /// The round of a message that is sent now.
    #[inline]
    pub(super) fn round_to_send(&mut self, now: Micros) -> Round {
        if now >= self.reads.next_due {
            self.number_round(now);
        }
        self.reads.begun
    }

    /// Whether `to` should answer a round soon: a new one is due, or a read waits for one that `to` has not
    /// answered and may have missed.
    pub(super) fn wants_round_of(&self, now: Micros, to: NodeId) -> bool {
        let answered = self.progress[to.index()].round;
        let awaited = self.reads.waiting.front().is_some_and(|first| answered < first.round);
        awaited || now >= self.reads.next_due
    }

    /// Handles the round in a follower's answer. Returns false if there was no such round.
    #[inline(always)]
    pub(super) fn hear_round(
        &mut self,
        now: Micros,
        from: NodeId,
        round: Round,
        effects: &mut impl Effects,
    ) -> bool {
        let begun = self.reads.begun;
        let bound = self.rules.on(Rule::ConfirmationBoundToRead);
        let counts_for = if bound { round } else { begun };
        if let Some(first) = self.reads.waiting.front()
            && counts_for < first.round
        {
            effects.tell(Event::NotConfirmed { from, read: first.read });
        }
        let known = &mut self.progress[from.index()].round;
        if counts_for > *known {
            if round > begun {
                return false;
            }
            *known = counts_for;
            self.confirm_rounds(now, effects);
        }
        true
    }

    /// Answers the reads whose round a quorum has answered, and extends the lease.
    fn confirm_rounds(&mut self, now: Micros, effects: &mut impl Effects) {
        let confirmed = Round(self.reached_by_quorum(|progress| progress.round.0));
        let length = self.lease_length();
        let reads = &mut self.reads;
        while let Some(&(round, start)) = reads.under_way.front()
            && round <= confirmed
        {
            reads.under_way.pop_front();
            reads.lease_until = start.after(length);
        }
        while let Some(&Waiting { read, index, round }) = reads.waiting.front()
            && round <= confirmed
        {
            reads.waiting.pop_front();
            serve(read, index, Assurance::Quorum, effects);
        }
        self.begin_round_if_idle(now, effects);
    }

    /// A lease starts when its round is sent, and the followers' promises start later, so the minimum
    /// election timeout would be short enough. A tenth is taken off for clocks that run at different speeds.
    fn lease_length(&self) -> Micros {
        let least = self.min_election_timeout().0;
        if self.rules.on(Rule::LeaseShorterThanTimeout) {
            Micros(least - least.div_ceil(10))
        } else {
            Micros(self.settings.election_timeout_most.0.saturating_mul(2))
        }
    }

    /// Whether leases are on, so that reads may rely on them and followers keep their promise.
    pub(super) fn leases(&self) -> bool {
        self.settings.reads == ReadWay::Lease
    }

    /// Drops all reads, because only a leader can confirm them. Their clients have to ask the next leader.
    pub(super) fn lose_reads(&mut self, effects: &mut impl Effects) {
        let Reads { early, waiting, .. } = std::mem::take(&mut self.reads);
        let waiting = waiting.iter().map(|waiting| waiting.read);
        for read in waiting.chain(early.iter().map(|&(read, _)| read)) {
            effects.tell(Event::ReadDropped { read });
            effects.read_lost(read);
        }
    }

    /// Gives up the lease for the rest of the term, because another replica is told to stand for election.
    /// That message may arrive late (dissertation §6.4.1).
    pub(super) fn give_up_lease(&mut self) {
        self.reads.gave_up_lease = true;
        self.forget_lease();
    }

    /// Ends the lease. Earlier rounds cannot renew it, because they do not show what followers promise under
    /// the current settings.
    pub(super) fn forget_lease(&mut self) {
        self.reads.under_way.clear();
        self.reads.lease_until = Micros::ZERO;
        let needs_rounds = self.leases() || !self.reads.waiting.is_empty();
        self.reads.next_due = if needs_rounds { Micros::ZERO } else { Micros::NEVER };
    }

    /// Called when another configuration takes effect. The lease ends, because the new quorums may not have
    /// promised anything. Waiting reads stay: quorums of successive configurations overlap, so the new ones
    /// can confirm them, and may have done so already.
    pub(super) fn judge_rounds_anew(&mut self, now: Micros, effects: &mut impl Effects) {
        self.forget_lease();
        self.confirm_rounds(now, effects);
    }

    /// The reads that wait at this leader, oldest first, with the commit index they noted and their round.
    /// Those that wait for the first commit of the term have neither.
    pub fn pending_reads(&self) -> impl Iterator<Item = (ReadId, Option<(LogIndex, Round)>)> {
        let waiting = self.reads.waiting.iter();
        waiting
            .map(|waiting| (waiting.read, Some((waiting.index, waiting.round))))
            .chain(self.reads.early.iter().map(|&(read, _)| (read, None)))
    }

    /// When this leader's lease ends or ended. None if it never had one.
    #[must_use]
    pub fn lease_until(&self) -> Option<Micros> {
        Some(self.reads.lease_until).filter(|&until| until > Micros::ZERO)
    }
}

fn serve(read: ReadId, index: LogIndex, sure: Assurance, effects: &mut impl Effects) {
    effects.tell(Event::ReadServed { read, index, sure });
    effects.read_ready(read, index);
}
