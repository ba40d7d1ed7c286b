//! Linearizability checks for JavaScript: histories and reports as objects.

use std::collections::BTreeMap;

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::check::linearizability::{self, Call, Case, Findings, Lack, OperationOutcome, Point};
use crate::json::BadInput;
use crate::kv::Text;
use crate::wasm::bridge::convert::{refusal, shown};

/// The options of a check, and the initial values that a history may have.
#[wasm_bindgen(typescript_custom_section)]
const OPTIONS: &str = "
/** What keys held before the first operation: one value for all of them, or the value of each; null is no value. */
export type InitialValues = string | null | Record<string, string | null>;

/** A history, and what keys held before it. */
export interface FilledHistory extends History {
    initial?: InitialValues;
}

/** How a history is checked. */
export interface LinearizabilityOptions {
    /**
     * What each key is: of a store (the default), where a key that is not there reads as \"\", or a register, which
     * holds null until something is written.
     */
    model?: 'store' | 'register';
    /** After how many steps the verdict is \"unknown\": 1,000,000 if nothing is said, and ten for each operation of a long history. */
    budget?: number;
    /** What keys held before the first operation. Of a key that the history also speaks of, this counts. */
    initial?: InitialValues;
}
";

/// Checks whether a history is linearizable. It may also be given as JSON text.
///
/// # Errors
/// A `BadInput`: what is wrong with the history or the options, and where.
#[wasm_bindgen]
#[allow(clippy::needless_pass_by_value, reason = "wasm-bindgen hands over what JavaScript gives")]
pub fn check_linearizable(
    #[wasm_bindgen(unchecked_param_type = "FilledHistory | string")] history: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "LinearizabilityOptions")] options: JsValue,
) -> Result<Ts<LinearizabilityReport>, JsValue> {
    let options = if options.is_undefined() { "{}".into() } else { to_json(&options, "options")? };
    let history = history.as_string().map_or_else(|| to_json(&history, "history"), Ok)?;
    let case = Case::read(&history, &options).map_err(refusal)?;
    shown(&LinearizabilityReport::with_advice(&case.check()))
}

/// Writes a JavaScript value as JSON.
fn to_json(value: &JsValue, place: &str) -> Result<String, JsValue> {
    let json = js_sys::JSON::stringify(value).ok().and_then(|json| json.as_string());
    json.ok_or_else(|| refusal(BadInput::new(place.into(), "it cannot be written as JSON".into())))
}

/// What clients asked, when, and what they were told.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct History {
    /// In any order. Reports refer to an operation by its index here.
    operations: Vec<HistoryOperation>,
}

/// One operation of a client, from its first request to its last answer. Times are in µs.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct HistoryOperation {
    /// Who asked. One client may have several operations open at once.
    client: String,
    /// What was asked.
    #[tsify(type = "'get' | 'put' | 'delete' | 'compare_and_set' | 'append'")]
    op: &'static str,
    /// The key.
    key: String,
    /// What a put or an append writes, or the new value of a compare-and-set.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<String>,
    /// The value that a compare-and-set expects; null means no value.
    #[tsify(optional, type = "string | null")]
    #[serde(skip_serializing_if = "Option::is_none")]
    expected: Option<Option<String>>,
    /// When it was asked.
    invoked: f64,
    /// When it was answered, not before `invoked`; null if it never was.
    #[tsify(type = "number | null")]
    returned: Option<f64>,
    /// What the client knows. "ok": it was carried out. "fail": it was not and never will be; a compare-and-set found
    /// another value than expected. "unknown": it may still be carried out at any later time, or never.
    #[tsify(type = "'ok' | 'fail' | 'unknown'")]
    outcome: &'static str,
    /// What a successful get read; null means no value.
    #[tsify(optional, type = "string | null")]
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<Option<String>>,
}

impl History {
    pub(in crate::wasm) fn new(history: &linearizability::History) -> Self {
        Self { operations: history.operations.iter().map(HistoryOperation::new).collect() }
    }
}

impl HistoryOperation {
    fn new(operation: &linearizability::Operation) -> Self {
        let optional = |text: &Option<Text>| text.as_ref().map(Text::to_string);
        let (value, expected) = match &operation.call {
            Call::Get | Call::Delete => (None, None),
            Call::Put(value) | Call::Append(value) => (Some(value.to_string()), None),
            Call::CompareAndSet { expected, value } => (Some(value.to_string()), Some(optional(expected))),
        };
        let result = match (&operation.call, &operation.outcome) {
            (Call::Get, OperationOutcome::Ok(result)) => Some(optional(result)),
            _ => None,
        };
        Self {
            client: operation.client.to_string(),
            op: operation.call.name(),
            key: operation.key.to_string(),
            value,
            expected,
            invoked: operation.invoked.0 as f64,
            returned: operation.returned.map(|at| at.0 as f64),
            outcome: operation.outcome.name(),
            result,
        }
    }
}

/// The result of a check. Operations are named by their index in the history.
#[derive(Serialize, Tsify)]
#[tsify(hashmap_as_object)]
pub struct LinearizabilityReport {
    /// "linearizable" if every key is; "unknown" if a key has no verdict, and its `lacks` says why.
    #[tsify(type = "'linearizable' | 'not linearizable' | 'unknown'")]
    verdict: &'static str,
    /// One report per key, in the order of the keys.
    keys: Vec<KeyReport>,
    /// Values that were read before anyone can have written them, by key, if there are any. These keys are not
    /// linearizable, but would be if they had held that value from the start: if they did, pass it as `initial`.
    #[tsify(optional, type = "Record<string, string>")]
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    unwritten: BTreeMap<String, String>,
}

/// The result for the operations on one key.
#[derive(Serialize, Tsify)]
pub struct KeyReport {
    /// The key.
    key: String,
    /// The verdict for this key alone.
    #[tsify(type = "'linearizable' | 'not linearizable' | 'unknown'")]
    verdict: &'static str,
    /// If linearizable: where each operation can have taken effect, in order. Operations without
    /// a visible effect are left out.
    points: Vec<LinearizationPoint>,
    /// Otherwise: an order that explains as many of the first answers as possible.
    prefix: Vec<usize>,
    /// If not linearizable: the operations whose answers cannot be explained, in the order of their answers. The
    /// first one comes right after the prefix. If the budget ran out, there may be more.
    misplaced: Vec<usize>,
    /// How many steps the search took.
    steps: f64,
    /// If unknown: what ran out, or "order" if the verdict depends on the order of operations with equal times.
    #[tsify(optional, type = "'steps' | 'memory' | 'order'")]
    #[serde(skip_serializing_if = "Option::is_none")]
    lacks: Option<&'static str>,
}

/// A point at which an operation can have taken effect.
#[derive(Serialize, Tsify)]
pub struct LinearizationPoint {
    /// The index of the operation.
    operation: usize,
    /// When, in µs.
    at: f64,
}

impl LinearizabilityReport {
    pub(in crate::wasm) fn new(report: &linearizability::Report) -> Self {
        let keys = report.keys.iter().map(KeyReport::new).collect();
        Self { verdict: report.verdict.name(), keys, unwritten: BTreeMap::new() }
    }

    /// Adds what to try next, where that helps.
    fn with_advice(Findings { report, unwritten, lacks }: &Findings) -> Self {
        let mut with = Self::new(report);
        with.unwritten = unwritten.iter().map(|(key, value)| (key.to_string(), value.to_string())).collect();
        for (of, key) in with.keys.iter_mut().zip(&report.keys) {
            of.lacks = lacks.get(&key.key).map(|lack| match lack {
                Lack::Steps => "steps",
                Lack::Memory => "memory",
                Lack::Order => "order",
            });
        }
        with
    }
}

impl KeyReport {
    fn new(report: &linearizability::KeyReport) -> Self {
        let point = |point: &Point| LinearizationPoint { operation: point.operation, at: point.at.0 as f64 };
        Self {
            key: report.key.to_string(),
            verdict: report.verdict.name(),
            points: report.points.iter().map(point).collect(),
            prefix: report.prefix.clone(),
            misplaced: report.misplaced.clone(),
            steps: report.steps as f64,
            lacks: None,
        }
    }
}
