//! Predicts whether the waiting requests are answered once some faults have ended.
//!
//! The search in `repair.rs` asks many times, so the cluster is read once, into sets of replicas.

use crate::explain::evidence::case::Case;
use crate::explain::evidence::reach::protects_leaders;
use crate::explain::evidence::timing::{ElectionTiming, has_slow_disk};
use crate::raft::{Configuration, Log, Node, NodeId, NodeSet, Role};
use crate::sim::Replica;

use super::diagnosis::{Diagnosis, HEAVY_LOSS};
use super::waiting::{Unanswered, Waiting};

/// The faults to end.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Fix {
    /// The replicas to restart or resume.
    pub started: NodeSet,
    pub heals: bool,
    pub ends_loss: bool,
}

impl Fix {
    pub(crate) fn len(self) -> usize {
        self.started.len() + usize::from(self.heals) + usize::from(self.ends_loss)
    }

    pub(crate) const fn without(self, id: NodeId) -> Self {
        Self { started: self.started.without(NodeSet::only(id)), ..self }
    }
}

/// From worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ForecastOutcome {
    Fails,
    /// It depends on who wins an election, or on which messages get through.
    Unsure,
    Works,
}

/// What matters of a replica, whether it runs or not.
#[derive(Default)]
struct Member {
    configuration: Configuration,
    /// The replicas whose logs let them vote for it (§5.4.1).
    not_ahead: NodeSet,
    /// The other replicas that store the entry with its configuration, if it is up.
    has_configuration: NodeSet,
    /// The other ends of its links that are cut, and of those that lose every message.
    cut_to: NodeSet,
    cut_from: NodeSet,
    lost_to: NodeSet,
    lost_from: NodeSet,
    /// The other ends of its links with heavy loss.
    lossy: NodeSet,
}

pub(crate) struct Forecast<'a> {
    case: Case<'a>,
    members: Vec<Member>,
    waiting: Waiting,
    pub everyone: NodeSet,
    pub down: NodeSet,
    /// The replicas that are down or frozen, except those that refuse to start.
    pub startable: NodeSet,
    running: NodeSet,
    /// The replicas that think they lead, also frozen ones.
    leaders: NodeSet,
    campaigners: NodeSet,
    /// A majority cannot count on these: their disks are slow, or have lost entries.
    unreliable: NodeSet,
}

impl<'a> Forecast<'a> {
    pub(crate) fn new(diagnosis: &Diagnosis<'a>) -> Self {
        let (case, cluster) = (diagnosis.case, diagnosis.case.cluster);
        let members: Vec<Member> = cluster.replicas().iter().map(|one| Member::new(case, one)).collect();
        let those = |wanted: &dyn Fn(&Replica) -> bool| -> NodeSet {
            cluster.replicas().iter().filter(|one| wanted(one)).map(Replica::id).collect()
        };

        let is_voter = |id: NodeId| members[id.index()].configuration.all_voters().contains(id);
        let has_lost_entries =
            |one: &Replica| one.node().map_or(!one.lost_logs().is_empty(), Node::is_joining);
        let stuck = cluster.newest_leader().map_or_default(|leader| diagnosis.stuck(leader));

        Self {
            case,
            waiting: Waiting::new(diagnosis),
            everyone: cluster.replica_config().roster.replicas,
            down: those(&|one| one.node().is_none()),
            startable: those(&|one| one.damage().is_none()).without(diagnosis.links.running),
            running: diagnosis.links.running,
            leaders: those(&|one| one.node().is_some_and(|node| node.role() == Role::Leader)),
            campaigners: those(&|one| one.node().map_or(is_voter(one.id()), Node::can_campaign)),
            unreliable: those(&|one| has_slow_disk(cluster, one.id()) || has_lost_entries(one)).with(stuck),
            members,
        }
    }

    pub(crate) fn outcome(&self, fix: Fix) -> ForecastOutcome {
        let leaders = self.possible_leaders(fix);
        let up = self.everyone.without(self.down).with(fix.started);
        let asked = self.waiting.asked(up);

        // A replica that holds a request answers it only when it hears a leader.
        let out_of_reach = if fix.heals { NodeSet::default() } else { self.waiting.cut_off };
        let can_serve = |leader: NodeId| {
            let served = self.heard_by(fix, leader).without(out_of_reach);
            served.contains(leader) && asked.without(served).is_empty()
        };

        if !leaders.iter().any(can_serve) {
            return ForecastOutcome::Fails;
        }

        let asked = asked.with(self.waiting.maybe_asked(up));
        let has_winner = leaders.iter().any(|id| self.can_win(fix, id));
        if has_winner && leaders.iter().all(|id| can_serve(id) && self.stays(fix, id, leaders, asked)) {
            ForecastOutcome::Works
        } else {
            ForecastOutcome::Unsure
        }
    }

    /// The stopped replicas that could help if this one leads.
    pub(crate) fn worth_starting(&self, fix: Fix, leader: NodeId) -> NodeSet {
        let reached = self.reach(Fix { started: self.startable, ..fix }, leader);
        let voters = self.configuration_of(leader).all_voters().within(reached);
        let frozen = self.startable.without(self.down);

        // A frozen replica may have a request to read.
        voters.with(frozen.within(reached)).within(self.startable)
    }

    /// The replicas that reach all that this leader reaches.
    pub(crate) fn well_connected(&self, fix: Fix, leader: NodeId) -> NodeSet {
        let group = self.reach(fix, leader);
        group.iter().filter(|&id| group.without(self.reach(fix, id)).is_empty()).collect()
    }

    /// Whether the timeouts leave enough time for an election.
    pub(crate) fn has_time_to_elect(&self, fix: Fix) -> bool {
        let candidates = self.possible_leaders(fix);
        ElectionTiming::of(self.case.cluster, candidates, &|id| self.reach(fix, id)).is_none()
    }

    pub(crate) fn unanswered(&self, fix: Fix) -> Option<Unanswered> {
        let leaders = self.possible_leaders(fix);
        let logs: Vec<&Log> =
            leaders.iter().filter_map(|id| self.case.cluster.replica(id)).map(Replica::log).collect();

        self.waiting.unanswered(&logs, self.case.cluster.replica_config().settings.no_op)
    }

    pub(crate) fn configuration_of(&self, id: NodeId) -> Configuration {
        self.members[id.index()].configuration
    }

    /// The replicas that this one reaches, if they all have its links and its configuration. Otherwise empty.
    pub(crate) fn uniform_group(&self, fix: Fix, id: NodeId) -> NodeSet {
        let group = self.reach(fix, id);
        let is_alike = |other: NodeId| {
            self.heard_by(fix, other) == group
                && self.hears(fix, other) == group
                && self.configuration_of(other) == self.configuration_of(id)
        };
        if group.iter().all(is_alike) { group } else { NodeSet::default() }
    }

    /// The replicas that may come to lead with a majority.
    fn possible_leaders(&self, fix: Fix) -> NodeSet {
        // A follower gets its leader's entries, and with them that leader's configuration.
        let can_succeed_a_leader = |id: NodeId| {
            let mut heard = self.leaders.within(self.hears(fix, id)).iter();
            heard.any(|leader| {
                let Member { configuration, has_configuration, .. } = self.members[leader.index()];
                let reached = self.reach(fix, id);

                // A joint configuration ends once it is committed, and replicas that are gone may have acknowledged it.
                let may_commit = self.is_quorum(configuration, reached.with(has_configuration));
                let needed = if may_commit { configuration.leave_joint() } else { configuration };
                needed.all_voters().contains(id) && self.is_quorum(needed, reached)
            })
        };

        let running = self.running.with(fix.started);
        running.iter().filter(|&id| self.can_win(fix, id) || can_succeed_a_leader(id)).collect()
    }

    fn can_win(&self, fix: Fix, id: NodeId) -> bool {
        let Member { configuration, not_ahead, .. } = self.members[id.index()];
        self.campaigners.contains(id) && self.is_quorum(configuration, self.reach(fix, id).within(not_ahead))
    }

    /// Whether this leader surely commits, tells the `asked` replicas of it, and is left in peace.
    fn stays(&self, fix: Fix, leader: NodeId, possible_leaders: NodeSet, asked: NodeSet) -> bool {
        let Member { configuration, lossy, .. } = self.members[leader.index()];
        let reached = self.reach(fix, leader);
        let followers = reached.without(if fix.ends_loss { NodeSet::default() } else { lossy });
        let reliable = followers.without(self.unreliable);

        // A new leader is asked to finish a membership change, which needs a majority of the new voters too.
        let change = self.case.cluster.unfinished_change();
        let next = change.map_or(configuration.leave_joint(), |change| change.of(configuration));
        let has_majority = self.is_quorum(configuration, reliable) && self.is_quorum(next, reliable);

        // A replica that the change removes hears of no further commit, and a removed leader drops its requests.
        let informed = followers.within(configuration.members()).within(next.members());
        let may_step_down = !asked.is_empty() && !next.voters.contains(leader);
        if !has_majority || may_step_down || !asked.without(informed).is_empty() {
            return false;
        }

        // Without heartbeats, a voter forces elections. The heartbeats of a leader without a majority prevent them.
        let without_heartbeats =
            self.campaigners.without(self.heard_by(fix, leader).within(configuration.members()));
        let candidates = if protects_leaders(self.case) { NodeSet::default() } else { without_heartbeats };
        let old_leaders = self.leaders.without(possible_leaders);
        let rivals = candidates.with(old_leaders).within(self.running.with(fix.started));

        rivals.iter().all(|rival| self.heard_by(fix, rival).within(reached).is_empty())
    }

    fn is_quorum(&self, configuration: Configuration, replicas: NodeSet) -> bool {
        configuration.is_quorum(replicas, self.case.nobody(), self.case.rules())
    }

    fn reach(&self, fix: Fix, id: NodeId) -> NodeSet {
        self.heard_by(fix, id).within(self.hears(fix, id))
    }

    fn heard_by(&self, fix: Fix, id: NodeId) -> NodeSet {
        let member = &self.members[id.index()];
        self.running_except(fix, member.cut_to, member.lost_to)
    }

    fn hears(&self, fix: Fix, id: NodeId) -> NodeSet {
        let member = &self.members[id.index()];
        self.running_except(fix, member.cut_from, member.lost_from)
    }

    fn running_except(&self, fix: Fix, cut: NodeSet, lost: NodeSet) -> NodeSet {
        let mut replicas = self.running.with(fix.started);
        if !fix.heals {
            replicas = replicas.without(cut);
        }
        if !fix.ends_loss {
            replicas = replicas.without(lost);
        }
        replicas
    }
}

impl Member {
    fn new(case: Case<'_>, replica: &Replica) -> Self {
        let (cluster, id) = (case.cluster, replica.id());
        let network = &cluster.transport().network;
        let stored = || cluster.replica_config().roster.configuration_with(id, replica.log());
        let log_end = |one: &Replica| (one.log().last_term(), one.log().last_index());
        let configured_at = replica.node().map(Node::configured_at);
        let has_entry = |one: &Replica, index| one.log().term_at(index) == replica.log().term_at(index);

        let mut member = Self {
            configuration: replica.node().map_or_else(stored, Node::configuration),
            not_ahead: NodeSet::only(id),
            ..Self::default()
        };
        for other in cluster.replicas().iter().filter(|other| other.id() != id) {
            let (to, from) = ((id, other.id()), (other.id(), id));
            let (loss_to, loss_from) = (network.loss_on(to), network.loss_on(from));

            for (set, belongs) in [
                (&mut member.not_ahead, log_end(other) <= log_end(replica)),
                (&mut member.has_configuration, configured_at.is_some_and(|index| has_entry(other, index))),
                (&mut member.cut_to, network.is_cut(to)),
                (&mut member.cut_from, network.is_cut(from)),
                (&mut member.lost_to, loss_to >= 1.0),
                (&mut member.lost_from, loss_from >= 1.0),
                (&mut member.lossy, 100.0 * loss_to.max(loss_from) >= HEAVY_LOSS as f64),
            ] {
                if belongs {
                    set.insert(other.id());
                }
            }
        }
        member
    }
}
