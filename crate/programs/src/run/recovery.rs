//! How a run ends. When the faults of a schedule are over, the run repairs the cluster and probes it in rounds, until it
//! has recovered or its time is up. Free play has no end, only a request now and then.

use crate::engine::action::Action;
use crate::raft::{Micros, NodeSet};
use crate::rules::finding::{Finding, Kind};
use crate::rules::stalls::uncommitted;
use crate::sim::{self, SettingsChange};

use super::observer::Observer;
use super::routed::{Notice, Routed};

const ROUND_OF_FREE_PLAY: Micros = Micros(1_000_000);

/// The diagnosis looks at this much of a stall.
pub const STALL_WINDOW: Micros = Micros(10_000_000);

/// The timings of one protocol.
#[derive(Clone, Copy)]
pub struct RecoveryPlan {
    /// The time between two rounds.
    pub round: Micros,
    /// A cluster that has not recovered this long after the faults is stalled.
    pub patience: Micros,
    /// How long a datagram travels in the repaired network. None if the schedule itself has ended its faults.
    pub repaired_hop: Option<Micros>,
    /// The notice that asks a process where its goroutines wait. It is sent one round before they are needed.
    pub stack_request: Option<&'static str>,
}

#[derive(Clone, Copy)]
pub struct Round {
    /// Round 0 repairs the cluster.
    pub number: u64,
    pub now: Micros,
    pub faults_end: Micros,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    Behind,
    /// The cluster works again, but the protocol wants to watch it a little longer. That is never a stall.
    Settling,
    /// The run is over.
    Finished,
}

/// What a protocol supplies to the recovery.
pub trait Probe {
    /// Takes the place of a round in a run that measures a limit. Its deadline is the time of the next round.
    fn measure(&mut self, _now: Micros, _: &mut Observer) -> Option<Routed> {
        None
    }

    /// The requests that keep the stage alive in free play.
    fn free_play(&self, _round: u64) -> Vec<Action> {
        Vec::new()
    }

    /// Ends the faults that are settings of the protocol, and no actions.
    fn end_own_faults(&mut self) {}

    /// Judges the cluster at the start of each round.
    fn progress(&mut self, round: Round, observer: &mut Observer) -> Progress;

    /// The requests of a round, which show whether the cluster works.
    fn requests(&mut self, round: Round) -> Vec<Action>;

    /// Whether the next round has to know where the goroutines wait, even if it reports no stall.
    fn wants_stacks(&self) -> bool {
        false
    }

    /// The cluster is still behind, and its time is up.
    fn report_stall(&mut self, round: Round, observer: &mut Observer);
}

pub struct Recovery {
    pub plan: RecoveryPlan,
    /// None in free play.
    pub faults_end: Option<Micros>,
    pub next_round: Micros,
    rounds: u64,
}

impl Recovery {
    pub fn new(plan: RecoveryPlan, faults_end: Option<Micros>) -> Self {
        // Actions at that very time still count as faults, so the recovery begins 1 µs later.
        let next_round = faults_end.map_or(ROUND_OF_FREE_PLAY, |end| end.after(Micros(1)));
        Self { plan, faults_end, next_round, rounds: 0 }
    }

    pub fn has_begun(&self, now: Micros) -> bool {
        self.faults_end.is_some_and(|end| now > end)
    }

    /// A recovery that is disturbed says nothing about progress, so the run goes on as free play.
    pub fn disturbed(&mut self, now: Micros) {
        if self.has_begun(now) {
            self.faults_end = None;
        }
    }

    /// Plays the round that is due.
    pub fn round(&mut self, now: Micros, probe: &mut dyn Probe, observer: &mut Observer) -> Routed {
        if let Some(routed) = probe.measure(now, observer) {
            self.next_round = routed.deadline.unwrap_or(now);
            return routed;
        }
        let number = self.rounds;
        self.rounds += 1;
        let Some(faults_end) = self.faults_end else {
            observer.activity.span = Micros::ZERO;
            self.next_round = now.after(ROUND_OF_FREE_PLAY);
            return Routed { actions: probe.free_play(number), ..Routed::idle() };
        };
        observer.activity.span = STALL_WINDOW;
        self.next_round = now.after(self.plan.round);

        if number == 0
            && let Some(diagnosis) = uncommitted::check(&observer.monitor, now)
        {
            observer
                .found(Finding::of_cluster(now, Kind::NotCommitted { why: None }).diagnosed(Some(diagnosis)));
            return Routed::over();
        }

        let round = Round { number, now, faults_end };
        let time_limit = faults_end.after(self.plan.patience);
        let progress = probe.progress(round, observer);
        if progress == Progress::Finished {
            return Routed::over();
        }
        let is_behind = progress == Progress::Behind;
        if is_behind && number > 0 && now >= time_limit {
            probe.report_stall(round, observer);
            return Routed::over();
        }

        let mut routed = Routed::idle();
        if number == 0 {
            routed.actions = self.repairs(observer.down);
        }
        routed.actions.extend(probe.requests(round));
        let may_stall_next = is_behind && self.next_round >= time_limit;
        if may_stall_next || probe.wants_stacks() {
            routed.notices = self.stack_requests(observer.names.all().without(observer.down));
        }
        routed
    }

    /// Makes the network whole and reliable, and restarts the replicas that are down.
    fn repairs(&self, down: NodeSet) -> Vec<Action> {
        let Some(hop) = self.plan.repaired_hop else { return Vec::new() };
        let latency = Some((hop, hop));
        let change =
            SettingsChange { loss: Some(0.0), duplication: Some(0.0), latency, ..SettingsChange::default() };
        let network = [sim::Action::HealAll.into(), sim::Action::Tune(change).into(), Action::Release];
        network.into_iter().chain(down.iter().map(|id| sim::Action::Restart(id).into())).collect()
    }

    fn stack_requests(&self, up: NodeSet) -> Vec<Notice> {
        let Some(text) = self.plan.stack_request else { return Vec::new() };
        up.iter().map(|id| Notice::new(id, text.into())).collect()
    }
}
