//! Finds the actions that a test asks for, and that take effect in none of its runs.
//!
//! One run proves nothing: a fault for the leader can come while nobody leads.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::panic::Location;

use playground_sim::json::millis;
use playground_sim::scenario::{Action, write_action};

use crate::errors::Refused;
use crate::panics::{fail, place_of};

use super::Driver;

/// What is known right after an action.
pub(super) enum ActionOutcome {
    Done,
    /// It has started the fault with this number, which may hit later, or never.
    Started(u64),
    NoEffect(String),
}

/// Names an action across the runs of a test.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Origin {
    /// Its place among the scenario's actions.
    Scenario(usize),
    /// The test's line, and the action's name.
    Test(&'static Location<'static>, &'static str),
}

/// The actions of one run whose effect the test could not see at once.
#[derive(Default)]
pub(super) struct Asked {
    /// The outcomes of the scenario's actions so far.
    scripted: RefCell<Vec<ActionOutcome>>,
    /// The faults that the test has started, with their numbers.
    started: RefCell<Vec<(Origin, u64)>>,
}

impl Asked {
    pub(super) fn scripted_count(&self) -> usize {
        self.scripted.borrow().len()
    }

    pub(super) fn note_scripted(&self, outcome: ActionOutcome) {
        self.scripted.borrow_mut().push(outcome);
    }
}

impl Driver {
    /// Runs an action that the test itself asks for. If that starts a fault, returns the fault's number.
    #[track_caller]
    pub(crate) fn act_for_test(&self, action: Action) -> Result<Option<u64>, Refused> {
        let origin = Origin::Test(Location::caller(), action.name());
        self.give_way_to_test();

        match self.run_action(action) {
            (_, ActionOutcome::Done) => Ok(None),
            (_, ActionOutcome::NoEffect(reason)) => {
                self.note_refused_action();
                Err(Refused(reason))
            }
            (_, ActionOutcome::Started(fault)) => {
                self.asked.started.borrow_mut().push((origin, fault));
                Ok(Some(fault))
            }
        }
    }

    fn why_no_hit(&self, fault: u64) -> Option<String> {
        let advice = || {
            format!(
                "It had hit nothing when the test ended, at {} ms. Give it more time, for example with sleep_ms",
                self.now()
            )
        };
        (!self.cluster().has_fault_hit(fault)).then(advice)
    }

    fn why_scripted_had_no_effect(&self, nth: usize) -> Option<String> {
        match self.asked.scripted.borrow().get(nth) {
            Some(ActionOutcome::Done) => None,
            Some(&ActionOutcome::Started(fault)) => self.why_no_hit(fault),
            Some(ActionOutcome::NoEffect(reason)) => Some(reason.clone()),
            None => Some(format!(
                "The test ended before that, at {} ms. Wait for the action, for example with sleep_ms",
                self.now()
            )),
        }
    }
}

/// For each action, the message with which the test fails. It is `None` once the action has taken effect in a run.
#[derive(Default)]
pub(crate) struct Effects(BTreeMap<Origin, Option<String>>);

impl Effects {
    /// Adds a run that has passed.
    pub(crate) fn add(&mut self, driver: &Driver) {
        // The test has caught the panic of a broken invariant, after which no action could run.
        if driver.violated.get().is_some() {
            return;
        }

        for nth in 0..driver.scenario.script.len() {
            self.note(driver, Origin::Scenario(nth), driver.why_scripted_had_no_effect(nth));
        }
        for &(origin, fault) in driver.asked.started.borrow().iter() {
            self.note(driver, origin, driver.why_no_hit(fault));
        }
    }

    fn note(&mut self, driver: &Driver, origin: Origin, reason: Option<String>) {
        let Some(reason) = reason else {
            self.0.insert(origin, None);
            return;
        };

        self.0.entry(origin).or_insert_with(|| {
            let action = match origin {
                Origin::Test(line, name) => format!("`{name}` ({})", place_of(line)),
                Origin::Scenario(nth) => {
                    let timed = &driver.scenario.script[nth];
                    format!(
                        "the scenario's action {} at {} ms",
                        write_action(&timed.action),
                        millis(timed.at)
                    )
                }
            };
            Some(format!("{action} took effect in no run. With seed {}: {reason}", driver.scenario.seed))
        });
    }

    /// Fails the test if an action has never taken effect.
    #[track_caller]
    pub(crate) fn check(&self) {
        if let Some(message) = self.0.values().flatten().next() {
            fail!("{message}");
        }
    }
}
