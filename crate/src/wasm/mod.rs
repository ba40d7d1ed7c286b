//! The facade: everything that JavaScript can call. No other module uses wasm-bindgen.
//!
//! [`Simulation`] is a cluster without its message queue, which lives in JavaScript. After each event the queue reads
//! plain numbers from wasm memory (`bridge::handover`); what the page shows as text crosses as objects, once a
//! frame (`views`). [`Replica`] is a single replica without a cluster.
//!
//! Each export does one thing, and its TypeScript types are generated from the Rust types. `bridge::convert` turns
//! arguments into Rust values and results into objects.
//!
//! The other folders follow what the user sees: `run`, `panels`, `experiments`, `learning` and `cs3700`.
//!
//! The build inlines little, to keep the first download small (`crate/xtask/src/build.rs`). So
//! small functions that run for every message are marked `#[inline]`, and those that such a path calls from one
//! place only `#[inline(always)]`. `#[inline(never)]` and `#[cold]` keep rare code out of the first download. Add one of
//! these only where the compiler decides otherwise without it.

mod bridge;
pub mod cs3700;
mod experiments;
pub mod learning;
pub mod panels;
mod run;
pub mod views;

pub use bridge::handover::Handover;
pub use bridge::packed::micros;
pub use bridge::rest::load_rest;
pub use bridge::start::start;
pub use cs3700::exam::Exam;
pub use cs3700::grading::{cs3700_scenario, grade_test};
pub use panels::linearizability::check_linearizable;
pub use run::replica::Replica;
pub use run::simulation::Simulation;

use wasm_bindgen::prelude::*;

use bridge::convert;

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
