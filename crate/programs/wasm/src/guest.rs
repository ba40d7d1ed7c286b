//! Runs of other people's programs. `web/debugger/runtimes/driver.ts` steps the processes.
//!
//! Times are in µs. Methods throw a `BadInput` for a wrong argument.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::programs::engine::action::Action;
use crate::programs::engine::message::Names;
use crate::programs::engine::playback::{ProgramEvent, Recorder};
use crate::programs::engine::process::ProcessCall;
use crate::programs::observe::variables::{Fit, fit_of_field};
use crate::programs::protocols::{AnyProtocol, TrialJob};
use crate::programs::run::adapter::Launch;
use crate::programs::run::{Run, RunSetup};
use crate::programs::schedules::trial::{self, Purpose, TrialOutcome};
use crate::raft::Micros;

use super::convert::{bad, internal, json, object, refusal, shown};

/// What programs call the replicas and clients.
#[derive(Serialize, Tsify)]
pub struct ProgramNames {
    members: Vec<String>,
    clients: Vec<String>,
}

impl ProgramNames {
    pub(super) fn of(names: &Names) -> Self {
        Self { members: names.replicas.clone(), clients: names.clients.clone() }
    }
}

/// The job that finds where a program keeps Raft's state, if this protocol needs one.
#[wasm_bindgen]
pub fn baseline_job(protocol: &Ts<AnyProtocol>) -> Result<Option<Ts<TrialJob>>, JsValue> {
    let mut protocol: AnyProtocol = object(protocol, "program.test")?;
    let plan = protocol.baseline().map(|schedule| schedule.plan(Purpose::Baseline));
    plan.map(|plan| shown(&TrialJob { protocol, plan })).transpose()
}

/// How well the name of a field fits a meaning: 2 if it is usual, 1 if it is possible, and otherwise 0.
#[wasm_bindgen]
pub fn fit_of_variable(meaning: &str, name: &str) -> u8 {
    match fit_of_field(meaning, name) {
        Some(Fit::Usual) => 2,
        Some(Fit::Possible) => 1,
        None => 0,
    }
}

/// How far a run has come, and what has happened since it last said so.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct ProgramProgress {
    now: f64,
    /// Nothing happens before this time.
    next: f64,
    over: bool,
    events: Vec<ProgramEvent>,
}

/// A run that a person plays and acts on.
#[wasm_bindgen]
pub struct ProgramRun {
    run: Run,
    from: Micros,
    to: Micros,
    until_event: bool,
}

#[wasm_bindgen]
impl ProgramRun {
    /// Without `records` it is the same run, but faster and without events.
    #[wasm_bindgen(constructor)]
    pub fn new(protocol: &Ts<AnyProtocol>, setup: &Ts<RunSetup>, records: bool) -> Result<Self, JsValue> {
        let run = object::<AnyProtocol>(protocol, "program.test")?
            .run(&internal(setup)?, records)
            .map_err(refusal)?;
        Ok(Self { run, from: Micros::ZERO, to: Micros::ZERO, until_event: false })
    }

    pub fn names(&self) -> Result<Ts<ProgramNames>, JsValue> {
        shown(&ProgramNames::of(&self.run.observer.names))
    }

    /// A run that is recorded is also traced.
    pub fn launch(&self) -> Result<Ts<Launch>, JsValue> {
        let records = self.run.observer.tracer.recorder.is_some();
        shown(&Launch { records, ..self.run.adapter.launch().traced(records) })
    }

    /// Sets how far `next` goes: to this time, to a finding, or with `until_event` to any event.
    pub fn play(&mut self, to: f64, until_event: bool) {
        (self.from, self.to, self.until_event) = (self.run.now, Micros(to as u64), until_event);
    }

    /// With `hurry` it stops at the end of the present moment, if time has moved at all.
    pub fn next(&mut self, hurry: bool) -> Result<Option<Ts<ProcessCall>>, JsValue> {
        let pauses = |Run { observer, now, .. }: &Run| {
            let has_events = observer.tracer.recorder.as_ref().is_some_and(Recorder::has_events);
            let has_finding = has_events && observer.findings().any(|finding| finding.at == *now);
            *now > self.from && (hurry || has_finding || (self.until_event && has_events))
        };
        self.run.next(self.to, pauses).as_ref().map(shown).transpose()
    }

    pub fn took(&mut self, step: JsValue) -> Result<(), JsValue> {
        self.run.took(serde_wasm_bindgen::from_value(step)?);
        Ok(())
    }

    pub fn progress(&mut self) -> Result<Ts<ProgramProgress>, JsValue> {
        let run = &mut self.run;
        let next = if run.is_over { f64::INFINITY } else { run.next_due().0 as f64 };
        let events = run.observer.tracer.recorder.as_mut().map_or_default(Recorder::take);
        shown(&ProgramProgress { now: run.now.0 as f64, next, over: run.is_over, events })
    }

    /// Does an action now, or throws why not. `next` then does what follows from it at once.
    pub fn act(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Action")] action: &JsValue,
    ) -> Result<(), JsValue> {
        self.play(self.run.now.0 as f64, false);
        let action = Action::read(&json(action)?, &self.run.observer.names, self.run.adapter.takes_orders())
            .map_err(refusal)?;
        self.run.act(&action).map_err(|why| bad("action", why))
    }
}

impl ProgramRun {
    pub(super) const fn run(&self) -> &Run {
        &self.run
    }

    pub(super) const fn run_mut(&mut self) -> &mut Run {
        &mut self.run
    }
}

/// A run whose actions are known from the start.
#[wasm_bindgen]
pub struct Trial(trial::Trial);

#[wasm_bindgen]
impl Trial {
    #[wasm_bindgen(constructor)]
    pub fn new(job: &Ts<TrialJob>) -> Result<Self, JsValue> {
        let TrialJob { protocol, plan } = internal(job)?;
        protocol.trial(plan).map(Self).map_err(refusal)
    }

    pub fn names(&self) -> Result<Ts<ProgramNames>, JsValue> {
        shown(&ProgramNames::of(&self.0.run.observer.names))
    }

    pub fn launch(&self) -> Result<Ts<Launch>, JsValue> {
        shown(&self.0.launch())
    }

    pub fn next(&mut self) -> Result<Option<Ts<ProcessCall>>, JsValue> {
        self.0.next().as_ref().map(shown).transpose()
    }

    pub fn took(&mut self, step: JsValue) -> Result<(), JsValue> {
        self.0.run.took(serde_wasm_bindgen::from_value(step)?);
        Ok(())
    }

    pub fn outcome(&self) -> Result<Ts<TrialOutcome>, JsValue> {
        shown(&self.0.outcome())
    }
}
