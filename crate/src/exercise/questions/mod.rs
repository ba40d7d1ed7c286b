//! A teacher's own questions in a `schedule` exercise: choices, numbers and written answers.
//!
//! The questions are public, and their keys are encrypted (`keys.rs`). The core scores choices and numbers
//! (`grade.rs`), and lists the written answers for the teacher to mark.

pub(super) mod answers;
pub(super) mod grade;
pub(super) mod keys;

use std::collections::BTreeSet;

use serde::{Serialize, Serializer};

use crate::json::{BadInput, JsonCursor, Object, prose};

use super::fields::{id, list, words};

const MAX_QUESTIONS: usize = 20;
const MAX_CHOICES: usize = 20;
const MAX_POINTS: f64 = 1_000.0;

/// The goal's id among the graded items.
const GOAL_ID: &str = "goal";

/// An exercise's questions. Most exercises have none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Questions {
    pub list: Vec<TeacherQuestion>,
    /// Zero without a goal.
    pub goal_points: Points,
    /// How many questions come before the goal.
    pub goal_position: usize,
    pub sealed: Option<String>,
}

/// One question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub(super) struct TeacherQuestion {
    pub id: String,
    pub says: String,
    #[cfg_attr(target_arch = "wasm32", tsify(type = "number"))]
    pub points: Points,
    pub kind: TeacherQuestionKind,
    pub choices: Vec<TeacherQuestionChoice>,
    /// Whether students may tick several choices.
    pub several: bool,
    pub unit: String,
    /// Set once the teacher has decided that answers to the question's earlier words do not count.
    #[serde(skip)]
    pub version: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub(super) enum TeacherQuestionKind {
    Choice,
    Number,
    Written,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub(super) struct TeacherQuestionChoice {
    pub id: String,
    pub says: String,
}

/// In hundredths, which is how gradebooks round them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Points(u32);

impl Points {
    const ONE: Self = Self(100);

    fn read(cursor: JsonCursor<'_>) -> Result<Self, BadInput> {
        Ok(Self((cursor.number(0.01, MAX_POINTS)? * 100.0).round() as u32))
    }

    pub fn value(self) -> f64 {
        f64::from(self.0) / 100.0
    }
}

impl Serialize for Points {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_f64(self.value())
    }
}

impl Questions {
    pub fn read(object: &mut Object<'_>, has_goal: bool) -> Result<Self, BadInput> {
        let questions = list(object, "asks", MAX_QUESTIONS, TeacherQuestion::read)?;
        if !are_unique(questions.iter().map(|question| question.id.as_str()).chain([GOAL_ID])) {
            let message = format!("each question needs a unique id other than \"{GOAL_ID}\"");
            return Err(object.need("asks")?.error(message));
        }

        let goal_points = object.read("goal_points", Points::read)?.unwrap_or(Points::ONE);
        let goal_position = match object.get("goal_position") {
            Some(cursor) => cursor.whole(0, questions.len() as u64)? as usize,
            None => questions.len(),
        };
        let sealed = object.read("sealed", |cursor| prose(cursor, usize::MAX))?;

        let goal_points = if has_goal { goal_points } else { Points::default() };
        Ok(Self { list: questions, goal_points, goal_position, sealed })
    }

    pub const fn has_goal(&self) -> bool {
        self.goal_points.0 > 0
    }
}

impl TeacherQuestion {
    fn read(cursor: JsonCursor<'_>) -> Result<Self, BadInput> {
        let mut object = cursor.object()?;
        let version = object.read("version", id)?;
        let id = id(object.need("id")?)?;
        let says = words(object.need("says")?, 1_000)?;
        let points = Points::read(object.need("points")?)?;

        let choices = list(&mut object, "choices", MAX_CHOICES, TeacherQuestionChoice::read)?;
        let several = object.read("several", JsonCursor::flag)?.unwrap_or_default();
        let is_number = object.read("number", JsonCursor::flag)?.unwrap_or_default();
        let unit = object.read("unit", |cursor| prose(cursor, 30))?.unwrap_or_default();
        let is_written = object.read("written", JsonCursor::flag)?.unwrap_or_default();
        object.finish()?;

        let kind = match (choices.len(), is_number, is_written) {
            (2.., false, false) => TeacherQuestionKind::Choice,
            (0, true, false) => TeacherQuestionKind::Number,
            (0, false, true) => TeacherQuestionKind::Written,
            _ => {
                let message =
                    "it needs exactly one of \"choices\" (at least two), \"number\" and \"written\"";
                return Err(cursor.error(message.into()));
            }
        };
        if !are_unique(choices.iter().map(|choice| choice.id.as_str())) {
            return Err(cursor.error("each choice needs a unique id".into()));
        }

        Ok(Self { id, says, points, kind, choices, several, unit, version })
    }

    fn offers(&self, id: &str) -> bool {
        self.choices.iter().any(|choice| choice.id == id)
    }
}

impl TeacherQuestionChoice {
    fn read(cursor: JsonCursor<'_>) -> Result<Self, BadInput> {
        let mut object = cursor.object()?;
        let choice = Self { id: id(object.need("id")?)?, says: words(object.need("says")?, 500)? };
        object.finish()?;
        Ok(choice)
    }
}

fn are_unique<'a>(mut ids: impl Iterator<Item = &'a str>) -> bool {
    let mut seen = BTreeSet::new();
    ids.all(|id| seen.insert(id))
}
