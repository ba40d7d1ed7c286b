//! What the search and the advice ask about the requests of a run that is over.

use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

use playground_raft::kv::Op;
use playground_raft::raft::Micros;
use playground_sim::scenario::{ClientId, NetworkSettings};
use playground_sim::sim::{ClientOperation, Reply};

use crate::driver::Driver;
use crate::faults::{Hit, Kind, Pinned, Sent};
use crate::machine::Record;

use super::TaskRequest;
use super::polls::{Polls, changes_machine};

impl Driver {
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
}

/// When a fault has ended the wait for this request, or else when its answer came.
pub(super) fn end_of(operation: &ClientOperation) -> Micros {
    let answered = operation.answer.as_ref().map(|&(at, ..)| at);
    operation.given_up().map(|given_up| given_up.at).or(answered).unwrap_or(Micros::NEVER)
}
