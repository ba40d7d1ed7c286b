//! Identifies the engine that a submission was made with.

use playground_sim::fnv;

/// The project's golden runs and their hashes. Engines that agree on all of them count as the same.
const RUNS: &[u8] = include_bytes!("../../tests/trace_hashes.txt");

/// Evaluated at compile time, so the text of the runs stays out of the binary.
const NUMBER: u64 = fnv::hash(RUNS);

/// The program's version, and a number that changes whenever a golden run does.
#[must_use]
pub fn engine() -> String {
    format!("{}-{NUMBER:016x}", env!("CARGO_PKG_VERSION"))
}
