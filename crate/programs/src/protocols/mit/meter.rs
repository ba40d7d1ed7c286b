//! Takes a run through the steps of a limit, and says whether it has kept that limit.

use crate::engine::action::Action;
use crate::engine::message::Message;
use crate::engine::random::Random;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::finding::{Finding, Kind};
use crate::run::observer::Observer;
use crate::run::routed::{Notice, Routed};
use crate::schedules::like::Measured;
use crate::sim::{self, Target};

use super::inspector::{Incarnation, Inspector};
use super::limits::{LabLimit, LimitStep, Recipe};
use super::network::Wire;
use super::report::{Report, number_of};
use super::schedules::command;
use super::slowness::{Evidence, Slowness};

const POLL_INTERVAL: Micros = Micros(10_000);
const RETRY_INTERVAL: Micros = Micros(2_000_000);

/// In the lab, a call to a disconnected peer fails after up to this many ms.
const LONG_DELAY_MS: u64 = 7_000;

/// The lower numbers are left to a person who starts commands on the stage.
const LAST_FREE_COMMAND: u32 = 100;

pub struct Meter {
    recipe: Recipe,
    /// Counts the preparation too.
    step: usize,
    step_began: Micros,
    /// The peers by rank.
    peers: Vec<NodeId>,
    connected: std::ops::Range<usize>,
    commands: u32,
    /// The first command of this step, and when its last one was given.
    attempts: Option<(u32, Micros)>,
    evidence: Evidence,
    seed: u64,
    /// Draws the long delays, if the limit has them.
    delays: Option<Random>,
    /// Asks the adapter for a network that reorders, with this seed.
    pub reorders: Option<u64>,
    /// None until the run has reached its verdict.
    pub measured: Option<Measured>,
}

enum Progress {
    Waiting,
    Done,
    Over(Slowness),
}

impl Meter {
    pub fn new(limit: LabLimit, all: NodeSet, seed: u64) -> Self {
        Self {
            recipe: limit.recipe(),
            step: 0,
            step_began: Micros::ZERO,
            peers: all.iter().collect(),
            connected: 0..all.len(),
            commands: LAST_FREE_COMMAND,
            attempts: None,
            evidence: Evidence::default(),
            seed,
            delays: limit.has_long_delays().then(|| Random::new(!seed)),
            reorders: None,
            measured: None,
        }
    }

    const fn is_judging(&self) -> bool {
        self.step >= self.recipe.preparation.len()
    }

    pub fn take(&mut self, from: NodeId, report: &Report, sender: &Incarnation) {
        if self.is_judging() || matches!(report, Report::Saved { .. } | Report::Size { .. }) {
            self.evidence.take(from, report, sender);
        }
    }

    pub fn route(&mut self, from: NodeId, message: &Message, routed: &mut Routed) {
        let (Some(random), Some(wire)) = (&mut self.delays, Wire::of(message)) else { return };
        let connected = &self.peers[self.connected.clone()];
        if wire.is_call && !(connected.contains(&from) && connected.contains(&wire.to)) {
            routed.notices.push(wire.expires(from, random.below(LONG_DELAY_MS)));
        }
    }

    /// The result has no deadline once the run is over.
    pub fn tick(&mut self, now: Micros, inspector: &Inspector, observer: &mut Observer) -> Routed {
        let mut routed = Routed { deadline: Some(now.after(POLL_INTERVAL)), ..Routed::default() };
        let Some(step) = self.recipe.preparation.iter().chain(self.recipe.judged).nth(self.step) else {
            return self.end(None);
        };
        let slowness = match self.work_on(step, now, inspector, observer, &mut routed) {
            Progress::Done => {
                (self.step, self.step_began, self.attempts) = (self.step + 1, now, None);
                self.evidence.appends_in_step = 0;
                return routed;
            }
            Progress::Waiting if now < self.step_began.after(Micros::from_millis(step.patience())) => {
                return routed;
            }
            Progress::Waiting => {
                let has_leader = self.leader(inspector).is_some();
                let is_cut = self.delays.is_some() && self.connected.len() < self.peers.len();
                let waits = self.evidence.of_waiting(has_leader).filter(|_| is_cut);
                waits.unwrap_or_else(|| self.evidence.of_delay(has_leader))
            }
            Progress::Over(slowness) => slowness,
        };
        // A deadlock is a bug of its own, and no slowness.
        if !self.is_judging() || inspector.processes.iter().any(|process| process.blocked.is_some()) {
            return Routed::default();
        }
        let cause = slowness.sentence(&observer.names);
        let kind = Kind::TooSlow { limit: self.recipe.limit, cause: cause.clone() };
        observer.found(Finding { place: slowness.line(), ..Finding::of_cluster(now, kind) });
        self.end(Some(cause))
    }

    fn end(&mut self, cause: Option<String>) -> Routed {
        let (test, limit) = (format!("Test{}", self.recipe.tests[0]), self.recipe.limit.into());
        self.measured = Some(Measured { test, limit, cause });
        Routed::default()
    }

    fn leader(&self, inspector: &Inspector) -> Option<NodeId> {
        let connected = &self.peers[self.connected.clone()];
        inspector.leaders().filter(|(_, id)| connected.contains(id)).max().map(|(_, id)| id)
    }

    fn work_on(
        &mut self,
        step: &LimitStep,
        now: Micros,
        inspector: &Inspector,
        observer: &Observer,
        routed: &mut Routed,
    ) -> Progress {
        let leader = self.leader(inspector);
        match (step, leader) {
            (LimitStep::Elect | LimitStep::Burst(_), None) => return Progress::Waiting,
            (LimitStep::Elect, Some(leader)) => {
                let rank = self.peers.iter().position(|&id| id == leader).unwrap_or_default();
                self.peers.swap(self.connected.start, rank);
            }
            (LimitStep::Connect(ranks), _) => {
                self.connected = ranks.clone();
                let others = self.peers.iter().enumerate().filter(|(rank, _)| !ranks.contains(rank));
                let isolations = others.map(|(_, &id)| sim::Action::Isolate(id));
                routed.actions.extend([sim::Action::HealAll].into_iter().chain(isolations).map(Action::from));
            }
            (&LimitStep::Burst(count), Some(to)) => {
                routed.actions.push(Action::Puts { to, key: "x".into(), first: self.commands + 1, count });
                self.commands += count;
            }
            (LimitStep::Agree | LimitStep::AgreeAtOnce, _) if !self.has_agreed(observer) => {
                let is_due = self.attempts.is_none_or(|(_, at)| now >= at.after(RETRY_INTERVAL));
                if let Some(to) = leader.filter(|_| is_due) {
                    self.commands += 1;
                    self.attempts = Some((self.attempts.map_or(self.commands, |(first, _)| first), now));
                    routed.actions.push(command(Target::Replica(to), self.commands.into()));
                }
                return Progress::Waiting;
            }
            (&LimitStep::Wait(ms), _)
                if now.after(POLL_INTERVAL) < self.step_began.after(Micros::from_millis(ms)) =>
            {
                return Progress::Waiting;
            }
            (&LimitStep::Until(ms), _) if now.after(POLL_INTERVAL) < Micros::from_millis(ms) => {
                return Progress::Waiting;
            }
            (LimitStep::Reorder, _) => self.reorders = Some(self.seed),
            (&LimitStep::AtMostCalls(max), _) => {
                return self.evidence.of_calls(max).map_or(Progress::Done, Progress::Over);
            }
            (LimitStep::AskSize, _) if !self.evidence.has_size() => {
                let ask = |&id| Notice::new(id, r#"{"wire":"size"}"#.into());
                routed.notices.extend(
                    self.peers.iter().map(ask).filter(|_| now == self.step_began.after(POLL_INTERVAL)),
                );
                return Progress::Waiting;
            }
            (&LimitStep::SmallerThan(bytes), _) => {
                return self.evidence.of_size(bytes).map_or(Progress::Done, Progress::Over);
            }
            _ => {}
        }
        Progress::Done
    }

    fn has_agreed(&self, observer: &Observer) -> bool {
        let (services, Some((first, _))) = (&observer.monitor.services, self.attempts) else { return false };
        let numbered =
            services.applied.iter().rev().filter_map(|(&index, one)| Some((index, number_of(&one.command)?)));
        let oldest = numbered.take_while(|&(_, number)| number >= first as usize).last();
        let connected = &self.peers[self.connected.clone()];
        oldest.is_some_and(|(index, _)| {
            connected.iter().all(|id| services.of_replicas[id.index()].last >= index)
        })
    }
}
