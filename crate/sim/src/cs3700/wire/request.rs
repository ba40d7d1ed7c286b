//! Client messages: CS 3700's `get` and `put` with their answers, and our store's other operations.
//! Unknown keys are ignored, since other clients may send extra fields.

use crate::json::{BadInput, GREATEST_INTEGER, Json, JsonCursor, Object};
use crate::kv::{Op, SessionHeader};
use crate::raft::{NodeId, ReadWay};
use crate::scenario::{self};
use crate::sim::Reply;

use super::WireAddress;
use super::entry::read_session_header;
use super::fields::Fields;

/// Max length of a request id, in bytes.
const LONGEST_ID: usize = 1_000;

/// A request id (MID): a string or a whole number, which the answer repeats.
#[derive(Clone, Debug, PartialEq)]
pub enum Mid {
    /// A text.
    Text(String),
    /// A whole number.
    Number(u64),
}

/// A client waiting for an answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Asker {
    /// The client.
    pub client: WireAddress,
    /// Its request.
    pub id: Mid,
}

/// A request.
#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    /// Who asks.
    pub asker: Asker,
    /// The leader that the client believes in.
    pub leader: Option<NodeId>,
    /// What.
    pub op: Op,
    /// Its place in the client's session, if that has one.
    pub header: Option<SessionHeader>,
    /// How to serve a get, if the client specifies it.
    pub way: Option<ReadWay>,
}

/// Reads a client's request, with the leader that it names.
pub fn read(
    what: JsonCursor<'_>,
    (client, leader): (WireAddress, Option<NodeId>),
    object: &mut Object<'_>,
) -> Result<Request, BadInput> {
    let id = read_id(object.need("MID")?)?;
    let op = if what.word() == Some("open_session") {
        // The number is only for display. A session is identified by the index of its entry.
        Op::OpenSession { client: client.0 as u8 }
    } else {
        let allowed = || format!("{} or open_session from a client", Op::NAMES.join(", "));
        scenario::op(what, object)?.ok_or_else(|| what.refused(&allowed()))?
    };
    let header = read_session_header(&op, object)?;

    // Such a client relies on its numbers, but a retry of its write would be executed again.
    if op.is_write()
        && header.is_none()
        && let Some(number) = object.get("sequence").or_else(|| object.get("unanswered"))
    {
        let message = "this number needs \"session\", from the answer to open_session";
        return Err(number.error(message.into()));
    }

    let way = if let Op::Get { .. } = op { object.read("read", scenario::reads)? } else { None };
    Ok(Request { asker: Asker { client, id }, leader, op, header, way })
}

fn read_id(cursor: JsonCursor<'_>) -> Result<Mid, BadInput> {
    if cursor.word().is_some() {
        return cursor.text(LONGEST_ID).map(|text| Mid::Text(text.into()));
    }
    let number = cursor.whole(0, GREATEST_INTEGER).map(Mid::Number);
    number.map_err(|_| cursor.refused(&format!("a string, or a whole number from 0 to {GREATEST_INTEGER}")))
}

/// CS 3700 knows only `ok`, `fail` and `redirect`. Extra fields report an opened or expired session.
pub fn write_answer(fields: Fields, id: &Mid, reply: &Reply) -> Fields {
    let kind = match reply {
        Reply::Ok(_) | Reply::Opened(_) => "ok",
        Reply::Fail | Reply::SessionExpired => "fail",
        Reply::Redirect => "redirect",
    };
    let fields = fields.text("type", kind).json(
        "MID",
        match id {
            Mid::Text(text) => Json::Text(text.clone()),
            Mid::Number(number) => Json::Number((*number).into()),
        },
    );
    match reply {
        Reply::Ok(Some(value)) => fields.text("value", value),
        Reply::Opened(session) => fields.number("session", session.0),
        Reply::SessionExpired => fields.flag("sessionExpired", true),
        Reply::Ok(None) | Reply::Fail | Reply::Redirect => fields,
    }
}
