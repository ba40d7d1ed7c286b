//! Carries out one run of a test, without a word.

use std::collections::BTreeSet;
use std::rc::Rc;

use playground_sim::scenario::Scenario;

use crate::driver::Driver;
use crate::executor::TaskId;
use crate::faults::{Choice, Kind, Pinned, Placed, SHORT_MS};
use crate::machine::{Record, Thoroughness};
use crate::panics::Panic;
use crate::report::try_silently;

use super::stand_in::stand_in_for;
use super::{Body, Evidence, Move};

/// What a run costs, in heartbeats. A budget counts this and no real time, so every machine tries the same runs.
pub(super) type Work = u64;

const WORK_OF_RUN: Work = 30;
/// These come on top of a request's events.
const WORK_OF_REQUEST: Work = 4;
const WORK_OF_COMMAND: Work = 8;
const METHOD_CALLS_PER_WORK: u64 = 4;

/// Which cluster a run uses.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ClusterKind {
    Own,
    /// The test's own cluster, if nothing can stand in for it.
    StandIn,
}

/// All that decides a run.
#[derive(Clone)]
pub(super) struct Trial {
    pub(super) seed: u64,
    pub(super) cluster: ClusterKind,
    pub(super) faults: Vec<Placed>,
    pub(super) moves: Vec<Move>,
    pub(super) thoroughness: Thoroughness,
    pub(super) skips_lease_time: bool,
}

impl Trial {
    pub(super) const fn new(seed: u64, cluster: ClusterKind) -> Self {
        let thoroughness = Thoroughness::EachCommand;
        Self { seed, cluster, faults: Vec::new(), moves: Vec::new(), thoroughness, skips_lease_time: false }
    }
}

pub(super) struct Run {
    pub(super) driver: Rc<Driver>,
    pub(super) failure: Option<Failure>,
}

pub(super) struct Failure {
    /// It has the faults that have started.
    pub(super) trial: Trial,
    /// The words for each fault.
    pub(super) hits: Vec<String>,
    /// For each fault, how many requests could have got a fault before its own.
    pub(super) targets: Vec<usize>,
    pub(super) request_count: usize,
    /// The tasks that have sent a request.
    pub(super) tasks: BTreeSet<TaskId>,
    /// `None` unless there is exactly one fault.
    pub(super) pinned: Option<Pinned>,
    pub(super) panic: Panic,
    /// Whether a task or a condition was not done, although it had time for every lease.
    pub(super) is_stuck: bool,
    /// The run, if the test's own machine has failed in it. Another run may pass, if that machine is not deterministic.
    pub(super) of_machine: Option<Rc<Driver>>,
}

impl Failure {
    pub(super) fn is_like(&self, other: &Self) -> bool {
        // A machine's mismatch can show during any call, or at the test's end.
        if self.of_machine.is_some() || other.of_machine.is_some() {
            let title = |failure: &Self| Some(failure.of_machine.as_ref()?.machine_finding()?.title);
            return title(self) == title(other);
        }

        self.panic.place == other.panic.place
            && self.panic.prints_a_requests_error() == other.panic.prints_a_requests_error()
    }
}

pub(super) struct Runner<'a> {
    own: &'a Scenario,
    stand_in: Option<Scenario>,
    has_faults: bool,
    pub(super) body: Body<'a>,
    /// Of all runs so far.
    pub(super) work: Work,
    pub(super) evidence: Evidence,
}

impl<'a> Runner<'a> {
    pub(super) fn new(own: &'a Scenario, kinds: &[Kind], body: Body<'a>) -> Self {
        let has_faults = !kinds.is_empty();
        let hits_only_replicas = has_faults && kinds.iter().all(|kind| kind.hits_replica());
        let stand_in = stand_in_for(own).filter(|_| !hits_only_replicas);

        Self { own, stand_in, has_faults, body, work: 0, evidence: Evidence::default() }
    }

    pub(super) const fn has_stand_in(&self) -> bool {
        self.stand_in.is_some()
    }

    pub(super) fn is_on_stand_in(&self, cluster: ClusterKind) -> bool {
        cluster == ClusterKind::StandIn && self.has_stand_in()
    }

    /// Without a session, a client's retry after a replica's failure can apply its command twice.
    pub(super) const fn can_clients_notice_replicas(&self) -> bool {
        !self.own.client_settings.sessions
    }

    /// To a client, a replica's failure is a slow request. So the replica that stands in gets none.
    pub(super) fn kinds_at(&self, cluster: ClusterKind, kinds: &[Kind]) -> Vec<Kind> {
        kinds.iter().copied().filter(|kind| !(kind.hits_replica() && self.is_on_stand_in(cluster))).collect()
    }

    pub(super) fn driver(&self, trial: &Trial, choice: Choice) -> Rc<Driver> {
        let scenario = match (trial.cluster, &self.stand_in) {
            (ClusterKind::StandIn, Some(stand_in)) => stand_in,
            _ => self.own,
        };

        let driver = Driver::new(Scenario { seed: trial.seed, ..scenario.clone() });
        if self.has_faults {
            driver.faults.start(choice);
        }
        if self.is_on_stand_in(trial.cluster) {
            driver.skip_invariants();
        }
        driver.faults.skips_lease_time.set(trial.skips_lease_time);
        driver.thoroughness.set(trial.thoroughness);
        Rc::new(driver)
    }

    pub(super) fn run(&mut self, trial: &Trial) -> Run {
        self.run_with(trial, Choice::Exactly(trial.faults.clone()))
    }

    pub(super) fn run_with(&mut self, trial: &Trial, choice: Choice) -> Run {
        let driver = self.driver(trial, choice.clone());
        let result = try_silently(&driver, || (self.body)(&driver, &trial.moves));
        self.work += work_of(&driver);

        if driver.needs_own_cluster.get()
            && self.stand_in.take().is_some()
            && trial.cluster == ClusterKind::StandIn
        {
            return self.run_with(trial, choice);
        }

        let failure = match result {
            Ok(()) => {
                self.evidence.add(&driver);
                None
            }
            Err(_) if is_no_failure_of_the_test(&driver) => None,
            Err(panic) => Some(failure_of(&driver, trial, panic)),
        };
        Run { driver, failure }
    }

    /// Runs the trial, and returns its failure if that is like this one.
    pub(super) fn failure_like(&mut self, known: &Failure, trial: &Trial) -> Option<Failure> {
        self.run(trial).failure.filter(|failure| failure.is_like(known))
    }
}

fn work_of(driver: &Driver) -> Work {
    let of_machine = |record: &Record| {
        record.count() as u64 * WORK_OF_COMMAND + record.method_calls() / METHOD_CALLS_PER_WORK
    };
    let of_requests = driver.request_count() as u64 * WORK_OF_REQUEST;

    WORK_OF_RUN + driver.moment().processed + of_requests + driver.machine_record().map_or(0, of_machine)
}

fn is_no_failure_of_the_test(driver: &Driver) -> bool {
    if driver.violated.get().is_some() || driver.machine_record().is_some_and(Record::has_failed) {
        return false;
    }

    // The test has chosen how long a run may be, and a long fault need not fit in.
    let has_long_fault = driver.faults.hits.borrow().iter().any(|hit| hit.fault.ms > SHORT_MS);
    driver.faults.has_disturbed_test.get() || (has_long_fault && driver.is_over())
}

fn failure_of(driver: &Rc<Driver>, trial: &Trial, panic: Panic) -> Failure {
    let hits = driver.faults.hits.borrow();
    let faults: Vec<Placed> = hits.iter().map(|hit| hit.fault).collect();

    let sent = driver.targets();
    let target_of = |fault: &Placed| sent.iter().position(|sent| sent.place == fault.place);
    let targets = faults.iter().filter_map(target_of).collect();

    let of_machine = driver.machine_record().is_some_and(Record::has_failed).then(|| Rc::clone(driver));

    // Only a machine's failure can need the slowest checks again.
    let thoroughness = match trial.thoroughness {
        Thoroughness::AllPairs if of_machine.is_none() => Thoroughness::EachCommand,
        same => same,
    };

    Failure {
        trial: Trial { faults, thoroughness, ..trial.clone() },
        hits: driver.fault_texts(),
        targets,
        tasks: sent.iter().map(|sent| sent.place.source.task).collect(),
        request_count: driver.request_count(),
        pinned: if let [only] = &hits[..] { Some(Pinned::of(only)) } else { None },
        is_stuck: driver.faults.has_used_up_lease_time.get(),
        of_machine,
        panic,
    }
}
