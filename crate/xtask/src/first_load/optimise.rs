//! The options of rustc, the linker and wasm-opt.
//!
//! They were chosen by measuring size and speed, together with `opt-level` of the profile `wasm-release` in
//! Cargo.toml.

use std::path::Path;

use crate::process::run;
use crate::{Outcome, project};

/// For cargo: inlines only functions that are small or marked `#[inline]`, and unrolls only tiny loops. The core is
/// about as fast as without these options, and the first load 8 kB smaller. An inline threshold of 100 would add
/// 1.2 kB and no speed where the engine reads branch hints.
pub const INLINE_LITTLE: [&str; 2] = [
    "--config",
    "target.wasm32-unknown-unknown.rustflags=[\"-Cllvm-args=-inline-threshold=70 -unroll-threshold=40 \
     -unroll-partial-threshold=0\"]",
];

/// For cargo: has the linker put each constant into a data segment of its own and note where pointers are, so that
/// `constants.rs` can split them.
///
/// The constants begin just above address 0x110000. That is also the number after the last `char`, so it is all
/// over code that handles text, and a constant there would seem to be read by this code.
pub const SEPARATE_CONSTANTS: [&str; 2] = [
    "--config",
    "target.wasm32-unknown-unknown.rustflags=[\"-Clink-arg=--no-merge-data-segments\", \
     \"-Clink-arg=--emit-relocs\", \"-Clink-arg=--global-base=1114368\"]",
];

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
    wasm_opt(wasm, &[&AFTER_SPLIT[..], &OPTIMISE, &FOR_GZIP, &STRIP].concat())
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
