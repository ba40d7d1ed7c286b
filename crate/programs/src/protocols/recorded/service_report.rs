//! Turns the diagnosis of a service into a report. A bug in Raft can look like any bug above it, so this decides how much
//! the report may say about the service.

use std::collections::BTreeMap;

use crate::engine::process::SourceLocation;
use crate::observe::visibility::Need;
use crate::report::full::{Excerpt, FullReport, in_layer, manual_section};
use crate::report::source::Source;
use crate::rules::key_value::Layer;
use crate::rules::list::RULES;
use crate::service::diagnosis::Diagnosis;
use crate::service::log::ServiceLog;

use super::group::Group;
use super::replay::Replay;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RaftVerdict {
    /// All rules were checked, and none broke.
    Cleared,
    RulesOff,
    Broken,
}

impl RaftVerdict {
    pub fn of(replay: &Replay) -> Self {
        let has_rules_off = |group: &Group| {
            let visibility = &group.observer.monitor.visibility;
            group.survey.has_unknown_snapshots
                || group.after_old_snapshot.is_some()
                || visibility.has_lost(Need::LOG)
                || RULES.iter().any(|rule| rule.applies(visibility) && rule.why_off(visibility).is_some())
        };
        if replay.groups.values().any(|group| !group.findings.all.is_empty() || !group.holds.is_empty()) {
            Self::Broken
        } else if replay.logs_given_up.is_some() || replay.groups.values().any(has_rules_off) {
            Self::RulesOff
        } else {
            Self::Cleared
        }
    }
}

/// Returns the report, and how it is linked to the failure.
pub fn service_report(
    diagnosis: &Diagnosis,
    raft: RaftVerdict,
    log: &ServiceLog,
    files: &BTreeMap<String, String>,
) -> (FullReport, String) {
    // A clerk is only blamed for what its own messages show.
    let may_blame =
        raft == RaftVerdict::Cleared || matches!(diagnosis.layer, Some(Layer::Raft | Layer::Clerk));
    let is_intact = log.is_apply_order_intact();
    let doubt = match (raft, is_intact) {
        _ if may_blame => "",
        (RaftVerdict::Broken, false) => " Raft has a finding of its own, so it is not ruled out.",
        (RaftVerdict::Broken, true) => {
            " Raft has a finding of its own, so it is not ruled out, although applyCh gave all servers the same commands in order."
        }
        (_, false) => " Whether Raft or the service is at fault is not known.",
        (_, true) => " Raft is not ruled out, although applyCh gave all servers the same commands in order.",
    };
    let excerpt = |(label, place): &(String, SourceLocation)| {
        let lines =
            files.get(&place.file).map(|text| Source::new(text).excerpt(place.line as usize, false, &[]));
        Excerpt { label: Some(label.clone()), ..Excerpt::new(place.clone(), lines.unwrap_or_default()) }
    };
    let shows_lines = may_blame || is_intact || diagnosis.is_stuck_call;
    let layer = diagnosis.layer.filter(|_| may_blame).map_or("", in_layer);
    let report = FullReport {
        next: Vec::new(),
        title: diagnosis.title.into(),
        headline: format!("{layer}{}", diagnosis.headline),
        excerpts: diagnosis.lines.iter().filter(|_| shows_lines).map(excerpt).collect(),
        facts: diagnosis.facts.clone(),
        goroutines: Vec::new(),
        rule: (may_blame && !diagnosis.advice.is_empty()).then(|| diagnosis.advice.into()),
        manual: manual_section(diagnosis.title),
        events: Vec::new(),
        logs: None,
    };
    let link = if diagnosis.is_linked {
        &diagnosis.link
    } else {
        "The run does not show that this caused the failure."
    };
    (report, format!("{link}{doubt}"))
}
