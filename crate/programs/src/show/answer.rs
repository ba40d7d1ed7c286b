//! The answer to any question, as `show` prints it and as its `--json` has it.

use serde::Serialize;

use crate::engine::process::SourceLocation;
use crate::report::full::{Excerpt, NextQuestion};

use super::facts::When;

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct RunAnswer {
    pub summary: String,
    /// A step's lines, in the order in which they ran.
    pub walk: Vec<WalkRow>,
    pub excerpts: Vec<Excerpt>,
    /// Says what the `events` are.
    pub heading: String,
    pub events: Vec<AnswerEvent>,
    /// The replicas' variables. The first row has the replicas' names, and each other row begins with a variable's name.
    pub table: Vec<Vec<String>>,
    pub waits: Vec<AnswerWait>,
    /// Sentences about what the answer does not show.
    pub left_out: Vec<String>,
    pub next: Vec<NextQuestion>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct AnswerEvent {
    pub when: When,
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<SourceLocation>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WalkRow {
    /// Missing in a row that stands for folded lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<SourceLocation>,
    pub depth: usize,
    pub text: String,
    /// The line's outcome and values.
    pub note: String,
}

/// The threads that wait at one place.
#[derive(Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct AnswerWait {
    pub place: SourceLocation,
    pub text: String,
}
