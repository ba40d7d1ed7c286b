//! What the search does with the settings of a run.

use crate::json::{BadInput, Json, to_json};
use crate::observe::visibility::{Need, Visibility};
use crate::raft::Micros;
use crate::report::actions::{ActionLine, Requests, Wording};
use crate::run::adapter::Baseline;
use crate::run::observer::Observer;
use crate::run::recovery::Recovery;
use crate::run::{Run, RunSetup};
use crate::schedules::by_recovery::ByRecovery;
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::protocol::{Protocol, Scope, Style};
use crate::schedules::schedule::{SCHEDULE_HOP, Schedule};
use crate::schedules::trial::{Trial, TrialOutcome, TrialPlan};
use crate::schedules::trigger::Conditions;

use super::adapter::{RawNodeAdapter, names};
use super::recovery::RECOVERY;
use super::report::Implemented;
use super::schedules;
use super::setup::{RawNode, RawNodeNetwork, RawNodeOption, RawNodePart};
use super::symptoms::TESTER;

/// The latest end of the faults that a file may ask for, in µs.
const LATEST_END: u64 = 60_000_000;

/// The faults end this long after the last action, or after a finding that cuts a targeted run short. In µs.
const SOON: u64 = 500_000;

impl RawNode {
    fn visibility(&self) -> Visibility {
        let mut visibility = Visibility::default();
        let of_state = [Need::TERM, Need::ROLE, Need::VOTE, Need::LOG, Need::COMMIT, Need::TermsOfEntries];
        let of_calls = [Need::Votes, Need::Leaders, Need::Acceptances, Need::Readies, Need::Recovery];
        for need in of_state.into_iter().chain(of_calls).chain(self.is_etcd().then_some(Need::ReadIndexes)) {
            visibility.add(need, None);
        }
        visibility
    }

    fn note(&self, found: Option<RawNodePart>) -> String {
        if self.is_etcd() {
            return "The search acts as the application. It does not test AsyncStorageWrites, lease-based \
                    reads, or Node's goroutine."
                .into();
        }
        let left_out = match found {
            Some(RawNodePart::Log) => " It takes no snapshot, so parts 2C and 3A were skipped.",
            Some(RawNodePart::Snapshots) => " It adds no node, so part 3A was skipped.",
            _ => "",
        };
        let start = if self.starts_empty() {
            " As in the 2A tests, the nodes started with an empty Storage and with Config.peers."
        } else {
            ""
        };
        let network = if self.reorders() {
            ""
        } else {
            " As in TinyKV’s tests, no message was duplicated or reordered."
        };
        format!(
            "Only the raft package was run. Your kv/raftstore was not: the search stands in for it.{left_out}{start}{network}"
        )
    }
}

impl Protocol for RawNode {
    fn wording(&self, replicas: u8) -> Result<Wording, BadInput> {
        let refuse = |key: &str, why: &str| Err(BadInput::new(format!("program.test.{key}"), why.into()));
        if !(3..=7).contains(&replicas) {
            refuse("replicas", "must be 3 to 7")
        } else if replicas.saturating_sub(self.spares) < 3 {
            refuse("rawNode.spares", "at least 3 nodes must be members at the start")
        } else if self.faults_end > Some(LATEST_END) {
            refuse("rawNode.calm", "must be at most 60 s")
        } else {
            Ok(Wording { names: names(replicas), requests: Requests::Proposals })
        }
    }

    fn run(&self, setup: &RunSetup, records: bool) -> Result<Run, BadInput> {
        let replicas = match Json::parse(&setup.test)?.get("replicas") {
            Some(Json::Number(count)) => count.as_u64().and_then(|count| u8::try_from(count).ok()),
            _ => None,
        };
        let names = self.wording(replicas.unwrap_or_default())?.names;
        let mut settings = self.clone();
        if let Some(Implemented { name, part }) = setup.baseline.as_ref().and_then(Baseline::read) {
            (settings.library, settings.part) = (Some(name), self.part.or(part));
        }
        let adapter =
            RawNodeAdapter::new(&settings, names.replicas.len() as u8, setup.baseline.is_none(), records);
        let observer = Observer::new(names, settings.visibility(), records);
        let mut run = Run::new(adapter, observer, &RunSetup { hop: None, ..setup.clone() }, SCHEDULE_HOP, 0);
        run.recovery = Some(Recovery::new(RECOVERY, self.faults_end.map(Micros)));
        Ok(run)
    }

    fn trial(&self, plan: TrialPlan) -> Result<Trial, BadInput> {
        let settings = Self { faults_end: plan.case.map(|_| LATEST_END).or(self.faults_end), ..self.clone() };
        Trial::new(settings.run(&plan.setup, false)?, plan, ByRecovery::new(SOON), None)
    }

    fn baseline(&mut self) -> Option<Schedule> {
        Some(schedules::baseline(self))
    }

    fn scope(&mut self, baseline: Option<&TrialOutcome>, _: Vec<FaultKind>) -> Scope {
        let implemented = baseline.and_then(|outcome| outcome.baseline.as_ref()?.read::<Implemented>());
        let found = implemented.and_then(|found| found.part).filter(|_| self.part.is_none());
        (self.library, self.part) = (implemented.map(|found| found.name), self.part.or(found));
        let usual = if self.is_etcd() { RawNodeNetwork::Any } else { RawNodeNetwork::InOrder };
        self.network.get_or_insert(usual);
        Scope {
            faults: schedules::faults_of(self),
            visibility: Some(self.visibility()),
            part: self.part.filter(|_| !self.is_etcd()).map(|part| to_json(&part).trim_matches('"').into()),
            baseline_fails: baseline.is_some_and(|outcome| !outcome.bugs.is_empty()),
            note: Some(self.note(found)),
            ..Scope::default()
        }
    }

    fn draw(&mut self, nth: usize, _: &[FaultKind], _: Option<Case>) -> Schedule {
        schedules::nth(nth, self)
    }

    /// Without each option, without compaction, and then with an early end of the faults.
    fn simplify(&mut self, nth: usize, schedule: &Schedule) {
        if let Some(option) = RawNodeOption::ALL.get(nth) {
            self.options.remove(option);
        } else if nth == RawNodeOption::ALL.len() {
            self.compact_every = 0;
        } else {
            self.faults_end =
                self.faults_end.min(Some(schedule.script.last().map_or(0, |timed| timed.at.0 + SOON)));
        }
    }

    fn end_faults(&mut self, at: u64) {
        self.faults_end = Some(at);
    }

    fn own_events(&self) -> Vec<ActionLine> {
        let every = self.compact_every;
        let compacts = (every > 0)
            .then(|| format!("The log is compacted when it has more than {every} applied entries."));
        let choices =
            Vec::from_iter(self.options.iter().map(|option| option.sentence().into()).chain(compacts));
        let first = (!choices.is_empty()).then(|| ActionLine { at: 0, text: choices.join(" ") });
        let text =
            "From here on all nodes are up and connected. The leader gets five commands a second.".into();
        first.into_iter().chain(self.faults_end.map(|at| ActionLine { at, text })).collect()
    }

    fn conditions(&self, _: &Schedule) -> Conditions {
        Conditions { tester: (!self.is_etcd()).then_some(&TESTER), ..Conditions::default() }
    }

    fn style(&self) -> Style {
        Style { ends_by_itself: true, simplifications: RawNodeOption::ALL.len() + 2, ..Style::default() }
    }
}
