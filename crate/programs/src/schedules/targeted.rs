//! Takes a run through the stages of a case, and then heals all cuts.

use std::ops::{Deref, DerefMut};

use crate::engine::action::{Action, TimedAction, put};
use crate::engine::random::Random;
use crate::engine::rpc::{Command, RpcKind};
use crate::observe::history::Operation;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::run::{Run, Sent};
use crate::sim::{self, Address, Link, Target};

/// A case is given up at this time, so that the cluster can still recover before its test ends.
const DEADLINE: Micros = Micros(12_500_000);

/// How long a leader has led before it gets a put, and how long that put may take before it gets another, in ms.
const SETTLE_MS: u64 = 200;
const RETRY_MS: u64 = 1_000;

/// Clients that never pause send a request about this often.
pub const REQUEST_INTERVAL: Micros = Micros(50_000);
/// The stages ignore puts of this key, which only keep a program's timers going.
pub const STEADY_KEY: &str = "w";

pub type Stage = fn(&mut StageMoment<'_>) -> bool;

const CHOOSE_TARGETS: Stage = |run| run.choose_targets();

pub struct Targets {
    /// The first leader.
    pub old: NodeId,
    /// The replica that a stage has picked.
    pub new: NodeId,
    /// All but the first leader, in a random order.
    pub followers: Vec<NodeId>,
}

pub struct Grant {
    pub voter: NodeId,
    pub candidate: NodeId,
}

pub struct TargetedRun {
    stages: &'static [Stage],
    /// None until a first leader has acknowledged a put.
    pub stage: Option<usize>,
    pub has_reached: bool,
    pub is_done: bool,
    pub deadline: Micros,
    pub targets: Targets,
    seed: u64,
    slow_disks: bool,
    stage_began: Micros,
    /// Since when each replica leads, if it does.
    leads_since: Vec<Option<Micros>>,
    puts: u32,
    last_put_at: Option<Micros>,
}

/// What a stage sees and does. Methods that act return true, so that they can be joined with `&&`.
pub struct StageMoment<'a> {
    state: &'a mut TargetedRun,
    pub run: &'a Run,
    /// The messages since the last look.
    sent: &'a [Sent],
    actions: Vec<TimedAction>,
}

impl Deref for StageMoment<'_> {
    type Target = TargetedRun;

    fn deref(&self) -> &TargetedRun {
        self.state
    }
}

impl DerefMut for StageMoment<'_> {
    fn deref_mut(&mut self) -> &mut TargetedRun {
        self.state
    }
}

impl TargetedRun {
    pub fn new(stages: &'static [Stage], seed: u64, slow_disks: bool, all: NodeSet) -> Self {
        Self {
            stages,
            stage: None,
            has_reached: false,
            is_done: false,
            deadline: DEADLINE,
            targets: Targets { old: NodeId(0), new: NodeId(0), followers: Vec::new() },
            seed,
            slow_disks,
            stage_began: Micros::ZERO,
            leads_since: vec![None; all.len()],
            puts: 0,
            last_put_at: None,
        }
    }

    /// Looks at the run at the end of a moment, and returns the actions that it adds.
    pub fn look(&mut self, run: &Run, sent: &[Sent]) -> Vec<TimedAction> {
        for (id, since) in run.observer.names.all().iter().zip(&mut self.leads_since) {
            let last = sent.iter().rfind(|sent| sent.from == id.into()).map(|sent| sent.message.as_ref());
            let leads = run.adapter.leads(id, last, &run.observer).unwrap_or(since.is_some());
            *since = (leads && !run.observer.down.contains(id)).then(|| since.unwrap_or(run.now));
        }
        let (stages, mut moment) = (self.stages, StageMoment { state: self, run, sent, actions: Vec::new() });
        loop {
            let stage = moment.stage.map_or(Some(&CHOOSE_TARGETS), |nth| stages.get(nth));
            let Some(stage) = stage.filter(|_| run.now < moment.deadline) else {
                moment.is_done = moment.act(sim::Action::HealAll);
                break;
            };
            if !stage(&mut moment) {
                break;
            }
            (moment.stage, moment.stage_began) = (Some(moment.stage.map_or(0, |nth| nth + 1)), run.now);
            // The messages of this moment were sent before that stage acted.
            if !moment.actions.is_empty() {
                moment.sent = &[];
            }
        }
        moment.actions
    }

    /// The replica that has become leader last, and when.
    pub fn newest_leader(&self) -> Option<(Micros, NodeId)> {
        (0..).zip(&self.leads_since).filter_map(|(id, since)| Some(((*since)?, NodeId(id)))).max()
    }
}

impl StageMoment<'_> {
    fn all(&self) -> NodeSet {
        self.run.observer.names.all()
    }

    pub fn has_our_replicas(&self) -> bool {
        self.run.processes.has_natives()
    }

    pub fn add(&mut self, action: Action) -> bool {
        self.actions.push(TimedAction { at: self.run.now, action });
        true
    }

    pub fn act(&mut self, action: sim::Action) -> bool {
        self.add(action.into())
    }

    /// The case is reached.
    pub fn reach(&mut self) -> bool {
        self.has_reached = true;
        true
    }

    /// One of `count` ways to go on, by the seed.
    pub fn variant(&self, count: u64) -> usize {
        (self.seed % count) as usize
    }

    pub fn waited(&self, ms: u64) -> bool {
        self.run.now >= self.stage_began.after(Micros::from_millis(ms))
    }

    /// Each put has a value of its own.
    pub fn put(&mut self, to: NodeId, key: &str, count: u32) -> bool {
        let first = self.puts + 1;
        (self.puts, self.last_put_at) = (self.puts + count, Some(self.run.now));
        let many = Action::Puts { to, key: key.into(), first, count };
        self.add(if count == 1 {
            put(0, Target::Replica(to), key, &format!("v{first}")).into()
        } else {
            many
        })
    }

    /// Puts every 10 ms. Returns false, so that its stage goes on.
    pub fn keeps_putting(&mut self, to: NodeId) -> bool {
        if self.last_put_at.is_none_or(|at| self.run.now >= at.after(Micros::from_millis(10))) {
            self.put(to, "x", 1);
        }
        false
    }

    pub fn get(&mut self, to: NodeId, key: &str) -> bool {
        self.add(Action::GetAfterPut { to: Target::Replica(to), key: key.into() })
    }

    /// Whether the last put has its ok.
    pub fn is_acknowledged(&mut self) -> bool {
        let value = Some(format!("v{}", self.puts));
        self.own_puts().any(|put| put.request.value == value && put.returned.is_some())
    }

    /// The puts of the stages, the newest first.
    fn own_puts(&self) -> impl Iterator<Item = &Operation> {
        let all = self.run.observer.monitor.history.operations().iter().rev();
        all.filter(|one| one.request.value.is_some() && one.request.key != STEADY_KEY)
    }

    /// Puts new keys without a pause, until `count` are acknowledged in this stage or five seconds have passed.
    /// Their leader becomes `old`.
    pub fn serves(&mut self, count: usize) -> bool {
        let served: Vec<(Micros, NodeId)> = self
            .own_puts()
            .filter(|put| put.invoked > self.stage_began && put.returned.is_some())
            .map(|put| (put.returned_at(), put.to))
            .collect();
        let last = served.first().map(|&(_, to)| to).filter(|id| self.leads_since[id.index()].is_some());
        self.targets.old = last.or(self.newest_leader().map(|(_, id)| id)).unwrap_or(self.targets.old);
        if served.len() >= count || self.waited(5 * RETRY_MS) {
            return true;
        }
        if self.last_put_at.is_none_or(|at| at <= self.run.now) {
            let (nth, at) = (self.puts + 1, self.run.now.after(REQUEST_INTERVAL));
            (self.puts, self.last_put_at) = (nth, Some(at));
            let is_served = served
                .first()
                .is_some_and(|&(at, _)| self.run.now < at.after(Micros::from_millis(RETRY_MS / 2)));
            let anyone = NodeId((nth as usize / 2 % self.all().len()) as u8);
            let to = Target::Replica(if is_served || nth % 2 == 0 { self.targets.old } else { anyone });
            self.actions
                .push(TimedAction { at, action: put(0, to, &format!("k{nth}"), &format!("v{nth}")).into() });
        }
        false
    }

    /// Sends puts to the leader until it has acknowledged one in this stage.
    fn has_working_leader(&mut self) -> bool {
        let is_new = self.last_put_at.is_some_and(|at| at > self.stage_began);
        // Some programs only answer a put when the next one comes.
        let is_done = |put: &Operation| put.invoked > self.stage_began && put.returned.is_some();
        if is_new && self.own_puts().any(is_done) {
            return self.newest_leader().is_some();
        }
        let is_due = !is_new
            || self.last_put_at.is_some_and(|at| self.run.now >= at.after(Micros::from_millis(RETRY_MS)));
        let leader = self
            .newest_leader()
            .filter(|&(since, _)| self.run.now >= since.after(Micros::from_millis(SETTLE_MS)));
        // Some programs only name their leader to clients.
        let anyone =
            || self.all().without(self.run.observer.down).iter().next().filter(|_| self.waited(2 * RETRY_MS));
        if let Some(to) = leader.map(|(_, id)| id).or_else(anyone).filter(|_| is_due) {
            self.put(to, "x", 1);
        }
        false
    }

    /// Returns the first of `count` numbers for values that no stage has used.
    pub fn take_values(&mut self, count: u32) -> u32 {
        self.puts += count;
        self.puts - count + 1
    }

    fn choose_targets(&mut self) -> bool {
        let Some((_, newest)) = self.has_working_leader().then(|| self.newest_leader()).flatten() else {
            return false;
        };
        // Some programs name themselves as the leader in every message.
        let answered = self.own_puts().next().map(|put| put.to);
        let old = answered.filter(|id| self.leads_since[id.index()].is_some()).unwrap_or(newest);
        self.target(old)
    }

    /// Makes `old` the first leader.
    pub fn target(&mut self, old: NodeId) -> bool {
        let mut random = Random::new(self.seed);
        let mut followers: Vec<NodeId> = self.all().iter().filter(|&id| id != old).collect();
        followers.sort_by_cached_key(|_| random.bits());
        self.targets = Targets { old, new: old, followers };
        true
    }

    pub fn pick(&mut self, replica: NodeId) -> bool {
        self.targets.new = replica;
        true
    }

    /// Whether the replica has become leader during this stage.
    pub fn began_to_lead(&self, replica: NodeId) -> bool {
        self.leads_since[replica.index()].is_some_and(|since| since > self.stage_began)
    }

    pub fn pick_new_leader(&mut self) -> bool {
        let found = self.newest_leader().filter(|&(_, id)| id != self.targets.old && id != self.targets.new);
        found.is_some_and(|(_, id)| self.pick(id))
    }

    /// The first message of this moment that asks for a vote, or that grants one, and its sender.
    fn vote_message(&self, is_grant: bool) -> Option<(NodeId, &Sent)> {
        self.sent.iter().find_map(|sent| {
            let Address::Replica(from) = sent.from else { return None };
            let rpc = &sent.message.rpc;
            let fits = rpc.kind == RpcKind::RequestVote && rpc.is_response == is_grant && !rpc.refuses();
            fits.then_some((from, sent))
        })
    }

    pub fn asks_for_votes(&self) -> Option<NodeId> {
        self.vote_message(false).map(|(candidate, _)| candidate)
    }

    pub fn grants_vote(&self) -> Option<Grant> {
        let (voter, sent) = self.vote_message(true)?;
        let [Address::Replica(candidate)] = sent.message.receivers[..] else { return None };
        Some(Grant { voter, candidate })
    }

    fn between(&self, from: NodeId, to: NodeId) -> impl Iterator<Item = &Sent> {
        self.sent
            .iter()
            .filter(move |sent| sent.from == from.into() && sent.message.receivers.contains(&to.into()))
    }

    pub fn writes_to(&self, from: NodeId, to: NodeId) -> bool {
        self.between(from, to).next().is_some()
    }

    /// Sets the share of datagrams that arrive twice.
    pub fn repeat(&mut self, share: f64) -> bool {
        self.act(sim::Action::Tune(sim::SettingsChange {
            duplication: Some(share),
            ..sim::SettingsChange::default()
        }))
    }

    pub fn sends_last_put(&self, replica: NodeId) -> bool {
        let value = Some(Command::numbered(self.puts.into()));
        self.sent.iter().any(|sent| sent.from == replica.into() && sent.message.rpc.last_command == value)
    }

    pub fn sends_snapshot(&self, from: NodeId, to: NodeId) -> bool {
        self.between(from, to).any(|sent| sent.message.rpc.kind == RpcKind::InstallSnapshot)
    }

    /// Cuts these replicas off from the others.
    pub fn split(&mut self, side: &[NodeId]) -> bool {
        let rest = self.all().iter().filter(|id| !side.contains(id)).collect();
        self.act(sim::Action::Partition(vec![side.to_vec(), rest]))
    }

    /// Leaves only the links between `center` and a few followers. With two of them, nobody else can win an election.
    pub fn connect_only(&mut self, center: NodeId, count: usize) -> bool {
        let others = self.targets.followers.iter().rev().filter(|&&id| id != self.targets.new);
        let with = others.take(count).copied().collect();
        self.add(Action::ConnectOnly { center, with })
    }

    pub fn hold(&mut self, links: Vec<Link>) -> bool {
        self.add(Action::Hold(links))
    }

    pub fn hold_to(&mut self, to: NodeId) -> bool {
        self.hold(self.all().links().filter(|link| link.1 == to).collect())
    }

    pub fn hold_from(&mut self, from: NodeId) -> bool {
        self.hold(self.all().links().filter(|link| link.0 == from).collect())
    }

    pub fn release(&mut self) -> bool {
        self.add(Action::Release)
    }

    /// Crashes a replica, and restarts it at once.
    pub fn restart(&mut self, replica: NodeId) -> bool {
        self.act(if self.slow_disks { sim::Action::CrashTorn(replica) } else { sim::Action::Crash(replica) })
            && self.add(sim::Action::Restart(replica).into())
    }
}
