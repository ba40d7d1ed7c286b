//! A question, and the parts of its answer.

use crate::raft::{LogIndex, Micros, NodeId, Rule};
use crate::sim::{ClientId, Cluster, MessageId};

use crate::explain::laws::{self, Law};

/// A question about a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    /// Why is this entry committed, or why is it not?
    Entry {
        /// The replica whose log is meant. Defaults to the leader, or else the most up-to-date log.
        replica: Option<NodeId>,
        /// Which entry.
        index: LogIndex,
    },
    /// Why did this replica vote, or why did it not?
    Vote {
        /// The replica.
        voter: NodeId,
        /// The candidate. Defaults to the last one that asked.
        candidate: Option<NodeId>,
    },
    /// Why is there no leader, or why this one?
    Leader,
    /// What caused the latest outage? That is known only while it lasts.
    Outage,
    /// Why did this replica start its last election?
    Election {
        /// The replica.
        replica: NodeId,
    },
    /// Why did a client get this answer, or none yet?
    Request {
        /// The client.
        client: ClientId,
        /// The request's 0-based position among all requests of the run. Defaults to the client's last.
        number: Option<usize>,
    },
    /// What does this replica wait for?
    Replica {
        /// The replica.
        replica: NodeId,
    },
    /// What became of this message, and why?
    Message {
        /// Its number in the run.
        message: MessageId,
    },
    /// Why did this happen?
    Event {
        /// The number of its record in the trace.
        event: usize,
    },
}

/// The answer to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The answer in one sentence.
    pub verdict: String,
    /// The reasons, most important first.
    pub reasons: Vec<Reason>,
}

/// One reason for an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// A sentence with the values.
    pub text: String,
    /// The deciding rule, if there is one.
    pub rule: Option<Rule>,
    /// The moments that led to it.
    pub moments: Vec<RecordedMoment>,
}

/// A moment of the run, backed by a record of the trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedMoment {
    /// When.
    pub at: Micros,
    /// The number of the record in the trace.
    pub event: usize,
    /// What happened then.
    pub text: String,
}

impl Answer {
    pub(super) fn of(verdict: impl Into<String>) -> Self {
        Self { verdict: verdict.into(), reasons: Vec::new() }
    }

    /// Removes the citations of rules that are off.
    pub(super) fn with_rules_in_force(mut self, cluster: &Cluster) -> Self {
        for reason in &mut self.reasons {
            reason.rule = reason.rule.filter(|&rule| laws::is_in_force(rule, cluster));
        }
        self
    }

    /// Adds reasons, skipping duplicates.
    pub(super) fn because(mut self, reasons: impl IntoIterator<Item = Reason>) -> Self {
        for reason in reasons {
            if !self.reasons.contains(&reason) {
                self.reasons.push(reason);
            }
        }
        self
    }
}

impl Reason {
    pub(super) fn of(text: impl Into<String>) -> Self {
        Self { text: text.into(), rule: None, moments: Vec::new() }
    }

    pub(super) fn by(self, rule: Rule) -> Self {
        Self { rule: Some(rule), ..self }
    }

    /// Adds a law to the text, if it holds.
    pub(super) fn quoting(self, law: Law, cluster: &Cluster) -> Self {
        match law.quote(cluster) {
            Some(quote) => Self { text: format!("{} {quote}", self.text), ..self },
            None => self,
        }
    }

    pub(super) fn since(mut self, moments: impl IntoIterator<Item = RecordedMoment>) -> Self {
        self.moments.extend(moments);
        self
    }
}
