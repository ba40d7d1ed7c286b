//! Schedules of faults, commands, reads and orders, each with the choices of its application.

use crate::engine::action::{Action, TimedAction, put};
use crate::engine::random::Random;
use crate::kv::Op;
use crate::raft::{Change, Micros, NodeId, NodeSet};
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::schedule::{SPLIT_VOTE_END, START_MS, Schedule, is_brief, split_vote, splits_votes};
use crate::sim::{self, ClientId, SettingsChange, Target};

use super::setup::{RawNode, RawNodeOption, RawNodePart};

pub fn faults_of(settings: &RawNode) -> Vec<FaultKind> {
    let all = [FaultKind::Crashes, FaultKind::Restarts, FaultKind::Cuts, FaultKind::Loss, FaultKind::Delay];
    all.into_iter().chain(settings.reorders().then_some(FaultKind::Repetition)).collect()
}

/// No faults, and a few commands.
pub fn baseline(settings: &mut RawNode) -> Schedule {
    *settings = RawNode { library: settings.library, faults_end: Some(1_500_000), ..RawNode::default() };
    let command = |nth: u64| TimedAction {
        at: Micros::from_millis(800 + 200 * nth),
        action: put(0, Target::Leader, "x", &format!("v{nth}")).into(),
    };
    Schedule::new(1, 3, (1..=3).map(command).collect())
}

const OF_SNAPSHOTS: [Case; 4] =
    [Case::SnapshotAmidPuts, Case::SnapshotOverConflict, Case::VoteAfterSnapshot, Case::LateSnapshot];

fn fitting_cases(settings: &RawNode) -> Vec<Case> {
    let applies = |case: &Case| match case {
        Case::ReplacedLeader | Case::RetriedRead => settings.is_etcd(),
        // etcd sends no snapshot to a follower from which it does not hear.
        Case::SnapshotAmidPuts => !settings.is_etcd(),
        Case::LostTransfer => settings.has(RawNodePart::Members),
        // A held message is dropped once a later one has arrived.
        Case::LateAppend | Case::LateSnapshot | Case::RepeatedVote => settings.reorders(),
        _ => true,
    };
    let of_snapshots = OF_SNAPSHOTS.into_iter().filter(|_| settings.has(RawNodePart::Snapshots));
    let all = Case::WITHOUT_SNAPSHOTS
        .into_iter()
        .chain(of_snapshots)
        .chain([Case::LostTransfer, Case::RetriedRead]);
    all.filter(applies).collect()
}

/// The `nth` schedule of a search: one of each case, which are short and shrink quickly, and then one targeted in four.
pub fn nth(nth: usize, settings: &mut RawNode) -> Schedule {
    let (cases, mut random) = (fitting_cases(settings), Random::new(nth as u64));
    let later = nth.saturating_sub(cases.len());
    let is_random = nth >= cases.len() && later % 4 < 3;
    settings.options = if settings.is_etcd() {
        RawNodeOption::ALL.into_iter().filter(|_| random.below(2) == 0).collect()
    } else {
        // The course's PeerStorage never has a snapshot at the first call.
        let batches = (random.below(2) == 0).then_some(RawNodeOption::Batches);
        batches.into_iter().chain([RawNodeOption::SlowSnapshots]).collect()
    };
    let compacts = settings.has(RawNodePart::Snapshots);
    settings.compact_every = if compacts { random.pick(&[0, 2, 4, 10]) } else { 0 };
    if splits_votes(nth) {
        settings.options.remove(&RawNodeOption::PreVote);
        settings.faults_end = Some(SPLIT_VOTE_END.0);
        return Schedule::new(nth as u64, 3, split_vote(3));
    }
    if is_random {
        return Draw::schedule(nth, random, settings);
    }
    let targeted = nth.min(cases.len()) + later / 4;
    let (round, case) = (targeted / cases.len(), cases[targeted % cases.len()]);
    // The follower's crash and the leader's take turns.
    let case = if case == Case::CrashAfterAppend && round % 2 == 1 { Case::CrashAfterCommit } else { case };
    // The cases need a leader that goes on alone, and a candidate whose term rises.
    settings.options.retain(|option| !matches!(option, RawNodeOption::PreVote | RawNodeOption::CheckQuorum));
    settings.compact_every = if OF_SNAPSHOTS.contains(&case) { 2 } else { 0 };
    let needs_five = matches!(
        case,
        Case::LateVoteRequest
            | Case::LateResponses
            | Case::LaggingVoter
            | Case::VoteAfterSnapshot
            | Case::CrashAfterCommit
    );
    Schedule::targeted(round as u64, if needs_five { 5 } else { [3, 3, 5, 5][round % 4] }, case)
}

/// Times are in ms.
struct Draw {
    random: Random,
    all: NodeSet,
    end: u64,
    actions: Vec<TimedAction>,
}

impl Draw {
    fn schedule(nth: usize, mut random: Random, settings: &mut RawNode) -> Schedule {
        let (founders, end) = (
            random.pick(&[3, 3, 3, 4, 5]),
            random.pick(if is_brief(nth) { &[1_500, 2_500] } else { &[2_500, 5_000] }),
        );
        let changes = settings.has(RawNodePart::Members) && random.below(2) == 0;
        settings.spares = if changes { random.pick(&[0, 1, 2, 2]) } else { 0 };
        settings.faults_end = Some(1_000 * end);
        let replicas = founders + settings.spares;
        let mut draw = Self { random, all: NodeSet::first(replicas), end, actions: Vec::new() };
        draw.network(settings.reorders());
        draw.faults();
        draw.commands();
        if settings.is_etcd() {
            draw.reads();
        }
        if settings.has(RawNodePart::Members) {
            for ms in draw.times(&[0, 0, 600, 150]) {
                let to = draw.someone();
                draw.add(ms, sim::Action::Transfer(to));
            }
        }
        if changes {
            draw.changes(NodeSet::first(founders), settings.is_etcd());
        }
        draw.actions.retain(|timed| timed.at < Micros::from_millis(end));
        draw.actions.sort_by_cached_key(|timed| timed.at);
        Schedule::new(nth as u64, replicas, draw.actions)
    }

    fn add(&mut self, ms: u64, action: impl Into<Action>) {
        self.actions.push(TimedAction { at: Micros::from_millis(ms), action: action.into() });
    }

    fn someone(&mut self) -> NodeId {
        self.random.pick(&Vec::from_iter(self.all.iter()))
    }

    /// Moments with one of these mean gaps between them; none for a gap of 0.
    fn times(&mut self, gaps: &[u64]) -> Vec<u64> {
        let gap = self.random.pick(gaps);
        let next =
            |ms: &u64| Some(ms + 1 + self.random.below(2 * gap)).filter(|&ms| gap > 0 && ms < self.end);
        std::iter::successors(Some(START_MS), next).skip(1).collect()
    }

    fn network(&mut self, reorders: bool) {
        let loss = Some(self.random.pick(&[0.0, 0.0, 0.03, 0.1, 0.3])).filter(|&loss| loss > 0.0);
        // With one latency for all, no message overtakes another.
        let max = Micros::from_millis(self.random.pick(&[0, 2, 20, 50, if reorders { 150 } else { 0 }]));
        let latency = (max > Micros::ZERO).then_some((if reorders { Micros(1_000) } else { max }, max));
        let duplication = Some(self.random.pick(&[0.0, 0.0, 0.1])).filter(|&share| reorders && share > 0.0);
        let plain = SettingsChange::default;
        for change in [
            SettingsChange { loss, ..plain() },
            SettingsChange { latency, ..plain() },
            SettingsChange { duplication, ..plain() },
        ] {
            if change != plain() {
                self.add(0, sim::Action::Tune(change));
            }
        }
    }

    fn faults(&mut self) {
        for ms in self.times(&[600, 300, 120]) {
            let (one, other) = (self.someone(), self.someone());
            let links_of =
                |end: fn(sim::Link) -> NodeId| self.all.links().filter(|&link| end(link) == one).collect();
            let (from, to): (Vec<_>, Vec<_>) = (links_of(|link| link.0), links_of(|link| link.1));
            match self.random.below(8) {
                0 | 1 => {
                    self.add(ms, sim::Action::HealAll);
                    self.add(ms, sim::Action::Isolate(one));
                }
                2 => {
                    let (side, rest) = self.all.iter().partition(|&id| id == one || id == other);
                    self.add(ms, sim::Action::Partition(vec![side, rest]));
                }
                3 | 4 => self.add(ms, sim::Action::HealAll),
                5 => {
                    let links = self.random.pick(&[from, to]);
                    self.add(ms, sim::Action::Cut(links));
                }
                _ => {
                    // A slow link: what is on its way waits, and nothing overtakes it.
                    let (links, back) = (self.random.pick(&[from, to]), ms + 50 + self.random.below(700));
                    self.add(ms, Action::Hold(links.clone()));
                    self.add(ms, sim::Action::Cut(links));
                    self.add(back, Action::Release);
                    self.add(back, sim::Action::HealAll);
                }
            }
        }
        for ms in self.times(&[0, 1_000, 300]) {
            let (one, back) = (self.someone(), ms + self.random.pick(&[2, 10, 100, 600]));
            self.add(ms, sim::Action::Crash(one));
            self.add(back, sim::Action::Restart(one));
        }
    }

    fn commands(&mut self) {
        for (ms, number) in self.times(&[300, 80, 30]).into_iter().zip(1..) {
            // A leader that was replaced still takes commands.
            let someone = Target::Replica(self.someone());
            let to = self.random.pick(&[Target::Leader, Target::Leader, someone]);
            self.add(ms, put(0, to, "x", &format!("v{number}")));
        }
    }

    /// One read in three is the retry of an earlier one.
    fn reads(&mut self) {
        let mut asked = Vec::new();
        for ms in self.times(&[0, 100, 25]) {
            let is_retry = !asked.is_empty() && self.random.below(3) == 0;
            if !is_retry {
                asked.push((self.someone(), format!("r{}", asked.len() + 1)));
            }
            let back = if is_retry { self.random.below(asked.len().min(32) as u64) as usize } else { 0 };
            let (to, context) = &asked[asked.len() - 1 - back];
            let (to, op) = (Target::Replica(*to), Op::Get { key: context.as_str().into() });
            self.add(ms, sim::Action::Request { client: ClientId(0), to, op, way: None });
        }
    }

    /// A change that is lost or changes nothing is refused, so each comes several times.
    fn changes(&mut self, founders: NodeSet, is_etcd: bool) {
        let spares = Vec::from_iter(self.all.without(founders).iter());
        let leaving = Vec::from_iter((0..self.random.pick(&[1, 1, 2, 3])).map(|_| self.someone()));
        for ms in self.times(&[400, 120]) {
            let old = self.random.pick(&leaving);
            let new = (!spares.is_empty()).then(|| self.random.pick(&spares));
            let change = match (new, self.random.below(if is_etcd { 6 } else { 3 })) {
                (None, _) | (_, 0) => Change::Remove(old),
                (Some(new), 3) => Change::AddLearner(new),
                (Some(new), 4 | 5) if new != old => Change::Replace { old, new },
                (Some(new), _) => Change::AddVoter(new),
            };
            self.add(ms, sim::Action::Change(change));
        }
    }
}
