//! Adds facts from a replay to a bug report: how often each line ran, and what kept a line from running.
//!
//! 1. A [`ReportFocus`] says what the report is about. Each of its *excerpts* is a few source lines around one
//!    *marked* line. It may also name a *missing step*: code that should have run.
//! 2. [`Code::watch_report`] makes a *watch* from the focus: the *sites* (statements and conditions) to count.
//! 3. The caller replays the run with that watch.
//! 4. [`Code::report`] puts the *counts* (how often each site ran) beside the excerpts' lines.
//!
//! For example, if the missing step is a write to `commitIndex`, the report may show that the `if` around that write
//! was always false. Outside "missing step", a *step* is one numbered event of the run, such as handling a message.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::report::full::{Excerpt, NextQuestion, TimeSpan};

use super::counts::Counts;
use super::facts::{BadIndex, ReplayFacts, ReplayWatch, RunFilter};
use super::missing::MissingStep;
use super::related::RelatedCode;
use super::sites::{Code, SiteId, SiteKind};
use super::words::{ask_state, ask_step};

/// What a report is about: which replica and period, which lines, and what should have happened.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReportFocus {
    pub filter: RunFilter,
    pub excerpts: Vec<Excerpt>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing: Option<MissingStep>,
    /// The handler that should have taken the missing step, if known. Only conditions in it and its callees are blamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inside: Option<String>,
    /// A function whose conditions are never blamed, such as `Start`, which is right to refuse work during a stall.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub except: Option<String>,
    /// Whether the marked lines are known to have run. If one ran only before the filter's period, it gets no counts.
    #[serde(default, rename = "haveRun")]
    pub have_run: bool,
    /// Whether the excerpts only guess at a line. They are dropped if the replay finds anything better.
    #[serde(default, rename = "isGuess")]
    pub is_guess: bool,
    /// The counts end with this step, since another message may run the same lines in the same microsecond.
    #[serde(skip)]
    pub last_step: Option<u64>,
    /// Whether the marked line sends a rejection in `last_step`. The report then shows the lines that led to it.
    #[serde(skip)]
    pub is_refusal: bool,
    /// Code to show in place of the blockers, if the replay finds none.
    #[serde(default)]
    pub instead: Vec<RelatedCode>,
    /// Code to show after the excerpts, for its counts.
    #[serde(default)]
    pub related: Vec<RelatedCode>,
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
    pub(super) const MAX_CONDITIONS: usize = 3;

    fn marked(&self, Excerpt { place, .. }: &Excerpt) -> Option<SiteId> {
        self.at_line(&place.file, place.line)
    }

    /// Adds the nearest conditions that let the marked line run, so that a report shows their values.
    pub fn with_conditions(&self, mut excerpt: Excerpt) -> Excerpt {
        let (Some(id), Some(source)) = (self.marked(&excerpt), self.sources.get(&excerpt.place.file)) else {
            return excerpt;
        };
        let conditions = self.outward(id).filter(|&outer| self.kind(outer) == SiteKind::If);

        let mut numbers = Vec::from_iter(excerpt.lines.iter().map(|line| line.number as u32));
        // The count of a long statement stands at its first line.
        numbers.push(self.sites[id].line);
        numbers.extend(conditions.take(Self::MAX_CONDITIONS).map(|outer| self.sites[outer].line));
        excerpt.lines = source.numbered(&numbers);
        excerpt
    }

    /// What a replay must record: the sites around the excerpts, and those that lead to the missing step.
    pub fn watch_report(&self, focus: &ReportFocus) -> ReplayWatch {
        let targets = focus.missing.as_ref().map(|missing| self.sites_of(missing));
        let mut sites: BTreeSet<SiteId> = self.leading_to(&targets.unwrap_or_default());
        for excerpt in &focus.excerpts {
            let shown = self.sites_in(excerpt);
            let helpers = self.marked(excerpt).into_iter().flat_map(|id| self.callees(id));
            sites.extend(
                shown.chain(self.marked(excerpt)).chain(helpers).flat_map(|id| self.surroundings(id)),
            );
            if focus.is_refusal {
                sites.extend(self.sites_of_decision(&excerpt.place));
            }
        }

        // Only the counts tell which code is related.
        if !focus.instead.is_empty() || !focus.related.is_empty() {
            sites.extend(0..self.sites.len());
        }

        let marked = focus.excerpts.iter().filter_map(|excerpt| self.marked(excerpt));
        ReplayWatch {
            count: Vec::from_iter(sites),
            indexes: marked.flat_map(|id| self.indexing_sites(id)).collect(),
            last_step: focus.last_step,
            ..ReplayWatch::within(&focus.filter)
        }
    }

    /// The sites to check for a bad index: the marked line, and the earlier statements that set its variables.
    /// Those matter because in JavaScript a bad index only gives `undefined`, and a later line throws.
    fn indexing_sites(&self, marked: SiteId) -> Vec<SiteId> {
        let site = &self.sites[marked];
        let mut all = self.on_line(&site.file, site.line);
        all.retain(|&id| self.kind(id) != SiteKind::Function);
        all.extend(self.definitions(marked));
        all
    }

    /// A sentence for each index that was out of range in the marked line's last step.
    fn bad_indexes(&self, marked: SiteId, counts: &Counts<'_>, indexes: &[BadIndex]) -> Vec<String> {
        let step = counts.last(marked, None).map(|last| last.when.step);
        let sites = self.indexing_sites(marked);

        let sentence = |BadIndex { line, collection, index, length, .. }: &BadIndex| {
            format!("On line {line}, the index was {index}, but the length of `{collection}` was {length}.")
        };
        indexes
            .iter()
            .filter(|bad| Some(bad.step) == step && sites.contains(&bad.site))
            .map(sentence)
            .collect()
    }

    /// Adds the remaining lines of each long assignment, such as the fields of a request.
    fn complete_statements(&self, excerpt: &mut Excerpt) {
        let file = &excerpt.place.file;
        let shown = BTreeSet::from_iter(excerpt.lines.iter().map(|line| line.number as u32));
        let assignments =
            self.find(&|site| !site.writes.is_empty() && shown.contains(&site.line) && site.file == *file);

        let mut numbers = shown.clone();
        numbers.extend(assignments.into_iter().flat_map(|id| self.head_lines(id)));
        if let Some(source) = self.sources.get(file).filter(|_| numbers != shown) {
            excerpt.lines = source.numbered(&Vec::from_iter(numbers));
        }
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
        // `checked` drops any facts about sites that this code does not have.
        let facts = self.checked(facts);
        let counts = Counts::new(self, self.watch_report(focus), &facts);

        // Find what blocked the missing step.
        let explained = focus
            .missing
            .as_ref()
            .map(|missing| counts.explain(missing, focus.inside.as_deref(), focus.except.as_deref()));
        let mut blockers = explained.unwrap_or_default();
        if blockers.is_empty() {
            blockers = counts.related(&focus.instead, None);
        }

        // Add counts and values to the focus's excerpts, unless they were a guess that the blockers replace.
        let is_replaced = focus.is_guess && !blockers.is_empty();
        let mut excerpts = if is_replaced { Vec::new() } else { focus.excerpts.clone() };
        for excerpt in &mut excerpts {
            self.complete_statements(excerpt);

            // If a line ran only before the filter's period, a count of "never" would mislead, so skip its excerpt.
            // A label says what the marked line did, so test that line. Without a label, test its whole function.
            let is_earlier = |id: SiteId| {
                let scope = self.function_of(id).filter(|_| excerpt.label.is_none());
                !counts.was_active(scope.unwrap_or(id))
            };
            if focus.have_run && self.marked(excerpt).is_some_and(is_earlier) {
                continue;
            }

            counts.annotate(excerpt);
            if let Some(id) = self.marked(excerpt) {
                excerpt.facts.extend(self.bad_indexes(id, &counts, &facts.indexes));
                excerpt.facts.extend(counts.details(id));
            }
        }

        // Append the related code, and let the caller arrange the result.
        let mut related = counts.related(&focus.related, blockers.first().or(excerpts.last()));
        for intro in related.iter_mut().filter_map(|excerpt| excerpt.intro.as_mut()) {
            *intro = format!("{}, with the counts{}:", intro.trim_end_matches(':'), counts.scope());
        }
        excerpts.extend(related);

        let mut report = ReportFacts { excerpts, blockers, next: Vec::new() };
        arrange(&mut report);
        let ReportFacts { mut excerpts, mut blockers, .. } = report;

        // For a rejection, add the lines that led to it.
        if focus.is_refusal
            && let (Some(step), Some(send)) = (focus.last_step, excerpts.first_mut())
        {
            let elsewhere = counts.add_decision(send, step);
            excerpts.extend(elsewhere);
        }

        // Say what the counts cover, and suggest what to ask next.
        self.describe_counts(focus, &counts, Vec::from_iter(blockers.iter_mut().chain(&mut excerpts)));

        let first = blockers.iter().chain(&excerpts).find_map(|excerpt| self.worth_asking(excerpt));
        ReportFacts { excerpts, blockers, next: self.next_for_report(focus, &counts, first) }
    }

    /// Says what the counts cover, below the first excerpt that has any.
    fn describe_counts(&self, focus: &ReportFocus, counts: &Counts<'_>, excerpts: Vec<&mut Excerpt>) {
        let shown = Vec::from_iter(excerpts.iter().flat_map(|excerpt| self.sites_in(excerpt)));
        let has_counts = |excerpt: &&mut Excerpt| excerpt.lines.iter().any(|line| line.count.is_some());
        let Some(first) = excerpts.into_iter().find(has_counts) else { return };

        let RunFilter { replica, from, to } = &focus.filter;
        first.span =
            Some(TimeSpan { from: from.unwrap_or(0), to: to.map_or(self.end, |to| to.min(self.end)) });

        let scope = counts.scope();
        if replica.is_none() || !first.intro.as_ref().is_some_and(|intro| intro.contains(&scope)) {
            let step = focus.last_step.map_or_default(|step| format!(" (step @{step})"));
            let everywhere = if replica.is_none() { " in the whole cluster" } else { "" };
            first.facts.push(format!("The counts show what ran{everywhere}{scope}{step}."));
        }
        first.facts.extend(counts.caveats(&shown));
    }

    fn sites_in(&self, Excerpt { place, lines, .. }: &Excerpt) -> impl Iterator<Item = SiteId> {
        lines.iter().flat_map(|line| self.on_line(&place.file, line.number as u32))
    }

    /// The questions that get the facts of a report which had no replay.
    pub fn questions_for(&self, focus: &ReportFocus) -> Vec<NextQuestion> {
        let missing = match &focus.missing {
            // The sites of `FixedOrder` are all the program's loops, and only a replay can tell which one matters.
            None | Some(MissingStep::FixedOrder) => None,
            Some(step) => self.sites_of(step).pop(),
        };
        let marked = focus.excerpts.iter().find_map(|excerpt| self.worth_asking(excerpt));

        self.next_for_report(
            focus,
            &Counts::new(self, ReplayWatch::default(), &ReplayFacts::default()),
            marked.or(missing),
        )
    }

    /// The excerpt's marked site, unless that line only calls a helper: the useful values are in the helper.
    fn worth_asking(&self, excerpt: &Excerpt) -> Option<SiteId> {
        self.marked(excerpt).filter(|_| !excerpt.is_caller)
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
            let address = self.address(id);
            next.push(filter.ask(&address, &format!("the values at {address}")));
            next.extend(
                counts.last(id, None).map(|last| ask_step(last.when.step, "its last step, line by line")),
            );
        }
        match &focus.missing {
            Some(MissingStep::Variable(name) | MissingStep::Rise(name)) if !self.writers(name).is_empty() => {
                next.push(filter.ask(name, "each write, and the assignments that never ran"));
            }
            _ => next.push(ask_state(filter.to.map_or(self.end, |to| to.min(self.end)))),
        }
        next
    }
}
