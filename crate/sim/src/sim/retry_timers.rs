//! The timeouts after which clients retry.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use crate::kv::Op;
use crate::raft::Micros;

use super::envelope::RequestId;

/// The longest wait for a session, unless the retry timeout is longer. It applies even if clients retry nothing else,
/// because a client without a session can send none of its operations.
const FOR_A_SESSION: Micros = Micros::from_millis(1_000);

/// How many times the timeout of an operation doubles.
const MOST_DOUBLINGS: u8 = 6;

/// The deadlines of all unanswered requests.
#[derive(Clone, Debug, Default)]
pub struct RetryTimers {
    /// The first timeout; zero for none.
    length: Micros,
    /// The earliest deadline is on top, and among equal ones the oldest request.
    over: BinaryHeap<Reverse<(Micros, RequestId)>>,
}

impl RetryTimers {
    /// Starts the timeout of a request whose operation has timed out `before` times. Each retry waits twice as long as
    /// the previous one. Otherwise clients could send more requests than a slow cluster ever works off.
    pub fn begin(&mut self, id: RequestId, op: &Op, before: u8, now: Micros) {
        let doubled = Micros(self.length.0 << before.min(MOST_DOUBLINGS));
        let length = match op {
            Op::OpenSession { .. } if self.length == Micros::ZERO => FOR_A_SESSION,
            Op::OpenSession { .. } => doubled.min(self.length.max(FOR_A_SESSION)),
            _ if self.length == Micros::ZERO => return,
            _ => doubled,
        };
        self.over.push(Reverse((now.after(length), id)));
    }

    /// Removes and returns the next request that has timed out by `now`.
    pub fn next_over(&mut self, now: Micros) -> Option<RequestId> {
        let &Reverse((over, id)) = self.over.peek()?;
        (over <= now).then(|| {
            self.over.pop();
            id
        })
    }

    /// Drops answered requests from the front.
    pub fn forget(&mut self, answered: impl Fn(RequestId) -> bool) {
        while self.over.peek().is_some_and(|&Reverse((_, id))| answered(id)) {
            self.over.pop();
        }
    }

    /// When the next request times out.
    #[must_use]
    pub fn deadline(&self) -> Micros {
        self.over.peek().map_or(Micros::NEVER, |&Reverse((over, _))| over)
    }

    /// When this request times out, if ever.
    pub fn over(&self, id: RequestId) -> Option<Micros> {
        self.over.iter().find(|&&Reverse((_, waiting))| waiting == id).map(|&Reverse((over, _))| over)
    }

    /// Changes the first timeout of later requests.
    pub const fn set_length(&mut self, length: Micros) {
        self.length = length;
    }

    /// The first timeout; zero for none.
    #[must_use]
    pub const fn length(&self) -> Micros {
        self.length
    }
}
