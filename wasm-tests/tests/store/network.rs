//! The store stays correct on any network, and answers while a majority can talk (§5.3).

use playground_cluster::{Cluster, Unavailable, test};

#[test]
fn the_majority_keeps_serving_in_a_partition() {
    Cluster::builder().first_leader("S1").seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "old");

        cluster.partition(&["S1", "S2"]);
        client.put("x", "new");
        assert_eq!(client.get("x").unwrap(), "new");
        assert_eq!(cluster.store("S1")["x"], "old");
    });
}

#[test]
fn a_leader_that_is_cut_off_commits_nothing_and_loses_its_entry() {
    Cluster::builder().seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        let old_leader = cluster.leader();
        cluster.partition(&[old_leader]);
        assert_eq!(client.to(old_leader).start_put("lost", "1").wait_ms(1000), Err(Unavailable::Unknown));
        client.put("kept", "1");

        cluster.heal();
        cluster.wait_until(|| cluster.store(old_leader).contains_key("kept"));
        assert!(!cluster.store(old_leader).contains_key("lost"));
    });
}

#[test]
fn messages_may_be_lost_duplicated_and_reordered() {
    let builder = Cluster::builder().loss(0.2).duplication(0.2).latency_ms(1..=60).ordered(false);

    builder.clients(2).seeds(1..=20).test(|cluster| {
        let [ann, bob] = cluster.clients();
        for round in 1..=10 {
            let anns_put = ann.start_put("x", &format!("ann {round}"));
            bob.put("x", &format!("bob {round}"));
            anns_put.wait().unwrap();
            assert_eq!(ann.get("x"), bob.get("x"));
        }
        cluster.assert_linearizable();
    });
}
