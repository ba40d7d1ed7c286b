//! The bench `work`: puts on five simulated replicas, with and without what the page adds to them.

use std::path::Path;
use std::process::Stdio;

use super::samples::{Samples, at_most};
use super::{MAX_FOR_CHECKS, Options, build_folder, cargo_build, native_program};
use crate::process::{self, command, output};
use crate::{Outcome, build, project, setup, wasm_tool};

const PUTS: &str = "100000";

/// Max puts in flight; 0 means one at a time.
const LOADS: [(&str, &str); 2] = [("64", "64 in flight"), ("0", "one at a time, until all five applied it")];

const HOSTS: [&str; 3] = ["native", "Node", "Chromium"];

/// The contestants, by their names in the programs and in the table.
const CONTESTANTS: [(&str, &str); 5] = [
    ("bare", "queue in Rust"),
    ("checked", "queue in Rust, invariants checked"),
    ("proposals", "queue in Rust, batched proposals"),
    ("queue", "queue of the page"),
    ("page", "as on the page: checks, recording"),
];

pub fn run(options: &Options) -> Outcome {
    let folder = project::target().join("bench/wasm");
    let program = native_program("work", "work")?;
    build_wasm(&folder)?;
    let mut samples = Samples::default();
    measure_natively(&program, options.rounds, &mut samples)?;
    for host in ["Node", "Chromium"] {
        samples.add_lines(host, &in_javascript(host, &folder, options.rounds)?)?;
    }
    print_tables(&samples, options.rounds);
    print_goals(&samples);
    Ok(())
}

fn measure_natively(program: &Path, rounds: usize, samples: &mut Samples) -> Outcome {
    for _ in 0..rounds {
        for (load, _) in LOADS {
            for contestant in ["checked", "bare", "proposals"] {
                let line = output(program, &[load, PUTS, contestant])
                    .ok_or_else(|| format!("{} failed", program.display()))?;
                samples.add("native", load, contestant, &line)?;
            }
        }
    }
    Ok(())
}

/// Builds the module as the page's core is built: with its profile, its optimiser, and branch hints from a short run.
fn build_wasm(folder: &Path) -> Outcome {
    // All benches are bundled together, and some of them import the page's core.
    build::Build::Full.prepare_core()?;

    let wasm = ["--lib", "--target", "wasm32-unknown-unknown", "--profile", "wasm-release"];
    cargo_build("work", &[&wasm[..], &build::INLINE_LITTLE].concat())?;
    let built = build_folder().join("wasm32-unknown-unknown/wasm-release");
    wasm_tool::run("bindings", &[&built.join("work.wasm"), folder])?;
    process::run(
        "vite",
        &["build", "--config", "tests/bench/vite.config.ts", "--logLevel", "warn"],
        &project::web(),
    )?;
    wasm_tool::run("bench-work", &[&folder.join("work_bg.wasm")])
}

/// Runs all contestants in Node or Chromium, and returns what they print.
fn in_javascript(host: &str, folder: &Path, rounds: usize) -> Outcome<String> {
    let script = "node_modules/.bench/run-work.js";
    let output = command("node", &project::web())
        .args([script, &host.to_lowercase()])
        .arg(folder)
        .args([&rounds.to_string(), PUTS])
        .env("CHROMIUM", setup::chromium()?.browser)
        .stderr(Stdio::inherit())
        .output()
        .map_err(|error| format!("cannot run node: {error}"))?;
    if !output.status.success() {
        return Err(format!("{script} failed in {host}"));
    }
    String::from_utf8(output.stdout).map_err(|error| error.to_string())
}

fn print_tables(samples: &Samples, rounds: usize) {
    println!("{PUTS} puts of 32 bytes, five replicas; medians of {rounds} runs, in turns");
    for (load, title) in LOADS {
        println!("\n  {title:<44} {:>24} {:>24} {:>24}", HOSTS[0], HOSTS[1], HOSTS[2]);
        println!(
            "  {:<44} {:>24} {:>24} {:>24}",
            "", "puts/s  µs/message", "puts/s  µs/message", "puts/s  µs/message"
        );
        for (contestant, name) in CONTESTANTS {
            let cell = |host: &str| {
                samples.median(host, load, contestant).map_or_else(String::new, |median| {
                    let puts = PUTS.parse().unwrap_or(0.0) / median.seconds;
                    format!("{puts:>12.0} {:>11.3}", median.seconds / median.messages * 1e6)
                })
            };
            println!("  {name:<44} {:>24} {:>24} {:>24}", cell(HOSTS[0]), cell(HOSTS[1]), cell(HOSTS[2]));
        }
        let share = |host| {
            checks_share(samples, host, load).map_or_else(String::new, |share| format!("{share:>22.1} %"))
        };
        println!(
            "  {:<44} {:>24} {:>24} {:>24}",
            "what the invariants add, off to on",
            share(HOSTS[0]),
            share(HOSTS[1]),
            share(HOSTS[2])
        );
        let messages = samples.median("Node", load, "bare").map_or(0.0, |median| median.messages);
        println!("  messages a put: {:.2}", messages / PUTS.parse().unwrap_or(1.0));
    }
    println!();
}

/// How much time the invariants add to a headless run, in per cent.
fn checks_share(samples: &Samples, host: &str, load: &str) -> Option<f64> {
    Some((samples.times(host, load, "checked", "bare")? - 1.0) * 100.0)
}

fn print_goals(samples: &Samples) {
    for host in HOSTS {
        for (load, title) in LOADS {
            let share = checks_share(samples, host, load).unwrap_or(f64::NAN);
            at_most(&format!("{host}: invariants on, {title}"), share, "%", MAX_FOR_CHECKS);
        }
    }
    for host in &HOSTS[1..] {
        for (contestant, what, limit) in [
            ("bare", "queue in Rust", 0.25),
            ("queue", "queue of the page", 0.4),
            ("page", "as on the page", 0.4),
        ] {
            let median = samples.median(host, "0", contestant);
            let micros = median.map_or(f64::NAN, |median| median.seconds / median.messages * 1e6);
            at_most(&format!("{host}: a message, {what}"), micros, "µs", limit);
        }
    }
}
