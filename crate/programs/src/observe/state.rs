//! Raft's state in one process, and the lines that have changed it.

use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::raft::NodeId;

/// A part that the protocol cannot see keeps its default.
#[derive(Clone, Debug, Default)]
pub struct State {
    pub term: Option<i64>,
    pub leads: bool,
    pub vote: Option<NodeId>,
    /// Without a dummy entry, and with the entries that a snapshot has replaced.
    pub log: Vec<Entry>,
    /// How many entries the replica counts as committed. That may be more than it has.
    pub commit: usize,
    /// How many entries its saved snapshot covers.
    pub snapshot: usize,
    /// What the program's own variable holds. It may count in another way than `commit`.
    pub commit_variable: CommitVariable,
    /// Whether the program only notes that it has voted. `vote` then names the replica itself.
    pub is_vote_flag: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CommitVariable {
    /// The protocol prescribes that it counts the committed entries.
    #[default]
    Count,
    Number(i64),
    /// A value such as `None`.
    NoNumber,
}

impl State {
    /// The value to show beside the name `commitIndex`, if it is a number.
    pub const fn own_commit_index(&self) -> Option<i64> {
        match self.commit_variable {
            CommitVariable::Count => Some(self.commit as i64),
            CommitVariable::Number(index) => Some(index),
            CommitVariable::NoNumber => None,
        }
    }

    pub fn end(&self) -> LogEnd {
        LogEnd { term: self.log.last().and_then(|entry| entry.term), length: self.log.len() }
    }
}

/// Ordered as §5.4.1 compares logs: by the last entry's term, then by length.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEnd {
    pub term: Option<i64>,
    pub length: usize,
}

/// What identifies an entry. Its other fields may be bookkeeping, which differs between replicas.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    pub term: Option<i64>,
    /// The adapter's number for the first value in it that a client has put.
    pub value: Option<usize>,
}

impl Entry {
    /// A value on one side only is no difference: some programs note in an entry what its get has read.
    pub fn matches(self, other: Self) -> bool {
        self.term == other.term && self.value.zip(other.value).is_none_or(|(one, other)| one == other)
    }
}

/// The index of the first entry that differs, or the length of the shorter log.
pub fn common_prefix(one: &[Entry], other: &[Entry]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one.matches(**other)).count()
}

/// The lines behind one change of the state, as far as they are known. Indexes count from 0.
#[derive(Debug, Default)]
pub struct Lines {
    pub term: Option<Rc<SourceLocation>>,
    pub role: Option<Rc<SourceLocation>>,
    pub vote: Option<Rc<SourceLocation>>,
    /// The line that has removed entries, if the protocol tells it from those that write entries.
    pub removal: Option<Rc<SourceLocation>>,
    /// In order, each with the first index that it has changed.
    pub log: Vec<LineAt>,
    /// In order, each with the number of committed entries after it. One line for the whole change has `usize::MAX`.
    pub commit: Vec<LineAt>,
}

#[derive(Debug)]
pub struct LineAt {
    pub index: usize,
    pub place: Rc<SourceLocation>,
}

impl Lines {
    pub fn of_entry(&self, index: usize) -> Option<Rc<SourceLocation>> {
        self.log.iter().find(|line| line.index <= index).map(|line| Rc::clone(&line.place))
    }

    pub fn of_removal(&self, index: usize) -> Option<Rc<SourceLocation>> {
        self.removal.clone().or_else(|| self.of_entry(index))
    }

    /// The first line that committed the entry, or else the line that wrote it below the commit index.
    pub fn of_commit(&self, index: usize) -> Option<Rc<SourceLocation>> {
        let found = self.commit.iter().find(|line| line.index > index);
        found.map(|line| Rc::clone(&line.place)).or_else(|| self.of_entry(index))
    }
}
