//! What the search, the page and the command line ask of a protocol. `web/debugger/ARCHITECTURE.md` says how to add one.

use std::collections::BTreeMap;

use crate::json::BadInput;
use crate::observe::variables::Meaning;
use crate::observe::visibility::Visibility;
use crate::report::actions::{ActionLine, Wording};
use crate::report::findings::BugReport;
use crate::run::{Run, RunSetup};

use super::cases::{Case, FaultKind};
use super::in_tests::InTests;
use super::like::Like;
use super::schedule::Schedule;
use super::trial::{Trial, TrialOutcome, TrialPlan};
use super::trigger::Conditions;

/// A value of a protocol holds its settings for a run. The methods that make a schedule are called on a copy, and adjust
/// these settings to that schedule.
pub trait Protocol {
    /// # Errors
    /// Why the protocol cannot run with its settings and this many replicas.
    fn wording(&self, replicas: u8) -> Result<Wording, BadInput>;

    /// # Errors
    /// What is wrong with the setup, and where.
    fn run(&self, setup: &RunSetup, records: bool) -> Result<Run, BadInput>;

    /// # Errors
    /// What is wrong with the setup or an action, and where.
    fn trial(&self, plan: TrialPlan) -> Result<Trial, BadInput>;

    /// The schedule without faults whose run shows what the adapter can see of a program, if it needs one.
    fn baseline(&mut self) -> Option<Schedule> {
        None
    }

    /// The smallest schedule that shows a cluster without a leader, if shrinking to it would take long.
    fn smallest_stall(&self) -> Option<Schedule> {
        None
    }

    /// The trial that shows whether a program reads back what it wrote, if its tests never restart it.
    fn probe(&mut self) -> Option<TrialPlan> {
        None
    }

    /// Decides what a search tries after the baseline run. `faults` are those that a person has allowed.
    fn scope(&mut self, baseline: Option<&TrialOutcome>, faults: Vec<FaultKind>) -> Scope;

    /// The `nth` schedule of a search. With a `case`, all schedules build that one.
    fn draw(&mut self, nth: usize, faults: &[FaultKind], case: Option<Case>) -> Schedule;

    /// Finds a test of the course by its name, and adjusts the settings to it.
    ///
    /// # Errors
    /// Which tests are known.
    fn like(&mut self, _test: &str) -> Result<Like, String> {
        Err("this protocol has no tests".into())
    }

    /// The `nth` schedule of a search that concentrates on one test.
    fn draw_like(&mut self, nth: usize, like: &Like) -> Schedule {
        self.draw(nth, &like.faults, None)
    }

    /// A schedule that measures the `nth` limit of that test, or of all tests; none after the last. Settings that measure
    /// a limit already keep to that one.
    fn measure(&mut self, _nth: usize, _: Option<&Like>) -> Option<Schedule> {
        None
    }

    /// Makes the settings simpler in the `nth` of [`Style::simplifications`] ways.
    fn simplify(&mut self, _nth: usize, _: &Schedule) {}

    /// Turns off the faults that are settings, and no actions.
    fn drop_own_faults(&mut self) {}

    /// Keeps [`TrialOutcome::faults_end`] with the actions of that trial.
    fn end_faults(&mut self, _at: u64) {}

    /// What happens in a schedule without being one of its actions.
    fn own_events(&self) -> Vec<ActionLine> {
        Vec::new()
    }

    /// The course's tests, and what these settings add to the faults of a schedule.
    fn conditions(&self, _: &Schedule) -> Conditions {
        Conditions::default()
    }

    /// How the course's own tests would show a bug that this schedule has found.
    fn in_tests(&self, _: &BugReport, _: &Schedule) -> Option<InTests> {
        None
    }

    fn style(&self) -> Style {
        Style::default()
    }
}

/// What a search tries and watches on one program.
#[derive(Default)]
pub struct Scope {
    pub faults: Vec<FaultKind>,
    /// None if the monitor's rules are off, as in the steps of "Write Raft".
    pub visibility: Option<Visibility>,
    /// The program's variable for each part of Raft's state that was found.
    pub variables: BTreeMap<Meaning, String>,
    /// The last part of the assignment that the search tries, if the assignment has parts.
    pub part: Option<String>,
    /// Whether the baseline run has a finding that the search should report.
    pub baseline_fails: bool,
    /// Notes for every result, for one without a finding, and for one without progress.
    pub note: Option<String>,
    pub note_on_pass: Option<&'static str>,
    pub note_on_stall: Option<&'static str>,
    /// What happens to a log that the adapter cannot follow, as the rest of a sentence about "a log".
    pub lost_log: &'static str,
}

/// How the search treats the schedules of a protocol.
#[derive(Clone, Copy, Default)]
pub struct Style {
    /// Whether a run ends by itself soon after its faults. Such runs are short, so the search does not cut them off.
    pub ends_by_itself: bool,
    /// Whether a run mostly stays the same when an action moves a little or a pair of actions goes.
    pub is_robust: bool,
    /// The first replica that shrinking may take out of the cluster.
    pub first_removable: Option<u8>,
    pub simplifications: usize,
    /// Whether the run measures a limit of a test.
    pub measures: bool,
    /// Whether the checks blame a crash for any bug that follows one.
    pub blames_crashes: bool,
}
