//! VoteOnce: a replica votes for at most one candidate per term, even across crashes (§5.2, Figure 2).

use crate::raft::{Message, NodeId, Term};
use crate::sim::RecordKind;

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct VoteOnce;

impl Check for VoteOnce {
    /// A vote became durable.
    #[inline]
    fn happened(ledgers: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        let &RecordKind::VoteDurable { term, voted_for: Some(candidate) } = kind else { return Ok(()) };
        at_vote(ledgers, look, term, candidate)
    }

    /// A vote left the replica. It counts even if a crash then erases it. A candidate that requests votes has voted for
    /// itself.
    #[inline]
    fn sent(ledgers: &mut Ledgers, look: &Look<'_>, message: &Message, to: NodeId) -> CheckResult {
        match *message {
            Message::Vote { term, granted: true } => at_vote(ledgers, look, term, to),
            Message::RequestVote { term, .. } => at_vote(ledgers, look, term, look.node),
            _ => Ok(()),
        }
    }
}

fn at_vote(ledgers: &mut Ledgers, look: &Look<'_>, term: Term, candidate: NodeId) -> CheckResult {
    let before = *ledgers.votes.entry((term, look.node)).or_insert(candidate);
    if before == candidate {
        return Ok(());
    }
    look.broken(Invariant::VoteOnce, None, move || {
        format!("{} votes for {before} and for {candidate} in term {term}", look.node)
    })
}
