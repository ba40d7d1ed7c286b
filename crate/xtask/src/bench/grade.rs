//! The bench `grade`: time and memory of the CS 3700 tests, in Node and on the page, with more and more seeds.

use std::process::Stdio;
use std::time::Instant;

use super::samples::{at_most, median};
use super::{Options, page};
use crate::build::Build;
use crate::process::command;
use crate::{Outcome, project};

const SEEDS: [u64; 3] = [1, 10, 100];

/// Max seconds for all 17 tests with one seed each.
const ONE_SEED: f64 = 1.0;

/// Max growth of memory for ten times the seeds. It is above 1 because some code is compiled and cached late.
const GROWTH: f64 = 1.2;

/// JavaScript that runs the command line and prints at its end the most memory that it used, in kB.
const WATCHED: &str = "process.argv.splice(1, 0, 'cli'); \
     process.on('exit', () => process.stderr.write(String(process.resourceUsage().maxRSS))); \
     import(process.env.CLI)";

struct Cost {
    seconds: f64,
    /// The most memory that the run used.
    megabytes: f64,
}

/// How many seeds the page grades in turn (`web/tests/bench/page-grader.ts`).
const SEEDS_IN_PAGE: [u64; 2] = [5, 50];

pub fn run(options: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    in_node(options)?;
    in_page(options)
}

fn in_page(options: &Options) -> Outcome {
    let numbers = page::measure(options, "grader,grader-memory")?;
    let of = |name: &str| numbers.get(name).copied().unwrap_or(f64::NAN);
    println!("in headless Chromium");
    at_most("17 tests with one seed each", of("grader"), "s", ONE_SEED);
    println!("    the first time, with workers that have just started: {:.2} s", of("grader-first"));
    for seeds in SEEDS_IN_PAGE {
        let memory = |part: &str| of(&format!("grader-{part}-{seeds}"));
        let (page, workers, tab) = (memory("page-kb"), memory("workers-kb"), memory("tab-mb"));
        println!("{seeds:>4} seeds each: page {page:.0} kB, workers {workers:.0} kB, process {tab:.0} MB");
    }
    for (what, name) in [("page-kb", "the page"), ("workers-kb", "the workers"), ("tab-mb", "the process")] {
        let [few, many] = SEEDS_IN_PAGE.map(|seeds| of(&format!("grader-{what}-{seeds}")));
        at_most(&format!("memory of {name} after ten times the seeds"), many / few, "", GROWTH);
    }
    Ok(())
}

fn in_node(options: &Options) -> Outcome {
    println!("in Node: 17 tests, medians of {} runs", options.rounds);
    let mut medians = Vec::new();
    for seeds in SEEDS {
        let rounds = (0..options.rounds).map(|_| grade(seeds)).collect::<Outcome<Vec<_>>>()?;
        let seconds = median(rounds.iter().map(|cost| cost.seconds).collect()).unwrap_or(f64::NAN);
        let megabytes = median(rounds.iter().map(|cost| cost.megabytes).collect()).unwrap_or(f64::NAN);
        println!("{seeds:>4} seeds each: {seconds:.2} s, {megabytes:.0} MB at most");
        medians.push(Cost { seconds, megabytes });
    }
    let [one, ten, hundred] = medians.as_slice() else { return Ok(()) };
    at_most("17 tests with one seed each", one.seconds, "s", ONE_SEED);
    at_most("memory of 100 seeds beside that of 10", hundred.megabytes / ten.megabytes, "", GROWTH);
    Ok(())
}

fn grade(seeds: u64) -> Outcome<Cost> {
    let cli = project::dist().join("cli.mjs");
    let started = Instant::now();
    let output = command("node", &project::web())
        .args(["--eval", WATCHED, "grade", "--seeds", &seeds.to_string()])
        .env("CLI", &cli)
        .stdout(Stdio::null())
        .output()
        .map_err(|error| format!("cannot run node: {error}"))?;
    let seconds = started.elapsed().as_secs_f64();
    // Exit status 1 means that a run did not pass, which happens with some seeds.
    if output.status.code().is_none_or(|code| code > 1) {
        return Err(format!("{} failed: {}", cli.display(), String::from_utf8_lossy(&output.stderr)));
    }
    let printed = String::from_utf8_lossy(&output.stderr);
    let kilobytes: f64 =
        printed.trim().parse().map_err(|_| format!("{} printed {printed:?}", cli.display()))?;
    Ok(Cost { seconds, megabytes: kilobytes / 1_024.0 })
}
