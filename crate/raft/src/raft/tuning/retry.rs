//! The setting `resend`: retries unanswered RPCs (§5.1) early, with exponential backoff.
//!
//! Without it, a leader resends entries with the next heartbeat, and a candidate asks for each vote only once per
//! election. Retrying never affects safety.

use crate::raft::effect::Effects;
use crate::raft::event::Role;
use crate::raft::node::Node;
use crate::raft::nodes::NodeSet;
use crate::raft::progress::Pace;
use crate::raft::types::{Micros, NodeId};

/// This many doublings exceed any heartbeat interval.
const MAX_DOUBLINGS: u8 = 30;

impl Node {
    /// How long a follower may take to acknowledge entries.
    #[inline]
    pub(in crate::raft) fn response_timeout(&self, to: NodeId) -> Micros {
        let progress = &self.progress[to.index()];
        let min_timeout =
            if self.settings.resend_adapts { Micros(2 * progress.takes.0) } else { Micros::ZERO };

        self.backoff(progress.silences, min_timeout)
    }

    /// How long to wait for a response after this many timeouts in a row. The wait starts at `resend`, or at
    /// `min_timeout` if that is longer, and doubles each time up to the heartbeat interval.
    pub(in crate::raft) fn backoff(&self, timeouts: u8, min_timeout: Micros) -> Micros {
        if self.settings.resend == Micros::ZERO {
            return self.settings.heartbeat;
        }

        let first_timeout = self.settings.resend.max(min_timeout);
        let timeout = Micros(first_timeout.0.saturating_mul(1 << timeouts.min(MAX_DOUBLINGS)));
        timeout.min(self.settings.heartbeat)
    }

    /// When the entries in flight to a follower will time out. Never, if no early retry lies ahead.
    pub(in crate::raft) fn next_retry(&self, now: Micros, to: NodeId) -> Micros {
        // Without `resend`, small entries are sent again in place of a heartbeat.
        let retries_early = self.settings.resend > Micros::ZERO || self.has_large_entries_in_flight(to);
        if !retries_early || !self.pacing.recovers_quickly {
            return Micros::NEVER;
        }

        let progress = &self.progress[to.index()];
        let is_waiting = matches!(&progress.pace, Pace::Replicate { in_flight } if !in_flight.is_empty());
        let retry_at = progress.heard.after(self.response_timeout(to));
        if is_waiting && retry_at > now { retry_at } else { Micros::NEVER }
    }

    /// Restarts a follower's timer after a successful response. `has_advanced` says that its matchIndex grew.
    #[inline(always)]
    pub(in crate::raft) fn restart_retry_timer(&mut self, now: Micros, follower: NodeId, has_advanced: bool) {
        let timeout = self.response_timeout(follower);
        let progress = &mut self.progress[follower.index()];
        if has_advanced {
            // The answer to a question would count our own wait, and each timeout would then lengthen the next one.
            let was_asked = std::mem::take(&mut self.followers[follower.index()].was_asked);
            if !was_asked {
                progress.update_response_time(now);
            }
        }

        if progress.in_flight() == 0 {
            // Nothing is left to retry, so the next message is a heartbeat.
            progress.due = now.after(self.settings.heartbeat);
        } else if progress.heard == now {
            // One of the messages in flight was acknowledged. Give the others a full timeout.
            progress.due = now.after(timeout);
        }
    }

    /// Repeats the requests for votes or pre-votes, if it is time.
    pub(in crate::raft) fn retry_vote_requests(&mut self, now: Micros, effects: &mut impl Effects) {
        let is_due = self.election.retry_at.is_some_and(|retry_at| retry_at <= now);
        if !is_due {
            return;
        }

        match self.role {
            Role::Candidate => self.request_votes(now, effects),
            Role::PreCandidate => self.request_pre_votes(now, effects),
            Role::Follower | Role::Leader => self.election.retry_at = None,
        }
    }

    /// Returns the voters to ask now, and schedules the next attempt. The first attempt asks all of them.
    pub(in crate::raft) fn start_vote_attempt(
        &mut self,
        now: Micros,
    ) -> impl Iterator<Item = NodeId> + use<> {
        let timeout = self.backoff(self.election.attempts, Micros::ZERO);
        let retries = self.settings.resend > Micros::ZERO;
        self.election.attempts = self.election.attempts.saturating_add(1);
        self.election.retry_at = if retries { Some(now.after(timeout)) } else { None };

        // Once the backoff is at its limit, also ask the voters that said no. They may have lost their leader since.
        if timeout == self.settings.heartbeat {
            self.election.rejected = NodeSet::default();
        }

        let answered = self.election.granted.with(self.election.rejected);
        self.voting_peers().filter(move |&to| !answered.contains(to))
    }
}
