//! Requests for which a client's program gets no answer, because a fault has hit the request or the program.

use crate::kv::Op;
use crate::raft::Micros;
use crate::scenario::GiveUpReason;

use super::{ClientContext, Clients, is_pending};

/// When and why a program stopped waiting for a request.
#[derive(Clone, Copy, Debug)]
pub struct GivenUp {
    /// When the program gets its error. That can be later than the fault.
    pub at: Micros,
    /// What has happened to the request.
    pub reason: GiveUpReason,
}

impl Clients {
    /// Whether this is an open request of a program. Other requests wait for a session, so that must be opened.
    pub(in crate::sim) fn can_give_up(&self, index: usize) -> bool {
        let operation = self.history.get(index);
        operation
            .is_some_and(|operation| operation.is_open() && !matches!(*operation.op, Op::OpenSession { .. }))
    }

    /// Stops sending an operation, unless it is only late. A copy that is in flight may still take effect.
    pub(in crate::sim) fn give_up(
        &mut self,
        index: usize,
        given_up: GivenUp,
        context: &mut ClientContext<'_>,
    ) {
        let Some(operation) = self.history.get_mut(index) else { return };
        let client = operation.client;

        // If the program of a late write crashes, the write is still late.
        operation.given_up.get_or_insert_with(|| Box::new(given_up));
        self.inboxes[client.index()].remove(index);
        if given_up.reason == GiveUpReason::Late {
            return;
        }
        operation.is_stopped = true;

        // If the session forgot the command now, the store would skip a copy that is in flight.
        if let Some(&command_id) = operation.command_id.as_deref() {
            self.sessions[client.index()].send_once(command_id, context.now);
        }

        // Other operations may have waited for this one to find the leader.
        self.send_held_back(client, context);
        self.retry_timers.drop_answered(|id| self.open.get(id, is_pending(&self.history)).is_none());
    }

    /// Moves the next retry of an operation whose message was delayed.
    pub(in crate::sim) fn postpone(&mut self, index: usize, by: Micros) {
        let Some(operation) = self.history.get_mut(index) else { return };
        operation.is_delayed = true;
        self.retry_timers.postpone(operation.last.id, by);
    }
}
