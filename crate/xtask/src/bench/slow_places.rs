//! The bench `slow-places`: whether pauses get our correct Go programs a failure, a finding or a lead.
//!
//! It runs on our Raft and three services that use it, with our own small testers. These seeds were used for tuning.

use super::Options;
use super::samples::{at_least, at_most};
use super::search::{of_kind, script};
use crate::build::Build;
use crate::{Outcome, setup};

const MIN_RUNS: f64 = 1000.0;

/// An excused run has failed only with the pause. An unchecked one has no verdict or no recording.
const COLUMNS: [&str; 6] = ["runs", "failures", "excused", "findings", "leads", "unchecked"];

pub fn run(_: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    setup::go()?;
    let lines = script("debugger/tests/bench/slow-places.ts", &[])?;

    let count = |column: &str, program: &str| {
        let kind = format!("{column}-");
        of_kind(&lines, &kind).find(|(name, _)| *name == program).map_or(f64::NAN, |(_, count)| count)
    };
    let programs: Vec<&str> = of_kind(&lines, "runs-").map(|(program, _)| program).collect();

    println!("  {:<10}{}", "", COLUMNS.map(|column| format!("{column:>11}")).concat());
    for program in &programs {
        let cells = COLUMNS.map(|column| format!("{:>11}", count(column, program)));
        println!("  {program:<10}{}", cells.concat());
    }

    let total = |column: &str| programs.iter().map(|program| count(column, program)).sum::<f64>();
    at_least("runs with a verdict and a recording", total("runs") - total("unchecked"), "", MIN_RUNS);
    for column in ["failures", "findings", "leads"] {
        at_most(column, total(column), "", 0.0);
    }
    Ok(())
}
