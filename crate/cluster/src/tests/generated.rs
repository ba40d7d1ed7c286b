//! How far a generated input shrinks, and what its report says.

use std::collections::VecDeque;

use super::{failure_of, printed_by};
use crate::proptest::collection::vec;
use crate::proptest::prelude::*;
use crate::{Builder, Cluster, Fault, Replicated, StateMachine};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Command {
    Add(u8),
    Take,
    /// Puts the job that was taken last back at the front.
    Retry,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Queue {
    jobs: VecDeque<u8>,
    taken: Option<u8>,
    forgets_taken: bool,
}

impl StateMachine for Queue {
    type Command = Command;
    type Answer = Option<u8>;
    type Snapshot = Self;

    fn apply(&mut self, command: &Command) -> Option<u8> {
        match *command {
            Command::Add(job) => self.jobs.push_back(job),
            Command::Take => self.taken = self.jobs.pop_front(),
            Command::Retry => self.taken.take().into_iter().for_each(|job| self.jobs.push_front(job)),
        }
        self.taken
    }

    fn snapshot(&self) -> Self {
        Self { taken: self.taken.filter(|_| !self.forgets_taken), ..self.clone() }
    }

    fn restore(&mut self, snapshot: Self) {
        *self = snapshot;
    }
}

fn commands() -> impl Strategy<Value = Vec<Command>> {
    vec(prop_oneof![(0..50_u8).prop_map(Command::Add), Just(Command::Take), Just(Command::Retry)], 0..100)
}

/// The input of the last run, and that run's faults.
fn reported<M: Replicated>(
    builder: Builder<M>,
    body: impl Fn(&Cluster<M>, Vec<Command>),
) -> (Vec<Command>, Vec<String>) {
    let mut last = None;
    failure_of(|| {
        builder.test_with(commands(), |cluster, commands| {
            last = Some((commands.clone(), cluster.driver.clone()));
            body(cluster, commands);
        });
    });

    let (commands, driver) = last.unwrap();
    assert_eq!(driver.scenario.replicas, 5, "the link shows the test's own cluster");
    (commands, driver.fault_texts())
}

#[test]
fn a_machines_own_check_fails_without_an_assertion_and_its_input_shrinks() {
    let builder = Cluster::builder().machine(|| Queue { forgets_taken: true, ..Queue::default() });

    let (commands, _) = reported(builder, |cluster, commands| {
        for command in commands {
            cluster.clients::<1>()[0].call(command);
        }
    });
    assert_eq!(commands, [Command::Add(0), Command::Take]);
}

#[test]
fn the_input_shrinks_while_its_fault_stays_with_the_right_request() {
    let builder =
        Cluster::builder().machine(Queue::default).faults_except([Fault::LateWrite, Fault::SlowRequest]);

    let (commands, faults) = reported(builder, |cluster, commands| {
        let (mut model, [client]) = (Queue::default(), cluster.clients());

        let task = client.spawn(async move |client| {
            for command in commands {
                // The bug: a call that gives an error may have taken effect.
                let mut result = client.call(command).await;
                while result.is_err() {
                    result = client.call(command).await;
                }
                assert_eq!(result.unwrap_or_default(), model.apply(&command));
            }
        });
        task.wait();
    });

    assert_eq!(commands, [Command::Add(0), Command::Take]);
    assert!(matches!(&faults[..], [only] if only.contains("its answer is lost")), "{faults:?}");
}

#[test]
#[should_panic(expected = "the key is taken")]
fn a_key_that_comes_twice() {
    Cluster::builder().test_with(vec(3..10_u32, 0..30), |cluster, keys| {
        for key in keys {
            let is_new = cluster.clients::<1>()[0].compare_and_set(&key.to_string(), None, Some("1"));
            assert!(is_new || key < 7, "the key is taken");
        }
    });
}

#[test]
fn the_report_of_a_test_of_the_store_has_the_smallest_input_and_one_link() {
    let printed = printed_by("a_key_that_comes_twice");

    let [one, other] = [printed.as_bytes()[34], printed.as_bytes()[37]];
    assert!(printed.starts_with("The smallest input that fails is [") && one == other, "{printed}");
    assert_eq!(printed.lines().next().unwrap().matches(',').count(), 1, "{printed}");
    assert_eq!(printed.matches("Open its run:\nhttp").count(), 1, "{printed}");
}

#[test]
fn a_test_fails_if_it_does_nothing_or_if_its_strategy_has_no_value() {
    let message = failure_of(|| Cluster::builder().seeds(1..=3).test_with(0..10, |_, _| ()));
    assert!(message.starts_with("test_with has tested nothing"), "{message}");

    let nothing = (0..10).prop_filter("never", |_| false);
    let message = failure_of(|| Cluster::builder().test_with(nothing, |_, _| ()));
    assert!(message.starts_with("test_with: the strategy gives no input"), "{message}");
}

#[test]
fn single_faults_are_tried_for_the_first_input_that_sends_a_request() {
    let mut hit_seeds = Vec::new();

    Cluster::builder().only_fault(Fault::LostRequest, "put").seeds(1..=5).test_with(
        Just(()),
        |cluster, ()| {
            if cluster.seed() >= 3 {
                let _ = cluster.clients::<1>()[0].spawn(async |client| client.put("x", "1").await).wait();
            }
            hit_seeds.extend(cluster.driver.faults.first_at().map(|_| cluster.seed()));
        },
    );

    hit_seeds.dedup();
    assert_eq!(hit_seeds, [3]);
}
