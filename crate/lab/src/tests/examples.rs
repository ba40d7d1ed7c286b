//! The run that a passed step leaves.

use serde_json::Value;

use super::{Change, deliver, start_with};
use crate::host::{EFFECTS, Effect};
use crate::process::{Call, Input};
use crate::{Role, Step, example, playback};

const SOLUTION: Change = |_, input| Some(input);

/// The calls of the student's replicas. Also checks the file.
fn calls_of(step: Step, change: Change) -> Vec<Call> {
    let example = example::of(step, &start_with(change)).unwrap();
    let file = playback::of_example(step, &example);
    let run = example.run;
    let lines: Vec<Value> = file.lines().map(|line| serde_json::from_str(line).unwrap()).collect();

    assert!(lines[0]["title"].as_str().unwrap().starts_with(&format!("Step {} passed: ", step.number())));
    assert_eq!(lines[0]["members"].as_array().unwrap().len(), 5);
    assert!(lines[0]["opensAt"].is_null() && lines.iter().all(|line| line["type"] != "violation"));
    assert!(lines.last().unwrap()["at"].as_u64() >= Some(run.calls.last().unwrap().at));
    assert!(lines.len() < 1_000);
    run.calls
}

/// Each election timeout but the first is 1,500 to 1,900 ms.
fn with_slower_elections(raft: &mut super::Raft, input: Input) -> Option<Input> {
    deliver(raft, input);
    EFFECTS.with_borrow_mut(|effects| {
        for (effect, _) in effects.as_mut().unwrap() {
            if let Effect::SetTimer(ms @ 600..) = effect {
                *ms += 900;
            }
        }
    });
    None
}

#[test]
fn each_step_shows_its_own_work() {
    let has_answered =
        |call: &Call| call.effects.iter().any(|(effect, _)| matches!(effect, Effect::Answer(_, Some(_))));

    assert!(calls_of(Step::Vote, SOLUTION).iter().any(Call::grants_vote));
    assert!(
        calls_of(Step::Append, SOLUTION)
            .iter()
            .any(|call| call.accepts_entries() && call.after.commit_index == 2)
    );
    assert!(calls_of(Step::Election, SOLUTION).iter().any(|call| call.sent_entries().count() == 4));
    assert!(calls_of(Step::Commit, SOLUTION).iter().any(has_answered));

    let calls = calls_of(Step::Crash, SOLUTION);
    assert!(calls.iter().any(|call| call.is_start() && call.before.log.len() > 1));
    assert_eq!(calls.last().unwrap().after.store.len(), 2);
}

#[test]
fn five_replicas_elect_commit_lose_their_leader_and_recover() {
    for change in [SOLUTION, with_slower_elections] {
        let calls = calls_of(Step::Cluster, change);
        let commits = |call: &&Call| {
            call.after.role == Role::Leader && call.after.commit_index > call.before.commit_index
        };
        let [first, second] = Vec::from_iter(calls.iter().filter(commits))[..] else {
            panic!("not two commits")
        };

        assert_ne!(first.replica, second.replica);
        assert!(
            calls.iter().any(|call| call.is_start() && call.replica == first.replica && call.at > second.at)
        );
        for replica in 0..5 {
            let last = calls.iter().rfind(|call| call.replica == replica).unwrap();
            assert_eq!(last.after.store.len(), 2);
        }
    }
}

#[test]
fn a_follower_catches_up_with_a_snapshot() {
    let calls = calls_of(Step::Snapshot, SOLUTION);
    let install = calls.iter().find(|call| call.install_snapshot().is_some()).unwrap();
    assert!(install.after.store.contains_key("y") && !install.before.store.contains_key("y"));

    let example = example::of(Step::Snapshot, &start_with(SOLUTION)).unwrap();
    let shown = format!(r#""snapshot":{},"type":"log""#, install.after.snapshot.last_included_index);
    assert!(playback::of_example(Step::Snapshot, &example).contains(&shown));
}

#[test]
fn a_replica_that_never_gets_its_role_still_has_a_run() {
    let never_times_out: Change = |_, input| (!matches!(input, Input::Timeout)).then_some(input);
    let calls = calls_of(Step::Commit, never_times_out);
    assert_eq!(calls.last().unwrap().after.store.len(), 1);
    assert_eq!(
        example::of(Step::Commit, &start_with(never_times_out)).unwrap().summary,
        "a run with one put"
    );
}
