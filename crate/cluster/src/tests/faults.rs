//! What a test with faults reports. `wasm-tests/tests/store/faults.rs` has the programs that must pass or fail.

use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

use playground_sim::scenario::{GiveUpReason, Scenario};

use super::{assert_fails, failure_of, printed_by};
use crate::driver::Driver;
use crate::faults::{Choice, Kind};
use crate::{AsyncClient, Builder, Cluster, Fault, Replicated, Task, panics, report};

/// The report of a test that fails: its sentence, and the rest before the link.
pub(super) fn report_of<M: Replicated>(builder: Builder<M>, body: impl Fn(&Cluster<M>)) -> (String, String) {
    let mut last = None;
    failure_of(|| {
        builder.faults().test(|cluster| {
            let Err(payload) = catch_unwind(AssertUnwindSafe(|| body(cluster))) else { return };

            let report = report::report(&cluster.driver, panics::last().as_ref());
            let words = report.split("http").next().unwrap().to_owned();
            last = Some((cluster.driver.fault_sentence().unwrap(), words));
            std::panic::resume_unwind(payload);
        });
    });
    last.unwrap()
}

pub(super) async fn put_until_ok(client: AsyncClient<'_>, key: &str, value: &str) {
    while client.put(key, value).await.is_err() {}
}

#[test]
fn the_sentence_names_the_one_fault_with_its_line() {
    let line = line!() + 3;
    let (sentence, report) = report_of(Cluster::builder(), |cluster| {
        let [ann] = cluster.clients();
        let _ = ann.spawn(async |client| client.put("result", "done").await).wait();
        assert!(ann.get("result").is_some());
    });

    let request = format!("C1's `put result=done` ({}:{line})", file!());
    let fault = format!("{request} is lost, and gives Err(Unknown) after 50 ms");
    assert_eq!(sentence, format!("The test fails with seed 1 and one fault: {fault}."));
    assert!(
        report.starts_with("A write that gives Err(Unknown)") && report.contains("The program must"),
        "{report}"
    );
}

#[test]
fn a_race_gets_no_fault_and_no_advice_even_if_the_first_seed_hides_it() {
    let (sentence, report) = report_of(Cluster::builder().clients(2), |cluster| {
        let [ann, bob] = cluster.clients();
        ann.put("x", "0");

        let first = ann.spawn(async |client| put_until_ok(client, "x", "1").await);
        cluster.sleep_ms(if cluster.seed() < 7 { 1000 } else { 1 });
        let second = bob.spawn(async |client| put_until_ok(client, "x", "2").await);

        let _ = [first, second].map(Task::wait);
        assert_eq!(ann.get("x").unwrap(), "2");
    });

    assert!(sentence.ends_with(", even without a fault."), "{sentence}");
    assert!(report.starts_with("The test failed at"), "{report}");
}

#[test]
fn a_failure_that_needs_two_faults_names_both() {
    let (sentence, _) = report_of(Cluster::builder().faults_except([Fault::CutOff]), |cluster| {
        let task = cluster.clients::<1>()[0].spawn(async |client| {
            let first = client.put("x", "1").await;
            client.sleep_ms(20_000).await;
            first.is_ok() || client.put("y", "1").await.is_ok()
        });
        assert!(task.wait(), "both failed");
    });

    assert!(sentence.contains(" and 2 faults: ") && sentence.contains("; then "), "{sentence}");
    assert!(sentence.find("`put x=1`") < sentence.find("`put y=1`"), "{sentence}");
}

#[test]
fn a_test_that_only_unwraps_an_error_gets_advice() {
    let (_, report) = report_of(Cluster::builder().seeds(1..=5), |cluster| {
        cluster.clients::<1>()[0].spawn(async |client| client.get("x").await).wait().unwrap();
    });
    assert!(report.contains("by trying again") && report.contains("stop_faults"), "{report}");
}

#[test]
fn a_check_of_recovery_gets_advice_until_it_stops_the_faults_and_waits() {
    let test = |cluster: &Cluster, recover: fn(&Cluster), crashes_first: bool| {
        let [ann] = cluster.clients();
        let task = ann.spawn(async |client| {
            loop {
                let _ = client.put("x", "1").await;
                client.sleep_ms(600).await;
            }
        });

        cluster.sleep_ms(700);
        recover(cluster);

        let check = || assert!(ann.get("x").is_some());
        if !crashes_first {
            check();
        }
        task.crash();
        check();
    };
    let builder = || Cluster::builder().seeds(1..=20);

    for crashes_first in [false, true] {
        let (_, report) = report_of(builder(), |cluster| test(cluster, |_| (), crashes_first));
        assert!(report.contains("call `cluster.stop_faults()` before it"), "{report}");
    }

    let (_, report) = report_of(builder(), |cluster| test(cluster, Cluster::stop_faults, false));
    assert!(report.contains("give them time after `stop_faults`"), "{report}");

    let stop_and_wait = |cluster: &Cluster| {
        cluster.stop_faults();
        cluster.sleep_ms(2000);
    };
    builder().faults().test(|cluster| test(cluster, stop_and_wait, true));
}

#[test]
fn a_test_without_a_tasks_request_has_tested_nothing() {
    let only_blocking = |cluster: &Cluster| cluster.clients::<1>()[0].put("x", "1");
    let stops_first = |cluster: &Cluster| {
        cluster.stop_faults();
        cluster.clients::<1>()[0].spawn(async |client| put_until_ok(client, "x", "1").await).wait();
    };

    for body in [only_blocking, stops_first] {
        let message = failure_of(|| Cluster::builder().seeds(1..=3).faults().test(body));
        assert!(message.starts_with("faults() has tested nothing"), "{message}");
    }
}

#[test]
fn a_test_that_depends_on_more_than_its_seed_is_told_so() {
    let runs = Cell::new(0);
    let message = failure_of(|| {
        Cluster::builder().faults().test(|_| assert!(runs.replace(runs.get() + 1) > 0, "the first run"));
    });
    assert!(message.contains("depends on more than its seed: the first run"), "{message}");
}

/// Two tasks write a value of their own to a key of its own, again and again.
fn write_new_keys(cluster: &Cluster) {
    let tasks = cluster.clients::<2>().map(|client| {
        client.spawn_restarting(async |client| {
            for _ in 0..3 {
                let _ = client.put(&format!("key-{}", client.random_below(1 << 40)), "1").await;
            }
        })
    });
    let _ = tasks.map(Task::wait);
    cluster.sleep_ms(1000);
}

#[test]
fn every_run_replays_from_its_actions_and_says_the_truth_about_its_requests() {
    let mut reasons = Vec::new();

    for seed in 1..=150 {
        let scenario = Scenario { seed, ..Cluster::builder().clients(2).read_scenario() };
        let cluster = Cluster::new(Rc::new(Driver::new(scenario)));
        cluster.driver.faults.start(Choice::random(seed, &Kind::ALL));
        write_new_keys(&cluster);

        let (driver, moment) = (&cluster.driver, cluster.driver.moment());
        let again =
            Driver::replay(&driver.scenario, driver.actions.borrow().clone(), moment.now, moment.processed);
        assert_eq!(again.moment().hash, moment.hash, "seed {seed}");

        let store = cluster.store(cluster.leader());
        for request in driver.cluster().clients().history().iter_from(0) {
            let Some(given_up) = request.given_up() else { continue };
            let is_stored = store.contains_key(request.op.key().unwrap().as_str());

            match given_up.reason {
                GiveUpReason::Lost | GiveUpReason::NotSent => assert!(!is_stored, "seed {seed}"),
                GiveUpReason::AnswerLost => assert!(is_stored, "seed {seed}"),
                GiveUpReason::Late => assert!(is_stored || !request.is_open(), "seed {seed}"),
                GiveUpReason::Crash => {}
            }
            reasons.push(given_up.reason);
        }
    }

    for reason in [GiveUpReason::Lost, GiveUpReason::NotSent, GiveUpReason::AnswerLost, GiveUpReason::Late] {
        assert!(reasons.contains(&reason), "{reason:?}");
    }
}

#[test]
fn a_crashed_task_sends_nothing_again_even_without_faults_and_its_link_has_the_crash() {
    let regions = r#"{ "regions": { "Near": ["S1", "S2", "S3", "S4", "S5", "C2"], "Far": ["C1"] } }"#;

    Cluster::builder().clients(2).scenario(regions).seeds(1..=10).test(|cluster| {
        let [ann, bob] = cluster.clients();
        cluster.act(r#"{ "do": "isolate_region", "region": "Far" }"#).unwrap();
        let task = ann.spawn(async |client| client.put("x", "old").await);
        cluster.sleep_ms(500);
        task.crash();

        bob.put("x", "new");
        cluster.sleep_ms(5000);
        cluster.heal();
        cluster.sleep_ms(20_000);

        assert_eq!(bob.get("x").unwrap(), "new");
        assert_eq!(cluster.driver.cluster().program_faults().count(), 1);
    });
}

#[test]
fn a_fault_that_cannot_hit_a_client_is_refused_and_names_faults() {
    assert_fails("that is a client", |cluster| cluster.partition(&["C1"]));
    assert_fails("builder().faults()", |cluster| cluster.pause("C1"));
    assert_fails("builder().faults()", |cluster| cluster.cut("C1", "S1"));

    Cluster::test(|cluster| {
        let hash = cluster.hash();
        let refused = cluster.act(r#"{ "do": "link", "between": ["C1", "S1"], "loss": 1 }"#).unwrap_err();
        assert!(refused.to_string().contains("faults()"), "{refused}");
        assert_eq!(cluster.hash(), hash);

        cluster.act(r#"{ "do": "link", "between": ["C1", "S1"], "latency_ms": [1, 2] }"#).unwrap();
        cluster.act(r#"{ "do": "link", "between": ["S2", "S1"], "loss": 1 }"#).unwrap();
        cluster.act(r#"{ "do": "give_up", "request": 7, "reason": "lost" }"#).unwrap_err();
    });
}

#[test]
fn the_report_of_a_stuck_task_leads_with_the_line_of_its_spawn() {
    Cluster::test(|cluster| {
        let line = line!() + 1;
        let task = cluster.clients::<1>()[0].spawn(async |_| std::future::pending::<()>().await);
        failure_of(|| _ = [task].map(Task::wait));

        let report = report::report(&cluster.driver, panics::last().as_ref());
        let first_line = report.lines().next().unwrap();
        assert!(first_line.contains(&format!("in C1's task ({}:{line})", file!())), "{first_line}");
    });
}

#[test]
fn a_slow_request_that_times_out_is_said_to_do_so() {
    let (sentence, report) = report_of(Cluster::builder().faults_except([Fault::LostRequest]), |cluster| {
        let [ann] = cluster.clients();
        ann.put("x", "1");

        // Only a request that is still on its way makes the program wait for its whole timeout.
        let start = cluster.now_ms();
        let task =
            ann.spawn(async |client| (client.timeout_ms(4000).get("x").await.is_ok(), client.now_ms()));
        let (is_ok, end) = task.wait();
        assert!(is_ok || end - start < 3999.0);
    });

    assert!(sentence.ends_with("arrives 4000 ms late, so it times out."), "{sentence}");
    assert!(report.starts_with("The test failed at"), "a get changes nothing, so no advice fits: {report}");
}

#[test]
fn a_call_that_a_fault_keeps_from_working_gets_advice() {
    let (_, report) = report_of(Cluster::builder().scenario(r#"{ "end_ms": 3000 }"#), |cluster| {
        cluster.clients::<1>()[0].spawn(async |client| put_until_ok(client, "x", "1").await).wait();
    });
    assert!(report.contains("`end_ms`, leave that setting out"), "{report}");
}

#[test]
#[should_panic(expected = "money has vanished")]
fn a_transfer_in_two_puts() {
    Cluster::builder().seeds(1..=5).faults_except([Fault::LateWrite]).test(|cluster| {
        let [ann] = cluster.clients();
        let transfer = ann.spawn(async |client| {
            client.put("taken", "5").await?;
            client.put("given", "5").await
        });

        let _ = transfer.wait();
        assert!(ann.get("taken") == ann.get("given"), "money has vanished");
    });
}

#[test]
fn each_other_kind_that_fails_the_test_alone_gets_one_line() {
    let printed = printed_by("a_transfer_in_two_puts");
    let lines: Vec<&str> = printed.lines().take_while(|line| line.contains(" fails with ")).collect();

    assert!(lines[0].contains("`put given=5`") && lines[0].contains("is lost"), "{printed}");
    for (kind, count) in
        [("LostAnswer", 1), ("CutOff", 1), ("LostRequest", 0), ("LateWrite", 0), ("Pause", 0)]
    {
        let start = format!("It also fails with Fault::{kind} alone");
        assert_eq!(lines.iter().filter(|line| line.starts_with(&start)).count(), count, "{kind}: {printed}");
    }
    for line in &lines[1..] {
        assert!(line.contains("`put ") && line.ends_with("The message is: money has vanished"), "{line}");
    }
}

#[test]
fn a_race_that_only_a_late_seed_shows_gets_no_fault() {
    let (sentence, _) = report_of(Cluster::builder().replicas(1).seeds(1..=300), |cluster| {
        let result = cluster.clients::<1>()[0].spawn(async |client| client.get("x").await).wait();
        assert!(result.is_ok() && cluster.seed() != 250);
    });
    assert_eq!(sentence, "The test fails with seed 250, even without a fault.");
}

#[test]
fn a_long_fault_is_shortened_to_the_second() {
    let (sentence, _) =
        report_of(Cluster::builder().replicas(1).seeds([1]).faults_except([Fault::SlowRequest]), |cluster| {
            let task = cluster.clients::<1>()[0].spawn(async |client| {
                let _ = client.get("x").await;
                client.now_ms()
            });
            assert!(task.wait() < 42_000.0, "the deadline has passed");
        });
    assert!(sentence.contains("C1 is paused for 42000 ms"), "{sentence}");
}

#[test]
fn a_long_fault_also_hits_the_request_that_renews_a_lease() {
    let builder = Cluster::builder().replicas(1).seeds([1]).faults_except([Fault::SlowRequest]);

    let (sentence, _) = report_of(builder, |cluster| {
        let task = cluster.clients::<1>()[0].spawn(async |client| {
            for round in 1..=3 {
                let start = client.now_ms();
                let _ = client.get("lease").await;
                assert!(round != 2 || client.now_ms() < start + 30_000.0, "the lease has ended");
            }
        });
        task.wait();
    });
    assert!(sentence.contains("C1 is paused for 30000 ms"), "{sentence}");
}

#[test]
fn a_test_fails_if_no_kind_that_is_left_can_hit() {
    let others = Kind::ALL.map(Kind::fault).into_iter().filter(|&fault| fault != Fault::Death);

    let message = failure_of(|| {
        Cluster::builder().replicas(1).seeds([1]).faults_except(others).test(|cluster| {
            let _ = cluster.clients::<1>()[0].spawn(async |client| client.put("x", "1").await).wait();
        });
    });
    assert!(message.starts_with("faults_except has tested nothing"), "{message}");
}

#[test]
fn tasks_from_one_line_must_race_in_some_run() {
    let builder = || Cluster::builder().replicas(1).clients(2).seeds([1]).faults_except([Fault::Pause]);
    let program = async |client: AsyncClient<'_>| put_until_ok(client, "x", "1").await;

    let message = failure_of(|| {
        builder()
            .test(|cluster| cluster.clients::<2>().iter().map(|one| one.spawn(program)).for_each(Task::wait));
    });
    assert!(message.starts_with("nothing has raced") && message.contains("on purpose"), "{message}");

    builder().test(|cluster| {
        let [ann, bob] = cluster.clients();
        ann.spawn(program).wait();
        bob.spawn(program).wait();
    });
}

#[test]
fn a_task_that_polls_forever_is_reported_with_its_request() {
    let line = line!() + 4;
    let message = failure_of(|| {
        Cluster::builder().replicas(1).test(|cluster| {
            let task = cluster.clients::<1>()[0].spawn(async |client| {
                while client.get("go").await == Ok(None) {
                    client.sleep_ms(500).await;
                }
            });
            task.wait();
        });
    });
    assert!(message.contains(&format!("Its last request is `get go` ({}:{line})", file!())), "{message}");
}
