//! What the search tries, on which cluster, and what it says about that. `brute_force.rs` tests its promise.

use std::collections::BTreeSet;
use std::process::Command;

use super::faults::{put_until_ok, report_of};
use super::{failure_of, printed_by};
use crate::faults::{Kind, SHORT_MS};
use crate::{AsyncClient, Builder, Cluster, Fault, StateMachine, Task};

/// Keeps the last time that it was told, and a sum.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Sum {
    now_ms: u64,
    sum: u64,
}

impl StateMachine for Sum {
    /// An amount, and the sender's time.
    type Command = (u64, u64);
    type Answer = ();
    type Snapshot = Self;

    fn apply(&mut self, &(amount, now_ms): &(u64, u64)) {
        self.now_ms = self.now_ms.max(now_ms);
        self.sum += amount;
    }

    fn snapshot(&self) -> Self {
        self.clone()
    }

    fn restore(&mut self, snapshot: Self) {
        *self = snapshot;
    }
}

impl Sum {
    pub(super) const fn total(&self) -> u64 {
        self.sum
    }
}

/// The rounds of a loop of ten in which a lost request is tried.
fn rounds_hit<M: crate::Replicated>(
    builder: Builder<M>,
    round: impl AsyncFn(AsyncClient<'_, M>, u64) + Copy + 'static,
) -> Vec<u64> {
    let mut rounds = BTreeSet::new();

    let others = Kind::ALL.map(Kind::fault).into_iter().filter(|&fault| fault != Fault::LostRequest);

    builder.faults_except(others).seeds([1]).replicas(1).test(|cluster| {
        let task = cluster.clients::<1>()[0].spawn(async move |client| {
            for nth in 1..=10 {
                round(client, nth).await;
                client.sleep_ms(100).await;
            }
        });
        task.wait();

        // Unlike a random fault, a probe lasts as long as it can.
        if let [probe] = &cluster.driver.faults.hits.borrow()[..]
            && probe.fault.ms == SHORT_MS
        {
            rounds.insert(probe.fault.place.round);
        }
    });
    rounds.into_iter().collect()
}

#[test]
fn of_equal_polls_only_the_first_two_and_the_last_get_faults_even_if_they_carry_the_time() {
    let (store, machine) = (Cluster::builder, || Cluster::builder().machine(Sum::default));
    let polls = [
        rounds_hit(store(), async |client, _| _ = client.get("x").await),
        rounds_hit(store(), async |client, _| {
            _ = client.put("x", &format!("C1 {}", client.now_ms() + 9e3)).await;
        }),
        rounds_hit(store(), async |client, nth| {
            _ = client.compare_and_set("x", Some("0"), Some(&nth.to_string())).await;
        }),
        rounds_hit(machine(), async |client, _| _ = client.call((0, client.now_ms() as u64)).await),
    ];
    assert_eq!(polls, [[1, 2, 10]; 4]);

    let others = [
        rounds_hit(store(), async |client, nth| _ = client.put("x", &(5000 + nth).to_string()).await),
        rounds_hit(machine(), async |client, _| _ = client.call((1, client.now_ms() as u64)).await),
        rounds_hit(machine(), async |client, _| _ = client.call((5000, 0)).await),
    ];
    assert_eq!(others, [[1, 2, 3, 4, 5, 6, 7, 8, 9, 10]; 3]);
}

/// How many runs have one replica, and how many have five.
fn runs_by_size(builder: Builder, after_put: fn(&Cluster, bool)) -> [usize; 2] {
    let mut counts = [0, 0];
    builder.faults().seeds(1..=12).test(|cluster| {
        let result = cluster.clients::<1>()[0].spawn(async |client| client.put("x", "1").await).wait();
        after_put(cluster, result.is_ok());
        counts[usize::from(cluster.driver.scenario.replicas > 1)] += 1;
    });
    counts
}

#[test]
fn one_replica_stands_in_unless_the_test_depends_on_its_cluster() {
    let [small, whole] = runs_by_size(Cluster::builder(), |_, _| ());
    assert!(small > 20 && (2..=11).contains(&whole), "{small} and {whole}");

    assert_eq!(runs_by_size(Cluster::builder().loss(0.01), |_, _| ())[0], 0);
    assert_eq!(runs_by_size(Cluster::builder(), |cluster, _| _ = cluster.store("S1"))[0], 0);

    // Only a fault leads this test to its replicas.
    let [small_before, whole] = runs_by_size(Cluster::builder(), |cluster, is_ok| {
        if !is_ok {
            assert_eq!(cluster.replicas().len(), 5);
        }
    });
    assert!(small_before < 3 && whole >= small, "{small_before} and {whole}");
}

#[test]
fn a_failure_is_reported_on_the_tests_own_cluster_if_it_fails_there_too() {
    let size_of_last_run = |fails_on_five: bool| {
        let mut replicas = 0;
        failure_of(|| {
            Cluster::builder().faults().test(|cluster| {
                replicas = cluster.driver.scenario.replicas;
                let result =
                    cluster.clients::<1>()[0].spawn(async |client| client.put("x", "1").await).wait();
                assert!(result.is_ok() || (replicas == 5 && !fails_on_five));
            });
        });
        replicas
    };

    assert_eq!([size_of_last_run(true), size_of_last_run(false)], [5, 1]);
}

#[test]
fn without_sessions_a_replicas_failure_is_tried_at_each_request() {
    let mut hit = BTreeSet::new();

    Cluster::builder().sessions(false).faults().seeds([1]).test(|cluster| {
        cluster.leader();
        let task = cluster.clients::<1>()[0].spawn(async |client| {
            for key in ["x", "y", "z"] {
                let _ = client.put(key, "1").await;
            }
        });
        task.wait();

        let hits = cluster.driver.faults.hits.borrow();
        hit.extend(hits.iter().filter(|hit| hit.replica.is_some()).map(|hit| hit.request));
    });
    assert_eq!(hit.len(), 3);
}

fn write_keys(count: u32) {
    Cluster::builder().faults().seeds([1]).test(|cluster| {
        let task = cluster.clients::<1>()[0].spawn(async move |client| {
            for key in 0..count {
                put_until_ok(client, &format!("key {key}"), "1").await;
            }
        });
        task.wait();
    });
}

#[test]
fn two_keys_fit_the_budget() {
    write_keys(2);
}

#[test]
#[ignore = "another test reads what this one prints"]
fn many_keys_exceed_the_budget() {
    write_keys(300);
}

#[test]
fn a_passing_test_says_what_it_tried_and_a_sample_is_shown_without_any_option() {
    let output_of = |arguments: [&str; 2]| {
        let output = Command::new(std::env::current_exe().unwrap()).args(arguments).output().unwrap();
        assert!(output.status.success());
        String::from_utf8_lossy(&output.stderr).into_owned()
    };

    let complete = printed_by("two_keys_fit");
    assert!(
        complete.starts_with("faults() (") && complete.contains(") tried every single fault in "),
        "{complete}"
    );
    assert_eq!(complete.lines().count(), 1);
    assert_eq!(output_of(["two_keys_fit", "--quiet"]), "");

    let sample = output_of(["many_keys_exceed", "--ignored"]);
    assert!(
        sample.contains("tried only a sample of the single faults") && sample.lines().count() == 1,
        "{sample}"
    );
}

/// The first value comes back if its put arrives late, unless a compare-and-set writes it.
fn overwrite(builder: Builder, is_repaired: bool) {
    builder.test(|cluster| {
        let [ann] = cluster.clients();
        let task = ann.spawn(async move |client| {
            if is_repaired {
                while client.compare_and_set("x", None, Some("1")).await.is_err() {}
            }
            put_until_ok(client, "x", if is_repaired { "2" } else { "1" }).await;
            put_until_ok(client, "x", "2").await;
        });

        task.wait();
        assert_eq!(ann.get("x").unwrap(), "2", "the old value came back");
    });
}

#[test]
#[should_panic(expected = "the old value came back")]
fn a_put_that_is_overwritten() {
    overwrite(Cluster::builder().faults(), false);
}

#[test]
fn the_report_prints_the_call_that_pins_its_fault() {
    let printed = printed_by("a_put_that_is_overwritten");
    assert!(printed.contains(r#"add `.only_fault(Fault::LateWrite, "put x")` before `.test`"#), "{printed}");

    let pinned = |request| Cluster::builder().faults().only_fault(Fault::LateWrite, request);
    assert!(failure_of(|| overwrite(pinned("put x"), false)).contains("the old value came back"));
    overwrite(pinned("put x"), true);

    let message = failure_of(|| overwrite(pinned("put xy"), false));
    assert!(
        message.starts_with("only_fault has tested nothing") && message.ends_with(r#"{"put x"}"#),
        "{message}"
    );
}

#[test]
fn a_pinned_fault_also_hits_a_round_that_only_random_faults_reach() {
    let message = failure_of(|| {
        Cluster::builder().only_fault(Fault::LostRequest, "get x").test(|cluster| {
            let task = cluster.clients::<1>()[0].spawn(async |client| {
                for round in 1..=8 {
                    assert!(client.get("x").await.is_ok() || round != 5, "the fifth get is lost");
                }
            });
            task.wait();
        });
    });
    assert_eq!(message, "the fifth get is lost");
}

#[test]
fn the_run_of_a_task_that_polls_forever_still_fits_into_a_link() {
    let (sentence, report) = report_of(Cluster::builder().clients(2), |cluster| {
        let tasks = cluster.clients::<2>().map(|client| {
            client.spawn(async |client| {
                while client.compare_and_set("lock", None, Some("taken")).await != Ok(true) {}
                while client.delete("lock").await.is_err() {}
            })
        });
        let _ = tasks.map(Task::wait);
    });

    assert!(
        sentence.contains("and one fault") && report.ends_with("Open its run:\n"),
        "{sentence}\n{report}"
    );
}

#[test]
fn our_faults_give_way_to_the_tests_own() {
    let steps: [fn(&Cluster); 3] = [
        |cluster| {
            cluster.pause("S3");
            cluster.sleep_ms(1000);
            cluster.resume("S3");
        },
        |cluster| cluster.transfer(if cluster.leader() == "S1" { "S2" } else { "S1" }),
        |cluster| {
            cluster.elect("S2");
            cluster.sleep_ms(200);
            assert_eq!(cluster.leader(), "S2");
        },
    ];

    for step in steps {
        let mut has_hit_replica = false;

        Cluster::builder().only_fault(Fault::ReplicaFailure, "put").test(|cluster| {
            let task = cluster.clients::<1>()[0].spawn(async |client| {
                for value in ["1", "2", "3", "4", "5"] {
                    put_until_ok(client, "x", value).await;
                }
            });
            cluster.sleep_ms(700);
            has_hit_replica |= !cluster.driver.faults.hits.borrow().is_empty();

            step(cluster);
            task.wait();
        });
        assert!(has_hit_replica);
    }
}
