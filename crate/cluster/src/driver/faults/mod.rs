//! The faults of one run.
//!
//! This file chooses them, `inject.rs` carries them out, and `waiting.rs` lets the test wait for their end. Afterwards,
//! `steps.rs` tells the search where else a fault could have started or ended.

mod inject;
mod polls;
mod requests;
mod steps;
mod waiting;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::panic::Location;
use std::rc::Rc;

use playground_raft::kv::{Digest, Op};
use playground_raft::raft::Micros;
use playground_sim::scenario::ClientId;

use crate::executor::TaskId;
use crate::faults::{self, Choice, Hit, Kind, Place, Placed, SHORT_MS, Sent, Source};

use super::Driver;

use steps::Slept;
pub(crate) use steps::{Step, StepRequest};
pub(crate) use waiting::Limit;

/// How soon a request fails if its client is cut off, or if it will arrive late.
const ERROR_MS: u64 = 100;

/// How long a cut gives errors that soon. A program that retries at once would otherwise send thousands of requests.
const QUICK_ERRORS: Micros = Micros::from_millis(SHORT_MS);

/// A fault that waits for the right message of its request.
#[derive(Clone, Copy)]
struct Planned {
    fault: Placed,
    client: ClientId,
    /// The request's place in the clients' history.
    request: usize,
    /// A request that is lost because its client is cut off is no fault of its own.
    is_part_of_cut: bool,
}

/// What ends a fault.
#[derive(Clone, Copy)]
enum Ending {
    FailRequest(usize),
    Resume { client: ClientId },
    Restart(TaskId),
}

#[derive(Clone, Copy)]
struct Cut {
    since: Micros,
    until: Micros,
}

impl Cut {
    /// When a request that is sent now gives its error. The cut's end gives it at once, so the search can time the retry.
    fn error_ms(self, now: Micros) -> u64 {
        let usual_ms = if now < self.since.after(QUICK_ERRORS) { ERROR_MS } else { SHORT_MS };
        usual_ms.min(self.until.0.saturating_sub(now.0).div_ceil(1000))
    }
}

/// A task's request.
#[derive(Clone, Copy)]
struct TaskRequest {
    /// Its place in the clients' history.
    request: usize,
    sent: Sent,
    sent_at: Micros,
    /// When it times out.
    deadline: Micros,
    /// False during a cut, and after `stop_faults`.
    can_be_hit: bool,
}

#[derive(Default)]
pub(crate) struct Faults {
    /// `None` in a test without faults.
    choice: RefCell<Option<Choice>>,
    /// Whether the test has called `stop_faults`.
    pub(crate) is_stopped: Cell<bool>,
    requests: RefCell<Vec<TaskRequest>>,
    sleeps: RefCell<Vec<Slept>>,
    /// How many requests have come from each source.
    rounds: RefCell<BTreeMap<Source, u64>>,
    planned: RefCell<Vec<Planned>>,
    /// Sorted by time.
    endings: RefCell<Vec<(Micros, Ending)>>,
    cuts: RefCell<BTreeMap<ClientId, Cut>>,
    pub(crate) hits: RefCell<Vec<Hit>>,
    /// When all faults so far are over, and the replicas have recovered.
    pub(crate) over_at: Cell<Micros>,
    pub(crate) replica_hit_until: Cell<Micros>,

    /// Whether the test or a task has read the time.
    pub(crate) has_read_clock: Cell<bool>,
    /// How often the test itself has done something to the replicas.
    pub(crate) test_actions: Cell<u32>,
    /// Whether one of our faults has got in the way of that. Such a run does not count.
    pub(crate) has_disturbed_test: Cell<bool>,

    /// Whether the test's waits get no extra time for leases. That makes the run of a stuck task short.
    pub(crate) skips_lease_time: Cell<bool>,
    /// Whether a wait has timed out although it had that extra time.
    pub(crate) has_used_up_lease_time: Cell<bool>,

    /// Only a run that is reported has this. It shows what the program does anyway.
    pub(crate) run_without_faults: RefCell<Option<Rc<Driver>>>,

    pub(crate) has_answered_a_task: Cell<bool>,
    /// The line and the timeout in milliseconds of a task's request that got no answer.
    pub(crate) unanswered: Cell<Option<(&'static Location<'static>, u64)>>,
}

impl Faults {
    pub(crate) fn start(&self, choice: Choice) {
        self.choice.replace(Some(choice));
    }

    pub(crate) fn are_on(&self) -> bool {
        self.choice.borrow().is_some()
    }

    pub(crate) fn next_ending(&self) -> Micros {
        self.endings.borrow().first().map_or(Micros::NEVER, |&(at, _)| at)
    }

    /// When the request was sent at which the first fault started.
    pub(crate) fn first_at(&self) -> Option<Micros> {
        self.hits.borrow().iter().map(|hit| hit.asked).min()
    }

    /// Whether any request could have got a fault.
    pub(crate) fn has_a_target(&self) -> bool {
        self.requests.borrow().iter().any(|request| request.can_be_hit)
    }

    /// The faults that have started, or are about to.
    fn count(&self) -> usize {
        let planned = self.planned.borrow().iter().filter(|planned| !planned.is_part_of_cut).count();
        self.hits.borrow().len() + planned
    }

    fn next_place(&self, source: Source) -> Place {
        let mut rounds = self.rounds.borrow_mut();
        let round = rounds.entry(source).or_default();
        *round += 1;
        Place { source, round: *round }
    }
}

impl Driver {
    /// The seed and the faults of a run that has failed. `None` in a test without `faults`.
    pub(crate) fn fault_sentence(&self) -> Option<String> {
        self.faults.are_on().then(|| faults::sentence(self.scenario.seed, &self.fault_texts()))
    }

    /// The words for each fault that has started.
    pub(crate) fn fault_texts(&self) -> Vec<String> {
        let failed = self.failed_calls.requests();
        self.faults.hits.borrow().iter().map(|hit| hit.text(failed.contains(&hit.request))).collect()
    }

    /// The running task has sent a request.
    pub(crate) fn choose_fault(&self, request: usize, line: &'static Location<'static>, timeout_ms: u64) {
        let faults = &self.faults;
        let Some(task) = self.executor.current() else { return };
        self.executor.add_request(task, request, line);
        let Some(choice) = &*faults.choice.borrow() else { return };

        let (client, op) = self.operation(request, |operation| (operation.client, operation.op.clone()));
        let place = faults.next_place(Source { task, line, key_hash: self.key_hash(&op) });
        let sent =
            Sent { place, is_write: op.is_write(), may_die: self.executor.can_restart(task), timeout_ms };

        let cut = faults.cuts.borrow().get(&client).copied().filter(|cut| self.now() < cut.until);
        let can_be_hit = cut.is_none() && !faults.is_stopped.get();
        let (sent_at, deadline) = (self.now(), self.after(timeout_ms));
        faults.requests.borrow_mut().push(TaskRequest { request, sent, sent_at, deadline, can_be_hit });

        let fault = match cut {
            Some(cut) => Some(Placed { place, kind: Kind::LoseRequest, ms: cut.error_ms(self.now()) }),
            None if can_be_hit => choice.fault_for(sent, faults.count()),
            None => None,
        };
        if let Some(fault) = fault {
            faults.planned.borrow_mut().push(Planned {
                fault,
                client,
                request,
                is_part_of_cut: cut.is_some(),
            });
        }
    }

    /// The test is about to do something to the replicas, so we hit none from now on.
    pub(crate) fn give_way_to_test(&self) {
        let faults = &self.faults;
        self.needs_own_cluster.set(true);
        faults.test_actions.update(|count| count.saturating_add(1));

        if self.now() < faults.replica_hit_until.get() {
            faults.has_disturbed_test.set(true);
        }
    }

    /// The test's action had no effect. Even a fault that is over can be the reason, because it has changed the leader.
    pub(crate) fn note_refused_action(&self) {
        if self.faults.replica_hit_until.get() > Micros::ZERO {
            self.faults.has_disturbed_test.set(true);
        }
    }

    fn key_hash(&self, op: &Op) -> u64 {
        if let (&Op::Call { id, .. }, Some(machines)) = (op, self.any_machines()) {
            return machines.source_hash(id);
        }

        let mut digest = Digest::default();
        digest.mix_bytes(op.key().map_or(&[], |key| key.as_bytes()));
        digest.number()
    }
}
