//! CommitOwnTerm: a leader's commit index only advances to an entry of the leader's own term (§5.4.2). That commits all
//! earlier entries too. An old entry on its own could still be overwritten (Figure 8).

use crate::raft::LogIndex;

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct CommitOwnTerm;

impl Check for CommitOwnTerm {
    #[inline]
    fn committed(_: &mut Ledgers, look: &Look<'_>, index: LogIndex) -> CheckResult {
        let Some(node) = look.leader() else { return Ok(()) };
        let term = node.log().term_at(index).unwrap_or_default();
        if term == node.term() {
            return Ok(());
        }
        look.broken(Invariant::CommitOwnTerm, Some(index), move || {
            format!("{} leads term {} and commits entry {index} of term {term}", look.node, node.term())
        })
    }
}
