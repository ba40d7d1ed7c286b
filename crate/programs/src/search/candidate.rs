//! A schedule with the settings of its protocol: how it is stored, and how it gets smaller.

use serde::{Deserialize, Serialize};

use crate::engine::action::{Action, Stamped, read_script, write_script};
use crate::json::BadInput;
use crate::protocols::{AnyProtocol, TrialJob};
use crate::raft::{Micros, NodeId};
use crate::report::actions::{Requests, Wording};
use crate::schedules::cases::Case;
use crate::schedules::schedule::{START_MS, Schedule};
use crate::schedules::trial::{Purpose, TrialOutcome};
use crate::sim;
use playground_sim::search::renumber::Gone;
use playground_sim::search::shrink::{Edit, Pass, Shrinkable, change, round_times, undoes};

/// The solution of a step need not work with fewer.
const MIN_REPLICAS: u8 = 3;

/// Steps of 3 keep the timeouts of our replicas, which go by the seed.
const SEED_STEP: u64 = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    pub protocol: AnyProtocol,
    pub schedule: Schedule,
}

/// A candidate as JavaScript holds it. Nothing in it has been checked.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct StoredSchedule {
    pub protocol: AnyProtocol,
    pub seed: u64,
    pub replicas: u8,
    #[cfg_attr(target_arch = "wasm32", tsify(type = "{ at: number; action: Action }[]"))]
    pub actions: Vec<Stamped>,
    /// The case whose targeted run has found it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub aim: Option<Case>,
}

impl StoredSchedule {
    /// # Errors
    /// The first thing that a run of programs cannot do, and its place.
    pub fn read(self) -> Result<Candidate, BadInput> {
        let Self { protocol, seed, replicas, actions, aim: case } = self;
        let Wording { names, requests } = protocol.wording(replicas)?;
        let script = read_script(&actions, &names, requests == Requests::Proposals)?;
        Ok(Candidate { protocol, schedule: Schedule { seed, replicas, script, case } })
    }
}

impl Candidate {
    pub fn stored(&self) -> StoredSchedule {
        let Schedule { seed, replicas, ref script, case: aim } = self.schedule;
        StoredSchedule { protocol: self.protocol.clone(), seed, replicas, actions: write_script(script), aim }
    }

    /// With the actions that its targeted run has made, if it had none of its own.
    pub fn with_actions_of(mut self, outcome: &TrialOutcome) -> Option<Self> {
        if !self.schedule.script.is_empty() {
            return Some(self);
        }
        outcome.faults_end.into_iter().for_each(|at| self.protocol.end_faults(at));
        StoredSchedule { actions: outcome.actions.clone(), ..self.stored() }
            .read()
            .ok()
            .map(Self::without_empty_case)
    }

    /// A job with a case and without actions would build that case anew.
    pub fn without_empty_case(mut self) -> Self {
        self.schedule.case.take_if(|_| self.schedule.script.is_empty());
        self
    }

    pub fn job(&self, purpose: Purpose) -> TrialJob {
        TrialJob { protocol: self.protocol.clone(), plan: self.schedule.plan(purpose) }
    }
}

impl Shrinkable for Candidate {
    const PASSES: &[Pass<Self>] = &[
        Pass::Edits(|_, fault_at| {
            vec![change(move |less: &mut Self| less.schedule.script.retain(|timed| timed.at <= fault_at))]
        }),
        // This comes early, since shrinking may reach its limit of work.
        Pass::Edits(|_, _| vec![change(|less: &mut Self| less.protocol.drop_own_faults())]),
        Pass::Chunks,
        Pass::Edits(with_plain_settings),
        Pass::Edits(without_undone),
        Pass::Edits(with_fewer_replicas),
        Pass::Edits(with_round_times),
        Pass::Edits(with_plain_crashes),
        Pass::Edits(with_fewer_puts),
    ];

    fn times(&self) -> Vec<Micros> {
        self.schedule.script.iter().map(|timed| timed.at).collect()
    }

    fn retain(&mut self, is_retained: impl Fn(usize) -> bool) {
        let mut indexes = 0..;
        self.schedule.script.retain(|_| indexes.next().is_some_and(&is_retained));
    }

    fn reschedule(&mut self, nth: usize, at: Micros) {
        self.schedule.script[nth].at = at;
        self.schedule.script.sort_by_cached_key(|timed| timed.at);
    }

    fn without_replica(&self, gone: Gone) -> Option<Self> {
        let mut less = self.clone();
        less.schedule.replicas -= 1;
        less.schedule.script.retain_mut(|timed| match &mut timed.action {
            Action::Scenario(action) => gone.action(action),
            _ => false,
        });
        (less.schedule.replicas >= MIN_REPLICAS && self.schedule.case.is_none()).then_some(less)
    }
}

fn with_seed(less: &Candidate, steps: u64) -> Edit<Candidate> {
    let mut less = less.clone();
    less.schedule.seed += SEED_STEP * steps;
    Box::new(move |_| Some(less.clone()))
}

fn with_plain_settings(best: &Candidate, _: Micros) -> Vec<Edit<Candidate>> {
    let simpler = |nth| change(move |less: &mut Candidate| less.protocol.simplify(nth, &less.schedule));
    (0..best.protocol.style().simplifications).map(simpler).collect()
}

/// Without a crash and its restart, or a cut and its healing. A restart draws new timeouts, so other replicas lead
/// without it, and each attempt gets a few seeds.
fn without_undone(best: &Candidate, _: Micros) -> Vec<Edit<Candidate>> {
    let action = |nth: usize| best.schedule.script[nth].action.of_scenario();
    let without_pair = |begin: usize| {
        let end = (begin + 1..best.schedule.script.len()).find(|&later| {
            action(later).zip(action(begin)).is_some_and(|(later, first)| undoes(later, first))
        })?;
        let mut less = best.clone();
        less.retain(|nth| nth != begin && nth != end);
        Some([0, 1, 2, 3].map(|steps| with_seed(&less, steps)))
    };
    (0..best.schedule.script.len())
        .filter(|_| best.protocol.style().is_robust)
        .filter_map(without_pair)
        .flatten()
        .collect()
}

/// Without a replica the others draw other timeouts, so each attempt gets a few seeds.
fn with_fewer_replicas(best: &Candidate, _: Micros) -> Vec<Edit<Candidate>> {
    let ids = best.protocol.style().first_removable.unwrap_or(u8::MAX)..best.schedule.replicas;
    let fewer: Vec<Candidate> = ids.filter_map(|id| best.without_replica(Gone(NodeId(id)))).collect();
    // Four replicas need as many for a majority as five, so three may fail where four do not.
    let fewest = fewer.iter().filter_map(|less| less.without_replica(Gone(NodeId(3))));
    let all: Vec<Candidate> = fewest.chain(fewer.iter().cloned()).collect();
    let with_other_seeds = all.iter().chain(&all).zip(1..).map(|(less, steps)| with_seed(less, steps));
    all.iter().map(|less| with_seed(less, 0)).chain(with_other_seeds).collect()
}

/// A targeted run has picked each of its moments, so few of them could move.
fn with_round_times(best: &Candidate, _: Micros) -> Vec<Edit<Candidate>> {
    let units: &[u64] = if best.schedule.case.is_some() || !best.protocol.style().is_robust {
        &[]
    } else {
        &[500_000, 100_000, 10_000]
    };
    round_times(best, units, Micros::from_millis(START_MS), false)
}

fn with_plain_crashes(best: &Candidate, _: Micros) -> Vec<Edit<Candidate>> {
    let plain = |nth: usize| {
        change(move |plainer: &mut Candidate| {
            if let Action::Scenario(sim::Action::CrashTorn(id)) = plainer.schedule.script[nth].action {
                plainer.schedule.script[nth].action = sim::Action::Crash(id).into();
            }
        })
    };
    (0..best.schedule.script.len()).map(plain).collect()
}

fn with_fewer_puts(best: &Candidate, _: Micros) -> Vec<Edit<Candidate>> {
    let fewer = |nth: usize, max: u32| {
        change(move |less: &mut Candidate| {
            if let Action::Puts { count, .. } = &mut less.schedule.script[nth].action {
                *count = max.min(*count);
            }
        })
    };
    (0..best.schedule.script.len()).flat_map(|nth| [1, 2, 4, 10, 20].map(|max| fewer(nth, max))).collect()
}
