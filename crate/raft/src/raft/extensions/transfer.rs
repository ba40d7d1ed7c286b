//! Leadership transfer (dissertation §3.10): a leader brings another replica's log up to date and tells it to
//! start an election at once. Until that ends, the leader takes no proposals.

use crate::raft::effect::Effects;
use crate::raft::event::{Event, Impossibility, Lateness, Role, TransferRefusal};
use crate::raft::message::Message;
use crate::raft::node::Node;
use crate::raft::rule::Rule;
use crate::raft::types::{Micros, NodeId, Term};

/// A transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::raft) struct Transfer {
    /// The target: the replica that should lead next.
    pub to: NodeId,
    /// When this leader gives up the transfer and keeps leading.
    pub deadline: Micros,
    /// Whether TimeoutNow has been sent.
    pub is_timeout_sent: bool,
}

impl Node {
    /// Transfers the leadership to another voter, if this node leads.
    #[inline(never)]
    pub(in crate::raft) fn start_transfer(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        if let Err(why) = self.check_transfer(to) {
            effects.tell(Event::TransferRefused { to, why });
            return;
        }

        // We take no proposals during a transfer, so it must not last long.
        let deadline = now.after(self.min_election_timeout());
        self.transfer = Some(Transfer { to, deadline, is_timeout_sent: false });
        effects.tell(Event::TransferStarted { to, term: self.current_term });

        // The target can only win with an up-to-date log.
        self.replicate(now, to, effects);
        self.maybe_send_timeout_now(to, effects);
    }

    fn check_transfer(&self, to: NodeId) -> Result<(), TransferRefusal> {
        if self.role != Role::Leader {
            return Err(TransferRefusal::NotLeader);
        }
        if to == self.id {
            return Err(TransferRefusal::ToItself);
        }
        if !self.configuration.voters.contains(to) {
            return Err(TransferRefusal::NoVoter);
        }
        if let Some(transfer) = self.transfer {
            return Err(TransferRefusal::UnderWay { to: transfer.to });
        }
        Ok(())
    }

    /// Sends TimeoutNow, once, if `follower` is the transfer's target and has our whole log.
    #[inline]
    pub(in crate::raft) fn maybe_send_timeout_now(&mut self, follower: NodeId, effects: &mut impl Effects) {
        let Some(transfer) = &mut self.transfer else { return };
        if transfer.to != follower || transfer.is_timeout_sent {
            return;
        }

        if self.progress[follower.index()].matched == self.log.last_index() {
            transfer.is_timeout_sent = true;
            self.revoke_lease();
            effects.send(follower, Message::TimeoutNow { term: self.current_term }, None);
        }
    }

    /// Gives up the transfer if the target has not taken over within an election timeout.
    pub(in crate::raft) fn abort_overdue_transfer(&mut self, now: Micros, effects: &mut impl Effects) {
        if let Some(Transfer { to, deadline, .. }) = self.transfer
            && deadline <= now
        {
            self.transfer = None;
            effects.tell(Event::TransferGivenUp { to, term: self.current_term });
        }
    }

    /// Handles the leader's request to start an election at once. This skips PreVote, which would fail: the
    /// others still hear from the leader.
    #[inline(never)]
    pub(in crate::raft) fn handle_timeout_now(
        &mut self,
        now: Micros,
        from: NodeId,
        term: Term,
        effects: &mut impl Effects,
    ) {
        if term < self.current_term && self.rules.on(Rule::RefuseStaleTerm) {
            let why = Lateness::OldRequest { theirs: term, mine: self.current_term };
            effects.tell(Event::TooLate { from, why });
            return;
        }

        // Only the leader of a term can hand it over.
        if self.leader.is_some_and(|leader| leader != from) {
            effects.tell(Event::Impossible { from, why: Impossibility::NotTheLeader });
            return;
        }

        effects.tell(Event::ToldToStand { by: from, term });
        self.start_election(now, true, effects);
    }

    /// The replica that this leader is transferring its leadership to. Until that ends, it takes no proposals.
    #[must_use]
    pub fn transfer_target(&self) -> Option<NodeId> {
        self.transfer.map(|transfer| transfer.to)
    }

    /// When this leader will give up the transfer.
    #[must_use]
    pub fn transfer_deadline(&self) -> Option<Micros> {
        self.transfer.map(|transfer| transfer.deadline)
    }
}
