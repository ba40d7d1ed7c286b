//! The single requests in the timeline's chart.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::measure::{Phase, RequestKind, RequestStatus, parts_of};
use crate::raft::NodeId;
use crate::sim::ClientId;
use crate::wasm::bridge::convert::shown;
use crate::wasm::run::simulation::Simulation;
use crate::wasm::views::AnswerView;

use super::measurement::millis;

/// Up to this many requests, each gets its own dot.
const MAX_SINGLE_DOTS: usize = 2_000;

/// With more requests, those in one cell of this grid share a dot. A slow request is alone in its cell, so it stays.
const COLUMNS: u64 = 400;
const ROWS_PER_DOUBLING: u32 = 4;

/// A request in the chart.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct RequestDot {
    /// Its place among all requests of the run.
    number: usize,
    is_get: bool,
    asked_ms: f64,
    /// Null unless it succeeded.
    latency_ms: Option<f64>,
}

/// A request, and where its time went.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct RequestParts {
    request: AnswerView,
    /// These add up to its latency. Empty without an answer.
    parts: Vec<RequestPart>,
}

/// One part of a request's latency.
#[derive(Serialize, Tsify)]
pub struct RequestPart {
    #[tsify(type = "\"wait\" | \"network\" | \"raft\"")]
    kind: &'static str,
    text: String,
    ms: f64,
}

#[wasm_bindgen]
impl Simulation {
    /// The requests so far, in the order of sending.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn request_dots(&self) -> Result<Vec<Ts<RequestDot>>, JsValue> {
        let history = self.moment.cluster.clients().history();

        // A power of two keeps the same dots while the run grows.
        let column_width = (self.moment.cluster.now().0 / COLUMNS).next_power_of_two();
        let mut column = 0;
        let mut taken = Vec::new();

        let mut dots = Vec::new();
        for (number, operation) in history.iter_from(0).enumerate() {
            let Some(kind) = RequestKind::of(operation) else { continue };
            let latency = match RequestStatus::of(operation) {
                RequestStatus::Succeeded(at) => Some(at.0 - operation.asked.0),
                _ => None,
            };

            if history.len() > MAX_SINGLE_DOTS {
                if column != operation.asked.0 / column_width {
                    column = operation.asked.0 / column_width;
                    taken.clear();
                }

                let cell = (kind, latency.map(row));
                if taken.contains(&cell) {
                    continue;
                }
                taken.push(cell);
            }

            dots.push(shown(&RequestDot {
                number,
                is_get: kind == RequestKind::Get,
                asked_ms: millis(operation.asked),
                latency_ms: latency.map(|micros| micros as f64 / 1_000.0),
            })?);
        }
        Ok(dots)
    }

    /// Where the time of a request went, if there is a request with this number.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn request_parts(&self, number: usize) -> Result<Option<Ts<RequestParts>>, JsValue> {
        let Some(operation) = self.moment.cluster.clients().history().get(number) else { return Ok(None) };

        let mut parts = Vec::new();
        if let Some((_, replica, _)) = operation.answer {
            for part in parts_of(operation, &self.trace) {
                let (kind, text) = describe(part.phase, operation.client, replica);
                parts.push(RequestPart { kind, text, ms: millis(part.length) });
            }
        }

        shown(&RequestParts { request: AnswerView::new(number, operation, &self.moment.cluster), parts })
            .map(Some)
    }
}

/// The row of a latency on a logarithmic scale.
fn row(micros: u64) -> u32 {
    u128::from(micros.max(1)).saturating_pow(ROWS_PER_DOUBLING).ilog2()
}

fn describe(phase: Phase, client: ClientId, replica: NodeId) -> (&'static str, String) {
    match phase {
        Phase::Session => ("wait", "Opening a session".to_owned()),
        Phase::EarlierTries => ("wait", "Redirects and retries".to_owned()),
        Phase::Request => ("network", format!("From {client} to {replica}")),
        Phase::Commit => ("raft", "Replicating to a majority".to_owned()),
        Phase::Read => ("raft", format!("Confirming that {replica} leads")),
        Phase::Answer => ("network", format!("From {replica} to {client}")),
        _ => ("wait", format!("Waiting at {replica}")),
    }
}
