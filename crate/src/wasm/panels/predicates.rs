//! Predicates and expressions for JavaScript: searching a run, evaluating, and completing what is typed.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::predicate::{Captions, EvalContext, Expression, Predicate, SuggestionsView};
use crate::sim::{Cue, Record, Trace};
use crate::wasm::bridge::convert::{refusal, shown};
use crate::wasm::run::simulation::Simulation;

/// The target of a search.
pub enum Sought {
    /// A predicate, and a sentence about the event that last made it true.
    Predicate(Predicate, Option<String>),
    /// The captions of the scenario, and how many have come so far.
    Captions(Captions, usize),
}

/// The tour of a scenario: its captions, and when it acts.
#[derive(Serialize, Tsify)]
pub struct TourView {
    captions: Vec<CaptionView>,
    /// When the scenario's actions run, in µs and in order.
    actions: Vec<f64>,
}

/// A short text shown at a moment of the run.
#[derive(Serialize, Tsify)]
pub struct CaptionView {
    text: String,
    /// In µs; absent if the caption waits for an event.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    at: Option<f64>,
}

#[wasm_bindgen]
impl Simulation {
    /// The value of an expression now, as one would type it.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong at which column.
    pub fn evaluate(&self, expression: &str) -> Result<String, JsValue> {
        let expression = Expression::parse(expression, self.scenario.cluster_size()).map_err(refusal)?;
        Ok(expression.value(&self.eval_context(&self.records_of_now())).to_string())
    }

    /// How an expression may go on.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn complete(&self, text: &str) -> Result<Ts<SuggestionsView>, JsValue> {
        shown(&SuggestionsView::new(text, self.scenario.cluster_size()))
    }

    /// Starts to search for a predicate, and returns whether it holds now. From then on the run keeps no trace; call
    /// `becomes_true` after each event.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong at which column.
    pub fn begin_search(&mut self, predicate: &str) -> Result<bool, JsValue> {
        let predicate = Predicate::parse(predicate, self.scenario.cluster_size()).map_err(refusal)?;
        self.sought = Some(Sought::Predicate(predicate, None).into());
        Ok(self.becomes_true())
    }

    /// A sentence about the event that last made the predicate true, or "".
    #[must_use]
    pub fn describe_match(&self) -> String {
        match self.sought.as_deref() {
            Some(Sought::Predicate(_, Some(description))) => description.clone(),
            _ => String::new(),
        }
    }

    /// Starts to search for the captions of the scenario, like `begin_search`.
    ///
    /// # Errors
    /// A `BadInput` if the predicate of a caption is wrong.
    pub fn begin_tour(&mut self) -> Result<Ts<TourView>, JsValue> {
        let captions = Captions::of(&self.scenario).map_err(refusal)?;
        self.sought = Some(Sought::Captions(captions, 0).into());
        shown(&self.tour())
    }

    /// How many captions of the tour have come so far.
    #[must_use]
    pub fn captions_reached(&self) -> usize {
        match self.sought.as_deref() {
            Some(Sought::Captions(_, come)) => *come,
            _ => 0,
        }
    }

    /// Whether the events since the last call made the predicate true, or brought another caption.
    pub fn becomes_true(&mut self) -> bool {
        let Some(mut sought) = self.sought.take() else { return false };
        let records: Vec<Record> = self.trace.iter_from(0).collect();
        let context = self.eval_context(&records);
        let becomes = match &mut *sought {
            Sought::Predicate(predicate, description) => {
                let becomes = predicate.becomes(&context);
                if becomes {
                    *description = predicate.describe(&context);
                }
                becomes
            }
            Sought::Captions(captions, come) => {
                let before = std::mem::replace(come, captions.come(&context));
                *come > before
            }
        };
        self.sought = Some(sought);
        if !records.is_empty() {
            self.trace = Trace::default();
        }
        becomes
    }
}

impl Simulation {
    pub(in crate::wasm) const fn eval_context<'a>(&'a self, records: &'a [Record]) -> EvalContext<'a> {
        EvalContext { cluster: &self.moment.cluster, checker: &self.moment.checker, records }
    }

    fn tour(&self) -> TourView {
        let captions = self.scenario.captions.iter().map(|caption| CaptionView {
            text: caption.text.clone(),
            at: match caption.cue {
                Cue::At(at) => Some(at.0 as f64),
                Cue::When(_) => None,
            },
        });
        let actions = self.moment.script.scripted().map(|at| at.0 as f64);
        TourView { captions: captions.collect(), actions: actions.collect() }
    }

    /// All records with the time of the last event.
    pub(in crate::wasm) fn records_of_now(&self) -> Vec<Record> {
        let now = self.moment.cluster.now();
        let back = (0..self.trace.len()).rev().filter_map(|number| self.trace.get(number));
        let mut records: Vec<Record> = back.take_while(|record| record.at == now).collect();
        records.reverse();
        records
    }
}
