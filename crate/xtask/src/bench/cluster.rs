//! The bench `cluster`: the module's `Cluster` beside a synchronous loop on the same engine, in Node.

use super::Options;
use super::samples::{at_least, at_most, median};
use crate::build::Build;
use crate::process::{self, command};
use crate::{Outcome, project};

const PUTS: u32 = 10_000;

struct Run {
    seconds: f64,
    megabytes: f64,
    hash: String,
}

/// Runs that follow each other, and so share whatever else the machine does.
struct Round {
    short: Run,
    long: Run,
    synchronous: Run,
}

pub fn run(options: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    let bundle = ["build", "--config", "tests/bench/vite.config.ts", "--logLevel", "warn"];
    process::run("vite", &bundle, &project::web())?;

    let rounds = (0..options.rounds).map(|_| round()).collect::<Outcome<Vec<_>>>()?;
    let of = |figure: fn(&Round) -> f64| median(rounds.iter().map(figure).collect()).unwrap_or(f64::NAN);

    let speed = of(|round| round.synchronous.seconds / round.long.seconds);
    at_least("puts a second, as a multiple of a synchronous loop's", speed, "×", 0.25);
    let (seconds, megabytes) = (of(|round| round.long.seconds), of(|round| round.long.megabytes));
    println!("    {} puts take {seconds:.2} s and {megabytes:.0} MB", 10 * PUTS);

    let time = of(|round| round.long.seconds / round.short.seconds);
    at_most("the time for ten times as many puts", time, "×", 12.0);
    let memory = of(|round| round.long.megabytes / round.short.megabytes);
    at_most("the memory for ten times as many puts", memory, "×", 12.0);
    Ok(())
}

fn round() -> Outcome<Round> {
    let short = measure("cluster", PUTS)?;
    let long = measure("cluster", 10 * PUTS)?;
    let synchronous = measure("loop", 10 * PUTS)?;

    if long.hash != synchronous.hash {
        return Err("Cluster and the loop made different runs, so their times cannot be compared".to_owned());
    }
    Ok(Round { short, long, synchronous })
}

/// Each run has its own process, because WebAssembly's memory never shrinks.
fn measure(contestant: &str, puts: u32) -> Outcome<Run> {
    let arguments = ["node_modules/.bench/cluster.js", contestant, &puts.to_string()];
    let line = process::quietly(command("node", &project::web()).args(arguments))?;

    let words: Vec<&str> = line.split_whitespace().collect();
    let &[seconds, megabytes, hash] = words.as_slice() else {
        return Err(format!("not seconds, megabytes and a hash: {line:?}"));
    };
    let number = |word: &str| word.parse::<f64>().map_err(|error| format!("{word:?}: {error}"));
    Ok(Run { seconds: number(seconds)?, megabytes: number(megabytes)?, hash: hash.to_owned() })
}
