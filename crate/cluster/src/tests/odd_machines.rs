//! Machines with locks, journals or their own `Debug`, and bugs that need a certain history.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex};

use super::failure_of;
use crate::{Client, Cluster, StateMachine};

#[derive(Clone, Copy, PartialEq)]
enum Bug {
    None,
    SharesItsLock,
    ForgetsOwners,
    SnapshotRemoves,
    KeepsAnOldOwner,
    ForgetsItsJournal,
    KeepsItsCache,
    PanicsOnRead,
}

type Owners = BTreeMap<u32, u32>;

struct Tables {
    owners: Arc<Mutex<Owners>>,
    /// What `snapshot` saves of a machine that forgets its journal.
    journal: Owners,
    cached_count: Option<usize>,
    bug: Bug,
}

impl PartialEq for Tables {
    fn eq(&self, other: &Self) -> bool {
        *self.owners.lock().unwrap() == *other.owners.lock().unwrap()
    }
}

impl fmt::Debug for Tables {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Tables {{ owners: {:?} }}", self.owners).unwrap();
        Ok(())
    }
}

#[derive(Debug)]
enum Command {
    Create(u32, u32),
    Delete(u32),
    Count,
    Read,
}
use Command::{Count, Create, Delete, Read};

impl StateMachine for Tables {
    type Command = Command;
    type Answer = usize;
    type Snapshot = Arc<Mutex<Owners>>;

    fn apply(&mut self, command: &Command) -> usize {
        let mut owners = self.owners.lock().unwrap();

        match *command {
            Create(table, owner) => {
                owners.insert(table, owner);
                self.journal.insert(table, owner);
                self.cached_count = None;
            }
            Delete(table) => {
                owners.remove(&table);
                self.cached_count = None;
            }
            Count => return *self.cached_count.get_or_insert(owners.len()),
            Read => assert!(self.bug != Bug::PanicsOnRead, "it cannot read"),
        }
        0
    }

    fn snapshot(&self) -> Self::Snapshot {
        let mut owners = self.owners.lock().unwrap();

        let saved = match self.bug {
            Bug::SharesItsLock => return Arc::clone(&self.owners),
            Bug::ForgetsOwners => Owners::new(),
            Bug::SnapshotRemoves => std::mem::take(&mut *owners),
            Bug::ForgetsItsJournal => self.journal.clone(),
            _ => owners.clone(),
        };
        Arc::new(Mutex::new(saved))
    }

    fn restore(&mut self, snapshot: Self::Snapshot) {
        if self.bug == Bug::KeepsAnOldOwner {
            let old = self.owners.lock().unwrap();
            for (table, owner) in snapshot.lock().unwrap().iter_mut() {
                *owner = *old.get(table).unwrap_or(owner);
            }
        }
        if self.bug != Bug::KeepsItsCache {
            self.cached_count = None;
        }
        self.owners = snapshot;
    }
}

fn test(bug: Bug, body: impl Fn(Client<'_, Tables>)) {
    let new = move || Tables { owners: Arc::default(), journal: Owners::new(), cached_count: None, bug };
    Cluster::builder().replicas(1).machine(new).test(|cluster| body(cluster.clients::<1>()[0]));
}

fn failure<I: IntoIterator<Item = Command>>(bug: Bug, commands: impl Fn() -> I) -> String {
    failure_of(|| test(bug, |client| commands().into_iter().for_each(|command| _ = client.call(command))))
}

#[test]
fn a_machine_with_a_lock_and_a_debug_that_unwraps_passes_with_a_long_state() {
    test(Bug::None, |client| (0..400).for_each(|table| _ = client.call(Create(table, table))));
}

#[test]
fn a_machine_with_a_lock_fails_without_waiting_forever() {
    let message = failure(Bug::ForgetsOwners, || [Create(1, 7)]);
    assert!(message.ends_with("a replica lacks `1: 7` in `owners`."), "{message}");

    let message = failure(Bug::SharesItsLock, || [Read, Create(1, 7)]);
    assert!(message.starts_with("`snapshot` shares data"), "{message}");
}

#[test]
fn shared_data_that_first_changes_late_is_not_blamed_on_apply() {
    let message = failure(Bug::SharesItsLock, || (0..150).map(|_| Read).chain([Create(1, 7), Count, Read]));
    assert!(message.starts_with("`snapshot` shares data"), "{message}");
    assert!(message.ends_with("(`Create(1, 7)`), and then has an extra `1: 7` in `owners`."), "{message}");
}

#[test]
fn a_snapshot_that_changes_its_machine_is_not_blamed_on_apply() {
    assert_eq!(
        failure(Bug::SnapshotRemoves, || [Create(1, 7), Count]),
        "`snapshot` changes the machine: with the same log, up to entry 2 (`Create(1, 7)`), a replica that has taken \
         snapshots lacks `1: 7` in `owners`."
    );
}

#[test]
fn a_machine_can_be_several_commands_behind() {
    assert_eq!(
        failure(Bug::KeepsAnOldOwner, || [Create(1, 7), Delete(1), Create(1, 8)]),
        "`restore` keeps some of the old state: a replica gets the snapshot after entry 5 (`Create(1, 8)`) when it is at \
         entry 2 (`Create(1, 7)`), and then has `owners[1]: 7` instead of `8`."
    );
}

#[test]
fn a_restored_machine_takes_a_snapshot_too() {
    assert_eq!(
        failure(Bug::ForgetsItsJournal, || [Create(1, 7), Create(2, 8)]),
        "A restored machine takes a wrong snapshot: a replica restarts from the snapshot after entry 2 \
         (`Create(1, 7)`), later restarts from its own snapshot, and then lacks `1: 7` in `owners`."
    );
}

#[test]
fn a_stale_cache_is_found_many_commands_later() {
    let commands = || [Count, Create(1, 7)].into_iter().chain((0..20).map(|_| Read)).chain([Count]);
    let message = failure(Bug::KeepsItsCache, commands);
    assert!(message.ends_with("it answers `0` instead of `1`."), "{message}");
}

#[test]
fn a_destructor_gets_its_answer_after_a_failure() {
    struct Table<'a>(Client<'a, Tables>);

    impl Drop for Table<'_> {
        fn drop(&mut self) {
            self.0.call(Delete(1));
            assert_eq!(self.0.call(Count), 0);
        }
    }

    for (bug, expected) in
        [(Bug::ForgetsOwners, "do not keep the state"), (Bug::PanicsOnRead, "it cannot read")]
    {
        let message = failure_of(|| {
            test(bug, |client| {
                let _table = Table(client);
                client.call(Create(1, 7));
                client.call(Read);
            });
        });
        assert!(message.contains(expected), "{message}");
    }
}
