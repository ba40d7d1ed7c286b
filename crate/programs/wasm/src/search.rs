//! The search for bugs in a program. Functions throw a `BadInput` for a wrong argument.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::programs::protocols::TrialJob;
use crate::programs::report::actions::ActionLine;
use crate::programs::report::full::{FullReport, StoredBug};
use crate::programs::schedules::trial::TrialOutcome;
use crate::programs::search::candidate::{Candidate, StoredSchedule};
use crate::programs::search::recheck::{Recheck, Rechecked};
use crate::programs::search::{self as program, SearchPlan, SearchState};

use super::convert::{bad, internal, object, refusal, shown};

/// The search on a program: see [`program::ProgramSearch`].
#[wasm_bindgen]
pub struct ProgramSearch(program::ProgramSearch);

#[wasm_bindgen]
impl ProgramSearch {
    /// Tries schedules and shrinks those that show a new bug, or runs a found one on another version of the program.
    #[wasm_bindgen(constructor)]
    #[allow(clippy::needless_pass_by_value, reason = "wasm-bindgen takes no optional reference")]
    pub fn new(plan: &Ts<SearchPlan>, found: Option<Ts<StoredSchedule>>) -> Result<Self, JsValue> {
        Ok(Self(program::ProgramSearch::new(internal(plan)?, found.as_ref().map(read).transpose()?)))
    }

    /// How many jobs the current batch has; 0 at the end.
    pub fn count(&self) -> usize {
        self.0.count()
    }

    /// None if this one need not be run.
    pub fn job(&self, nth: usize) -> Result<Option<Ts<TrialJob>>, JsValue> {
        self.0.job(nth).as_ref().map(shown).transpose()
    }

    /// Returns whether the later jobs of this batch are no longer needed.
    pub fn take(&mut self, nth: usize, outcome: &Ts<TrialOutcome>) -> Result<bool, JsValue> {
        Ok(self.0.take(nth, internal(outcome)?))
    }

    /// Ends the batch.
    pub fn advance(&mut self) {
        self.0.advance();
    }

    /// Ends the search early, if it has found a bug. `why` is a sentence.
    pub fn stop(&mut self, why: &str) {
        self.0.stop(why);
    }

    pub fn state(&self) -> Result<Ts<SearchState>, JsValue> {
        shown(self.0.state())
    }

    /// The verdict on the bug of the found schedule alone, once the search has ended.
    pub fn recheck(&self, bug: &Ts<Rechecked>) -> Result<Ts<Recheck>, JsValue> {
        shown(&self.0.recheck(&internal(bug)?))
    }
}

fn read(found: &Ts<StoredSchedule>) -> Result<Candidate, JsValue> {
    object(found, "program")?.read().map_err(refusal)
}

/// The schedule that a search tries as its `nth`, counted from 0.
#[wasm_bindgen]
pub fn drawn_schedule(plan: &Ts<SearchPlan>, nth: usize) -> Result<Ts<StoredSchedule>, JsValue> {
    shown(&program::ProgramSearch::new(internal(plan)?, None).drawn(nth).stored())
}

/// Why the plan's `like` names no test, if it does not.
#[wasm_bindgen]
pub fn refusal_of_like(plan: &Ts<SearchPlan>) -> Result<Option<String>, JsValue> {
    Ok(internal::<SearchPlan>(plan)?.read_like().err())
}

#[derive(Serialize, Tsify)]
pub struct ActionLines(Vec<ActionLine>);

/// A sentence for each action of a schedule. It throws if a run of programs cannot do one of them.
#[wasm_bindgen]
pub fn tell_schedule(schedule: &Ts<StoredSchedule>) -> Result<Ts<ActionLines>, JsValue> {
    shown(&ActionLines(action_lines(schedule)?))
}

/// The report of the bug that a schedule has found. `bug` is a `StoredBug` as JSON.
#[wasm_bindgen]
pub fn full_report(schedule: &Ts<StoredSchedule>, bug: &str) -> Result<Ts<FullReport>, JsValue> {
    let bug: StoredBug =
        serde_json::from_str(bug).map_err(|why| bad("program.test.fault", why.to_string()))?;
    shown(&bug.report(action_lines(schedule)?))
}

fn action_lines(schedule: &Ts<StoredSchedule>) -> Result<Vec<ActionLine>, JsValue> {
    let Candidate { protocol, schedule } = read(schedule)?;
    let wording = protocol.wording(schedule.replicas).map_err(refusal)?;
    let lines = schedule.script.iter().map(|timed| wording.line(timed.at, &timed.action));
    let (first, last): (Vec<_>, Vec<_>) = protocol.own_events().into_iter().partition(|line| line.at == 0);
    Ok(first.into_iter().chain(lines).chain(last).collect())
}
