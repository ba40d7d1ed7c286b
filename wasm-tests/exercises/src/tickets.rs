//! Several clients draw tickets at the same time. The tickets are numbered from 1, without gaps, and no number may be
//! drawn twice. Nothing crashes in this exercise.

use playground_cluster::{AsyncClient, Unavailable};

/// Draws the next ticket, and returns its number.
pub async fn next_ticket(client: AsyncClient<'_>) -> Result<u32, Unavailable> {
    let last = client.get("last").await?;
    let ticket = last.map_or(0, |text| text.parse().unwrap()) + 1;

    client.put("last", &ticket.to_string()).await?;
    Ok(ticket)
}
