//! Findings and bugs in words, as the page and the command line get them and as schedules store them.

use serde::{Deserialize, Serialize};

use crate::engine::message::Names;
use crate::engine::process::{Cause, SourceLocation};
use crate::rules::bugs::{Bug, KeptConflict, StallKind};
use crate::rules::description::Cluster;
use crate::rules::finding::{Explanation, Finding, Goroutine, Kind};
use crate::rules::key_value::Layer;
use crate::rules::list::MonitorRule;
use crate::rules::sentences::stalls::MARKED_LINE;
use crate::rules::stalls::{LineOf, Pattern, Stage, StallCause};

use super::title::Title;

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

impl BugReport {
    /// Whether this is an error or a stall that has no line, or marks a correct one.
    pub fn is_vague(&self) -> bool {
        let has_line = self.finding.place.is_some();
        // For these stalls, the diagnosis only knows a line that sends a request or a heartbeat.
        let is_vague_stall =
            matches!(self.stall, None | Some(StallKind::FailedElections | StallKind::NotReplicated));

        match self.finding.name {
            Title::Error => !has_line,
            title if title.is_unserved_client() => !has_line || is_vague_stall,
            _ => false,
        }
    }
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
    use Stage::{CommitsWithoutApplying, NotApplied};

    let Some(line_of) = cause.line_of else {
        return matches!(cause.pattern, Pattern::Stuck { stage: NotApplied | CommitsWithoutApplying, .. });
    };
    matches!(line_of, CommitWithoutApply | CountsVote | DeniedFreeVote | Elected | KeptVote | WrongRequest)
}

impl Finding {
    pub fn report(&self, names: &Names) -> FindingReport {
        self.report_with_line(names, MARKED_LINE)
    }

    /// For a reader who sees no source with a marked line. `line` is like "line at src/lib.rs:7".
    pub fn report_with_line(&self, names: &Names, line: &str) -> FindingReport {
        let who = self.process.map(|process| names.of(process));
        let cluster = Cluster { names, voters: self.among.unwrap_or(names.replicas.len()), line };
        let description = self.kind.describe();
        let (name, text) = (description.text)(who.unwrap_or_default(), &cluster);

        FindingReport {
            name,
            at: self.at.0,
            text,
            place: self.place.as_deref().cloned(),
            cause: self.cause(),
            replica: who.map(String::from),
            rule: description.rule,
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
        Explanation::SentAtWrongIndex { in_request, in_log, previous } =>
            format!("the leader's request contradicts its own log. Its entry {in_log} does not belong at position {in_request} after prevLogIndex {previous}"),
        Explanation::SentOutOfOrder { in_request: [first, second], in_log: [one, other] } =>
            format!("the leader's request contradicts its own log. It has the leader's entry {one} at position {first}, and entry {other} at position {second}"),
        Explanation::SentSnapshot => "it sent a snapshot".into(),
        Explanation::SnapshotNotDelivered { index } => format!("it saved the leader's snapshot with index {index}"),
        Explanation::TookLock => "this goroutine took the lock".into(),
        Explanation::Replied => "the handler filled in its reply".into(),
        Explanation::TookSnapshot => "the service took that snapshot".into(),
        Explanation::StoredAgain => "a server stored the write again".into(),
        Explanation::ChangedKey => "a server overwrote or deleted the key".into(),
        Explanation::WentOnAfterRejecting => "the handler rejected the request here, but went on and stored its entries".into(),
        Explanation::TimerNotReset => "it accepted this message from its leader shortly before it started the election".into(),
        Explanation::TimerResetAtDenial => "a replica set a time or a timer while it denied a vote".into(),
        Explanation::AppliedBehindSnapshot { value, snapshot, is_set_here } => {
            let what = if is_set_here { "set lastApplied to" } else { "set up its state, but left lastApplied at" };
            format!("the restart {what} {value}, although the saved snapshot covers the entries up to {snapshot}")
        }
        Explanation::SnapshotIndexLost { index } =>
            format!("the snapshot with index {index} was saved here, but the variable in which Snapshot stores its index did not get that value back in the restart"),
        Explanation::TermFromLog => "the replica saved its state in the higher term, but the restart set the term to that of its last entry".into(),
        Explanation::UncheckedRequest { follower, previous } =>
            format!("{} accepted an AppendEntries although its log did not match at prevLogIndex {previous}, so the leader's matchIndex became too high", names.of(follower)),
        Explanation::SnapshotAtOtherIndex { given, noted } =>
            format!("Snapshot saved the bytes for index {given}, in a step that set a variable to {noted}, the index that was later sent with them"),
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
            format!("the restart ran line {loaded_in}, which the first start had skipped, and then reset {}", variable.name()),
        Explanation::SnapshotNotSaved { replica, index, on_disk } => {
            let on_its_disk = if on_disk == 0 { "still had no snapshot".into() } else { format!("kept the one with index {on_disk}") };
            format!("{} received the snapshot with index {index}, but its disk {on_its_disk}", names.of(replica))
        }
        Explanation::OwnEntryNotSaved { leader, entry } =>
            format!("{} appended entry {entry} and later committed it as leader, but restarted without it", names.of(leader)),
        Explanation::FalseReply { follower, entry } =>
            format!("{} accepted an AppendEntries without holding entry {entry}", names.of(follower)),
    }
}
