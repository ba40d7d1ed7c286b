//! Adds up a replay's tallies, and writes them beside the lines of an excerpt.

use std::collections::BTreeSet;

use crate::report::full::Excerpt;

use super::facts::{ReplayFacts, ReplayWatch, RunFilter, SiteTally};
use super::sites::{Code, SiteId, SiteKind};
use super::words::{LONGEST_VALUE, REPLAY_STOPPED, cut, number, times};

const MAX_TESTS_OF_HELPERS: usize = 5;

pub struct Counts<'a> {
    pub code: &'a Code,
    /// Where and when the replay has counted.
    pub filter: RunFilter,
    /// Nothing is known about any other site.
    watched: BTreeSet<SiteId>,
    by_site: Vec<Vec<&'a SiteTally>>,
    unassigned: &'a [SiteId],
}

impl<'a> Counts<'a> {
    pub fn new(code: &'a Code, watch: ReplayWatch, facts: &'a ReplayFacts) -> Self {
        let mut by_site = vec![Vec::new(); code.sites.len()];
        for tally in &facts.tallies {
            by_site[tally.site].push(tally);
        }

        let ReplayWatch { replica, from, to, count, .. } = watch;
        Self {
            code,
            filter: RunFilter { replica, from, to },
            watched: count.into_iter().collect(),
            by_site,
            unassigned: &facts.unassigned,
        }
    }

    /// Ends a sentence with where and when the replay has counted. Empty if it has counted everything.
    pub fn scope(&self) -> String {
        let end = self.code.end;
        if self.code.is_cut && self.filter.to.is_none_or(|to| to >= end) {
            return RunFilter { to: Some(end), ..self.filter.clone() }.phrase() + REPLAY_STOPPED;
        }
        self.filter.phrase()
    }

    /// What a replica's counts of these sites include or leave out, beyond what [`Counts::scope`] says.
    pub fn caveats(&self, sites: &[SiteId]) -> Vec<String> {
        let Some(replica) = &self.filter.replica else { return Vec::new() };
        let mut all = Vec::new();

        // A killed instance reports under a name of its own.
        if sites.iter().flat_map(|&id| self.tallies(id, None)).any(|tally| tally.when.replica != *replica) {
            all.push(format!(
                "The counts include what an instance of {replica} ran after the test had killed it."
            ));
        }
        if sites.iter().any(|id| self.unassigned.contains(id)) {
            all.push(
                "Some of this code also ran where we cannot tell the replica. The counts leave that out."
                    .into(),
            );
        }
        all
    }

    /// A sentence for each condition in these excerpts whose count includes a pass from before the filter's time.
    pub fn early_passes(&self, excerpts: &[Excerpt]) -> Vec<String> {
        let mut shown = BTreeSet::new();
        for Excerpt { place, lines, .. } in excerpts {
            shown.extend(lines.iter().flat_map(|line| self.code.on_line(&place.file, line.number as u32)));
        }
        shown.retain(|&id| self.tallies(id, None).any(|tally| tally.began_earlier));

        let sentence = |id| {
            let address = self.code.address(id);
            format!("The count of {address} includes at least one pass that began before --from.")
        };
        shown.into_iter().map(sentence).collect()
    }

    /// With any outcome, unless one is given.
    fn tallies(&self, id: SiteId, outcome: Option<bool>) -> impl Iterator<Item = &'a SiteTally> {
        self.by_site[id].iter().copied().filter(move |tally| outcome.is_none() || tally.outcome == outcome)
    }

    pub fn total(&self, id: SiteId) -> u64 {
        self.tallies(id, None).fold(0, |sum, tally| sum.saturating_add(tally.count))
    }

    pub fn with(&self, id: SiteId, outcome: bool) -> u64 {
        self.tallies(id, Some(outcome)).fold(0, |sum, tally| sum.saturating_add(tally.count))
    }

    pub fn last(&self, id: SiteId, outcome: Option<bool>) -> Option<&'a SiteTally> {
        self.tallies(id, outcome).max_by_key(|tally| (tally.when.at, tally.when.step))
    }

    pub fn is_unordered(&self, id: SiteId) -> bool {
        self.tallies(id, None).any(|tally| tally.is_unordered)
    }

    /// A loop or a call may have begun before the filter's time, so the statements inside it count too.
    pub fn was_active(&self, id: SiteId) -> bool {
        self.total(id) > 0 || self.code.body(id).any(|child| self.was_active(child))
    }

    fn last_outcome(&self, id: SiteId) -> Option<bool> {
        let decided = self.tallies(id, None).filter(|tally| tally.outcome.is_some());
        decided.max_by_key(|tally| (tally.when.at, tally.when.step))?.outcome
    }

    /// "always false", or "true 3 of 40 times"
    fn frequency(&self, id: SiteId, outcome: bool) -> String {
        let (own, total) = (self.with(id, outcome), self.total(id));
        match own {
            // The other passes may also have raised an error, or may still be waiting for a call.
            _ if own < total => format!("{outcome} {} of {}", number(own), times(total)),
            1 => outcome.to_string(),
            _ => format!("always {outcome}"),
        }
    }

    /// The values of the tests that had this outcome in a tally's last pass.
    fn deciding(&self, last: &SiteTally, outcome: bool) -> String {
        let evaluated = self.code.tests_of(last.site).into_iter().filter(|&test| self.total(test) > 0);
        let deciding = Vec::from_iter(last.tests.iter().filter(|test| test.outcome == Some(outcome)));

        let is_named = deciding.len() < evaluated.count();
        let texts = deciding.iter().map(|test| self.code.test_text(test.site, &test.values, is_named));
        Vec::from_iter(texts.filter(|text| !text.is_empty())).join(", ")
    }

    /// Whether the last pass through a condition has raised an error, or still waits, perhaps in this test.
    fn may_be_unfinished(&self, test: SiteId) -> bool {
        let condition = self.code.sites[test].parent.filter(|&id| self.code.kind(id) == SiteKind::If);
        let last = condition.and_then(|id| self.last(id, None));
        last.is_some_and(|last| last.outcome.is_none() && last.tests.iter().all(|other| other.site != test))
    }

    /// Whether the last pass through a condition was decided before it got to this test.
    fn was_skipped_last(&self, test: SiteId) -> bool {
        let condition = self.code.sites[test].parent.filter(|&id| self.code.kind(id) != SiteKind::Case);
        let last = condition.and_then(|id| self.last(id, None));
        last.is_some_and(|last| !last.tests.is_empty() && last.tests.iter().all(|other| other.site != test))
    }

    /// "always false; last 3 > 3". If a condition went both ways, this describes the `wanted` outcome.
    pub fn note(&self, id: SiteId, wanted: Option<bool>) -> Option<String> {
        if self.is_unordered(id) {
            return Some("a map, so in random order".into());
        }

        let outcome = wanted.filter(|&wanted| self.with(id, wanted) > 0).or_else(|| self.last_outcome(id));
        let last = self.last(id, outcome)?;
        let lead = if self.total(id) > 1 { "last " } else { "" };

        let Some(outcome) = outcome else {
            let mut values = self.code.values_text(id, &last.values, LONGEST_VALUE);
            if last.truth().is_some() && values.chars().count() > LONGEST_VALUE {
                // A long argument must not hide the result.
                values = self.code.values_text(id, &last.values[last.values.len() - 1..], LONGEST_VALUE);
            }
            let is_news =
                values.chars().count() <= LONGEST_VALUE && !self.code.source_line(id).contains(&values);

            // In `fresh := a > b || c > d`, the tests say why.
            let result = last.values.iter().rev().find_map(|(_, text)| text.to_lowercase().parse().ok());
            let why = result.map_or_default(|result| self.deciding(last, result));
            let separator = if why.is_empty() { "" } else { ": " };
            return is_news.then(|| format!("{lead}{values}{separator}{why}"));
        };

        let values = match self.code.kind(id) {
            SiteKind::Test => self.code.values_text(id, &last.values, LONGEST_VALUE),
            _ => self.deciding(last, outcome),
        };
        let frequency = self.frequency(id, outcome);
        if values.is_empty() {
            return Some(frequency);
        }

        // A test only counts once it has a result, so its total is not known.
        if self.code.kind(id) == SiteKind::Test && self.may_be_unfinished(id) {
            let count = times(self.with(id, outcome));
            return Some(format!("{outcome} {count}; when last {outcome}, {values}"));
        }
        if self.code.kind(id) == SiteKind::Test && self.was_skipped_last(id) {
            return Some(format!("{frequency}; skipped in the last pass, and earlier {values}"));
        }

        // The very last pass may have had another outcome.
        if self.with(id, outcome) < self.total(id) {
            return Some(format!("{frequency}; when last {outcome}, {values}"));
        }
        Some(format!("{frequency}; {lead}{values}"))
    }

    /// A sentence for each test of a statement that its note does not cover, and for each test that decides what its helpers return.
    pub fn details(&self, id: SiteId) -> Vec<String> {
        let code = self.code;
        let mut tests = code.tests_of(id);
        tests.retain(|&test| self.total(test) > 0);
        if tests.len() == 1 && self.last_outcome(id).is_some() {
            tests.clear();
        }

        if code.kind(id) == SiteKind::If {
            let inside = code.callees(id).into_iter().flat_map(|helper| code.statements(helper));
            let decides = |&statement: &SiteId| {
                let has_exit =
                    code.statements(statement).iter().any(|&inner| code.sites[inner].exit.is_some());
                has_exit && code.kind(statement) != SiteKind::Loop
            };
            let of_helpers = inside.filter(decides).flat_map(|statement| code.tests_of(statement));
            tests.extend(of_helpers.filter(|&test| self.total(test) > 0).take(MAX_TESTS_OF_HELPERS));
        }

        let sentence = |test: SiteId| {
            let helper = code.place(test).function.filter(|_| code.sites[test].parent != Some(id));
            let origin = helper.map_or_default(|name| format!(", in all calls of {name},"));
            let source = cut(&code.sites[test].text, 2 * LONGEST_VALUE);
            Some(format!("`{source}`{origin} was {}.", self.note(test, None)?))
        };
        tests.into_iter().filter_map(sentence).collect()
    }

    /// The outcome of a condition that leads to a site inside it.
    fn outcome_toward(&self, condition: SiteId, target: SiteId) -> Option<bool> {
        let sites = &self.code.sites;
        let child = self.code.outward(target).find(|&outer| sites[outer].parent == Some(condition))?;
        Some(!sites[child].is_else)
    }

    pub fn annotate(&self, excerpt: &mut Excerpt) {
        let code = self.code;
        let file = &excerpt.place.file;
        let marked = code.at_line(file, excerpt.place.line);

        for line in &mut excerpt.lines {
            let number = line.number as u32;
            let mut sites = code.on_line(file, number);
            if sites.is_empty() {
                // The line may continue a long condition with one test.
                sites = code.find(&|site| site.line == number && site.file == *file);
                if sites.len() > 1 {
                    continue;
                }
            }

            let Some(&first) = sites.first().filter(|first| self.watched.contains(first)) else { continue };
            if self.total(first) == 0 && (self.was_active(first) || self.unassigned.contains(&first)) {
                continue;
            }

            let described = sites.iter().copied().find(|&id| code.kind(id) == SiteKind::If).unwrap_or(first);
            let wanted = marked.and_then(|marked| self.outcome_toward(described, marked));
            line.count = Some(self.total(first));
            line.note = self.note(described, wanted);
        }
    }

    /// An annotated excerpt that marks a site, and shows these lines of its file.
    pub fn excerpt(&self, id: SiteId, numbers: &[u32]) -> Excerpt {
        let place = self.code.place(id);
        let lines = self.code.sources.get(&place.file).map(|source| source.numbered(numbers));

        let mut excerpt = Excerpt::new(place, lines.unwrap_or_default());
        self.annotate(&mut excerpt);
        excerpt
    }

    /// The `except` clauses in the rest of a statement's function that have caught something.
    pub fn handlers_after(&self, id: SiteId) -> Vec<SiteId> {
        let code = self.code;
        let mut later = code.function_of(id).map_or_default(|function| code.statements(function));
        later.retain(|&other| {
            other > id && code.kind(other) == SiteKind::Case && code.source_line(other).starts_with("except")
        });
        later.retain(|&handler| self.total(handler) > 0);
        later
    }

    /// The lines of a statement, of the blocks around it, and of the statements that set its local variables.
    pub fn context(&self, id: SiteId) -> Vec<u32> {
        const MAX_BLOCKS: usize = 2;
        const MAX_DEFINITIONS: usize = 3;
        const MAX_CONTINUATIONS: u32 = 7;

        let code = self.code;
        let site = &code.sites[id];
        let mut numbers =
            Vec::from_iter(site.line..=site.last.min(site.line.saturating_add(MAX_CONTINUATIONS)));
        let blocks = code.outward(id).skip(1).take(MAX_BLOCKS);
        numbers.extend(blocks.map(|outer| code.sites[outer].line));

        let is_separator = |letter: char| !letter.is_alphanumeric() && !"_.".contains(letter);
        let names = Vec::from_iter(code.source_line(id).split(is_separator));
        let mut earlier = code.function_of(id).map_or_default(|function| code.statements(function));
        earlier.retain(|&other| {
            other < id && code.sites[other].writes.iter().any(|name| names.contains(&name.as_str()))
        });
        numbers.extend(earlier.iter().rev().take(MAX_DEFINITIONS).map(|&other| code.sites[other].line));
        numbers
    }
}
