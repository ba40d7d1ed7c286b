//! How a test fails, and the hard cases of `act` and `configure`. `wasm-tests/tests/store` covers ordinary use.

mod advice;
mod brute_force;
mod effects;
mod evidence;
mod faults;
#[cfg(feature = "proptest")]
mod generated;
mod machines;
mod odd_machines;
mod scripts;
mod search;
mod tasks;
mod upgrades;

use std::panic::{self, AssertUnwindSafe};
use std::process::Command;

use crate::panics::{self, Panic};
use crate::{Builder, Cluster};

/// Expects a panic with these words, which names the line of this call.
#[track_caller]
fn assert_fails<T>(words: &str, body: impl Fn(&Cluster) -> T) {
    panics::watch();
    let test = || Cluster::test(|cluster| drop(body(cluster)));
    assert!(panic::catch_unwind(AssertUnwindSafe(test)).is_err(), "nothing failed");

    let panic = panics::last().unwrap();
    assert!(panic.is_of_crate(), "{panic:?}");

    let Panic { message, place } = panic;
    assert!(message.contains(words), "{message}");
    assert_eq!(place, Some(panics::place_of(panic::Location::caller())), "{message}");
}

fn failure_of(call: impl FnOnce()) -> String {
    let payload = panic::catch_unwind(AssertUnwindSafe(call)).expect_err("the call fails");
    panics::message_of(&*payload).unwrap()
}

/// What another test prints when it fails.
fn printed_by(test: &str) -> String {
    let output = Command::new(std::env::current_exe().unwrap()).args([test, "--nocapture"]).output().unwrap();
    String::from_utf8_lossy(&output.stderr).into_owned()
}

fn with(scenario: &str) -> Builder {
    Cluster::builder().scenario(scenario)
}

#[test]
fn invalid_input_is_named_at_the_callers_line() {
    assert_fails("no replica \"S6\": expected S1 to S5", |cluster| cluster.crash("S6"));
    assert_fails("no replica \"s1\"", |cluster| cluster.restart("s1"));
    assert_fails("no replica \"C1\"", |cluster| cluster.store("C1"));
    assert_fails("no replica \"S0\"", |cluster| cluster.partition(&["S1", "S0"]));
    assert_fails("no replica \"\"", |cluster| cluster.configure(&[""]));
    assert_fails("no replica \"S9\"", |cluster| cluster.clients::<1>()[0].to("S9").get("x"));
    assert_fails("but not all", |cluster| cluster.partition(&cluster.replicas()));
    assert_fails("at least one replica", |cluster| cluster.configure(&[]));
    assert_fails("clients(2)", |cluster| cluster.clients::<2>().len());
    assert_fails("key: ", |cluster| cluster.clients::<1>()[0].get(""));
    assert_fails("value: ", |cluster| cluster.clients::<1>()[0].put("x", ""));
    assert_fails("value: ", |cluster| cluster.clients::<1>()[0].put("x", &"x".repeat(10_001)));
    assert_fails("explode", |cluster| cluster.act(r#"{ "do": "explode" }"#));
    assert_fails("middle of the JSON", |cluster| cluster.act("{"));
    assert_fails("random_below: ", |cluster| cluster.random_below(0));
    assert_fails("column", |cluster| cluster.evaluate("S1.trem"));

    assert_fails("scenario: line 1", |_| Cluster::builder().scenario("{ loss: 1 }"));
    assert_fails("expected an object", |_| Cluster::builder().scenario("[]"));
    assert_fails("scenario.network.loss", |_| with(r#"{ "network": { "loss": 2 } }"#).test(|_| ()));
    assert_fails("scenario.replicas", |_| Cluster::builder().replicas(261).test(|_| ()));
    assert_fails("seeds: ", |_| Cluster::builder().seeds([u64::MAX]).test(|_| ()));
    assert_fails("seeds: ", |_| Cluster::builder().seeds([]));
    assert_fails("seeds: ", |_| Cluster::builder().seeds(1..));
}

#[test]
fn no_wait_lasts_forever() {
    fn down(cluster: &Cluster) -> &Cluster {
        for replica in cluster.replicas() {
            cluster.crash(replica);
        }
        cluster
    }

    assert_fails("no leader after 10000 ms", |cluster| down(cluster).leader().len());
    assert_fails("C1's get of \"x\"", |cluster| down(cluster).clients::<1>()[0].get("x"));
    assert_fails("got no answer in 10000 ms", |cluster| down(cluster).clients::<1>()[0].put("x", "1"));
    assert_fails("not committed after 10000 ms", |cluster| down(cluster).configure(&["S1"]));
    assert_fails("still false after 10000 ms", |cluster| cluster.wait_until(|| cluster.leader() == "S6"));
    assert_fails("reached its end", |cluster| down(cluster).sleep_ms(u64::MAX));
    assert_fails("no time passes", |cluster| while cluster.store("S1").is_empty() {});
}

#[test]
#[should_panic(expected = "not linearizable: no order explains")]
fn retries_without_sessions_are_not_linearizable() {
    with(r#"{ "asking": { "sessions": false } }"#).seeds(7..=20).test(|cluster| {
        let [client] = cluster.clients();
        client.get("lock");
        cluster.sleep_ms(1000);

        let request = client.start_compare_and_set("lock", None, Some("me"));
        cluster.wait_for("count(S: S.lastIndex > commitIndex) >= 3");
        cluster.crash(cluster.leader());
        request.wait().unwrap();
        cluster.assert_linearizable();
    });
}

#[test]
fn a_failure_prints_its_seed_and_one_link() {
    let printed = printed_by("retries_without_sessions");
    assert!(printed.contains("The test failed with seed 7, at "), "{printed}");
    assert_eq!(printed.matches("Open its run:\nhttp").count(), 1, "{printed}");
}

#[test]
fn a_run_that_is_too_long_has_no_link() {
    Cluster::test(|cluster| {
        for _ in 0..10_001 {
            cluster.heal();
        }
        assert!(cluster.link().is_err());
    });
}

#[test]
fn act_returns_a_refusal() {
    const REMOVE: &str = r#"{ "do": "remove", "replica": "S5" }"#;

    with(r#"{ "first_leader": "S1" }"#).test(|cluster| {
        assert!(cluster.act(REMOVE).is_err(), "nobody leads");
        cluster.leader();
        assert!(cluster.act(REMOVE).is_err(), "the leader has committed nothing");

        cluster.sleep_ms(500);
        assert_eq!(cluster.act(r#"{ "do": "transfer", "replica": "S2" }"#), Ok(()));
        assert!(cluster.act(REMOVE).is_err(), "the leader is transferring");

        cluster.sleep_ms(500);
        assert!(cluster.act(r#"{ "do": "rejoin", "replica": "S5" }"#).is_err(), "S5 is a member");
        assert_eq!(cluster.act(REMOVE), Ok(()));

        let hash = cluster.hash();
        assert!(cluster.act(r#"{ "do": "drop", "message": 1 }"#).is_err());
        assert_eq!(cluster.hash(), hash);
    });
}

#[test]
fn a_fault_that_finds_nobody_is_refused_unless_it_can_hit_later() {
    for kind in ["crash", "isolate", "pause"] {
        let fault =
            |more: &str| format!(r#"{{ "do": "fault", "kind": "{kind}", "target": "leader"{more} }}"#);

        Cluster::test(|cluster| {
            let refusal = cluster.act(&fault(r#", "for_ms": 100"#)).unwrap_err();
            assert!(refusal.to_string().ends_with("there is no leader to hit"), "{refusal}");
            assert_eq!(cluster.act(&fault(r#", "for_ms": 100, "every_ms": 5000"#)), Ok(()));
            assert_eq!(cluster.act(&fault(r#", "for_ms": 100, "within_ms": 4000"#)), Ok(()));

            cluster.leader();
            assert_eq!(cluster.act(&fault(r#", "for_ms": 100"#)), Ok(()));
            cluster.sleep_ms(6000);
        });
    }
}

#[test]
fn a_request_outlives_the_name_of_its_replica() {
    Cluster::test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "1");

        let gets = (1..=5).map(|number| client.to(&format!("S{number}")).start_get("x"));
        assert_eq!(gets.filter(|get| get.wait().is_ok()).count(), 1);
    });
}

#[test]
#[should_panic(expected = "because its session has expired")]
fn a_failed_request_names_an_expired_session() {
    with(r#"{ "start_with_sessions": false, "asking": { "sessions_kept": 1 } }"#).clients(2).test(
        |cluster| {
            let [ann, bob] = cluster.clients();
            for client in [ann, bob, ann] {
                client.put("x", "1");
            }
        },
    );
}

#[test]
#[should_panic(expected = "asks for votes in term 1 before its own vote is on disk")]
fn a_candidate_is_not_said_to_send_itself_a_vote() {
    let slow_disk = with(r#"{ "disk": { "sync_ms": 50 } }"#);
    slow_disk.rule_off(crate::Rule::PersistBeforeReply).test(|cluster| cluster.sleep_ms(1000));
}

#[test]
fn configure_leaves_exactly_its_members_despite_faults_and_other_changes() {
    let disturbances = [
        r#"{ "do": "fault", "kind": "crash", "target": "leader", "within_ms": 150, "for_ms": 500 }"#,
        r#"{ "do": "fault", "kind": "isolate", "target": "leader", "within_ms": 150, "for_ms": 900 }"#,
        r#"{ "do": "fault", "kind": "pause", "target": "leader", "for_ms": 900 }"#,
        // The leader gives up on a new voter that is silent for this long.
        r#"{ "do": "fault", "kind": "crash", "target": "S4", "for_ms": 4000 }"#,
        r#"{ "do": "add", "replica": "S6" }"#,
        r#"{ "do": "add", "replica": "S6", "as": "learner" }"#,
        r#"{ "do": "tune", "disk": { "sync_ms": 20, "blocks": true } }"#,
    ];

    for disturbance in disturbances {
        with(r#"{ "replicas": 6, "voters": 3 }"#).seeds(1..=10).test(|cluster| {
            cluster.clients::<1>()[0].put("x", "1");
            cluster.act(disturbance).unwrap();

            // A leader that was cut off still has the first voters, which the second call must not take as done.
            cluster.configure(&["S3", "S4", "S5"]);
            assert_eq!(members(cluster), ["S3", "S4", "S5"]);
            cluster.configure(&["S1", "S2", "S3"]);
            assert_eq!(members(cluster), ["S1", "S2", "S3"]);

            cluster.sleep_ms(2000);
            assert_eq!(members(cluster), ["S1", "S2", "S3"]);
        });
    }
}

fn members(cluster: &Cluster) -> Vec<&str> {
    let mut members = cluster.replicas();
    members.retain(|replica| cluster.evaluate(&format!("{replica}.voter or {replica}.learner")) == "true");
    members
}
