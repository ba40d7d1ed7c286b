//! Whole clusters under the events of the CS 3700 test files.

use std::fs;

use raft_playground::cs3700::{TestFile, read_any};
use raft_playground::raft::NodeId;
use raft_playground::sim::{Action, Cs3700Event};

use super::trial::Trial;

/// A cluster whose leader is known to the CS 3700 grader.
fn known_leader() -> (Trial, NodeId) {
    let mut trial = Trial::of(5);
    let leader = trial.elects();
    trial.runs(200);
    let believed = trial.cluster().transport().grader.believed_leader;
    assert_eq!(believed, Some(leader), "every message names the leader");
    (trial, leader)
}

fn is_down(trial: &Trial, id: NodeId) -> bool {
    trial.cluster().replica(id).is_some_and(|replica| replica.node().is_none())
}

#[test]
fn a_killed_leader_is_gone_for_good_and_replaced() {
    let (mut trial, leader) = known_leader();
    trial.does(Action::Cs3700(Cs3700Event::KillLeader));
    assert!(is_down(&trial, leader));
    assert_ne!(trial.elects(), leader);
    trial.puts("x", "1");
    trial.runs(30_000);
    assert!(is_down(&trial, leader), "no one restarts it");
}

#[test]
fn a_killed_non_leader_is_never_the_leader() {
    let (mut trial, leader) = known_leader();
    for dead in 1..=4 {
        trial.does(Action::Cs3700(Cs3700Event::KillNonLeader));
        let down = trial.all().into_iter().filter(|&id| is_down(&trial, id)).count();
        assert_eq!((down, is_down(&trial, leader)), (dead, false));
    }
    trial.does(Action::Cs3700(Cs3700Event::KillNonLeader));
    assert!(!is_down(&trial, leader), "the last one is spared");
}

#[test]
fn an_easy_partition_leaves_the_leader_with_a_majority() {
    let (mut trial, leader) = known_leader();
    let term = trial.node(leader).term();
    trial.does(Action::Cs3700(Cs3700Event::PartEasy));
    trial.puts("x", "1");
    trial.runs(3_000);
    assert_eq!((trial.leader(), trial.node(leader).term()), (Some(leader), term));
    trial.does(Action::Cs3700(Cs3700Event::PartEnd));
    trial.elects();
    trial.puts("y", "1");
    trial.runs(1_000);
    trial.assert_agreement();
}

#[test]
fn a_hard_partition_has_a_leader_again_and_heals() {
    for _ in 0..5 {
        let (mut trial, _) = known_leader();
        for round in 0..3 {
            trial.does(Action::Cs3700(Cs3700Event::PartHard));
            assert_eq!(trial.cluster().transport().grader.believed_leader, None, "beliefs are reset");
            trial.elects();
            trial.runs(2_000).does(Action::Cs3700(Cs3700Event::PartEnd));
            trial.elects();
            trial.runs(1_000);
            trial.puts("x", &round.to_string());
        }
        trial.runs(1_000);
        trial.assert_agreement();
    }
}

/// The bundled tests, each with the minimum percentage of requests answered ok. Requests pending at a leader
/// that ends up in a minority are never answered, since these clients never retry.
const TESTS: [(&str, u64); 17] = [
    ("simple-1", 100),
    ("simple-2", 100),
    ("unreliable-1", 100),
    ("unreliable-2", 100),
    ("unreliable-3", 100),
    ("crash-1", 98),
    ("crash-2", 98),
    ("crash-3", 98),
    ("crash-4", 98),
    ("partition-1", 98),
    ("partition-2", 98),
    ("partition-3", 80),
    ("partition-4", 80),
    ("advanced-1", 80),
    ("advanced-2", 80),
    ("advanced-3", 80),
    ("advanced-4", 80),
];

#[test]
fn the_bundled_tests_break_no_invariant_and_nearly_all_requests_are_answered() {
    for (name, percent) in TESTS {
        let file = format!("scenarios/course/{name}.json");
        let text = fs::read_to_string(file).expect("the file is there");
        let mut scenario = TestFile::read(&text).expect("it is a test file").scenario;
        assert_eq!(read_any(&text).expect("it reads"), scenario, "{name}");
        for seed in 0..3 {
            scenario.seed = seed;
            let mut trial = Trial::new(&scenario);
            trial.runs(60_000);
            let figures = trial.cluster().transport().counters;
            let least = figures.requests * percent / 100;
            assert!(figures.requests >= 200, "{name}: {} requests", figures.requests);
            assert!(figures.ok >= least, "{name}, seed {seed}: {} of {} ok", figures.ok, figures.requests);
        }
    }
}
