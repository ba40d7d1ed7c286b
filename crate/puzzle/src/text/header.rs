//! Tells titles and rows of indexes from logs.

use crate::drawing::MIN_REPLICAS;

use super::lines::Line;
use super::row::Row;
use super::tokens::{Token, quote, tokens};
use super::vocabulary::{HEADER, LEADER, NAME_COLUMN, REPLICA, TITLE, is_one_of, is_usual_name};

/// A row that numbers the columns, as in "index 1 2 3".
pub struct Header {
    /// Whether its first column is for the replicas' names.
    pub has_names: bool,
    /// Whether an unknown word follows that column, as in "Server Epoch 1 2 3".
    pub has_other_column: bool,
    /// How many indexes it lists.
    pub indexes: usize,
}

/// Reads a line above the first log as a header, if it is one. "1 2 3" can also be a log, so the rows below decide.
pub fn header(line: &str, below: &[Line]) -> Result<Option<Header>, String> {
    let own = tokens(line);
    let mut numbers = Vec::new();
    for token in &own {
        match token {
            Token::Number(digits) => numbers.push(digits.parse::<usize>().unwrap_or(0)),
            Token::Bracket | Token::Unknown | Token::Nothing => return Ok(None),
            _ => {}
        }
    }
    if !numbers.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1])) {
        return Ok(None);
    }
    let has_colon = own.contains(&Token::Colon);
    let is_named = |(_, line): &Line| Row::read(&tokens(line)).is_ok_and(|row| row.name.is_some());
    let mut has_names = own[0].is_one_of(REPLICA) || own[0].is_one_of(NAME_COLUMN);
    let is_header = match own[0] {
        // "Server 1 2 3" is a log if "Server 2" follows, and "Server 1: 2 3" always is.
        first if has_names || first.is_one_of(HEADER) => {
            let is_repeated = below.iter().any(|(_, line)| tokens(line).first() == Some(&first));
            !(is_repeated || has_names && has_colon)
        }
        Token::Number(_)
            if numbers.len() > 1
                && own.iter().all(|token| matches!(token, Token::Number(_) | Token::Gap)) =>
        {
            // An empty corner cell. A tab that starts every line is only indentation.
            let is_indented = below.iter().all(|(_, line)| line.starts_with('\t'));
            has_names = line.starts_with([',', ';']) || line.starts_with('\t') && !is_indented;
            has_names || below.iter().all(is_named)
        }
        Token::Word(label)
            if (numbers.starts_with(&[1, 2]) || numbers.len() > 2)
                && Row::read(&own).is_ok()
                && below.len() >= MIN_REPLICAS
                && may_be_header(label, numbers.len(), below) =>
        {
            return Err(format!(
                "this could be a header or a log. Start a header with \"index\", or put the log of {:?} in brackets",
                quote(label),
            ));
        }
        _ => false,
    };
    let is_unknown = |token: &Token<'_>| matches!(token, Token::Word(word) if !is_one_of(word, HEADER));
    let has_other_column = has_names && own[1..].iter().any(is_unknown);
    match numbers.first() {
        _ if !is_header => Ok(None),
        None | Some(1) => Ok(Some(Header { has_names, has_other_column, indexes: numbers.len() })),
        Some(first) => {
            Err(format!("the header starts at index {first}, but logs must be given from index 1 on"))
        }
    }
}

/// Whether a line above the first log is a title. A log with a typing error must not pass for one.
pub fn is_title(tokens: &[Token<'_>]) -> bool {
    let Some(&first @ Token::Word(name)) = tokens.first() else { return false };
    if first.is_one_of(TITLE) && tokens.get(1) != Some(&Token::Colon) {
        return true;
    }
    let looks_like_name =
        is_usual_name(name) || matches!(tokens.get(1), Some(Token::Number(_) | Token::Colon));
    let starts_log = |pair: &[Token<'_>]| {
        matches!(pair, [Token::Number(_) | Token::Bracket | Token::Colon, Token::Number(_)])
    };
    let has_entries = tokens.windows(2).any(starts_log);
    !looks_like_name && !has_entries && Row::read(tokens).is_err()
}

/// Whether a row that has `count` consecutive numbers may be a header in a language that the reader does not know.
fn may_be_header(label: &str, count: usize, others: &[Line]) -> bool {
    let ends_in_digit = |name: &str| name.ends_with(|last: char| last.is_ascii_digit());
    if ends_in_digit(label) || is_one_of(label, LEADER) || label == "L" {
        return false;
    }
    let rows: Vec<Row> = others.iter().filter_map(|(_, line)| Row::read(&tokens(line)).ok()).collect();
    let all_named = |holds: fn(&str) -> bool| rows.iter().all(|row| row.name.as_deref().is_none_or(holds));
    if is_usual_name(label) {
        return all_named(ends_in_digit);
    }
    // Clusters nearly always have an odd size.
    let is_extra_row = rows.len() % 2 == 1 && rows.iter().all(|row| row.log.len() <= count);
    all_named(is_usual_name) || is_extra_row
}

/// Whether a title such as "Alice Bob Carol" may name the columns below it.
pub fn may_name_columns(title: &[Token<'_>], below: &[Line]) -> bool {
    let is_name =
        |token: &Token<'_>| matches!(token, Token::Word(word) if !word.starts_with(char::is_lowercase));
    let rows = || below.iter().map(|(_, line)| tokens(line));
    title.len() >= MIN_REPLICAS
        && title.iter().all(is_name)
        && rows().all(|row| matches!(row[..], [Token::Number(_), ..]))
        && rows().map(|row| row.len()).max() == Some(title.len())
}
