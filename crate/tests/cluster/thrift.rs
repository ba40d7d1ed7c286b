//! Whole clusters whose leaders send new entries to a quorum only.

use raft_playground::raft::{Micros, Settings};
use raft_playground::sim::{Action, Run, Scenario, SettingsChange};

use super::trial::Trial;

fn cluster(thrifty: bool, loss: f64, seed: u64) -> Trial {
    let raft = Settings {
        election_timeout_least: Micros::from_millis(1_500),
        election_timeout_most: Micros::from_millis(3_000),
        heartbeat: Micros::from_millis(500),
        resend: Micros::from_millis(60),
        thrifty,
        ..Settings::default()
    };
    let mut scenario = Scenario { raft, seed, clients: 2, ..Scenario::default() };
    scenario.network.loss = loss;
    Trial::new(&scenario)
}

/// The messages needed for this many sequential puts.
fn messages_of(trial: &mut Trial, puts: u64) -> u64 {
    let before = trial.messages();
    for number in 0..puts {
        trial.puts("x", &number.to_string());
    }
    trial.messages() - before
}

#[test]
fn a_thrifty_cluster_sends_less_and_still_agrees() {
    let said = [false, true].map(|thrifty| {
        let mut trial = cluster(thrifty, 0.0, 1);
        trial.elects();
        let said = messages_of(&mut trial, 50);
        trial.runs(1_000);
        trial.assert_agreement();
        said
    });
    assert!(said[1] * 3 < said[0] * 2, "{} messages, and {} without thrift", said[1], said[0]);
}

#[test]
fn an_adaptive_leader_resends_lost_messages_but_not_late_ones() {
    let said = [true, false].map(|resend_adapts| {
        let raft = Settings {
            election_timeout_least: Micros::from_millis(1_500),
            election_timeout_most: Micros::from_millis(3_000),
            heartbeat: Micros::from_millis(500),
            resend: Micros::from_millis(1),
            thrifty: true,
            resend_adapts,
            ..Settings::default()
        };
        let mut scenario = Scenario { raft, ..Scenario::default() };
        (scenario.network.latency_min, scenario.network.latency_max) = (Micros(500), Micros(3_000));
        let mut trial = Trial::new(&scenario);
        trial.elects();
        messages_of(&mut trial, 10);
        messages_of(&mut trial, 100)
    });
    // A put takes two messages and their answers.
    assert!(said[0] < 440 && said[1] > 600, "{} messages, and {} without", said[0], said[1]);
}

#[test]
fn a_thrifty_cluster_makes_progress_with_any_majority() {
    for seed in 0..10 {
        let mut trial = cluster(true, 0.0, seed);
        let leader = trial.elects();
        trial.runs(200);
        let others = trial.others(&[leader]);
        let dead = [others[seed as usize % 4], others[(seed as usize + 1) % 4]];
        trial.crashes(&dead);
        messages_of(&mut trial, 10);
        trial.restarts(&dead);
        trial.runs(5_000);
        trial.assert_agreement();
    }
}

#[test]
fn a_thrifty_cluster_makes_progress_under_loss() {
    for seed in 0..10 {
        let mut trial = cluster(true, 0.2, seed);
        trial.elects();
        messages_of(&mut trial, 20);
        trial.does(Action::Tune(SettingsChange { loss: Some(0.0), ..SettingsChange::default() }));
        trial.runs(5_000);
        trial.assert_agreement();
    }
}

#[test]
fn time_advances_when_a_thrifty_leader_with_a_full_window_is_tuned() {
    let put = |at: u64| {
        format!(
            r#"{{ "at_ms": {at}, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "{at}" }}"#
        )
    };
    let file = format!(
        r#"{{ "replicas": 3, "clients": 1, "network": {{ "latency_ms": [10, 10] }}, "end_ms": 3000,
            "raft": {{ "thrifty": true, "window": 1 }}, "actions": [
            {{ "at_ms": 50, "do": "time_out", "replica": "S1" }}, {}, {},
            {{ "at_ms": 1012, "do": "isolate", "replica": "S1" }},
            {{ "at_ms": 1013, "do": "tune", "raft": {{ "heartbeat_ms": 500 }} }}] }}"#,
        put(1000),
        put(1001)
    );
    let mut run = Run::new(&Scenario::read(&file).expect("it is right"), ());
    let events = (0..5_000).take_while(|_| run.step()).count();
    assert!(events < 5_000, "after {events} events it is still {} ms", run.cluster().now());
}
