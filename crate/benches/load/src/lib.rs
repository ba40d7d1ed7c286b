//! Runs one side of the bench `speed` under one load.
//!
//! Both sides run five replicas in one thread, and get the same commands. They encode and decode every message, and
//! compact their logs equally often.

mod commands;
#[cfg(not(target_arch = "wasm32"))]
mod native;
#[cfg(target_arch = "wasm32")]
#[path = "../../../src/wasm/bridge/room.rs"]
mod room;
#[cfg(target_arch = "wasm32")]
mod wasm;

use std::hash::{DefaultHasher, Hash, Hasher};

pub use commands::{Commands, DELETE, IN_SESSION, OPEN_SESSION, PUT};
#[cfg(not(target_arch = "wasm32"))]
pub use native::main;
#[cfg(target_arch = "wasm32")]
pub use wasm::main;

pub const REPLICAS: u8 = 5;

/// One side's replicas, of which the first leads.
pub trait Cluster {
    /// Proposes the next `count` commands together, and delivers messages until there are none.
    fn propose(&mut self, commands: &mut Commands, count: usize);

    /// The last index that each replica has applied.
    fn applied(&self) -> Vec<u64>;

    /// The last replica's keys and values, in order.
    fn pairs(&self) -> Vec<(&[u8], &[u8])>;
}

/// Creates a cluster with a leader. Each replica takes a snapshot whenever it has applied this many entries.
pub type NewCluster = fn(snapshot_interval: u64) -> Box<dyn Cluster>;

/// A cluster under a load.
struct Run {
    cluster: Box<dyn Cluster>,
    commands: Commands,
    batch_len: usize,
    command_count: usize,
}

impl Run {
    /// The numbers come from `Load::arguments` in `crate/xtask/src/bench/speed.rs`.
    fn new(new_cluster: NewCluster, [kind, keys, batch_len, value_len, command_count]: [u32; 5]) -> Self {
        // A log may grow until it is as large as the store.
        let snapshot_interval = keys.max(10_000);

        Self {
            cluster: new_cluster(snapshot_interval.into()),
            commands: Commands::new(kind, keys, value_len as usize),
            batch_len: batch_len as usize,
            command_count: command_count as usize,
        }
    }

    /// The part that is timed.
    fn apply_all(&mut self, mut before_batch: impl FnMut()) {
        for first in (0..self.command_count).step_by(self.batch_len) {
            before_batch();
            self.cluster.propose(&mut self.commands, self.batch_len.min(self.command_count - first));
        }
    }

    /// Checks that every replica has applied every command, and returns a hash to compare with the other side's.
    fn hash_of_pairs(&self) -> u32 {
        // The leader's no-op comes before the commands.
        assert_eq!(self.cluster.applied(), [1 + self.command_count as u64; REPLICAS as usize]);

        let mut hasher = DefaultHasher::new();
        self.cluster.pairs().hash(&mut hasher);
        hasher.finish() as u32
    }
}
