//! What each kind of exercise asks of a student.
//!
//! Every kind implements [`AssignedExercise`] in its own file. The student's page asks it during the work, and the judge asks
//! it about the submission, so the two always agree.

use crate::json::{BadInput, Json};
use crate::sim::TimedAction;

use super::bug::Hunt;
use super::predict::Prediction;
use super::salt::{AssignmentKey, Salt, Student};
use super::schedule::Played;
use super::shrink::Shrink;
use super::submission::{LONGEST_SUBMISSION, Work, completed, write_submission};
use super::tune::Trial;
use super::verdict::{PartJudged, SubmissionVerdict};
use super::{Exercise, Schedule, Task};

/// The page adds the assignment's name and task ids to a submission, which must then still fit.
const RESERVED_BYTES: usize = 10_000;

/// The secrets of an assignment. A page has only the key; the teacher also has the salt.
#[derive(Clone, Copy)]
pub(super) struct AssignmentSecrets<'a> {
    pub key: AssignmentKey,
    pub salt: Option<&'a Salt>,
}

/// An exercise as assigned to one student. The seed or the missing rule may depend on the student and the assignment.
pub(super) trait AssignedExercise {
    /// The parts of the goal, as the page lists them.
    fn goal(&self) -> Vec<String>;

    /// The run that the student acts on, if the kind has one.
    fn run(&self) -> Option<&Schedule> {
        None
    }

    /// That run with the student's actions so far.
    fn played<'a>(&self, run: &'a Schedule, actions: Vec<TimedAction>) -> Played<'a> {
        Played::new(run, actions)
    }

    /// Runs the student's work from the start to see which parts of the goal it meets. Adds the events of all runs to `events`.
    ///
    /// # Errors
    /// Why the work cannot be scored.
    fn judge(&self, work: &Work, events: &mut u64) -> Result<Judged, Stop>;

    /// The claim that the student's page writes into the submission, limited to what a page may know.
    ///
    /// # Errors
    /// Why the work cannot be submitted.
    fn claim(&self, work: &Work) -> Result<Claim, Stop> {
        let Judged { parts, trace, .. } = self.judge(work, &mut 0)?;
        Ok((trace, Some(parts.iter().map(|part| part.met).collect())))
    }

    /// Which parts would be met if the student had done nothing; those earn no points. Adds the events of its run to `events`.
    fn idle(&self, _work: &Work, _events: &mut u64) -> Vec<bool> {
        Vec::new()
    }

    /// Checks whether a run with an unexpected hash is an honest one of another student or assignment.
    ///
    /// # Errors
    /// If it is.
    fn look_elsewhere(&self, _work: &Work, _trace: Option<&str>, _events: &mut u64) -> Result<(), Stop> {
        Ok(())
    }
}

/// The result of replaying a student's work.
pub(super) struct Judged {
    pub parts: Vec<PartJudged>,
    /// The hash of the run, if submissions of this kind have one.
    pub trace: Option<String>,
    /// Why it is not solved, if the list of unmet parts is not enough.
    pub reason: Option<String>,
}

/// The hash of the run, and which parts of the goal are met.
pub(super) type Claim = (Option<String>, Option<Vec<bool>>);

/// Why the work cannot be scored.
pub(super) struct Stop(pub SubmissionVerdict, pub String);

impl Stop {
    pub fn other_kind() -> Self {
        Self(SubmissionVerdict::Unreadable, "it is for a different kind of exercise".into())
    }
}

impl Exercise {
    /// The exercise as assigned to this student of this assignment.
    pub(super) fn assign<'a>(
        &'a self,
        secrets: AssignmentSecrets<'a>,
        student: &Student,
    ) -> Box<dyn AssignedExercise + 'a> {
        let AssignmentSecrets { key, salt } = secrets;

        match &self.task {
            Task::Schedule(schedule) => Box::new(schedule.clone()),
            Task::Predict(predict) => {
                let seed = seed_of(self, &key, student);
                // An autograder's report is read by students who may submit again.
                Box::new(Prediction { predict, seed, key, reveals_answers: salt.is_none() })
            }
            Task::Tune(tune) => Box::new(Trial { tune, exercise: &self.id, salt }),
            Task::Bug(bug) => Box::new(Hunt::new(bug, &self.id, &key, &student.name)),
            Task::Shrink(schedule) => Box::new(Shrink(schedule)),
        }
    }
}

/// The seed of a student's run in an exercise.
#[must_use]
pub fn seed_of(exercise: &Exercise, key: &AssignmentKey, student: &Student) -> u64 {
    match &exercise.task {
        Task::Predict(_) => key.seed(&exercise.id, student),
        task => task.scenario().seed,
    }
}

/// The claim for an attempt that is not submitted yet: the hash of its run and which parts are met, limited
/// to what a page may know.
///
/// # Errors
/// What is wrong with it.
pub fn work_of(
    exercise: &Exercise,
    work: &Work,
    key: &AssignmentKey,
    student: &Student,
) -> Result<(Option<String>, Option<Vec<bool>>), String> {
    let secrets = AssignmentSecrets { key: *key, salt: None };
    exercise.assign(secrets, student).claim(work).map_err(|Stop(_, why)| why)
}

/// The text of a submission. The places of errors in `done` begin with `name`.
pub(super) fn submission(
    exercise: &Exercise,
    key: &AssignmentKey,
    student: &Student,
    done: &Json,
    name: &'static str,
) -> Result<String, BadInput> {
    let refused = |why: String| BadInput::new("submission".into(), why);
    let done = completed(exercise, done, name)?;
    let work = Work::read(&done, name, exercise)?;
    let (trace, claim) = work_of(exercise, &work, key, student).map_err(refused)?;

    let seed = seed_of(exercise, key, student);
    let text = write_submission(exercise, student, seed, &done, claim.as_deref(), trace.as_deref());

    let max = LONGEST_SUBMISSION - RESERVED_BYTES;
    if text.len() > max && !exercise.questions.list.is_empty() {
        return Err(refused(format!(
            "the answers take {} bytes together: shorten them to {max}",
            text.len()
        )));
    }
    Ok(text)
}
