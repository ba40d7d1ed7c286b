//! How the page's labels word requests, answers and values. Traces keep the text of [`Op`].

use crate::kv::{Command, Op};
use crate::raft::{Entry, Payload};
use crate::sim::Reply;

/// The store treats a missing key and an empty value alike.
const NOT_SET: &str = "not set";

/// A key or a value, in quotes if it would otherwise read as another one.
pub(super) fn label(text: &str) -> String {
    let has_outer_space = text.starts_with(char::is_whitespace) || text.ends_with(char::is_whitespace);
    if has_outer_space || text == NOT_SET { format!("\"{text}\"") } else { text.into() }
}

fn value_text(value: &str) -> String {
    if value.is_empty() { NOT_SET.into() } else { label(value) }
}

/// "put x=1", "cas lock free→bob".
pub(super) fn request_text(op: &Op) -> String {
    match op {
        Op::Get { key } => format!("get {}", label(key)),
        Op::Put { key, value } => format!("put {}={}", label(key), label(value)),
        Op::Delete { key } => format!("delete {}", label(key)),
        Op::CompareAndSet { key, expect, value } => {
            format!("cas {} {}→{}", label(key), value_text(expect), value_text(value))
        }
        Op::OpenSession { .. } => op.to_string(),
    }
}

/// "x is 1", "ok: put x=1". The outcome comes first, because a label may be cut at its end.
pub(super) fn answer_text(op: &Op, reply: &Reply) -> String {
    let outcome = match (op, reply) {
        (Op::Get { key }, Reply::Ok(value)) => {
            return format!("{} is {}", label(key), value_text(value.as_deref().unwrap_or_default()));
        }
        (_, Reply::Ok(_) | Reply::Opened(_)) => "ok",
        (_, Reply::Fail) => "failed",
        (_, Reply::Redirect) => "not the leader",
        (_, Reply::SessionExpired) => "session expired",
    };
    format!("{outcome}: {}", request_text(op))
}

/// The operation that an entry holds, if it holds one.
pub(super) fn op_of(entry: &Entry) -> Option<Op> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    Some(Command::decode(bytes).ok()?.op)
}

/// An entry's text, with its operation worded as in a request.
pub(super) fn entry_text(entry: &Entry) -> String {
    let text = entry.text();
    let Some(op) = op_of(entry) else { return text };

    let session = text.strip_prefix(&op.to_string()).unwrap_or_default();
    request_text(&op) + session
}
