//! Order: snapshot ≤ last applied ≤ commit index ≤ last index; matchIndex < nextIndex for each follower; a message's
//! term ≤ its sender's term (§5.1, §5.3, Figure 2).

use crate::raft::{Event, LogIndex, Message, NodeId, Progress};
use crate::sim::RecordKind;

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct Order;

impl Check for Order {
    /// Truncation is checked right away, because the same event may append other entries in place of the removed ones.
    #[inline]
    fn happened(_: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        let &RecordKind::Node(Event::Truncated { from, .. }) = kind else { return Ok(()) };
        let commit = look.seen.commit;
        if from > commit {
            return Ok(());
        }
        look.broken(Invariant::Order, Some(from), move || {
            format!("{} removes entry {from}, but entries up to {commit} are committed", look.node)
        })
    }

    #[inline]
    fn sent(_: &mut Ledgers, look: &Look<'_>, message: &Message, _: NodeId) -> CheckResult {
        let Some(node) = look.replica.node() else { return Ok(()) };
        if message.term() <= node.term() {
            return Ok(());
        }
        look.broken(Invariant::Order, None, move || {
            let (own, its) = (node.term(), message.term());
            format!("{} is in term {own} but sends a message with term {its}", look.node)
        })
    }

    #[inline]
    fn changed(_: &mut Ledgers, look: &Look<'_>) -> CheckResult {
        let Some(node) = look.replica.node() else { return Ok(()) };
        let (log, applied, commit) = (node.log(), look.replica.applied(), node.commit_index());
        let (snapshot, last) = (log.snapshot_index(), log.last_index());
        if stand_in_order([snapshot, applied, commit, last]) {
            return Ok(());
        }
        look.broken(Invariant::Order, Some(commit), move || {
            format!(
                "{} has a snapshot up to {snapshot}, has applied up to {applied} and committed up to \
                 {commit} in a log that ends at {last}",
                look.node
            )
        })
    }

    #[inline]
    fn learnt(look: &Look<'_>, id: NodeId, known: &Progress) -> CheckResult {
        if known.matched < known.next {
            return Ok(());
        }
        let text = format!(
            "{} believes {id} has entries up to {}, but would send it entry {} next",
            look.node, known.matched, known.next
        );
        look.broken_by(Invariant::Order, &[look.node, id], Some(known.next), text)
    }
}

#[inline]
fn stand_in_order([snapshot, applied, commit, last]: [LogIndex; 4]) -> bool {
    snapshot <= applied && applied <= commit && commit <= last
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_committed_entries_are_applied_and_only_existing_ones_committed() {
        // Figure 2, volatile state on all servers.
        let stand = |numbers: [u64; 4]| stand_in_order(numbers.map(LogIndex));
        assert!(stand([0, 1, 2, 3]) && stand([2, 2, 2, 2]));
        assert!(!stand([2, 1, 2, 3]) && !stand([0, 3, 2, 3]) && !stand([0, 1, 4, 3]));
    }
}
