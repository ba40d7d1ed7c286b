//! "You are the replica" as an exercise: a sibling of `puzzle_set.rs`, with the same kind and the same submission.
//!
//! `replica-v1-all-12` is twelve cases about all ideas, from version 1 of the generator. Assignments store such ids,
//! so neither an id's meaning nor the way to derive its seed may ever change.

use crate::json::{BadInput, Json, to_json};
use crate::what_if::{Case, ReplicaAnswer, ReplicaTopic, assigned_cases};

use super::assigned::Stop;
use super::puzzle_set::{Graded, answers_in, submission_text};
use super::salt::{AssignmentKey, Student};
use super::submission::Envelope;
use super::verdict::{PartJudged, SubmissionVerdict};

const MAX_CASES: usize = 24;

/// The cases that an id stands for.
pub(super) struct ReplicaSet {
    id: String,
    version: u32,
    topic: ReplicaTopic,
    count: usize,
}

impl ReplicaSet {
    /// The set with this id, if it is the id of one.
    pub fn named(id: &str) -> Option<Self> {
        let words: Vec<&str> = id.strip_prefix("replica-v")?.split('-').collect();
        let [version, topic, count] = words[..] else { return None };
        let topic = match topic {
            "all" => ReplicaTopic::All,
            "votes" => ReplicaTopic::Votes,
            "elections" => ReplicaTopic::Elections,
            "log" => ReplicaTopic::Log,
            "commit" => ReplicaTopic::Commit,
            _ => return None,
        };
        // Half of version 1's cases are traps, so the count is even.
        let count = (2..=MAX_CASES).step_by(2).find(|number| number.to_string() == count)?;
        let version = (1..100).find(|number: &u32| number.to_string() == version)?;
        Some(Self { id: id.into(), version, topic, count })
    }

    /// This student's cases. Fails if the set needs a newer generator.
    pub fn cases(&self, key: &AssignmentKey, student_name: &str) -> Result<Vec<Case>, BadInput> {
        assigned_cases(self.version, self.topic, self.count, self.seed(key, student_name).into())
    }

    /// The seed that a set of puzzles would give its first puzzle.
    fn seed(&self, key: &AssignmentKey, student_name: &str) -> u32 {
        key.seed(&self.id, &Student { name: student_name.into(), draw: "0".into() }) as u32
    }

    /// The text of a submission. `work` has the key `answers`.
    pub fn write_submission(
        &self,
        key: &AssignmentKey,
        student_name: &str,
        work: &Json,
    ) -> Result<String, BadInput> {
        let answers = to_json(&self.answers_in(work)?);
        Ok(submission_text(
            &self.id,
            &self.version.to_string(),
            student_name,
            self.seed(key, student_name),
            &answers,
        ))
    }

    pub fn answers_in(&self, json: &Json) -> Result<Vec<Option<ReplicaAnswer>>, BadInput> {
        answers_in(json, self.count)
    }

    /// Grades a submission. The result names no idea and no right answer, because students may read it and submit again.
    pub fn grade(&self, key: &AssignmentKey, envelope: &Envelope, json: &Json) -> Result<Graded, Stop> {
        let unreadable = |bad: BadInput| Stop(SubmissionVerdict::Unreadable, bad.to_string());
        let student_name = &envelope.student.name;
        let cases = self
            .cases(key, student_name)
            .map_err(|bad| Stop(SubmissionVerdict::OtherVersion, bad.to_string()))?;
        let answers = self.answers_in(json).map_err(unreadable)?;
        if envelope.seed != u64::from(self.seed(key, student_name)) {
            let reason = "its cases are not this student's: the name or the assignment's salt differs";
            return Err(Stop(SubmissionVerdict::WrongSeed, reason.into()));
        }

        let mut parts = Vec::new();
        let mut part_scores = Vec::new();
        for (number, (case, answer)) in (1..).zip(cases.iter().zip(&answers)) {
            let verdict = answer.as_ref().map(|answer| case.judge(answer)).transpose();
            let in_case =
                |bad| Stop(SubmissionVerdict::Unreadable, format!("the answer to case {number}: {bad}"));
            let is_right = verdict.map_err(in_case)?.map(|verdict| verdict.is_right);

            let measured = match is_right {
                Some(true) => "right",
                Some(false) => "wrong",
                None => "no answer",
            };
            let says = format!("Case {number} is answered correctly.");
            parts.push(PartJudged { says, met: is_right == Some(true), measured: Some(measured.into()) });
            part_scores.push(is_right.map(f64::from));
        }

        let right = parts.iter().filter(|part| part.met).count();
        let reason = format!("fully correct answers: {right} of {}", self.count);
        Ok(Graded { parts, part_scores, score: right as f64 / self.count as f64, reason })
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Judgement, Salt, bundled, judge};
    use super::*;

    const ID: &str = "replica-v1-all-12";

    fn set() -> ReplicaSet {
        ReplicaSet::named(ID).unwrap()
    }

    fn key() -> AssignmentKey {
        Salt::new("autumn").assignment_key()
    }

    /// Ann's submission, in which only the first `answered` cases have an answer: the right one.
    fn submission(answered: usize) -> String {
        let cases = set().cases(&key(), "Ann").unwrap();
        let answers: Vec<_> = cases
            .iter()
            .enumerate()
            .map(|(nth, case)| (nth < answered).then(|| case.solution().raft))
            .collect();
        let work = Json::parse(&format!("{{\"answers\": {}}}", to_json(&answers))).unwrap();
        set().write_submission(&key(), "Ann", &work).unwrap()
    }

    fn graded(text: &str) -> Judgement {
        judge(&bundled, text, &Salt::new("autumn"))
    }

    #[test]
    fn each_case_earns_one_point_or_none() {
        let all = graded(&submission(12));
        assert_eq!((all.verdict, all.score, all.kind), (SubmissionVerdict::Solved, 1.0, "puzzles"));
        let three = graded(&submission(3));
        assert_eq!((three.verdict, three.score), (SubmissionVerdict::Unsolved, 0.25));
        assert_eq!(three.parts[3].measured.as_deref(), Some("no answer"));

        let one_wrong = graded(&submission(12).replacen("\"follower\"", "\"candidate\"", 1));
        assert_eq!(one_wrong.score, 11.0 / 12.0);
    }

    #[test]
    fn a_copy_under_another_name_or_salt_earns_nothing() {
        let text = submission(12);
        assert_eq!(graded(&text.replace("Ann", "Bob")).verdict, SubmissionVerdict::WrongSeed);
        assert_eq!(judge(&bundled, &text, &Salt::new("spring")).verdict, SubmissionVerdict::WrongSeed);
        assert_eq!(graded(&text.replace("Ann", " ANN")).verdict, SubmissionVerdict::Solved);
    }

    #[test]
    fn bad_ids_and_answers_are_refused() {
        for id in
            ["replica-v1-all-0", "replica-v1-all-7", "replica-v1-all-26", "replica-v1-log-06", "replica-v"]
        {
            assert!(ReplicaSet::named(id).is_none(), "{id}");
        }
        let text = submission(1);
        assert_eq!(
            graded(&text.replace("replica-v1", "replica-v99")).verdict,
            SubmissionVerdict::OtherVersion
        );
        assert_eq!(graded(&text.replacen(",null", "", 1)).verdict, SubmissionVerdict::Unreadable);

        let impossible = graded(&text.replacen("\"term\":", "\"term\":10", 1));
        assert_eq!(impossible.verdict, SubmissionVerdict::Unreadable);
        assert!(impossible.reason.starts_with("the answer to case 1: term"), "{}", impossible.reason);
    }
}
