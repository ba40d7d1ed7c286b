//! Committing entries (§5.3, §5.4.2): the leader's rule for advancing commitIndex, and applying what is committed.

use super::effect::Effects;
use super::event::Event;
use super::node::Node;
use super::nodes::NodeSet;
use super::progress::Progress;
use super::rule::Rule;
use super::types::{LogIndex, Micros, NodeId};

impl Node {
    /// The leader's commit rule (Figure 2): commits up to the highest index N that a quorum has stored, if entry N is
    /// from the current term.
    pub(super) fn advance_commit_index(&mut self, now: Micros, effects: &mut impl Effects) {
        // Nothing can commit until a quorum is past commitIndex. This check is cheaper than finding N.
        let ahead = self.replicas_where(|progress| progress.matched > self.commit_index);
        if !self.is_quorum(ahead) {
            return;
        }

        // Find N. With the matchIndex values 9, 7, 5, 4 and 2, three of five servers have stored entry 5.
        let quorum_index = LogIndex(self.reached_by_quorum(|progress| progress.matched.0));

        // A later leader can still overwrite an entry from an earlier term, even if a majority has it (§5.4.2,
        // Figure 8). Such an entry commits only together with a later one from our own term.
        let term = self.log.term_at(quorum_index).unwrap_or_default();
        if term != self.current_term && self.rules.on(Rule::CommitOnlyCurrentTerm) {
            effects.tell(Event::HeldBack { index: quorum_index, term });
            return;
        }

        self.commit_and_apply(quorum_index, effects);

        // By default, followers learn the new commitIndex from the next AppendEntries.
        if self.settings.commit_at_once {
            self.broadcast_commit(now, effects);
        }
    }

    /// Advances commitIndex, and applies the newly committed entries in order (Figure 2, rules for all servers).
    pub(super) fn commit_and_apply(&mut self, index: LogIndex, effects: &mut impl Effects) {
        debug_assert!(index > self.commit_index, "commitIndex only grows, so no entry is applied twice");

        let first_unapplied = self.commit_index.next();
        self.commit_index = index;

        if self.incoming_snapshot.is_some() {
            self.discard_obsolete_chunks();
        }

        effects.tell(Event::Committed { index });
        effects.apply(&self.log, first_unapplied, index);
    }

    /// Updates the leader's own matchIndex. The leader counts toward a quorum like any follower: only for entries that
    /// are on its disk (dissertation §10.2.1).
    #[inline]
    pub(super) fn update_own_match_index(&mut self, now: Micros, effects: &mut impl Effects) {
        let waits_for_disk = self.rules.on(Rule::LeaderCountsItselfWhenDurable);
        let match_index = if waits_for_disk { self.last_durable() } else { self.log.last_index() };

        let progress = &mut self.progress[self.id.index()];
        if match_index > progress.matched {
            progress.matched = match_index;
            progress.next = match_index.next();
            self.advance_commit_index(now, effects);
        }
    }

    /// Whether this leader has committed an entry of its own term.
    pub(super) fn has_committed_in_current_term(&self) -> bool {
        self.log.term_at(self.commit_index) == Some(self.current_term)
    }

    /// The replicas, including this leader, whose progress meets a condition.
    pub(super) fn replicas_where(&self, condition: impl Fn(&Progress) -> bool) -> NodeSet {
        let mut replicas = NodeSet::default();
        for (id, progress) in (0..).map(NodeId).zip(&self.progress) {
            if condition(progress) {
                replicas.insert(id);
            }
        }
        replicas
    }

    /// The highest value that a quorum has reached. The value must be one that only grows, such as matchIndex.
    pub(super) fn reached_by_quorum(&self, value: impl Fn(&Progress) -> u64) -> u64 {
        let value_of = |node: NodeId| value(&self.progress[node.index()]);
        self.configuration.reached_by_quorum(self.extra_voters(), self.rules, value_of).unwrap_or_default()
    }
}
