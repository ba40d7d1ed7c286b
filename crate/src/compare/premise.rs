//! Checks whether the runs answer the reader's question. If they do not, that is the result.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::raft::{Micros, ReadWay};

use super::metric::{Metric, MetricValue};
use super::question::{Question, Sample};
use super::rafts::DISK_IS_NOT_AWAITED;
use super::repeat::ComparedRun;
use super::source::SourceStep;
use super::words::{count, listed, plural, time};

/// A cluster that is available for less than this percentage does not work.
const MIN_AVAILABILITY: f64 = 5.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "snake_case")]
pub enum PremiseKind {
    DoesNotWork,
    NoRandomness,
    /// etcd's settings would show an effect that these hide.
    NeedsEtcd,
    /// The same for the paper's settings.
    NeedsPaper,
    NeedsLoad,
    NeedsCrash,
    LateSetup,
    TemporaryChangeLost,
    ChangeRefused,
    NoEffect,
    LeaderReplaced,
}

/// A reason not to take the figures at face value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PremiseWarning {
    pub(super) kind: PremiseKind,
    pub(super) text: String,
}

impl PremiseKind {
    fn saying(self, text: impl Into<String>) -> PremiseWarning {
        PremiseWarning { kind: self, text: text.into() }
    }
}

/// What is known before the seeds are run.
#[derive(Debug)]
pub struct Premise {
    warnings: Vec<PremiseWarning>,
    /// For each variant, what is wrong with its timing.
    timing: Vec<Option<String>>,
    /// Whether the comparison itself shows what waiting for the disk changes.
    varies_waiting: bool,
    varies_leaders_disk: bool,
}

impl Premise {
    /// `late_setup` is the time of the last step of the setup, if that happens in mid-run.
    /// `lost_change` is the start and the end of a temporary change that moving the setup to 0 ms has removed.
    pub fn of(
        question: &Question<'_>,
        late_setup: Option<Micros>,
        lost_change: Option<(Micros, Micros)>,
    ) -> Self {
        let late = late_setup.map(|at| {
            PremiseKind::LateSetup.saying(format!(
                "The setup is only complete at {}, so each run starts with other settings.",
                time(at)
            ))
        });
        let lost = lost_change.map(|(from, until)| {
            PremiseKind::TemporaryChangeLost.saying(format!(
                "These runs leave out the setting that held from {} to {}. Its last value holds from 0 ms.",
                time(from),
                time(until)
            ))
        });

        let warnings = [
            fixed_timeout(question),
            unused_latency(question),
            late,
            lost,
            hidden_by_raft(question),
            missing_load(question),
            missing_crash(question),
        ];
        let timing = |sample: &Sample| sample.timing_warning.clone().filter(|_| !has_fixed_timeout(sample));

        Self {
            warnings: warnings.into_iter().flatten().collect(),
            timing: question.samples.iter().map(timing).collect(),
            varies_waiting: matches!(question.key, "raft" | "disk.blocks"),
            varies_leaders_disk: question.key == "disk.sync_ms_of.leader",
        }
    }

    /// All warnings, given the runs of each variant.
    pub fn check(&self, labels: &[String], variants: &[Vec<&ComparedRun>]) -> Vec<PremiseWarning> {
        let mut warnings = Vec::from_iter(self.not_working(labels, variants));
        warnings.extend(self.warnings.iter().cloned());

        if !self.varies_waiting && variants.iter().any(|runs| in_most(runs, |run| run.disk_was_bypassed)) {
            warnings.push(PremiseKind::NeedsEtcd.saying(DISK_IS_NOT_AWAITED));
        }
        if let Some(mut replaced) = replaced_leaders(labels, variants) {
            if self.varies_leaders_disk {
                replaced.text += " To slow down a replica that already leads, use the fault “Slow disk”.";
            }
            warnings.push(replaced);
        }

        if let Some(runs) = runs_where(labels, variants, |run| run.change_was_refused) {
            warnings.push(PremiseKind::ChangeRefused.saying(format!(
                "A membership change was refused in {runs}. A leader accepts only one at a time, for example. Watch a run to see why."
            )));
        }

        if are_identical(variants) && warnings.iter().all(|warning| warning.kind != PremiseKind::NoEffect) {
            warnings.push(PremiseKind::NoEffect.saying(
                "What varies touched nothing in these runs: every measurement is the same for all values.",
            ));
        }
        warnings
    }

    fn not_working(&self, labels: &[String], variants: &[Vec<&ComparedRun>]) -> Option<PremiseWarning> {
        let broken = broken_variants(variants);
        let reason = self.timing[*broken.last()?]
            .as_deref()
            .unwrap_or("Most runs elect no leader, or serve almost no request.");

        let names: Vec<String> = broken.iter().map(|&variant| labels[variant].clone()).collect();
        let which = if labels.len() > 1 { format!(" with {}", listed(&names)) } else { String::new() };
        Some(PremiseKind::DoesNotWork.saying(format!("The cluster does not work{which}. {reason}")))
    }
}

pub fn in_most(runs: &[&ComparedRun], holds: impl Fn(&ComparedRun) -> bool) -> bool {
    2 * runs.iter().filter(|run| holds(run)).count() > runs.len()
}

/// The variants in which most runs elect no leader, or serve almost no request.
pub fn broken_variants(variants: &[Vec<&ComparedRun>]) -> Vec<usize> {
    let is_broken = |run: &ComparedRun| {
        run.values.get(&Metric::FirstElection) == Some(&MetricValue::Never)
            || run.values.get(&Metric::Availability).is_some_and(|share| share.number() < MIN_AVAILABILITY)
    };
    (0..variants.len()).filter(|&variant| in_most(&variants[variant], is_broken)).collect()
}

fn are_identical(variants: &[Vec<&ComparedRun>]) -> bool {
    let mut by_seed = BTreeMap::new();
    let agree =
        variants.iter().flatten().all(|run| *by_seed.entry(run.seed).or_insert(&run.values) == &run.values);
    agree && variants.len() > 1 && !by_seed.is_empty()
}

/// "3 of 20 runs (with)", or `None` if it holds in no run.
fn runs_where(
    labels: &[String],
    variants: &[Vec<&ComparedRun>],
    holds: fn(&ComparedRun) -> bool,
) -> Option<String> {
    let mut shares = Vec::new();
    for (label, runs) in labels.iter().zip(variants) {
        let found = runs.iter().filter(|run| holds(run)).count();
        if found > 0 {
            let which = if labels.len() > 1 { format!(" ({label})") } else { String::new() };
            shares.push(format!("{} of {}{which}", count(found as u64), plural(runs.len(), "run")));
        }
    }
    (!shares.is_empty()).then(|| listed(&shares))
}

fn replaced_leaders(labels: &[String], variants: &[Vec<&ComparedRun>]) -> Option<PremiseWarning> {
    let runs = runs_where(labels, variants, |run| run.leader_was_replaced)?;
    Some(PremiseKind::LeaderReplaced.saying(format!(
        "Another replica took the leader's place in {runs}. From then on, the figures describe that new leader."
    )))
}

fn has_fixed_timeout(sample: &Sample) -> bool {
    let (least, _) = sample.timeouts[0];
    sample.timeouts.len() > 1 && sample.timeouts.iter().all(|&range| range == (least, least))
}

fn fixed_timeout(question: &Question<'_>) -> Option<PremiseWarning> {
    let (timeout, _) = question.samples.iter().find(|sample| has_fixed_timeout(sample))?.timeouts[0];
    let ms = timeout.0 / 1_000;

    Some(PremiseKind::NoRandomness.saying(format!(
        "A timeout of exactly {} has no randomness, so votes keep splitting (§5.2). To etcd, {ms} means the range {ms}-{}.",
        time(timeout), 2 * ms
    )))
}

fn unused_latency(question: &Question<'_>) -> Option<PremiseWarning> {
    let is_unused =
        question.key == "network.latency_ms" && !question.variants[0].source.uses_common_latency();
    is_unused.then(|| {
        PremiseKind::NoEffect
            .saying("Every link has its own latency, so the common one touches nothing. Vary a link instead.")
    })
}

fn missing_load(question: &Question<'_>) -> Option<PremiseWarning> {
    let is_about_requests = ["disk.", "asking.", "raft.reads", "raft.max_batch", "raft.window", "clients"]
        .iter()
        .any(|start| question.key.starts_with(start))
        || question.steps().any(SourceStep::changes_one_disk)
        || (question.has_faults() && !question.loses_leader());

    (is_about_requests && !question.has_load()).then(|| {
        PremiseKind::NeedsLoad.saying("Without load, these runs say little about what clients would see.")
    })
}

fn missing_crash(question: &Question<'_>) -> Option<PremiseWarning> {
    let compares_timeouts = question.varies_timeout() && question.variants.len() > 1;
    (compares_timeouts && !question.has_faults()).then(|| {
        PremiseKind::NeedsCrash.saying(
            "No leader crashes in these runs, so they hide the cost of a long timeout: a slower failover.",
        )
    })
}

/// Effects that depend on whether voters stay with a leader that they have heard from.
fn hidden_by_raft(question: &Question<'_>) -> Option<PremiseWarning> {
    let all = |holds: fn(&Sample) -> bool| question.samples.iter().all(holds);

    let has_unequal_timeouts =
        !all(|sample| sample.timeouts.iter().all(|range| range.0 == sample.timeouts[0].0));
    let votes_at_once = all(|Sample { settings, .. }| {
        !settings.pre_vote && !settings.check_quorum && settings.reads != ReadWay::Lease
    });
    if has_unequal_timeouts && votes_at_once {
        return Some(PremiseKind::NeedsEtcd.saying(
            "In this Raft, a replica with a long timeout still votes at once. In etcd's, it first waits out that timeout, which delays a failover that needs its vote.",
        ));
    }

    let cuts_links = question.has(&["flap", "cut", "isolate", "partition", "isolate_region"]);
    let is_shielded = all(|sample| sample.settings.pre_vote && sample.measurement.failovers.is_empty());
    (cuts_links && is_shielded).then(|| PremiseKind::NeedsPaper.saying("PreVote keeps a replica that was cut off from deposing the leader. The paper's Raft has no PreVote."))
}
