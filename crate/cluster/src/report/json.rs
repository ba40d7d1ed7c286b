//! Short forms for the JSON in a link.

use std::fmt::Display;

use playground_sim::json::Json;

pub(super) fn object(keys: impl IntoIterator<Item = (&'static str, Json)>) -> Json {
    Json::Object(keys.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
}

pub(super) fn text(value: impl Display) -> Json {
    Json::Text(value.to_string())
}

pub(super) fn number(value: u64) -> Json {
    Json::Number(value.into())
}
