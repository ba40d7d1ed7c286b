//! Milestones and causes for a CS 3700 program that runs in real time. `web/debugger/cli/cs3700/real-time` is the other side.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::programs::protocols::cs3700::live_verdict::{LiveMilestones, LiveRun, LiveTest};

use super::convert::{internal, refusal, shown};

/// Judges the `nth` run of milestones, as far as it has come.
#[wasm_bindgen]
pub fn judge_live_milestones(run: &Ts<LiveRun>, nth: usize) -> Result<Ts<LiveMilestones>, JsValue> {
    let run: LiveRun = internal(run)?;
    shown(&run.judge_milestones(nth).map_err(refusal)?)
}

#[wasm_bindgen]
pub fn judge_live_test(run: &Ts<LiveRun>) -> Result<Ts<LiveTest>, JsValue> {
    let run: LiveRun = internal(run)?;
    shown(&run.judge_test().map_err(refusal)?)
}
