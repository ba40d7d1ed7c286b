//! Judges submissions by replaying them.

use serde::Serialize;

use crate::json::{BadInput, Json, JsonCursor};
use crate::raft::NodeId;
use crate::sim::{Action, TimedAction};

use super::Exercise;
use super::assigned::{AssignmentSecrets, Judged, Stop, seed_of};
use super::edited::{self, Earlier};
use super::engine::engine;
use super::idle::share_earned;
use super::permits::word;
use super::puzzle_set::{self, Graded, PuzzleSet};
use super::questions::answers;
use super::questions::grade::{GradedItem, GradedKind, points_earned, shortfall};
use super::replica_set::ReplicaSet;
use super::salt::Salt;
use super::single_question::SingleQuestion;
use super::submission::{Envelope, LONGEST_SUBMISSION, Work, newer_format};
use super::verdict::{PartJudged, SubmissionVerdict, not_met};

/// The result of judging a submission.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct Judgement {
    /// The verdict.
    pub verdict: SubmissionVerdict,
    /// Why, in a sentence; empty if it is solved.
    pub reason: String,
    /// The exercise, as the submission names it.
    pub exercise: String,
    /// The kind of the exercise, if it is known.
    #[cfg_attr(target_arch = "wasm32", tsify(type = "ExerciseSummary['kind'] | 'puzzles' | 'what-if' | ''"))]
    pub kind: &'static str,
    /// The student's name, from the submission.
    #[serde(rename = "studentName")]
    pub student_name: String,
    /// 1 if solved, 0 if it could not be judged. Otherwise the share of parts met, ignoring those that doing
    /// nothing meets too.
    pub score: f64,
    /// The parts of the goal.
    pub parts: Vec<PartJudged>,
    /// How many actions were used.
    pub actions: usize,
    /// A summary of the actions. Similar submissions have similar summaries.
    pub sequence: String,
    /// How many events were run for the verdict.
    pub events: u64,
    /// For puzzles and "What if?": each part's score from 0 to 1, or none if it has no answer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional, type = "(number | null | undefined)[]"))]
    pub part_scores: Vec<Option<f64>>,
    /// Whether the answer was made for another version of its exercise, and still counts for this one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub edited: bool,
    /// For an exercise with a teacher's questions: each question and the goal. The score counts only known shares.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub items: Vec<GradedItem>,
}

/// How the exercise compares with the one that the student answered.
#[derive(Clone, Copy)]
enum Version {
    Same,
    Edited,
    /// Edited, and the same run now meets fewer parts of the goal.
    OtherGoal,
    /// Edited, and the run was judged by the earlier task at this position.
    Earlier(usize),
}

/// Judges the text of a submission, for an assignment with this salt. `known` looks up an exercise by id.
#[must_use]
pub fn judge(known: &dyn Fn(&str) -> Option<Exercise>, text: &str, salt: &Salt) -> Judgement {
    Judgement::of(known, &[], &[], text, AssignmentSecrets { key: salt.assignment_key(), salt: Some(salt) })
}

impl Judgement {
    pub(super) fn of(
        known: &dyn Fn(&str) -> Option<Exercise>,
        questions: &[SingleQuestion],
        earlier: &[String],
        text: &str,
        secrets: AssignmentSecrets<'_>,
    ) -> Self {
        let mut judgement = Self::empty();
        match judgement.fill(known, questions, earlier, text, secrets) {
            Ok(()) => judgement,
            Err(Stop(verdict, reason)) => Self { verdict, reason, score: 0.0, ..judgement },
        }
    }

    const fn empty() -> Self {
        Self {
            verdict: SubmissionVerdict::Unreadable,
            reason: String::new(),
            exercise: String::new(),
            kind: "",
            student_name: String::new(),
            score: 0.0,
            parts: Vec::new(),
            actions: 0,
            sequence: String::new(),
            events: 0,
            part_scores: Vec::new(),
            edited: false,
            items: Vec::new(),
        }
    }

    fn fill(
        &mut self,
        known: &dyn Fn(&str) -> Option<Exercise>,
        questions: &[SingleQuestion],
        earlier: &[String],
        text: &str,
        secrets: AssignmentSecrets<'_>,
    ) -> Result<(), Stop> {
        let json = parsed(text)?;
        let unreadable = |bad: BadInput| Stop(SubmissionVerdict::Unreadable, bad.to_string());
        if let Some(version) = newer_format(&json) {
            let message = format!(
                "it was made by a newer version of Raft Playground, in format version {version}: grade it \
                 with that release"
            );
            return Err(Stop(SubmissionVerdict::OtherVersion, message));
        }
        let envelope = Envelope::read(&json).map_err(unreadable)?;
        self.exercise.clone_from(&envelope.exercise);
        self.student_name.clone_from(&envelope.student.name);
        if let Some(question) = questions.iter().find(|question| question.id == envelope.exercise) {
            self.kind = question.kind();
            self.take_graded(question.grade(&envelope, &json)?);
            return Ok(());
        }
        let Some(exercise) = &known(&envelope.exercise) else {
            let graded = if let Some(set) = PuzzleSet::named(&envelope.exercise) {
                set.grade(&secrets.key, &envelope, &json)
            } else if let Some(set) = ReplicaSet::named(&envelope.exercise) {
                set.grade(&secrets.key, &envelope, &json)
            } else {
                let message = format!("there is no exercise \"{}\" here", envelope.exercise);
                return Err(Stop(SubmissionVerdict::UnknownExercise, message));
            };
            self.kind = puzzle_set::KIND;
            let graded = graded?;
            // A file that another student submits unchanged has the same seed, and is then marked as alike.
            self.sequence = format!("puzzles {}", envelope.seed);
            self.take_graded(graded);
            return Ok(());
        };
        self.kind = exercise.task.kind();
        if exercise.versions.include(&envelope.version, envelope.unordered.as_deref()) {
            self.replay(exercise, &envelope, &json, secrets, Version::Same)?;
            self.items = self.grade_questions(exercise, &[], &envelope, &json, secrets, Version::Same)?;
            return Ok(());
        }

        let earlier = Earlier::versions_of(exercise, earlier);
        let version = self.replay_edited(exercise, &earlier, &envelope, &json, secrets).map_err(|stop| {
            self.actions = 0;
            self.sequence.clear();
            edited::excuse(&exercise.task, stop)
        })?;
        self.items = self.grade_questions(exercise, &earlier, &envelope, &json, secrets, version)?;
        self.edited = true;
        Ok(())
    }

    /// Judges the run by the newest version in which it holds.
    fn replay_edited(
        &mut self,
        exercise: &Exercise,
        earlier: &[Earlier],
        envelope: &Envelope,
        json: &Json,
        secrets: AssignmentSecrets<'_>,
    ) -> Result<Version, Stop> {
        let unplayed = self.clone();
        let outcome = self.replay(exercise, envelope, json, secrets, Version::Edited);
        if matches!(outcome, Ok(Version::Edited)) {
            return outcome;
        }

        // Every run would meet a version without a goal.
        let has_goal = |one: &Exercise| one.questions.has_goal();
        for old in earlier.iter().filter(|old| has_goal(&old.exercise) || !has_goal(exercise)) {
            let mut replayed = unplayed.clone();
            let version = replayed.replay(&old.exercise, envelope, json, secrets, Version::Edited);
            if matches!(version, Ok(Version::Edited)) {
                *self = replayed;
                return Ok(Version::Earlier(old.position));
            }
        }
        outcome
    }

    /// Adds the teacher's questions to the verdict on the goal.
    fn grade_questions(
        &mut self,
        exercise: &Exercise,
        earlier: &[Earlier],
        envelope: &Envelope,
        json: &Json,
        secrets: AssignmentSecrets<'_>,
        version: Version,
    ) -> Result<Vec<GradedItem>, Stop> {
        let questions = &exercise.questions;
        if questions.list.is_empty() {
            return Ok(Vec::new());
        }

        let answers = answers::read(questions, JsonCursor::root(json, "submission"))
            .map_err(|bad| Stop(SubmissionVerdict::Unreadable, bad.to_string()))?;
        let is_changed =
            |question: &&_| !matches!(version, Version::Same) && !answers::was_asked(question, json);
        let changed: Vec<_> = questions.list.iter().filter(is_changed).collect();

        let trace = envelope.trace.as_deref().unwrap_or_default();
        let mut goal =
            questions.goal_item(&self.parts, self.score, trace, matches!(version, Version::OtherGoal));
        if let Version::Earlier(position) = version {
            goal.earlier = Some(position);
        }

        let mut items = questions.grade(&exercise.id, secrets, &answers, &changed, goal)?;
        for item in &mut items {
            if item.changed && item.kind != GradedKind::Goal {
                edited::grade_as_asked(item, earlier, secrets, json)?;
            }
            if let Some(version) = answers::answered_version(&item.id, json) {
                item.add_to_digests(version);
            }
        }

        if let Some(item) = items.iter().find(|item| item.changed) {
            let reason = format!("“{}” is new or has changed", item.says);
            let stop = edited::excuse(&exercise.task, Stop(SubmissionVerdict::OtherVersion, reason));
            // A student's page asks for a new answer. The teacher gets the items, because the others still count.
            if secrets.salt.is_none() {
                return Err(stop);
            }
            (self.verdict, self.reason, self.score) = (stop.0, stop.1, 0.0);
            return Ok(items);
        }

        self.score = points_earned(&items) / items.iter().map(|item| item.points).sum::<f64>();
        (self.verdict, self.reason) = match shortfall(&items) {
            Some(reason) => (SubmissionVerdict::Unsolved, reason),
            None => (SubmissionVerdict::Solved, String::new()),
        };
        Ok(items)
    }

    /// Returns what the replay has shown about the version.
    fn replay(
        &mut self,
        exercise: &Exercise,
        envelope: &Envelope,
        json: &Json,
        secrets: AssignmentSecrets<'_>,
        mut version: Version,
    ) -> Result<Version, Stop> {
        let work = Work::read(json, "submission", exercise)
            .map_err(|bad| Stop(SubmissionVerdict::Unreadable, bad.to_string()))?;
        let due = seed_of(exercise, &secrets.key, &envelope.student);
        if envelope.seed != due {
            let message = format!(
                "its seed is {}, but this student's is {due}: the tag or the assignment's salt differs",
                envelope.seed
            );
            return Err(Stop(SubmissionVerdict::WrongSeed, message));
        }
        if let Work::Actions { actions, .. } = &work {
            self.actions = actions.len();
            self.sequence = sequence(actions);
        }
        let assigned = exercise.assign(secrets, &envelope.student);
        let judged = assigned.judge(&work, &mut self.events)?;
        match version {
            Version::Edited | Version::OtherGoal | Version::Earlier(_) => {
                if let Err(stop) = edited::check(&exercise.task, envelope, &judged) {
                    // In the same run, the teacher's questions still mean the same.
                    let has_questions = !exercise.questions.list.is_empty();
                    if !has_questions || secrets.salt.is_none() || judged.trace != envelope.trace {
                        return Err(stop);
                    }
                    version = Version::OtherGoal;
                }
                // The claim is about the earlier goal, so meeting more of this one is not tampering.
                self.settle(&Envelope { claim: None, ..envelope.clone() }, judged)?;
            }
            Version::Same => {
                if judged.trace != envelope.trace {
                    assigned.look_elsewhere(&work, envelope.trace.as_deref(), &mut self.events)?;
                }
                self.settle(envelope, judged)?;
            }
        }

        self.score = if self.verdict == SubmissionVerdict::Solved {
            1.0
        } else {
            share_earned(&self.parts, &*assigned, &work, &mut self.events)
        };
        Ok(version)
    }

    fn take_graded(&mut self, Graded { parts, part_scores, score, reason }: Graded) {
        if parts.iter().all(|part| part.met) {
            self.verdict = SubmissionVerdict::Solved;
        } else {
            self.verdict = SubmissionVerdict::Unsolved;
            self.reason = reason;
        }
        self.parts = parts;
        self.score = score;
        self.part_scores = part_scores;
    }

    /// Compares the replay with the claim.
    fn settle(&mut self, envelope: &Envelope, judged: Judged) -> Result<(), Stop> {
        let met: Vec<bool> = judged.parts.iter().map(|part| part.met).collect();
        let other_engine = (envelope.engine != engine()).then(|| {
            format!(
                "it was made with another version of the engine, {}, but this is {}",
                envelope.engine,
                engine()
            )
        });
        // A difference means tampering, unless another engine could explain it.
        let differs = |elsewhere: &str, here: &str| match &other_engine {
            Some(message) => Stop(SubmissionVerdict::OtherVersion, format!("{message}, {elsewhere}")),
            None => Stop(SubmissionVerdict::Tampered, here.into()),
        };
        if envelope.trace != judged.trace {
            let here = "its hash does not match a replay of its actions";
            return Err(differs("which runs it differently", here));
        }
        let has_run = judged.trace.is_some();
        self.parts = judged.parts;
        if envelope.claim.as_ref().is_some_and(|claim| *claim != met) {
            // A goal may match event texts, which another engine may word differently for the same run.
            let here = "the goals it claims differ from the goals it meets";
            return Err(differs("which grades its goals differently", here));
        }
        if met.iter().all(|&met| met) {
            self.verdict = SubmissionVerdict::Solved;
        } else {
            self.verdict = SubmissionVerdict::Unsolved;
            self.reason = judged.reason.unwrap_or_else(|| not_met(&self.parts));
            // Tuning submissions have no hash to show that the other engine behaved the same.
            if let Some(message) = other_engine.filter(|_| !has_run) {
                self.reason.push_str(&format!(" But {message}."));
            }
        }
        Ok(())
    }
}

fn parsed(text: &str) -> Result<Json, Stop> {
    if text.len() > LONGEST_SUBMISSION {
        let message = format!("it is too long for a submission: at most {LONGEST_SUBMISSION} bytes");
        return Err(Stop(SubmissionVerdict::Oversized, message));
    }
    Json::parse_up_to(text, LONGEST_SUBMISSION).map_err(|bad| {
        let verdict = if Json::is_truncated(text) {
            SubmissionVerdict::Truncated
        } else {
            SubmissionVerdict::Unreadable
        };
        Stop(verdict, bad.to_string())
    })
}

/// Summarizes the actions by name and replica, without times.
fn sequence(actions: &[TimedAction]) -> String {
    let named = |ids: &[NodeId]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
    let short = |timed: &TimedAction| {
        let names = match &timed.action {
            Action::Partition(groups) => {
                groups.iter().map(|group| named(group)).collect::<Vec<_>>().join(" | ")
            }
            other => named(&other.replicas()),
        };
        format!("{} {names}", word(&timed.action)).trim_end().to_owned()
    };
    actions.iter().map(short).collect::<Vec<_>>().join(", ")
}
