//! Rewrites tables whose rows are not simply logs: those with a column per replica, or with columns beside the entries.

use std::ops::Range;

use crate::drawing::MIN_REPLICAS;
use crate::json::BadInput;

use super::lines::{Line, Text, refusal};
use super::row::Row;
use super::tokens::{Token, has_status, is_blank, quote, tokens};
use super::vocabulary::{
    CURRENT_TERM, HEADER, NAME_COLUMN, NO_REPLICA, REPLICA, TITLE, is_one_of, is_usual_name,
};

pub fn rewrite(text: &mut Text) -> Result<(), BadInput> {
    // Titles may come before the header.
    for start in 0..text.lines.len().saturating_sub(1) {
        let table = Table::new(&text.lines[start..]);
        let logs = if table.has_column_per_replica() {
            text.notes.push("Each column was read as one replica's log.".into());
            table.columns_as_logs()?
        } else if let Some(entries) = table.entry_columns()? {
            table.rows_as_logs(&entries, &mut text.notes)?
        } else if is_log(&text.lines[start].1) {
            break;
        } else {
            continue;
        };
        text.lines.splice(start.., logs);
        break;
    }
    Ok(())
}

fn is_log(line: &str) -> bool {
    let tokens = tokens(line);
    Row::read(&tokens).is_ok() && !tokens[0].is_one_of(TITLE)
}

struct Cell {
    text: String,
    /// Where it is in its line, in characters.
    span: Range<usize>,
}

/// Splits a line at the separator, or else at spaces, but not inside quotes or brackets.
fn cells(line: &str, separator: Option<char>) -> Vec<Cell> {
    let line = line.trim_start().strip_prefix('|').unwrap_or(line);
    let mut cells = Vec::new();
    let mut cell = Cell { text: String::new(), span: 0..0 };
    let (mut depth, mut is_quoted) = (0, false);
    for (at, letter) in line.chars().enumerate() {
        match letter {
            '[' | '(' | '{' => depth += 1,
            ']' | ')' | '}' => depth -= 1,
            '"' => is_quoted = !is_quoted,
            _ => {}
        }
        let separates = separator.map_or_else(|| is_blank(letter), |separator| letter == separator);
        if separates && depth <= 0 && !is_quoted {
            cells.push(cell);
            cell = Cell { text: String::new(), span: at + 1..at + 1 };
        } else {
            cell.text.push(letter);
            cell.span.end = at + 1;
        }
    }
    cells.push(cell);
    for cell in &mut cells {
        cell.text = cell.text.trim_matches(|letter| is_blank(letter) || "\"'*`:".contains(letter)).to_owned();
    }
    cells.retain(|cell| separator.is_some() || !cell.text.is_empty());
    while cells.pop_if(|last| last.text.is_empty()).is_some() {}
    cells
}

fn text_at(cells: &[Cell], column: usize) -> &str {
    cells.get(column).map_or("", |cell| &cell.text)
}

/// The index in a heading such as "3", "entry 3" or "e3".
fn index_in(heading: &str) -> Option<usize> {
    let (label, digits) = heading.split_at(heading.find(|letter: char| letter.is_ascii_digit())?);
    let label = label.trim_end_matches([' ', '_']);
    let is_index = is_one_of(label, HEADER) || is_one_of(label, &["", "e", "i", "term"]);
    digits.trim_end_matches(".0").parse().ok().filter(|_| is_index)
}

fn starts_with_one_of(heading: &str, words: &[&str]) -> bool {
    tokens(heading).first().is_some_and(|first| first.is_one_of(words))
}

fn is_replica_name(heading: &str) -> bool {
    let name = heading.split('(').next().unwrap_or_default().trim();
    let is_name = is_usual_name(name) || name.contains(' ') && starts_with_one_of(name, REPLICA);
    is_name
        && name.starts_with(char::is_alphabetic)
        && tokens(name).first().is_some_and(|first| first.as_term().is_none())
}

struct Table {
    /// The header's line.
    line: usize,
    headings: Vec<Cell>,
    rows: Vec<(usize, Vec<Cell>)>,
    /// Only spaces separate the cells, so an empty cell leaves no trace.
    is_spaced: bool,
}

impl Table {
    fn new(lines: &[Line]) -> Self {
        let (line, header) = &lines[0];
        let separator =
            ['|', '\t', ';', ','].into_iter().find(|&letter| cells(header, Some(letter)).len() > 2);
        let mut rows: Vec<_> = lines.iter().map(|(number, row)| (*number, cells(row, separator))).collect();
        let margin =
            rows.iter().map(|(_, row)| row.iter().take_while(|cell| cell.text.is_empty()).count()).min();
        for (_, row) in &mut rows {
            row.drain(..margin.unwrap_or(0));
        }
        Self { line: *line, headings: rows.remove(0).1, rows, is_spaced: separator.is_none() }
    }

    fn width(&self) -> usize {
        self.rows.iter().map(|(_, row)| row.len()).max().unwrap_or(0)
    }

    fn has_column_per_replica(&self) -> bool {
        let [corner, names @ ..] = &self.headings[..] else { return false };
        let is_name = |Cell { text, .. }: &Cell| {
            let is_word = text.starts_with(char::is_alphabetic)
                && !is_one_of(text, NO_REPLICA)
                && !is_one_of(text, HEADER);
            index_in(text).is_none() && (is_replica_name(text) || is_word && is_one_of(&corner.text, HEADER))
        };
        let starts_with_name = |row: &[Cell]| {
            let first = tokens(text_at(row, 0));
            first.iter().any(|token| matches!(token, Token::Word(_)) && token.as_term().is_none())
        };
        self.headings.len() >= MIN_REPLICAS && names.iter().all(is_name) && !starts_with_name(&self.rows[0].1)
    }

    fn columns_as_logs(&self) -> Result<Vec<Line>, BadInput> {
        let corner = &self.headings[0].text;
        let has_corner = !is_replica_name(corner)
            || corner.chars().count() == 1 && self.headings[1].text.chars().count() > 1 && corner != "L"
            || corner == "i";
        let names = &self.headings[usize::from(has_corner)..];
        let has_indexes = has_corner || self.width() > names.len();
        let mut logs: Vec<Line> = names.iter().map(|name| (self.line, format!("{}: [", name.text))).collect();
        for (index, (number, row)) in (1..).zip(&self.rows) {
            if has_indexes && index_in(text_at(row, 0)) != Some(index) {
                return Err(refusal(
                    *number,
                    format!("each column seems to be a log, so this row must start with index {index}"),
                ));
            }
            let entries = self.under(names, &row[usize::from(has_indexes)..]).ok_or_else(|| {
                refusal(*number, "it is unclear whose entries these are. Give each replica one cell, with \"-\" for no entry")
            })?;
            for ((_, log), entry) in logs.iter_mut().zip(entries) {
                if !entry.contains(char::is_numeric) && Row::read(&tokens(&format!("[{entry}]"))).is_err() {
                    return Err(refusal(*number, format!("{:?} is not a term", quote(entry))));
                }
                log.push(' ');
                log.push_str(if entry.is_empty() { "-" } else { entry });
            }
        }
        Ok(logs)
    }

    /// The cell under each heading, or `None` if the row does not show which that is.
    fn under<'a>(&self, headings: &[Cell], row: &'a [Cell]) -> Option<Vec<&'a str>> {
        if row.len() > headings.len() || row.iter().any(|cell| cell.text.contains(' ')) {
            return None;
        }
        if !self.is_spaced || row.len() == headings.len() {
            return Some((0..headings.len()).map(|column| text_at(row, column)).collect());
        }
        let mut placed = vec![""; headings.len()];
        for Cell { text, span } in row {
            let column = headings
                .iter()
                .position(|heading| heading.span.start < span.end && span.start < heading.span.end)?;
            if !std::mem::replace(&mut placed[column], text).is_empty() {
                return None;
            }
        }
        Some(placed)
    }

    /// The columns with entries, if this is a header that also has columns other than those and the names.
    fn entry_columns(&self) -> Result<Option<Range<usize>>, BadInput> {
        let headings: Vec<&str> = self.headings.iter().map(|cell| cell.text.as_str()).collect();
        if headings.len() < 3 || is_replica_name(headings[0]) || index_in(headings[0]).is_some() {
            return Ok(None);
        }
        let has_state = headings[1..].iter().any(|heading| is_one_of(heading, NO_REPLICA));
        let has_name_column =
            [REPLICA, NAME_COLUMN, HEADER, &[""]].iter().any(|words| is_one_of(headings[0], words));
        let is_header = if self.is_spaced { has_name_column && has_state } else { self.width() > 2 };
        let is_repeated = self.rows.iter().any(|(_, row)| text_at(row, 0) == headings[0]);
        if !is_header || is_repeated || !has_name_column && is_log(&headings.join(" ")) {
            return Ok(None);
        }
        let entries = if let Some(first) = headings.iter().position(|heading| index_in(heading) == Some(1)) {
            let counted = (1..)
                .zip(&headings[first..])
                .take_while(|&(index, heading)| index_in(heading) == Some(index));
            first..first + counted.count()
        } else if let Some(log) =
            headings.iter().rposition(|heading| starts_with_one_of(heading, &["log", "entries", "日志"]))
        {
            log..log + 1
        } else if (has_state || headings.len() == self.width())
            && !headings.concat().contains(|letter: char| letter.is_ascii_digit())
        {
            return Err(refusal(
                self.line,
                "it is unclear which columns hold entries. Head them 1, 2, 3 for a row per replica, or S1, S2, S3 for a column per replica",
            ));
        } else {
            return Ok(None);
        };
        let others: Vec<&str> = (1..headings.len())
            .filter(|column| !entries.contains(column))
            .map(|column| headings[column])
            .collect();
        if entries.start == 0
            || others.is_empty()
            || !others.iter().all(|other| other.starts_with(char::is_alphabetic) && index_in(other).is_none())
        {
            return Ok(None);
        }
        let is_last = entries.end == headings.len();
        let is_one_word = |other: &&str| is_one_of(other, NO_REPLICA) && !is_one_of(other, &["current"]);
        if self.is_spaced && !(is_last && others.iter().all(is_one_word)) {
            return Err(refusal(
                self.line,
                "spaces do not show which columns hold entries. Separate the columns with commas",
            ));
        }
        if let Some(other) =
            others.iter().find(|other| has_status(other) || is_one_of(other, &["up", "alive"]))
        {
            return Err(refusal(
                self.line,
                format!(
                    "remove the column {:?}, and write \"down\" or \"leader of term 3\" after a log",
                    quote(other)
                ),
            ));
        }
        Ok(Some(if is_last { entries.start..self.width().max(entries.end) } else { entries }))
    }

    fn rows_as_logs(&self, entries: &Range<usize>, notes: &mut Vec<String>) -> Result<Vec<Line>, BadInput> {
        let heading = |column: usize| text_at(&self.headings, column);
        let mut others: Vec<usize> =
            (1..self.headings.len()).filter(|column| !entries.contains(column)).collect();
        let term_column = others.iter().copied().find(|&column| is_one_of(heading(column), CURRENT_TERM));
        others.retain(|&column| Some(column) != term_column);
        for &column in &others {
            notes.push(format!(
                "The column {:?} holds no entries. Only \"down\" and \"leader\" count there.",
                quote(heading(column))
            ));
        }
        let mut logs = Vec::new();
        for (number, row) in &self.rows {
            if row.len() > self.headings.len().max(entries.end) {
                return Err(refusal(*number, "this row has more cells than the header"));
            }
            let terms: Vec<&str> = entries.clone().map(|column| text_at(row, column)).collect();
            let mut log = format!("{}: [,{}]", text_at(row, 0), terms.join(","));
            for status in others.iter().map(|&column| text_at(row, column)).filter(|cell| has_status(cell)) {
                log += &format!(" {status}");
            }
            if let Some(term) = term_column
                .map(|column| text_at(row, column))
                .filter(|term| !matches!(*term, "" | "0" | "?" | "-"))
            {
                log += &format!(" term {term}");
            }
            logs.push((*number, log));
        }
        Ok(logs)
    }
}
