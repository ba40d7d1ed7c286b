//! Random numbers for a test and its tasks. They follow the seed, and leave the cluster's own numbers alone.

use std::cell::Cell;

use crate::panics::ensure;

/// One stream of the generator SplitMix64 (Steele, Lea and Flood, 2014).
///
/// It also draws the faults of `faults()`, and a pinned revision keeps the run that a seed gives. So `oorandom`, which
/// gives other numbers, cannot replace it.
#[derive(Clone, Debug)]
pub(crate) struct Random(Cell<u64>);

impl Random {
    /// The test has stream 0, and each task the next one.
    pub(crate) fn new(seed: u64, stream: u64) -> Self {
        // Without mixing, the streams of neighboring seeds would share their numbers.
        Self(Cell::new(mix(mix(seed).wrapping_add(stream))))
    }

    #[track_caller]
    pub(crate) fn below(&self, limit: u64) -> u64 {
        ensure!(limit > 0, "random_below: expected a limit of at least 1");

        self.0.set(self.0.get().wrapping_add(0x9e37_79b9_7f4a_7c15));
        let scaled = u128::from(mix(self.0.get())) * u128::from(limit);
        (scaled >> u64::BITS) as u64
    }
}

const fn mix(mut number: u64) -> u64 {
    number = (number ^ (number >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    number = (number ^ (number >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    number ^ (number >> 31)
}
