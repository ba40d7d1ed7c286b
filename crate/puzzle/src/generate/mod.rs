//! Generates puzzles from a seed, with worked solutions, and grades answers to them.
//!
//! Stored assignments name a version, so what a version draws and how it is graded must never change: `tests/pinned.txt`
//! checks that. To draw other puzzles, add a version. The wording of prompts and solutions may change.

mod branches;
mod own;
mod solution;
mod v1;
mod v2;

use serde::{Deserialize, Serialize};

use crate::json::BadInput;

use super::drawing::{MAX_ENTRIES, Puzzle, PuzzleNote};
use super::rules::PuzzleReason;

pub use own::pose;

pub const NEWEST_VERSION: u32 = 2;

/// Everything that determines a generated puzzle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleSpec {
    pub version: u32,
    pub question: PuzzleQuestion,
    pub difficulty: PuzzleDifficulty,
    pub seed: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "snake_case")]
pub enum PuzzleQuestion {
    Possible,
    Winners,
    Safe,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "snake_case")]
pub enum PuzzleDifficulty {
    Easy,
    Medium,
    Hard,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(tag = "question", rename_all = "snake_case")]
pub enum PuzzleAnswer {
    Possible { possible: bool, reason: Option<PuzzleReason> },
    Winners { winners: Vec<usize> },
    Safe { index: usize },
}

/// A reason to offer with the answer "No".
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleChoice {
    pub reason: PuzzleReason,
    pub text: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct GeneratedPuzzle {
    pub puzzle: Puzzle,
    pub prompt: &'static str,
    /// Empty unless the question is whether the logs can occur.
    pub choices: Vec<PuzzleChoice>,
    pub answer: PuzzleAnswer,
    pub answer_text: String,
    pub solution: Vec<PuzzleNote>,
    /// The mistake that the puzzle aims at. It gives the answer away. Empty for a teacher's drawing.
    pub misconception: &'static str,
    /// A rough guess of the time that a student needs.
    pub minutes: u32,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleGrade {
    /// From 0 to 1.
    pub score: f64,
    pub text: String,
}

pub fn generate(spec: &PuzzleSpec) -> Result<GeneratedPuzzle, BadInput> {
    let v1::Drawn { puzzle, answer, history } = match spec.version {
        1 => v1::draw(spec),
        2 => v2::draw(spec),
        other => {
            let message = format!(
                "this release has no puzzles of version {other}: its newest version is {NEWEST_VERSION}"
            );
            return Err(BadInput::new("spec.version".into(), message));
        }
    };
    let solution::Solution { prompt, choices, answer_text, notes, misconception } =
        solution::of(&puzzle, &answer, &history);
    let minutes = match spec.difficulty {
        PuzzleDifficulty::Easy => 2,
        PuzzleDifficulty::Medium => 4,
        PuzzleDifficulty::Hard => 8,
    };
    Ok(GeneratedPuzzle {
        puzzle,
        prompt,
        choices,
        answer,
        answer_text,
        solution: notes,
        misconception,
        minutes,
    })
}

pub fn grade(spec: &PuzzleSpec, given: &PuzzleAnswer) -> Result<PuzzleGrade, BadInput> {
    grade_answer(&generate(spec)?, given)
}

pub fn grade_answer(asked: &GeneratedPuzzle, given: &PuzzleAnswer) -> Result<PuzzleGrade, BadInput> {
    let GeneratedPuzzle { puzzle, answer, answer_text, .. } = asked;
    let refuse = |message: String| Err(BadInput::new("answer".into(), message));
    let (score, remark) = match (answer, given) {
        (
            PuzzleAnswer::Possible { possible, reason },
            PuzzleAnswer::Possible { possible: said, reason: said_reason },
        ) => {
            if said != possible {
                (0.0, String::new())
            } else if *possible || said_reason == reason {
                (1.0, String::new())
            } else {
                (0.5, " The logs cannot occur, but the reason is wrong or missing.".into())
            }
        }
        (PuzzleAnswer::Winners { winners }, PuzzleAnswer::Winners { winners: picked }) => {
            if let Some(stranger) = picked.iter().find(|&&replica| replica >= puzzle.size()) {
                return refuse(format!("there is no replica {stranger}: use 0 to {}", puzzle.size() - 1));
            }
            grade_winners(puzzle, winners, picked)
        }
        (PuzzleAnswer::Safe { index }, PuzzleAnswer::Safe { index: said }) => {
            if *said > MAX_ENTRIES {
                return refuse(format!("index {said} is not allowed: expected 0 to {MAX_ENTRIES}"));
            } else if said == index {
                (1.0, String::new())
            } else if said > index {
                (0.0, format!(" No entry at index {said} is safe."))
            } else {
                (if said + 1 == *index { 0.5 } else { 0.0 }, format!(" Index {} is safe too.", said + 1))
            }
        }
        _ => return refuse("this answer is for a different type of question".into()),
    };
    let text = match score {
        1.0 => "Correct.".to_owned(),
        0.0 => format!("Not correct.{remark} The answer: {answer_text}"),
        _ => format!("Partly correct.{remark} The answer: {answer_text}"),
    };
    Ok(PuzzleGrade { score, text })
}

/// The share of the winners picked minus the share of the others picked, so that picking everyone earns nothing.
fn grade_winners(puzzle: &Puzzle, winners: &[usize], picked: &[usize]) -> (f64, String) {
    let missed: Vec<usize> = winners.iter().copied().filter(|winner| !picked.contains(winner)).collect();
    let wrong: Vec<usize> =
        (0..puzzle.size()).filter(|one| picked.contains(one) && !winners.contains(one)).collect();
    // In a teacher's drawing, everyone may be able to win.
    let losers = (puzzle.size() - winners.len()).max(1);
    // Whole numbers keep the score exact at 0 and 1.
    let whole = winners.len() * losers;
    let earned = whole.saturating_sub(missed.len() * losers + wrong.len() * winners.len());
    let mut remark = String::new();
    if !wrong.is_empty() {
        remark += &format!(" {} cannot win.", puzzle.names(wrong));
    }
    if !missed.is_empty() {
        remark += &format!(" You missed {}.", puzzle.names(missed));
    }
    (earned as f64 / whole as f64, remark)
}
