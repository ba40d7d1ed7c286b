//! The bench `what-if`: how long the page takes in Chromium to answer the gallery's questions.

use super::samples::at_most;
use super::{Options, page};
use crate::Outcome;
use crate::build::Build;

pub fn run(options: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    let numbers = page::measure(options, "what-if")?;
    let of = |name: &str| numbers.get(name).copied().unwrap_or(f64::NAN);
    let title = format!("a counterexample, median of {} questions", of("counterexamples"));
    at_most(&title, of("found-seconds"), "s", 0.5);
    println!("    the longest of them: {:.1} s", of("found-longest-seconds"));
    at_most("steps of a counterexample, median", of("steps"), "", 12.0);
    at_most("\"nothing found\", the longest", of("nothing-seconds"), "s", 10.0);
    at_most("peak memory of the page and its workers", of("mb"), "MB", 200.0);
    println!("    the most that a search and its answer added to that: {:.0} MB", of("added-mb"));
    Ok(())
}
