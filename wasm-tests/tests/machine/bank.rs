//! The machine of the guide, after its repair.

use std::collections::BTreeMap;

use playground_cluster::{Cluster, StateMachine, test};

#[derive(Debug, Default, PartialEq)]
struct Bank {
    accounts: BTreeMap<&'static str, u32>,
}

#[derive(Debug)]
enum Command {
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
