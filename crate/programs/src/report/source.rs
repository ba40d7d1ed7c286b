//! The lines of a function that lead to one of its lines. It goes by indentation, so it serves every language, and
//! only chooses what to show: odd formatting gives a poorer excerpt, never a wrong line.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

/// An excerpt gets no more guards and definitions once it has this many lines.
const MAX_LINES: usize = 18;
const LONGEST_LINE: usize = 200;
const LINES_OF_SHORT_FUNCTION: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SourceLine {
    /// From 1. Lines are left out wherever the numbers jump.
    pub number: usize,
    /// Without tabs, and without the indentation that all lines share.
    pub text: String,
    /// How often the line ran, if a replay has counted that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// The line's outcomes and values in that replay: "always false; last 3 > 3".
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// Lines count from 0 here.
pub struct Source(Vec<String>);

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').filter(|word| !word.is_empty())
}

/// The names that stand for themselves, and are neither a field nor have one.
fn plain_names(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split(|letter: char| !letter.is_alphanumeric() && !"_.[".contains(letter));
    parts.filter(|part| !part.is_empty() && !part.contains(['.', '[']))
}

/// The two sides of an assignment.
fn sides(code: &str) -> Option<(&str, &str)> {
    let is_it = |&(at, _): &(usize, &str)| {
        !code[..at].ends_with(['=', '!', '<', '>']) && !code[at + 1..].starts_with(['=', '>'])
    };
    let (at, _) = code.match_indices('=').find(is_it)?;
    Some((&code[..at], &code[at + 1..]))
        .filter(|(left, _)| left.matches('(').count() == left.matches(')').count())
}

impl Source {
    pub fn new(text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        Self(text.split(['\n', '\r']).map(|line| line.trim_end().replace('\t', "    ")).collect())
    }

    /// Empty for a comment.
    fn code(&self, line: usize) -> &str {
        let code = self.0.get(line).map_or("", |text| text.trim_start());
        if code.starts_with('#') || code.starts_with("//") { "" } else { code }
    }

    fn indent(&self, line: usize) -> usize {
        self.0[line].len() - self.0[line].trim_start().len()
    }

    fn begins_with(&self, line: usize, keywords: &[&str]) -> bool {
        words(self.code(line)).next().is_some_and(|word| keywords.contains(&word))
    }

    fn is_branch(&self, line: usize) -> bool {
        self.begins_with(line, &["if", "elif", "else", "case", "default", "switch", "match", "select"])
    }

    fn is_function(&self, line: usize) -> bool {
        let code = self.code(line);
        let is_method = code.ends_with(") {")
            && code.split_once('(').is_some_and(|(name, _)| plain_names(name).eq([name]))
            && !self.begins_with(line, &["if", "for", "while", "switch", "catch"]);
        is_method || self.begins_with(line, &["def", "func", "function", "async"]) || self.indent(line) == 0
    }

    /// The earlier lines with code, the nearest first.
    fn above(&self, line: usize) -> impl Iterator<Item = usize> {
        (0..line).rev().filter(|&one| !self.code(one).is_empty())
    }

    /// The lines with code that are indented under this one.
    fn body(&self, line: usize) -> impl Iterator<Item = usize> {
        let below = (line + 1..self.0.len()).filter(|&one| !self.code(one).is_empty());
        below.take_while(move |&one| self.indent(one) > self.indent(line))
    }

    /// The first lines of the blocks around a line, from the innermost to its function.
    fn blocks(&self, line: usize) -> Vec<usize> {
        let mut all = vec![line];
        while let Some(&inner) = all.last().filter(|&&inner| !self.is_function(inner) || inner == line) {
            // A header of several lines may end with a bracket on a line of its own.
            let opens =
                |&one: &usize| self.indent(one) < self.indent(inner) && !self.code(one).starts_with(')');
            let Some(outer) = self.above(inner).find(opens) else { break };
            all.push(outer);
        }
        all.split_off(1)
    }

    /// A header with the lines that continue it.
    fn header(&self, line: usize) -> std::ops::RangeInclusive<usize> {
        let goes_on = |one: usize| {
            ["&&", "||", "\\", ",", "(", " and", " or"].iter().any(|end| self.code(one).ends_with(end))
        };
        let is_open = |last: usize| {
            (line..=last).map(|one| self.code(one)).fold(0, |open: isize, code| {
                open + code.matches('(').count() as isize - code.matches(')').count() as isize
            }) > 0
                && !self.code(last).ends_with('{')
        };
        line..=(line..self.0.len()).take(5).find(|&one| !goes_on(one) && !is_open(one)).unwrap_or(line)
    }

    /// The conditions that were false, if this line begins a later branch.
    fn earlier_branches(&self, line: usize) -> Vec<usize> {
        let (mut all, mut line) = (Vec::new(), line);
        while self.begins_with(line, &["elif", "else"]) {
            let is_branch = |&one: &usize| self.indent(one) <= self.indent(line) && self.code(one) != "}";
            let Some(earlier) = self.above(line).find(is_branch) else { break };
            all.push(earlier);
            line = earlier;
        }
        all
    }

    /// Each `if` on the way to a line that leaves early, with the line that leaves. The nearest comes first.
    fn guards(&self, line: usize, first: usize) -> Vec<(usize, usize)> {
        const EXITS: [&str; 5] = ["return", "continue", "break", "raise", "throw"];
        let (mut level, mut all) = (self.indent(line), Vec::new());
        for one in self.above(line).take_while(|&one| one > first) {
            if self.indent(one) == level && self.begins_with(one, &["if", "elif", "else"]) {
                let last = self.body(one).last().filter(|&last| self.begins_with(last, &EXITS));
                let inline = words(self.code(one)).any(|word| EXITS.contains(&word)).then_some(one);
                all.extend(last.or(inline).map(|exit| (one, exit)));
            }
            level = level.min(self.indent(one));
        }
        all
    }

    /// The nearest assignment to each local name that these lines use.
    fn definitions(&self, of: &BTreeSet<usize>, first: usize) -> Vec<usize> {
        let defines = |line: usize, name: &str| {
            let code = self.code(line);
            let left = sides(code).map(|(left, _)| left).or_else(|| Some(code.split_once("++")?.0));
            left.is_some_and(|left| plain_names(left).any(|one| one == name))
                && !self.begins_with(line, &["if", "elif", "for", "while"])
        };
        let of_line = |&line: &usize| {
            let names = words(self.code(line)).filter(|name| !["let", "const", "var"].contains(name));
            names.filter_map(move |name| {
                self.above(line).take_while(|&one| one > first).find(|&one| defines(one, name))
            })
        };
        of.iter().rev().flat_map(of_line).collect()
    }

    /// Whether the function only does what its caller has decided: the line assigns an argument, or the function is
    /// short or begins with the line, and no condition guards it. `longest` is the most lines of a short function's body.
    pub fn is_in_helper(&self, number: usize, longest: usize) -> bool {
        let Some(line) = self.line(number) else { return false };
        let blocks = self.blocks(line);
        let Some((&function, inner)) = blocks.split_last().filter(|_| !self.is_function(line)) else {
            return self.body(line).next().is_none();
        };
        let parameters = self.code(function).split_once('(').map_or("", |(_, rest)| rest);
        let is_parameter = |name: &str| words(parameters).any(|one| one == name);
        let value = sides(self.code(line)).map_or("", |(_, value)| value.trim().trim_end_matches(';'));
        let is_guarded =
            inner.iter().any(|&one| self.is_branch(one)) || !self.guards(line, function).is_empty();
        let is_short = self.body(function).nth(longest).is_none();
        let is_first = self.body(function).take(longest / 3).any(|one| one == line);
        is_parameter(value)
            || is_first && !is_guarded
            || is_short && (!is_guarded || plain_names(value).any(is_parameter))
    }

    /// The line of this number without its indentation.
    pub fn code_at(&self, number: usize) -> &str {
        self.line(number).map_or("", |line| self.code(line))
    }

    /// The numbers of the lines that are indented under the line of this number.
    pub fn body_at(&self, number: usize) -> Vec<usize> {
        self.line(number).into_iter().flat_map(|line| self.body(line)).map(|line| line + 1).collect()
    }

    /// The line of this number with its nearest neighbors in the same function.
    pub fn around(&self, number: usize, before: usize, after: usize) -> Vec<SourceLine> {
        let Some(line) = self.line(number) else { return Vec::new() };
        let function = self.blocks(line).last().copied().unwrap_or(line);
        let nearby = line.saturating_sub(before)..=line + after;
        let own = self.body(function).chain([function, line]);
        self.lines(&own.filter(|one| nearby.contains(one)).collect())
    }

    /// The lines with these numbers, and any short gaps between them.
    pub fn numbered(&self, numbers: &[u32]) -> Vec<SourceLine> {
        self.lines(&numbers.iter().filter_map(|&number| self.line(number as usize)).collect())
    }

    fn line(&self, number: usize) -> Option<usize> {
        number.checked_sub(1).filter(|&line| line < self.0.len())
    }

    /// The line of this number, with its function's first line, the conditions that let it through, and what they use.
    /// With `shows_rest`, what follows the line matters too. So do the `others`, if they are in its function.
    pub fn excerpt(&self, number: usize, shows_rest: bool, others: &[u32]) -> Vec<SourceLine> {
        let Some(line) = self.line(number) else { return Vec::new() };
        let mut shown = BTreeSet::from_iter(self.header(line));
        if self.is_function(line) {
            shown.extend(self.body(line).take(MAX_LINES));
            return self.lines(&shown);
        }
        let blocks = self.blocks(line);
        let first = blocks.last().copied().unwrap_or(line);
        let others = Vec::from_iter(
            self.body(first).filter(|&one| others.iter().any(|&number| number as usize == one + 1)),
        );
        shown.extend(others.iter().flat_map(|&other| self.blocks(other).into_iter().chain([other])));
        for &block in &blocks {
            let branches = self.earlier_branches(block).into_iter().take(3).chain([block]);
            shown.extend(branches.flat_map(|one| self.header(one)));
        }
        let add = |lines: &mut dyn Iterator<Item = usize>, shown: &mut BTreeSet<usize>| {
            if shown.len() < MAX_LINES {
                shown.extend(lines);
            }
        };
        for (guard, exit) in self.guards(line, first) {
            add(
                &mut self
                    .header(guard)
                    .chain([exit])
                    .chain(Some(exit + 1).filter(|&end| self.code(end) == "}")),
                &mut shown,
            );
        }
        for _ in 0..2 {
            for definition in self.definitions(&shown, first) {
                add(&mut self.header(definition), &mut shown);
            }
        }
        // What is missing from a function only shows if the function is whole.
        let is_short = self.body(first).nth(LINES_OF_SHORT_FUNCTION).is_none();
        shown.extend(self.body(first).filter(|_| is_short));
        shown.extend(
            self.above(line).take(1).chain(self.body(first).filter(|&one| one > line).take(if shows_rest {
                MAX_LINES
            } else {
                3
            })),
        );
        self.lines(&shown)
    }

    fn lines(&self, shown: &BTreeSet<usize>) -> Vec<SourceLine> {
        // A mark for a gap takes a line too.
        let gaps = shown.iter().zip(shown.iter().skip(1)).filter(|&(one, next)| next - one <= 3);
        let all = BTreeSet::from_iter(gaps.flat_map(|(&one, &next)| one..next).chain(shown.iter().copied()));
        let shared = all.iter().filter(|&&one| !self.0[one].is_empty()).map(|&one| self.indent(one)).min();
        let line = |&one: &usize| {
            let text =
                self.0[one].get(shared.unwrap_or_default()..).unwrap_or_else(|| self.0[one].trim_start());
            let more = text.chars().nth(LONGEST_LINE).map(|_| '…');
            let text = text.chars().take(LONGEST_LINE).chain(more).collect();
            SourceLine { number: one + 1, text, count: None, note: None }
        };
        all.iter().map(line).collect()
    }
}
