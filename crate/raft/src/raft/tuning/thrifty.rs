//! The setting `thrifty`: a leader sends new entries at once only to as many followers as a quorum needs.
//!
//! An entry is committed once any quorum holds it (§5.3). So the leader chooses the fewest followers that
//! complete a quorum: the ones that answer, and among them those whose next heartbeat is due first. They get
//! everything they lack in one message, which replaces the heartbeat. That way followers take turns, and a
//! busy leader sends hardly any bare heartbeats.
//!
//! If a chosen follower does not answer within `resend`, the next best takes its place, so the leader finds a
//! quorum as long as there is one. With `commit_at_once` the other followers get entries as soon as these are
//! committed. The choice only affects when a follower is sent what, never safety.

use crate::raft::configuration::majority_of;
use crate::raft::effect::Effects;
use crate::raft::node::Node;
use crate::raft::nodes::NodeSet;
use crate::raft::progress::{Pace, Progress};
use crate::raft::types::{Micros, NodeId};

/// How suitable a follower is for the next entries. Ranks compare field by field, and the lowest is the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// A follower that is receiving a snapshot cannot take entries, and never times out.
    is_receiving_snapshot: bool,
    timeouts: u8,
    has_unsent_entries: bool,
    /// With `commit_at_once`, a follower's heartbeat may be due soon while committed entries fill its window.
    is_window_full: bool,
    heartbeat_due: Micros,
}

impl Node {
    /// Sends the chosen followers what they lack.
    pub(in crate::raft) fn replicate_to_chosen(&mut self, now: Micros, effects: &mut impl Effects) {
        for to in self.choose_followers().iter() {
            self.replicate(now, to, effects);
        }
    }

    /// Like `replicate_to_chosen`, but only if a quorum still needs entries.
    pub(in crate::raft) fn replicate_to_quorum(&mut self, now: Micros, effects: &mut impl Effects) {
        // With `commit_at_once`, every follower gets the committed entries anyway.
        if self.settings.commit_at_once && self.commit_index == self.log.last_index() {
            return;
        }

        let up_to_date = self.replicas_where(|progress| {
            let rank = self.rank(progress);
            !rank.is_receiving_snapshot && rank.timeouts == 0 && !rank.has_unsent_entries
        });
        if !self.is_quorum_with_leader(up_to_date) {
            self.replicate_to_chosen(now, effects);
        }
    }

    /// The best followers that form a quorum together with this leader, and no more.
    #[inline]
    fn choose_followers(&self) -> NodeSet {
        if self.configuration.is_joint() {
            return self.choose_followers_in_joint_configuration();
        }

        let voters = self.configuration.voters;
        let leader_counts = voters.with(self.extra_voters()).contains(self.id);
        let needed = majority_of(voters.len(), self.rules).saturating_sub(usize::from(leader_counts));

        let rank_of = |voter: NodeId| self.rank(&self.progress[voter.index()]);
        let better = |one, other| if rank_of(other) < rank_of(one) { other } else { one };

        let mut remaining = voters.without(NodeSet::only(self.id));
        let mut chosen = NodeSet::default();
        for _ in 0..needed {
            let Some(best) = remaining.iter().reduce(better) else { break };
            remaining = remaining.without(NodeSet::only(best));
            chosen.insert(best);
        }
        chosen
    }

    /// A joint configuration needs two majorities (§6). Starts with all voters, and leaves out every follower that the
    /// quorum can do without, the worst first.
    #[cold]
    fn choose_followers_in_joint_configuration(&self) -> NodeSet {
        let mut chosen = self.configuration.all_voters().without(NodeSet::only(self.id));
        let mut remaining = chosen;

        while let Some(worst) = remaining.iter().max_by_key(|voter| self.rank(&self.progress[voter.index()]))
        {
            remaining = remaining.without(NodeSet::only(worst));

            let without_worst = chosen.without(NodeSet::only(worst));
            if self.is_quorum_with_leader(without_worst) {
                chosen = without_worst;
            }
        }
        chosen
    }

    #[inline]
    fn is_quorum_with_leader(&self, followers: NodeSet) -> bool {
        self.is_quorum(followers.with(NodeSet::only(self.id)))
    }

    #[inline]
    fn rank(&self, progress: &Progress) -> Rank {
        let has_unsent_entries = progress.next <= self.log.last_index();

        Rank {
            is_receiving_snapshot: matches!(progress.pace, Pace::Snapshot { .. }),
            timeouts: progress.silences,
            has_unsent_entries,
            is_window_full: self.settings.commit_at_once
                && has_unsent_entries
                && !progress.can_send(self.settings.window),
            heartbeat_due: progress.due,
        }
    }

    /// Sends what is left to send after a response from `follower`.
    pub(in crate::raft) fn continue_thrifty_replication(
        &mut self,
        now: Micros,
        follower: NodeId,
        effects: &mut impl Effects,
    ) {
        if self.must_catch_up(follower) {
            self.replicate(now, follower, effects);
        }
        self.replicate_to_quorum(now, effects);

        if self.settings.commit_at_once {
            self.send_commit(now, follower, effects);
        } else {
            self.announce_first_commit(now, effects);
        }
    }

    /// Whether a follower should get entries even if it is not chosen.
    fn must_catch_up(&self, follower: NodeId) -> bool {
        let progress = &self.progress[follower.index()];
        let is_being_repaired = !matches!(progress.pace, Pace::Replicate { .. });

        // A heartbeat can carry only one batch.
        let unsent = (self.log.last_index().0 + 1).saturating_sub(progress.next.0);
        let is_far_behind = unsent > self.settings.max_batch as u64;

        // A membership change may be waiting for a learner, and a leadership transfer for its target.
        is_being_repaired
            || is_far_behind
            || self.configuration.learners.contains(follower)
            || self.transfer_target() == Some(follower)
    }

    /// Tells all followers at once about this term's first commit. The previous leader may have clients that wait for
    /// entries from its term, and it answers them when it learns that those are committed.
    fn announce_first_commit(&mut self, now: Micros, effects: &mut impl Effects) {
        if !self.has_committed_in_current_term() {
            return;
        }

        let current_term = Some(self.current_term);
        for to in self.peers() {
            let progress = &self.progress[to.index()];
            let can_commit = self.commit_index.min(progress.matched);

            if self.log.term_at(can_commit) == current_term
                && self.log.term_at(progress.told_commit) != current_term
            {
                self.send_heartbeat(now, to, effects);
            }
        }
    }

    /// Whether a follower's next heartbeat should carry entries that it did not get because it was not chosen.
    pub(in crate::raft) fn has_withheld_entries(&self, follower: NodeId) -> bool {
        let progress = &self.progress[follower.index()];
        self.settings.thrifty
            && progress.next <= self.log.last_index()
            && progress.can_send(self.settings.window)
    }

    /// A thrifty leader does not retry a follower that has just timed out, but turns to the next best one. Returns
    /// whether the retry was postponed until the follower's next heartbeat.
    pub(in crate::raft) fn postpone_thrifty_retry(
        &mut self,
        now: Micros,
        follower: NodeId,
        timeout: Micros,
    ) -> bool {
        let heartbeat = self.settings.heartbeat;
        if !self.settings.thrifty || timeout >= heartbeat {
            return false;
        }

        // The heartbeat is due one interval after the unanswered message was sent.
        self.progress[follower.index()].due = now.after(Micros(heartbeat.0 - timeout.0));
        true
    }
}
