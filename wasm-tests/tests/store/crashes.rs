//! No crash loses a write that a client was told about (§5.4, §7).

use playground_cluster::{Cluster, test};

#[test]
fn a_put_survives_the_leader() {
    Cluster::test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "1");
        cluster.crash(cluster.leader());
        assert_eq!(client.get("x").unwrap(), "1");
    });
}

#[test]
fn a_put_survives_a_restart_of_all_replicas() {
    // These disks are slower than the network, so a replica that answered before its write would lose the put.
    Cluster::builder().sync_ms(40).seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "1");

        for replica in cluster.replicas() {
            cluster.crash(replica);
            cluster.restart(replica);
        }
        assert_eq!(client.get("x").unwrap(), "1");
    });
}

#[test]
fn a_restarted_replica_catches_up() {
    Cluster::builder().seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        client.put("before", "1");
        cluster.crash("S1");
        client.put("after", "2");

        cluster.restart("S1");
        cluster.wait_until(|| cluster.store("S1").contains_key("after"));
        assert_eq!(cluster.store("S1")["before"], "1");
    });
}

#[test]
fn a_replica_that_is_far_behind_catches_up_from_a_snapshot() {
    Cluster::builder().snapshot_threshold(5).seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        cluster.crash("S1");
        for number in 1..=20 {
            client.put(&format!("key {number}"), &number.to_string());
        }
        assert_eq!(cluster.evaluate("leader.snapshotIndex > S1.lastIndex"), "true");

        cluster.restart("S1");
        cluster.wait_until(|| cluster.store("S1").len() == 20);
        assert_eq!(cluster.store("S1"), cluster.store(cluster.leader()));
    });
}
