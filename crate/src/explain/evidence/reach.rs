//! Which replicas a replica can reach and hear. If a link is cut in only one direction, requests arrive but their answers do
//! not.

use std::cmp::Reverse;

use crate::explain::answer::Reason;
use crate::raft::{Configuration, LogIndex, Node, NodeId, NodeSet, ReadWay, Role, Rule, Term};

use super::case::{Case, names};
use super::faults::{CutShape, Faults};
use super::timing::has_slow_disk;

/// The live replicas with an open link to or from a replica, including itself. A paused replica is out of reach.
#[derive(Clone, Copy)]
pub(crate) struct Reach {
    /// They receive its messages.
    pub heard_by: NodeSet,
    /// It receives their messages.
    pub hears: NodeSet,
}

impl Reach {
    /// Only these can vote for it or acknowledge its entries.
    pub(crate) fn both_ways(self) -> NodeSet {
        self.heard_by.within(self.hears)
    }
}

impl Case<'_> {
    pub(crate) fn reach(self, id: NodeId) -> Reach {
        self.reach_among(id, self.running())
    }

    /// The replicas that are up and not frozen.
    fn running(self) -> NodeSet {
        self.nodes().map(Node::id).filter(|&id| !self.is_paused(id)).collect()
    }

    fn reach_among(self, id: NodeId, mut others: NodeSet) -> Reach {
        if self.is_up(id) {
            others.insert(id);
        }

        let mut reach = Reach { heard_by: NodeSet::default(), hears: NodeSet::default() };
        for other in others.iter() {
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
        from == to || !self.is_cut(from, to) && self.cluster.transport().network.loss_on((from, to)) < 1.0
    }

    /// The replicas with open links in both directions.
    pub(crate) fn reached_from(self, id: NodeId) -> NodeSet {
        self.reach(id).both_ways()
    }

    /// The links to voters that are cut in only one direction, if any: "S5's requests reach S1 and S2, but the answers are
    /// cut".
    pub(crate) fn cut_one_way(self, node: &Node, sent: &str) -> Option<Reason> {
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
    pub(crate) fn cannot_win(self, node: &Node) -> Option<Reason> {
        if self.may_collect_votes(node) {
            return None;
        }
        let cut = self.cut_one_way(node, "requests")?;
        Some(Reason { text: format!("{}: it cannot win.", cut.text), ..cut })
    }

    /// The reason why a leader hears nothing from a follower that hears it.
    pub(crate) fn answers_are_cut(self, leader: NodeId, follower: NodeId) -> Reason {
        let Reason { moments, .. } = self.cut(follower, leader);
        Reason::of(format!("{follower} gets what {leader} sends, but its answers are blocked."))
            .since(moments)
    }
}

/// Whether replicas that hear from a leader reject other candidates.
pub(crate) fn protects_leaders(case: Case<'_>) -> bool {
    let settings = &case.cluster.replica_config().settings;
    settings.pre_vote || settings.check_quorum || settings.reads == ReadWay::Lease
}

/// Every replica's reach, and what follows from it while the current faults last.
pub(crate) struct Links<'a> {
    case: Case<'a>,
    reach: Vec<Reach>,
    /// The configuration that the next leader will most likely use.
    pub(crate) configuration: Configuration,
    /// The replicas that are up and not frozen.
    pub running: NodeSet,
    /// The replicas that reach a majority of their own configuration. A frozen one counts itself.
    pub with_majority: NodeSet,
}

impl<'a> Links<'a> {
    pub(crate) fn of(case: Case<'a>) -> Self {
        let running = case.running();
        let reach: Vec<Reach> =
            case.cluster.replicas().iter().map(|replica| case.reach_among(replica.id(), running)).collect();
        let has_majority = |node: &&Node| case.suffice(node, reach[node.id().index()].both_ways());

        // If only spares are up, they know of no voters.
        let mut configuration = case.cluster.newest_configuration();
        if configuration.voters.is_empty() {
            let newest = case
                .cluster
                .replicas()
                .iter()
                .max_by_key(|one| (one.log().last_term(), one.log().last_index(), Reverse(one.id())));
            let roster = case.cluster.replica_config().roster;
            configuration =
                newest.map_or(configuration, |one| roster.configuration_with(one.id(), one.log()));
        }

        Self {
            case,
            configuration,
            running,
            with_majority: case.nodes().filter(has_majority).map(Node::id).collect(),
            reach,
        }
    }

    pub(crate) fn reached_from(&self, id: NodeId) -> NodeSet {
        self.reach[id.index()].both_ways()
    }

    pub(crate) fn nodes(&self, these: NodeSet) -> impl Iterator<Item = &'a Node> {
        these.iter().filter_map(|id| self.case.node(id))
    }

    /// The running leaders and possible candidates that reach a majority.
    pub(crate) fn able(&self) -> NodeSet {
        let nodes = self.nodes(self.with_majority.within(self.running));
        nodes.filter(|node| node.can_campaign() || node.role() == Role::Leader).map(Node::id).collect()
    }

    /// The replicas that a candidate reaches, and whose logs are not ahead of its own (§5.4.1). The logs of `growing`
    /// count as ahead of all others.
    pub(crate) fn voters_for(&self, candidate: &Node, growing: NodeSet) -> NodeSet {
        let end = |node: &Node| match growing.contains(node.id()) {
            true => (Term(u64::MAX), LogIndex::ZERO),
            false => (node.log().last_term(), node.log().last_index()),
        };

        // A replica that has rejoined votes as if it had the entry in its invitation.
        let grants = |voter: &&Node| {
            let invitation = voter.invitation().map(|entry| (entry.term, entry.index));
            Some(end(voter)).max(invitation) <= Some(end(candidate))
                || !self.case.rules().on(Rule::CandidateLogUpToDate)
        };
        self.nodes(self.reached_from(candidate.id())).filter(grants).map(Node::id).collect()
    }

    /// A replica, and the members that get its heartbeats if it leads.
    pub(crate) fn audience(&self, leader: &Node) -> NodeSet {
        let members = self.reach[leader.id().index()].heard_by.within(leader.configuration().members());
        members.with(NodeSet::only(leader.id()))
    }

    /// A leader, and the replicas that will go on following it. Empty if it will be deposed.
    pub(crate) fn followers(&self, leader: &Node) -> NodeSet {
        let audience = self.audience(leader);
        let ahead = self.nodes(audience).filter(|node| node.term() > leader.term()).map(Node::id).collect();
        self.left_after(leader, self.outsiders(leader), ahead)
    }

    /// The replicas that get no heartbeats from this one, and whose elections depose it if it leads.
    pub(crate) fn challengers(&self, leader: &Node) -> NodeSet {
        let deposes =
            |&id: &NodeId| self.left_after(leader, NodeSet::only(id), NodeSet::default()).is_empty();
        self.outsiders(leader).iter().filter(deposes).collect()
    }

    /// The running replicas that neither lead nor get heartbeats, if this one leads.
    fn outsiders(&self, leader: &Node) -> NodeSet {
        let mut outsiders = self.running.without(self.audience(leader));
        if leader.role() == Role::Leader {
            for other in self.nodes(outsiders).filter(|node| node.role() == Role::Leader) {
                let audience = self.nodes(self.audience(other));
                outsiders = outsiders
                    .without(audience.filter(|node| node.term() <= other.term()).map(Node::id).collect());
            }
        }
        outsiders
    }

    /// What is left of a leader's audience once the outsiders' terms have spread. Those in `lost` are in a later term.
    fn left_after(&self, leader: &Node, mut outsiders: NodeSet, mut lost: NodeSet) -> NodeSet {
        let mut left = self.audience(leader);
        loop {
            // They reject the next heartbeat, and their reply deposes the leader (§5.1).
            if !lost.within(self.reach[leader.id().index()].hears).is_empty() {
                return NodeSet::default();
            }
            left = left.without(lost);
            outsiders = outsiders.with(lost);

            lost = NodeSet::default();
            for node in self.nodes(outsiders).filter(|node| node.can_campaign()) {
                let asked = self.reach[node.id().index()].heard_by.within(node.configuration().all_voters());
                lost = lost.with(asked.within(left));
            }
            if lost.is_empty() || protects_leaders(self.case) {
                return left;
            }
        }
    }

    /// The members' faults, and those of the links between running replicas.
    pub(crate) fn faults(&self) -> Faults {
        let (case, cluster) = (self.case, self.case.cluster);
        let members = self.configuration.members();
        let down = members.iter().filter(|&id| !case.is_up(id)).collect();
        let mut faults = Faults {
            down,
            frozen: members.without(self.running).without(down),
            slow_disks: members
                .within(self.running)
                .iter()
                .filter(|&id| has_slow_disk(cluster, id))
                .collect(),
            ..Faults::default()
        };

        let (mut cuts, mut least_loss) = (0, 1.0_f64);
        for (from, to) in self.running.links() {
            let loss = cluster.transport().network.loss_on((from, to));
            (least_loss, faults.loss) = (least_loss.min(loss), faults.loss.max(loss));
            if case.is_cut(from, to) {
                cuts += 1;
                faults.cut_from.insert(from);
                faults.cut_to.insert(to);
            }
        }
        faults.is_loss_even = faults.loss > 0.0 && least_loss == faults.loss;

        if cuts > 0 {
            (faults.cut, faults.cut_from, faults.cut_to) = self.shape(cuts, faults.cut_from, faults.cut_to);
        }
        faults
    }

    /// The groups of running replicas. Empty unless all links within each group are open, and all others are cut.
    #[inline(never)]
    pub(crate) fn groups(&self) -> Vec<NodeSet> {
        let side_of = |id| self.running.without(self.case.cluster.transport().network.cuts_from(id));

        let mut groups = Vec::new();
        for id in self.running.iter() {
            let group = side_of(id);
            if group.lowest() == NodeSet::only(id) && group.iter().all(|other| side_of(other) == group) {
                groups.push(group);
            } else if !group.contains(id) || !groups.contains(&group) {
                return Vec::new();
            }
        }
        groups
    }

    /// How this many cut links lie, which start at `from` and end at `to`.
    #[inline(never)]
    fn shape(&self, cuts: usize, from: NodeSet, to: NodeSet) -> (CutShape, NodeSet, NodeSet) {
        let groups = self.groups();

        if let [first, second] = groups[..] {
            // Replicas that are down count too. Otherwise this could name the other side than the action did.
            let network = &self.case.cluster.transport().network;
            let size = |group: NodeSet| {
                (Reverse(group.iter().next().map_or(0, |id| network.cuts_from(id).len())), group.len())
            };
            let (larger, smaller) =
                if size(first) > size(second) { (first, second) } else { (second, first) };
            (CutShape::Partition, larger, smaller)
        } else if groups.len() > 2 {
            (CutShape::Groups, from, to)
        } else if cuts == from.len() * to.len() {
            (CutShape::OneWay, from, to)
        } else if cuts == 2 && from == to {
            (CutShape::BothWays, from.lowest(), to.without(from.lowest()))
        } else {
            (CutShape::Several, from, to)
        }
    }
}
