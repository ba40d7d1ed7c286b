//! The one test that waits for the real clock's next second. In WebAssembly, reading that clock panics instead.

#![cfg(not(target_family = "wasm"))]

use std::time::{SystemTime, UNIX_EPOCH};

use playground_cluster::{Cluster, StateMachine};

#[derive(Debug, Default, PartialEq)]
struct LastLogin(u64);

impl StateMachine for LastLogin {
    type Command = ();
    type Answer = ();
    type Snapshot = u64;

    fn apply(&mut self, (): &()) {
        self.0 = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs();
    }

    fn snapshot(&self) -> u64 {
        self.0
    }

    fn restore(&mut self, seconds: u64) {
        self.0 = seconds;
    }
}

#[test]
#[should_panic(expected = "`apply` is not deterministic")]
fn a_clock_in_seconds_is_found() {
    Cluster::builder().machine(LastLogin::default).test(|cluster| cluster.clients::<1>()[0].call(()));
}
