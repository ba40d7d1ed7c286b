//! Which replicas a replica can reach and hear. If a link is cut in only one direction, requests arrive but their answers do
//! not.

use crate::raft::{Node, NodeId, NodeSet, Rule};

use super::case::{Case, names};
use super::{Law, Reason};

/// The live replicas with an open link to or from a replica, including itself. A paused replica is out of reach.
#[derive(Clone, Copy)]
pub(super) struct Reach {
    /// They receive its messages.
    pub heard_by: NodeSet,
    /// It receives their messages.
    pub hears: NodeSet,
}

impl Reach {
    /// Only these can vote for it or acknowledge its entries.
    pub(super) fn both_ways(self) -> NodeSet {
        self.heard_by.within(self.hears)
    }
}

impl Case<'_> {
    pub(super) fn reach(self, id: NodeId) -> Reach {
        let mut reach = Reach { heard_by: NodeSet::default(), hears: NodeSet::default() };
        for other in self.nodes().map(Node::id).filter(|&other| other == id || !self.is_paused(other)) {
            if self.is_open(id, other) {
                reach.heard_by.insert(other);
            }
            if self.is_open(other, id) {
                reach.hears.insert(other);
            }
        }
        reach
    }

    /// A link that loses every message is as good as cut.
    fn is_open(self, from: NodeId, to: NodeId) -> bool {
        from == to || !self.is_cut(from, to) && self.cluster.post().network.loss_on((from, to)) < 1.0
    }

    /// Whether some replica may start an election, and can collect enough votes to win it.
    pub(super) fn can_elect(self) -> bool {
        self.nodes().any(|node| {
            node.can_campaign()
                && !self.is_paused(node.id())
                && self.may_collect_votes(node)
                && !self.loses_as_removed(node)
        })
    }

    /// A removed replica goes by its outdated configuration. But the voters that have stored its removal reject it,
    /// because its log is behind theirs (§5.4.1).
    fn loses_as_removed(self, node: &Node) -> bool {
        let id = node.id();
        let end = |node: &Node| (node.log().last_term(), node.log().last_index());

        let mut rejecting = NodeSet::default();
        for voter in self.nodes() {
            if !voter.configuration().members().contains(id) && end(voter) > end(node) {
                rejecting.insert(voter.id());
            }
        }
        if rejecting.is_empty() || !Law::LeaderCompleteness.holds(self.cluster) {
            return false;
        }

        let voters = self.reached_from(id).without(rejecting).with(self.votes_cast(node));
        !self.suffice(node, voters)
    }

    /// The replicas with open links in both directions.
    pub(super) fn reached_from(self, id: NodeId) -> NodeSet {
        self.reach(id).both_ways()
    }

    /// The links to voters that are cut in only one direction, if any: "S5's requests reach S1 and S2, but the answers are
    /// cut".
    pub(super) fn cut_one_way(self, node: &Node, sent: &str) -> Option<Reason> {
        let (id, voters) = (node.id(), node.configuration().all_voters());
        let Reach { heard_by, hears } = self.reach(id);
        let (unheard, unreached) = (heard_by.without(hears), hears.without(heard_by));
        let answers = unheard.within(voters);
        let requests = unreached.within(voters);
        let mut parts = Vec::new();
        if !answers.is_empty() {
            parts.push(format!("{id}'s {sent} reach {}, but the answers are blocked", names(answers)));
        }
        if !requests.is_empty() {
            parts.push(format!("{id} hears {}, but its own {sent} are blocked", names(requests)));
        }
        let apart =
            self.nodes().map(Node::id).collect::<NodeSet>().within(voters).without(heard_by.with(hears));
        if !parts.is_empty() && !apart.is_empty() {
            parts.push(format!("no messages get through between {id} and {}", names(apart)));
        }
        let end = self.trace.len();
        let cuts = answers.iter().map(|from| self.cut_before(end, from, id));
        let last = cuts.chain(requests.iter().map(|to| self.cut_before(end, id, to))).max().flatten();
        (!parts.is_empty()).then(|| {
            Reason::of(parts.join("; "))
                .by(Rule::MajorityOfVoters)
                .since(last.and_then(|last| self.moment(last)))
        })
    }

    /// If one-way cuts keep a replica from winning an election: that reason.
    pub(super) fn cannot_win(self, node: &Node) -> Option<Reason> {
        if self.may_collect_votes(node) {
            return None;
        }
        let cut = self.cut_one_way(node, "requests")?;
        Some(Reason { text: format!("{}: it cannot win.", cut.text), ..cut })
    }

    /// The reason why a leader hears nothing from a follower that hears it.
    pub(super) fn answers_are_cut(self, leader: NodeId, follower: NodeId) -> Reason {
        let Reason { moments, .. } = self.cut(follower, leader);
        Reason::of(format!("{follower} gets what {leader} sends, but its answers are blocked."))
            .since(moments)
    }
}
