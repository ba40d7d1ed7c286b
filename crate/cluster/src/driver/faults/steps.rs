//! The steps of a run that is over: its requests and sleeps. A fault can start at a request, and end after any step.
//!
//! Of equal polls, only the first two and the last are steps, and so are only the sleeps that follow those.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::panic::Location;
use std::rc::Rc;

use playground_raft::kv::Op;
use playground_raft::raft::Micros;
use playground_sim::scenario::{ClientId, NetworkSettings};
use playground_sim::sim::{ClientOperation, Reply};

use crate::driver::Driver;
use crate::executor::TaskId;
use crate::faults::{Hit, Kind, Pinned, Sent, Source};
use crate::machine::Record;

use super::TaskRequest;
use super::polls::{Polls, Request, changes_machine};

pub(crate) struct Step {
    /// When a request reached the store, or else when it was sent. A timeout is a step too, and a sleep has several.
    pub(crate) at: Micros,
    /// `None` for a sleep or a timeout.
    pub(crate) request: Option<StepRequest>,
    /// How far it is from the first or the last round of its loop.
    pub(crate) depth: usize,
}

pub(crate) struct StepRequest {
    pub(crate) client: ClientId,
    pub(crate) op: Rc<Op>,
    /// `None` if it cannot get a fault.
    pub(crate) sent: Option<Sent>,
    /// How many steps of its source came before it.
    pub(crate) nth: usize,
}

/// A sleep of a task, or of the test itself.
#[derive(Clone, Copy)]
pub(super) struct Slept {
    task: Option<TaskId>,
    line: &'static Location<'static>,
    /// The task's last request before it.
    after: Option<usize>,
    from: Micros,
    until: Micros,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Sender {
    Task(Source),
    /// The test's own requests, by their client and key.
    Test(ClientId, u64),
}

impl Driver {
    #[track_caller]
    pub(crate) fn note_sleep(&self, ms: u64) {
        if !self.faults.are_on() {
            return;
        }

        let task = self.executor.current();
        let after = task.and_then(|task| self.executor.newest_request(task));
        let slept = Slept { task, line: Location::caller(), after, from: self.now(), until: self.after(ms) };
        self.faults.sleeps.borrow_mut().push(slept);
    }

    /// In the order of their times.
    pub(crate) fn steps(&self) -> Vec<Step> {
        let senders = self.requests_by_sender();
        let polls = Polls::new(&senders, self.machine_record());

        // For each request, the first of the equal polls that it belongs to.
        let mut first_equal = vec![0; self.cluster().clients().history().len()];
        let mut steps = Vec::new();

        for requests in &senders {
            let mut counted = Vec::new();
            for equal in requests.chunk_by(|one, next| polls.are_equal(one, next)) {
                equal.iter().for_each(|request| first_equal[request.index] = equal[0].index);
                counted.extend(first_two_and_last(equal));
            }

            for (nth, Request { client, op, sent, at, timed_out_at, .. }) in counted.iter().enumerate() {
                let (request, depth) = (
                    StepRequest { client: *client, op: Rc::clone(op), sent: *sent, nth },
                    depth(nth, counted.len()),
                );
                steps.push(Step { at: *at, request: Some(request), depth });

                // A request that arrives just before its timeout takes effect, but its answer is too late.
                let just_before =
                    |at: Micros| Micros(at.0.saturating_sub(self.scenario.network.latency_min.0));
                let moments = timed_out_at.iter().flat_map(|&at| [just_before(at), at]);
                steps.extend(moments.map(|at| Step { at, request: None, depth }));
            }
        }

        steps.extend(self.sleep_steps(&first_equal));
        steps.sort_by_cached_key(|step| step.at);
        steps
    }

    /// By how much two messages can differ in their latency.
    pub(crate) const fn latency_spread(&self) -> Micros {
        let NetworkSettings { latency_min, latency_max, .. } = self.scenario.network;
        Micros(latency_max.0 - latency_min.0)
    }

    /// The requests that would arrive later if this fault lasted longer, each with its arrival.
    pub(crate) fn requests_moved_by(&self, hit: &Hit) -> Vec<(Micros, Rc<Op>)> {
        // After a timeout or a late write, the client has not waited for the fault's end.
        let has_waited = !matches!(hit.fault.kind, Kind::Late | Kind::Slow)
            || !self.failed_calls.requests().contains(&hit.request);
        let is_moved = |operation: &&ClientOperation| {
            operation.client == hit.client && operation.timing().arrived >= hit.ends_at()
        };

        let cluster = self.cluster();
        let moved = cluster.clients().history().iter_from(hit.request).filter(is_moved);
        let count = if has_waited { usize::MAX } else { 1 };
        moved.take(count).map(|operation| (operation.timing().arrived, Rc::clone(&operation.op))).collect()
    }

    /// The requests that could have got a fault.
    pub(crate) fn targets(&self) -> Vec<Sent> {
        self.faults
            .requests
            .borrow()
            .iter()
            .filter(|request| request.can_be_hit)
            .map(|request| request.sent)
            .collect()
    }

    pub(crate) fn targets_matching(&self, pinned: &Pinned) -> Vec<Sent> {
        let is_named = |one: &&TaskRequest| {
            one.can_be_hit && self.operation(one.request, |operation| pinned.matches(&operation.op))
        };
        self.faults.requests.borrow().iter().filter(is_named).map(|one| one.sent).collect()
    }

    /// The requests that are known to have changed the store or the machine.
    pub(crate) fn writes(&self) -> BTreeSet<usize> {
        let (cluster, calls) = (self.cluster(), self.machine_record().map(Record::call_results));

        let has_written = |&(request, operation): &(usize, &ClientOperation)| match &calls {
            Some(calls) => changes_machine(calls, request, operation.asked) == Some(true),
            None => operation.op.is_write() && matches!(operation.answer, Some((.., Reply::Ok(_)))),
        };
        cluster
            .clients()
            .history()
            .iter_from(0)
            .enumerate()
            .filter(has_written)
            .map(|(request, _)| request)
            .collect()
    }

    /// The later requests from the same source that ask the same, apart from times.
    pub(crate) fn repeats_of(&self, index: usize) -> Vec<usize> {
        let senders = self.requests_by_sender();
        let polls = Polls::new(&senders, None);

        let from_here =
            senders.iter().map(|requests| &requests[requests.partition_point(|one| one.index < index)..]);
        let Some([first, later @ ..]) =
            from_here.into_iter().find(|rest| rest.first().is_some_and(|one| one.index == index))
        else {
            return Vec::new();
        };
        later.iter().filter(|again| polls.ask_the_same(first, again)).map(|again| again.index).collect()
    }

    /// Whether the store has answered a request that was sent in this time.
    pub(crate) fn has_served_in(&self, span: Range<Micros>) -> bool {
        let is_served =
            |operation: &ClientOperation| span.contains(&operation.asked) && operation.answer.is_some();
        self.cluster().clients().history().iter_from(0).any(is_served)
    }

    /// For each request of this client's tasks, the time from its start to its answer or error.
    pub(crate) fn waits_of(&self, client: ClientId) -> Vec<Range<Micros>> {
        let requests = self.faults.requests.borrow();
        let of_client =
            requests.iter().filter(|of_task| self.operation(of_task.request, |one| one.client == client));
        of_client.map(|of_task| self.wait_of(of_task)).collect()
    }

    /// Whether anything but a fault could have gone on after this moment: a sleep, a request or the scenario's actions.
    pub(crate) fn is_anything_pending_at(&self, at: Micros) -> bool {
        let is_sleeping =
            self.faults.sleeps.borrow().iter().any(|slept| (slept.from..slept.until).contains(&at));
        let is_task_waiting =
            self.faults.requests.borrow().iter().any(|of_task| self.wait_of(of_task).contains(&at));

        // This finds the test's own requests. A slow one is a task's, whose wait has ended at its timeout.
        let is_open = |operation: &ClientOperation| {
            (operation.asked..end_of(operation)).contains(&at) && !operation.is_delayed()
        };

        is_sleeping
            || is_task_waiting
            || self.cluster().clients().history().iter_from(0).any(is_open)
            || self.scenario.script.last().is_some_and(|action| action.at >= at)
    }

    fn wait_of(&self, of_task: &TaskRequest) -> Range<Micros> {
        self.operation(of_task.request, |operation| operation.asked..end_of(operation).min(of_task.deadline))
    }

    fn requests_by_sender(&self) -> Vec<Vec<Request>> {
        let (cluster, of_tasks) = (self.cluster(), self.faults.requests.borrow());
        let mut of_tasks = of_tasks.iter().peekable();
        let mut senders: BTreeMap<Sender, Vec<Request>> = BTreeMap::new();

        for (index, operation) in cluster.clients().history().iter_from(0).enumerate() {
            let of_task = of_tasks.next_if(|of_task| of_task.request == index);
            let sender = match of_task {
                Some(of_task) => Sender::Task(of_task.sent.place.source),
                None => Sender::Test(operation.client, self.key_hash(&operation.op)),
            };

            let answered = end_of(operation);
            senders.entry(sender).or_default().push(Request {
                index,
                client: operation.client,
                op: Rc::clone(&operation.op),
                reply: operation.answer.as_ref().map(|(.., reply)| reply.clone()),
                sent: of_task.filter(|of_task| of_task.can_be_hit).map(|of_task| of_task.sent),
                asked: operation.asked,
                timed_out_at: of_task.map(|of_task| of_task.deadline).filter(|&deadline| answered > deadline),
                at: operation.timing().arrived.max(operation.asked),
            });
        }
        senders.into_values().collect()
    }

    fn sleep_steps(&self, first_equal: &[usize]) -> Vec<Step> {
        let mut lines: BTreeMap<_, Vec<Slept>> = BTreeMap::new();
        for slept in self.faults.sleeps.borrow().iter() {
            lines.entry((slept.task, slept.line)).or_default().push(*slept);
        }

        let poll_before = |slept: &Slept| slept.after.map(|request| first_equal[request]);
        let lead = self.latency_spread().0 + 2000;

        let requests = self.faults.requests.borrow();
        let starts: BTreeSet<_> =
            requests.iter().map(|one| (Some(one.sent.place.source.task), one.sent_at)).collect();
        let mut steps = Vec::new();

        for sleeps in lines.values() {
            let equal_sleeps = sleeps.chunk_by(|one, next| poll_before(one) == poll_before(next));
            let counted: Vec<&Slept> = equal_sleeps.flat_map(first_two_and_last).collect();

            for (nth, slept) in counted.iter().enumerate() {
                let depth = depth(nth, counted.len());

                // A request that is sent this much before the sleep's end arrives before the sleeper's next one.
                let near_end = Micros(slept.until.0.saturating_sub(lead)).max(slept.from);

                // If the sleeper then sends a request, that is the step after its sleep.
                let at_once = (slept.task, slept.until)..(slept.task, slept.until.after(Micros(1000)));
                let end = starts.range(at_once).next().is_none().then_some(slept.until);

                let moments = [slept.from, near_end].into_iter().chain(end);
                steps.extend(moments.map(|at| Step { at, request: None, depth }));
            }
        }
        steps
    }
}

/// When a fault has ended the wait for this request, or else when its answer came.
fn end_of(operation: &ClientOperation) -> Micros {
    let answered = operation.answer.as_ref().map(|&(at, ..)| at);
    operation.given_up().map(|given_up| given_up.at).or(answered).unwrap_or(Micros::NEVER)
}

fn first_two_and_last<T>(equal: &[T]) -> impl Iterator<Item = &T> {
    equal.iter().take(2).chain(equal.iter().skip(2).last())
}

fn depth(nth: usize, count: usize) -> usize {
    nth.min(count - 1 - nth)
}
