//! What clients can ask, and what the answers mean (§8).

use playground_cluster::{Cluster, Unavailable, test};

#[test]
fn a_get_returns_the_last_write_of_any_client() {
    Cluster::builder().clients(2).test(|cluster| {
        let [ann, bob] = cluster.clients();
        assert_eq!(bob.get("color"), None);

        ann.put("color", "red");
        assert_eq!(bob.get("color").unwrap(), "red");

        ann.delete("color");
        assert_eq!(bob.get("color"), None);
    });
}

#[test]
fn a_follower_redirects_a_put_and_does_not_store_it() {
    Cluster::builder().first_leader("S1").test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "1");

        assert_eq!(client.to("S2").start_put("x", "2").wait(), Err(Unavailable::Fail));
        assert_eq!(client.to("S1").get("x").unwrap(), "1");
    });
}

#[test]
fn a_lock_is_free_again_after_its_owner_releases_it() {
    Cluster::builder().clients(2).test(|cluster| {
        let [ann, bob] = cluster.clients();
        assert!(ann.compare_and_set("lock", None, Some("ann")));
        assert!(!bob.compare_and_set("lock", None, Some("bob")));

        assert!(ann.compare_and_set("lock", Some("ann"), None));
        assert!(bob.compare_and_set("lock", None, Some("bob")));
    });
}

#[test]
fn one_client_gets_the_lock() {
    Cluster::builder().clients(2).seeds(1..=20).test(|cluster| {
        let [ann, bob] = cluster.clients();
        let anns_request = ann.start_compare_and_set("lock", None, Some("ann"));
        let bobs_request = bob.start_compare_and_set("lock", None, Some("bob"));
        cluster.crash(cluster.leader());

        assert_ne!(anns_request.wait().unwrap(), bobs_request.wait().unwrap());
        cluster.assert_linearizable();
    });
}

#[test]
fn a_put_that_timed_out_can_still_take_effect() {
    Cluster::test(|cluster| {
        let [client] = cluster.clients();
        for replica in ["S1", "S2", "S3"] {
            cluster.crash(replica);
        }

        let put = client.start_put("order", "paid");
        assert_eq!(put.wait_ms(1000), Err(Unavailable::Unknown));

        cluster.restart("S1");
        cluster.sleep_ms(20_000);
        assert_eq!(client.get("order").unwrap(), "paid");
    });
}

#[test]
fn a_retried_write_takes_effect_once() {
    // This client retries before any answer can arrive, so the log gets its command several times.
    Cluster::builder().retry_ms(10).seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();
        client.put("x", "old");
        assert!(client.compare_and_set("x", Some("old"), Some("new")));
        client.put("x", "old");

        cluster.sleep_ms(1000);
        assert_eq!(client.get("x").unwrap(), "old");
    });
}
