//! Schedules of faults and operations for a service. The faults between servers are those of the lab's Raft.

use crate::engine::action::{Action, TimedAction};
use crate::engine::client_action::{ClientAction, Verb};
use crate::engine::random::Random;
use crate::protocols::mit::{self, BRIEF_FAULTS_END_MS, FAULTS_END_MS, LabPart};
use crate::raft::{Micros, NodeSet};
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::schedule::{SPLIT_VOTE_END, Schedule, is_brief, split_vote, splits_votes};
use crate::sim::{self, ClientId};

use super::recovery::{MAX_RAFT_STATE, call};

/// What the baseline run has shown to be implemented.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Abilities {
    pub has_versions: bool,
    pub saves: bool,
    pub takes_snapshots: bool,
}

pub struct Drawn {
    pub schedule: Schedule,
    pub max_raft_state: Option<u32>,
    pub faults_end_ms: u64,
}

impl Abilities {
    pub fn faults(self) -> Vec<FaultKind> {
        let of_network = [FaultKind::Cuts, FaultKind::Loss, FaultKind::Repetition, FaultKind::Delay];
        [FaultKind::Crashes, FaultKind::Restarts]
            .into_iter()
            .filter(|_| self.saves)
            .chain(of_network)
            .collect()
    }

    pub fn cases(self) -> Vec<Case> {
        let all = [
            Case::LostReply,
            Case::IndexTaken,
            Case::GetAtOldLeader,
            Case::StepDown,
            Case::RetryAfterSnapshot,
            Case::LateRequest,
        ];
        let applies = |case: &Case| match case {
            Case::RetryAfterSnapshot => self.takes_snapshots && self.saves,
            Case::LostReply => self.saves,
            _ => true,
        };
        all.into_iter().filter(applies).collect()
    }

    pub fn targeted(self, case: Case, seed: u64) -> Drawn {
        let needs_snapshots = matches!(case, Case::RetryAfterSnapshot | Case::LongLog) || seed % 3 == 2;
        let max_raft_state = (self.takes_snapshots && needs_snapshots).then_some(MAX_RAFT_STATE);
        Drawn { schedule: Schedule::targeted(seed, 3, case), max_raft_state, faults_end_ms: FAULTS_END_MS }
    }

    /// The `nth` schedule of a search: three of each case, which are short and shrink quickly, and then one targeted in three.
    pub fn nth(self, nth: usize) -> Drawn {
        if splits_votes(nth) {
            let schedule = Schedule::new(nth as u64, 3, split_vote(3));
            return Drawn { schedule, max_raft_state: None, faults_end_ms: SPLIT_VOTE_END.0 / 1_000 };
        }
        let cases = self.cases();
        let first = 3 * cases.len();
        let later = nth.saturating_sub(first);
        if nth == first && self.takes_snapshots {
            return self.targeted(Case::LongLog, 0);
        } else if nth >= first && later % 3 < 2 {
            return self.random(later as u64, is_brief(nth));
        }
        let targeted = nth.min(first) + later / 3;
        self.targeted(cases[targeted % cases.len()], (targeted / cases.len()) as u64)
    }

    fn random(self, seed: u64, is_brief: bool) -> Drawn {
        let mut schedule =
            mit::random(seed, if self.saves { LabPart::C } else { LabPart::B }, is_brief).schedule;
        let end = if is_brief { BRIEF_FAULTS_END_MS } else { FAULTS_END_MS - 2_000 };
        let mut draw = Draw::new(!seed, schedule.replicas, end, self.has_versions);
        let max_raft_state = draw
            .random
            .pick(&[None, Some(MAX_RAFT_STATE), Some(500), Some(500)])
            .filter(|_| self.takes_snapshots);
        draw.script.extend(schedule.script.into_iter().filter(|timed| !timed.action.is_request()));
        draw.operations(3);
        draw.faults_of_clerks();
        if self.saves && draw.random.below(3) == 0 {
            let ms = FIRST_MS + draw.random.below(end - FIRST_MS);
            draw.restart_all(ms);
        }
        schedule.script = draw.finish();
        Drawn { schedule, max_raft_state, faults_end_ms: end }
    }
}

/// No faults, and enough operations for a few snapshots. Every design has Put and Get.
pub fn baseline() -> Drawn {
    let at = |ms, action| TimedAction { at: Micros::from_millis(ms), action };
    let script = vec![
        at(1_000, call(ClientId(0), Verb::Put, "x", 1, 3)),
        at(1_000, call(ClientId(0), Verb::Get, "x", 0, 1)),
        at(2_000, call(ClientId(0), Verb::Put, "x", 10, 20)),
        at(2_000, call(ClientId(1), Verb::Put, "y", 30, 20)),
        at(2_000, call(ClientId(2), Verb::Put, "z", 50, 20)),
    ];
    Drawn {
        schedule: Schedule::new(1, 3, script),
        max_raft_state: Some(MAX_RAFT_STATE),
        faults_end_ms: 6_000,
    }
}

pub const FIRST_MS: u64 = 600;

/// Times are in ms.
pub struct Draw {
    pub random: Random,
    pub all: NodeSet,
    pub end: u64,
    has_versions: bool,
    script: Vec<TimedAction>,
}

impl Draw {
    pub fn new(seed: u64, servers: u8, end: u64, has_versions: bool) -> Self {
        Self {
            random: Random::new(seed),
            all: NodeSet::first(servers),
            end,
            has_versions,
            script: Vec::new(),
        }
    }

    pub fn add(&mut self, ms: u64, action: impl Into<Action>) {
        self.script.push(TimedAction { at: Micros::from_millis(ms), action: action.into() });
    }

    pub fn finish(mut self) -> Vec<TimedAction> {
        self.script.retain(|timed| timed.at < Micros::from_millis(self.end));
        self.script.sort_by_cached_key(|timed| timed.at);
        self.script
    }

    /// Without versions, x is only appended to, so that no Put hides what has gone wrong.
    pub fn operations(&mut self, clerks: u8) {
        let (gap, mut ms, mut first) = (self.random.pick(&[150, 300, 500]), FIRST_MS, 1);
        while ms < self.end {
            let (verb, key) = self.random.pick(&[
                (Verb::Get, "x"),
                (Verb::Get, "y"),
                (Verb::Append, "x"),
                (Verb::Append, "x"),
                (Verb::Append, "y"),
                (Verb::Put, "y"),
            ]);
            let verb = if self.has_versions && verb == Verb::Append { Verb::Put } else { verb };
            let (clerk, count) =
                (ClientId(self.random.below(clerks.into()) as u8), self.random.pick(&[1, 1, 2, 4]));
            self.add(ms, call(clerk, verb, key, if verb == Verb::Get { 0 } else { first }, count));
            first += if verb == Verb::Get { 0 } else { count };
            // Operations that begin together meet in the servers.
            ms += if self.random.below(3) == 0 { 0 } else { self.random.below(gap) };
        }
    }

    /// Each begins while a request or its reply is on its way.
    fn faults_of_clerks(&mut self) {
        let has_late_requests = self.random.below(4) == 0;
        let calls = self.script.iter().filter_map(|timed| match timed.action {
            Action::Client(ClientAction::Call { client, .. }) => Some((timed.at.0 / 1_000, client)),
            _ => None,
        });
        for (ms, client) in Vec::from_iter(calls) {
            let back = ms + self.random.pick(&[100, 400, 1_200]);
            match self.random.below(12) {
                0 if has_late_requests => {
                    self.add(ms + 1, Action::Client(ClientAction::HoldRequest(client)));
                    self.add(back, Action::Release);
                }
                1 => {
                    let replicas = self.all.iter().filter(|_| self.random.below(3) == 0).collect();
                    self.add(ms + 12, Action::Client(ClientAction::Reach { client, replicas }));
                    self.add(
                        back,
                        Action::Client(ClientAction::Reach { client, replicas: self.all.iter().collect() }),
                    );
                }
                _ => {}
            }
        }
    }

    pub fn restart_all(&mut self, ms: u64) {
        for id in self.all.iter() {
            self.add(ms, sim::Action::Crash(id));
            self.add(ms, sim::Action::Restart(id));
        }
    }
}
