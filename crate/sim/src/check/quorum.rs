//! Voter majorities as the paper defines them, whatever a node believes. No other file of `check` knows about voters.

use crate::raft::{Configuration, Node, NodeSet};
use crate::sim::Replica;

use super::Look;

/// The voters' answers to a yes-or-no question.
pub(super) struct Quorum {
    /// The replicas that answered yes.
    pub yes: NodeSet,
    /// Whether they are a majority in every active voter set.
    pub agrees: bool,
}

impl Quorum {
    /// Asks all voters, up or down. The node's previous configuration counts too, because the node may have acted
    /// before it appended the current one in the same event.
    #[inline]
    pub(super) fn asked(look: &Look<'_>, node: &Node, says: impl Fn(&Replica) -> bool) -> Self {
        let yes = look.cluster.replicas().iter().filter(|replica| says(replica)).map(Replica::id).collect();
        let agrees = majorities(node.configuration(), yes) || majorities(look.seen.configuration, yes);
        Self { yes, agrees }
    }
}

/// Whether `yes` has a majority of the voters and, in a joint configuration, of the outgoing voters too (§6).
#[inline]
fn majorities(Configuration { voters, outgoing, .. }: Configuration, yes: NodeSet) -> bool {
    let majority_of = |voters: NodeSet| yes.within(voters).len() > voters.len() / 2;
    majority_of(voters) && (outgoing.is_empty() || majority_of(outgoing))
}
