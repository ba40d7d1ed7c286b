//! CheckQuorum (dissertation §6.2): a leader that no quorum answers steps down. And its counterpart (§4.2.3):
//! a replica that hears from its leader does not help a candidate to depose it.
//!
//! PreVote and CheckQuorum are set for each replica and may differ within a cluster. With either of them on,
//! a replica refuses a RequestVote from a later term, and stays in its own term, as long as it may still hear
//! from a leader. The exception is a candidate that the leader itself told to stand.
//!
//! This locks nobody out. A replica in a later term answers the leader's requests with that term, and the
//! leader steps down. A replica in an earlier term learns the current one from the answer to any request,
//! pre-votes included; only TimeoutNow gets no answer.

use super::effect::Effects;
use super::event::{Event, Role, VoteRefusal};
use super::message::Message;
use super::node::{Node, Timer};
use super::nodes::NodeSet;
use super::types::{Micros, NodeId};

impl Node {
    /// Starts to record who answers this leader, until its election timer expires. With CheckQuorum off, the
    /// timer never expires.
    pub(super) fn watch_quorum(&mut self, now: Micros) {
        let timeout = if self.settings.check_quorum { self.min_election_timeout() } else { Micros::NEVER };
        self.election = Timer { set: now, due: now.after(timeout) };
        self.answered = NodeSet::default();
    }

    /// When this leader will step down unless a quorum has answered by then. None with CheckQuorum off.
    #[must_use]
    pub fn checks_quorum_at(&self) -> Option<Micros> {
        (self.role == Role::Leader && self.election.due != Micros::NEVER).then_some(self.election.due)
    }

    /// Whether a quorum has answered since the last check, so that this leader is sure to pass the next one.
    #[must_use]
    pub fn is_answered(&self) -> bool {
        let answered = self.answered.with(NodeSet::only(self.id)).within(self.configuration.all_voters());
        self.configuration.decided_by(answered, self.counts_too(), self.rules)
    }

    /// Steps down if no quorum has answered since the timer was set. CheckQuorum may have been switched on or
    /// off meanwhile.
    pub(super) fn check_quorum(&mut self, now: Micros, effects: &mut impl Effects) {
        let watched = self.election.due != Micros::NEVER;
        if watched == self.settings.check_quorum && now < self.election.due {
            return;
        }
        self.answered.insert(self.id);
        let answered = self.answered.within(self.configuration.all_voters());
        let quorum = self.configuration.decided_by(answered, self.counts_too(), self.rules);
        if watched && self.settings.check_quorum && !quorum {
            self.follow(now, self.term, effects);
            effects.tell(Event::LostQuorum { term: self.term, answered });
        } else {
            self.watch_quorum(now);
        }
    }

    /// Refuses a candidate from a later term if this replica may still hear from its leader, and returns
    /// whether it did. A candidate that the leader told to stand is let through.
    pub(super) fn keeps_to_leader(
        &mut self,
        now: Micros,
        from: NodeId,
        message: &Message,
        effects: &mut impl Effects,
    ) -> bool {
        let keeps = matches!(message, Message::RequestVote { transfer: false, .. })
            && (self.settings.check_quorum || self.settings.pre_vote)
            && self.may_hear_leader(now);
        if keeps {
            self.refuse_vote(from, VoteRefusal::LeaderAlive { leader: self.leader }, effects);
        }
        keeps
    }

    /// Refuses a vote to protect a leader, without entering the candidate's term.
    pub(super) fn refuse_vote(&mut self, candidate: NodeId, why: VoteRefusal, effects: &mut impl Effects) {
        effects.tell(Event::VoteRefused { to: candidate, why });
        self.answer(candidate, Message::Vote { term: self.term, granted: false }, effects);
    }

    /// Promises to vote for nobody for the minimum election timeout. A follower does so whenever it hears
    /// from a leader, and after a restart, when it cannot know how recently it did.
    #[inline]
    pub(super) fn promise_no_vote(&mut self, now: Micros) {
        self.promised_until = now.after(self.min_election_timeout());
    }

    /// Why this replica may not vote yet, if it has promised not to. Leases rely on that promise. The replica
    /// does not enter the candidate's term either, which would only depose the leader (dissertation §6.4.1,
    /// §4.2.3). A leader refuses as well while its lease lasts, because a quorum still follows it.
    pub(super) fn promised(&self, now: Micros) -> Option<VoteRefusal> {
        let until = self.lease_until().unwrap_or_default().max(self.promised_until);
        (self.leases() && now < until).then_some(VoteRefusal::LeaderHeard { until })
    }

    /// Whether this node leads, or may have heard from its term's leader within the minimum election timeout.
    /// After a restart it may have, right before the crash.
    pub(super) fn may_hear_leader(&self, now: Micros) -> bool {
        let heard = self.leader.is_some() && now < self.election.set.after(self.min_election_timeout());
        self.role == Role::Leader || heard || now < self.silent_until
    }

    /// How long a leader must be silent before it may count as lost: the minimum election timeout.
    pub(super) const fn min_election_timeout(&self) -> Micros {
        self.settings.election_timeout_least
    }
}
