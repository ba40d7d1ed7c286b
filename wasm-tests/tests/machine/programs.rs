//! Two programs on the [`Registry`], each with a bug and its repair.

use std::collections::BTreeSet;

use playground_cluster::{AsyncClient, Builder, Cluster, Task, Unavailable, test};

use super::registry::{Calls, Registry, Revision, Write};

type Client<'a> = AsyncClient<'a, Registry>;

fn with_faults() -> Builder<Registry> {
    Cluster::builder().replicas(3).clients(2).machine(Registry::default).faults().seeds(1..=20)
}

/// Waits for the lock, and returns the revision at which it was taken.
async fn lock(client: Client<'_>) -> Result<Revision, Unavailable> {
    loop {
        let lease = client.grant(3000).await?;
        let take = Write::put_with_lease("lock", &client.name(), lease);

        if let Some(revision) = client.transact(&[("lock", 0)], &[take]).await? {
            return Ok(revision);
        }
        client.sleep_ms(1000).await;
    }
}

/// Draws the next number under the lock. Gives `None` if the lock has passed to another client meanwhile.
async fn draw_number(client: Client<'_>, has_fence: bool) -> Result<Option<u32>, Unavailable> {
    let locked_at = lock(client).await?;
    let last = client.get("number").await?;
    let number = last.map_or(0, |item| item.value.parse().unwrap()) + 1;

    // The lease may have ended by now, and only the store can tell.
    let fence = if has_fence { vec![("lock", locked_at)] } else { Vec::new() };
    let writes = [Write::put("number", &number.to_string()), Write::delete("lock")];
    Ok(client.transact(&fence, &writes).await?.map(|_| number))
}

fn no_number_is_drawn_twice(has_fence: bool) {
    with_faults().test(|cluster| {
        let tasks =
            cluster.clients().map(|one| one.spawn(async move |client| draw_number(client, has_fence).await));

        let numbers = tasks.map(Task::wait);
        cluster.sometimes(matches!(numbers, [Ok(Some(_)), Ok(Some(_))]), "both draw a number");

        if let [Ok(Some(first)), Ok(Some(second))] = numbers {
            assert_ne!(first, second, "two clients drew the same number");
        }
    });
}

#[test]
#[should_panic(expected = "the same number")]
fn a_lock_alone_does_not_protect_a_write() {
    no_number_is_drawn_twice(false);
}

#[test]
fn a_write_that_expects_the_locks_revision_is_safe() {
    no_number_is_drawn_twice(true);
}

/// Lists the servers, and then watches them for a while.
async fn discover(client: Client<'_>, starts_at_list: bool) -> Result<BTreeSet<String>, Unavailable> {
    let (items, listed_at) = client.list("servers/").await?;
    let mut servers: BTreeSet<String> = items.into_keys().collect();

    // A watch "from now" misses whatever has changed since the list.
    let mut seen =
        if starts_at_list { listed_at } else { client.changes("servers/", Revision::MAX).await?.1 };

    for _ in 0..3 {
        client.sleep_ms(200).await;

        let (changes, revision) = client.changes("servers/", seen).await?;
        for change in changes {
            match change {
                Write::Put(key, ..) => servers.insert(key),
                Write::Delete(key) => servers.remove(&key),
            };
        }
        seen = revision;
    }
    Ok(servers)
}

fn no_server_is_missed(starts_at_list: bool) {
    with_faults().test(|cluster| {
        let [ann, bob] = cluster.clients();
        bob.put("servers/a", "up");

        let watch = ann.spawn(async move |client| discover(client, starts_at_list).await);
        cluster.sleep_ms(200);
        bob.put("servers/b", "up");

        let result = watch.wait();
        cluster.sometimes(result.is_ok(), "the watch ends without an error");

        if let Ok(servers) = result {
            assert!(servers.iter().eq(bob.list("servers/").0.keys()), "the watch has missed a server");
        }
    });
}

#[test]
#[should_panic(expected = "missed a server")]
fn a_watch_from_now_misses_a_change() {
    no_server_is_missed(false);
}

#[test]
fn a_watch_from_the_lists_revision_misses_none() {
    no_server_is_missed(true);
}

#[test]
fn a_lease_deletes_its_items_unless_it_is_renewed() {
    Cluster::builder().machine(Registry::default).test(|cluster| {
        let [client] = cluster.clients();
        let lease = client.grant(2000);
        let revision = client.transact(&[], &[Write::put_with_lease("alive", "yes", lease)]).unwrap();

        cluster.sleep_ms(1000);
        assert!(client.renew(lease, 2000));
        cluster.sleep_ms(1500);
        assert!(client.get("alive").is_some());

        cluster.sleep_ms(1000);
        assert!(!client.renew(lease, 2000));
        assert_eq!(client.changes("", revision), (vec![Write::delete("alive")], revision + 1));
    });
}
