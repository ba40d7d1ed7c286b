//! The settings of a run of a service, and what the search does with them.

use serde::{Deserialize, Serialize};

use crate::json::{BadInput, Json};
use crate::observe::visibility::{Need, Visibility};
use crate::protocols::mit::LabPart;
use crate::raft::Micros;
use crate::report::actions::{ActionLine, Requests, Wording};
use crate::report::findings::{BugReport, Severity};
use crate::rules::finding::Finding;
use crate::run::adapter::Baseline;
use crate::run::observer::Observer;
use crate::run::recovery::Recovery;
use crate::run::{Run, RunSetup};
use crate::schedules::by_recovery::ByRecovery;
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::in_tests::{Difference, InTests};
use crate::schedules::like::Like;
use crate::schedules::protocol::{Protocol, Scope, Style};
use crate::schedules::schedule::{SCHEDULE_HOP, Schedule};
use crate::schedules::trial::{Purpose, Trial, TrialOutcome, TrialPlan};
use crate::schedules::trigger::Conditions;

use super::adapter::{KvAdapter, ServiceProfile, names};
use super::cases::stages_of;
use super::layers::{bugs_of, flaws_behind};
use super::like::Test;
use super::recovery::{MAX_RAFT_STATE, RECOVERY};
use super::schedules::{self, Abilities, Drawn};
use super::speed::{self, Speed};
use super::symptoms::{TESTER, symptom};

/// The latest end of the faults that a file may ask for, in µs.
const LATEST_END: u64 = 60_000_000;

/// The lab's reliable network takes no time, so a run that measures the speed takes hardly any.
const MEASURED_HOP: Micros = Micros(200);

/// The faults end this long after the last action, or after a finding that cuts a targeted run short. In µs.
const SOON: u64 = 1_000_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Kv {
    /// None for the lab's −1: no snapshots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_raft_state: Option<u32>,
    /// When all faults end, in µs; none in free play.
    #[serde(rename = "calm", skip_serializing_if = "Option::is_none")]
    pub faults_end: Option<u64>,
    /// The run measures the speed, with operations of its own.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub speed: bool,
    /// Only the search knows these, and only its choice of schedules depends on them.
    #[serde(skip)]
    abilities: Abilities,
}

impl Kv {
    fn adopt(&mut self, Drawn { schedule, max_raft_state, faults_end_ms }: Drawn) -> Schedule {
        (self.max_raft_state, self.faults_end, self.speed) =
            (max_raft_state, Some(1_000 * faults_end_ms), false);
        schedule
    }
}

fn visibility_of(profile: &ServiceProfile, has_failed: bool) -> Visibility {
    let mut visibility = profile.raft.visibility(LabPart::D, has_failed);
    let more = [
        (Need::Service, true),
        (Need::Versions, profile.has_versions),
        (Need::Snapshots, profile.takes_snapshots),
    ];
    more.into_iter().filter(|&(_, is_seen)| is_seen).for_each(|(need, _)| visibility.add(need, None));
    visibility
}

impl Protocol for Kv {
    fn wording(&self, replicas: u8) -> Result<Wording, BadInput> {
        let refuse = |key: &str, why: &str| Err(BadInput::new(format!("program.test.{key}"), why.into()));
        if !(3..=5).contains(&replicas) {
            refuse("replicas", "must be 3 to 5")
        } else if self.faults_end > Some(LATEST_END) {
            refuse("kv.calm", "must be at most 60 s")
        } else if self.max_raft_state.is_some_and(|max| !(1..=1_000_000).contains(&max)) {
            refuse("kv.maxRaftState", "must be 1 to 1000000")
        } else {
            Ok(Wording { names: names(replicas), requests: Requests::OfNamedClients })
        }
    }

    fn run(&self, setup: &RunSetup, records: bool) -> Result<Run, BadInput> {
        let count = match Json::parse(&setup.test)?.get("replicas") {
            Some(Json::Number(count)) => {
                count.as_u64().and_then(|count| u8::try_from(count).ok()).unwrap_or_default()
            }
            _ => 0,
        };
        let (names, profile) =
            (self.wording(count)?.names, setup.baseline.as_ref().and_then(Baseline::read::<ServiceProfile>));
        let visibility = visibility_of(profile.as_ref().unwrap_or(&ServiceProfile::default()), false);
        let raft = profile.map(|profile| profile.raft);
        let mut recovery = Recovery::new(RECOVERY, self.faults_end.map(Micros));
        let mut adapter = KvAdapter::new(count, self.max_raft_state, raft, records);
        if self.speed {
            adapter.speed = Some(Speed::default());
            recovery.next_round = Micros::ZERO;
        }
        let (observer, hop) =
            (Observer::new(names, visibility, records), if self.speed { MEASURED_HOP } else { SCHEDULE_HOP });
        let mut run = Run::new(adapter, observer, &RunSetup { hop: None, ..setup.clone() }, hop, 1);
        run.processes.clients_share_one = true;
        run.recovery = Some(recovery);
        Ok(run)
    }

    fn trial(&self, plan: TrialPlan) -> Result<Trial, BadInput> {
        let run = Self { faults_end: plan.case.map(|_| LATEST_END).or(self.faults_end), ..*self }
            .run(&plan.setup, false)?;
        // A broken rule of Raft must not keep the baseline run from showing the service.
        let is_baseline = plan.purpose == Purpose::Baseline;
        let plan = TrialPlan { goes_on: plan.goes_on || is_baseline, ..plan };
        let stages = plan.case.map(stages_of);
        let mut trial = Trial::new(run, plan, ByRecovery { soon: SOON, outcome, late_findings }, stages)?;
        // The stages choose their targets themselves.
        trial.targeted.iter_mut().for_each(|targeted| targeted.stage = Some(0));
        Ok(trial)
    }

    fn baseline(&mut self) -> Option<Schedule> {
        Some(self.adopt(schedules::baseline()))
    }

    fn scope(&mut self, baseline: Option<&TrialOutcome>, _: Vec<FaultKind>) -> Scope {
        let profile: ServiceProfile =
            baseline.and_then(|outcome| outcome.baseline.as_ref()?.read()).unwrap_or_default();
        let bugs = baseline.map_or(&[][..], |outcome| &outcome.bugs);
        // A run that fails early does not show what is implemented.
        let ends_early = bugs.iter().any(|bug| bug.severity != Severity::Latent);
        let saves = profile.raft.part >= LabPart::C;
        self.abilities =
            Abilities { has_versions: profile.has_versions, saves, takes_snapshots: profile.takes_snapshots };
        let why = match (saves, profile.takes_snapshots) {
            (false, _) => Some("its Raft saved nothing, so restarts and snapshots were skipped"),
            (_, false) => {
                Some("the service did not call Snapshot(index, snapshot), so it was tested without snapshots")
            }
            _ => None,
        };
        Scope {
            faults: self.abilities.faults(),
            visibility: Some(visibility_of(&profile, ends_early)),
            note: profile.raft.note(why.filter(|_| !ends_early)),
            variables: profile.raft.variables,
            part: None,
            baseline_fails: !bugs.is_empty(),
            note_on_pass: Some(
                "This does not replace the lab's own tests, go test -race, or a search on the Raft alone.",
            ),
            note_on_stall: None,
            lost_log: "could not be tracked: its indexes became unclear, as they can after a snapshot",
        }
    }

    fn draw(&mut self, nth: usize, _: &[FaultKind], _: Option<Case>) -> Schedule {
        self.adopt(self.abilities.nth(nth))
    }

    fn like(&mut self, test: &str) -> Result<Like, String> {
        Ok(Test::named(test)?.like())
    }

    fn draw_like(&mut self, nth: usize, like: &Like) -> Schedule {
        let drawn = Test::named(&like.test).map(|test| test.nth(nth, self.abilities));
        self.adopt(drawn.unwrap_or_else(|_| self.abilities.nth(nth)))
    }

    /// The lab has this test twice, without and with snapshots. We measure it with them if the service takes any.
    fn measure(&mut self, nth: usize, like: Option<&Like>) -> Option<Schedule> {
        if !self.speed {
            self.max_raft_state = self.abilities.takes_snapshots.then_some(MAX_RAFT_STATE);
        }
        (self.speed, self.faults_end) = (true, None);
        (nth == 0 && like.is_none_or(|like| like.test == speed::TEST))
            .then(|| Schedule::new(1, 3, Vec::new()))
    }

    /// Without snapshots or with the lab's, and then with an early end of the faults.
    fn simplify(&mut self, nth: usize, schedule: &Schedule) {
        match nth {
            0 => self.max_raft_state = None,
            1 => self.max_raft_state = self.max_raft_state.map(|_| MAX_RAFT_STATE),
            _ => {
                self.faults_end =
                    self.faults_end.min(Some(schedule.script.last().map_or(0, |timed| timed.at.0 + SOON)));
            }
        }
    }

    fn end_faults(&mut self, at: u64) {
        self.faults_end = Some(at);
    }

    fn own_events(&self) -> Vec<ActionLine> {
        if self.speed {
            let text = format!(
                "Once there is a leader, C1 writes x {} times, one write at a time.",
                speed::OPERATIONS
            );
            return vec![ActionLine { at: 0, text }];
        }
        let text = "From here on all servers are up and connected. Each clerk calls Get, and C4 also puts z.";
        Vec::from_iter(self.faults_end.map(|at| ActionLine { at, text: text.into() }))
    }

    fn conditions(&self, _: &Schedule) -> Conditions {
        let small = self.max_raft_state.filter(|&max| max < MAX_RAFT_STATE).map(|_| Difference::SmallState);
        Conditions { tester: Some(&TESTER), differences: small.into_iter().collect(), fault: None }
    }

    fn in_tests(&self, bug: &BugReport, schedule: &Schedule) -> Option<InTests> {
        let differences = self.conditions(schedule).all_differences(schedule);
        Some(TESTER.describe(&symptom(bug, self.abilities.has_versions), differences))
    }

    /// Any move of an action changes the order of goroutines, so these runs are not robust.
    fn style(&self) -> Style {
        Style { ends_by_itself: true, measures: self.speed, simplifications: 3, ..Style::default() }
    }
}

fn late_findings(run: &Run) -> Vec<Finding> {
    run.adapter_as().map_or_default(|kv| flaws_behind(run.observer.findings(), kv))
}

fn outcome(run: &Run) -> TrialOutcome {
    let Some(kv) = run.adapter_as::<KvAdapter>() else { return TrialOutcome::default() };
    TrialOutcome {
        bugs: bugs_of(run.observer.findings(), kv, &run.observer.names),
        measured: kv.speed.as_ref().and_then(|speed| speed.measured.clone()),
        ..TrialOutcome::default()
    }
}
