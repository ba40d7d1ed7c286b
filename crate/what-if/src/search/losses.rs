//! Searches for a run that loses data, from one position.
//!
//! Like a coverage-guided fuzzer, it keeps a corpus of runs that reach unusual states, and extends them.

use std::collections::BTreeMap;

use crate::model::moves::{MAX_MOVES, WhatIfMove as Move};
use crate::model::state::{Cluster, WhatIfRole as Role, WhatIfRpcName as RpcName};
use crate::rules::Rules;

use super::shrink::shrink;
use super::walk::{Random, Walk};

/// The corpus starts over after this many runs, to keep them varied.
const RUNS_PER_CORPUS: usize = 20_000;

pub struct LossSearch {
    pub start: Cluster,
    pub runs: usize,
    random: Random,
    /// The first run is the empty one.
    corpus: Vec<Walk>,
    /// How often each run of the corpus has been extended.
    uses: Vec<u32>,
    /// Where the corpus has a run with these features.
    index_by_features: BTreeMap<u64, usize>,
}

impl LossSearch {
    pub fn new(start: &Cluster, seed: u64) -> Self {
        let random = Random::new(seed, start.size);
        let corpus = vec![Walk::new(start)];
        Self { start: *start, runs: 0, random, corpus, uses: vec![0], index_by_features: BTreeMap::new() }
    }

    /// Tries up to `runs` more runs. Stops at the first loss, and returns it shrunk.
    pub fn advance(&mut self, rules: &Rules, runs: usize) -> Option<Vec<Move>> {
        self.advance_to(rules, runs, |cluster| cluster.loss.is_some())
    }

    /// Like `advance`, but stops at the first run that ends in a harmed cluster.
    pub fn advance_to(
        &mut self,
        rules: &Rules,
        runs: usize,
        is_harmed: fn(&Cluster) -> bool,
    ) -> Option<Vec<Move>> {
        let mut walk = Walk::new(&self.start);
        for _ in 0..runs {
            self.runs += 1;
            if self.runs.is_multiple_of(RUNS_PER_CORPUS) {
                self.start_over();
            }
            let parent = self.pick();
            walk.copy_from(&self.corpus[parent]);
            walk.extend(rules, &mut self.random, 1 + self.runs % 5);
            if walk.moves.len() > MAX_MOVES {
                continue;
            }
            if is_harmed(&walk.cluster) {
                self.start_over();
                return Some(shrink(walk.moves, &|moves| is_harmed(&self.start.after(rules, moves))));
            }
            self.add_to_corpus(&walk);
        }
        None
    }

    /// Prefers runs that have been extended less often, which are the newer and rarer ones.
    fn pick(&mut self) -> usize {
        if self.random.percent(10) {
            return 0;
        }
        let (one, other) = (self.random.below(self.corpus.len()), self.random.below(self.corpus.len()));
        let picked = if self.uses[one] <= self.uses[other] { one } else { other };
        self.uses[picked] += 1;
        picked
    }

    fn start_over(&mut self) {
        self.uses.truncate(1);
        self.corpus.truncate(1);
        self.index_by_features.clear();
    }

    /// Keeps two runs for each set of features. A slightly longer run may replace one, for variety.
    fn add_to_corpus(&mut self, walk: &Walk) {
        let key = features(&walk.cluster) * 2 + self.random.below(2) as u64;
        let index = *self.index_by_features.entry(key).or_insert(self.corpus.len());
        match self.corpus.get_mut(index) {
            None => {
                self.corpus.push(walk.clone());
                self.uses.push(0);
            }
            Some(stored) if walk.moves.len() <= stored.moves.len() + 2 => stored.copy_from(walk),
            Some(_) => {}
        }
    }
}

/// A coarse summary of what is unusual in a state. It only steers the search, and judges nothing.
fn features(cluster: &Cluster) -> u64 {
    let applied = cluster.applied.last_index();
    let (mut leaders, mut max_conflicts) = (0, 0);
    let (mut winner_lacks_applied, mut match_too_high, mut commit_past_log) = (false, false, false);
    let mut leaders_share_term = false;
    for (me, own) in cluster.all().iter().enumerate() {
        let last = (own.log.last_term(), own.log.last_index());
        let (mut voters, mut conflicts) = (0, 0);
        for (nth, peer) in cluster.all().iter().enumerate() {
            let shared = own.log.shared_with(&peer.log);
            voters += usize::from((peer.log.last_term(), peer.log.last_index()) <= last);
            conflicts += u64::from(shared < own.log.last_index().min(peer.log.last_index()));
            if own.role == Role::Leader && nth != me {
                match_too_high |= peer.term <= own.term && own.match_index[nth] > shared;
                leaders_share_term |= peer.role == Role::Leader && peer.term == own.term;
            }
        }
        if 2 * voters > cluster.size {
            max_conflicts = max_conflicts.max(conflicts);
            winner_lacks_applied |= own.log.shared_with(&cluster.applied) < applied;
        }
        leaders += u64::from(own.role == Role::Leader);
        commit_past_log |= own.commit_index > own.log.last_index();
    }

    let (mut held_past_applied, mut held_past_log) = (false, false);
    for rpc in cluster.held.iter().flatten() {
        if rpc.name == RpcName::AppendEntries && rpc.reply.is_none_or(|reply| reply.accepted) {
            let end = rpc.log_index + rpc.entries.last_index();
            held_past_applied |= end > applied + 1;
            held_past_log |= end > cluster.replicas[rpc.from].log.last_index();
        }
    }

    let flags = [
        cluster.has_diverged,
        leaders_share_term,
        applied > 0,
        winner_lacks_applied,
        match_too_high,
        commit_past_log,
        held_past_applied,
        held_past_log,
    ];
    flags.iter().fold(max_conflicts * 3 + leaders.min(2), |key, &flag| key * 2 + u64::from(flag))
}
