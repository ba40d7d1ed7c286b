//! Follows who leads, and times the failovers.

use crate::chunks::Chunks;
use crate::raft::{Event, Micros, NodeId, NodeSet, Role, Term};
use crate::sim::{Address, Cluster, Record, RecordKind, Replica};

/// A time in which a replica was the newest leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// The leader.
    pub replica: NodeId,
    /// Its term.
    pub term: Term,
    /// When it was elected.
    pub from: Micros,
    /// When it crashed, stepped down or was replaced, or the end of the measurement.
    pub until: Micros,
}

/// How a cluster lost its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderLoss {
    /// The leader crashed.
    Crash,
    /// Links that are cut, or lose every message, separated the leader from every majority.
    CutOff,
    /// The leader's process was paused.
    Pause,
    /// The leader stepped down, for example in a transfer or because it saw a higher term.
    StepDown,
    /// The leader lost its place while it waited for its disk.
    SlowDisk,
    /// Another replica stopped hearing from the leader, and was elected before the leader noticed.
    Unheard,
}

impl LeaderLoss {
    /// Its name in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Crash => "crash",
            Self::CutOff => "cut_off",
            Self::Pause => "pause",
            Self::StepDown => "step_down",
            Self::SlowDisk => "slow_disk",
            Self::Unheard => "unheard",
        }
    }
}

/// The time from the loss of a leader to the election of the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failover {
    /// What happened to the leader first.
    pub cause: LeaderLoss,
    /// When that happened.
    pub from: Micros,
    /// When the next leader was elected, if one was.
    pub until: Option<Micros>,
    /// When the old leader crashed, if it did so before the next one was elected.
    pub crashed: Option<Micros>,
}

impl Failover {
    /// How long it took. [`Micros::NEVER`] if it did not end.
    #[must_use]
    pub fn length(&self) -> Micros {
        self.length_from(self.from)
    }

    /// Like [`Failover::length`], but from the old leader's crash.
    #[must_use]
    pub fn length_from_crash(&self) -> Option<Micros> {
        self.crashed.map(|crashed| self.length_from(crashed))
    }

    fn length_from(&self, start: Micros) -> Micros {
        self.until.map_or(Micros::NEVER, |until| Micros(until.0 - start.0))
    }
}

/// The leaders and failovers so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Leaders {
    pub elections: u64,
    pub spurious_elections: u64,
    /// The replica that was elected last, until it crashes. Its term may be an old one.
    last_elected: Option<NodeId>,
    /// For each replica that seeks election, when its election timer last started.
    waiting_since: [Option<Micros>; u32::BITS as usize],
    /// The cause, start and end of the newest leader's last absence that has not cost it its place so far.
    absence: Option<(LeaderLoss, Micros, Micros)>,
    /// Whether the failover in progress began with lost messages alone.
    began_with_loss: bool,
    /// The newest leadership and the failover that is in progress.
    current: Period,
    past: Chunks<Period>,
}

/// What happens from one election to the next.
#[derive(Clone, Copy, Debug, Default)]
struct Period {
    leadership: Option<Leadership>,
    failover: Option<Failover>,
}

impl Leaders {
    #[inline]
    pub(super) fn see(&mut self, cluster: &Cluster, record: &Record) {
        let id = match record.subject {
            Some(Address::Replica(id)) => id,
            Some(Address::Client(_)) => return,
            None => return self.check_leader(cluster),
        };

        match record.kind {
            RecordKind::Node(Event::HeardNoLeader { since }) => self.waiting_since[id.index()] = Some(since),
            RecordKind::Node(Event::LearntLeader { .. }) => self.waiting_since[id.index()] = None,
            RecordKind::Node(Event::BecameCandidate { .. }) => {
                self.waiting_since[id.index()].get_or_insert(record.at);
                self.elections += 1;
                self.spurious_elections += u64::from(self.last_elected.is_some_and(|leader| leader != id));
            }
            RecordKind::Node(Event::BecameLeader { term, .. }) => {
                self.elect(cluster, id, term, record.at);
                self.check_leader(cluster);
            }
            RecordKind::Node(
                Event::BecameFollower { was: Role::Leader, .. }
                | Event::LostQuorum { .. }
                | Event::Resigned { .. },
            ) => self.step_down(id, record.at),
            RecordKind::Crashed { .. } => self.crash(id, record.at),
            RecordKind::HeldUp { until } if self.is_newest(id) => self.block(record.at, until),
            RecordKind::Incident(_) => self.check_leader(cluster),
            _ => {}
        }
    }

    fn is_newest(&self, id: NodeId) -> bool {
        self.current.leadership.is_some_and(|newest| newest.replica == id)
    }

    fn elect(&mut self, cluster: &Cluster, replica: NodeId, term: Term, now: Micros) {
        self.last_elected = Some(replica);

        let next = Leadership { replica, term, from: now, until: Micros::NEVER };
        match self.current.leadership {
            None => self.current.leadership = Some(next),
            Some(old) => self.replace(cluster, old, next),
        }
    }

    #[inline(never)]
    fn replace(&mut self, cluster: &Cluster, old: Leadership, next: Leadership) {
        let now = next.from;

        // Delayed votes can elect the leader of an old term, which replaces nobody. Lost disks can make terms go back.
        if next.term < old.term && (old.until > now || is_outvoted(cluster, next)) {
            return;
        }

        let unheard_since = self.waiting_since[next.replica.index()].unwrap_or(now).max(old.from);
        self.blame_absence(now);
        self.start_failover(LeaderLoss::Unheard, unheard_since).until = Some(now);
        self.end_leadership(now);

        self.past.push(self.current);
        self.current = Period { leadership: Some(next), failover: None };
        self.absence = None;
        self.began_with_loss = false;
    }

    #[inline(never)]
    fn step_down(&mut self, id: NodeId, now: Micros) {
        if self.is_newest(id) {
            self.end_leadership(now);
            self.blame_absence(now);
            self.start_failover(LeaderLoss::StepDown, now);
            self.began_with_loss = false;
        }
    }

    #[inline(never)]
    fn crash(&mut self, id: NodeId, now: Micros) {
        self.last_elected.take_if(|last| *last == id);
        if !self.is_newest(id) {
            return;
        }

        // Scenarios drop messages to prepare a crash, as Figure 16 does. The crash is what they measure.
        if std::mem::take(&mut self.began_with_loss) {
            self.current.failover = None;
        }
        self.end_leadership(now);
        self.start_failover(LeaderLoss::Crash, now).crashed.get_or_insert(now);
    }

    fn end_leadership(&mut self, now: Micros) {
        self.current.leadership = self.current.leadership.map(|newest| ended_by(newest, now));
    }

    #[inline(never)]
    fn block(&mut self, now: Micros, until: Micros) {
        self.absence = Some((LeaderLoss::SlowDisk, now, until));
    }

    /// Most long writes and short pauses do no harm, so they start a failover only in hindsight.
    fn blame_absence(&mut self, now: Micros) {
        if let Some((cause, from, until)) = self.absence
            && now <= until
        {
            self.start_failover(cause, from);
        }
    }

    /// Starts a failover if the leader is paused or cut off. If it is back while it can still lead, there was none.
    #[cold]
    fn check_leader(&mut self, cluster: &Cluster) {
        let Some(newest) = self.current.leadership else { return };
        let Some(replica) = cluster.replica(newest.replica) else { return };
        if newest.until != Micros::NEVER || replica.node().is_none() {
            return;
        }

        let id = newest.replica;
        let network = &cluster.transport().network;
        let is_linked = |other| !network.is_cut((id, other)) && !network.is_cut((other, id));
        let may_lose_all = network.settings().loss >= 1.0 || !cluster.layout().links.is_empty();

        if replica.is_paused() {
            self.start_failover(LeaderLoss::Pause, cluster.now());
        } else if !has_quorum(cluster, id, &is_linked) {
            self.start_failover(LeaderLoss::CutOff, cluster.now());
        } else if may_lose_all
            && !has_quorum(cluster, id, &|other| is_linked(other) && delivers(cluster, id, other))
        {
            self.began_with_loss |= self.current.failover.is_none();
            self.start_failover(LeaderLoss::CutOff, cluster.now());
        } else if let Some(failover) = self.current.failover
            && !is_outvoted(cluster, newest)
        {
            if self.absence.is_none_or(|(_, _, until)| until <= cluster.now()) {
                self.absence = Some((failover.cause, failover.from, cluster.now()));
            }
            self.current.failover = None;
            self.began_with_loss = false;
        }
    }

    fn start_failover(&mut self, cause: LeaderLoss, from: Micros) -> &mut Failover {
        self.current.failover.get_or_insert(Failover { cause, from, until: None, crashed: None })
    }

    pub(super) fn leaderships(&self, now: Micros) -> Vec<Leadership> {
        let all = self.periods().filter_map(|period| period.leadership);
        all.map(|leadership| ended_by(leadership, now)).collect()
    }

    pub(super) fn failovers(&self) -> Vec<Failover> {
        self.periods().filter_map(|period| period.failover).collect()
    }

    fn periods(&self) -> impl Iterator<Item = &Period> {
        self.past.iter_from(0).chain([&self.current])
    }
}

fn ended_by(leadership: Leadership, time: Micros) -> Leadership {
    Leadership { until: leadership.until.min(time), ..leadership }
}

/// Whether the replicas that pass a test are a majority in the leader's configuration.
#[inline(never)]
fn has_quorum(cluster: &Cluster, leader: NodeId, counts: &dyn Fn(NodeId) -> bool) -> bool {
    let replica_config = cluster.replica_config();
    let counted: NodeSet = replica_config.roster.replicas.iter().filter(|&id| counts(id)).collect();

    let node = cluster.replica(leader).and_then(Replica::node);
    node.is_some_and(|node| node.configuration().is_quorum(counted, NodeSet::default(), replica_config.rules))
}

/// Whether any message survives the loss between two replicas.
fn delivers(cluster: &Cluster, from: NodeId, to: NodeId) -> bool {
    from == to || cluster.loss_between(from.into(), to.into(), Micros::NEVER) < 1.0
}

/// Whether so many replicas have stored a later term that this leader can never commit again.
#[inline(never)]
fn is_outvoted(cluster: &Cluster, leadership: Leadership) -> bool {
    let would_follow = |id: NodeId| {
        let (stored, _) = cluster.replicas()[id.index()].disk().durable();
        stored.term <= leadership.term
    };
    !has_quorum(cluster, leadership.replica, &would_follow)
}
