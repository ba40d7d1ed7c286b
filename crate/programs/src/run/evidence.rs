//! Gives the bugs of a run that has kept a journal their evidence.

use crate::engine::message::Message;
use crate::json::{Json, to_json};
use crate::report::evidence::{Evidence, Numbered, Past, Reader};
use crate::report::findings::{BugReport, FindingReport};
use crate::rules::finding::Finding;

use super::adapter::Adapter;
use super::observer::Observer;

struct ByAdapter<'a>(&'a dyn Adapter);

impl Reader for ByAdapter<'_> {
    fn describe(&self, message: &Message) -> Json {
        self.0.describe(message)
    }

    fn command(&self, value: usize) -> String {
        self.0.command(value)
    }
}

/// `late` are the findings that the observer does not have, because they were only made at the end of the run.
pub fn add_evidence(bugs: &mut [BugReport], late: &[Finding], adapter: &dyn Adapter, observer: &Observer) {
    let Some(journal) = &observer.monitor.journal else { return };
    let (names, visibility) = (&observer.names, &observer.monitor.visibility);
    let past = Past { records: &journal.records, names, visibility, reader: &ByAdapter(adapter) };
    let numbered = |report: &FindingReport| {
        let stored =
            observer.findings().enumerate().map(|(nth, finding)| Numbered { finding, number: Some(nth) });
        let mut all = stored.chain(late.iter().map(|finding| Numbered { finding, number: None }));
        all.find(|one| FindingReport { layer: report.layer, ..one.finding.report(names) } == *report)
    };
    for bug in bugs {
        let consequence = bug.consequence.as_ref().and_then(numbered);
        let Some(own) = numbered(&bug.finding) else { continue };
        let evidence = Evidence::of(&past, own, consequence);
        if let Some(traced) = &evidence.traced {
            bug.finding = FindingReport { layer: bug.finding.layer, ..traced.report(names) };
        }
        bug.finding.caused_at = evidence.caused_at;
        bug.evidence = Some(to_json(&evidence));
        bug.kept_conflict = evidence.kept_conflict;
    }
}
