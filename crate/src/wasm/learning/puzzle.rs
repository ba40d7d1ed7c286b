//! Log puzzles: see [`crate::puzzle`]. Every function throws a `BadInput` for input that is wrong or over a limit.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::json::JsonCursor;
use crate::puzzle::{
    self, GeneratedPuzzle, Puzzle, PuzzleAnswer, PuzzleAnswers, PuzzleGame, PuzzleGrade, PuzzleLimits,
    PuzzleMove, PuzzleQuestion, PuzzleRun, PuzzleSpec,
};
use crate::wasm::bridge::convert::{json, object, refusal, shown, variant};

/// What a puzzle may contain, and what its answers assume.
#[wasm_bindgen]
pub fn puzzle_limits() -> Result<Ts<PuzzleLimits>, JsValue> {
    shown(&puzzle::LIMITS)
}

/// Reads logs as people write them, one per line.
#[wasm_bindgen]
pub fn read_puzzle(text: &str) -> Result<Ts<Puzzle>, JsValue> {
    shown(&puzzle::read(text).map_err(refusal)?)
}

/// Sentences on how `read_puzzle` understands this text: what it leaves out, and which notation it sees.
#[wasm_bindgen]
pub fn puzzle_notes(text: &str) -> Result<Vec<String>, JsValue> {
    Ok(puzzle::read_with_notes(text).map_err(refusal)?.1)
}

/// A question about a teacher's logs, with its solution. Throws if the answer is not certain. It can take seconds.
#[wasm_bindgen]
pub fn pose_puzzle(logs: &str, question: &Ts<PuzzleQuestion>) -> Result<Ts<GeneratedPuzzle>, JsValue> {
    let drawn = puzzle::read(logs).map_err(refusal)?;
    shown(&puzzle::pose(&drawn, variant(question, "question")?).map_err(refusal)?)
}

/// Writes one log per line.
#[wasm_bindgen]
pub fn write_puzzle(puzzle: &Ts<Puzzle>) -> Result<String, JsValue> {
    puzzle::write(&object(puzzle, "puzzle")?).map_err(refusal)
}

/// Says whether the logs can occur, who can win and which entries are safe. A large puzzle can take seconds.
#[wasm_bindgen]
pub fn solve_puzzle(puzzle: &Ts<Puzzle>) -> Result<Ts<PuzzleAnswers>, JsValue> {
    shown(&puzzle::solve(&object(puzzle, "puzzle")?).map_err(refusal)?)
}

/// A run that reaches the logs and then overwrites an entry. Throws if the entry is safe.
#[wasm_bindgen]
pub fn overwrite_entry(puzzle: &Ts<Puzzle>, replica: usize, index: usize) -> Result<Ts<PuzzleRun>, JsValue> {
    shown(&puzzle::overwrite(&object(puzzle, "puzzle")?, replica, index).map_err(refusal)?)
}

/// Plays all moves from the puzzle's logs on, and judges the last one.
#[wasm_bindgen]
pub fn play_puzzle(
    puzzle: &Ts<Puzzle>,
    #[wasm_bindgen(unchecked_param_type = "readonly PuzzleMove[]")] moves: &JsValue,
) -> Result<Ts<PuzzleGame>, JsValue> {
    let moves: Vec<PuzzleMove> = JsonCursor::root(&json(moves)?, "moves").derived().map_err(refusal)?;
    shown(&puzzle::play(&object(puzzle, "puzzle")?, &moves).map_err(refusal)?)
}

/// The puzzle of a seed, with its solution. It is the same in every release.
#[wasm_bindgen]
pub fn generate_puzzle(spec: &Ts<PuzzleSpec>) -> Result<Ts<GeneratedPuzzle>, JsValue> {
    shown(&puzzle::generate(&object(spec, "spec")?).map_err(refusal)?)
}

/// Grades an answer to a generated puzzle.
#[wasm_bindgen]
pub fn grade_puzzle(spec: &Ts<PuzzleSpec>, answer: &Ts<PuzzleAnswer>) -> Result<Ts<PuzzleGrade>, JsValue> {
    shown(&puzzle::grade(&object(spec, "spec")?, &object(answer, "answer")?).map_err(refusal)?)
}
