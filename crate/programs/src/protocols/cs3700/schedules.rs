//! Random schedules of faults and requests for programs. The steps of "Write Raft" are judged by them, so the
//! schedule of a seed must never change.

use crate::engine::action::{self, TimedAction, get, put};
use crate::engine::random::Random;
use crate::kv::Op;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::HostFault;
use crate::schedules::cases::FaultKind;
use crate::schedules::schedule::{SCHEDULE_HOP, SPLIT_VOTE_END, START_MS, Schedule, split_vote};
use crate::schedules::trial::{Purpose, TrialPlan};
use crate::sim::{Action, SettingsChange, Target};

use super::adapter::FIRST;

pub const REPLICAS: u8 = 5;

/// When faults end, and when each replica is asked afterwards, in ms.
pub const FAULTS_END_MS: u64 = 6_000;
const PROBES_MS: [u64; 2] = [9_000, 13_000];

/// When the faults of a brief schedule end, and how long after that it asks each replica and ends, in ms.
pub const BRIEF_FAULTS_END_MS: u64 = START_MS.midpoint(FAULTS_END_MS);
const BRIEF_PROBES_MS: u64 = 500;
pub const BRIEF_REST_MS: u64 = 700;

pub fn drawn(seed: u64, among_ours: bool, faults: &[FaultKind]) -> Schedule {
    drawn_for(REPLICAS, seed, among_ours, faults)
}

/// At any size, only a minority stays down after the faults.
pub fn drawn_for(size: u8, seed: u64, among_ours: bool, faults: &[FaultKind]) -> Schedule {
    let random = Random::new(seed);
    let mut draw = Draw { random, size, among_ours, dead: NodeSet::default(), script: Script::default() };
    draw.faults(faults);

    let has_scripts = among_ours && size == REPLICAS;
    if has_scripts && seed % 12 == 9 && faults.contains(&FaultKind::Cuts) {
        draw.script = long_old_log();
    }
    if has_scripts && seed % 12 == 6 && faults.contains(&FaultKind::Restarts) {
        draw.script = follower_takes_over();
    }
    draw.requests();
    // Drawn last, so that the rest of the schedule is the same without them.
    if faults.contains(&FaultKind::Pauses) {
        for _ in 0..=draw.random.below(6) {
            let ms = START_MS + draw.random.below(FAULTS_END_MS - START_MS);
            draw.fault(FaultKind::Pauses, ms);
        }
    }
    Schedule::new(seed, size, draw.script.in_order())
}

/// Gives values that the monitor can tell from other numbers in an entry. Like CS 3700, it asks for no key
/// that nobody has put, unless `unput_keys` says so.
pub fn for_monitor(mut schedule: Schedule, unput_keys: bool) -> Schedule {
    for TimedAction { action, .. } in &mut schedule.script {
        match action {
            action::Action::Scenario(Action::Request { op: Op::Put { value, .. }, .. }) => {
                *value = format!("v{value}").as_str().into();
            }
            action::Action::Scenario(Action::Request { to, op: Op::Get { key }, .. }) if !unput_keys => {
                *action = action::Action::GetAfterPut { to: *to, key: key.to_string() };
            }
            _ => {}
        }
    }
    schedule
}

/// The same faults and requests in half the time, without the test of the recovery.
pub fn brief(mut schedule: Schedule) -> Schedule {
    let start = Micros::from_millis(START_MS);
    schedule.script.retain(|timed| timed.at <= Micros::from_millis(FAULTS_END_MS));
    for timed in &mut schedule.script {
        timed.at = timed.at.min(Micros(start.0.midpoint(timed.at.0)));
    }
    schedule.script.extend(brief_probes(Micros::from_millis(BRIEF_FAULTS_END_MS), NodeSet::first(REPLICAS)));
    schedule
}

/// Gets that may show what the faults have done. A cluster need not answer so soon.
pub fn brief_probes(faults_end: Micros, up: NodeSet) -> impl Iterator<Item = TimedAction> {
    up.iter().map(move |id| TimedAction {
        at: faults_end.after(Micros::from_millis(BRIEF_PROBES_MS)),
        action: action::Action::GetAfterPut { to: Target::Replica(id), key: "x".into() },
    })
}

/// Restarts every replica twice, to see whether it reads back what it wrote. The first round comes before most
/// storms.
pub fn probe() -> TrialPlan {
    let mut script = Script::default();
    for ms in [2_500, 3_500, 4_500] {
        script.put(ms, 0, Target::Leader, "x", ms);
    }
    for (round, id) in [1_200, 5_000].into_iter().flat_map(|ms| replicas().map(move |id| (ms, id))) {
        let ms = round + 20 * u64::from(id.0);
        script.add(ms, Action::Crash(id));
        script.add(ms + 10, Action::Restart(id));
    }
    TrialPlan { until: Some(6_500_000), ..Schedule::new(1, REPLICAS, script.in_order()).plan(Purpose::Probe) }
}

/// The requests that show whether a cluster has recovered, if nothing disturbs it from `faults_end` on.
pub fn probes(faults_end: Micros, up: NodeSet) -> impl Iterator<Item = TimedAction> {
    PROBES_MS.into_iter().flat_map(move |ms| {
        let gets =
            up.iter().map(|id| action::Action::GetAfterPut { to: Target::Replica(id), key: "x".into() });
        let actions = gets.chain([put(1, Target::Leader, "z", &format!("v{ms}")).into()]);
        actions.map(move |action| TimedAction {
            at: faults_end.after(Micros::from_millis(ms - FAULTS_END_MS)),
            action,
        })
    })
}

pub fn with_split_vote(seed: u64) -> Schedule {
    let mut script = Script(split_vote(REPLICAS));
    // Many programs only look at their timers when a datagram arrives.
    for id in replicas() {
        let ms = SPLIT_VOTE_END.0 / 1_000 - 500 + 50 * u64::from(id.0);
        script.add(ms, put(0, Target::Replica(id), "x", &format!("v{}", id.0 + 1)));
    }
    script.0.extend(probes(Micros::from_millis(FAULTS_END_MS), NodeSet::first(REPLICAS)));
    Schedule::new(seed, REPLICAS, script.in_order())
}

/// Whether the `nth` schedule of a search is [`with_bare_majority`].
pub const fn leaves_bare_majority(nth: usize) -> bool {
    nth % 300 == 38
}

/// Two replicas crash for good after a first put, as in the CS 3700 crash tests. Random schedules add other faults,
/// and another bug may then end the run before it stalls.
pub fn with_bare_majority(seed: u64) -> Schedule {
    let (mut script, up) = (Script::default(), NodeSet::first(REPLICAS / 2 + 1));
    script.add(3_000, put(0, Target::Leader, "x", "v1"));
    for id in NodeSet::first(REPLICAS).without(up).iter() {
        script.add(FAULTS_END_MS, Action::Crash(id));
    }
    script.0.extend(probes(Micros::from_millis(FAULTS_END_MS), up));
    Schedule::new(seed, REPLICAS, script.in_order())
}

/// The smallest schedule that shows a stall: a client asks twice, as late as in any other schedule.
pub fn without_faults() -> Schedule {
    Schedule::new(1, REPLICAS, probes(Micros::from_millis(FAULTS_END_MS), NodeSet::default()).collect())
}

fn replicas() -> impl Iterator<Item = NodeId> {
    (0..REPLICAS).map(NodeId)
}

/// Times are in ms.
#[derive(Default)]
struct Script(Vec<TimedAction>);

impl Script {
    fn add(&mut self, ms: u64, action: Action) {
        self.0.push(TimedAction { at: Micros::from_millis(ms), action: action.into() });
    }

    fn get(&mut self, ms: u64, to: Target, key: &str) {
        self.add(ms, get(to, key));
    }

    fn put(&mut self, ms: u64, client: u8, to: Target, key: &str, value: u64) {
        self.add(ms, put(client, to, key, &value.to_string()));
    }

    fn in_order(mut self) -> Vec<TimedAction> {
        self.0.sort_by_cached_key(|timed| timed.at);
        self.0
    }
}

struct Draw {
    random: Random,
    size: u8,
    among_ours: bool,
    dead: NodeSet,
    script: Script,
}

impl Draw {
    fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.size).map(NodeId)
    }

    fn one_of(&mut self, replicas: impl Iterator<Item = NodeId>) -> NodeId {
        self.random.pick(&Vec::from_iter(replicas))
    }

    /// Among our replicas, faults are only of interest where the program feels them.
    fn someone(&mut self) -> NodeId {
        if self.among_ours && self.random.share() < 0.4 { FIRST } else { self.one_of(self.replicas()) }
    }

    /// Leaves some kinds out: faults hide each other, as a crash hides a leader that is cut off.
    fn faults(&mut self, allowed: &[FaultKind]) {
        let chance = |kind| if kind == FaultKind::Cuts { 0.8 } else { 0.5 };
        let mut kinds = FaultKind::ALL.to_vec();
        kinds.retain(|kind| self.random.share() < chance(*kind) && allowed.contains(kind));
        for kind in kinds {
            let lasts = matches!(kind, FaultKind::Loss | FaultKind::Repetition | FaultKind::Delay);
            let max = if kind == FaultKind::Crashes { 2 } else { 6 };
            for _ in 0..if lasts { 1 } else { 1 + self.random.below(max) } {
                let spread = if lasts { self.random.pick(&[1, 3_000]) } else { FAULTS_END_MS - START_MS };
                let ms = START_MS + self.random.below(spread);
                self.fault(kind, ms);
            }
        }
    }

    fn fault(&mut self, kind: FaultKind, ms: u64) {
        let mut change = SettingsChange::default();
        match kind {
            FaultKind::Crashes => return self.crash(ms),
            FaultKind::Restarts => return self.restart(ms, Action::Crash),
            FaultKind::SlowDisks => return self.restart(ms, Action::CrashTorn),
            FaultKind::Cuts => return self.cut(ms),
            FaultKind::Pauses => return self.pause(ms),
            FaultKind::Loss => change.loss = Some(self.random.pick(&[0.0, 0.1, 0.3])),
            FaultKind::Repetition => change.duplication = Some(self.random.pick(&[0.2, 0.5])),
            FaultKind::Delay => {
                change.latency = Some((SCHEDULE_HOP, Micros::from_millis(self.random.pick(&[50, 200, 500]))));
            }
        }
        self.script.add(ms, Action::Tune(change));
    }

    fn crash(&mut self, ms: u64) {
        let replica = self.one_of(self.replicas().skip(self.among_ours.into()));
        self.dead.insert(replica);
        if 2 * self.dead.len() < self.size.into() {
            self.script.add(ms, Action::Crash(replica));
        }
    }

    fn restart(&mut self, ms: u64, crash: fn(NodeId) -> Action) {
        let back = FAULTS_END_MS.min(ms + self.random.pick(&[10, 10, 200, 1_200]));
        let crashed = if self.random.share() < 0.15 {
            NodeSet::first(self.size - 1)
        } else {
            NodeSet::only(self.someone())
        };
        for replica in crashed.iter() {
            self.script.add(ms, crash(replica));
            self.script.add(back, Action::Restart(replica));
        }
    }

    /// A client asks the replica shortly before it resumes, when it may still believe that it leads.
    fn pause(&mut self, ms: u64) {
        let (replica, back) =
            (self.someone(), FAULTS_END_MS.min(ms + self.random.pick(&[100, 600, 1_500, 2_500])));
        for (ms, fault) in [(ms, HostFault::Pause), (back, HostFault::Resume)] {
            self.script.add(ms, Action::Host(replica, fault));
        }
        self.script.get(back - 20, Target::Replica(replica), "x");
    }

    fn cut(&mut self, ms: u64) {
        let one = self.someone();
        let other = self.one_of(self.replicas().filter(|&id| id != one));
        let (pair, rest) = self.replicas().partition(|&id| id == one || id == other);
        let link = self.random.pick(&[(one, other), (other, one)]);
        let cut = self.random.pick(&[
            Action::Isolate(one),
            Action::Partition(vec![pair, rest]),
            Action::Cut(vec![link]),
        ]);
        self.script.add(ms, cut);
        self.script.add(FAULTS_END_MS.min(ms + 300 + self.random.below(2_500)), Action::HealAll);
    }

    /// Requests during the faults, then a reliable network, then a request to every replica.
    fn requests(&mut self) {
        let latency = Some((SCHEDULE_HOP, SCHEDULE_HOP));
        self.script.add(
            FAULTS_END_MS,
            Action::Tune(SettingsChange {
                loss: Some(0.0),
                duplication: Some(0.0),
                latency,
                ..SettingsChange::default()
            }),
        );
        for nth in 1..=18 {
            let ms = 600 + nth * 280 + self.random.below(280);
            let someone = Target::Replica(self.someone());
            let (to, key) =
                (self.random.pick(&[Target::Leader, Target::Leader, someone]), self.random.pick(&["x", "y"]));
            if self.random.share() < 0.35 {
                self.script.get(ms, to, key);
            } else {
                self.script.put(ms, self.random.pick(&[0, 1]), to, key, nth);
            }
        }
        for ms in PROBES_MS {
            for id in self.replicas() {
                self.script.get(ms, Target::Replica(id), "x");
            }
            self.script.get(ms, Target::Leader, "y");
            self.script.put(ms, 0, Target::Leader, "z", ms);
        }
    }
}

/// A leader that takes puts while it is cut off ends up with a longer log than its successor, but an older one. Then
/// it has to vote before it hears of that successor (§5.4.1), which random cuts hardly ever bring about.
fn long_old_log() -> Script {
    let mut script = Script::default();
    script.add(1_200, Action::Isolate(FIRST));
    for nth in 101..=112 {
        script.put(1_200 + nth, 0, Target::Replica(FIRST), "z", nth);
    }
    script.add(3_000, Action::Partition(vec![replicas().take(2).collect(), replicas().skip(2).collect()]));
    script.add(FAULTS_END_MS, Action::HealAll);
    script
}

/// A new leader must have applied what it stored as a follower. So the program follows while the puts come, and then
/// outlives the others, whose timeouts are the longer ones under these seeds.
fn follower_takes_over() -> Script {
    let mut script = Script::default();
    script.add(START_MS, Action::Crash(FIRST));
    script.add(2_000, Action::Restart(FIRST));
    for replica in replicas().skip(1) {
        script.add(FAULTS_END_MS - 10, Action::Crash(replica));
        script.add(FAULTS_END_MS, Action::Restart(replica));
    }
    script
}
