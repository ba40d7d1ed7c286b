//! An upgrade from a release whose machine has another type and another snapshot.

use std::collections::BTreeSet;

use super::failure_of;
use crate::{Cluster, StateMachine};

/// Answers whether a name is new.
#[derive(Debug, Default, PartialEq)]
struct Old(BTreeSet<&'static str>);

impl StateMachine for Old {
    type Command = &'static str;
    type Answer = bool;
    type Snapshot = Vec<&'static str>;

    fn apply(&mut self, name: &&'static str) -> bool {
        assert_ne!(*name, "unknown");
        self.0.insert(name)
    }

    fn snapshot(&self) -> Vec<&'static str> {
        self.0.iter().copied().collect()
    }

    fn restore(&mut self, names: Vec<&'static str>) {
        self.0 = names.into_iter().collect();
    }
}

/// It also counts its commands. The conversion loses the name "lost".
#[derive(Clone, Debug, Default, PartialEq)]
struct New {
    names: BTreeSet<&'static str>,
    count: u32,
}

impl From<Vec<&'static str>> for New {
    fn from(names: Vec<&'static str>) -> Self {
        Self { names: names.into_iter().filter(|&name| name != "lost").collect(), count: 0 }
    }
}

impl StateMachine for New {
    type Command = &'static str;
    type Answer = bool;
    type Snapshot = Self;

    fn apply(&mut self, name: &&'static str) -> bool {
        self.count += 1;
        self.names.insert(name)
    }

    fn snapshot(&self) -> Self {
        self.clone()
    }

    fn restore(&mut self, snapshot: Self) {
        *self = snapshot;
    }
}

fn upgrade_with(names: &[&'static str]) {
    Cluster::builder().machine(New::default).earlier_machine(Old::default).test(|cluster| {
        for &name in names {
            cluster.clients::<1>()[0].call(name);
        }
    });
}

#[test]
fn an_upgrade_that_only_adds_a_field_passes() {
    upgrade_with(&["ann", "bob", "ann", "lost"]);
}

#[test]
fn a_conversion_that_loses_something_is_reported_with_both_entries() {
    let names = [&["lost"][..], &["ann"; 30], &["lost", "lost"]].concat();

    assert_eq!(
        failure_of(|| upgrade_with(&names)),
        "An upgrade changes an answer: a replica of the new release restores the snapshot after entry 32 (`\"ann\"`) \
         from the earlier one. At entry 33 (`\"lost\"`), it answers `true`, but the earlier release answers `false`."
    );
}

#[test]
fn a_panic_of_the_earlier_release_is_blamed_on_that_release() {
    let mut finding = None;
    failure_of(|| {
        Cluster::builder().machine(New::default).earlier_machine(Old::default).test(|cluster| {
            finding = Some(cluster.driver.clone());
            cluster.clients::<1>()[0].call("unknown");
        });
    });

    let sentence = finding.unwrap().machine_finding().unwrap().to_string();
    assert!(
        sentence.starts_with("The earlier release's `apply` panics: it cannot execute entry 2"),
        "{sentence}"
    );
}
