//! The bench `quick`: the quick build beside the full one. Fails if their runs differ.

use std::time::Instant;

use super::Options;
use super::samples::{at_least, median};
use crate::build::Build;
use crate::process::command;
use crate::{Outcome, project};

const LOAD: [&str; 4] = ["grade", "advanced-4", "--seeds", "300"];

pub fn run(options: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    Build::Quick.run()?;
    let mut scenarios = project::entries(&project::root().join("crate/scenarios"));
    scenarios.retain(|path| path.is_file() && !path.ends_with("index.json"));
    for scenario in &scenarios {
        relative_speed(&["run", &scenario.to_string_lossy()])?;
    }
    println!("{} scenarios have the same trace in both builds", scenarios.len());
    let speeds = (0..options.rounds).map(|_| relative_speed(&LOAD)).collect::<Outcome<_>>()?;
    at_least(
        "the quick build's speed",
        100.0 * median(speeds).unwrap_or_default(),
        "% of the full one's",
        50.0,
    );
    Ok(())
}

/// Runs a command in both builds, which must print the same.
fn relative_speed(arguments: &[&str]) -> Outcome<f64> {
    let (expected, full_seconds) = timed(Build::Full, arguments)?;
    let (printed, quick_seconds) = timed(Build::Quick, arguments)?;
    if printed.is_empty() || printed != expected {
        return Err(format!("`{}` printed\n{printed}\ninstead of\n{expected}", arguments.join(" ")));
    }
    Ok(full_seconds / quick_seconds)
}

/// Ignores the exit status, since some scenarios break an invariant on purpose.
fn timed(build: Build, arguments: &[&str]) -> Outcome<(String, f64)> {
    let mut cli = command("node", &project::root());
    cli.arg(build.site().join("cli.mjs")).args(arguments).arg("--json");
    let start = Instant::now();
    let output = cli.output().map_err(|error| format!("cannot run node: {error}"))?;
    Ok((String::from_utf8_lossy(&output.stdout).into_owned(), start.elapsed().as_secs_f64()))
}
