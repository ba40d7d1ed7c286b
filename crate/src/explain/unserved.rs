//! Why clients are not served: the causes of a lasting outage, each with its remedy.
//!
//! A cause is only named if the run shows its symptom. `crate/tests/cluster/remedies.rs` applies each remedy.

use crate::measure::current_outage;
use crate::raft::{Event, Micros, Node, NodeId, NodeSet, ReadWay, Role};
use crate::sim::{ClientId, Exchange, What};

use super::case::{Case, names, needed, tally};
use super::timing::{Timing, ms, round_up};
use super::{Reason, backlog};

/// With this share of messages lost, in percent, fewer than half of the round trips succeed.
const HEAVY_LOSS: u64 = 30;

/// A single fault rarely leads to this many new leaders.
const MANY_LEADERS: usize = 3;

/// The causes of a wait that an election would have ended by now.
pub(super) fn causes(case: Case<'_>) -> Vec<Reason> {
    let replicas = case.nodes().map(Node::id).filter(|&id| !case.is_paused(id)).collect();
    let timing = Timing { cluster: case.cluster, replicas };

    // An election takes one timeout, and a split vote another.
    let everyone = case.cluster.blueprint().roster.replicas;
    let timeout = everyone.iter().map(|id| timing.timeout(id).most).min().unwrap_or_default();
    let diagnosis = Diagnosis { case, timing, lasting: timeout.after(timeout) };

    let mut causes = Vec::new();
    if let Some(cause) = diagnosis.of_cluster() {
        causes.push(cause);
    } else if let Some(leader) = diagnosis.working_leader() {
        let clients = (0..case.cluster.clients().count() as u8).map(ClientId);
        causes.extend(clients.filter_map(|client| diagnosis.of_client(client, leader.id())));
        causes.extend(backlog::cause(case, leader));
    }

    causes.extend(timing.slow_heartbeat().filter(|_| diagnosis.keeps_deposing_leaders()));
    if causes.is_empty() {
        causes.extend(diagnosis.repeating_faults());
    }

    causes.into_iter().map(Reason::of).collect()
}

/// Whether the voters have each had about three tries since the last leader was elected.
pub(super) fn elections_keep_failing(case: Case<'_>, running: NodeSet) -> bool {
    let elected = case.last(|record| matches!(record.what, What::Node(Event::BecameLeader { .. })));
    let since = case.trace.rare(case.since(elected.unwrap_or(0)));
    let mut tries =
        since.filter(|(_, record)| matches!(record.what, What::Node(Event::HeardNoLeader { .. })));

    tries.nth(3 * running.len()).is_some()
}

#[derive(Clone, Copy)]
struct Diagnosis<'a> {
    case: Case<'a>,
    /// Among the replicas that run.
    timing: Timing<'a>,
    /// A shorter wait may end by itself.
    lasting: Micros,
}

impl<'a> Diagnosis<'a> {
    /// Why the cluster serves nobody.
    fn of_cluster(self) -> Option<String> {
        let has_outage =
            current_outage(self.case.cluster).is_some_and(|outage| outage.length() > self.lasting);
        if !self.running().any(|node| self.reaches_majority(node)) {
            return self.no_majority().or_else(|| self.heavy_loss()).filter(|_| has_outage);
        }

        if let Some(leader) = self.working_leader() {
            return self.slow_commits(leader.id()).or_else(|| self.heavy_loss()).filter(|_| has_outage);
        }

        let elections_fail = elections_keep_failing(self.case, self.timing.replicas);
        self.unheard_followers()
            .filter(|_| has_outage)
            .or_else(|| self.timing.hopeless_elections())
            .or_else(|| self.timing.slow_votes().filter(|_| elections_fail))
            .or_else(|| self.heavy_loss().filter(|_| has_outage || elections_fail))
            .or_else(|| self.timing.split_votes().filter(|_| elections_fail))
    }

    fn running(self) -> impl Iterator<Item = &'a Node> {
        self.case.nodes().filter(move |node| self.timing.replicas.contains(node.id()))
    }

    fn reaches_majority(self, node: &Node) -> bool {
        // A leader that is removing itself still commits (dissertation §4.2.2).
        let takes_part = !node.is_outside() || node.role() == Role::Leader;
        takes_part && self.case.suffice(node, self.case.reached_from(node.id()))
    }

    fn working_leader(self) -> Option<&'a Node> {
        let leader = self.case.leader()?;
        (!self.case.is_paused(leader.id()) && self.reaches_majority(leader)).then_some(leader)
    }

    /// Whether two leaders were deposed within the last twenty timeouts.
    fn keeps_deposing_leaders(self) -> bool {
        let start = self.case.cluster.now().0.saturating_sub(10 * self.lasting.0);
        let recent =
            self.case.trace.rare(self.case.since(0)).rev().take_while(|(_, record)| record.at.0 >= start);
        let mut deposed = recent.filter(|(_, record)| {
            matches!(record.what, What::Node(Event::BecameFollower { was: Role::Leader, .. }))
        });

        deposed.nth(1).is_some()
    }

    /// Faults hit each new leader before clients get an answer from it.
    fn repeating_faults(self) -> Option<String> {
        let case = self.case;
        if case.cluster.running_faults().is_empty() {
            return None;
        }

        let outage = current_outage(case.cluster).filter(|outage| outage.length() > self.lasting)?;
        let during = case.trace.rare(case.since(0)).rev().take_while(|(_, record)| record.at >= outage.from);
        let leaders = during
            .filter(|(_, record)| matches!(record.what, What::Node(Event::BecameLeader { .. })))
            .count();
        if leaders < MANY_LEADERS {
            return None;
        }

        Some(format!(
            "Faults repeat faster than the cluster recovers: {leaders} leaders were elected during this outage, and none has served a request. To end this, stop the faults."
        ))
    }

    fn no_majority(self) -> Option<String> {
        let case = self.case;
        let configuration = case.cluster.newest_configuration();
        let voters = configuration.all_voters();
        let down: NodeSet = voters.iter().filter(|&id| !case.is_up(id)).collect();
        let paused = voters.without(self.timing.replicas).without(down);

        // A replica that refuses to start gets a note of its own.
        let can_start = down.iter().filter(|&id| case.refuses(id).is_none()).collect();

        let mut remedies = Vec::new();
        for (verb, replicas) in [("restart", can_start), ("resume", paused)] {
            if !replicas.is_empty() {
                remedies.push(format!("{verb} {}", names(replicas)));
            }
        }
        if voters.links().any(|(from, to)| case.is_cut(from, to)) {
            remedies.push("heal the links".to_owned());
        }

        let groups = self.running().map(|node| case.reached_from(node.id()).within(voters));
        let largest = groups.max_by_key(|group| group.len()).unwrap_or_default();
        let cause = format!(
            "Requests wait because no majority can talk: the largest group has {}, and a commit needs {}.",
            tally(configuration, largest),
            needed(configuration, case.rules())
        );
        (!remedies.is_empty()).then(|| format!("{cause} To end this, {}.", remedies.join(", and ")))
    }

    /// A leader that hears too few still keeps its followers from electing another one.
    fn unheard_followers(self) -> Option<String> {
        let leader = self.case.cluster.newest_leader().filter(|leader| !self.reaches_majority(leader))?;
        let id = leader.id();
        let settings = &self.case.cluster.blueprint().settings;
        let followers = self.case.reach(id).heard_by;

        // With PreVote or leases, a follower that hears the leader also refuses its vote to the others.
        let is_blocked = if settings.pre_vote || settings.reads == ReadWay::Lease {
            !self
                .running()
                .any(|node| self.case.suffice(node, self.case.reached_from(node.id()).without(followers)))
        } else {
            !self.running().any(|node| !followers.contains(node.id()) && self.reaches_majority(node))
        };
        if !is_blocked || settings.check_quorum || self.case.is_paused(id) {
            return None;
        }

        Some(format!(
            "Requests wait because {id} gets too few replies to commit, while its heartbeats keep the others from electing a new leader. To end this, heal the links, or turn on CheckQuorum and let clients retry (dissertation §6.2)."
        ))
    }

    fn heavy_loss(self) -> Option<String> {
        let percent = |from: NodeId, to: NodeId| {
            (100.0 * self.case.cluster.loss_between(from.into(), to.into(), Micros::NEVER)).round() as u64
        };
        let around = |id: NodeId| self.timing.for_majority(id, &|other| percent(id, other));
        let loss = self.timing.replicas.iter().filter_map(around).min().filter(|&loss| loss >= HEAVY_LOSS)?;

        Some(format!(
            "Every majority needs a link that loses {loss}% of its messages or more, so only {}% of its round trips succeed. To end this, lower the loss.",
            (100 - loss).pow(2) / 100
        ))
    }

    /// A commit takes longer than clients can be expected to wait, because of disks.
    fn slow_commits(self, leader: NodeId) -> Option<String> {
        let sync = |id: NodeId| self.case.cluster.blueprint().sync_at(id);
        let timing = Timing { replicas: self.case.reached_from(leader), ..self.timing };
        let write = Micros(timing.for_majority(leader, &|id| sync(id).0)?);
        if write < self.lasting {
            return None;
        }

        let slow = timing.replicas.iter().filter(|&id| sync(id) >= self.lasting).collect();
        Some(format!(
            "Requests wait because every majority needs a disk that takes {} or more for a write. To end this, give {} faster disks.",
            ms(write),
            names(slow)
        ))
    }

    /// Why a client gets no answers from a cluster that works.
    fn of_client(self, client: ClientId, leader: NodeId) -> Option<String> {
        let cluster = self.case.cluster;
        let exchange = self.stuck_request(client)?;

        if cluster.post().network.separates(client.into(), leader.into()) {
            let region = cluster.layout().region_of(client.into())?;
            let other = cluster.layout().region_of(leader.into())?;
            return Some(format!(
                "{client} is in {region}, which is cut off from {other}, where {leader} leads. To end this, heal the links or move {client} to {other}."
            ));
        }

        let (id, asked) = exchange.last_request()?;
        if asked == leader || cluster.clients().retry() > Micros::ZERO {
            return None;
        }

        let is_held = cluster.replica(asked)?.waits_for(id).is_some() || self.case.is_paused(asked);
        let is_out_of_reach = !self.case.reached_from(leader).contains(asked);
        if !is_out_of_reach {
            return None;
        }

        let retry = ms(round_up(Micros(self.lasting.0 / 2)));
        let state = if is_held { "is still waiting for" } else { "has lost a request to" };
        Some(format!(
            "{client} never retries, so it {state} {asked}, although {leader} leads now. Let clients retry after {retry}, with sessions (§8), and new requests can succeed."
        ))
    }

    /// A client's oldest request since its last answered one, if it has waited for long.
    fn stuck_request(self, client: ClientId) -> Option<&'a Exchange> {
        let clients = self.case.cluster.clients();
        let inbox = clients.inbox(client)?;
        let newer = inbox.open().iter().filter(|&&index| Some(index) > inbox.last());
        let oldest =
            newer.filter_map(|&index| clients.history().get(index)).find(|exchange| exchange.asks_again())?;

        (oldest.asked.after(self.lasting) < self.case.cluster.now()).then_some(oldest)
    }
}
