//! Two workers empty a queue, while faults hit their requests.

use playground_cluster::{AsyncClient, Cluster, test};
use store_exercises::jobs::work;

const JOBS: [&str; 3] = ["a", "b", "c"];

/// A worker tries again after each error.
async fn keep_working(client: AsyncClient<'_>) {
    while work(client).await.is_err() {}
}

#[test]
fn no_job_is_lost() {
    Cluster::builder().clients(2).faults().test(|cluster| {
        let [ann, bob] = cluster.clients();
        ann.put("queue", &JOBS.join(" "));

        for task in [ann.spawn_restarting(keep_working), bob.spawn_restarting(keep_working)] {
            task.wait();
        }

        for job in JOBS {
            assert!(ann.get(&format!("result/{job}")).is_some(), "the job {job} is lost");
        }
        assert_eq!(ann.get("queue"), None, "the workers have stopped, but the queue is not empty");
    });
}
