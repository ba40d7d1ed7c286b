//! What a run's journal shows about one bug, as sentences. Nothing here accuses: the rules have done that.

mod causes;
mod doubts;
mod events;
mod last_applied;
mod logs;
mod messages;
mod moment;
mod past;
mod sender;
mod stall;
mod subject;
mod values;

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;
use crate::rules::bugs::KeptConflict;
use crate::rules::finding::{Finding, Kind};
use crate::sim::Address;

pub use doubts::SURFACED;
use events::Moments;
pub use events::{EventKind, ReportEvent};
pub use logs::LogTable;
pub use past::{Past, Reader};
pub use stall::{Awaited, Lag, StalledStep};
use subject::Subject;

/// Stored schedules hold this as JSON. A report is made without it if it cannot be read.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Evidence {
    /// About the finding's own line, and about the earlier line that explains it.
    pub own: Remarks,
    pub earlier: Remarks,
    pub events: Vec<ReportEvent>,
    pub logs: Option<LogTable>,
    /// What the rule asks for. It takes the place of all but the first sentence of the finding.
    pub rule: Option<String>,
    /// Why the finding's own line may well be correct, if the run shows that. It introduces that line.
    pub surfaced: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stall: Option<StalledStep>,
    /// The report's excerpts with a replay's counts, as JSON. They are added after the search.
    #[serde(skip_serializing)]
    pub counted: String,
    /// When the earlier line ran, in µs, if it holds the mistake.
    #[serde(skip)]
    pub caused_at: Option<u64>,
    /// When the replica crashed, in µs, if it lost what the finding's own line had set before.
    #[serde(skip)]
    pub lost_at: Option<u64>,
    #[serde(skip)]
    pub kept_conflict: Option<KeptConflict>,
    /// The finding with its cause, if only the journal shows that. A report has to use this one.
    #[serde(skip)]
    pub traced: Option<Finding>,
}

/// What a replica did at one line.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Remarks {
    /// What the line has changed: "the term was 1, is 2".
    pub label: Option<String>,
    pub facts: Vec<String>,
    /// The line that sent the message which the replica was handling.
    pub sent_at: Option<SourceLocation>,
    /// Whether the mistake is likely to come after the line: a save that is missing, or the handling of a reply.
    pub shows_rest: bool,
    /// The lines of the same file that have changed the log in the same step.
    pub other_lines: Vec<u32>,
}

/// A finding, and its number among those that the observer has kept.
#[derive(Clone, Copy)]
pub struct Numbered<'a> {
    pub finding: &'a Finding,
    pub number: Option<usize>,
}

impl Evidence {
    pub fn of(past: &Past<'_>, bug: Numbered<'_>, consequence: Option<Numbered<'_>>) -> Self {
        let (finding, end) = (bug.finding, past.position_of(bug));
        let mut subject = Subject::of(finding, past, end);
        let moment = moment::of_finding(past, finding, &subject, end);
        let own = moment.map(|moment| moment::remarks(past, moment, finding.place.as_deref(), &subject, end));
        subject.add_changed_entry(past, moment);
        let traced = causes::of(past, finding, &subject, moment, end);
        let earlier_moment = match (&traced, &finding.earlier) {
            (Some(cause), _) => cause.moment,
            (None, Some(earlier)) => moment::of_earlier(past, finding, earlier, &subject, end),
            (None, None) => None,
        };
        let traced = traced.map(|cause| Finding { earlier: Some(cause.earlier), ..finding.clone() });
        let finding = traced.as_ref().unwrap_or(finding);
        let earlier = finding
            .earlier
            .as_ref()
            .zip(earlier_moment)
            .map(|(earlier, moment)| moment::remarks(past, moment, Some(&earlier.place), &subject, end));
        let cause =
            earlier_moment.filter(|_| finding.earlier.as_ref().is_some_and(|one| one.what.is_cause()));
        let doubt = doubts::about(past, finding, moment, end);
        let mut own = own.unwrap_or_default();
        let mut later_crash = None;
        if let (Some(Address::Replica(id)), true) = (finding.process, subject.is_restart) {
            own.facts.extend(moment::around_restart(past, id, end));
            own.sent_at = None;
            later_crash = past.last_crash(id, end).filter(|&crash| moment.is_some_and(|ran| ran < crash));
        }
        own.facts.extend(moment::compacted_entries(past, finding, end));
        own.shows_rest = subject.is_restart || subject.is_stall;
        if subject.is_stall {
            own.facts.extend(moment::last_tracked(past, &subject, end));
        }
        let last = consequence.map_or(end, |later| past.position_of(later).max(end));
        Self {
            own,
            earlier: earlier.unwrap_or_default(),
            events: events::about(past, finding, &subject, Moments { own: moment, cause, end, until: last }),
            logs: (!matches!(finding.kind, Kind::Deadlock { .. } | Kind::BusyLoop))
                .then(|| LogTable::at(past, &subject, end))
                .flatten(),
            rule: doubt
                .as_ref()
                .and_then(|doubt| doubt.advice)
                .or_else(|| super::advice::of(finding))
                .map(String::from),
            surfaced: doubt.and_then(|doubt| doubt.why),
            kept_conflict: doubts::kept_conflict(past, finding, moment, end),
            caused_at: cause.map(|position| past.records[position].at.0),
            lost_at: later_crash.map(|position| past.records[position].at.0),
            stall: subject.is_stall.then(|| StalledStep::of(past, finding)).flatten(),
            traced,
            counted: String::new(),
        }
    }
}
