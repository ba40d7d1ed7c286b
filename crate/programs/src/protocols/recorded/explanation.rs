//! The explanation of one recorded test, as the command line and the page show it.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::engine::message::Names;
use crate::engine::playback::ProgramEvent;
use crate::json::to_json;
use crate::observe::variables::Meaning;
use crate::observe::visibility::Need;
use crate::raft::Micros;
use crate::report::actions::ActionLine;
use crate::report::findings::FindingReport;
use crate::report::full::{FullReport, NextQuestion, StoredBug};
use crate::report::stalls::{Delivery, MARKED_LINE, about_line};
use crate::report::words::{list, seconds};
use crate::rules::finding::Kind;
use crate::rules::key_value::Layer;
use crate::rules::list::RULES;
use crate::service::diagnosis::{Diagnosis, Story};
use crate::service::log::ServiceLog;
use crate::service::write_path::WritePath;

use super::culprits::{Culprit, FailureCause, ONLY_A_LEAD};
use super::failure::{FailureKind, Symptom, TestFailure};
use super::focus::{Planner, ReportPlan, ask_log, ask_path};
use super::group::Group;
use super::replay::Replay;
use super::service::{ServiceResult, where_time_goes};
use super::service_calls::{ServiceCallList, ServiceCalls};
use super::service_report::{RaftVerdict, service_report};

/// A report lists this many of the tester's actions before the bug, and this many before its consequence.
const MAX_ACTIONS: usize = 8;
const MAX_LATER_ACTIONS: usize = 4;

const FIX_RAFT_FIRST: &str = "Raft broke its rules, so fix Raft before you look at the service.";

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct TestExplanation {
    /// The most likely cause comes first.
    pub reports: Vec<TestReport>,
    /// Departures from Figure 2 that have done no harm in this run. They are no failures.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub leads: Vec<TestReport>,
    /// Missing if the test has passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub cause: Option<FailureCause>,
    /// Whether Raft kept its rules, and where the time went.
    pub summary: Vec<String>,
    /// Says so if the test has only just missed a limit on speed. The summary has this sentence too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub margin: Option<String>,
    /// The questions to begin with, if no report has any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub next: Vec<NextQuestion>,
    pub groups: Vec<GroupResult>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub service_calls: Option<ServiceCallList>,
    pub not_checked: Vec<String>,
    /// When the test failed or the recording ended, in µs.
    pub end: u64,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct TestReport {
    /// An index into `groups`, if the group is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<usize>,
    /// In µs.
    pub at: u64,
    /// Whether the run shows that this has led to the failure.
    pub is_linked: bool,
    /// Why we think so, or that we do not know.
    pub link: String,
    pub report: FullReport,
    /// For a service, this takes the place of the report's events.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub story: Option<Story>,
    /// Where a lost write went. The command line adds this from a replay.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<WritePath>,
    /// The command line takes this out, and adds the facts that it asks for to the report.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plan: Option<ReportPlan>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct GroupResult {
    /// Such as "group 100".
    pub name: String,
    pub members: Vec<String>,
    pub clients: Vec<String>,
    /// The first finding of each kind.
    pub findings: Vec<FindingReport>,
}

/// What [`StoredBug`] reads.
#[derive(Serialize)]
struct Stored<'a> {
    fault: Worded,
    harm: Option<FindingReport>,
    evidence: Option<&'a str>,
    files: &'a BTreeMap<String, String>,
}

/// A finding whose title need not be one of the search's.
struct Worded {
    finding: FindingReport,
    title: &'static str,
}

impl Serialize for Worded {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut fields = serde_json::to_value(&self.finding).map_err(serde::ser::Error::custom)?;
        fields["name"] = self.title.into();
        fields.serialize(serializer)
    }
}

fn worded(culprit: &Culprit, failure: Option<&TestFailure>, names: &Names) -> Worded {
    let mut finding = culprit.finding.report(names);
    let mut title = finding.name.text();
    if let Some((own_title, text)) = &culprit.words {
        (title, finding.text) = (own_title, text.clone());
    }
    if let Some(race) = failure.filter(|failure| failure.kind == FailureKind::Race && culprit.group.is_none())
    {
        finding.also.clone_from(&race.also);
    }
    Worded { finding, title }
}

/// The last actions before the bug, and the last ones before its consequence.
fn actions_around(culprit: &Culprit, all: &[ActionLine]) -> Vec<ActionLine> {
    let count_until = |at: Micros| all.iter().take_while(|action| action.at <= at.0).count();
    let before = count_until(culprit.finding.at);
    let end = culprit.consequence.as_ref().map_or(before, |later| count_until(later.at).max(before));
    let first = before.saturating_sub(MAX_ACTIONS);
    let resumed = end.saturating_sub(MAX_LATER_ACTIONS).max(before);
    let line = |nth: usize| {
        let left_out = match nth {
            _ if nth == first && nth < before => first,
            _ if nth == resumed => resumed - before,
            _ => 0,
        };
        let ActionLine { at, text } = &all[nth];
        let text = match left_out {
            0 => text.clone(),
            1 => format!("{text} (One earlier test action is not shown.)"),
            _ => format!("{text} ({left_out} earlier test actions are not shown.)"),
        };
        ActionLine { at: *at, text }
    };
    (first..before).chain(resumed..end).map(line).collect()
}

fn report(
    culprit: &Culprit,
    replay: &mut Replay,
    failure: Option<&TestFailure>,
    files: &BTreeMap<String, String>,
) -> Option<TestReport> {
    let position = replay.groups.keys().position(|id| Some(*id) == culprit.group);
    let mut group = culprit.group.and_then(|id| replay.groups.get_mut(&id));
    let no_names = Names { replicas: Vec::new(), clients: Vec::new() };
    let names = group.as_ref().map_or(no_names, |group| group.observer.names.clone());
    let mut fault = worded(culprit, failure, &names);
    if let Some(boot) = group.as_ref().and_then(|group| group.origins.boot_behind(&culprit.finding))
        && fault.finding.also.is_none()
    {
        let what = format!(
            "it restarted with a saved snapshot of index {}, and set up its state here",
            boot.snapshot
        );
        fault.finding.also = boot.place.as_deref().map(|place| (what, place.clone()));
    }
    let harm = culprit.consequence.as_ref().map(|finding| finding.report(&names));

    // The stage marks only what has gone wrong.
    let is_lead = matches!(culprit.finding.kind, Kind::Lead(_));
    if !is_lead && let Some(group) = &mut group {
        let violation = |title: &str, finding: &FindingReport| ProgramEvent::Violation {
            at: finding.at,
            name: title.into(),
            members: finding.replica.iter().cloned().collect(),
            text: finding.text.clone(),
            place: finding.place.clone(),
        };
        group.show(|_| violation(fault.title, &fault.finding));
        harm.iter().for_each(|harm| group.show(|_| violation(harm.name.text(), harm)));
    }
    let wanted =
        group.as_ref().and_then(|group| group.wanted.iter().find(|one| one.finding == culprit.finding));
    if let Some((group, traced)) = group.as_ref().zip(wanted.and_then(|one| one.traced.as_ref())) {
        let traced = traced.report(&group.observer.names);
        fault.finding.also = traced.also;
        fault.finding.blames_also = traced.blames_also;
    }
    let stored = Stored { fault, harm, evidence: wanted.and_then(|one| one.evidence.as_deref()), files };
    let bug: StoredBug = serde_json::from_str(&to_json(&stored)).ok()?;
    let actions = group.as_ref().map(|group| actions_around(culprit, &group.actions));
    let mut report = bug.report(actions.unwrap_or_default());
    if culprit.group.is_none() && !replay.has_failed {
        // Not even the time of this failure is known.
        report.events.clear();
    }
    let line_of = culprit.finding.kind.stall_cause().and_then(|stall| stall.line_of);
    if let Some(first) = report.excerpts.first_mut().filter(|_| line_of.is_some()) {
        first.intro.get_or_insert_with(|| about_line(line_of, Delivery::ApplyCh, MARKED_LINE).trim().into());
    }

    let plan = if is_lead { None } else { plan_of(culprit, &report, replay, failure) };
    let (at, link) = (culprit.finding.at.0, culprit.link.clone());
    Some(TestReport {
        group: position,
        at,
        is_linked: culprit.is_linked,
        link,
        report,
        story: None,
        path: None,
        plan,
    })
}

fn plan_of(
    culprit: &Culprit,
    report: &FullReport,
    replay: &Replay,
    failure: Option<&TestFailure>,
) -> Option<ReportPlan> {
    let Some(group) = culprit.group.and_then(|id| replay.groups.get(&id)) else {
        // Counts say nothing about a data race.
        let failure = failure.filter(|failure| failure.kind != FailureKind::Race)?;
        return Some(ReportPlan::without_group(report, failure));
    };

    let planner = Planner { group, has_other_groups: replay.groups.len() > 1, finding: &culprit.finding };
    let mut plan = planner.plan(report);
    if let Some(Symptom::NoAgreement { command: Some(command) }) = failure.map(TestFailure::symptom)
        && command.parse::<u64>().is_ok()
        && culprit.is_linked
    {
        plan.next.push(ask_path(command));
    }
    Some(plan)
}

fn report_of_service(
    diagnosis: &Diagnosis,
    log: &ServiceLog,
    replay: &mut Replay,
    files: &BTreeMap<String, String>,
) -> TestReport {
    let is_covered = diagnosis.at <= replay.now;
    let raft = match RaftVerdict::of(replay) {
        RaftVerdict::Cleared if !is_covered => RaftVerdict::RulesOff,
        verdict => verdict,
    };
    let (report, link) = service_report(diagnosis, raft, log, files);
    let at = diagnosis.at.0;
    if let Some(group) = diagnosis.group.filter(|_| is_covered).and_then(|id| replay.groups.get_mut(&id)) {
        let (name, text) = (report.title.clone(), report.headline.clone());
        group.show(|_| ProgramEvent::Violation { at, name, members: Vec::new(), text, place: None });
    }
    let group = replay.groups.keys().position(|id| Some(*id) == diagnosis.group);
    TestReport {
        group,
        at,
        is_linked: diagnosis.is_linked,
        link,
        path: None,
        plan: Some(ReportPlan::of_service(diagnosis, &report)),
        report,
        story: Some(diagnosis.story.clone()).filter(|story| !story.lines.is_empty()),
    }
}

/// Most leads need a Raft that is cleared, since a wrong snapshot or command would look the same.
fn lead_of_service(
    lead: &Diagnosis,
    log: &ServiceLog,
    replay: &Replay,
    files: &BTreeMap<String, String>,
) -> Option<TestReport> {
    match RaftVerdict::of(replay) {
        RaftVerdict::Cleared => {}
        RaftVerdict::RulesOff if lead.is_independent_of_raft => {}
        RaftVerdict::RulesOff | RaftVerdict::Broken => return None,
    }
    let (report, _) = service_report(lead, RaftVerdict::Cleared, log, files);
    Some(TestReport {
        group: replay.groups.keys().position(|id| Some(*id) == lead.group),
        at: lead.at.0,
        is_linked: false,
        link: ONLY_A_LEAD.into(),
        report: FullReport { manual: "rules.html#leads".into(), ..report },
        story: None,
        path: None,
        plan: None,
    })
}

/// The search sees more of one group than a recording does, but it cannot run the sharded lab.
fn search_hint(replay: &Replay, service: &ServiceResult) -> Option<&'static str> {
    let layer = service.diagnoses.first().and_then(|one| one.layer);
    match RaftVerdict::of(replay) {
        _ if !replay.has_service
            || replay.groups.is_empty()
            || matches!(layer, Some(Layer::Raft | Layer::Clerk)) =>
        {
            None
        }
        RaftVerdict::Broken | RaftVerdict::RulesOff => {
            Some("To check your Raft by itself, use the `check` command on its folder.")
        }
        RaftVerdict::Cleared if layer.is_none() && replay.groups.len() == 1 => {
            Some("For a key-value service, the `search` command checks more, and shrinks the run.")
        }
        RaftVerdict::Cleared => None,
    }
}

fn rules_sentence(replay: &Replay, service: &ServiceResult) -> Option<String> {
    if service.diagnoses.iter().any(|one| one.layer == Some(Layer::Raft)) {
        return Some(FIX_RAFT_FIRST.into());
    }
    let all = Vec::from_iter(replay.groups.values());
    let broken =
        Vec::from_iter(all.iter().filter(|group| !group.findings.all.is_empty()).map(|group| group.name()));
    let is_in_doubt =
        replay.has_service && replay.has_failed && RaftVerdict::of(replay) == RaftVerdict::RulesOff;
    let advice = if is_in_doubt { " Some rules were off, so Raft is not ruled out." } else { "" };
    Some(match (all.len(), broken.len()) {
        (0, _) => return None,
        (_, 0) if replay.stopped.is_some() => {
            format!(
                "Raft followed all the rules that were checked until the recording ended at {}.",
                seconds(replay.now)
            )
        }
        (1, 0) => format!("Raft followed all the rules that were checked.{advice}"),
        (groups, 0) => {
            format!("Raft followed all the rules that were checked, in all {groups} groups.{advice}")
        }
        (1, _) if replay.has_service => FIX_RAFT_FIRST.into(),
        (1, _) => return None,
        (groups, _) => format!(
            "Raft broke its rules in {}, out of {groups} groups. Fix Raft before you look at the service.",
            list(broken)
        ),
    })
}

fn summary(
    replay: &Replay,
    failure: Option<&TestFailure>,
    culprits: &[Culprit],
    service: &ServiceResult,
) -> Vec<String> {
    let mut all = Vec::from_iter(rules_sentence(replay, service));
    let Some(failure) = failure.filter(|_| replay.has_failed) else { return all };
    let symptom = failure.symptom();
    let waits = matches!(
        symptom,
        Symptom::NoAgreement { .. } | Symptom::NoLeader | Symptom::TooSlow | Symptom::Unfinished
    );
    let stuck = service.diagnoses.iter().find(|one| one.is_stuck_call);
    for (&id, group) in &replay.groups {
        let of_group = |text: String| {
            if replay.groups.len() > 1 { format!("In {}: {text}", group.name()) } else { text }
        };
        // Elections only matter to a stuck call if its group has no leader.
        let lacks_leader = !group.running.is_empty() && group.waiting.leader(group.connected).is_none();
        if waits && stuck.is_none_or(|stuck| stuck.group == Some(id) && lacks_leader) {
            let is_hang = failure.kind == FailureKind::Hang;
            all.extend(group.waiting.sentence(&group.observer, is_hang).map(of_group));
        }
        if let Symptom::NoAgreement { command: Some(_) } = symptom {
            all.extend(group.waiting.sentence_about_command(&group.observer).map(of_group));
        }
        if symptom == Symptom::StateTooLarge && group.saves_snapshot_at.is_none() {
            all.push(of_group("No peer ever saved a snapshot. Snapshot has to trim the log, and save the snapshot along with Raft's state (§7).".into()));
        }
        if let (FailureKind::Panic, Some((peer, index))) = (failure.kind, group.in_snapshot) {
            let saved = group.observer.monitor.services.of_replicas[peer.index()].saved;
            let peer = group.observer.names.of(peer);
            all.push(of_group(format!(
                "The service had called Snapshot({index}) on {peer}, whose last saved snapshot had index {saved}."
            )));
        }
    }
    let late_apply = replay.late_apply.filter(|&(_, _, applied)| {
        matches!(symptom, Symptom::CommandsDiffer { index, .. } | Symptom::OutOfOrder { index, .. } if index == applied)
    });
    if let Some((at, peer, index)) = late_apply {
        all.push(format!(
            "An instance of Peer {} sent index {index} on applyCh at {}, after the test had killed it. This tester still checks such messages, \
             which can fail a Raft that is otherwise correct. Check killed() right before each send on applyCh.",
            peer.0,
            seconds(at)
        ));
    }
    if let Some(count) = service.linearizable.filter(|_| symptom == Symptom::Other) {
        all.push(format!(
            "No impossible answer was found in the test's Get, Put and Append calls ({count} in all)."
        ));
    }
    let is_explained = !culprits.is_empty() || !service.diagnoses.is_empty() || late_apply.is_some();
    if !is_explained && symptom != Symptom::StateTooLarge {
        all.push("None of the checks explains this failure.".into());
    }
    all
}

fn unchecked_rules(group: &Group) -> Vec<String> {
    let visibility = &group.observer.monitor.visibility;
    let mut by_reason = BTreeMap::<&str, Vec<&str>>::new();
    for rule in RULES.iter().filter(|rule| rule.applies(visibility)) {
        if let Some(why) = rule.why_off(visibility) {
            by_reason.entry(why).or_default().push(rule.title);
        }
    }
    // The search learns the variables from a run of its own, but here the test's run has to do.
    let sentence = |(why, titles): (&str, Vec<&str>)| {
        format!(
            "Because {}, these rules were skipped: {}.",
            why.replace("the baseline run", "this run"),
            titles.join("; ")
        )
    };
    let mut all = Vec::from_iter(by_reason.into_iter().map(sentence));
    let profile = &group.lab.inspector.profile;
    let lacks_field = [Meaning::Term, Meaning::Log, Meaning::CommitIndex]
        .into_iter()
        .any(|meaning| !profile.has(meaning) && !profile.rejected.contains_key(&meaning));
    if lacks_field && let Some(last) = all.last_mut() {
        last.push_str(" To specify a Raft field: --variables term=NAME,log=NAME");
    }
    all
}

fn unchecked_old_snapshot(group: &Group) -> Option<String> {
    let finding = group.after_old_snapshot.as_ref()?;
    let Kind::ApplyOutOfOrder { index, last } = finding.kind else { return None };
    let sent_at = &finding.earlier.as_ref()?.place;
    Some(format!(
        "Whether the service ignores an old snapshot. {} sends a snapshot with index {last} on applyCh (line {} of {}), \
         and then index {index} at {}. That is only safe if the service ignores a snapshot that is older than its state.",
        group.observer.names.of(finding.process?),
        sent_at.line,
        sent_at.file,
        seconds(finding.at)
    ))
}

fn not_checked(replay: &Replay, log: &ServiceLog, failure: Option<&TestFailure>) -> Vec<String> {
    let Some(first) = replay.groups.values().next() else {
        return vec![match (failure.map(|failure| failure.kind), &replay.stopped) {
            (Some(FailureKind::Race), _) => {
                "Raft's rules, because the run could not be recorded without the race detector.".into()
            }
            (_, Some(why)) => format!("Raft's rules, because the recording cannot be read: {why}."),
            _ => "Raft's rules, because the recording has no Raft.".into(),
        }];
    };
    let mut all = Vec::new();
    let end = seconds(replay.now);
    if let Some(why) = &replay.stopped {
        all.push(if log.now.at > replay.now {
            format!("Raft after {end}, where {why}. The service was followed until {}.", seconds(log.now.at))
        } else {
            format!("Everything after {end}, where the recording ends ({why}).")
        });
    } else if !replay.has_failed && failure.is_some_and(|failure| failure.kind != FailureKind::Race) {
        all.push(format!("Everything after {end}: the recording ends before the failure."));
    }
    all.extend(unchecked_rules(first));
    let groups = || replay.groups.values();
    if let Some(at) = replay.logs_given_up {
        all.push(format!(
            "The log and commit rules after {}, because the logs became too long.",
            seconds(at)
        ));
    } else if groups().any(|group| group.survey.has_unknown_snapshots) {
        all.push(
            "The log, commit and snapshot rules, because a snapshot's index could not be determined.".into(),
        );
    } else if groups().any(|group| group.observer.monitor.visibility.has_lost(Need::LOG)) {
        all.push(
            "The log and commit rules after a snapshot, because the log could not be tracked past it.".into(),
        );
    }
    all.extend(groups().find_map(unchecked_old_snapshot));
    if groups().any(|group| group.is_journal_cut) {
        all.push(
            "The report lists only recent events, because the run is long. The rules saw all of it.".into(),
        );
    }
    if groups().any(|group| group.has_crashed) {
        all.push("What an instance did after the test had killed it.".into());
    }
    all
}

impl TestExplanation {
    /// Also adds the reports and the test's message to the playbacks.
    pub(super) fn new(
        replay: &mut Replay,
        culprits: &[Culprit],
        leads: &[Culprit],
        (log, service): (&ServiceLog, &ServiceResult),
        failure: Option<&TestFailure>,
        files: &BTreeMap<String, String>,
    ) -> Self {
        let mut reports =
            Vec::from_iter(culprits.iter().filter_map(|culprit| report(culprit, replay, failure, files)));
        // After wrong commands on applyCh, a wrong value is most likely only their consequence.
        let comes_first = service.diagnoses.first().is_some_and(|one| {
            one.is_linked
                && (one.is_stuck_call || one.layer == Some(Layer::Raft) || log.is_apply_order_intact())
        });
        let position = if comes_first { 0 } else { reports.len() };
        reports.splice(
            position..position,
            service.diagnoses.iter().map(|one| report_of_service(one, log, replay, files)),
        );
        let mut leads = Vec::from_iter(leads.iter().filter_map(|lead| report(lead, replay, failure, files)));
        leads.extend(service.leads.iter().filter_map(|lead| lead_of_service(lead, log, replay, files)));

        let mut summary = summary(replay, failure, culprits, service);
        if let Some(failure) = failure {
            summary.extend(where_time_goes(log, failure));
            summary
                .extend(search_hint(replay, service).filter(|_| failure.place.is_none()).map(String::from));
        }
        let margin = failure.and_then(TestFailure::narrow_margin);
        summary.extend(margin.clone());

        let unexplained_raft =
            replay.groups.values().next().filter(|_| reports.is_empty() && !replay.has_service);
        let next = Vec::from_iter(failure.and(unexplained_raft).and_then(ask_log));

        let end = replay.now.0;
        if let Some(failure) = failure.filter(|_| replay.has_failed) {
            for group in replay.groups.values_mut() {
                let (name, text) = ("The test fails".into(), failure.message.clone());
                group.show(|_| ProgramEvent::Violation {
                    at: end,
                    name,
                    members: Vec::new(),
                    text,
                    place: None,
                });
            }
        }
        let result = |group: &Group| {
            let names = &group.observer.names;
            let firsts = group.findings.first_of_each_kind();
            GroupResult {
                name: group.name(),
                members: names.replicas.clone(),
                clients: if replay.has_service { names.clients.clone() } else { Vec::new() },
                findings: firsts.iter().map(|seen| seen.finding.report(names)).collect(),
            }
        };
        Self {
            reports,
            leads,
            cause: failure.map(|_| FailureCause::of(culprits, &service.diagnoses)),
            summary,
            margin,
            next,
            groups: replay.groups.values().map(result).collect(),
            service_calls: replay
                .service_calls
                .as_ref()
                // The list would lack the RPCs that led to the failure.
                .filter(|_| replay.has_service && replay.stopped.is_none())
                .map(ServiceCalls::list),
            not_checked: not_checked(replay, log, failure),
            end,
        }
    }
}
