//! The steps of a run that is over: its requests and sleeps. A fault can start at a request, and end after any step.
//!
//! Of equal polls, only the first two and the last are steps, and so are only the sleeps that follow those.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::Location;
use std::rc::Rc;

use playground_raft::kv::Op;
use playground_raft::raft::Micros;
use playground_sim::scenario::ClientId;

use crate::driver::Driver;
use crate::executor::TaskId;
use crate::faults::{Sent, Source};

use super::polls::{Polls, Request};
use super::requests::end_of;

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
    pub(super) from: Micros,
    pub(super) until: Micros,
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
                counted.extend(self.counted_rounds(equal, |request| request.asked));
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

    pub(super) fn requests_by_sender(&self) -> Vec<Vec<Request>> {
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
            let counted: Vec<&Slept> =
                equal_sleeps.flat_map(|equal| self.counted_rounds(equal, |slept| slept.from)).collect();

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

    /// The first two and the last of these equal rounds.
    fn counted_rounds<'a, T>(
        &self,
        equal: &'a [T],
        start: fn(&T) -> Micros,
    ) -> impl Iterator<Item = &'a T> + use<'a, T> {
        let last = match equal {
            // If only a fault's end has stopped a long loop, a longer fault gives more rounds. So this is not its last.
            [_, _, .., _, before, last] => {
                let round = start(last)..start(last).after(Micros(start(last).0 - start(before).0 + 1000));
                let is_cut_short =
                    self.faults.hits.borrow().last().is_some_and(|hit| round.contains(&hit.ends_at()));
                (!is_cut_short).then_some(last)
            }
            [_, _, .., last] => Some(last),
            _ => None,
        };
        equal.iter().take(2).chain(last)
    }
}

fn depth(nth: usize, count: usize) -> usize {
    nth.min(count - 1 - nth)
}
