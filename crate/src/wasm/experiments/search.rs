//! The search for faults in our replicas. Functions throw a `BadInput` for a wrong argument.

use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::check::Invariant;
use crate::search::sentences::{self, ActionLine};
use crate::search::{Fault, HostFaultKind, Search, fault_in};
use crate::sim::Scenario;
use crate::wasm::bridge::convert::{internal, refusal, shown};

/// What a run of our replicas breaks, and when, in µs.
#[derive(Serialize, Tsify)]
pub struct ScenarioFault {
    name: &'static str,
    at: u64,
    text: String,
}

impl ScenarioFault {
    fn of(Fault { broken, at, text }: Fault) -> Self {
        Self { name: broken.name(), at: at.0, text }
    }
}

/// The text of a small scenario, and what it breaks.
#[derive(Serialize, Tsify)]
pub struct ShrunkScenario {
    text: String,
    fault: ScenarioFault,
    /// What holds from the start, as a sentence.
    setting: String,
    lines: Vec<ActionLine>,
}

/// The faults of hosts that a search adds.
#[derive(Deserialize, Tsify)]
pub struct HostFaultKinds(Vec<HostFaultKind>);

fn search_in(own: &str, varies: bool, faults: Option<Ts<HostFaultKinds>>) -> Result<Search, JsValue> {
    let kinds = faults.map(|faults| internal(&faults)).transpose()?.map(|HostFaultKinds(kinds)| kinds);
    Ok(Search::new(Scenario::read(own).map_err(refusal)?, varies, &kinds.unwrap_or_default()))
}

/// Runs the schedule of a seed on a scenario, or with `varies` on any cluster with its rules and defenses.
#[wasm_bindgen]
pub fn try_schedule(
    scenario: &str,
    varies: bool,
    seed: u32,
    faults: Option<Ts<HostFaultKinds>>,
) -> Result<Option<Ts<ScenarioFault>>, JsValue> {
    let fault = search_in(scenario, varies, faults)?.fault(seed.into());
    fault.map(|fault| shown(&ScenarioFault::of(fault))).transpose()
}

/// Like `try_schedule`, and shrinks the schedule if it fails.
#[wasm_bindgen]
pub fn shrink_schedule(
    scenario: &str,
    varies: bool,
    seed: u32,
    faults: Option<Ts<HostFaultKinds>>,
) -> Result<Option<Ts<ShrunkScenario>>, JsValue> {
    let shrunk = search_in(scenario, varies, faults)?.shrunk(seed.into());
    shrunk
        .map(|(small, fault)| {
            shown(&ShrunkScenario {
                text: small.write(),
                fault: ScenarioFault::of(fault),
                setting: sentences::setting_of(&small),
                lines: sentences::lines_of(&small),
            })
        })
        .transpose()
}

/// Runs a scenario as it is. With `must_agree`, the replicas have to agree after its last action.
#[wasm_bindgen]
pub fn try_scenario(scenario: &str, must_agree: bool) -> Result<Option<Ts<ScenarioFault>>, JsValue> {
    let fault = fault_in(&Scenario::read(scenario).map_err(refusal)?, must_agree);
    fault.map(|fault| shown(&ScenarioFault::of(fault))).transpose()
}

/// What the invariant of this name states, in plain words.
#[wasm_bindgen]
pub fn statement_of(name: &str) -> Option<String> {
    Invariant::ALL.iter().find(|one| one.name() == name).map(|one| one.statement().into())
}
