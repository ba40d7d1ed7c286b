//! Generated commands, as in the guide. `crate/cluster/src/tests/generated.rs` checks how far they shrink.

use std::collections::{BTreeMap, BTreeSet};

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
    let nested = (1..4_u8).prop_flat_map(|most| vec(vec(0..=most, 0..3), 1..=2));
    let strategy = (nested, any::<u64>(), any::<bool>(), commands());
    let mut inputs = BTreeMap::new();

    Cluster::builder().seeds(1..=100).test_with(strategy, |cluster, input| {
        cluster.clients::<1>()[0].put("x", "1");
        inputs.insert(cluster.seed(), input);
    });

    let add_byte = |hash: u32, byte| hash.wrapping_mul(31).wrapping_add(u32::from(byte));
    assert_eq!(format!("{inputs:?}").bytes().fold(0, add_byte), 2_641_759_335);
}

#[test]
fn a_vector_gets_every_length_of_its_range_and_no_other() {
    for range in [0..=0, 0..=1, 3..=7, 2..=9, 20..=22] {
        let mut lengths = BTreeSet::new();

        Cluster::builder().seeds(1..=50).test_with(vec(Just(()), range.clone()), |cluster, units| {
            cluster.clients::<1>()[0].put("x", "1");
            lengths.insert(units.len());
        });
        assert_eq!(lengths, BTreeSet::from_iter(range));
    }
}
