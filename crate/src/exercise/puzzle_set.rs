//! Generated log puzzles as an exercise. Each student gets different puzzles of the same difficulty.
//!
//! The id says everything about a set, so the grader needs no file for it: `puzzles-v1-winners-medium-3` is three
//! medium puzzles about who can win, from version 1 of the generator. Assignments store such ids, so neither an id's
//! meaning nor the way to derive its seeds may ever change.

use serde::de::DeserializeOwned;

use crate::json::{BadInput, Json, JsonCursor, to_json};
use crate::puzzle::{self, GeneratedPuzzle, PuzzleAnswer, PuzzleDifficulty, PuzzleQuestion, PuzzleSpec};

use super::assigned::Stop;
use super::engine::engine;
use super::salt::{AssignmentKey, Student};
use super::submission::{Envelope, FORMAT};
use super::verdict::{PartJudged, SubmissionVerdict};

/// The kind of such an exercise in a `Judgement`.
pub(super) const KIND: &str = "puzzles";

const MAX_PUZZLES: usize = 10;

/// Two seeds can give the same puzzle. After this many seeds, a set accepts a repeated one.
const MAX_SKIPPED: usize = 30;

/// The puzzles that an id stands for.
pub(super) struct PuzzleSet {
    id: String,
    version: u32,
    question: PuzzleQuestion,
    difficulty: PuzzleDifficulty,
    count: usize,
}

/// A student's result on a set.
pub(super) struct Graded {
    pub parts: Vec<PartJudged>,
    /// Each part's score from 0 to 1, or none if it has no answer.
    pub part_scores: Vec<Option<f64>>,
    /// The mean score of the puzzles.
    pub score: f64,
    /// What to say unless all parts are met.
    pub reason: String,
}

impl PuzzleSet {
    /// The set with this id, if it is the id of one.
    pub fn named(id: &str) -> Option<Self> {
        let words: Vec<&str> = id.strip_prefix("puzzles-v")?.split('-').collect();
        let [version, question, difficulty, count] = words[..] else { return None };
        let question = match question {
            "possible" => PuzzleQuestion::Possible,
            "winners" => PuzzleQuestion::Winners,
            "safe" => PuzzleQuestion::Safe,
            _ => return None,
        };
        let difficulty = match difficulty {
            "easy" => PuzzleDifficulty::Easy,
            "medium" => PuzzleDifficulty::Medium,
            "hard" => PuzzleDifficulty::Hard,
            _ => return None,
        };
        let count = (1..=MAX_PUZZLES).find(|number| number.to_string() == count)?;
        let version = (1..100).find(|number: &u32| number.to_string() == version)?;
        Some(Self { id: id.into(), version, question, difficulty, count })
    }

    /// This student's puzzles. Fails if the set needs a newer generator.
    pub fn puzzles(
        &self,
        key: &AssignmentKey,
        student_name: &str,
    ) -> Result<Vec<(PuzzleSpec, GeneratedPuzzle)>, BadInput> {
        let mut chosen: Vec<(PuzzleSpec, GeneratedPuzzle)> = Vec::new();
        let mut draw = 0;
        while chosen.len() < self.count {
            let spec = PuzzleSpec {
                version: self.version,
                question: self.question,
                difficulty: self.difficulty,
                seed: self.seed(key, student_name, draw),
            };
            let generated = puzzle::generate(&spec)?;
            let is_repeated = chosen.iter().any(|(_, earlier)| earlier.puzzle == generated.puzzle);
            if !is_repeated || draw >= MAX_SKIPPED {
                chosen.push((spec, generated));
            }
            draw += 1;
        }
        Ok(chosen)
    }

    /// The lowest 32 bits of the seed that a prediction would get, with a counter as its draw.
    fn seed(&self, key: &AssignmentKey, student_name: &str, draw: usize) -> u32 {
        key.seed(&self.id, &Student { name: student_name.into(), draw: draw.to_string() }) as u32
    }

    /// The text of a submission. `work` has the key `answers`.
    pub fn write_submission(
        &self,
        key: &AssignmentKey,
        student_name: &str,
        work: &Json,
    ) -> Result<String, BadInput> {
        let answers = to_json(&answers_in::<PuzzleAnswer>(work, self.count)?);
        Ok(submission_text(
            &self.id,
            &self.version.to_string(),
            student_name,
            self.seed(key, student_name, 0),
            &answers,
        ))
    }

    /// Grades a submission. The result never contains a right answer, because students may read it and submit again.
    pub fn grade(&self, key: &AssignmentKey, envelope: &Envelope, json: &Json) -> Result<Graded, Stop> {
        let unreadable = |bad: BadInput| Stop(SubmissionVerdict::Unreadable, bad.to_string());
        let student_name = &envelope.student.name;
        let puzzles = self
            .puzzles(key, student_name)
            .map_err(|bad| Stop(SubmissionVerdict::OtherVersion, bad.to_string()))?;
        let answers = answers_in(json, self.count).map_err(unreadable)?;
        if envelope.seed != u64::from(self.seed(key, student_name, 0)) {
            let reason = "its puzzles are not this student's: the name or the assignment's salt differs";
            return Err(Stop(SubmissionVerdict::WrongSeed, reason.into()));
        }
        Graded::of_puzzles(puzzles.iter().map(|(_, asked)| asked), &answers).map_err(unreadable)
    }
}

/// `answers` is a list in JSON.
pub(super) fn submission_text(
    id: &str,
    version: &str,
    student_name: &str,
    seed: u32,
    answers: &str,
) -> String {
    let lines = [
        format!("\"hand_in\": {FORMAT}"),
        format!("\"exercise\": {}", to_json(id)),
        format!("\"version\": \"{version}\""),
        format!("\"engine\": {}", to_json(&engine())),
        format!("\"tag\": {}", to_json(student_name)),
        format!("\"seed\": {seed}"),
        format!("\"answers\": {answers}"),
    ];
    format!("{{\n  {}\n}}\n", lines.join(",\n  "))
}

/// One answer for each puzzle, in order. An unanswered puzzle has `null`.
pub(super) fn answers_in<T: DeserializeOwned>(json: &Json, count: usize) -> Result<Vec<Option<T>>, BadInput> {
    let list = JsonCursor::root(json, "submission").object()?.need("answers")?;
    let answers: Vec<Option<T>> = list.derived()?;
    if answers.len() != count {
        return Err(list.error(format!("{} answers do not fit {} questions", answers.len(), count)));
    }
    Ok(answers)
}

impl Graded {
    pub fn of_puzzles<'a>(
        puzzles: impl IntoIterator<Item = &'a GeneratedPuzzle>,
        answers: &[Option<PuzzleAnswer>],
    ) -> Result<Self, BadInput> {
        let mut parts = Vec::new();
        let mut part_scores = Vec::new();
        for (nth, (asked, answer)) in puzzles.into_iter().zip(answers).enumerate() {
            let (score, measured) = match answer {
                Some(answer) => {
                    let score = puzzle::grade_answer(asked, answer)?.score;
                    (score, format!("{} %", (score * 100.0).round()))
                }
                None => (0.0, "no answer".into()),
            };
            part_scores.push(answer.is_some().then_some(score));

            let says = format!("Puzzle {} is answered correctly.", nth + 1);
            parts.push(PartJudged { says, met: score >= 1.0, measured: Some(measured) });
        }

        let sum = part_scores.iter().flatten().fold(0.0, |sum, score| sum + score);
        let right = parts.iter().filter(|part| part.met).count();
        let reason = format!("fully correct answers: {right} of {}", parts.len());
        Ok(Self { parts, part_scores, score: sum / answers.len() as f64, reason })
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Judgement, Salt, bundled, judge};
    use super::*;

    const ID: &str = "puzzles-v1-winners-easy-4";

    fn set() -> PuzzleSet {
        PuzzleSet::named(ID).unwrap()
    }

    fn key() -> AssignmentKey {
        Salt::new("autumn").assignment_key()
    }

    /// Ann's submission, in which only the first `answered` puzzles have an answer: the right one.
    fn submission(answered: usize) -> String {
        let puzzles = set().puzzles(&key(), "Ann").unwrap();
        let answers: Vec<_> = puzzles
            .iter()
            .enumerate()
            .map(|(nth, (_, one))| (nth < answered).then_some(&one.answer))
            .collect();
        let work = Json::parse(&format!("{{\"answers\": {}}}", to_json(&answers))).unwrap();
        set().write_submission(&key(), "Ann", &work).unwrap()
    }

    fn graded(text: &str) -> Judgement {
        judge(&bundled, text, &Salt::new("autumn"))
    }

    #[test]
    fn each_puzzle_earns_its_share() {
        let all = graded(&submission(4));
        assert_eq!((all.verdict, all.score, all.kind), (SubmissionVerdict::Solved, 1.0, KIND));
        let one = graded(&submission(1));
        assert_eq!((one.verdict, one.score), (SubmissionVerdict::Unsolved, 0.25));
        assert!(!one.sequence.is_empty() && one.sequence == all.sequence, "the same puzzles are alike");
        assert_eq!(one.parts[3].measured.as_deref(), Some("no answer"));
    }

    #[test]
    fn a_copy_under_another_name_or_salt_earns_nothing() {
        let copy = graded(&submission(4).replace("Ann", "Bob"));
        assert_eq!((copy.verdict, copy.score), (SubmissionVerdict::WrongSeed, 0.0));
        assert_eq!(
            judge(&bundled, &submission(4), &Salt::new("spring")).verdict,
            SubmissionVerdict::WrongSeed
        );
        assert_eq!(graded(&submission(4).replace("Ann", " ANN")).verdict, SubmissionVerdict::Solved);
    }

    #[test]
    fn students_get_different_puzzles_and_none_twice() {
        let mut all = set().puzzles(&key(), "Ann").unwrap();
        all.extend(set().puzzles(&key(), "Bob").unwrap());
        for (nth, (_, one)) in all.iter().enumerate() {
            assert!(all[..nth].iter().all(|(_, earlier)| earlier.puzzle != one.puzzle), "puzzle {nth}");
        }
    }

    /// The expected numbers come from another implementation of HMAC-SHA-256.
    #[test]
    fn a_stored_assignment_keeps_its_seeds() {
        let seeds: Vec<u32> =
            set().puzzles(&key(), "Ann").unwrap().iter().map(|(spec, _)| spec.seed).collect();
        assert_eq!(seeds, [3_023_759_521, 2_306_539_872, 1_948_215_523, 450_505_508]);
    }

    #[test]
    fn bad_ids_and_answers_are_refused() {
        for id in [
            "puzzles-v1-winners-easy-0",
            "puzzles-v1-winners-easy-11",
            "puzzles-v1-safe-easy-03",
            "puzzles-v",
        ] {
            assert!(PuzzleSet::named(id).is_none(), "{id}");
        }
        let newer = submission(4).replace("puzzles-v1", "puzzles-v99");
        assert_eq!(graded(&newer).verdict, SubmissionVerdict::OtherVersion);
        let too_few = submission(0).replacen("null,", "", 1);
        assert_eq!(graded(&too_few).verdict, SubmissionVerdict::Unreadable);
    }
}
