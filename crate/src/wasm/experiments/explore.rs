//! Trying every schedule of a small cluster: see [`crate::search::explore`].

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::json::JsonCursor;
use crate::raft::{Rule, Rules};
use crate::scenario::{self};
use crate::search::explore::{self, Bounds, ExploreReport};
use crate::wasm::bridge::convert::{json, object, refusal, shown};

/// The bounds to choose from.
#[derive(Serialize, Tsify)]
pub struct ExploreChoices {
    /// For a Raft with all rules.
    usual: Bounds,
    min: Bounds,
    max: Bounds,
    presets: Vec<ExplorePreset>,
}

/// Bounds within which something breaks without a rule.
#[derive(Serialize, Tsify)]
pub struct ExplorePreset {
    rule: &'static str,
    bounds: Bounds,
}

/// The usual bounds, their limits, and a preset for each rule that the model can break.
#[wasm_bindgen]
pub fn explore_choices() -> Result<Ts<ExploreChoices>, JsValue> {
    let preset = |&rule: &Rule| Some(ExplorePreset { rule: rule.name(), bounds: Bounds::preset(rule).ok()? });
    let (min, max) = explore::Explorer::limits();
    let presets = Rule::ALL.iter().filter_map(preset).collect();
    shown(&ExploreChoices { usual: Bounds::default(), min, max, presets })
}

/// An exploration in progress.
#[wasm_bindgen]
pub struct Explorer(explore::Explorer);

#[wasm_bindgen]
impl Explorer {
    /// Throws a `BadInput` for an unknown rule, or a number out of range.
    #[wasm_bindgen(constructor)]
    pub fn new(
        bounds: &Ts<Bounds>,
        #[wasm_bindgen(unchecked_param_type = "readonly string[]")] rules_off: &JsValue,
        megabytes: u32,
    ) -> Result<Self, JsValue> {
        let mut rules = Rules::default();
        for name in JsonCursor::root(&json(rules_off)?, "rules_off").items().map_err(refusal)? {
            rules = rules.without(scenario::rule(name).map_err(refusal)?);
        }
        explore::Explorer::new(object(bounds, "bounds")?, rules, megabytes).map(Self).map_err(refusal)
    }

    /// Expands about this many more states.
    pub fn advance(&mut self, states: usize) -> Result<Ts<ExploreReport>, JsValue> {
        self.0.advance(states);
        shown(&self.0.report())
    }
}
