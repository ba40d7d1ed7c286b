//! Ends a trial in the CS 3700 protocol: after the faults, clients ask every replica.

use crate::engine::action::{Action, TimedAction, put};
use crate::engine::process::ProcessCall;
use crate::engine::traffic::STORM;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::title::Title;
use crate::rules::bugs::{self, Bug};
use crate::rules::clients::{answers_due, check_order, check_progress, has_recovered};
use crate::rules::finding::{Finding, Kind};
use crate::run::Run;
use crate::schedules::targeted::{REQUEST_INTERVAL, STEADY_KEY, TargetedRun};
use crate::schedules::trial::{Ending, Purpose, SignsOfLife, TrialOutcome, TrialPlan};
use crate::sim::Target;

use super::adapter::{Cs3700Adapter, FIRST};
use super::diagnosis::diagnose;
use super::schedules::{BRIEF_FAULTS_END_MS, BRIEF_REST_MS, brief_probes, probes};
use super::stall::SteadyRequests;

/// A random schedule ends here if the cluster has recovered by then.
const SETTLED: Micros = Micros(10_000_000);

/// A program that has served no put by this time gets steady requests. Its timers may be in lockstep without them.
const IDLE_UNTIL: Micros = Micros(2_500_000);

/// A schedule's test ends at 22 s, and confirming a stall takes three.
const LATEST_STALL: Micros = Micros(18_800_000);

pub struct ByRequests {
    is_schedule: bool,
    /// The steps of "Write Raft" run without the monitor's rules. They ask for timers, so a stall needs no confirming.
    has_rules: bool,
    /// When the faults of a brief schedule end. Such a run does not wait for the cluster to recover.
    brief_faults_end: Option<Micros>,
    steady_requests: usize,
    /// The bugs at the end of the schedule. Later ones do not count, since the schedule would not replay them.
    bugs: Option<Vec<Bug>>,
}

impl ByRequests {
    pub fn new(is_schedule: bool, has_rules: bool, is_brief: bool) -> Self {
        let brief_faults_end = is_brief.then_some(Micros::from_millis(BRIEF_FAULTS_END_MS));
        Self { is_schedule, has_rules, brief_faults_end, steady_requests: 0, bugs: None }
    }

    /// Steady requests go to the leader and the others in turn.
    fn steady_request(&mut self, run: &Run, targeted: &TargetedRun) -> TimedAction {
        self.steady_requests += 1;
        let (nth, count) = (self.steady_requests, run.observer.names.replicas.len());
        // Requests that follow redirects would pile up to a storm while nobody leads.
        let leader = targeted.newest_leader().filter(|_| nth % 2 == 0).map(|(_, id)| id);
        let to = Target::Replica(leader.unwrap_or(NodeId((nth / 2 % count) as u8)));
        let action = if run.observer.monitor.history.has_acknowledged_put(STEADY_KEY) {
            Action::GetAfterPut { to, key: STEADY_KEY.into() }
        } else {
            put(1, to, STEADY_KEY, &format!("w{nth}")).into()
        };
        TimedAction { at: run.now.after(REQUEST_INTERVAL), action }
    }
}

impl Ending for ByRequests {
    fn after_look(&mut self, run: &mut Run, targeted: &TargetedRun, is_idle: bool) -> Vec<TimedAction> {
        if targeted.is_done {
            let up = run.observer.names.all().without(run.observer.down);
            let Some(end) = &mut self.brief_faults_end else { return probes(run.now, up).collect() };
            *end = run.now;
            return brief_probes(run.now, up).collect();
        }
        // Many programs only look at the clock when a datagram arrives, since the CS 3700 clients never pause.
        let lacks_timers = run.processes.next_wake() == Micros::NEVER;
        let is_stuck = !run.processes.has_natives() && targeted.stage.is_none() && run.now >= IDLE_UNTIL;
        let wants_request = is_idle && (lacks_timers || is_stuck || self.steady_requests > 0);
        Vec::from_iter(wants_request.then(|| self.steady_request(run, targeted)))
    }

    fn is_decided(&self, run: &Run, plan: &TrialPlan, is_targeting: Option<bool>) -> bool {
        let history = &run.observer.monitor.history;
        match plan.purpose {
            Purpose::Probe => run.reads_back,
            Purpose::Baseline => is_targeting == Some(false) || run.observer.tracer.datagrams >= STORM / 10,
            _ if !self.is_schedule => false,
            _ => {
                let may_end = plan.until.is_none()
                    && is_targeting.map_or(run.now >= SETTLED, |is_targeting| !is_targeting);
                let is_stalled =
                    || self.has_rules && check_progress(history, run.now, run.disturbed).is_some();
                let is_over = |end: Micros| run.now >= end.after(Micros::from_millis(BRIEF_REST_MS));
                plan.has_failed(run)
                    || (run.now >= LATEST_STALL && is_stalled())
                    || (may_end && (has_recovered(history, run.disturbed) || is_stalled()))
                    || (plan.until.is_none()
                        && is_targeting != Some(true)
                        && self.brief_faults_end.is_some_and(is_over))
            }
        }
    }

    /// Nothing may happen in a stalled cluster, and confirming the stall takes time before the test ends.
    fn next_check(&self, run: &Run) -> Option<Micros> {
        answers_due(&run.observer.monitor.history).filter(|&due| self.has_rules && due > run.now)
    }

    fn confirm(&mut self, run: &mut Run) -> Option<ProcessCall> {
        if self.bugs.is_none() && self.has_rules {
            let bugs = self.bugs.insert(bugs_of_schedule(run));
            if bugs.iter().any(is_stall) {
                let probe = SteadyRequests::begin(run);
                run.adapter_as_mut::<Cs3700Adapter>()?.steady_requests = Some(probe);
            }
        }
        run.recovery.as_ref()?;
        run.next(Micros::NEVER, |_| false)
    }

    fn late_findings(&self, run: &Run) -> Vec<Finding> {
        self.bugs
            .clone()
            .unwrap_or_else(|| bugs_of_schedule(run))
            .iter()
            .flat_map(Bug::all)
            .cloned()
            .collect()
    }

    fn outcome(&self, run: &Run) -> TrialOutcome {
        let probe = run.adapter_as::<Cs3700Adapter>().and_then(|cs3700| cs3700.steady_requests.as_ref());
        let mut bugs = self.bugs.clone().unwrap_or_else(|| bugs_of_schedule(run));
        bugs.retain(|bug| !is_stall(bug) || probe.is_none_or(|probe| probe.is_confirmed));
        let needs_requests = probe.is_some_and(|probe| probe.are_served(&run.observer));
        TrialOutcome {
            bugs: bugs.iter().map(|bug| bug.report(&run.observer.names)).collect(),
            is_limited: probe.is_some() && !needs_requests,
            needs_requests,
            signs_of_life: signs_of_life(run),
            ..TrialOutcome::default()
        }
    }
}

fn signs_of_life(run: &Run) -> Option<SignsOfLife> {
    let (observer, greeted) = (&run.observer, run.adapter_as::<Cs3700Adapter>()?.greeted);
    let of_program = if run.processes.has_natives() { NodeSet::only(FIRST) } else { observer.names.all() };
    Some(SignsOfLife {
        replicas: of_program.len(),
        silent: of_program.without(greeted).iter().map(|id| observer.names.of(id).into()).collect(),
        has_served: observer
            .monitor
            .history
            .operations()
            .iter()
            .any(|operation| operation.returned.is_some()),
        has_peer_messages: observer.tracer.traffic_between_replicas.busiest().is_some(),
    })
}

const fn is_stall(bug: &Bug) -> bool {
    matches!(bug.finding.kind, Kind::NeverServed { .. })
}

fn with_title_of_step(mut stall: Finding, run: &Run) -> Finding {
    let check = run.adapter_as::<Cs3700Adapter>().and_then(|cs3700| cs3700.conformance.as_ref());
    if let Kind::NeverServed { title, .. } = &mut stall.kind
        && check.is_some_and(|check| !check.keeps_earlier_titles())
    {
        *title = Title::ClientNeverServed;
    }
    stall
}

/// The bugs by Raft's standards, not by those of the CS 3700 tests.
fn bugs_of_schedule(run: &Run) -> Vec<Bug> {
    let (all, history) = (run.observer.names.all(), &run.observer.monitor.history);
    let mut findings = Vec::from_iter(run.observer.findings().cloned().chain(check_order(history)));
    findings.sort_by_cached_key(|finding| finding.at);
    let is_connected = all.iter().all(|id| run.network.links.cuts_from(id).is_empty());
    let can_serve = 2 * all.without(run.observer.down).len() > all.len()
        && is_connected
        && run.network.is_reliable()
        && run.processes.paused.is_empty();
    let (mut bugs, stall) =
        (Vec::new(), check_progress(history, run.now, run.disturbed).filter(|_| can_serve));
    let stall = stall.map(|stall| with_title_of_step(stall, run).diagnosed(diagnose(run)));
    let dropped = run.adapter_as::<Cs3700Adapter>().and_then(Cs3700Adapter::first_dropped_request);
    let late = stall.into_iter().chain(dropped).map(|finding| run.observer.monitor.explain(finding));
    for finding in findings.into_iter().chain(run.storm()).chain(late) {
        bugs::add(&mut bugs, finding);
    }
    bugs
}

pub fn finding_of_schedule(run: &Run) -> Option<Finding> {
    bugs_of_schedule(run).into_iter().next().map(|bug| bug.finding)
}
