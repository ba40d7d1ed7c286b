//! Submissions of release 1.11 for tasks whose scripts mix the actions of students with the faults of hosts.

use raft_playground::exercise::{Exercise, Judgement, Salt, SubmissionVerdict, judge};

fn stored(name: &str) -> String {
    std::fs::read_to_string(format!("../web/tests/stored/tasks-1.11/{name}.json"))
        .expect("the sample is there")
}

fn graded(task: &str, submission: &str) -> Judgement {
    let exercise = Exercise::read(&stored(&format!("{task}.exercise"))).expect("the task reads");
    judge(&|_| Some(exercise.clone()), submission, &Salt::new(""))
}

#[test]
fn a_fault_of_a_host_comes_last_within_its_moment() {
    assert_eq!(graded("same-moment", &stored("same-moment-ada")).verdict, SubmissionVerdict::Solved);
}

#[test]
fn a_task_to_shrink_keeps_the_faults_that_students_cannot_remove() {
    assert_eq!(graded("shrink-wipe", &stored("shrink-wipe-ada")).verdict, SubmissionVerdict::Solved);
    assert_eq!(graded("shrink-wipe", &stored("shrink-wipe-bo")).score, 0.5);
}

#[test]
fn a_submission_with_an_action_that_is_not_for_students_earns_nothing() {
    let actions = [
        r#"{ "at_ms": 1, "do": "pause", "replica": "S1" }"#,
        r#"{ "at_ms": 1, "do": "random_faults" }"#,
        r#"{ "at_ms": 1, "do": "tune", "network": { "ordered": true } }"#,
    ];

    for (task, action) in
        ["same-moment", "shrink-wipe"].into_iter().flat_map(|task| actions.map(|one| (task, one)))
    {
        let mut submission: serde_json::Value =
            serde_json::from_str(&stored(&format!("{task}-ada"))).unwrap();
        submission["actions"] = serde_json::from_str(&format!("[{action}]")).unwrap();

        let Judgement { verdict, score, .. } = graded(task, &submission.to_string());
        assert_eq!((verdict, score), (SubmissionVerdict::NotAllowed, 0.0), "{task}: {action}");
    }
}
