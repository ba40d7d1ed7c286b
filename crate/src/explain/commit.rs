//! Whether an entry is committed. The ledger of the checks knows which entry was committed first at each index.

use crate::raft::{Event, Term};

use super::case::Case;
use super::copies::Place;

/// What there is to know of an entry.
pub(super) enum Commit {
    /// It is committed: the record of its first commit, if the trace has one.
    Done(Option<usize>),
    /// Another entry is committed at its index, of this term.
    Another(Term),
    /// Nothing is committed at its index.
    Open,
}

impl Case<'_> {
    pub(super) fn commit_of(self, place: Place) -> Commit {
        match (self.committed)(place.index) {
            Some(term) if term == place.term => Commit::Done(self.first_commit(place)),
            Some(term) => Commit::Another(term),
            None => Commit::Open,
        }
    }

    /// The first commit at or past the entry, searched back to the record by which its leader wrote it.
    fn first_commit(self, Place { index, term }: Place) -> Option<usize> {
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
