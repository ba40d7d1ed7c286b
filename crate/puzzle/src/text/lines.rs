//! Splits a text into lines, without comments, borders and other decoration.

use crate::json::BadInput;

use super::tokens::{Token, has_status, is_blank, quote, tokens};
use super::vocabulary::is_usual_name;

/// The most lines that say something. A table with a column per replica has 13.
const MAX_LINES: usize = 100;

/// A line's number in the original text, and what it says.
pub type Line = (usize, String);

#[derive(Default)]
pub struct Text {
    pub lines: Vec<Line>,
    /// How the text was understood, for the user to check.
    pub notes: Vec<String>,
    pub no_later_term: bool,
}

pub fn refusal(line: usize, message: impl Into<String>) -> BadInput {
    BadInput::new(format!("line {line}"), message.into())
}

impl Text {
    pub fn new(original: &str) -> Result<Self, BadInput> {
        let mut text = Self::default();
        let original: String = original.replace("\r\n", "\n").chars().map(plain_letter).collect();
        for (number, line) in (1..).zip(original.lines()) {
            let line = without_comment(line.trim_start_matches('\u{feff}'));
            let line = text.take_no_later_term(line);
            let line = text.take_remark(line);
            let line = plain_punctuation(&line);
            if !is_decoration(&line) {
                text.lines.push((number, line));
            }
            if text.lines.len() > MAX_LINES {
                return Err(refusal(number, format!("the limit is {MAX_LINES} lines")));
            }
        }
        // An object in JSON or Python, with the names as its keys.
        if let Some((_, first)) = text.lines.first_mut()
            && matches!(tokens(first)[..], [Token::Bracket, _, Token::Colon, Token::Bracket, ..])
        {
            *first = first.replacen('{', "", 1);
        }
        // Several logs on the only line count as several lines.
        if let [(number, line)] = &text.lines[..] {
            let end = if line.contains(';') { ';' } else { ']' };
            let parts = line.split_inclusive(end).filter(|part| !tokens(part).is_empty());
            text.lines = parts.take(MAX_LINES).map(|part| (*number, part.to_owned())).collect();
        }
        Ok(text)
    }

    fn take_no_later_term(&mut self, mut line: String) -> String {
        for phrase in ["no later terms exist", "no later term exists", "no later terms", "no later term"] {
            if let Some(start) = line.to_ascii_lowercase().find(phrase) {
                let rest = line[start + phrase.len()..].trim_start_matches('.');
                line = format!("{}{rest}", &line[..start]);
                self.no_later_term = true;
            }
        }
        line
    }

    /// Removes a remark such as "<- behind". One such as "<- down" stays part of the line.
    fn take_remark(&mut self, line: String) -> String {
        let Some((log, remark)) = line.rsplit_once("<-").or_else(|| line.rsplit_once('←')) else {
            return line;
        };
        let remark = remark.trim_start_matches('-').trim();
        // "x<-3" is a command.
        if !log.ends_with(is_blank) || !remark.starts_with(char::is_alphabetic) {
            return line;
        }
        if has_status(remark) {
            return format!("{log} {remark}");
        }
        self.notes.push(format!("The remark {:?} was ignored.", quote(remark)));
        log.to_owned()
    }
}

fn plain_letter(letter: char) -> char {
    match letter {
        '\r' => '\n',
        '│' | '┃' | '║' | '&' => '|',
        '→' => ' ',
        '⟨' => '(',
        '⟩' => ')',
        '【' => '[',
        '】' => ']',
        // The full-width forms of ASCII, which Chinese and Japanese keyboards type.
        '！'..='～' => char::from_u32(letter as u32 - 0xfee0).unwrap_or(letter),
        _ => letter,
    }
}

/// Removes LaTeX's row endings and arrows between entries, and respells "<1, 2>" and the "1." of a numbered list.
fn plain_punctuation(line: &str) -> String {
    let mut line = line.replace("\\hline", "").replace("\\\\", "").replace("->", "  ");
    if line.split('<').nth(1).is_some_and(|rest| rest.starts_with(char::is_numeric) && rest.contains('>')) {
        line = line.replace('<', "(").replace('>', ")");
    }
    match line.split_once(". ") {
        Some((number, log)) if number.trim().parse::<u8>().is_ok() => format!("{number}: {log}"),
        _ => line,
    }
}

fn without_comment(line: &str) -> String {
    let line = line.split("//").next().unwrap_or_default();
    let Some((before, after)) = line.split_once('#') else { return line.to_owned() };
    // A spreadsheet's error value must not hide the rest of its row.
    if ["N/A", "DIV/0!", "REF!", "VALUE!", "NAME?", "NUM!"].iter().any(|error| after.starts_with(error)) {
        return line.to_owned();
    }
    // Nor must "S1: #1 #2" become an empty log.
    if before.trim_end().ends_with(':') && after.starts_with(char::is_numeric) {
        return line.to_owned();
    }
    // In a table, "#" may head the first column.
    let is_cell = after.trim_start_matches([' ', '"']).starts_with([',', ';', '|', '\t']);
    let words = tokens(after);
    let has_names =
        words.len() >= 3 && words.iter().all(|word| matches!(word, Token::Word(name) if is_usual_name(name)));
    if tokens(before).is_empty() && (is_cell && words.len() > 1 || has_names) {
        return format!("{before}idx{after}");
    }
    before.to_owned()
}

fn is_decoration(line: &str) -> bool {
    let line = line.trim_matches(is_blank);
    let is_box_drawing = |letter: char| ('\u{2500}'..='\u{257f}').contains(&letter);
    let is_border = (line.contains("--")
        || line.contains("==")
        || line.contains("|-|-|")
        || line.contains(is_box_drawing))
        && line.chars().all(|letter| "-+|:= ".contains(letter) || is_box_drawing(letter));
    is_border
        || ["```", "sep=", "\\begin", "\\end"].iter().any(|start| line.starts_with(start))
        || matches!(line, "[" | "{")
        || tokens(line).is_empty()
}
