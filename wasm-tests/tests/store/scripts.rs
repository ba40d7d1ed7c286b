//! Situations that are scripted step by step.

use playground_cluster::{Builder, Cluster, Rule, test};

/// Elections start only when the test says so, and a new leader appends no entry of its own.
fn settings() -> Builder {
    Cluster::builder().election_timeout_ms(60_000..=90_000).no_op(false).seeds(1..=200)
}

fn figure_8(cluster: &Cluster) {
    let [client] = cluster.clients();
    cluster.elect("S2");
    client.to("S2").put("x", "1");
    cluster.wait_for("all S: S.commitIndex = 1");

    // (a) S1 leads term 2, and copies the entry at index 2 only to S2.
    cluster.elect("S1");
    cluster.partition(&["S1", "S2"]);
    client.to("S1").start_put("x", "2");
    cluster.wait_for("S2.lastIndex = 2");

    // (b) S1 crashes. S3 and S4 elect S5 for term 3, and it accepts another entry at index 2.
    cluster.crash("S1");
    cluster.elect("S5");
    cluster.partition(&["S5"]);
    client.to("S5").start_put("x", "3");
    cluster.wait_for("S5.durableIndex = 2");

    // (c) S5 crashes. S1 leads term 4, and its old entry reaches a majority. That does not commit it.
    cluster.crash("S5");
    cluster.restart("S1");
    cluster.partition(&["S1", "S2", "S3"]);
    cluster.elect("S1");
    cluster.wait_for("S1.matchIndex[S2] = 2 and S1.matchIndex[S3] = 2");
    assert_ne!(cluster.evaluate("S1.commitIndex"), "2");

    // (d) S1 crashes. S5 is elected again, and overwrites the entry on all others.
    cluster.crash("S1");
    cluster.restart("S5");
    cluster.heal();
    cluster.elect("S5");
    assert_eq!(client.get("x").unwrap(), "3");
}

#[test]
fn a_majority_does_not_commit_an_entry_of_an_earlier_term() {
    settings().test(figure_8);
}

#[test]
#[should_panic(expected = "CommitOwnTerm")]
fn figure_8_without_the_rule() {
    settings().rule_off(Rule::CommitOnlyCurrentTerm).test(figure_8);
}

/// In WebAssembly, a test cannot go on after a panic.
#[cfg(not(target_arch = "wasm32"))]
#[test]
fn figure_8_fails_without_the_rule_for_every_seed() {
    for seed in 1..=200 {
        let test = || settings().seeds([seed]).rule_off(Rule::CommitOnlyCurrentTerm).test(figure_8);
        let panic = std::panic::catch_unwind(test).expect_err("the test fails");
        assert!(
            panic.downcast_ref::<String>().is_some_and(|text| text.contains("CommitOwnTerm")),
            "seed {seed}"
        );
    }
}

#[test]
fn a_leader_that_hears_no_answers_commits_nothing() {
    settings().replicas(3).seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        cluster.elect("S1");
        cluster.cut("S2", "S1");
        cluster.pause("S3");

        let put = client.to("S1").start_put("x", "1");
        assert!(put.wait_ms(1000).is_err());
        assert_eq!(cluster.evaluate("S2.lastIndex = 1 and S3.lastIndex = 0"), "true");

        cluster.resume("S3");
        put.wait().unwrap();
    });
}
