//! Schedules of faults and commands for the lab.

use crate::engine::action::{Action, TimedAction, put};
use crate::engine::random::Random;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::schedule::{Schedule, is_brief, split_vote, splits_votes};
use crate::sim::{self, SettingsChange, Target};

use super::profile::LabPart;

pub struct Drawn {
    pub schedule: Schedule,
    pub snapshot_every: u8,
}

/// The kinds of fault that the schedules of a part have.
pub fn faults_of(part: LabPart) -> Vec<FaultKind> {
    let of_network = [FaultKind::Cuts, FaultKind::Loss, FaultKind::Repetition, FaultKind::Delay];
    [FaultKind::Crashes, FaultKind::Restarts]
        .into_iter()
        .filter(|_| part >= LabPart::C)
        .chain(of_network)
        .collect()
}

pub fn command(to: Target, number: u64) -> Action {
    put(0, to, "x", &format!("v{number}")).into()
}

/// No faults, one command at a time, and a snapshot near the end.
pub fn baseline(part: LabPart) -> Drawn {
    let command = |nth| TimedAction {
        at: Micros::from_millis(1_000 + 400 * nth),
        action: command(Target::Leader, nth),
    };
    let actions = (1..=16).filter(|_| part > LabPart::A).map(command).collect();
    Drawn { schedule: Schedule::new(1, 3, actions), snapshot_every: if part == LabPart::D { 6 } else { 0 } }
}

pub fn fitting_cases(part: LabPart) -> Vec<Case> {
    let applies = |case: &Case| {
        let restarts = case.recipe().faults.iter().any(|kind| kind.restarts());
        // The lab has no reads and no no-ops, and only its random schedules repeat messages.
        !matches!(case, Case::ReplacedLeader | Case::RepeatedVote | Case::LaggingVoter)
            && part >= if restarts { LabPart::C } else { LabPart::B }
    };
    let of_snapshots = Case::OF_SNAPSHOTS.into_iter().filter(|_| part == LabPart::D);
    Case::WITHOUT_SNAPSHOTS.into_iter().filter(applies).chain(of_snapshots).collect()
}

/// The `nth` schedule of a search: two of each case, which are short and shrink quickly, and then one targeted in three.
pub fn nth(nth: usize, part: LabPart) -> Drawn {
    if splits_votes(nth) {
        return Drawn { schedule: Schedule::new(nth as u64, 3, split_vote(3)), snapshot_every: 0 };
    }
    let cases = fitting_cases(part);
    let first = 2 * cases.len();
    let later = nth.saturating_sub(first);
    if cases.is_empty() || nth >= first && later % 3 < 2 {
        return rare_case(later, part).unwrap_or_else(|| random(later as u64, part, is_brief(nth)));
    }
    let targeted = nth.min(first) + later / 3;
    let (round, case) = (targeted / cases.len(), cases[targeted % cases.len()]);
    let snapshot_every = match part {
        _ if Case::OF_SNAPSHOTS.contains(&case) => 3,
        LabPart::D => [0, 0, 2][round % 3],
        _ => 0,
    };
    // These need a majority while two are cut off.
    let needs_five = matches!(case, Case::LateVoteRequest | Case::LateResponses);
    let replicas = if needs_five { 5 } else { [3, 3, 5, 5][round % if is_brief(nth) { 2 } else { 4 }] };
    Drawn { schedule: Schedule::targeted(round as u64, replicas, case), snapshot_every }
}

/// These cases need five peers, and few Rafts get them wrong. Each takes the place of one random schedule in 24.
fn rare_case(later: usize, part: LabPart) -> Option<Drawn> {
    let (case, snapshot_every) = match later % 36 {
        12 if part == LabPart::D => (Case::SnapshotAheadOfLeader, 2),
        15 if part >= LabPart::C => (Case::CrashAfterCommit, 0),
        _ => return None,
    };
    Some(Drawn { schedule: Schedule::targeted(later as u64 / 36, 5, case), snapshot_every })
}

pub fn random(seed: u64, part: LabPart, is_brief: bool) -> Drawn {
    let mut random = Random::new(seed);
    let replicas = random.pick(if is_brief { &[3, 3, 3, 3, 3, 5] } else { &[3, 3, 5] });
    let snapshot_every = if part == LabPart::D { random.pick(&[0, 2, 3, 5]) } else { 0 };
    let mut draw = Draw { random, all: NodeSet::first(replicas), part, commands: 0, actions: Vec::new() };
    draw.network();
    draw.faults(if is_brief { [300, 600, 1_200] } else { [600, 1_200, 2_400] });
    draw.commands();
    draw.actions.retain(|timed| timed.at < Micros::from_millis(FAULTS_END_MS));
    draw.actions.sort_by_cached_key(|timed| timed.at);
    Drawn { schedule: Schedule::new(seed, replicas, draw.actions), snapshot_every }
}

const FIRST_MS: u64 = 600;
pub const FAULTS_END_MS: u64 = 8_000;
pub const BRIEF_FAULTS_END_MS: u64 = 3_200;

/// Times are in ms.
struct Draw {
    random: Random,
    all: NodeSet,
    part: LabPart,
    commands: u64,
    actions: Vec<TimedAction>,
}

impl Draw {
    fn add(&mut self, ms: u64, action: impl Into<Action>) {
        self.actions.push(TimedAction { at: Micros::from_millis(ms), action: action.into() });
    }

    fn someone(&mut self) -> NodeId {
        self.random.pick(&Vec::from_iter(self.all.iter()))
    }

    fn command(&mut self, ms: u64, to: Target) {
        if self.part > LabPart::A {
            self.commands += 1;
            self.add(ms, command(to, self.commands));
        }
    }

    fn network(&mut self) {
        let (loss, max) = (self.random.pick(&[0.0, 0.1, 0.25]), self.random.pick(&[0, 27, 27, 100, 250]));
        if loss > 0.0 {
            self.add(0, sim::Action::Tune(SettingsChange { loss: Some(loss), ..SettingsChange::default() }));
        }
        if max > 0 {
            let latency = Some((Micros::from_millis(1), Micros::from_millis(max)));
            self.add(0, sim::Action::Tune(SettingsChange { latency, ..SettingsChange::default() }));
        }
        if self.random.below(4) == 0 {
            self.add(
                0,
                sim::Action::Tune(SettingsChange { duplication: Some(0.2), ..SettingsChange::default() }),
            );
        }
    }

    fn faults(&mut self, gaps: [u64; 3]) {
        let gap = self.random.pick(&gaps);
        let kinds = if self.part >= LabPart::C { self.random.pick(&[6, 8, 11]) } else { 6 };
        let mut ms = FIRST_MS + self.random.below(gap);
        while ms < FAULTS_END_MS {
            let one = self.someone();
            match self.random.below(kinds) {
                0 | 1 => {
                    self.add(ms, sim::Action::HealAll);
                    self.add(ms, sim::Action::Isolate(one));
                }
                2 => {
                    let other = self.someone();
                    let (side, rest) = self.all.iter().partition(|&id| id == one || id == other);
                    self.add(ms, sim::Action::Partition(vec![side, rest]));
                }
                3 => self.add(ms, sim::Action::HealAll),
                4 => {
                    // A command puts messages in flight.
                    self.command(ms, Target::Leader);
                    let (hold, release) =
                        (ms + self.random.pick(&[12, 20]), ms + 100 + self.random.below(1_500));
                    self.add(hold, Action::Hold(self.all.links().collect()));
                    self.add(release, Action::Release);
                }
                5 => {
                    // Its leader never learns that it has these entries, and may send it a snapshot of some of them.
                    let links = self.all.links().filter(|&(from, _)| from == one).collect();
                    self.add(ms, sim::Action::Cut(links));
                    (0..3).for_each(|_| self.command(ms, Target::Leader));
                    self.add(ms + 400, sim::Action::HealAll);
                }
                _ => {
                    let back = ms + self.random.pick(&[10, 10, 200, 1_200]);
                    self.add(ms, sim::Action::Crash(one));
                    self.add(back, sim::Action::Restart(one));
                }
            }
            ms += 1 + self.random.below(gap);
        }
    }

    fn commands(&mut self) {
        let gap = self.random.pick(&[300, 600, 1_200]);
        let mut ms = FIRST_MS;
        while ms < FAULTS_END_MS {
            // A leader that was replaced still takes commands.
            let someone = Target::Replica(self.someone());
            let to = self.random.pick(&[Target::Leader, Target::Leader, someone]);
            for nth in 0..self.random.pick(&[1, 1, 1, 3]) {
                self.command(ms + 2 * nth, to);
            }
            ms += 1 + self.random.below(gap);
        }
    }
}

/// The commands after the faults have numbers from here on.
pub const FIRST_LATE_COMMAND: u64 = 1_000;

pub const fn is_late(command: usize) -> bool {
    command as u64 >= FIRST_LATE_COMMAND
}
