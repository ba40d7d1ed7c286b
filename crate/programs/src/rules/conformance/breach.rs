//! The ways in which a replica departs from Figure 2, or from its task.

use crate::raft::NodeId;

/// The position of an entry in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub term: i64,
    pub index: i64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Breach {
    Malformed {
        message: String,
        field: &'static str,
    },
    NoResponse {
        message: String,
        to: NodeId,
    },
    WrongTerm {
        message: String,
        term: i64,
        right: i64,
    },
    TermForgotten {
        message: String,
        term: i64,
        right: i64,
        reached: i64,
    },
    /// A mistake about its log, which has not changed since its crash.
    LogForgotten(Box<Breach>),
    VoteRefused {
        candidate: NodeId,
        term: i64,
        theirs: Position,
        own: Position,
    },
    VoteInOldTerm {
        candidate: NodeId,
        term: i64,
        own: i64,
    },
    TwoVotes {
        candidate: NodeId,
        term: i64,
        first: NodeId,
        after_crash: bool,
    },
    VoteForOlderLog {
        candidate: NodeId,
        theirs: Position,
        own: Position,
    },
    NoElection,
    /// Messages do not show whether the timer was not reset, or is too short.
    EarlyElection {
        after_ms: u64,
        has_earlier_title: bool,
    },
    WrongLastEntry {
        said: Position,
        own: Position,
    },
    SilentWinner {
        term: i64,
    },
    NoMajority {
        term: i64,
    },
    NoHeartbeat {
        term: i64,
        peer: NodeId,
    },
    WrongPreviousEntry(Position),
    WrongEntries {
        index: i64,
    },
    OldLeaderObeyed {
        leader: NodeId,
        term: i64,
        own: i64,
    },
    EntriesRefused {
        after: Position,
    },
    GapAccepted {
        after: Position,
        own: Position,
    },
    ConflictAccepted {
        after: Position,
        own: i64,
    },
    /// `said` is the field's JSON.
    WrongMatchIndex {
        said: String,
        right: i64,
    },
    EarlyCommit {
        said: i64,
        known: i64,
    },
    CommitMissed {
        said: i64,
        known: i64,
    },
    AppendedTwice {
        op: &'static str,
        index: i64,
    },
    AnsweredTwice {
        op: &'static str,
    },
    WrongRedirect {
        to: String,
    },
    EarlyAnswer {
        op: &'static str,
    },
    /// The early answer of a leader, for an entry of an earlier `term`.
    OldEntryAnswered {
        op: &'static str,
        index: i64,
        term: i64,
    },
    UnconfirmedRead,
    ClientLeftWaiting {
        op: &'static str,
        index: i64,
    },
    /// `what` is the state that the message promises.
    NotSaved {
        message: String,
        what: &'static str,
    },
    /// Messages do not show whether the replica has committed too much, or reports something else.
    HintTooHigh {
        said: i64,
        known: i64,
        has_earlier_title: bool,
    },
    HintTooLow {
        said: i64,
        known: i64,
    },
    PeerNotAsked {
        term: i64,
        peer: NodeId,
    },
    ElectedTwice {
        term: i64,
    },
    WrongLeader {
        message: String,
        said: Option<NodeId>,
        right: Option<NodeId>,
    },
    WrongNextIndex {
        said: i64,
        right: i64,
    },
    WrongBatch {
        after: i64,
        count: i64,
    },
    NotRedirected {
        op: &'static str,
        leader: NodeId,
    },
    RedirectedAgain,
    NotRetried {
        op: &'static str,
        leader: NodeId,
    },
    RequestFailed,
    CommittedButUnanswered {
        op: &'static str,
        index: i64,
    },
    WrongValue {
        index: i64,
        said: String,
        right: String,
    },
}
