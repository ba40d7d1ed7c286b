//! The bench `work`: puts on five replicas, with our core and with the crate `raft` (raft-rs).
//!
//! Raft's `inline` and `cold` attributes exist for these loads, so run this before you change one.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use super::samples::{Samples, at_least, at_most};
use super::{MAX_FOR_CHECKS, Options, build_folder, cargo_build, native_program};
use crate::process::{self, command, output};
use crate::{Outcome, build, project, setup, wasm_tool};

const PUTS: &str = "100000";

/// Max puts in flight; 0 means one at a time.
const LOADS: [(&str, &str); 2] = [("64", "64 in flight"), ("0", "one at a time, until all five applied it")];

const HOSTS: [&str; 3] = ["native", "Node", "Chromium"];

/// The contestants, by their names in the programs and in the table.
const CONTESTANTS: [(&str, &str); 13] = [
    ("separate", "ours, minimal host, nothing shared"),
    ("peer-proposals", "raft-rs, batch_append, batched proposals"),
    ("ours", "ours, queue in Rust"),
    ("ours-checked", "ours, queue in Rust, invariants checked"),
    ("ours-proposals", "ours, queue in Rust, batched proposals"),
    ("shared", "ours, minimal host, shared commands"),
    ("ours-queue", "ours, queue of the page"),
    ("ours-page", "ours, as on the page: checks, recording"),
    ("peer", "raft-rs, queue in Rust"),
    ("peer-batched", "raft-rs, queue in Rust, batch_append"),
    ("peer-queue", "raft-rs, queue of the page"),
    ("peer-batched-queue", "raft-rs, queue of the page, batch_append"),
    ("peer-fifo", "raft-rs, first in first out in JavaScript"),
];

pub fn run(options: &Options) -> Outcome {
    let folder = project::target().join("bench/wasm");
    let natives = Natives::build()?;
    build_wasm(&folder)?;
    let mut samples = Samples::default();
    natives.measure(options.rounds, &mut samples)?;
    for host in ["Node", "Chromium"] {
        samples.add_lines(host, &in_javascript(host, &folder, options.rounds)?)?;
    }
    print_tables(&samples, options.rounds);
    print_goals(&samples);
    Ok(())
}

struct Natives {
    ours: PathBuf,
    peer: PathBuf,
}

impl Natives {
    fn build() -> Outcome<Self> {
        // The crate `raft` needs it.
        setup::protoc()?;
        Ok(Self { ours: native_program("work", "work")?, peer: native_program("peer", "peer")? })
    }

    fn measure(&self, rounds: usize, samples: &mut Samples) -> Outcome {
        let contestants: [(&str, &Path, &str); 6] = [
            ("ours-checked", &self.ours, "checked"),
            ("ours", &self.ours, "bare"),
            ("peer", &self.peer, "plain"),
            ("peer-batched", &self.peer, "batched"),
            ("ours-proposals", &self.ours, "proposals"),
            ("peer-proposals", &self.peer, "proposals"),
        ];
        for _ in 0..rounds {
            for (load, _) in LOADS {
                for (name, program, how) in contestants {
                    let line = output(program, &[load, PUTS, how])
                        .ok_or_else(|| format!("{} failed", program.display()))?;
                    samples.add("native", load, name, &line)?;
                }
            }

            for mode in ["shared", "separate"] {
                let line = output(&self.ours, &["64", PUTS, mode]).ok_or("the minimal host failed")?;
                samples.add("native", "64", mode, &line)?;
            }
        }
        Ok(())
    }
}

/// Builds both sides as the page's core is built: with its profile, its optimiser, and branch hints from a short
/// run.
fn build_wasm(folder: &Path) -> Outcome {
    // All benches are bundled together, and some of them import the page's core.
    build::Build::Full.prepare_core()?;

    let wasm = ["--lib", "--target", "wasm32-unknown-unknown", "--profile", "wasm-release"];
    cargo_build("work", &[&wasm[..], &build::INLINE_LITTLE].concat())?;
    // The peer has no first load to keep small, so rustc may inline as usual.
    cargo_build("peer", &wasm)?;
    let built = build_folder().join("wasm32-unknown-unknown/wasm-release");
    wasm_tool::run("bindings", &[&built.join("work.wasm"), folder])?;
    let (ours, peer) = (folder.join("work_bg.wasm"), folder.join("peer.wasm"));
    fs::copy(built.join("peer.wasm"), &peer).map_err(|error| format!("cannot copy peer.wasm: {error}"))?;
    process::run(
        "vite",
        &["build", "--config", "tests/bench/vite.config.ts", "--logLevel", "warn"],
        &project::web(),
    )?;
    wasm_tool::run("bench", &[&ours, &peer])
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
    println!(
        "One at a time, both tell all followers of each commit; raft-rs has that answered, ours does not ask for it."
    );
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
        let per_put = |contestant| {
            let messages = samples.median("Node", load, contestant).map(|median| median.messages);
            messages.unwrap_or(0.0) / PUTS.parse().unwrap_or(1.0)
        };
        println!(
            "  messages a put: ours {:.2}, raft-rs {:.2}, with batch_append {:.2}",
            per_put("ours"),
            per_put("peer"),
            per_put("peer-batched")
        );
    }
    println!();
}

/// How much time the invariants add to a headless run, in per cent.
fn checks_share(samples: &Samples, host: &str, load: &str) -> Option<f64> {
    Some((samples.times(host, load, "ours-checked", "ours")? - 1.0) * 100.0)
}

fn print_goals(samples: &Samples) {
    let times = |host, load, ours, peer| samples.times(host, load, peer, ours).unwrap_or(f64::NAN);
    for host in HOSTS {
        let fair = times(host, "64", "separate", "peer-proposals");
        at_least(&format!("{host}: nothing shared, times raft-rs"), fair, "×", 2.0);

        let ratio = |load, peer| times(host, load, "ours", peer);
        at_least(&format!("{host}: 64 in flight, times raft-rs"), ratio("64", "peer"), "×", 3.0);
        at_least(
            &format!("{host}: 64 in flight, times raft-rs batched"),
            ratio("64", "peer-batched"),
            "×",
            1.0,
        );
        let both_batch = times(host, "64", "ours-proposals", "peer-proposals");
        at_least(&format!("{host}: both batch proposals, times raft-rs"), both_batch, "×", 1.0);
        at_least(&format!("{host}: one at a time, times raft-rs"), ratio("0", "peer"), "×", 3.0);
        for (load, title) in LOADS {
            let share = checks_share(samples, host, load).unwrap_or(f64::NAN);
            at_most(&format!("{host}: invariants on, {title}"), share, "%", MAX_FOR_CHECKS);
        }
    }
    for host in &HOSTS[1..] {
        for (load, title) in [("64", "64 in flight"), ("0", "one at a time")] {
            // raft-rs neither checks nor records.
            for (ours, what) in [("ours-queue", "queue of the page"), ("ours-page", "as on the page")] {
                let ratio = times(host, load, ours, "peer-queue");
                at_least(&format!("{host}: {what}, {title}, times raft-rs"), ratio, "×", 3.0);
            }
        }
        for (contestant, what, limit) in [
            ("ours", "queue in Rust", 0.25),
            ("ours-queue", "queue of the page", 0.4),
            ("ours-page", "as on the page", 0.4),
        ] {
            let median = samples.median(host, "0", contestant);
            let micros = median.map_or(f64::NAN, |median| median.seconds / median.messages * 1e6);
            at_most(&format!("{host}: a message, {what}"), micros, "µs", limit);
        }
    }
}
