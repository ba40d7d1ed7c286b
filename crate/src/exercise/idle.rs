//! Goal parts that are met without any action earn no points.

use super::assigned::AssignedExercise;
use super::submission::Work;
use super::verdict::PartJudged;

/// The share of goal parts that a submission meets, from 0 to 1, ignoring parts that doing nothing meets too.
/// Adds the events that it runs to the count.
pub(super) fn share_earned(
    parts: &[PartJudged],
    assigned: &dyn AssignedExercise,
    work: &Work,
    events: &mut u64,
) -> f64 {
    if !parts.iter().any(|part| part.met) {
        return 0.0;
    }
    let idle = assigned.idle(work, events);
    let is_given = |nth: usize| parts[nth].met && idle.get(nth) == Some(&true);
    let counted: Vec<_> = (0..parts.len()).filter(|&nth| !is_given(nth)).collect();
    let met = counted.iter().filter(|&&nth| parts[nth].met).count();
    met as f64 / counted.len().max(1) as f64
}

#[cfg(test)]
mod tests {
    use crate::exercise::{
        BUNDLED, Exercise, Salt, Student, SubmissionVerdict, judge, work_of, write_submission,
    };
    use crate::json::Json;

    use super::Work;

    /// What an honest submission for a bundled exercise earns.
    fn score(id: &str, work: &str) -> f64 {
        let text = BUNDLED.iter().map(|(_, text)| text).find(|text| text.contains(&format!("\"{id}\"")));
        let exercise = Exercise::read(text.expect("it is there")).expect("it is right");
        let done = Json::parse(work).expect("it is JSON");
        let (student, salt) = (Student { name: "ada".into(), draw: String::new() }, Salt::new(""));
        let read = Work::read(&done, "work", &exercise).expect("it can be read");
        let (trace, claim) =
            work_of(&exercise, &read, &salt.assignment_key(), &student).expect("it is allowed");
        let seed = exercise.task.scenario().seed;
        let text = write_submission(&exercise, &student, seed, &done, claim.as_deref(), trace.as_deref());
        let judgement = judge(&|_: &str| Some(exercise.clone()), &text, &salt);
        assert_eq!(judgement.verdict, SubmissionVerdict::Unsolved, "{}", judgement.reason);
        judgement.score
    }

    #[test]
    fn doing_nothing_earns_nothing_however_long_the_run() {
        for id in ["two-leaders", "figure-8", "split-vote", "find-the-bug"] {
            for until in [0, 500, 5_000] {
                assert_eq!(score(id, &format!(r#"{{ "actions": [], "until_ms": {until} }}"#)), 0.0, "{id}");
            }
        }
        let given = r#"{ "settings": { "election_timeout_ms": [150, 300], "heartbeat_ms": 50 } }"#;
        assert_eq!(score("tune-timeouts", given), 0.0, "the settings that it comes with");
    }

    #[test]
    fn partial_credit_ignores_parts_that_doing_nothing_meets() {
        // Two leaders at once. "The old leader commits nothing" also holds without the student's actions; "one leader"
        // no longer holds.
        let parted = r#"{ "until_ms": 450, "actions": [
            { "at_ms": 300, "do": "partition", "groups": [["S1", "S2"], ["S3", "S4", "S5"]] },
            { "at_ms": 320, "do": "time_out", "replica": "S3" }] }"#;
        assert_eq!(score("two-leaders", parted), 1.0 / 3.0);
    }
}
