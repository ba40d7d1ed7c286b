//! A report gives advice only if its failed run supports it.

use std::cell::Cell;
use std::rc::Rc;

use super::faults::{put_until_ok, report_of};
use super::search::Sum;
use crate::{Cluster, Fault, Task};

#[test]
fn only_a_command_that_was_applied_twice_gets_the_advice_to_add_an_id() {
    let report = |amount: u64, tries: usize| {
        let builder = Cluster::builder().machine(Sum::default).only_fault(Fault::LostAnswer, "");

        let (_, report) = report_of(builder, move |cluster| {
            cluster.leader();
            let task = cluster.clients::<1>()[0].spawn(async move |client| {
                let mut errors = 0;
                while errors < tries && client.call((amount, client.now_ms() as u64)).await.is_err() {
                    errors += 1;
                }
                errors
            });
            assert_eq!(task.wait(), 0);
        });
        report
    };

    assert!(report(5, 2).contains("your machine got the command twice"));
    for (amount, tries) in [(5, 1), (0, 1), (0, 2)] {
        assert!(report(amount, tries).starts_with("The test failed at"), "{amount} with {tries} tries");
    }
}

#[test]
fn a_command_that_is_sent_twice_on_purpose_gets_no_advice_nor_does_an_error_in_the_tests_own_message() {
    let builder = Cluster::builder().machine(Sum::default).only_fault(Fault::LostAnswer, "");

    let (_, report) = report_of(builder, |cluster| {
        let task = cluster.clients::<1>()[0].spawn(async |client| {
            let mut results = Vec::new();
            for _ in 0..2 {
                results.push(client.call((5, 0)).await);
            }
            results
        });

        let results = task.wait();
        assert_eq!(results.iter().flatten().count(), 2, "{results:?}");
    });
    assert!(report.starts_with("The test failed at"), "{report}");
}

#[test]
fn a_belief_is_blamed_on_the_test_only_if_the_check_ran_during_the_fault() {
    let report = |waits_for_recovery: bool| {
        let (_, report) = report_of(Cluster::builder().only_fault(Fault::Pause, "get"), |cluster| {
            let is_current = Rc::new(Cell::new(false));
            let own = Rc::clone(&is_current);

            // After a long pause, this never finds its way back.
            let task = cluster.clients::<1>()[0].spawn(async move |client| {
                let _ = client.get("leader").await;
                own.set(client.now_ms() < 2000.0);
                std::future::pending::<()>().await;
            });

            cluster.sleep_ms(2000);
            if waits_for_recovery {
                cluster.stop_faults();
                cluster.sleep_ms(30_000);
            }
            assert!(is_current.get());
            task.crash();
        });
        report
    };

    assert!(report(false).contains("while a client was held up"));
    assert!(report(true).starts_with("The test failed at"));
}

#[test]
fn a_write_that_another_client_has_overtaken_gets_its_own_advice() {
    let (_, report) =
        report_of(Cluster::builder().clients(2).only_fault(Fault::SlowRequest, "put"), |cluster| {
            let [ann, bob] = cluster.clients();
            let first = ann.spawn(async |client| put_until_ok(client, "x", "old").await);
            cluster.sleep_ms(2000);
            let second = bob.spawn(async |client| put_until_ok(client, "x", "new").await);

            let _ = [first, second].map(Task::wait);
            assert_eq!(ann.get("x").unwrap(), "new");
        });
    assert!(
        report.starts_with("While this client or its request was held up, another client wrote"),
        "{report}"
    );
}

#[test]
fn a_sentence_keeps_the_backticks_of_a_value_and_words_a_removal_as_one() {
    let (sentence, _) = report_of(Cluster::builder(), |cluster| {
        let task = cluster.clients::<1>()[0]
            .spawn(async |client| client.compare_and_set("a`b", Some("1"), None).await);
        assert!(task.wait().is_ok());
    });
    assert!(sentence.contains("C1's `` delete a`b if it is 1 `` ("), "{sentence}");
}
