//! The goal of a run.

use crate::check::Checker;
use crate::check::linearizability::{self, History, Model, check};
use crate::predicate::{EvalContext, Predicate};
use crate::sim::{Cluster, Record, Watcher};

/// The step limit of the linearizability check.
const STEPS: u64 = 100_000;

/// The parts of a goal. All must hold at the end.
#[derive(Clone, Debug, Default)]
pub struct Goal {
    /// The parts, in order.
    pub parts: Vec<GoalPart>,
    /// The parts that begin a new step.
    pub steps: Vec<usize>,
}

/// One part of a goal.
#[derive(Clone, Debug)]
pub struct GoalPart {
    /// The sentence for the student.
    pub says: String,
    /// The condition to check.
    pub test: Test,
    /// In which run.
    pub on: On,
}

/// The condition of a goal part.
#[derive(Clone, Debug)]
pub enum Test {
    /// A predicate, in its initial state.
    Holds(Predicate),
    /// Whether the clients' history is linearizable.
    Linearizable(bool),
}

/// The run in which a condition must hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum On {
    /// The run that the student sees.
    Run,
    /// The same actions on a Raft with every rule and every defense on.
    Correct,
}

/// Watches a run's invariants and the goal parts that apply to it.
#[derive(Clone, Debug)]
pub(super) struct GoalWatcher {
    pub checker: Checker,
    parts: Vec<GoalPart>,
    held: Vec<bool>,
    /// The parts that begin a new step. A step is passed once all its parts hold together.
    steps: Vec<usize>,
    steps_passed: usize,
    has_begun: bool,
}

impl GoalWatcher {
    /// Watches only the invariants until `begin` is called.
    pub fn new(parts: Vec<GoalPart>, steps: Vec<usize>) -> Self {
        let held = vec![false; parts.len()];
        Self { checker: Checker::default(), parts, held, steps, steps_passed: 0, has_begun: false }
    }

    /// Starts watching the goal.
    pub fn begin(&mut self, cluster: &Cluster) {
        self.has_begun = true;
        self.look(cluster, &[]);
    }

    fn look(&mut self, cluster: &Cluster, records: &[Record]) {
        let context = EvalContext { cluster, checker: &self.checker, records };
        for (part, held) in self.parts.iter_mut().zip(&mut self.held) {
            if let Test::Holds(predicate) = &mut part.test {
                predicate.see(&context);
                *held = predicate.holds(&context);
            }
        }
        self.apply_steps();
    }

    /// The parts of passed steps stay met, and the parts of later steps do not count yet.
    fn apply_steps(&mut self) {
        if let Some(&current) = self.steps[..self.steps_passed].last() {
            self.held[..current].fill(true);
        }

        while let Some(&next) = self.steps.get(self.steps_passed) {
            if self.held[..next].contains(&false) {
                self.held[next..].fill(false);
                return;
            }
            self.steps_passed += 1;
        }
    }

    /// Which of its parts hold at this moment.
    pub fn holding(&self, cluster: &Cluster) -> Vec<bool> {
        let tests = self.parts.iter().map(|part| &part.test);
        let holds = |(test, held): (&Test, &bool)| match test {
            Test::Holds(_) => *held,
            Test::Linearizable(wanted) => linearizable(cluster) == Some(*wanted),
        };
        tests.zip(&self.held).map(holds).collect()
    }

    /// An upper bound on the cost of one evaluation.
    pub fn cost(&self, replicas: usize) -> u64 {
        let costs = self.parts.iter().map(|part| match &part.test {
            Test::Holds(predicate) => predicate.cost(replicas),
            Test::Linearizable(_) => 1,
        });
        costs.sum()
    }
}

impl Watcher for GoalWatcher {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        self.checker.see(cluster, records);
        if self.has_begun {
            self.look(cluster, records);
        }
    }
}

/// Whether the clients' history is linearizable; `None` if the check hits its step limit.
fn linearizable(cluster: &Cluster) -> Option<bool> {
    match check(&History::of(cluster.clients()), Model::Store, STEPS).verdict {
        linearizability::HistoryVerdict::Linearizable => Some(true),
        linearizability::HistoryVerdict::NotLinearizable => Some(false),
        linearizability::HistoryVerdict::Unknown => None,
    }
}
