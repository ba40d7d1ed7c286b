//! Fails a test that has passed every run, but has tested nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::Location;

use playground_sim::scenario::Layout;

use crate::driver::{Driver, Effects};
use crate::panics::{ensure, fail, place_of};

use super::FaultSettings;
use super::turns::Turns;

/// What the runs that have passed have done.
#[derive(Default)]
pub(crate) struct Evidence {
    runs: usize,
    effects: Effects,
    turns: Turns,
    /// For each name in a call of `sometimes`, its line and whether its condition has held.
    conditions: BTreeMap<String, (&'static Location<'static>, bool)>,
    has_acted: bool,
    has_had_a_target: bool,
    has_injected_a_fault: bool,
    has_answered_a_task: bool,
    /// A request that has timed out in the first run, although that run had no fault at all.
    timed_out_without_fault: Option<(&'static Location<'static>, u64)>,
}

impl Evidence {
    pub(crate) fn add(&mut self, driver: &Driver) {
        self.runs += 1;
        self.effects.add(driver);
        self.turns.add(driver);

        for (name, (line, has_held)) in driver.conditions.take() {
            self.conditions.entry(name).or_insert((line, false)).1 |= has_held;
        }

        self.has_acted |= !driver.actions.borrow().is_empty();

        let faults = &driver.faults;
        self.has_had_a_target |= faults.has_a_target();
        self.has_injected_a_fault |= !faults.hits.borrow().is_empty();
        self.has_answered_a_task |= faults.has_answered_a_task.get();

        if self.runs == 1 && !has_own_faults(driver) {
            self.timed_out_without_fault = faults.unanswered.get();
        }
    }

    /// The checks for a test with faults. `other_requests` are those that a pinned fault does not name.
    #[track_caller]
    pub(super) fn check_faults(&self, settings: &FaultSettings, other_requests: &BTreeSet<String>) {
        let nothing = format!("{} has tested nothing", settings.call());

        ensure!(
            self.has_had_a_target,
            "{nothing}, because no task sent a request before the test ended or called stop_faults. Only the requests \
             of tasks get faults, so run your program with `client.spawn(program)`"
        );

        if let Some((line, ms)) = self.timed_out_without_fault.filter(|_| !self.has_answered_a_task) {
            fail!(
                "{nothing}, because every request of a task times out, even without a fault. The one at {} has a \
                 timeout of {ms} ms",
                place_of(line)
            );
        }

        if self.has_injected_a_fault {
            return;
        }
        match &settings.pinned {
            Some(pinned) => fail!(
                "{nothing}, because no task sends a request with {:?} that Fault::{:?} can hit. The other requests are \
                 {other_requests:?}",
                pinned.words,
                pinned.fault
            ),
            None if settings.left_out.is_empty() => fail!(
                "{nothing}, because no fault could start before the tasks were crashed or the test ended. Give them \
                 time, for example with sleep_ms"
            ),
            None => fail!(
                "{nothing}, because no kind of fault that is left can hit this program. For example, only a task of \
                 `spawn_restarting` can die"
            ),
        }
    }

    /// The check for a test with generated inputs.
    #[track_caller]
    pub(super) fn check_inputs(&self) {
        ensure!(
            self.has_acted,
            "test_with has tested nothing, because none of its runs has sent a request or a fault"
        );
    }

    #[track_caller]
    pub(crate) fn check(&self, has_generated_inputs: bool) {
        // Clients take turns on purpose in a script with one run, or if the input says whose turn it is.
        if self.runs > 1 && !has_generated_inputs {
            self.turns.check();
        }
        self.effects.check();

        if let Some((name, (line, _))) = self.conditions.iter().find(|(_, (_, has_held))| !has_held) {
            fail!("{name:?} ({}) was true in none of the test's {} runs", place_of(line), self.runs);
        }
    }
}

/// Whether the test or its scenario harms the cluster, so that it may expect timeouts.
fn has_own_faults(driver: &Driver) -> bool {
    let scenario = &driver.scenario;

    driver.faults.test_actions.get() > 0
        || !scenario.script.is_empty()
        || scenario.network.loss > 0.0
        || scenario.layout != Layout::default()
}
