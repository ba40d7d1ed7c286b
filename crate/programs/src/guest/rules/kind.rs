//! The kinds of findings. [`Kind::describe`] says all that other code needs to know about one, apart from its sentence.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::guest::engine::message::Request;
use crate::guest::engine::process::{Cause, SourceLocation};
use crate::guest::engine::traffic::Busiest;
use crate::guest::observe::state::LogEnd;
use crate::raft::{Micros, NodeId};
use crate::scenario::BadInput;
use crate::sim::ClientId;

use super::conformance::Breach;
use super::departure::Departure;
use super::description::{Affects, Description, Nature, Part};
use super::key_value::ServiceBug;
use super::list::MonitorRule;
use super::ready_bug::{ReadyBug, Stall};
use super::stalls::requests::DroppedRequest;
use super::stalls::{LateApply, StallCause};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Goroutine {
    /// What the goroutine waits for, in Go's words.
    pub state: String,
    pub place: SourceLocation,
}

/// A lock that is still held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hold {
    pub lock: String,
    pub is_read: bool,
    pub taken_at: Rc<SourceLocation>,
    pub holder: Holder,
}

/// What the goroutine that has taken a lock does now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Holder {
    HasReturned,
    LocksAgain(SourceLocation),
    /// With the name of the other lock.
    Locks(String, SourceLocation),
    Waits(Goroutine),
    Unknown,
}

/// Entries count from 1 here, as in the paper.
#[derive(Clone, Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum Kind {
    // Rules of one step.
    TermFalls { from: i64, to: i64 },
    TermNotAdopted { leader: NodeId, term: i64, own: i64 },
    VoteWithoutTerm { candidate: NodeId, term: i64, own: i64 },
    NoStepDown { leader: NodeId, term: i64 },
    SecondVote { term: i64, first: NodeId, second: NodeId },
    VoteForOlderLog { candidate: NodeId, theirs: LogEnd, own: LogEnd },
    NoMajority { term: i64, votes: usize },
    StaysLeader { from: i64, term: i64 },
    SendsWithoutWinning { method: String, term: i64 },
    RemovedWithoutConflict { entry: usize },
    AcceptedAfterConflict { entry: usize, conflict: usize },
    KeptAfterConflict { index: usize },
    Misplaced { entry: usize, at: usize },
    FalseAcknowledgement { leader: NodeId, entry: usize },
    LeaderOverwrites { term: i64, entry: usize },
    CommitWithoutMajority { entry: usize, holders: usize },
    CommitOfOldTerm { entry: usize, term: i64, own: i64, holders: usize },
    CommitPastMatch { entry: usize, leader: NodeId },
    AppliedWithoutMajority { index: i64, holders: usize },
    EarlyAnswer { key: String, value: String, holders: usize },
    TermForgotten { term: i64, now: i64 },
    VoteForgotten { term: i64, candidate: NodeId },
    LogForgotten { entry: usize },
    SnapshotLost { index: i64 },

    /// A step that departs from Figure 2. The monitor keeps these apart from its findings.
    Lead(Departure),

    // Consequences.
    /// With the type of the message that both send, if only that shows it.
    TwoLeaders { other: NodeId, term: i64, message: Option<String> },
    CommittedLost { entry: usize, term: i64 },
    CommittedDiffers { entry: usize, other: NodeId },
    CommittedOverwritten { entry: usize },
    ApplyOutOfOrder { index: i64, last: i64 },
    ApplyDiffers { index: i64, command: String, other: NodeId, theirs: String },
    /// A leader applies `command` at the index that its `Start` has returned for `given`.
    AppliesOtherCommand { index: i64, command: String, given: String },
    WrongSnapshot { index: i64, holds: i64 },
    StaleRead(MissedPut),
    LostPut(MissedPut),
    NeverPut { key: String, read: String },
    NotLinearizable { request: Request, read: String },
    Service(Box<ServiceBug>),

    // A process or the cluster does not go on.
    /// The runtime's own words, which continue from the name of the process.
    Failed { text: String, cause: Option<Cause> },
    Stuck { text: String },
    BusyLoop,
    /// `holds` begins with the lock that `GetState` waits for. Each holder but the last waits for the next lock.
    Deadlock { goroutines: Vec<Goroutine>, holds: Vec<Hold> },
    /// The same for a lock of the service above Raft.
    ServiceDeadlock { goroutines: Vec<Goroutine>, holds: Vec<Hold> },
    Storm(Busiest),
    /// A client is never served, although nothing has disturbed the cluster since `faults_end`.
    NeverServed { faults_end: Micros, why: Option<StallCause> },
    /// `terms` and `applied` have a number for each replica; `applied` is none if only elections are tried.
    NoProgress { faults_end: Micros, terms: Vec<i64>, leaders: Vec<NodeId>, applied: Option<Vec<i64>>, why: Option<StallCause> },
    /// A leader commits nothing while only a bare majority is connected.
    NotCommitted { why: Option<StallCause> },
    NeedlessElections,
    LateApply(Box<LateApply>),
    RequestDropped(Box<DroppedRequest>),

    /// A rule, a consequence or a stall of a Raft that hands its work over in a `Ready`.
    Ready(ReadyBug),

    // What a test or a step asks beyond Raft.
    Incorrect(BadInput),
    OverlappingPut { key: String, read: String },
    Breach(Breach),
    /// The first of `in_all` requests of a test that get no answer.
    Unanswered { request: Request, client: ClientId, tries: u64, in_all: u64 },
    /// The test's own reason.
    TestFailed(String),
    StormInTest,
    /// Both are in the protocol's own words.
    TooSlow { limit: &'static str, cause: String },
}

/// A get has read `read`, although the replica `by` had acknowledged a later put of `value`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissedPut {
    pub key: String,
    pub read: String,
    pub value: String,
    pub by: NodeId,
    pub acknowledged: Micros,
}

pub const ONLY_THE_LEADER_SENDS: &str = "Only the leader of a term sends entries in that term. Check that you are still the leader when you read the term for the message, including for a retry, and under the same lock if you use locks (§5.2).";
pub const ACKNOWLEDGE_ONLY_HELD: &str = "Reply with success only once your log holds every entry of the message, since the leader counts the reply as a copy (§5.3).";
pub const COMMIT_ONLY_WHAT_MATCHES: &str = "A follower commits no further than the last entry that the current message has shown to match the leader's log (Figure 2).";
pub const CHECK_AND_REPLACE: &str = "Accept entries only if your entry at prevLogIndex has the term prevLogTerm, and replace every entry that conflicts with a new one (§5.3).";
const ADOPT_HIGHER_TERM: &str =
    "On any request or reply with a higher term, first adopt that term and become a follower (§5.1).";
const SAVE_AND_LOAD: &str = "Save term, vote and log after every change and before you send the next message, and load all three on restart (Figure 2).";

impl Kind {
    /// This match has no `_` arm, so that a new kind has to be described.
    #[rustfmt::skip]
    pub fn describe(&self) -> Description {
        use Description as Is;
        use MonitorRule as Rule;

        match *self {
            Self::TermFalls { from, to } =>
                Is::cause(Rule::TermNeverFalls, Part::Terms, Affects::Terms(to.saturating_add(1)..=from))
                    .advice("Adopt the term of a request or a reply only if it is higher than your own (§5.1)."),
            Self::TermNotAdopted { term, .. } =>
                Is::cause(Rule::AdoptHigherTerm, Part::Terms, Affects::Terms(term..=term)).advice(ADOPT_HIGHER_TERM),
            Self::VoteWithoutTerm { term, .. } =>
                Is::cause(Rule::AdoptHigherTerm, Part::Terms, Affects::Election(term)).advice(ADOPT_HIGHER_TERM),
            Self::NoStepDown { term, .. } =>
                Is::cause(Rule::AdoptHigherTerm, Part::Elections, Affects::Terms(term..=term))
                    .advice("Become a follower whenever you accept a leader's message, whether its term is higher than yours or the same (§5.1, §5.2)."),
            Self::SecondVote { term, .. } =>
                Is::cause(Rule::VoteOncePerTerm, Part::Elections, Affects::Election(term)).leaving_state_intact()
                    .advice("Vote for one candidate per term: record every vote, including your own, and clear it only when the term increases (§5.2)."),
            Self::VoteForOlderLog { theirs, own, .. } =>
                Is::cause(Rule::CandidateLogUpToDate, Part::Logs, Affects::OwnVote([theirs.length, own.length])).leaving_state_intact()
                    .advice("Vote only for a log that is at least as up to date as your own: the later last term wins, and the length only decides between equal last terms. If the voter does that, check what the candidate tells it about its log (§5.4.1)."),
            Self::NoMajority { term, .. } =>
                Is::cause(Rule::MajorityOfVoters, Part::Elections, Affects::Election(term)).leaving_state_intact()
                    .advice("Become leader only with votes from more than half of all replicas, each granted for your current term and counted once (§5.2)."),
            Self::StaysLeader { term, .. } =>
                Is::cause(Rule::MajorityOfVoters, Part::Elections, Affects::Election(term))
                    .advice("Stop being leader whenever your term increases, for example because a request or a reply has a higher term. Only a new election makes you leader again (§5.1)."),
            Self::SendsWithoutWinning { term, .. } =>
                Is::cause(Rule::MajorityOfVoters, Part::Elections, Affects::Election(term)).advice(ONLY_THE_LEADER_SENDS),

            Self::RemovedWithoutConflict { entry } =>
                Is::cause(Rule::TruncateOnlyOnConflict, Part::Logs, Affects::tail(entry)).damaging_log()
                    .advice("Remove entries only from the first one whose term differs from the leader's at the same index, since a message may be older than your log (§5.3)."),
            Self::AcceptedAfterConflict { entry, conflict } =>
                Is::cause(Rule::ConsistencyCheck, Part::Logs, Affects::Tail { entry, other: conflict }).damaging_log()
                    .advice(CHECK_AND_REPLACE),
            Self::KeptAfterConflict { index } =>
                Is::cause(Rule::ConsistencyCheck, Part::Logs, Affects::tail(index)).damaging_log()
                    .advice("Keep the entries after a snapshot only if your own entry at its last index has the snapshot's last term. Otherwise discard your whole log (Figure 13)."),
            Self::Misplaced { entry, at } =>
                Is::cause(Rule::ConsistencyCheck, Part::Logs, Affects::Tail { entry, other: at }).damaging_log()
                    .advice("The entries of a message belong right after its prevLogIndex, whatever your log already holds there (§5.3)."),
            Self::FalseAcknowledgement { entry, .. } =>
                Is::cause(Rule::AcknowledgeOnlyHeld, Part::Logs, Affects::MissingUpTo(entry)).damaging_log()
                    .advice(ACKNOWLEDGE_ONLY_HELD),
            Self::LeaderOverwrites { entry, .. } =>
                Is::cause(Rule::LeaderAppendOnly, Part::Logs, Affects::tail(entry))
                    .advice("A leader only appends to its log: it rejects entries from an older term, and steps down before it accepts entries from a newer one (§5.3)."),
            Self::CommitWithoutMajority { entry, .. } =>
                Is::cause(Rule::CommitOnMajority, Part::Logs, Affects::Entry(entry)).damaging_log()
                    .advice("Commit an entry only once more than half of all replicas hold it, and count for a follower only what it has acknowledged in this term (§5.3)."),
            Self::CommitOfOldTerm { entry, .. } =>
                Is::cause(Rule::CommitOnlyCurrentTerm, Part::Logs, Affects::Entry(entry)).leaving_state_intact()
                    .advice("Count copies only for an entry of your current term; older entries are committed with it (§5.4.2, Figure 8)."),
            Self::CommitPastMatch { entry, .. } =>
                Is::cause(Rule::CommitToLastNewEntry, Part::Logs, Affects::Entry(entry)).damaging_log()
                    .advice(COMMIT_ONLY_WHAT_MATCHES),
            Self::AppliedWithoutMajority { index, .. } =>
                Is::cause(Rule::ApplyOnMajority, Part::Logs, Affects::AppliedEntry(index)),
            Self::EarlyAnswer { .. } =>
                Is::cause(Rule::AnswerAfterCommit, Part::Puts, Affects::Nothing)
                    .advice("Answer a put only after its entry is committed (§5.3)."),

            Self::TermForgotten { term, now } =>
                Is::cause(Rule::PersistBeforeReply, Part::Terms, Affects::Terms(now.saturating_add(1)..=term)).advice(SAVE_AND_LOAD),
            Self::VoteForgotten { term, .. } =>
                Is::cause(Rule::PersistBeforeReply, Part::Elections, Affects::Election(term)).leaving_state_intact()
                    .advice(SAVE_AND_LOAD),
            Self::LogForgotten { entry } =>
                Is::cause(Rule::PersistBeforeReply, Part::Logs, Affects::tail(entry)).damaging_log().advice(SAVE_AND_LOAD),
            Self::SnapshotLost { index } =>
                Is::new(Nature::Cause, None, Some(Part::Logs), Affects::Delivery(index)),

            Self::Lead(Departure::WrongLastEntry(wrong) | Departure::WrongPreviousEntry(wrong)) =>
                Is::new(Nature::Other, None, None, Affects::Entry(wrong.entry)),

            Self::TwoLeaders { term, .. } => Is::consequence(Part::Elections, Affects::Election(term)),
            Self::CommittedLost { entry, .. } | Self::CommittedOverwritten { entry } =>
                Is::consequence(Part::Logs, Affects::tail(entry)),
            Self::CommittedDiffers { entry, .. } => Is::consequence(Part::Logs, Affects::Entry(entry)),
            Self::ApplyDiffers { index, .. } => Is::consequence(Part::Logs, Affects::AppliedEntry(index)),
            Self::ApplyOutOfOrder { index, .. } | Self::AppliesOtherCommand { index, .. } | Self::WrongSnapshot { index, .. } =>
                Is::consequence(Part::Logs, Affects::Delivery(index)),
            Self::StaleRead(_) =>
                Is::new(Nature::Consequence, Some(Rule::ReadFresh), Some(Part::Gets), Affects::Nothing)
                    .advice("Answer a get only once you have applied all committed entries and a majority has confirmed, after the get arrived, that you are still the leader (§8)."),
            Self::LostPut(_) | Self::NeverPut { .. } | Self::NotLinearizable { .. } =>
                Is::consequence(Part::Gets, Affects::Nothing),
            Self::Service(ref bug) => Is::new(Nature::Consequence, bug.wrong.rule(), Some(Part::Logs), Affects::Nothing),

            Self::NeverServed { .. }
            | Self::NoProgress { .. }
            | Self::NotCommitted { .. }
            | Self::NeedlessElections
            | Self::LateApply(_)
            | Self::RequestDropped(_)
            | Self::Ready(ReadyBug::Stall(_)) =>
                Is::new(Nature::Other, Some(Rule::Progress), Some(Part::Progress), Affects::Nothing),
            Self::Storm(_) => Is::new(Nature::Other, None, Some(Part::Progress), Affects::Nothing),

            Self::Ready(ref bug @ ReadyBug::VoteNotSaved { term }) => Is::cause(bug.rule(), Part::Terms, Affects::Election(term)),
            Self::Ready(ref bug) => {
                let nature = if bug.is_consequence() { Nature::Consequence } else { Nature::Cause };
                Is::new(nature, Some(bug.rule()), Some(Part::Logs), Affects::Nothing)
            }

            Self::Lead(_)
            | Self::Failed { .. }
            | Self::Stuck { .. }
            | Self::BusyLoop
            | Self::Deadlock { .. }
            | Self::ServiceDeadlock { .. }
            | Self::Incorrect(_)
            | Self::OverlappingPut { .. }
            | Self::Breach(_)
            | Self::Unanswered { .. }
            | Self::TestFailed(_)
            | Self::StormInTest
            | Self::TooSlow { .. } => Is::new(Nature::Other, None, None, Affects::Nothing),
        }
    }

    pub fn rule(&self) -> Option<MonitorRule> {
        self.describe().rule
    }

    pub fn is_cause(&self) -> bool {
        self.describe().nature == Nature::Cause
    }

    pub fn is_consequence(&self) -> bool {
        self.describe().nature == Nature::Consequence
    }

    pub const fn stall_cause(&self) -> Option<&StallCause> {
        match self {
            Self::NeverServed { why, .. }
            | Self::NoProgress { why, .. }
            | Self::NotCommitted { why }
            | Self::Ready(ReadyBug::Stall(Stall { why, .. })) => why.as_ref(),
            _ => None,
        }
    }

    pub fn is_stall_or_failure(&self) -> bool {
        self.rule() == Some(MonitorRule::Progress) || matches!(self, Self::Failed { .. })
    }
}
