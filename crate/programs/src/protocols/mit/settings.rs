//! The settings of a run of the lab, and what the search does with them.

use serde::{Deserialize, Serialize};

use crate::json::{BadInput, Json};
use crate::raft::Micros;
use crate::report::actions::{ActionLine, Requests, Wording};
use crate::report::findings::BugReport;
use crate::rules::stalls::unapplied::ApplyWatch;
use crate::run::adapter::{Baseline, SlowService};
use crate::run::observer::Observer;
use crate::run::recovery::Recovery;
use crate::run::{Run, RunSetup};
use crate::schedules::by_recovery::{ByRecovery, observed_outcome};
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::in_tests::{Difference, InTests};
use crate::schedules::protocol::{Protocol, Scope, Style};
use crate::schedules::schedule::{SCHEDULE_HOP, Schedule, is_brief};
use crate::schedules::trial::{Purpose, Trial, TrialOutcome, TrialPlan};
use crate::schedules::trigger::Conditions;

use super::adapter::{LabAdapter, names};
use super::like::{SNAPSHOT_EVERY, Test};
use super::limits::LabLimit;
use super::meter::Meter;
use super::network::{LabNetwork, Unreliable};
use super::profile::{LabPart, Profile};
use super::recovery::RECOVERY;
use super::schedules::{self, BRIEF_FAULTS_END_MS, Drawn, FAULTS_END_MS};
use super::slow_service;
use super::symptoms::{TESTER, symptom};
use crate::report::title::Title;
use crate::schedules::in_tests::Symptom;
use crate::schedules::like::Like;

/// The latest end of the faults that a file may ask for, in µs.
const LATEST_END: u64 = 60_000_000;

/// The lab's reliable network takes no time, so a run that measures a limit takes hardly any.
const MEASURED_HOP: Micros = Micros(200);

/// A Raft may wait for the service with its lock, and longer pauses would look like a deadlock.
const LONGEST_SERVICE_DELAY_MS: u16 = 1_000;

/// The faults end this long after the last action, or after a finding that cuts a targeted run short. In µs.
const SOON: u64 = 1_000_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Lab {
    /// Part A gets no commands. Without a part, a search tries all that are implemented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part: Option<LabPart>,
    /// The service calls `Snapshot` at every index that is a multiple of this; never if it is 0.
    pub snapshot_every: u8,
    /// Some services take their snapshots more rarely than that, as in the key-value labs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub uneven_snapshots: Option<bool>,
    /// Until the faults end, the service may pause this long before it reads `applyCh` or calls `Snapshot`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub service_delay_ms: Option<u16>,
    /// Only this peer's service makes those pauses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slow_peer: Option<u8>,
    /// After the faults, no command is started while a peer seems to have forgotten a committed entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waits_for_applies: Option<bool>,
    /// A call does not fail while its reply is held back. Otherwise hardly any call would outlast two elections.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub awaits_held_replies: Option<bool>,
    /// When all faults end, in µs; none in free play.
    #[serde(rename = "calm", skip_serializing_if = "Option::is_none")]
    pub faults_end: Option<u64>,
    /// Until the faults end, the network is the unreliable one of the lab's tests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub network: Option<LabNetwork>,
    /// The run measures this limit of the lab's tests, with faults and commands of its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<LabLimit>,
}

impl Lab {
    fn part(self) -> LabPart {
        self.part.unwrap_or_default()
    }

    fn has_uneven_snapshots(self) -> bool {
        self.snapshot_every > 0 && self.uneven_snapshots == Some(true)
    }

    fn adopt(&mut self, Drawn { schedule, snapshot_every }: Drawn) -> Schedule {
        (self.snapshot_every, self.faults_end) = (snapshot_every, Some(1_000 * FAULTS_END_MS));
        self.waits_for_applies = (self.part() > LabPart::A).then_some(true);
        schedule
    }
}

impl Protocol for Lab {
    fn wording(&self, replicas: u8) -> Result<Wording, BadInput> {
        let refuse = |key: &str, why: &str| Err(BadInput::new(format!("program.test.{key}"), why.into()));
        if !(3..=5).contains(&replicas) {
            refuse("replicas", "must be 3 to 5")
        } else if self.limit.is_some_and(|limit| limit.recipe().peers != replicas) {
            refuse("lab.limit", "it is measured with a different number of peers")
        } else if self.faults_end > Some(LATEST_END) {
            refuse("lab.calm", "must be at most 60 s")
        } else if self.service_delay_ms > Some(LONGEST_SERVICE_DELAY_MS) {
            refuse("lab.serviceDelayMs", "must be at most 1000 ms")
        } else if self.slow_peer >= Some(replicas) {
            refuse("lab.slowPeer", "there is no such peer")
        } else {
            Ok(Wording { names: names(replicas), requests: Requests::Calls("Start") })
        }
    }

    fn run(&self, setup: &RunSetup, records: bool) -> Result<Run, BadInput> {
        let replicas = match Json::parse(&setup.test)?.get("replicas") {
            Some(Json::Number(count)) => {
                count.as_u64().and_then(|count| u8::try_from(count).ok()).unwrap_or_default()
            }
            _ => 0,
        };
        let (names, profile) =
            (self.wording(replicas)?.names, setup.baseline.as_ref().and_then(Baseline::read::<Profile>));
        let visibility = profile.clone().unwrap_or_default().visibility(self.part(), false);
        let mut recovery = Recovery::new(RECOVERY, self.faults_end.map(Micros));
        let mut adapter = LabAdapter::new(replicas, self.part(), self.snapshot_every, profile, records);
        adapter.unreliable = self.network.map(|kind| Unreliable::new(kind, setup.seed));
        if let Some(limit) = self.limit {
            adapter.meter = Some(Meter::new(limit, names.all(), setup.seed));
            recovery.next_round = Micros::ZERO;
        }
        adapter.apply_watch = (self.waits_for_applies == Some(true)).then(ApplyWatch::default);
        adapter.has_uneven_snapshots = self.has_uneven_snapshots();
        adapter.awaits_held_replies = self.awaits_held_replies == Some(true);
        adapter.slow_service = self.service_delay_ms.map(|delay_ms| SlowService {
            delay_ms,
            peer: self.slow_peer,
            until: self.faults_end,
        });
        // The lab's network has one speed, whatever the page plays the CS 3700 network at.
        let mut run = Run::new(
            adapter,
            Observer::new(names, visibility, records),
            &RunSetup { hop: None, ..setup.clone() },
            self.limit.map_or(SCHEDULE_HOP, |_| MEASURED_HOP),
            0,
        );
        run.recovery = Some(recovery);
        Ok(run)
    }

    fn trial(&self, plan: TrialPlan) -> Result<Trial, BadInput> {
        let run = Self { faults_end: plan.case.map(|_| LATEST_END).or(self.faults_end), ..*self }
            .run(&plan.setup, false)?;
        let until = if plan.purpose == Purpose::Baseline { self.faults_end } else { plan.until };
        Trial::new(run, TrialPlan { until, ..plan }, ByRecovery { outcome, ..ByRecovery::new(SOON) }, None)
    }

    fn baseline(&mut self) -> Option<Schedule> {
        self.drop_own_faults();
        (self.network, self.limit) = (None, None);
        Some(self.adopt(schedules::baseline(self.part())))
    }

    fn scope(&mut self, baseline: Option<&TrialOutcome>, _: Vec<FaultKind>) -> Scope {
        let profile: Profile =
            baseline.and_then(|outcome| outcome.baseline.as_ref()?.read()).unwrap_or_default();
        // A run that fails early does not show which parts are implemented.
        let baseline_fails = baseline.is_some_and(|outcome| !outcome.bugs.is_empty());
        let found = self.part.is_none().then_some(profile.part).filter(|_| !baseline_fails);
        let why = found.and_then(|part| match part {
            LabPart::A => Some("no Start accepted a command, so only elections were tested (part A)"),
            LabPart::B => Some("it saved nothing, so restarts and snapshots were skipped (parts A and B)"),
            LabPart::C => Some("it saved no snapshot, so snapshots were skipped (parts A to C)"),
            LabPart::D => None,
        });
        let part = *self.part.insert(found.unwrap_or(self.part()));
        Scope {
            faults: schedules::faults_of(part),
            visibility: Some(profile.visibility(part, baseline_fails)),
            note: profile.note(why),
            lost_log: profile.lost_log(),
            variables: profile.variables,
            part: Some(format!("{part:?}")),
            baseline_fails,
            note_on_pass: Some("This does not replace the lab's own tests, or go test -race."),
            note_on_stall: None,
        }
    }

    fn draw(&mut self, nth: usize, _: &[FaultKind], _: Option<Case>) -> Schedule {
        let mut drawn = schedules::nth(nth, self.part());
        let slow = slow_service::add_to(&mut drawn, self.part());
        self.service_delay_ms = slow.map(|slow| slow.delay_ms);
        self.slow_peer = slow.and_then(|slow| slow.peer);

        let is_uneven = match drawn.schedule.case {
            Some(case) => case == Case::SnapshotAheadOfLeader,
            None => drawn.snapshot_every > 0 && drawn.schedule.seed % 4 == 2,
        };
        self.uneven_snapshots = is_uneven.then_some(true);
        self.awaits_held_replies = (drawn.schedule.case == Some(Case::LateResponses)).then_some(true);
        let mut schedule = self.adopt(drawn);
        if is_brief(nth) && schedule.case.is_none() {
            let end = Micros::from_millis(BRIEF_FAULTS_END_MS);
            schedule.script.retain(|timed| timed.at < end);
            self.faults_end = Some(end.0);
        }
        schedule
    }

    fn like(&mut self, test: &str) -> Result<Like, String> {
        let test = Test::named(test)?;
        self.part = Some(test.group.part);
        Ok(test.like())
    }

    fn draw_like(&mut self, nth: usize, like: &Like) -> Schedule {
        let Ok(test) = Test::named(&like.test) else { return self.draw(nth, &[], None) };
        let (drawn, network) = test.nth(nth);
        self.network = network;
        self.adopt(drawn)
    }

    fn measure(&mut self, nth: usize, like: Option<&Like>) -> Option<Schedule> {
        let test = like.and_then(|like| Test::named(&like.test).ok());
        let applies = |limit: &LabLimit| {
            let recipe = limit.recipe();
            let is_of_test = test.is_none_or(|test| recipe.tests.contains(&test.name));
            self.limit.map_or(is_of_test && recipe.part <= self.part(), |own| own == *limit)
        };
        let limit = LabLimit::ALL.into_iter().filter(applies).nth(nth)?;
        let snapshot_every = if limit.recipe().part == LabPart::D { SNAPSHOT_EVERY } else { 0 };
        *self = Self { part: self.part, snapshot_every, limit: Some(limit), ..Self::default() };
        Some(Schedule::new(1, limit.recipe().peers, Vec::new()))
    }

    /// Without snapshots, with an early end of the faults, and without pauses in the recovery.
    fn simplify(&mut self, nth: usize, schedule: &Schedule) {
        match nth {
            0 => self.snapshot_every = 0,
            1 => {
                let soon_after_last_action = schedule.script.last().map_or(0, |timed| timed.at.0 + SOON);
                self.faults_end = self.faults_end.min(Some(soon_after_last_action));
            }
            _ => self.waits_for_applies = None,
        }
    }

    fn drop_own_faults(&mut self) {
        (self.service_delay_ms, self.uneven_snapshots, self.awaits_held_replies) = (None, None, None);
        self.slow_peer = None;
    }

    fn end_faults(&mut self, at: u64) {
        self.faults_end = Some(at);
    }

    fn own_events(&self) -> Vec<ActionLine> {
        if let Some(limit) = self.limit {
            return vec![ActionLine { at: 0, text: limit.recipe().about.into() }];
        }
        let commands = match (self.part(), self.waits_for_applies) {
            (LabPart::A, _) => "",
            (_, Some(true)) => {
                " The leader gets a command each second, but we pause while a peer has committed entries to apply."
            }
            _ => " The leader gets a command each second.",
        };
        let delay = self.service_delay_ms.filter(|&ms| ms > 0);
        let whose = self.slow_peer.map_or_else(|| "Each peer".into(), |peer| format!("Peer {peer}"));
        let slow = delay.map(|ms| ActionLine {
            at: 0,
            text: format!("{whose}'s service is slow: it pauses for up to {ms} ms before it reads applyCh or calls Snapshot."),
        });
        let services = if slow.is_some() { ", and no service is slow" } else { "" };
        let text = format!("From here on all peers are up and connected{services}.{commands}");
        let uneven = self.has_uneven_snapshots().then(|| ActionLine {
            at: 0,
            text: "Peer 1's service takes only every third snapshot, and Peer 2's every hundredth.".into(),
        });
        uneven.into_iter().chain(slow).chain(self.faults_end.map(|at| ActionLine { at, text })).collect()
    }

    fn conditions(&self, _: &Schedule) -> Conditions {
        let slow = (self.service_delay_ms > Some(0)).then_some(Difference::SlowService);
        let uneven = self.has_uneven_snapshots().then_some(Difference::UnevenSnapshots);
        let of_limit = self.limit.map(|_| "the load and the faults of one test");
        Conditions {
            tester: Some(&TESTER),
            differences: slow.into_iter().chain(uneven).collect(),
            fault: of_limit.or(self.network.map(|_| "an unreliable network")),
        }
    }

    fn in_tests(&self, bug: &BugReport, schedule: &Schedule) -> Option<InTests> {
        let of_limit = |limit: LabLimit| Symptom { messages: limit.recipe().messages, is_noticed: true };
        let limit = self.limit.filter(|_| bug.finding.name == Title::TooSlow);
        let differences = self.conditions(schedule).all_differences(schedule);
        Some(TESTER.describe(&limit.map_or_else(|| symptom(bug, self.part()), of_limit), differences))
    }

    /// Any move of an action changes the order of goroutines, so these runs are not robust.
    fn style(&self) -> Style {
        Style { ends_by_itself: true, measures: self.limit.is_some(), simplifications: 3, ..Style::default() }
    }
}

fn outcome(run: &Run) -> TrialOutcome {
    let measured = run.adapter_as::<LabAdapter>().and_then(|lab| lab.meter.as_ref()?.measured.clone());
    TrialOutcome { measured, ..observed_outcome(run) }
}
