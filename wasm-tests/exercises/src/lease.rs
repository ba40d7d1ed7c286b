//! Write a lock whose holder may be slow. All clients have the same clock, `client.now_ms()`.
//!
//! - After `acquire` returns, the holder may count on the lock for 500 ms, or until it calls `release`.
//! - A slow holder must not keep the others waiting for more than 1,300 ms. It still calls `release` in the end.

use playground_cluster::{AsyncClient, Unavailable};

/// Waits for the lock. The test passes the returned text to `release`.
pub async fn acquire(client: AsyncClient<'_>) -> Result<String, Unavailable> {
    let mine = client.name();
    while !client.compare_and_set("lock", None, Some(&mine)).await? {}
    Ok(mine)
}

/// Gives the lock back.
pub async fn release(client: AsyncClient<'_>, _mine: &str) -> Result<(), Unavailable> {
    client.delete("lock").await
}
