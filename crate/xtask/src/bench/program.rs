//! The bench `program`: a Python replica on the page, in Chromium. `PROGRAM` names another file than the starter, and
//! `--rounds` the number of seeds.

use super::samples::at_most;
use super::{Options, page};
use crate::Outcome;
use crate::build::Build;

/// The CS 3700 grader runs in real time, so its 17 tests take at least as long as they last, in seconds.
const REAL_TIME: f64 = 643.0;

pub fn run(options: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    let numbers = page::measure(options, "program")?;
    let of = |name: &str| numbers.get(name).copied().unwrap_or(f64::NAN);
    at_most("from the first Run until the processes run", of("first"), "s", 5.0);
    at_most("the same after an edit", of("edit"), "s", 1.0);
    at_most("the playback of advanced-4", of("mb"), "MB", 50.0);
    println!("    a virtual second of it, with variables: {:.2} s", of("virtual-second"));
    let a_seed = of("tests") / options.rounds as f64;
    let goal = if options.rounds == 1 { 60.0 } else { 45.0 };
    at_most(&format!("the 17 tests, for each of {} seeds", options.rounds), a_seed, "s", goal);
    println!("    {:.0} times as fast as real time", REAL_TIME / a_seed);
    Ok(())
}
