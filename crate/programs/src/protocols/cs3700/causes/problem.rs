//! A problem in words, before and after its line is known.

use serde::Serialize;

use crate::engine::process::SourceLocation;
use crate::raft::Micros;
use crate::report::full::{Excerpt, NextQuestion};
use crate::rules::links::ValueHistory;
use crate::show::facts::RunFilter;

use super::lookup::{Lookup, Mark, Paths};
use super::lost_value::LostValue;
use super::missing::Missing;

/// An excerpt keeps this many lines before and after the marked one, so that a report fits a screen.
const LINES_BEFORE: usize = 3;
const LINES_AFTER: usize = 2;

pub struct Problem {
    pub at: Micros,
    pub text: String,
    /// The first one that finds a line counts.
    pub lookups: Vec<Lookup>,
    pub details: Vec<Problem>,
    /// Where and when to count lines. By default, that is the marked line's replica up to its step.
    pub scope: Option<RunFilter>,
    pub missing: Option<Missing>,
    pub lost: Option<LostValue>,
}

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ProblemReport {
    /// The moment to watch, in µs.
    pub at: u64,
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub excerpt: Option<Excerpt>,
    /// The excerpts after the first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub more: Vec<Excerpt>,
    pub details: Vec<ProblemReport>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub next: Vec<NextQuestion>,
    /// Lets a run with Raft's rules look for a link to the lost value.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(type = "unknown"))]
    pub lost_value: Option<ValueHistory>,
}

impl Problem {
    pub fn new(at: Micros, text: impl Into<String>) -> Self {
        Self {
            at,
            text: text.into(),
            lookups: Vec::new(),
            details: Vec::new(),
            scope: None,
            missing: None,
            lost: None,
        }
    }

    /// Names the step that should have happened within `scope`.
    pub fn misses(&mut self, missing: Missing, scope: RunFilter) {
        self.missing = Some(missing);
        self.scope = Some(scope);
    }

    #[must_use]
    pub fn marking(mut self, lookups: impl IntoIterator<Item = Lookup>) -> Self {
        self.lookups.extend(lookups);
        self
    }

    /// Puts a sentence in front.
    #[must_use]
    pub fn after(mut self, sentence: &str) -> Self {
        self.text = format!("{sentence} {}", self.text);
        self
    }

    /// The steps whose lines [`Problem::report`] needs.
    pub fn steps(&self) -> Vec<usize> {
        let own =
            self.lookups.iter().flat_map(Lookup::steps).chain(self.missing.and_then(Missing::example_step));
        own.chain(self.details.iter().flat_map(Self::steps)).collect()
    }

    pub fn mark(&self, paths: &Paths) -> Option<Mark> {
        self.lookups.iter().find_map(|lookup| lookup.find(paths))
    }

    pub fn report(&self, paths: &Paths) -> ProblemReport {
        ProblemReport {
            at: self.at.0,
            text: self.text.clone(),
            excerpt: self.mark(paths).map(|mark| excerpt(mark, paths)),
            details: self.details.iter().map(|detail| detail.report(paths)).collect(),
            ..ProblemReport::default()
        }
    }
}

pub fn excerpt(Mark { mut place, label, .. }: Mark, paths: &Paths) -> Excerpt {
    // The call that starts the program tells nothing.
    place.callers.retain(|caller: &SourceLocation| caller.function.as_deref() != Some("<module>"));

    let number = place.line as usize;
    let source = paths.sources.get(&place.file);
    let lines = source.map_or_default(|source| source.around(number, LINES_BEFORE, LINES_AFTER));
    Excerpt { label, ..Excerpt::new(place, lines) }
}
