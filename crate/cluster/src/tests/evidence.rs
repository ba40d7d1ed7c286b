//! A test that has tested nothing fails, and a right test with the same look passes.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use super::faults::put_until_ok;
use super::search::Sum;
use super::{assert_fails, failure_of};
use crate::{AsyncClient, Cluster, StateMachine, Task};

fn put_within(cluster: &Cluster, timeout_ms: u64) -> bool {
    let [client] = cluster.clients();
    client.spawn(async move |client| client.timeout_ms(timeout_ms).put("x", "1").await.is_ok()).wait()
}

#[test]
fn a_test_with_faults_fails_if_every_request_times_out_without_any_fault() {
    let builder = || Cluster::builder().replicas(3).seeds(1..=3);

    let message = failure_of(|| builder().faults().test(|cluster| _ = put_within(cluster, 5)));
    assert!(
        message.contains("every request of a task times out") && message.ends_with("of 5 ms"),
        "{message}"
    );

    builder().test(|cluster| assert!(!put_within(cluster, 5)));
    builder().faults().test(|cluster| _ = [5, 5000].map(|timeout_ms| put_within(cluster, timeout_ms)));
    builder().faults().test(|cluster| {
        cluster.crash("S1");
        cluster.crash("S2");
        assert!(!put_within(cluster, 500));
    });
}

#[test]
fn a_task_that_is_crashed_at_once_is_reported_with_the_call_that_the_test_used() {
    let message = failure_of(|| {
        Cluster::builder().faults().seeds([1]).test(|cluster| {
            cluster.clients::<1>()[0].spawn(async |client| put_until_ok(client, "x", "1").await).crash();
        });
    });
    assert!(message.starts_with("faults() has tested nothing, because no fault could start"), "{message}");
}

#[test]
fn sometimes_needs_one_run_in_which_its_condition_holds() {
    let test = |seed| {
        Cluster::builder().seeds(1..=5).test(|cluster| {
            cluster.sometimes(true, "always");
            cluster.sometimes(cluster.seed() == seed, "the seed comes");
        });
    };
    test(3);

    let message = failure_of(|| test(6));
    assert!(
        message.starts_with(r#""the seed comes" ("#) && message.ends_with("none of the test's 5 runs"),
        "{message}"
    );

    Cluster::builder()
        .faults()
        .seeds([1])
        .test(|cluster| cluster.sometimes(!put_within(cluster, 5000), "an error"));
}

#[test]
fn tasks_that_take_turns_fail_with_several_seeds() {
    let program = async |client: AsyncClient<'_>| put_until_ok(client, "x", "1").await;
    let in_turns =
        |cluster: &Cluster| cluster.clients::<2>().iter().map(|one| one.spawn(program)).for_each(Task::wait);

    let message = failure_of(|| Cluster::builder().clients(2).seeds(1..=2).test(in_turns));
    assert!(message.starts_with("nothing has raced"), "{message}");

    Cluster::builder().clients(2).test(in_turns);
    Cluster::builder().clients(2).seeds(1..=2).test(|cluster| {
        for client in cluster.clients::<2>() {
            client.spawn(program).wait();
            cluster.restart(cluster.leader());
        }
    });
}

#[test]
fn a_test_that_keeps_state_between_its_runs_is_told_so() {
    let runs = Cell::new(0);
    let message = failure_of(|| {
        Cluster::builder().faults().test(|cluster| {
            put_within(cluster, 5000);
            assert_eq!(runs.replace(runs.get() + 1), 0);
        });
    });
    assert!(message.starts_with("The test keeps state between its runs"), "{message}");
}

/// A map, a number, and a count of calls that `==` ignores. A test decides which of them its machines share.
#[derive(Clone, Debug, Default)]
struct Handles {
    map: Rc<RefCell<BTreeMap<u32, u32>>>,
    last_key: u32,
    calls: Rc<Cell<u32>>,
}

impl PartialEq for Handles {
    fn eq(&self, other: &Self) -> bool {
        (&self.map, self.last_key) == (&other.map, other.last_key)
    }
}

impl StateMachine for Handles {
    type Command = u32;
    type Answer = ();
    type Snapshot = (BTreeMap<u32, u32>, u32);

    fn apply(&mut self, &key: &u32) {
        self.map.borrow_mut().insert(key, 1);
        self.last_key = key;
        self.calls.update(|calls| calls + u32::from(key > 0));
    }

    fn snapshot(&self) -> Self::Snapshot {
        (self.map.borrow().clone(), self.last_key)
    }

    fn restore(&mut self, (map, last_key): Self::Snapshot) {
        self.map.replace(map);
        self.last_key = last_key;
    }
}

#[test]
fn machines_may_share_a_count_of_their_calls_but_not_their_state() {
    let test = |keys: [u32; 2], new: fn(&Handles) -> Handles| {
        let shared = Handles::default();
        Cluster::builder().machine(move || new(&shared)).test(|cluster| {
            let _ = keys.map(|key| cluster.clients::<1>()[0].call(key));
        });
    };
    test([1, 2], |shared| Handles { calls: Rc::clone(&shared.calls), ..Handles::default() });

    let only_map = |shared: &Handles| Handles { map: Rc::clone(&shared.map), ..Handles::default() };
    for message in [failure_of(|| test([0, 0], Handles::clone)), failure_of(|| test([1, 2], only_map))] {
        assert!(message.starts_with("The machines share their state: one applies entry 2"), "{message}");
    }
}

#[test]
fn compact_passes_right_after_a_replicas_own_snapshot() {
    for calls in 1..=8 {
        Cluster::builder().machine(Sum::default).test(|cluster| {
            for _ in 0..calls {
                cluster.clients::<1>()[0].call((1, 0));
            }
            cluster.sleep_ms(500);

            cluster.compact("S1");
            cluster.restart("S1");
            assert_eq!(cluster.inspect("S1", Sum::total), calls);
        });
    }
}

#[test]
fn a_wait_can_have_another_limit_and_describes_raft_only_if_it_is_in_trouble() {
    Cluster::test(|cluster| {
        let message = failure_of(|| cluster.wait_until(|| false));
        assert_eq!(
            message,
            "the condition is still false after 10000 ms\nFor another limit, use `wait_until_within_ms`."
        );

        cluster.wait_until_within_ms(20_000, || cluster.now_ms() > 25_000.0);
        cluster.wait_for_within_ms(20_000, "time > 40000");

        cluster.crash("S5");
        let message = failure_of(|| cluster.wait_until_within_ms(5, || false));
        assert!(message.starts_with("the condition is still false after 5 ms\nS1: "), "{message}");
    });
}

#[test]
fn a_replica_with_an_empty_disk_does_not_restart_and_the_test_is_told_how_to_replace_it() {
    fn wipe(cluster: &Cluster) -> &Cluster {
        cluster.configure(&["S1", "S2", "S3", "S4"]);
        cluster.act(r#"{ "do": "wipe", "replica": "S5" }"#).unwrap();
        cluster
    }
    assert_fails("To replace its disk, remove it", |cluster| wipe(cluster).restart("S5"));

    Cluster::test(|cluster| {
        wipe(cluster).sleep_ms(1000);
        cluster.act(r#"{ "do": "rejoin", "replica": "S5" }"#).unwrap();
        cluster.configure(&cluster.replicas());
    });
}
