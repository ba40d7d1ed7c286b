//! The options of wasm-opt.
//!
//! They were chosen by measuring size and speed, together with `opt-level` of the profile `wasm-release` in
//! Cargo.toml.

use std::path::Path;

use xtask::process::run;
use xtask::{Outcome, project};

/// With many small functions, gzip finds more repetition.
const OPTIMISE: [&str; 2] = ["-O3", "--one-caller-inline-max-function-size=20"];

/// Splitting needs the constants in separate segments. Afterwards functions are sorted by name, so names stay too.
const KEEP_SEGMENTS_AND_NAMES: [&str; 2] = ["--skip-pass=memory-packing", "-g"];

/// Puts functions with similar names side by side, and drops alignment, a hint that engines do not need. With the
/// small functions of [`OPTIMISE`] this saves 7 % after gzip.
const FOR_GZIP: [&str; 2] = ["--reorder-functions-by-name", "--dealign"];

/// Makes the first file another 4 % smaller, at the same speed.
///
/// `--low-memory-unused` lets wasm-opt fold additions into the offsets of loads and stores. It is safe because the
/// lowest addresses are the far end of the stack. `--merge-similar-functions` joins functions that differ only in
/// constants. `--rereloop` rebuilds loops and branches from plain jumps; [`OPTIMISE`] has to follow it.
const AFTER_SPLIT: [&str; 11] = [
    "--low-memory-unused",
    "--optimize-added-constants-propagate",
    "--merge-similar-functions",
    "--rse",
    "--simplify-locals",
    "--vacuum",
    "--coalesce-locals",
    "--reorder-locals",
    "--vacuum",
    "--flatten",
    "--rereloop",
];

/// Removes what the split has left unused or double.
const TIDY: [&str; 3] =
    ["--duplicate-function-elimination", "--remove-unused-module-elements", "--memory-packing"];

const STRIP: [&str; 3] = ["--strip-debug", "--strip-producers", "--strip-target-features"];

/// What rustc may emit for wasm32. wasm-opt rejects code with features that it was not told of.
const FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
];

pub fn before_split(wasm: &Path) -> Outcome {
    wasm_opt(wasm, &[&OPTIMISE[..], &KEEP_SEGMENTS_AND_NAMES].concat())
}

pub fn first_file(wasm: &Path) -> Outcome {
    // The file is small, so a second round takes only seconds.
    for _ in 0..2 {
        wasm_opt(wasm, &[&AFTER_SPLIT[..], &OPTIMISE, &["-O3"], &FOR_GZIP, &STRIP].concat())?;
    }
    Ok(())
}

/// Nobody waits for the second file at the start, and optimising it again would take twice as long as all other steps.
pub fn second_file(wasm: &Path) -> Outcome {
    wasm_opt(wasm, &[&TIDY[..], &FOR_GZIP, &STRIP].concat())
}

pub fn without_split(wasm: &Path) -> Outcome {
    wasm_opt(wasm, &[&OPTIMISE[..], &FOR_GZIP, &STRIP].concat())
}

/// Runs the `wasm-opt` of the npm package binaryen.
fn wasm_opt(wasm: &Path, options: &[&str]) -> Outcome {
    let wasm = wasm.to_string_lossy();
    run("wasm-opt", &[&FEATURES[..], options, &[&*wasm, "-o", &*wasm]].concat(), &project::root())
}
