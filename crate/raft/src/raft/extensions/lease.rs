//! Leases (dissertation §6.4.1): for a while after a quorum has answered a heartbeat round, no other leader can be
//! elected, so the leader can serve reads without a round of their own.
//!
//! This relies on a promise. With leases on, a replica does not vote, even for itself, until the minimum election
//! timeout has passed since it heard from a leader or restarted. It also relies on clocks that run at about the same
//! speed.

use std::collections::VecDeque;

use super::reads::ReadWay;
use crate::raft::effect::Effects;
use crate::raft::event::VoteRefusal;
use crate::raft::message::Message;
use crate::raft::node::Node;
use crate::raft::rule::Rule;
use crate::raft::types::{Micros, NodeId, Round};

/// A leader's lease.
#[derive(Clone, Debug, Default)]
pub(in crate::raft) struct Lease {
    /// When it expires. Zero if there is none.
    pub until: Micros,
    /// The rounds that will extend it once a quorum answers them, each with its start time.
    pub unconfirmed_rounds: VecDeque<(Round, Micros)>,
    /// Whether the leader has given it up for the rest of the term.
    pub is_revoked: bool,
}

impl Lease {
    /// Remembers when a round started, and forgets the rounds that are too old to extend the lease.
    pub fn start_round(&mut self, round: Round, now: Micros, duration: Micros) {
        while self.unconfirmed_rounds.front().is_some_and(|&(_, start)| start.after(duration) <= now) {
            self.unconfirmed_rounds.pop_front();
        }
        self.unconfirmed_rounds.push_back((round, now));
    }

    /// Extends the lease, because a quorum has answered the round `confirmed`. The lease counts from the start of that
    /// round, since the followers made their promises at some unknown time after it.
    #[inline]
    pub fn extend(&mut self, confirmed: Round, duration: Micros) {
        while let Some(&(round, start)) = self.unconfirmed_rounds.front()
            && round <= confirmed
        {
            self.unconfirmed_rounds.pop_front();
            self.until = start.after(duration);
        }
    }
}

impl Node {
    /// Whether leases are on.
    pub(in crate::raft) fn uses_leases(&self) -> bool {
        self.settings.reads == ReadWay::Lease
    }

    /// How long a lease lasts: as long as the followers' promises, less a tenth for clock drift.
    pub(in crate::raft) fn lease_duration(&self) -> Micros {
        if !self.rules.on(Rule::LeaseShorterThanTimeout) {
            return Micros(self.settings.election_timeout_most.0.saturating_mul(2));
        }

        let promise = self.min_election_timeout().0;
        Micros(promise - promise.div_ceil(10))
    }

    /// When this leader's lease ends or ended. None if it never had one.
    #[must_use]
    pub fn lease_until(&self) -> Option<Micros> {
        let until = self.reads.lease.until;
        (until > Micros::ZERO).then_some(until)
    }

    /// Ends the lease, because the leader, its settings or the configuration changed. Earlier rounds cannot renew it,
    /// because they do not show what the followers promise now.
    pub(in crate::raft) fn reset_lease(&mut self) {
        self.reads.lease.unconfirmed_rounds.clear();
        self.reads.lease.until = Micros::ZERO;

        let needs_rounds = self.uses_leases() || !self.reads.pending.is_empty();
        self.reads.next_round_at = if needs_rounds { Micros::ZERO } else { Micros::NEVER };
    }

    /// Gives up the lease for the rest of the term, before a leadership transfer. Followers vote for its target despite
    /// their promise, and TimeoutNow may arrive at any later time.
    pub(in crate::raft) fn revoke_lease(&mut self) {
        self.reads.lease.is_revoked = true;
        self.reset_lease();
    }

    /// Promises not to vote for the minimum election timeout.
    pub(in crate::raft) fn promise_not_to_vote(&mut self, now: Micros) {
        self.no_vote_until = now.after(self.min_election_timeout());
    }

    /// Checks that no lease forbids this node to vote. A leader is bound by its own lease.
    pub(in crate::raft) fn check_lease_promise(&self, now: Micros) -> Result<(), VoteRefusal> {
        let until = self.lease_promise_until();

        if now < until {
            return Err(VoteRefusal::LeaderHeard { until });
        }
        Ok(())
    }

    pub(in crate::raft) fn lease_promise_until(&self) -> Micros {
        if self.uses_leases() { self.reads.lease.until.max(self.no_vote_until) } else { Micros::ZERO }
    }

    /// Rejects a RequestVote while a lease may be valid. Returns whether it did.
    pub(in crate::raft) fn reject_vote_during_lease(
        &mut self,
        now: Micros,
        from: NodeId,
        message: &Message,
        effects: &mut impl Effects,
    ) -> bool {
        if matches!(message, Message::RequestVote { transfer: false, .. })
            && let Err(why) = self.check_lease_promise(now)
        {
            self.reject_vote_in_own_term(from, why, effects);
            return true;
        }
        false
    }
}
