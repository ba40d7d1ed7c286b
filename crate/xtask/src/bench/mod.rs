//! `cargo xtask bench`: measures speed and memory, and prints each figure beside its goal.

mod check;
mod cluster;
mod compare;
mod explore;
mod go_test;
mod grade;
mod length;
mod linearizability;
mod mistakes;
mod page;
mod program;
mod puzzles;
mod quick;
mod replica;
mod samples;
mod search;
mod show;
mod slow_places;
mod speed;
mod what_if;
mod work;

use std::num::NonZeroUsize;
use std::path::PathBuf;

use crate::{Outcome, process, project, setup};

struct Options {
    /// The number of runs per median.
    rounds: usize,
    /// Whether to watch the heap for the ten minutes that the goal is about, not just three.
    whole: bool,
    /// A checkout of RaftScope, to compare the page with.
    peer: Option<String>,
}

type Bench = (&'static str, fn(&Options) -> Outcome);

const BENCHES: [Bench; 20] = [
    ("speed", speed::run),
    ("work", work::run),
    ("length", length::run),
    ("cluster", cluster::run),
    ("page", page::run),
    ("program", program::run),
    ("search", search::run),
    ("mistakes", mistakes::run),
    ("check", check::run),
    ("go-test", go_test::run),
    ("show", show::run),
    ("slow-places", slow_places::run),
    ("explore", explore::run),
    ("puzzles", puzzles::run),
    ("what-if", what_if::run),
    ("replica", replica::run),
    ("compare", compare::run),
    ("quick", quick::run),
    ("grade", grade::run),
    ("linearizability", linearizability::run),
];

/// Max time that the invariants may add to a run, in per cent.
const MAX_FOR_CHECKS: f64 = 15.0;

/// Runs the named benches, or all if none is named.
pub fn named_benches(arguments: &[&str]) -> Outcome {
    let (flags, names): (Vec<&str>, Vec<&str>) =
        arguments.iter().partition(|argument| argument.starts_with("--"));
    let options = options(&flags)?;
    if let Some(name) = names.iter().find(|name| BENCHES.iter().all(|(bench, _)| bench != *name)) {
        return Err(format!("there is no bench {name:?}: {}", BENCHES.map(|(bench, _)| bench).join(" ")));
    }
    setup::prerequisites::check()?;
    for (name, bench) in BENCHES.iter().filter(|(name, _)| names.is_empty() || names.contains(name)) {
        println!("── {name}");
        bench(&options)?;
    }
    Ok(())
}

fn options(flags: &[&str]) -> Outcome<Options> {
    let mut options = Options { rounds: 5, whole: false, peer: None };
    for flag in flags {
        let usage = || format!("{flag}: use --rounds=N with N from 1 on, --whole or --peer=FOLDER");
        match flag.split_once('=') {
            Some(("--rounds", count)) => {
                options.rounds = count.parse::<NonZeroUsize>().map_err(|_| usage())?.get();
            }
            Some(("--peer", folder)) if !folder.is_empty() => options.peer = Some(folder.to_owned()),
            None if *flag == "--whole" => options.whole = true,
            _ => return Err(usage()),
        }
    }
    Ok(options)
}

/// The benches' own build folder, which all packages of `crate/benches` share.
fn build_folder() -> PathBuf {
    project::target().join("bench")
}

/// Builds a package of `crate/benches`.
fn cargo_build(package: &str, options: &[&str]) -> Outcome {
    let folder = project::root().join("crate/benches").join(package);
    let target = build_folder();
    let build = ["build", "--quiet", "--locked", "--target-dir", &target.to_string_lossy()];
    // A native bench does not want the user's flags either: its figures are compared with ours.
    process::finish(crate::build::wasm_command("cargo", &folder).args(build).args(options))
}

/// Builds a package of `crate/benches`, and returns the path of one of its programs.
fn native_program(package: &str, name: &str) -> Outcome<PathBuf> {
    cargo_build(package, &["--release", "--bins"])?;
    Ok(build_folder().join("release").join(name))
}

#[cfg(test)]
mod tests {
    use super::options;

    #[test]
    fn flags_are_read_and_wrong_ones_refused() {
        let read = options(&["--rounds=3", "--peer=../raftscope"]).expect("both are known");
        assert_eq!((read.rounds, read.whole, read.peer.as_deref()), (3, false, Some("../raftscope")));
        for wrong in ["--rounds=0", "--rounds", "--peer=", "--whole=1", "--other"] {
            assert!(options(&[wrong]).is_err(), "{wrong}");
        }
    }
}
