//! The members can change while the store keeps its data (§6).

use playground_cluster::{Cluster, test};

#[test]
fn the_data_moves_to_three_new_replicas() {
    Cluster::builder().replicas(6).voters(3).seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "1");

        cluster.configure(&["S4", "S5", "S6"]);
        for replica in ["S1", "S2", "S3"] {
            cluster.crash(replica);
        }
        assert_eq!(client.get("x").unwrap(), "1");
    });
}

#[test]
fn replacing_a_crashed_voter_lets_the_cluster_survive_another_crash() {
    Cluster::builder().replicas(4).voters(3).seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "1");
        cluster.crash("S1");

        cluster.configure(&["S2", "S3", "S4"]);
        cluster.crash("S2");
        assert_eq!(client.get("x").unwrap(), "1");
    });
}
