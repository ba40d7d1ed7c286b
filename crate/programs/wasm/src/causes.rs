//! The milestones of a CS 3700 program, and the causes of its failures. `web/debugger/runtimes/causes.ts` is the other side.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::programs::engine::work::Work;
use crate::programs::protocols::cs3700::adapter::Cs3700Adapter;
use crate::programs::protocols::cs3700::causes::failures;
use crate::programs::protocols::cs3700::causes::inquiry::Inquiry;
use crate::programs::protocols::cs3700::causes::lookup::Paths;
use crate::programs::protocols::cs3700::causes::problem::{Problem, ProblemReport};
use crate::programs::protocols::cs3700::causes::view::View;
use crate::programs::protocols::cs3700::milestones::list::{MilestoneTest, MilestoneVerdict, RUNS};
use crate::programs::report::findings::BugReport;
use crate::programs::report::source::Source;
use crate::programs::show::Code;
use crate::programs::show::facts::{ReplayFacts, ReplayWatch};
use crate::programs::show::sites::RunOutline;

use super::convert::{bad, internal, object, shown, whole};
use super::guest::ProgramRun;

/// The `nth` run that shows milestones; none after the last.
#[wasm_bindgen]
pub fn milestone_test(nth: usize) -> Result<Option<Ts<MilestoneTest>>, JsValue> {
    RUNS.get(nth).map(|run| shown(&run.test())).transpose()
}

#[wasm_bindgen]
impl ProgramRun {
    /// Lets `Causes` read this run. Call it before the first step.
    pub fn keep_transcript(&mut self) {
        if let Some(adapter) = self.run_mut().adapter_as_mut::<Cs3700Adapter>() {
            adapter.keep_transcript();
        }
    }

    /// The test to run instead, if the fault in this `nth` run of milestones has spared the leader.
    pub fn test_against_leader(&self, nth: usize, seed: f64) -> Result<Option<String>, JsValue> {
        let seed = whole(seed, "seed")?;
        let view = View::of(self.run());
        Ok(view.zip(RUNS.get(nth)).and_then(|(view, run)| run.test_against_leader(&view, seed)))
    }

    /// Ends the run once the program has done as much work as a search allows.
    pub fn limit_work(&mut self) {
        self.run_mut().limit = Work::OF_SEARCH;
    }
}

/// The problems of one run, while a replay finds their lines.
#[wasm_bindgen]
#[derive(Default)]
pub struct Causes {
    problems: Vec<Problem>,
    paths: Paths,
    /// About the first problem.
    inquiry: Option<Inquiry>,
}

#[wasm_bindgen]
impl Causes {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Takes the problems of a finished test.
    pub fn judge_test(&mut self, run: &ProgramRun) {
        self.problems = View::of(run.run()).map_or_default(|view| failures::of_test(&view));
    }

    /// Takes the problem of the `nth` run of milestones, and then its warnings. Returns nothing while that run has to go on.
    pub fn judge_milestones(
        &mut self,
        run: &ProgramRun,
        nth: usize,
    ) -> Result<Option<Ts<MilestoneVerdict>>, JsValue> {
        let (Some(view), Some(milestones)) = (View::of(run.run()), RUNS.get(nth)) else {
            return Err(bad("run", "this run shows no milestones".into()));
        };
        let Some(mut verdict) = milestones.verdict(&view) else { return Ok(None) };
        self.problems.extend(verdict.problem.take());
        self.problems.append(&mut verdict.warnings);
        shown(&verdict).map(Some)
    }

    /// The steps whose lines the replay has to record, counted from 0 over all processes.
    pub fn steps(&self) -> Vec<usize> {
        self.problems.iter().flat_map(Problem::steps).collect()
    }

    /// `lines` is JSON. A path that cannot be read marks no line.
    pub fn add_path(&mut self, step: usize, replica: String, at: f64, lines: &str) {
        self.paths.moments.insert(step, (replica, at as u64));
        if let Ok(lines) = serde_json::from_str(lines) {
            self.paths.by_step.insert(step, lines);
        }
    }

    pub fn add_file(&mut self, name: String, text: &str) {
        self.paths.sources.insert(name, Source::new(text));
    }

    /// Starts to ask the run about its first problem. Call it once all paths and files are added.
    pub fn inquire(&mut self, outline: &Ts<RunOutline>) -> Result<(), JsValue> {
        let code = Code::new(internal(outline)?);
        self.inquiry = self.problems.first_mut().map(|problem| Inquiry::new(problem, &self.paths, code));
        Ok(())
    }

    /// What the next replay has to observe, if one is needed.
    pub fn watch(&self) -> Result<Option<Ts<ReplayWatch>>, JsValue> {
        self.inquiry.as_ref().and_then(Inquiry::watch).as_ref().map(shown).transpose()
    }

    pub fn add_facts(&mut self, facts: &Ts<ReplayFacts>) -> Result<(), JsValue> {
        if let Some(inquiry) = &mut self.inquiry {
            inquiry.take(internal(facts)?, &self.paths);
        }
        Ok(())
    }

    /// None after the last problem.
    pub fn report(&self, nth: usize) -> Result<Option<Ts<ProblemReport>>, JsValue> {
        if let (0, Some(inquiry)) = (nth, &self.inquiry) {
            return shown(&inquiry.report).map(Some);
        }
        self.problems.get(nth).map(|problem| shown(&problem.report(&self.paths))).transpose()
    }
}

/// Whether a search's bug needs the line that a milestone finds.
#[wasm_bindgen]
pub fn is_vague(bug: &Ts<BugReport>) -> Result<bool, JsValue> {
    let bug: BugReport = object(bug, "bug")?;
    Ok(bug.is_vague())
}
