//! The bench `explore`: "Try every schedule" natively, beside the `raft` example of the crate `stateright`, and on
//! the page in Chromium. The native half needs Linux.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use super::samples::{at_least, at_most, median};
use super::{Options, build_folder, native_program, page};
use crate::build::Build;
use crate::process::{command, finish};
use crate::{Outcome, project};

const STATERIGHT: &str = "stateright@0.31.0";

/// Three servers, to depth 9. The example's own default of 12 needs more than 6 GB.
const PEER_ARGUMENTS: [&str; 3] = ["check", "3", "9"];

/// How long a person waits for a fault, in seconds.
const TIME_LIMIT: f64 = 30.0;

/// The unit of the times in `/proc/PID/stat`.
const TICKS_A_SECOND: f64 = 100.0;

struct Sample {
    states: f64,
    /// Processor time.
    seconds: f64,
    /// Peak resident memory.
    bytes: f64,
}

pub fn run(options: &Options) -> Outcome {
    natively(options)?;
    Build::Full.prepare_site()?;
    let numbers = page::measure(options, "explore")?;
    let of = |name: &str| numbers.get(name).copied().unwrap_or(f64::NAN);
    println!("  in Chromium, the {} states of the usual bounds:", of("states"));
    at_most("    a million states, by the clock", of("seconds") / of("states") * 1e6, "s", 10.0);
    at_most("    memory of the tab", of("mb"), "MB", 500.0);
    let found: Vec<_> =
        numbers.iter().filter_map(|(name, took)| Some((name.strip_prefix("found-")?, *took))).collect();
    let in_time = found.iter().filter(|(_, took)| *took <= TIME_LIMIT).count();
    at_least("rules that this or else the random search breaks within 30 s", in_time as f64, "", 28.0);
    for (rule, took) in found.iter().filter(|(_, took)| *took >= 2.0) {
        println!("    {rule}: {took:.1} s");
    }
    Ok(())
}

fn natively(options: &Options) -> Outcome {
    let (our_program, peer_program) = (native_program("explore", "explore")?, peer()?);
    let (mut ours, mut peers) = (Vec::new(), Vec::new());
    for _ in 0..options.rounds {
        ours.push(measure(&our_program, &[])?);
        peers.push(measure(&peer_program, &PEER_ARGUMENTS)?);
    }
    println!("  one thread, processor time, medians of {} runs", options.rounds);
    println!("  {:<44}{:>14}{:>16}{:>15}", "", "unique states", "states a second", "bytes a state");
    let row = |title: &str, samples: &[Sample]| {
        let middle = |of: fn(&Sample) -> f64| median(samples.iter().map(of).collect()).unwrap_or(f64::NAN);
        let (speed, size) = (middle(|one| one.states / one.seconds), middle(|one| one.bytes / one.states));
        println!("  {title:<44}{:>14}{speed:>16.0}{size:>15.0}", middle(|one| one.states));
        (speed, size)
    };
    let ours = row("our Raft", &ours);
    let peer = row("Stateright's raft example (another model)", &peers);
    at_least("our states a second, as a multiple of its", ours.0 / peer.0, "×", 3.0);
    at_most("our memory a state, as a share of its", 100.0 * ours.1 / peer.1, "%", 10.0);
    Ok(())
}

/// Builds the example unchanged, in the crate's own workspace and with its lock file, optimised as ours is.
fn peer() -> Outcome<PathBuf> {
    let root = build_folder().join("stateright");
    finish(
        command("cargo", &project::root())
            .args(["install", "--quiet", "--locked", STATERIGHT, "--example", "raft", "--root"])
            .arg(&root)
            .envs([("CARGO_PROFILE_RELEASE_LTO", "fat"), ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "1")]),
    )?;
    Ok(root.join("bin/raft"))
}

/// Runs a program on one processor, because the example starts a thread for each that it may use.
fn measure(program: &Path, arguments: &[&str]) -> Outcome<Sample> {
    let failed = |error: std::io::Error| format!("cannot measure {}: {error}", program.display());
    let mut taskset = command("taskset", &project::root());
    taskset.args(["--cpu-list", "0"]).arg(program).args(arguments).env("RUST_LOG", "off");
    let child = taskset.stdout(Stdio::piped()).spawn().map_err(failed)?;
    let read = |file: &str| fs::read_to_string(format!("/proc/{}/{file}", child.id())).map_err(failed);
    let mut kilobytes = 0.0;
    let seconds = loop {
        kilobytes = number_after(&read("status")?, "VmHWM:").unwrap_or(kilobytes);
        if let Some(seconds) = seconds_if_ended(&read("stat")?) {
            break seconds;
        }
        std::thread::sleep(Duration::from_millis(20));
    };
    let output = child.wait_with_output().map_err(failed)?;
    let text = String::from_utf8_lossy(&output.stdout);
    let states = text.split_once("Done.").and_then(|(_, rest)| number_after(rest, "unique="));
    let states = states.ok_or_else(|| format!("{} did not finish", program.display()))?;
    Ok(Sample { states, seconds, bytes: kilobytes * 1024.0 })
}

fn number_after(text: &str, label: &str) -> Option<f64> {
    text.split_once(label)?.1.trim_start().split(|next: char| !next.is_ascii_digit()).next()?.parse().ok()
}

/// User and system time, if the line of `/proc/PID/stat` is that of a zombie.
fn seconds_if_ended(stat: &str) -> Option<f64> {
    let fields: Vec<&str> = stat.rsplit_once(')')?.1.split_whitespace().collect();
    let ticks = |nth: usize| fields.get(nth)?.parse::<f64>().ok();
    (fields.first() == Some(&"Z")).then_some((ticks(11)? + ticks(12)?) / TICKS_A_SECOND)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_memory_and_time_are_read() {
        assert_eq!(number_after("states=15, unique=12, depth=4", "unique="), Some(12.0));
        assert_eq!(number_after("VmPeak:\t 9 kB\nVmHWM:\t  512 kB\n", "VmHWM:"), Some(512.0));
        assert_eq!(seconds_if_ended("7 (a) b) Z 1 7 7 0 -1 4 90 0 0 0 230 20 0 0"), Some(2.5));
        assert_eq!(seconds_if_ended("7 (raft) R 1 7 7 0 -1 4 90 0 0 0 230 20 0 0"), None);
    }
}
