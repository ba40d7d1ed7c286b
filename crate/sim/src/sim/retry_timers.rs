//! The timeouts after which clients retry.

use std::collections::VecDeque;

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
    /// In the order of time.
    over: VecDeque<(Micros, RequestId)>,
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
        let over = now.after(length);
        // Timeouts rarely change, so this is mostly the end.
        let place = self.over.partition_point(|&(other, _)| other <= over);
        self.over.insert(place, (over, id));
    }

    /// Removes and returns the next request that has timed out by `now`.
    pub fn next_over(&mut self, now: Micros) -> Option<RequestId> {
        let &(over, id) = self.over.front()?;
        (over <= now).then(|| {
            self.over.pop_front();
            id
        })
    }

    /// Drops answered requests from the front.
    pub fn forget(&mut self, answered: impl Fn(RequestId) -> bool) {
        while self.over.front().is_some_and(|&(_, id)| answered(id)) {
            self.over.pop_front();
        }
    }

    /// When the next request times out.
    #[must_use]
    pub fn deadline(&self) -> Micros {
        self.over.front().map_or(Micros::NEVER, |&(over, _)| over)
    }

    /// When this request times out, if ever.
    pub fn over(&self, id: RequestId) -> Option<Micros> {
        self.over.iter().find(|&&(_, waiting)| waiting == id).map(|&(over, _)| over)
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
