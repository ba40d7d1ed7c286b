//! The CS 3700 tests, run headless and judged.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::cs3700::{Profile, TestFile, grade, scenario_of};
use crate::wasm::bridge::convert::{refusal, shown, whole};

pub use super::grade_report::{CountsView, FigureView, GradeReport, OpinionView};

/// Runs a CS 3700 test file to its end and judges it. The profile is "course" (the default), "default", or the
/// text of a scenario whose settings the replicas use.
///
/// # Errors
/// A `BadInput`: what is wrong with the text, the seed or the profile, and where.
#[wasm_bindgen(unchecked_return_type = "GradeReport")]
pub fn grade_test(text: &str, seed: f64, profile: Option<String>) -> Result<Ts<GradeReport>, JsValue> {
    let (test, seed, profile) = read(text, seed, profile)?;
    shown(&GradeReport::new(&grade(&test, Some(seed), &profile)))
}

/// The run that [`grade_test`] judges, as the text of a scenario.
///
/// # Errors
/// A `BadInput`: what is wrong with the text, the seed or the profile, and where.
#[wasm_bindgen]
pub fn cs3700_scenario(text: &str, seed: f64, profile: Option<String>) -> Result<String, JsValue> {
    let (test, seed, profile) = read(text, seed, profile)?;
    Ok(scenario_of(&test, Some(seed), &profile).write())
}

fn read(text: &str, seed: f64, profile: Option<String>) -> Result<(TestFile, u64, Profile), JsValue> {
    let test = TestFile::read(text).map_err(refusal)?;
    let profile = Profile::read(&profile.unwrap_or_else(|| "course".into())).map_err(refusal)?;
    Ok((test, whole(seed, "seed")?, profile))
}
