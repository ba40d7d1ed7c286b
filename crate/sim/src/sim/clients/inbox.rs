//! The pending operations and the last answer of each client, as indexes into the history.

/// The inbox of one client.
#[derive(Clone, Debug, Default)]
pub struct Inbox {
    /// The pending operations, oldest first.
    open: Vec<usize>,
    last: Option<usize>,
    newest: Option<usize>,
    /// The operations that keep being redirected. The first goes on looking for a leader, and the others wait.
    pub(in crate::sim) redirected: Vec<usize>,
}

impl Inbox {
    /// Adds an operation, which must be the latest one in the history.
    pub fn add(&mut self, index: usize) {
        self.open.push(index);
        self.newest = Some(index);
    }

    /// Notes that an operation has its final answer.
    pub fn mark_answered(&mut self, index: usize) {
        self.remove(index);
        self.last = Some(index);
    }

    /// Notes that nobody waits for an operation anymore.
    pub(super) fn remove(&mut self, index: usize) {
        if let Ok(position) = self.open.binary_search(&index) {
            self.open.remove(position);
        }
    }

    /// Notes that an operation keeps being redirected, and returns whether it should wait. If all of them went on, the
    /// cost of an outage would grow with the square of its length.
    #[inline(never)]
    pub(in crate::sim) fn hold_back(&mut self, index: usize) -> bool {
        if self.redirected.first() == Some(&index) {
            return false;
        }

        self.redirected.push(index);
        self.redirected.len() > 1
    }

    /// The pending operations, oldest first.
    #[must_use]
    pub fn open(&self) -> &[usize] {
        &self.open
    }

    /// The operation that was requested last.
    #[must_use]
    pub const fn newest(&self) -> Option<usize> {
        self.newest
    }

    /// The operation that was answered last.
    #[must_use]
    pub const fn last(&self) -> Option<usize> {
        self.last
    }
}
