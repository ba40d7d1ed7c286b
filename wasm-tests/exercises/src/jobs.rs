//! Do every job in the queue. The key "queue" lists the jobs, separated by spaces, and is not set when none is left.
//!
//! A job is done once the key "result/JOB" is set. Doing a job twice does no harm, but losing one does. Two workers
//! run at once. Their requests can fail, and a worker can die between any two requests. After an error or a death,
//! the test calls `work` again.

use playground_cluster::{AsyncClient, Unavailable};

/// Does jobs until the queue is empty.
pub async fn work(client: AsyncClient<'_>) -> Result<(), Unavailable> {
    while let Some(queue) = client.get("queue").await? {
        let (job, rest) = split(&queue);

        if client.compare_and_set("queue", Some(&queue), rest).await? {
            client.put(&format!("result/{job}"), "done").await?;
        }
    }
    Ok(())
}

/// The first job, and the others if there are any.
pub fn split(queue: &str) -> (&str, Option<&str>) {
    match queue.split_once(' ') {
        Some((first, rest)) => (first, Some(rest)),
        None => (queue, None),
    }
}
