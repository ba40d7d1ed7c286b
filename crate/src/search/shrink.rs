//! Makes a scenario as small as it goes while it still breaks the same property.
//!
//! Each step proposes a smaller scenario, and keeps it if the same still breaks; the steps are repeated until none
//! of them finds anything more.

use crate::kv::Op;
use crate::raft::{Change, Micros, NodeId, NodeSet, Settings};
use crate::scenario::sort_by_time;
use crate::sim::{
    Action, ClientId, Cluster, NetworkSettings, Order, Record, Run, Scenario, Target, Timed, Watcher,
    Workload,
};

use super::{Broken, Fault, Search};

/// Says what a scenario breaks, if that is what is looked for.
type Judge<'a> = &'a dyn Fn(&Scenario) -> Option<Fault>;

/// A smaller scenario may break this much later, and people want to see what follows.
const SLACK: u64 = 500_000;

/// A change shifts every random draw after it, so it gets further chances under this many seeds.
const SEEDS: u64 = 24;

/// Only a script this short is worth those chances for each action.
const SHORT: usize = 12;

/// The smallest scenario found in which `still` sees the fault.
pub fn shrunk(scenario: Scenario, search: Search<'_>, still: Judge<'_>) -> Scenario {
    let mut small = Small { scenario, still };
    loop {
        let before = small.scenario.clone();
        small.end_where_it_breaks();
        small.ask_by_script();
        small.with_fewer_actions();
        small.with_fewer_replicas();
        if matches!(search, Search::Rules(_)) {
            small.with_plain_settings();
        }
        small.with_round_times();
        if small.scenario == before && !small.with_other_seeds() {
            return small.scenario;
        }
    }
}

struct Small<'a> {
    scenario: Scenario,
    still: Judge<'a>,
}

impl Small<'_> {
    // Inlined at each of its uses, it would make the core 6 % larger.
    #[inline(never)]
    fn keep_if_still(&mut self, candidate: Scenario) -> bool {
        let keep = candidate != self.scenario && (self.still)(&candidate).is_some();
        if keep {
            self.scenario = candidate;
        }
        keep
    }

    fn changed(&mut self, change: impl FnOnce(&mut Scenario)) -> bool {
        let mut candidate = self.scenario.clone();
        change(&mut candidate);
        self.keep_if_still(candidate)
    }

    /// What lies behind the violation brought nothing about.
    fn end_where_it_breaks(&mut self) {
        let Some(broken) = (self.still)(&self.scenario) else { return };
        let end = match broken.broken {
            Broken::Agreement => self.scenario.script.last().map_or(0, |timed| timed.at.0 + SLACK),
            _ => broken.at.0 + SLACK,
        };
        self.changed(|scenario| {
            scenario.end = scenario.end.min(Some(Micros(end / 100_000 * 100_000)));
            scenario.script.retain(|timed| timed.at <= broken.at);
        });
    }

    /// Tries to do without a replica or an action under other seeds.
    fn with_other_seeds(&mut self) -> bool {
        let now = self.scenario.clone();
        let fewer_replicas = (0..now.replicas).filter_map(|id| without_replica(&now, NodeId(id)));
        let fewer_actions = (0..now.script.len()).filter(|_| now.script.len() <= SHORT).map(|nth| {
            let mut less = now.clone();
            less.script.remove(nth);
            less
        });
        fewer_replicas
            .chain(fewer_actions)
            .any(|less| (1..=SEEDS).any(|seed| self.keep_if_still(Scenario { seed, ..less.clone() })))
    }

    /// The requests that the clients thought of themselves become actions, which can go one by one.
    fn ask_by_script(&mut self) {
        let Workload::Steady { rate, .. } = self.scenario.workload else { return };
        if rate == 0.0 || self.changed(|scenario| scenario.workload = Scenario::default().workload) {
            return;
        }
        let mut run = Run::new(&self.scenario, Requests::default());
        run.run_until(self.scenario.end.unwrap_or_default());
        let Requests { mut asked, .. } = run.watcher;
        asked.retain(|asked| !self.scenario.script.iter().any(|timed| is_same_request(timed, asked)));
        self.changed(|scenario| {
            scenario.workload = Workload::Steady { rate: 0.0, gets: 0.5 };
            scenario.script.extend(asked);
            sort_by_time(&mut scenario.script);
        });
    }

    /// Leaves out halves, quarters, and so on down to single actions.
    fn with_fewer_actions(&mut self) {
        let mut length = self.scenario.script.len().div_ceil(2);
        while length > 0 {
            let mut start = 0;
            while start < self.scenario.script.len() {
                let end = (start + length).min(self.scenario.script.len());
                let gone = self.changed(|scenario| {
                    scenario.script.drain(start..end);
                });
                start += if gone { 0 } else { length };
            }
            length /= 2;
        }
    }

    fn with_fewer_replicas(&mut self) {
        for id in (0..self.scenario.replicas).rev() {
            if let Some(less) = without_replica(&self.scenario, NodeId(id)) {
                self.keep_if_still(less);
            }
        }
        self.changed(|scenario| {
            scenario.clients = 1;
            for timed in &mut scenario.script {
                if let Action::Request { client, .. } = &mut timed.action {
                    *client = ClientId(0);
                }
            }
        });
    }

    /// Each setting as it is by default, or at its least.
    fn with_plain_settings(&mut self) {
        let plain = Settings::default();
        self.changed(|scenario| scenario.raft.max_batch = plain.max_batch);
        self.changed(|scenario| scenario.raft.window = plain.window);
        self.changed(|scenario| scenario.raft.resend = plain.resend);
        self.changed(|scenario| scenario.raft.thrifty = plain.thrifty);
        self.changed(|scenario| scenario.raft.commit_at_once = plain.commit_at_once);
        self.changed(|scenario| scenario.raft.no_op = plain.no_op);
        self.changed(|scenario| scenario.raft.pre_vote = plain.pre_vote);
        self.changed(|scenario| scenario.raft.check_quorum = plain.check_quorum);
        self.changed(|scenario| scenario.raft.snapshot_threshold = plain.snapshot_threshold);
        self.changed(|scenario| scenario.raft.snapshot_chunk = plain.snapshot_chunk);
        self.changed(|scenario| scenario.raft.reads = plain.reads);
        self.changed(|scenario| scenario.sync_of.clear());
        self.changed(|scenario| scenario.sync_blocks = false);
        self.changed(|scenario| scenario.voters = None);
        self.changed(|scenario| scenario.asking = Scenario::default().asking);
        self.changed(|scenario| scenario.asking.retry = Micros::ZERO);
        self.changed(|scenario| scenario.asking.sessions_kept = Scenario::default().asking.sessions_kept);
        self.changed(|scenario| scenario.network.loss = 0.0);
        self.changed(|scenario| scenario.network.duplication = 0.0);
        for sync in [0, 10_000, 30_000] {
            if self.scenario.sync > Micros(sync) {
                self.changed(|scenario| scenario.sync = Micros(sync));
            }
        }
        let even = |scenario: &mut Scenario, latency: Micros| {
            let NetworkSettings { latency_least, latency_most, .. } = &mut scenario.network;
            (*latency_least, *latency_most) = (latency, latency);
        };
        for millis in [10, 20, 30] {
            if self.scenario.network.latency_least != self.scenario.network.latency_most {
                self.changed(|scenario| even(scenario, Micros::from_millis(millis)));
            }
        }
        self.changed(|Scenario { network, sync_of, .. }| {
            let disks = sync_of.iter_mut().map(|(_, time)| time);
            for time in disks.chain([&mut network.latency_least, &mut network.latency_most]) {
                time.0 = time.0.next_multiple_of(1_000);
            }
        });
        for seed in 1..10.min(self.scenario.seed) {
            self.changed(|scenario| scenario.seed = seed);
        }
    }

    /// Moments that a person can read, and as early as may be.
    fn with_round_times(&mut self) {
        for nth in 0..self.scenario.script.len() {
            for unit in [100_000, 50_000, 10_000, 5_000, 1_000, 100] {
                let at = self.scenario.script[nth].at;
                for round in [at.0 / unit * unit, at.0.div_ceil(unit) * unit] {
                    self.changed(|scenario| {
                        scenario.script[nth].at = Micros(round);
                        sort_by_time(&mut scenario.script);
                    });
                }
                if self.scenario.script[nth].at.0.is_multiple_of(unit) {
                    break;
                }
            }
        }
    }
}

/// The scenario without a replica, unless it is the last one. Those after it move up.
fn without_replica(scenario: &Scenario, id: NodeId) -> Option<Scenario> {
    let (mut less, gone) = (scenario.clone(), Gone(id));
    less.replicas -= 1;
    less.voters = less.voters.map(|voters| gone.set(voters)).filter(|left| !left.is_empty());
    less.sync_of.retain_mut(|(id, _)| gone.id(id));
    less.script.retain_mut(|timed| gone.action(&mut timed.action));
    (less.replicas > 0).then_some(less)
}

/// A replica that is taken out. Its methods renumber the others, and return false if nothing is left.
#[derive(Clone, Copy)]
struct Gone(NodeId);

impl Gone {
    fn id(self, id: &mut NodeId) -> bool {
        let stays = *id != self.0;
        id.0 -= u8::from(id.0 > self.0.0);
        stays
    }

    fn set(self, set: NodeSet) -> NodeSet {
        let left = set.iter().filter_map(|mut id| self.id(&mut id).then_some(id));
        left.fold(NodeSet::default(), |set, id| set.with(NodeSet::only(id)))
    }

    fn action(self, action: &mut Action) -> bool {
        match action {
            Action::Crash(id)
            | Action::CrashTorn(id)
            | Action::Restart(id)
            | Action::Compact(id)
            | Action::Transfer(id)
            | Action::TimeOut(id)
            | Action::Isolate(id)
            | Action::Request { to: Target::Replica(id), .. } => self.id(id),
            Action::Partition(groups) => {
                for group in &mut *groups {
                    group.retain_mut(|id| self.id(id));
                }
                groups.retain(|group| !group.is_empty());
                groups.len() > 1
            }
            Action::Cut(links) | Action::Heal(links) => {
                links.retain_mut(|(from, to)| self.id(from) && self.id(to));
                !links.is_empty()
            }
            Action::Change(change) => self.change(change),
            Action::Ask { whom, order: Order::HandOver(to) } => self.id(whom) && self.id(to),
            Action::Ask { whom, order: Order::Change(change) } => self.id(whom) && self.change(change),
            _ => true,
        }
    }

    fn change(self, change: &mut Change) -> bool {
        match change {
            Change::AddVoter(id) | Change::AddLearner(id) | Change::Remove(id) => self.id(id),
            Change::Replace { old, new } => self.id(old) && self.id(new),
            Change::Configure { voters, learners } => {
                (*voters, *learners) = (self.set(*voters), self.set(*learners));
                !voters.is_empty()
            }
        }
    }
}

/// Whether what was asked is this request of the script.
fn is_same_request(timed: &Timed, asked: &Timed) -> bool {
    let of = |timed: &Timed| match &timed.action {
        Action::Request { client, op, .. } => Some((timed.at, *client, op.clone())),
        _ => None,
    };
    of(timed) == of(asked)
}

/// Writes down what clients ask.
#[derive(Default)]
struct Requests {
    asked: Vec<Timed>,
    /// How many of the clients' exchanges it has seen.
    seen: usize,
}

impl Watcher for Requests {
    fn see(&mut self, cluster: &Cluster, _: &[Record]) {
        let history = cluster.clients().history();
        while let Some(exchange) = history.get(self.seen) {
            self.seen += 1;
            let (client, op) = (exchange.client, (*exchange.op).clone());
            // Clients open their sessions of themselves.
            if !matches!(op, Op::OpenSession { .. }) {
                let action = Action::Request { client, to: Target::Leader, op, way: None };
                self.asked.push(Timed { at: exchange.asked, action });
            }
        }
    }
}
