//! The bench `search`: "Find a fault" on the page, in Chromium, and classic bugs and mutants in programs, in Node.
//!
//! The scripts in `web/debugger/tests/bench` print one figure per line, as `PREFIX-NAME NUMBER`:
//!
//! - `named-`, `missed-`: the seconds spent on a planted bug, whose function the report did or did not name.
//! - `found-`, `missed-`, `harmless-`: the outcome for a mutant. The page uses the first two for its rules.
//! - `accused-`: 1 if the search reported a bug in a correct program, or else 0.
//! - `ratio-`: the default search's time, divided by that of 100 schedules.
//! - `speed-`, `build-`: the simulation's speed, and the seconds for a build.
//!
//! Node runs each `*-bugs.ts` directly. That script runs its `*-speed.ts`, which imports the page's sources and so
//! must be bundled first.

use std::process::Stdio;

use super::samples::{at_least, at_most};
use super::{Options, page};
use crate::build::Build;
use crate::{Outcome, process, project, setup};

/// How long a person waits for a fault, in seconds.
const SEARCH_TIME_LIMIT: f64 = 10.0;
const PROGRAM_TIME_LIMIT: f64 = 20.0;
const GO_BUILD_TIME_LIMIT: f64 = 3.0;

/// The median time to a first bug, in seconds.
const MEDIAN_IN_GO: f64 = 5.0;
const MEDIAN_IN_PYTHON: f64 = 10.0;

/// The share of the wrong mutants that the default schedules must find, in per cent.
const MIN_OF_MUTANTS: f64 = 90.0;

/// Virtual seconds for each processor second, with three replicas in Go.
const MIN_GO_SPEED: f64 = 60.0;

/// Schedules for each processor second, on a key-value service.
const MIN_SERVICE_SPEED: f64 = 3.0;

/// Steps for each processor second, with a `RawNode`.
const MIN_RAW_NODE_SPEED: f64 = 20_000.0;

pub fn run(options: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    let numbers = page::measure(options, "search")?;
    let found: Vec<f64> =
        numbers.iter().filter(|(name, _)| name.starts_with("found-")).map(|(_, seconds)| *seconds).collect();
    let in_time = found.iter().filter(|seconds| **seconds <= SEARCH_TIME_LIMIT).count();
    // The goal is 24 rules, each turned off on its own. A count has no unit, hence the empty string.
    at_least("rules whose fault is found and shrunk within 10 s", in_time as f64, "", 24.0);
    println!("    the slowest that is found: {:.1} s", found.into_iter().fold(0.0, f64::max));
    for (name, seconds) in &numbers {
        if let Some(rule) = name.strip_prefix("missed-") {
            println!("    not found in {seconds:.1} s: {rule}");
        }
    }
    at_most(
        "100 schedules on the Python starter",
        numbers.get("program").copied().unwrap_or(f64::NAN),
        "s",
        PROGRAM_TIME_LIMIT,
    );
    let lines = script("debugger/tests/bench/classic-bugs.ts", &[])?;
    classic_bugs(&lines, PROGRAM_TIME_LIMIT);
    first_bugs(&lines, "python", MEDIAN_IN_PYTHON);
    mutants("python")?;
    go()?;
    service()?;
    raw_node()
}

fn raw_node() -> Outcome {
    bundle("debugger/tests/bench/rawnode-speed.ts")?;
    let lines = script("debugger/tests/bench/rawnode-bugs.ts", &[])?;
    println!("  A Raft with a RawNode");
    for library in ["etcd", "tinykv"] {
        let speed =
            of_kind(&lines, "speed-").find(|&(name, _)| name == library).map_or(f64::NAN, |(_, speed)| speed);
        at_least(&format!("steps a processor second, as {library}"), speed, "", MIN_RAW_NODE_SPEED);
    }
    classic_bugs(&lines, PROGRAM_TIME_LIMIT);
    Ok(())
}

fn service() -> Outcome {
    bundle("debugger/tests/bench/kv-speed.ts")?;
    let lines = script("debugger/tests/bench/kv-bugs.ts", &[])?;
    println!("  MIT 6.5840: key-value service");
    for (design, speed) in of_kind(&lines, "speed-") {
        at_least(&format!("schedules a processor second, with {design}"), speed, "", MIN_SERVICE_SPEED);
    }
    classic_bugs(&lines, SEARCH_TIME_LIMIT);
    Ok(())
}

fn go() -> Outcome {
    setup::go()?;
    bundle("debugger/tests/bench/go-speed.ts")?;
    let lines = script("debugger/tests/bench/go-bugs.ts", &[])?;
    let figure = |kind| of_kind(&lines, kind).next().map_or(f64::NAN, |(_, number)| number);
    println!("  MIT 6.5840: Raft");
    at_most("a build after an edit", figure("build-"), "s", GO_BUILD_TIME_LIMIT);
    at_least("virtual seconds a processor second, with three replicas", figure("speed-"), "", MIN_GO_SPEED);
    classic_bugs(&lines, SEARCH_TIME_LIMIT);
    first_bugs(&lines, "", MEDIAN_IN_GO);
    mutants("go")
}

/// Bundles a script that imports the page's sources, into `node_modules/.bench`.
pub(super) fn bundle(path: &str) -> Outcome {
    let output = ["--outDir", "node_modules/.bench", "--logLevel", "warn"];
    let arguments =
        [&["build", "--config", "build/config/cli.vite.config.ts", "--ssr", path], &output[..]].concat();
    process::run("vite", &arguments, &project::web())
}

/// Checks the median time to a bug, over the bugs whose name starts with `language` (all of them for `""`), and the
/// default search's cost on a correct program. The times include startup, building and shrinking, so they overstate
/// the time to the first finding.
fn first_bugs(lines: &str, language: &str, limit: f64) {
    let named = of_kind(lines, "named-").filter(|(name, _)| name.starts_with(language));
    let mut times: Vec<f64> = named.map(|(_, seconds)| seconds).collect();
    times.sort_by(f64::total_cmp);
    at_most("the median time to a bug", times.get(times.len() / 2).copied().unwrap_or(f64::NAN), "s", limit);
    let ratio = of_kind(lines, "ratio-").next().map_or(f64::NAN, |(_, ratio)| ratio);
    at_most("the default search on a correct program, against 100 schedules", ratio, "×", 2.0);
}

fn mutants(language: &str) -> Outcome {
    bundle("debugger/tests/bench/mutants.ts")?;
    let lines = script("node_modules/.bench/mutants.mjs", &[language])?;
    let [found, missed, harmless] =
        ["found-", "missed-", "harmless-"].map(|kind| of_kind(&lines, kind).count());
    let share = 100.0 * found as f64 / (found + missed) as f64;
    at_least(
        &format!("of {} wrong mutants, the default search finds", found + missed),
        share,
        "%",
        MIN_OF_MUTANTS,
    );
    println!("    {harmless} more are listed as harmless");
    of_kind(&lines, "missed-").for_each(|(name, _)| println!("    not found: {name}"));
    Ok(())
}

/// Runs a script in `web`, and returns what it prints.
pub(super) fn script(name: &str, arguments: &[&str]) -> Outcome<String> {
    let output = process::command("node", &project::web())
        .arg(project::web().join(name))
        .args(arguments)
        .stderr(Stdio::inherit())
        .output()
        .map_err(|error| format!("cannot run node: {error}"))?;
    if !output.status.success() {
        return Err(format!("{name} has failed"));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// The name and the number of each line that begins with `kind`.
pub(super) fn of_kind<'a>(lines: &'a str, kind: &'a str) -> impl Iterator<Item = (&'a str, f64)> {
    lines.lines().filter_map(move |line| {
        let (name, number) = line.strip_prefix(kind)?.rsplit_once(' ')?;
        Some((name, number.parse().ok()?))
    })
}

fn classic_bugs(lines: &str, limit: f64) {
    let of_kind = |kind| of_kind(lines, kind);
    let in_time = of_kind("named-").filter(|(_, seconds)| *seconds <= limit).count();
    let all = of_kind("named-").chain(of_kind("missed-")).count();
    at_least(
        &format!("classic bugs whose function is named within {limit} s"),
        in_time as f64,
        "",
        all as f64,
    );
    println!("    the slowest: {:.1} s", of_kind("named-").map(|(_, seconds)| seconds).fold(0.0, f64::max));
    for (name, _) in of_kind("missed-") {
        println!("    not named: {name}");
    }
    let accused = of_kind("accused-").map(|(_, count)| count).sum();
    at_most("correct programs that are accused in 2,000 schedules", accused, "", 0.0);
}
