//! The hard cases of `elect` and `wait_for`, and the shorter run of a failure.

use playground_raft::kv::Op;
use playground_sim::scenario::Action;

use super::{failure_of, with};
use crate::report::harm::Harm;
use crate::report::{self, shrink};
use crate::{Builder, Cluster, Rule};

const QUIET: &str = r#"{ "raft": { "election_timeout_ms": [60000, 90000] } }"#;

const PROTECTING: [(&str, &str); 3] = [
    (r#"{ "raft": { "pre_vote": true } }"#, "`pre_vote`"),
    (r#"{ "raft": { "check_quorum": true } }"#, "`check_quorum`"),
    (r#"{ "raft": { "reads": "lease" } }"#, "leases"),
];

/// Checks that the call returns at the very event of the win: no voter has heard of it yet.
fn elect(cluster: &Cluster, replica: &str) {
    let was_leader = cluster.evaluate("leader") == replica;
    cluster.elect(replica);

    assert_eq!(cluster.evaluate("leader"), replica);
    let knowing = format!("count(S: S.leader = {replica} and S.term = {replica}.term)");
    assert!(was_leader || cluster.evaluate(&knowing) == "1");
}

#[test]
fn each_replica_in_turn_is_elected_on_any_network() {
    let settings = [
        "{}",
        QUIET,
        r#"{ "network": { "loss": 0.2, "ordered": false } }"#,
        r#"{ "disk": { "sync_ms": 20, "blocks": true } }"#,
        r#"{ "replicas": 1 }"#,
    ];
    for scenario in settings {
        with(scenario).seeds(1..=40).test(|cluster| {
            for replica in cluster.replicas() {
                if scenario.contains("loss") && cluster.now_ms() > 0.0 {
                    cluster.wait_for("leader != none and all S: S.lastIndex = leader.lastIndex");
                }
                elect(cluster, replica);

                let hash = cluster.hash();
                cluster.elect(replica);
                assert_eq!(cluster.hash(), hash, "the leader stays as it is");
            }
        });
    }
}

#[test]
fn elect_waits_until_the_voters_have_forgotten_a_leader_that_is_gone() {
    let faults: [fn(&Cluster); 3] = [
        |cluster| cluster.crash("S1"),
        |cluster| cluster.pause("S1"),
        |cluster| cluster.partition(&["S1", "S2"]),
    ];

    for (setting, _) in PROTECTING {
        let quiet = with(QUIET).scenario(r#"{ "raft": { "heartbeat_ms": 5000 } }"#).seeds(1..=3);
        for builder in [quiet, Cluster::builder().seeds(1..=30)] {
            for fault in faults {
                builder.clone().scenario(setting).test(|cluster| {
                    elect(cluster, "S1");
                    cluster.wait_for("all S: S.lastIndex = S1.lastIndex");
                    fault(cluster);
                    elect(cluster, "S3");
                });
            }
        }
    }
}

#[test]
fn elect_names_the_setting_that_protects_a_live_leader() {
    for (setting, name) in PROTECTING {
        with(setting).test(|cluster| {
            cluster.elect("S1");

            let reason = failure_of(|| cluster.elect("S2"));
            assert!(reason.contains(name) && reason.contains("`transfer`"), "{reason}");
            assert_eq!(cluster.leader(), "S1");
        });
    }
}

#[test]
fn elect_says_why_a_replica_cannot_win() {
    type Fault = fn(&Cluster);
    let cases: [(Fault, &str); 4] = [
        (|cluster| cluster.crash("S3"), "it is down"),
        (|cluster| cluster.pause("S3"), "it is paused"),
        (|cluster| cluster.partition(&["S3", "S4"]), "no answer can come from S1, S2 and S5"),
        (
            |cluster| {
                cluster.partition(&["S3"]);
                cluster.clients::<1>()[0].put("x", "1");
                cluster.heal();
            },
            "its log is behind that of S1, S2, S4 and S5",
        ),
    ];

    for (fault, words) in cases {
        with(QUIET).seeds(1..=5).test(|cluster| {
            cluster.elect("S1");
            cluster.wait_for("all S: S.commitIndex = 1");
            fault(cluster);
            cluster.wait_for("messages = 0");

            let reason = failure_of(|| cluster.elect("S3"));
            assert!(reason.starts_with("S3 cannot be elected: ") && reason.contains(words), "{reason}");
        });
    }

    with(r#"{ "voters": 2 }"#).test(|cluster| {
        assert_eq!(failure_of(|| cluster.elect("S3")), "S3 cannot be elected: it is not a voter");
    });
}

/// S1 still believes that it leads, although S2 has been elected and has crashed since.
fn replace_s1(cluster: &Cluster) {
    cluster.elect("S1");
    cluster.partition(&["S1"]);
    cluster.elect("S2");
    cluster.crash("S2");
}

#[test]
fn a_leader_that_was_replaced_is_elected_for_a_new_term_or_the_call_says_why_not() {
    let builder = with(QUIET).scenario(r#"{ "raft": { "no_op": false } }"#).seeds(1..=20);

    builder.clone().test(|cluster| {
        replace_s1(cluster);
        cluster.heal();
        cluster.elect("S1");

        assert_eq!(cluster.evaluate("S1.term"), "3");
        cluster.clients::<1>()[0].to("S1").put("x", "1");
    });

    builder.test(|cluster| {
        replace_s1(cluster);
        let reason = failure_of(|| cluster.elect("S1"));
        assert!(reason.contains("it reaches no majority"), "{reason}");
    });
}

#[test]
fn a_later_term_that_cannot_reach_the_leader_does_not_replace_it() {
    with(QUIET).test(|cluster| {
        cluster.elect("S1");
        cluster.partition(&["S5"]);
        cluster.act(r#"{ "do": "time_out", "replica": "S5" }"#).unwrap();
        cluster.act(r#"{ "do": "time_out", "replica": "S5" }"#).unwrap();

        let hash = cluster.hash();
        cluster.elect("S1");
        assert_eq!((cluster.evaluate("S5.term > S1.term"), cluster.hash()), ("true".into(), hash));
    });
}

#[test]
fn wait_for_looks_at_the_tests_clock_at_its_deadline() {
    with(QUIET).test(|cluster| {
        cluster.wait_for("time >= 500");
        assert_eq!(cluster.now_ms(), 10_000.0);
    });
}

#[test]
fn wait_for_names_its_expression_with_each_replicas_state_and_refuses_a_number() {
    with(QUIET).replicas(3).test(|cluster| {
        cluster.elect("S1");
        cluster.wait_for("all S: S.commitIndex = 1");
        cluster.pause("S2");
        cluster.crash("S3");

        assert_eq!(
            failure_of(|| cluster.wait_for("S1.term = 9")),
            "`S1.term = 9` is still false after 10000 ms\n\
             S1: leader, term 1, lastIndex 1, commitIndex 1\n\
             S2: paused, follower, term 1, lastIndex 1, commitIndex 1\n\
             S3: down, with term 1 and lastIndex 1 on its disk\n\
             For another limit, use `wait_for_within_ms`."
        );

        let before = cluster.now_ms();
        failure_of(|| cluster.wait_for("S1.term"));
        failure_of(|| cluster.cut("S1", "S1"));
        assert_eq!(cluster.now_ms(), before);
    });
}

#[test]
fn wait_for_refuses_to_look_back() {
    Cluster::test(|cluster| {
        cluster.elect("S1");

        for expression in ["never(leader = S1)", "ever(leader = S1)", "always(up = 5)", "up = 5 then up = 5"]
        {
            let reason = failure_of(|| cluster.wait_for(expression));
            assert!(reason.contains("have no value at a single moment"), "{expression}: {reason}");
        }
    });
}

/// A stale read after many needless requests.
fn stale_read(cluster: &Cluster) {
    let [client] = cluster.clients();
    for round in 0..20 {
        client.put("y", &round.to_string());
    }
    client.put("x", "old");

    let old_leader = cluster.leader();
    cluster.partition(&[old_leader]);
    client.put("x", "new");
    client.to(old_leader).get("x");
}

fn unsafe_reads() -> Builder {
    with(r#"{ "raft": { "reads": "read_index" } }"#).rule_off(Rule::ReadAfterConfirmation)
}

#[test]
fn a_broken_invariant_gets_a_shorter_run_with_the_same_violation() {
    unsafe_reads().seeds(1..=5).test(|cluster| {
        assert!(failure_of(|| stale_read(cluster)).contains("ReadFresh"));

        let shorter = shrink::shortest(&cluster.driver).unwrap();
        let count = shorter.actions.borrow().len();
        assert_eq!(shorter.violated.get(), cluster.driver.violated.get());
        assert!(count <= 5 && shorter.failed_calls.last().is_none(), "{count} actions");

        let report = report::shorter_run(&cluster.driver).unwrap();
        assert!(report.contains(&format!("with {count} actions instead of 24:\nhttp")), "{report}");
    });
}

#[test]
fn the_shorter_run_of_a_stale_read_keeps_the_write_that_the_get_misses() {
    unsafe_reads().seeds(1..=10).test(|cluster| {
        cluster.sleep_ms(1000);
        failure_of(|| stale_read(cluster));

        let shorter = shrink::shortest(&cluster.driver).unwrap();
        assert_eq!(shorter.look(Harm::of), Harm::StaleValue);

        // The leader that answers has not applied the last put of x.
        let values = shorter.look(|context| {
            let leaders = context
                .cluster
                .replicas()
                .iter()
                .filter(|replica| replica.node().is_some_and(|node| node.role().name() == "leader"));
            leaders.map(|leader| leader.store().get(&"x".into())).collect::<Vec<_>>()
        });
        assert!(values.len() == 2 && values[0] != values[1], "seed {}: {values:?}", cluster.seed());
    });
}

#[test]
fn the_shorter_run_of_a_lost_put_keeps_a_put() {
    Cluster::builder().rule_off(Rule::CandidateLogUpToDate).seeds(1..=10).test(|cluster| {
        let [client] = cluster.clients();
        let behind = if cluster.leader() == "S1" { "S2" } else { "S1" };
        cluster.partition(&[behind]);
        for round in 0..10 {
            client.put("x", &round.to_string());
            client.get("x");
        }
        cluster.heal();
        assert!(failure_of(|| cluster.elect(behind)).contains("LeaderCompleteness"));

        let shorter = shrink::shortest(&cluster.driver).unwrap();
        let actions = shorter.actions.borrow();
        assert!(
            actions.iter().any(|timed| matches!(timed.action, Action::Request { op: Op::Put { .. }, .. })),
            "seed {}",
            cluster.seed()
        );
    });
}

#[test]
fn a_test_of_a_few_actions_gets_no_shorter_run() {
    unsafe_reads().test(|cluster| {
        let [client] = cluster.clients();
        client.put("needless", "1");
        let old_leader = cluster.leader();
        cluster.partition(&[old_leader]);
        client.put("x", "new");

        assert!(failure_of(|| drop(client.to(old_leader).get("x"))).contains("ReadFresh"));
        assert_eq!(report::shorter_run(&cluster.driver), None);
    });
}

#[test]
fn there_is_no_shorter_run_after_an_assertion_or_without_a_needless_action() {
    Cluster::test(|cluster| {
        cluster.clients::<1>()[0].put("x", "1");
        assert_eq!(report::shorter_run(&cluster.driver), None);
    });

    with(include_str!("../../../scenarios/rules/read-after-own-commit.json")).test(|cluster| {
        assert!(failure_of(|| cluster.sleep_ms(1000)).contains("ReadFresh"));
        assert_eq!(report::shorter_run(&cluster.driver), None);
    });
}
