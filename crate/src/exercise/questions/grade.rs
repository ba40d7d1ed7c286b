//! Scores the answers to a teacher's questions.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::exercise::assigned::{AssignmentSecrets, Stop};
use crate::exercise::number::number_in;
use crate::exercise::salt::{Salt, version_of};
use crate::exercise::verdict::{PartJudged, SubmissionVerdict};
use crate::json::{Json, JsonCursor, to_json};

use super::keys::{AnswerKey, AnswerKeys};
use super::{GOAL_ID, Questions, TeacherQuestion, TeacherQuestionKind, answers};

/// Decimals are rarely exact floats, and 0.4 must be within 0.1 of 0.3.
const ROUNDING: f64 = 1e-9;

const REMOVED_OPTION: &str = "(an option that was removed)";

/// A question or the goal, with a student's answer. Students may get to see this, so it never holds a key.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct GradedItem {
    pub id: String,
    pub kind: GradedKind,
    pub says: String,
    pub points: f64,
    /// In words. Empty for the goal, and if the student gave none.
    pub answer: String,
    /// The share of the points earned. Absent if that takes the teacher's mark or salt.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub share: Option<f64>,
    /// The share that the answer key or the replay gives. It stays when the teacher decides otherwise.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub automatic_share: Option<f64>,
    /// Whether the student answered before an edit that changed the item's meaning. It then has no `share`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub changed: bool,
    /// If it has `changed`, this identifies its present meaning, so that a further edit needs a new decision.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changed_to: Option<String>,
    /// If an earlier version of the task has graded the answer, its position among the assignment's earlier tasks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub earlier: Option<usize>,
    /// The same for equal answers, such as "3" and "3.0", however the question and its options are worded or ordered.
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub answer_digest: String,
    /// Identifies a written text, so that its mark survives an unchanged resubmission.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub digest: Option<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub not_a_number: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum GradedKind {
    Goal,
    Choice,
    Number,
    Written,
}

impl GradedItem {
    /// The same words are another answer in another version of the question, so the two must not share a mark.
    pub(in crate::exercise) fn add_to_digests(&mut self, version: &str) {
        self.answer_digest = version_of(&format!("{} {version}", self.answer_digest));
        if let Some(digest) = &mut self.digest {
            digest.clone_from(&self.answer_digest);
        }
    }
}

impl Questions {
    /// The keys that a student's page may use: none, unless the exercise is open for practice.
    pub fn practice_keys(&self, exercise: &str, secrets: AssignmentSecrets<'_>) -> Option<AnswerKeys> {
        let practice = Salt::new("");
        if secrets.key != practice.assignment_key() {
            return None;
        }
        self.unseal(exercise, &practice)
    }

    /// Fails if the teacher lacks a key, because that says nothing about the student.
    fn keys_for_grading(&self, exercise: &str, secrets: AssignmentSecrets<'_>) -> Result<AnswerKeys, Stop> {
        let Some(salt) = secrets.salt else {
            return Ok(self.practice_keys(exercise, secrets).unwrap_or_default());
        };

        let keys = self.unseal(exercise, salt);
        for question in self.list.iter().filter(|question| question.kind != TeacherQuestionKind::Written) {
            let Some(keys) = &keys else {
                let message = "its answer keys need the assignment's salt, which is missing or different";
                return Err(Stop(SubmissionVerdict::WrongSeed, message.into()));
            };
            if keys.key_for(question).is_none() {
                let message = format!("the exercise has no answer key for “{}”", question.says);
                return Err(Stop(SubmissionVerdict::UnknownExercise, message));
            }
        }
        Ok(keys.unwrap_or_default())
    }

    /// The questions and the goal, in the order in which students see them. `changed` are the questions that this
    /// student did not have in their present form.
    pub fn grade(
        &self,
        exercise: &str,
        secrets: AssignmentSecrets<'_>,
        answers: &[String],
        changed: &[&TeacherQuestion],
        goal: GradedItem,
    ) -> Result<Vec<GradedItem>, Stop> {
        let keys = self.keys_for_grading(exercise, secrets)?;
        let graded = |(question, answer): (&TeacherQuestion, &String)| {
            question.grade(answer.trim(), keys.key_for(question), changed.contains(&question))
        };
        let mut items: Vec<_> = self.list.iter().zip(answers).map(graded).collect();

        if self.has_goal() {
            items.insert(self.goal_position, goal);
        }
        Ok(items)
    }

    /// Grades one answer, if the submission had that question as it is now.
    pub fn grade_if_asked(
        &self,
        exercise: &str,
        secrets: AssignmentSecrets<'_>,
        id: &str,
        submission: &Json,
    ) -> Result<Option<GradedItem>, Stop> {
        let is_meant =
            |question: &TeacherQuestion| question.id == id && answers::was_asked(question, submission);
        let Some(nth) = self.list.iter().position(is_meant) else { return Ok(None) };

        let answers = answers::read(self, JsonCursor::root(submission, "submission"))
            .map_err(|bad| Stop(SubmissionVerdict::Unreadable, bad.to_string()))?;
        let keys = self.keys_for_grading(exercise, secrets)?;
        let question = &self.list[nth];
        Ok(Some(question.grade(answers[nth].trim(), keys.key_for(question), false)))
    }

    /// `trace` is the hash of the student's run.
    pub fn goal_item(&self, parts: &[PartJudged], share: f64, trace: &str, changed: bool) -> GradedItem {
        let outcomes: Vec<_> = parts.iter().map(|part| (&part.says, part.met)).collect();

        GradedItem {
            id: GOAL_ID.into(),
            kind: GradedKind::Goal,
            says: parts.iter().map(|part| part.says.as_str()).collect::<Vec<_>>().join(" "),
            points: self.goal_points.value(),
            answer: String::new(),
            share: (!changed).then_some(share),
            automatic_share: Some(share),
            changed,
            changed_to: changed.then(|| version_of(&to_json(&outcomes))),
            earlier: None,
            answer_digest: version_of(trace),
            digest: None,
            not_a_number: false,
        }
    }
}

impl TeacherQuestion {
    fn grade(&self, text: &str, key: Option<&AnswerKey>, changed: bool) -> GradedItem {
        let mut item = GradedItem {
            id: self.id.clone(),
            kind: match self.kind {
                TeacherQuestionKind::Choice => GradedKind::Choice,
                TeacherQuestionKind::Number => GradedKind::Number,
                TeacherQuestionKind::Written => GradedKind::Written,
            },
            says: self.says.clone(),
            points: self.points.value(),
            answer: text.into(),
            share: (!changed).then_some(0.0),
            automatic_share: Some(0.0),
            changed,
            changed_to: changed.then(|| answers::version(self)),
            earlier: None,
            answer_digest: version_of(""),
            digest: None,
            not_a_number: false,
        };
        if text.is_empty() {
            return item;
        }

        let is_right = match self.kind {
            TeacherQuestionKind::Choice => {
                let ticked: BTreeSet<&str> = text.split(' ').collect();
                let chosen = self.choices.iter().filter(|choice| ticked.contains(choice.id.as_str()));
                let mut words: Vec<_> = chosen.map(|choice| choice.says.as_str()).collect();
                if words.len() < ticked.len() {
                    words.push(REMOVED_OPTION);
                }

                item.answer = words.join(", ");
                item.answer_digest = version_of(&to_json(&ticked));
                key.map(|key| ticked == key.choices.iter().flatten().map(String::as_str).collect())
            }
            TeacherQuestionKind::Number => {
                let number = number_in(text, &self.unit);
                item.not_a_number = number.is_none();
                item.answer_digest =
                    version_of(&number.map_or_else(|| text.to_lowercase(), |one| to_json(&one)));

                // After an edit, the student may have meant another unit.
                if !self.unit.is_empty() && !changed && number_in(text, "").is_some() {
                    item.answer = format!("{text} {}", self.unit);
                }
                key.map(|key| number.is_some_and(|number| key.accepts(number)))
            }
            TeacherQuestionKind::Written => {
                item.answer_digest = version_of(&text.replace("\r\n", "\n"));
                item.digest = Some(item.answer_digest.clone());
                None
            }
        };
        item.automatic_share = is_right.map(f64::from);
        item.share = item.automatic_share.filter(|_| !changed);
        item
    }
}

impl AnswerKey {
    fn accepts(&self, number: f64) -> bool {
        let tolerance = self.tolerance.unwrap_or_default() + ROUNDING;
        self.value.is_some_and(|value| (number - value).abs() <= tolerance)
    }
}

/// The points that are known to be earned.
pub fn points_earned(items: &[GradedItem]) -> f64 {
    items.iter().map(|item| item.points * item.share.unwrap_or_default()).sum()
}

/// Why the task is not solved, if it is not.
pub fn shortfall(items: &[GradedItem]) -> Option<String> {
    let waiting = items.iter().filter(|item| item.share.is_none()).count();
    if waiting > 0 {
        return Some(format!("answers for the teacher to grade: {waiting}"));
    }

    let right = items.iter().filter(|item| item.share == Some(1.0)).count();
    (right < items.len()).then(|| format!("fully correct answers: {right} of {}", items.len()))
}
