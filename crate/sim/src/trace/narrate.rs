//! Describes records in words. Stored goals quote these sentences: read `predicate/wording.rs` before you reword one.

use serde::Serialize;

use crate::kv::{Effect, Op};
use crate::raft::{AppendRefusal, Event, Lateness, LogIndex, NodeSet, Role};
use crate::scenario::Address;
use crate::sim::cluster::Cluster;
use crate::sim::network::envelope::MessageOutcome;

use super::narrate_corrections::corrected;
use super::narrate_event::describe_event;
use super::narrate_settings::describe_change;
use super::record::{Answered, Handled, Record, RecordKind};

/// Whether the clients call a test's own state machine.
pub(super) fn has_own_machine(cluster: &Cluster) -> bool {
    let first = cluster
        .clients()
        .history()
        .iter_from(0)
        .find(|operation| !matches!(*operation.op, Op::OpenSession { .. }));
    first.is_some_and(|operation| matches!(*operation.op, Op::Call { .. }))
}

/// The topic of a record, by which the page filters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum Topic {
    /// Roles, terms and membership.
    Election,
    /// Votes given and refused.
    Vote,
    /// Entries appended, truncated and refused.
    Replication,
    /// Commit indexes.
    Commit,
    /// Requests and answers.
    Client,
    /// Messages lost and links cut.
    Network,
    /// Crashes, restarts and what users do.
    Fault,
    /// Changed settings.
    Setting,
    /// Durable writes.
    Disk,
    /// Violated invariants.
    Violation,
}

impl Topic {
    /// The topic of a record.
    #[must_use]
    pub const fn of(kind: &RecordKind) -> Self {
        match kind {
            RecordKind::Node(event) => match event {
                Event::BecameFollower { .. }
                | Event::BecameCandidate { .. }
                | Event::BecameLeader { .. }
                | Event::LearntLeader { .. }
                | Event::BecamePreCandidate { .. }
                | Event::LostQuorum { .. }
                | Event::TransferStarted { .. }
                | Event::TransferRefused { .. }
                | Event::TransferGivenUp { .. }
                | Event::ToldToStand { .. }
                | Event::ChangeBegun { .. }
                | Event::ChangeRefused { .. }
                | Event::ChangeGivenUp { .. }
                | Event::Configured { .. }
                | Event::ConfigurationCommitted { .. }
                | Event::Resigned { .. }
                | Event::DoesNotStand
                | Event::HeardNoLeader { .. } => Self::Election,
                Event::VoteGranted { .. }
                | Event::VoteRefused { .. }
                | Event::VoteNotCounted { .. }
                | Event::PreVoteGranted { .. }
                | Event::PreVoteRefused { .. }
                | Event::TooLate {
                    why: Lateness::NoCandidate { .. } | Lateness::NoPreCandidate { .. },
                    ..
                } => Self::Vote,
                Event::Appended { .. }
                | Event::Truncated { .. }
                | Event::AppendRefused { .. }
                | Event::ProposalRefused { .. }
                | Event::Compacted { .. }
                | Event::SnapshotSent { .. }
                | Event::Installed { .. }
                | Event::SnapshotNotNeeded { .. }
                | Event::TooLate { .. } => Self::Replication,
                Event::Committed { .. } | Event::HeldBack { .. } => Self::Commit,
                Event::Impossible { .. } => Self::Network,
                Event::ReadAsked { .. }
                | Event::ReadHeld { .. }
                | Event::NotConfirmed { .. }
                | Event::LeaseOver { .. }
                | Event::ReadServed { .. }
                | Event::ReadDropped { .. } => Self::Client,
            },
            RecordKind::VoteDurable { .. }
            | RecordKind::Synced
            | RecordKind::TornTailCut { .. }
            | RecordKind::HeldUp { .. } => Self::Disk,
            RecordKind::NobodyLeads | RecordKind::ChangeAskedAgain | RecordKind::AskedWhileDown => {
                Self::Election
            }
            RecordKind::Crashed { .. }
            | RecordKind::Restarted { .. }
            | RecordKind::TimedOut
            | RecordKind::TimersSet { .. }
            | RecordKind::Incident(_)
            | RecordKind::Notice(_) => Self::Fault,
            RecordKind::Tuned { .. } => Self::Setting,
            RecordKind::Ended { .. }
            | RecordKind::Handled { .. }
            | RecordKind::MessageGone
            | RecordKind::Link { .. }
            | RecordKind::CutOff { .. }
            | RecordKind::HealedAll => Self::Network,
            RecordKind::Asked { .. }
            | RecordKind::Answered { .. }
            | RecordKind::InSession { .. }
            | RecordKind::OutOfPatience { .. } => Self::Client,
            RecordKind::Broken { .. } => Self::Violation,
        }
    }

    /// The name that the page uses.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Vote => "vote",
            Self::Replication => "replication",
            Self::Commit => "commit",
            Self::Client => "client",
            Self::Network => "network",
            Self::Fault => "fault",
            Self::Setting => "setting",
            Self::Disk => "disk",
            Self::Violation => "violation",
        }
    }
}

impl Record {
    /// Whether it deserves a caption under the stage, because it is a turning point rather than routine.
    #[must_use]
    pub const fn notable(&self) -> bool {
        match &self.kind {
            RecordKind::Node(event) => !matches!(
                event,
                Event::Appended { .. }
                    | Event::Committed { .. }
                    | Event::LearntLeader { .. }
                    | Event::SnapshotNotNeeded { .. }
                    | Event::Configured { .. }
                    | Event::ReadAsked { .. }
                    | Event::NotConfirmed { .. }
                    | Event::ReadServed { .. }
                    | Event::HeardNoLeader { .. }
                    | Event::TooLate { .. }
                    // That a candidate becomes a follower matters less than who won.
                    | Event::BecameFollower { was: Role::Follower | Role::Candidate, .. }
            ),
            RecordKind::Crashed { .. }
            | RecordKind::Restarted { .. }
            | RecordKind::TimedOut
            | RecordKind::TimersSet { .. }
            | RecordKind::TornTailCut { .. }
            | RecordKind::HeldUp { .. }
            | RecordKind::Broken { .. }
            | RecordKind::Link { .. }
            | RecordKind::CutOff { .. }
            | RecordKind::HealedAll
            | RecordKind::NobodyLeads
            | RecordKind::ChangeAskedAgain
            | RecordKind::AskedWhileDown
            | RecordKind::Incident(_)
            | RecordKind::Notice(_) => true,
            _ => false,
        }
    }

    /// Whether it outdates the caption of an earlier record, which said that an entry is not committed.
    #[must_use]
    pub fn outdates(&self, earlier: impl FnOnce() -> Option<Self>) -> bool {
        let RecordKind::Node(Event::Committed { index }) = self.kind else { return false };
        let held_back = |earlier: Self| match earlier.kind {
            RecordKind::Node(Event::HeldBack { index, .. }) => Some(index),
            _ => None,
        };
        earlier().and_then(held_back).is_some_and(|held_back| held_back <= index)
    }

    /// The other side: the candidate that a vote is refused to, or the receiver of a message.
    #[must_use]
    pub fn peer(&self) -> Option<Address> {
        match self.kind {
            RecordKind::Node(
                Event::VoteGranted { to, .. }
                | Event::VoteRefused { to, .. }
                | Event::PreVoteGranted { to, .. }
                | Event::PreVoteRefused { to, .. }
                | Event::TransferStarted { to, .. }
                | Event::TransferRefused { to, .. }
                | Event::TransferGivenUp { to, .. }
                | Event::ToldToStand { by: to, .. }
                | Event::ProposalRefused { to }
                | Event::SnapshotSent { to, .. },
            )
            | RecordKind::Asked { to, .. } => Some(to.into()),
            RecordKind::Node(
                Event::LearntLeader { leader, .. }
                | Event::AppendRefused { leader, .. }
                | Event::Installed { leader, .. }
                | Event::SnapshotNotNeeded { leader, .. },
            ) => Some(leader.into()),
            RecordKind::Node(
                Event::VoteNotCounted { from, .. }
                | Event::Impossible { from, .. }
                | Event::NotConfirmed { from, .. }
                | Event::TooLate { from, .. },
            ) => Some(from.into()),
            RecordKind::Ended { to, .. } | RecordKind::Handled { to, .. } => Some(to),
            RecordKind::Answered { by, .. } => Some(by.into()),
            _ => None,
        }
    }

    /// The first and last entry that it is about.
    #[must_use]
    pub const fn entries(&self) -> Option<(LogIndex, LogIndex)> {
        match self.kind {
            RecordKind::Node(
                Event::Appended { first, last, .. } | Event::Truncated { from: first, last },
            ) => Some((first, last)),
            RecordKind::Node(Event::Committed { index } | Event::HeldBack { index, .. })
            | RecordKind::InSession { index, .. } => Some((index, index)),
            RecordKind::Node(Event::AppendRefused {
                why: AppendRefusal::Missing { previous, .. } | AppendRefusal::Mismatch { previous, .. },
                ..
            }) => Some((previous, previous)),
            _ => None,
        }
    }
}

/// Describes a record in a sentence: "S2 refuses its vote to S4: S4's last entry is from term 2, S2's is from term 3".
#[must_use]
pub fn describe(record: &Record, cluster: &Cluster) -> String {
    corrected(record, cluster).unwrap_or_else(|| describe_uncorrected(record, cluster))
}

/// The sentence that stored goals quote, even where `narrate_corrections` has a truer one.
pub(crate) fn describe_uncorrected(record: &Record, cluster: &Cluster) -> String {
    let who = record.subject.map_or_default(|subject| subject.to_string());
    match record.kind {
        RecordKind::Node(Event::TooLate { from, .. }) if cluster.rejects_lost_entries(record).is_some() => {
            format!("{who} ignores {from}'s rejection: {from} has lost entries that it had acknowledged")
        }
        RecordKind::Node(event) => describe_event(&who, &event, cluster),
        RecordKind::VoteDurable { term, voted_for: Some(vote) } => {
            format!("{who}'s vote for {vote} in term {term} is durable")
        }
        RecordKind::VoteDurable { term, voted_for: None } => format!("{who}'s term {term} is durable"),
        RecordKind::Crashed { lost: 0 } => format!("{who} crashes"),
        RecordKind::Crashed { lost: 1 } => format!("{who} crashes and loses a write that was not durable"),
        RecordKind::Crashed { lost } => {
            format!("{who} crashes and loses {lost} writes that were not durable")
        }
        RecordKind::Restarted { term, last } => {
            format!("{who} restarts in term {term} with {}", entries(last.0))
        }
        RecordKind::Ended { to, kind, how } => match (format!("{who}'s {}", kind.name()), how) {
            (name, MessageOutcome::Lost) => format!("{name} to {to} is lost"),
            (name, MessageOutcome::Cut) => format!("{name} to {to} is blocked by a cut link"),
            (name, MessageOutcome::Down) => format!("{name} finds {to} down"),
            (name, MessageOutcome::Dropped | MessageOutcome::Delivered) => {
                format!("{name} to {to} is dropped")
            }
        },
        RecordKind::CutOff { side } => {
            let are = if side.len() == 1 { "is" } else { "are" };
            format!("{} {are} cut off from the rest", names(side))
        }
        RecordKind::HealedAll => "All links work again".into(),
        RecordKind::Asked { to, .. } => format!("{who} asks {to}"),
        RecordKind::Answered { by, how, .. } => {
            let how = match how {
                // Only the test knows its machine's answer, which may be a refusal.
                Answered::Ok if has_own_machine(cluster) => return format!("{by}'s answer reaches {who}"),
                Answered::Ok => "ok",
                Answered::Fail => "fail",
                Answered::Redirect => "redirect",
                Answered::Expired => "session expired",
                Answered::Again => return format!("{by}'s answer reaches {who} a second time"),
            };
            format!("{by}'s answer reaches {who}: {how}")
        }
        RecordKind::OutOfPatience { .. } => format!("{who} gets no answer and retries"),
        RecordKind::InSession { effect, index } => describe_effect(&who, effect, index),
        _ => describe_rarer(&who, &record.kind, cluster),
    }
}

/// Describes what does not happen when the page is first used. In a function of their own, these sentences are not part
/// of the first download.
#[inline(never)]
fn describe_rarer(who: &str, kind: &RecordKind, cluster: &Cluster) -> String {
    match *kind {
        RecordKind::Synced => format!("{who}'s write is durable"),
        RecordKind::TimedOut => format!("{who}'s election timer is forced to expire"),
        RecordKind::Handled { to, kind, how } => match (format!("{who}'s {} to {to}", kind.name()), how) {
            (name, Handled::Delivered) => format!("{name} is delivered at once"),
            (name, Handled::Delayed) => format!("{name} is rescheduled"),
            (name, Handled::Duplicated) => format!("{name} is duplicated"),
        },
        RecordKind::MessageGone => "An action names a message that is no longer in flight".into(),
        RecordKind::Link { from, to, cut, both_ways } => {
            let way =
                if both_ways { format!("between {from} and {to}") } else { format!("from {from} to {to}") };
            format!("The link {way} {}", if cut { "is cut" } else { "works again" })
        }
        RecordKind::TimersSet { aligned: true } => {
            "All election timers are set to run out together; hearing from a leader still resets them".into()
        }
        RecordKind::TimersSet { aligned: false } => "Election timers run out one after the other".into(),
        RecordKind::NobodyLeads => "The configuration cannot change without a leader".into(),
        RecordKind::ChangeAskedAgain => {
            format!("{who} is asked to finish the previous leader's configuration change")
        }
        RecordKind::AskedWhileDown => format!("{who} is asked to act as leader, but it is down"),
        RecordKind::Broken { invariant } => describe_violation(invariant),
        RecordKind::TornTailCut { kept: 0 } => {
            format!("{who} finds a torn record on its disk and discards it")
        }
        RecordKind::TornTailCut { kept } => {
            format!(
                "{who} finds a torn record on its disk and discards it; {kept} from the same write survived"
            )
        }
        RecordKind::HeldUp { until } => {
            format!("{who} waits for its disk until {until} ms and cannot send or receive")
        }
        RecordKind::Notice(number) => {
            cluster.notices().get(number).map_or_default(|notice| notice.text(cluster))
        }
        RecordKind::Incident(number) => {
            cluster.incidents().get(number).map_or_default(|incident| incident.text(cluster.defenses()))
        }
        RecordKind::Tuned { change } => {
            cluster.around_change(change).as_ref().map_or_default(describe_change)
        }
        // Described above. They are listed so that the compiler asks for a sentence when a new kind of record is added.
        RecordKind::Node(_)
        | RecordKind::VoteDurable { .. }
        | RecordKind::Crashed { .. }
        | RecordKind::Restarted { .. }
        | RecordKind::Ended { .. }
        | RecordKind::CutOff { .. }
        | RecordKind::HealedAll
        | RecordKind::Asked { .. }
        | RecordKind::Answered { .. }
        | RecordKind::OutOfPatience { .. }
        | RecordKind::InSession { .. } => String::new(),
    }
}

/// Says what went wrong. Only the properties of Figure 3 have names that readers know.
#[inline(never)]
fn describe_violation(invariant: &str) -> String {
    let what = match invariant {
        "CommittedOnQuorum" => "commit without a majority",
        "CommitOwnTerm" => "commit of an entry from an earlier term",
        "VoteOnce" => "two votes in one term",
        "PersistBeforeSend" => "state used before it was saved",
        "Monotone" => "a term or index decreased",
        "Order" => "indexes or terms out of order",
        "ConfigSafety" => "unsafe membership change",
        "ReadFresh" => "stale read",
        "ExactlyOnce" => "command applied twice",
        _ => return format!("{} is violated", spaced(invariant)),
    };
    format!("Safety violation: {what}")
}

/// "ElectionSafety" as "Election Safety".
pub(crate) fn spaced(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.push(letter);
    }
    words
}

/// Describes what a command of a session did (§8).
#[inline(never)]
fn describe_effect(who: &str, effect: Effect, index: LogIndex) -> String {
    match effect {
        Effect::Done(session, sequence) => {
            format!("{who} carries out command {} of session {session}, entry {index}", sequence.0)
        }
        Effect::Repeated(session, sequence) => {
            let command = format!("command {} of session {session}", sequence.0);
            format!("{who} does not carry out {command} again and repeats its first answer, entry {index}")
        }
        Effect::Refused(session, sequence) => {
            format!("{who} rejects command {} of session {session}, which has expired", sequence.0)
        }
        Effect::Plain => format!("{who} applies entry {index}"),
    }
}

/// Escapes line breaks and control characters. Keys and values may contain anything, and must not start a new line or
/// control a terminal.
pub(super) fn in_one_line(text: &str) -> String {
    let breaks = |letter: char| letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}');
    let mut line = String::with_capacity(text.len());
    for letter in text.chars() {
        if breaks(letter) {
            line.extend(letter.escape_default());
        } else {
            line.push(letter);
        }
    }
    line
}

/// Joins names as in "S1, S2".
pub(super) fn names(set: NodeSet) -> String {
    set.names().join(", ")
}

pub(super) fn entries(count: u64) -> String {
    if count == 1 { "1 entry".into() } else { format!("{count} entries") }
}
