//! Predictions: the student sees the start of a run and answers questions about the rest.

use crate::predicate::{EvalContext, Expression, Value};
use crate::raft::Micros;
use crate::sim::Scenario;

use super::assigned::{AssignedExercise, Claim, Judged, Stop};
use super::attempt::Attempt;
use super::number::number_in;
use super::salt::AssignmentKey;
use super::submission::Work;
use super::verdict::PartJudged;

/// A run to be predicted.
#[derive(Clone, Debug)]
pub struct Predict {
    /// The scenario. Its seed is replaced by one that depends on the assignment and the student.
    pub scenario: Scenario,
    /// How much of the run the student sees.
    pub shown_until: Micros,
    /// The questions, in time order.
    pub questions: Vec<Question>,
}

/// One thing to predict.
#[derive(Clone, Debug)]
pub struct Question {
    /// Its name in the submission.
    pub id: String,
    /// The question.
    pub says: String,
    /// Evaluates to the right answer.
    pub answer: Expression,
    /// When.
    pub at: Micros,
}

/// A student's run at the end of the visible part, and the right answers.
struct Outcome {
    hash: String,
    /// `None` if the run never reached the question's time.
    answers: Vec<Option<Value>>,
    events: u64,
}

impl Predict {
    fn outcome(&self, seed: u64) -> Outcome {
        let last = self.questions.iter().map(|question| question.at).max().unwrap_or_default();
        let scenario = Scenario { seed, ..self.scenario.clone() };
        let mut attempt = Attempt::without_goal(&scenario, last);
        attempt.run_until(self.shown_until);
        let hash = attempt.hash();
        let answers = self.questions.iter().map(|question| {
            attempt.run_until(question.at).then(|| {
                let context =
                    EvalContext { cluster: attempt.cluster(), checker: attempt.checker(), records: &[] };
                question.answer.value(&context)
            })
        });
        let answers = answers.collect();
        Outcome { hash, answers, events: attempt.events() }
    }
}

/// Formats a value as a student would type it: strings have no quotes.
fn said(value: &Value) -> String {
    if let Value::Text(text) = value { text.as_str().into() } else { value.to_string() }
}

/// Whether an answer is right, ignoring case and surrounding whitespace. A number may be typed in any way.
fn agrees(answer: &str, right: &Value) -> bool {
    let shown = said(right);
    if let (Value::Number(_), Some(number)) = (right, number_in(answer, "")) {
        // The student is told the answer as it is shown, so that is what counts.
        return shown.parse() == Ok(number);
    }
    answer.trim().eq_ignore_ascii_case(shown.trim())
}

/// One student's prediction, about a run that nobody else gets.
pub(super) struct Prediction<'a> {
    pub predict: &'a Predict,
    pub seed: u64,
    pub key: AssignmentKey,
    /// Whether to reveal the right answers.
    pub reveals_answers: bool,
}

impl AssignedExercise for Prediction<'_> {
    /// The student's page shows the questions instead.
    fn goal(&self) -> Vec<String> {
        Vec::new()
    }

    fn judge(&self, work: &Work, events: &mut u64) -> Result<Judged, Stop> {
        let Work::Answers(answers) = work else { return Err(Stop::other_kind()) };
        let outcome = self.predict.outcome(self.seed);
        *events += outcome.events;
        let parts = self.predict.questions.iter().zip(&outcome.answers).map(|(question, right)| {
            let given = answers.iter().find(|(id, _)| *id == question.id).map(|(_, answer)| answer);
            let met = given.zip(right.as_ref()).is_some_and(|(given, right)| agrees(given, right));
            let revealed = right.as_ref().filter(|_| self.reveals_answers);
            let measured = revealed.map(|right| format!("The answer is {}.", said(right)));
            PartJudged { measured, ..PartJudged::new(&question.says, met) }
        });
        let trace = Some(self.key.seal(&outcome.hash, answers));
        Ok(Judged { parts: parts.collect(), trace, reason: None })
    }

    /// A submission must not reveal which answers are right.
    fn claim(&self, work: &Work) -> Result<Claim, Stop> {
        Ok((self.judge(work, &mut 0)?.trace, None))
    }
}

#[cfg(test)]
mod tests {
    use crate::exercise::{Exercise, Salt, judge};

    #[test]
    fn an_empty_answer_differs_from_a_missing_one() {
        let exercise = r#"{ "id": "empty", "title": "Empty", "section": "§5", "text": "Say it", "kind": "predict",
            "scenario": { "replicas": 3 }, "shown_until_ms": 10,
            "questions": [{ "id": "x", "says": "What is x?", "answer": "S1.store[\"x\"]", "at_ms": 20 }] }"#;
        let met = |answers: &str| {
            let question = format!(
                r#"{{ "ask": "submission", "exercise": {}, "studentName": "ada", "answers": [{answers}] }}"#,
                crate::json::to_json(exercise)
            );
            let text = crate::exercise::answer(&question, &mut None).expect("it can be submitted");
            let text: String = serde_json::from_str(&text).expect("it is a text");
            judge(&|_: &str| Exercise::read(exercise).ok(), &text, &Salt::new("")).parts[0].met
        };
        assert!(met(r#"{ "question": "x", "answer": "" }"#));
        assert!(!met(""));
    }
}
