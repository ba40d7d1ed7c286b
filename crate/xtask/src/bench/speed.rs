//! The bench `speed`: our Raft and store beside raft-rs, in processor time. `crate/benches/load` runs either side.
//!
//! Raft's `inline` and `cold` attributes exist for these loads and those of `work`, so run both before you change one.

use std::fmt;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use super::samples::{at_least, median};
use super::{Options, build_folder, cargo_build, native_program};
use crate::process::{self, command};
use crate::{Outcome, build, project, setup, wasm_tool};

/// With this load, half of our time goes into two checksums that the stored formats fix.
const CHECKSUM_LOAD: Load = Load { kind: Kind::Ordinary, keys: 100, batch_len: 64, value_len: 1_024 };

/// `crate/benches/load/src/commands.rs` describes them, in the same order.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Ordinary,
    UuidKeys,
    KeysInOrder,
    ChineseValues,
    Deletes,
    Sessions,
}

#[derive(Clone, Copy, PartialEq)]
struct Load {
    kind: Kind,
    keys: u32,
    batch_len: u32,
    value_len: u32,
}

#[derive(Clone, Copy, PartialEq)]
enum Host {
    Native,
    Node,
    Chromium,
}

/// The programs of one side.
struct Side {
    native: PathBuf,
    wasm: PathBuf,
}

pub fn run(options: &Options) -> Outcome {
    // The crate `raft` needs it.
    setup::protoc()?;
    setup::npm_packages()?;
    setup::wasm_target()?;

    // Unlike the other benches' scripts, this one needs no build of the page's core.
    let bundle = ["build", "--config", "tests/bench/vite.config.ts", "--ssr", "tests/bench/speed.ts"];
    process::run("vite", &[&bundle[..], &["--logLevel", "warn"]].concat(), &project::web())?;

    // The peer has no first load to keep small, so rustc may inline as usual.
    let sides = [Side::build("ours", &build::INLINE_LITTLE)?, Side::build("peer", &[])?];
    println!(
        "Commands per second of processor time, on five replicas; medians of {} runs, in turns",
        options.rounds
    );

    for (host, name, goal) in
        [(Host::Native, "natively", 2.0), (Host::Node, "in Node", 2.0), (Host::Chromium, "in Chromium", 1.5)]
    {
        let speedups = compare_all(name, &grid(), host, &sides, options.rounds)?;
        at_least(&format!("{name}: geometric mean, times raft-rs"), geometric_mean(&speedups), "×", goal);

        if host == Host::Native {
            let others = grid().into_iter().zip(speedups).filter(|(load, _)| *load != CHECKSUM_LOAD);
            let worst = others.map(|(_, speedup)| speedup).fold(f64::INFINITY, f64::min);
            at_least("natively: the worst load that checksums do not limit", worst, "×", 1.0);
        }
    }

    compare_all("other loads, natively", &other_loads(), Host::Native, &sides, options.rounds).map(drop)
}

fn grid() -> Vec<Load> {
    let mut loads = Vec::new();
    for keys in [100, 100_000] {
        for batch_len in [64, 1] {
            for value_len in [16, 128, 1_024] {
                loads.push(Load { kind: Kind::Ordinary, keys, batch_len, value_len });
            }
        }
    }
    loads
}

/// These show whether a gain on the grid is at the cost of other users.
fn other_loads() -> [Load; 5] {
    [Kind::UuidKeys, Kind::KeysInOrder, Kind::ChineseValues, Kind::Deletes, Kind::Sessions].map(|kind| Load {
        kind,
        keys: 100_000,
        batch_len: 64,
        value_len: 128,
    })
}

/// Prints a row for each load, and returns our speedups.
fn compare_all(
    title: &str,
    loads: &[Load],
    host: Host,
    sides: &[Side; 2],
    rounds: usize,
) -> Outcome<Vec<f64>> {
    println!("\n  {title:<56} {:>8} {:>12} {:>12}", "speedup", "ours, 1/s", "raft-rs, 1/s");

    let mut speedups = Vec::new();
    for &load in loads {
        let runs = (0..rounds).map(|_| run_both(load, host, sides)).collect::<Outcome<Vec<_>>>()?;
        let median_of =
            |figure: fn(&[f64; 2]) -> f64| median(runs.iter().map(figure).collect()).unwrap_or(f64::NAN);

        // The two runs of a round share whatever else the machine does at that time.
        let speedup = median_of(|[ours, peer]| peer / ours);
        let ours = f64::from(load.commands()) / median_of(|&[ours, _]| ours);
        let peer = f64::from(load.commands()) / median_of(|&[_, peer]| peer);

        println!("  {:<56} {speedup:>7.2}× {ours:>12.0} {peer:>12.0}", load.to_string());
        speedups.push(speedup);
    }
    Ok(speedups)
}

/// The seconds of each side.
fn run_both(load: Load, host: Host, [ours, peer]: &[Side; 2]) -> Outcome<[f64; 2]> {
    let (our_seconds, our_hash) = ours.run(load, host)?;
    let (peer_seconds, peer_hash) = peer.run(load, host)?;

    if our_hash != peer_hash {
        return Err(format!("{load}: the two sides end with different pairs"));
    }
    Ok([our_seconds, peer_seconds])
}

fn geometric_mean(numbers: &[f64]) -> f64 {
    numbers.iter().product::<f64>().powf(1.0 / numbers.len() as f64)
}

impl Side {
    /// Builds the WebAssembly as the page's core is built: with its optimizer, and branch hints from a short run.
    fn build(package: &str, wasm_options: &[&str]) -> Outcome<Self> {
        let profile = ["--target", setup::WASM_TARGET, "--profile", "wasm-release"];
        cargo_build(package, &[&profile, wasm_options].concat())?;

        let name = format!("{package}.wasm");
        let linked = build_folder().join(setup::WASM_TARGET).join("wasm-release").join(&name);
        let wasm = build_folder().join(&name);
        std::fs::copy(linked, &wasm).map_err(|error| format!("cannot copy {name}: {error}"))?;
        wasm_tool::run("bench-speed", &[&wasm])?;

        Ok(Self { native: native_program(package, package)?, wasm })
    }

    /// Runs the load in a new process, and returns its seconds and the hash of its pairs.
    fn run(&self, load: Load, host: Host) -> Outcome<(f64, String)> {
        let mut program = match host {
            Host::Native => Command::new(&self.native),
            Host::Node => self.script("node"),
            Host::Chromium => self.script("chromium"),
        };
        if host == Host::Chromium {
            program.env("CHROMIUM", setup::chromium()?.browser);
        }

        let output = program.args(load.arguments()).stderr(Stdio::inherit()).output();
        let output = output.map_err(|error| format!("{load}: {error}"))?;
        let line = String::from_utf8_lossy(&output.stdout);

        let result =
            line.split_once(' ').and_then(|(seconds, hash)| Some((seconds.parse().ok()?, hash.to_owned())));
        result.ok_or_else(|| format!("{load}: {program:?} failed"))
    }

    fn script(&self, host: &str) -> Command {
        let mut node = command("node", &project::web());
        node.args(["node_modules/.bench/speed.js", host]).arg(&self.wasm);
        node
    }
}

impl Load {
    /// Enough to put each key, and to take at least two snapshots.
    fn commands(self) -> u32 {
        (self.keys * 5 / 2).max(100_000)
    }

    fn arguments(self) -> [String; 5] {
        [self.kind as u32, self.keys, self.batch_len, self.value_len, self.commands()]
            .map(|number| number.to_string())
    }
}

impl fmt::Display for Load {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} keys, batches of {}, {} bytes", self.keys, self.batch_len, self.value_len)?;
        out.write_str(match self.kind {
            Kind::Ordinary => "",
            Kind::UuidKeys => ", UUIDs",
            Kind::KeysInOrder => ", in order",
            Kind::ChineseValues => ", Chinese",
            Kind::Deletes => ", deletes",
            Kind::Sessions => ", sessions",
        })
    }
}
