//! The stalls and lasting troubles of a run, for JavaScript.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::check::stalls::stalls;
use crate::explain::lasting_causes;
use crate::raft::Micros;
use crate::wasm::bridge::convert::shown;
use crate::wasm::run::simulation::Simulation;

/// A time in which a majority could talk and writes waited, but nothing was committed.
#[derive(Serialize, Tsify)]
pub struct StallView {
    /// When it began, in µs of virtual time.
    from: f64,
    /// When it ended, or the end of the run.
    until: f64,
    /// Voters that were up, with no cut between any two. Empty if it was not always the same majority.
    majority: Vec<String>,
    /// How many writes waited during it.
    writes: usize,
}

#[wasm_bindgen]
impl Simulation {
    /// The troubles that will not end by themselves, each with its remedy.
    #[must_use]
    pub fn lasting_causes(&self) -> Vec<String> {
        lasting_causes(&self.moment.cluster, &self.trace).into_iter().map(|reason| reason.text).collect()
    }

    /// The stalls up to `now`, in order of time.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn stalls(&self, now: f64) -> Result<Vec<Ts<StallView>>, JsValue> {
        let (cluster, cuts) = (&self.moment.cluster, self.moment.cuts.changes());
        let found = stalls(cluster, self.trace.iter_from(0), cuts, Micros(now as u64));
        let views = found.iter().map(|stall| StallView {
            from: stall.from.0 as f64,
            until: stall.until.0 as f64,
            majority: stall.majority.names(),
            writes: stall.writes,
        });
        views.map(|view| shown(&view)).collect()
    }
}
