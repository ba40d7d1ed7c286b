//! Entries that a log has lost because a leader overwrote them or a crash erased them. The algorithm does not need
//! them, but the page can still show what they were.

use crate::raft::{Entry, Log, LogIndex, Term};

/// The lost entries of one replica, in the order in which it lost them.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct RemovedEntries {
    entries: Vec<(LogIndex, Entry)>,
    /// The position in `entries` where the latest loss begins.
    latest: usize,
}

impl RemovedEntries {
    /// Adds the entries of `log` from `first` on, which are about to be lost.
    #[cold]
    pub(in crate::sim) fn add(&mut self, log: &Log, first: LogIndex) {
        let entries = (first.0..).map(LogIndex).zip(log.from(first));
        self.latest = self.entries.len();
        self.entries.extend(entries.map(|(index, entry)| (index, entry.clone())));
    }

    /// The lost entry with this index and term, if there is one.
    pub(in crate::sim) fn entry(&self, index: LogIndex, term: Term) -> Option<&Entry> {
        let found = self.entries.iter().rev().find(|(at, entry)| *at == index && entry.term == term);
        found.map(|(_, entry)| entry)
    }

    /// The entries of the latest loss. Valid until the next snapshot.
    pub(in crate::sim) fn latest(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().skip(self.latest).map(|(_, entry)| entry)
    }

    /// Drops entries up to `last`, which a snapshot covers, so that a run that compacts its logs uses bounded memory.
    #[cold]
    pub(in crate::sim) fn forget_up_to(&mut self, last: LogIndex) {
        self.entries.retain(|&(index, _)| index > last);
    }
}
