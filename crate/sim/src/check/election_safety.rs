//! ElectionSafety: at most one leader per term (§5.2, Figure 3).

use crate::raft::Event;
use crate::sim::RecordKind;

use super::ledgers::{Ledgers, Made};
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct ElectionSafety;

impl Check for ElectionSafety {
    #[inline]
    fn happened(ledgers: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        let &RecordKind::Node(Event::BecameLeader { term, .. }) = kind else { return Ok(()) };
        // A new leader has not appended anything yet, so its log is still the one it was elected with.
        let last_index = look.seen.last;
        let last_term = look.replica.log().term_at(last_index).unwrap_or_default();
        let first = ledgers.leaders.entry(term).or_insert(Made { node: look.node, last_index, last_term });
        if first.node == look.node {
            return Ok(());
        }
        let text = format!("{} and {} both lead term {term}", first.node, look.node);
        look.broken_by(Invariant::ElectionSafety, &[first.node, look.node], None, text)
    }
}
