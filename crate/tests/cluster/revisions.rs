//! What each revision of the simulation corrects, and that the earlier ones stay as they were.

use raft_playground::raft::{Event, Micros, NodeId};
use raft_playground::sim::What;
use serde_json::{Value, json};

use crate::played::{play, put};

#[test]
fn a_repair_does_not_end_a_longer_fault() {
    let fault = |kind: &str| json!({ "do": "fault", "kind": kind, "target": "S3" });
    let action = |name: &str| json!({ "do": name, "replica": "S3" });
    let slow_disk = json!({ "do": "fault", "kind": "slow_disk", "target": "S3", "sync_ms": 9 });

    for (mut temporary, mut lasting) in [
        (fault("pause"), fault("pause")),
        (fault("pause"), json!({ "do": "fault", "kind": "pause", "target": "S3", "for_ms": 900 })),
        (fault("pause"), action("pause")),
        (fault("crash"), fault("crash")),
        (fault("crash"), action("crash")),
        (fault("isolate"), action("isolate")),
        (fault("isolate"), json!({ "do": "cut", "links": [["S1", "S3"]] })),
        (fault("isolate"), json!({ "do": "partition", "groups": [["S1", "S2"], ["S3"]] })),
        (slow_disk, json!({ "do": "tune", "disk": { "sync_ms_of": { "S3": 20 } } })),
    ] {
        temporary["at_ms"] = 1000.into();
        temporary["for_ms"] = 500.into();
        lasting["at_ms"] = 1200.into();

        let is_healthy = |revision: u8, at_ms| {
            let played =
                play(&json!({ "replicas": 3, "revision": revision, "actions": [temporary, lasting] }), at_ms);
            let replica = &played.cluster().replicas()[2];
            let is_fast = played.cluster().blueprint().sync_at(NodeId(2)) == Micros::ZERO;
            replica.node().is_some() && !replica.is_paused() && played.cuts().is_empty() && is_fast
        };
        assert!(is_healthy(1, 2_000) && !is_healthy(2, 2_000), "{lasting}");
        assert_eq!(is_healthy(2, 3_000), lasting.get("for_ms").is_some(), "{lasting}");
    }
}

/// One of three replicas is up from 500 ms to 20 s, and soon has no room for requests.
fn long_outage(revision: u8, retry_ms: u32) -> Value {
    json!({
        "replicas": 3, "revision": revision, "workload": { "rate": 300 }, "network": { "ordered": true },
        "asking": { "retry_ms": retry_ms, "sessions": true }, "first_leader": "S1", "start_with_sessions": true,
        "actions": [
            { "at_ms": 500, "do": "crash", "replica": "S1" },
            { "at_ms": 500, "do": "crash", "replica": "S2" },
            { "at_ms": 20_000, "do": "restart", "replica": "S1" },
            { "at_ms": 20_000, "do": "tune", "workload": { "rate": 0 } },
        ],
    })
}

#[test]
fn an_outage_costs_events_in_proportion_to_its_requests() {
    let events_per_request = |revision, until_ms| {
        let counters = play(&long_outage(revision, 0), until_ms).cluster().post().counters;
        counters.processed / counters.requests
    };

    assert!(events_per_request(1, 12_000) > 40);
    assert!(events_per_request(2, 12_000) < 12 && events_per_request(2, 19_000) < 12);
}

#[test]
fn requests_that_were_held_back_are_answered_after_the_outage() {
    let latencies = play(&long_outage(2, 2_000), 26_000).latencies();
    assert!(latencies.len() > 5_000 && latencies.iter().all(Option::is_some));
}

#[test]
fn a_follower_that_is_down_gets_no_copies_of_a_large_batch_from_revision_4_on() {
    let next_index = |revision: u8| {
        let scenario = json!({
            "replicas": 3, "revision": revision, "first_leader": "S1",
            "actions": [
                { "at_ms": 400, "do": "crash", "replica": "S3" },
                { "at_ms": 500, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "1".repeat(1_000) },
            ],
        });
        let played = play(&scenario, 1_000);
        let leader = played.cluster().replicas()[0].node().unwrap();
        leader.progress(NodeId(2)).unwrap().next.0
    };

    // The put is entry 2. Only a leader that goes back to it sends it again.
    assert_eq!([next_index(3), next_index(4)], [2, 3]);
}

#[test]
fn a_far_follower_catches_up_after_one_snapshot() {
    let installs_and_lag = |revision: u8| {
        let mut scenario: Value =
            serde_json::from_str(include_str!("../scenarios/far-follower.json")).unwrap();
        scenario["revision"] = revision.into();

        let played = play(&scenario, 8_900);
        let installs = played
            .records()
            .iter()
            .filter(|record| matches!(record.what, What::Node(Event::Installed { .. })));
        let applied = |replica: usize| played.cluster().replicas()[replica].applied().0;
        (installs.count(), applied(0) - applied(2))
    };

    let (installs, behind) = installs_and_lag(2);
    assert!(installs == 0 && behind > 2_000, "{installs} snapshots, {behind} behind");

    for revision in [3, 4, 5] {
        let (installs, behind) = installs_and_lag(revision);
        assert!(installs == 1 && behind < 100, "revision {revision}: {installs} snapshots, {behind} behind");
    }
}

#[test]
fn a_client_finds_the_majority_beside_a_cut_off_leader_and_follower_from_revision_5_on() {
    let is_answered = |revision: u8, seed: u64| {
        let scenario = json!({
            "replicas": 5, "revision": revision, "seed": seed, "first_leader": "S1",
            "raft": { "pre_vote": true, "check_quorum": true }, "asking": { "retry_ms": 300 },
            "actions": [
                put(400, "leader"),
                { "at_ms": 600, "do": "partition", "groups": [["S1", "S2"], ["S3", "S4", "S5"]] },
                put(600, "leader"),
            ],
        });

        // That is time for three timeouts.
        play(&scenario, 3_000).latencies()[1].is_some()
    };
    let failing_seeds = |revision| (1..=60).filter(|&seed| !is_answered(revision, seed)).collect::<Vec<_>>();

    assert!(!failing_seeds(4).is_empty());
    assert_eq!(failing_seeds(5), [0; 0]);
}
