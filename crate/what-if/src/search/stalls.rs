//! Searches for a position from which the cluster does not recover.

use crate::model::moves::{MAX_MOVES, WhatIfMove as Move};
use crate::model::state::Cluster;
use crate::rules::Rules;

use super::recovery::{RecoveryOutcome, is_stuck, recover};
use super::shrink::{renumber, shrink};
use super::until_stuck::until_stuck;
use super::walk::{Random, Walk};

const RUNS_PER_SPLIT_VOTE: usize = 16;

pub struct StallSearch {
    random: Random,
    pub runs: usize,
    /// Runs that got no verdict, because they reached a limit of the model.
    pub unjudged: usize,
    /// The moves of all recoveries, as a measure of work.
    pub recovery_moves: usize,
    /// The number and the total milliseconds of recoveries with a minority down.
    recoveries: u64,
    recovery_time: u64,
}

impl StallSearch {
    pub fn new(seed: u64) -> Self {
        Self {
            random: Random::new(seed, 1),
            runs: 0,
            unjudged: 0,
            recovery_moves: 0,
            recoveries: 0,
            recovery_time: 0,
        }
    }

    /// Over several searches, in milliseconds, rounded to tens.
    pub fn mean_recovery<'a>(searches: impl Iterator<Item = &'a Self> + Clone) -> Option<u32> {
        let time: u64 = searches.clone().map(|one| one.recovery_time).sum();
        let recoveries = searches.map(|one| one.recoveries).sum();
        time.checked_div(recoveries).map(|mean| (mean as u32 + 5) / 10 * 10)
    }

    /// Tries one run. Returns its moves, shrunk, if it gets stuck or happens to lose data.
    pub fn try_one(&mut self, rules: &Rules, size: usize, minority_down: bool) -> Option<Vec<Move>> {
        let start = Cluster::new(size);
        let mut walk = Walk::new(&start);
        walk.extend(rules, &mut self.random, self.runs % 9);
        self.runs += 1;

        // Turns rarely make everyone a candidate at once, least of all in a larger cluster.
        if self.runs.is_multiple_of(RUNS_PER_SPLIT_VOTE) {
            for replica in 0..size {
                walk.play(rules, Move::Timeout { replica });
            }
        }
        if minority_down {
            let mut running: Vec<usize> = (0..size).collect();
            for _ in 0..(size - 1) / 2 {
                let replica = running.swap_remove(self.random.below(running.len()));
                walk.play(rules, Move::Crash { replica });
            }
        }

        let Walk { cluster, mut moves, .. } = walk;
        let faults = moves.len();
        let outcome = recover(&cluster, rules, self.runs as u64, &mut moves);
        self.recovery_moves += moves.len() - faults;
        match outcome {
            RecoveryOutcome::Recovered(time) if minority_down => {
                self.recoveries += 1;
                self.recovery_time += time as u64;
            }
            RecoveryOutcome::Stuck if faults < MAX_MOVES && is_stuck(&cluster, rules) => {
                moves.truncate(faults);
                let Some(unshrunk) = until_stuck(rules, size, &moves) else {
                    self.unjudged += 1;
                    return None;
                };

                let fails = |moves: &[Move]| is_stuck(&start.after(rules, moves), rules);
                let moves = renumber(shrink(moves, &fails), &fails);
                return Some(until_stuck(rules, size, &moves).unwrap_or(unshrunk));
            }
            RecoveryOutcome::LostData if moves.len() <= MAX_MOVES => {
                return Some(shrink(moves, &|moves| start.after(rules, moves).loss.is_some()));
            }
            RecoveryOutcome::LostData | RecoveryOutcome::ReachedLimit | RecoveryOutcome::NeedsLongerLog => {
                self.unjudged += 1;
            }
            RecoveryOutcome::Recovered(_) | RecoveryOutcome::Stuck => {}
        }
        None
    }
}
