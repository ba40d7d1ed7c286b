//! Settings whose timing cannot work (§5.6). These follow from arithmetic alone, so the page can warn in advance.

use crate::raft::{Micros, Node, NodeId, NodeSet, Rule};
use crate::sim::{Address, ClientId, Cluster};

/// The longest timeout that the settings accept.
const MAX_TIMEOUT: Micros = Micros::from_millis(600_000);

/// What is wrong with the cluster's current timing, each with its remedy.
#[must_use]
pub fn timing_warnings(cluster: &Cluster) -> Vec<String> {
    let timing = Timing { cluster, replicas: cluster.replica_config().roster.replicas };
    let elections = ElectionTiming::of(cluster, timing.voters(), &|_| timing.replicas);
    let elections = elections.map(|elections| elections.warning(cluster));

    [elections, timing.slow_heartbeat(), timing.early_retries()].into_iter().flatten().collect()
}

/// The shortest and the longest time that something takes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Span {
    pub min: Micros,
    pub max: Micros,
}

impl Span {
    pub(crate) const fn mean(self) -> Micros {
        Micros(self.min.0.midpoint(self.max.0))
    }

    const fn plus(self, time: Micros) -> Self {
        Self { min: self.min.after(time), max: self.max.after(time) }
    }
}

/// The timing among some replicas of a cluster.
#[derive(Clone, Copy)]
pub(crate) struct Timing<'a> {
    pub cluster: &'a Cluster,
    pub replicas: NodeSet,
}

impl Timing<'_> {
    fn voters(self) -> NodeSet {
        self.cluster.newest_configuration().all_voters().within(self.replicas)
    }

    pub(crate) fn timeout(self, id: NodeId) -> Span {
        let (min, max) = self.cluster.election_timeout_of(id, Micros::NEVER);
        Span { min, max }
    }

    fn round_trip(self, one: Address, other: Address) -> Span {
        let (min, max) = self.cluster.latency_between(one, other, Micros::NEVER);
        Span { min: min.after(min), max: max.after(max) }
    }

    /// How long a replica waits until a majority has written something to disk and replied. `None` if it needs nobody
    /// else, or there is no majority.
    pub(crate) fn majority_trip(self, id: NodeId) -> Option<Span> {
        let reply = |other: NodeId| {
            self.round_trip(id.into(), other.into()).plus(self.cluster.replica_config().sync_at(other))
        };
        let min = self.for_majority(id, &|other| reply(other).min.0)?;
        let max = self.for_majority(id, &|other| reply(other).max.0)?;

        Some(Span { min: Micros(min), max: Micros(max) })
    }

    /// The highest cost in the cheapest majority around a replica.
    pub(crate) fn for_majority(self, id: NodeId, cost: &dyn Fn(NodeId) -> u64) -> Option<u64> {
        let node = self.cluster.replica(id)?.node().filter(|node| !node.configuration().voters.is_empty());
        let configuration = node.map_or_else(|| self.cluster.newest_configuration(), Node::configuration);
        let (nobody, rules) = (NodeSet::default(), self.cluster.replica_config().rules);
        if configuration.is_quorum(NodeSet::only(id), nobody, rules) {
            return None;
        }

        // A quorum reaches the highest value, so the costs count down from the maximum.
        let value = |voter| match voter {
            _ if voter == id => u64::MAX,
            _ if self.replicas.contains(voter) => u64::MAX - cost(voter),
            _ => 0,
        };
        let reached = configuration.reached_by_quorum(nobody, rules, value)?;
        (reached > 0).then(|| u64::MAX - reached)
    }

    pub(crate) fn are_heartbeats_rare(self) -> bool {
        let heartbeat = self.cluster.replica_config().settings.heartbeat;
        let voters = self.voters();
        voters.len() > 1 && voters.iter().any(|id| self.timeout(id).min <= heartbeat)
    }

    /// Followers time out between two heartbeats.
    pub(crate) fn slow_heartbeat(self) -> Option<String> {
        let timeout = self.voters().iter().map(|id| self.timeout(id).min).min()?;
        if !self.are_heartbeats_rare() {
            return None;
        }

        let remedy = match timeout.0 / 3_000 {
            0 => set_timeout(Micros(3 * self.cluster.replica_config().settings.heartbeat.0)),
            millis => format!("Set the heartbeat interval to {}.", ms(Micros::from_millis(millis))),
        };
        Some(format!(
            "The heartbeat interval is not shorter than the minimum election timeout, so followers can start elections whenever the leader is idle (§5.6). {remedy}"
        ))
    }

    /// A client retries each put before its answer can arrive, whoever leads.
    fn early_retries(self) -> Option<String> {
        let put = |client: ClientId, leader: NodeId| {
            let commit = self.majority_trip(leader).map_or(Micros::ZERO, Span::mean);
            self.round_trip(client.into(), leader.into()).mean().after(commit)
        };
        let fastest = |client: ClientId| self.voters().iter().map(|leader| put(client, leader)).min();

        let clients = self.cluster.clients();
        let slowest = (0..clients.count() as u8).map(ClientId).filter_map(fastest).max()?;
        if clients.retry() == Micros::ZERO || slowest < clients.retry() {
            return None;
        }

        Some(format!(
            "Clients retry after {}, but a put takes about {}, so they send it several times. Let clients retry after {}.",
            ms(clients.retry()),
            ms(slowest),
            ms(round_up(Micros(2 * slowest.0)))
        ))
    }
}

/// What is wrong with the timing of elections.
#[derive(Clone, Copy)]
pub(crate) enum ElectionTiming {
    /// Every candidate gives up before its votes can arrive.
    Hopeless { trip: Span, timeout: Span },
    /// Every candidate may give up before its votes arrive.
    SlowVotes { trip: Span, timeout: Span },
    /// All timers expire before the first candidate's request can arrive.
    SplitVotes { timeouts: Span, one_way: Micros },
}

impl ElectionTiming {
    /// For these candidates, each of which asks the voters that it reaches.
    pub(crate) fn of(
        cluster: &Cluster,
        candidates: NodeSet,
        reach: &dyn Fn(NodeId) -> NodeSet,
    ) -> Option<Self> {
        let replica_config = cluster.replica_config();
        let mut tries = Vec::new();
        let mut one_way = Micros::NEVER;
        for id in candidates.iter() {
            let timing = Timing { cluster, replicas: reach(id) };
            let request = |other: NodeId| timing.round_trip(id.into(), other.into()).mean().0 / 2;

            // A candidate writes its own vote before it asks for the others.
            let own_write = replica_config.sync_at(id);
            tries.push((timing.majority_trip(id)?.plus(own_write), timing.timeout(id)));
            one_way = one_way.min(Micros(timing.for_majority(id, &request)?).after(own_write));
        }
        let &(trip, timeout) = tries.iter().min()?;

        // Without these rules, a vote counts although it is late, or does not wait for the disk.
        let is_strict = replica_config.rules.on(Rule::CountVotersOfThisTerm)
            && replica_config.rules.on(Rule::PersistBeforeReply);
        // A slow clock or a blocking disk can stretch a timeout.
        let may_stretch = replica_config.sync_blocks || !cluster.incidents().is_empty();
        if is_strict && !may_stretch && tries.iter().all(|(trip, timeout)| trip.min > timeout.max) {
            return Some(Self::Hopeless { trip, timeout });
        }
        if tries.iter().all(|(trip, timeout)| trip.mean() >= timeout.min) {
            return Some(Self::SlowVotes { trip, timeout });
        }

        let min = tries.iter().map(|(_, timeout)| timeout.min).min()?;
        let max = tries.iter().map(|(_, timeout)| timeout.max).max()?;
        // Without random timeouts, a wider range is no remedy.
        (min.after(one_way) > max && replica_config.rules.on(Rule::RandomizedTimeouts))
            .then_some(Self::SplitVotes { timeouts: Span { min, max }, one_way })
    }

    /// The shortest election timeout that ends this trouble.
    pub(crate) fn least_timeout(self) -> Micros {
        usable_timeout(match self {
            Self::Hopeless { trip, .. } | Self::SlowVotes { trip, .. } => Micros(3 * trip.max.0),
            Self::SplitVotes { timeouts, one_way } => timeouts.min.max(Micros(6 * one_way.0)),
        })
    }

    pub(crate) fn warning(self, cluster: &Cluster) -> String {
        let replica_config = cluster.replica_config();
        let has_disks =
            replica_config.roster.replicas.iter().any(|id| replica_config.sync_at(id) > Micros::ZERO);
        let writes = if has_disks { ", with its disk writes," } else { "" };

        match self {
            Self::Hopeless { trip, timeout } => format!(
                "Nobody can win an election: a round trip to a majority{writes} takes at least {}, and a candidate gives up after at most {}. {}",
                ms(trip.min),
                ms(timeout.max),
                set_timeout(self.least_timeout())
            ),
            Self::SlowVotes { trip, timeout } => format!(
                "Elections can fail again and again: a round trip to a majority{writes} takes about {}, and a candidate may give up after {}. {}",
                ms(trip.mean()),
                ms(timeout.min),
                set_timeout(self.least_timeout())
            ),
            Self::SplitVotes { timeouts, one_way } => format!(
                "Votes can split again and again: election timeouts differ by at most {}, and a request for a vote takes about {} one way (§5.2). {}",
                ms(Micros(timeouts.max.0 - timeouts.min.0)),
                ms(one_way),
                set_timeout(self.least_timeout())
            ),
        }
    }
}

/// Whether a write outlasts an election timeout, or a heartbeat interval on a disk that is slower than the others.
pub(crate) fn has_slow_disk(cluster: &Cluster, id: NodeId) -> bool {
    let replica_config = cluster.replica_config();
    let write = replica_config.sync_at(id);
    write >= replica_config.settings.election_timeout_least
        || write >= replica_config.settings.heartbeat && write > replica_config.sync
}

/// A round timeout whose double the settings still accept.
fn usable_timeout(at_least: Micros) -> Micros {
    round_up(at_least).min(Micros(MAX_TIMEOUT.0 / 2))
}

fn set_timeout(at_least: Micros) -> String {
    let least = usable_timeout(at_least);
    format!("Set the election timeout to {}–{}.", number(least), ms(least.after(least)))
}

/// Rounds up to one significant digit, and to whole milliseconds.
pub(crate) fn round_up(time: Micros) -> Micros {
    let unit = 10_u64.pow(time.0.max(1_000).ilog10());
    Micros(time.0.div_ceil(unit) * unit).min(MAX_TIMEOUT)
}

/// A duration without needless digits: "1,250 ms", "0.4 ms".
pub(crate) fn ms(time: Micros) -> String {
    format!("{} ms", number(time))
}

fn number(time: Micros) -> String {
    let is_short = time < Micros::from_millis(10);
    let rounded = if is_short { time } else { Micros::from_millis((time.0 + 500) / 1_000) };
    rounded.to_string().trim_end_matches('0').trim_end_matches('.').to_owned()
}
