//! Ends a search: its verdict, and the notes on what it has tried.

use std::collections::BTreeMap;

use crate::report::words::schedules;
use crate::schedules::trial::{Purpose, TrialOutcome};

use super::obstacle::Obstacle;
use super::ranking::Listed;
use super::result::SearchVerdict;
use super::{Phase, ProgramSearch};

impl ProgramSearch {
    /// Ends the search early with the bugs so far. `why` is a sentence. Without a bug there is no result.
    pub fn stop(&mut self, why: &str) {
        if self.state.findings.is_empty() || matches!(self.phase, Phase::Done) {
            return;
        }
        (self.state.tried, self.state.shrinking) = (self.schedules.len(), None);
        self.note_early_end(why);
        if self.state.findings.iter().any(|found| !found.is_shrunk) {
            self.state.notes.push(
                "The newest bug's schedule has not been shrunk yet, and its source line may be missing."
                    .into(),
            );
        }
        self.finish();
        self.state.is_complete = false;
    }

    pub(super) fn note_early_end(&mut self, why: &str) {
        self.state.notes.push(format!("The search stopped after {}. {why}", schedules(self.state.tried)));
    }

    fn note_slowness(&mut self) {
        let fails = self.fails_if_slow();
        let Some(verdict) = self.limits.as_ref().map(|limits| limits.verdict(fails)) else { return };
        let bugs = verdict.sightings.iter().filter(|one| fails && self.known.is_new(&one.bug));
        self.state.findings.extend(bugs.map(|one| Listed::new(one.clone(), true).finding()));
        if self.plan.expects.is_none() {
            self.state.findings.sort_by_key(|found| found.trigger.likelihood);
        }
        self.state.notes.splice(0..0, verdict.notes);
        self.state.too_slow = verdict.too_slow;
        self.state.has_unmeasured = fails && verdict.has_unmeasured;
    }

    pub(super) fn finish(&mut self) {
        self.phase = Phase::Done;
        let mut cases = BTreeMap::new();
        for (nth, outcome) in self.schedules.iter().enumerate() {
            if let Some(case) = self.drawn(nth).job(Purpose::Search).plan.case {
                *cases.entry(case).or_default() |= outcome.has_reached;
                self.state.aimed += 1;
            }
        }
        let count =
            |is_so: fn(&TrialOutcome) -> bool| self.schedules.iter().filter(|outcome| is_so(outcome)).count();
        let (lost_logs, idle_stalls) =
            (count(|outcome| outcome.has_lost_logs), count(|outcome| outcome.needs_requests));
        let with_bugs = count(|outcome| !outcome.bugs.is_empty());
        self.state.limited = count(|outcome| outcome.is_limited);
        self.state.simulated = self.schedules.iter().map(|outcome| outcome.end).sum();
        self.note_slowness();
        self.state.notes.extend(self.known.ignored.notes());
        self.state.note_cases(&cases);
        self.state.note_rules(&self.scope);
        self.state.note_limits(&self.scope, lost_logs, idle_stalls);
        if let Some(obstacle) = self.decide(with_bugs) {
            self.give_up(obstacle);
        }
    }

    /// Notes the verdict on the schedules, or returns why they allow none.
    fn decide(&mut self, with_bugs: usize) -> Option<Obstacle> {
        // A random schedule has no case to miss. A step or a stored bug may have one case to test.
        let has_one_case =
            self.stored.as_ref().map_or(self.plan.aim, |stored| stored.schedule.case).is_some();
        self.state.is_complete = self.state.limited == 0
            && !self.state.has_unmeasured
            && (!has_one_case || self.state.missed.is_empty());
        if let Some(first) = self.state.findings.first() {
            if let Some(key) = self.plan.expects.as_ref().filter(|key| !key.fits(&first.bug.finding)) {
                self.state.is_another_bug = true;
                let function = key.function.as_ref().map_or_default(|name| format!(" in {name}"));
                let stored = format!("The stored bug is \"{}\"{function}.", key.title);
                self.state.notes.insert(
                    0,
                    format!("{stored} It did not appear on its own, but another bug can hide or cause it."),
                );
            }
            if self.state.is_another_bug
                && let Some(why) = self.standstill()
            {
                self.state.notes.insert(0, why);
            }
            self.state.result = SearchVerdict::Broken;
            return None;
        }
        if with_bugs > 0 {
            self.state.is_complete = false;
            let of = schedules(self.state.tried);
            self.state.notes.insert(0, format!("{with_bugs} of {of} had a bug that you chose to ignore."));
        }
        let schedules = Vec::from_iter(&self.schedules);
        self.state.result = SearchVerdict::NothingBroke;
        // Unlike a stored schedule, the baseline run always has requests.
        let runs: Vec<&TrialOutcome> = schedules.iter().copied().chain(&self.baseline).collect();
        if self.baseline.is_some()
            && runs.iter().all(|run| run.signs_of_life.as_ref().is_some_and(|signs| !signs.has_served))
        {
            self.state.is_complete = false;
            self.state.notes.insert(0, "No client ever got an ok, so no answer could be checked.".into());
        }
        Obstacle::in_passed(&runs, self.baseline.is_some()).or_else(|| Obstacle::in_limits(&schedules))
    }
}
