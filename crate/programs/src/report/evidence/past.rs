//! Looks things up in a journal. A position is the index of a record.

use std::rc::Rc;

use crate::engine::message::{Message, Names};
use crate::json::Json;
use crate::observe::journal::{Happening, Record};
use crate::observe::state::{CommitVariable, State};
use crate::observe::visibility::Visibility;
use crate::raft::NodeId;
use crate::sim::Address;

use super::Numbered;

/// What only the protocol can read.
pub trait Reader {
    /// The fields of a message, as its program sees them.
    fn describe(&self, message: &Message) -> Json;
    /// The command that entries with this number hold.
    fn command(&self, value: usize) -> String;
}

pub struct Past<'a> {
    pub records: &'a [Record],
    pub names: &'a Names,
    pub visibility: &'a Visibility,
    pub reader: &'a dyn Reader,
}

/// A message without a name is for our own code inside the process, so the program has not received it.
pub(super) fn is_receipt(record: &Record) -> bool {
    matches!(&record.what, Happening::Receives(message) if !message.name.is_empty())
}

static UNKNOWN: State = State {
    term: None,
    leads: false,
    vote: None,
    log: Vec::new(),
    commit: 0,
    snapshot: 0,
    commit_variable: CommitVariable::NoNumber,
    is_vote_flag: false,
};

impl<'a> Past<'a> {
    /// The number of records that came before a finding.
    pub(super) fn position_of(&self, Numbered { finding, number }: Numbered<'_>) -> usize {
        let is_it = |record: &Record| matches!(record.what, Happening::Found(one) if Some(one) == number);
        let by_time = || self.records.partition_point(|record| record.at <= finding.at);
        self.records.iter().position(is_it).unwrap_or_else(by_time)
    }

    /// The records before `end`, with their positions, the latest first.
    pub(super) fn back(&self, end: usize) -> impl Iterator<Item = (usize, &'a Record)> + use<'a> {
        self.records[..end].iter().enumerate().rev()
    }

    /// The same for one process, back to its last crash.
    pub(super) fn back_in(
        &self,
        process: Address,
        end: usize,
    ) -> impl Iterator<Item = (usize, &'a Record)> + use<'a> {
        let own = self.back(end).filter(move |(_, record)| record.process == process);
        own.take_while(|(_, record)| !matches!(record.what, Happening::Crashes))
    }

    pub(super) fn state(&self, process: impl Into<Address>, end: usize) -> &'a State {
        let state = |(_, record): (usize, &'a Record)| match &record.what {
            Happening::Changes(change) => Some(&change.after),
            _ => None,
        };
        self.back_in(process.into(), end).find_map(state).unwrap_or(&UNKNOWN)
    }

    /// Unlike [`State::leads`], this goes by the replica's own word.
    pub(super) fn leads(&self, process: impl Into<Address> + Copy, end: usize) -> bool {
        let term = self.state(process, end).term;
        let says = |(_, record): (usize, &Record)| match &record.what {
            Happening::Changes(change) => Some(change.after.leads),
            &Happening::Leads(led) => Some(term.is_none_or(|term| term == led)),
            _ => None,
        };
        self.back_in(process.into(), end).find_map(says).unwrap_or_default()
    }

    /// Whether the logs could still be read at this position.
    pub(super) fn sees_logs(&self, end: usize) -> bool {
        let sees = |(_, record): (usize, &Record)| match &record.what {
            Happening::Changes(change) => Some(change.sees_log),
            _ => None,
        };
        self.back(end).find_map(sees).unwrap_or_default()
    }

    pub(super) fn last_crash(&self, id: NodeId, end: usize) -> Option<usize> {
        let is_it =
            |record: &Record| record.process == id.into() && matches!(record.what, Happening::Crashes);
        self.records[..end].iter().rposition(is_it)
    }

    pub(super) fn is_down(&self, id: NodeId, end: usize) -> bool {
        self.last_crash(id, end).is_some() && self.back_in(id.into(), end).next().is_none()
    }

    /// The positions of the step that has this one.
    pub(super) fn step_around(&self, position: usize) -> std::ops::Range<usize> {
        let step = self.records[position].step;
        let start = self.records.partition_point(|record| record.step < step);
        start..self.records.partition_point(|record| record.step <= step)
    }

    pub(super) fn message(&self, position: usize) -> Option<&'a Rc<Message>> {
        match &self.records[position].what {
            Happening::Receives(message) | Happening::Sends(message) => Some(message),
            _ => None,
        }
    }

    /// The position at which the message of this step was received.
    pub(super) fn receipt_in_step(&self, position: usize) -> Option<usize> {
        Some(self.step_around(position).start).filter(|&start| is_receipt(&self.records[start]))
    }

    /// Where a received message was sent; none if the protocol plays its sender.
    pub(super) fn sending_of(&self, receipt: usize) -> Option<usize> {
        let message = self.message(receipt)?;
        let is_it =
            |record: &Record| matches!(&record.what, Happening::Sends(sent) if Rc::ptr_eq(sent, message));
        self.records[..receipt].iter().rposition(is_it)
    }

    pub(super) fn sender_of(&self, receipt: usize) -> Option<Address> {
        self.sending_of(receipt).map(|sent| self.records[sent].process).or(self.message(receipt)?.sender)
    }

    pub(super) fn ms(&self, position: usize) -> String {
        format!("{} ms", self.records[position].at.0 as f64 / 1e3)
    }

    pub(super) fn who(&self, position: usize) -> &'a str {
        self.names.of(self.records[position].process)
    }
}
