//! Exercises for JavaScript. Each function throws a `BadInput` if its arguments or the exercise are wrong.

use std::cell::RefCell;

use serde::Serialize;
use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::exercise::authoring::{AnswerKeys, Readiness, ToProve, ToSeal, ToUnseal};
use crate::exercise::page::{
    self, AttemptProgress, Attempted, Draft, ExerciseSummary, ForWhom, OpenExercise, Salted, ToJudge,
};
use crate::exercise::{AttemptCache, Refusal};
use crate::json::BadInput;
use crate::predicate::SuggestionsView;
use crate::puzzle::GeneratedPuzzle;
use crate::wasm::bridge::convert::{json, object, refusal, shown};

/// The readers of scenario files check these, so they have no types in Rust.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "
/** An action with its time, as in scenarios: `{ at_ms: 10, do: 'crash', replica: 'S1' }`. */
export interface TimedAction {
    at_ms: number;
    do: string;
    [key: string]: unknown;
}

export type TuneSwitch = TuneView['switches'][number];

/** Settings as submitted. */
export type Tuned = { election_timeout_ms: [number, number]; heartbeat_ms: number } & {
    [name in TuneSwitch]?: boolean;
};

/** What the student did, by kind of exercise. */
export type Done =
    /** `rule`: the missing rule, if the task is to find a bug. */
    | { actions: TimedAction[]; until_ms: number; rule?: string }
    /** The actions that are left of a long run. */
    | { actions: TimedAction[] }
    | { answers: { question: string; answer: string }[] }
    /** A run, and answers to a teacher's questions. */
    | { actions: TimedAction[]; until_ms: number; answers: { question: string; answer: string }[] }
    | { settings: Tuned }
    /** For a set of puzzles or cases: an answer or null for each. */
    | { answers: (PuzzleAnswer | ReplicaAnswer | null)[] }
    | { answers: [WhatIfResponse] };
";

thread_local! {
    /// The attempt that was asked about last: the next question mostly continues it.
    static CACHE: RefCell<Option<AttemptCache>> = const { RefCell::new(None) };
}

/// The bundled exercises.
#[wasm_bindgen]
pub fn list_exercises() -> Result<Vec<Ts<ExerciseSummary>>, JsValue> {
    page::list().iter().map(shown).collect()
}

/// What a page needs to show an exercise.
#[wasm_bindgen]
pub fn open_exercise(whom: &Ts<ForWhom>) -> Result<Ts<OpenExercise>, JsValue> {
    shown(&page::open(object(whom, page::ROOT)?).map_err(|bad| refusal_for_editor(&bad))?)
}

/// A refusal that also names a missing key, so that the editor can lead to its field.
fn refusal_for_editor(bad: &BadInput) -> JsValue {
    #[derive(Serialize)]
    #[serde(rename_all = "camelCase")]
    struct Refused<'a> {
        place: &'a str,
        message: &'a str,
        missing_key: Option<&'static str>,
    }

    let refused = Refused { place: &bad.place, message: &bad.message, missing_key: bad.missing_key() };
    serde_wasm_bindgen::to_value(&refused).unwrap_or(JsValue::NULL)
}

/// Checks the text of an exercise or of a single question, and returns its id.
#[wasm_bindgen]
pub fn check_task(whom: &Ts<ForWhom>) -> Result<String, JsValue> {
    page::check(object(whom, page::ROOT)?).map_err(refusal)
}

/// A student's puzzles in a set of generated puzzles, or the one in a teacher's drawing.
#[wasm_bindgen]
pub fn assigned_puzzles(whom: &Ts<ForWhom>) -> Result<Vec<Ts<GeneratedPuzzle>>, JsValue> {
    page::assigned_puzzles(&object(whom, page::ROOT)?).map_err(refusal)?.iter().map(shown).collect()
}

/// Runs an attempt up to a moment, and says which parts of the goal it meets.
#[wasm_bindgen]
pub fn attempt_progress(
    whom: &Ts<ForWhom>,
    attempted: &Ts<Attempted>,
) -> Result<Ts<AttemptProgress>, JsValue> {
    let (whom, attempted) = (object(whom, page::ROOT)?, object(attempted, page::ROOT)?);
    shown(&CACHE.with_borrow_mut(|cache| page::progress(whom, &attempted, cache)).map_err(refusal)?)
}

/// Why the exercise does not allow these actions; nothing if it does.
#[wasm_bindgen]
pub fn refuse_actions(
    whom: &Ts<ForWhom>,
    #[wasm_bindgen(unchecked_param_type = "TimedAction[]")] actions: &JsValue,
) -> Result<Option<Ts<Refusal>>, JsValue> {
    let refused = page::refuse(object(whom, page::ROOT)?, &json(actions)?).map_err(refusal)?;
    refused.as_ref().map(shown).transpose()
}

/// The text of a submission file.
#[wasm_bindgen]
pub fn write_submission(
    whom: &Ts<ForWhom>,
    #[wasm_bindgen(unchecked_param_type = "Done")] done: &JsValue,
) -> Result<String, JsValue> {
    page::submit(object(whom, page::ROOT)?, &json(done)?).map_err(refusal)
}

/// Runs a submission again and judges it.
#[wasm_bindgen]
pub fn judge_submission(to_judge: &Ts<ToJudge>) -> Result<Ts<crate::exercise::Judgement>, JsValue> {
    shown(&page::judged(&object(to_judge, page::ROOT)?).map_err(refusal)?)
}

/// The key of an assignment: 64 hexadecimal digits.
#[wasm_bindgen]
pub fn assignment_key(salted: &Ts<Salted>) -> Result<String, JsValue> {
    Ok(object(salted, page::ROOT)?.assignment_key())
}

/// The first seed of an exercise that only the salt reveals.
#[wasm_bindgen]
pub fn hidden_seed(salted: &Ts<Salted>) -> Result<f64, JsValue> {
    Ok(object(salted, page::ROOT)?.hidden_seed() as f64)
}

/// Completions for an expression in the editor of exercises.
#[wasm_bindgen]
pub fn complete_draft(draft: &Ts<Draft>) -> Result<Ts<SuggestionsView>, JsValue> {
    shown(&object(draft, page::ROOT)?.completions())
}

/// The exercise's text, with its answer keys encrypted under the salt.
#[wasm_bindgen]
pub fn seal_keys(to_seal: &Ts<ToSeal>) -> Result<String, JsValue> {
    object(to_seal, page::ROOT)?.sealed().map_err(refusal)
}

/// An exercise's answer keys; nothing if none of the salts opens them.
#[wasm_bindgen]
pub fn unseal_keys(to_unseal: &Ts<ToUnseal>) -> Result<Option<Ts<AnswerKeys>>, JsValue> {
    object(to_unseal, page::ROOT)?.keys().map_err(refusal)?.as_ref().map(shown).transpose()
}

/// Grades the teacher's own answers, and a student who does nothing.
#[wasm_bindgen]
pub fn exercise_readiness(to_prove: &Ts<ToProve>) -> Result<Ts<Readiness>, JsValue> {
    shown(&object(to_prove, page::ROOT)?.readiness().map_err(refusal)?)
}

/// The first time at which the goal holds without any action, if it ever does.
#[wasm_bindgen]
pub fn goal_holds_by_itself(to_prove: &Ts<ToProve>) -> Result<Option<f64>, JsValue> {
    object(to_prove, page::ROOT)?.holds_by_itself().map_err(refusal)
}
