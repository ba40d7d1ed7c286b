//! Judges a run in real time with the same milestones and causes as a run in virtual time.

use serde::{Deserialize, Serialize};

use crate::json::BadInput;
use crate::raft::Micros;
use crate::run::{Run, RunSetup};

use super::adapter::{Cs3700Adapter, LOOPBACK};
use super::causes::lookup::Paths;
use super::causes::problem::{Problem, ProblemReport};
use super::causes::view::View;
use super::causes::{failures, requests};
use super::live::ExamNote;
use super::milestones::list::{MilestoneVerdict, RUNS};

/// A computer that holds the grader up for this long in one run can also make replicas miss their deadlines.
const MAX_LAG: Micros = Micros(1_000_000);

/// No election timeout that passes the CS 3700 tests is this long.
const MAX_SILENCE: Micros = Micros(5_000_000);

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct LiveRun {
    test: String,
    seed: u64,
    notes: Vec<ExamNote>,
    is_over: bool,
    /// For how long the computer has held up the grader, in total.
    lag_ms: f64,
}

#[derive(Serialize)]
#[serde(tag = "do", rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum LiveMilestones {
    Continue,
    /// This test is the same up to the time `before`, in µs. Its partition then cuts off the present leader.
    Switch {
        test: String,
        before: u64,
    },
    Stop {
        verdict: Box<MilestoneVerdict>,
        /// At most one.
        problems: Vec<ProblemReport>,
        warnings: Vec<ProblemReport>,
    },
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct LiveTest {
    /// Why the test has failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    problem: Option<ProblemReport>,
    may_be_bad_luck: bool,
    may_be_lag: bool,
}

impl LiveRun {
    /// # Errors
    /// If the test cannot be read, or the run is too long.
    pub fn judge_milestones(self, nth: usize) -> Result<LiveMilestones, BadInput> {
        let milestones = RUNS.get(nth).ok_or_else(|| refusal("it shows no milestones"))?;
        let (seed, lag) = (self.seed, self.lag());
        let run = self.observed()?;
        let view = view_of(&run)?;

        let Some(mut verdict) = milestones.verdict(&view) else {
            return Ok(match milestones.test_against_present_leader(&view, seed) {
                Some((test, before)) => LiveMilestones::Switch { test, before: before.0 },
                None => LiveMilestones::Continue,
            });
        };

        if may_explain(lag, &view) && is_only_late(&view) {
            verdict.excuse_deadline("it missed a deadline, but this computer was too busy to keep time");
        }

        let problems = verdict.problem.iter().map(without_lines).collect();
        let warnings = verdict.warnings.iter().map(without_lines).collect();
        Ok(LiveMilestones::Stop { verdict: verdict.into(), problems, warnings })
    }

    /// # Errors
    /// If the test cannot be read, or the run is too long.
    pub fn judge_test(self) -> Result<LiveTest, BadInput> {
        let lag = self.lag();
        let run = self.observed()?;
        let view = view_of(&run)?;

        let graded = view.adapter.graded(&run.observer, false);
        let problems = if graded.report.passed() { Vec::new() } else { failures::of_test(&view) };
        let may_be_bad_luck = graded.may_be_bad_luck();

        Ok(LiveTest {
            problem: problems.first().map(without_lines),
            may_be_bad_luck,
            may_be_lag: may_explain(lag, &view)
                && (may_be_bad_luck || is_only_late(&view) && graded.report.counts.incorrect == 0),
        })
    }

    fn lag(&self) -> Micros {
        Micros((self.lag_ms * 1_000.0).round() as u64)
    }

    fn observed(self) -> Result<Run, BadInput> {
        let mut adapter = Cs3700Adapter::new(&self.test, self.seed)?;
        adapter.keep_transcript();

        let observer = adapter.observe(self.notes, false);
        let now = adapter.transcript.as_ref().map_or(Micros::ZERO, |transcript| transcript.now);

        let mut run = Run::new(adapter, observer, &RunSetup::default(), LOOPBACK, 0);
        run.now = now;
        run.is_over = self.is_over;
        Ok(run)
    }
}

/// Lag delays an election. It does not explain why the replicas send each other nothing in the time that is left.
fn may_explain(lag: Micros, view: &View<'_>) -> bool {
    let since = view.transcript.crashes.last().map_or(Micros::ZERO, |&(at, _)| at);
    let is_silent = !view.peer_messages(since).any(|one| view.is_up(one.from) && !one.arrivals.is_empty());
    let had_time = since.after(lag).after(MAX_SILENCE) <= view.run.now;

    lag >= MAX_LAG && !(is_silent && had_time)
}

/// No lag explains a crash, an invalid message or a wrong value.
fn is_only_late(view: &View<'_>) -> bool {
    view.transcript.errors.is_empty()
        && failures::invalid_message(view).is_none()
        && requests::wrong_value(view, &view.operations(&|_| true)).is_none()
}

fn without_lines(problem: &Problem) -> ProblemReport {
    problem.report(&Paths::default())
}

fn view_of(run: &Run) -> Result<View<'_>, BadInput> {
    View::of(run).ok_or_else(|| refusal("it has too many messages to be judged"))
}

fn refusal(why: &str) -> BadInput {
    BadInput::new("run".into(), why.into())
}
