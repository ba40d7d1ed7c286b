//! The facade: everything that JavaScript can call. No other module uses wasm-bindgen.
//!
//! [`Simulation`] is a cluster without its message queue, which lives in JavaScript. After each event the queue reads
//! plain numbers from wasm memory (`handover`, `packed`); what the page shows as text crosses as objects, once a
//! frame (`views`). [`Replica`] is a single replica without a cluster.
//!
//! Each export does one thing, and its TypeScript types are generated from the Rust types. `convert` turns arguments
//! into Rust values and results into objects.
//!
//! The build inlines little, to keep the first download small (`crate/xtask/src/build.rs`). So
//! small functions that run for every message are marked `#[inline]`, and those that such a path calls from one
//! place only `#[inline(always)]`. `#[inline(never)]` and `#[cold]` keep rare code out of the first download. Add one of
//! these only where the compiler decides otherwise without it.

mod commands;
mod compare;
mod convert;
mod diagram;
pub mod exam;
pub mod exercises;
mod explanation;
mod explore;
mod failed_call;
mod faults;
mod grade_report;
pub mod grading;
mod handover;
mod hosts;
pub mod layout_view;
mod library;
mod linearizability;
mod look;
mod measurement;
mod members;
mod numbers;
mod observer;
mod packed;
pub mod predicates;
mod puzzle;
mod replica;
mod replica_cases;
mod request_chart;
mod rest;
mod room;
mod search;
pub mod settings_view;
mod simulation;
mod stalls;
mod start;
mod types;
mod uploads;
pub mod views;
mod what_if;

pub use exam::Exam;
pub use grading::{course_scenario, grade_test};
pub use handover::Handover;
pub use linearizability::check_linearizable;
pub use packed::micros;
pub use replica::Replica;
pub use rest::load_rest;
pub use simulation::Simulation;
pub use start::start;

use wasm_bindgen::prelude::*;

/// Checks a scenario, an action or a replica's options that somebody enters now, as an object or its JSON.
///
/// # Errors
/// A `BadInput` for a value that only saved runs may have. Any other mistake is left to the reader of that input.
#[wasm_bindgen]
pub fn check_new_values(
    #[wasm_bindgen(unchecked_param_type = "unknown")] input: &JsValue,
    place: &str,
) -> Result<(), JsValue> {
    let Ok(json) = crate::json::Json::parse(&convert::json_text(input)) else { return Ok(()) };
    crate::scenario::check_new_values(&json, place).map_err(convert::refusal)
}

/// A random seed from 0 to 2^32 − 1, short enough to read out loud.
///
/// # Errors
/// If the browser provides no random numbers.
#[wasm_bindgen]
pub fn fresh_seed() -> Result<u32, JsError> {
    getrandom::u32().map_err(|_| JsError::new("the browser does not provide random numbers"))
}
