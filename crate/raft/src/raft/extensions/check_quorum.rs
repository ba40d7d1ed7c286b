//! CheckQuorum (dissertation §6.2): a leader steps down if no quorum answers it, so that its clients look elsewhere.
//!
//! Its counterpart is here too (dissertation §4.2.3): a replica that hears from its leader does not help a candidate
//! to depose it. With PreVote or CheckQuorum on, such a replica rejects a RequestVote from a later term, and stays in its
//! own term. The exception is the target of a leadership transfer.
//!
//! This locks nobody out, even if the replicas' settings differ. A replica in a later term answers the leader with that
//! term, and the leader steps down. A replica in an earlier term learns the current one from the response to any request.

use crate::raft::effect::Effects;
use crate::raft::event::{Event, Role, VoteRefusal};
use crate::raft::message::Message;
use crate::raft::node::{Node, Timer};
use crate::raft::nodes::NodeSet;
use crate::raft::types::{Micros, NodeId};

impl Node {
    /// Starts a new period in which a quorum must answer. A leader has no other use for its election timer, so that
    /// measures the period. With CheckQuorum off, the timer never expires.
    pub(in crate::raft) fn restart_quorum_check(&mut self, now: Micros) {
        let timeout = if self.settings.check_quorum { self.min_election_timeout() } else { Micros::NEVER };

        self.election_timer = Timer { set: now, due: now.after(timeout) };
        self.recently_active = NodeSet::default();
    }

    /// When this leader will step down unless a quorum has answered by then. None with CheckQuorum off.
    #[must_use]
    pub fn checks_quorum_at(&self) -> Option<Micros> {
        let due = self.election_timer.due;
        (self.role == Role::Leader && due != Micros::NEVER).then_some(due)
    }

    /// Whether a quorum has answered since the last check, so that this leader is sure to pass the next one.
    #[must_use]
    pub fn is_quorum_active(&self) -> bool {
        self.is_quorum(self.active_voters())
    }

    /// The voters that have answered since the last check, and this leader if it is a voter.
    fn active_voters(&self) -> NodeSet {
        self.recently_active.with(NodeSet::only(self.id)).within(self.configuration.all_voters())
    }

    /// Steps down if the period is over and no quorum has answered.
    pub(in crate::raft) fn check_quorum(&mut self, now: Micros, effects: &mut impl Effects) {
        // The setting may have changed during the period.
        let was_on = self.election_timer.due != Micros::NEVER;
        if was_on != self.settings.check_quorum {
            self.restart_quorum_check(now);
            return;
        }
        if now < self.election_timer.due {
            return;
        }

        if was_on && !self.is_quorum_active() {
            let answered = self.active_voters();
            self.reset_to_follower(now, self.current_term, effects);
            effects.tell(Event::LostQuorum { term: self.current_term, answered });
        } else {
            self.restart_quorum_check(now);
        }
    }

    /// Rejects a RequestVote from a later term if our leader may still be alive. Returns whether it did.
    pub(in crate::raft) fn reject_disruptive_vote(
        &mut self,
        now: Micros,
        from: NodeId,
        message: &Message,
        effects: &mut impl Effects,
    ) -> bool {
        let is_disruptive = matches!(message, Message::RequestVote { transfer: false, .. })
            && (self.settings.check_quorum || self.settings.pre_vote)
            && self.may_have_live_leader(now);

        if is_disruptive {
            self.reject_vote_in_own_term(from, VoteRefusal::LeaderAlive { leader: self.leader }, effects);
        }
        is_disruptive
    }

    /// Rejects a vote without adopting the candidate's term, which would depose the leader.
    pub(in crate::raft) fn reject_vote_in_own_term(
        &mut self,
        candidate: NodeId,
        why: VoteRefusal,
        effects: &mut impl Effects,
    ) {
        effects.tell(Event::VoteRefused { to: candidate, why });
        self.reply(candidate, Message::Vote { term: self.current_term, granted: false }, effects);
    }

    /// Whether this node leads, or may have heard from a leader within the minimum election timeout.
    pub(in crate::raft) fn may_have_live_leader(&self, now: Micros) -> bool {
        now < self.leader_may_live_until()
    }

    fn leader_may_live_until(&self) -> Micros {
        if self.role == Role::Leader {
            return Micros::NEVER;
        }

        let after_last_heard =
            self.leader.map(|_| self.election_timer.set.after(self.min_election_timeout()));
        // A node that has just restarted may have heard from a leader before its crash.
        after_last_heard.unwrap_or(Micros::ZERO).max(self.assume_leader_until)
    }

    /// Until when, on its own clock, this node refuses every candidate, unless it hears from a leader again.
    #[doc(hidden)]
    #[must_use]
    pub fn refuses_candidates_until(&self) -> Micros {
        let protects_leader = self.settings.check_quorum || self.settings.pre_vote;
        let for_leader = if protects_leader { self.leader_may_live_until() } else { Micros::ZERO };
        for_leader.max(self.lease_promise_until())
    }
}
