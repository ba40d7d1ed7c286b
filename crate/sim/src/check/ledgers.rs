//! The history of a run: who led, what was appended, what was committed.

use std::collections::BTreeMap;

use crate::kv::Digest;
use crate::raft::{Entry, LogIndex, NodeId, ReadId, Term};

use super::by_index::ByIndex;
use super::config_safety::InLogs;
use super::exactly_once::Effects;

/// The history that the checks consult. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(super) struct Ledgers {
    /// The leader of each term.
    pub leaders: BTreeMap<Term, Made>,
    /// The first entry appended at each index.
    written: ByIndex<Written>,
    /// Entries appended at an index in any other term. There are hardly ever any.
    written_again: BTreeMap<(LogIndex, Term), Written>,
    /// The committed entry at each index.
    pub committed: ByIndex<Committed>,
    /// The highest index that was first committed in each term, and the term of its entry.
    pub last_committed: BTreeMap<Term, (LogIndex, Term)>,
    /// The highest index committed so far.
    pub newest_committed: LogIndex,
    /// Each replica's vote in each term.
    pub votes: BTreeMap<(Term, NodeId), NodeId>,
    /// The configurations in the logs.
    pub configurations: InLogs,
    /// The last committed index at the time of each pending read.
    pub reads: BTreeMap<(NodeId, ReadId), LogIndex>,
    /// The same for gets that a leader has appended but not committed, by log index.
    pub logged_reads: BTreeMap<(NodeId, LogIndex), LogIndex>,
    /// For each session, the log indexes at which its commands took effect.
    pub effects: BTreeMap<LogIndex, Effects>,
}

/// A leader, and the end of the log that it was elected with.
#[derive(Clone, Copy, Debug)]
pub(super) struct Made {
    pub node: NodeId,
    pub last_index: LogIndex,
    pub last_term: Term,
}

/// An entry, and the term of the entry before it.
#[derive(Clone, Debug)]
pub(super) struct Written {
    pub entry: Entry,
    pub previous_term: Term,
}

/// A committed entry. Its content is in the record of appended entries, under the same index and term.
#[derive(Clone, Copy, Debug)]
pub(super) struct Committed {
    pub term: Term,
    /// The digest of all commands up to this index.
    pub digest: Digest,
}

impl Ledgers {
    /// The entry that was first appended at `index` in `term`.
    #[inline]
    pub(super) fn written_at(&self, index: LogIndex, term: Term) -> Option<&Written> {
        match self.written.get(index) {
            Some(written) if written.entry.term == term => Some(written),
            _ => self.written_again.get(&(index, term)),
        }
    }

    /// Records an entry that is new for its index and term. Out of line, because most appends repeat a known entry.
    #[inline(never)]
    pub(super) fn write(&mut self, index: LogIndex, written: Written) {
        if index == self.written.last().next() {
            self.written.push(written);
        } else {
            self.written_again.entry((index, written.entry.term)).or_insert(written);
        }
    }

    /// The first get up to index `last` that `node` appended and has not committed: its index, and what was committed
    /// when it was appended.
    #[inline]
    pub(super) fn first_logged_read(&self, node: NodeId, last: LogIndex) -> Option<(LogIndex, LogIndex)> {
        // Runs at every commit, and most often there is none.
        if self.logged_reads.is_empty() {
            return None;
        }
        let (&(of, index), &committed) = self.logged_reads.range((node, LogIndex::ZERO)..).next()?;
        (of == node && index <= last).then_some((index, committed))
    }

    /// Whether the entry committed at `index` has this term.
    pub(super) fn agrees(&self, index: LogIndex, term: Term) -> bool {
        self.committed_at(index).is_some_and(|committed| committed.term == term)
    }

    #[inline]
    pub(super) fn committed_at(&self, index: LogIndex) -> Option<&Committed> {
        self.committed.get(index)
    }

    /// Whether a leader was elected with the entry at `index` of `term`. The end of a log determines the rest, because
    /// the ledger knows the term that precedes each entry.
    pub(super) fn was_elected_with(&self, leader: Made, index: LogIndex, term: Term) -> bool {
        let (mut at, mut found) = (leader.last_index, leader.last_term);
        while at > index {
            // Without a record of the entry, assume that the leader had it.
            let Some(written) = self.written_at(at, found) else { return true };
            (at, found) = (at.previous(), written.previous_term);
        }
        at == index && found == term
    }

    /// Drops entries before `floor`, which no log, disk or message refers to any more, so that a run that compacts its
    /// logs uses bounded memory. Data per term stays, because a leader of any term may still be judged.
    #[cold]
    pub(super) fn forget_before(&mut self, floor: LogIndex) {
        self.committed.forget_before(floor);
        self.written.forget_before(floor);
        self.written_again.retain(|&(index, _), _| index >= floor);
        self.effects.values_mut().for_each(|effects| effects.forget_before(floor));
    }
}
