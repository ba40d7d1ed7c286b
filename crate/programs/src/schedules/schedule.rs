//! A schedule: a seed, a cluster's size, and a list of actions or a case to build.

use crate::engine::action::{TimedAction, write_script};
use crate::raft::{Micros, NodeSet};
use crate::run::RunSetup;
use crate::sim::Action;

use super::cases::Case;
use super::trial::{Purpose, TrialPlan};

/// In a schedule, datagrams take long enough for a fault to come between them.
pub const SCHEDULE_HOP: Micros = Micros(8_000);

/// Faults do not begin before this time, in ms.
pub const START_MS: u64 = 300;

/// Whether the `nth` schedule of a search is a brief one: the last 200 of each 300 are. Most bugs need only a few
/// faults, and a brief schedule costs about half as much.
pub const fn is_brief(nth: usize) -> bool {
    nth % 300 >= 100
}

/// Whether the `nth` schedule of a search forces a split vote. Once is enough, since that takes no luck.
pub const fn splits_votes(nth: usize) -> bool {
    nth % 300 == 37
}

/// Keeps all replicas apart until each has voted for itself. This has to be the first election: later, the former leader
/// would come back as a follower, and its timeout would end the split.
pub fn split_vote(replicas: u8) -> Vec<TimedAction> {
    let alone = NodeSet::first(replicas).iter().map(|id| vec![id]).collect();
    vec![
        TimedAction { at: Micros::ZERO, action: Action::Partition(alone).into() },
        TimedAction { at: SPLIT_VOTE_END, action: Action::HealAll.into() },
    ]
}

/// Later than any usual election timeout.
pub const SPLIT_VOTE_END: Micros = Micros(4_000_000);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Schedule {
    pub seed: u64,
    pub replicas: u8,
    pub script: Vec<TimedAction>,
    /// The case whose targeted run has made the script, or is to make it if the script is empty.
    pub case: Option<Case>,
}

impl Schedule {
    pub const fn new(seed: u64, replicas: u8, script: Vec<TimedAction>) -> Self {
        Self { seed, replicas, script, case: None }
    }

    pub const fn targeted(seed: u64, replicas: u8, case: Case) -> Self {
        Self { seed, replicas, script: Vec::new(), case: Some(case) }
    }

    pub fn plan(&self, purpose: Purpose) -> TrialPlan {
        let setup = RunSetup { test: empty_test(self.replicas), seed: self.seed, ..RunSetup::default() };
        let case = self.case.filter(|_| self.script.is_empty());
        TrialPlan { setup, actions: write_script(&self.script), case, purpose, ..TrialPlan::default() }
    }
}

/// A test file without requests or events of its own.
pub fn empty_test(replicas: u8) -> String {
    format!(r#"{{"lifetime":15,"replicas":{replicas},"requests":0,"max_packets":50000}}"#)
}
