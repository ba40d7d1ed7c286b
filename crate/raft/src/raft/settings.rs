//! The parameters that the paper leaves open.

use super::extensions::reads::ReadWay;
use super::types::Micros;

/// Timing and batching of one replica. The defaults keep the paper's ratios (§5.6, §9.3).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The minimum election timeout. Each timeout is drawn at random between this and the maximum (§5.2).
    pub election_timeout_least: Micros,
    /// The maximum election timeout.
    pub election_timeout_most: Micros,
    /// The heartbeat interval: the longest time between two messages from a leader to a follower (§5.2).
    pub heartbeat: Micros,
    /// Max entries per AppendEntries. Zero counts as 1.
    pub max_batch: usize,
    /// Max in-flight AppendEntries with entries, per follower. With 1, new entries wait and leave as one
    /// batch after the next answer. Zero counts as 1.
    pub window: usize,
    /// How long a leader waits for an answer before it resends entries. The wait doubles after each timeout,
    /// up to `heartbeat` (§5.1: servers retry). Candidates retry the same way. With zero, entries are resent
    /// with the next heartbeat, and votes are requested again only in the next election.
    pub resend: Micros,
    /// Whether a leader waits at least twice a follower's recent response time, if that exceeds `resend`.
    /// This avoids resending messages that are only late. A response is not measured if the leader had to ask about
    /// large entries, so with large commands, `resend` should exceed the usual round trip.
    pub resend_adapts: bool,
    /// Whether a leader sends new entries at once only to as many followers as a quorum needs. The others get
    /// them in turn, with their next heartbeat, or as soon as a chosen follower does not answer within
    /// `resend`. With `commit_at_once` they get them on commit.
    pub thrifty: bool,
    /// Whether a leader announces a new commit index at once, instead of with the next entries or heartbeat.
    pub commit_at_once: bool,
    /// Whether a new leader writes a no-op, so that entries of earlier terms commit with it (§5.4.2, §8).
    pub no_op: bool,
    /// Whether a replica asks if it would win before it starts a new term (dissertation §9.6).
    pub pre_vote: bool,
    /// Whether a leader that no quorum answers steps down (dissertation §6.2).
    pub check_quorum: bool,
    /// How many entries a replica applies after its snapshot before it compacts its log (§7); 0 for never. The node
    /// does not act on this: its host sends [`Input::Compact`](super::Input::Compact).
    pub snapshot_threshold: u64,
    /// Max snapshot bytes per InstallSnapshot. Zero counts as 1.
    pub snapshot_chunk: usize,
    /// The default way to answer gets. With leases, replicas stay with the leader that they last heard from.
    pub reads: ReadWay,
}

impl Settings {
    /// Raises each limit to at least 1. With a limit of zero, a leader could never send anything.
    pub(super) fn without_zero_limits(self) -> Self {
        Self {
            max_batch: self.max_batch.max(1),
            window: self.window.max(1),
            snapshot_chunk: self.snapshot_chunk.max(1),
            ..self
        }
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            election_timeout_least: Micros::from_millis(150),
            election_timeout_most: Micros::from_millis(300),
            heartbeat: Micros::from_millis(50),
            max_batch: 64,
            window: 4,
            resend: Micros::ZERO,
            resend_adapts: false,
            thrifty: false,
            commit_at_once: false,
            no_op: true,
            pre_vote: false,
            check_quorum: false,
            snapshot_threshold: 0,
            snapshot_chunk: 4_096,
            reads: ReadWay::Log,
        }
    }
}
