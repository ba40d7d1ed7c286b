use serde_json::{Value, json};

use crate::exercise::answer;
use crate::exercise::{BUNDLED, Exercise, Task};
use crate::predicate::Predicate;

use super::situations;

fn progress(exercise: &str, actions: &[Value], now_ms: u32) -> Value {
    let question = json!({ "ask": "progress", "exercise": exercise, "actions": actions, "now_ms": now_ms, "explains": true });
    let reply = answer(&question.to_string(), &mut None).expect("the question is valid");
    serde_json::from_str::<Value>(&reply).expect("it is JSON")
}

fn missing(exercise: &str, actions: &[Value], now_ms: u32) -> Value {
    progress(exercise, actions, now_ms)["missing"].clone()
}

#[track_caller]
fn assert_says(missing: &Value, words: &str) {
    assert!(missing["text"].as_str().is_some_and(|text| text.contains(words)), "{missing}");
}

fn on_replica(at_ms: u32, action: &str, replica: &str) -> Value {
    json!({ "at_ms": at_ms, "do": action, "replica": replica })
}

fn put(at_ms: u32, to: &str, value: &str) -> Value {
    json!({ "at_ms": at_ms, "do": "request", "client": "C1", "to": to, "op": "put", "key": "x", "value": value })
}

fn get(at_ms: u32, to: &str) -> Value {
    json!({ "at_ms": at_ms, "do": "request", "client": "C1", "to": to, "op": "get", "key": "x" })
}

#[test]
fn every_bundled_schedule_has_valid_advice() {
    for (folder, text) in BUNDLED {
        let exercise = Exercise::read(text).expect("it is valid");
        let Task::Schedule(schedule) = &exercise.task else { continue };

        for (predicate, _) in situations::of(&exercise.id).iter().chain(situations::dead_ends(&exercise.id)) {
            let parsed = Predicate::parse(predicate, schedule.scenario.cluster_size());
            assert!(parsed.is_ok(), "{folder}: {predicate}: {parsed:?}");
        }

        let at_start = missing(&exercise.id, &[], 500);
        assert_eq!(at_start["needsAction"], true, "{folder}");
        assert!(!at_start.to_string().contains("not true of your run"), "{folder}");
    }
}

#[test]
fn the_advice_follows_a_cluster_that_stops() {
    let actions = [
        on_replica(500, "crash", "S3"),
        on_replica(500, "crash", "S4"),
        on_replica(500, "crash", "S5"),
        put(600, "leader", "1"),
        on_replica(999, "restart", "S3"),
    ];
    let after = |count: usize| missing("stop-the-cluster", &actions[..count], 1000);

    assert_says(&after(2), "That is a majority");
    assert_says(&after(3), "Send a put");
    assert_says(&after(4), "restart one replica");
    assert_says(&after(5), "Let it play on");
    assert_eq!(after(5)["needsAction"], false);
    assert_eq!(missing("stop-the-cluster", &actions, 5000), Value::Null);
}

#[test]
fn a_dead_end_is_named_while_actions_are_left() {
    let is_dead_end = |exercise, actions: &[Value]| progress(exercise, actions, 3000)["deadEnd"].is_string();

    let mut actions = Vec::from(["S3", "S4", "S5"].map(|replica| on_replica(500, "crash", replica)));
    assert!(!is_dead_end("stop-the-cluster", &actions));
    actions.push(on_replica(900, "restart", "S3"));
    assert!(is_dead_end("stop-the-cluster", &actions));
    actions.insert(3, put(600, "leader", "1"));
    assert!(!is_dead_end("stop-the-cluster", &actions));

    assert!(!is_dead_end("surviving-entry", &[]));
    assert!(is_dead_end("surviving-entry", &[put(500, "S1", "1")]));
    assert!(is_dead_end("surviving-entry", &[on_replica(500, "crash", "S1")]));
    assert!(!is_dead_end("surviving-entry", &[put(500, "S1", "1"), on_replica(530, "crash", "S1")]));
}

#[test]
fn a_stale_read_of_the_right_value_is_explained() {
    let actions = [
        put(200, "leader", "1"),
        on_replica(400, "isolate", "S1"),
        on_replica(410, "time_out", "S3"),
        put(600, "leader", "2"),
        get(700, "leader"),
        put(800, "S3", "1"),
        put(900, "S3", "3"),
        get(1000, "S1"),
    ];
    let after = |count: usize| missing("stale-read", &actions[..count], 1200);

    assert_says(&after(1), "Only S1 leads");
    assert_says(&after(5), "no newer value was confirmed");
    assert_says(&after(5), "choose S3 under “To”");
    assert_says(&missing("stale-read", &actions[..6], 801), "has no answer yet");
    assert_says(&after(6), "Put a different one");
    assert_says(&after(7), "choose S1 under “To”");
    assert_eq!(after(8), Value::Null);
}
