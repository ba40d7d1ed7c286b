//! The verdict on a submission and on each part of its goal, which every kind of task reports.

use serde::Serialize;

/// The verdict on a submission.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum SubmissionVerdict {
    /// All parts of the goal are met.
    Solved,
    /// Some are not.
    Unsolved,
    /// The replay contradicts its claim.
    Tampered,
    /// The file is cut off.
    Truncated,
    /// The file is longer than any submission.
    Oversized,
    /// The file is not a submission.
    Unreadable,
    /// The judge does not know the exercise.
    UnknownExercise,
    /// It was made with another version of the exercise or engine, and replays differently with this one.
    OtherVersion,
    /// The run is not the one assigned to this student of this assignment.
    WrongSeed,
    /// It uses an action that the exercise does not allow.
    NotAllowed,
    /// It exceeds the exercise's budget.
    OverBudget,
    /// Replaying it takes more work than any honest submission needs.
    TooMuchWork,
}

/// A part of a goal, and whether it is met.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PartJudged {
    /// The part in a sentence.
    pub says: String,
    /// Whether it is met.
    pub met: bool,
    /// The measured value, if the part has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub measured: Option<String>,
}

impl PartJudged {
    pub(super) fn new(says: &str, met: bool) -> Self {
        Self { says: says.into(), met, measured: None }
    }
}

/// The reason if some parts are not met.
pub(super) fn not_met(parts: &[PartJudged]) -> String {
    let open = parts.iter().filter(|part| !part.met).map(|part| part.says.as_str());
    format!("not met: {}", open.collect::<Vec<_>>().join(" "))
}
