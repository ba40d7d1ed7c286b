//! Picks the line to mark, from the lines that ran in a few steps.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use serde::Deserialize;

use crate::engine::message::Message;
use crate::engine::process::SourceLocation;
use crate::observe::naming::deciding_line;
use crate::report::source::Source;

/// A statement that ran.
#[derive(Deserialize)]
pub struct PathLine {
    place: SourceLocation,
    /// How many datagrams the step had sent after it.
    sent: usize,
    /// Whether it changed an item of a list or a dictionary.
    stores: bool,
}

/// What a replay has recorded.
#[derive(Default)]
pub struct Paths {
    pub by_step: BTreeMap<usize, Vec<PathLine>>,
    /// The replica and the time of each of those steps.
    pub moments: BTreeMap<usize, (String, u64)>,
    pub sources: BTreeMap<String, Source>,
}

/// The `nth` datagram of a step.
#[derive(Clone, Copy)]
pub struct Sending {
    pub step: usize,
    pub nth: usize,
    /// Whether it says no to a request.
    pub refuses: bool,
}

/// A way to find a line. The numbers are those of steps.
pub enum Lookup {
    Known(SourceLocation),
    Sender(Sending),
    /// The statement that let the program run to its end.
    Exit(usize),
    /// The line at which a step ended.
    Wait(usize),
    /// The last line that ran, if the last of these steps could not run any.
    Blocked(Vec<usize>),
    /// The last line that put something into a collection.
    Storage(usize),
    /// The last line that ran for a message of this type, and not in the `unrelated` steps.
    HandlingEnd {
        step: usize,
        name: String,
        unrelated: Vec<usize>,
    },
    /// The lookups of whichever step ran the most lines. In a tie, those of the last one.
    Furthest(Vec<(usize, Vec<Lookup>)>),
}

pub struct Mark {
    pub place: SourceLocation,
    pub label: Option<String>,
    /// The step in which the line ran.
    pub step: Option<usize>,
    /// Whether the line itself stops the program: it waits, or raises an exception.
    pub is_cause: bool,
}

fn mark(place: &SourceLocation, label: &str) -> Option<Mark> {
    Some(Mark { place: place.clone(), label: Some(label.into()), step: None, is_cause: false })
}

fn cause(place: &SourceLocation, label: &str) -> Option<Mark> {
    Some(Mark { is_cause: true, ..mark(place, label)? })
}

impl Lookup {
    pub fn steps(&self) -> Vec<usize> {
        match self {
            Self::Known(_) => Vec::new(),
            Self::Sender(Sending { step, .. })
            | Self::Exit(step)
            | Self::Wait(step)
            | Self::Storage(step) => vec![*step],
            Self::Blocked(steps) => steps.clone(),
            Self::Furthest(choices) => {
                choices.iter().flat_map(|(_, lookups)| lookups).flat_map(Self::steps).collect()
            }
            Self::HandlingEnd { step, unrelated: others, .. } => [&[*step], &others[..]].concat(),
        }
    }

    pub fn find(&self, paths: &Paths) -> Option<Mark> {
        // A step without a complete path may have run any line.
        if !self.steps().iter().all(|step| paths.by_step.contains_key(step)) {
            return None;
        }

        let steps = self.steps();
        let step = if matches!(self, Self::Blocked(_)) { steps.last() } else { steps.first() };
        self.pick(paths).map(|mark| Mark { step: mark.step.or(step.copied()), ..mark })
    }

    fn pick(&self, paths: &Paths) -> Option<Mark> {
        match self {
            Self::Known(place) => {
                Some(Mark { place: place.clone(), label: None, step: None, is_cause: false })
            }
            Self::Sender(sending) => {
                let place = Some(Rc::new(paths.sender(*sending)?.clone()));
                let decided = deciding_line(&Message { place, ..Message::new("", "") })?;
                mark(&decided, "sends this message")
            }
            Self::Exit(step) => paths.exit(*step),
            Self::Wait(step) => {
                let last = &paths.of(*step).last()?.place;
                // A JavaScript program returns to our runtime, and waits at no line of its own.
                if !["recv", "select"].iter().any(|call| paths.code(last).contains(call)) {
                    return None;
                }
                // Messages may end this wait often enough, so the counts have to show what was in the way.
                mark(last, "waits here until a message arrives")
            }
            Self::Blocked(steps) => {
                if !paths.of(*steps.last()?).is_empty() {
                    return None;
                }
                let last = steps.iter().rev().find_map(|&step| paths.of(step).last())?;
                cause(&last.place, "waits here, and reads no more messages")
            }
            Self::Storage(step) => {
                let last = paths.of(*step).iter().rfind(|line| line.stores)?;
                mark(&last.place, "the last line that stores something before the wait")
            }
            Self::HandlingEnd { step, name, unrelated } => paths.handling_end(*step, name, unrelated),
            Self::Furthest(choices) => {
                let (_, lookups) = choices.iter().max_by_key(|(step, _)| paths.distinct_lines(*step))?;
                lookups.iter().find_map(|lookup| lookup.find(paths))
            }
        }
    }
}

impl Paths {
    fn of(&self, step: usize) -> &[PathLine] {
        self.by_step.get(&step).map_or(&[], Vec::as_slice)
    }

    fn distinct_lines(&self, step: usize) -> usize {
        let lines = self.of(step).iter().map(|line| (&line.place.file, line.place.line));
        BTreeSet::from_iter(lines).len()
    }

    pub fn sender(&self, Sending { step, nth, .. }: Sending) -> Option<&SourceLocation> {
        self.of(step).iter().find(|line| line.sent > nth).map(|line| &line.place)
    }

    /// A place includes its callers, so a helper counts anew for each line that calls it.
    fn has_run(&self, place: &SourceLocation, steps: &[usize]) -> bool {
        steps.iter().any(|&step| self.of(step).iter().any(|line| line.place == *place))
    }

    fn code(&self, place: &SourceLocation) -> &str {
        self.sources.get(&place.file).map_or("", |source| source.code_at(place.line as usize))
    }

    fn begins_with(&self, place: &SourceLocation, keywords: &[&str]) -> bool {
        let mut words = self.code(place).split(|letter: char| !letter.is_alphanumeric() && letter != '_');
        words.find(|word| !word.is_empty()).is_some_and(|word| keywords.contains(&word))
    }

    /// Cleanup may follow the statement that leaves the main loop. A helper's `return` is deeper than that loop.
    fn exit(&self, step: usize) -> Option<Mark> {
        let path = self.of(step);
        let depth = path.first()?.place.callers.len();
        let leaves = |line: &&PathLine| {
            line.place.callers.len() <= depth
                && self.begins_with(&line.place, &["break", "return", "while", "except"])
        };
        let last = path.iter().rfind(leaves).or(path.last())?;
        mark(&last.place, "after this line, the program runs to its end")
    }

    fn is_condition_about(&self, place: &SourceLocation, parts: &[&str]) -> bool {
        let code = self.code(place).to_lowercase();
        self.begins_with(place, &["if", "elif", "case"]) && parts.iter().any(|part| code.contains(part))
    }

    /// The conditions in a step that name this type of message.
    fn dispatches(&self, step: usize, name: &str) -> Vec<&SourceLocation> {
        let literals = [format!("\"{name}\""), format!("'{name}'")];
        let is_dispatch = |place: &&SourceLocation| {
            let code = self.code(place);
            let is_negated = code.contains("!=") || code.contains("not in");
            let names_type = literals.iter().any(|literal| code.contains(literal));
            names_type && !is_negated && self.begins_with(place, &["if", "elif", "else"])
        };
        self.of(step).iter().map(|line| &line.place).filter(is_dispatch).collect()
    }

    fn body(&self, condition: &SourceLocation) -> Vec<usize> {
        self.sources.get(&condition.file).map_or_default(|source| source.body_at(condition.line as usize))
    }

    /// The lines that ran under a condition, with the functions that they called.
    fn branch(&self, step: usize, condition: &SourceLocation) -> Vec<&PathLine> {
        let body = self.body(condition);
        let is_in_body =
            |place: &SourceLocation| place.file == condition.file && body.contains(&(place.line as usize));
        let is_inline = |place: &SourceLocation| {
            body.is_empty() && place.file == condition.file && place.line == condition.line
        };
        let is_inside = |line: &&PathLine| {
            is_in_body(&line.place)
                || line.place.callers.iter().any(|caller| is_in_body(caller) || is_inline(caller))
        };
        self.of(step).iter().filter(is_inside).collect()
    }

    fn handling_end(&self, step: usize, name: &str, unrelated: &[usize]) -> Option<Mark> {
        let dispatches = self.dispatches(step, name);
        let mut branches = dispatches.iter().map(|condition| self.branch(step, condition));
        let handler = branches.rfind(|branch| !branch.is_empty());

        // A body on the condition's own line may have run unseen.
        if handler.is_none()
            && let Some(missed) = dispatches.last()
            && dispatches.iter().all(|condition| !self.body(condition).is_empty())
        {
            return mark(missed, &format!("this condition is false for that {name}"));
        }

        let lines = handler.unwrap_or_else(|| self.of(step).iter().collect());
        let is_own = |place: &SourceLocation| !self.says_little(place) && !self.has_run(place, unrelated);
        if let Some(raised) = self.caught_exception(step, &is_own) {
            return Some(raised);
        }

        // A type that the program does not know only runs the lines that other types run too.
        let last = lines
            .iter()
            .rfind(|line| is_own(&line.place))
            .or_else(|| lines.iter().rfind(|line| self.is_condition_about(&line.place, &["type"])))?;
        mark(&last.place, &format!("the handling of that {name} gets this far"))
    }

    /// The line that raised an exception, if the handling ends with catching it.
    fn caught_exception(&self, step: usize, is_own: &dyn Fn(&SourceLocation) -> bool) -> Option<Mark> {
        const MAX_LINES_AFTER: usize = 4;

        let path = self.of(step);
        let is_except = |line: &PathLine| self.begins_with(&line.place, &["except"]);
        let raises = |pair: &[PathLine]| {
            let place = &pair[0].place;
            !is_except(&pair[0]) && is_except(&pair[1]) && is_own(place) && !self.code(place).contains("recv")
        };
        let raiser = path.windows(2).rposition(raises)?;
        if path.iter().skip(raiser + 1 + MAX_LINES_AFTER).any(|line| is_own(&line.place)) {
            return None;
        }

        let label = format!("raises an exception, which goes to line {}", path[raiser + 1].place.line);
        cause(&path[raiser].place, &label)
    }

    /// Such a line is rarely where a handler stops, although it may be the last to run.
    fn says_little(&self, place: &SourceLocation) -> bool {
        let code = self.code(place);
        let is_method_head =
            place.function.as_ref().is_some_and(|name| code.starts_with(&format!("{name}(")));
        is_method_head || code.starts_with("return ") || self.begins_with(place, &["for", "print", "console"])
    }
}
