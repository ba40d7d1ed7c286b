//! What a leader remembers about one follower, besides its public [`Progress`](crate::raft::Progress).

use super::catch_up::Backlog;
use super::flow_control::Loss;
use crate::raft::extensions::membership::Removal;

/// Figure 2 needs none of this. A follower that has always kept up has the default value.
#[derive(Clone, Debug, Default)]
pub(in crate::raft) struct FollowerState {
    /// The entries that we keep for the follower, because it got a snapshot.
    pub backlog: Option<Backlog>,
    /// The last time that it missed a large batch or chunk.
    pub loss: Option<Loss>,
    /// Whether we have asked it about overdue entries since it last acknowledged any.
    pub was_asked: bool,
    /// The last time that we removed it from the cluster.
    pub removal: Option<Removal>,
}
