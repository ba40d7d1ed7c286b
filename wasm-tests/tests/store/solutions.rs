//! Our solutions to the exercises in `web/docs/rust-exercises.md`. Try them yourself before you read on.

use playground_cluster::{Builder, Cluster, ReadWay, Rule, test};

fn settings() -> Builder {
    Cluster::builder().reads(ReadWay::ReadIndex).seeds(1..=20)
}

fn steps(cluster: &Cluster) {
    // Let the first election finish.
    cluster.sleep_ms(1000);

    let [client] = cluster.clients();
    client.put("x", "1");
    assert_eq!(client.get("x").unwrap(), "1");
}

#[test]
fn the_steps_that_students_start_from_solve_no_exercise() {
    // With seed 51, the first election is so slow that a client which did not wait for it would retry.
    for rule in [Rule::CandidateLogUpToDate, Rule::ReadAfterConfirmation, Rule::ApplyOnce] {
        settings().seeds((1..=20).chain([51])).rule_off(rule).test(steps);
    }
}

fn a_replica_that_missed_a_put_starts_an_election(cluster: &Cluster) {
    let [client] = cluster.clients();
    cluster.partition(&["S1"]);
    client.put("x", "1");

    cluster.sleep_ms(1000);
    cluster.heal();
    cluster.time_out("S1");
    assert_eq!(client.get("x").unwrap(), "1");
}

#[test]
fn exercise_1_with_the_rule() {
    settings().test(a_replica_that_missed_a_put_starts_an_election);
}

#[test]
#[should_panic(expected = "LeaderCompleteness")]
fn exercise_1_without_the_rule() {
    settings().rule_off(Rule::CandidateLogUpToDate).test(a_replica_that_missed_a_put_starts_an_election);
}

fn a_client_reads_from_a_replaced_leader(cluster: &Cluster) {
    let [client] = cluster.clients();
    client.put("x", "old");
    let old_leader = cluster.leader();
    cluster.partition(&[old_leader]);
    client.put("x", "new");

    assert!(client.to(old_leader).start_get("x").wait_ms(1000).is_err());
}

#[test]
fn exercise_2_with_the_rule() {
    settings().test(a_client_reads_from_a_replaced_leader);
}

#[test]
#[should_panic(expected = "ReadFresh")]
fn exercise_2_without_the_rule() {
    settings().rule_off(Rule::ReadAfterConfirmation).test(a_client_reads_from_a_replaced_leader);
}

fn the_leader_crashes_before_it_answers(cluster: &Cluster) {
    let [client] = cluster.clients();
    client.put("x", "1");
    cluster.sleep_ms(1000);

    let request = client.start_compare_and_set("x", Some("1"), Some("2"));
    cluster.wait_for("count(S: S.lastIndex > commitIndex) >= 3");
    cluster.crash(cluster.leader());
    assert_eq!(request.wait(), Ok(true));
}

#[test]
fn exercise_3_with_the_rule() {
    settings().test(the_leader_crashes_before_it_answers);
}

#[test]
#[should_panic(expected = "ExactlyOnce")]
fn exercise_3_without_the_rule() {
    settings().rule_off(Rule::ApplyOnce).test(the_leader_crashes_before_it_answers);
}
