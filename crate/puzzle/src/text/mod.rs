//! Reads logs as people write them, and writes them in one of these forms.
//!
//! `lines`, `table` and `entries` rewrite the text step by step, until each line is a log like `S1: 1 1 2` for `row`.
//! Whatever they leave out or reinterpret gets a note. Text with two readings is refused with its line, because a guess
//! would give confident answers about other logs.

mod ambiguity;
mod entries;
mod header;
mod lines;
mod row;
mod table;
mod tokens;
mod vocabulary;

use crate::json::BadInput;

use super::drawing::{MAX_REPLICAS, MAX_TERMS, MIN_REPLICAS, Puzzle};

use ambiguity::ReadLine;
use header::{header, is_title, may_name_columns};
use lines::{Line, Text, refusal};
use row::Row;
use tokens::{Token, tokens};
use vocabulary::NO_REPLICA;

/// The longest text in bytes. The largest puzzle takes about 400.
const LONGEST_TEXT: usize = 20_000;

pub fn write(puzzle: &Puzzle) -> Result<String, BadInput> {
    puzzle.check()?;
    let plain = write_between(puzzle, "", "");
    // Without brackets, "Ann: 1 2 3" can pass for a header, and "112" for three entries.
    Ok(if read(&plain).as_ref() == Ok(puzzle) { plain } else { write_between(puzzle, "[", "]") })
}

fn write_between(puzzle: &Puzzle, open: &str, close: &str) -> String {
    let mut text = String::new();
    for (nth, replica) in puzzle.replicas.iter().enumerate() {
        let log = match replica.log.as_deref() {
            None => "?".into(),
            Some([]) => "-".into(),
            Some(log) => {
                format!("{open}{}{close}", log.iter().map(u8::to_string).collect::<Vec<_>>().join(" "))
            }
        };
        text += &format!("{}: {log}", replica.name);
        if let Some(leader) = puzzle.leader.filter(|leader| leader.replica == nth) {
            text += &format!(" (leader of term {})", leader.term);
        }
        text += if replica.down { " (down)\n" } else { "\n" };
    }
    if puzzle.no_later_term {
        text += "no later term\n";
    }
    text
}

pub fn read(text: &str) -> Result<Puzzle, BadInput> {
    read_with_notes(text).map(|(puzzle, _)| puzzle)
}

/// The puzzle, and sentences on how the text was understood.
pub fn read_with_notes(text: &str) -> Result<(Puzzle, Vec<String>), BadInput> {
    if text.len() > LONGEST_TEXT {
        let message = format!("the text has {} bytes, and the limit is {LONGEST_TEXT}", text.len());
        return Err(BadInput::new("logs".into(), message));
    }
    let mut text = Text::new(text)?;
    table::rewrite(&mut text)?;
    entries::rewrite(&mut text)?;
    let puzzle = read_rows(&mut text)?;
    if puzzle.size() < MIN_REPLICAS {
        let message = format!(
            "a puzzle needs {MIN_REPLICAS} to {MAX_REPLICAS} logs, and this text has {}. Write one log per line, like \
             \"S1: 1 1 2\", with \"-\" for an empty log and \"?\" for an unknown one",
            puzzle.size(),
        );
        return Err(BadInput::new("logs".into(), message));
    }
    puzzle.check()?;
    refuse_joined_digits(&puzzle, &text.lines)?;
    Ok((puzzle, text.notes))
}

fn read_rows(Text { lines, notes, no_later_term }: &mut Text) -> Result<Puzzle, BadInput> {
    let mut puzzle = Puzzle { replicas: Vec::new(), leader: None, no_later_term: *no_later_term };
    let mut has_name_column = false;
    let mut has_other_column = false;
    let mut read_lines = Vec::new();
    let mut indexes = 0;
    let mut has_current_terms = false;
    for (nth, (number, line)) in lines.iter().enumerate() {
        let refusal = |message| refusal(*number, message);
        let tokens = tokens(line);
        let Some(&first) = tokens.first() else { continue };
        let is_above = puzzle.replicas.is_empty();
        let is_below = nth + 1 == lines.len() && matches!(first, Token::Word(_));
        if is_above || is_below {
            let others = if is_above { &lines[nth + 1..] } else { &lines[nth - puzzle.size()..nth] };
            if let Some(header) = header(line, others).map_err(refusal)? {
                has_name_column = header.has_names;
                has_other_column = header.has_other_column;
                indexes = header.indexes;
                notes.push(format!("Line {number} was read as a header."));
                continue;
            }
        }
        if is_above && is_title(&tokens) {
            if may_name_columns(&tokens, &lines[nth + 1..]) {
                return Err(refusal(
                    "this could be a title or a name for each column. Remove it, or use S1, S2, S3".into(),
                ));
            }
            notes.push(format!("Line {number} was read as a title."));
            continue;
        }
        if let Token::Word(word) = first
            && first.is_one_of(NO_REPLICA)
        {
            return Err(refusal(format!("{word:?} does not start a log. Remove this line")));
        }
        let row = Row::read(&tokens).map_err(refusal)?;
        if has_name_column && row.name.is_none() {
            return Err(refusal(
                "the header has a column for names, so start this row with a name such as S1".into(),
            ));
        }
        if indexes > 0 && row.log.len() > indexes && row.name.is_none() {
            return Err(refusal(
                "this row is longer than the header. If it starts with a name, put a colon after that".into(),
            ));
        }
        has_current_terms |= row.current_term.is_some();
        row.add_to(&mut puzzle).map_err(refusal)?;
        read_lines.push(ReadLine { number: *number, text: line, row });
    }
    if puzzle.size() >= MIN_REPLICAS {
        ambiguity::check(&read_lines, has_other_column)?;
    }
    if has_current_terms {
        notes.push("The replicas' current terms are not entries, and the answers ignore them.".into());
    }
    Ok(puzzle)
}

/// "112" is more likely three entries than one, unless the text sets entries apart somewhere.
fn refuse_joined_digits(puzzle: &Puzzle, lines: &[Line]) -> Result<(), BadInput> {
    let highest = puzzle.known().flat_map(|(_, log)| log).copied().max().unwrap_or(0);
    let digits = highest.to_string();
    let has_separate_entries =
        puzzle.longest() > 1 && puzzle.known().all(|(_, log)| log.is_sorted() || log[0] != 111);
    if has_separate_entries || highest <= MAX_TERMS || digits.contains('0') {
        return Ok(());
    }
    match lines.iter().find(|(_, line)| tokens(line).contains(&Token::Number(&digits))) {
        Some((number, _)) if !lines.iter().any(|(_, line)| line.contains('[')) => Err(refusal(
            *number,
            format!("{digits} could be one term or several. Put spaces between entries, or write [{digits}]"),
        )),
        _ => Ok(()),
    }
}
