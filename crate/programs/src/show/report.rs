//! The facts that a report leads with: counts beside its excerpts, and what blocked a missing step.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;
use crate::report::full::{Excerpt, NextQuestion};

use super::counts::Counts;
use super::facts::{ReplayFacts, ReplayWatch, RunFilter};
use super::sites::{Code, SiteId};
use super::words::{ask_state, ask_step};

const MAX_BLOCKERS: usize = 3;

/// What should have happened in a stall.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum MissingStep {
    /// A write to this variable.
    Variable(String),
    Place(SourceLocation),
    /// This line, reached through exactly its callers.
    Path(SourceLocation),
    /// Any of these sites.
    Sites(Vec<usize>),
}

#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReportFocus {
    pub filter: RunFilter,
    pub excerpts: Vec<Excerpt>,
    #[serde(default)]
    pub missing: Option<MissingStep>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReportFacts {
    /// The focus's excerpts, with counts and values.
    pub excerpts: Vec<Excerpt>,
    /// The conditions that kept the missing step from running.
    pub blockers: Vec<Excerpt>,
    pub next: Vec<NextQuestion>,
}

impl Code {
    fn marked(&self, Excerpt { place, .. }: &Excerpt) -> Option<SiteId> {
        self.at_line(&place.file, place.line)
    }

    /// In `if (ready) send();` this is the call.
    fn statement_at(&self, SourceLocation { file, line, .. }: &SourceLocation) -> Option<SiteId> {
        self.on_line(file, *line).pop().or_else(|| self.at_line(file, *line))
    }

    fn missing_sites(&self, focus: &ReportFocus) -> Vec<SiteId> {
        match &focus.missing {
            Some(MissingStep::Variable(name)) => self.writers(name),
            Some(MissingStep::Place(place)) => Vec::from_iter(self.at_line(&place.file, place.line)),
            Some(MissingStep::Path(place)) => {
                let frames = place.callers.iter().rev().chain([place]);
                frames.filter_map(|frame| self.statement_at(frame)).collect()
            }
            Some(MissingStep::Sites(sites)) => {
                sites.iter().copied().filter(|&id| id < self.sites.len()).collect()
            }
            None => Vec::new(),
        }
    }

    pub fn watch_report(&self, focus: &ReportFocus) -> ReplayWatch {
        let mut sites: BTreeSet<SiteId> = self.leading_to(&self.missing_sites(focus));
        for excerpt in &focus.excerpts {
            let shown =
                excerpt.lines.iter().flat_map(|line| self.on_line(&excerpt.place.file, line.number as u32));
            let helpers = self.marked(excerpt).into_iter().flat_map(|id| self.callees(id));
            sites.extend(shown.chain(helpers).flat_map(|id| self.surroundings(id)));
        }
        ReplayWatch { count: Vec::from_iter(sites), ..ReplayWatch::within(&focus.filter) }
    }

    /// `facts` must come from a replay with [`Code::watch_report`].
    pub fn report(&self, focus: &ReportFocus, facts: ReplayFacts) -> ReportFacts {
        self.arranged_report(focus, facts, &|_| {})
    }

    /// `arrange` may drop and reorder the excerpts, before the first one decides the next questions.
    pub fn arranged_report(
        &self,
        focus: &ReportFocus,
        facts: ReplayFacts,
        arrange: &dyn Fn(&mut ReportFacts),
    ) -> ReportFacts {
        let facts = self.checked(facts);
        let counts = Counts::new(self, &self.watch_report(focus).count, &facts.tallies);

        let mut targets = self.missing_sites(focus);
        if matches!(focus.missing, Some(MissingStep::Path(_))) {
            // The outer calls may have begun before the filter's time.
            let is_running =
                |&id: &SiteId| self.function_of(id).is_some_and(|function| counts.was_active(function));
            targets.retain(|id| is_running(id) && !counts.was_active(*id));
            targets.truncate(1);
        }

        let found = counts.blockers(&targets);
        let blockers = Vec::from_iter(found.iter().take(MAX_BLOCKERS).map(|one| counts.blocker_excerpt(one)));

        let mut excerpts = focus.excerpts.clone();
        for excerpt in &mut excerpts {
            counts.annotate(excerpt);
            let details = self.marked(excerpt).map(|id| counts.details(id));
            excerpt.facts.extend(details.unwrap_or_default());
        }

        let mut report = ReportFacts { excerpts, blockers, next: Vec::new() };
        arrange(&mut report);
        let ReportFacts { mut excerpts, mut blockers, .. } = report;

        let scope = focus.filter.phrase();
        let has_counts = |excerpt: &&mut Excerpt| excerpt.lines.iter().any(|line| line.count.is_some());
        if let Some(first) = blockers.iter_mut().chain(&mut excerpts).find(has_counts)
            && !scope.is_empty()
        {
            first.facts.push(format!("The counts show what ran{scope}."));
        }

        let first = blockers.iter().chain(&excerpts).find_map(|excerpt| self.marked(excerpt));
        ReportFacts { excerpts, blockers, next: self.next_for_report(focus, &counts, first) }
    }

    fn next_for_report(
        &self,
        focus: &ReportFocus,
        counts: &Counts<'_>,
        first: Option<SiteId>,
    ) -> Vec<NextQuestion> {
        let filter = &focus.filter;
        let mut next = Vec::new();

        if let Some(id) = first {
            next.push(filter.ask(&self.address(id), "that line's values"));
            next.extend(
                counts.last(id, None).map(|last| ask_step(last.when.step, "its last step, line by line")),
            );
        }
        match &focus.missing {
            Some(MissingStep::Variable(name)) if !self.writers(name).is_empty() => {
                next.push(filter.ask(name, "each write, and the assignments that never ran"));
            }
            _ => next.push(ask_state(filter.to.map_or(self.end, |to| to.min(self.end)))),
        }
        next
    }
}
