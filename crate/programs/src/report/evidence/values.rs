//! How a report writes messages, entries and logs. A program may put anything into them, so all are cut.

use crate::engine::message::Message;
use crate::json::{Json, to_json};
use crate::observe::state::{Entry, State};

use super::past::Past;

const MAX_FIELDS: usize = 12;
const LONGEST_TEXT: usize = 24;
const LONGEST_MESSAGE: usize = 400;
const MAX_ENTRIES: usize = 6;

pub fn cut(text: &str, max: usize) -> String {
    if text.chars().count() > max { text.chars().take(max - 1).chain(['…']).collect() } else { text.into() }
}

/// `AppendEntries{Term: 3, Entries: []}`
pub fn message(past: &Past<'_>, message: &Message) -> String {
    let fields = match past.reader.describe(message) {
        Json::Null => String::new(),
        fields @ Json::Object(_) => value(&fields, 0),
        other => format!("({})", value(&other, 0)),
    };
    cut(&message.name, 2 * LONGEST_TEXT) + &cut(&fields, LONGEST_MESSAGE)
}

fn value(json: &Json, depth: usize) -> String {
    match json {
        Json::Text(text) => format!("\"{}\"", cut(text, LONGEST_TEXT)),
        Json::List(_) | Json::Object(_) if depth > 3 => "…".into(),
        Json::List(items) => {
            let max = if matches!(items.first(), Some(Json::List(_) | Json::Object(_))) { 2 } else { 5 };
            let more = (items.len() > max).then(|| format!("… {} in all", items.len()));
            let shown = items.iter().take(max).map(|item| value(item, depth + 1)).chain(more);
            format!("[{}]", Vec::from_iter(shown).join(", "))
        }
        Json::Object(fields) => {
            // Entries often have empty fields for other kinds of command.
            let says = |(_, one): &&(String, Json)| depth == 0 || *one != Json::Text(String::new());
            let field = |(key, one): &(String, Json)| {
                format!("{}: {}", cut(key, LONGEST_TEXT), value(one, depth + 1))
            };
            let more = (fields.len() > MAX_FIELDS).then(|| "…".into());
            let shown = fields.iter().take(MAX_FIELDS).filter(says).map(field).chain(more);
            format!("{{{}}}", Vec::from_iter(shown).join(", "))
        }
        other => to_json(other),
    }
}

/// "t3 v7" as on the stage, or "t3" for an entry without a client's value.
pub fn entry(past: &Past<'_>, Entry { term, value }: Entry) -> String {
    let term = term.map_or_else(|| "?".into(), |term| term.to_string());
    match value {
        Some(value) => format!("t{term} {}", cut(&past.reader.command(value), 9)),
        None => format!("t{term}"),
    }
}

/// An applied command goes by the same name as its entry in a log.
pub fn applied(past: &Past<'_>, command: &str, value: Option<usize>) -> String {
    cut(&value.map_or_else(|| command.into(), |value| past.reader.command(value)), 24)
}

/// "[t1 v1, t3 v3]", or "[t3 v5] after the snapshot up to 4". A long log is shown from just before the index `from`.
pub fn log(past: &Past<'_>, state: &State, from: usize) -> String {
    let compacted = state.snapshot.min(state.log.len());
    let rest = entries(past, &state.log[compacted..], from.saturating_sub(compacted));
    if compacted == 0 { rest } else { format!("{rest} after the snapshot up to {compacted}") }
}

fn entries(past: &Past<'_>, log: &[Entry], from: usize) -> String {
    let first = if from < MAX_ENTRIES - 1 { 0 } else { from.min(log.len()).saturating_sub(2) };
    let shown = log.iter().skip(first).take(MAX_ENTRIES).map(|&one| entry(past, one));
    let (head, tail) =
        ((first > 0).then(|| "…".into()), (log.len() > first + MAX_ENTRIES).then(|| "…".into()));
    let length =
        if head.is_some() || tail.is_some() { format!(" ({} entries)", log.len()) } else { String::new() };
    format!("[{}]{length}", Vec::from_iter(head.into_iter().chain(shown).chain(tail)).join(", "))
}
