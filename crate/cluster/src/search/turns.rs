//! Notices tasks that were meant to race, but take turns in every run.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::Location;

use playground_sim::scenario::ClientId;

use crate::driver::Driver;
use crate::panics::{fail, place_of};

/// What is known about each line that spawns tasks.
#[derive(Default)]
pub(super) struct Turns(BTreeMap<&'static Location<'static>, Spawns>);

#[derive(Default)]
struct Spawns {
    /// Whether one run has spawned tasks for several clients here.
    is_for_several: bool,
    have_overlapped: bool,
}

impl Turns {
    pub(super) fn add(&mut self, driver: &Driver) {
        // Tasks with one of the test's faults between them, such as a restart, take turns on purpose.
        let mut clients: BTreeMap<(&Location<'_>, u32), BTreeSet<ClientId>> = BTreeMap::new();

        for (task, has_overlapped) in driver.executor.overlaps() {
            let of_line = clients.entry((task.spawned_at, task.after_actions)).or_default();
            of_line.insert(task.client);

            let spawns = self.0.entry(task.spawned_at).or_default();
            spawns.is_for_several |= of_line.len() > 1;
            spawns.have_overlapped |= has_overlapped;
        }
    }

    #[track_caller]
    pub(super) fn check(&self) {
        let Some((line, _)) =
            self.0.iter().find(|(_, spawns)| spawns.is_for_several && !spawns.have_overlapped)
        else {
            return;
        };

        fail!(
            "nothing has raced: {} spawns tasks for several clients, but in every run, each has ended before the next \
             starts. Spawn all tasks before you wait for one. An iterator is lazy, so collect it first. To take turns on \
             purpose, call `spawn` on a line of its own for each client, or mark your helper with #[track_caller]",
            place_of(line)
        );
    }
}
