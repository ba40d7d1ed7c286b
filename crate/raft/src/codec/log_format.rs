//! The bytes of a [`LogFile`](crate::log_file::LogFile): one header, and then one record for each write.

use crate::raft::{HardState, Invitation, Log, LogIndex, NodeId, NodeSet, Persist, PersistId};

use super::record::{APPEND, DecodeError, FILE_HEADER, OLD_WRITE, WRITE, decode_next, encode, record_length};

/// The first record. Its size never changes and is less than a sector, so a disk overwrites it atomically.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Header {
    /// How many bytes of the file are synced, including the header.
    pub length: u64,
    pub cluster: u64,
    pub id: NodeId,
    pub founders: NodeSet,
    pub invitation: Option<Invitation>,
}

/// A write with its place, so that a record which is repeated, moved or left out cannot go unnoticed.
pub(super) struct Append {
    /// Where the record starts in the file.
    pub offset: u64,
    /// The log's last index after the write.
    pub last_index: LogIndex,
    pub write: Persist,
}

/// Everything that a file holds.
#[derive(Clone, Debug)]
pub(crate) struct Contents {
    pub header: Header,
    pub hard_state: HardState,
    pub log: Log,
}

impl Header {
    pub fn encode(&self) -> Vec<u8> {
        encode(FILE_HEADER, self)
    }

    /// Whether a file claims to have this format. It may still be damaged.
    pub fn starts(file: &[u8]) -> bool {
        file.first() == Some(&FILE_HEADER)
    }
}

impl Contents {
    /// Reads the synced part of a file. Nothing after it was acknowledged, so it does not matter what a crash left there.
    pub fn decode(file: &[u8]) -> Result<Self, DecodeError> {
        let mut unread = file;
        let header: Header = decode_next(&[FILE_HEADER], &mut unread)?;

        let header_length = file.len() - unread.len();
        let length = usize::try_from(header.length).map_err(|_| DecodeError::Damaged)?;
        unread = file.get(header_length..length).ok_or(DecodeError::Damaged)?;

        let mut contents = Self { header, hard_state: HardState::default(), log: Log::default() };
        while !unread.is_empty() {
            let offset = (length - unread.len()) as u64;
            let append: Append = decode_next(&[APPEND], &mut unread)?;

            append.write.apply_to(&mut contents.hard_state, &mut contents.log);
            if append.offset != offset || append.last_index != contents.log.last_index() {
                return Err(DecodeError::Damaged);
            }
        }
        Ok(contents)
    }

    /// Applies a write, and returns the record that belongs at the file's end. The header then includes that record.
    pub fn append(&mut self, write: &Persist) -> Vec<u8> {
        write.apply_to(&mut self.hard_state, &mut self.log);

        let offset = self.header.length;
        let record =
            encode(APPEND, &Append { offset, last_index: self.log.last_index(), write: write.clone() });
        self.header.length += record.len() as u64;
        record
    }

    /// Starts over with one write for the whole state, and returns that new file.
    pub fn compact(&mut self) -> Vec<u8> {
        let log = std::mem::take(&mut self.log);
        let entries: Vec<_> = log.from(log.snapshot_index().next()).cloned().collect();
        let whole_state = Persist {
            id: PersistId::default(),
            hard_state: Some(self.hard_state),
            truncate: None,
            append: entries.into(),
            snapshot: log.snapshot().cloned(),
        };

        self.header.length = self.header.encode().len() as u64;
        let record = self.append(&whole_state);
        [self.header.encode(), record].concat()
    }
}

/// Whether the intact records of a file of release 1.3 show that a write was appended twice.
pub(crate) fn repeats_a_write(mut records: &[u8]) -> bool {
    let first_id = PersistId::default().next();
    let mut previous_id = PersistId::default();

    while let Ok(length) = record_length(records) {
        let Ok(write) = decode_next::<Persist>(&[WRITE, OLD_WRITE], &mut records) else {
            // This is a sync mark or an invitation.
            records = records.get(length..).unwrap_or_default();
            continue;
        };

        // A restarted node numbers its writes from the start, and a whole state has the ID of the write before it.
        let may_go_back = write.id <= first_id || write.truncate == Some(LogIndex(1));
        if write.id <= previous_id && !may_go_back {
            return true;
        }
        previous_id = write.id;
    }
    false
}
