//! The timeouts after which clients retry.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use crate::kv::Op;
use crate::raft::Micros;
use crate::sim::network::envelope::RequestId;

/// The longest wait for a session, unless the retry timeout is longer. It applies even if clients retry nothing else,
/// because a client without a session can send none of its operations.
const MAX_SESSION_TIMEOUT: Micros = Micros::from_millis(1_000);

/// How many times the timeout of an operation doubles.
const MAX_DOUBLINGS: u8 = 6;

/// The deadlines of all unanswered requests.
#[derive(Clone, Debug, Default)]
pub struct RetryTimers {
    /// The first timeout; zero for none.
    timeout: Micros,
    /// The earliest deadline is on top, and among equal ones the oldest request.
    deadlines: BinaryHeap<Reverse<(Micros, RequestId)>>,
}

impl RetryTimers {
    /// Starts a request's timer. Its operation has timed out `timeouts` times before.
    pub fn start(&mut self, id: RequestId, op: &Op, timeouts: u8, now: Micros) {
        // Back off exponentially. Otherwise retries could arrive faster than a slow cluster can handle them.
        let doubled = Micros(self.timeout.0 << timeouts.min(MAX_DOUBLINGS));
        let retries_are_off = self.timeout == Micros::ZERO;

        let timeout = match op {
            Op::OpenSession { .. } if retries_are_off => MAX_SESSION_TIMEOUT,
            Op::OpenSession { .. } => doubled.min(self.timeout.max(MAX_SESSION_TIMEOUT)),
            _ if retries_are_off => return,
            _ => doubled,
        };
        self.deadlines.push(Reverse((now.after(timeout), id)));
    }

    /// Lets a request time out later.
    pub fn postpone(&mut self, id: RequestId, by: Micros) {
        let Some(deadline) = self.deadline_of(id) else { return };
        self.deadlines.retain(|&Reverse((_, waiting))| waiting != id);
        self.deadlines.push(Reverse((deadline.after(by), id)));
    }

    /// Removes and returns the next request that has timed out by `now`.
    pub fn pop_expired(&mut self, now: Micros) -> Option<RequestId> {
        let &Reverse((deadline, id)) = self.deadlines.peek()?;
        if deadline > now {
            return None;
        }

        self.deadlines.pop();
        Some(id)
    }

    /// Drops answered requests from the front.
    pub fn drop_answered(&mut self, answered: impl Fn(RequestId) -> bool) {
        while self.deadlines.peek().is_some_and(|&Reverse((_, id))| answered(id)) {
            self.deadlines.pop();
        }
    }

    /// When the next request times out.
    #[must_use]
    pub fn deadline(&self) -> Micros {
        self.deadlines.peek().map_or(Micros::NEVER, |&Reverse((deadline, _))| deadline)
    }

    /// When this request times out, if ever.
    pub fn deadline_of(&self, id: RequestId) -> Option<Micros> {
        self.deadlines
            .iter()
            .find(|&&Reverse((_, waiting))| waiting == id)
            .map(|&Reverse((deadline, _))| deadline)
    }

    /// Changes the first timeout of later requests.
    pub const fn set_timeout(&mut self, timeout: Micros) {
        self.timeout = timeout;
    }

    /// The first timeout; zero for none.
    #[must_use]
    pub const fn timeout(&self) -> Micros {
        self.timeout
    }
}
