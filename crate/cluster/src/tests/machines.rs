//! What a test with its own machine reports. `wasm-tests/tests/machine` has the machines that must pass or fail.

use std::cell::Cell;
use std::collections::{BTreeMap, HashMap};
use std::panic::UnwindSafe;
use std::rc::Rc;

use super::failure_of;
use crate::driver::Driver;
use crate::{AsyncClient, Builder, Cluster, StateMachine, Unavailable, panics, report};

/// A shop, with one of these bugs.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Bug {
    None,
    ForgetsSold,
    KeepsCache,
    LosesItem(u32),
    PanicsInSnapshot,
    PanicsInRestore,
    PanicsAfterRestore,
    PanicsOnThisMachine,
    /// Stands for a clock, which a test can set.
    ReadsStatic,
}

thread_local!(static CLOCK: Cell<u32> = const { Cell::new(0) });

#[derive(Debug)]
struct Shop {
    cached_total: Option<u32>,
    items: BTreeMap<u32, u32>,
    sold: u32,
    mean: f64,
    bug: Bug,
    is_restored: bool,
}

impl PartialEq for Shop {
    fn eq(&self, other: &Self) -> bool {
        (&self.items, self.sold, self.mean) == (&other.items, other.sold, other.mean)
    }
}

#[derive(Debug)]
enum Order {
    Add(u32),
    Sell,
    Total,
    Average,
}

impl StateMachine for Shop {
    type Command = Order;
    type Answer = u32;
    type Snapshot = (BTreeMap<u32, u32>, u32, f64);

    fn apply(&mut self, order: &Order) -> u32 {
        assert!(
            self.bug != Bug::PanicsOnThisMachine
                && !(self.bug == Bug::PanicsAfterRestore && self.is_restored)
        );

        match *order {
            Order::Add(item) => {
                self.items.insert(item, if self.bug == Bug::ReadsStatic { CLOCK.get() } else { 0 });
                self.cached_total = None;
            }
            Order::Sell => self.sold += 1,
            Order::Total => return *self.cached_total.get_or_insert(self.items.len() as u32),
            Order::Average => self.mean = f64::NAN,
        }
        0
    }

    fn snapshot(&self) -> Self::Snapshot {
        assert!(self.bug != Bug::PanicsInSnapshot || self.sold == 0);

        let mut items = self.items.clone();
        items.retain(|&item, _| self.bug != Bug::LosesItem(item));
        (items, if self.bug == Bug::ForgetsSold { 0 } else { self.sold }, self.mean)
    }

    fn restore(&mut self, snapshot: Self::Snapshot) {
        (self.items, self.sold, self.mean) = snapshot;
        assert!(self.bug != Bug::PanicsInRestore || self.sold == 0);

        self.is_restored = true;
        if self.bug != Bug::KeepsCache {
            self.cached_total = None;
        }
    }
}

fn shop(bug: Bug) -> Shop {
    Shop { cached_total: None, items: BTreeMap::new(), sold: 0, mean: 0.0, bug, is_restored: false }
}

const ORDERS: [Order; 5] = [Order::Add(1), Order::Total, Order::Sell, Order::Add(2), Order::Total];

fn send<M: StateMachine>(cluster: &Cluster<M>, commands: impl IntoIterator<Item = M::Command>) {
    for command in commands {
        cluster.clients::<1>()[0].call(command);
    }
}

/// The last run of a test that fails.
fn failed_run<M: StateMachine>(builder: Builder<M>, body: impl Fn(&Cluster<M>)) -> Rc<Driver> {
    let mut last = None;
    failure_of(|| {
        builder.test(|cluster| {
            last = Some(Rc::clone(&cluster.driver));
            body(cluster);
        });
    });
    last.unwrap()
}

fn sentence_of(bug: Bug, body: impl Fn(&Cluster<Shop>)) -> String {
    let driver = failed_run(Cluster::builder().machine(move || shop(bug)), body);
    driver.machine_finding().expect("the machine has failed").to_string()
}

#[test]
fn a_forgotten_field_gets_the_blame_instead_of_a_cache() {
    assert_eq!(
        sentence_of(Bug::ForgetsSold, |cluster| send(cluster, ORDERS)),
        "`snapshot` and `restore` do not keep the state: restarted from the snapshot after entry 4 (`Sell`), a replica \
         has `sold: 0` instead of `1`."
    );
}

#[test]
fn a_stale_cache_shows_in_an_answer() {
    assert_eq!(
        sentence_of(Bug::KeepsCache, |cluster| send(cluster, ORDERS)),
        "`restore` misses something that `==` does not compare, such as a cache: a replica is at entry 4, gets the \
         snapshot after entry 5 (`Add(2)`), and at entry 6 (`Total`) it answers `1` instead of `2`."
    );
}

#[test]
fn a_nan_hides_no_forgotten_field_and_blames_no_cache() {
    let orders = || [Order::Total, Order::Average].into_iter().chain(ORDERS);

    let sentence = sentence_of(Bug::ForgetsSold, |cluster| send(cluster, orders()));
    assert!(sentence.ends_with("a replica has `sold: 0` instead of `1`."), "{sentence}");

    Cluster::builder().machine(|| shop(Bug::None)).test(|cluster| send(cluster, orders()));
}

/// Such a machine looks just like one that forgets a field, and whose `==` is derived.
#[test]
fn if_a_nan_comes_before_the_cache_is_ever_filled_the_report_asks_for_a_better_eq() {
    let builder = Cluster::builder().machine(|| shop(Bug::None));
    let driver = failed_run(builder, |cluster| send(cluster, [Order::Average, Order::Total]));
    assert!(report::report(&driver, None).contains("compares your floats with `to_bits`"));
}

#[test]
fn a_panic_names_its_method_and_its_entry() {
    let sentence = |bug| sentence_of(bug, |cluster| send(cluster, ORDERS));

    assert_eq!(
        sentence(Bug::PanicsOnThisMachine),
        "`apply` panics: it cannot execute entry 2 (`Add(1)`), which is committed."
    );
    assert_eq!(
        sentence(Bug::PanicsInSnapshot),
        "`snapshot` panics: it cannot take the snapshot after entry 4 (`Sell`)."
    );
    assert_eq!(
        sentence(Bug::PanicsInRestore),
        "`restore` panics: a machine is at entry 3, gets the snapshot after entry 4 (`Sell`), and panics."
    );
    assert!(
        sentence(Bug::PanicsAfterRestore).starts_with("`apply` panics after `restore`: a machine restarts")
    );
}

#[test]
fn a_panic_of_some_machines_is_not_said_of_all() {
    let count = Cell::new(0);
    let new =
        move || shop(if count.replace(count.get() + 1) == 0 { Bug::PanicsOnThisMachine } else { Bug::None });

    let driver = failed_run(Cluster::builder().machine(new), |cluster| send(cluster, ORDERS));
    assert_eq!(driver.machine_finding().unwrap().title, "`apply` panics on some machines only");
}

#[test]
fn a_failure_in_the_last_replays_names_the_tests_line_and_the_first_entry() {
    let message = failure_of(|| {
        Cluster::builder().machine(|| shop(Bug::ReadsStatic)).test(|cluster| {
            send(cluster, ORDERS);
            CLOCK.set(1);
        });
    });

    assert_eq!(panics::last().unwrap().place, Some(format!("{}:{}", file!(), line!() - 6)));
    assert_eq!(
        message,
        "`apply` is not deterministic: with the same log, up to entry 2 (`Add(1)`), another replica has `items[1]: 1` \
         instead of `0`."
    );
}

#[test]
fn a_search_reports_a_machine_that_fails_only_once() {
    let message = failure_of(|| {
        Cluster::builder().machine(|| shop(Bug::ReadsStatic)).faults().seeds([1]).test(|cluster| {
            let _ = cluster.clients::<1>()[0].spawn(async |client| client.call(Order::Add(1)).await).wait();
            CLOCK.set(1);
        });
    });
    assert!(message.starts_with("`apply` is not deterministic"), "{message}");
}

#[test]
fn a_late_bug_is_traced_to_its_entry_and_a_long_state_keeps_the_difference() {
    let builder = Cluster::builder().replicas(1).machine(|| shop(Bug::LosesItem(277)));
    let driver = failed_run(builder, |cluster| send(cluster, (0..400).map(Order::Add)));

    let finding = driver.machine_finding().unwrap();
    assert!(finding.detail.ends_with("(`Add(277)`), a replica lacks `277: 0` in `items`."), "{finding}");

    let table = driver.machine_record().unwrap().table(20, None);
    let row = table.rows.iter().find(|row| Some(row.index) == finding.index).unwrap();
    let state = row.state.as_ref().unwrap();
    assert!(state.contains("… 269 more, 277: 0}") && state.chars().count() <= 200, "{state}");
    assert!(table.before > 0 && !finding.state.unwrap().contains("277: 0"));
}

#[test]
fn a_mismatch_names_the_line_of_the_call_and_says_how_to_leave_out_a_cache() {
    let call = |cluster: &Cluster<Shop>| _ = cluster.clients::<1>()[0].call(Order::Sell);
    let place = format!("{}:{}", file!(), line!() - 1);

    let driver = failed_run(Cluster::builder().machine(|| shop(Bug::ForgetsSold)), call);
    assert_eq!(panics::last().unwrap().place, Some(place));
    assert!(report::report(&driver, None).contains("leave it out of `==`"));
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Counter(u32);

impl StateMachine for Counter {
    type Command = HashMap<u32, u32>;
    type Answer = u32;
    type Snapshot = u32;

    fn apply(&mut self, _: &Self::Command) -> u32 {
        self.0 += 1;
        self.0
    }

    fn snapshot(&self) -> u32 {
        self.0
    }

    fn restore(&mut self, count: u32) {
        self.0 = count;
    }
}

#[test]
fn a_hash_map_in_a_command_does_not_change_the_run() {
    let link = || {
        let mut link = String::new();
        Cluster::builder().machine(Counter::default).test(|cluster| {
            send(cluster, [(0..20).map(|key| (key, key)).collect()]);
            link = cluster.link().unwrap();
        });
        link
    };
    assert_eq!(link(), link());
}

#[test]
fn one_blind_retry_among_many_calls_from_one_line_is_found() {
    async fn count(client: AsyncClient<'_, Counter>, step: u32) -> Result<u32, Unavailable> {
        client.call(HashMap::from([(step, 0)])).await
    }

    let driver =
        failed_run(Cluster::builder().replicas(1).machine(Counter::default).faults().seeds([1]), |cluster| {
            let [client] = cluster.clients();
            let task = client.spawn(async |client| {
                for step in 1..=40 {
                    while count(client, step).await.is_err() && step == 30 {}
                }
            });
            task.wait();
            assert!(client.call(HashMap::new()) <= 41, "a step has counted twice");
        });

    assert!(driver.fault_sentence().unwrap().contains("C1's `{30: 0}`"));
    assert!(report::report(&driver, None).contains("Put an ID into the command"));
}

#[test]
fn a_machine_gets_only_calls_and_inspect_must_not_wait() {
    let fails =
        |body: fn(&Cluster<Counter>)| failure_of(|| Cluster::builder().machine(Counter::default).test(body));

    let message = fails(|cluster| {
        cluster
            .act(r#"{ "do": "request", "client": "C1", "to": "leader", "op": "get", "key": "x" }"#)
            .unwrap();
        cluster.sleep_ms(1000);
    });
    assert!(message.contains("has `get x`, but your machine gets only"), "{message}");

    let message = fails(|cluster| cluster.inspect("S1", |_| cluster.sleep_ms(1000)));
    assert!(message.contains("must not wait"), "{message}");
}

#[test]
fn a_chosen_snapshot_threshold_stays_and_the_stores_builder_can_go_to_a_thread() {
    let threshold =
        |builder: Builder| builder.machine(Counter::default).read_scenario().raft.snapshot_threshold;
    assert_eq!([Cluster::builder(), Cluster::builder().snapshot_threshold(0)].map(threshold), [4, 0]);

    fn accept(_: impl Send + Sync + UnwindSafe) {}
    accept(Cluster::builder());
}
