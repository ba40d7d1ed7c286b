//! The story of a link's failed call, for JavaScript.

use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::explain::failed_call::{Advice, Call, explain, explain_earlier};
use crate::raft::Micros;
use crate::wasm::bridge::convert::{internal, shown};
use crate::wasm::run::simulation::Simulation;

use super::explanation::Explanation;

/// A call that failed, as `web/src/share/failure.ts` has checked it. Times are in µs.
#[derive(Deserialize, Tsify)]
pub struct FailedCallInput {
    #[tsify(optional)]
    request: Option<usize>,
    #[tsify(optional)]
    voters: Option<Vec<String>>,
    #[tsify(optional)]
    from: Option<f64>,
    at: f64,
}

/// What the page says about a failed call.
#[derive(Serialize, Tsify)]
pub struct FailedCallView {
    outcome: String,
    reason: String,
    explanation: Explanation,
    advice: Option<AdviceView>,
}

/// Actions that get the call answered. Times are in µs.
#[derive(Serialize, Tsify)]
pub struct AdviceView {
    label: String,
    /// When to take the actions, each of which is JSON.
    from: f64,
    actions: Vec<String>,
    /// When the answer comes, and the run's hash by then.
    until: f64,
    hash: String,
    /// What to say then.
    outcome: String,
    delay: String,
}

#[wasm_bindgen]
impl Simulation {
    /// Explains a failed call, as seen at `now`. Nothing if that call did not fail in this run. An earlier call, after
    /// which the program went on, gets no advice.
    ///
    /// # Errors
    /// A `BadInput` if `call` has another shape.
    pub fn failed_call(
        &self,
        call: &Ts<FailedCallInput>,
        now: f64,
        is_earlier: bool,
    ) -> Result<Option<Ts<FailedCallView>>, JsValue> {
        let FailedCallInput { request, voters, from, at } = internal(call)?;
        let cluster = &self.moment.cluster;

        let call = request.map_or_else(
            || {
                let names = voters.unwrap_or_default();
                let replicas = cluster.replica_config().roster.replicas.iter();
                let voters = replicas.filter(|id| names.contains(&id.to_string())).collect();
                Call::Configure { voters, from: Micros(from.unwrap_or_default() as u64) }
            },
            Call::Request,
        );

        // The advice starts a new branch, which has none of the user's later actions.
        let mut script = self.moment.script.clone();
        script.forget_added();
        let mut scenario = self.scenario.clone();
        scenario.script = script.all().cloned().collect();

        let explain = if is_earlier { explain_earlier } else { explain };
        let Some(story) = explain(&scenario, call, Micros(at as u64), Micros(now as u64)) else {
            return Ok(None);
        };
        let view = FailedCallView {
            outcome: story.outcome,
            reason: story.reason,
            explanation: Explanation::new(story.answer, cluster),
            advice: story.advice.map(AdviceView::new),
        };
        shown(&view).map(Some)
    }
}

impl AdviceView {
    fn new(Advice { label, from, actions, until, hash, outcome, delay, .. }: Advice) -> Self {
        Self {
            label,
            from: from.0 as f64,
            actions,
            until: until.0 as f64,
            hash: hash.to_string(),
            outcome,
            delay,
        }
    }
}
