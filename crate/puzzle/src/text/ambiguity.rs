//! Refuses rows that each pass for a log, but that together suggest another reading. Brackets settle it.

use crate::drawing::MIN_REPLICAS;
use crate::json::BadInput;

use super::lines::refusal;
use super::row::Row;
use super::tokens::{Token, quote, tokens};
use super::vocabulary::{LEADER, is_one_of};

pub struct ReadLine<'a> {
    pub number: usize,
    pub text: &'a str,
    pub row: Row,
}

/// Takes at least `MIN_REPLICAS` lines. `has_other_column` is as in `Header`.
pub fn check(lines: &[ReadLine<'_>], has_other_column: bool) -> Result<(), BadInput> {
    if let Some(line) = lines.iter().find(|line| may_be_remark(line, lines)) {
        let text = quote(line.text.trim());
        let message =
            format!("{text:?} could be a remark or a replica. Remove it, or put its log in brackets");
        return Err(refusal(line.number, message));
    }
    if let Some(pair) = lines.windows(2).find(|pair| is_only_name(&pair[0]) && pair[1].row.name.is_none()) {
        let message =
            "the next line could be this replica's log. Join the lines, or add \"-\" for an empty log";
        return Err(refusal(pair[0].number, message));
    }
    if lines.iter().any(|line| line.text.contains('[')) {
        return Ok(());
    }
    if may_start_with_header(lines) {
        let message = "this could be a header or a log. Remove it, or put each log in brackets";
        return Err(refusal(lines[0].number, message));
    }
    let Some(meaning) = other_meaning_of_first_column(lines, has_other_column) else { return Ok(()) };
    let message = format!(
        "each row's first number could be {meaning} or an entry. Remove that column, or put each log in brackets"
    );
    Err(BadInput::new("logs".into(), message))
}

fn is_only_name(line: &ReadLine<'_>) -> bool {
    let ends_with_name = matches!(tokens(line.text)[..], [_] | [_, Token::Number(_)] | [.., Token::Colon]);
    line.row.name.is_some() && line.row.log.is_empty() && ends_with_name
}

/// "Week 5", "Q3" or "Quorum: 2", beside replicas that are all named like "S1" or like "a".
fn may_be_remark(line: &ReadLine<'_>, all: &[ReadLine<'_>]) -> bool {
    let Some(name) = line.row.name.as_deref() else { return false };
    let names = || all.iter().filter_map(|other| other.row.name.as_deref());
    let is_numbered = |name: &str| name.ends_with(|last: char| last.is_ascii_digit());
    let is_letter = |name: &str| name.chars().count() == 1;
    let own = tokens(line.text);
    if is_numbered(name) {
        let stem = name.trim_end_matches(|last: char| last.is_ascii_digit());
        let alike = names().filter(|other| other.starts_with(stem)).count();
        return own.len() == 1 && alike == 1 && all.len() > MIN_REPLICAS;
    }
    let usual = names().filter(|other| is_numbered(other) || is_letter(other) && !is_letter(name)).count();
    // A leader and an even number of followers make a usual cluster.
    let completes_cluster = (is_one_of(name, LEADER) || name == "L") && usual % 2 == 0;
    let has_only_numbers = !own[1..].iter().any(|token| matches!(token, Token::Word(_) | Token::Bracket));
    let is_unusual_log = line.row.log.len() == 1 || !line.row.log.is_sorted();
    usual >= MIN_REPLICAS && !completes_cluster && has_only_numbers && is_unusual_log
}

/// "1 2 3", set apart from the other rows by a border or an empty line.
fn may_start_with_header(lines: &[ReadLine<'_>]) -> bool {
    let Row { name, log, .. } = &lines[0].row;
    name.is_none()
        && lines.len() > MIN_REPLICAS
        && log.len() > 1
        && log.iter().zip(1..).all(|(&term, index)| term == index)
        && lines[1].number - lines[0].number > lines[2].number - lines[1].number
}

/// In "S1,2,1,1,2", the first number may be a current term. Read as an entry, it would make the logs impossible.
fn other_meaning_of_first_column(lines: &[ReadLine<'_>], has_other_column: bool) -> Option<&'static str> {
    let logs = || lines.iter().filter_map(|line| line.row.log.split_first());
    let decreasing = logs().filter(|(first, rest)| rest.first().is_some_and(|second| second < first)).count();
    if decreasing == 0 || !logs().all(|(_, rest)| rest.is_sorted()) {
        return None;
    }
    if lines.iter().zip(1..).all(|(line, nth)| line.row.name.is_none() && line.row.log.first() == Some(&nth))
    {
        return Some("a replica's number");
    }
    let has_colon = lines.iter().any(|line| line.text.contains(':'));
    let is_set_apart = has_other_column || lines.iter().all(|line| line.text.matches('|').count() == 1);
    let all_fit = logs().all(|(first, rest)| rest.last() <= Some(first));
    (all_fit && (is_set_apart || decreasing > 1 && !has_colon)).then_some("a current term")
}
