//! Identifies the engine that a submission was made with.

/// The project's golden runs and their hashes. Engines that agree on all of them count as the same.
const RUNS: &[u8] = include_bytes!("../../tests/trace_hashes.txt");

const NUMBER: u64 = fnv_1a(RUNS);

/// The program's version, and a number that changes whenever a golden run does.
#[must_use]
pub fn engine() -> String {
    format!("{}-{NUMBER:016x}", env!("CARGO_PKG_VERSION"))
}

/// Evaluated at compile time, so the text of the runs stays out of the binary.
const fn fnv_1a(bytes: &[u8]) -> u64 {
    let mut hash = 0xcbf2_9ce4_8422_2325_u64;
    let mut at = 0;
    while at < bytes.len() {
        hash = (hash ^ bytes[at] as u64).wrapping_mul(0x0000_0100_0000_01b3);
        at += 1;
    }
    hash
}
