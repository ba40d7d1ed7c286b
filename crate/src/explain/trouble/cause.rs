//! The one cause of a cluster's trouble, as data. `diagnosis.rs` chooses it, and the stage and "Why?" only word it.
//!
//! A cause is true if removing it helps. `tests/cause.rs` checks that on random runs.

use serde::Serialize;

use crate::explain::evidence::faults::Faults;
use crate::raft::{NodeId, NodeSet, Term};

/// What a cause forecasts, if no further fault happens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum CauseRank {
    /// No new entry is committed.
    Impossible,
    /// Commits stay slow or unreliable.
    Slow,
    /// The trouble ends by itself.
    UnderWay,
    /// The cluster works, with or without faults.
    Tolerated,
    /// There is no forecast.
    #[default]
    Unknown,
}

/// What the faults do to the cluster. "They" are the cause's `replicas`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum CauseKind {
    NoMajority,
    /// In a joint configuration, only one set of voters lacks a majority.
    NoOldMajority,
    NoNewMajority,
    /// Only they reach a majority, and their logs are behind.
    LogsBehind,
    /// They lead without a majority, and their heartbeats prevent an election.
    BlockingLeader,
    /// They have lost entries which the leader does not send again.
    LostEntries,
    /// Round trips are too slow to elect a leader, or to keep a new one.
    SlowVotes,
    /// The timeouts differ too little to keep candidates apart.
    SimilarTimeouts,
    /// They could win, but replicas without a majority keep interrupting them.
    HopelessRivals,
    /// They cannot win, but their timers run out first.
    FastClock,
    Loss,
    SlowDisks,
    Latency,
    RareHeartbeats,
    /// They were removed, and start elections because they do not know that.
    Removed,
    /// They cannot hear a leader, and start elections. Without replicas: every leader has such a follower.
    Disruption,
    /// They lead, and have a backlog.
    Backlog,
    /// They lead, and send nothing while they write.
    BlockingDisk,
    /// They lead, and have yet to learn of the cause's `term`.
    LaterTerm,
    /// Nobody can win the cause's `term`.
    SplitVote,
    /// A leader has to be elected, and they could win.
    #[default]
    Election,
    /// They lead, and reach a majority.
    Working,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Cause {
    pub rank: CauseRank,
    pub kind: CauseKind,
    pub replicas: NodeSet,
    pub term: Term,
    pub faults: Faults,
}

impl Cause {
    pub(crate) fn new(rank: CauseRank, kind: CauseKind, replicas: NodeSet, faults: Faults) -> Self {
        Self { rank, kind, replicas, term: Term::default(), faults }
    }

    /// Whether no replica that could lead reaches a majority.
    pub(crate) const fn lacks_majority(&self) -> bool {
        use CauseKind::{LogsBehind, NoMajority, NoNewMajority, NoOldMajority};
        matches!(self.kind, NoMajority | NoOldMajority | NoNewMajority | LogsBehind)
    }

    pub(crate) fn is_lasting(&self) -> bool {
        self.rank <= CauseRank::Slow
    }
}

/// Why a request waits. "It" is the replica that comes with this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum WaitKind {
    /// The cluster's cause.
    Cluster,
    /// The client has asked only it.
    Down,
    Frozen,
    /// It holds the request, and has no majority.
    NoMajority,
    /// It leads, and the client is cut off from it.
    CutOff,
    /// It leads, and the client will ask again.
    Retry,
    /// It leads, and the client will not ask again.
    NoRetry,
    /// It leads, but no replica has the request, and the client will not ask again.
    Lost,
    /// It appended the request while it led, and answers only once it applies an entry at that index.
    FormerLeader,
}

pub(crate) type Wait = (WaitKind, NodeId);
