//! Numbers as people type them, read in the same way as a student's answer.

use wasm_bindgen::prelude::*;

use crate::exercise;

/// The number that this text means, if it is one.
#[wasm_bindgen]
#[must_use]
pub fn number_in(text: &str) -> Option<f64> {
    exercise::number_in(text, "")
}

/// For a number that countries read differently, a sentence that says how we read it.
#[wasm_bindgen]
#[must_use]
pub fn reading_of(text: &str) -> Option<String> {
    exercise::reading_of(text)
}
