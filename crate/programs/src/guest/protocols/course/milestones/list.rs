//! The milestones, the runs that show them, and the verdict on such a run.

use serde::Serialize;

use crate::guest::engine::process::Cause;
use crate::guest::protocols::course::causes::failures;
use crate::guest::protocols::course::causes::problem::Problem;
use crate::guest::protocols::course::causes::view::View;
use crate::raft::Micros;

use super::faults::{self, FAULT, HEAL, START};
use super::outcome::Outcome;
use super::steady;

/// Within the course's range, and slow enough that requests arrive one by one.
const REQUESTS_PER_SECOND: u64 = 8;

struct Milestone {
    /// Stored, and part of `--json`.
    id: &'static str,
    title: &'static str,
    judge: fn(&View<'_>) -> Outcome,
}

pub struct MilestoneRun {
    name: &'static str,
    events: &'static [(&'static str, Micros)],
    /// Only a program that fails or cannot be judged runs this long.
    end: Micros,
    milestones: &'static [Milestone],
}

#[rustfmt::skip]
pub const RUNS: [MilestoneRun; 3] = [
    MilestoneRun {
        name: "without faults",
        events: &[],
        end: Micros(18_000_000),
        milestones: &[
            Milestone { id: "stays-up", title: "stays up and sends valid messages", judge: steady::stays_up },
            Milestone { id: "elects", title: "elects a leader", judge: steady::elects_leader },
            Milestone { id: "redirects", title: "sends clients to the leader", judge: steady::redirects },
            Milestone { id: "answers", title: "answers a put and a get", judge: steady::answers },
            Milestone { id: "overwrites", title: "overwrites a key", judge: steady::overwrites },
            Milestone { id: "replicates", title: "replicates before answering", judge: steady::replicates },
        ],
    },
    MilestoneRun {
        name: "with a crash",
        events: &[("kill_leader", FAULT)],
        end: Micros(23_000_000),
        milestones: &[
            Milestone { id: "elects-again", title: "elects again after a crash", judge: faults::elects_again },
            Milestone { id: "keeps-data", title: "keeps serving its data after a crash", judge: faults::keeps_data },
        ],
    },
    MilestoneRun {
        name: "with a partition",
        events: &[("part_hard", FAULT), ("part_end", HEAL)],
        end: Micros(27_000_000),
        milestones: &[
            Milestone { id: "repairs-log", title: "repairs a log after a partition", judge: faults::repairs_log },
        ],
    },
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum StageStatus {
    Passed,
    Failed,
    /// It ran, but cannot be judged.
    Unknown,
    NotChecked,
}

/// A row of the check: a milestone, the tests or the search.
#[derive(Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct CheckStage {
    id: &'static str,
    title: &'static str,
    status: StageStatus,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<&'static str>,
}

/// A run as a test file, with its milestones still unchecked.
#[derive(Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct MilestoneTest {
    name: &'static str,
    text: String,
    stages: Vec<CheckStage>,
}

/// Why a run says nothing about a program's Raft.
#[derive(Clone, Copy, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum CheckObstacle {
    #[serde(rename = "does not compile")]
    DoesNotCompile,
    #[serde(rename = "not tried")]
    NotTried,
}

#[derive(Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct MilestoneVerdict {
    stages: Vec<CheckStage>,
    #[serde(skip_serializing_if = "Option::is_none")]
    obstacle: Option<CheckObstacle>,
    #[serde(skip)]
    pub problem: Option<Problem>,
}

impl MilestoneRun {
    pub fn test(&self) -> MilestoneTest {
        let since_start = |time: Micros| (time.0 - START.0) / 1_000_000;
        let events = self
            .events
            .iter()
            .map(|&(kind, at)| format!(r#"{{"type":"{kind}","time":{}}}"#, since_start(at)));
        let events = Vec::from_iter(events).join(",");
        let lifetime = since_start(self.end);
        let requests = lifetime * REQUESTS_PER_SECOND;

        // So short a test would fail on the gets that clients cannot make before their first put.
        let limits = r#"{"maximum_get_generation_fail_fraction":1}"#;
        let text = format!(
            r#"{{"lifetime":{lifetime},"replicas":5,"requests":{requests},"mix":0.4,"end_wait":0,"events":[{events}],"tests":{limits}}}"#
        );
        MilestoneTest { name: self.name, text, stages: self.unchecked() }
    }

    fn unchecked(&self) -> Vec<CheckStage> {
        let stage = |&Milestone { id, title, .. }| CheckStage {
            id,
            title,
            status: StageStatus::NotChecked,
            note: None,
        };
        self.milestones.iter().map(stage).collect()
    }

    /// None while the rest of the run can change the verdict.
    pub fn verdict(&self, view: &View<'_>) -> Option<MilestoneVerdict> {
        let mut verdict = MilestoneVerdict { stages: self.unchecked(), obstacle: None, problem: None };

        for error in &view.transcript.errors {
            verdict.obstacle = match error.failure.cause {
                Some(Cause::Syntax) => Some(CheckObstacle::DoesNotCompile),
                Some(cause) if cause.is_ours() => Some(CheckObstacle::NotTried),
                _ => continue,
            };
            verdict.problem = Some(failures::of_error(view, error));
            return Some(verdict);
        }

        let mut death = failures::death(view);
        let is_cut_short = view.run.now < self.end;
        for (nth, milestone) in self.milestones.iter().enumerate() {
            let mut outcome = (milestone.judge)(view);

            // After a fault, an exit counts against the first milestone that the program has not reached.
            let is_reached = matches!(outcome, Outcome::Passed)
                && !self.events.is_empty()
                && nth + 1 < self.milestones.len();
            if !is_reached && let Some(problem) = death.take() {
                outcome = Outcome::Failed(problem);
            }

            let stage = &mut verdict.stages[nth];
            match outcome {
                Outcome::Passed => stage.status = StageStatus::Passed,
                Outcome::Overdue(_) | Outcome::Unknown(_) if !view.run.is_over => return None,
                Outcome::Overdue(_) | Outcome::Unknown(_) if is_cut_short => {
                    stage.status = StageStatus::Unknown;
                    stage.note = Some("the run ended early, after too many messages or too much work");
                }
                Outcome::Unknown(why) => {
                    stage.status = StageStatus::Unknown;
                    stage.note = Some(why);
                }
                Outcome::Failed(problem) | Outcome::Overdue(problem) => {
                    stage.status = StageStatus::Failed;
                    verdict.problem = Some(failures::with_thread_error(view, problem));
                    break;
                }
            }
        }
        Some(verdict)
    }
}
