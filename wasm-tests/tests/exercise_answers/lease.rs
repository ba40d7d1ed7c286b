use playground_cluster::{AsyncClient, Unavailable};

/// A lock's value is its holder's name and the time at which it expires.
fn is_free(client: AsyncClient<'_>, lock: Option<&str>) -> bool {
    lock.is_none_or(|value| value.split_once(' ').unwrap().1.parse::<f64>().unwrap() < client.now_ms())
}

async fn acquire_for(client: AsyncClient<'_>, ms: f64) -> Result<String, Unavailable> {
    loop {
        let old = client.get("lock").await?;
        let mine = format!("{} {}", client.name(), client.now_ms() + ms);
        if is_free(client, old.as_deref())
            && client.compare_and_set("lock", old.as_deref(), Some(&mine)).await?
        {
            return Ok(mine);
        }
    }
}

mod right {
    use super::*;

    pub async fn acquire(client: AsyncClient<'_>) -> Result<String, Unavailable> {
        acquire_for(client, 700.0).await
    }

    pub async fn release(client: AsyncClient<'_>, mine: &str) -> Result<(), Unavailable> {
        client.compare_and_set("lock", Some(mine), None).await?;
        Ok(())
    }
}

answer!(
    lease,
    #[should_panic(expected = "but the limit is 1300 ms")]
    starter,
    {
        pub use crate::starters::lease::*;
    }
);

answer!(lease, an_expiry_time_in_the_value, {
    pub use right::{acquire, release};
});

answer!(lease, each_waiter_measures_how_long_the_value_stays, {
    pub use right::release;

    pub async fn acquire(client: AsyncClient<'_>) -> Result<String, Unavailable> {
        let (mut seen, mut since) = (None, client.now_ms());
        loop {
            let old = client.get("lock").await?;
            if old != seen {
                (seen, since) = (old.clone(), client.now_ms());
            }

            let mine = format!("{} {}", client.name(), client.now_ms());
            let is_free = old.is_none() || client.now_ms() > since + 650.0;
            if is_free && client.compare_and_set("lock", old.as_deref(), Some(&mine)).await? {
                return Ok(mine);
            }
            client.sleep_ms(50).await;
        }
    }
});

answer!(
    lease,
    #[should_panic(expected = "still counts on it")]
    deletes_another_holders_lock,
    {
        pub use crate::starters::lease::release;
        pub use right::acquire;
    }
);

answer!(
    lease,
    #[should_panic(expected = "still counts on it")]
    checks_with_a_get_and_then_deletes,
    {
        pub use right::acquire;

        pub async fn release(client: AsyncClient<'_>, mine: &str) -> Result<(), Unavailable> {
            if client.get("lock").await?.as_deref() == Some(mine) {
                client.delete("lock").await?;
            }
            Ok(())
        }
    }
);

answer!(
    lease,
    #[should_panic(expected = "still counts on it")]
    deletes_an_expired_lock_before_it_takes_it,
    {
        pub use right::release;

        pub async fn acquire(client: AsyncClient<'_>) -> Result<String, Unavailable> {
            loop {
                let old = client.get("lock").await?;
                if old.is_some() && is_free(client, old.as_deref()) {
                    client.delete("lock").await?;
                }

                let mine = format!("{} {}", client.name(), client.now_ms() + 700.0);
                if client.compare_and_set("lock", None, Some(&mine)).await? {
                    return Ok(mine);
                }
            }
        }
    }
);

answer!(
    lease,
    #[should_panic(expected = "still counts on it")]
    forgets_that_its_request_takes_time,
    {
        pub use right::release;

        pub async fn acquire(client: AsyncClient<'_>) -> Result<String, Unavailable> {
            acquire_for(client, 500.0).await
        }
    }
);
