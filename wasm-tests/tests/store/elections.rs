//! A majority elects one leader, and replaces it only if it has to (§5.2).

use playground_cluster::{Cluster, test};

#[test]
fn all_replicas_follow_one_leader_while_nothing_fails() {
    Cluster::builder().seeds(1..=20).test(|cluster| {
        cluster.wait_until(|| cluster.evaluate("leader != none and all S: S.leader = leader") == "true");
        let term = cluster.evaluate("leader.term");

        cluster.sleep_ms(2000);
        assert_eq!(cluster.evaluate("leader.term"), term);
        assert_eq!(cluster.evaluate("leaders"), "1");
    });
}

#[test]
fn half_of_the_replicas_cannot_elect_a_leader() {
    Cluster::builder().replicas(4).seeds(1..=20).test(|cluster| {
        cluster.partition(&["S1", "S2"]);
        cluster.sleep_ms(2000);
        assert_eq!(cluster.evaluate("leader"), "none");

        cluster.partition(&["S1"]);
        assert_ne!(cluster.leader(), "S1");
    });
}
