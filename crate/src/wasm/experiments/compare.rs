//! Repeats a run over many seeds: see [`crate::compare`].

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::compare::{self, CompareOptions, ComparedRun, Comparison, Metric};
use crate::json::to_json;
use crate::wasm::bridge::convert::{bad, json, json_text, refusal, variant, whole};

#[wasm_bindgen(typescript_custom_section)]
const OPTIONS: &str = "
/** How to repeat a scenario. */
export interface CompareOptions {
  /** How many seeds to run, from the scenario's own: 1 to 10,000. The default is 200. */
  seeds?: number | undefined;
  /** A key and up to eight values: `replicas=3,5`. */
  vary?: string | undefined;
  /** When each run ends. */
  until_ms?: number | undefined;
  /** How much later the actions happen, apart from those at 0 ms. */
  delay_ms?: number | undefined;
  /** Whether settings and regions from before the first fault hold from 0 ms. The default is true if the scenario names revision 2 or a later one. */
  setup_first?: boolean | undefined;
}
";

/// Thousands of runs cross faster as one text than as single values.
fn through_json(value: &impl serde::Serialize) -> Result<JsValue, JsValue> {
    js_sys::JSON::parse(&to_json(value))
}

/// What can vary in a scenario. Throws a `BadInput`.
#[wasm_bindgen(unchecked_return_type = "VaryChoice[]")]
pub fn vary_choices(scenario: &str) -> Result<JsValue, JsValue> {
    through_json(&compare::choices(scenario).map_err(refusal)?)
}

/// A scenario, its seeds and one variation.
#[wasm_bindgen]
pub struct SeedComparison(Comparison);

#[wasm_bindgen]
impl SeedComparison {
    /// Throws a `BadInput`.
    #[wasm_bindgen(constructor)]
    pub fn new(
        scenario: &str,
        #[wasm_bindgen(unchecked_param_type = "CompareOptions")] options: &JsValue,
    ) -> Result<Self, JsValue> {
        let options = CompareOptions::read(&json(options)?).map_err(refusal)?;
        Comparison::new(scenario, &options).map(Self).map_err(refusal)
    }

    #[wasm_bindgen(unchecked_return_type = "ComparePlan")]
    pub fn plan(&self) -> Result<JsValue, JsValue> {
        through_json(self.0.plan())
    }

    /// Runs every variant with `count` of the seeds, after skipping the first `from`.
    #[wasm_bindgen(unchecked_return_type = "ComparedRun[]")]
    pub fn run(&self, from: u32, count: u32) -> Result<JsValue, JsValue> {
        through_json(&self.0.run(from.into(), count.into()))
    }

    #[wasm_bindgen(unchecked_return_type = "CompareSummary")]
    pub fn summarize(
        &self,
        #[wasm_bindgen(unchecked_param_type = "readonly ComparedRun[]")] runs: &JsValue,
    ) -> Result<JsValue, JsValue> {
        let runs: Vec<ComparedRun> =
            serde_json::from_str(&json_text(runs)).map_err(|error| bad("runs", error.to_string()))?;
        through_json(&compare::summarize(self.0.plan(), &runs))
    }

    /// One of the runs as a scenario.
    #[wasm_bindgen(unchecked_return_type = "ComparedScenario")]
    pub fn scenario(&self, index: usize, seed: f64, metric: &Ts<Metric>) -> Result<JsValue, JsValue> {
        let found = self.0.scenario(index, whole(seed, "seed")?, variant(metric, "metric")?);
        through_json(&found.ok_or_else(|| bad("variant", format!("there is no variant {index}")))?)
    }
}
