//! CommittedOnQuorum: an entry that a leader commits is durable on a majority of every active voter set (§5.3, §5.4.2).
//!
//! The check reads the disks, not the acknowledgements. So it fails if a leader counts its own copy before its disk has
//! it.

use crate::raft::{Log, LogIndex, Node};

use super::ledgers::Ledgers;
use super::quorum::Quorum;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct CommittedOnQuorum;

impl Check for CommittedOnQuorum {
    /// Checks commits of the leader's own term. By LogMatching, the entry vouches for all entries before it.
    #[inline]
    fn committed(_: &mut Ledgers, look: &Look<'_>, index: LogIndex) -> CheckResult {
        let Some(node) = look.leader() else { return Ok(()) };
        let term = node.term();
        let quorum = Quorum::asked(look, node, |replica| holds(replica.disk().durable().1, index, node));
        if quorum.agrees || node.log().term_at(index) != Some(term) || was_on_quorum(look, node, index) {
            return Ok(());
        }
        look.broken(Invariant::CommittedOnQuorum, Some(index), move || {
            let holders = quorum.yes.names();
            format!(
                "{} commits entry {index} of term {term}, which is not durable on a quorum: {}",
                look.node,
                if holders.is_empty() { "nowhere".into() } else { format!("only on {}", holders.join(", ")) }
            )
        })
    }
}

#[inline(always)]
fn holds(log: &Log, index: LogIndex, leader: &Node) -> bool {
    index < log.base() || log.term_at(index) == Some(leader.term())
}

/// A disk may be lost while its acknowledgement is in flight. The leader cannot know that, and is right to count it.
#[cold]
#[inline(never)]
fn was_on_quorum(look: &Look<'_>, leader: &Node, index: LogIndex) -> bool {
    let quorum = Quorum::asked(look, leader, |replica| {
        replica.lost_logs().iter().chain([replica.disk().durable().1]).any(|log| holds(log, index, leader))
    });
    quorum.agrees
}
