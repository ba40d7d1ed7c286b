//! Searches 3, 4 and 5 replicas for the worst that a change allows.
//!
//! The work comes in short slices, so that a caller can show progress or stop. Budgets count runs and
//! never time, so a change, a seed and an effort give the same answer on every machine.

pub mod losses;
pub mod recovery;
mod shrink;
mod stalls;
pub mod walk;

use serde::{Deserialize, Serialize};

use super::model::moves::WhatIfMove as Move;
use super::model::state::{Cluster, SIZES, WhatIfRole};
use super::rules::Rules;
use super::rules::lines::Line;

use losses::LossSearch;
use stalls::StallSearch;

pub const DEFAULT_SEED: u64 = 1;
/// Slices at effort 1. Each tries every cluster size.
const SLICES: usize = 100;
const LOSS_RUNS_PER_SLICE: usize = 2_000;
const STALL_RUNS_PER_SLICE: usize = 25;
/// A change with very slow recoveries gets fewer runs, so that its search takes no longer.
const RECOVERY_MOVES_PER_SLICE: usize = 4_000;
pub const LOSS_RUNS_PER_SIZE: usize = SLICES * LOSS_RUNS_PER_SLICE;
/// After the first loss, the search goes on for this many slices to find a shorter one.
const SLICES_AFTER_LOSS: usize = 16;

/// From worst to mildest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "lowercase")]
pub enum WhatIfVerdict {
    /// Two different commands are applied at one index.
    Unsafe,
    /// The cluster gets stuck with every replica up.
    Stalls,
    /// The cluster gets stuck with a minority down.
    Fragile,
    #[serde(rename = "nothing found")]
    NothingFound,
}

impl WhatIfVerdict {
    /// Replays a run, and says what it shows. No other invariant counts: a change may break one of
    /// Raft's own rules and still lose nothing.
    pub(super) fn of_run(rules: &Rules, size: usize, moves: &[Move]) -> Self {
        let cluster = Cluster::new(size).after(rules, moves);
        let down = cluster.all().iter().filter(|replica| replica.is_down).count();
        if cluster.loss.is_some() {
            Self::Unsafe
        } else if 2 * down >= size || !recovery::is_stuck(&cluster, rules) {
            Self::NothingFound
        } else if down == 0 {
            Self::Stalls
        } else {
            Self::Fragile
        }
    }
}

pub struct Counterexample {
    pub verdict: WhatIfVerdict,
    pub size: usize,
    pub moves: Vec<Move>,
}

impl Counterexample {
    /// The number of moves, with a penalty for each that rests on a choice that Figure 2 leaves open: a
    /// partial batch, or a leader that accepts another leader's request. Such runs convince less.
    fn difficulty(&self, rules: &Rules) -> usize {
        let mut cluster = Cluster::new(self.size);
        let mut choices = 0;
        for &next in &self.moves {
            let trace = cluster.trace(rules, next);
            let receivers = trace.of(&[Line::AppendCommit]).map(|one| &cluster.replicas[one.replica]);
            choices += receivers.filter(|receiver| receiver.role == WhatIfRole::Leader).count();
            choices += usize::from(matches!(next, Move::Send { entries: Some(_), .. }));
        }
        self.moves.len() + 4 * choices
    }
}

pub struct Searcher {
    pub rules: Rules,
    pub worst: Option<Counterexample>,
    pub stalls: StallSearch,
    /// The same search on unchanged Raft, to compare recovery times.
    pub baseline: StallSearch,
    raft: Rules,
    losses: Vec<LossSearch>,
    slices_done: usize,
    slices: usize,
}

impl Searcher {
    pub fn new(rules: Rules, seed: u64, effort: usize) -> Self {
        Self {
            rules,
            worst: None,
            stalls: StallSearch::new(seed),
            baseline: StallSearch::new(seed),
            raft: Rules::raft(),
            losses: SIZES.map(|size| LossSearch::new(&Cluster::new(size), seed)).collect(),
            slices_done: 0,
            slices: SLICES * effort,
        }
    }

    pub fn runs(&self) -> usize {
        self.stalls.runs + self.losses.iter().map(|search| search.runs).sum::<usize>()
    }

    pub fn fraction(&self) -> f64 {
        self.slices_done as f64 / self.slices as f64
    }

    pub const fn is_done(&self) -> bool {
        self.slices_done >= self.slices
    }

    pub fn verdict(&self) -> WhatIfVerdict {
        self.worst.as_ref().map_or(WhatIfVerdict::NothingFound, |worst| worst.verdict)
    }

    pub fn advance(&mut self) {
        self.slices_done += 1;
        for (nth, size) in SIZES.enumerate() {
            // More replicas need more moves, so they would not shorten a known loss.
            let has_smaller_loss =
                |worst: &Counterexample| worst.verdict == WhatIfVerdict::Unsafe && worst.size < size;
            if self.worst.as_ref().is_some_and(has_smaller_loss) {
                break;
            }
            if let Some(moves) = self.losses[nth].advance(&self.rules, LOSS_RUNS_PER_SLICE) {
                self.consider(size, moves);
            }
            self.look_for_stall(size, WhatIfVerdict::Stalls);
            self.look_for_stall(size, WhatIfVerdict::Fragile);
        }
    }

    pub(super) fn look_for_stall(&mut self, size: usize, wanted: WhatIfVerdict) {
        let minority_down = wanted == WhatIfVerdict::Fragile;
        let most_moves = self.stalls.recovery_moves + RECOVERY_MOVES_PER_SLICE;
        for _ in 0..STALL_RUNS_PER_SLICE {
            if self.stalls.recovery_moves > most_moves {
                return;
            }
            if self.worst.as_ref().is_some_and(|worst| (worst.verdict, worst.size) <= (wanted, size)) {
                return;
            }
            if let Some(moves) = self.stalls.try_one(&self.rules, size, minority_down) {
                self.consider(size, moves);
            }
            if self.worst.is_none() {
                self.baseline.try_one(&self.raft, size, minority_down);
            }
        }
    }

    /// Keeps the run if its replay shows something worse, or the same more simply.
    fn consider(&mut self, size: usize, mut moves: Vec<Move>) {
        let judge = |moves: &[Move]| WhatIfVerdict::of_run(&self.rules, size, moves);
        let verdict = judge(&moves);
        if verdict == WhatIfVerdict::Unsafe {
            moves = shrink::renumber(moves, &|moves| judge(moves) == verdict);
            self.slices = self.slices.min(self.slices_done + SLICES_AFTER_LOSS);
        }
        let found = Counterexample { verdict, size, moves };
        let rank = |one: &Counterexample| (one.verdict, one.size, one.difficulty(&self.rules));
        let is_better = self.worst.as_ref().is_none_or(|worst| rank(&found) < rank(worst));
        if verdict != WhatIfVerdict::NothingFound && is_better {
            self.worst = Some(found);
        }
    }
}
