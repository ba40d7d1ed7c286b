//! How a log keeps its entries in memory. Nothing here is about Raft, so skip this file on a first reading.

use std::ops::RangeInclusive;

use crate::raft::types::LogIndex;

use super::{Entries, Entry};

/// A batch of this size is kept as it is. A smaller one costs less to copy than to search for, and a larger one would
/// keep too many compacted entries in memory.
const KEPT_LENS: RangeInclusive<usize> = 32..=256;

/// Other entries are copied into a new batch, which ends at an index that is a multiple of this.
const COLLECTED_LEN: u64 = 256;

/// How many batches at the end are tried one by one, before a binary search.
const RECENT_BATCHES: usize = 4;

/// Consecutive entries. Most of them stay in the batch in which they arrived, so the log shares them with that
/// message, with its write to the disk, and with its own clones.
#[derive(Clone, Debug, Default)]
pub(super) struct Batches {
    /// Each batch, with the index before its first entry.
    batches: Vec<(LogIndex, Entries)>,
    /// The index before the first entry of `rest`.
    before_rest: LogIndex,
    /// The last entries, which are in no batch yet.
    rest: Vec<Entry>,
    /// The last entry that [`Batches::share`] has taken over.
    last_shared: LogIndex,
}

impl Batches {
    /// An empty list whose first entry will follow `index`.
    pub fn after(index: LogIndex) -> Self {
        Self { before_rest: index, ..Self::default() }
    }

    #[inline]
    pub fn get(&self, index: LogIndex) -> Option<&Entry> {
        if index > self.before_rest {
            return self.rest.get(offset(self.before_rest, index));
        }

        let (before, batch) = &self.batches[self.position_of(index)?];
        batch.as_slice().get(offset(*before, index))
    }

    /// The position of the last batch that starts at or before `index`.
    #[inline]
    fn position_of(&self, index: LogIndex) -> Option<usize> {
        let starts_at_or_before = |(before, _): &(LogIndex, Entries)| *before < index;

        // Most readers want an entry of the last few batches, which are committed while the next ones arrive.
        let older = self.batches.len().saturating_sub(RECENT_BATCHES);
        match self.batches[older..].iter().rposition(starts_at_or_before) {
            Some(position) => Some(older + position),
            None => self.batches[..older].partition_point(starts_at_or_before).checked_sub(1),
        }
    }

    /// The entries from `first` on, in order.
    pub fn iter_from(&self, first: LogIndex) -> impl Iterator<Item = &Entry> {
        let skipped =
            if first > self.before_rest { Some(self.batches.len()) } else { self.position_of(first) };
        let batches = self.batches[skipped.unwrap_or(0)..].iter();

        let parts = batches.map(|(before, batch)| (*before, batch.as_slice()));
        let parts = parts.chain([(self.before_rest, self.rest.as_slice())]);
        parts.flat_map(move |(before, entries)| entries.get(offset(before, first)..).unwrap_or_default())
    }

    #[inline]
    pub fn push(&mut self, entry: Entry) {
        self.rest.push(entry);

        let index = self.before_rest.0 + self.rest.len() as u64;
        if index.is_multiple_of(COLLECTED_LEN) {
            self.close_rest();
        }
    }

    #[inline]
    pub fn append(&mut self, entries: &Entries) {
        if KEPT_LENS.contains(&entries.len()) {
            self.close_rest();
            self.push_batch(entries.clone());
            return;
        }

        for entry in entries.as_slice() {
            self.push(entry.clone());
        }
    }

    /// Turns `rest` into a batch.
    #[inline(never)]
    fn close_rest(&mut self) {
        if !self.rest.is_empty() {
            let batch = self.rest.drain(..).collect();
            self.push_batch(batch);
        }
    }

    fn push_batch(&mut self, batch: Entries) {
        let before = self.before_rest;
        self.before_rest = LogIndex(before.0 + batch.len() as u64);
        self.batches.push((before, batch));
    }

    /// Removes the entry at `from` and everything after it.
    pub fn truncate(&mut self, from: LogIndex) {
        while from <= self.before_rest
            && let Some((before, batch)) = self.batches.pop()
        {
            self.before_rest = before;
            self.rest = batch.as_slice().iter().take(offset(before, from)).cloned().collect();
        }
        self.rest.truncate(offset(self.before_rest, from));
        self.last_shared = self.last_shared.min(self.before_rest);
    }

    /// Drops the batches that end before `index`.
    pub fn forget_before(&mut self, index: LogIndex) {
        let is_before = |(before, batch): &(LogIndex, Entries)| offset(*before, index) >= batch.len();
        self.batches.drain(..self.batches.partition_point(is_before));
    }

    /// Takes over the batches of another list, as far as they hold the same entries. Each call goes on where the last
    /// one stopped, so repeated calls are cheap.
    pub fn share(&mut self, other: &Self) {
        let before_first = self.batches.first().map_or(self.before_rest, |&(before, _)| before);
        let start = self.last_shared.max(before_first);
        let theirs = &other.batches[other.batches.partition_point(|&(before, _)| before < start)..];

        // The two lists may have cut the same entries at different places.
        let is_equal = |(before, batch): &&(LogIndex, Entries)| {
            self.iter_from(before.next()).take(batch.len()).eq(batch.as_slice())
        };
        let equal = &theirs[..theirs.iter().take_while(is_equal).count()];
        let [(before, _), ..] = equal else { return };

        let count: usize = equal.iter().map(|(_, batch)| batch.len()).sum();
        let last_equal = LogIndex(before.0 + count as u64);
        let later_entries: Vec<Entry> = self.iter_from(last_equal.next()).cloned().collect();

        self.truncate(before.next());
        self.close_rest();
        for (_, batch) in equal {
            self.push_batch(batch.clone());
        }
        self.last_shared = last_equal;

        for entry in later_entries {
            self.push(entry);
        }
    }
}

/// How many entries lie between `before` and `index`.
#[inline]
fn offset(before: LogIndex, index: LogIndex) -> usize {
    usize::try_from(index.0.saturating_sub(before.0 + 1)).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use crate::raft::{Payload, Term};

    use super::*;

    #[derive(Clone, Debug)]
    enum Change {
        Append(usize),
        /// Removes this many entries from the end.
        Truncate(usize),
        /// Forgets this many more entries at the front.
        Forget(usize),
        Clone,
        ShareWithLastClone,
        /// Shares with a list that has the same entries in batches of this size.
        ShareWithOtherCuts(usize),
    }

    fn changes() -> impl Strategy<Value = Vec<Change>> {
        let change = prop_oneof![
            4 => (0..70_usize).prop_map(Change::Append),
            1 => (240..600_usize).prop_map(Change::Append),
            1 => (0..300_usize).prop_map(Change::Truncate),
            1 => (0..300_usize).prop_map(Change::Forget),
            1 => Just(Change::Clone),
            1 => Just(Change::ShareWithLastClone),
            1 => KEPT_LENS.prop_map(Change::ShareWithOtherCuts),
        ];
        proptest::collection::vec(change, 0..16)
    }

    /// A plain list of the entries after `base`.
    #[derive(Clone)]
    struct Model {
        base: u64,
        entries: Vec<Entry>,
    }

    impl Model {
        fn index_at(&self, position: usize) -> LogIndex {
            LogIndex(self.base + 1 + position as u64)
        }
    }

    proptest! {
        #[test]
        fn batches_hold_the_same_as_a_plain_list_and_clones_keep_their_contents(base in 0..600_u64, changes in changes()) {
            let mut batches = Batches::after(LogIndex(base));
            let mut model = Model { base, entries: Vec::new() };
            let mut clones: Vec<(Batches, Model)> = Vec::new();
            let mut unique_entries = (1..).map(|term| Entry { term: Term(term), payload: Payload::NO_OP });

            for change in changes {
                match change {
                    Change::Append(count) => {
                        let entries: Entries = unique_entries.by_ref().take(count + 1).collect();
                        let entries = entries.without_first(1);
                        batches.append(&entries);
                        model.entries.extend_from_slice(entries.as_slice());
                    }
                    Change::Truncate(count) => {
                        model.entries.truncate(model.entries.len().saturating_sub(count));
                        batches.truncate(model.index_at(model.entries.len()));
                    }
                    Change::Forget(count) => {
                        model.base += model.entries.drain(..count.min(model.entries.len())).count() as u64;
                        batches.forget_before(model.index_at(0));
                    }
                    Change::Clone => clones.push((batches.clone(), model.clone())),
                    Change::ShareWithLastClone => if let Some((clone, _)) = clones.last() {
                        batches.share(clone);
                    },
                    Change::ShareWithOtherCuts(len) => {
                        let mut other = Batches::after(LogIndex(model.base));
                        for batch in model.entries.chunks(len) {
                            other.append(&batch.to_vec().into());
                        }
                        batches.share(&other);
                    }
                }
            }

            clones.push((batches, model));
            for (batches, model) in clones {
                let len = model.entries.len();
                for position in 0..len + 2 {
                    prop_assert_eq!(batches.get(model.index_at(position)), model.entries.get(position));
                }
                for position in [0, len / 2, len, len + 1] {
                    prop_assert!(batches.iter_from(model.index_at(position)).eq(model.entries.iter().skip(position)));
                }

                let forgotten = batches.iter_from(LogIndex(1)).count() - len;
                prop_assert!(forgotten < KEPT_LENS.end() + COLLECTED_LEN as usize);
            }
        }
    }
}
