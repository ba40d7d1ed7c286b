//! What pages and the command line ask about exercises, as JSON: one function for all of it, since each that JavaScript
//! sees is part of the first load.
//!
//! A question has a key "ask"; an exercise is named by its id, if it is bundled, or is given as its text. "key" is that of
//! the course, and "tag" and "draw" say which student has which run.

use serde::Serialize;

use crate::predicate::{Suggestion, suggestions};
use crate::raft::Micros;
use crate::scenario::{
    BadInput, Cast, Item, Json, Object, Unit, clients, prose, read_timed, replicas, written,
};
use crate::sim::{Scenario, Timed};

use super::assignment::{Assignment, Course, Stop, seed_of, work_of};
use super::attempt::Attempt;
use super::engine::engine;
use super::hand_in::{Work, write_hand_in};
use super::judge::{judge, judge_with_key};
use super::permits::Permit;
use super::salt::{CourseKey, Salt, Student};
use super::schedule::Played;
use super::{BUNDLED, Bug, Exercise, Predict, Schedule, Task, Tune, bundled};

/// The most exercises of their own that one question brings.
const MOST_OWN: usize = 200;

/// The attempt that was asked about last, and how far it is: the next question mostly goes on from there.
#[derive(Debug)]
pub struct Kept {
    whose: String,
    actions: Vec<Timed>,
    at: Micros,
    attempt: Attempt,
    /// The run without them, from the first of them on.
    idle: Option<Attempt>,
}

/// Answers a question with JSON.
///
/// # Errors
/// What is wrong with the question, or with the exercise that it brings, and where.
pub fn answer(question: &str, kept: &mut Option<Kept>) -> Result<String, BadInput> {
    let json = Json::parse_any_length(question)?;
    let mut object = Item::root(&json, "question").object()?;
    let ask = object.need("ask")?;
    match ask.word().unwrap_or_default() {
        "list" => Ok(listed()),
        "key" => Ok(written(&Salt::new(&text(&mut object, "salt")?).course_key().hex())),
        "hidden_seed" => {
            let salt = Salt::new(&text(&mut object, "salt")?);
            Ok(written(&salt.hidden_seed(&text(&mut object, "id")?, 0)))
        }
        "judge" => judged(&mut object),
        "open" => Asked::read(&mut object).map(|asked| written(&asked.opened())),
        "progress" => {
            Asked::read(&mut object)?.progress(&mut object, kept).map(|progress| written(&progress))
        }
        "permit" => {
            let asked = Asked::read(&mut object)?;
            let assignment = asked.assignment();
            let (run, actions) = acted(&*assignment, &mut object)?;
            Ok(written(&run.permits.refuse(&actions, run.budget)))
        }
        "hand_in" => Asked::read(&mut object)?.handed_in(&json).map(|text| written(&text)),
        "complete" => completed(&mut object),
        _ => Err(ask.refused("list, open, progress, permit, hand_in, judge, key, hidden_seed or complete")),
    }
}

fn text(object: &mut Object<'_>, key: &'static str) -> Result<String, BadInput> {
    Ok(object.read(key, |item| prose(item, 1_000))?.unwrap_or_default())
}

/// An exercise in short.
#[derive(Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
struct Summary<'a> {
    id: &'a str,
    title: &'a str,
    section: &'a str,
    #[cfg_attr(target_arch = "wasm32", tsify(type = "'schedule' | 'predict' | 'tune' | 'bug' | 'shrink'"))]
    kind: &'static str,
    /// Two files with the same version judge alike.
    version: &'a str,
}

impl<'a> Summary<'a> {
    fn of(exercise: &'a Exercise) -> Self {
        let Exercise { id, title, section, task, version, .. } = exercise;
        Self { id, title, section, kind: task.kind(), version }
    }
}

fn listed() -> String {
    let exercises: Vec<_> = BUNDLED.iter().filter_map(|(_, text)| Exercise::read(text).ok()).collect();
    written(&exercises.iter().map(Summary::of).collect::<Vec<_>>())
}

fn judged(object: &mut Object<'_>) -> Result<String, BadInput> {
    let salt = Salt::new(&text(object, "salt")?);
    let key = object.get("key").map(|item| CourseKey::read(item.text(100)?)).transpose()?;
    let mut own = Vec::new();
    if let Some(list) = object.get("own") {
        for item in list.items()?.take(MOST_OWN) {
            own.push(Exercise::read(item.text(usize::MAX)?)?);
        }
    }
    // Of two with the same id, the teacher's own counts.
    let known = |id: &str| own.iter().find(|exercise| exercise.id == id).cloned().or_else(|| bundled(id));
    let hand_in = object.need("hand_in")?.text(usize::MAX)?;
    Ok(written(&match key {
        Some(key) => judge_with_key(&known, hand_in, key),
        None => judge(&known, hand_in, &salt),
    }))
}

/// What may stand at the end of an expression that is being written, for a cluster of so many replicas and clients.
fn completed(object: &mut Object<'_>) -> Result<String, BadInput> {
    let cast =
        Cast { replicas: replicas(object.need("replicas")?)?, clients: clients(object.need("clients")?)? };
    let (begun, found) = suggestions(&text(object, "text")?, cast);
    let words = found.into_iter().map(|Suggestion { word, about }| Word { word, about }).collect();
    Ok(written(&Words { begun, words }))
}

#[derive(Serialize)]
struct Words {
    /// How many of the last characters they take the place of.
    begun: usize,
    words: Vec<Word>,
}

#[derive(Serialize)]
struct Word {
    word: String,
    about: &'static str,
}

/// An exercise, and for whom.
struct Asked {
    exercise: Exercise,
    key: CourseKey,
    student: Student,
}

impl Asked {
    fn read(object: &mut Object<'_>) -> Result<Self, BadInput> {
        let named = object.need("exercise")?;
        let given = named.text(usize::MAX)?;
        let exercise = if given.trim_start().starts_with('{') {
            Exercise::read(given)?
        } else {
            bundled(given).ok_or_else(|| named.refused("the id of a bundled exercise, or the text of one"))?
        };
        let key = CourseKey::read(&text(object, "key")?)?;
        let student = Student { tag: text(object, "tag")?, draw: text(object, "draw")? };
        Ok(Self { exercise, key, student })
    }

    fn assignment(&self) -> Box<dyn Assignment + '_> {
        self.exercise.assign(Course { key: self.key, salt: None }, &self.student)
    }

    fn opened(&self) -> Opened<'_> {
        let Exercise { text, hints, task, .. } = &self.exercise;
        let seed = seed_of(&self.exercise, &self.key, &self.student);
        let assignment = self.assignment();
        let run = assignment.run();
        let scenario = run.map_or(task.scenario(), |run| &run.scenario);
        let end = run.map(|run| run.budget.time).or(scenario.end);
        let scenario = Scenario { seed, end, ..scenario.clone() };
        Opened {
            summary: Summary::of(&self.exercise),
            engine: engine(),
            text,
            hints,
            seed,
            scenario: scenario.write(),
            goal: assignment.goal(),
            allowed: run.map(|run| run.permits.0.iter().map(Allowed::of).collect()),
            budget: run
                .map(|run| BudgetView { actions: run.budget.actions, time_ms: in_ms(run.budget.time) }),
            rules: if let Task::Bug(Bug { rules, .. }) = task {
                Some(rules.iter().map(|rule| rule.name()).collect())
            } else {
                None
            },
            predict: if let Task::Predict(predict) = task { Some(PredictView::of(predict)) } else { None },
            tune: if let Task::Tune(tune) = task { Some(TuneView::of(tune)) } else { None },
        }
    }

    fn progress(&self, object: &mut Object<'_>, kept: &mut Option<Kept>) -> Result<Progress, BadInput> {
        let assignment = self.assignment();
        let (run, actions) = acted(&*assignment, object)?;
        let now = object.need("now_ms")?.time(Unit::MS, Micros::ZERO, Micros(600_000_000))?;
        // Time may stand still between two events of the same time.
        let processed = object.read("processed", |item| item.whole(0, u64::from(u32::MAX)))?;
        let processed = processed.unwrap_or(u64::MAX);
        let used = actions.len();
        let Played { run, actions, refused, whole } = assignment.played(run, actions);
        let mut whose = format!("{} {} {}", self.exercise.version, self.key.hex(), self.student.tag);
        if whole.is_some() {
            // Leaving out an action makes it another run.
            whose.push_str(&run.scenario.write());
        }
        let at = kept.take().filter(|kept| kept.goes_on(&whose, &actions, now, processed));
        let mut at = at.unwrap_or_else(|| {
            let attempt = Attempt::new(&run);
            Kept { whose, actions: Vec::new(), at: Micros::ZERO, attempt, idle: None }
        });
        if at.actions.is_empty() && !actions.is_empty() {
            at.idle = Some(at.attempt.clone());
        }
        actions[at.actions.len()..].iter().for_each(|timed| at.attempt.act(timed));
        let complete = at.attempt.run_up_to(now, processed);
        let met = at.attempt.met();
        let idle = match (whole, &mut at.idle) {
            (Some(whole), _) => vec![whole; met.len()],
            (None, Some(idle)) => {
                idle.run_until(now);
                idle.met()
            }
            (None, None) => met.clone(),
        };
        let refused = refused.map(|Stop(_, why)| why);
        let progress = Progress { met, idle, used, refused, complete };
        *kept = Some(Kept { actions, at: now, ..at });
        Ok(progress)
    }

    fn handed_in(&self, json: &Json) -> Result<String, BadInput> {
        let work = Work::read(json, "question", &self.exercise)?;
        let (trace, claim) = work_of(&self.exercise, &work, &self.key, &self.student)
            .map_err(|why| BadInput::new("hand-in".into(), why))?;
        let seed = seed_of(&self.exercise, &self.key, &self.student);
        Ok(write_hand_in(&self.exercise, &self.student, seed, json, claim.as_deref(), trace.as_deref()))
    }
}

/// The run that the student acts on, and what she does to it.
fn acted<'a>(
    assignment: &'a dyn Assignment,
    object: &mut Object<'_>,
) -> Result<(&'a Schedule, Vec<Timed>), BadInput> {
    let Some(run) = assignment.run() else {
        return Err(object.need("exercise")?.refused("an exercise that takes actions"));
    };
    let cast = run.scenario.cast();
    let actions = object.need("actions")?.items()?.map(|item| read_timed(item, cast));
    let actions = actions.collect::<Result<_, _>>()?;
    Ok((run, actions))
}

impl Kept {
    /// Whether what is asked about lies ahead of this.
    fn goes_on(&self, whose: &str, actions: &[Timed], now: Micros, processed: u64) -> bool {
        let known = self.actions.len();
        self.whose == whose
            && self.at <= now
            && self.attempt.processed() <= processed
            && actions.get(..known) == Some(&self.actions[..])
            && actions[known..].iter().all(|timed| timed.at > self.at)
    }
}

/// What a page needs to open an exercise.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
struct Opened<'a> {
    #[serde(flatten)]
    summary: Summary<'a>,
    engine: String,
    /// Markdown.
    text: &'a str,
    hints: &'a [String],
    seed: u64,
    /// As text. For a broken Raft it says which rule is off: do not show that.
    scenario: String,
    /// The parts of the goal in words, in the order of [`Progress::met`].
    goal: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    allowed: Option<Vec<Allowed>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    budget: Option<BudgetView>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rules: Option<Vec<&'static str>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    predict: Option<PredictView<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tune: Option<TuneView>,
}

#[derive(Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
struct Allowed {
    #[serde(rename = "do")]
    action: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    most: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    replicas: Option<Vec<String>>,
}

impl Allowed {
    fn of(Permit { action, most, replicas }: &Permit) -> Self {
        let names = |ids: &Vec<_>| ids.iter().map(|id: &crate::raft::NodeId| id.to_string()).collect();
        Self { action, most: *most, replicas: replicas.as_ref().map(names) }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
struct BudgetView {
    actions: usize,
    time_ms: f64,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
struct PredictView<'a> {
    shown_until_ms: f64,
    questions: Vec<QuestionView<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
struct QuestionView<'a> {
    id: &'a str,
    says: &'a str,
    /// "a replica", "a number" and so on.
    kind: &'static str,
    at_ms: f64,
}

impl<'a> PredictView<'a> {
    fn of(predict: &'a Predict) -> Self {
        let questions = predict.questions.iter().map(|question| QuestionView {
            id: &question.id,
            says: &question.says,
            kind: question.answer.kind().name(),
            at_ms: in_ms(question.at),
        });
        Self { shown_until_ms: in_ms(predict.shown_until), questions: questions.collect() }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
struct TuneView {
    election_timeout_ms: [f64; 2],
    heartbeat_ms: [f64; 2],
    #[cfg_attr(target_arch = "wasm32", tsify(type = "('pre_vote' | 'check_quorum' | 'thrifty')[]"))]
    switches: Vec<&'static str>,
    seeds: usize,
}

impl TuneView {
    fn of(tune: &Tune) -> Self {
        let range = |(least, most)| [in_ms(least), in_ms(most)];
        Self {
            election_timeout_ms: range(tune.election_timeout),
            heartbeat_ms: range(tune.heartbeat),
            switches: tune.switches.iter().map(|switch| switch.name()).collect(),
            seeds: tune.seeds,
        }
    }
}

/// Where an attempt stands.
#[derive(Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
struct Progress {
    /// Which parts of the goal hold at the moment.
    met: Vec<bool>,
    /// Which of them hold as well where nothing is done; of a long run, whether that is so, since it has them all.
    idle: Vec<bool>,
    /// How many actions were used.
    used: usize,
    /// Why they are not allowed, if they are not.
    #[cfg_attr(target_arch = "wasm32", tsify(type = "string | null"))]
    refused: Option<String>,
    /// Whether it could be run so far.
    complete: bool,
}

fn in_ms(time: Micros) -> f64 {
    time.0 as f64 / 1_000.0
}
