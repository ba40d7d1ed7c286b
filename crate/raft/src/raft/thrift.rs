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

use super::configuration::{Configuration, majority_of};
use super::effect::Effects;
use super::node::Node;
use super::nodes::NodeSet;
use super::progress::{Pace, Progress};
use super::types::{Micros, NodeId};

impl Node {
    /// Sends new entries to all followers, or to as many as a quorum needs.
    #[inline]
    pub(super) fn replicate_new(&mut self, now: Micros, effects: &mut impl Effects) {
        if self.settings.thrifty {
            self.replicate_to_chosen(now, effects);
        } else {
            for to in self.peers() {
                self.replicate(now, to, effects);
            }
        }
    }

    /// Sends the chosen followers what they lack, unless a quorum has been sent everything. With
    /// `commit_at_once` all followers get committed entries anyway, so there is nothing to choose if
    /// everything is committed.
    #[inline]
    pub(super) fn replicate_to_quorum(&mut self, now: Micros, effects: &mut impl Effects) {
        let is_brought_to_all = self.settings.commit_at_once && self.commit == self.log.last_index();
        if !is_brought_to_all && !self.quorum_is_served() {
            self.replicate_to_chosen(now, effects);
        }
    }

    /// Sends the chosen followers what they lack.
    #[inline(never)]
    fn replicate_to_chosen(&mut self, now: Micros, effects: &mut impl Effects) {
        for to in self.chosen().iter() {
            self.replicate(now, to, effects);
        }
    }

    /// Whether enough responsive followers for a quorum have been sent all entries. The chosen ones would be
    /// among them.
    #[inline]
    fn quorum_is_served(&self) -> bool {
        self.decide_with_me(self.those_with(|known| matches!(self.rank(known), (false, 0, false, ..))))
    }

    /// Whether these replicas form a quorum together with this leader.
    #[inline]
    fn decide_with_me(&self, these: NodeSet) -> bool {
        self.configuration.decided_by(these.with(NodeSet::only(self.id)), self.counts_too(), self.rules)
    }

    /// The best ranked followers that complete a quorum with this leader, and no more.
    #[inline]
    fn chosen(&self) -> NodeSet {
        let Configuration { voters, .. } = self.configuration;
        if self.configuration.is_joint() {
            return self.chosen_of_both();
        }
        let mut left = voters.without(NodeSet::only(self.id));
        let mut chosen = NodeSet::default();
        let rank = |voter: NodeId| self.rank(&self.progress[voter.index()]);
        let better = |one, other| if rank(other) < rank(one) { other } else { one };
        let counts = voters.with(self.counts_too()).contains(self.id);
        for _ in usize::from(counts)..majority_of(voters.len(), self.rules) {
            let Some(best) = left.iter().reduce(better) else { break };
            left = left.without(NodeSet::only(best));
            chosen = chosen.with(NodeSet::only(best));
        }
        chosen
    }

    /// Like `chosen`, for the two voter sets of a joint configuration (§6): leaves out every follower that
    /// the quorum can do without, the worst first.
    #[cold]
    fn chosen_of_both(&self) -> NodeSet {
        let mut chosen = self.configuration.all_voters().without(NodeSet::only(self.id));
        let mut left = chosen;
        while let Some(worst) = left.iter().max_by_key(|voter| self.rank(&self.progress[voter.index()])) {
            left = left.without(NodeSet::only(worst));
            let without = chosen.without(NodeSet::only(worst));
            if self.decide_with_me(without) {
                chosen = without;
            }
        }
        chosen
    }

    /// Ranks followers for `chosen`. The lowest rank is the best.
    #[inline]
    fn rank(&self, known: &Progress) -> (bool, u8, bool, bool, Micros) {
        // A follower that is receiving a snapshot cannot take entries, and never counts as silent.
        let is_installing = matches!(known.pace, Pace::Snapshot { .. });
        let lacks_some = known.next <= self.log.last_index();
        // A follower that was just sent committed entries has its heartbeat due soon, but its window may be full.
        let has_no_room = self.settings.commit_at_once && lacks_some && !known.has_room(self.settings.window);
        (is_installing, known.silences, lacks_some, has_no_room, known.due)
    }

    /// Sends what is left to send after an answer. A follower that is not chosen still gets entries at once
    /// if the leader is waiting for it to catch up, if it lacks more than a heartbeat can bring, or if
    /// `commit_at_once` is on and the entries are committed.
    #[inline]
    pub(super) fn replicate_on(&mut self, now: Micros, answered: NodeId, effects: &mut impl Effects) {
        if !self.settings.thrifty {
            self.replicate(now, answered, effects);
            return;
        }
        if self.awaited(answered) {
            self.replicate(now, answered, effects);
        }
        self.replicate_to_quorum(now, effects);
        if self.settings.commit_at_once {
            self.bring_commit(now, answered, effects);
        } else {
            self.tell_first_commit(now, effects);
        }
    }

    /// Tells all followers what was just committed, for `commit_at_once`.
    pub(super) fn spread_commit(&mut self, now: Micros, effects: &mut impl Effects) {
        if self.settings.thrifty {
            // New entries carry the commit index, too, so the chosen followers get theirs first.
            self.replicate_to_quorum(now, effects);
        }
        for to in self.peers() {
            self.bring_commit(now, to, effects);
        }
    }

    /// Tells a follower what is committed. If it was not chosen before, it gets the entries it lacks, which
    /// carry the commit index.
    #[inline]
    fn bring_commit(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        if self.settings.thrifty && self.progress[to.index()].next <= self.commit {
            self.replicate(now, to, effects);
        } else {
            self.tell_commit(to, effects);
        }
    }

    /// Tells all followers at once about the first commit of this term. The previous leader may have clients
    /// that wait for entries which survived its term. It answers them when it hears that these are committed.
    fn tell_first_commit(&mut self, now: Micros, effects: &mut impl Effects) {
        let (term, commit) = (Some(self.term), self.commit);
        if self.log.term_at(commit) != term {
            return;
        }
        for to in self.peers() {
            let known = &self.progress[to.index()];
            let can_hear = commit.min(known.matched);
            if self.log.term_at(can_hear) == term && self.log.term_at(known.told_commit) != term {
                self.send_heartbeat(now, to, effects);
            }
        }
    }

    /// Whether a follower should get entries even though it is not chosen.
    fn awaited(&self, to: NodeId) -> bool {
        let known = &self.progress[to.index()];
        let lacks = (self.log.last_index().0 + 1).saturating_sub(known.next.0);
        let repaired = matches!(known.pace, Pace::Replicate { .. });
        !repaired
            || lacks > self.settings.max_batch as u64
            || self.configuration.learners.contains(to)
            || self.hands_over_to() == Some(to)
    }

    /// How long a follower may take to answer entries.
    #[inline]
    pub(super) fn time_to_answer(&self, to: NodeId) -> Micros {
        let &Progress { silences, takes, .. } = &self.progress[to.index()];
        let expected = if self.settings.resend_adapts { Micros(2 * takes.0) } else { Micros::ZERO };
        self.wait_after(silences, expected)
    }

    /// How long to wait for an answer after this many timeouts in a row. Starts with `resend`, or `expected`
    /// if that is longer, and doubles each time up to the heartbeat interval.
    #[inline]
    pub(super) fn wait_after(&self, silences: u8, expected: Micros) -> Micros {
        let (resend, heartbeat) = (self.settings.resend, self.settings.heartbeat);
        if resend == Micros::ZERO {
            return heartbeat;
        }
        // 30 doublings exceed any heartbeat interval.
        Micros(resend.max(expected).0.saturating_mul(1 << silences.min(30))).min(heartbeat)
    }
}
