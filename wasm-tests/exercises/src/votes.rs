//! Count each vote exactly once. The voters are "C1", "C2" and "C3", but not all of them may vote.
//!
//! Requests time out after 200 ms, the leader crashes, and so does your program. After an error or a crash, the test
//! calls `vote` again for the same voter. Keep all state in the store, in any form.

use playground_cluster::{AsyncClient, Unavailable};

/// Counts this voter's vote.
pub async fn vote(client: AsyncClient<'_>, _voter: &str) -> Result<(), Unavailable> {
    loop {
        let old = client.get("votes").await?;
        let count: usize = old.as_ref().map_or(0, |text| text.parse().unwrap());

        let new = (count + 1).to_string();
        if client.compare_and_set("votes", old.as_deref(), Some(&new)).await? {
            return Ok(());
        }
    }
}

/// The number of votes.
pub async fn total(client: AsyncClient<'_>) -> Result<usize, Unavailable> {
    let votes = client.get("votes").await?;
    Ok(votes.map_or(0, |text| text.parse().unwrap()))
}
