//! Runs a module with counters in it, and reads them.
//!
//! A counter is a global variable. The script that uses the module prints all counters at its end
//! (`web/build/first-use/counters.ts`).

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Stdio;

use walrus::ir::Value;
use walrus::{ConstExpr, FunctionBuilder, GlobalId, Module, ValType};

use super::module;
use xtask::process::{command, run};
use xtask::{Outcome, project};

/// Counts by the number of the counter, without those that are zero.
pub type Counts = BTreeMap<usize, u64>;

/// Counters by their numbers.
pub type Counters = BTreeMap<usize, GlobalId>;

/// The prefix of the exported functions that read the counters.
const READER: &str = "readCounters";

/// One call reads many counters, so that the module needs few exports. A function may have 1,000 results.
const COUNTERS_PER_READER: usize = 100;

/// Adds a counter for each number: an i64 that starts at zero.
pub fn add_counters(module: &mut Module, numbers: impl Iterator<Item = usize>) -> Counters {
    let mut counters = Vec::new();
    for number in numbers {
        let zero = ConstExpr::Value(Value::I64(0));
        counters.push((number, module.globals.add_local(ValType::I64, true, false, zero)));
    }

    for (index, group) in counters.chunks(COUNTERS_PER_READER).enumerate() {
        export_reader(module, &format!("{READER}{index}"), group);
    }
    counters.into_iter().collect()
}

/// Exports a function that returns the number and the count of each of these counters.
fn export_reader(module: &mut Module, name: &str, counters: &[(usize, GlobalId)]) {
    let results = vec![ValType::I64; 2 * counters.len()];
    let mut reader = FunctionBuilder::new(&mut module.types, &[], &results);
    for &(number, counter) in counters {
        reader.func_body().i64_const(number as i64).global_get(counter);
    }

    let reader = reader.finish(Vec::new(), &mut module.funcs);
    module.exports.add(name, reader);
}

/// Writes a module with counters to a temporary file beside `wasm`, and returns what `profile` counts with it.
pub fn counts(
    with_counters: &mut Module,
    wasm: &Path,
    profile: impl FnOnce(&Path) -> Outcome<Counts>,
) -> Outcome<Counts> {
    let file = wasm.with_extension("counting.wasm");
    module::write(with_counters, &file)?;
    let counts = profile(&file)?;
    fs::remove_file(&file).map_err(|error| format!("cannot remove {}: {error}", file.display()))?;
    Ok(counts)
}

/// Uses the core as a first visitor of the page would.
pub fn first_use(core: &Path, options: &[&str]) -> Outcome<Counts> {
    run(
        "vite",
        &["build", "--config", "build/first-use/vite.config.ts", "--logLevel", "warn"],
        &project::web(),
    )?;
    run_script("node_modules/.first-use/first-use.js", options, core)
}

/// Runs a script of `web` in Node on a module with counters, and reads the counts that it prints.
pub fn run_script(script: &str, arguments: &[&str], wasm: &Path) -> Outcome<Counts> {
    let output = command("node", &project::web())
        .arg(script)
        .args(arguments)
        .arg(wasm)
        .stderr(Stdio::inherit())
        .output()
        .map_err(|error| format!("cannot run node: {error}"))?;
    if !output.status.success() {
        return Err(format!("{script} failed"));
    }
    read(&String::from_utf8_lossy(&output.stdout))
}

/// Reads lines of a counter's number and its count.
fn read(lines: &str) -> Outcome<Counts> {
    let parse = |line: &str| {
        let (number, count) = line.split_once(' ')?;
        Some((number.parse().ok()?, count.parse().ok()?))
    };
    lines
        .lines()
        .map(|line| parse(line).ok_or_else(|| format!("not a counter and its count: {line}")))
        .collect()
}
