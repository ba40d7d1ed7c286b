//! The entries that the stage draws as tiles, in logs and in messages.

use std::ops::Range;

use serde::Serialize;
use tsify::Tsify;

use crate::explain::words::entry_text;
use crate::raft::{Entry, Log, LogIndex, Message, Payload, Term};
use crate::sim::{Body, Cluster, Envelope};

use super::changes;
use super::retries::{RetryKind, has_retries};

/// The stage draws a longer batch as a stack, of which only the first entry shows.
const ENTRIES_PER_MESSAGE: usize = 3;

/// Consecutive entries, and the index and term that a receiver compares.
#[derive(Serialize, Tsify)]
pub struct TilesView {
    /// The last entry of a log or a candidate, or the entry before those of an `AppendEntries`.
    index: f64,
    term: f64,
    /// `leaderCommit`; 0 for anything but an `AppendEntries`.
    commit: f64,
    /// Each entry's term and command. The term is 0 where a log has no entry.
    entries: Vec<(f64, String)>,
    /// The indexes of a log's entries that repeat an earlier one, because a client sent it again.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    retries: Option<Vec<f64>>,
}

impl TilesView {
    const fn new(index: LogIndex, term: Term, commit: LogIndex) -> Self {
        Self {
            index: index.0 as f64,
            term: term.0 as f64,
            commit: commit.0 as f64,
            entries: Vec::new(),
            retries: None,
        }
    }

    pub(in crate::wasm) fn of_log(log: &Log, first: u64, count: u32, cluster: &Cluster) -> Self {
        let mut view = Self::new(log.last_index(), log.last_term(), LogIndex::ZERO);
        view.entries.reserve(count as usize);
        for index in (first..first + u64::from(count)).map(LogIndex) {
            let shown = log.entry(index).map(|entry| tile(entry, index, log, cluster));
            view.entries.push(shown.unwrap_or_default());
        }

        if has_retries(cluster) {
            view.retries = Some(retries_in(log, first..first + u64::from(count), cluster));
        }
        view
    }

    /// Reads the message itself, because its sender's log may have changed since.
    pub(in crate::wasm) fn of_message(envelope: &Envelope, cluster: &Cluster) -> Option<Self> {
        let Body::Raft(message) = &envelope.body else { return None };

        match message {
            Message::RequestVote { last_index, last_term, .. }
            | Message::PreVote { last_index, last_term, .. } => {
                Some(Self::new(*last_index, *last_term, LogIndex::ZERO))
            }
            Message::AppendEntries { previous_index, previous_term, entries, commit, .. } => {
                let log = cluster.replicas().get(usize::from(envelope.from.number()))?.log();
                let mut view = Self::new(*previous_index, *previous_term, *commit);
                let mut index = *previous_index;
                for entry in entries.as_slice().iter().take(ENTRIES_PER_MESSAGE) {
                    index = index.next();
                    view.entries.push(tile(entry, index, log, cluster));
                }
                Some(view)
            }
            _ => None,
        }
    }
}

#[inline(never)]
fn retries_in(log: &Log, indexes: Range<u64>, cluster: &Cluster) -> Vec<f64> {
    let is_retry = |&index: &u64| RetryKind::is_at(log, LogIndex(index), cluster);
    indexes.filter(is_retry).map(|index| index as f64).collect()
}

/// A configuration is named by the change that it makes, which only a log that holds it can tell.
fn tile(entry: &Entry, index: LogIndex, log: &Log, cluster: &Cluster) -> (f64, String) {
    let text = match &entry.payload {
        Payload::Internal(Some(new)) if log.entry(index) == Some(entry) => {
            changes::label(**new, log, index, cluster)
        }
        _ => entry_text(entry),
    };
    (entry.term.0 as f64, text)
}
