use playground_cluster::{AsyncClient, Unavailable};

use crate::starters::jobs::split;

async fn do_job(client: AsyncClient<'_>, job: &str) -> Result<(), Unavailable> {
    client.put(&format!("result/{job}"), "done").await
}

answer!(
    jobs,
    #[should_panic(expected = "is lost")]
    starter,
    {
        pub use crate::starters::jobs::*;
    }
);

answer!(jobs, removes_a_job_after_doing_it, {
    pub async fn work(client: AsyncClient<'_>) -> Result<(), Unavailable> {
        while let Some(queue) = client.get("queue").await? {
            let (job, rest) = split(&queue);
            do_job(client, job).await?;
            client.compare_and_set("queue", Some(&queue), rest).await?;
        }
        Ok(())
    }
});

answer!(jobs, does_all_jobs_and_then_deletes_the_queue, {
    pub async fn work(client: AsyncClient<'_>) -> Result<(), Unavailable> {
        for job in client.get("queue").await?.unwrap_or_default().split_whitespace() {
            do_job(client, job).await?;
        }
        client.delete("queue").await
    }
});

answer!(
    jobs,
    #[should_panic(expected = "is lost")]
    handles_every_error_but_not_a_death,
    {
        pub async fn work(client: AsyncClient<'_>) -> Result<(), Unavailable> {
            while let Some(queue) = client.get("queue").await? {
                let (job, rest) = split(&queue);
                if client.compare_and_set("queue", Some(&queue), rest).await != Ok(false) {
                    while do_job(client, job).await.is_err() {}
                }
            }
            Ok(())
        }
    }
);

answer!(
    jobs,
    #[should_panic(expected = "the queue is not empty")]
    removes_a_job_without_a_comparison,
    {
        pub async fn work(client: AsyncClient<'_>) -> Result<(), Unavailable> {
            while let Some(queue) = client.get("queue").await? {
                let (job, rest) = split(&queue);
                do_job(client, job).await?;

                match rest {
                    Some(rest) => client.put("queue", rest).await?,
                    None => client.delete("queue").await?,
                }
            }
            Ok(())
        }
    }
);
