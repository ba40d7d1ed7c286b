//! The CS 3700 verdict on a run, for JavaScript. The debugger's module includes this file too.

use serde::Serialize;
use tsify::Tsify;

use crate::cs3700::{self, Figure, Report};
use crate::raft::Micros;

/// The result of one CS 3700 test with one seed.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct GradeReport {
    /// The seed of the run.
    seed: f64,
    /// Whether it passes by the CS 3700 rules.
    passed: bool,
    /// If not, the reasons, each with the measured value and what is allowed.
    reasons: Vec<String>,
    /// `total_msgs`, `failures`, `duplicates` and `median_latency`.
    figures: Vec<FigureView>,
    /// What the CS 3700 grader counts.
    counts: CountsView,
    /// What it does not see.
    opinion: OpinionView,
    /// When the first problem that the run is blamed for occurred, in µs of virtual time; null if nothing went
    /// wrong, or nothing with a time.
    failed_at: Option<f64>,
    /// Warnings about the test file.
    warnings: Vec<String>,
}

/// One figure of the CS 3700 verdict.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct FigureView {
    #[tsify(type = "'total_msgs' | 'failures' | 'duplicates' | 'median_latency'")]
    name: &'static str,
    /// In seconds for the latency; null if nothing was answered.
    value: Option<f64>,
    /// The value must stay below these bounds for the tiers bonus, full and partial; null if the file sets none.
    #[tsify(type = "[number, number, number] | null")]
    bounds: Option<[f64; 3]>,
    /// Null if there are no bounds.
    #[tsify(type = "'bonus' | 'full' | 'partial' | 'none' | null")]
    tier: Option<&'static str>,
}

/// What the CS 3700 grader counts.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct CountsView {
    total_msgs: f64,
    generated_gets: f64,
    generated_puts: f64,
    failed_to_generate_get: f64,
    ok_gets: f64,
    ok_puts: f64,
    failed_get: f64,
    failed_put: f64,
    unanswered_gets: f64,
    unanswered_puts: f64,
    redirects: f64,
    duplicates: f64,
    incorrect: f64,
    died: f64,
}

/// What the CS 3700 grader does not see.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct OpinionView {
    #[tsify(type = "'linearizable' | 'not linearizable' | 'unknown'")]
    linearizable: &'static str,
    /// The first Raft invariant that broke, in a sentence.
    violation: Option<String>,
    /// Whether in some second the run sent more than four times the messages that its requests and heartbeats
    /// need, or it reached max_packets.
    storm: bool,
    /// The median latency of requests that were answered with ok, in seconds.
    latency_without_redirects: Option<f64>,
}

impl GradeReport {
    pub(super) fn new(report: &Report) -> Self {
        let verdict = &report.verdict;
        Self {
            seed: report.seed as f64,
            passed: report.passed(),
            reasons: verdict.reasons.iter().map(|reason| reason.text.clone()).collect(),
            figures: verdict.figures.iter().map(FigureView::new).collect(),
            counts: CountsView::new(report),
            opinion: OpinionView::new(report),
            failed_at: report.failed_at.map(|at| at.0 as f64),
            warnings: report.warnings.clone(),
        }
    }

    /// Programs break no invariant of the checker, but the monitor may have seen one broken.
    #[allow(dead_code, reason = "only the debugger's module calls it")]
    pub(super) fn with_violation(mut self, violation: Option<String>) -> Self {
        self.opinion.violation = violation;
        self
    }
}

impl FigureView {
    fn new(figure: &Figure) -> Self {
        let Figure { name, value, bounds, tier } = *figure;
        Self { name, value, bounds, tier: tier.map(cs3700::Tier::name) }
    }
}

impl CountsView {
    fn new(Report { verdict, counts, .. }: &Report) -> Self {
        let number = |count: u64| count as f64;
        Self {
            total_msgs: verdict.figures[0].value.unwrap_or_default(),
            generated_gets: number(counts.generated_gets),
            generated_puts: number(counts.generated_puts),
            failed_to_generate_get: number(counts.failed_to_generate_get),
            ok_gets: number(counts.ok_gets),
            ok_puts: number(counts.ok_puts),
            failed_get: number(counts.failed_get),
            failed_put: number(counts.failed_put),
            unanswered_gets: number(verdict.unanswered_gets),
            unanswered_puts: number(verdict.unanswered_puts),
            redirects: number(counts.redirects),
            duplicates: number(counts.duplicates),
            incorrect: number(counts.incorrect),
            died: number(counts.died),
        }
    }
}

impl OpinionView {
    fn new(Report { opinion, .. }: &Report) -> Self {
        Self {
            linearizable: opinion.linearizable.name(),
            violation: opinion.violation.as_ref().map(ToString::to_string),
            storm: opinion.storm.is_some(),
            latency_without_redirects: opinion
                .latency_without_redirects
                .map(|Micros(latency)| latency as f64 / 1e6),
        }
    }
}
