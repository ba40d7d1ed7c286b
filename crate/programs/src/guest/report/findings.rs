//! The sentence of each finding: what the process did, and then what the rule asks for.

use serde::{Deserialize, Serialize};

use crate::guest::engine::message::Names;
use crate::guest::engine::process::{Cause, SourceLocation};
use crate::guest::engine::traffic::STORM;
use crate::guest::observe::state::LogEnd;
use crate::guest::rules::bugs::{Bug, KeptConflict, StallKind};
use crate::guest::rules::departure::{Departure, Misstatement};
use crate::guest::rules::finding::{Explanation, Finding, Goroutine, Kind, MissedPut};
use crate::guest::rules::key_value::Layer;
use crate::guest::rules::list::MonitorRule;
use crate::guest::rules::stalls::{LineOf, StallCause};

use super::key_value;
use super::stalls::{
    Delivery, about_storm, dropped_request, late_apply, misstated_last_entry, needless_elections, who_holds,
    why_stalled,
};
use super::title::Title;
use super::words::{seconds, short};

/// A finding in words, for the page, the command line and stored schedules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct FindingReport {
    #[cfg_attr(target_arch = "wasm32", tsify(type = "string"))]
    pub name: Title,
    /// In µs.
    pub at: u64,
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<SourceLocation>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<Cause>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replica: Option<String>,
    /// The monitor's rule that it breaks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<MonitorRule>,
    /// A second line that matters: what happened, and where.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub also: Option<(String, SourceLocation)>,
    /// Whether `also` holds the mistake, and `place` is only where the bug surfaced.
    #[serde(default, rename = "blamesAlso", skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub blames_also: bool,
    /// When the step with that mistake ran, in µs. Only a run with a journal knows it.
    #[serde(default, rename = "causedAt", skip_serializing_if = "Option::is_none")]
    pub caused_at: Option<u64>,
    /// After a deadlock, where each goroutine waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub goroutines: Option<Vec<Goroutine>>,
    /// Only in a program with a service above its Raft.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub layer: Option<Layer>,
}

impl FindingReport {
    /// The line to look at first.
    pub fn blamed(&self) -> Option<&SourceLocation> {
        match &self.also {
            Some((_, cause)) if self.blames_also => Some(cause),
            _ => self.place.as_ref(),
        }
    }
}

/// A bug in words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct BugReport {
    pub finding: FindingReport,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consequence: Option<FindingReport>,
    /// The other later findings that this bug can explain. Their lines may well be correct.
    pub followers: Vec<FindingReport>,
    pub severity: Severity,
    /// The titles under which a schedule that an earlier release has stored may hold this bug.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional, type = "string[]"))]
    pub formerly: Vec<Title>,
    /// Why the cluster stalls, if the bug is a stall with a known cause.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stall: Option<StallKind>,
    /// Whether a replica sends like a leader in a term that it has not won. A miscounted election has the same title.
    #[serde(default, rename = "sendsUnelected", skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub sends_unelected: bool,
    /// Only if the evidence shows that a follower has kept a conflicting entry.
    #[serde(default, rename = "keptConflict", skip_serializing_if = "Option::is_none")]
    pub kept_conflict: Option<KeptConflict>,
    /// See [`Bug::log_lost_at`].
    #[serde(default, rename = "logLostAt", skip_serializing_if = "Option::is_none")]
    pub log_lost_at: Option<SourceLocation>,
    /// What the run's journal shows about the bug, if it has kept one. Only [`super::full`] reads this text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub evidence: Option<String>,
}

/// The worst comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum Severity {
    /// A test would see it: a broken rule with its consequence, or a process or cluster that does not go on.
    Visible,
    /// A test would see it, but no broken rule names its cause.
    ConsequenceOnly,
    /// Tests seldom ask a leader that has just been replaced.
    StaleRead,
    /// A broken rule whose consequence no run has shown.
    Latent,
}

impl Bug {
    pub fn report(&self, names: &Names) -> BugReport {
        let (kind, consequence) = (&self.finding.kind, self.consequence());
        let others = self.followers.iter().filter(|&later| Some(later) != consequence);
        BugReport {
            finding: self.finding.report(names),
            consequence: consequence.map(|finding| finding.report(names)),
            followers: others.map(|finding| finding.report(names)).collect(),
            formerly: self.former_titles(names),
            evidence: None,
            kept_conflict: None,
            stall: self.stall(),
            sends_unelected: matches!(kind, Kind::SendsWithoutWinning { .. }),
            log_lost_at: self.log_lost_at.as_deref().cloned(),
            severity: match kind {
                Kind::StaleRead(_) => Severity::StaleRead,
                _ if kind.is_consequence() => Severity::ConsequenceOnly,
                _ if kind.is_cause() && consequence.is_none() => Severity::Latent,
                _ => Severity::Visible,
            },
        }
    }
}

impl Bug {
    /// Earlier releases missed some first steps of a bug, and reported a later step, or the same step at another line.
    fn former_titles(&self, names: &Names) -> Vec<Title> {
        let first = &self.finding;
        let was_first = |later: &&Finding| match first.kind {
            Kind::VoteWithoutTerm { .. } | Kind::SendsWithoutWinning { .. } => true,
            Kind::Misplaced { .. } | Kind::AcceptedAfterConflict { .. } => later.at == first.at,
            _ => false,
        };
        let mut titles = Vec::new();
        for finding in std::iter::once(first).chain(self.followers.iter().filter(was_first)) {
            match finding.kind {
                Kind::CommittedOverwritten { .. } => {
                    titles.extend([
                        Title::CommitPastMatch,
                        Title::CommitWithoutMajority,
                        Title::CommittedEntryDiffers,
                    ]);
                }
                Kind::StaysLeader { .. } => titles.push(Title::NoMajority),
                _ if finding != first || finding.kind.stall_cause().is_some_and(has_new_line) => {
                    titles.push(finding.report(names).name);
                }
                _ => {}
            }
        }
        titles
    }
}

/// Whether an earlier release marked another line for this stall.
const fn has_new_line(cause: &StallCause) -> bool {
    use LineOf::{CommitWithoutApply, CountsVote, DeniedFreeVote, Elected, KeptVote, WrongRequest};
    matches!(
        cause.line_of,
        Some(CommitWithoutApply | CountsVote | DeniedFreeVote | Elected | KeptVote | WrongRequest)
    )
}

impl Finding {
    pub fn report(&self, names: &Names) -> FindingReport {
        let who = self.process.map(|process| names.of(process));
        let (name, text) = describe_kind(&self.kind, who.unwrap_or_default(), names, self.among);
        FindingReport {
            name,
            at: self.at.0,
            text,
            place: self.place.as_deref().cloned(),
            cause: self.cause(),
            replica: who.map(String::from),
            rule: self.kind.rule(),
            also: self
                .earlier
                .as_ref()
                .map(|earlier| (clause(earlier.what, names), SourceLocation::clone(&earlier.place))),
            blames_also: self.earlier.as_ref().is_some_and(|earlier| earlier.what.is_cause()),
            caused_at: None,
            goroutines: if let Kind::Deadlock { goroutines: all, .. }
            | Kind::ServiceDeadlock { goroutines: all, .. } = &self.kind
            {
                Some(all.clone())
            } else {
                None
            },
            layer: None,
        }
    }
}

#[rustfmt::skip]
pub(super) fn clause(explanation: Explanation, names: &Names) -> String {
    match explanation {
        Explanation::VoteCleared => "its vote was cleared, although its term stayed the same".into(),
        Explanation::SentWithoutWinning => "a replica that had not won the message's term sent it entries".into(),
        Explanation::WrongLastTerm => "the log slot that represents its snapshot got the wrong term".into(),
        Explanation::OverstatedLog { candidate, index, term } =>
            format!("{} asked for votes with lastLogIndex {index} and lastLogTerm {term}, which is newer than its log and would deserve the vote", names.of(candidate)),
        Explanation::SentSnapshot => "it sent a snapshot".into(),
        Explanation::SnapshotNotDelivered { index } => format!("it saved the leader's snapshot with index {index}"),
        Explanation::TookLock => "this goroutine took the lock".into(),
        Explanation::Replied => "the handler filled in its reply".into(),
        Explanation::TookSnapshot => "the service took that snapshot".into(),
        Explanation::StoredAgain => "a server stored the write again".into(),
        Explanation::ChangedKey => "a server overwrote or deleted the key".into(),
        Explanation::WentOnAfterRejecting => "the handler rejected the request here, but went on and stored its entries".into(),
        Explanation::TimerNotReset => "accepting this message did not put off the election".into(),
        Explanation::SnapshotIndexLost { index } =>
            format!("the snapshot with index {index} was saved here, but the variable that seems to hold its index did not get that value back in the restart"),
        Explanation::MisspelledType => "candidates get enough votes, but no message has the type that this line looks for".into(),
        Explanation::TermFromLog => "the replica saved its state in the higher term, but the restart set the term to that of its last entry".into(),
        Explanation::UncheckedRequest { follower, previous } =>
            format!("{} accepted an AppendEntries although its log did not match at prevLogIndex {previous}, so the leader's matchIndex became too high", names.of(follower)),
        Explanation::SnapshotAtOtherIndex { given, noted } =>
            format!("Snapshot saved the bytes for index {given}, but seems to have noted {noted} as their index"),
        Explanation::AnsweredRepeat => "the follower answered such a request".into(),
        Explanation::MatchTooHigh { follower, value } =>
            format!("its matchIndex for {} was set to {value}, which is too high", names.of(follower)),
        Explanation::MatchNotReset { follower, value, term } =>
            format!("when it became leader again, its matchIndex for {} kept the value {value} from term {term}", names.of(follower)),
        Explanation::NextOutsideLog { follower, value } =>
            format!("its nextIndex for {} was set to {value}, which is outside its log", names.of(follower)),
        Explanation::CommitPastLog { commit } =>
            format!("its commitIndex was set to {commit}, past the end of its log"),
        Explanation::ResetAtStart { variable, loaded_in } =>
            format!("the restart loaded the saved state on line {loaded_in}, and then reset {}", variable.name()),
        Explanation::SnapshotNotSaved { replica, index, on_disk } => {
            let kept = if on_disk == 0 { "still had no snapshot".into() } else { format!("kept the one with index {on_disk}") };
            format!("{} received the snapshot with index {index}, but its disk {kept}", names.of(replica))
        }
        Explanation::OwnEntryNotSaved { leader, entry } =>
            format!("{} appended entry {entry} and later committed it as leader, but restarted without it", names.of(leader)),
        Explanation::FalseReply { follower, entry } =>
            format!("{} accepted an AppendEntries without holding entry {entry}", names.of(follower)),
    }
}

#[rustfmt::skip]
fn describe_kind(kind: &Kind, who: &str, names: &Names, among: Option<usize>) -> (Title, String) {
    const PERSIST: &str = "Term, vote and log must be on disk before a replica responds (Figure 2).";
    let all = among.unwrap_or(names.replicas.len());
    let hold = |holders: &usize| format!("{holders} of {all} replicas {}", if *holders == 1 { "holds" } else { "hold" });
    let end = |&LogEnd { term, length }| term.map_or_else(|| "is empty".into(), |term| format!("ends with entry {length} of term {term}"));
    let list = |numbers: &[i64]| Vec::from_iter(numbers.iter().map(i64::to_string)).join(", ");
    let answers = |key, read| format!("{who} answers get {} with {}", short(key), short(read));
    match kind {
        Kind::TermFalls { from, to } =>
            (Title::TermFalls, format!("{who} goes back from term {from} to term {to}. A term must never decrease (§5.1).")),
        Kind::TermNotAdopted { leader, term, own } =>
            (Title::TermNotAdopted, format!("{who} accepts a message that {} sent as the leader of term {term}, but does not move from term {own} to that term. A replica must first adopt the higher term and become a follower (§5.1).", names.of(*leader))),
        Kind::VoteWithoutTerm { candidate, term, own } =>
            (Title::TermNotAdopted, format!("{who} votes for {} in term {term}, but stays in term {own}. It will still obey the leader of an older term. A replica must adopt a higher term before it votes (§5.1).", names.of(*candidate))),
        Kind::NoStepDown { leader, term } =>
            (Title::NoStepDown, format!("{who} has accepted a message from {}, the leader of term {term}, but is still a leader itself. A replica that accepts a leader must become a follower (§5.1, §5.2).", names.of(*leader))),
        Kind::FalseAcknowledgement { leader, entry } =>
            (Title::FalseAcknowledgement, format!("{who} tells {} that it has accepted entry {entry}, which is not in its log. The leader counts that reply as a copy (§5.3).", names.of(*leader))),
        Kind::AppliedWithoutMajority { index, holders } =>
            (Title::AppliedWithoutMajority, format!("{who} sends index {index} on applyCh, which only {}. Only committed entries are applied, and a commit needs a majority (§5.3).", hold(holders))),
        Kind::SecondVote { term, first, second } => {
            let first = Some(names.of(*first)).filter(|first| *first != who).unwrap_or("itself");
            (Title::TwoVotes, format!("{who} votes for {} in term {term}, but already voted for {first}. A replica can vote only once per term (§5.2).", names.of(*second)))
        }
        Kind::VoteForOlderLog { candidate, theirs, own } =>
            (Title::VoteForOlderLog, format!("{who} votes for {}, whose log {}, while its own {}. The candidate's log must be at least as up to date: compare the last terms, then the lengths (§5.4.1).", names.of(*candidate), end(theirs), end(own))),
        Kind::NoMajority { term, votes } =>
            (Title::NoMajority, format!("{who} leads term {term} with votes from {votes} of {all} replicas in that term. A leader needs a majority of the votes in its own term (§5.2).")),
        Kind::StaysLeader { from, term } =>
            (Title::NoMajority, format!("{who} stays leader when its term increases from {from} to {term}, which it has not won. A leader that sees a higher term must step down (§5.1).")),
        Kind::RemovedWithoutConflict { entry } =>
            (Title::EntryRemoved, format!("{who} removes entry {entry}, which it has acknowledged and which does not conflict with the leader's log. Entries may be removed only on a conflict (§5.3).")),
        Kind::AcceptedAfterConflict { entry, conflict } =>
            (Title::ConflictAccepted, format!("{who} accepts entry {entry}, although its entry {conflict} differs from the leader's. A follower accepts entries only after one that matches in index and term (§5.3).")),
        Kind::Misplaced { entry, at } =>
            (Title::EntryMisplaced, format!("{who} stores the leader's entry {entry} as its entry {at}. An entry has the same index in every log (§5.3).")),
        Kind::LeaderOverwrites { term, entry } =>
            (Title::LeaderOverwrites, format!("{who} removes or replaces its entry {entry} while it leads term {term}. A leader only appends to its log (§5.3).")),
        Kind::CommitWithoutMajority { entry, holders } =>
            (Title::CommitWithoutMajority, format!("{who} commits entry {entry}, which only {}. A commit needs a majority (§5.3).", hold(holders))),
        Kind::CommitOfOldTerm { entry, term, own, holders } =>
            (Title::CommitOfOldTerm, format!("{who} leads term {own} and commits entry {entry} of term {term}, because {} it. A leader may count replicas only to commit entries from its own term (§5.4.2).", hold(holders))),
        Kind::CommitPastMatch { entry, leader } =>
            (Title::CommitPastMatch, format!("{who} commits its entry {entry}, which its leader {} does not hold. A follower commits only up to the last entry that it knows to match (§5.3).", names.of(*leader))),
        Kind::EarlyAnswer { key, value, holders } =>
            (Title::EarlyAnswer, format!("{who} answers ok to put {} = {}, which only {}. A put may be acknowledged only after it is committed (§5.3).", short(key), short(value), hold(holders))),
        Kind::StaleRead(MissedPut { key, read, value, by, acknowledged }) =>
            (Title::StaleRead, format!("{who} answers get {} with {}, although {} acknowledged a put of {} at {}, before the get was sent. A get must see every acknowledged put (§8).", short(key), short(read), names.of(*by), short(value), seconds(*acknowledged))),
        Kind::TermForgotten { term, now } =>
            (Title::TermForgotten, format!("{who} restarted in term {now}, although it had sent messages in term {term}. {PERSIST}")),
        Kind::VoteForgotten { term, candidate } =>
            (Title::VoteForgotten, format!("{who} restarted without the vote that it gave to {} in term {term}. {PERSIST}", names.of(*candidate))),
        Kind::LogForgotten { entry } =>
            (Title::LogForgotten, format!("{who} restarted without entry {entry}, which it had acknowledged. {PERSIST}")),
        Kind::Lead(Departure::WrongLastEntry(wrong)) =>
            (Title::MisstatedLog, format!("{}. Voters compare their logs with what the request says (§5.4.1).", misstated_last_entry(who, *wrong))),
        Kind::Lead(Departure::WrongPreviousEntry(Misstatement { said_index, said_term, entry, term })) =>
            (Title::MisstatedLog, format!("{who} sends prevLogIndex {said_index} with prevLogTerm {said_term}, although its entry {entry} has term {term}. prevLogTerm is the term of the leader's own entry at prevLogIndex (Figure 2).")),
        Kind::Lead(Departure::ReplyWithoutTerm { said, own }) =>
            (Title::ReplyWithoutTerm, format!("{who} has reached term {own}, but replies to a request of an older term with term {said}. Every reply carries the current term, so that an outdated leader or candidate steps down (Figure 2).")),
        Kind::Lead(Departure::MatchNotHeld { follower, value }) =>
            (Title::MatchNotAcknowledged, format!("{who} sets matchIndex to {value} for {}, which has never held that entry. Raise matchIndex only to the last entry of the request that the follower has accepted (Figure 2).", names.of(*follower))),
        Kind::Lead(Departure::MatchFalls { follower, from, to }) =>
            (Title::MatchNotAcknowledged, format!("{who} lowers its matchIndex for {} from {from} to {to} within one term. Replies can arrive out of order, but matchIndex only increases (Figure 2).", names.of(*follower))),
        Kind::Lead(Departure::NextSkips { follower, value }) =>
            (Title::NextNotAcknowledged, format!("{who} raises its nextIndex for {} to {value} and continues from there, although it has never sent the entry before that index. The log may grow while a request is on its way, so compute nextIndex from the request that the follower has accepted (Figure 2).", names.of(*follower))),
        Kind::Lead(Departure::ObeysStaleReply { index, follower, value, request_term, own }) =>
            (Title::StaleReply, format!("{who} leads term {own}, and sets its {} for {} to {value} when the reply to its request of term {request_term} arrives. Both logs may have changed since that term, so ignore a reply unless its request was sent in your current term (§5.3).", index.name(), names.of(*follower))),
        Kind::Lead(Departure::DenialPostpones { waited, otherwise }) =>
            (Title::DenialPostpones, format!("{who} denies a vote, and goes {} ms without a leader's message or a granted vote before it starts an election. Without a denial in between, no replica waits longer than {} ms. Reset the election timer only when you hear from the leader, grant a vote or start an election (Figure 2).", waited.0 / 1_000, otherwise.0 / 1_000)),
        Kind::TwoLeaders { other, term, message: None } =>
            (Title::TwoLeaders, format!("{} and {who} both lead term {term} (§5.2).", names.of(*other))),
        Kind::CommittedLost { entry, term } =>
            (Title::CommittedEntryLost, format!("{who} leads term {term} without entry {entry}, which was committed (§5.4).")),
        Kind::CommittedDiffers { entry, other } =>
            (Title::CommittedEntryDiffers, format!("{who} commits a different entry at index {entry} than {} did (§5.4.3).", names.of(*other))),
        Kind::CommittedOverwritten { entry } =>
            (Title::CommittedEntryDiffers, format!("{who} overwrites its entry {entry}, which it had already committed. A committed entry never changes (§5.4.3).")),
        Kind::SendsWithoutWinning { method, term } =>
            (Title::NoMajority, format!("{who} sends {method} in term {term}, which it has not won. Only the leader of a term may send that (§5.2).")),
        Kind::ApplyOutOfOrder { index, last } =>
            (Title::ApplyOutOfOrder, format!("{who} sends index {index} on applyCh, but its service is at index {last} and needs {}. Commands must be applied in order, exactly once.", last.saturating_add(1))),
        Kind::ApplyDiffers { index, command, other, theirs } =>
            (Title::ApplyDiffers, format!("{who} applies {} at index {index}, where {} has applied {} (§5.4.3).", short(command), names.of(*other), short(theirs))),
        Kind::AppliesOtherCommand { index, command, given } =>
            (Title::ApplyDiffers, format!("{who} applies {} at index {index}, but its Start returned that index for the command {}. An ApplyMsg must carry exactly the command that Start was given, with the index that Start returned.", if command.is_empty() { "something else".into() } else { short(command) }, short(given))),
        Kind::NotCommitted { why } =>
            (Title::NoProgress, format!("A leader keeps hearing from a majority, but commits nothing.{}", why_stalled(why.as_ref(), names, Delivery::ApplyCh))),
        Kind::SnapshotLost { index } =>
            (Title::SnapshotLost, format!("{who} saves its state without its snapshot with index {index}. Every Save replaces both, so a restart loses those commands (§7).")),
        Kind::KeptAfterConflict { index } =>
            (Title::ConflictAccepted, format!("{who} installs a snapshot with index {index} and keeps its later entries, although its own entry {index} had a different term. A conflicting snapshot replaces the whole log (Figure 13).")),
        Kind::WrongSnapshot { index, holds } => {
            let what = match holds {
                0 => "are empty".into(),
                1.. => format!("belong to index {holds}"),
                _ => "did not come from the service".into(),
            };
            (Title::WrongSnapshot, format!("{who} sends a snapshot with index {index} on applyCh, but its bytes {what} (§7)."))
        }
        Kind::BusyLoop =>
            (Title::BusyLoop, format!("{who} loops without ever waiting. A loop that polls needs a sleep, a channel or a condition variable. If it has a sleep, check the unit: time.Sleep(50) lasts only 50 ns.")),
        Kind::Deadlock { holds, .. } =>
            (Title::Deadlock, format!("{who} is deadlocked: GetState never returns, although the network has healed.{}", who_holds("GetState", holds))),
        Kind::ServiceDeadlock { holds, .. } =>
            (Title::Deadlock, format!("{who} is deadlocked: its service makes no progress, although the network has healed.{}", who_holds("A goroutine", holds))),
        Kind::Service(bug) => key_value::describe(bug, who, names),
        Kind::NoProgress { faults_end, terms, leaders, applied, why } => {
            let leaders = Vec::from_iter(leaders.iter().map(|&id| names.of(id))).join(" and ");
            let leaders = if leaders.is_empty() { "nobody" } else { &leaders };
            let (what, indexes) = applied.as_ref().map_or_else(
                || ("they do not agree on one leader", String::new()),
                |applied| ("no new command is applied by all of them", format!(" They have applied up to {}.", list(applied))),
            );
            (Title::NoProgress, format!("All peers have been up and connected since {}, but {what}. GetState reports terms {}, and {leaders} as leader.{indexes}{}", seconds(*faults_end), list(terms), why_stalled(why.as_ref(), names, Delivery::ApplyCh)))
        }
        Kind::Failed { text, cause } => (Title::Error, format!("{who} {text}.{}", cause.map_or("", advice))),
        Kind::Stuck { text } => (Title::Error, format!("{who} {text}.")),
        Kind::Incorrect(why) =>
            (Title::IncorrectDatagram, format!("{who} sends a datagram that the grader counts as incorrect ({why}).")),
        Kind::TwoLeaders { other, term, message: Some(message) } =>
            (Title::TwoLeaders, format!("Two leaders in one term: {} and {who} both send {message} in term {term} (§5.2).", names.of(*other))),
        Kind::NeverPut { key, read } =>
            (Title::WrongAnswer, format!("No order of operations explains this answer: {}, which no client ever wrote.", answers(key, read))),
        Kind::LostPut(MissedPut { key, read, by, value, acknowledged }) =>
            (Title::LostPut, format!("An acknowledged put is gone: {}, but {} acknowledged {} at {}.", answers(key, read), names.of(*by), short(value), seconds(*acknowledged))),
        Kind::OverlappingPut { key, read } =>
            (Title::OverlappingPut, format!("{} during a concurrent put to that key. Raft allows that, but the course expects the value that it saw acknowledged last.", answers(key, read))),
        Kind::NotLinearizable { request, read } => {
            let result = if request.value.is_some() { "ok" } else { read };
            (Title::Linearizability, format!("No order of operations explains this answer: {who} answers {} {} with {}.", request.op(), short(&request.key), short(result)))
        }
        Kind::Storm(busiest) => (Title::Storm, format!("The replicas have sent {STORM} messages. {busiest}{}", about_storm(busiest))),
        Kind::NeedlessElections => (Title::NeedlessElections, needless_elections(who)),
        Kind::LateApply(late) => (Title::LateApply, late_apply(late, names)),
        Kind::RequestDropped(dropped) => (Title::NoAnswer, dropped_request(dropped, names)),
        Kind::NeverServed { faults_end, why } =>
            (Title::Agreement, format!("A majority has been up and connected since {}, but a client asks twice and is never served. It last tried {who}.{}", seconds(*faults_end), why_stalled(why.as_ref(), names, Delivery::Answer))),
        Kind::Ready(bug) => super::ready::describe(bug, who, names),
        Kind::Breach(breach) => {
            let (name, text) = breach.describe(names);
            (name, format!("{who} {text}."))
        }
        Kind::Unanswered { request, client, tries, in_all } => {
            let how = if *tries > 10 { format!("{tries} times: it only gets redirect or fail") } else { format!("to {who}") };
            let others = if *in_all > 1 { format!(" In all, {in_all} requests get no answer.") } else { String::new() };
            (Title::NoAnswer, format!("Nobody answers the {} of {} that client {} sends {how}.{others}", request.op(), short(&request.key), names.of(*client)))
        }
        Kind::TestFailed(reason) => (Title::TestFailed, format!("The course's grader fails this run: {reason}.")),
        Kind::TooSlow { limit, cause } => (Title::TooSlow, format!("This run exceeds a test's limit of {limit}. {cause}")),
        Kind::StormInTest => (Title::Storm, "The replicas send a storm of messages.".into()),
    }
}

const fn advice(cause: Cause) -> &'static str {
    match cause {
        Cause::Python2 => " This program is written for Python 2, and the playground runs Python 3.",
        Cause::UnixSocket => {
            " This program is written for the course’s Unix socket of 2021 and before. The playground speaks the \
             later protocol: UDP, started as PROGRAM PORT ID OTHER_ID…"
        }
        Cause::Memory | Cause::Trespass | Cause::Unsupported | Cause::Harness | Cause::Syntax => "",
    }
}
