use playground_cluster::{AsyncClient, Unavailable};

use crate::number;
use crate::starters::votes::vote as add_one;

async fn count_names(client: AsyncClient<'_>) -> Result<usize, Unavailable> {
    Ok(client.get("names").await?.unwrap_or_default().split_whitespace().count())
}

async fn count_keys(client: AsyncClient<'_>) -> Result<usize, Unavailable> {
    let mut total = 0;
    for voter in ["C1", "C2", "C3"] {
        total += usize::from(client.get(voter).await?.is_some());
    }
    Ok(total)
}

answer!(
    votes,
    #[should_panic(expected = "a vote was counted twice")]
    starter,
    {
        pub use crate::starters::votes::*;
    }
);

answer!(votes, a_list_of_names, {
    pub async fn vote(client: AsyncClient<'_>, voter: &str) -> Result<(), Unavailable> {
        loop {
            let old = client.get("names").await?;
            let names = old.clone().unwrap_or_default();
            let new = format!("{names} {voter}");
            if names.contains(voter) || client.compare_and_set("names", old.as_deref(), Some(&new)).await? {
                return Ok(());
            }
        }
    }

    pub async fn total(client: AsyncClient<'_>) -> Result<usize, Unavailable> {
        count_names(client).await
    }
});

answer!(votes, a_key_for_each_voter, {
    pub async fn vote(client: AsyncClient<'_>, voter: &str) -> Result<(), Unavailable> {
        client.put(voter, "1").await
    }

    pub async fn total(client: AsyncClient<'_>) -> Result<usize, Unavailable> {
        count_keys(client).await
    }
});

answer!(votes, asks_each_replica_in_turn, {
    pub async fn vote(client: AsyncClient<'_>, voter: &str) -> Result<(), Unavailable> {
        for replica in ["S1", "S2", "S3", "S4"] {
            if client.to(replica).put(voter, "1").await.is_ok() {
                return Ok(());
            }
        }
        client.to("S5").put(voter, "1").await
    }

    pub async fn total(client: AsyncClient<'_>) -> Result<usize, Unavailable> {
        count_keys(client).await
    }
});

answer!(
    votes,
    #[should_panic(expected = "a vote was lost")]
    takes_a_timeout_for_success,
    {
        pub use crate::starters::votes::total;

        pub async fn vote(client: AsyncClient<'_>, _voter: &str) -> Result<(), Unavailable> {
            loop {
                let Ok(old) = client.get("votes").await else { continue };
                let new = (number(old.as_deref()) + 1).to_string();
                if client.compare_and_set("votes", old.as_deref(), Some(&new)).await != Ok(false) {
                    return Ok(());
                }
            }
        }
    }
);

answer!(
    votes,
    #[should_panic(expected = "a vote was counted twice")]
    only_waits_longer,
    {
        pub use crate::starters::votes::total;

        pub async fn vote(client: AsyncClient<'_>, voter: &str) -> Result<(), Unavailable> {
            add_one(client.timeout_ms(50_000), voter).await
        }
    }
);

answer!(
    votes,
    #[should_panic(expected = "a vote was lost")]
    marks_the_voter_before_it_counts,
    {
        pub use crate::starters::votes::total;

        pub async fn vote(client: AsyncClient<'_>, voter: &str) -> Result<(), Unavailable> {
            if client.compare_and_set(voter, None, Some("voted")).await? {
                add_one(client, voter).await?;
            }
            Ok(())
        }
    }
);

answer!(
    votes,
    #[should_panic(expected = "a vote was counted twice")]
    marks_the_voter_after_it_counts,
    {
        pub use crate::starters::votes::total;

        pub async fn vote(client: AsyncClient<'_>, voter: &str) -> Result<(), Unavailable> {
            if client.get(voter).await?.is_none() {
                add_one(client, voter).await?;
            }
            client.put(voter, "voted").await
        }
    }
);

answer!(
    votes,
    #[should_panic(expected = "a vote was lost")]
    puts_the_list_without_a_comparison,
    {
        pub async fn vote(client: AsyncClient<'_>, voter: &str) -> Result<(), Unavailable> {
            let names = client.get("names").await?.unwrap_or_default();
            if names.contains(voter) {
                return Ok(());
            }
            client.put("names", &format!("{names} {voter}")).await
        }

        pub async fn total(client: AsyncClient<'_>) -> Result<usize, Unavailable> {
            count_names(client).await
        }
    }
);
