//! Programs of our own on the store, as in the guide "Test your own program".

use playground_cluster::{AsyncClient, Cluster, Task, Unavailable, test};

mod broken {
    use super::{AsyncClient, Cluster, Unavailable, test};

    async fn work(client: AsyncClient<'_>) -> Result<(), Unavailable> {
        if client.compare_and_set("job", Some("ready"), None).await? {
            client.put("result", "done").await?;
        }
        Ok(())
    }

    async fn keep_working(client: AsyncClient<'_>) {
        while work(client).await.is_err() {}
    }

    #[test]
    #[should_panic(expected = "the job is lost")]
    fn no_job_is_lost() {
        Cluster::builder().clients(2).faults().test(|cluster| {
            let [ann, bob] = cluster.clients();
            ann.put("job", "ready");

            for task in [ann.spawn(keep_working), bob.spawn(keep_working)] {
                task.wait();
            }
            assert!(ann.get("result").is_some(), "the job is lost");
        });
    }

    pub async fn increment(client: AsyncClient<'_>) -> Result<(), Unavailable> {
        let count: u32 = client.get("count").await?.map_or(0, |text| text.parse().unwrap());
        client.put("count", &(count + 1).to_string()).await
    }
}

async fn work(client: AsyncClient<'_>) -> Result<(), Unavailable> {
    if client.get("job").await?.is_some() {
        client.put("result", "done").await?;
        client.delete("job").await?;
    }
    Ok(())
}

async fn keep_working(client: AsyncClient<'_>) {
    while work(client).await.is_err() {}
}

#[test]
fn no_job_is_lost() {
    Cluster::builder().clients(2).faults().test(|cluster| {
        let [ann, bob] = cluster.clients();
        ann.put("job", "ready");

        for task in [ann.spawn(keep_working), bob.spawn(keep_working)] {
            task.wait();
        }
        assert!(ann.get("result").is_some(), "the job is lost");
    });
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
    Cluster::builder().clients(2).faults().test(|cluster| {
        let [ann, bob] = cluster.clients();
        let results = [ann.spawn(increment), bob.spawn(increment)].map(Task::wait);

        let certain = results.iter().filter(|result| result.is_ok()).count();
        cluster.sometimes(certain == 2, "both increments succeed");

        let count = ann.get("count").map_or(0, |text| text.parse().unwrap());
        assert!(count >= certain, "an update was lost");
        assert!(count <= results.len(), "an update was counted twice");
    });
}

/// The key has the next number, and the time at which its lease ends.
async fn draw_number(client: AsyncClient<'_>) -> Result<u32, Unavailable> {
    loop {
        let old = client.get("number").await?.unwrap();
        let (number, until) = old.split_once(' ').unwrap();
        let (number, until): (u32, f64) = (number.parse().unwrap(), until.parse().unwrap());

        let leased = format!("{number} {}", client.now_ms() + 1000.0);
        if until > client.now_ms() || !client.compare_and_set("number", Some(&old), Some(&leased)).await? {
            client.sleep_ms(100).await;
            continue;
        }

        // If the lease has passed to another client meanwhile, the store rejects this write.
        let released = format!("{} 0", number + 1);
        if client.compare_and_set("number", Some(&leased), Some(&released)).await? {
            return Ok(number);
        }
    }
}

#[test]
fn no_number_is_drawn_twice() {
    Cluster::builder().clients(2).faults().test(|cluster| {
        let [ann, bob] = cluster.clients();
        ann.put("number", "1 0");

        let results = [ann.spawn(draw_number), bob.spawn(draw_number)].map(Task::wait);
        cluster.sometimes(results.iter().all(Result::is_ok), "both draw a number");

        if let [Ok(first), Ok(second)] = results {
            assert_ne!(first, second, "two clients drew the same number");
        }
    });
}

#[test]
fn a_worker_recovers() {
    Cluster::builder().clients(2).faults().test(|cluster| {
        let [ann, bob] = cluster.clients();
        let worker = ann.spawn_restarting(async |client| {
            loop {
                keep_working(client).await;
                client.sleep_ms(300).await;
            }
        });
        bob.put("job", "ready");
        cluster.sleep_ms(1000);

        cluster.stop_faults();
        cluster.wait_until(|| bob.get("result").is_some());
        worker.crash();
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

#[track_caller]
fn read_count(client: AsyncClient<'_>) -> impl Future<Output = Result<u32, Unavailable>> {
    let answer = client.get("count");
    async move { Ok(answer.await?.map_or(0, |text| text.parse().unwrap())) }
}

#[test]
#[should_panic(expected = "`get count` (wasm-tests")]
fn a_helper_can_send_its_request_before_its_async_block() {
    Cluster::test(|cluster| {
        let [ann] = cluster.clients();
        ann.spawn(async |client| while read_count(client).await != Ok(1) {}).finish_within_ms(500);
    });
}
