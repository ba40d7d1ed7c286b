//! The settings of a run in the CS 3700 protocol, and what the search does with them.

use serde::{Deserialize, Serialize};

use crate::json::BadInput;
use crate::observe::variables::Meaning;
use crate::raft::{Micros, NodeSet};
use crate::report::actions::{Requests, Wording};
use crate::report::findings::BugReport;
use crate::rules::conformance::{Check, Conformance};
use crate::rules::stalls::requests::RequestWatch;
use crate::run::adapter::Baseline;
use crate::run::observer::Observer;
use crate::run::{Run, RunSetup};
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::in_tests::{Difference, InTests};
use crate::schedules::protocol::{Protocol, Scope, Style};
use crate::schedules::schedule::{SCHEDULE_HOP, Schedule, empty_test, is_brief, splits_votes};
use crate::schedules::targeted::Stage;
use crate::schedules::trial::{Purpose, Trial, TrialOutcome, TrialPlan};
use crate::schedules::trigger::Conditions;
use crate::sim::Action;

use super::adapter::{Cs3700Adapter, FIRST, LOOPBACK};
use super::baseline::{BaselineRun, Chosen};
use super::diagnosis::WINDOW;
use super::ending::ByRequests;
use super::inspector::Inspector;
use super::layout::Layout;
use super::like;
use super::ours::Ours;
use super::schedules::{self, REPLICAS};
use super::step_scripts::of_step;
use super::symptoms::{TESTER, symptom};
use super::timer::Timer;
use crate::engine::action::TimedAction;
use crate::kv::Op;
use crate::schedules::like::Like;

/// In µs. Programs are tuned to the CS 3700 network, which is far faster than that of a schedule.
const BASELINE_HOP: u32 = 2_000;

const BASELINE: &[Stage] =
    &[|run| run.serves(10), |run| run.act(Action::Crash(run.targets.old)), |run| run.serves(6)];

/// With the monitor's rules on, a case is given up at this time, since a stall must be confirmed before the test ends.
const DEADLINE_WITH_RULES: Micros = Micros(10_000_000);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct Cs3700 {
    /// Whether only the first replica runs the program, among ours.
    pub among_ours: bool,
    /// Makes the run a schedule, which CS 3700 does not judge. Among ours, the first replica has to pass these checks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub checks: Option<Vec<Check>>,
    /// Turns the monitor's rules and the targeted schedules on, which a step of "Write Raft" does not. It holds the
    /// variables that a person has pointed at.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional, type = "Record<string, string>"))]
    pub variables: Option<Chosen>,
    /// Whether clients also get keys that nobody has put, which CS 3700 never does.
    pub unput_keys: bool,
    /// Whether a trial ends soon after its faults. A stored schedule has the actions of that trial, and runs on.
    pub is_brief: bool,
}

impl Cs3700 {
    pub fn of_schedule(among_ours: bool, checks: &[Check]) -> Self {
        Self { among_ours, checks: Some(checks.to_vec()), ..Self::default() }
    }

    /// A random schedule for a cluster of this size. Only the Rust lab tries other sizes than five.
    pub fn draw_for(&self, size: u8, seed: u64, faults: &[FaultKind]) -> Schedule {
        let drawn = schedules::drawn_for(size, seed, self.among_ours, faults);
        if self.variables.is_some() { schedules::for_monitor(drawn, self.unput_keys) } else { drawn }
    }

    fn is_step(&self) -> bool {
        self.checks.as_ref().is_some_and(|checks| !checks.is_empty())
    }

    /// None if the monitor's rules are off.
    fn layout(&self, baseline: Option<&Baseline>) -> Option<Layout> {
        if !self.among_ours {
            return baseline?.read();
        }
        let why = "the other replicas are built in and have their own variables";
        let layout =
            Layout { missing: Meaning::ALL.map(|meaning| (meaning, why.into())).into(), ..Layout::default() };
        (self.variables.is_some() && self.checks.is_some() && !self.is_step()).then_some(layout)
    }

    fn start(
        &self,
        setup: &RunSetup,
        records: bool,
        baseline_run: Option<BaselineRun>,
    ) -> Result<Run, BadInput> {
        let (mut adapter, layout) =
            (Cs3700Adapter::new(&setup.test, setup.seed)?, self.layout(setup.baseline.as_ref()));
        let observer =
            Observer::new(adapter.names.clone(), layout.as_ref().map_or_default(Layout::visibility), records);
        let (names, checks) = (adapter.names.clone(), self.checks.as_deref().unwrap_or_default());
        adapter.conformance =
            (self.among_ours && self.is_step()).then(|| Conformance::new(FIRST, names.all(), checks));
        adapter.request_watch =
            (layout.is_some() && !self.among_ours).then(|| RequestWatch::new(names.replicas.len()));
        (adapter.inspector, adapter.baseline_run) =
            (layout.map(|layout| Inspector::new(layout, &names)), baseline_run);
        adapter.is_schedule = self.checks.is_some();
        adapter.among_ours = self.among_ours;
        let mut run = Run::new(
            adapter,
            observer,
            setup,
            if self.checks.is_some() { SCHEDULE_HOP } else { LOOPBACK },
            0,
        );
        for id in names.all().without(NodeSet::only(FIRST)).iter() {
            if let Some(process) = run.processes.get(id).filter(|_| self.among_ours) {
                process.native = Some(Box::new(Ours::new(&names, id, setup.seed, self)));
            }
        }
        Ok(run)
    }
}

impl Protocol for Cs3700 {
    fn wording(&self, replicas: u8) -> Result<Wording, BadInput> {
        Ok(Wording {
            names: Cs3700Adapter::new(&empty_test(replicas), 1)?.names,
            requests: Requests::OfAnyClient,
        })
    }

    fn run(&self, setup: &RunSetup, records: bool) -> Result<Run, BadInput> {
        self.start(setup, records, None)
    }

    fn trial(&self, mut plan: TrialPlan) -> Result<Trial, BadInput> {
        let is_baseline = plan.purpose == Purpose::Baseline;
        plan.setup.hop = is_baseline.then_some(BASELINE_HOP).or(plan.setup.hop);
        let baseline_run = is_baseline.then(|| BaselineRun::new(self.variables.clone().unwrap_or_default()));
        let has_rules = self.layout(plan.setup.baseline.as_ref()).is_some();
        let (mut run, ending) = (
            self.start(&plan.setup, false, baseline_run)?,
            ByRequests::new(self.checks.is_some(), has_rules, self.is_brief),
        );
        if has_rules {
            run.observer.activity.span = WINDOW;
        }
        // Only a traced run has the line that sets the timer, and watching a variable takes time.
        if let Some(adapter) = run.adapter_as_mut::<Cs3700Adapter>().filter(|_| plan.traces) {
            adapter.timer =
                adapter.inspector.as_ref().map(|inspector| inspector.layout.timer.clone()).map(Timer::new);
        }
        let mut trial = Trial::new(run, plan, ending, is_baseline.then_some(BASELINE))?;
        trial
            .targeted
            .iter_mut()
            .filter(|_| has_rules)
            .for_each(|targeted| targeted.deadline = DEADLINE_WITH_RULES);
        Ok(trial)
    }

    fn baseline(&mut self) -> Option<Schedule> {
        self.checks = Some(Vec::new());
        (self.variables.is_some() && !self.among_ours).then(|| Schedule::new(1, REPLICAS, Vec::new()))
    }

    fn smallest_stall(&self) -> Option<Schedule> {
        Some(schedules::without_faults())
    }

    fn probe(&mut self) -> Option<TrialPlan> {
        *self = Self::of_schedule(self.among_ours, &[]);
        Some(schedules::probe())
    }

    fn scope(&mut self, baseline: Option<&TrialOutcome>, faults: Vec<FaultKind>) -> Scope {
        self.checks.get_or_insert_default();
        let layout = self.layout(baseline.and_then(|outcome| outcome.baseline.as_ref()));
        Scope {
            faults,
            visibility: layout.as_ref().map(Layout::visibility),
            variables: layout.unwrap_or_default().variables,
            note_on_stall: Some(
                "The stall also lasted through 3 s of requests at the course's rate, which the report omits.",
            ),
            lost_log: "seemed to lose its first entries, as in compaction, or had an entry without a term",
            ..Scope::default()
        }
    }

    fn draw(&mut self, nth: usize, faults: &[FaultKind], case: Option<Case>) -> Schedule {
        if self.variables.is_none() {
            return of_step(
                1 + nth as u64,
                self.among_ours,
                self.checks.as_deref().unwrap_or_default(),
                faults,
                case,
            );
        }
        let is_allowed = |kind: &FaultKind| {
            faults.iter().any(|given| given == kind || (given.restarts() && kind.restarts()))
        };
        let all = Case::WITHOUT_SNAPSHOTS.into_iter().chain([Case::CrashAfterCommit]);
        let cases = Vec::from_iter(all.filter(|case| case.recipe().faults.iter().all(is_allowed)));
        // Each case has two variants. The cases come first, since their schedules are short and need little shrinking.
        let block = (2 * cases.len()).max(1);
        let round = if cases.is_empty() { nth } else { nth / (2 * block) * block + nth % block };
        self.is_brief = is_brief(nth);
        if splits_votes(nth) && !self.among_ours && faults.contains(&FaultKind::Cuts) {
            return schedules::with_split_vote(nth as u64);
        }
        if schedules::leaves_bare_majority(nth) && faults.contains(&FaultKind::Crashes) {
            return schedules::with_bare_majority(nth as u64);
        }
        if cases.is_empty() || nth / block % 2 == 1 {
            let drawn = schedules::drawn(1 + round as u64, self.among_ours, faults);
            let drawn = schedules::for_monitor(drawn, self.unput_keys);
            return if self.is_brief { schedules::brief(drawn) } else { drawn };
        }
        Schedule::targeted(1 + (round / cases.len()) as u64, REPLICAS, cases[round % cases.len()])
    }

    fn like(&mut self, test: &str) -> Result<Like, String> {
        like::named(test)
    }

    fn draw_like(&mut self, nth: usize, test: &Like) -> Schedule {
        like::nth(test, nth, self.among_ours, self.unput_keys)
    }

    fn conditions(&self, schedule: &Schedule) -> Conditions {
        let is_get = |timed: &TimedAction| {
            matches!(timed.action.of_scenario(), Some(Action::Request { op: Op::Get { .. }, .. }))
        };
        let unput = (self.unput_keys && schedule.script.iter().any(is_get)).then_some(Difference::UnputKeys);
        let among_ours = self.among_ours.then_some(Difference::AmongOurs);
        Conditions {
            tester: (!self.is_step()).then_some(&TESTER),
            differences: unput.into_iter().chain(among_ours).collect(),
            fault: None,
        }
    }

    fn in_tests(&self, bug: &BugReport, schedule: &Schedule) -> Option<InTests> {
        let differences = self.conditions(schedule).all_differences(schedule);
        (!self.is_step()).then(|| TESTER.describe(&symptom(bug), differences))
    }

    fn style(&self) -> Style {
        // Only a step is asked to work with fewer replicas: CS 3700 always has five, and many programs count on that.
        let first_removable = self.is_step().then_some(self.among_ours.into());
        Style { is_robust: true, first_removable, blames_crashes: self.is_step(), ..Style::default() }
    }
}
