//! What it takes for a bug to happen: the faults of its schedule, and whether the course's tests inject such faults.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::engine::action::Action;
use crate::engine::client_action::ClientAction;
use crate::raft::Micros;
use crate::report::words::list;
use crate::scenario::HostFault;
use crate::sim::{self, Handling, SettingsChange};

use super::in_tests::{Difference, Tester};
use super::schedule::{SCHEDULE_HOP, Schedule};

/// The most likely comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum Likelihood {
    NoFault,
    /// Only faults that the course's own tests inject.
    TestFaults,
    /// Faults that those tests don't inject, or any faults if the program belongs to no course.
    OtherFaults,
}

/// What a protocol's settings add to the actions of a schedule.
#[derive(Default)]
pub struct Conditions {
    /// None if the program belongs to no course.
    pub tester: Option<&'static Tester>,
    /// The settings that the course's tests never use.
    pub differences: BTreeSet<Difference>,
    /// A fault of the course's tests that is a setting, such as "an unreliable network".
    pub fault: Option<&'static str>,
}

impl Conditions {
    /// Everything that the settings and the schedule do, and the course's tests don't.
    pub fn all_differences(&self, schedule: &Schedule) -> BTreeSet<Difference> {
        let mut all = self.tester.map_or_default(|tester| tester.differences(schedule));
        all.extend(&self.differences);
        all
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Crash,
    Restart,
    Pause,
    Partition,
    CutLinks,
    ClerkCutOff,
    Loss,
    Delay,
    Duplication,
}

impl Fault {
    fn of(action: &Action, replicas: u8) -> Vec<Self> {
        let fault = match action {
            Action::Scenario(sim::Action::Tune(change)) => return Self::of_settings_change(change),
            Action::Scenario(sim::Action::Crash(_) | sim::Action::CrashTorn(_)) => Self::Crash,
            Action::Scenario(sim::Action::Restart(_)) => Self::Restart,
            Action::Scenario(sim::Action::Host(_, HostFault::Pause)) => Self::Pause,
            Action::Scenario(sim::Action::Isolate(_) | sim::Action::Partition(_))
            | Action::ConnectOnly { .. } => Self::Partition,
            Action::Scenario(sim::Action::Cut(_)) => Self::CutLinks,
            Action::Client(ClientAction::Reach { replicas: reached, .. })
                if reached.len() < usize::from(replicas) =>
            {
                Self::ClerkCutOff
            }
            Action::Scenario(sim::Action::Message(_, Handling::Drop)) => Self::Loss,
            Action::Scenario(sim::Action::Message(_, Handling::Duplicate)) => Self::Duplication,
            Action::Scenario(sim::Action::Message(..))
            | Action::Hold(_)
            | Action::Client(ClientAction::HoldRequest(_)) => Self::Delay,
            _ => return Vec::new(),
        };
        vec![fault]
    }

    fn of_settings_change(change: &SettingsChange) -> Vec<Self> {
        let mut faults = Vec::new();
        if change.loss > Some(0.0) {
            faults.push(Self::Loss);
        }
        if change.latency.is_some_and(|(_, max)| max > SCHEDULE_HOP) {
            faults.push(Self::Delay);
        }
        if change.duplication > Some(0.0) {
            faults.push(Self::Duplication);
        }
        faults
    }

    fn words(self, count: usize) -> String {
        let (one, many) = match self {
            Self::Crash => ("a crash", "crashes"),
            Self::Restart => ("a restart", "restarts"),
            Self::Pause => ("a pause", "pauses"),
            Self::Partition => ("a partition", "partitions"),
            Self::CutLinks => return "cut links".into(),
            Self::ClerkCutOff => return "a clerk that can't reach every server".into(),
            Self::Loss => return "lost messages".into(),
            Self::Delay => return "delayed messages".into(),
            Self::Duplication => return "duplicated messages".into(),
        };
        if count == 1 { one.into() } else { format!("{count} {many}") }
    }
}

/// None for a difference that is an action, which [`Fault`] names.
const fn setting_words(difference: Difference) -> Option<&'static str> {
    match difference {
        Difference::SlowService => Some("a slow service"),
        Difference::SmallState => Some("a small maxraftstate"),
        Difference::UnevenSnapshots => Some("snapshots at different indexes"),
        Difference::UnputKeys => Some("gets of keys that were never written"),
        Difference::AmongOurs => Some("built-in replicas as peers"),
        _ => None,
    }
}

/// The faults of a schedule up to some moment.
pub struct Faults {
    pub likelihood: Likelihood,
    pub count: usize,
    words: Vec<String>,
    /// "the lab's tests"
    tests: Option<&'static str>,
}

impl Faults {
    pub fn until(end: Micros, schedule: &Schedule, conditions: &Conditions) -> Self {
        let script = schedule.script.iter().filter(|timed| timed.at <= end).cloned().collect();
        let so_far = Schedule::new(schedule.seed, schedule.replicas, script);
        let mut counts = BTreeMap::<Fault, usize>::new();
        for fault in so_far.script.iter().flat_map(|timed| Fault::of(&timed.action, so_far.replicas)) {
            *counts.entry(fault).or_default() += 1;
        }
        let settings = conditions.differences.iter().filter_map(|&difference| setting_words(difference));
        let mut words = Vec::from_iter(settings.chain(conditions.fault).map(String::from));
        let count = words.len() + counts.values().sum::<usize>();
        words.extend(counts.into_iter().map(|(fault, count)| fault.words(count)));
        let likelihood = if count == 0 {
            Likelihood::NoFault
        } else if conditions.tester.is_some() && conditions.all_differences(&so_far).is_empty() {
            Likelihood::TestFaults
        } else {
            Likelihood::OtherFaults
        };
        Self { likelihood, count, words, tests: conditions.tester.map(|tester| tester.name) }
    }

    /// A sentence without its period. `best` is the likelihood of the mildest schedule that has shown the same bug.
    pub fn sentence(&self, best: Likelihood) -> String {
        let with = format!("Happens with {}", list(&self.words));
        match (best.min(self.likelihood), self.tests) {
            (Likelihood::NoFault, _) => "Happens without any fault".into(),
            (_, None) => with,
            (Likelihood::OtherFaults, Some(tests)) => format!("{with}, in a way that {tests} don't try"),
            (_, Some(tests)) if self.likelihood == Likelihood::TestFaults => format!("{with}, as in {tests}"),
            (_, Some(tests)) => format!("{with}, and also with faults like those in {tests}"),
        }
    }
}

/// What it takes for a bug to happen, as far as the search has seen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Trigger {
    /// That of the mildest schedule that has shown the bug, which need not be the reported one.
    pub likelihood: Likelihood,
    /// How many faults come before the bug in the reported schedule.
    pub faults: usize,
    /// How many schedules are known to show the bug. Another bug may have hidden it in more.
    pub schedules: usize,
    /// One sentence.
    pub text: String,
}
