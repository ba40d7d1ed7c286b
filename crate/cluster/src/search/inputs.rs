//! Looks for the smallest generated input with which a test fails in the same way.
//!
//! The strategy knows how to make a value simpler. We only tell it whether the test still fails.

use std::collections::BTreeMap;

use crate::faults::Placed;

use super::Search;
use super::runner::{ClusterKind, Failure, Trial, Work};

/// No further input is shrunk after this much work.
const MORE_INPUTS_BUDGET: Work = 400_000;

/// A strategy that can go on forever stops after this much work, or this many moves.
const ONE_INPUT_BUDGET: Work = 1_500_000;
const MAX_MOVES: usize = 20_000;

/// How many failing inputs are shrunk. A strategy tries each simplification once, so it can miss the smallest input.
const MAX_INPUTS: usize = 12;

/// At how many other requests a fault is tried, after a simplification has removed or changed its own.
const MAX_OTHER_PLACES: usize = 4;

/// A call of the strategy's `ValueTree`. A seed and a list of these name an input, which need not be `Clone`.
#[derive(Clone, Copy)]
pub(crate) enum Move {
    Simplify,
    Complicate,
}

/// The `Debug` text of an input. `None` if the strategy refuses the last move.
pub(crate) type Describe<'a> = &'a dyn Fn(u64, &[Move]) -> Option<String>;

impl Search<'_> {
    pub(super) fn input_text(&self, trial: &Trial) -> Option<String> {
        self.describe?(trial.seed, &trial.moves)
    }

    pub(super) fn with_smallest_input(&mut self, first: Failure) -> Failure {
        let end = self.runner.work + MORE_INPUTS_BUDGET;
        let mut best = self.shrink_input(first);
        let mut shrunk = 1;

        for nth in self.seeds_tried..self.seeds.len() {
            if shrunk == MAX_INPUTS || self.runner.work >= end {
                break;
            }
            let Some(other) = self
                .failure_at_random(self.seeds[nth], ClusterKind::StandIn)
                .filter(|other| other.is_like(&best))
            else {
                continue;
            };

            let other = self.shrink_input(other);
            shrunk += 1;
            if self.size_of(&other) < self.size_of(&best) {
                best = other;
            }
        }
        best
    }

    fn size_of(&self, failure: &Failure) -> impl Ord + use<> {
        let letters = self.input_text(&failure.trial).map_or(0, |text| text.len());
        (failure.trial.faults.len(), failure.request_count, letters)
    }

    fn shrink_input(&mut self, mut best: Failure) -> Failure {
        // Each fault that is left must move with its request.
        self.leave_out_faults(&mut best);
        if self.runner.is_on_stand_in(ClusterKind::StandIn) {
            self.improve(&mut best, |trial| trial.cluster = ClusterKind::StandIn);
        }

        let end = self.runner.work + ONE_INPUT_BUDGET;
        let mut trial = best.trial.clone();
        let mut fails = true;

        // After `Complicate`, a strategy often returns to an input that we know.
        let mut known = BTreeMap::from_iter(self.input_text(&trial).map(|text| (text, true)));

        while self.runner.work < end && trial.moves.len() < MAX_MOVES {
            trial.moves.push(if fails { Move::Simplify } else { Move::Complicate });
            let Some(text) = self.input_text(&trial) else { break };

            fails = *known.entry(text).or_insert_with(|| {
                let failure = self.failure_with_input(&best, &trial.moves);
                failure.map(|failure| best = failure).is_some()
            });
        }
        best
    }

    fn failure_with_input(&mut self, best: &Failure, moves: &[Move]) -> Option<Failure> {
        let trial = Trial { moves: moves.to_vec(), ..best.trial.clone() };
        let run = self.runner.run(&trial);
        if let Some(failure) = run.failure.filter(|failure| failure.is_like(best)) {
            return Some(failure);
        }

        // Without an earlier command, each later one moves up. So the faults are tried on the requests before theirs.
        let now_sent = run.driver.targets();
        for shift in 0..MAX_OTHER_PLACES {
            let moved = |(fault, &target): (&Placed, &usize)| {
                let sent = now_sent.get(target.checked_sub(shift)?)?;
                Some(Placed { place: sent.place, ..*fault })
            };
            let faults: Vec<Placed> = trial.faults.iter().zip(&best.targets).filter_map(moved).collect();

            if !faults.is_empty()
                && faults != trial.faults
                && let Some(failure) = self.runner.failure_like(best, &Trial { faults, ..trial.clone() })
            {
                return Some(failure);
            }
        }
        None
    }
}
