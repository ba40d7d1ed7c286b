//! Two or three clients vote, while the leader crashes.

use playground_cluster::{AsyncClient, Cluster, test};
use store_exercises::votes::{total, vote};

/// A voter tries again after each error.
async fn keep_voting(client: AsyncClient<'_>) {
    while vote(client.timeout_ms(200), &client.name()).await.is_err() {}
}

/// A write that has timed out may still be on its way. But a request with `to` may never get an answer.
fn wait_for_open_requests(cluster: &Cluster) {
    let limit = cluster.now_ms() + 5000.0;
    while cluster.evaluate("C1.open + C2.open + C3.open") != "0" && cluster.now_ms() < limit {
        cluster.sleep_ms(50);
    }
}

#[test]
fn each_vote_counts_once() {
    Cluster::builder().clients(3).seeds(1..=200).test(|cluster| {
        let [first, second, third] = cluster.clients();
        let leader = cluster.leader();

        let mut first_task = first.spawn(keep_voting);
        let mut other_tasks = vec![second.spawn(keep_voting)];
        if cluster.seed() % 4 != 0 {
            other_tasks.push(third.spawn(keep_voting));
        }
        let voters = 1 + other_tasks.len();

        cluster.sleep_ms(cluster.random_below(300));
        cluster.crash(leader);

        // With later seeds, the first voter's program crashes too, and starts again without its memory.
        cluster.sleep_ms(cluster.random_below(700));
        if cluster.seed() > 50 && !first_task.is_finished() {
            first_task.crash();
            first_task = first.spawn(keep_voting);
        }

        first_task.wait();
        for task in other_tasks {
            task.wait();
        }

        wait_for_open_requests(cluster);

        let total =
            second.spawn(total).wait().expect("total returned an error, although the cluster is healthy");
        assert!(
            total <= voters,
            "{voters} clients voted, but the total is {total}: a vote was counted twice"
        );
        assert!(total >= voters, "{voters} clients voted, but the total is {total}: a vote was lost");
    });
}
