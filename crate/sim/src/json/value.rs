//! JSON values in the order of the file.
//!
//! serde_json parses into these instead of its own values. Its objects would sort their keys and hide a key that
//! appears twice, which the readers must report.

use std::fmt;

use serde::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use serde::{Serialize, Serializer};
use serde_json::Number;

use super::bad_input::BadInput;

/// The maximum size of a scenario in bytes.
const LONGEST_TEXT: usize = 1_000_000;

/// A JSON value.
#[derive(Clone, Debug, PartialEq)]
pub enum Json {
    /// `null`.
    Null,
    /// `true` or `false`.
    Flag(bool),
    /// A number.
    Number(Number),
    /// A string.
    Text(String),
    /// A list.
    List(Vec<Self>),
    /// An object: its keys and values in the order in which they were written.
    Object(Vec<(String, Self)>),
}

impl Json {
    /// Parses the text of a scenario.
    ///
    /// # Errors
    /// If the text is too long, or is not JSON. In the latter case the error has a line and column.
    pub fn parse(text: &str) -> Result<Self, BadInput> {
        Self::parse_up_to(text, LONGEST_TEXT)
    }

    /// Parses a text of at most `max` bytes.
    ///
    /// # Errors
    /// If the text is too long, or is not JSON. In the latter case the error has a line and column.
    pub fn parse_up_to(text: &str, max: usize) -> Result<Self, BadInput> {
        if text.len() > max {
            let message = format!("{} bytes are not allowed: at most {max}", text.len());
            return Err(BadInput::new("text".into(), message));
        }
        Self::parse_any_length(text)
    }

    /// Parses a text that a program has written, which may be long.
    ///
    /// # Errors
    /// If the text is not JSON. The error has a line and column.
    pub fn parse_any_length(text: &str) -> Result<Self, BadInput> {
        let text = without_byte_order_mark(text);
        serde_json::from_str(text).map_err(|error| syntax_error(text, &error))
    }

    /// Whether a text starts as JSON, but ends too early.
    #[must_use]
    pub fn is_truncated(text: &str) -> bool {
        let text = without_byte_order_mark(text);
        !text.trim_ascii().is_empty() && serde_json::from_str::<Self>(text).is_err_and(|error| error.is_eof())
    }

    /// The value of a key, if this is an object that has it. If the key is there twice, the last one counts, as in
    /// JavaScript.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&Self> {
        let Self::Object(pairs) = self else { return None };
        pairs.iter().rev().find(|(known, _)| known == key).map(|(_, value)| value)
    }

    /// The path from this value to `wanted`, which is somewhere inside it: `.actions[3].replica`.
    pub(super) fn path_to(&self, wanted: &Self) -> Option<String> {
        if std::ptr::eq(self, wanted) {
            return Some(String::new());
        }
        let step = |step: fmt::Arguments<'_>, value: &Self| Some(format!("{step}{}", value.path_to(wanted)?));
        match self {
            Self::List(items) => {
                (0..).zip(items).find_map(|(i, item): (usize, _)| step(format_args!("[{i}]"), item))
            }
            Self::Object(pairs) => pairs.iter().find_map(|(key, value)| step(format_args!(".{key}"), value)),
            _ => None,
        }
    }
}

/// JSON has no NaN and no infinity, so these become `null`.
impl From<f64> for Json {
    fn from(number: f64) -> Self {
        Number::from_f64(number).map_or(Self::Null, Self::Number)
    }
}

/// Some editors start a file with a byte order mark.
fn without_byte_order_mark(text: &str) -> &str {
    text.strip_prefix('\u{feff}').unwrap_or(text)
}

/// Explains why a text is not JSON. The parser's own message is left out, because it is about the parser's internals.
fn syntax_error(text: &str, error: &serde_json::Error) -> BadInput {
    let message = if text.trim_ascii().is_empty() {
        "the text is empty"
    } else if error.is_eof() {
        "the text ends in the middle of the JSON"
    } else if is_at_comment(text, error) {
        "JSON does not allow comments: remove this one"
    } else {
        "invalid JSON from here on: look for a missing or extra comma, colon, quote or bracket, a \
         number out of range, or more than 127 levels of nesting"
    };
    BadInput::new(format!("line {}, column {}", error.line(), error.column()), message.into())
}

fn is_at_comment(text: &str, error: &serde_json::Error) -> bool {
    // Lines and columns count from 1, and a column is a byte.
    let line = text.as_bytes().split(|&byte| byte == b'\n').nth(error.line().saturating_sub(1));
    let rest = line.and_then(|line| line.get(error.column().saturating_sub(1)..));
    matches!(rest, Some([b'/', b'/' | b'*', ..] | [b'#', ..]))
}

impl<'de> Deserialize<'de> for Json {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(Reader)
    }
}

struct Reader;

impl<'de> Visitor<'de> for Reader {
    type Value = Json;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Json, E> {
        Ok(Json::Null)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Json, E> {
        Ok(Json::Flag(flag))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Json, E> {
        Ok(Json::Number(number.into()))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Json, E> {
        Ok(Json::Number(number.into()))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Json, E> {
        Ok(number.into())
    }

    fn visit_str<E>(self, text: &str) -> Result<Json, E> {
        Ok(Json::Text(text.into()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Json, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = list.next_element()? {
            items.push(item);
        }
        Ok(Json::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Json, A::Error> {
        let mut pairs = Vec::new();
        while let Some(pair) = object.next_entry()? {
            pairs.push(pair);
        }
        Ok(Json::Object(pairs))
    }
}

impl Serialize for Json {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Null => serializer.serialize_unit(),
            Self::Flag(flag) => serializer.serialize_bool(*flag),
            Self::Number(number) => number.serialize(serializer),
            Self::Text(text) => serializer.serialize_str(text),
            Self::List(items) => serializer.collect_seq(items),
            Self::Object(pairs) => serializer.collect_map(pairs.iter().map(|(key, value)| (key, value))),
        }
    }
}
