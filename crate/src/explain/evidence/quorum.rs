//! Whether some replicas make a quorum, and which votes a candidate can count on.

use crate::raft::{Message, Node, NodeSet, Role, Rule};
use crate::sim::Body;

use super::case::Case;

impl Case<'_> {
    /// The empty set, for quorum checks in which only voters count.
    pub(crate) fn nobody(self) -> NodeSet {
        NodeSet::default()
    }

    /// Whether these replicas could elect a leader under a replica's configuration.
    pub(crate) fn suffice(self, node: &Node, these: NodeSet) -> bool {
        node.configuration().is_quorum(these, node.extra_voters(), self.rules())
    }

    /// The votes that a candidate has, or that are on their way. They count even if the voter is gone by now.
    pub(crate) fn votes_cast(self, node: &Node) -> NodeSet {
        if node.role() != Role::Candidate {
            return NodeSet::default();
        }

        let id = node.id();
        let vote = Message::Vote { term: node.term(), granted: true };
        let is_vote = |body: &Body| matches!(body, Body::Raft(message) if *message == vote);

        let mut votes = node.votes();
        for replica in self.cluster.replicas() {
            let voter = replica.id();
            let is_coming = replica.held_back().any(|held| held == (id, &vote))
                || self.under_way(voter, id, |envelope| is_vote(&envelope.body)).is_some();
            if is_coming && !self.is_cut(voter, id) || self.arrived(voter, id, is_vote).is_some() {
                votes.insert(voter);
            }
        }
        votes
    }

    /// Whether a replica could collect enough votes while the current faults last.
    pub(crate) fn may_collect_votes(self, node: &Node) -> bool {
        let voters = self.reached_from(node.id()).with(self.votes_cast(node));

        // Without this rule, one voter's answers can count many times.
        self.suffice(node, voters) || !self.rules().on(Rule::CountVotersOfThisTerm)
    }
}
