//! Writes JSON for people to read.

use std::fmt::{Display, Write};

use serde::Serialize;

use crate::raft::Micros;

/// How many characters of a refused value an error message shows.
const SHOWN: usize = 40;

/// An object on one line.
#[derive(Default)]
pub(crate) struct Record(String);

impl Record {
    pub fn of(key: &str, json: &dyn Display) -> String {
        let mut record = Self::default();
        record.field(key, json);
        record.close()
    }

    // Called for every key. Inlined, it would add 3 kB to the page's download.
    #[inline(never)]
    pub fn field(&mut self, key: &str, json: &dyn Display) {
        let comma = if self.0.is_empty() { "" } else { ", " };
        // Writing to a string does not fail.
        let _ = write!(self.0, "{comma}\"{key}\": {json}");
    }

    pub fn text(&mut self, key: &str, text: &str) {
        self.field(key, &to_json(text));
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn close(self) -> String {
        format!("{{ {} }}", self.0)
    }
}

pub(crate) fn list(items: &[String]) -> String {
    format!("[{}]", items.join(", "))
}

/// Milliseconds with as many decimals as they need.
pub fn millis(time: Micros) -> String {
    let written = format!("{}.{:03}", time.0 / 1_000, time.0 % 1_000);
    written.trim_end_matches('0').trim_end_matches('.').into()
}

/// A value as written, shortened.
pub(crate) fn shown(value: &impl Serialize) -> String {
    let mut json = to_json(value);
    if let Some((end, _)) = json.char_indices().nth(SHOWN) {
        json.truncate(end);
        json.push('…');
    }
    json
}

/// A number as a person writes it: `1`, not `1.0`.
#[must_use]
pub fn plain(number: f64) -> String {
    let mut text = to_json(&number);
    if text.ends_with(".0") {
        text.truncate(text.len() - 2);
    }
    text
}

/// A value as JSON on one line.
#[must_use]
pub fn to_json(value: &(impl Serialize + ?Sized)) -> String {
    // This cannot fail, because all keys are strings.
    serde_json::to_string(value).unwrap_or_default()
}
