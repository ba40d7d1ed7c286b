//! A task that asks every student the same question: about a teacher's drawing, or about a change to Raft ("What if?").
//!
//! An assignment carries its text like that of a teacher's exercise. Its submission looks like that of a set with one puzzle.

use std::cell::RefCell;
use std::collections::BTreeMap;

use serde::de::DeserializeOwned;

use crate::json::{BadInput, Json, JsonCursor, to_json};
use crate::puzzle::{self, GeneratedPuzzle, PuzzleAnswer, PuzzleQuestion};
use crate::what_if::{self, WhatIfResponse, WhatIfTask, WhatIfVerdict};

use super::assigned::Stop;
use super::fields;
use super::puzzle_set::{self, Graded};
use super::read;
use super::salt::version_of;
use super::submission::Envelope;
use super::verdict::{PartJudged, SubmissionVerdict};

/// The format version of a question's text and of its answer.
const FORMAT: u64 = 1;

const WHAT_IF: &str = "what-if";

/// The most bytes of a drawing's text. The largest drawing takes about 600.
const LONGEST_LOGS: usize = 2_000;

thread_local! {
    /// Questions by their text. Solving a drawing can take seconds, and a whole class answers the same one.
    static KNOWN: RefCell<BTreeMap<String, SingleQuestion>> = const { RefCell::new(BTreeMap::new()) };
}

#[derive(Clone)]
pub(super) struct SingleQuestion {
    pub id: String,
    /// The format and a digest of what is asked, so that an answer to another question with this id is not graded.
    version: String,
    pub subject: Subject,
}

#[derive(Clone)]
pub(super) enum Subject {
    Drawing(GeneratedPuzzle),
    WhatIf(WhatIfTask),
}

impl SingleQuestion {
    /// `None` for any other text, such as an exercise. Refuses a question that has no certain answer.
    pub fn read(text: &str) -> Result<Option<Self>, BadInput> {
        if let Some(known) = KNOWN.with_borrow(|all| all.get(text).cloned()) {
            return Ok(Some(known));
        }
        let Ok(json) = Json::parse_up_to(text, read::LONGEST) else { return Ok(None) };
        let read_subject = match json.get("kind") {
            Some(Json::Text(kind)) if kind == puzzle_set::KIND => drawing,
            Some(Json::Text(kind)) if kind == WHAT_IF => change,
            _ => return Ok(None),
        };
        let mut object = JsonCursor::root(&json, "task").object()?;
        let id = fields::id(object.need("id")?)?;
        object.need("title")?.text(400)?;
        let version = object.need("version")?;
        if version.derived::<u64>()? > FORMAT {
            return Err(version.error("this task needs a newer version of Raft Playground".to_owned()));
        }
        let (asked, subject) = read_subject(&json)?;
        let question = Self { id, version: format!("{FORMAT}-{}", version_of(&asked)), subject };
        KNOWN.with_borrow_mut(|all| all.insert(text.into(), question.clone()));
        Ok(Some(question))
    }

    pub const fn kind(&self) -> &'static str {
        match self.subject {
            Subject::Drawing(_) => puzzle_set::KIND,
            Subject::WhatIf(_) => WHAT_IF,
        }
    }

    /// The text of a submission. `work` has the key `answers`.
    pub fn write_submission(&self, student_name: &str, work: &Json) -> Result<String, BadInput> {
        let answers = match self.subject {
            Subject::Drawing(_) => to_json(&[answer_in::<PuzzleAnswer>(work)?]),
            Subject::WhatIf(_) => to_json(&[answer_in::<WhatIfResponse>(work)?]),
        };
        Ok(puzzle_set::submission_text(&self.id, &self.version, student_name, 0, &answers))
    }

    /// Grades a submission. The result never contains the right answer, because students may read it and submit again.
    pub fn grade(&self, envelope: &Envelope, json: &Json) -> Result<Graded, Stop> {
        if envelope.version != self.version {
            return Err(Stop(
                SubmissionVerdict::OtherVersion,
                "it answers another version of this question".into(),
            ));
        }
        let graded = match &self.subject {
            Subject::WhatIf(task) => {
                answer_in(json).and_then(|answer| grade_what_if(task, &answer.unwrap_or_default()))
            }
            Subject::Drawing(asked) => {
                answer_in(json).and_then(|answer| Graded::of_puzzles([asked], &[answer]))
            }
        };
        graded.map_err(|bad| Stop(SubmissionVerdict::Unreadable, bad.to_string()))
    }
}

fn answer_in<T: DeserializeOwned>(json: &Json) -> Result<Option<T>, BadInput> {
    Ok(puzzle_set::answers_in(json, 1)?.remove(0))
}

/// What is asked, as text for the digest, and the subject.
fn drawing(json: &Json) -> Result<(String, Subject), BadInput> {
    let mut object = JsonCursor::root(json, "task").object()?;
    let question: PuzzleQuestion = object.need("question")?.derived()?;
    let logs = object.need("logs")?.text(LONGEST_LOGS)?;
    let solved = puzzle::pose(&puzzle::read(logs)?, question)?;
    Ok((format!("{} {logs}", to_json(&question)), Subject::Drawing(solved)))
}

/// The digest leaves out the teacher's run, because another search may find another one.
fn change(json: &Json) -> Result<(String, Subject), BadInput> {
    let task: WhatIfTask = JsonCursor::root(json, "task").object()?.need("task")?.derived()?;
    what_if::describe(&task)?;
    let asked = to_json(&(&task.question, task.evidence.as_ref().map(|game| &game.change)));
    Ok((asked, Subject::WhatIf(task)))
}

/// Where data can be lost, the verdict and the run each earn half of the points.
fn grade_what_if(task: &WhatIfTask, response: &WhatIfResponse) -> Result<Graded, BadInput> {
    let grade = what_if::grade(task, response)?;
    let measured = response.verdict.is_none().then(|| "no answer".into());
    let mut parts =
        vec![PartJudged { says: "The verdict is correct.".into(), met: grade.verdict_correct, measured }];
    // This part follows the student's verdict. If it followed the right one, it would give that away.
    if response.verdict == Some(WhatIfVerdict::Unsafe) {
        parts.push(PartJudged::new("The run loses data.", grade.run_valid));
    }

    let score = parts.iter().filter(|part| part.met).count() as f64 / parts.len() as f64;
    let is_answered = response.verdict.is_some();
    let part_scores = parts.iter().map(|part| is_answered.then_some(f64::from(part.met))).collect();
    Ok(Graded { parts, part_scores, score, reason: grade.text })
}
