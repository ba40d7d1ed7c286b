//! A majority elects one leader, and replaces it only if it has to (§5.2).

use playground_cluster::{Cluster, test};

#[test]
fn all_replicas_follow_one_leader_while_nothing_fails() {
    Cluster::builder().seeds(1..=20).test(|cluster| {
        cluster.wait_for("leader != none and all S: S.leader = leader");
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

#[test]
fn a_restarted_replica_does_not_vote_twice_in_a_term() {
    Cluster::builder().replicas(3).test(|cluster| {
        cluster.partition(&["S3"]);
        cluster.elect("S1");

        cluster.partition(&["S1"]);
        cluster.crash("S2");
        cluster.restart("S2");

        cluster.time_out("S3");
        cluster.sleep_ms(100);
        assert_eq!(cluster.evaluate("S3.role"), "candidate");
    });
}

#[test]
fn a_longer_log_from_an_earlier_term_wins_no_election() {
    Cluster::builder().replicas(3).seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        let old_leader = cluster.leader();
        cluster.partition(&[old_leader]);
        for _ in 0..10 {
            client.to(old_leader).start_put("x", "lost");
        }
        client.put("x", "kept");

        cluster.crash(cluster.leader());
        cluster.sleep_ms(100);
        cluster.heal();
        assert_eq!(client.get("x").unwrap(), "kept");
    });
}
