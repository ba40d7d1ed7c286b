//! A correct machine never fails, and each replica's machine follows its replica.

use std::collections::{HashMap, HashSet};
use std::fmt::Debug;
use std::marker::PhantomData;

use playground_cluster::{AsyncClient, Builder, Cluster, StateMachine, test};

/// Some state, of which a command changes the part at `key`.
trait State: Clone + Debug + Default + PartialEq + 'static {
    fn change(&mut self, key: u64, amount: f64);
}

impl State for HashMap<u64, f64> {
    fn change(&mut self, key: u64, amount: f64) {
        if amount == 0.0 {
            self.remove(&key);
        } else {
            *self.entry(key).or_default() += amount;
        }
    }
}

impl State for HashMap<String, HashSet<u64>> {
    fn change(&mut self, key: u64, amount: f64) {
        self.entry(format!("{{\"{amount}: ")).or_default().insert(key);
    }
}

impl State for (PhantomData<(u8, u8)>, Vec<f64>) {
    fn change(&mut self, _: u64, amount: f64) {
        self.1.push(amount);
    }
}

/// Each answer is the whole state. `==` ignores the other fields.
#[derive(Debug, Default)]
struct Machine<S> {
    state: S,
    applied_here: u64,
    /// How many commands it had applied when it last restored a snapshot.
    restored_over: Option<u64>,
}

impl<S: State> PartialEq for Machine<S> {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state
    }
}

impl<S: State> StateMachine for Machine<S> {
    type Command = (u64, f64);
    type Answer = S;
    type Snapshot = S;

    fn apply(&mut self, &(key, amount): &(u64, f64)) -> S {
        self.applied_here += 1;
        self.state.change(key, amount);
        self.state.clone()
    }

    fn snapshot(&self) -> S {
        self.state.clone()
    }

    fn restore(&mut self, state: S) {
        *self = Self { state, applied_here: 0, restored_over: Some(self.applied_here) };
    }
}

type Sums = Machine<HashMap<u64, f64>>;

async fn change_at_random<S: State>(client: AsyncClient<'_, Machine<S>>) {
    const AMOUNTS: [f64; 6] = [0.1, -0.0, 1e300, f64::INFINITY, f64::NAN, 3.0];

    for _ in 0..5 {
        let amount = AMOUNTS[client.random_below(6) as usize];
        let _ = client.timeout_ms(1000).call((client.random_below(4), amount)).await;
        client.sleep_ms(client.random_below(1000)).await;
    }
}

/// Only a state without a NaN can show which fields `==` ignores.
fn start_without_nan<S: State>(cluster: &Cluster<Machine<S>>) {
    cluster.clients::<1>()[0].call((0, 1.0));
}

fn passes<S: State>(builder: Builder) {
    builder.machine(Machine::<S>::default).clients(3).seeds(1..=20).test(|cluster| {
        start_without_nan(cluster);
        cluster.random_faults();

        for task in cluster.clients::<3>().map(|client| client.spawn(change_at_random)) {
            task.wait();
        }

        cluster.stop_faults();
        cluster.sleep_ms(500);
    });
}

#[test]
fn hash_maps_floats_and_ignored_fields_pass_with_crashes_and_partitions() {
    passes::<HashMap<u64, f64>>(Cluster::builder());
    passes::<HashMap<String, HashSet<u64>>>(Cluster::builder().sessions(false).loss(0.1).duplication(0.1));
    passes::<(PhantomData<(u8, u8)>, Vec<f64>)>(Cluster::builder().replicas(3).sync_ms(4));
}

#[test]
fn they_pass_with_the_faults_of_clients() {
    Cluster::builder().replicas(3).machine(Sums::default).faults().seeds(1..=20).test(|cluster| {
        start_without_nan(cluster);

        let [client] = cluster.clients();
        let task = client.spawn_restarting(async |client| {
            for amount in [0.1, f64::NAN] {
                let _ = client.call((1, amount)).await;
            }
        });
        task.wait();
    });
}

#[test]
fn a_replicas_machine_follows_installs_crashes_and_restarts() {
    Cluster::builder().machine(Sums::default).test(|cluster| {
        let [client] = cluster.clients();
        let look = || cluster.inspect("S2", |sums| (sums.state.get(&1).copied(), sums.restored_over));

        cluster.elect("S1");
        client.call((1, 1.0));
        cluster.wait_until(|| look() == (Some(1.0), None));

        cluster.partition(&["S2"]);
        for _ in 0..20 {
            client.call((1, 1.0));
        }
        cluster.heal();
        cluster.wait_until(|| look() == (Some(21.0), Some(1)));

        cluster.crash("S2");
        assert_eq!(look(), (None, None));
        cluster.restart("S2");
        cluster.wait_until(|| look() == (Some(21.0), Some(0)));
    });
}

#[test]
fn a_session_executes_each_call_once() {
    Cluster::builder().machine(Sums::default).loss(0.2).seeds(1..=20).test(|cluster| {
        let [client] = cluster.clients();

        for count in 1..=6 {
            let call = client.start_call((1, 1.0));
            cluster.sleep_ms(cluster.random_below(60));
            cluster.restart(cluster.leader());
            assert_eq!(call.wait().unwrap()[&1], f64::from(count));
        }
    });
}
