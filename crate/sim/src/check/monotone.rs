//! Monotone: some numbers never decrease (§5.1, Figure 2). The durable term never does; term, commit index and last
//! applied don't between crashes; matchIndex doesn't while the same leader leads (§5.3), unless it removes that member.

use std::fmt::Display;

use crate::raft::{LogIndex, NodeId, Progress};

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct Monotone;

impl Check for Monotone {
    #[inline]
    fn changed(_: &mut Ledgers, look: &Look<'_>) -> CheckResult {
        let seen = &look.seen;
        let durable = look.replica.disk().durable().0.term;
        grows(look, "durable term", seen.durable_term, durable, None)?;
        let Some(node) = look.replica.node() else { return Ok(()) };
        grows(look, "term", seen.term, node.term(), None)?;
        grows(look, "commit index", seen.settled_commit, node.commit_index(), Some(node.commit_index()))?;
        grows(look, "last applied", seen.applied, look.replica.applied(), Some(look.replica.applied()))
    }

    #[inline]
    fn learnt(look: &Look<'_>, id: NodeId, known: &Progress) -> CheckResult {
        // `seen` resets matchIndex when a replica becomes leader, so a new leader passes.
        let (before, now) = (look.seen.matched(id), known.matched);
        if now >= before || look.leader().is_some_and(|leader| leader.predates_removal(id, before)) {
            return Ok(());
        }
        let text = format!("the matchIndex for {id} decreases from {before} to {now} on {}", look.node);
        look.broken_by(Invariant::Monotone, &[look.node, id], Some(before), text)
    }
}

#[inline]
fn grows<T: Copy + Ord + Display>(
    look: &Look<'_>,
    what: &str,
    before: T,
    now: T,
    index: Option<LogIndex>,
) -> CheckResult {
    if now >= before {
        return Ok(());
    }
    look.broken(Invariant::Monotone, index, move || {
        format!("the {what} decreases from {before} to {now} on {}", look.node)
    })
}
