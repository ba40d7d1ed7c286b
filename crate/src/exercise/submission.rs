//! A student's submission. It is read as untrusted input.

use serde::Deserialize;

use crate::json::derived::prose;
use crate::json::{BadInput, Json, JsonCursor, Object, Unit, to_json};
use crate::raft::{Micros, Rule};
use crate::scenario::{ClusterSize, election_timeout, heartbeat, read_timed_actions, rule};
use crate::sim::TimedAction;

use super::engine::engine;
use super::permits::in_ms;
use super::questions;
use super::salt::Student;
use super::tune::{Chosen, Switch};
use super::{Exercise, Task};

/// The format version. Readers skip unknown keys, so raise it only for a change that old readers must not
/// ignore.
pub(super) const FORMAT: u64 = 1;
/// Max file size, in bytes.
pub const LONGEST_SUBMISSION: usize = 200_000;
/// Max actions read. No exercise allows this many.
const MAX_ACTIONS: usize = 2_000;
/// Further answers are ignored.
const MAX_ANSWERS: usize = 100;
pub(super) const LATEST: Micros = Micros(600_000_000);

/// The fields common to all submissions.
#[derive(Clone, Debug, PartialEq)]
pub struct Envelope {
    /// The id of the exercise.
    pub exercise: String,
    /// Its version.
    pub version: String,
    /// The exercise's order-independent digest, if it needs one.
    pub unordered: Option<String>,
    /// The engine that made it.
    pub engine: String,
    /// The student who made it.
    pub student: Student,
    /// The seed of the run.
    pub seed: u64,
    /// The goal parts that it claims are met.
    pub claim: Option<Vec<bool>>,
    /// The claimed hash of the run.
    pub trace: Option<String>,
}

/// An [`Envelope`] as stored in the file.
#[derive(Deserialize)]
struct Header {
    #[serde(deserialize_with = "prose::<_, _, 60>")]
    exercise: String,
    #[serde(deserialize_with = "prose::<_, _, 60>")]
    version: String,
    #[serde(default, deserialize_with = "prose::<_, _, 60>")]
    unordered: Option<String>,
    #[serde(deserialize_with = "prose::<_, _, 60>")]
    engine: String,
    #[serde(deserialize_with = "prose::<_, _, 200>")]
    #[serde(rename = "tag")]
    student_name: String,
    #[serde(default, deserialize_with = "prose::<_, _, 60>")]
    draw: String,
    seed: u64,
    claim: Option<Vec<bool>>,
    #[serde(default, deserialize_with = "prose::<_, _, 60>")]
    trace: Option<String>,
}

/// The answer to one question of a prediction.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Prediction {
    #[serde(deserialize_with = "prose::<_, _, 60>")]
    question: String,
    #[serde(deserialize_with = "prose::<_, _, 200>")]
    answer: String,
}

/// The student's work.
#[derive(Clone, Debug, PartialEq)]
pub enum Work {
    /// Actions up to a given time. Finding a bug adds the named rule; for shrinking these are the remaining
    /// actions.
    Actions {
        /// In the order of time.
        actions: Vec<TimedAction>,
        /// When the run ends.
        until: Micros,
        /// The rule that the student names.
        rule: Option<Rule>,
    },
    /// An answer for each question, by its id.
    Answers(Vec<(String, String)>),
    /// Settings.
    Settings(Chosen),
}

/// The format version, if it is newer than this code knows.
pub(super) fn newer_format(json: &Json) -> Option<u64> {
    let Some(Json::Number(version)) = json.get("hand_in") else { return None };
    version.as_u64().filter(|&version| version > FORMAT)
}

impl Envelope {
    /// Reads the common fields. [`Work::read`] reads the student's work.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(json: &Json) -> Result<Self, BadInput> {
        let root = JsonCursor::root(json, "submission");
        // The version comes first, since another format may have other keys.
        root.object()?.need("hand_in")?.whole(1, FORMAT)?;
        let Header { exercise, version, unordered, engine, student_name, draw, seed, claim, trace } =
            root.derived()?;
        Ok(Self {
            exercise,
            version,
            unordered,
            engine,
            student: Student { name: student_name, draw },
            seed,
            claim,
            trace,
        })
    }
}

impl Work {
    /// Reads the student's work, from a whole submission or from a page's request.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(json: &Json, name: &'static str, exercise: &Exercise) -> Result<Self, BadInput> {
        let mut object = JsonCursor::root(json, name).object()?;
        Ok(match &exercise.task {
            Task::Predict(_) => Self::Answers(answers(&mut object)?),
            Task::Tune(_) => Self::Settings(settings(object.need("settings")?)?),
            task => {
                let scenario = task.scenario();
                let size = scenario.cluster_size();
                let until = match task {
                    // A shrunk run ends when the original run does.
                    Task::Shrink(schedule) => schedule.budget.time,
                    _ => object.need("until_ms")?.time(Unit::MS, Micros::ZERO, LATEST)?,
                };
                Self::Actions {
                    actions: actions(&mut object, size)?,
                    until,
                    rule: object.read("rule", rule)?,
                }
            }
        })
    }
}

fn actions(object: &mut Object<'_>, size: ClusterSize) -> Result<Vec<TimedAction>, BadInput> {
    let list = object.need("actions")?;
    let items = list.items()?;
    if items.len() > MAX_ACTIONS {
        return Err(list.error(format!("{} actions are not allowed: at most {MAX_ACTIONS}", items.len())));
    }
    let actions: Vec<TimedAction> =
        items.map(|cursor| read_timed_actions(cursor, size)).collect::<Result<_, _>>()?;
    Ok(crate::scenario::in_order(actions))
}

fn answers(object: &mut Object<'_>) -> Result<Vec<(String, String)>, BadInput> {
    let answers: Vec<Prediction> = object.need("answers")?.derived()?;
    Ok(answers.into_iter().take(MAX_ANSWERS).map(|one| (one.question, one.answer)).collect())
}

fn settings(cursor: JsonCursor<'_>) -> Result<Chosen, BadInput> {
    let mut object = cursor.object()?;
    let mut chosen = Chosen {
        election_timeout: election_timeout(object.need("election_timeout_ms")?)?,
        heartbeat: heartbeat(object.need("heartbeat_ms")?)?,
        switches: Vec::new(),
    };
    for switch in Switch::ALL {
        chosen.switches.extend(object.read(switch.name(), JsonCursor::flag)?.map(|on| (switch, on)));
    }
    object.finish()?;
    Ok(chosen)
}

/// Fills in what a page may leave out if the exercise has a start or questions: the run, and unanswered questions.
pub(super) fn completed(exercise: &Exercise, done: &Json, name: &'static str) -> Result<Json, BadInput> {
    let questions = &exercise.questions;
    if questions.list.is_empty() && questions.sealed.is_none() && exercise.task.start().is_none() {
        return Ok(done.clone());
    }

    let root = JsonCursor::root(done, name);
    let mut actions = Json::List(Vec::new());
    let mut until = exercise.task.start().unwrap_or_default();
    if questions.has_goal() {
        actions = done.get("actions").cloned().unwrap_or(actions);
        // The student may have rewound the run to look at its past.
        let shown = root.object()?.read("until_ms", |cursor| cursor.time(Unit::MS, Micros::ZERO, LATEST))?;
        until = until.max(shown.unwrap_or_default());
    }

    let mut work = vec![("actions".into(), actions), ("until_ms".into(), json_time(until))];
    if !questions.list.is_empty() {
        let answers = questions::answers::read(questions, root)?;
        work.push(("asked".into(), questions::answers::asked(questions)));
        work.extend(questions::answers::versions(questions).map(|versions| ("versions".into(), versions)));
        work.push(("answers".into(), questions::answers::write(questions, &answers)));
    }
    Ok(Json::Object(work))
}

pub(super) fn json_time(time: Micros) -> Json {
    serde_json::Number::from_f64(in_ms(time)).map_or(Json::Null, Json::Number)
}

/// The keys that hold the student's work.
const DONE: [&str; 7] = ["actions", "until_ms", "rule", "asked", "versions", "answers", "settings"];

/// Writes a submission: the student's `work` and its claim.
#[must_use]
pub fn write_submission(
    exercise: &Exercise,
    student: &Student,
    seed: u64,
    work: &Json,
    claim: Option<&[bool]>,
    trace: Option<&str>,
) -> String {
    let mut lines = vec![
        format!("\"hand_in\": {FORMAT}"),
        format!("\"exercise\": {}", to_json(&exercise.id)),
        format!("\"version\": {}", to_json(&exercise.version)),
        format!("\"engine\": {}", to_json(&engine())),
        format!("\"tag\": {}", to_json(&student.name)),
        format!("\"seed\": {seed}"),
    ];
    lines.extend(exercise.versions.unordered().map(|digest| format!("\"unordered\": {}", to_json(digest))));
    if let Task::Predict(_) = exercise.task {
        lines.push(format!("\"draw\": {}", to_json(&student.draw)));
    }
    for key in DONE {
        if let Some(value) = work.get(key) {
            lines.push(format!("\"{key}\": {}", laid_out(value)));
        }
    }
    lines.extend(claim.map(|claim| format!("\"claim\": {}", to_json(claim))));
    lines.extend(trace.map(|trace| format!("\"trace\": {}", to_json(trace))));
    format!("{{\n  {}\n}}\n", lines.join(",\n  "))
}

/// Formats a list with one item per line.
fn laid_out(value: &Json) -> String {
    match value {
        Json::List(items) if !items.is_empty() && matches!(items[0], Json::Object(_)) => {
            let lines: Vec<_> = items.iter().map(|item| format!("    {}", to_json(item))).collect();
            format!("[\n{}\n  ]", lines.join(",\n"))
        }
        _ => to_json(value),
    }
}
