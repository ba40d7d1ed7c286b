//! Chooses the steps with which a test's `elect` makes one replica the leader.
//!
//! The `Cluster`s of Rust and JavaScript both carry out these steps, so they give the same run and the same reasons.

use serde::Serialize;

use crate::raft::{Message, Micros, Node, NodeId, NodeSet, ReadWay, Role, Term};
use crate::scenario::Address;
use crate::sim::cluster::Cluster;
use crate::sim::network::envelope::Body;
use crate::sim::replica::Replica;
use crate::words::list;

/// Like the other waits of a test. Waiting for voters to forget a leader comes on top of this.
const TIMEOUT: Micros = Micros(10_000_000);

/// A leader with CheckQuorum steps down within two election timeouts, and its followers wait for one more.
const TIMEOUTS_TO_FORGET_A_LEADER: u64 = 3;

const MAX_ATTEMPTS: u32 = 50;

/// How often to check whether an election is lost. The caller notices a win at once.
const CHECK_INTERVAL: Micros = Micros(5_000);

/// Entries that take longer than this are held up on purpose, so the candidate does not wait for them.
const LONGEST_DELIVERY: Micros = Micros(1_000_000);

/// What the caller does next. The first two are the actions of these names, on the candidate.
#[derive(Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum CampaignStep {
    /// Fire the candidate's election timer.
    TimeOut,
    /// Ask the leader to hand over to the candidate.
    Transfer,
    /// Wait, or stop waiting when the candidate has won.
    Wait {
        /// In µs.
        until: u64,
    },
    /// The candidate cannot win.
    GiveUp {
        /// A sentence for the test's author.
        reason: String,
    },
}

/// One call of `elect`.
#[derive(Debug)]
pub struct Campaign {
    candidate: NodeId,
    deadline: Micros,
    /// The newest leader's term when the call began. A leader of a later term has won in the candidate's place.
    earlier_leader_term: Term,
    attempts: u32,
    has_waited_for_entries: bool,
    /// Why the first attempt cannot succeed. It is made anyway, so that the run shows the lost election.
    hopeless: Option<String>,
}

/// What keeps a candidate from winning now.
enum Obstacle<'a> {
    /// Voters still get this leader's heartbeats, and so refuse every candidate.
    LiveLeader(&'a Node),
    /// Voters refuse every candidate for this long, because they have heard from a leader that is gone.
    RecentLeader(Micros),
    /// Only another election or another action can change this.
    Lasting(String),
}

impl Campaign {
    /// Starts a call at `now`.
    #[must_use]
    pub fn new(cluster: &Cluster, candidate: NodeId, now: Micros) -> Self {
        let mut deadline = now.after(TIMEOUT);
        if protecting_setting(cluster).is_some() {
            let timeout = cluster.replica_config().settings.election_timeout_least;
            deadline = deadline.after(Micros(timeout.0.saturating_mul(TIMEOUTS_TO_FORGET_A_LEADER)));
        }

        let earlier_leader_term = cluster.newest_leader().map_or(Term::ZERO, Node::term);
        Self {
            candidate,
            deadline,
            earlier_leader_term,
            attempts: 0,
            has_waited_for_entries: false,
            hopeless: None,
        }
    }

    /// Whether the candidate is the newest leader, and has not been replaced.
    #[must_use]
    pub fn has_won(&self, cluster: &Cluster) -> bool {
        cluster
            .newest_leader()
            .is_some_and(|leader| leader.id() == self.candidate && !is_replaced(cluster, leader))
    }

    /// What to do now, if the candidate has not won.
    pub fn next_step(&mut self, cluster: &Cluster, now: Micros) -> CampaignStep {
        let replica = &cluster.replicas()[self.candidate.index()];
        let Some(node) = replica.node() else { return self.give_up("it is down. Restart it first") };
        if replica.is_paused() {
            return self.give_up("it is paused. Resume it first");
        }

        if now < self.deadline && self.attempts > 0 && is_voting(cluster, node) {
            return self.wait(now, CHECK_INTERVAL);
        }
        if let Some(reason) = &self.hopeless {
            return self.give_up(reason);
        }

        let obstacle = obstacle(cluster, node, now);
        if now >= self.deadline || self.attempts >= MAX_ATTEMPTS {
            return match obstacle {
                Some(Obstacle::Lasting(reason)) => self.give_up(&reason),
                _ => self.give_up(&format!(
                    "it has not won in time, although its timer fired {} times",
                    self.attempts
                )),
            };
        }

        // An election would make the candidate reject these entries, and its log would then be behind the voters'.
        if !std::mem::replace(&mut self.has_waited_for_entries, true)
            && let Some(delay) = time_to_last_entries(cluster, self.candidate, now)
        {
            return self.wait(now, delay);
        }

        match obstacle {
            Some(Obstacle::LiveLeader(leader)) if leader.term() <= self.earlier_leader_term => {
                let (leader, setting) = (leader.id(), protecting_setting(cluster).unwrap_or_default());
                self.give_up(&format!(
                    "with {setting}, the voters refuse every candidate while the leader {leader} is alive. \
                     Use the action `transfer`, or crash {leader} first"
                ))
            }
            // The test did not ask for this leader, and must not fail because another timer happened to fire first.
            Some(Obstacle::LiveLeader(leader))
                if leader.transfer_target().is_none() && leader.accepts_changes() =>
            {
                self.attempt(CampaignStep::Transfer)
            }
            Some(Obstacle::RecentLeader(remaining)) => self.wait(now, remaining),
            Some(Obstacle::Lasting(reason)) if self.attempts == 0 => {
                self.hopeless = Some(reason);
                self.attempt(CampaignStep::TimeOut)
            }
            // A leader that has won in the candidate's place may still bring its log up to date.
            Some(_) => self.wait(now, CHECK_INTERVAL),
            // A leader ignores its timer, so a replaced one must first hear of the new term.
            None if node.role() == Role::Leader => self.wait(now, CHECK_INTERVAL),
            None => self.attempt(CampaignStep::TimeOut),
        }
    }

    const fn attempt(&mut self, step: CampaignStep) -> CampaignStep {
        self.attempts += 1;
        self.has_waited_for_entries = false;
        step
    }

    fn wait(&self, now: Micros, duration: Micros) -> CampaignStep {
        CampaignStep::Wait { until: now.after(duration.max(Micros(1))).min(self.deadline).0 }
    }

    fn give_up(&self, reason: &str) -> CampaignStep {
        CampaignStep::GiveUp { reason: format!("{} cannot be elected: {reason}", self.candidate) }
    }
}

/// Whether a leader only believes that it leads. Its successor may have crashed, so no other leader need be up.
fn is_replaced(cluster: &Cluster, leader: &Node) -> bool {
    let term_of = |replica: &Replica| replica.node().map_or(replica.disk().durable().0.term, Node::term);
    let in_later_terms: NodeSet = cluster
        .replicas()
        .iter()
        .filter(|replica| term_of(replica) > leader.term())
        .map(Replica::id)
        .collect();
    if in_later_terms.is_empty() {
        return false;
    }

    // The next answer of such a member makes the leader step down (§5.1).
    let members = leader.configuration().members();
    let will_step_down = !reached_by(cluster, leader).within(members).within(in_later_terms).is_empty();

    let can_still_commit = leader.is_quorum(members.without(in_later_terms));
    will_step_down || !can_still_commit
}

/// The setting with which voters refuse candidates after they have heard from a leader.
fn protecting_setting(cluster: &Cluster) -> Option<&'static str> {
    let settings = &cluster.replica_config().settings;
    let all = [
        (settings.pre_vote, "`pre_vote`"),
        (settings.check_quorum, "`check_quorum`"),
        (settings.reads == ReadWay::Lease, "leases (`reads` is `lease`)"),
    ];
    all.into_iter().find_map(|(is_on, name)| is_on.then_some(name))
}

fn obstacle<'a>(cluster: &'a Cluster, candidate: &Node, now: Micros) -> Option<Obstacle<'a>> {
    if !candidate.can_campaign() {
        return Some(Obstacle::Lasting("it is not a voter".to_owned()));
    }

    let reached = reached_by(cluster, candidate);
    if !candidate.is_quorum(reached) {
        let missing = names(candidate.configuration().all_voters().without(reached));
        return Some(Obstacle::Lasting(format!(
            "it reaches no majority, because no answer can come from {missing}"
        )));
    }

    // Only a lease keeps a replica from voting for itself.
    let uses_leases = cluster.replica_config().settings.reads == ReadWay::Lease;
    let refuses_for = |voter: &Node| {
        let clock = cluster.replicas()[voter.id().index()].host.reading_at(now);
        let is_bound = uses_leases || voter.id() != candidate.id();
        Micros(if is_bound { voter.refuses_candidates_until().0.saturating_sub(clock.0) } else { 0 })
    };
    let can_win_with = |voters: NodeSet| voters.contains(candidate.id()) && candidate.is_quorum(voters);
    let voters = || awake(cluster).filter(|voter| reached.contains(voter.id()));

    let protected_leader =
        |voter: &Node| live_leader_of(cluster, voter).filter(|_| refuses_for(voter) > Micros::ZERO);
    let free: NodeSet = voters().filter(|voter| protected_leader(voter).is_none()).map(Node::id).collect();
    if !can_win_with(free) {
        return voters().find_map(protected_leader).map(Obstacle::LiveLeader);
    }

    let ahead: NodeSet = voters().filter(|voter| !voter.accepts_log_of(candidate)).map(Node::id).collect();
    let willing = free.without(ahead);
    if !can_win_with(willing) {
        return Some(Obstacle::Lasting(format!("its log is behind that of {} (§5.4.1)", names(ahead))));
    }

    let waiting =
        || voters().filter(|voter| willing.contains(voter.id()) && refuses_for(voter) > Micros::ZERO);
    if can_win_with(willing.without(waiting().map(Node::id).collect())) {
        return None;
    }

    // A leader refuses for as long as it leads, and may step down at any time.
    let soonest = waiting().map(refuses_for).min()?;
    Some(Obstacle::RecentLeader(soonest.min(cluster.replica_config().settings.election_timeout_least)))
}

/// The nodes that are neither down nor paused.
fn awake(cluster: &Cluster) -> impl Iterator<Item = &Node> {
    cluster.replicas().iter().filter(|replica| !replica.is_paused()).filter_map(|replica| replica.node())
}

fn is_open(cluster: &Cluster, from: &Node, to: &Node) -> bool {
    from.id() == to.id() || !cluster.transport().network.is_cut((from.id(), to.id()))
}

/// A node, and the others that can get its messages and answer them.
fn reached_by(cluster: &Cluster, node: &Node) -> NodeSet {
    awake(cluster)
        .filter(|other| is_open(cluster, node, other) && is_open(cluster, other, node))
        .map(Node::id)
        .collect()
}

/// The leader whose heartbeats a voter will go on getting. A leader that CheckQuorum will depose does not count.
fn live_leader_of<'a>(cluster: &'a Cluster, voter: &Node) -> Option<&'a Node> {
    let stays = |leader: &Node| {
        !cluster.replica_config().settings.check_quorum || leader.is_quorum(reached_by(cluster, leader))
    };
    let is_heard = |leader: &Node| leader.term() >= voter.term() && is_open(cluster, leader, voter);
    awake(cluster).find(|node| node.role() == Role::Leader && is_heard(node) && stays(node))
}

/// Whether the candidate may still win its present election: a request or a vote is on its way, or waits for a disk.
fn is_voting(cluster: &Cluster, candidate: &Node) -> bool {
    let replica = &cluster.replicas()[candidate.id().index()];
    if replica.disk().unsynced() > 0 {
        return true;
    }
    if !matches!(candidate.role(), Role::Candidate | Role::PreCandidate) {
        return false;
    }

    let is_of_election = |from: Address, to: Address, message: &Message| match message {
        Message::RequestVote { .. } | Message::PreVote { .. } => from == replica.address(),
        Message::Vote { .. } | Message::PreVoteAnswer { .. } => to == replica.address(),
        _ => false,
    };
    let is_awake = |address: Address| awake(cluster).any(|node| Address::from(node.id()) == address);

    let is_in_flight = cluster.transport().in_flight().any(|envelope| {
        matches!(&envelope.body, Body::Raft(message) if is_of_election(envelope.from, envelope.to, message))
            && is_awake(envelope.to)
    });
    let mut voters = cluster.replicas().iter().filter(|voter| is_awake(voter.address()));
    is_in_flight
        || voters.any(|voter| {
            voter.held_back().any(|(to, message)| is_of_election(voter.address(), to.into(), message))
        })
}

/// How long it takes until the entries that are on their way to a replica have arrived.
fn time_to_last_entries(cluster: &Cluster, to: NodeId, now: Micros) -> Option<Micros> {
    let with_entries = cluster.transport().in_flight().filter(|envelope| {
        let has_entries =
            matches!(&envelope.body, Body::Raft(Message::AppendEntries { entries, .. }) if !entries.is_empty());
        has_entries && envelope.to == to.into() && envelope.doom.is_none()
    });

    let delays = with_entries.map(|envelope| Micros(envelope.due.0.saturating_sub(now.0)));
    delays.filter(|&delay| delay <= LONGEST_DELIVERY).max()
}

fn names(replicas: NodeSet) -> String {
    list(replicas.names())
}
