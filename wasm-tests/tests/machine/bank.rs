//! The machine of the guide, after its repair.

use std::collections::BTreeMap;

use playground_cluster::{Cluster, StateMachine, test};

#[derive(Debug, Default, PartialEq)]
pub struct Bank {
    accounts: BTreeMap<&'static str, u32>,
}

#[derive(Debug)]
pub enum Command {
    Deposit(&'static str, u32),
    Close(&'static str),
}

impl StateMachine for Bank {
    type Command = Command;
    type Answer = u32;
    type Snapshot = Vec<(&'static str, u32)>;

    fn apply(&mut self, command: &Command) -> u32 {
        match *command {
            Command::Deposit(name, amount) => {
                let balance = self.accounts.entry(name).or_default();
                *balance += amount;
                *balance
            }
            Command::Close(name) => self.accounts.remove(name).unwrap_or(0),
        }
    }

    fn snapshot(&self) -> Self::Snapshot {
        self.accounts.clone().into_iter().collect()
    }

    fn restore(&mut self, snapshot: Self::Snapshot) {
        self.accounts = snapshot.into_iter().collect();
    }
}

#[test]
fn an_account_can_be_closed() {
    Cluster::builder().machine(Bank::default).test(|cluster| {
        let [client] = cluster.clients();
        client.call(Command::Deposit("ann", 5));
        client.call(Command::Deposit("bob", 7));
        assert_eq!(client.call(Command::Close("ann")), 5);
    });
}

#[test]
fn a_replica_catches_up() {
    Cluster::builder().machine(Bank::default).test(|cluster| {
        let [client] = cluster.clients();
        cluster.crash("S2");
        for _ in 0..10 {
            client.call(Command::Deposit("ann", 1));
        }

        cluster.restart("S2");
        cluster.wait_until(|| cluster.inspect("S2", |bank| bank.accounts.get("ann") == Some(&10)));
    });
}

#[test]
#[should_panic(expected = "counted twice")]
fn a_deposit_counts_once() {
    Cluster::builder().machine(Bank::default).faults().test(|cluster| {
        let [client] = cluster.clients();
        let task = client.spawn(async |client| {
            // The bug: a call that gives an error may have taken effect.
            while client.call(Command::Deposit("ann", 5)).await.is_err() {}
        });

        task.wait();
        assert_eq!(client.call(Command::Close("ann")), 5, "the deposit has counted twice");
    });
}

/// The release before, which let a closed account keep its balance.
#[derive(Debug, Default, PartialEq)]
pub struct OldBank(Bank);

impl StateMachine for OldBank {
    type Command = Command;
    type Answer = u32;
    type Snapshot = Vec<(&'static str, u32)>;

    fn apply(&mut self, command: &Command) -> u32 {
        match *command {
            Command::Close(name) => self.0.accounts.get(name).copied().unwrap_or(0),
            Command::Deposit(..) => self.0.apply(command),
        }
    }

    fn snapshot(&self) -> Self::Snapshot {
        self.0.snapshot()
    }

    fn restore(&mut self, snapshot: Self::Snapshot) {
        self.0.restore(snapshot);
    }
}

#[test]
#[should_panic(
    expected = "at entry 4 (`Deposit(\"ann\", 1)`), the earlier release answers `6`, but the new one answers `1`"
)]
fn an_upgrade_must_not_change_what_a_command_does() {
    Cluster::builder().machine(Bank::default).earlier_machine(OldBank::default).test(|cluster| {
        let [client] = cluster.clients();
        client.call(Command::Deposit("ann", 5));
        client.call(Command::Close("ann"));
        client.call(Command::Deposit("ann", 1));
    });
}
