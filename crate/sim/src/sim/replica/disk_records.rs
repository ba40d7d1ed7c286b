//! The records of a write on disk. Each has a checksum, so that a restart can detect one that a crash has torn.
//!
//! The simulation only needs the bytes of a write that a crash interrupts, so no other write is ever encoded.

use crate::raft::{Configuration, Entries, HardState, Payload, Persist};

use crate::kv::Digest;

/// One record of a write.
#[derive(Clone, Debug)]
pub struct Record {
    /// The part of the write in this record.
    pub write: Persist,
    /// That part, encoded.
    bytes: Vec<u8>,
    checksum: u64,
}

/// The records of a write in the order in which they reach the disk: term and vote, the snapshot or truncation, then
/// each new entry. A snapshot and the truncation that comes with it are one record. With only one of them on disk, the
/// log could lack entries that it has acknowledged.
pub fn records(write: &Persist) -> Vec<Record> {
    let part = |part: Persist| Record::of(Persist { id: write.id, ..part });
    let empty = || Persist {
        id: write.id,
        hard_state: None,
        truncate: None,
        append: Entries::default(),
        snapshot: None,
    };

    let mut records = Vec::new();
    if write.hard_state.is_some() {
        records.push(part(Persist { hard_state: write.hard_state, ..empty() }));
    }
    if write.truncate.is_some() || write.snapshot.is_some() {
        let snapshot = write.snapshot.clone();
        records.push(part(Persist { truncate: write.truncate, snapshot, ..empty() }));
    }
    for entry in write.append.as_slice() {
        records.push(part(Persist { append: entry.clone().into(), ..empty() }));
    }
    records
}

impl Record {
    fn of(write: Persist) -> Self {
        let bytes = encode(&write);
        Self { write, checksum: checksum(&bytes), bytes }
    }

    /// Simulates a partial write: the first half reaches the disk, and the rest is garbage.
    pub fn tear(&mut self) {
        let half = self.bytes.len() / 2;
        for byte in &mut self.bytes[half..] {
            *byte = !*byte;
        }
    }

    /// Whether the checksum matches.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        checksum(&self.bytes) == self.checksum
    }
}

fn checksum(bytes: &[u8]) -> u64 {
    let mut hash = Digest::default();
    hash.mix_bytes(bytes);
    hash.number()
}

fn encode(write: &Persist) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut write_number = |number: u64| bytes.extend_from_slice(&number.to_le_bytes());

    if let Some(HardState { term, voted_for }) = write.hard_state {
        write_number(term.0);
        write_number(voted_for.map_or(0, |vote| u64::from(vote.0) + 1));
    }
    if let Some(from) = write.truncate {
        write_number(from.0);
    }

    if let Some(snapshot) = &write.snapshot {
        write_number(snapshot.last_index.0);
        write_number(snapshot.last_term.0);
        encode_configuration(&mut bytes, snapshot.configuration);
        bytes.extend_from_slice(&snapshot.state);
    }

    for entry in write.append.as_slice() {
        bytes.extend_from_slice(&entry.term.0.to_le_bytes());
        match &entry.payload {
            Payload::Internal(None) => {}
            Payload::Internal(Some(next)) => encode_configuration(&mut bytes, **next),
            Payload::Command(command) => bytes.extend_from_slice(command),
        }
    }
    bytes
}

fn encode_configuration(bytes: &mut Vec<u8>, Configuration { voters, learners, outgoing }: Configuration) {
    for set in [voters, learners, outgoing] {
        bytes.extend_from_slice(&set.0.to_le_bytes());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Entry, LogIndex, PersistId, Term};

    #[test]
    fn torn_records_do_not_match_their_checksums() {
        let command = Payload::Command([0_u8; 40].as_slice().into());
        let write = Persist {
            id: PersistId(1),
            hard_state: Some(HardState::default()),
            truncate: Some(LogIndex(1)),
            append: vec![
                Entry { term: Term(1), payload: Payload::NO_OP },
                Entry { term: Term(1), payload: command },
            ]
            .into(),
            snapshot: None,
        };
        let records = records(&write);
        assert_eq!(records.len(), 4);
        for record in records {
            assert!(record.is_whole());
            let mut torn = record;
            torn.tear();
            assert!(!torn.is_whole(), "{torn:?}");
        }
    }
}
