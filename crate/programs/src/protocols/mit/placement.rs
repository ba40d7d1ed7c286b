//! Makes a whole log of a slice that snapshots have cut, so that the rules of logs work across compaction.
//!
//! It assumes the usual form: the slice has a dummy slot or none, and then the entries after the saved snapshot. Every
//! command is unique, so anything else soon shows. An empty slice has no command to show it, so the replica's own messages
//! must agree with our reading too. Otherwise the rules of logs go off for the rest of the run.

use std::collections::BTreeMap;

use crate::observe::state::Entry;

/// The index of a replica's saved snapshot, at its last change of state and now.
#[derive(Clone, Copy)]
pub struct Snapshots {
    pub before: i64,
    pub now: i64,
}

/// The fewest and the most entries that we have read in one replica's log during one term. A message of that term may have
/// been filled in at any of those moments.
#[derive(Clone, Copy, Default)]
pub struct Lengths {
    pub term: i64,
    pub shortest: i64,
    pub longest: i64,
}

impl Lengths {
    /// The log has gone from `before` entries to `now`.
    pub fn note(&mut self, term: i64, before: usize, now: usize) {
        if term != self.term {
            *self = Self { term, shortest: before as i64, longest: before as i64 };
        }
        self.shortest = self.shortest.min(now as i64);
        self.longest = self.longest.max(now as i64);
    }
}

#[derive(Default)]
pub struct Placement {
    /// By how much lastLogIndex has been below and above our count of entries before the first snapshot. Programs count
    /// from 0 or from 1, with a dummy entry or without.
    least_excess: i64,
    most_excess: i64,
    pub is_lost: bool,
    /// Whether any service has called `Snapshot`.
    pub has_snapshots: bool,
    /// The entries that snapshots cover.
    pub compacted: Vec<Entry>,
    /// The index at which each command was first seen, from 1.
    indexes: BTreeMap<usize, usize>,
}

impl Placement {
    pub fn index_of(&self, command: usize) -> Option<usize> {
        self.indexes.get(&command).copied()
    }

    /// A service calls `Snapshot`. `log` is its replica's, and `command` is what it has applied at `index`.
    pub fn compact(&mut self, index: usize, command: Option<usize>, log: &[Entry]) {
        self.has_snapshots = true;
        // With no-op entries that `applyCh` does not count, a solution has two numberings.
        self.is_lost |= command.and_then(|command| self.index_of(command)) != Some(index)
            || log.get(index..).is_none_or(|rest| rest.iter().any(|entry| entry.value.is_none()));
        if !self.is_lost && index > self.compacted.len() {
            self.compacted = log[..index].to_vec();
        }
    }

    /// `Start` has named the index of a command.
    pub fn started(&mut self, command: usize, index: i64) {
        self.is_lost |=
            self.has_snapshots && self.index_of(command).is_some_and(|known| known as i64 != index);
    }

    /// A candidate has sent this lastLogIndex. Until the first snapshot slots are indexes, so our reading is not in doubt.
    pub fn compare_last_index(&mut self, index: i64, read: Lengths) {
        let (above, below) = (index.saturating_sub(read.longest), index.saturating_sub(read.shortest));
        if self.has_snapshots {
            // The first election only shows how a program counts an empty log, which may differ by one.
            self.is_lost |= above > self.most_excess || below < self.least_excess.saturating_sub(1);
        } else if read.shortest == read.longest {
            self.least_excess = self.least_excess.min(below);
            self.most_excess = self.most_excess.max(above);
        }
    }

    /// A replica has said that its log reaches this index, and we have read at most `entries` entries in it.
    pub fn compare_held_index(&mut self, index: i64, entries: i64) {
        self.is_lost |= self.has_snapshots && index.saturating_sub(entries) > self.most_excess;
    }

    /// Whether the first slot after a snapshot has no command, or the last one that the snapshot covers.
    pub fn begins_with_dummy(&self, slots: &[Entry], covered: usize) -> bool {
        let Some(first) = slots.first() else { return false };
        first.value.is_none_or(|command| self.index_of(command) == Some(covered))
    }

    /// `before` is the same replica's last whole log.
    pub fn place(
        &mut self,
        slots: &[Entry],
        dummies: usize,
        before: &[Entry],
        saved: Snapshots,
    ) -> Option<Vec<Entry>> {
        let log = if self.is_lost { None } else { self.try_to_place(slots, dummies, before, saved) };
        self.is_lost = log.is_none();
        log
    }

    fn try_to_place(
        &mut self,
        slots: &[Entry],
        dummies: usize,
        before: &[Entry],
        saved: Snapshots,
    ) -> Option<Vec<Entry>> {
        let covered = usize::try_from(saved.now).ok()?;
        // Some slices get their dummy with the first snapshot, and some lose it.
        let dummies = if covered > 0 { self.begins_with_dummy(slots, covered).into() } else { dummies };
        let (dummy, entries) = slots.split_at_checked(dummies)?;
        if dummy.iter().filter_map(|entry| entry.value).any(|command| self.index_of(command) != Some(covered))
        {
            return None;
        }
        for (index, entry) in (covered + 1..).zip(entries) {
            let fits =
                entry.value.is_some_and(|command| *self.indexes.entry(command).or_insert(index) == index);
            // Without snapshots, slots are indexes, and a command in the wrong one is for the rules to find.
            if !fits && self.has_snapshots {
                return None;
            }
        }
        // It may have dropped its log for a snapshot that it is about to save.
        let may_install = entries.is_empty()
            && saved.before == saved.now
            && before.len() > covered
            && self.compacted.len() > covered;
        (!may_install).then_some([self.compacted.get(..covered)?, entries].concat())
    }
}
