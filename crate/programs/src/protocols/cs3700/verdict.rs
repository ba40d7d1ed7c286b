//! The CS 3700 verdict on a run of programs, with the first thing that went wrong.

use crate::check::linearizability::HistoryVerdict;
use crate::cs3700::{Report, Tier};
use crate::engine::process::Cause;
use crate::observe::history::History;
use crate::rules::clients::check_order;
use crate::rules::finding::{Finding, Kind};
use crate::run::observer::Observer;
use crate::sim::Workload;

use super::adapter::Cs3700Adapter;

pub struct Graded {
    pub report: Report,
    pub finding: Option<Finding>,
    /// What a reader needs to know beyond the CS 3700 verdict.
    pub remarks: Vec<String>,
    unexpected_values: u64,
}

impl Graded {
    /// The grader now and then fails a correct Raft: after a slow election, or when a client's get overlaps its own put.
    pub fn may_be_bad_luck(&self) -> bool {
        let Report { counts, opinion, .. } = &self.report;

        // No election takes a whole test, and no luck makes a wrong history.
        let is_broken =
            counts.died > 0 || counts.ok_puts == 0 || opinion.linearizable == HistoryVerdict::NotLinearizable;
        !is_broken && (counts.incorrect == 0 || self.rejects_only_overlaps())
    }

    /// Whether the run would pass if the grader accepted every linearizable answer.
    pub(super) fn fails_only_by_overlaps(&self) -> bool {
        self.rejects_only_overlaps() && self.report.verdict.reasons.len() == 1
    }

    fn rejects_only_overlaps(&self) -> bool {
        let Report { counts, opinion, .. } = &self.report;
        let is_linearizable = opinion.linearizable == HistoryVerdict::Linearizable;

        is_linearizable && counts.incorrect > 0 && counts.incorrect == self.unexpected_values
    }
}

const OLDER_GRADER: &str = "A replica that exits fails the test here and in the course’s newer grader (CS \
                            4730). The older grader (CS 3700) allows exits.";

impl Cs3700Adapter {
    pub fn graded(&self, observer: &Observer, has_exited: bool) -> Graded {
        let mut report = self.exam.report();
        let history = &observer.monitor.history;
        let is_linearizable = report.opinion.linearizable != HistoryVerdict::NotLinearizable;
        let finding = (observer.first_finding().cloned())
            .or_else(|| if is_linearizable { None } else { check_order(history) })
            .or_else(|| unanswered(&report, history))
            .or_else(|| reason(&report));
        let messages = report.verdict.figures[0].value.unwrap_or_default() as u64;
        let counts = report.counts;
        let never_ran = (counts.died > 0
            && messages + counts.ok_gets + counts.ok_puts + counts.redirects == 0)
            || finding.as_ref().and_then(Finding::cause).is_some_and(Cause::is_ours);
        let mut remarks = Vec::new();
        if let Workload::Cs3700 { max_packets, .. } = self.workload
            && self.workload.is_over(messages)
        {
            remarks.push(format!(
                "The run ended early: the replicas reached the test’s limit of {max_packets} messages (max_packets)."
            ));
        }
        if let Some(busiest) =
            report.opinion.storm.and_then(|_| observer.tracer.traffic_between_replicas.busiest())
        {
            remarks.push(format!("There was a message storm. {busiest}"));
        }
        if let Some(broken) =
            finding.as_ref().filter(|finding| report.passed() && finding.kind.rule().is_some())
        {
            let name = broken.report(&self.names).name.text();
            remarks.push(format!("The test passes, but a Raft rule was broken: {name}. The course's grader does not check for that."));
        }
        remarks.extend(self.remark_on_dropped_requests());
        if never_ran {
            // Its 0 messages are no achievement.
            for figure in &mut report.verdict.figures {
                figure.tier = figure.tier.map(|_| Tier::None);
            }
        } else if !report.passed() {
            // The CS 3700 grader skips the performance of a test that has failed.
            for figure in &mut report.verdict.figures {
                figure.tier = None;
            }
        }
        if has_exited && !never_ran {
            remarks.push(OLDER_GRADER.into());
        }
        Graded { report, finding, remarks, unexpected_values: self.unexpected_values }
    }
}

/// The first request without an answer, if such requests are what costs the run its pass or a tier.
fn unanswered(report: &Report, history: &History) -> Option<Finding> {
    let in_all = report.verdict.unanswered_gets + report.verdict.unanswered_puts;
    let [_, failures, ..] = &report.verdict.figures;
    let costs_tier = failures.tier == Some(Tier::None) && 2.0 * in_all as f64 > failures.value?;
    let costs_pass = !report.passed() && 4 * in_all > history.operations().len() as u64;
    let first = history.operations().iter().find(|operation| operation.is_open)?;
    let kind =
        Kind::Unanswered { request: first.request.clone(), client: first.client, tries: first.tries, in_all };
    (costs_tier || costs_pass).then(|| Finding::new(first.invoked, first.to, kind, None))
}

fn reason(report: &Report) -> Option<Finding> {
    let kind = match report.verdict.reasons.first() {
        Some(reason) => Kind::TestFailed(reason.text.clone()),
        None => report.opinion.storm.map(|_| Kind::StormInTest)?,
    };
    Some(Finding::of_cluster(report.failed_at.unwrap_or_default(), kind))
}
