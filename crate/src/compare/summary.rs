//! The distributions of a comparison's runs. The order in which the runs arrived makes no difference.

use std::collections::BTreeMap;

use serde::Serialize;

use super::chance::{DifferenceVerdict, judge};
use super::metric::{Metric, MetricValue};
use super::plan::ComparePlan;
use super::premise::{PremiseWarning, broken_variants, in_most};
use super::repeat::{ComparedRun, RunFlag};
use super::source::MAX_EVENTS;
use super::words::{count, plural};

/// What the runs of a comparison show.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct CompareSummary {
    /// Whether all invariants held, and no history was found not to be linearizable.
    pub(super) is_safe: bool,
    /// The most serious comes first.
    pub(super) flagged: Vec<FlaggedRuns>,
    /// Why the figures may not answer the question.
    pub(super) warnings: Vec<PremiseWarning>,
    /// The variants that do not work at all.
    pub(super) broken: Vec<usize>,
    /// The metric to chart: the plan's, unless a failing variant could look good in that.
    pub(super) metric: Metric,
    /// The metrics that at least one run has.
    pub(super) metrics: Vec<MetricSummary>,
    /// If each fault happens once and no request is lost, the page and the text show this in place of availability.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub(super) time_lost: Option<MetricSummary>,
    /// For each region, the percentage of each variant's runs that end with their leader there.
    leader_regions: Vec<(String, Vec<f64>)>,
    /// What the figures leave out.
    caveat: &'static str,
}

/// The runs of one variant that have one flag.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct FlaggedRuns {
    pub(super) flag: RunFlag,
    is_unsafe: bool,
    pub(super) variant: usize,
    pub(super) count: usize,
    /// The lowest of their seeds.
    seed: u64,
    text: String,
}

#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct MetricSummary {
    pub(super) metric: Metric,
    /// For a latency, the metric that leaves the cluster's start out. The page and the text show that one.
    after_start: Option<Metric>,
    label: &'static str,
    unit: &'static str,
    is_higher_better: bool,
    /// Null for a variant in which no run has this metric.
    pub(super) variants: Vec<Option<Distribution>>,
    pub(super) differences: Vec<VariantDifference>,
    /// The differences in words. Empty if there is only one variant.
    chance: String,
}

/// One metric over the runs of one variant. Percentiles use the nearest rank, counted from the best run.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Distribution {
    pub(super) runs: usize,
    /// Whether some of the variant's runs lack this metric, for example because they had no failover.
    is_partial: bool,
    pub(super) median: MetricValue,
    mean: MetricValue,
    /// 99% of the runs are at least this good.
    p99: MetricValue,
    pub(super) worst: MetricValue,
    worst_seed: u64,
}

#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct VariantDifference {
    between: (usize, usize),
    pub(super) verdict: DifferenceVerdict,
}

pub fn summarize(plan: &ComparePlan, runs: &[ComparedRun]) -> CompareSummary {
    let labels = &plan.variants;
    let of_variant = |variant| runs.iter().filter(|run| run.variant == variant).collect();
    let variants: Vec<Vec<&ComparedRun>> = (0..labels.len()).map(of_variant).collect();

    let flagged = flagged_runs(plan, &variants);
    let metric = metric_to_chart(plan, &variants);
    CompareSummary {
        is_safe: !flagged.iter().any(|runs| runs.is_unsafe),
        flagged,
        warnings: plan.premise.check(labels, &variants),
        broken: broken_variants(&variants),
        metric,
        time_lost: time_lost(plan, metric, &variants),
        metrics: Metric::ALL
            .into_iter()
            .filter_map(|metric| metric_summary(metric, plan, &variants))
            .collect(),
        leader_regions: leader_regions(&variants),
        caveat: "The model has no limit on bandwidth, processors or disk throughput.",
    }
}

fn metric_to_chart(plan: &ComparePlan, variants: &[Vec<&ComparedRun>]) -> Metric {
    let never_ends = |metric| {
        variants.iter().any(|runs| in_most(runs, |run| run.values.get(&metric) == Some(&MetricValue::Never)))
    };

    if plan.metric == Metric::Availability || never_ends(plan.metric) {
        plan.metric
    } else if let Some(metric) =
        [Metric::Outage, Metric::FirstElection].into_iter().find(|&metric| never_ends(metric))
    {
        metric
    } else if broken_variants(variants).is_empty() {
        plan.metric
    } else {
        Metric::Availability
    }
}

fn flagged_runs(plan: &ComparePlan, variants: &[Vec<&ComparedRun>]) -> Vec<FlaggedRuns> {
    let mut groups: BTreeMap<_, (usize, u64)> = BTreeMap::new();
    for run in variants.iter().flatten() {
        for &flag in &run.flags {
            let invariant = run.invariant.as_deref().filter(|_| flag == RunFlag::BrokenInvariant);
            let (runs, seed) = groups.entry((flag, run.variant, invariant)).or_insert((0, run.seed));
            *runs += 1;
            *seed = run.seed.min(*seed);
        }
    }

    let mut flagged = Vec::new();
    for ((flag, variant, invariant), (runs, seed)) in groups {
        let what = match flag {
            RunFlag::BrokenInvariant => format!("broke the invariant {}", invariant.unwrap_or_default()),
            RunFlag::NotLinearizable => "gave answers that are not linearizable".into(),
            RunFlag::NeverRecovered => "had not recovered by the end".into(),
            RunFlag::NoLeader => "had no leader when a fault needed one, and skipped that fault".into(),
            RunFlag::TooFewReplicas => "had too few replicas for an action, and skipped it".into(),
            RunFlag::TooManyEvents => format!("stopped early, at the limit of {} events", count(MAX_EVENTS)),
            RunFlag::HistoryUndecided => {
                "had a history that was too hard to check for linearizability".into()
            }
        };

        let label = &plan.variants[variant];
        let which = match &plan.varies {
            _ if variants.len() == 1 => String::new(),
            // A bare percentage would read as the share of the runs.
            Some(varies) if label.ends_with('%') => format!(" ({varies}: {label})"),
            _ => format!(" ({label})"),
        };
        let text =
            format!("{} of {}{which} {what}.", count(runs as u64), plural(variants[variant].len(), "run"));
        let is_unsafe = matches!(flag, RunFlag::BrokenInvariant | RunFlag::NotLinearizable);
        flagged.push(FlaggedRuns { flag, is_unsafe, variant, count: runs, seed, text });
    }
    flagged
}

/// What a metric measures in each run, and how to present it.
struct Quantity<'a> {
    metric: Metric,
    label_and_unit: (&'static str, &'static str),
    is_higher_better: bool,
    value: &'a dyn Fn(&ComparedRun) -> Option<MetricValue>,
}

/// After a single fault, availability only says how long the run went on afterward.
fn time_lost(plan: &ComparePlan, charted: Metric, variants: &[Vec<&ComparedRun>]) -> Option<MetricSummary> {
    // A lasting disturbance does have a share of the time.
    let lasts = |runs: &Vec<&ComparedRun>| in_most(runs, loses_more_than_time);
    if !plan.has_only_single_faults || charted == Metric::Availability || variants.iter().any(lasts) {
        return None;
    }

    // Released programs know all metrics, so this one has no name of its own.
    let quantity = Quantity {
        metric: Metric::Availability,
        label_and_unit: ("Time lost in outages", "ms"),
        is_higher_better: false,
        value: &|run| run.time_lost,
    };
    summary_of(&quantity, &plan.variants, variants)
}

/// A cluster that serves only some requests has no outage, and must not look best for that.
fn loses_more_than_time(run: &ComparedRun) -> bool {
    let loses_requests = run.values.get(&Metric::Unanswered).is_some_and(|count| count.number() > 0.0);
    loses_requests || run.time_lost == Some(MetricValue::Never)
}

fn metric_summary(
    metric: Metric,
    plan: &ComparePlan,
    variants: &[Vec<&ComparedRun>],
) -> Option<MetricSummary> {
    let (mut label, unit) = metric.label_and_unit();
    if metric == Metric::Availability && !plan.has_load {
        label = "Availability (no steady load)";
    }

    let quantity = Quantity {
        metric,
        label_and_unit: (label, unit),
        is_higher_better: metric.is_higher_better(),
        value: &|run| run.values.get(&metric).copied(),
    };
    summary_of(&quantity, &plan.variants, variants)
}

fn summary_of(
    quantity: &Quantity<'_>,
    labels: &[String],
    variants: &[Vec<&ComparedRun>],
) -> Option<MetricSummary> {
    let Quantity { metric, label_and_unit: (label, unit), is_higher_better, .. } = *quantity;
    let value = |run: &&ComparedRun| Some((run.seed, (quantity.value)(run)?.number()));
    let by_seed: Vec<BTreeMap<u64, f64>> =
        variants.iter().map(|runs| runs.iter().filter_map(value).collect()).collect();
    let measured: Vec<usize> = (0..by_seed.len()).filter(|&variant| !by_seed[variant].is_empty()).collect();
    if measured.is_empty() {
        return None;
    }

    let mut differences = Vec::new();
    for (nth, &one) in measured.iter().enumerate() {
        for &other in &measured[nth + 1..] {
            let pairs =
                by_seed[one].iter().filter_map(|(seed, &value)| Some((value, *by_seed[other].get(seed)?)));
            differences.push(VariantDifference {
                between: (one, other),
                verdict: judge(&pairs.collect::<Vec<_>>()),
            });
        }
    }

    Some(MetricSummary {
        metric,
        after_start: metric.after_start(),
        label,
        unit,
        is_higher_better,
        variants: by_seed
            .iter()
            .zip(variants)
            .map(|(values, runs)| distribution(is_higher_better, values, runs.len()))
            .collect(),
        chance: chance_in_words(labels, &differences),
        differences,
    })
}

fn distribution(
    is_higher_better: bool,
    by_seed: &BTreeMap<u64, f64>,
    all_runs: usize,
) -> Option<Distribution> {
    let mut values: Vec<f64> = by_seed.values().copied().collect();
    values.sort_by(f64::total_cmp);
    if is_higher_better {
        values.reverse();
    }

    let worst = *values.last()?;
    let percentile = |percent: usize| MetricValue::of(values[(values.len() * percent).div_ceil(100) - 1]);
    Some(Distribution {
        runs: values.len(),
        is_partial: values.len() < all_runs,
        median: percentile(50),
        mean: MetricValue::of(values.iter().sum::<f64>() / values.len() as f64),
        p99: percentile(99),
        worst: MetricValue::of(worst),
        worst_seed: *by_seed.iter().find(|(_, value)| **value == worst)?.0,
    })
}

fn chance_in_words(labels: &[String], differences: &[VariantDifference]) -> String {
    let all_are = |verdict| differences.iter().all(|difference| difference.verdict == verdict);
    let unclear: Vec<String> = differences
        .iter()
        .filter(|difference| difference.verdict != DifferenceVerdict::Clear)
        .map(|&VariantDifference { between: (one, other), .. }| {
            format!("{} and {}", labels[one], labels[other])
        })
        .collect();

    if differences.is_empty() {
        String::new()
    } else if all_are(DifferenceVerdict::Same) {
        "There is no difference: each seed gave the same result with every value.".into()
    } else if unclear.is_empty() {
        let subject = if differences.len() == 1 { "The difference is" } else { "The differences are" };
        format!("{subject} very unlikely to be chance.")
    } else if unclear.len() == differences.len() {
        "Any difference here may be chance. More seeds can tell.".into()
    } else {
        format!(
            "Any difference between {} may be chance. The others are clear.",
            unclear.join(", or between ")
        )
    }
}

fn leader_regions(variants: &[Vec<&ComparedRun>]) -> Vec<(String, Vec<f64>)> {
    let mut regions: Vec<&String> =
        variants.iter().flatten().filter_map(|run| run.leader_region.as_ref()).collect();
    regions.sort_unstable();
    regions.dedup();

    let percentage = |runs: &[&ComparedRun], region: &String| {
        let there = runs.iter().filter(|run| run.leader_region.as_ref() == Some(region)).count();
        MetricValue::of(100.0 * there as f64 / runs.len().max(1) as f64).number()
    };
    let row =
        |region: &String| (region.clone(), variants.iter().map(|runs| percentage(runs, region)).collect());
    regions.into_iter().map(row).collect()
}
