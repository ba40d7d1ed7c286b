//! Recognizes an entry that repeats an earlier one, because its client sent the request again.

use serde::Serialize;
use tsify::Tsify;

use crate::explain::Law;
use crate::kv::Command;
use crate::raft::{Log, LogIndex, Payload};
use crate::sim::{ClientOperation, Cluster};

/// How many of the latest requests, and of the entries before an entry, a frame searches.
const MAX_SEARCHED: usize = 128;

/// What a further copy of a write does to the store.
#[derive(Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
pub enum RetryKind {
    AppliedOnce,
    AppliedAgain,
}

/// Whether one of the latest requests was retried. Otherwise no entry needs a closer look.
pub(super) fn has_retries(cluster: &Cluster) -> bool {
    latest_requests(cluster).any(ClientOperation::has_timed_out)
}

impl RetryKind {
    /// `None` unless the entry is certain to repeat an earlier one.
    #[inline(never)]
    pub(super) fn at(log: &Log, index: LogIndex, cluster: &Cluster) -> Option<Self> {
        let command = command_at(log, index.0).filter(|command| command.op.is_write())?;
        Self::of(&command, log, index, cluster)
    }

    /// Like [`Self::at`], but a get that was sent again counts too.
    pub(super) fn is_at(log: &Log, index: LogIndex, cluster: &Cluster) -> bool {
        command_at(log, index.0).is_some_and(|command| Self::of(&command, log, index, cluster).is_some())
    }

    #[inline(never)]
    fn of(command: &Command, log: &Log, index: LogIndex, cluster: &Cluster) -> Option<Self> {
        let requests = || latest_requests(cluster).filter(|operation| *operation.op == command.op);
        let first_retried = requests().position(ClientOperation::has_timed_out)?;

        let id_of = |command: &Command| command.header.map(|header| (header.session, header.sequence));
        let earlier_copies = (index.0.saturating_sub(MAX_SEARCHED as u64)..index.0)
            .filter_map(|earlier| command_at(log, earlier))
            .filter(|earlier| earlier.op == command.op && id_of(earlier) == id_of(command))
            .count();

        if command.header.is_some() {
            let kind = if Law::AppliedOnce.holds(cluster) { Self::AppliedOnce } else { Self::AppliedAgain };
            return (earlier_copies > 0).then_some(kind);
        }

        // Without a session, equal requests have equal entries. If only the last request was retried, each of the
        // others explains at most one of them.
        let count = requests().count();
        let knows_all = cluster.clients().history().len() <= MAX_SEARCHED;
        (knows_all && first_retried + 1 == count && earlier_copies >= count).then_some(Self::AppliedAgain)
    }
}

fn latest_requests(cluster: &Cluster) -> impl Iterator<Item = &ClientOperation> {
    let history = cluster.clients().history();
    history.iter_from(history.len().saturating_sub(MAX_SEARCHED))
}

fn command_at(log: &Log, index: u64) -> Option<Command> {
    let Payload::Command(bytes) = &log.entry(LogIndex(index))?.payload else { return None };
    Command::decode(bytes).ok()
}
