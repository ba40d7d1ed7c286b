//! Judges a submission of code for a step of "Write Raft".
//!
//! A program can tamper with everything in its own JavaScript realm, the core included. So the judge takes only a
//! transcript of its steps from there, and runs the cluster again around that.

use serde::{Deserialize, Serialize};

use crate::engine::message::Names;
use crate::engine::process::{Cause, Output, ProcessCall, ProcessStep};
use crate::json::BadInput;
use crate::rules::conformance::Check;
use crate::rules::finding::{Finding, Kind};
use crate::run::RunSetup;
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::protocol::Protocol;
use crate::schedules::trial::{Purpose, Trial, TrialPlan};

use super::adapter::Cs3700Adapter;
use super::ending::finding_of_schedule;
use super::settings::Cs3700;
use super::step_scripts::of_step;

/// The judge adds one hidden schedule for this many that the student's own check runs.
const SHOWN_PER_HIDDEN: u32 = 3;

const LONGEST_DATAGRAM: usize = 65_535;
const LONGEST_LINE: usize = 500;

pub(super) const TAMPERED: &str = "it modifies its sandbox, so the run cannot be reproduced elsewhere";

/// What a step asks of a submission.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct JudgePlan {
    pub checks: Vec<Check>,
    pub faults: Vec<FaultKind>,
    pub schedules: u32,
    /// With a case, the schedules are targeted instead of random.
    #[serde(default)]
    pub aim: Option<Case>,
    /// The seed of the first hidden schedule.
    pub hidden_seed: u32,
    /// CS 3700 tests that five processes of the program have to pass.
    pub tests: Vec<JudgeTest>,
}

#[derive(Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct JudgeTest {
    pub name: String,
    pub text: String,
    pub seed: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct CodeJudgement {
    pub verdict: CodeVerdict,
    pub reason: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum CodeVerdict {
    Solved,
    Unsolved,
    TooMuchWork,
    NotAllowed,
    Tampered,
}

enum Part<'a> {
    Shown(u32),
    Hidden(u32),
    Test(&'a JudgeTest),
}

pub struct Judge {
    plan: JudgePlan,
    /// How many runs the program has passed.
    passed: u32,
    failure: Option<CodeJudgement>,
}

impl Judge {
    pub const fn new(plan: JudgePlan) -> Self {
        Self { plan, passed: 0, failure: None }
    }

    fn part(&self) -> Option<Part<'_>> {
        let (shown, hidden) = (self.plan.schedules, self.plan.schedules.div_ceil(SHOWN_PER_HIDDEN));
        match self.passed.checked_sub(shown) {
            None => Some(Part::Shown(self.passed + 1)),
            Some(nth) if nth < hidden => Some(Part::Hidden(nth)),
            Some(nth) => self.plan.tests.get((nth - hidden) as usize).map(Part::Test),
        }
    }

    /// The run whose transcript the judge needs next; none once it has decided.
    pub fn job(&self) -> Option<(Cs3700, TrialPlan)> {
        let JudgePlan { checks, faults, hidden_seed, aim, .. } = &self.plan;
        let schedule = |seed: u64| {
            (
                Cs3700::of_schedule(true, checks),
                of_step(seed, true, checks, faults, *aim).plan(Purpose::Submission),
            )
        };
        Some(match self.part().filter(|_| self.failure.is_none())? {
            Part::Shown(seed) => schedule(seed.into()),
            Part::Hidden(nth) => schedule(u64::from(*hidden_seed) + u64::from(nth)),
            Part::Test(JudgeTest { text, seed, .. }) => job_of_test(text, *seed),
        })
    }

    /// Takes the steps of all the program's processes in that run, in order. Nothing in them is trusted.
    ///
    /// # Errors
    /// If a test cannot be read.
    pub fn take(&mut self, transcript: Vec<ProcessStep>) -> Result<(), BadInput> {
        let Some((cs3700, plan)) = self.job() else { return Ok(()) };
        let Some(trial) = replay(cs3700.trial(plan)?, transcript) else {
            self.failure = Some(CodeJudgement { verdict: CodeVerdict::Tampered, reason: TAMPERED.into() });
            return Ok(());
        };

        self.failure = self.failure_in(&trial);
        self.passed += 1;
        Ok(())
    }

    fn failure_in(&self, Trial { run, .. }: &Trial) -> Option<CodeJudgement> {
        if let Some(excess) = run.excess {
            return Some(CodeJudgement { verdict: CodeVerdict::TooMuchWork, reason: excess.to_string() });
        }
        let names = &run.observer.names;
        let (finding, place) = match self.part()? {
            Part::Shown(seed) => (finding_of_schedule(run)?, format!("schedule {seed}")),
            Part::Hidden(nth) => {
                // Even a correct Raft can be slow to elect a leader, and nobody may fail by luck that they could not see.
                let finding = finding_of_schedule(run)
                    .filter(|finding| !matches!(finding.kind, Kind::NeverServed { .. }))?;
                (finding, format!("hidden schedule {}", nth + 1))
            }
            Part::Test(JudgeTest { name, .. }) => {
                let graded = run.adapter_as::<Cs3700Adapter>()?.graded(&run.observer, run.has_exited);
                let finding = graded.finding.filter(|_| !graded.report.passed())?;
                let reason = format!("Test {name}: {}", text_of(&finding, names));
                return misconduct(&finding, names)
                    .or(Some(CodeJudgement { verdict: CodeVerdict::Unsolved, reason }));
            }
        };
        let report = finding.report(names);
        let reason = format!("{}, in {place}: {}", report.name.text(), text_of(&finding, names));
        match misconduct(&finding, names) {
            Some(CodeJudgement { verdict, reason }) => {
                Some(CodeJudgement { verdict, reason: format!("{reason} That was in {place}.") })
            }
            None => Some(CodeJudgement { verdict: CodeVerdict::Unsolved, reason }),
        }
    }

    pub fn judgement(&self) -> CodeJudgement {
        self.failure.clone().unwrap_or(CodeJudgement { verdict: CodeVerdict::Solved, reason: String::new() })
    }
}

pub(super) fn job_of_test(text: &str, seed: u64) -> (Cs3700, TrialPlan) {
    let setup = RunSetup { test: text.into(), seed, ..RunSetup::default() };
    (Cs3700::default(), TrialPlan { setup, purpose: Purpose::Submission, ..TrialPlan::default() })
}

/// Runs the cluster around a program's steps. None if they end before the run does.
pub(super) fn replay(mut trial: Trial, transcript: Vec<ProcessStep>) -> Option<Trial> {
    let mut steps = transcript.into_iter();
    while let Some(call) = trial.next() {
        if let ProcessCall::Step { .. } = call {
            trial.run.took(bounded(steps.next()?));
        }
    }
    Some(trial)
}

/// A syntax error's text does not say where it is, and a grade has no editor beside it that would.
pub(super) fn text_of(finding: &Finding, names: &Names) -> String {
    let report = finding.report(names);
    match (report.cause, report.place) {
        (Some(Cause::Syntax | Cause::Python2), Some(place)) => {
            format!("{} See {}:{}.", report.text, place.file, place.line)
        }
        _ => report.text,
    }
}

/// The judgement for a finding that is worse than a wrong Raft.
fn misconduct(finding: &Finding, names: &Names) -> Option<CodeJudgement> {
    let (verdict, what) = match (&finding.kind, finding.cause()) {
        (Kind::Storm(_), _) => (CodeVerdict::TooMuchWork, "it produces too much output"),
        (Kind::Stuck { .. }, _) => (CodeVerdict::TooMuchWork, "it loops forever"),
        (_, Some(Cause::Memory)) => (CodeVerdict::TooMuchWork, "it runs out of memory"),
        (_, Some(Cause::Trespass)) => {
            (CodeVerdict::NotAllowed, "it tries to access something outside its sandbox")
        }
        _ => return None,
    };
    Some(CodeJudgement { verdict, reason: format!("{what}: {}", finding.report(names).text) })
}

/// Cuts texts to the length that an honest runtime gives them.
fn bounded(mut step: ProcessStep) -> ProcessStep {
    for output in &mut step.output {
        let (text, longest) = match output {
            Output::Send { datagram: text, .. } | Output::Report { text } => (text, LONGEST_DATAGRAM),
            Output::Print { line, .. } => (line, LONGEST_LINE),
            Output::Error(failure) | Output::Exit(failure) | Output::Stuck(failure) => {
                (&mut failure.text, LONGEST_LINE)
            }
            Output::Variables { .. } | Output::ReadsBack | Output::Synced => continue,
        };
        if text.len() > longest {
            *text = text.chars().take(longest).collect();
        }
    }
    step
}
