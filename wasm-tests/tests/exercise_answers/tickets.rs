use playground_cluster::{AsyncClient, Unavailable};

use crate::number;
use crate::starters::tickets::next_ticket as get_then_put;

/// Tries once, and returns the ticket with whether it was really drawn.
async fn try_to_draw(client: AsyncClient<'_>) -> Result<(u32, bool), Unavailable> {
    let old = client.get("last").await?;
    let ticket = number(old.as_deref()) + 1;
    let is_drawn = client.compare_and_set("last", old.as_deref(), Some(&ticket.to_string())).await?;
    Ok((ticket, is_drawn))
}

answer!(
    tickets,
    #[should_panic(expected = "had already drawn")]
    starter,
    {
        pub use crate::starters::tickets::*;
    }
);

answer!(tickets, compare_and_set_in_a_loop, {
    pub async fn next_ticket(client: AsyncClient<'_>) -> Result<u32, Unavailable> {
        loop {
            if let (ticket, true) = try_to_draw(client).await? {
                return Ok(ticket);
            }
        }
    }
});

answer!(tickets, a_lock_with_random_pauses, {
    pub async fn next_ticket(client: AsyncClient<'_>) -> Result<u32, Unavailable> {
        while !client.compare_and_set("lock", None, Some("taken")).await? {
            client.sleep_ms(client.random_below(500)).await;
        }
        let ticket = get_then_put(client).await?;
        client.delete("lock").await?;
        Ok(ticket)
    }
});

answer!(
    tickets,
    #[should_panic(expected = "had already drawn")]
    ignores_a_failed_comparison,
    {
        pub async fn next_ticket(client: AsyncClient<'_>) -> Result<u32, Unavailable> {
            Ok(try_to_draw(client).await?.0)
        }
    }
);

answer!(
    tickets,
    #[should_panic(expected = "had already drawn")]
    reads_its_write_back,
    {
        pub async fn next_ticket(client: AsyncClient<'_>) -> Result<u32, Unavailable> {
            loop {
                let ticket = get_then_put(client).await?;
                if number(client.get("last").await?.as_deref()) == ticket {
                    return Ok(ticket);
                }
            }
        }
    }
);

answer!(
    tickets,
    #[should_panic(expected = "had already drawn")]
    locks_with_get_and_put,
    {
        pub async fn next_ticket(client: AsyncClient<'_>) -> Result<u32, Unavailable> {
            while client.get("lock").await?.is_some() {}
            client.put("lock", "taken").await?;
            let ticket = get_then_put(client).await?;
            client.delete("lock").await?;
            Ok(ticket)
        }
    }
);

answer!(
    tickets,
    #[should_panic(expected = "had already drawn")]
    gives_each_client_its_own_delay,
    {
        pub async fn next_ticket(client: AsyncClient<'_>) -> Result<u32, Unavailable> {
            client.sleep_ms(u64::from(number(Some(&client.name()[1..]))) * 700).await;
            get_then_put(client).await
        }
    }
);
