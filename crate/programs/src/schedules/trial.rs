//! A run whose actions come from a list or from a targeted run. It goes on until its outcome is decided.

use std::collections::VecDeque;

use serde::{Deserialize, Serialize};

use crate::engine::action::{Stamped, TimedAction, read_script, write_script};
use crate::engine::process::{Cause, ProcessCall};
use crate::engine::work::{Excess, Work};
use crate::json::BadInput;
use crate::observe::journal::Journal;
use crate::observe::visibility::Need;
use crate::raft::Micros;
use crate::report::findings::{BugReport, FindingReport};
use crate::rules::bugs::Bug;
use crate::rules::finding::{Finding, Kind};
use crate::rules::links::{Links, ValueHistory};
use crate::run::adapter::{Baseline, Launch};
use crate::run::evidence::add_evidence;
use crate::run::{Run, RunSetup};

use super::cases::Case;
use super::like::Measured;
use super::targeted::{Stage, TargetedRun};

/// What a worker needs for a trial, apart from the program and the protocol.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct TrialPlan {
    pub setup: RunSetup,
    #[cfg_attr(target_arch = "wasm32", tsify(type = "{ at: number; action: Action }[]"))]
    pub actions: Vec<Stamped>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub case: Option<Case>,
    /// Whether the crashes of a targeted run lose what is not synced.
    pub slow_disks: bool,
    /// When the trial ends, in µs, unless it fails before. Otherwise it ends once the cluster has recovered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<u64>,
    /// Whether the trial goes on after a broken rule, to see its consequence.
    pub wants_consequence: bool,
    /// Whether the trial goes on after its first bug, to find others.
    pub goes_on: bool,
    /// Whether the runtime reports the line of each message and change.
    pub traces: bool,
    /// Whether the run keeps a journal, so that its bugs come with their evidence.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub explains: bool,
    /// Whether the runtime reports every variable, and not only Raft's state. That is slow.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub watches_all: bool,
    pub purpose: Purpose,
    /// Asks which broken rule the run links to this value.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(type = "unknown"))]
    pub lost_value: Option<Box<ValueHistory>>,
}

impl TrialPlan {
    /// Whether the run has the bugs that the plan waits for.
    pub fn has_failed(&self, run: &Run) -> bool {
        let awaits = |first: &Bug| {
            self.wants_consequence && first.finding.kind.is_cause() && first.consequence().is_none()
        };
        let bugs = &run.observer.bugs;
        if self.goes_on {
            bugs.iter().any(Bug::ends_the_run)
        } else {
            bugs.first().is_some_and(|first| !awaits(first))
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum Purpose {
    #[default]
    Search,
    /// To learn whether the program reads back what it wrote. Findings do not end such a trial.
    Probe,
    Baseline,
    #[serde(rename = "HandIn")]
    Submission,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null, hashmap_as_object))]
pub struct TrialOutcome {
    /// In the order of time.
    pub bugs: Vec<BugReport>,
    /// The broken rule behind the plan's lost value, and a clause that says what links the two.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub linked_rule: Option<Box<(FindingReport, String)>>,
    /// Whether the limit of work has ended the run. That is no bug.
    pub is_limited: bool,
    /// Which limit it was.
    #[cfg_attr(target_arch = "wasm32", tsify(type = "unknown"))]
    pub excess: Option<Excess>,
    /// None if our own code in each process speaks the protocol for it.
    #[cfg_attr(target_arch = "wasm32", tsify(type = "{ has_served: boolean } | null"))]
    pub signs_of_life: Option<SignsOfLife>,
    /// Whether the run reached that limit, a storm or an endless loop. Such a run takes a hundred times as long as others.
    pub is_slow: bool,
    pub reads_back: bool,
    /// Whether no replica ever acted as a leader.
    pub is_leaderless: bool,
    /// Whether the rules of logs went off during the run.
    pub has_lost_logs: bool,
    /// Whether the cluster stalled, but only until requests came without a pause.
    pub needs_requests: bool,
    /// Whether the case was reached.
    pub has_reached: bool,
    /// What the targeted run has done, if the trial has failed.
    #[cfg_attr(target_arch = "wasm32", tsify(type = "unknown[]"))]
    pub actions: Vec<Stamped>,
    /// When the targeted run has ended all faults, in µs, if its actions do not show that.
    pub faults_end: Option<u64>,
    pub baseline: Option<Baseline>,
    #[cfg_attr(target_arch = "wasm32", tsify(type = "unknown"))]
    pub measured: Option<Measured>,
    pub steps: u64,
    /// When the trial ended, in µs.
    pub end: u64,
}

/// Whether a program speaks the protocol at all.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SignsOfLife {
    /// How many replicas run the program.
    pub replicas: usize,
    /// Those of them that never said hello.
    pub silent: Vec<String>,
    /// Whether a client got an ok.
    pub has_served: bool,
    /// Whether a replica sent a message to another.
    pub has_peer_messages: bool,
}

/// How a protocol ends a trial: how it tests that the cluster recovers, and what counts as a finding.
pub trait Ending {
    /// The targeted run has looked at a moment. Returns further actions; `is_idle` says that no others are waiting.
    fn after_look(&mut self, run: &mut Run, targeted: &TargetedRun, is_idle: bool) -> Vec<TimedAction>;

    /// `is_targeting` is none without a targeted run.
    fn is_decided(&self, run: &Run, plan: &TrialPlan, _is_targeting: Option<bool>) -> bool {
        plan.has_failed(run)
    }

    /// When to ask [`Ending::is_decided`] again after the last action, even if nothing happens by then.
    fn next_check(&self, _: &Run) -> Option<Micros> {
        None
    }

    /// Goes on after the end, if the outcome is in doubt.
    fn confirm(&mut self, _: &mut Run) -> Option<ProcessCall> {
        None
    }

    /// The findings that [`Ending::outcome`] makes itself, and that the observer therefore lacks.
    fn late_findings(&self, _: &Run) -> Vec<Finding> {
        Vec::new()
    }

    /// The bugs, and whatever else of the outcome only the protocol knows.
    fn outcome(&self, run: &Run) -> TrialOutcome;
}

pub struct Trial {
    pub run: Run,
    pub plan: TrialPlan,
    pub targeted: Option<TargetedRun>,
    ending: Box<dyn Ending>,
    script: VecDeque<TimedAction>,
    done: Vec<TimedAction>,
    /// The last moment that the targeted run has seen.
    looked: Option<Micros>,
    has_played: bool,
}

impl Trial {
    /// `stages` take the place of those of the plan's case.
    ///
    /// # Errors
    /// What is wrong with an action, and where.
    pub fn new(
        mut run: Run,
        plan: TrialPlan,
        ending: impl Ending + 'static,
        stages: Option<&'static [Stage]>,
    ) -> Result<Self, BadInput> {
        let mut script = read_script(&plan.actions, &run.observer.names, run.adapter.takes_orders())?;
        script.retain(|timed| plan.until.is_none_or(|until| timed.at.0 <= until));
        let targeted = stages.or(plan.case.map(|case| case.recipe().stages)).map(|stages| {
            TargetedRun::new(stages, plan.setup.seed, plan.slow_disks, run.observer.names.all())
        });
        run.sent = targeted.as_ref().map(|_| Vec::new());
        run.observer.monitor.journal = plan.explains.then(Journal::default);
        run.observer.monitor.links =
            plan.lost_value.clone().map(|history| Links::new(*history, run.observer.names.clone()));
        run.limit = if plan.purpose == Purpose::Submission { Work::OF_SUBMISSION } else { Work::OF_SEARCH };
        let (ending, script) = (Box::new(ending), script.into());
        Ok(Self { run, plan, targeted, ending, script, done: Vec::new(), looked: None, has_played: false })
    }

    pub fn launch(&self) -> Launch {
        let launch = self.run.adapter.launch().traced(self.plan.traces);
        let for_journal = self.plan.explains && launch.records_for_journal;
        Launch { records: launch.records || for_journal || self.plan.watches_all, ..launch }
    }

    /// What the driver has to do next; none at the end.
    #[allow(clippy::should_implement_trait, reason = "the driver must answer each call before the next")]
    pub fn next(&mut self) -> Option<ProcessCall> {
        let call = if self.has_played { None } else { self.play() };
        self.has_played = call.is_none();
        call.or_else(|| self.ending.confirm(&mut self.run))
    }

    fn play(&mut self) -> Option<ProcessCall> {
        loop {
            let (plan, ending) = (&self.plan, &self.ending);
            let is_targeting = self.targeted.as_ref().map(|targeted| !targeted.is_done);
            let is_unseen = |run: &Run| is_targeting == Some(true) && self.looked != Some(run.now);
            let to = self.script.front().map_or(plan.until.map_or(Micros::NEVER, Micros), |timed| timed.at);
            let check =
                ending.next_check(&self.run).filter(|_| to == Micros::NEVER && is_targeting != Some(true));
            let to = check.unwrap_or(to);
            if let Some(call) =
                self.run.next(to, |run| is_unseen(run) || ending.is_decided(run, plan, is_targeting))
            {
                return Some(call);
            }
            if ending.is_decided(&self.run, plan, is_targeting) || self.run.excess.is_some() {
                return None;
            }
            if self.run.now < to && !self.run.is_over {
                self.look();
            } else if check.is_none() || self.run.is_over {
                let timed = self.script.pop_front()?;
                // Shrinking leaves actions that no longer apply, such as the restart of a replica that is up.
                if self.run.act(&timed.action).is_ok() && self.targeted.is_some() {
                    self.done.push(timed);
                }
            }
        }
    }

    /// Shows the targeted run the moment that has just ended, and adds its actions to the script.
    fn look(&mut self) {
        self.looked = Some(self.run.now);
        let (Some(targeted), Some(sent)) = (&mut self.targeted, self.run.sent.take()) else { return };
        self.script.extend(targeted.look(&self.run, &sent));
        self.script.extend(self.ending.after_look(&mut self.run, targeted, self.script.is_empty()));
        self.script.make_contiguous().sort_by_cached_key(|timed| timed.at);
        self.run.sent = (!targeted.is_done).then(Vec::new);
    }

    /// The findings that the outcome's bugs may put into words.
    pub fn findings(&self) -> impl Iterator<Item = Finding> {
        self.run.observer.findings().cloned().chain(self.ending.late_findings(&self.run))
    }

    pub fn outcome(&self) -> TrialOutcome {
        let (run, mut own) = (&self.run, self.ending.outcome(&self.run));
        if self.plan.explains {
            add_evidence(&mut own.bugs, &self.ending.late_findings(run), &*run.adapter, &run.observer);
        }
        let is_endless = |one: &Finding| {
            matches!(one.kind, Kind::Stuck { .. } | Kind::BusyLoop) || one.cause() == Some(Cause::Memory)
        };
        let linked = run.observer.monitor.links.as_ref().and_then(Links::strongest);
        let linked_rule = linked.map(|(finding, link)| Box::new((finding.report(&run.observer.names), link)));

        TrialOutcome {
            linked_rule,
            is_limited: own.bugs.is_empty() && (own.is_limited || run.excess.is_some()),
            is_slow: run.excess.is_some() || run.storm().is_some() || run.observer.findings().any(is_endless),
            excess: run.excess,
            reads_back: run.reads_back,
            is_leaderless: !run.observer.activity.may_have_had_leader
                && own.signs_of_life.as_ref().is_none_or(|signs| !signs.has_served),
            has_lost_logs: run.observer.monitor.visibility.has_lost(Need::LOG),
            has_reached: self.targeted.as_ref().is_some_and(|targeted| targeted.has_reached),
            actions: if own.bugs.is_empty() { Vec::new() } else { write_script(&self.done) },
            baseline: run.adapter.baseline(&run.observer),
            steps: run.steps(),
            end: run.now.0,
            ..own
        }
    }
}
