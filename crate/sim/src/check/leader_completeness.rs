//! LeaderCompleteness: an entry committed in some term is in the logs of the leaders of all later terms (§5.4,
//! Figure 3).
//!
//! The term that counts is that of the leader that committed the entry, not that of the entry. An old entry that is
//! committed together with a newer one only binds the leaders that come later.

use std::ops::Bound::{Excluded, Unbounded};

use crate::raft::{Event, LogIndex, NodeId, Term};
use crate::sim::RecordKind;

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct LeaderCompleteness;

impl Check for LeaderCompleteness {
    #[inline]
    fn happened(ledgers: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        let &RecordKind::Node(Event::BecameLeader { term, .. }) = kind else { return Ok(()) };
        at_election(ledgers, look, term)
    }

    #[inline]
    fn committed(ledgers: &mut Ledgers, look: &Look<'_>, index: LogIndex) -> CheckResult {
        if index > ledgers.newest_committed { at_commit(ledgers, look, index) } else { Ok(()) }
    }
}

/// A replica wins `term`. Only the last entry committed in the latest earlier term needs checking. That term's leader
/// had all entries committed before it, or was itself reported, and LogMatching covers the rest.
fn at_election(ledgers: &Ledgers, look: &Look<'_>, term: Term) -> CheckResult {
    let Some((&commit_term, &committed)) = ledgers.last_committed.range(..term).next_back() else {
        return Ok(());
    };
    let log = look.replica.log();
    // By LogMatching, a snapshot that ends with a committed entry contains everything committed before it.
    let holds = if committed.0 < log.base() {
        log.term_at(log.base()).is_some_and(|term| ledgers.agrees(log.base(), term))
    } else {
        log.term_at(committed.0) == Some(committed.1)
    };
    if holds { Ok(()) } else { broken(look, (look.node, term), committed, commit_term) }
}

/// An entry is committed for the first time. Leaders of later terms may already have been elected, and even be gone
/// again.
fn at_commit(ledgers: &mut Ledgers, look: &Look<'_>, index: LogIndex) -> CheckResult {
    let (Some(node), Some(term)) = (look.replica.node(), look.replica.log().term_at(index)) else {
        return Ok(());
    };
    // Only a leader can be the first to commit an entry, so its term is the commit term.
    let commit_term = node.term();
    ledgers.newest_committed = index;
    ledgers.last_committed.insert(commit_term, (index, term));
    // Runs at every commit, and most often no later leader exists.
    if ledgers.leaders.last_key_value().is_none_or(|(&newest, _)| newest <= commit_term) {
        return Ok(());
    }
    for (&later, &made) in ledgers.leaders.range((Excluded(commit_term), Unbounded)) {
        if !ledgers.was_elected_with(made, index, term) {
            return broken(look, (made.node, later), (index, term), commit_term);
        }
    }
    Ok(())
}

#[cold]
fn broken(
    look: &Look<'_>,
    (leader, term): (NodeId, Term),
    (index, entry_term): (LogIndex, Term),
    commit_term: Term,
) -> CheckResult {
    let text = format!(
        "{leader} leads term {term} without entry {index} of term {entry_term}, committed in term {commit_term}"
    );
    look.broken_by(Invariant::LeaderCompleteness, &[leader], Some(index), text)
}
