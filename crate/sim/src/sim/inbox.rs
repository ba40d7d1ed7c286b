//! The pending operations and the last answer of each client, as indexes into the history.

/// The inbox of one client.
#[derive(Clone, Debug, Default)]
pub struct Inbox {
    /// The pending operations, oldest first.
    open: Vec<usize>,
    last: Option<usize>,
}

impl Inbox {
    /// Adds an operation, which must be the latest one in the history.
    pub fn ask(&mut self, place: usize) {
        self.open.push(place);
    }

    /// An operation is answered.
    pub fn hear(&mut self, place: usize) {
        if let Ok(open) = self.open.binary_search(&place) {
            self.open.remove(open);
        }
        self.last = Some(place);
    }

    /// The pending operations, oldest first.
    #[must_use]
    pub fn open(&self) -> &[usize] {
        &self.open
    }

    /// The operation that was answered last.
    #[must_use]
    pub const fn last(&self) -> Option<usize> {
        self.last
    }
}
