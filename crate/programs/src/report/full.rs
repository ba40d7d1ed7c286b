//! The report of one bug, as the command line and the page both show it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;
use crate::rules::finding::Goroutine;
use crate::rules::key_value::Layer;

use super::actions::ActionLine;
use super::evidence::{EventKind, Evidence, LogTable, Remarks, ReportEvent, SURFACED};
use super::source::{Source, SourceLine};
use super::title::Title;

/// What a found schedule holds about its bug. It may come from a file of any version.
#[derive(Deserialize)]
pub struct StoredBug {
    pub fault: StoredFinding,
    #[serde(default)]
    pub harm: Option<StoredFinding>,
    #[serde(default)]
    pub evidence: Option<String>,
    /// The code in which the bug was found, by file.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
}

#[derive(Deserialize)]
pub struct StoredFinding {
    name: String,
    at: u64,
    text: String,
    #[serde(default)]
    place: Option<SourceLocation>,
    #[serde(default)]
    also: Option<(String, SourceLocation)>,
    #[serde(default, rename = "blamesAlso")]
    blames_also: bool,
    #[serde(default)]
    goroutines: Vec<Goroutine>,
    #[serde(default)]
    layer: Option<Layer>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct FullReport {
    pub title: String,
    /// What went wrong, in one sentence.
    pub headline: String,
    /// The lines that matter, in the order in which to read them.
    pub excerpts: Vec<Excerpt>,
    /// What the replica was doing, if no line is known.
    pub facts: Vec<String>,
    /// After a deadlock, where each goroutine waits.
    pub goroutines: Vec<Goroutine>,
    /// What the rule asks for, or what else is known about the cause.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// The section of the manual, from its folder.
    pub manual: String,
    /// In the order of time.
    pub events: Vec<ReportEvent>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub logs: Option<LogTable>,
    /// Empty unless `show` can replay the run.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub next: Vec<NextQuestion>,
}

/// A call of `show` that is worth trying.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct NextQuestion {
    pub arguments: Vec<String>,
    /// What its answer shows.
    pub about: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Excerpt {
    /// How this line belongs to the excerpt before it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub intro: Option<String>,
    /// Its callers are those that have no excerpt of their own.
    pub place: SourceLocation,
    /// Empty if the code is not at hand.
    pub lines: Vec<SourceLine>,
    /// What the marked line has done.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// The message that was being handled, and the state.
    pub facts: Vec<String>,
    /// The line that sent that message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sent_at: Option<SourceLocation>,
    /// None for the line that a finding or an answer is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<ExcerptRole>,
    /// Whether the marked line only calls the helper that the next excerpt shows.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_caller: bool,
    /// The period that the counts cover. Only the first excerpt of each replay has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub span: Option<TimeSpan>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum ExcerptRole {
    /// A finding's second line, which ran before its own.
    Earlier,
    /// Code that is only shown for its counts and values. None of its lines is marked.
    Context,
}

/// In µs. Both ends are included.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct TimeSpan {
    pub from: u64,
    pub to: u64,
}

impl Excerpt {
    pub const fn new(place: SourceLocation, lines: Vec<SourceLine>) -> Self {
        Self {
            intro: None,
            place,
            lines,
            label: None,
            facts: Vec::new(),
            sent_at: None,
            role: None,
            is_caller: false,
            span: None,
        }
    }

    pub fn is_earlier(&self) -> bool {
        self.role == Some(ExcerptRole::Earlier)
    }
}

/// Splits off the first sentence. A full stop within quotes or brackets ends none.
fn first_sentence(text: &str) -> (&str, Option<&str>) {
    let is_closed = |part: &str| {
        part.matches('"').count().is_multiple_of(2) && part.matches('(').count() <= part.matches(')').count()
    };
    let end = text.match_indices(". ").map(|(at, _)| at + 1).find(|&end| is_closed(&text[..end]));
    end.map_or((text, None), |end| (&text[..end], Some(&text[end + 1..])))
}

pub const fn in_layer(layer: Layer) -> &'static str {
    match layer {
        Layer::Raft => "In Raft: ",
        Layer::Service => "In the service: ",
        Layer::Clerk => "In the clerk: ",
    }
}

/// The address of the manual's section on this title. The anchor is made as the manual makes it.
pub fn manual_section(title: &str) -> String {
    let anchor = title
        .to_lowercase()
        .replace(' ', "-")
        .replace(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-', "");
    format!("rules.html#{anchor}")
}

impl StoredBug {
    /// `actions` are those of its schedule.
    pub fn report(self, actions: Vec<ActionLine>) -> FullReport {
        let evidence = self.evidence.as_ref().and_then(|json| serde_json::from_str(json).ok());
        let Evidence { own, mut earlier, events, logs, rule, surfaced, counted, .. } =
            evidence.unwrap_or_default();
        let (fault, mut facts, mut excerpts) = (&self.fault, Vec::new(), Vec::new());
        if earlier.facts == own.facts {
            (earlier.facts, earlier.sent_at) = Default::default();
        }
        match &fault.place {
            Some(place) => excerpts = self.excerpts(place, own),
            None => facts = own.facts,
        }
        if let Some(first) = excerpts.first_mut() {
            first.intro = surfaced.or_else(|| fault.blames_also.then(|| SURFACED.into()));
        }
        if let Some((what, place)) = &fault.also {
            let mut more = self.excerpts(place, earlier);
            for excerpt in &mut more {
                excerpt.role = Some(ExcerptRole::Earlier);
            }

            if fault.blames_also {
                more[0].intro = Some(format!("Look here first: {what}."));
                excerpts.splice(0..0, more);
            } else {
                more[0].intro = Some(format!("Before that, {what}:"));
                excerpts.append(&mut more);
            }
        }
        // The text of an error is the program's own.
        let (headline, rest) = if fault.name == Title::Error.text() {
            (&fault.text[..], None)
        } else {
            first_sentence(&fault.text)
        };

        // A replay adds the conditions that were in the way, and each of them has a mark too.
        let counted: Option<Vec<Excerpt>> = serde_json::from_str(&counted).ok();
        let mut rule = rule.or_else(|| rest.map(String::from));
        if counted.as_ref().is_some_and(|counted| counted.len() > excerpts.len())
            && let Some(SourceLocation { line, .. }) = fault.place
        {
            rule = rule.map(|text| {
                text.replace("The marked line", &format!("Line {line}"))
                    .replace("the marked line", &format!("line {line}"))
            });
        }

        FullReport {
            title: fault.name.clone(),
            headline: format!("{}{headline}", fault.layer.map_or("", in_layer)),
            excerpts: counted.unwrap_or(excerpts),
            facts,
            goroutines: fault.goroutines.clone(),
            rule,
            manual: manual_section(&fault.name),
            events: self.timeline(actions, events, headline),
            logs,
            next: Vec::new(),
        }
    }

    /// One for the line itself. If that is in a helper, those of the callers that decided come first.
    fn excerpts(
        &self,
        place: &SourceLocation,
        Remarks { label, facts, sent_at, shows_rest, other_lines }: Remarks,
    ) -> Vec<Excerpt> {
        // For each function from the innermost, the most lines with which it counts as a helper.
        const LONGEST_HELPERS: [usize; 2] = [10, 3];
        // The call that starts the program tells nothing.
        let callers = place.callers.iter().filter(|caller| caller.function.as_deref() != Some("<module>"));
        let frames = Vec::from_iter([place].into_iter().chain(callers));
        let source = |frame: &SourceLocation| self.files.get(&frame.file).map(|text| Source::new(text));
        // Go calls a closure in `stand` "stand.func1". A closure's caller often has the conditions.
        let is_helper = |&(frame, longest): &(&&SourceLocation, usize)| {
            frame.function.as_ref().is_some_and(|name| name.contains(".func"))
                || source(frame).is_some_and(|source| source.is_in_helper(frame.line as usize, longest))
        };
        let helpers = frames.iter().zip(LONGEST_HELPERS).take_while(is_helper).count().min(frames.len() - 1);
        let excerpt = |nth: usize| {
            let (frame, is_first) = (frames[nth], nth == helpers);
            let callers =
                frames.iter().skip(nth + 1).filter(|_| is_first).map(|&caller| caller.clone()).collect();
            let others = if frame.file == place.file { &other_lines[..] } else { &[] };
            let called = frames[..nth].last().and_then(|inner| inner.function.as_ref());
            Excerpt {
                intro: None,
                place: SourceLocation { callers, ..frame.clone() },
                lines: source(frame)
                    .map_or_default(|source| source.excerpt(frame.line as usize, shows_rest, others)),
                label: if nth == 0 { label.clone() } else { called.map(|name| format!("calls {name}")) },
                facts: if nth == 0 { facts.clone() } else { Vec::new() },
                sent_at: sent_at.clone().filter(|_| nth == 0),
                role: None,
                is_caller: nth > 0,
                span: None,
            }
        };
        (0..=helpers).rev().map(excerpt).collect()
    }

    fn timeline(&self, actions: Vec<ActionLine>, seen: Vec<ReportEvent>, headline: &str) -> Vec<ReportEvent> {
        let (fault, last) = (&self.fault, self.harm.as_ref().unwrap_or(&self.fault));
        // A lack of progress only shows after the last action.
        let end = actions
            .iter()
            .map(|line| line.at)
            .filter(|_| {
                fault.name == Title::Agreement.text() || fault.name == Title::ClientNeverServed.text()
            })
            .fold(last.at, u64::max);
        let actions = actions.into_iter().filter(|line| line.at <= end);
        let actions =
            actions.map(|ActionLine { at, text }| ReportEvent { at, kind: EventKind::Action, text });
        // An action comes after all that is due at its time.
        let mut all = Vec::from_iter(seen.into_iter().filter(|event| event.at <= end).chain(actions));
        let at = if self.harm.is_none() { end } else { fault.at };
        all.push(ReportEvent { at, kind: EventKind::Bug, text: format!("{}: {headline}", fault.name) });
        all.extend(self.harm.iter().map(|harm| ReportEvent {
            at: harm.at,
            kind: EventKind::Consequence,
            text: format!("{}: {}", harm.name, harm.text),
        }));
        all.sort_by_cached_key(|event| event.at);
        all
    }
}
