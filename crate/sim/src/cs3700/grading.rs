//! Runs a CS 3700 test and judges it by the CS 3700 rules and by our own.

use crate::check::linearizability::{self, BUDGET, History, Model, check};
use crate::check::{Checker, Violation};
use crate::grader::{CountedError, Counts, GraderCounters, Heard};
use crate::raft::Micros;
use crate::sim::{Clients, Cluster, Counters, Record, Run, Scenario, Watcher, Workload};

use super::profile::Profile;
use super::storm::Gauge;
use super::test_file::{Bounds, TestFile};
use super::verdict::{Figure, Reason, Size, TestVerdict, Tier, median_latency, verdict};

/// The result of a test with one seed.
#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// The seed of the run.
    pub seed: u64,
    /// The CS 3700 verdict.
    pub verdict: TestVerdict,
    /// What the CS 3700 grader counts.
    pub counts: Counts,
    /// What the CS 3700 grader does not see.
    pub opinion: Opinion,
    /// When the run's first fault occurred, if it has one with a time.
    pub failed_at: Option<Micros>,
    /// Warnings about the test file.
    pub warnings: Vec<String>,
}

/// What the CS 3700 grader does not see.
#[derive(Clone, Debug, PartialEq)]
pub struct Opinion {
    /// Whether the clients' history is linearizable.
    pub linearizable: linearizability::HistoryVerdict,
    /// When the first operation that cannot be linearized was invoked, if there is one.
    pub misplaced: Option<Micros>,
    /// The first invariant of Raft that broke, if one did.
    pub violation: Option<Violation>,
    /// When a message storm began, if there was one.
    pub storm: Option<Micros>,
    /// The median latency of ok answers, if any. Redirects and fails are fast and would lower it.
    pub latency_without_redirects: Option<Micros>,
}

impl Report {
    /// Whether CS 3700 passes the run.
    #[must_use]
    pub const fn passed(&self) -> bool {
        self.verdict.reasons.is_empty()
    }
}

/// The scenario for a test file, with a profile's settings. `seed` overrides the file's seed.
#[must_use]
pub fn scenario_of(test: &TestFile, seed: Option<u64>, profile: &Profile) -> Scenario {
    let mut scenario = test.scenario.clone();
    scenario.seed = seed.unwrap_or(scenario.seed);
    profile.apply(&mut scenario);
    scenario
}

/// Runs a CS 3700 test to its end, headless, and judges it.
#[must_use]
pub fn grade(test: &TestFile, seed: Option<u64>, profile: &Profile) -> Report {
    let scenario = scenario_of(test, seed, profile);
    let watcher = TestWatcher { checker: Checker::default(), meter: Meter::new(&scenario, &test.bounds) };
    let mut run = Run::new(&scenario, watcher);
    while run.step() {}
    let (cluster, TestWatcher { checker, meter }) = (run.cluster(), &run.watcher);
    let violation = checker.violation().cloned();
    let mut counters = cluster.transport().grader.books.as_deref().cloned().unwrap_or_default();
    counters.generate_rest(cluster.generator().remaining_requests(cluster.clients()));
    let seen = (&counters, cluster.transport().counters.messages, cluster.clients());
    report(&scenario, &test.bounds, seen, meter, violation)
}

/// Sees a run of a test.
struct TestWatcher {
    checker: Checker,
    meter: Meter,
}

impl Watcher for TestWatcher {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        self.checker.see(cluster, records);
        self.meter.read(cluster.now(), cluster.transport().counters);
    }
}

/// Tracks the message count during a test.
#[derive(Debug)]
pub(super) struct Meter {
    gauge: Gauge,
    /// The message count that misses every tier, and when it was reached.
    too_many: Option<(f64, Option<Micros>)>,
    now: Micros,
}

impl Meter {
    pub(super) fn new(scenario: &Scenario, bounds: &Bounds) -> Self {
        let too_many = bounds.total_msgs.map(|[.., partial]| (partial, None));
        Self { gauge: Gauge::new(scenario), too_many, now: Micros::ZERO }
    }

    pub(super) fn read(&mut self, now: Micros, Counters { messages, requests, .. }: Counters) {
        self.now = now;
        self.gauge.read(now, messages, requests);
        if let Some((bound, at @ None)) = &mut self.too_many
            && messages as f64 >= *bound
        {
            *at = Some(now);
        }
    }
}

/// Judges a run from the grader's counters, the message count, the clients' history and our other
/// observations.
pub(super) fn report(
    scenario: &Scenario,
    bounds: &Bounds,
    (counters, messages, clients): (&GraderCounters, u64, &Clients),
    meter: &Meter,
    violation: Option<Violation>,
) -> Report {
    let (requests, mix) = match scenario.workload {
        Workload::Cs3700 { requests, mix, .. } => (requests, mix),
        Workload::Steady { .. } => (0, 0.0),
    };
    let size = Size { requests, replicas: scenario.replicas, mix };
    let verdict = verdict(counters, messages, size, bounds);
    let history = History::of(clients);
    let order = check(&history, Model::Store, BUDGET);
    let opinion = Opinion {
        linearizable: order.verdict,
        misplaced: first_misplaced(&history, &order),
        violation,
        storm: meter.gauge.storm().or(scenario.workload.is_over(messages).then_some(meter.now)),
        latency_without_redirects: median_latency(counters, |heard| heard == Heard::Ok),
    };
    let failed_at = first_blame(&verdict, &opinion, counters, meter.too_many.and_then(|(_, at)| at));
    let (counts, warnings) = (counters.counts, scenario.warnings.clone());
    Report { seed: scenario.seed, verdict, counts, opinion, failed_at, warnings }
}

/// The time of the first fault that makes a run incorrect, costs it every tier, or fails our own checks.
fn first_blame(
    verdict: &TestVerdict,
    opinion: &Opinion,
    counters: &GraderCounters,
    too_many: Option<Micros>,
) -> Option<Micros> {
    let reasons = verdict.reasons.iter().filter_map(|reason: &Reason| reason.at);
    let [_, failures, duplicates, latency] = &verdict.figures;
    let earns_nothing = [
        too_many,
        reached(failures, &failed(counters)),
        reached(duplicates, &moments(counters, CountedError::Duplicate)),
        first_slow(latency, counters),
    ];
    let violation = opinion.violation.as_ref().map(|violation| violation.at);
    let unsound = [violation, opinion.storm, opinion.misplaced];
    reasons.chain(earns_nothing.into_iter().flatten()).chain(unsound.into_iter().flatten()).min()
}

fn first_misplaced(history: &History, order: &linearizability::Report) -> Option<Micros> {
    let misplaced = order.keys.iter().flat_map(|key| &key.misplaced);
    misplaced.filter_map(|&index| history.operations.get(index)).map(|operation| operation.invoked).min()
}

fn moments(counters: &GraderCounters, of: CountedError) -> Vec<Micros> {
    counters.errors().iter().filter(|&&(_, error)| error == of).map(|&(at, _)| at).collect()
}

/// The time of each failure: a "fail" answer, or a request that was never answered.
fn failed(counters: &GraderCounters) -> Vec<Micros> {
    let mut failed = moments(counters, CountedError::Failed);
    let unanswered = counters.requests().filter(|request| request.answer.is_none());
    failed.extend(unanswered.map(|request| request.asked));
    failed.sort_unstable();
    failed
}

/// When the count of these moments reached the bound of the figure's last tier.
fn reached(figure: &Figure, moments: &[Micros]) -> Option<Micros> {
    let [.., partial] = figure.bounds.filter(|_| figure.tier == Some(Tier::None))?;
    moments.get((partial.ceil() as usize).saturating_sub(1)).copied()
}

/// When the first request was sent that was answered too slowly for any tier, if too many were.
fn first_slow(latency: &Figure, counters: &GraderCounters) -> Option<Micros> {
    let [.., partial] = latency.bounds.filter(|_| latency.tier == Some(Tier::None))?;
    let slow = |(latency, _): (Micros, Heard)| latency.0 as f64 / 1e6 >= partial;
    counters.requests().find(|request| request.answer.is_some_and(slow)).map(|request| request.asked)
}
