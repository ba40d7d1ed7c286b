//! The classic bugs of a state machine. Each is found without a setting or an assertion, and its repair passes.

use std::cell::Cell;
use std::collections::{BTreeSet, HashSet};
use std::rc::Rc;

use playground_cluster::{Cluster, StateMachine, test};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Bug {
    None,
    TakesAnyOfAHashSet,
    ForgetsAField,
    AddsToTheOldState,
    SharesItsCounter,
    KeepsItsCache,
    ExpectsAWorker,
}

#[derive(Debug)]
struct Workers {
    idle: BTreeSet<u32>,
    jobs_started: Rc<Cell<u32>>,
    cached_count: Option<usize>,
    bug: Bug,
}

impl PartialEq for Workers {
    fn eq(&self, other: &Self) -> bool {
        self.idle == other.idle && self.jobs_started == other.jobs_started
    }
}

#[derive(Debug)]
enum Command {
    Join(u32),
    StartJob,
    Count,
}

impl Workers {
    fn start_job(&mut self) -> Option<u32> {
        let worker = match self.bug {
            Bug::TakesAnyOfAHashSet => HashSet::<&u32>::from_iter(&self.idle).into_iter().next(),
            Bug::ExpectsAWorker => Some(self.idle.first().expect("a worker is idle")),
            _ => self.idle.first(),
        };

        let worker = *worker?;
        self.jobs_started.set(self.jobs_started.get() + 1);
        self.idle.take(&worker)
    }
}

impl StateMachine for Workers {
    type Command = Command;
    type Answer = Option<u32>;
    type Snapshot = (BTreeSet<u32>, Rc<Cell<u32>>);

    fn apply(&mut self, command: &Command) -> Option<u32> {
        let cached_count = self.cached_count.take();

        match *command {
            Command::Join(worker) => self.idle.replace(worker),
            Command::StartJob => self.start_job(),
            Command::Count => Some(*self.cached_count.insert(cached_count.unwrap_or(self.idle.len())) as u32),
        }
    }

    fn snapshot(&self) -> Self::Snapshot {
        let jobs_started = match self.bug {
            Bug::ForgetsAField => Rc::default(),
            Bug::SharesItsCounter => Rc::clone(&self.jobs_started),
            _ => Rc::new(Cell::new(self.jobs_started.get())),
        };
        (self.idle.clone(), jobs_started)
    }

    fn restore(&mut self, (idle, jobs_started): Self::Snapshot) {
        if self.bug != Bug::AddsToTheOldState {
            self.idle.clear();
        }
        if self.bug != Bug::KeepsItsCache {
            self.cached_count = None;
        }

        self.idle.extend(idle);
        self.jobs_started.set(jobs_started.get());
    }
}

fn run(bug: Bug) {
    let new = move || Workers { idle: BTreeSet::new(), jobs_started: Rc::default(), cached_count: None, bug };

    Cluster::builder().machine(new).test(|cluster| {
        let [client] = cluster.clients();
        for worker in 1..=8 {
            client.call(Command::Join(worker));
        }
        for _ in 1..=9 {
            client.call(Command::Count);
            client.call(Command::StartJob);
        }
    });
}

#[test]
fn the_repair_passes() {
    run(Bug::None);
}

#[test]
#[should_panic(expected = "`apply` is not deterministic")]
fn the_order_of_a_hash_set() {
    run(Bug::TakesAnyOfAHashSet);
}

#[test]
#[should_panic(expected = "do not keep the state")]
fn a_forgotten_field() {
    run(Bug::ForgetsAField);
}

#[test]
#[should_panic(expected = "keeps some of the old state")]
fn a_restore_that_adds() {
    run(Bug::AddsToTheOldState);
}

#[test]
#[should_panic(expected = "shares data")]
fn a_snapshot_that_shares() {
    run(Bug::SharesItsCounter);
}

#[test]
#[should_panic(expected = "such as a cache")]
fn a_stale_cache() {
    run(Bug::KeepsItsCache);
}

#[test]
#[should_panic(expected = "a worker is idle")]
fn a_panic_in_apply() {
    run(Bug::ExpectsAWorker);
}
