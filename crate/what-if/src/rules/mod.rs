//! Raft's rules as named expressions. A change is a text that replaces some: `name = expression`.

pub mod coverage;
pub mod expression;
pub mod lines;
mod misreadings;
pub mod parse;

use std::ops::Range;

use serde::Serialize;

use crate::json::BadInput;

use coverage::Coverage;
use expression::Expression;
use lines::{Definition, LINES, Line};
use parse::{Mistake, mistake, parse, suggestion};

/// In characters, including comments.
pub const LONGEST_CHANGE: usize = 20_000;
const MAX_ERRORS: usize = 30;

/// Figure 2 with a change.
#[derive(Clone)]
pub struct Rules(Vec<Rule>);

#[derive(Clone)]
pub struct Rule {
    pub raft: Expression,
    /// The expression that replaces Raft's, and its text.
    pub changed: Option<(Expression, String)>,
    /// What the changed expression has done so far.
    pub coverage: Coverage,
}

impl Rule {
    /// The expression in force.
    pub fn expression(&self) -> &Expression {
        self.changed.as_ref().map_or(&self.raft, |(changed, _)| changed)
    }
}

/// A change as it was understood, and its errors.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfCheck {
    /// Only the lines that differ from Raft, in the card's order.
    pub change: String,
    pub lines: Vec<WhatIfChangedLine>,
    pub errors: Vec<WhatIfError>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfChangedLine {
    pub name: &'static str,
    pub raft: &'static str,
    pub expression: String,
    /// Present if the expression is a suggested alternative.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sentence: Option<&'static str>,
}

/// `from` and `to` are UTF-16 offsets, as editors count. `line` and `column` start at 1.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfError {
    pub message: String,
    pub from: usize,
    pub to: usize,
    pub line: usize,
    pub column: usize,
}

impl WhatIfError {
    fn new(text: &str, Mistake { span, message }: Mistake) -> Self {
        let before = text[..span.start].replace("\r\n", "\n");
        let lines = || before.rsplit(['\n', '\r']);
        Self {
            message,
            from: text[..span.start].encode_utf16().count(),
            to: text[..span.end].encode_utf16().count(),
            line: lines().count(),
            column: lines().next().unwrap_or_default().chars().count() + 1,
        }
    }
}

pub fn check(text: &str) -> WhatIfCheck {
    let (rules, errors) = Rules::with_errors(text);
    WhatIfCheck { change: rules.change(), lines: rules.changed_lines(), errors }
}

fn built_in(text: &str, line: &Definition) -> Expression {
    parse(text, 0..text.len(), line).expect("the card's expressions are valid")
}

fn trimmed(text: &str, span: Range<usize>) -> Range<usize> {
    let is_blank = |letter: char| letter.is_whitespace() || letter == '\u{feff}';
    let rest = text[span.clone()].trim_start_matches(is_blank);
    let start = span.end - rest.len();
    start..start + rest.trim_end_matches(is_blank).len()
}

/// The parts between line breaks and semicolons, without comments.
fn assignments(text: &str) -> Vec<Range<usize>> {
    let mut spans = Vec::new();
    let mut line_start = 0;
    for line in text.split(['\n', '\r']) {
        let mut start = line_start;
        for part in line.split('#').next().unwrap_or_default().split(';') {
            spans.push(trimmed(text, start..start + part.len()));
            start += part.len() + 1;
        }
        line_start += line.len() + 1;
    }
    spans.retain(|span| !span.is_empty());
    spans
}

impl Rules {
    pub fn raft() -> Self {
        Self(
            LINES
                .iter()
                .map(|line| Rule {
                    raft: built_in(line.raft, line),
                    changed: None,
                    coverage: Coverage::default(),
                })
                .collect(),
        )
    }

    pub fn read(text: &str) -> Result<Self, BadInput> {
        let (rules, errors) = Self::with_errors(text);
        match errors.into_iter().next() {
            None => Ok(rules),
            Some(WhatIfError { message, line, column, .. }) => {
                Err(BadInput::new(format!("line {line}, column {column}"), message))
            }
        }
    }

    /// Makes an expression count as Raft's own, so that following it is never reported as a difference.
    pub fn set_baseline(&mut self, line: Line, text: &str) {
        let rule = &mut self.0[line as usize];
        rule.raft = built_in(text, &LINES[line as usize]);
        rule.changed.get_or_insert_with(|| (rule.raft.clone(), text.into()));
    }

    fn with_errors(text: &str) -> (Self, Vec<WhatIfError>) {
        let mut rules = Self::raft();
        if text.chars().nth(LONGEST_CHANGE).is_some() {
            let message = format!("A change can have at most {LONGEST_CHANGE} characters.");
            return (rules, vec![WhatIfError::new(text, Mistake { span: 0..0, message })]);
        }
        let mistakes = assignments(text).into_iter().filter_map(|span| rules.assign(text, span).err());
        let errors = mistakes.take(MAX_ERRORS).map(|one| WhatIfError::new(text, one)).collect();
        (rules, errors)
    }

    /// A later assignment replaces an earlier one, so a file may list all of Raft before its change.
    fn assign(&mut self, text: &str, span: Range<usize>) -> Result<(), Mistake> {
        let first_word = text[span.clone()].split_whitespace().next().unwrap_or_default();
        if ["and", "or", "&&", "||", "then", "else"].contains(&first_word) {
            return mistake(span, "A rule must be on one line. Join this line to the one before it.");
        }
        let Some(equals) = text[span.clone()].find('=').map(|offset| span.start + offset) else {
            return mistake(span, "Expected a rule, such as vote.free = true. Start a comment with #.");
        };
        let name_span = trimmed(text, span.start..equals);
        let name = &text[name_span.clone()];
        let Some(line) = LINES.iter().find(|line| line.name.eq_ignore_ascii_case(name)) else {
            let names = LINES.each_ref().map(|line| line.name);
            let help = suggestion(name, names.into_iter())
                .unwrap_or_else(|| format!("The rules are {}.", names.join(", ")));
            let start: String = name.chars().take(40).collect();
            return mistake(name_span, format!("Unknown rule {start:?}. {help}"));
        };
        let body = trimmed(text, equals + 1..span.end);
        let expression = parse(text, body.clone(), line)?;
        let words: Vec<&str> = text[body].split_whitespace().collect();
        let rule = &mut self.0[line.line as usize];
        let typed = words.join(" ");
        rule.coverage = Coverage::new(&typed, line, &rule.raft);
        rule.changed = (expression != rule.raft).then_some((expression, typed));
        Ok(())
    }

    #[inline]
    pub fn get(&self, line: Line) -> &Rule {
        &self.0[line as usize]
    }

    /// Whether both have the same expressions, however they were spaced or spelled.
    pub fn is_same_change(&self, other: &Self) -> bool {
        self.0.iter().zip(&other.0).all(|(own, other)| own.expression() == other.expression())
    }

    pub fn changed_lines(&self) -> Vec<WhatIfChangedLine> {
        let changed = |line: &Definition| {
            let (expression, text) = self.get(line.line).changed.as_ref()?;
            let suggested = line.alternatives.iter().find(|(_, other)| built_in(other, line) == *expression);
            let sentence = suggested.map(|&(sentence, _)| sentence);
            Some(WhatIfChangedLine { name: line.name, raft: line.raft, expression: text.clone(), sentence })
        };
        LINES.iter().filter_map(changed).collect()
    }

    /// The change as links and submissions store it.
    pub fn change(&self) -> String {
        let lines =
            self.changed_lines().into_iter().map(|line| format!("{} = {}", line.name, line.expression));
        lines.collect::<Vec<_>>().join("\n")
    }
}
