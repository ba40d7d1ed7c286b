//! Programs under `faults()`: a correct one passes every run, and each kind of fault finds its bug.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::rc::Rc;

use playground_cluster::{AsyncClient, Builder, Cluster, Task, Unavailable, test};

/// Fewer seeds than the default keep these tests short. Each kind of fault is still tried alone.
fn with_faults(clients: usize) -> Builder {
    Cluster::builder().clients(clients).seeds(1..=40).faults()
}

async fn get_until_ok(client: AsyncClient<'_>, key: &str) -> Option<String> {
    loop {
        if let Ok(value) = client.get(key).await {
            return value;
        }
    }
}

/// Adds the client's name to a key once, however often it starts.
async fn sign(client: AsyncClient<'_>) {
    loop {
        let old = get_until_ok(client, "names").await;
        let names = old.clone().unwrap_or_default();
        if names.contains(&client.name()) {
            return;
        }

        let new = names + &client.name();
        let _ = client.compare_and_set("names", old.as_deref(), Some(&new)).await;
    }
}

fn assert_all_sign(builder: Builder, timeout_ms: u64) {
    builder.test(|cluster| {
        let clients = cluster.clients::<2>();
        clients[0].put("names", "-");

        let program = async move |client: AsyncClient<'_>| sign(client.timeout_ms(timeout_ms)).await;
        for task in clients.map(|client| client.spawn_restarting(program)) {
            // That is far shorter than the faults, so the limit must not count them.
            task.finish_within_ms(4000);
        }

        assert_eq!(clients[0].get("names").unwrap().len(), "-C1C2".len());
        cluster.assert_linearizable();
    });
}

#[test]
fn a_correct_program_passes_with_any_timeout() {
    assert_all_sign(with_faults(2), 10_000);
    assert_all_sign(with_faults(2), 200);
}

#[test]
fn a_correct_program_passes_on_any_cluster() {
    let scenarios = [
        r#"{ "replicas": 1 }"#,
        r#"{ "replicas": 2 }"#,
        r#"{ "network": { "latency_ms": [0.001, 0.002] } }"#,
        r#"{ "network": { "ordered": false, "latency_ms": [1, 40] } }"#,
        r#"{ "start_with_sessions": false }"#,
    ];
    for scenario in scenarios {
        assert_all_sign(with_faults(2).scenario(scenario), 10_000);
    }
}

#[test]
fn nothing_changes_after_the_last_task() {
    with_faults(1).test(|cluster| {
        let [ann] = cluster.clients();
        let task = ann.spawn(async |client| {
            for value in ["1", "2", "3"] {
                let _ = client.timeout_ms(200).put("x", value).await;
            }
        });
        task.wait();

        ann.put("x", "last");
        cluster.sleep_ms(16_000);
        assert_eq!(ann.get("x").unwrap(), "last");
    });
}

#[test]
fn a_crashed_task_sends_nothing_again() {
    with_faults(2).replicas(1).test(|cluster| {
        let [ann, bob] = cluster.clients();
        bob.put("x", "old");
        cluster.crash("S1");

        let task = ann.spawn(async |client| client.put("x", "new").await);
        cluster.sleep_ms(500);
        task.crash();

        cluster.restart("S1");
        cluster.sleep_ms(20_000);
        assert_eq!(bob.get("x").unwrap(), "old");
    });
}

/// Handles every error well, so that only a death shows its bug.
async fn work(client: AsyncClient<'_>) {
    let own_name = format!("worker {}", client.random_below(1 << 40));
    while client.compare_and_set("job", Some("ready"), Some(&own_name)).await.is_err() {}

    if get_until_ok(client, "job").await == Some(own_name) {
        while client.put("job", "done").await.is_err() {}
    }
}

#[test]
#[should_panic(expected = "the job is lost")]
fn a_death_is_found() {
    with_faults(1).test(|cluster| {
        let [ann] = cluster.clients();
        ann.put("job", "ready");
        ann.spawn_restarting(work).wait();
        assert_eq!(ann.get("job").unwrap(), "done", "the job is lost");
    });
}

#[test]
fn only_a_restarting_task_dies() {
    with_faults(1).test(|cluster| {
        let [ann] = cluster.clients();
        ann.put("job", "ready");
        ann.spawn(work).wait();
        assert_eq!(ann.get("job").unwrap(), "done");
    });
}

#[test]
#[should_panic(expected = "the first write was overtaken")]
fn a_slow_request_is_found() {
    with_faults(1).test(|cluster| {
        let [ann] = cluster.clients();
        ann.put("x", "0");

        let task = ann.spawn(async |client| {
            let (first, second) = (client.put("x", "1"), client.put("x", "2"));
            first.await.is_ok() && second.await.is_ok()
        });
        assert!(!task.wait() || ann.get("x").unwrap() == "2", "the first write was overtaken");
    });
}

#[test]
#[should_panic(expected = "the old value came back")]
fn a_late_write_is_found() {
    with_faults(1).test(|cluster| {
        let [ann] = cluster.clients();
        let task = ann.spawn(async |client| {
            while client.put("x", "1").await.is_err() {}
            while client.put("x", "2").await.is_err() {}
        });

        task.wait();
        assert_eq!(ann.get("x").unwrap(), "2", "the old value came back");
    });
}

#[test]
#[should_panic(expected = "the client stood still")]
fn a_pause_is_found() {
    with_faults(1).test(|cluster| {
        let slept = Rc::new(Cell::new(0.0));
        let own = Rc::clone(&slept);

        let task = cluster.clients::<1>()[0].spawn(async move |client| {
            let (start, _get) = (client.now_ms(), client.get("x"));
            client.sleep_ms(100).await;
            own.set(client.now_ms() - start);
        });

        task.wait();
        assert!(slept.get() < 1000.0, "the client stood still");
    });
}

#[test]
#[should_panic(expected = "an update was lost")]
fn an_unwrapped_error_hides_no_deeper_bug() {
    async fn increment_without_comparing(client: AsyncClient<'_>) -> Result<(), Unavailable> {
        let count: u32 = client.get("count").await?.map_or(0, |text| text.parse().unwrap());
        client.put("count", &(count + 1).to_string()).await
    }

    with_faults(2).test(|cluster| {
        let [ann, bob] = cluster.clients();
        let first = ann.spawn(increment_without_comparing);
        cluster.sleep_ms(1000);
        let second = bob.spawn(increment_without_comparing);

        assert_eq!([first.wait(), second.wait()], [Ok(()), Ok(())]);
        assert_eq!(ann.get("count").unwrap(), "2", "an update was lost");
    });
}

/// Both targets compare their runs with the same record. It changes whenever the search tries other faults.
#[test]
fn the_search_tries_the_same_runs_natively_and_in_web_assembly() {
    let mut hashes = BTreeSet::new();
    with_faults(2).test(|cluster| {
        let _ = cluster.clients::<2>().map(|client| client.spawn_restarting(sign)).map(Task::wait);
        hashes.insert(u64::from_str_radix(&cluster.hash(), 16).unwrap());
    });

    let sum = hashes.iter().copied().fold(0, u64::wrapping_add);
    assert_eq!((hashes.len(), sum), (355, 16_189_904_672_848_257_997));
}

#[test]
#[should_panic(expected = "the last write is missing")]
fn a_fault_is_found_behind_many_calls_of_one_helper() {
    with_faults(1).test(|cluster| {
        let [ann] = cluster.clients();
        let task = ann.spawn_restarting(async |client| {
            if get_until_ok(client, "done").await.is_none() {
                for key in ["a", "b", "c", "d", "e", "f", "g", "done", "last"] {
                    while client.put(key, "1").await.is_err() {}
                }
            }
        });

        task.wait();
        assert!(ann.get("last").is_some(), "the last write is missing");
    });
}

#[test]
fn a_write_that_timed_out_without_a_fault_has_arrived_after_the_last_task() {
    with_faults(2).test(|cluster| {
        let [ann, bob] = cluster.clients();
        let task = ann.spawn(async |client| {
            let _ = client.get("x").await;
            client.timeout_ms(1).put("x", "1").await
        });
        let _ = task.wait();

        let value = bob.get("x");
        cluster.sleep_ms(1000);
        assert_eq!(bob.get("x"), value);
    });
}

#[test]
fn a_restarting_task_drops_what_it_has_captured_when_it_returns() {
    with_faults(1).test(|cluster| {
        let shared = Rc::new("x");
        let key = Rc::clone(&shared);

        cluster.clients::<1>()[0].spawn_restarting(async move |client| client.name() + &key).wait();
        assert_eq!(Rc::strong_count(&shared), 1);
        cluster.clients::<1>()[0].spawn(sign).wait();
    });
}

#[test]
fn a_dead_tasks_destructor_cannot_fail_the_test() {
    struct MustFinish;

    impl Drop for MustFinish {
        fn drop(&mut self) {
            panic!("it was not finished");
        }
    }

    with_faults(1).test(|cluster| {
        let task = cluster.clients::<1>()[0].spawn_restarting(async |client| {
            let guard = MustFinish;
            sign(client).await;
            std::mem::forget(guard);
        });
        task.wait();
    });
}
