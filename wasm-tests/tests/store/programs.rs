//! A program of our own on the store, as in the guide "Test your own program".

use playground_cluster::{AsyncClient, Cluster, Task, Unavailable, test};

mod broken {
    use super::*;

    pub async fn increment(client: AsyncClient<'_>) -> Result<(), Unavailable> {
        let count: u32 = client.get("count").await?.map_or(0, |text| text.parse().unwrap());
        client.put("count", &(count + 1).to_string()).await
    }
}

async fn increment(client: AsyncClient<'_>) -> Result<(), Unavailable> {
    loop {
        let old = client.get("count").await?;
        let count: u32 = old.as_ref().map_or(0, |text| text.parse().unwrap());

        let new = (count + 1).to_string();
        if client.compare_and_set("count", old.as_deref(), Some(&new)).await? {
            return Ok(());
        }
    }
}

#[test]
fn no_update_is_lost() {
    Cluster::builder().clients(2).seeds(1..=200).test(|cluster| {
        let [ann, bob] = cluster.clients();
        let tasks = [ann.spawn(increment), bob.spawn(increment)];
        cluster.crash(cluster.leader());

        assert_eq!(tasks.map(Task::wait), [Ok(()), Ok(())]);
        assert_eq!(ann.get("count").unwrap(), "2", "an update was lost");
    });
}

#[test]
fn a_get_and_a_put_lose_an_update_although_the_store_is_linearizable() {
    Cluster::builder().clients(2).test(|cluster| {
        let [ann, bob] = cluster.clients();
        let tasks = [ann.spawn(broken::increment), bob.spawn(broken::increment)];
        cluster.crash(cluster.leader());

        assert_eq!(tasks.map(Task::wait), [Ok(()), Ok(())]);
        assert_eq!(ann.get("count").unwrap(), "1");
        cluster.assert_linearizable();
    });
}
