//! Tries every schedule of a small cluster: a model checker whose replicas are the real `raft::Node`.
//!
//! A step is what happens to one replica: a message arrives, it times out, it crashes, or as the leader it takes a
//! put, a get or a removal. Any step may come next, as far as the [`Bounds`] allow.
//!
//! | to read about | module |
//! | --- | --- |
//! | the bounds, and a preset for each rule | `bounds` |
//! | one step of the real code | `replica`, and `raft::fingerprint` |
//! | states, their successors, and the reductions | `model`, `symmetry`, `tables` |
//! | what counts as broken | `invariants` |
//! | the order of the search | `breadth_first` |
//! | a fault as a scenario with sentences | `scenario`, `words` |

mod bounds;
mod breadth_first;
mod invariants;
mod model;
mod replica;
mod scenario;
mod symmetry;
mod tables;
#[cfg(test)]
mod tests;
pub(super) mod words;

use serde::Serialize;

use crate::check::Invariant;
use crate::json::BadInput;
use crate::raft::{Rule, Rules};
use crate::words::list;

pub use bounds::Bounds;
use breadth_first::{End, Search};
use invariants::Broken;
use model::{Model, Reductions};
use words::count;

/// The limits of memory that may be asked for, in MB. WebAssembly has 4 GB at most.
const MEGABYTES: std::ops::RangeInclusive<u32> = 10..=3_000;

/// How many states are expanded between two looks at the memory.
const BATCH: usize = 1_024;

/// "What if?" says the same, so that the two never seem to disagree about a change.
pub const BREAKS_WITHOUT_LOSS: &str = "An invariant breaks, but no data loss was found";

/// How far an exploration is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum ExploreStatus {
    /// There are more states to visit.
    Running,
    /// No schedule within the bounds breaks anything.
    Exhausted,
    /// A schedule breaks an invariant.
    Broken,
    /// It has reached its limit of memory.
    OutOfMemory,
    /// A rule is off whose fault needs something that the model leaves out. Nothing was tried.
    BeyondModel,
    /// A schedule breaks an invariant in the model, but its scenario does not.
    Unconfirmed,
}

/// What an exploration has found so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct ExploreReport {
    /// How far it is.
    pub status: ExploreStatus,
    /// How many states it has seen. Those that differ only in the names of the replicas count as one.
    pub states: usize,
    /// No schedule of up to this many steps breaks anything.
    pub depth: u32,
    /// The result so far, as a sentence or two.
    pub verdict: String,
    /// What limits the verdict: the bounds, and what the model leaves out.
    pub caveats: Vec<String>,
    /// The fault, if the status is `Broken`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fault: Option<ExploreFault>,
}

/// A shortest schedule that breaks an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct ExploreFault {
    /// The invariant.
    pub name: &'static str,
    /// When it breaks in the scenario, in µs.
    pub at: u64,
    /// How it breaks.
    pub text: String,
    /// The steps that lead there.
    pub steps: Vec<ExploreStep>,
    /// The text of a scenario file.
    pub scenario: String,
}

/// A step of a fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct ExploreStep {
    /// Its time in the scenario, in µs.
    pub at: u64,
    /// What happens.
    pub text: String,
}

/// An exploration in progress. It works in slices, so that its caller can show progress and stop.
pub struct Explorer {
    search: Search,
    megabytes: u32,
    status: ExploreStatus,
    fault: Option<ExploreFault>,
    /// A sentence on the invariant that breaks first, if the fault is only the harm that follows.
    earlier: Option<String>,
    /// A sentence on what the fault means for clients.
    consequence: String,
}

impl Explorer {
    /// An exploration that stops before it needs more than about `megabytes` of memory.
    ///
    /// # Errors
    /// If a bound or the limit of memory is out of range.
    pub fn new(bounds: Bounds, rules: Rules, megabytes: u32) -> Result<Self, BadInput> {
        let check = |name: &str, value: u32, min: u32, max: u32| {
            let refusal =
                || BadInput::new(name.into(), format!("{value} is not allowed: expected {min} to {max}"));
            if (min..=max).contains(&value) { Ok(()) } else { Err(refusal()) }
        };
        let limits = Bounds::MIN.numbers().into_iter().zip(Bounds::MAX.numbers());
        for ((name, value), ((_, min), (_, max))) in bounds.numbers().into_iter().zip(limits) {
            check(name, value.into(), min.into(), max.into())?;
        }
        check("memory", megabytes, *MEGABYTES.start(), *MEGABYTES.end())?;
        let is_modelled = rules.off().all(|rule| Bounds::preset(rule).is_ok());
        let status = if is_modelled { ExploreStatus::Running } else { ExploreStatus::BeyondModel };
        Ok(Self {
            search: Search::new(Model::new(bounds, rules, Reductions::ALL)),
            megabytes,
            status,
            fault: None,
            earlier: None,
            consequence: String::new(),
        })
    }

    /// The least and the most that each number of the bounds may be.
    #[must_use]
    pub const fn limits() -> (Bounds, Bounds) {
        (Bounds::MIN, Bounds::MAX)
    }

    /// Expands about `states` more states, unless the exploration is over.
    pub fn advance(&mut self, states: usize) -> ExploreStatus {
        for _ in 0..states.div_ceil(BATCH) {
            if self.status != ExploreStatus::Running {
                break;
            }
            // A table that grows needs its old and its new memory for a moment.
            let bytes = self.search.visited.bytes() as u64 + self.search.model.bytes() as u64 * 3 / 2;
            self.status = if bytes > u64::from(self.megabytes) * 1_000_000 {
                ExploreStatus::OutOfMemory
            } else {
                match self.search.advance(BATCH) {
                    None => ExploreStatus::Running,
                    Some(End::Exhausted) => ExploreStatus::Exhausted,
                    Some(End::Broken(steps, broken)) => {
                        self.fault = self.confirm(&steps, broken);
                        if self.fault.is_some() { ExploreStatus::Broken } else { ExploreStatus::Unconfirmed }
                    }
                }
            };
        }
        self.status
    }

    /// Writes the steps as a scenario. None if its run does not break what the model says.
    fn confirm(&mut self, steps: &[u32], broken: Broken) -> Option<ExploreFault> {
        let model = &self.search.model;
        let scenario::Written { mut scenario, times, checker } = scenario::write(model, steps);
        let violation = checker.violations().iter().find(|violation| broken.contains(violation.invariant))?;
        let (name, text) = (violation.invariant.name(), violation.text.clone());
        let first = checker.violation().filter(|first| first.invariant != violation.invariant);
        self.earlier = first.map(|first| {
            let (name, step) = (first.invariant.name(), times.partition_point(|&at| at <= first.at));
            format!("{name} breaks before that, in step {step}. A run of the scenario reports it first.")
        });

        let breaks = |invariant| checker.violations().iter().any(|one| one.invariant == invariant);
        self.consequence = if breaks(Invariant::StateMachineSafety) {
            "This run loses data.".into()
        } else if breaks(Invariant::ReadFresh) {
            "This run returns a stale read.".into()
        } else {
            format!("{BREAKS_WITHOUT_LOSS} up to that step. A longer run may still lose data.")
        };

        scenario.title = format!("{name} breaks in {}", count(steps.len(), "step"));
        scenario.about = format!("{text}. There is no shorter schedule on {}", words::bounds(model.bounds));
        let step = |(&step, at): (&u32, crate::raft::Micros)| ExploreStep {
            at: at.0,
            text: words::sentence(model, &model.steps[step]),
        };
        let steps = steps.iter().zip(times).map(step).collect();
        Some(ExploreFault { name, at: violation.at.0, text, steps, scenario: scenario.write() })
    }

    /// What it has found so far.
    #[must_use]
    pub fn report(&self) -> ExploreReport {
        let Search { ref model, ref visited, depth, .. } = self.search;
        let (states, steps) = (count(visited.len(), "state"), count(depth as usize, "step"));
        let so_far = format!(
            "Nothing breaks in schedules of up to {steps} ({states}). Not all longer schedules were tried."
        );
        let off: Vec<Rule> = model.node_config.rules.off().collect();
        let mut caveats = vec![
            format!("Bounds: {}", words::bounds(model.bounds)),
            format!("The model leaves out {}.", list(words::left_out(model.bounds))),
        ];
        let verdict = match (self.status, &self.fault) {
            (_, Some(fault)) => {
                caveats.splice(..0, self.earlier.clone());
                let length = count(fault.steps.len(), "step");
                format!(
                    "{} breaks in {length}. No schedule within the bounds is shorter ({states}). {}",
                    fault.name, self.consequence
                )
            }
            (ExploreStatus::Exhausted, _) => {
                caveats.extend(off.iter().map(|&rule| words::nothing_found(rule, model.bounds)));
                format!(
                    "Nothing breaks in any schedule within the bounds ({states}, up to {steps} from the start)."
                )
            }
            (ExploreStatus::OutOfMemory, _) => {
                format!("Stopped at the limit of {} MB. {so_far}", self.megabytes)
            }
            (ExploreStatus::BeyondModel, _) => {
                caveats.clear();
                let needs =
                    |&rule: &Rule| Some(format!("{} needs {}", rule.name(), Bounds::preset(rule).err()?));
                let needs: Vec<String> = off.iter().filter_map(needs).collect();
                format!("Nothing was tried: a bug without {}, which the model leaves out.", list(&needs))
            }
            (ExploreStatus::Unconfirmed, _) => format!(
                "A schedule of {} breaks an invariant in the model, but the scenario written for it does not.",
                count(depth as usize + 1, "step")
            ),
            (ExploreStatus::Running | ExploreStatus::Broken, None) => so_far,
        };
        let states = if self.status == ExploreStatus::BeyondModel { 0 } else { visited.len() };
        ExploreReport { status: self.status, states, depth, verdict, caveats, fault: self.fault.clone() }
    }
}
