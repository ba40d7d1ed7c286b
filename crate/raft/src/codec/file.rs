//! Reads the log files of releases 1.2 and 1.3, which `LogFile::convert` brings into today's format.

use crate::raft::{HardState, Invitation, Log, Persist};

use super::record::{
    DecodeError, INVITATION, OLD_WRITE, SYNC_MARK, TRAILER_LENGTH, WRITE, decode_next, record_length,
};

/// What [`recover`] found in a file.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recovered {
    /// The term, the vote and the log, for `Node::new`.
    pub durable: (HardState, Log),
    /// The invitation with which the replica joined. If there is one, you must pass it to `Node::joining`.
    pub invitation: Option<Invitation>,
    /// Where the intact records end.
    pub length: u64,
}

/// Reads a file after a restart, and leaves out a *torn tail*: a write that a crash interrupted before it was synced.
///
/// A torn tail lies beyond the length in the file's sync mark, and either ends early or is all zeros from some byte
/// on. A file that has only writes is read too, such as one of release 1.2.0. But only an up-to-date mark can tell a
/// torn tail from synced writes that the disk has cut off or zeroed.
///
/// # Errors
/// If anything else is wrong with the file, or if it has no intact record at all, as on a lost disk. The replica must
/// then not start from this file. It has to [join again](crate#creating-a-cluster-and-joining-one).
pub(crate) fn recover(file: &[u8]) -> Result<Recovered, DecodeError> {
    let mut unread = file;
    let has_mark = file.first() == Some(&SYNC_MARK);
    let synced_length: u64 =
        if has_mark { decode_next(&[SYNC_MARK], &mut unread).map_err(|_| DecodeError::Damaged)? } else { 0 };

    let mut recovered = Recovered::default();
    while !unread.is_empty() {
        match recovered.apply_next(&mut unread) {
            Ok(()) => {}
            Err(error) if error == DecodeError::Incomplete || is_torn_by_zeros(unread) => break,
            Err(error) => return Err(error),
        }
    }

    recovered.length = (file.len() - unread.len()) as u64;
    if recovered.length == 0 || recovered.length < synced_length {
        return Err(DecodeError::Damaged);
    }
    Ok(recovered)
}

impl Recovered {
    fn apply_next(&mut self, unread: &mut &[u8]) -> Result<(), DecodeError> {
        if unread.first() == Some(&INVITATION) {
            self.invitation = Some(decode_next(&[INVITATION], unread)?);
            return Ok(());
        }

        let write: Persist = decode_next(&[WRITE, OLD_WRITE], unread)?;
        let (hard_state, log) = &mut self.durable;
        write.apply_to(hard_state, log);
        Ok(())
    }
}

/// Whether `tail` is part of a record and then only zeros. A power failure can extend a file before its data arrives.
fn is_torn_by_zeros(tail: &[u8]) -> bool {
    let zeros = tail.iter().rev().take_while(|&&byte| byte == 0).count();
    let written = &tail[..tail.len() - zeros];

    match record_length(written) {
        // An old write has no end mark, and its checksum may end in zeros by chance.
        Ok(length) if written[0] == OLD_WRITE => written.len() <= length - TRAILER_LENGTH,
        Ok(length) => written.len() < length,
        Err(error) => error == DecodeError::Incomplete,
    }
}
