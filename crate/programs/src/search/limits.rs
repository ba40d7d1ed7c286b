//! Holds a program against the limits of its course's tests, with several runs for each limit.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::engine::process::SourceLocation;
use crate::protocols::AnyProtocol;
use crate::report::findings::{BugReport, Severity};
use crate::report::title::Title;
use crate::report::words::{list, schedules};
use crate::schedules::like::{Like, Measured};
use crate::schedules::trial::TrialOutcome;

use super::candidate::Candidate;
use super::sighting::Sighting;

const RUNS: u64 = 8;

/// A test fails by chance now and then. So a finding takes at least this many runs, and half of those that were measured.
const MIN_OVER: usize = 3;

#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct TooSlow {
    pub test: String,
    pub limit: String,
    /// `over` of `of` schedules were over the limit.
    pub over: usize,
    pub of: usize,
    pub cause: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<SourceLocation>,
}

struct Measurement {
    /// Counted among the protocol's limits.
    limit: usize,
    candidate: Candidate,
    outcome: Option<TrialOutcome>,
}

impl Measurement {
    /// None if the run has not come to its end, or if a bug may have slowed it down. A broken rule without a consequence
    /// does not count as that, if the slowness has a line of its own.
    fn measured(&self) -> Option<&Measured> {
        let outcome = self.outcome.as_ref()?;
        let (slow, others): (Vec<_>, Vec<_>) = outcome.bugs.iter().partition(|bug| is_slowness(bug));
        let measured = outcome.measured.as_ref()?;
        let is_explained = measured.cause.is_none() || slow.iter().any(|bug| bug.finding.place.is_some());
        others.iter().all(|bug| is_explained && bug.severity == Severity::Latent).then_some(measured)
    }

    fn is_over(&self) -> bool {
        self.measured().is_some_and(|measured| measured.cause.is_some())
    }

    fn sighting(&self) -> Option<Sighting> {
        self.first(is_slowness)
    }

    fn first(&self, fits: fn(&BugReport) -> bool) -> Option<Sighting> {
        let (order, bug) = self.outcome.as_ref()?.bugs.iter().enumerate().find(|(_, bug)| fits(bug))?;
        Some(Sighting { candidate: self.candidate.clone(), bug: bug.clone(), is_later: order > 0 })
    }
}

fn is_slowness(bug: &BugReport) -> bool {
    bug.finding.name == Title::TooSlow
}

#[derive(Default)]
pub struct Limits {
    runs: Vec<Measurement>,
    /// The test that a person has named.
    test: Option<String>,
}

#[derive(Default)]
pub struct Verdict {
    pub too_slow: Vec<TooSlow>,
    /// One for each of `too_slow`.
    pub sightings: Vec<Sighting>,
    pub notes: Vec<String>,
    pub has_unmeasured: bool,
}

impl Limits {
    /// Unless `is_thorough`, a limit only gets more than one run if that one is over it.
    pub fn new(protocol: &AnyProtocol, like: Option<&Like>, is_thorough: bool) -> Self {
        let first = |limit| {
            let mut protocol = protocol.clone();
            let schedule = protocol.measure(limit, like)?;
            Some(Measurement { limit, candidate: Candidate { protocol, schedule }, outcome: None })
        };
        let mut limits =
            Self { runs: (0..).map_while(first).collect(), test: like.map(|like| like.test.clone()) };
        limits.repeat(|_| is_thorough);
        limits
    }

    fn repeat(&mut self, wants: impl Fn(&Measurement) -> bool) {
        let is_single = |run: &&Measurement| self.of(run.limit).count() == 1;
        let mut more = Vec::new();
        for (run, step) in
            self.runs.iter().filter(is_single).flat_map(|run| (1..RUNS).map(move |step| (run, step)))
        {
            let mut candidate = run.candidate.clone();
            candidate.schedule.seed += step;
            more.extend(wants(run).then_some(Measurement { limit: run.limit, candidate, outcome: None }));
        }
        self.runs.append(&mut more);
    }

    fn of(&self, limit: usize) -> impl Iterator<Item = &Measurement> {
        self.runs.iter().filter(move |run| run.limit == limit)
    }

    /// The runs of the current batch.
    pub fn open(&self) -> impl Iterator<Item = &Candidate> {
        self.runs.iter().filter(|run| run.outcome.is_none()).map(|run| &run.candidate)
    }

    pub fn record_outcomes(&mut self, outcomes: &BTreeMap<usize, TrialOutcome>) {
        for (nth, run) in self.runs.iter_mut().filter(|run| run.outcome.is_none()).enumerate() {
            run.outcome = Some(outcomes.get(&nth).cloned().unwrap_or_default());
        }
        self.repeat(Measurement::is_over);
    }

    /// The other bugs that the runs have met.
    pub fn bugs(&self) -> impl Iterator<Item = Sighting> {
        self.runs.iter().filter_map(|run| run.first(|bug| !is_slowness(bug)))
    }

    /// With `fails`, a limit that is exceeded counts as a bug, and needs no note.
    pub fn verdict(&self, fails: bool) -> Verdict {
        let (mut verdict, mut within_limits, mut unmeasured) = (Verdict::default(), Vec::new(), 0);
        let mut over_limits = Vec::new();
        for runs in (0..).map(|limit| Vec::from_iter(self.of(limit))).take_while(|runs| !runs.is_empty()) {
            let of = runs.iter().filter_map(|run| run.measured()).count();
            let over = Vec::from_iter(runs.iter().filter(|run| run.is_over()));
            let shown =
                over.iter().find(|run| run.sighting().is_some_and(|one| one.bug.finding.place.is_some()));
            let shown = shown.or(over.first()).copied();
            let Some(Measured { test, limit, cause }) =
                shown.into_iter().chain(&runs).find_map(|run| run.measured()).cloned()
            else {
                unmeasured += 1;
                continue;
            };
            let (test, over) = (self.test.clone().unwrap_or(test), over.len());
            let Some((cause, mut sighting)) = cause.zip(shown.and_then(|run| run.sighting())) else {
                within_limits.push(test);
                continue;
            };
            over_limits.push(test.clone());

            let share = format!("{over} of {} {} over", schedules(of), if over == 1 { "is" } else { "are" });
            if over < MIN_OVER || 2 * over < of {
                verdict
                    .notes
                    .push(format!("{test} may fail now and then: {share} its limit of {limit}. {cause}"));
                continue;
            }
            let place = sighting.bug.finding.place.clone();
            let at = place.as_ref().map_or_default(|place| format!(" See {}:{}.", place.file, place.line));
            if !fails {
                verdict.notes.push(format!("Too slow for {test}: {share} its limit of {limit}. {cause}{at}"));
            }
            sighting.bug.finding.text = format!("{share} {test}'s limit of {limit}. {cause}");
            verdict.sightings.push(sighting);
            verdict.too_slow.push(TooSlow { test, limit, over, of, cause, place });
        }
        within_limits.dedup();
        within_limits.retain(|test| !over_limits.contains(test));
        if !within_limits.is_empty() {
            verdict.notes.push(format!(
                "Our runs stayed within the limits that we measure for {}.",
                list(within_limits)
            ));
        }
        verdict.has_unmeasured = unmeasured > 0;
        if verdict.has_unmeasured {
            verdict.notes.push(format!(
                "{unmeasured} of the tests' limits could not be measured: a bug, a stall or the work limit came first."
            ));
        }
        verdict
    }
}
