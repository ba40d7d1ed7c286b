//! The snapshot and the messages of Figure 13 in the Raft paper, without chunks.

use std::collections::BTreeMap;

/// Takes the place of a log's first entries (§7). The default covers no entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// The index of the last entry that it covers.
    pub last_included_index: usize,
    /// The term of that entry.
    pub last_included_term: u64,
    /// The store after that entry was applied.
    pub store: BTreeMap<String, String>,
}

/// A leader sends this to a peer that needs entries which it has compacted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: u64,
    /// The whole snapshot.
    pub snapshot: Snapshot,
}

/// Figure 13 has only the term. Here responses can be late, so each says what it answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InstallSnapshotResponse {
    /// The sender's term.
    pub term: u64,
    /// False only if the request is from an old term.
    pub success: bool,
    /// On success, the `last_included_index` of the request's snapshot.
    pub match_index: usize,
}
