//! PersistBeforeSend: the term, vote or acknowledgement in a message is durable before the message leaves (§5.1;
//! Figure 2, persistent state).
//!
//! The check reads the sender's disk, not what the sender believes is on it. A leader acknowledges its own entries
//! without sending a message, so its promise is checked when it sends the resulting commit index.

use crate::raft::{Appended, HardState, LogIndex, Message, Node, NodeId, Received, Role, Term};

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct PersistBeforeSend;

impl Check for PersistBeforeSend {
    #[inline]
    fn sent(_: &mut Ledgers, look: &Look<'_>, message: &Message, to: NodeId) -> CheckResult {
        let Some(node) = look.replica.node() else { return Ok(()) };
        match *message {
            Message::Vote { term, granted } => vote(look, term, granted.then_some(to)),
            Message::RequestVote { term, .. } => vote(look, term, Some(look.node)),
            Message::AppendAnswer { term, outcome: Appended::Matched(index), .. } => {
                acknowledged(look, node, term, index)
            }
            Message::SnapshotAnswer { term, last_index, outcome: Received::Whole } => {
                acknowledged(look, node, term, last_index)
            }
            Message::AppendEntries { term, commit, .. } => counted(look, node, term, commit),
            _ => Ok(()),
        }
    }
}

/// The disk already holds a later term. Writes are durable in order, so `term` was durable earlier in this event.
fn overtaken(durable: HardState, term: Term) -> bool {
    durable.term > term
}

fn vote(look: &Look<'_>, term: Term, candidate: Option<NodeId>) -> CheckResult {
    let durable = look.replica.disk().durable().0;
    let is_durable = durable.term == term && (candidate.is_none() || durable.voted_for == candidate);
    if is_durable || overtaken(durable, term) {
        return Ok(());
    }
    look.broken(Invariant::PersistBeforeSend, None, move || match candidate {
        Some(to) if to == look.node => {
            format!("{to} asks for votes in term {term} before its own vote is on disk")
        }
        Some(to) => format!("{} sends {to} its vote in term {term} before it is on disk", look.node),
        None => {
            format!("{} sends a message in term {term}, but its disk holds term {}", look.node, durable.term)
        }
    })
}

/// A follower acknowledges its log up to `index`.
#[inline]
fn acknowledged(look: &Look<'_>, node: &Node, term: Term, index: LogIndex) -> CheckResult {
    let (durable, disk) = look.replica.disk().durable();
    if overtaken(durable, term) {
        return Ok(());
    }
    // In a later term the log may have changed since this answer was made, so only the disk can tell. Below the base of
    // a snapshot there are no entries left to compare.
    let comparable = node.term() == term && index > node.log().base() && index > disk.base();
    let holds = if comparable {
        disk.term_at(index).is_some_and(|on_disk| Some(on_disk) == node.log().term_at(index))
    } else {
        disk.last_index() >= index
    };
    if holds && durable.term == term {
        return Ok(());
    }
    look.broken(Invariant::PersistBeforeSend, Some(index), move || {
        format!("{} acknowledges entry {index} in term {term} before it is on disk", look.node)
    })
}

/// A leader sends its commit index. If it counted its own copy towards the quorum, that copy must be durable.
#[inline]
fn counted(look: &Look<'_>, node: &Node, term: Term, commit: LogIndex) -> CheckResult {
    let durable = look.replica.disk().durable().1.last_index();
    if durable >= commit || node.role() != Role::Leader || node.term() != term {
        return Ok(());
    }
    let matched = node.progress(look.node).map_or(LogIndex::ZERO, |own| own.matched);
    let index = matched.min(commit);
    if durable >= index {
        return Ok(());
    }
    look.broken(Invariant::PersistBeforeSend, Some(index), move || {
        format!("{} counts itself for entry {index} before it is on disk", look.node)
    })
}
