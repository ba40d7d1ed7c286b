//! Stretches of the space–time diagram for JavaScript. `web/src/engine/protocol/diagram-protocol.ts` describes the layout.

use js_sys::Float64Array;
use serde::Serialize;
use serde_wasm_bindgen::preserve;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::diagram::{Arrow, Band, Cells, Diagram, Operation, Span, Wait, Wanted};
use crate::raft::Micros;
use crate::sim::Trace;
use crate::wasm::bridge::convert::{bad, shown};
use crate::wasm::bridge::packed::time;
use crate::wasm::run::observer::Observer;
use crate::wasm::run::simulation::Simulation;
use crate::wasm::views::hosts::IncidentView;

/// More parts than any screen can show.
const MAX_PARTS: u64 = 10_000;
/// More arrows than anyone can tell apart.
const MAX_ARROWS: usize = 100_000;

/// What the diagram shows of a stretch of time.
#[derive(Serialize, Tsify)]
pub struct DiagramView {
    /// Messages in flight at some time during the stretch, `ARROW.STRIDE` numbers each; empty if `cells` has them.
    #[serde(with = "preserve")]
    arrows: Float64Array,
    /// If there are too many arrows: the start of the first cell, the length of a cell, then `SHADE.STRIDE` counts per
    /// row, cell by cell.
    #[serde(with = "preserve")]
    cells: Float64Array,
    /// `SPAN.STRIDE` numbers each.
    #[serde(with = "preserve")]
    spans: Float64Array,
    /// Times when replicas did nothing but wait for their disks, `WAIT.STRIDE` numbers each.
    #[serde(with = "preserve")]
    waits: Float64Array,
    /// Cuts: start, end, and for each replica the replicas it could not reach, one bit each.
    #[serde(with = "preserve")]
    bands: Float64Array,
    /// The operations that the clients' messages among the arrows belong to.
    operations: OperationsView,
    /// Pauses, and faults of clocks and disks.
    incidents: Vec<IncidentView>,
}

/// Operations of clients.
#[derive(Serialize, Tsify)]
pub struct OperationsView {
    /// `OPERATION.STRIDE` numbers each.
    #[serde(with = "preserve")]
    places: Float64Array,
    texts: Vec<String>,
}

#[wasm_bindgen]
impl Simulation {
    /// Turns this run into one that only builds a diagram: it keeps no trace.
    pub fn begin_diagram(&mut self) {
        let diagram = Diagram::new(&self.moment.cluster, self.scenario.clients);
        self.observer = Some(Box::new(Observer::Diagram(diagram)));
    }

    /// The diagram from one time to another, in µs. The screen has room for `max_arrows`, and the eye can tell `parts`
    /// parts of the stretch apart.
    ///
    /// # Errors
    /// A `BadInput` before `begin_diagram`.
    pub fn diagram(
        &mut self,
        from: f64,
        to: f64,
        max_arrows: f64,
        parts: f64,
    ) -> Result<Ts<DiagramView>, JsValue> {
        let Some(Observer::Diagram(diagram)) = self.observer.as_deref() else {
            return Err(bad("diagram", "this run does not build one".into()));
        };
        self.trace = Trace::default();
        let wanted = Wanted {
            from: Micros(from as u64),
            to: Micros(to as u64),
            max_arrows: (max_arrows as usize).min(MAX_ARROWS),
            parts: (parts as u64).min(MAX_PARTS),
        };
        let window = diagram.window(&self.moment.cluster, wanted);
        shown(&DiagramView {
            arrows: numbers_of(&window.arrows, arrow),
            cells: window.cells.as_ref().map_or_else(|| Float64Array::new_with_length(0), cells),
            spans: numbers_of(&window.spans, span),
            waits: numbers_of(&window.waits, wait),
            incidents: IncidentView::between(wanted.from, wanted.to, &self.moment.cluster),
            bands: numbers_of(&window.bands, band),
            operations: OperationsView {
                places: numbers_of(&window.operations, operation),
                texts: window.operations.iter().map(|listed| listed.text.clone()).collect(),
            },
        })
    }
}

fn numbers_of<T, N: IntoIterator<Item = f64>>(items: &[T], pack: impl Fn(&T) -> N) -> Float64Array {
    items.iter().flat_map(pack).collect::<Vec<_>>().as_slice().into()
}

/// Laid out like a message in flight (`FLIGHT`), with the `OUTCOME` (−1 if none yet) in place of the slot.
fn arrow(arrow: &Arrow) -> [f64; 11] {
    [
        arrow.id.0 as f64,
        arrow.outcome.map_or(-1.0, |outcome| f64::from(outcome as u8)),
        f64::from(arrow.from.number()),
        f64::from(arrow.to.number()),
        f64::from(arrow.kind as u8),
        f64::from(arrow.note),
        f64::from(arrow.term),
        time(arrow.sent),
        time(arrow.ends),
        time(arrow.arrives),
        f64::from(arrow.index),
    ]
}

/// The start of the first cell, the length of a cell, and the counts.
fn cells(cells: &Cells) -> Float64Array {
    let head = [time(cells.from()), cells.width() as f64];
    let counts = cells.counts().flatten().map(|&count| f64::from(count));
    head.into_iter().chain(counts).collect::<Vec<_>>().as_slice().into()
}

fn span(span: &Span) -> [f64; 5] {
    let state = f64::from(span.state as u8);
    [f64::from(span.replica.0), time(span.from), time(span.to), state, span.term.0 as f64]
}

fn wait(wait: &Wait) -> [f64; 3] {
    [f64::from(wait.replica.0), time(wait.from), time(wait.to)]
}

/// The start, the end, and for each replica the replicas it cannot reach, one bit each.
fn band(band: &Band) -> Vec<f64> {
    let ends = [time(band.from), time(band.to)];
    ends.into_iter().chain(band.cuts.iter().map(|&row| f64::from(row))).collect()
}

fn operation(listed: &Operation) -> [f64; 2] {
    [f64::from(listed.place), time(listed.asked)]
}
