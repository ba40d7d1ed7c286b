//! LeaderAppendOnly: a leader only appends to its log; it never overwrites or removes entries (§5.3, Figure 3).

use crate::raft::{Event, LogIndex};
use crate::sim::RecordKind;

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct LeaderAppendOnly;

impl Check for LeaderAppendOnly {
    /// A leader truncates its log.
    #[inline]
    fn happened(_: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        let &RecordKind::Node(Event::Truncated { from, .. }) = kind else { return Ok(()) };
        behind_the_last(look, from)
    }

    /// A leader appends entries.
    #[inline]
    fn appended(_: &mut Ledgers, look: &Look<'_>, first: LogIndex) -> CheckResult {
        behind_the_last(look, first)
    }

    /// Also catches a log that got shorter without a record of it.
    #[inline]
    fn changed(_: &mut Ledgers, look: &Look<'_>) -> CheckResult {
        let Some(node) = look.leader() else { return Ok(()) };
        let (before, last) = (look.seen.last, node.log().last_index());
        if last >= before {
            return Ok(());
        }
        look.broken(Invariant::LeaderAppendOnly, Some(before), move || {
            format!("{} leads, but its log shrank from index {before} to {last}", look.node)
        })
    }
}

#[inline]
fn behind_the_last(look: &Look<'_>, index: LogIndex) -> CheckResult {
    if !look.seen.leads || index > look.seen.last {
        return Ok(());
    }
    look.broken(Invariant::LeaderAppendOnly, Some(index), move || {
        format!(
            "{} leads, but overwrites or removes entry {index} in a log that ends at {}",
            look.node, look.seen.last
        )
    })
}
