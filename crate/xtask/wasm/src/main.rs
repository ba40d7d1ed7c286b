//! The steps of the build that read and write WebAssembly files.
//!
//! Their libraries take a minute to compile. As a program of their own they compile while the core does, and xtask
//! starts in seconds. [`first_load`] explains how the full build keeps the page quick to load.

mod bindings;
mod first_load;

use std::path::Path;
use std::process::ExitCode;

use bindings::Names;
use first_load::{hints, optimise, profile};
use xtask::{CORE, DEBUGGER, Outcome, REST, project};

/// A WebAssembly module with nothing in it: the magic number and the version.
const EMPTY_MODULE: &[u8] = b"\0asm\x01\0\0\0";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let job = arguments.first().map_or("", String::as_str);
    let paths: Vec<&Path> = arguments.iter().skip(1).map(Path::new).collect();
    let outcome = match (job, paths.as_slice()) {
        ("full", [linked, folder]) => split_core(linked, folder),
        ("quick", [linked, folder]) => unsplit_core(linked, folder, Names::Drop),
        ("dev", [linked, folder]) => unsplit_core(linked, folder, Names::Keep),
        ("debugger-full", [linked, folder]) => optimized_debugger(linked, folder),
        ("debugger-quick", [linked, folder]) => bindings::generate(linked, folder, Names::Drop),
        ("debugger-dev" | "bindings", [linked, folder]) => bindings::generate(linked, folder, Names::Keep),
        ("bench-speed", [wasm]) => for_bench(wasm, "node_modules/.bench/speed.js", &["profile"]),
        ("bench-work", [wasm]) => for_bench(wasm, "node_modules/.bench/learn-work.js", &[]),
        _ => Err("only `cargo xtask` calls this program".to_owned()),
    };
    if let Err(reason) = outcome {
        eprintln!("{reason}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn split_core(linked: &Path, folder: &Path) -> Outcome {
    unsplit_core(linked, folder, Names::Keep)?;
    first_load::split_core(linked, &folder.join(CORE), &folder.join(REST))
}

fn unsplit_core(linked: &Path, folder: &Path, names: Names) -> Outcome {
    bindings::generate(linked, folder, names)?;
    bindings::declare_loader(folder)?;
    project::write(&folder.join(REST), EMPTY_MODULE)
}

/// No first visit loads the debugger, so its core is not split.
fn optimized_debugger(linked: &Path, folder: &Path) -> Outcome {
    bindings::generate(linked, folder, Names::Keep)?;
    optimise::without_split(&folder.join(DEBUGGER))
}

/// Optimizes a bench's module as the page's core is optimized. The script runs it for the branch hints.
fn for_bench(wasm: &Path, script: &str, arguments: &[&str]) -> Outcome {
    first_load::optimise_unsplit(wasm)?;
    hints::add(wasm, |file| profile::run_script(script, arguments, file))
}
