//! Whether an entry is committed. The ledger of the checks knows which entry was committed first at each index.

use crate::raft::{Event, Term};

use super::case::Case;
use super::copies::EntryId;

/// The commit status of an entry.
pub(crate) enum Commit {
    /// It is committed: the record of its first commit, if the trace has one.
    Done(Option<usize>),
    /// An entry of this other term is committed at its index.
    Another(Term),
    /// Nothing is committed at its index.
    Open,
}

impl Case<'_> {
    pub(crate) fn commit_of(self, entry_id: EntryId) -> Commit {
        match self.committed_term(entry_id.index) {
            Some(term) if term == entry_id.term => Commit::Done(self.first_commit(entry_id)),
            Some(term) => Commit::Another(term),
            None => Commit::Open,
        }
    }

    /// The first commit at or past the entry. The search goes back to the record in which its leader wrote
    /// it.
    fn first_commit(self, EntryId { index, term }: EntryId) -> Option<usize> {
        let mut found = None;
        for (number, who, event) in self.writes_and_commits(self.trace.len()) {
            match event {
                Event::Committed { index: last } if index <= last => found = Some(number),
                Event::Appended { first, last, term: of }
                    if (first, last, of) == (index, index, term) && self.led(who, number) == Some(term) =>
                {
                    break;
                }
                _ => {}
            }
        }
        found
    }
}
