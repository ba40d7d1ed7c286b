//! Compares how often a test failed before and after an edit: see [`crate::check::failure_rates`].

use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::check::failure_rates::{self, Change, Counts, Fix, compare};

use super::convert::{object, shown};

/// The runs of one test on one version of the code.
#[derive(Deserialize, Tsify)]
pub struct RunCounts {
    passed: u32,
    failed: u32,
    /// Runs that ended without a verdict.
    undecided: u32,
}

/// What the counts show.
#[derive(Serialize, Tsify)]
pub struct RateChange {
    #[tsify(type = "'fails less often' | 'fails more often' | 'too few runs' | 'unclear'")]
    verdict: &'static str,
    /// With too few runs, how many would all have to pass. Absent if that is over a million.
    #[serde(rename = "runsNeeded", skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    runs_needed: Option<u32>,
}

fn counts(value: &Ts<RunCounts>, name: &'static str) -> Result<Counts, JsValue> {
    let RunCounts { passed, failed, undecided } = object(value, name)?;
    Ok(Counts { passed, failed, undecided })
}

/// Says whether the failure rate has changed by more than chance. Throws a `BadInput` for a count that is no `u32`.
#[wasm_bindgen]
pub fn compare_failure_rates(
    before: &Ts<RunCounts>,
    after: &Ts<RunCounts>,
) -> Result<Ts<RateChange>, JsValue> {
    let (verdict, runs_needed) = match compare(counts(before, "before")?, counts(after, "after")?) {
        Change::FailsLessOften => ("fails less often", None),
        Change::FailsMoreOften => ("fails more often", None),
        Change::TooFewRuns { runs_needed } => ("too few runs", runs_needed),
        Change::Unclear => ("unclear", None),
    };
    shown(&RateChange { verdict, runs_needed })
}

/// Says whether enough runs have passed since an edit to call a failure fixed.
#[wasm_bindgen(unchecked_return_type = "'barely tried' | 'too early' | 'fixed' | 'too rare'")]
pub fn judge_fix(before: &Ts<RunCounts>, passed_since: u32) -> Result<String, JsValue> {
    let verdict = match failure_rates::judge_fix(counts(before, "before")?, passed_since) {
        Fix::BarelyTried => "barely tried",
        Fix::TooEarly => "too early",
        Fix::Fixed => "fixed",
        Fix::TooRare => "too rare",
    };
    Ok(verdict.into())
}

/// Whether a test that has failed should run again before its code changes.
#[wasm_bindgen]
pub fn needs_more_failures(before: &Ts<RunCounts>) -> Result<bool, JsValue> {
    Ok(failure_rates::needs_more_failures(counts(before, "before")?))
}
