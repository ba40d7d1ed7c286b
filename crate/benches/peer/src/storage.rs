//! A log for raft-rs. Its own `MemStorage` is slower, because that takes a lock and copies each entry.

use std::collections::VecDeque;

use load::REPLICAS;
use raft::eraftpb::{ConfState, Entry, HardState, Snapshot};
use raft::{GetEntriesContext, RaftState, Ready, Storage, StorageError};

#[derive(Default)]
pub struct MemoryStorage {
    hard_state: HardState,
    /// Entries stay in the vector in which they came.
    batches: VecDeque<Vec<Entry>>,
    compacted_index: u64,
    compacted_term: u64,
    last_index: u64,
}

impl MemoryStorage {
    pub fn write(&mut self, ready: &mut Ready) {
        let entries = ready.take_entries();
        if let Some(last) = entries.last() {
            assert_eq!(entries[0].index, self.last_index + 1, "no entry is ever replaced");
            self.last_index = last.index;
            self.batches.push_back(entries);
        }

        if let Some(hard_state) = ready.hs() {
            self.hard_state = hard_state.clone();
        }
    }

    pub fn set_commit(&mut self, commit: u64) {
        self.hard_state.commit = commit;
    }

    /// Drops the batches that end before `index`.
    pub fn forget_before(&mut self, index: u64) {
        while let Some(last) = self.batches.front().and_then(|batch| batch.last())
            && last.index < index
        {
            (self.compacted_index, self.compacted_term) = (last.index, last.term);
            self.batches.pop_front();
        }
    }

    /// Searches from the end, because every reader wants a recent entry.
    fn batch_of(&self, index: u64) -> usize {
        self.batches.iter().rposition(|batch| batch[0].index <= index).expect("the log has the entry")
    }
}

impl Storage for MemoryStorage {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(RaftState::new(self.hard_state.clone(), ConfState::from((1..=u64::from(REPLICAS), []))))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        _: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        if low <= self.compacted_index {
            return Err(StorageError::Compacted.into());
        }

        let mut entries = Vec::with_capacity((high - low) as usize);
        for batch in self.batches.range(self.batch_of(low)..).take_while(|batch| batch[0].index < high) {
            let start = low.saturating_sub(batch[0].index) as usize;
            let end = batch.len().min((high - batch[0].index) as usize);
            entries.extend_from_slice(&batch[start..end]);
        }

        raft::util::limit_size(&mut entries, max_size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        if index == self.compacted_index {
            return Ok(self.compacted_term);
        }
        if index < self.compacted_index {
            return Err(StorageError::Compacted.into());
        }
        if index > self.last_index {
            return Err(StorageError::Unavailable.into());
        }

        let batch = &self.batches[self.batch_of(index)];
        Ok(batch[(index - batch[0].index) as usize].term)
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.compacted_index + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.last_index)
    }

    fn snapshot(&self, _: u64, _: u64) -> raft::Result<Snapshot> {
        unreachable!("no follower falls behind")
    }
}
