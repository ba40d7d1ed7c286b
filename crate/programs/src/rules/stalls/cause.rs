//! The causes of a stall, as values. `sentences/stalls.rs` makes their sentences.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::Rpc;
use crate::observe::activity::Exchange;
use crate::observe::voters::Tally;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::departure::Misstatement;

pub struct Diagnosis {
    pub cause: StallCause,
    pub place: Option<Rc<SourceLocation>>,
    /// The line that answers a repeated request.
    pub answered_at: Option<Rc<SourceLocation>>,
    /// The line that set a timer while its replica denied a vote.
    pub timer_set_at: Option<Rc<SourceLocation>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StallCause {
    pub from: Micros,
    pub to: Micros,
    pub pattern: Pattern,
    /// Only if the pattern is about a follower that rejects entries.
    pub rejection: Option<Rejection>,
    /// Just after that follower's last acceptance, if most of its rejections came later. Otherwise zero.
    pub only_rejects_from: Micros,
    /// How many elections that follower has started right after it answered its leader, if that happened repeatedly.
    pub interruptions: u16,
    /// Only if the pattern is about a leader that does not commit, and the logs show the entry.
    pub held: Option<HeldEntry>,
    /// None if there is no line, or the pattern says what its line does.
    pub line_of: Option<LineOf>,
    /// The request and the response that the report must show. Their lines also send messages that are not stuck.
    pub samples: Vec<Sample>,
    /// These replicas have no part in the stall, so the report must not show their state beside its line.
    pub disconnected: NodeSet,
}

impl StallCause {
    pub fn new(from: Micros, to: Micros, pattern: Pattern) -> Self {
        Self {
            from,
            to,
            pattern,
            rejection: None,
            only_rejects_from: Micros(0),
            interruptions: 0,
            held: None,
            line_of: None,
            samples: Vec::new(),
            disconnected: NodeSet::default(),
        }
    }
}

/// An entry of the leader's own term that a majority holds, so the leader must commit it (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldEntry {
    /// Counted from 1.
    pub entry: usize,
    pub holders: Tally,
    /// Whether the majority needs every one of these copies, in a cluster that has committed entries before.
    pub is_bare_majority: bool,
}

/// Identifies one message of a stall.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sample {
    at: Micros,
    rpc: Rpc,
}

impl Sample {
    pub(super) fn of(exchange: &Exchange) -> Self {
        Self { at: exchange.at, rpc: exchange.rpc.clone() }
    }

    /// Whether this is the message that was sent at this time.
    pub fn is(&self, at: Micros, rpc: &Rpc) -> bool {
        let own = &self.rpc;
        self.at == at
            && own.kind == rpc.kind
            && own.is_response == rpc.is_response
            && own.call == rpc.call
            && own.accepted == rpc.accepted
            && own.last_command == rpc.last_command
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pattern {
    /// `numbers` are the fields that stay the same. The follower rejects the request, unless that is a snapshot.
    Repeats {
        leader: NodeId,
        follower: NodeId,
        name: String,
        numbers: Vec<(String, i64)>,
        times: usize,
        is_snapshot: bool,
    },
    /// No replica starts an election, apart from `losers`.
    NobodyStands {
        losers: NodeSet,
        reset: Option<Reset>,
    },
    /// Every replica has asked for votes, and none does so again.
    NoRetry,
    SplitVotes {
        elections: usize,
    },
    /// In each election, a majority answers one candidate without rejecting it, but nobody leads.
    UnusedVotes {
        elections: usize,
    },
    /// These two deny each other their votes in terms in which they have voted for nobody.
    DeniedVotes {
        voter: NodeId,
        candidate: NodeId,
    },
    /// A candidate tells the voters that its log is older than it is, and no election has a winner.
    MisstatedLog {
        candidate: NodeId,
        wrong: Misstatement,
    },
    /// This many elections have a winner, but nobody sends AppendEntries. `last` is the latest winner.
    SilentLeaders {
        elections: usize,
        last: NodeId,
    },
    /// There are elections in `terms` terms, and a leader sends AppendEntries in `led` of them.
    Elections {
        terms: usize,
        led: usize,
    },
    /// `leader` leads all the time, but `peer` applies no new command. `peer` may be the leader itself.
    Stuck {
        leader: NodeId,
        peer: NodeId,
        stage: Stage,
    },
    /// A follower starts an election, although it is connected to the leader that has the only new command.
    NeedlessElection {
        candidate: NodeId,
        leader: NodeId,
        at: Micros,
    },
    /// An RPC in Go has lost the value of this lower-case field.
    Unsent {
        field: String,
    },
}

/// How far the new commands get on their way to one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    NoCalls,
    NoReplies {
        calls: usize,
    },
    Rejected {
        times: usize,
    },
    /// The replica rejects this many requests in a row, which may come from several leaders.
    Repairing {
        rejections: usize,
    },
    NotSent,
    NotCommitted,
    NotApplied,
    /// The variable of the commit index is not known, but the commit index in the leader's messages rises.
    CommitsWithoutApplying,
    /// Nothing shows the commit index.
    NotCommittedOrApplied,
}

/// Why a follower keeps rejecting entries, as far as the run shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    /// The follower is in this term, which is above the leader's.
    HigherTerm {
        term: i64,
    },
    /// Even the highest prevLogIndex is before the end of the follower's snapshot.
    BelowSnapshot {
        previous: i64,
        snapshot: i64,
    },
    /// The leader has also sent its snapshot this many times.
    AfterSnapshot {
        snapshots: usize,
    },
    /// The follower has rejected this prevLogIndex, although the two logs match up to there.
    LogsMatch {
        previous: i64,
    },
    /// prevLogIndex is at most 0, but the run does not show that the logs match there.
    AtFirstIndex,
    BacksUpInVain,
    BacksUpByOne(SmallSteps),
    BacksUpSlowly,
    NeverBacksUp,
    /// The messages do not show which entry a request is about.
    Unknown,
}

/// A follower has rejected `count` different previous indexes, from `highest` down to `lowest`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SmallSteps {
    pub count: usize,
    pub highest: i64,
    pub lowest: i64,
}

impl SmallSteps {
    /// A few rejections in a row are normal, also with hints.
    const MIN_REJECTIONS_IN_A_ROW: usize = 6;

    /// None unless these previous indexes of one leader show that it backs up one entry at a time.
    pub fn among(rejected: &BTreeSet<i64>) -> Option<Self> {
        let (count, lowest, highest) = (rejected.len(), *rejected.first()?, *rejected.last()?);
        // Several calls may be on their way at once, and each rejection may take one off nextIndex.
        let is_by_one = count >= Self::MIN_REJECTIONS_IN_A_ROW && highest.abs_diff(lowest) < 2 * count as u64;
        is_by_one.then_some(Self { count, highest, lowest })
    }
}

/// A replica sets its election timer whenever it receives a message of this type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reset {
    pub replica: NodeId,
    pub variable: String,
    pub message: String,
    pub times: usize,
}

/// What the line of a stall does. The mistake is often near it, but that is a guess.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineOf {
    VoteRequest,
    WrongRequest,
    Elected,
    StartsElection,
    DeniedVote,
    DeniedFreeVote,
    KeptVote,
    CountsVote,
    WaitingTimer,
    Timer,
    Call,
    RejectedCall,
    LowersNextIndex,
    MatchIndex,
    Acknowledgement,
    Acceptance,
    Commit,
    CommitWithoutApply,
    Apply,
    WaitingApplier,
    Unsent,
}

/// A committed entry that was applied only after the next command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LateApply {
    pub replica: NodeId,
    /// Counted from 1.
    pub index: usize,
    pub committed_at: Micros,
    pub next_command_at: Micros,
    pub line_of: Option<LineOf>,
    pub place: Option<Rc<SourceLocation>>,
}
