//! The headless driver: the loop that decides which event comes next, for tests, grading and searching.
//!
//! The page has its own driver in `web/src/engine/run/queue.ts`. Both take the earliest of the next scripted action, the
//! next message and the next deadline. Ties go in that order, then by the id of the message or the owner of the
//! deadline. So both produce the same run.

use crate::raft::Micros;
use crate::scenario::{Handling, Scenario, TimedAction};
use crate::sim::cluster::Cluster;
use crate::sim::cluster::perform::QueueCommand;
use crate::sim::network::envelope::Envelope;
use crate::sim::network::transport::Ticket;
use crate::trace::record::Record;

use super::script::Script;
use super::tickets::Tickets;

/// Observes every event right after it happened. The invariants watch a run this way, so `sim` need not know them.
pub trait Watcher {
    /// One event is over. `records` is what happened in it, and `cluster.transport().fresh()` is what was sent.
    fn see(&mut self, cluster: &Cluster, records: &[Record]);

    /// The next event is about this message. The message is only looked up if the watcher asks for it.
    fn expect<'a>(&mut self, _message: impl FnOnce() -> Option<&'a Envelope>) {}
}

/// Observes nothing.
impl Watcher for () {
    fn see(&mut self, _: &Cluster, _: &[Record]) {}
}

/// A run in progress: a cluster, its queue and its script. A clone is a checkpoint.
#[derive(Clone, Debug)]
pub struct Run<W> {
    cluster: Cluster,
    queue: Tickets,
    script: Script,
    end: Micros,
    /// The observer.
    pub watcher: W,
}

impl<W: Watcher> Run<W> {
    /// The run of a scenario, before its first event.
    #[must_use]
    pub fn new(scenario: &Scenario, watcher: W) -> Self {
        let (cluster, script) = (Cluster::new(scenario), Script::new(scenario.script.clone()));
        Self {
            cluster,
            queue: Tickets::default(),
            script,
            end: scenario.end.unwrap_or(Micros::NEVER),
            watcher,
        }
    }

    /// Processes the next event. Returns false if there is none.
    pub fn step(&mut self) -> bool {
        let action_at = self.script.next_at();
        let message_at = self.queue.next_due();
        let now = action_at.min(message_at).min(self.cluster.next_deadline());
        if now == Micros::NEVER || now > self.end || self.cluster.is_over() {
            return false;
        }

        // At the same time, actions come first, then messages, then deadlines.
        if action_at == now {
            self.act(now.max(self.cluster.now()));
        } else if message_at == now {
            self.deliver_next(now);
        } else {
            self.watcher.expect(|| self.cluster.message_to_read(now));
            self.cluster.wake(now);
        }

        self.finish_event();
        true
    }

    #[inline(always)]
    fn deliver_next(&mut self, now: Micros) {
        let Some(Ticket { slot, .. }) = self.queue.pop() else { return };
        self.watcher.expect(|| self.cluster.message_to_deliver(slot, now));

        // Dropping the whole `Option` would cost a function call for every delivered message.
        if let Some(ended) = self.cluster.deliver(slot, now) {
            drop(ended);
        }
    }

    fn act(&mut self, now: Micros) {
        let command = self.script.take_next().and_then(|timed| self.cluster.act(&timed.action, now));
        if let Some(command) = command {
            self.handle(command);
        }
    }

    /// Applies an action's command to a message in flight.
    fn handle(&mut self, QueueCommand { message: id, handling }: QueueCommand) {
        let Some(ticket) = self.queue.find(id) else {
            self.cluster.message_gone(id);
            return;
        };

        let slot = ticket.slot;
        let due = match handling {
            Handling::Deliver => Some(self.cluster.reschedule_message(slot, None)),
            Handling::Delay(by) => Some(self.cluster.reschedule_message(slot, Some(by))),
            Handling::Drop => {
                self.watcher.expect(|| self.cluster.transport().envelope(slot));
                self.cluster.drop_message(slot);
                None
            }
            Handling::Duplicate => {
                self.cluster.duplicate_message(slot);
                return;
            }
        };

        // Move the ticket to its new time, unless the message was dropped.
        self.queue.remove(id);
        if let Some(due) = due {
            self.queue.push(Ticket { due, ..ticket });
        }
    }

    /// Shows the event to the watcher, and queues the messages that were sent.
    #[inline(always)]
    fn finish_event(&mut self) {
        self.watcher.see(&self.cluster, self.cluster.records());
        self.cluster.clear_records();

        for &ticket in self.cluster.transport().tickets() {
            self.queue.push(ticket);
        }
        self.cluster.transport_mut().clear_fresh();
    }

    /// Processes all events up to `time`.
    pub fn run_until(&mut self, time: Micros) {
        while self.next_at() <= time && self.step() {}
    }

    /// Runs until a condition holds, at most up to `time`. Returns whether it does.
    pub fn run_until_that(&mut self, time: Micros, holds: impl Fn(&Cluster) -> bool) -> bool {
        while !holds(&self.cluster) {
            if self.next_at() > time || !self.step() {
                return false;
            }
        }
        true
    }

    /// The time of the next event.
    #[must_use]
    pub fn next_at(&self) -> Micros {
        let message = self.queue.next_due();
        self.script.next_at().min(message).min(self.cluster.next_deadline())
    }

    /// Adds an action to the script.
    pub fn enqueue(&mut self, timed: TimedAction) {
        self.script.add(timed);
    }

    /// The cluster in its current state.
    #[must_use]
    pub const fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// The cluster, for direct input. Call [`Run::after_direct_input`] when done.
    pub fn cluster_mut(&mut self) -> &mut Cluster {
        &mut self.cluster
    }

    /// Shows direct input to the watcher and queues its messages, as after any event.
    pub fn after_direct_input(&mut self) {
        self.finish_event();
    }
}
