//! Joining a running cluster with an empty disk, under an ID that may have been a member before.
//!
//! Old configurations still name such a replica as a voter: the initial one, those that it receives while it catches up,
//! and those of replicas that have fallen behind. If it acted in any of them, it could complete a quorum that knows
//! nothing of the newer entries. So a leader tells it how far the cluster has come, and the replica:
//!
//! - starts in that leader's term, so that it rejects earlier leaders;
//! - votes as if it already had that leader's committed entries (`check_log_up_to_date`);
//! - starts no election until it really has them (`can_campaign`).
//!
//! A deposed leader may not know that its successor has added the replica again. So a leader first confirms with a round
//! of heartbeats that it still leads, as it does for a read. It never relies on a lease for that.

use serde::Serialize;

use crate::raft::effect::Effects;
use crate::raft::node::Node;
use crate::raft::types::{LogIndex, Micros, NodeId, Round, Term};

/// Lets a replica join with an empty disk. It names a committed entry at which the replica was not a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Invitation {
    /// The entry's term.
    pub term: Term,
    /// The entry's index.
    pub index: LogIndex,
}

impl Invitation {
    /// Restricts nothing. A node that was not invited has this one.
    pub(in crate::raft) const NONE: Self = Self::new(Term::ZERO, LogIndex::ZERO);

    /// Rebuilds an invitation from [`Node::request_invitation`] that a host has sent or stored.
    #[must_use]
    pub const fn new(term: Term, index: LogIndex) -> Self {
        Self { term, index }
    }
}

/// One empty disk's request for an [`Invitation`]. Pass it to [`Node::request_invitation`].
#[derive(Debug)]
pub struct InvitationRequest {
    id: NodeId,
    /// The heartbeat round that was started for this request, and its leader's term. The request holds this instead of
    /// the leader, so that a round for an earlier disk can never confirm it.
    #[doc(hidden)]
    pub round: (Term, Round),
    /// An answered request must start no more rounds. One of them could confirm a deposed leader for a later disk.
    is_answered: bool,
}

impl InvitationRequest {
    /// A request for the replica `id`, which has stopped and will never use its old disk again.
    #[must_use]
    pub const fn new(id: NodeId) -> Self {
        Self { id, round: (Term::ZERO, Round::ZERO), is_answered: false }
    }
}

impl Node {
    /// Asks for an invitation. Repeat the call with the same request until it returns one, and give that to
    /// [`Node::joining`]. You may ask any node at any time, and need not start over if the leader changes.
    ///
    /// Once the replica's removal is committed, a call on the leader starts a round of heartbeats. The first call after
    /// a quorum has answered them returns the invitation. A leader that was deposed before the request never gets those
    /// answers. There is no invitation for a member, or for an ID outside the roster.
    ///
    /// An invitation does not expire, but **it and its request are for one disk.** If that disk is lost too, create a new
    /// request. Using the old request or invitation for a later disk can lose a committed command.
    #[must_use]
    pub fn request_invitation(
        &mut self,
        now: Micros,
        request: &mut InvitationRequest,
        effects: &mut impl Effects,
    ) -> Option<Invitation> {
        if request.is_answered {
            return None;
        }
        let invitation = self.unconfirmed_invitation(request.id)?;

        // Each new leader needs a round of its own. Heartbeats repeat the latest round, so a lost one needs no retry.
        let (asked_term, _) = request.round;
        if asked_term < self.current_term {
            self.start_round(now, effects);
            request.round = (self.current_term, self.reads.round);
        }

        let (term, round) = request.round;
        if term != self.current_term || self.confirmed_round() < round {
            return None;
        }

        request.is_answered = true;
        Some(invitation)
    }

    /// An invitation without the confirmation that this node still leads. A deposed leader's invitation can lose
    /// committed entries, so this is only for the simulation, which knows the newest leader.
    #[doc(hidden)]
    #[must_use]
    pub fn unconfirmed_invitation(&self, id: NodeId) -> Option<Invitation> {
        let non_members = self.membership.replicas.without(self.membership.latest.members());
        if !self.accepts_changes() || !non_members.contains(id) {
            return None;
        }

        Some(Invitation::new(self.current_term, self.commit_index))
    }

    /// Makes a node from [`Node::new`] join a running cluster instead of creating one. It waits until a leader adds it,
    /// even if it is one of the roster's founders.
    ///
    /// Call this before the first step. Store the invitation on the new disk, and pass it again after every restart.
    #[must_use]
    pub fn joining(mut self, invitation: Invitation) -> Self {
        self.membership.join(self.id, invitation, &self.log);
        (_, self.configuration) = self.effective_configuration();

        if self.current_term < invitation.term {
            self.current_term = invitation.term;
            self.set_voted_for(None);
        }
        self
    }

    /// The invitation with which this node joined, if it did.
    #[must_use]
    pub fn invitation(&self) -> Option<Invitation> {
        let invitation = self.membership.invitation;
        (invitation != Invitation::NONE).then_some(invitation)
    }

    /// Whether this node has joined with an invitation, and still lacks the entry that the invitation names.
    #[must_use]
    pub const fn is_joining(&self) -> bool {
        self.log.last_index().0 < self.membership.invitation.index.0
    }
}
