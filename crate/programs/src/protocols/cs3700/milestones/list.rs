//! The milestones, the runs that show them, and the verdict on such a run.

use serde::Serialize;

use crate::cs3700::{Exam, TestFile};
use crate::engine::process::Cause;
use crate::protocols::cs3700::causes::problem::Problem;
use crate::protocols::cs3700::causes::view::View;
use crate::protocols::cs3700::causes::{failures, tiers};
use crate::raft::Micros;
use crate::report::words::seconds;

use super::faults::{self, FAULT, FOLLOWERS_CUT_OFF, HEAL, START};
use super::outcome::MilestoneOutcome;
use super::steady;

/// Within CS 3700's range, and slow enough that requests arrive one by one.
const REQUESTS_PER_SECOND: u64 = 8;

/// Two of five partitions cut off a given replica, so one of this many draws does.
const MAX_DRAWS: usize = 40;

const REPLICATES: &str = "replicates";
const ELECTS_AGAIN: &str = "elects-again";

struct Milestone {
    /// Stored, and part of `--json`.
    id: &'static str,
    title: &'static str,
    judge: fn(&View<'_>) -> MilestoneOutcome,
}

pub struct MilestoneRun {
    name: &'static str,
    events: &'static [(&'static str, Micros)],
    /// Only a program that fails or cannot be judged runs this long.
    end: Micros,
    milestones: &'static [Milestone],
}

/// A run that repeats the milestones of the one before it can only make them fail.
#[rustfmt::skip]
pub const RUNS: [MilestoneRun; 4] = [
    MilestoneRun {
        name: "without faults",
        events: &[],
        end: Micros(18_000_000),
        milestones: &[
            // An exit or an invalid message fails the first milestone of any run.
            Milestone { id: "stays-up", title: "stays up and sends valid messages", judge: |_| MilestoneOutcome::Passed },
            Milestone { id: "elects", title: "elects a leader", judge: steady::elects_leader },
            Milestone { id: "redirects", title: "sends clients to the leader", judge: steady::redirects },
            Milestone { id: "answers", title: "answers a put and a get", judge: steady::answers },
            Milestone { id: "overwrites", title: "overwrites a key", judge: steady::overwrites },
            Milestone { id: REPLICATES, title: "replicates before answering", judge: steady::replicates },
        ],
    },
    MilestoneRun {
        name: "with a crash",
        events: &[("kill_leader", FAULT)],
        end: Micros(23_000_000),
        milestones: &[
            Milestone { id: ELECTS_AGAIN, title: "elects again after a crash", judge: faults::elects_again },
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
    MilestoneRun {
        name: "with a partition and later crashes",
        events: &[
            ("part_easy", FOLLOWERS_CUT_OFF.start),
            ("part_end", FOLLOWERS_CUT_OFF.end),
            ("kill_leader", Micros(12_000_000)),
            ("kill_leader", Micros(16_000_000)),
        ],
        end: Micros(20_000_000),
        milestones: &[
            Milestone { id: "repairs-log", title: "repairs a log after a partition", judge: faults::keeps_missed_values },
        ],
    },
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum StageStatus {
    Passed,
    Failed,
    /// It works with a mistake that the CS 3700 grader accepts.
    Warning,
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
    /// Whether that obstacle only exists in virtual time.
    #[serde(rename = "mayRunInRealTime")]
    may_run_in_real_time: bool,
    #[serde(skip)]
    pub problem: Option<Problem>,
    #[serde(skip)]
    pub warnings: Vec<Problem>,
}

impl MilestoneVerdict {
    /// Leaves the milestone that has failed without a verdict. An `ok` without replication is early, not late.
    pub fn excuse_deadline(&mut self, why: &'static str) {
        if let Some(stage) = self.stages.iter_mut().find(|stage| stage.status == StageStatus::Failed)
            && stage.id != REPLICATES
        {
            stage.status = StageStatus::Unknown;
            stage.note = Some(why);
            self.problem = None;
        }
    }
}

impl MilestoneRun {
    pub fn test(&self) -> MilestoneTest {
        MilestoneTest { name: self.name, text: self.test_text(1), stages: self.unchecked() }
    }

    /// Has each `part_hard` so many times. Only the last one of those counts.
    fn test_text(&self, draws: usize) -> String {
        let since_start = |time: Micros| (time.0 - START.0) / 1_000_000;
        let events = self.events.iter().flat_map(|&(kind, at)| {
            let event = format!(r#"{{"type":"{kind}","time":{}}}"#, since_start(at));
            vec![event; if kind == "part_hard" { draws } else { 1 }]
        });
        let events = Vec::from_iter(events).join(",");
        let lifetime = since_start(self.end);
        let requests = lifetime * REQUESTS_PER_SECOND;

        // So short a test would fail on the gets that clients cannot make before their first put.
        let limits = r#"{"maximum_get_generation_fail_fraction":1}"#;
        format!(
            r#"{{"lifetime":{lifetime},"replicas":5,"requests":{requests},"mix":0.4,"end_wait":0,"slow_storms":true,"events":[{events}],"tests":{limits}}}"#
        )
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

    /// The grader draws its partition at random. If that has spared the leader, this is a test with the same beginning,
    /// whose partition cuts the leader off.
    pub fn test_against_leader(&self, view: &View<'_>, seed: u64) -> Option<String> {
        self.test_against(view.name(faults::spared_leader(view)?), seed)
    }

    /// The same for a run that cannot be repeated. It has to switch to this test before the time that comes with it.
    pub fn test_against_present_leader(&self, view: &View<'_>, seed: u64) -> Option<(String, Micros)> {
        if view.run.now >= FAULT {
            return None;
        }

        let leader = view.name(faults::leader_by(view, FAULT)?);
        Some((self.test_against(leader, seed)?, FAULT))
    }

    fn test_against(&self, leader: &str, seed: u64) -> Option<String> {
        if self.events.iter().all(|&(kind, _)| kind != "part_hard") {
            return None;
        }

        let mut exam = Exam::new(&TestFile::read(&self.test_text(1)).ok()?, seed);

        let draws = (1..=MAX_DRAWS).find(|_| {
            exam.act(r#"{"do":"part_hard"}"#, 0.0);
            exam.partition().all(|name| name != leader)
        })?;
        Some(self.test_text(draws))
    }

    /// None while the rest of the run can change the verdict.
    pub fn verdict(&self, view: &View<'_>) -> Option<MilestoneVerdict> {
        let mut verdict = MilestoneVerdict {
            stages: self.unchecked(),
            obstacle: None,
            may_run_in_real_time: false,
            problem: None,
            warnings: Vec::new(),
        };

        for error in &view.transcript.errors {
            verdict.obstacle = match error.failure.cause {
                Some(Cause::Syntax) => Some(CheckObstacle::DoesNotCompile),
                Some(cause) if cause.is_ours() => Some(CheckObstacle::NotTried),
                _ => continue,
            };
            verdict.may_run_in_real_time =
                !matches!(error.failure.cause, Some(Cause::Syntax | Cause::UnixSocket));
            verdict.problem = Some(failures::of_error(view, error));
            return Some(verdict);
        }

        let death = failures::death(view).map(|problem| failures::with_last_message(view, problem));
        let mut fatal = death.or_else(|| failures::invalid_message(view));
        let is_cut_short = view.run.now < self.end;
        for (nth, milestone) in self.milestones.iter().enumerate() {
            let mut outcome = (milestone.judge)(view);

            // A new leader that exits cannot show that it lasts, but its election has worked.
            if milestone.id == ELECTS_AGAIN
                && !matches!(outcome, MilestoneOutcome::Passed)
                && fatal.as_ref().is_some_and(|problem| faults::has_new_leader_before(view, problem.at))
            {
                outcome = MilestoneOutcome::Passed;
                verdict.stages[nth].note = Some("a new leader appeared before the error");
            }

            // After a fault, an exit or an invalid message counts against the first milestone that the program has not reached.
            let is_reached = matches!(outcome, MilestoneOutcome::Passed)
                && !self.events.is_empty()
                && nth + 1 < self.milestones.len();
            if !is_reached && let Some(problem) = fatal.take() {
                if self.events.first().is_some_and(|&(_, fault)| problem.at < fault) {
                    verdict.stages[nth].note = Some("an error came before the run's first fault");
                }

                let run = format!("In a run {}:", self.name);
                outcome = MilestoneOutcome::Failed(if self.events.is_empty() {
                    problem
                } else {
                    problem.after(&run)
                });
            }

            let stage = &mut verdict.stages[nth];
            match outcome {
                MilestoneOutcome::Passed => stage.status = StageStatus::Passed,
                MilestoneOutcome::Overdue(_) | MilestoneOutcome::Unknown(_) if !view.run.is_over => {
                    return None;
                }
                MilestoneOutcome::Overdue(_) | MilestoneOutcome::Unknown(_)
                    if is_cut_short && view.has_hit_message_limit() =>
                {
                    let when = format!(
                        "The run ends at {}, at the grader's limit of messages.",
                        seconds(view.run.now)
                    );
                    stage.status = StageStatus::Failed;
                    stage.note = Some("a storm of messages ended the run before that");
                    verdict.problem = Some(tiers::messages(view).after(&when));
                    break;
                }
                MilestoneOutcome::Overdue(_) | MilestoneOutcome::Unknown(_) if is_cut_short => {
                    stage.status = StageStatus::Unknown;
                    stage.note = Some("the run ended early, after too much work");
                }
                MilestoneOutcome::Warning(problem, note) => {
                    stage.status = StageStatus::Warning;
                    stage.note = Some(note);
                    verdict.warnings.push(problem);
                }
                MilestoneOutcome::Unknown(why) => {
                    stage.status = StageStatus::Unknown;
                    stage.note = Some(why);
                }
                MilestoneOutcome::Failed(problem) | MilestoneOutcome::Overdue(problem) => {
                    stage.status = StageStatus::Failed;
                    verdict.problem = Some(failures::with_thread_error(view, problem));
                    break;
                }
            }
        }
        Some(verdict)
    }
}
