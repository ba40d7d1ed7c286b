//! Grades an answer by replay. No search runs here, so a grade never depends on luck.

use serde::{Deserialize, Serialize};

use crate::json::BadInput;

use super::gallery::gallery;
use super::model::moves::{WhatIfGame, WhatIfMove};
use super::model::state::Cluster;
use super::replay::views::WhatIfLoss;
use super::replay::words::list;
use super::search::WhatIfVerdict;
use super::search::recovery::never_recovers;

/// Exactly one of the two fields is present.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfTask {
    /// The ID of a gallery question, whose verdict rests on a written argument.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub question: Option<String>,
    /// A teacher's own change, with a run that loses data or gets stuck.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub evidence: Option<WhatIfGame>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct WhatIfTaskView {
    pub title: String,
    pub question: String,
    pub change: String,
    pub verdict: WhatIfVerdict,
    pub needs_run: bool,
}

/// A student's answer. The run is played under the task's change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfResponse {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verdict: Option<WhatIfVerdict>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replicas: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub moves: Option<Vec<WhatIfMove>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct WhatIfGrade {
    pub verdict_correct: bool,
    pub needs_run: bool,
    pub run_valid: bool,
    pub passed: bool,
    pub text: String,
}

/// Says what a task asks and expects, or why it may not be graded.
pub fn describe(task: &WhatIfTask) -> Result<WhatIfTaskView, BadInput> {
    let refuse = |place: &str, message: &str| Err(BadInput::new(place.into(), message.into()));
    let (title, question, change, verdict) = match (&task.question, &task.evidence) {
        (Some(id), None) => match gallery().questions.into_iter().find(|one| one.id == *id) {
            None => return refuse("question", "the gallery has no such question"),
            Some(one) if one.disputed => {
                return refuse("question", "its answer is disputed, so it cannot be graded");
            }
            Some(one) => (one.title, one.question, one.change, one.verdict),
        },
        (None, Some(game)) => {
            let rules = game.checked_rules()?;
            // Version 1.0 took a wait for a longer log for a stall, and its assignments keep their grades.
            let end = Cluster::new(game.replicas).after(&rules, &game.moves);
            let verdict = WhatIfVerdict::of_cluster(&end, &rules, never_recovers);
            if verdict == WhatIfVerdict::NothingFound {
                return refuse("evidence", "the run neither loses data nor gets stuck");
            }
            let names = list(rules.changed_lines().iter().map(|line| line.name.to_owned()));
            let question = "Someone changes Raft like this. Is it still correct?";
            (format!("A change to {names}"), question.into(), rules.change(), verdict)
        }
        _ => return refuse("task", "expected either a question or evidence"),
    };
    Ok(WhatIfTaskView { title, question, change, verdict, needs_run: verdict == WhatIfVerdict::Unsafe })
}

/// Fails only if the task may not be graded. A malformed run is a wrong answer.
pub fn grade(task: &WhatIfTask, response: &WhatIfResponse) -> Result<WhatIfGrade, BadInput> {
    let WhatIfTaskView { change, verdict: expected, needs_run, .. } = describe(task)?;
    let loss = replay_loss(change, response);
    // A run that loses data settles the question, even if the teacher's search missed it.
    let has_shown_loss = loss.is_ok() && response.verdict == Some(WhatIfVerdict::Unsafe);
    let verdict_correct = has_shown_loss || response.verdict == Some(expected);
    let text = match &loss {
        _ if response.verdict.is_none() => "No verdict was chosen.".into(),
        _ if !verdict_correct => "The verdict is wrong.".into(),
        Ok(loss) if has_shown_loss => format!("The verdict is correct, and the run shows it: {}", loss.text),
        Err(why) if needs_run => format!("The verdict is correct, but {why}."),
        _ => "The verdict is correct.".into(),
    };
    let run_valid = loss.is_ok();
    let passed = verdict_correct && (run_valid || !needs_run);
    Ok(WhatIfGrade { verdict_correct, needs_run, run_valid, passed, text })
}

fn replay_loss(change: String, response: &WhatIfResponse) -> Result<WhatIfLoss, String> {
    let (Some(replicas), Some(moves)) = (response.replicas, response.moves.clone()) else {
        return Err("there is no run that shows it".into());
    };
    let game = WhatIfGame { change, replicas, moves };
    let rules = game.checked_rules().map_err(|bad| format!("the run cannot be replayed ({bad})"))?;
    let end = Cluster::new(replicas).after(&rules, &game.moves);
    WhatIfLoss::of(&end).ok_or_else(|| "the run does not lose data".into())
}
