//! The bench `puzzles`: how long the page takes in Chromium from typed logs to all three answers, and
//! to grade the puzzles of a class.

use super::samples::at_most;
use super::{Options, page};
use crate::Outcome;
use crate::build::Build;

pub fn run(options: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    let numbers = page::measure(options, "puzzles,class")?;
    let of = |name: &str| numbers.get(name).copied().unwrap_or(f64::NAN);
    let title = format!("five replicas, median of {} generated puzzles that can occur", of("puzzles"));
    at_most(&title, of("five-ms"), "ms", 100.0);
    println!("    the longest of them: {:.0} ms", of("five-longest-ms"));
    at_most("Figure 7", of("figure-7-ms"), "ms", 2_000.0);
    let growth = of("class-2000-ms") / of("class-200-ms");
    at_most("grading 2,000 students, against 200", growth, "times", 12.0);
    Ok(())
}
