//! Searches for a position from which the cluster does not recover.

use crate::model::moves::{MOST_MOVES, WhatIfFate as Fate, WhatIfMove as Move};
use crate::model::state::Cluster;
use crate::rules::Rules;

use super::recovery::{Outcome, is_stuck, recover};
use super::shrink::{renumber, shrink};
use super::walk::{Random, Walk};

/// A stuck run ends with up to this many moves of the failed recovery.
const MOVES_SHOWN: usize = 6;
/// It takes up to this many if no changed line has decided differently yet.
const MOST_MOVES_SHOWN: usize = 24;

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

    /// In milliseconds, rounded to tens.
    pub fn mean_recovery(&self) -> Option<u32> {
        self.recovery_time.checked_div(self.recoveries).map(|mean| (mean as u32 + 5) / 10 * 10)
    }

    /// Tries one run. Returns its moves, shrunk, if it gets stuck or happens to lose data.
    pub fn try_one(&mut self, rules: &Rules, size: usize, minority_down: bool) -> Option<Vec<Move>> {
        let start = Cluster::new(size);
        let mut walk = Walk::new(&start);
        walk.extend(rules, &mut self.random, self.runs % 9);
        self.runs += 1;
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
            Outcome::Recovered(time) if minority_down => {
                self.recoveries += 1;
                self.recovery_time += time as u64;
            }
            Outcome::Stuck if faults + MOST_MOVES_SHOWN <= MOST_MOVES && is_stuck(&cluster, rules) => {
                moves.truncate(faults);
                let fails = |moves: &[Move]| is_stuck(&start.after(rules, moves), rules);
                let mut moves = renumber(shrink(moves, &fails), &fails);
                moves.extend(first_attempts(&start.after(rules, &moves), rules));
                return Some(moves);
            }
            Outcome::LostData if moves.len() <= MOST_MOVES => {
                return Some(shrink(moves, &|moves| start.after(rules, moves).loss.is_some()));
            }
            Outcome::LostData | Outcome::ReachedLimit => self.unjudged += 1,
            Outcome::Recovered(_) | Outcome::Stuck => {}
        }
        None
    }
}

/// The start of the failed recovery, up to its first repetition. A cluster can be stuck from the very
/// beginning, and a run without moves would show nothing.
fn first_attempts(stuck: &Cluster, rules: &Rules) -> Vec<Move> {
    let mut recovery = Vec::new();
    recover(stuck, rules, 0, &mut recovery);
    // These stand for replies that come too late to matter, and would read as faults.
    recovery.retain(|next| !matches!(next, Move::Send { fate: Fate::DropReply, .. }));
    let mut cluster = *stuck;
    let mut shown = Vec::new();
    for next in recovery.into_iter().take(MOST_MOVES_SHOWN) {
        let mut after = cluster;
        if after.play(rules, next).is_err() || !is_stuck(&after, rules) {
            break;
        }
        let repeats = after == cluster && shown.contains(&next);
        if cluster.has_diverged && (repeats || shown.len() >= MOVES_SHOWN) {
            break;
        }
        if !repeats {
            shown.push(next);
        }
        cluster = after;
    }
    shown
}
