//! The search on one cluster size.

use crate::model::moves::WhatIfMove as Move;
use crate::model::state::{Cluster, WhatIfRole};
use crate::rules::Rules;
use crate::rules::lines::Line;

use super::invariants::Broken;
use super::losses::LossSearch;
use super::shrink;
use super::stalls::StallSearch;
use super::verdict::WhatIfVerdict;
use super::walk::{Random, Walk};

/// Slices at effort 1.
const SLICES: usize = 100;
const LOSS_RUNS_PER_SLICE: usize = 2_000;
const STALL_RUNS_PER_SLICE: usize = 25;
/// Checking invariants after every move is slow, so it gets a few runs of its own.
const INVARIANT_RUNS_PER_SLICE: usize = 20;
const TURNS_PER_INVARIANT_RUN: usize = 8;
/// A change with very slow recoveries gets fewer runs, so that its search takes no longer.
const RECOVERY_MOVES_PER_SLICE: usize = 4_000;
pub const LOSS_RUNS_PER_SIZE: usize = SLICES * LOSS_RUNS_PER_SLICE;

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

pub struct SizeSearch {
    pub size: usize,
    pub worst: Option<Counterexample>,
    pub stalls: StallSearch,
    /// The same search on unchanged Raft, to compare recovery times.
    pub baseline: StallSearch,
    pub broken: Broken,
    raft: Rules,
    losses: LossSearch,
    random: Random,
    slices_done: usize,
    slices: usize,
}

impl SizeSearch {
    pub fn new(size: usize, seed: u64, effort: usize) -> Self {
        Self {
            size,
            worst: None,
            stalls: StallSearch::new(seed),
            baseline: StallSearch::new(seed),
            broken: Broken::default(),
            raft: Rules::raft(),
            losses: LossSearch::new(&Cluster::new(size), seed),
            random: Random::new(seed, 2),
            slices_done: 0,
            slices: SLICES * effort,
        }
    }

    pub const fn runs(&self) -> usize {
        self.stalls.runs + self.losses.runs
    }

    pub fn fraction(&self) -> f64 {
        self.slices_done as f64 / self.slices as f64
    }

    pub const fn is_done(&self) -> bool {
        self.slices_done >= self.slices
    }

    pub fn end_within(&mut self, slices: usize) {
        self.slices = self.slices.min(self.slices_done + slices);
    }

    pub fn verdict(&self) -> WhatIfVerdict {
        self.worst.as_ref().map_or(WhatIfVerdict::NothingFound, |worst| worst.verdict)
    }

    pub fn has_loss(&self) -> bool {
        self.verdict() == WhatIfVerdict::Unsafe
    }

    pub fn advance(&mut self, rules: &Rules) {
        self.slices_done += 1;
        if let Some(moves) = self.losses.advance(rules, LOSS_RUNS_PER_SLICE) {
            self.consider(rules, moves);
        }
        self.look_for_stalls(rules);
        if self.worst.is_none() {
            self.look_for_broken_invariants(rules);
        }
    }

    pub fn look_for_stalls(&mut self, rules: &Rules) {
        for wanted in [WhatIfVerdict::Stalls, WhatIfVerdict::Fragile] {
            let minority_down = wanted == WhatIfVerdict::Fragile;
            let max_moves = self.stalls.recovery_moves + RECOVERY_MOVES_PER_SLICE;
            for _ in 0..STALL_RUNS_PER_SLICE {
                if self.stalls.recovery_moves > max_moves || self.verdict() <= wanted {
                    break;
                }

                if let Some(moves) = self.stalls.try_one(rules, self.size, minority_down) {
                    self.consider(rules, moves);
                }
                if self.worst.is_none() {
                    self.baseline.try_one(&self.raft, self.size, minority_down);
                }
            }
        }
    }

    pub fn look_for_broken_invariants(&mut self, rules: &Rules) {
        for _ in 0..INVARIANT_RUNS_PER_SLICE {
            let mut walk = Walk::new(&Cluster::new(self.size));
            walk.extend(rules, &mut self.random, TURNS_PER_INVARIANT_RUN);
            if walk.cluster.loss.is_none() {
                self.broken.check_run(rules, self.size, &walk.moves);
            } else {
                self.consider_loss(rules, walk.moves);
            }
        }
    }

    /// Takes a run that loses data and has not been shrunk yet.
    pub fn consider_loss(&mut self, rules: &Rules, moves: Vec<Move>) {
        let start = Cluster::new(self.size);
        self.consider(rules, shrink::shrink(moves, &|moves| start.after(rules, moves).loss.is_some()));
    }

    /// Keeps the run if its replay shows something worse, or the same more simply.
    fn consider(&mut self, rules: &Rules, mut moves: Vec<Move>) {
        let verdict_of = |moves: &[Move]| WhatIfVerdict::of_run(rules, self.size, moves);
        let verdict = verdict_of(&moves);
        if verdict == WhatIfVerdict::Unsafe {
            moves = shrink::renumber(moves, &|moves| verdict_of(moves) == verdict);
        }

        let found = Counterexample { verdict, size: self.size, moves };
        let rank = |one: &Counterexample| (one.verdict, one.difficulty(rules));
        let is_better = self.worst.as_ref().is_none_or(|worst| rank(&found) < rank(worst));
        if verdict != WhatIfVerdict::NothingFound && is_better {
            self.worst = Some(found);
        }
    }
}
