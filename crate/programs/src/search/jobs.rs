//! The schedules that a search draws, and the job that runs one in each phase.

use crate::protocols::TrialJob;
use crate::report::title::Title;
use crate::schedules::cases::FaultKind;
use crate::schedules::schedule::Schedule;
use crate::schedules::trial::Purpose;

use super::candidate::Candidate;
use super::sighting::Sighting;
use super::{Phase, ProgramSearch};

/// An edit of the program shifts the timing, so one run that passes proves little.
const RERUNS: usize = 10;

/// A random schedule that is not robust may show its bug under only one seed in thirty.
const RERUNS_OF_FRAGILE: usize = 100;

fn reruns(stored: &Candidate) -> usize {
    if stored.protocol.style().is_robust || stored.schedule.case.is_some() {
        RERUNS
    } else {
        RERUNS_OF_FRAGILE
    }
}

/// A smaller schedule may fail this much later, in µs.
const SLACK: u64 = 2_000_000;

impl ProgramSearch {
    pub(super) fn schedules_left(&self) -> usize {
        if self.measures_again() {
            return 0;
        }
        let again = |stored: &Candidate| {
            usize::from(self.scope.baseline_fails)
                + reruns(stored) * (1 + usize::from(stored.schedule.case.is_some()))
        };
        self.stored.as_ref().map_or(self.plan.seeds as usize + self.further.len(), again)
            - self.schedules.len()
    }

    /// Whether the program elects no leader even without faults.
    pub(super) fn is_leaderless(&self) -> bool {
        let Some(baseline) = self.baseline.as_ref().filter(|_| self.stored.is_none()) else { return false };
        baseline.is_leaderless && baseline.bugs.iter().all(|bug| bug.finding.name == Title::Agreement)
    }

    /// A program without a leader gets this schedule first.
    pub(super) fn smallest_stall(&self) -> Option<Schedule> {
        self.is_leaderless().then(|| self.plan.protocol.smallest_stall()).flatten()
    }

    pub fn drawn(&self, nth: usize) -> Candidate {
        if let Some(baseline) =
            self.baseline_schedule.as_ref().filter(|_| nth == 0 && self.scope.baseline_fails)
        {
            return baseline.clone();
        }
        if let Some(mut stored) = self.stored.clone() {
            // The actions as they are first, and then their case anew: an edit moves the moments that matter.
            let (reruns, nth) = (reruns(&stored), nth.saturating_sub(self.scope.baseline_fails.into()));
            stored.schedule.script.retain(|_| nth < reruns);
            stored.schedule.seed += (nth % reruns) as u64;
            return stored;
        }
        let mut protocol = self.plan.protocol.clone();
        if nth == 0
            && let Some(schedule) = self.smallest_stall()
        {
            return Candidate { protocol, schedule };
        }

        if let Some(further) = nth.checked_sub(self.plan.seeds as usize)
            && let Some(schedule) = self.further.get(further)
        {
            return Candidate { protocol, schedule: schedule.clone() };
        }

        let nth = nth + self.plan.skip as usize;
        let schedule = match &self.like {
            Some(like) => protocol.draw_like(nth, like),
            None => protocol.draw(nth, &self.scope.faults, self.plan.aim),
        };
        Candidate { protocol, schedule }
    }

    /// None if this one need not be run.
    pub fn job(&self, nth: usize) -> Option<TrialJob> {
        let ends_by_itself = self.plan.protocol.style().ends_by_itself;
        let (candidate, sought) = match &self.phase {
            Phase::Prepare(jobs) => return jobs.get(nth).cloned(),
            Phase::Draw => (self.drawn(self.schedules.len() + nth), None),
            Phase::Identify(sighting) => (sighting.candidate.clone(), Some(&**sighting)),
            Phase::Drive(driving) => (driving.attempts.get(nth)?.clone(), Some(&driving.sighting)),
            Phase::Shrink(shrinking) => (shrinking.proposal(nth)?, Some(&shrinking.drawn)),
            Phase::Trace(shrinking) => (shrinking.best.candidate.clone(), Some(&shrinking.best)),
            Phase::Measure => (self.limits.as_ref()?.open().nth(nth)?.clone(), None),
            Phase::Done => return None,
        };
        let TrialJob { protocol, mut plan } = candidate.job(Purpose::Search);
        plan.setup.baseline = self.baseline.as_ref().and_then(|outcome| outcome.baseline.clone());
        plan.slow_disks = self.scope.faults.contains(&FaultKind::SlowDisks);
        // The actions of a targeted run may pause for seconds, which would look like a recovery.
        let last = candidate
            .schedule
            .script
            .last()
            .filter(|_| candidate.schedule.case.is_some())
            .map(|timed| timed.at);
        let end = sought.map(Sighting::end).or(last).map(|end| end.0.saturating_add(SLACK));
        plan.goes_on = sought
            .map_or(self.plan.all || self.plan.expects.is_some() || !self.plan.ignore.is_empty(), |sought| {
                sought.is_later
            });
        if let Phase::Shrink(shrinking) = &self.phase {
            (plan.until, plan.wants_consequence, plan.traces) =
                (end, shrinking.drawn.bug.consequence.is_some(), shrinking.traces);
        } else if let Phase::Drive(driving) = &self.phase {
            (plan.until, plan.wants_consequence, plan.traces) =
                (Some(driving.end().0 + SLACK), true, driving.traces);
        } else {
            plan.until = end.filter(|_| !ends_by_itself);
            (plan.wants_consequence, plan.traces) = (sought.is_some() || !ends_by_itself, sought.is_some());
        }
        // These bugs get their line from variables that are no part of Raft's state, such as a list of waiting requests.
        let needs_variables = |sought: &Sighting| {
            matches!(sought.bug.finding.name, Title::NoAnswer | Title::Agreement | Title::ClientNeverServed)
        };
        plan.watches_all = plan.traces && sought.is_some_and(needs_variables);
        plan.explains = matches!(self.phase, Phase::Trace(_));
        Some(TrialJob { protocol, plan })
    }
}
