//! The order in which tasks run, and each mistake that must not stay silent.

use std::cell::RefCell;
use std::future::{pending, poll_fn};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::Pin;
use std::rc::Rc;
use std::task::Poll;
use std::thread;

use super::failure_of;
use crate::{AsyncClient, Cluster, Task, Unavailable, panics, report};

/// What the tasks and the test have done, in order.
#[derive(Clone, Default)]
struct Log(Rc<RefCell<Vec<&'static str>>>);

impl Log {
    fn add(&self, word: &'static str) {
        self.0.borrow_mut().push(word);
    }

    fn words(&self) -> Vec<&'static str> {
        self.0.borrow().clone()
    }
}

fn crash_all(cluster: &Cluster) {
    for replica in cluster.replicas() {
        cluster.crash(replica);
    }
}

/// The name of C1's task that was spawned on this line.
fn task_at(line: u32) -> String {
    format!("C1's task ({}:{line})", file!())
}

#[test]
fn a_task_runs_to_its_first_await_at_once_and_then_only_while_the_test_waits() {
    Cluster::test(|cluster| {
        let log = Log::default();
        let own_log = log.clone();
        let task = cluster.clients::<1>()[0].spawn(async move |client| {
            own_log.add("started");
            client.sleep_ms(0).await;
            own_log.add("went on");
        });

        // Each action lets a microsecond pass.
        crash_all(cluster);
        assert_eq!((log.words(), task.is_finished()), (vec!["started"], false));

        cluster.sleep_ms(1);
        assert_eq!((log.words(), task.is_finished()), (vec!["started", "went on"], true));
        task.wait();
    });
}

#[test]
fn sleeps_that_end_together_resume_in_the_order_of_their_starts_and_before_timeouts() {
    Cluster::test(|cluster| {
        crash_all(cluster);
        let [client] = cluster.clients();
        let log = Log::default();
        let sleeper = |word, first_ms: u64| {
            let log = log.clone();
            client.spawn(async move |client| {
                client.sleep_ms(first_ms).await;
                client.sleep_ms(100 - first_ms).await;
                log.add(word);
            })
        };

        let own_log = log.clone();
        let asker = client.spawn(async move |client| {
            assert_eq!(client.timeout_ms(100).get("x").await, Err(Unavailable::Unknown));
            own_log.add("timeout");
        });
        let sleepers = [sleeper("after the test", 60), sleeper("second", 20), sleeper("first", 10)];

        cluster.sleep_ms(50);
        cluster.sleep_ms(50);
        log.add("test");

        asker.wait();
        sleepers.into_iter().for_each(Task::wait);
        assert_eq!(log.words(), ["first", "second", "test", "after the test", "timeout"]);
    });
}

#[test]
fn a_request_is_sent_at_the_call_and_keeps_its_timeout() {
    Cluster::test(|cluster| {
        let [client] = cluster.clients();
        let task = client.spawn(async |client| {
            drop(client.put("dropped", "1"));
            let late = client.timeout_ms(1).put("late", "1");
            let in_time = client.put("in time", "1");

            client.sleep_ms(20_000).await;
            (late.await, in_time.await)
        });

        assert_eq!(task.wait(), (Err(Unavailable::Unknown), Ok(())));
        assert_eq!(cluster.store("S1").len(), 3);
    });
}

#[test]
fn one_task_can_await_thousands_of_requests_at_once() {
    Cluster::test(|cluster| {
        cluster.leader();
        let task = cluster.clients::<1>()[0].spawn(async |client| {
            let gets: Vec<_> = (0..2000).map(|_| client.get("x")).collect();
            for get in gets {
                assert_eq!(get.await, Ok(None));
            }
        });
        task.wait();
    });
}

#[test]
fn random_numbers_follow_the_seed_differ_between_tasks_and_leave_the_run_alone() {
    let run = |seed: u64, count: usize| {
        let mut result = (Vec::new(), String::new());
        Cluster::builder().seeds([seed]).test(|cluster| {
            let [client] = cluster.clients();
            let draw = async move |client: AsyncClient<'_>| -> Vec<u64> {
                (0..count).map(|_| client.random_below(6)).collect()
            };

            let of_test = (0..count).map(|_| cluster.random_below(6)).collect();
            let numbers = vec![of_test, client.spawn(draw).wait(), client.spawn(draw).wait()];
            client.put("x", "1");
            result = (numbers, cluster.hash());
        });
        result
    };

    let (numbers, hash) = run(1, 100);
    assert_eq!(run(1, 100).0, numbers);
    assert_eq!(run(1, 0).1, hash);

    let mut streams = [numbers, run(2, 100).0].concat();
    for stream in &streams {
        assert!((0..6).all(|number| stream.contains(&number)) && stream.iter().all(|&number| number < 6));
    }
    streams.sort();
    streams.dedup();
    assert_eq!(streams.len(), 6);
}

/// Releases a lock when it is dropped.
struct Guard<'a>(AsyncClient<'a>, Log);

impl Drop for Guard<'_> {
    fn drop(&mut self) {
        self.1.add("dropped");
        drop(self.0.delete("lock"));
    }
}

#[test]
fn a_crashed_task_runs_no_destructor_until_the_test_ends() {
    let log = Log::default();

    Cluster::test(|cluster| {
        let [client] = cluster.clients();
        let own_log = log.clone();
        let task = client.spawn(async move |client| {
            let _guard = Guard(client, own_log.clone());
            client.put("lock", "C1").await.unwrap();
            own_log.add("went on");
        });

        task.crash();
        cluster.sleep_ms(2000);
        assert_eq!(client.get("lock").as_deref(), Some("C1"));
        assert!(log.words().is_empty());
    });
    assert_eq!(log.words(), ["dropped"]);
}

#[test]
fn a_panic_in_a_task_fails_the_test_at_once_and_its_destructors_change_nothing() {
    Cluster::test(|cluster| {
        let spawned_at = line!() + 1;
        let task = cluster.clients::<1>()[0].spawn(async |client| {
            let _guard = Guard(client, Log::default());
            client.sleep_ms(70).await;
            panic!("too early");
        });

        assert_eq!(failure_of(|| cluster.sleep_ms(1000)), "too early");
        assert_eq!(panics::last().unwrap().place, Some(format!("{}:{}", file!(), spawned_at + 3)));
        assert_eq!(cluster.evaluate("requests"), "0");

        let report = report::report(&cluster.driver, None);
        let start = format!(
            "The test failed with seed 1, at 70.000 ms, in {}. Open its run:\nhttp",
            task_at(spawned_at)
        );
        assert!(report.starts_with(&start), "{report}");
        task.crash();
    });
}

#[test]
fn a_task_that_nobody_waits_for_fails_the_test_even_if_it_has_finished() {
    for ms in [0, 5000] {
        let spawned_at = line!() + 2;
        let body = |cluster: &Cluster| {
            let _task = cluster.clients::<1>()[0].spawn(async |client| client.get("x").await);
            cluster.sleep_ms(ms);
        };

        let message = failure_of(|| Cluster::test(body));
        assert_eq!(
            message,
            format!("the test never waited for {}: call its wait or crash", task_at(spawned_at))
        );
        assert!(panics::last().unwrap().place.unwrap().starts_with(file!()));
    }
}

/// The message with which `wait` gives up on this program, which must name the task.
fn why_unfinished(program: impl AsyncFnOnce(AsyncClient<'_>) + Copy + 'static) -> String {
    let spawned_at = line!() + 1;
    let message = failure_of(|| Cluster::test(|cluster| cluster.clients::<1>()[0].spawn(program).wait()));

    assert!(message.contains(&task_at(spawned_at)), "{message}");
    message
}

#[test]
fn a_task_that_never_finishes_is_named_with_the_reason() {
    let sleeps = why_unfinished(async |client| {
        loop {
            client.sleep_ms(1000).await;
        }
    });
    assert!(sleeps.ends_with("has not finished after 60000 ms"), "{sleeps}");

    let foreign = why_unfinished(async |_| pending().await);
    assert!(foreign.contains("awaits neither a request nor sleep_ms"), "{foreign}");

    let spins = why_unfinished(async |client| while client.now_ms() < 1.0 {});
    assert!(spins.starts_with("no time passes"), "{spins}");

    let wakes_itself = why_unfinished(async |_| {
        poll_fn(|context| {
            context.waker().wake_by_ref();
            Poll::<()>::Pending
        })
        .await;
    });
    assert!(wakes_itself.starts_with("no time passes"), "{wakes_itself}");
}

#[test]
fn a_loop_that_forgets_to_await_fails_the_test() {
    let message = why_unfinished(async |client| {
        loop {
            drop(client.sleep_ms(10));
        }
    });
    assert!(message.starts_with("C1's task") && message.ends_with("is an `.await` missing?"), "{message}");
}

#[test]
fn a_destructor_may_read_the_clock_after_a_loop_has_failed_the_test() {
    struct Stopwatch<'a>(AsyncClient<'a>);

    impl Drop for Stopwatch<'_> {
        fn drop(&mut self) {
            self.0.now_ms();
        }
    }

    let message = why_unfinished(async |client| {
        let _stopwatch = Stopwatch(client);
        while client.now_ms() < 1.0 {}
    });
    assert!(message.starts_with("no time passes"), "{message}");
}

#[test]
fn another_thread_cannot_wake_a_task() {
    let message = why_unfinished(async |_| {
        let mut is_woken = false;
        poll_fn(|context| {
            if is_woken {
                return Poll::Ready(());
            }

            let waker = context.waker().clone();
            is_woken = thread::spawn(move || waker.wake()).join().is_ok();
            Poll::Pending
        })
        .await;
    });
    assert!(message.contains("threads"), "{message}");
}

#[test]
fn a_task_can_race_a_request_against_its_own_timer() {
    Cluster::test(|cluster| {
        crash_all(cluster);
        let task = cluster.clients::<1>()[0].spawn(async |client| {
            let (start, mut get, mut timer) = (client.now_ms(), client.get("x"), client.sleep_ms(250));
            poll_fn(|context| {
                assert!(Pin::new(&mut get).poll(context).is_pending());
                Pin::new(&mut timer).poll(context)
            })
            .await;
            (client.now_ms() - start).round()
        });
        assert_eq!(task.finish_within_ms(300), 250.0);
    });
}

#[test]
fn a_failed_test_frees_its_tasks() {
    let shared = Rc::new(());
    let test = || {
        Cluster::test(|cluster| {
            let shared = Rc::clone(&shared);
            let task = cluster.clients::<1>()[0].spawn(async move |client| {
                client.sleep_ms(500).await;
                drop(shared);
            });
            task.finish_within_ms(100);
        });
    };

    assert!(catch_unwind(AssertUnwindSafe(test)).is_err());
    assert_eq!(Rc::strong_count(&shared), 1);
}
