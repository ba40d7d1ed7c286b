//! What each revision of the simulation corrects, and that the earlier ones stay as they were.

use raft_playground::json::Json;
use raft_playground::raft::{Event, Micros, NodeId};
use raft_playground::scenario::{GraderVersion, Revision};
use raft_playground::sim::{RecordKind, Run, Scenario};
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
            let is_fast = played.cluster().replica_config().sync_at(NodeId(2)) == Micros::ZERO;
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
        let counters = play(&long_outage(revision, 0), until_ms).cluster().transport().counters;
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
            .filter(|record| matches!(record.kind, RecordKind::Node(Event::Installed { .. })));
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

/// Three replicas with S1 as their leader, and clients that retry in sessions.
fn with_sessions(revision: u8, actions: &[Value]) -> Value {
    json!({
        "replicas": 3, "revision": revision, "first_leader": "S1", "start_with_sessions": true,
        "asking": { "retry_ms": 300, "sessions": true }, "actions": actions,
    })
}

fn get(at_ms: u64, to: &str) -> Value {
    json!({ "at_ms": at_ms, "do": "request", "client": "C1", "to": to, "op": "get", "key": "x" })
}

#[test]
fn a_released_lock_leaves_the_store_from_revision_6_on() {
    let mut release = put(600, "leader");
    release["op"] = "compare_and_set".into();
    release["expect"] = "1".into();
    release["value"] = "".into();

    let actions = [
        put(400, "leader"),
        release,
        json!({ "at_ms": 800, "do": "crash", "replica": "S3" }),
        json!({ "at_ms": 810, "do": "restart", "replica": "S3" }),
    ];
    for (revision, keys) in [(5, 1), (6, 0)] {
        let played = play(&with_sessions(revision, &actions), 2_000);
        assert!(played.cluster().replicas().iter().all(|replica| replica.store().len() == keys));
    }
}

#[test]
fn a_lost_request_does_not_make_snapshots_grow_from_revision_6_on() {
    for lost in [get(500, "S3"), put(500, "S3")] {
        let mut actions = vec![json!({ "at_ms": 400, "do": "crash", "replica": "S3" }), lost];
        for at_ms in (600..12_000).step_by(100) {
            actions.extend([put(at_ms, "leader"), get(at_ms, "leader")]);
        }

        let snapshot_bytes = |revision| {
            let played = play(&with_sessions(revision, &actions), 13_000);
            played.cluster().replicas()[0].store().image().len()
        };
        assert!(snapshot_bytes(5) > 4_000);
        assert!(snapshot_bytes(6) < 150);
    }
}

#[test]
fn retries_open_no_further_sessions_from_revision_6_on() {
    let actions = [
        json!({ "at_ms": 400, "do": "crash", "replica": "S2" }),
        json!({ "at_ms": 400, "do": "crash", "replica": "S3" }),
        put(500, "leader"),
        json!({ "at_ms": 10_000, "do": "restart", "replica": "S2" }),
    ];
    let sessions = |revision| {
        let mut scenario = with_sessions(revision, &actions);
        scenario["start_with_sessions"] = false.into();

        let played = play(&scenario, 15_000);
        assert!(played.latencies().iter().all(Option::is_some));
        played.cluster().replicas()[0].store().sessions().iter().count()
    };
    assert!(sessions(5) > 5);
    assert_eq!(sessions(6), 1);
}

#[test]
fn a_restart_does_not_record_the_whole_log_again_from_revision_6_on() {
    let actions = [
        put(400, "leader"),
        json!({ "at_ms": 800, "do": "crash", "replica": "S3" }),
        json!({ "at_ms": 810, "do": "restart", "replica": "S3" }),
    ];
    let records = |revision| {
        let played = play(&with_sessions(revision, &actions), 2_000);
        played.records().iter().filter(|record| matches!(record.kind, RecordKind::InSession { .. })).count()
    };
    assert_eq!([5, 6].map(records), [4, 3]);
}

#[test]
fn a_tune_keeps_its_disk_setting_after_a_slow_disk_is_repaired_even_if_it_names_the_order() {
    let write_time_at_the_end = |network: Value| {
        let file = json!({ "replicas": 3, "revision": 6, "actions": [
            { "at_ms": 1000, "do": "fault", "kind": "slow_disk", "target": "S1", "sync_ms": 50, "for_ms": 1000 },
            { "at_ms": 1500, "do": "tune", "disk": { "sync_ms_of": { "S1": 200 } }, "network": network },
        ] });
        let mut run = Run::new(&Scenario::read(&file.to_string()).unwrap(), ());
        run.run_until(Micros::from_millis(3000));
        run.cluster().replica_config().sync_at(NodeId(0))
    };

    assert_eq!(write_time_at_the_end(json!({})), Micros::from_millis(200));
    assert_eq!(write_time_at_the_end(json!({ "ordered": false })), Micros::from_millis(200));
}

/// S1 and S2 crash for good, while a temporary crash of S1 still waits for its repair.
const TWO_CRASHES: &str = r#"{ "replicas": 3, "workload": { "rate": 20 }, "actions": [
    { "at_ms": 1000, "do": "fault", "kind": "crash", "target": "S1", "for_ms": 1000 },
    { "at_ms": 1500, "do": "crash", "replica": "S1" },
    { "at_ms": 1500, "do": "crash", "replica": "S2" } ] }"#;

#[test]
fn a_scenario_that_was_written_by_hand_has_every_correction() {
    let scenario = Scenario::read(TWO_CRASHES).unwrap();
    let mut run = Run::new(&scenario, ());
    run.run_until(Micros::from_millis(5000));

    assert_eq!(scenario.revision, Revision::NEWEST);
    assert!(run.cluster().replicas()[0].node().is_none(), "S1 stays down");
}

#[test]
fn what_we_write_names_its_revision_and_what_we_wrote_without_one_keeps_the_first() {
    for revision in [Revision::FIRST, Revision::NEWEST] {
        let written = Scenario { revision, ..Scenario::read(TWO_CRASHES).unwrap() }.write();
        let mut file: Value = serde_json::from_str(&written).unwrap();
        assert_eq!(file["revision"], revision.number());

        file.as_object_mut().unwrap().remove("revision");
        assert_eq!(Scenario::read(&file.to_string()).unwrap().revision, Revision::FIRST);
    }
}

#[test]
fn a_cs3700_workload_without_a_version_has_the_newest_unless_it_is_stored() {
    let file = r#"{ "workload": { "course":
        { "requests": 1, "mix": 0.5, "start_wait_ms": 0, "lifetime_ms": 1000, "max_packets": 10 } } }"#;

    assert_eq!(Scenario::read(file).unwrap().grader, GraderVersion::V2);
    assert_eq!(Scenario::from_stored_json(&Json::parse(file).unwrap()).unwrap().grader, GraderVersion::V1);
}
