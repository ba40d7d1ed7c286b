//! Decides whether an answer still counts after the teacher has edited its exercise.
//!
//! The grader replays the answer on the new version. The result counts unless the edit may have lowered it. In that case
//! the verdict is `OtherVersion`, which leaves the student's total blank.
//!
//! A task with a teacher's questions reports each of them, so that an edit of one leaves the others counting. Its
//! assignment also keeps its earlier versions, which grade whatever the new one cannot.

use crate::json::Json;

use super::assigned::{AssignmentSecrets, Judged, Stop};
use super::questions::grade::GradedItem;
use super::submission::Envelope;
use super::verdict::{SubmissionVerdict, not_met};
use super::{Exercise, Task};

/// An earlier version of a task.
pub(super) struct Earlier {
    /// Among all of the assignment's earlier tasks, which are listed oldest first.
    pub position: usize,
    pub exercise: Exercise,
}

impl Earlier {
    /// Newest first, because the last text with a question has its corrected key. A damaged text grades nothing.
    pub fn versions_of(current: &Exercise, texts: &[String]) -> Vec<Self> {
        if current.questions.list.is_empty() {
            return Vec::new();
        }

        let read = |(position, text): (usize, &String)| {
            let exercise = Exercise::read(text).ok()?;
            (exercise.id == current.id).then_some(Self { position, exercise })
        };
        texts.iter().enumerate().rev().filter_map(read).collect()
    }
}

/// Grades the answer to a changed question by the version that the student saw, if that was kept.
pub(super) fn grade_as_asked(
    item: &mut GradedItem,
    versions: &[Earlier],
    secrets: AssignmentSecrets<'_>,
    submission: &Json,
) -> Result<(), Stop> {
    for Earlier { position, exercise } in versions {
        let questions = &exercise.questions;
        if let Some(graded) = questions.grade_if_asked(&exercise.id, secrets, &item.id, submission)? {
            // A question is worth the same to the whole class.
            *item = GradedItem { points: item.points, earlier: Some(*position), ..graded };
            break;
        }
    }
    Ok(())
}

/// Fails if the edit may have cost the student points.
pub(super) fn check(task: &Task, envelope: &Envelope, judged: &Judged) -> Result<(), Stop> {
    if judged.trace != envelope.trace {
        return Err(Stop(SubmissionVerdict::OtherVersion, "the run is different".into()));
    }

    let is_solved = judged.parts.iter().all(|part| part.met);
    // A bug hunt's goal cannot be edited. Keeping only right answers would also tell students which rule is missing.
    let has_fixed_goal = matches!(task, Task::Bug(_));
    // Predictions and settings claim nothing, so only a solution shows that they lost nothing.
    let keeps_claim = envelope.claim.as_ref().is_some_and(|claim| {
        claim.len() == judged.parts.len()
            && claim.iter().zip(&judged.parts).all(|(&was_met, part)| part.met || !was_met)
    });

    if is_solved || has_fixed_goal || keeps_claim {
        return Ok(());
    }
    Err(Stop(SubmissionVerdict::OtherVersion, format!("some goals are {}", not_met(&judged.parts))))
}

/// Blames the edit for a rejected answer, because the student's version may have allowed it.
pub(super) fn excuse(task: &Task, Stop(verdict, reason): Stop) -> Stop {
    let reason = match (verdict, task) {
        // A prediction's seed depends on the salt and the student, and not on the version.
        (SubmissionVerdict::WrongSeed, Task::Predict(_)) => return Stop(verdict, reason),
        (SubmissionVerdict::WrongSeed, _) => "the seed is different",
        _ => &reason,
    };
    let message = format!("it was made for another version of the exercise, and in this one {reason}");
    Stop(SubmissionVerdict::OtherVersion, message)
}
