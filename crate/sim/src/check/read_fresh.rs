//! ReadFresh: a read sees at least what any replica had committed when the read was requested (§8; dissertation §6.4).
//!
//! A get in the log is requested when the leader appends it and served when the leader commits it; it sees the entries
//! before its own. Any other read sees the entries up to the read index that the leader noted for it.

use crate::kv::Command;
use crate::raft::{Event, LogIndex, Payload};
use crate::sim::RecordKind;

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look, Write};

pub(super) struct ReadFresh;

impl Check for ReadFresh {
    /// A leader appends a get: notes what is committed at that moment.
    #[inline]
    fn wrote(ledgers: &mut Ledgers, look: &Look<'_>, write: &Write<'_>) -> CheckResult {
        if look.seen.leads
            && let Payload::Command(command) = &write.entry.payload
            && Command::is_get(command)
        {
            ledgers.logged_reads.insert((look.node, write.index), ledgers.committed.last());
        }
        Ok(())
    }

    /// Checks the gets that this replica appended itself and now commits.
    #[inline]
    fn committed(ledgers: &mut Ledgers, look: &Look<'_>, index: LogIndex) -> CheckResult {
        let mut result = Ok(());
        while let Some((written, committed)) = ledgers.first_logged_read(look.node, index) {
            ledgers.logged_reads.remove(&(look.node, written));
            result = result.and(at_answer(look, written.previous(), committed));
        }
        result
    }

    /// For reads that bypass the log: notes what is committed when one is requested, and checks it when it is served.
    #[inline]
    fn happened(ledgers: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        match *kind {
            RecordKind::Node(Event::ReadAsked { read }) => {
                ledgers.reads.insert((look.node, read), ledgers.committed.last());
            }
            RecordKind::Node(Event::ReadServed { read, index, .. }) => {
                let committed = ledgers.reads.remove(&(look.node, read)).unwrap_or_default();
                return at_answer(look, index, committed);
            }
            RecordKind::Node(Event::ReadDropped { read }) => {
                ledgers.reads.remove(&(look.node, read));
            }
            // A get whose entry is truncated or covered by a snapshot is never answered from that entry.
            RecordKind::Node(Event::Truncated { from, .. }) => {
                ledgers.logged_reads.retain(|&(node, index), _| node != look.node || index < from);
            }
            RecordKind::Node(Event::Installed { index: last, kept, .. }) => {
                let retained = last.next().0..=last.0 + kept;
                ledgers
                    .logged_reads
                    .retain(|&(node, index), _| node != look.node || retained.contains(&index.0));
            }
            RecordKind::Crashed { .. } => {
                ledgers.reads.retain(|&(node, _), _| node != look.node);
                ledgers.logged_reads.retain(|&(node, _), _| node != look.node);
            }
            _ => {}
        }
        Ok(())
    }
}

/// Checks a read that sees the entries up to `found`, when `committed` was the last committed one at the time of the
/// request.
#[inline]
fn at_answer(look: &Look<'_>, found: LogIndex, committed: LogIndex) -> CheckResult {
    if found >= committed {
        return Ok(());
    }
    look.broken(Invariant::ReadFresh, Some(committed), move || {
        format!(
            "{} serves a read at entry {found}, but entry {committed} was committed before the read began",
            look.node
        )
    })
}
