//! Grades a whole program on one of the CS 3700 tests, from transcripts as in `judge.rs`.
//!
//! The CS 3700 grader can fail a correct Raft in two ways. It rejects some linearizable answers, which we accept. And
//! slow elections can leave too many requests unanswered, so such a failure counts only if it happens on every seed.

use serde::Serialize;

use crate::engine::process::{Cause, ProcessStep};
use crate::json::BadInput;
use crate::rules::finding::{Finding, Kind};
use crate::schedules::protocol::Protocol;
use crate::schedules::trial::{Trial, TrialPlan};

use super::adapter::Cs3700Adapter;
use super::judge::{JudgeTest, TAMPERED, job_of_test, replay, text_of};
use super::settings::Cs3700;

/// A program that fails this many seeds in a row is not just unlucky.
const MAX_SEEDS: usize = 5;

const OVERLAP: &str =
    "The course’s grader would reject a get that overlapped a put, but every answer was linearizable.";

const MISSING_FILE: &str = "The file may be missing only in our sandbox.";

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct TestJudgement {
    verdict: TestVerdict,
    reason: String,
    /// The seed that shows the reason.
    seed: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum TestVerdict {
    Solved,
    Unsolved,
    /// The run says nothing about the program's Raft.
    Unjudged,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Outcome {
    Passed,
    /// The CS 3700 grader rejects only answers that Raft allows.
    PassedWithOverlap,
    MaybeUnlucky(String),
    Failed(String),
    Unjudged(String),
}

pub struct TestJudge {
    test: JudgeTest,
    /// One for each seed, from the test's own on.
    outcomes: Vec<Outcome>,
}

impl TestJudge {
    pub const fn new(test: JudgeTest) -> Self {
        Self { test, outcomes: Vec::new() }
    }

    /// The run whose transcript the judge needs next; none once it has decided.
    pub fn job(&self) -> Option<(Cs3700, TrialPlan)> {
        let seed = self.test.seed + self.outcomes.len() as u64;
        self.judgement().is_none().then(|| job_of_test(&self.test.text, seed))
    }

    /// # Errors
    /// If the test cannot be read.
    pub fn take(&mut self, transcript: Vec<ProcessStep>) -> Result<(), BadInput> {
        let Some((cs3700, plan)) = self.job() else { return Ok(()) };

        let trial = replay(cs3700.trial(plan)?, transcript);
        let outcome = trial.as_ref().and_then(outcome_of);
        self.outcomes.push(outcome.unwrap_or_else(|| Outcome::Unjudged(TAMPERED.into())));
        Ok(())
    }

    pub fn judgement(&self) -> Option<TestJudgement> {
        let runs = self.outcomes.len();

        let (verdict, reason) = match self.outcomes.last()? {
            Outcome::Passed if runs == 1 => (TestVerdict::Solved, String::new()),
            Outcome::PassedWithOverlap if runs == 1 => (TestVerdict::Solved, OVERLAP.into()),
            Outcome::Passed | Outcome::PassedWithOverlap => {
                let reason = format!("{} of {runs} seeds failed, but that may have been bad luck.", runs - 1);
                (TestVerdict::Solved, reason)
            }
            Outcome::MaybeUnlucky(reason) if runs == MAX_SEEDS => {
                (TestVerdict::Unsolved, format!("All {runs} seeds failed. {reason}"))
            }
            Outcome::MaybeUnlucky(_) => return None,
            Outcome::Failed(reason) => (TestVerdict::Unsolved, reason.clone()),
            Outcome::Unjudged(reason) => (TestVerdict::Unjudged, reason.clone()),
        };
        Some(TestJudgement { verdict, reason, seed: self.test.seed + runs as u64 - 1 })
    }
}

fn outcome_of(Trial { run, .. }: &Trial) -> Option<Outcome> {
    // These limits are ours, so CS 3700 might still pass the program.
    if let Some(excess) = run.excess {
        return Some(Outcome::Unjudged(excess.to_string()));
    }

    let graded = run.adapter_as::<Cs3700Adapter>()?.graded(&run.observer, run.has_exited);
    if graded.report.passed() {
        return Some(Outcome::Passed);
    }
    if graded.fails_only_by_overlaps() {
        return Some(Outcome::PassedWithOverlap);
    }

    let names = &run.observer.names;
    if let Some(obstacle) = run.observer.findings().find(|finding| finding.cause().is_some_and(prevents_run))
    {
        return Some(Outcome::Unjudged(text_of(obstacle, names)));
    }
    if let Some(missing) = run.observer.findings().find(|finding| misses_file(finding)) {
        return Some(Outcome::Unjudged(format!("{} {MISSING_FILE}", text_of(missing, names))));
    }

    let reason = graded.finding.as_ref().map_or_default(|finding| text_of(finding, names));
    Some(if graded.may_be_bad_luck() { Outcome::MaybeUnlucky(reason) } else { Outcome::Failed(reason) })
}

/// CS 3700 has no memory limit.
const fn prevents_run(cause: Cause) -> bool {
    cause.is_ours() || matches!(cause, Cause::Syntax | Cause::Memory)
}

/// In CS 3700, `make` runs first and all replicas share one folder. This is no [`Cause`], because the debugger
/// reports it as an ordinary error.
fn misses_file(finding: &Finding) -> bool {
    matches!(&finding.kind, Kind::Failed { text, .. } if text.contains("FileNotFoundError"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each letter is a run: passed, maybe unlucky, or failed.
    fn verdict_after(runs: &str) -> Option<(TestVerdict, u64)> {
        let mut judge = TestJudge::new(JudgeTest { name: String::new(), text: String::new(), seed: 1 });
        judge.outcomes.extend(runs.chars().map(|run| match run {
            'p' => Outcome::Passed,
            'u' => Outcome::MaybeUnlucky(String::new()),
            _ => Outcome::Failed(String::new()),
        }));
        judge.judgement().map(|judgement| (judgement.verdict, judgement.seed))
    }

    #[test]
    fn only_bad_luck_gets_further_seeds() {
        assert_eq!(verdict_after("p"), Some((TestVerdict::Solved, 1)));
        assert_eq!(verdict_after("f"), Some((TestVerdict::Unsolved, 1)));
        assert_eq!(verdict_after("uuuu"), None);
        assert_eq!(verdict_after("uuf"), Some((TestVerdict::Unsolved, 3)));
        assert_eq!(verdict_after("uuuup"), Some((TestVerdict::Solved, 5)));
        assert_eq!(verdict_after("uuuuu"), Some((TestVerdict::Unsolved, 5)));
    }
}
