//! The bench `check`: how soon a failing milestone is reported, and what a whole check costs against a search.

use super::Options;
use super::samples::at_most;
use super::search::{bundle, of_kind, script};
use crate::Outcome;
use crate::build::Build;

const MAX_SECONDS_TO_FAIL: f64 = 5.0;
const MAX_TIMES_A_SEARCH: f64 = 2.0;

pub fn run(_: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    bundle("debugger/tests/bench/check.ts")?;
    let lines = script("node_modules/.bench/check.mjs", &[])?;

    for (starter, seconds) in of_kind(&lines, "failing-") {
        at_most(
            &format!("processor time until the starter \"{starter}\" fails"),
            seconds,
            "s",
            MAX_SECONDS_TO_FAIL,
        );
    }

    let seconds = |kind| of_kind(&lines, kind).map(|(_, seconds)| seconds).sum::<f64>();
    let ratio = seconds("check-") / seconds("search-");
    at_most("a check of the complete starter, against a default search", ratio, "×", MAX_TIMES_A_SEARCH);
    Ok(())
}
