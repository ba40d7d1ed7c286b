//! Raft's invariants in this model, under the names that `explore` and the stage use.
//!
//! They never decide a verdict, because a change can break one and still lose nothing.

use playground_sim::check::Invariant;

use crate::model::moves::WhatIfMove as Move;
use crate::model::state::{Cluster, Replica, WhatIfRole as Role};
use crate::rules::Rules;

/// The invariants that some runs have broken, in the order that they first broke.
#[derive(Default)]
pub struct Broken(pub Vec<Invariant>);

impl Broken {
    pub fn add(&mut self, invariant: Invariant) {
        if !self.0.contains(&invariant) {
            self.0.push(invariant);
        }
    }

    fn require(&mut self, invariant: Invariant, holds: bool) {
        if !holds {
            self.add(invariant);
        }
    }

    pub fn check_run(&mut self, rules: &Rules, size: usize, moves: &[Move]) {
        let mut cluster = Cluster::new(size);
        let mut leaders: Vec<(i32, usize)> = Vec::new();
        // For each applied entry, the term of the replica that applied it first.
        let mut commit_terms: Vec<i32> = Vec::new();

        for &next in moves {
            let before = cluster;
            _ = cluster.play(rules, next);
            for &replica in &cluster.applied_by[commit_terms.len()..cluster.applied.entries().len()] {
                commit_terms.push(cluster.replicas[usize::from(replica)].term);
            }

            for (old, new) in before.all().iter().zip(cluster.all()) {
                self.check_replica(old, new, matches!(next, Move::Restart { .. }));
            }
            for leader in cluster.leaders() {
                let own = &cluster.replicas[leader];
                match leaders.iter().find(|(term, _)| *term == own.term) {
                    Some(&(_, first)) => self.require(Invariant::ElectionSafety, first == leader),
                    None => leaders.push((own.term, leader)),
                }

                let first_missing = commit_terms.get(own.log.shared_with(&cluster.applied) as usize);
                self.require(
                    Invariant::LeaderCompleteness,
                    first_missing.is_none_or(|&term| term >= own.term),
                );
            }
        }
        self.require(Invariant::StateMachineSafety, cluster.loss.is_none());
    }

    fn check_replica(&mut self, old: &Replica, new: &Replica, is_restart: bool) {
        self.require(Invariant::Monotone, new.term >= old.term);
        self.require(Invariant::Monotone, is_restart || new.commit_index >= old.commit_index);
        if old.role != Role::Leader || new.role != Role::Leader {
            return;
        }

        self.require(Invariant::LeaderAppendOnly, new.log.shared_with(&old.log) == old.log.last_index());
        self.require(
            Invariant::Monotone,
            new.match_index.iter().zip(&old.match_index).all(|(new, old)| new >= old),
        );
        if new.commit_index > old.commit_index {
            self.require(Invariant::CommitOwnTerm, new.log.term(new.commit_index) == new.term);
        }
    }
}
