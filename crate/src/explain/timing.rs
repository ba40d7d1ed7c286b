//! Settings whose timing cannot work (§5.6). These follow from arithmetic alone, so the page can warn in advance.

use crate::raft::{Micros, NodeId, NodeSet, Rule};
use crate::sim::{Address, ClientId, Cluster};

/// The longest timeout that the settings accept.
const MAX_TIMEOUT: Micros = Micros::from_millis(600_000);

/// What is wrong with the cluster's current timing, each with its remedy.
#[must_use]
pub fn timing_warnings(cluster: &Cluster) -> Vec<String> {
    let timing = Timing { cluster, replicas: cluster.blueprint().roster.replicas };
    let elections =
        timing.hopeless_elections().or_else(|| timing.slow_votes()).or_else(|| timing.split_votes());

    [elections, timing.slow_heartbeat(), timing.early_retries()].into_iter().flatten().collect()
}

/// The shortest and the longest time that something takes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Span {
    pub least: Micros,
    pub most: Micros,
}

impl Span {
    pub(super) const fn mean(self) -> Micros {
        Micros(self.least.0.midpoint(self.most.0))
    }

    const fn plus(self, time: Micros) -> Self {
        Self { least: self.least.after(time), most: self.most.after(time) }
    }
}

/// The timing among some replicas of a cluster.
#[derive(Clone, Copy)]
pub(super) struct Timing<'a> {
    pub cluster: &'a Cluster,
    pub replicas: NodeSet,
}

impl Timing<'_> {
    fn voters(self) -> NodeSet {
        self.cluster.newest_configuration().all_voters().within(self.replicas)
    }

    pub(super) fn timeout(self, id: NodeId) -> Span {
        let (least, most) = self.cluster.election_timeout_of(id, Micros::NEVER);
        Span { least, most }
    }

    fn round_trip(self, one: Address, other: Address) -> Span {
        let (least, most) = self.cluster.latency_between(one, other, Micros::NEVER);
        Span { least: least.after(least), most: most.after(most) }
    }

    /// How long a replica waits until a majority has written something to disk and replied. `None` if it needs nobody
    /// else, or there is no majority.
    pub(super) fn majority_trip(self, id: NodeId) -> Option<Span> {
        let reply = |other: NodeId| {
            self.round_trip(id.into(), other.into()).plus(self.cluster.blueprint().sync_at(other))
        };
        let least = self.for_majority(id, &|other| reply(other).least.0)?;
        let most = self.for_majority(id, &|other| reply(other).most.0)?;

        Some(Span { least: Micros(least), most: Micros(most) })
    }

    /// The highest cost in the cheapest majority around a replica.
    pub(super) fn for_majority(self, id: NodeId, cost: &dyn Fn(NodeId) -> u64) -> Option<u64> {
        let configuration = self.cluster.newest_configuration();
        let voters = self.voters();

        let mut majority = NodeSet::only(id);
        let mut highest = None;
        while !configuration.is_quorum(majority, NodeSet::default(), self.cluster.blueprint().rules) {
            let next = voters.without(majority).iter().min_by_key(|&other| cost(other))?;
            majority.insert(next);
            highest = Some(cost(next));
        }
        highest
    }

    /// Each voter's round trip to a majority, and its election timeout.
    fn candidates(self) -> Vec<(Span, Span)> {
        self.voters().iter().filter_map(|id| Some((self.majority_trip(id)?, self.timeout(id)))).collect()
    }

    /// Every candidate gives up before its votes can arrive.
    pub(super) fn hopeless_elections(self) -> Option<String> {
        // Without these rules, a vote counts although it is late, or does not wait for the disk.
        let rules = self.cluster.blueprint().rules;
        if !rules.on(Rule::CountVotersOfThisTerm) || !rules.on(Rule::PersistBeforeReply) {
            return None;
        }

        // A slow clock or a blocking disk can stretch a timeout.
        let may_stretch = self.cluster.blueprint().sync_blocks || !self.cluster.incidents().is_empty();
        let candidates = self.candidates();
        if may_stretch || candidates.iter().any(|(trip, timeout)| trip.least <= timeout.most) {
            return None;
        }

        let (trip, timeout) = candidates.into_iter().min()?;
        Some(format!(
            "Nobody can win an election: {} takes at least {}, and a candidate gives up after at most {}. {}",
            self.trip_name(),
            ms(trip.least),
            ms(timeout.most),
            set_timeout(Micros(3 * trip.most.0))
        ))
    }

    /// Every candidate may give up before its votes arrive.
    pub(super) fn slow_votes(self) -> Option<String> {
        let candidates = self.candidates();
        if candidates.iter().any(|(trip, timeout)| trip.mean() < timeout.least) {
            return None;
        }

        let (trip, timeout) = candidates.into_iter().min()?;
        Some(format!(
            "Elections can fail again and again: {} takes about {}, and a candidate may give up after {}. {}",
            self.trip_name(),
            ms(trip.mean()),
            ms(timeout.least),
            set_timeout(Micros(3 * trip.most.0))
        ))
    }

    /// All timers expire before the first candidate's request can arrive.
    pub(super) fn split_votes(self) -> Option<String> {
        let candidates = self.candidates();
        let shortest = candidates.iter().map(|(_, timeout)| timeout.least).min()?;
        let longest = candidates.iter().map(|(_, timeout)| timeout.most).max()?;
        let spread = Micros(longest.0 - shortest.0);

        let one_way = |id: NodeId| {
            self.for_majority(id, &|other| self.round_trip(id.into(), other.into()).mean().0 / 2)
        };
        let one_way = Micros(self.voters().iter().filter_map(one_way).min()?);
        // Without random timeouts, a wider range is no remedy.
        if spread >= one_way || !self.cluster.blueprint().rules.on(Rule::RandomizedTimeouts) {
            return None;
        }

        Some(format!(
            "Votes can split again and again: election timeouts differ by at most {}, and a request for a vote takes about {} one way (§5.2). {}",
            ms(spread),
            ms(one_way),
            set_timeout(shortest.max(Micros(6 * one_way.0)))
        ))
    }

    /// Followers time out between two heartbeats.
    pub(super) fn slow_heartbeat(self) -> Option<String> {
        let timeout = self.voters().iter().map(|id| self.timeout(id).least).min()?;
        if self.voters().len() < 2 || self.cluster.blueprint().settings.heartbeat < timeout {
            return None;
        }

        let remedy = match timeout.0 / 3_000 {
            0 => set_timeout(Micros(3 * self.cluster.blueprint().settings.heartbeat.0)),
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

    fn trip_name(self) -> &'static str {
        let has_disks = self.voters().iter().any(|id| self.cluster.blueprint().sync_at(id) > Micros::ZERO);
        if has_disks {
            "a round trip to a majority, with its disk write,"
        } else {
            "a round trip to a majority"
        }
    }
}

fn set_timeout(at_least: Micros) -> String {
    let least = round_up(at_least).min(Micros(MAX_TIMEOUT.0 / 2));
    format!("Set the election timeout to {}–{}.", number(least), ms(least.after(least)))
}

/// Rounds up to one significant digit, and to whole milliseconds.
pub(super) fn round_up(time: Micros) -> Micros {
    let unit = 10_u64.pow(time.0.max(1_000).ilog10());
    Micros(time.0.div_ceil(unit) * unit).min(MAX_TIMEOUT)
}

/// A duration without needless digits: "1,250 ms", "0.4 ms".
pub(super) fn ms(time: Micros) -> String {
    format!("{} ms", number(time))
}

fn number(time: Micros) -> String {
    let is_short = time < Micros::from_millis(10);
    let rounded = if is_short { time } else { Micros::from_millis((time.0 + 500) / 1_000) };
    rounded.to_string().trim_end_matches('0').trim_end_matches('.').to_owned()
}
