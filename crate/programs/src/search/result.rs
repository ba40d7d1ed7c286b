//! What a search on a program finds, and what it says about all that it did not check.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::engine::process::SourceLocation;
use crate::observe::variables::Meaning;
use crate::report::findings::{BugReport, FindingReport};
use crate::report::title::Title;
use crate::report::words::schedules;
use crate::rules::list::{MonitorRule, RULES};
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::in_tests::InTests;
use crate::schedules::protocol::Scope;
use crate::schedules::trigger::Trigger;

use super::candidate::StoredSchedule;
use super::limits::TooSlow;
use super::obstacle::{Obstacle, ObstacleReport};

/// A bug, and the smallest schedule so far that shows it.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SearchFinding {
    pub schedule: StoredSchedule,
    pub bug: BugReport,
    /// The other findings that came after this bug in any schedule. They have no place, since their lines may be correct.
    pub later: Vec<FindingReport>,
    /// False while the search is still shrinking the schedule.
    pub is_shrunk: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub in_tests: Option<InTests>,
    pub trigger: Trigger,
    /// Other lines with the same mistake, such as the one in Put for a bug in Get.
    pub other_places: Vec<SourceLocation>,
}

/// How a search has ended. Text, tables, JSON and the page all use these words.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum SearchVerdict {
    #[serde(rename = "broken")]
    Broken,
    #[serde(rename = "nothing broke")]
    NothingBroke,
    #[serde(rename = "does not compile")]
    DoesNotCompile,
    /// The default, because every other verdict needs evidence.
    #[default]
    #[serde(rename = "not tried")]
    NotTried,
}

/// How far a search has come, and in the end its result.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct SearchState {
    pub result: SearchVerdict,
    /// Only if the program does not compile or was not tried.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<ObstacleReport>,
    /// False if the result leaves something out: a schedule was cut short or missed its case, or no client was served.
    pub is_complete: bool,
    /// The kinds of fault that it tries.
    pub faults: Vec<FaultKind>,
    /// The last part of the assignment that it tries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part: Option<String>,
    pub tried: usize,
    /// Their virtual time in all, in µs.
    pub simulated: u64,
    /// How many of those were targeted, and how many the limit of work has ended.
    pub aimed: usize,
    pub limited: usize,
    /// The cases that were tried, but never reached.
    pub missed: Vec<Case>,
    /// The program's variable for each part of Raft's state that was found.
    #[cfg_attr(target_arch = "wasm32", tsify(type = "Record<string, string>"))]
    pub variables: BTreeMap<Meaning, String>,
    pub rules: Vec<MonitorRule>,
    pub rules_off: Vec<RuleOff>,
    /// The most likely first. When a stored schedule runs again, its own bug is first if it is still there.
    pub findings: Vec<SearchFinding>,
    /// The limits of tests that the program is over. They are only among the findings if a person has named their test.
    pub too_slow: Vec<TooSlow>,
    /// Whether a limit of the named test could not be measured.
    #[serde(skip)]
    pub has_unmeasured: bool,
    /// The title of the bug whose schedule is being shrunk.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional, type = "string"))]
    pub shrinking: Option<Title>,
    /// Whether a stored schedule still fails, but no longer with its own bug.
    pub is_another_bug: bool,
    /// What the result rests on and what it does not cover, as sentences.
    pub notes: Vec<String>,
    /// The notes on rules, variables and cases. A short output shows `summary` in their place.
    pub details: Vec<String>,
    pub summary: Vec<String>,
}

#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct RuleOff {
    pub rule: MonitorRule,
    pub why: String,
}

impl SearchState {
    /// Ends the search without a result on the program's Raft. Notes on rules and variables would only mislead.
    pub(super) fn give_up(&mut self, obstacle: Obstacle) {
        self.result = if matches!(obstacle, Obstacle::Syntax(_)) {
            SearchVerdict::DoesNotCompile
        } else {
            SearchVerdict::NotTried
        };
        let (report, advice) = obstacle.report();
        (self.obstacle, self.findings, self.is_complete) = (Some(report), Vec::new(), false);
        (self.rules, self.rules_off, self.variables) = Default::default();
        (self.details, self.summary) = Default::default();
        self.notes = advice.map(String::from).into_iter().collect();
    }

    pub fn note_rules(&mut self, scope: &Scope) {
        let (Some(visibility), variables) = (&scope.visibility, &scope.variables) else { return };
        let broken = Vec::from_iter(self.findings.iter().filter_map(|found| found.bug.finding.rule));
        self.notes.extend(scope.note.clone());
        let (mut watched, mut off) = (Vec::new(), BTreeMap::<&str, Vec<&str>>::new());
        for listed in RULES.iter().filter(|listed| listed.applies(visibility)) {
            let (rule, title) = (listed.rule, listed.title);
            // An ok in the step of its put shows without any variable.
            match listed.why_off(visibility).filter(|_| !broken.contains(&rule)) {
                Some(why) => {
                    off.entry(why).or_default().push(title);
                    self.rules_off.push(RuleOff { rule, why: why.into() });
                }
                None if rule == MonitorRule::PersistBeforeReply
                    && !self.faults.iter().any(|kind| kind.restarts()) => {}
                None => {
                    watched.push(title);
                    self.rules.push(rule);
                }
            }
        }
        let unread = visibility.unread.iter().filter(|why| !off.contains_key(why.as_str()));
        self.notes.extend(unread.map(|why| format!("A variable that you named is not read, because {why}.")));
        if self.findings.is_empty() {
            self.detail(format!("Rules checked: {}.", watched.join("; ")));
        }
        if self.findings.iter().any(|found| found.bug.finding.name == Title::Agreement) {
            self.notes.extend(scope.note_on_stall.map(String::from));
        }
        self.variables.clone_from(variables);
        let read: Vec<String> =
            variables
                .iter()
                .map(|(meaning, name)| {
                    if name == meaning.name() {
                        name.clone()
                    } else {
                        format!("{name} as {}", meaning.name())
                    }
                })
                .collect();
        if !read.is_empty() {
            self.summary.push(format!("Variables read: {}.", read.join(", ")));
            self.detail(format!(
                "To check Raft's rules, the search reads your variables {}. It guessed them from their names and a run without faults.",
                read.join(", ")
            ));
        }
        let off = Vec::from_iter(
            off.iter().map(|(why, titles)| format!("Rules off, because {why}: {}.", titles.join("; "))),
        );
        let (on, all) = (self.rules.len(), self.rules.len() + self.rules_off.len());
        self.summary.push(if on == all {
            format!("All {all} rules are on.")
        } else {
            format!("{on} of {all} rules are on. {}", off.join(" "))
        });
        off.into_iter().for_each(|note| self.detail(note));
    }

    fn detail(&mut self, note: String) {
        self.details.push(note.clone());
        self.notes.push(note);
    }

    /// `cases` has each case that was tried, and whether it was reached.
    pub fn note_cases(&mut self, cases: &BTreeMap<Case, bool>) {
        self.missed = cases.iter().filter(|(_, has_reached)| !**has_reached).map(|(&case, _)| case).collect();
        if !self.findings.is_empty() || cases.is_empty() {
            return;
        }
        let missed: Vec<&str> = self.missed.iter().map(|case| case.recipe().title).collect();
        let how = match cases.len() {
            _ if !missed.is_empty() => format!("Never reached: {}.", missed.join("; ")),
            1 => "The case was reached.".into(),
            all => format!("All {all} cases were reached."),
        };
        let note = format!("{} of {} targeted hard cases. {how}", self.aimed, schedules(self.tried));
        if missed.is_empty() { self.detail(note) } else { self.notes.push(note) }
    }

    pub fn note_limits(&mut self, scope: &Scope, lost_logs: usize, idle_stalls: usize) {
        let (limited, of) = (self.limited, schedules(self.tried));
        if limited > 0 {
            self.notes.push(format!(
                "{limited} of {of} reached the work limit and ended early. That is not a bug, but the rest \
                 of such a run is not checked."
            ));
        }
        if idle_stalls > 0 {
            self.notes.push(format!(
                "In {idle_stalls} of {of} the cluster stalled until requests came as often as in the \
                 course. That does not count as a bug, but check that your timers also run without clients."
            ));
        }
        if lost_logs > 0 {
            let what = scope.lost_log;
            self.notes
                .push(format!("In {lost_logs} of {of} a log {what}. The log rules were off from then on."));
        }
        self.notes.extend(scope.note_on_pass.filter(|_| self.findings.is_empty()).map(String::from));
    }
}
