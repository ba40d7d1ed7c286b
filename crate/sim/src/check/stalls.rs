//! Finds the stalls of a run: times in which a majority could talk and writes waited, but nothing was committed.
//!
//! The invariants only say that nothing bad happens, so a cluster that does nothing keeps them all. A stall is no
//! violation, since Raft does not promise progress. It is found in the trace on request, which costs a run nothing.

use crate::kv::Op;
use crate::raft::{Configuration, Event, LogIndex, Micros, NodeId, NodeSet};
use crate::sim::cluster::incident::HostEvent;
use crate::sim::{Address, Cluster, Record, RecordKind};

/// A time without a commit that neither crashes, pauses nor cuts explain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stall {
    /// When it began.
    pub from: Micros,
    /// When it ended, or the end of the run.
    pub until: Micros,
    /// Voters that were up, with no cut between any two, all that time. Empty if it was not always the same majority.
    pub majority: NodeSet,
    /// How many writes waited during it.
    pub writes: usize,
}

/// An election takes one timeout, and a split vote another. Anything shorter than this many is normal.
const TIMEOUTS: u64 = 3;

/// The stalls of a run up to `now`, in the order of time. `cuts` has each change of the links: from then on, the
/// replicas that each replica cannot reach, one bit each.
#[must_use]
pub fn stalls(
    cluster: &Cluster,
    trace: impl Iterator<Item = Record>,
    cuts: &[(Micros, Vec<u32>)],
    now: Micros,
) -> Vec<Stall> {
    let replica_config = cluster.replica_config();
    let timeouts =
        replica_config.roster.replicas.iter().map(|id| cluster.election_timeout_of(id, Micros::NEVER).1);
    let least = timeouts.max().unwrap_or_default().0.saturating_mul(TIMEOUTS);
    let (quiet, mut changes) = read(cluster, trace, least, now);
    if quiet.is_empty() {
        return Vec::new();
    }
    changes.extend(cuts.iter().map(|(at, rows)| (*at, Change::Cuts(rows))));
    changes.sort_by_cached_key(|&(at, _)| at);
    let first_loss = cluster
        .around_change(0)
        .map_or_else(|| cluster.transport().network.settings().loss, |[before, _]| before.network.loss);
    let founders = Configuration { voters: replica_config.roster.founders, ..Configuration::default() };
    let mut network = Network {
        up: replica_config.roster.replicas,
        cuts: [0; 32],
        loses_all: first_loss >= 1.0,
        lossy: dead_links(cluster, Micros::ZERO),
        committed: founders,
        latest: founders,
    };
    let mut changes = changes.into_iter().peekable();
    let history = cluster.clients().history().iter_from(0);
    // The writes of a client that is cut off with its region may never have reached the majority.
    let history =
        history.filter(|operation| !cluster.layout_at(operation.asked).is_isolated(operation.client.into()));
    // Neither may those that a fault has hit on their way.
    let history = history.filter(|operation| operation.given_up().is_none() && !operation.is_delayed());
    let mut writes = history.filter(|operation| !matches!(*operation.op, Op::Get { .. })).peekable();

    let mut stalls = Vec::new();
    for (from, until) in quiet {
        // An earlier write may have been committed, with only its answer lost.
        while writes.next_if(|write| write.asked < from).is_some() {}
        let waits: Vec<Span> = std::iter::from_fn(|| writes.next_if(|write| write.asked < until))
            .map(|write| (write.asked, write.answer.as_ref().map_or(until, |answer| answer.0.min(until))))
            .collect();
        for (begin, end) in joined(&waits, least) {
            // The start of a time with a majority, and what has been up and connected ever since.
            let mut open: Option<(Micros, Network)> = None;
            let mut at = begin;
            loop {
                while let Some((_, change)) = changes.next_if(|&(time, _)| time <= at) {
                    network.apply(change, cluster);
                }
                if at < end && network.majority().is_some() {
                    open.get_or_insert_with(|| (at, network.clone())).1.narrow(&network);
                } else if let Some((from, always)) = open.take().filter(|(from, _)| at.0 - from.0 > least) {
                    let writes = waits.iter().filter(|wait| wait.0 < at && wait.1 >= from).count();
                    stalls.push(Stall {
                        from,
                        until: at,
                        majority: always.majority().unwrap_or_default(),
                        writes,
                    });
                }
                if at == end {
                    break;
                }
                at = changes.peek().map_or(end, |&(time, _)| time.min(end));
            }
        }
    }
    stalls
}

type Span = (Micros, Micros);

/// What decides whether a majority can talk.
#[derive(Clone, Copy)]
enum Change<'a> {
    Down(NodeId),
    Up(NodeId),
    Cuts(&'a [u32]),
    LosesAll(bool),
    /// The layout may have changed at this time.
    Layout(Micros),
    Configured(Configuration),
    ConfigurationCommitted(Configuration),
}

/// The times of more than `least` µs without a commit, and the changes in the trace.
fn read<'a>(
    cluster: &Cluster,
    trace: impl Iterator<Item = Record>,
    least: u64,
    now: Micros,
) -> (Vec<Span>, Vec<(Micros, Change<'a>)>) {
    let (mut quiet, mut changes) = (Vec::new(), Vec::new());
    let mut since = Micros(0);
    let mut end_quiet = |at: Micros| {
        if at.0.saturating_sub(since.0) > least {
            quiet.push((since, at));
        }
        since = at;
    };
    let (mut highest, mut configured, mut settled) = (LogIndex(0), LogIndex(0), LogIndex(0));
    let mut leader = None;
    for record @ Record { at, subject, kind, .. } in trace {
        if let RecordKind::Tuned { change } = kind
            && let Some([_, after]) = cluster.around_change(change)
        {
            changes.push((at, Change::LosesAll(after.network.loss >= 1.0)));
        }
        if matches!(kind, RecordKind::Notice(_)) {
            changes.push((at, Change::Layout(at)));
        }
        let Some(Address::Replica(id)) = subject else { continue };
        match kind {
            // A follower that catches up is no progress. A leader's commit is, even after entries were lost.
            RecordKind::Node(Event::Committed { index }) if index > highest || leader == Some(id) => {
                highest = highest.max(index);
                end_quiet(at);
            }
            RecordKind::Node(Event::BecameLeader { .. }) => leader = Some(id),
            RecordKind::Node(Event::BecameFollower { .. }) => leader = leader.filter(|&leader| leader != id),
            RecordKind::Crashed { .. } => {
                leader = leader.filter(|&leader| leader != id);
                changes.push((at, Change::Down(id)));
            }
            RecordKind::Restarted { .. } => changes.push((at, Change::Up(id))),
            RecordKind::Incident(_) => match cluster.incident(&record).map(|incident| incident.event) {
                Some(HostEvent::Paused) => changes.push((at, Change::Down(id))),
                Some(HostEvent::Resumed { .. }) => changes.push((at, Change::Up(id))),
                _ => {}
            },
            RecordKind::Node(Event::Configured { index, configuration })
                if index > configured || leader == Some(id) =>
            {
                configured = index;
                changes.push((at, Change::Configured(configuration)));
            }
            RecordKind::Node(Event::ConfigurationCommitted { index, configuration }) if index > settled => {
                settled = index;
                changes.push((at, Change::ConfigurationCommitted(configuration)));
            }
            _ => {}
        }
    }
    end_quiet(now);
    (quiet, changes)
}

/// Joins waits that are at most `least` µs apart: writes that fail at once, one after the other, wait too.
fn joined(waits: &[Span], least: u64) -> Vec<Span> {
    let mut joined: Vec<Span> = Vec::new();
    for &(from, until) in waits {
        match joined.last_mut() {
            Some(last) if from.0 <= last.1.0.saturating_add(least) => last.1 = last.1.max(until),
            _ => joined.push((from, until)),
        }
    }
    joined
}

/// For each replica, the replicas to which the layout's links lose every message, one bit each.
fn dead_links(cluster: &Cluster, at: Micros) -> [u32; 32] {
    let mut rows = [0; 32];
    for (from, to) in cluster.replica_config().roster.replicas.links() {
        if cluster.layout_at(at).loses_all((from, to)) {
            rows[from.index()] |= NodeSet::only(to).0;
        }
    }
    rows
}

/// Who is up, which links are cut, and who votes.
#[derive(Clone)]
struct Network {
    up: NodeSet,
    cuts: [u32; 32],
    /// A network that loses every message is as good as cut.
    loses_all: bool,
    /// So is a single link that does.
    lossy: [u32; 32],
    committed: Configuration,
    latest: Configuration,
}

impl Network {
    fn apply(&mut self, change: Change<'_>, cluster: &Cluster) {
        match change {
            Change::Down(id) => self.up = self.up.without(NodeSet::only(id)),
            Change::Up(id) => self.up = self.up.with(NodeSet::only(id)),
            Change::Cuts(cuts) => self.cuts.iter_mut().zip(cuts).for_each(|(row, &cut)| *row = cut),
            Change::LosesAll(all) => self.loses_all = all,
            Change::Layout(at) => self.lossy = dead_links(cluster, at),
            Change::Configured(configuration) => self.latest = configuration,
            Change::ConfigurationCommitted(configuration) => self.committed = configuration,
        }
    }

    /// Keeps only the replicas and links that work in `other` too.
    fn narrow(&mut self, other: &Self) {
        self.up = self.up.within(other.up);
        self.cuts.iter_mut().zip(other.cuts).for_each(|(row, cut)| *row |= cut);
        self.lossy.iter_mut().zip(other.lossy).for_each(|(row, lossy)| *row |= lossy);
    }

    /// A majority in which every two can talk both ways.
    fn majority(&self) -> Option<NodeSet> {
        let voters = self.voter_sets().into_iter().fold(NodeSet::default(), NodeSet::with);
        self.grown(NodeSet::default(), voters.within(self.up)).filter(|_| !self.loses_all)
    }

    /// Replicas may disagree on the configuration while it changes, so a majority must hold in all that are in use.
    const fn voter_sets(&self) -> [NodeSet; 4] {
        [self.committed.voters, self.committed.outgoing, self.latest.voters, self.latest.outgoing]
    }

    /// Grows `taken` into a majority with replicas from `rest`, all of which can talk to all of `taken`.
    fn grown(&self, taken: NodeSet, rest: NodeSet) -> Option<NodeSet> {
        let best = taken.with(rest);
        let is_majority = |voters: NodeSet| voters.is_empty() || best.within(voters).len() > voters.len() / 2;
        if !self.voter_sets().into_iter().all(is_majority) {
            return None;
        }
        if rest.is_empty() {
            return Some(taken);
        }
        let next = rest.lowest();
        let rest = rest.without(next);
        self.grown(taken.with(next), rest.without(self.cut_from(next))).or_else(|| self.grown(taken, rest))
    }

    /// The replicas to or from which a link of `one` is cut.
    fn cut_from(&self, one: NodeSet) -> NodeSet {
        let cut = self.cuts.iter().enumerate().fold(0, |cut, (row, &cuts)| {
            let unreached = cuts | self.lossy[row];
            let outward = if one.0 == 1 << row { unreached } else { 0 };
            cut | outward | (u32::from(unreached & one.0 != 0) << row)
        });
        NodeSet(cut)
    }
}
