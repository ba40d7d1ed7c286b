//! For five seconds, three clients take the lock, work for up to 1.5 seconds, and release it.

use std::cell::RefCell;
use std::rc::Rc;

use playground_cluster::{AsyncClient, Cluster, test};
use store_exercises::lease::{acquire, release};

/// How long a holder may count on the lock.
const PROMISED_MS: u64 = 500;

/// How long one holder may keep the others waiting.
const LONGEST_WAIT_MS: f64 = 1300.0;

/// The client that took the lock last. All tasks share this.
type LastHolder = Rc<RefCell<Option<Holder>>>;

struct Holder {
    name: String,
    since: f64,
    /// Until this time, the holder works and counts on the lock.
    until: f64,
}

async fn work_under_the_lock(client: AsyncClient<'_>, last_holder: LastHolder) {
    while client.now_ms() < 5000.0 {
        let asked_at = client.now_ms();
        let mine = acquire(client).await.expect("acquire returned an error, although nothing crashed");

        let (now, work_ms) = (client.now_ms(), client.random_below(1500));
        let holder = Holder { name: client.name(), since: now, until: now + work_ms.min(PROMISED_MS) as f64 };
        if let Some(previous) = last_holder.replace(Some(holder)) {
            check_handover(&previous, &client.name(), asked_at, now);
        }

        client.sleep_ms(work_ms).await;
        release(client, &mine).await.expect("release returned an error, although nothing crashed");
    }
}

fn check_handover(previous: &Holder, name: &str, asked_at: f64, now: f64) {
    let (holder, held_ms) = (&previous.name, now - previous.since);
    assert!(
        now >= previous.until,
        "{name} got the lock only {held_ms:.0} ms after {holder}, which still counts on it"
    );

    let waited_ms = now - asked_at.max(previous.since);
    assert!(
        waited_ms <= LONGEST_WAIT_MS,
        "{name} waited {waited_ms:.0} ms for {holder}, but the limit is {LONGEST_WAIT_MS} ms"
    );
}

#[test]
fn one_holder_at_a_time_and_no_long_wait() {
    Cluster::builder().clients(3).seeds(1..=100).test(|cluster| {
        let last_holder = LastHolder::default();
        cluster.leader();

        let mut tasks = Vec::new();
        for client in cluster.clients::<3>() {
            let last_holder = Rc::clone(&last_holder);
            tasks.push(client.spawn(async move |client| work_under_the_lock(client, last_holder).await));
        }

        for task in tasks {
            task.wait();
        }
    });
}
