//! The size of a seeded test's sample. `web/tests/unit/random.ts` reads the same switch.

/// `cargo xtask test --ci` asks for the small size. A seed that has ever failed must run with both sizes.
pub fn sample_size(full: u64, small: u64) -> u64 {
    let is_small = std::env::var("RAFT_PLAYGROUND_SAMPLE").is_ok_and(|size| size == "small");
    if is_small { small } else { full }
}
