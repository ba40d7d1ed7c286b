//! The bench `mistakes`: how often the first report on a well-known mistake begins in the right function.

use super::Options;
use super::samples::at_least;
use super::search::{bundle, of_kind, script};
use crate::build::Build;
use crate::{Outcome, setup};

/// In per cent.
const MIN_RIGHT: f64 = 90.0;

pub fn run(_: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    setup::go()?;
    bundle("debugger/tests/bench/mistakes.ts")?;
    let lines = script("node_modules/.bench/mistakes.mjs", &[])?;
    let [right, wrong, missed] = ["right-", "wrong-", "missed-"].map(|kind| of_kind(&lines, kind).count());
    let all = right + wrong + missed;
    let share = 100.0 * right as f64 / all as f64;
    at_least(&format!("of {all} mistakes, the right function comes first for"), share, "%", MIN_RIGHT);
    of_kind(&lines, "wrong-").for_each(|(name, _)| println!("    another function: {name}"));
    of_kind(&lines, "missed-").for_each(|(name, _)| println!("    not found: {name}"));
    Ok(())
}
