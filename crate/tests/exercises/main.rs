//! Every bundled exercise: each solution is judged to be solved, and each near miss fails for the reason that it states.
//!
//! A file beside an exercise is a submission without the common fields: it has the work, and the student's name if that
//! matters. A near miss also has its expected verdict and reason.

#[path = "../listing/mod.rs"]
mod listing;

use std::fs;
use std::path::PathBuf;

use raft_playground::exercise::{
    BUNDLED, Exercise, Judgement, Salt, Student, SubmissionVerdict, Work, bundled, judge, seed_of, work_of,
    write_submission,
};
use raft_playground::json::Json;

fn folder() -> PathBuf {
    PathBuf::from("exercises")
}

fn exercise(text: &str) -> Exercise {
    Exercise::read(text).unwrap_or_else(|bad| panic!("{bad}"))
}

/// The submissions beside an exercise whose names have this prefix.
fn beside(exercise: &str, prefix: &str) -> Vec<(String, Json)> {
    let folder = folder().join(exercise);
    let files: Vec<_> = listing::names_in(&folder).iter().map(|name| folder.join(name)).collect();
    let named = |path: &PathBuf| {
        let name = path.file_stem()?.to_str()?.to_owned();
        let json = || Json::parse(&fs::read_to_string(path).expect("it can be read")).expect("it is JSON");
        name.starts_with(prefix).then(|| (name, json()))
    };
    files.iter().filter_map(named).collect()
}

fn text_of(json: &Json, key: &str) -> String {
    match json.get(key) {
        Some(Json::Text(text)) => text.clone(),
        _ => String::new(),
    }
}

/// What a student's page would submit for this.
fn submitted(exercise: &Exercise, done: &Json) -> String {
    let student = Student { name: text_of(done, "studentName"), draw: text_of(done, "draw") };
    let key = Salt::new("").assignment_key();
    let work = Work::read(done, "work", exercise).unwrap_or_else(|bad| panic!("{}: {bad}", exercise.id));
    // Refused work has no run, but its submission still claims one.
    let (trace, claim) = work_of(exercise, &work, &key, &student).unwrap_or((Some("0".into()), None));
    let seed = seed_of(exercise, &key, &student);
    write_submission(exercise, &student, seed, done, claim.as_deref(), trace.as_deref())
}

fn judged(exercise: &Exercise, done: &Json) -> Judgement {
    judge(&bundled, &submitted(exercise, done), &Salt::new(""))
}

#[test]
fn every_folder_is_an_exercise_and_has_its_line() {
    let folders = listing::names_in(folder());
    assert_eq!(folders, BUNDLED.iter().map(|(name, _)| *name).collect::<Vec<_>>());
    for (name, text) in BUNDLED {
        let exercise = exercise(text);
        assert_eq!(name.split_once('-').map(|(_, id)| id), Some(exercise.id.as_str()));
        assert!(exercise.text.contains('§'), "{name} cites its section");
        assert!((3..=5).contains(&exercise.hints.len()), "{name} has graded hints");
    }
}

#[test]
fn every_solution_solves_its_exercise() {
    let mut wrong = Vec::new();
    for (name, text) in BUNDLED {
        let exercise = exercise(text);
        let solutions = beside(name, "solution");
        assert!(!solutions.is_empty(), "{name} has a solution");
        for (file, done) in solutions {
            let judgement = judged(&exercise, &done);
            if judgement.verdict != SubmissionVerdict::Solved || judgement.score != 1.0 {
                wrong.push(format!("{name}/{file}: {judgement:#?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_near_miss_fails_for_the_reason_that_it_states() {
    let mut wrong = Vec::new();
    for (name, text) in BUNDLED {
        let exercise = exercise(text);
        let misses = beside(name, "near-miss");
        assert!(misses.len() >= 3, "{name} has three near misses");
        for (file, done) in misses {
            let judgement = judged(&exercise, &done);
            let verdict = serde_json::to_value(judgement.verdict).expect("it is a word");
            if verdict != text_of(&done, "verdict") || judgement.reason != text_of(&done, "reason") {
                wrong.push(format!("{name}/{file}: {judgement:#?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_rule_that_is_named_before_anything_breaks_is_not_judged() {
    let exercise = bundled("find-the-bug").expect("it is there");
    let misses = beside("13-find-the-bug", "near-miss");
    let (_, done) = misses.iter().find(|(file, _)| file.ends_with("nothing-breaks")).expect("it is there");
    let judgement = judged(&exercise, done);
    assert!(judgement.parts.last().is_some_and(|named| !named.met), "the name is right: {judgement:#?}");
}

#[test]
fn for_each_rule_of_find_the_bug_there_is_a_solution() {
    let (name, _) = BUNDLED.iter().find(|(name, _)| name.ends_with("find-the-bug")).expect("it is there");
    let mut rules: Vec<_> = beside(name, "solution").iter().map(|(_, done)| text_of(done, "rule")).collect();
    rules.sort();
    rules.dedup();
    assert_eq!(rules.len(), 8);
}

#[test]
fn the_worked_example_of_the_reference_is_an_exercise_that_can_be_solved() {
    let reference = include_str!("../../../web/docs/exercises.md");
    let example =
        reference.split("```json\n").nth(1).and_then(|text| text.split("```").next()).expect("it is there");
    let exercise = exercise(example);
    let (_, done) = beside("03-split-vote", "solution").remove(0);
    let submitted = submitted(&exercise, &done);
    let judgement = judge(&|_: &str| Some(exercise.clone()), &submitted, &Salt::new(""));
    assert_eq!(judgement.verdict, SubmissionVerdict::Solved, "{judgement:#?}");
}

#[test]
fn the_tuning_limits_can_be_met_with_any_salt() {
    let exercise = bundled("tune-timeouts").expect("it is there");
    let (_, done) = beside("05-tune-timeouts", "solution").remove(0);
    let submitted = submitted(&exercise, &done);
    for salt in 0..10 {
        let judgement = judge(&bundled, &submitted, &Salt::new(&format!("salt {salt}")));
        assert_eq!(judgement.verdict, SubmissionVerdict::Solved, "{salt}: {judgement:#?}");
    }
}

#[test]
fn every_student_has_a_leader_to_predict() {
    let exercise = bundled("who-wins").expect("it is there");
    let mut leaders = std::collections::BTreeSet::new();
    for number in 0..100 {
        let right: Vec<_> = ["S2", "S3", "S4", "S5"]
            .into_iter()
            .filter(|leader| {
                let answers = r#"[{ "question": "leader", "answer": "?" }]"#.replace('?', leader);
                let done = format!(r#"{{ "studentName": "student {number}", "answers": {answers} }}"#);
                judged(&exercise, &Json::parse(&done).expect("it is JSON")).parts[0].met
            })
            .collect();
        assert_eq!(right.len(), 1, "student {number} has {right:?}");
        leaders.extend(right);
    }
    assert_eq!(leaders.into_iter().collect::<Vec<_>>(), ["S2", "S3"], "those with the put, either of them");
}

#[test]
fn the_reference_lists_every_exercise() {
    let reference = include_str!("../../../web/docs/exercises.md");
    for (_, text) in BUNDLED {
        let Exercise { id, title, section, .. } = exercise(text);
        let listed =
            |line: &str| [&format!("`{id}`"), &title, &section].iter().all(|word| line.contains(*word));
        assert!(reference.lines().any(listed), "{id}: {title}, {section}");
    }
}

#[test]
fn rewording_an_event_does_not_change_a_stored_goal() {
    // The winner's sentence changed from "with the votes of" to "with votes from".
    let stored = exercise(
        r#"{ "id": "quotes", "title": "Quotes", "section": "§5.2", "text": "Wait.", "kind": "schedule",
        "scenario": { "replicas": 3, "seed": 1 }, "allowed": [{ "do": "crash" }],
        "budget": { "actions": 1, "time_ms": 1000 },
        "goal": [
            { "says": "Earlier words match.", "holds": "ever(says \"the votes of\")" },
            { "says": "They match nothing more.", "holds": "never(says \"from\")" },
            { "says": "New words match.", "holds": "ever(says \"votes from\")" }
        ] }"#,
    );
    let done =
        Json::parse(r#"{ "studentName": "Ada", "actions": [], "until_ms": 1000 }"#).expect("it is JSON");
    let judgement = judge(&|_| Some(stored.clone()), &submitted(&stored, &done), &Salt::new(""));
    assert_eq!(judgement.verdict, SubmissionVerdict::Solved, "{}", judgement.reason);
}

#[test]
fn a_run_without_end_is_given_up() {
    let storm = exercise(
        r#"{ "id": "storm", "title": "Storm", "section": "§5.2", "text": "Lead.", "kind": "schedule",
        "scenario": { "replicas": 21, "workload": { "rate": 10000 }, "network": { "latency_ms": [20, 20] } },
        "allowed": [{ "do": "time_out" }], "budget": { "actions": 3, "time_ms": 600000 },
        "goal": [{ "says": "S1 leads.", "holds": "ever(S1.role = leader)" }] }"#,
    );
    let work = r#"{ "until_ms": 600000, "actions": [{ "at_ms": 10, "do": "time_out", "replica": "S1" }] }"#;
    let ada = Student { name: "ada".into(), draw: String::new() };
    let submission = write_submission(&storm, &ada, 1, &Json::parse(work).expect("it is JSON"), None, None);
    let judgement = judge(&|_: &str| Some(storm.clone()), &submission, &Salt::new(""));
    assert_eq!(judgement.verdict, SubmissionVerdict::TooMuchWork, "{}", judgement.reason);
    assert!(judgement.events <= 100_000);
}
