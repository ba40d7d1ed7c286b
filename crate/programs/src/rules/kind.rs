//! The kinds of findings. [`Kind::describe`] has all that other code needs to know about one.

use crate::engine::message::Request;
use crate::engine::process::Cause;
use crate::engine::traffic::{Busiest, STORM};
use crate::json::BadInput;
use crate::observe::state::LogEnd;
use crate::raft::{Micros, NodeId};
use crate::sim::ClientId;

use super::conformance::Breach;
use super::deadlock::{Goroutine, Hold};
use super::departure::{Departure, Misstatement};
use super::description::{Affects, Classification, Description, Nature, RaftPart};
use super::key_value::ServiceBug;
use super::list::MonitorRule;
use super::ready_bug::{ReadyBug, Stall};
use super::sentences::phrases::{about_cause, after_recovery, answer_to_get, log_end};
use super::sentences::stalls::{
    Delivery, about_storm, dropped_request, late_apply, misstated_last_entry, needless_elections, who_holds,
    why_stalled,
};
use super::sentences::title::Title;
use super::sentences::words::{answered, seconds, short};
use super::sentences::{key_value, ready};
use super::stalls::requests::DroppedRequest;
use super::stalls::{LateApply, StallCause};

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
    NeverServed { title: Title, faults_end: Micros, why: Option<StallCause> },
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
const SAVE_BEFORE_REPLY: &str = "Term, vote and log must be on disk before a replica responds (Figure 2).";
const SAVE_AND_LOAD: &str = "Save term, vote and log after every change and before you send the next message, and load all three on restart (Figure 2).";

impl Kind {
    /// This match has no `_` arm, so that a new kind has to be described. In its text, the first sentence says what
    /// happened, and the rest says what the rule requires.
    #[rustfmt::skip]
    pub fn describe(&self) -> Description<'_> {
        use Classification as Is;
        use MonitorRule as Rule;

        match *self {
            // Terms and elections.
            Self::TermFalls { from, to } =>
                Is::cause(Rule::TermNeverFalls, RaftPart::Terms, Affects::Terms(to.saturating_add(1)..=from))
                    .says(Title::TermFalls, move |who, _| format!("{who} goes back from term {from} to term {to}. A term must never decrease (§5.1)."))
                    .advice("Adopt the term of a request or a reply only if it is higher than your own (§5.1)."),
            Self::TermNotAdopted { leader, term, own } =>
                Is::cause(Rule::AdoptHigherTerm, RaftPart::Terms, Affects::Terms(term..=term))
                    .says(Title::TermNotAdopted, move |who, cluster| format!("{who} accepts a message that {} sent as the leader of term {term}, but does not move from term {own} to that term. A replica must first adopt the higher term and become a follower (§5.1).", cluster.name(leader)))
                    .advice(ADOPT_HIGHER_TERM),
            Self::VoteWithoutTerm { candidate, term, own } =>
                Is::cause(Rule::AdoptHigherTerm, RaftPart::Terms, Affects::Election(term))
                    .says(Title::TermNotAdopted, move |who, cluster| format!("{who} votes for {} in term {term}, but stays in term {own}. A replica must adopt a higher term before it votes (§5.1).", cluster.name(candidate)))
                    .advice(ADOPT_HIGHER_TERM),
            Self::NoStepDown { leader, term } =>
                Is::cause(Rule::AdoptHigherTerm, RaftPart::Elections, Affects::Terms(term..=term))
                    .says(Title::NoStepDown, move |who, cluster| format!("{who} has accepted a message from {}, the leader of term {term}, but is still a leader itself. A replica that accepts a leader must become a follower (§5.1, §5.2).", cluster.name(leader)))
                    .advice("Become a follower whenever you accept a leader's message, whether its term is higher than yours or the same (§5.1, §5.2)."),
            Self::SecondVote { term, first, second } =>
                Is::cause(Rule::VoteOncePerTerm, RaftPart::Elections, Affects::Election(term))
                    .says(Title::TwoVotes, move |who, cluster| {
                        let first = if cluster.name(first) == who { "itself" } else { cluster.name(first) };
                        format!("{who} votes for {} in term {term}, but already voted for {first}. A replica can vote only once per term (§5.2).", cluster.name(second))
                    })
                    .advice("Vote for one candidate per term: record every vote, including your own, and clear it only when the term increases (§5.2).")
                    .leaving_state_intact(),
            Self::VoteForOlderLog { candidate, theirs, own } =>
                Is::cause(Rule::CandidateLogUpToDate, RaftPart::Logs, Affects::OwnVote([theirs.length, own.length]))
                    .says(Title::VoteForOlderLog, move |who, cluster| format!("{who} votes for {}, whose log {}, while its own {}. The candidate's log must be at least as up to date: compare the last terms, then the lengths (§5.4.1).", cluster.name(candidate), log_end(theirs), log_end(own)))
                    .advice("Vote only for a log that is at least as up to date as your own: the later last term wins, and the length only decides between equal last terms. If the voter does that, check what the candidate tells it about its log (§5.4.1).")
                    .leaving_state_intact(),
            Self::NoMajority { term, votes } =>
                Is::cause(Rule::MajorityOfVoters, RaftPart::Elections, Affects::Election(term))
                    .says(Title::NoMajority, move |who, cluster| format!("{who} leads term {term} with votes from {votes} of {} replicas in that term. A leader needs a majority of the votes in its own term (§5.2).", cluster.voters))
                    .advice("Become leader only with votes from more than half of all replicas, each granted for your current term and counted once (§5.2).")
                    .leaving_state_intact(),
            Self::StaysLeader { from, term } =>
                Is::cause(Rule::MajorityOfVoters, RaftPart::Elections, Affects::Election(term))
                    .says(Title::NoMajority, move |who, _| format!("{who} stays leader when its term increases from {from} to {term}, which it has not won. A leader that sees a higher term must step down (§5.1)."))
                    .advice("Stop being leader whenever your term increases, for example because a request or a reply has a higher term. Only a new election makes you leader again (§5.1)."),
            Self::SendsWithoutWinning { ref method, term } =>
                Is::cause(Rule::MajorityOfVoters, RaftPart::Elections, Affects::Election(term))
                    .says(Title::NoMajority, move |who, _| format!("{who} sends {method} in term {term}, which it has not won. Only the leader of a term may send that (§5.2)."))
                    .advice(ONLY_THE_LEADER_SENDS),

            // Logs and commits.
            Self::RemovedWithoutConflict { entry } =>
                Is::cause(Rule::TruncateOnlyOnConflict, RaftPart::Logs, Affects::tail(entry))
                    .says(Title::EntryRemoved, move |who, _| format!("{who} removes entry {entry}, which it has acknowledged and which does not conflict with the leader's log. Entries may be removed only on a conflict (§5.3)."))
                    .advice("Remove entries only from the first one whose term differs from the leader's at the same index, since a message may be older than your log (§5.3).")
                    .damaging_log(),
            Self::AcceptedAfterConflict { entry, conflict } =>
                Is::cause(Rule::ConsistencyCheck, RaftPart::Logs, Affects::Tail { entry, other: conflict })
                    .says(Title::ConflictAccepted, move |who, _| format!("{who} accepts entry {entry}, although its entry {conflict} differs from the leader's. A follower accepts entries only after one that matches in index and term (§5.3)."))
                    .advice(CHECK_AND_REPLACE)
                    .damaging_log(),
            Self::KeptAfterConflict { index } =>
                Is::cause(Rule::ConsistencyCheck, RaftPart::Logs, Affects::tail(index))
                    .says(Title::ConflictAccepted, move |who, _| format!("{who} installs a snapshot with index {index} and keeps its later entries, although its own entry {index} had a different term. A conflicting snapshot replaces the whole log (Figure 13)."))
                    .advice("Keep the entries after a snapshot only if your own entry at its last index has the snapshot's last term. Otherwise discard your whole log (Figure 13).")
                    .damaging_log(),
            Self::Misplaced { entry, at } =>
                Is::cause(Rule::ConsistencyCheck, RaftPart::Logs, Affects::Tail { entry, other: at })
                    .says(Title::EntryMisplaced, move |who, _| format!("{who} stores the leader's entry {entry} as its entry {at}. An entry has the same index in every log (§5.3)."))
                    .advice("The entries of a message belong right after its prevLogIndex, whatever your log already holds there (§5.3).")
                    .damaging_log(),
            Self::FalseAcknowledgement { leader, entry } =>
                Is::cause(Rule::AcknowledgeOnlyHeld, RaftPart::Logs, Affects::MissingUpTo(entry))
                    .says(Title::FalseAcknowledgement, move |who, cluster| format!("{who} tells {} that it has accepted entry {entry}, which is not in its log. The leader counts that reply as a copy (§5.3).", cluster.name(leader)))
                    .advice(ACKNOWLEDGE_ONLY_HELD)
                    .damaging_log(),
            Self::LeaderOverwrites { term, entry } =>
                Is::cause(Rule::LeaderAppendOnly, RaftPart::Logs, Affects::tail(entry))
                    .says(Title::LeaderOverwrites, move |who, _| format!("{who} removes or replaces its entry {entry} while it leads term {term}. A leader only appends to its log (§5.3)."))
                    .advice("A leader only appends to its log: it rejects entries from an older term, and steps down before it accepts entries from a newer one (§5.3)."),
            Self::CommitWithoutMajority { entry, holders } =>
                Is::cause(Rule::CommitOnMajority, RaftPart::Logs, Affects::Entry(entry))
                    .says(Title::CommitWithoutMajority, move |who, cluster| format!("{who} commits entry {entry}, which only {}. A commit needs a majority (§5.3).", cluster.holders(holders)))
                    .advice("Commit an entry only once more than half of all replicas hold it, and count for a follower only what it has acknowledged in this term (§5.3).")
                    .damaging_log(),
            Self::CommitOfOldTerm { entry, term, own, holders } =>
                Is::cause(Rule::CommitOnlyCurrentTerm, RaftPart::Logs, Affects::Entry(entry))
                    .says(Title::CommitOfOldTerm, move |who, cluster| format!("{who} leads term {own} and commits entry {entry} of term {term}, which {}. A leader may count replicas only to commit entries from its own term (§5.4.2).", cluster.holders(holders)))
                    .advice("Count copies only for an entry of your current term; older entries are committed with it (§5.4.2, Figure 8).")
                    .leaving_state_intact(),
            Self::CommitPastMatch { entry, leader } =>
                Is::cause(Rule::CommitToLastNewEntry, RaftPart::Logs, Affects::Entry(entry))
                    .says(Title::CommitPastMatch, move |who, cluster| format!("{who} commits its entry {entry}, which its leader {} does not hold. A follower commits only up to the last entry that it knows to match (§5.3).", cluster.name(leader)))
                    .advice(COMMIT_ONLY_WHAT_MATCHES)
                    .damaging_log(),
            Self::AppliedWithoutMajority { index, holders } =>
                Is::cause(Rule::ApplyOnMajority, RaftPart::Logs, Affects::AppliedEntry(index))
                    .says(Title::AppliedWithoutMajority, move |who, cluster| format!("{who} sends index {index} on applyCh, which only {}. Only committed entries are applied, and a commit needs a majority (§5.3).", cluster.holders(holders))),
            Self::EarlyAnswer { ref key, ref value, holders } =>
                Is::cause(Rule::AnswerAfterCommit, RaftPart::Puts, Affects::Nothing)
                    .says(Title::EarlyAnswer, move |who, cluster| format!("{who} answers ok to put {} = {}, which only {}. A put may be acknowledged only after it is committed (§5.3).", short(key), short(value), cluster.holders(holders)))
                    .advice("Answer a put only after its entry is committed (§5.3)."),

            // Restarts.
            Self::TermForgotten { term, now } =>
                Is::cause(Rule::PersistBeforeReply, RaftPart::Terms, Affects::Terms(now.saturating_add(1)..=term))
                    .says(Title::TermForgotten, move |who, _| format!("{who} restarted in term {now}, although it had sent messages in term {term}. {SAVE_BEFORE_REPLY}"))
                    .advice(SAVE_AND_LOAD),
            Self::VoteForgotten { term, candidate } =>
                Is::cause(Rule::PersistBeforeReply, RaftPart::Elections, Affects::Election(term))
                    .says(Title::VoteForgotten, move |who, cluster| format!("{who} restarted without the vote that it gave to {} in term {term}. {SAVE_BEFORE_REPLY}", cluster.name(candidate)))
                    .advice(SAVE_AND_LOAD)
                    .leaving_state_intact(),
            Self::LogForgotten { entry } =>
                Is::cause(Rule::PersistBeforeReply, RaftPart::Logs, Affects::tail(entry))
                    .says(Title::LogForgotten, move |who, _| format!("{who} restarted without entry {entry}, which it had acknowledged. {SAVE_BEFORE_REPLY}"))
                    .advice(SAVE_AND_LOAD)
                    .damaging_log(),
            Self::SnapshotLost { index } =>
                Is::new(Nature::Cause, None, Some(RaftPart::Logs), Affects::Delivery(index))
                    .says(Title::SnapshotLost, move |who, _| format!("{who} saves its state without its snapshot with index {index}. Every Save replaces both, so a restart loses those commands (§7).")),

            // Leads.
            Self::Lead(Departure::WrongLastEntry(wrong)) =>
                Is::other(Affects::Entry(wrong.entry))
                    .says(Title::MisstatedLog, move |who, _| format!("{}. Voters compare their logs with what the request says (§5.4.1).", misstated_last_entry(who, wrong))),
            Self::Lead(Departure::WrongPreviousEntry(Misstatement { said_index, said_term, entry, term })) =>
                Is::other(Affects::Entry(entry))
                    .says(Title::MisstatedLog, move |who, _| format!("{who} sends prevLogIndex {said_index} with prevLogTerm {said_term}, although its entry {entry} has term {term}. prevLogTerm is the term of the leader's own entry at prevLogIndex (Figure 2).")),
            Self::Lead(Departure::ReplyWithoutTerm { said, own }) =>
                Is::other(Affects::Nothing)
                    .says(Title::ReplyWithoutTerm, move |who, _| format!("{who} has reached term {own}, but replies to a request of an older term with term {said}. Every reply carries the current term, so that an outdated leader or candidate steps down (Figure 2).")),
            Self::Lead(Departure::MatchNotHeld { follower, value }) =>
                Is::other(Affects::Nothing)
                    .says(Title::MatchNotAcknowledged, move |who, cluster| format!("{who} sets matchIndex to {value} for {}, which has never held that entry. Raise matchIndex only to the last entry of the request that the follower has accepted (Figure 2).", cluster.name(follower))),
            Self::Lead(Departure::MatchFalls { follower, from, to }) =>
                Is::other(Affects::Nothing)
                    .says(Title::MatchNotAcknowledged, move |who, cluster| format!("{who} lowers its matchIndex for {} from {from} to {to} within one term. Replies can arrive out of order, but matchIndex only increases (Figure 2).", cluster.name(follower))),
            Self::Lead(Departure::NextSkips { follower, value }) =>
                Is::other(Affects::Nothing)
                    .says(Title::NextNotAcknowledged, move |who, cluster| format!("{who} raises its nextIndex for {} to {value} and continues from there, although it has never sent the entry before that index. The log may grow while a request is on its way, so compute nextIndex from the request that the follower has accepted (Figure 2).", cluster.name(follower))),
            Self::Lead(Departure::ObeysStaleReply { index, follower, value, request_term, own }) =>
                Is::other(Affects::Nothing)
                    .says(Title::StaleReply, move |who, cluster| format!("{who} leads term {own}, and sets its {} for {} to {value} when the reply to its request of term {request_term} arrives. Both logs may have changed since that term, so ignore a reply unless its request was sent in your current term (§5.3).", index.name(), cluster.name(follower))),
            Self::Lead(Departure::DenialPostpones { waited, otherwise }) =>
                Is::other(Affects::Nothing)
                    .says(Title::DenialPostpones, move |who, _| format!("{who} denies a vote, and goes {} ms without a leader's message, a granted vote or an election of its own. Without a denial in between, no replica waits longer than {} ms. Reset the election timer only when you hear from the leader, grant a vote or start an election (Figure 2).", waited.0 / 1_000, otherwise.0 / 1_000)),

            // Consequences.
            Self::TwoLeaders { other, term, message: None } =>
                Is::consequence(RaftPart::Elections, Affects::Election(term))
                    .says(Title::TwoLeaders, move |who, cluster| format!("{} and {who} both lead term {term} (§5.2).", cluster.name(other))),
            Self::TwoLeaders { other, term, message: Some(ref message) } =>
                Is::consequence(RaftPart::Elections, Affects::Election(term))
                    .says(Title::TwoLeaders, move |who, cluster| format!("Two leaders in one term: {} and {who} both send {message} in term {term} (§5.2).", cluster.name(other))),
            Self::CommittedLost { entry, term } =>
                Is::consequence(RaftPart::Logs, Affects::tail(entry))
                    .says(Title::CommittedEntryLost, move |who, _| format!("{who} leads term {term} without entry {entry}, which was committed (§5.4).")),
            Self::CommittedOverwritten { entry } =>
                Is::consequence(RaftPart::Logs, Affects::tail(entry))
                    .says(Title::CommittedEntryDiffers, move |who, _| format!("{who} overwrites its entry {entry}, which it had already committed. A committed entry never changes (§5.4.3).")),
            Self::CommittedDiffers { entry, other } =>
                Is::consequence(RaftPart::Logs, Affects::Entry(entry))
                    .says(Title::CommittedEntryDiffers, move |who, cluster| format!("{who} commits a different entry at index {entry} than {} did (§5.4.3).", cluster.name(other))),
            Self::ApplyDiffers { index, ref command, other, ref theirs } =>
                Is::consequence(RaftPart::Logs, Affects::AppliedEntry(index))
                    .says(Title::ApplyDiffers, move |who, cluster| format!("{who} applies {} at index {index}, where {} has applied {} (§5.4.3).", short(command), cluster.name(other), short(theirs))),
            Self::ApplyOutOfOrder { index, last } =>
                Is::consequence(RaftPart::Logs, Affects::Delivery(index))
                    .says(Title::ApplyOutOfOrder, move |who, _| format!("{who} sends index {index} on applyCh, but its service is at index {last} and needs {}. Commands must be applied in order, exactly once.", last.saturating_add(1))),
            Self::AppliesOtherCommand { index, ref command, ref given } =>
                Is::consequence(RaftPart::Logs, Affects::Delivery(index))
                    .says(Title::ApplyDiffers, move |who, _| format!("{who} applies {} at index {index}, but its Start returned that index for the command {}. An ApplyMsg must carry exactly the command that Start was given, with the index that Start returned.", if command.is_empty() { "something else".into() } else { short(command) }, short(given))),
            Self::WrongSnapshot { index, holds } =>
                Is::consequence(RaftPart::Logs, Affects::Delivery(index))
                    .says(Title::WrongSnapshot, move |who, _| {
                        let what = match holds {
                            0 => "are empty".into(),
                            1.. => format!("belong to index {holds}"),
                            _ => "did not come from the service".into(),
                        };
                        format!("{who} sends a snapshot with index {index} on applyCh, but its bytes {what} (§7).")
                    }),
            Self::StaleRead(MissedPut { ref key, ref read, ref value, by, acknowledged }) =>
                Is::new(Nature::Consequence, Some(Rule::ReadFresh), Some(RaftPart::Gets), Affects::Nothing)
                    .says(Title::StaleRead, move |who, cluster| format!("{who} answers get {} with {}, although {} acknowledged a put of {} at {}, before the get was sent. A get must see every acknowledged put (§8).", short(key), answered(read), cluster.name(by), short(value), seconds(acknowledged)))
                    .advice("Answer a get only once you have applied all committed entries and a majority has confirmed, after the get arrived, that you are still the leader (§8)."),
            Self::LostPut(MissedPut { ref key, ref read, by, ref value, acknowledged }) =>
                Is::consequence(RaftPart::Gets, Affects::Nothing)
                    .says(Title::LostPut, move |who, cluster| format!("An acknowledged put is gone: {}, but {} acknowledged {} at {}.", answer_to_get(who, key, read), cluster.name(by), short(value), seconds(acknowledged))),
            Self::NeverPut { ref key, ref read } =>
                Is::consequence(RaftPart::Gets, Affects::Nothing)
                    .says(Title::WrongAnswer, move |who, _| format!("No order of operations explains this answer: {}, which no client ever wrote.", answer_to_get(who, key, read))),
            Self::NotLinearizable { ref request, ref read } =>
                Is::consequence(RaftPart::Gets, Affects::Nothing)
                    .says(Title::Linearizability, move |who, _| {
                        let result = if request.value.is_some() { "ok" } else { read };
                        format!("No order of operations explains this answer: {who} answers {} {} with {}.", request.op(), short(&request.key), answered(result))
                    }),
            Self::Service(ref bug) =>
                Is::new(Nature::Consequence, bug.wrong.rule(), Some(RaftPart::Logs), Affects::Nothing)
                    .says_by_case(move |who, cluster| key_value::describe(bug, who, cluster.names)),

            // A process or the cluster does not go on.
            Self::Failed { ref text, cause } =>
                Is::other(Affects::Nothing)
                    .says(Title::Error, move |who, _| format!("{who} {}.{}", text.strip_suffix('.').unwrap_or(text), cause.map_or("", about_cause))),
            Self::Stuck { ref text } =>
                Is::other(Affects::Nothing)
                    .says(Title::Error, move |who, _| format!("{who} {text}.")),
            Self::BusyLoop =>
                Is::other(Affects::Nothing)
                    .says(Title::BusyLoop, |who, _| format!("{who} loops without ever waiting. A loop that polls needs a sleep, a channel or a condition variable. If it has a sleep, check the unit: time.Sleep(50) lasts only 50 ns.")),
            Self::Deadlock { ref holds, .. } =>
                Is::other(Affects::Nothing)
                    .says(Title::Deadlock, move |who, _| format!("{who} is deadlocked: GetState never returns, although the network has healed.{}", who_holds("GetState", holds))),
            Self::ServiceDeadlock { ref holds, .. } =>
                Is::other(Affects::Nothing)
                    .says(Title::Deadlock, move |who, _| format!("{who} is deadlocked: its service makes no progress, although the network has healed.{}", who_holds("A goroutine", holds))),
            Self::Storm(ref busiest) =>
                Is::new(Nature::Other, None, Some(RaftPart::Progress), Affects::Nothing)
                    .says(Title::Storm, move |_, _| format!("The replicas have sent {STORM} messages. {busiest}{}", about_storm(busiest))),
            Self::NeverServed { title, faults_end, ref why } =>
                Is::stall()
                    .says(title, move |who, cluster| format!("A majority has been up and connected since {}, but a client asks twice and is never served. It last tried {who}.{}", seconds(faults_end), why_stalled(why.as_ref(), cluster.names, Delivery::Answer, cluster.line))),
            Self::NoProgress { faults_end, ref terms, ref leaders, ref applied, ref why } =>
                Is::stall()
                    .says(Title::NoProgress, move |_, cluster| format!("All peers have been up and connected since {}, but {}{}", seconds(faults_end), after_recovery(terms, leaders, applied.as_deref(), cluster.names), why_stalled(why.as_ref(), cluster.names, Delivery::ApplyCh, cluster.line))),
            Self::NotCommitted { ref why } =>
                Is::stall()
                    .says(Title::NoProgress, move |_, cluster| format!("A leader keeps hearing from a majority, but commits nothing.{}", why_stalled(why.as_ref(), cluster.names, Delivery::ApplyCh, cluster.line))),
            Self::NeedlessElections =>
                Is::stall()
                    .says(Title::NeedlessElections, |who, _| needless_elections(who)),
            Self::LateApply(ref late) =>
                Is::stall()
                    .says(Title::LateApply, move |_, cluster| late_apply(late, cluster.names)),
            Self::RequestDropped(ref dropped) =>
                Is::stall()
                    .says(Title::NoAnswer, move |_, cluster| dropped_request(dropped, cluster.names)),

            Self::Ready(ref bug) =>
                Is::of_ready(bug)
                    .says_by_case(move |who, cluster| ready::describe(bug, who, cluster.names)),

            // What a test or a step asks beyond Raft.
            Self::Incorrect(ref why) =>
                Is::other(Affects::Nothing)
                    .says(Title::IncorrectDatagram, move |who, _| format!("{who} sends a datagram that the grader counts as incorrect ({why}).")),
            Self::OverlappingPut { ref key, ref read } =>
                Is::other(Affects::Nothing)
                    .says(Title::OverlappingPut, move |who, _| format!("{} during a concurrent put to that key. Raft allows that, but the course expects the value that it saw acknowledged last.", answer_to_get(who, key, read))),
            Self::Unanswered { ref request, client, tries, in_all } =>
                Is::other(Affects::Nothing)
                    .says(Title::NoAnswer, move |who, cluster| {
                        let how = if tries > 10 { format!("{tries} times: it only gets redirect or fail") } else { format!("to {who}") };
                        let others = if in_all > 1 { format!(" In all, {in_all} requests get no answer.") } else { String::new() };
                        format!("Nobody answers the {} of {} that client {} sends {how}.{others}", request.op(), short(&request.key), cluster.name(client))
                    }),
            Self::TestFailed(ref reason) =>
                Is::other(Affects::Nothing)
                    .says(Title::TestFailed, move |_, _| format!("The course's grader fails this run: {reason}.")),
            Self::StormInTest =>
                Is::other(Affects::Nothing)
                    .says(Title::Storm, |_, _| "The replicas send a storm of messages.".into()),
            Self::TooSlow { limit, ref cause } =>
                Is::other(Affects::Nothing)
                    .says(Title::TooSlow, move |_, _| format!("This run exceeds a test's limit of {limit}. {cause}")),
            Self::Breach(ref breach) =>
                Is::other(Affects::Nothing)
                    .says_by_case(move |who, cluster| {
                        let (title, text) = breach.describe(cluster.names);
                        (title, format!("{who} {text}."))
                    }),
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
