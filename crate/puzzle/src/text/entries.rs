//! Rewrites entries that are more than a bare term: `[2]`, `2.1`, `(3, 2)`, `2:x=1` or `{Term:2 Command:7}`.

use std::ops::Range;

use crate::json::BadInput;

use super::lines::{Text, refusal};
use super::tokens::{Token, has_status, tokens};
use super::vocabulary::{HEADER, REPLICA, is_one_of};

enum Entry {
    /// The index and the command are there if the text gives them.
    Term { term: usize, index: Option<usize>, command: String },
    /// Two numbers. Only the whole text shows which of them is the term.
    Pair { first: usize, second: usize, has_dot: bool },
}

/// The entries in a line, each with its bytes.
type Found = Vec<(Range<usize>, Entry)>;

/// What two numbers can mean.
#[derive(Clone, Copy)]
enum Order {
    IndexTerm,
    TermIndex,
    /// "2.1" is the first entry of term 2.
    TermCount,
}

pub fn rewrite(text: &mut Text) -> Result<(), BadInput> {
    for find in [joined_entries, bracketed_entries] {
        let found: Vec<Found> = text.lines.iter().map(|(_, line)| find(line)).collect();
        // On its own, "(1, 2)" is a log of two entries.
        if let Some(nth) = found.iter().position(|entries| entries.len() > 1) {
            let logs =
                only_reading(&found, &mut text.notes).map_err(|why| refusal(text.lines[nth].0, why))?;
            compare_commands(text, &found, &logs)?;
            for (((number, line), entries), log) in text.lines.iter_mut().zip(&found).zip(&logs) {
                *line = with_terms(line, entries, log).ok_or_else(|| {
                    refusal(*number, "the entries are written in different ways. Write each as only its term")
                })?;
            }
            break;
        }
    }
    Ok(())
}

/// Entries without a space in them, such as `2.1`, `3:2`, `2a` and `2(x=1)`.
fn joined_entries(line: &str) -> Found {
    let mut found = Vec::new();
    let mut start = 0;
    for word in line.split([' ', '\t', ',', ';', '|', '[', ']', '"']) {
        let span = start..start + word.len();
        start = span.end + 1;
        let word = word.strip_prefix(['t', 'T']).unwrap_or(word);
        let rest = word.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let Ok(first) = word[..word.len() - rest.len()].parse() else { continue };
        let after = rest.strip_prefix(['.', ':', '/', '@', '(']).unwrap_or(rest).trim_end_matches(')');
        // A spreadsheet may write 2 as 2.0.
        if let Ok(second @ 1..) = after.parse() {
            found.push((span, Entry::Pair { first, second, has_dot: rest.starts_with('.') }));
        } else if let Some(Ok(term)) = after.strip_prefix(['t', 'T']).map(str::parse) {
            found.push((span, Entry::Term { term, index: Some(first), command: String::new() }));
        } else if after.starts_with(char::is_alphabetic) && !has_status(after) && !after.ends_with(':') {
            // "1x3" could be three entries of term 1.
            if after != rest || after.chars().all(char::is_alphabetic) {
                found.push((span, Entry::Term { term: first, index: None, command: after.into() }));
            }
        }
    }
    found
}

/// Entries that each have their own brackets.
fn bracketed_entries(line: &str) -> Found {
    let mut found = Vec::new();
    let mut open = None;
    let mut closing = None;
    for (at, letter) in line.char_indices() {
        if matches!(letter, '[' | '(' | '{') {
            open = Some(at);
        } else if matches!(letter, ']' | ')' | '}')
            && let Some(start) = open.take()
            && let Some(entry) = entry_in(&line[start + 1..at])
            // In "(1) [2]" and "(term 3): [1]", only one of the two can be an entry.
            && !line[at + 1..].starts_with(':')
            && *closing.get_or_insert(letter) == letter
        {
            found.push((start..at + 1, entry));
        }
    }
    found
}

fn entry_in(text: &str) -> Option<Entry> {
    if has_status(text) {
        return None;
    }
    let mut words: Vec<&str> =
        text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let index = take_field(&mut words, &["index", "idx", "i"]);
    let term = match take_field(&mut words, &["term", "t"]) {
        Some(term) => term,
        None => {
            let first = words.first()?.parse().ok()?;
            words.remove(0);
            if let Some(Ok(second)) = words.first().map(|word| word.parse()) {
                return (words.len() == 1).then_some(Entry::Pair { first, second, has_dot: false });
            }
            first
        }
    };
    Some(Entry::Term { term, index, command: words.join(" ") })
}

/// Removes "term 2" or "t2" from the words, and returns its number.
fn take_field(words: &mut Vec<&str>, labels: &[&str]) -> Option<usize> {
    let label_length = |word: &str| word.trim_end_matches(|letter: char| letter.is_ascii_digit()).len();
    let at = words.iter().position(|word| is_one_of(&word[..label_length(word)], labels))?;
    let (digits, last) = match &words[at][label_length(words[at])..] {
        "" => (*words.get(at + 1)?, at + 1),
        digits => (digits, at),
    };
    let number = digits.parse().ok()?;
    words.drain(at..=last);
    Some(number)
}

/// Many programs start their log with a placeholder of term 0.
fn without_placeholder(entries: &Found) -> &[(Range<usize>, Entry)] {
    match &entries[..] {
        [(_, Entry::Term { term: 0, .. } | Entry::Pair { first: 0, second: 0, .. }), rest @ ..] => rest,
        all => all,
    }
}

/// The terms of a line's entries, if their other numbers count up as this order requires.
fn terms(entries: &Found, order: Order) -> Option<Vec<usize>> {
    let mut log = Vec::new();
    for (position, (_, entry)) in (1..).zip(without_placeholder(entries)) {
        let (term, fits) = match (entry, order) {
            (&Entry::Term { term, index, .. }, _) => (term, index.is_none_or(|index| index == position)),
            (&Entry::Pair { first, second, .. }, Order::IndexTerm) => (second, first == position),
            (&Entry::Pair { first, second, .. }, Order::TermIndex) => (first, second == position),
            (&Entry::Pair { first, second, has_dot }, Order::TermCount) => {
                (first, has_dot && second == 1 + log.iter().filter(|&&term| term == first).count())
            }
        };
        log.push(fits.then_some(term)?);
    }
    Some(log)
}

/// The terms in each line, if all orders that fit the text agree on them.
fn only_reading(found: &[Found], notes: &mut Vec<String>) -> Result<Vec<Vec<usize>>, String> {
    let orders = [
        (Order::IndexTerm, "an index and a term"),
        (Order::TermIndex, "a term and an index"),
        (Order::TermCount, "a term and a count within that term"),
    ];
    let mut readings = orders.into_iter().filter_map(|(order, meaning)| {
        let logs: Option<Vec<_>> = found.iter().map(|entries| terms(entries, order)).collect();
        Some((logs?, meaning))
    });
    let (logs, meaning) = readings.next().ok_or(
        "the entries have two numbers, but neither counts up from index 1. Write each entry as only its term",
    )?;
    if let Some((_, other)) = readings.find(|(other, _)| *other != logs) {
        return Err(format!("an entry could be {meaning}, or {other}. Write each entry as only its term"));
    }
    if found.iter().flatten().any(|(_, entry)| matches!(entry, Entry::Pair { .. })) {
        notes.push(format!("Each entry was read as {meaning}."));
    }
    if found.iter().any(|entries| without_placeholder(entries).len() < entries.len()) {
        notes.push("A first entry of term 0 was left out as a placeholder.".into());
    }
    Ok(logs)
}

/// A puzzle keeps only terms, so it would hide two commands at the same index and term.
fn compare_commands(text: &mut Text, found: &[Found], logs: &[Vec<usize>]) -> Result<(), BadInput> {
    let mut commands = std::collections::BTreeMap::new();
    for (((number, _), entries), log) in text.lines.iter().zip(found).zip(logs) {
        for ((index, term), (_, entry)) in (1..).zip(log).zip(without_placeholder(entries)) {
            if let Entry::Term { command, .. } = entry
                && !command.is_empty()
                && *commands.entry((index, term)).or_insert(command) != command
            {
                let message = format!(
                    "another log has a different command at index {index} in term {term}. That violates Log Matching \
                     (§5.3), but a puzzle holds only terms"
                );
                return Err(refusal(*number, message));
            }
        }
    }
    if !commands.is_empty() {
        text.notes.push("Each entry was read as a term and a command.".into());
    }
    Ok(())
}

/// The line with bare terms in place of its entries, or `None` if there is anything else among them.
fn with_terms(line: &str, entries: &Found, log: &[usize]) -> Option<String> {
    let (Some((first, _)), Some((last, _))) = (entries.first(), entries.last()) else {
        return Some(line.into());
    };
    let (before, after) = (&line[..first.start], line[last.end..].replace("[ ]", "-").replace("[]", "-"));
    let are_adjacent = entries.windows(2).all(|pair| {
        let between = &line[pair[0].0.end..pair[1].0.start];
        let separators =
            between.trim_matches([' ', '"']).trim_start_matches(']').trim_end_matches('[').trim_matches(' ');
        matches!(separators, "" | "," | ";" | "|" | "\t")
    });
    let follows_term = matches!(tokens(before)[..], [.., label, Token::Number(_)] if !label.is_one_of(REPLICA) && !label.is_one_of(HEADER) && !label.is_one_of(&["term"]));
    let precedes_term = matches!(tokens(&after)[..], [Token::Number(_), ..]);
    let terms: Vec<String> = log.iter().map(usize::to_string).collect();
    (are_adjacent && !follows_term && !precedes_term).then(|| format!("{before}[{}]{after}", terms.join(" ")))
}
