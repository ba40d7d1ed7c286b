//! What only the CS 3700 protocol has: the verdict of its tests, and the judge of submissions.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::programs::engine::playback::ProgramEvent;
use crate::programs::engine::process::{Cause, ProcessStep};
use crate::programs::protocols::cs3700::adapter::Cs3700Adapter;
use crate::programs::protocols::cs3700::ending::finding_of_schedule;
use crate::programs::protocols::cs3700::judge::{self, CodeJudgement, Judge};
use crate::programs::protocols::cs3700::live::ExamNote;
use crate::programs::protocols::cs3700::test_judge::{TestJudge, TestJudgement};
use crate::programs::protocols::{AnyProtocol, TrialJob};
use crate::programs::report::findings::FindingReport;
use crate::programs::report::title::Title;
use crate::programs::run::observer::Observer;

use super::convert::{bad, object, refusal, shown, whole};
use super::grade_report::GradeReport;
use super::guest::{ProgramNames, ProgramRun};

/// The CS 3700 verdict, and the first thing that went wrong.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct ProgramVerdict {
    report: GradeReport,
    fault: Option<FindingReport>,
    /// The first exception, exit or endless loop, if it came after `fault`.
    later_error: Option<FindingReport>,
    /// The first request that a replica has left unanswered, although it was up and did not lead.
    dropped_request: Option<FindingReport>,
    /// Whether the monitor has seen a broken rule of Raft, or a consequence of one.
    has_broken_rule: bool,
    /// False if the test failed on what our runtime lacks, so that CS 3700 may well pass the program.
    is_tried: bool,
    /// Whether a correct Raft can fail the test in this way.
    may_be_bad_luck: bool,
    remarks: Vec<String>,
}

impl ProgramVerdict {
    fn of(cs3700: &Cs3700Adapter, observer: &Observer, has_exited: bool) -> Self {
        let graded = cs3700.graded(observer, has_exited);
        let may_be_bad_luck = graded.may_be_bad_luck();
        let first = |title| {
            observer
                .findings()
                .map(|finding| finding.report(&observer.names))
                .find(|found| found.name == title)
        };
        let (fault, error) =
            (graded.finding.map(|finding| finding.report(&observer.names)), first(Title::Error));
        let is_ours = error.as_ref().and_then(|error| error.cause).is_some_and(Cause::is_ours);
        Self {
            report: GradeReport::new(&graded.report)
                .with_violation(first(Title::TwoLeaders).map(|found| found.text)),
            is_tried: graded.report.passed() || !is_ours,
            later_error: error.filter(|error| Some(error) != fault.as_ref()),
            dropped_request: cs3700.first_dropped_request().map(|finding| finding.report(&observer.names)),
            has_broken_rule: observer.findings().any(|one| one.kind.is_cause() || one.kind.is_consequence()),
            may_be_bad_luck,
            fault,
            remarks: graded.remarks,
        }
    }
}

#[wasm_bindgen]
impl ProgramRun {
    pub fn verdict(&self) -> Result<Ts<ProgramVerdict>, JsValue> {
        let run = self.run();
        let cs3700 = run
            .adapter_as::<Cs3700Adapter>()
            .ok_or_else(|| bad("test", "this protocol has no tests".into()))?;
        let mut verdict = ProgramVerdict::of(cs3700, &run.observer, run.has_exited);
        if cs3700.is_schedule {
            verdict.fault = finding_of_schedule(run).map(|finding| finding.report(&run.observer.names));
        }
        shown(&verdict)
    }
}

/// Judges one submission of code, from transcripts of its runs.
#[wasm_bindgen]
pub struct CodeJudge(Judge);

#[wasm_bindgen]
impl CodeJudge {
    #[wasm_bindgen(constructor)]
    pub fn new(plan: &Ts<judge::JudgePlan>) -> Result<Self, JsValue> {
        Ok(Self(Judge::new(object(plan, "step")?)))
    }

    /// The run whose transcript it needs next; none once it has decided.
    pub fn job(&self) -> Result<Option<Ts<TrialJob>>, JsValue> {
        self.0
            .job()
            .map(|(cs3700, plan)| shown(&TrialJob { protocol: AnyProtocol::Cs3700(cs3700), plan }))
            .transpose()
    }

    /// Anything but a list of steps counts as an empty transcript.
    pub fn take(&mut self, transcript: JsValue) -> Result<(), JsValue> {
        let steps: Vec<ProcessStep> = serde_wasm_bindgen::from_value(transcript).unwrap_or_default();
        self.0.take(steps).map_err(refusal)
    }

    pub fn judgement(&self) -> Result<Ts<CodeJudgement>, JsValue> {
        shown(&self.0.judgement())
    }
}

/// Grades a whole program on one test. Its methods work like those of [`CodeJudge`].
#[wasm_bindgen]
pub struct ProjectJudge(TestJudge);

#[wasm_bindgen]
impl ProjectJudge {
    #[wasm_bindgen(constructor)]
    pub fn new(test: &Ts<judge::JudgeTest>) -> Result<Self, JsValue> {
        Ok(Self(TestJudge::new(object(test, "test")?)))
    }

    pub fn job(&self) -> Result<Option<Ts<TrialJob>>, JsValue> {
        let job = self.0.job().map(|(cs3700, plan)| TrialJob { protocol: AnyProtocol::Cs3700(cs3700), plan });
        job.as_ref().map(shown).transpose()
    }

    pub fn take(&mut self, transcript: JsValue) -> Result<(), JsValue> {
        let steps: Vec<ProcessStep> = serde_wasm_bindgen::from_value(transcript).unwrap_or_default();
        self.0.take(steps).map_err(refusal)
    }

    /// None while there is a job.
    pub fn judgement(&self) -> Result<Option<Ts<TestJudgement>>, JsValue> {
        self.0.judgement().as_ref().map(shown).transpose()
    }
}

/// What came of a test in real time.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct ObservedExam {
    names: ProgramNames,
    verdict: ProgramVerdict,
    events: Vec<ProgramEvent>,
}

/// Goes through a test that has run in real time, from the notes on what its `Exam` was told.
#[wasm_bindgen]
pub fn observe_exam(
    test: &str,
    seed: f64,
    #[wasm_bindgen(unchecked_param_type = "ExamNote[]")] notes: JsValue,
    records: bool,
    has_exited: bool,
) -> Result<Ts<ObservedExam>, JsValue> {
    let mut cs3700 = Cs3700Adapter::new(test, whole(seed, "seed")?).map_err(refusal)?;
    let observer = cs3700.observe(serde_wasm_bindgen::from_value::<Vec<ExamNote>>(notes)?, records);
    let (names, verdict) =
        (ProgramNames::of(&observer.names), ProgramVerdict::of(&cs3700, &observer, has_exited));
    shown(&ObservedExam {
        names,
        verdict,
        events: observer.tracer.recorder.map_or_default(|mut all| all.take()),
    })
}
