//! A fault that a test asks for happens, or the test says so.

use super::{assert_fails, failure_of, with};
use crate::{Builder, Cluster, ReadWay};

#[test]
fn restart_crashes_a_replica_that_is_running_or_paused() {
    Cluster::test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "1");
        cluster.wait_for("all S: S.lastApplied = commitIndex");
        let term = cluster.evaluate("maxTerm");

        cluster.pause("S2");
        cluster.crash("S3");
        for replica in cluster.replicas() {
            cluster.restart(replica);
            assert!(cluster.store(replica).is_empty(), "{replica} has kept its memory");
        }

        assert_eq!(cluster.evaluate("count(S: S.up and not S.paused)"), "5");
        assert_eq!(client.get("x").unwrap(), "1");
        assert_ne!(cluster.evaluate("maxTerm"), term);
    });
}

#[test]
fn an_action_without_an_effect_is_refused() {
    with(r#"{ "voters": 4, "regions": { "Here": ["S1", "S2", "S3", "S4", "S5"], "Far": ["C1"] } }"#).test(
        |cluster| {
            let assert_refused = |action: &str, replica: &str, words: &str| {
                let refused =
                    cluster.act(&format!(r#"{{ "do": "{action}", "replica": "{replica}" }}"#)).unwrap_err();
                assert!(refused.to_string().contains(words), "{action}: {refused}");
            };

            assert!(cluster.act(r#"{ "do": "kill_leader" }"#).is_err());
            assert!(cluster.act(r#"{ "do": "crash_region", "region": "Far" }"#).is_err());
            assert_refused("compact", "S1", "no entry");
            assert_refused("restart", "S1", "S1 is up");
            assert_refused("time_out", "S5", "not a voter");

            cluster.elect("S1");
            cluster.sleep_ms(500);
            assert_refused("time_out", "S1", "S1 leads");

            cluster.pause("S2");
            for action in ["time_out", "compact", "transfer"] {
                assert_refused(action, "S2", "S2 is paused");
            }

            // The leader gives up the transfer.
            cluster.sleep_ms(1000);
            cluster.crash("S2");
            for action in ["pause", "time_out", "compact", "transfer"] {
                assert_refused(action, "S2", "is down");
            }
        },
    );
}

#[test]
fn a_call_may_make_sure_of_a_state() {
    Cluster::test(|cluster| {
        for _ in 0..2 {
            cluster.heal();
            cluster.resume("S1");
            cluster.crash("S2");
            cluster.pause("S3");
            cluster.act(r#"{ "do": "fault", "kind": "pause", "target": "S3" }"#).unwrap();
        }
        assert_eq!(cluster.evaluate("S1.up and not S2.up and S3.paused"), "true");
    });
}

#[test]
fn a_typed_call_fails_the_test_if_it_cannot_be_done() {
    assert_fails("transfer: ", |cluster| cluster.transfer("S1"));
    assert_fails("transfer: ", |cluster| cluster.transfer(cluster.leader()));
    assert_fails("time_out: ", |cluster| cluster.time_out(cluster.leader()));
    assert_fails("compact: ", |cluster| cluster.compact("S1"));
}

#[test]
fn a_typed_call_gives_the_run_of_its_json() {
    fn hash_of(builder: Builder, act: fn(&Cluster)) -> String {
        let mut hash = String::new();
        builder.test(|cluster| {
            cluster.clients::<1>()[0].put("x", "1");
            act(cluster);
            cluster.sleep_ms(5000);
            hash = cluster.hash();
        });
        hash
    }

    let typed = Cluster::builder().voters(4).first_leader("S1").sync_ms(4).retry_ms(200).sessions(false);
    let typed = typed.loss(0.1).duplication(0.2).latency_ms(5..=20).ordered(false);
    let typed = typed.election_timeout_ms(400..=800).heartbeat_ms(70).no_op(false).snapshot_threshold(5);
    let typed = typed.pre_vote(true).check_quorum(true).reads(ReadWay::ReadIndex);
    let json = with(
        r#"{ "voters": 4, "first_leader": "S1", "disk": { "sync_ms": 4 },
            "asking": { "retry_ms": 200, "sessions": false },
            "network": { "loss": 0.1, "duplication": 0.2, "latency_ms": [5, 20], "ordered": false },
            "raft": { "election_timeout_ms": [400, 800], "heartbeat_ms": 70, "no_op": false, "snapshot_threshold": 5,
                "pre_vote": true, "check_quorum": true, "reads": "read_index" } }"#,
    );
    assert_eq!(typed.read_scenario(), json.read_scenario());

    let of_calls = hash_of(typed, |cluster| {
        cluster.compact("S1");
        cluster.transfer("S2");
        cluster.time_out("S3");
        cluster.random_faults();
    });
    let of_json = hash_of(json, |cluster| {
        cluster.act(r#"{ "do": "compact", "replica": "S1" }"#).unwrap();
        cluster.act(r#"{ "do": "transfer", "replica": "S2" }"#).unwrap();
        cluster.act(r#"{ "do": "time_out", "replica": "S3" }"#).unwrap();
        cluster.act(r#"{ "do": "random_faults" }"#).unwrap();
    });
    assert_eq!(of_calls, of_json);
}

#[test]
fn a_typed_setting_names_its_key_if_it_is_invalid() {
    assert_fails("scenario.network.loss", |_| Cluster::builder().loss(f64::NAN).test(|_| ()));
    assert_fails("scenario.network.latency_ms", |_| Cluster::builder().latency_ms(0..=5).test(|_| ()));
}

#[test]
fn a_scenarios_action_must_take_effect_in_some_run() {
    let crash = || with(r#"{ "actions": [{ "at_ms": 1000, "do": "crash", "replica": "S1" }] }"#).seeds(1..=3);

    let message = failure_of(|| crash().test(|cluster| cluster.sleep_ms(900)));
    assert!(message.contains(r#""crash", "replica": "S1" } at 1000 ms took effect in no run"#), "{message}");
    crash().test(|cluster| cluster.sleep_ms(cluster.seed() * 400));

    let restart = with(r#"{ "actions": [{ "at_ms": 0, "do": "restart", "replica": "S1" }] }"#);
    let message = failure_of(|| restart.test(|cluster| cluster.heal()));
    assert!(message.contains("S1 is up"), "{message}");
}

#[test]
fn a_fault_that_can_hit_later_must_hit_in_some_run() {
    let no_leader = r#"{ "do": "fault", "kind": "crash", "target": "leader", "every_ms": 100 }"#;
    let message = failure_of(|| {
        Cluster::builder().election_timeout_ms(5000..=6000).test(|cluster| {
            cluster.act(no_leader).unwrap();
            cluster.sleep_ms(1000);
        });
    });
    assert!(message.starts_with(&format!("`fault` ({}:", file!())), "{message}");

    let message = failure_of(|| {
        Cluster::builder().seeds(1..=2).faults().test(|cluster| {
            let _ = cluster.clients::<1>()[0].spawn(async |client| client.get("x").await).wait();
            cluster.random_faults();
        });
    });
    assert!(message.starts_with("`random_faults` (") && message.contains("hit nothing"), "{message}");
}

#[test]
fn stop_faults_ends_random_faults() {
    Cluster::builder().seeds(1..=10).test(|cluster| {
        cluster.random_faults();
        cluster.sleep_ms(5000);
        cluster.stop_faults();

        assert_eq!(cluster.evaluate("up"), "5");
        assert!(cluster.driver.cluster().running_faults().is_empty());
    });
}
