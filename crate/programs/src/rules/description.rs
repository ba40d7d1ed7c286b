//! The terms in which `Kind::describe` describes a kind of finding.

use std::ops::RangeInclusive;

use crate::engine::message::Names;
use crate::sim::Address;

use super::list::MonitorRule;
use super::ready_bug::ReadyBug;
use super::sentences::title::Title;

/// Makes a finding's title and text from the name of its process. Most callers only need the rest of a description.
type Text<'a> = Box<dyn FnOnce(&str, &Cluster<'_>) -> (Title, String) + 'a>;

pub struct Description<'a> {
    pub nature: Nature,
    /// The rule that has to be on for this finding, and under which a result lists it.
    pub rule: Option<MonitorRule>,
    /// None for a process that fails or hangs, and for what a test asks beyond Raft.
    pub part: Option<RaftPart>,
    pub affects: Affects,
    pub text: Text<'a>,
    /// What the rule asks for. None if the finding's own text says it.
    pub advice: Option<&'static str>,
    /// Whether the replica stays wrong until its log is repaired. Otherwise it is wrong until its term ends.
    pub damages_log: bool,
    /// Whether it does harm only through a second leader or a lost entry. Either would be a finding too.
    pub leaves_state_intact: bool,
}

/// The start of a description. It only becomes one together with a title and a text.
pub struct Classification {
    nature: Nature,
    rule: Option<MonitorRule>,
    part: Option<RaftPart>,
    affects: Affects,
}

/// The cluster that a text is about.
pub struct Cluster<'a> {
    pub names: &'a Names,
    /// The number of replicas that a count is out of.
    pub voters: usize,
    /// What a stall's text calls the finding's line, after "The".
    pub line: &'a str,
}

impl Cluster<'_> {
    pub fn name(&self, process: impl Into<Address>) -> &str {
        self.names.of(process)
    }

    /// "2 of 5 replicas hold"
    pub fn holders(&self, count: usize) -> String {
        format!("{count} of {} replicas {}", self.voters, if count == 1 { "holds" } else { "hold" })
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Nature {
    /// One replica's step has broken a rule, and a consequence may follow.
    Cause,
    /// The cluster has gone wrong, and not only one replica's step.
    Consequence,
    Other,
}

/// Each part of Raft relies on those before it, and on nothing after it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RaftPart {
    Terms,
    Elections,
    /// Also commits and applies: correct code skips the entries that it counts as committed, and compacts them.
    Logs,
    /// Whether a process and the cluster go on.
    Progress,
    /// A wrong answer changes nothing in any replica.
    Puts,
    Gets,
}

/// What a finding is about. Its report shows this, and two findings are only linked if they share it. Entries count from 1.
pub enum Affects {
    Nothing,
    Entry(usize),
    /// The log from the lower of these two entries on. `other` is where the logs conflict, or where the entry was put.
    Tail {
        entry: usize,
        other: usize,
    },
    /// The entries that the replica lacks, up to this one.
    MissingUpTo(usize),
    /// An entry that was sent to the service.
    AppliedEntry(i64),
    /// What the service gets at this index, whatever the log holds.
    Delivery(i64),
    /// The votes of a term.
    Election(i64),
    /// The replica's vote in its current term, and the last entries of the two logs.
    OwnVote([usize; 2]),
    /// Who may lead these terms.
    Terms(RangeInclusive<i64>),
}

impl Affects {
    pub const fn tail(entry: usize) -> Self {
        Self::Tail { entry, other: entry }
    }

    /// The one entry that the finding names.
    pub const fn entry(&self) -> Option<usize> {
        match *self {
            Self::Entry(entry) | Self::Tail { entry, .. } | Self::MissingUpTo(entry) => Some(entry),
            _ => None,
        }
    }
}

impl Classification {
    pub const fn new(
        nature: Nature,
        rule: Option<MonitorRule>,
        part: Option<RaftPart>,
        affects: Affects,
    ) -> Self {
        Self { nature, rule, part, affects }
    }

    pub const fn cause(rule: MonitorRule, part: RaftPart, affects: Affects) -> Self {
        Self::new(Nature::Cause, Some(rule), Some(part), affects)
    }

    pub const fn consequence(part: RaftPart, affects: Affects) -> Self {
        Self::new(Nature::Consequence, None, Some(part), affects)
    }

    pub const fn stall() -> Self {
        Self::new(Nature::Other, Some(MonitorRule::Progress), Some(RaftPart::Progress), Affects::Nothing)
    }

    /// A lead, a process that fails or hangs, or what a test asks beyond Raft.
    pub const fn other(affects: Affects) -> Self {
        Self::new(Nature::Other, None, None, affects)
    }

    pub fn of_ready(bug: &ReadyBug) -> Self {
        if let ReadyBug::Stall(_) = bug {
            return Self::stall();
        }
        if let ReadyBug::VoteNotSaved { term } = *bug {
            return Self::cause(bug.rule(), RaftPart::Terms, Affects::Election(term));
        }

        let nature = if bug.is_consequence() { Nature::Consequence } else { Nature::Cause };
        Self::new(nature, Some(bug.rule()), Some(RaftPart::Logs), Affects::Nothing)
    }

    pub fn says<'a>(
        self,
        title: Title,
        text: impl FnOnce(&str, &Cluster<'_>) -> String + 'a,
    ) -> Description<'a> {
        self.says_by_case(move |who, cluster| (title, text(who, cluster)))
    }

    /// For a kind whose cases have different titles.
    pub fn says_by_case<'a>(
        self,
        text: impl FnOnce(&str, &Cluster<'_>) -> (Title, String) + 'a,
    ) -> Description<'a> {
        let Self { nature, rule, part, affects } = self;
        Description {
            nature,
            rule,
            part,
            affects,
            text: Box::new(text),
            advice: None,
            damages_log: false,
            leaves_state_intact: false,
        }
    }
}

impl Description<'_> {
    pub fn advice(self, advice: &'static str) -> Self {
        Self { advice: Some(advice), ..self }
    }

    pub fn damaging_log(self) -> Self {
        Self { damages_log: true, ..self }
    }

    pub fn leaving_state_intact(self) -> Self {
        Self { leaves_state_intact: true, ..self }
    }
}
