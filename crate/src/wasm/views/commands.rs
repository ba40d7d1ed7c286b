//! What entries and requests ask for, as data. The essay's figures put it into their own words and languages.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::kv::{Command, Op, SessionHeader};
use crate::raft::{Entry, LogIndex, Message, Payload};
use crate::sim::{Body, Slot};
use crate::wasm::bridge::convert::shown;
use crate::wasm::run::simulation::Simulation;

/// The kinds of commands that the figures tell apart.
#[derive(Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub enum CommandKind {
    Put,
    Get,
    /// A configuration with learners that is not joint.
    Learner,
    Joint,
    /// A configuration with only voters.
    Voters,
    Other,
}

/// What an entry or a client's request asks for.
#[derive(Serialize, Tsify)]
pub struct CommandView {
    kind: CommandKind,
    /// What a put writes.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<String>,
    /// The session of its client, if it has one.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    session: Option<f64>,
    /// Its number in that session.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    sequence: Option<f64>,
}

impl CommandView {
    const fn of_kind(kind: CommandKind) -> Self {
        Self { kind, value: None, session: None, sequence: None }
    }

    fn of_op(op: &Op, header: Option<SessionHeader>) -> Self {
        let (kind, value) = match op {
            Op::Put { value, .. } => (CommandKind::Put, Some(value.to_string())),
            Op::Get { .. } => (CommandKind::Get, None),
            Op::Delete { .. } | Op::CompareAndSet { .. } | Op::OpenSession { .. } | Op::Call { .. } => {
                (CommandKind::Other, None)
            }
        };

        let session = header.map(|header| header.session.0 as f64);
        Self { kind, value, session, sequence: header.map(|header| header.sequence.0 as f64) }
    }

    fn of_entry(entry: &Entry) -> Self {
        let kind = match &entry.payload {
            Payload::Command(bytes) => match Command::decode(bytes) {
                Ok(Command { op, header }) => return Self::of_op(&op, header),
                Err(_) => CommandKind::Other,
            },
            Payload::Internal(None) => CommandKind::Other,
            Payload::Internal(Some(new)) if new.is_joint() => CommandKind::Joint,
            Payload::Internal(Some(new)) if new.learners.is_empty() => CommandKind::Voters,
            Payload::Internal(Some(_)) => CommandKind::Learner,
        };
        Self::of_kind(kind)
    }
}

/// An entry of a log or of an `AppendEntries`.
#[derive(Serialize, Tsify)]
pub struct CommandEntry {
    index: f64,
    term: f64,
    command: CommandView,
}

impl CommandEntry {
    fn new(index: u64, entry: &Entry) -> Self {
        Self { index: index as f64, term: entry.term.0 as f64, command: CommandView::of_entry(entry) }
    }
}

/// What a message carries.
#[derive(Default, Serialize, Tsify)]
pub struct MessageCommands {
    /// Those of an `AppendEntries`.
    entries: Vec<CommandEntry>,
    /// That of a client's request.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<CommandView>,
}

#[wasm_bindgen]
impl Simulation {
    /// The entries after a replica's snapshot.
    ///
    /// # Errors
    /// A `BadInput` if there is no such replica.
    pub fn log_commands(&self, replica: &str) -> Result<Vec<Ts<CommandEntry>>, JsValue> {
        let log = self.find(replica)?.log();
        (log.base().0 + 1..=log.last_index().0)
            .filter_map(|index| Some(shown(&CommandEntry::new(index, log.entry(LogIndex(index))?))))
            .collect()
    }

    /// What the message in this slot carries. That is nothing if it is no longer in flight.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn message_commands(&self, slot: u32) -> Result<Ts<MessageCommands>, JsValue> {
        let mut view = MessageCommands::default();

        match self.moment.cluster.transport().envelope(Slot(slot)).map(|envelope| &envelope.body) {
            Some(Body::Request { op, header, .. }) => view.command = Some(CommandView::of_op(op, *header)),
            Some(Body::Raft(Message::AppendEntries { previous_index, entries, .. })) => {
                for (index, entry) in (previous_index.0 + 1..).zip(entries.as_slice()) {
                    view.entries.push(CommandEntry::new(index, entry));
                }
            }
            _ => {}
        }
        shown(&view)
    }

    /// What the request with this number asks for, if there is one.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn request_command(&self, number: usize) -> Result<Option<Ts<CommandView>>, JsValue> {
        let operation = self.moment.cluster.clients().history().get(number);
        operation.map(|operation| shown(&CommandView::of_op(&operation.op, None))).transpose()
    }
}
