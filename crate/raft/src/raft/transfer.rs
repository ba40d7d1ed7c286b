//! Leadership transfer (dissertation §3.10): a leader brings another replica's log up to date and tells it to
//! start an election at once. Until that ends, the leader takes no proposals.

use super::effect::Effects;
use super::event::{Event, Impossibility, Lateness, Role, TransferRefusal};
use super::message::Message;
use super::node::Node;
use super::rule::Rule;
use super::types::{Micros, NodeId, Term};

/// A transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Transfer {
    /// The replica that is to lead.
    pub to: NodeId,
    /// When this leader gives up the transfer and keeps leading.
    pub due: Micros,
    /// Whether `to` was told to stand for election.
    pub told: bool,
}

impl Node {
    /// Transfers the leadership to another voter, if this node leads.
    #[inline(never)]
    pub(super) fn start_transfer(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        if let Some(why) = self.transfer_refusal(to) {
            effects.tell(Event::TransferRefused { to, why });
            return;
        }
        self.transfer = Some(Transfer { to, due: now.after(self.min_election_timeout()), told: false });
        effects.tell(Event::TransferStarted { to, term: self.term });
        self.replicate(now, to, effects);
        self.go_on_with_transfer(to, effects);
    }

    fn transfer_refusal(&self, to: NodeId) -> Option<TransferRefusal> {
        if self.role != Role::Leader {
            return Some(TransferRefusal::NotLeader);
        }
        if to == self.id {
            return Some(TransferRefusal::ToItself);
        }
        if !self.configuration.voters.contains(to) {
            return Some(TransferRefusal::NoVoter);
        }
        self.transfer.map(|transfer| TransferRefusal::UnderWay { to: transfer.to })
    }

    /// Called when `from` has answered. If it is the transfer's target and holds the whole log, tells it once
    /// to stand for election.
    #[inline]
    pub(super) fn go_on_with_transfer(&mut self, from: NodeId, effects: &mut impl Effects) {
        let Some(transfer) = self.transfer.as_mut().filter(|transfer| transfer.to == from && !transfer.told)
        else {
            return;
        };
        if self.progress[from.index()].matched == self.log.last_index() {
            transfer.told = true;
            // The others will vote for the target even while they still hear from this leader, so its lease is void.
            self.give_up_lease();
            let message = Message::TimeoutNow { term: self.term };
            effects.send(from, message, None);
        }
    }

    /// Gives up the transfer if the target has not taken over within an election timeout.
    pub(super) fn end_late_transfer(&mut self, now: Micros, effects: &mut impl Effects) {
        if let Some(Transfer { to, due, .. }) = self.transfer
            && due <= now
        {
            self.transfer = None;
            effects.tell(Event::TransferGivenUp { to, term: self.term });
        }
    }

    /// Handles the leader's request to start an election at once. This skips PreVote, which would fail: the
    /// others still hear from the leader.
    #[inline(never)]
    pub(super) fn receive_timeout_now(
        &mut self,
        now: Micros,
        from: NodeId,
        term: Term,
        effects: &mut impl Effects,
    ) {
        if term < self.term && self.rules.on(Rule::RefuseStaleTerm) {
            let why = Lateness::OldRequest { theirs: term, mine: self.term };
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
    pub fn hands_over_to(&self) -> Option<NodeId> {
        self.transfer.map(|transfer| transfer.to)
    }

    /// When this leader will give up the transfer.
    #[must_use]
    pub fn hands_over_until(&self) -> Option<Micros> {
        self.transfer.map(|transfer| transfer.due)
    }
}
