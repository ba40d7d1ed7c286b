//! Generated commands, as in the guide. `crate/cluster/src/tests/generated.rs` checks how far they shrink.

use std::collections::BTreeMap;

use playground_cluster::proptest::collection::vec;
use playground_cluster::proptest::prelude::*;
use playground_cluster::proptest::sample::select;
use playground_cluster::{Cluster, test};

use super::bank::{Bank, Command, OldBank};

fn commands() -> impl Strategy<Value = Vec<Command>> {
    let name = || select(&["ann", "bob"][..]);
    let command = prop_oneof![
        (name(), 0..100_u32).prop_map(|(name, amount)| Command::Deposit(name, amount)),
        name().prop_map(Command::Close),
    ];
    vec(command, 0..50)
}

#[test]
fn the_bank_agrees_with_a_model() {
    Cluster::builder().machine(Bank::default).seeds(1..=30).test_with(commands(), |cluster, commands| {
        let [client] = cluster.clients();
        let mut model = BTreeMap::new();

        for command in commands {
            let expected = match command {
                Command::Deposit(name, amount) => {
                    *model.entry(name).and_modify(|sum| *sum += amount).or_insert(amount)
                }
                Command::Close(name) => model.remove(name).unwrap_or(0),
            };
            assert_eq!(client.call(command), expected);
        }
    });
}

#[test]
#[should_panic(expected = "The releases disagree: with the same log, at entry 4 ")]
fn three_commands_show_that_the_releases_disagree() {
    let builder = Cluster::builder().machine(Bank::default).earlier_machine(OldBank::default);

    builder.test_with(commands(), |cluster, commands| {
        for command in commands {
            cluster.clients::<1>()[0].call(command);
        }
    });
}

/// Both targets compare their inputs with the same record. It changes if proptest generates other values.
#[test]
fn a_seed_gives_the_same_input_natively_and_in_web_assembly() {
    let strategy = (vec(0..10_usize, 0..5), "[a-z]{1,3}", any::<bool>(), select(&[1, 2, 3][..]));
    let mut inputs = BTreeMap::new();

    Cluster::builder().seeds(1..=3).test_with(strategy, |cluster, input| {
        cluster.clients::<1>()[0].put("x", &input.1);
        inputs.insert(cluster.seed(), input);
    });
    let recorded = r#"{1: ([2, 8], "iq", false, 1), 2: ([], "t", false, 2), 3: ([1, 5], "f", true, 2)}"#;
    assert_eq!(format!("{inputs:?}"), recorded);
}
