//! Searches 3, 4 and 5 replicas for the worst that a change allows.
//!
//! The work comes in short slices, so that a caller can show progress or stop. Budgets count runs and
//! never time, so a change, a seed and an effort give the same answer on every machine.

mod enlarge;
pub mod invariants;
mod longer_logs;
pub mod losses;
pub mod one_size;
pub mod recovery;
mod shrink;
pub mod stalls;
pub mod until_stuck;
mod verdict;
pub mod walk;

use std::ops::RangeInclusive;

use super::rules::Rules;

use one_size::SizeSearch;
pub use verdict::WhatIfVerdict;

pub const DEFAULT_SEED: u64 = 1;
/// After the first loss, the search goes on for this many slices to find a shorter one.
const SLICES_AFTER_LOSS: usize = 16;
/// A larger cluster's run is only shown on request, and gets less of that work.
const SLICES_AFTER_LATER_LOSS: usize = 3;

pub struct Searcher {
    pub rules: Rules,
    /// From the smallest cluster up.
    pub sizes: Vec<SizeSearch>,
}

impl Searcher {
    pub fn new(rules: Rules, sizes: RangeInclusive<usize>, seed: u64, effort: usize) -> Self {
        Self { rules, sizes: sizes.map(|size| SizeSearch::new(size, seed, effort)).collect() }
    }

    pub fn runs(&self) -> usize {
        self.sizes.iter().map(SizeSearch::runs).sum()
    }

    pub fn fraction(&self) -> f64 {
        self.sizes.iter().map(SizeSearch::fraction).sum::<f64>() / self.sizes.len() as f64
    }

    pub fn finished(&self) -> Vec<&SizeSearch> {
        self.sizes.iter().filter(|one| one.is_done()).collect()
    }

    pub fn advance(&mut self) {
        for nth in 0..self.sizes.len() {
            if self.sizes[nth].is_done() {
                continue;
            }
            self.sizes[nth].advance(&self.rules);
            if !self.sizes[nth].has_loss() {
                continue;
            }

            let is_first = !self.sizes[..nth].iter().any(SizeSearch::has_loss);
            self.sizes[nth].end_within(if is_first { SLICES_AFTER_LOSS } else { SLICES_AFTER_LATER_LOSS });
            if self.sizes[nth].is_done() {
                self.pass_loss_on(nth);
            }
            // Nothing is worse than a loss, so the larger clusters wait until this one can be shown.
            return;
        }
    }

    fn pass_loss_on(&mut self, nth: usize) {
        let (smaller, larger) = self.sizes.split_at_mut(nth + 1);
        let Some(loss) = &smaller[nth].worst else { return };
        for search in larger.iter_mut().filter(|one| !one.has_loss()) {
            if let Some(moves) = enlarge::enlarge(&self.rules, &loss.moves, loss.size, search.size) {
                search.consider_loss(&self.rules, moves);
            }
        }
    }
}
