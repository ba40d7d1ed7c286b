//! Writes a file as releases up to 1.3 did, for the tests of its reader.

use crate::raft::Node;

use super::record::{INVITATION, SYNC_MARK, WRITE, encode};

/// A sync mark, the node's invitation if it has one, and its whole state.
pub(crate) fn new_file(node: &Node) -> Vec<u8> {
    let invitation = node.invitation().map_or_default(|invitation| encode(INVITATION, &invitation));
    let state = encode(WRITE, &node.whole_state());

    let length = sync_mark(0).len() + invitation.len() + state.len();
    [sync_mark(length as u64), invitation, state].concat()
}

/// A record which says that the first `length` bytes of its file are synced.
fn sync_mark(length: u64) -> Vec<u8> {
    encode(SYNC_MARK, &length)
}
