//! "You are the replica": see `crate/what-if/src/replica`. An answer that the controls cannot give throws a `BadInput`.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::exercise::page::{self, ForWhom};
use crate::wasm::bridge::convert::{json, object, refusal, shown};
use crate::what_if::{
    self, ReplicaAnswer, ReplicaCase, ReplicaConsequence, ReplicaPractice, ReplicaReview, ReplicaSpec,
    ReplicaVerdict,
};

/// A case for practice.
#[wasm_bindgen]
pub fn replica_case(spec: &Ts<ReplicaSpec>) -> Result<Ts<ReplicaPractice>, JsValue> {
    shown(&what_if::replica_practice(object(spec, "spec")?).map_err(refusal)?)
}

/// Judges an answer to a practice case.
#[wasm_bindgen]
pub fn judge_replica(
    spec: &Ts<ReplicaSpec>,
    answer: &Ts<ReplicaAnswer>,
) -> Result<Ts<ReplicaVerdict>, JsValue> {
    shown(&what_if::judge_replica(object(spec, "spec")?, &object(answer, "answer")?).map_err(refusal)?)
}

/// Searches for the harm that a wrong answer can do. Throws if the answer is right.
#[wasm_bindgen]
pub fn replica_consequence(
    spec: &Ts<ReplicaSpec>,
    answer: &Ts<ReplicaAnswer>,
) -> Result<Ts<ReplicaConsequence>, JsValue> {
    shown(&what_if::replica_consequence(object(spec, "spec")?, &object(answer, "answer")?).map_err(refusal)?)
}

/// A student's cases in an assignment, without their ideas and answers.
#[wasm_bindgen]
pub fn assigned_cases(whom: &Ts<ForWhom>) -> Result<Vec<Ts<ReplicaCase>>, JsValue> {
    page::assigned_cases(&object(whom, page::ROOT)?).map_err(refusal)?.iter().map(shown).collect()
}

/// For the teacher: a student's cases, each with the student's answer and Raft's.
#[wasm_bindgen]
pub fn review_cases(
    whom: &Ts<ForWhom>,
    #[wasm_bindgen(unchecked_param_type = "{ answers: (ReplicaAnswer | null)[] }")] done: &JsValue,
) -> Result<Vec<Ts<ReplicaReview>>, JsValue> {
    page::review_cases(&object(whom, page::ROOT)?, &json(done)?).map_err(refusal)?.iter().map(shown).collect()
}
