//! Log entries, and the configurations that some of them carry.
//!
//! An entry is an object with its `term` and `op`: a command of the store by its name with its texts, `open_session`,
//! `no_op`, or `configuration`. A command in a session also has `session`, `sequence` and `unanswered`. An entry with a
//! `key` and no `op` is a put.

use crate::json::{BadInput, GREATEST_INTEGER, Json, JsonCursor, Object};
use crate::kv::{Command, Op, Sequence, SessionHeader};
use crate::raft::{Configuration, Entries, Entry, LogIndex, Payload, Term};
use crate::scenario::{self};

use super::address_book::AddressBook;
use super::fields::{Fields, read_bytes};

pub fn write(entry: &Entry, book: &AddressBook) -> Json {
    let fields = Fields::default().number("term", entry.term.0);
    let fields = match &entry.payload {
        Payload::Internal(None) => fields.text("op", "no_op"),
        Payload::Internal(Some(configuration)) => {
            write_configuration(fields.text("op", "configuration"), **configuration, book)
        }
        Payload::Command(bytes) => match Command::decode(bytes) {
            // Real replicas know no calls.
            Ok(Command { op: Op::Call { .. }, .. }) | Err(_) => {
                fields.text("op", "unknown").bytes("data", bytes)
            }
            Ok(command) => write_command(fields, &command),
        },
    };
    fields.close()
}

/// Reads entries whose terms are between `min` and `max` and never decrease.
pub fn read_all<'a>(
    items: impl Iterator<Item = JsonCursor<'a>>,
    (mut min, max): (Term, Term),
    book: &AddressBook,
) -> Result<Entries, BadInput> {
    let mut entries = Vec::new();
    for cursor in items {
        let mut object = cursor.object()?;
        let term = Term(object.need("term")?.whole(min.0.max(1), max.0)?);
        let payload = read_payload(&mut object, book)?;
        entries.push(Entry { term, payload });
        min = term;
    }
    Ok(entries.into())
}

fn read_payload(object: &mut Object<'_>, book: &AddressBook) -> Result<Payload, BadInput> {
    let put = Json::Text("put".into());
    let is_put = object.get("op").is_none() && object.get("key").is_some();
    let what = if is_put { JsonCursor::root(&put, "op") } else { object.need("op")? };
    Ok(match what.word() {
        Some("no_op") => Payload::NO_OP,
        Some("configuration") => Payload::Internal(Some(read_configuration(object, book)?.into())),
        Some("unknown") => Payload::Command(read_bytes(object.need("data")?)?.into()),
        _ => {
            let allowed =
                || format!("{}, open_session, no_op, configuration or unknown", Op::NAMES.join(", "));
            let op = read_op(what, object)?.ok_or_else(|| what.refused(&allowed()))?;
            Payload::Command(Command::encode(&op, read_session_header(&op, object)?))
        }
    })
}

/// Writes an operation and its arguments. `name` is the key for its kind: `op` in an entry, `type` in a
/// request.
pub fn write_op(fields: Fields, name: &str, op: &Op) -> Fields {
    let mut fields = fields.text(name, op.name());
    for (field, text) in op.texts() {
        fields = fields.text(field, text);
    }

    if let Op::OpenSession { client } = op {
        fields = fields.number("client", u64::from(*client));
    }
    fields
}

fn write_command(fields: Fields, Command { op, header }: &Command) -> Fields {
    let fields = write_op(fields, "op", op);
    match header {
        None => fields,
        Some(SessionHeader { session, sequence, unanswered }) => fields
            .number("session", session.0)
            .number("sequence", sequence.0)
            .number("unanswered", unanswered.0),
    }
}

/// An operation that an entry may hold.
fn read_op(what: JsonCursor<'_>, object: &mut Object<'_>) -> Result<Option<Op>, BadInput> {
    if what.word() == Some("open_session") {
        let client = object.need("client")?.whole(0, u8::MAX.into())? as u8;
        return Ok(Some(Op::OpenSession { client }));
    }
    scenario::op(what, object)
}

/// Reads a command's position in its client's session, if it has one.
pub fn read_session_header(op: &Op, object: &mut Object<'_>) -> Result<Option<SessionHeader>, BadInput> {
    if matches!(op, Op::OpenSession { .. }) {
        return Ok(None);
    }
    let Some(session) = object.get("session") else { return Ok(None) };
    let session = LogIndex(session.whole(1, GREATEST_INTEGER)?);
    let sequence = object.need("sequence")?.whole(1, GREATEST_INTEGER)?;
    let unanswered = Sequence(object.need("unanswered")?.whole(0, sequence)?);
    Ok(Some(SessionHeader { session, sequence: Sequence(sequence), unanswered }))
}

pub fn write_configuration(fields: Fields, of: Configuration, book: &AddressBook) -> Fields {
    let names = |set: crate::raft::NodeSet| {
        set.iter().map(|id| Json::Text(book.address(id).to_string())).collect::<Vec<_>>()
    };
    let fields = fields.list("voters", names(of.voters)).list("learners", names(of.learners));
    fields.list("outgoing", names(of.outgoing))
}

pub fn read_configuration(object: &mut Object<'_>, book: &AddressBook) -> Result<Configuration, BadInput> {
    let mut set = |key| book.read_set(object.need(key)?);
    Ok(Configuration { voters: set("voters")?, learners: set("learners")?, outgoing: set("outgoing")? })
}
