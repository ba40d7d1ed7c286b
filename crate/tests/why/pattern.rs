//! Reads names and numbers out of the sentences that users see.
//!
//! In a pattern, `$` stands for a replica, `&` for a list of replicas, `#` for a number and `*` for any text. A time
//! such as "1,250.300" is read in microseconds.

use raft_playground::raft::{NodeId, NodeSet};

const HOLES: [char; 4] = ['$', '&', '#', '*'];

/// What filled the holes of a pattern.
#[derive(Clone, Default)]
pub(crate) struct Found {
    pub ids: Vec<NodeId>,
    pub list: NodeSet,
    pub numbers: Vec<u64>,
}

/// The longest part of a pattern without a hole. A text that lacks it cannot match.
pub(crate) fn keyword(pattern: &str) -> &str {
    pattern.split(HOLES).max_by_key(|part| part.len()).unwrap_or_default()
}

/// Finds the pattern anywhere in the text. A pattern starts with a replica or with plain text.
pub(crate) fn find(pattern: &str, text: &str) -> Option<Found> {
    let first = match pattern.chars().next() {
        None => return Some(Found::default()),
        Some('$' | '&') => 'S',
        Some(letter) => letter,
    };
    text.match_indices(first).find_map(|(start, _)| match_start(pattern, &text[start..]))
}

fn match_start(pattern: &str, mut text: &str) -> Option<Found> {
    let mut found = Found::default();
    for (position, symbol) in pattern.char_indices() {
        match symbol {
            '$' => found.ids.push(replica(&mut text)?),
            '#' => found.numbers.push(number(&mut text)?),
            '&' => found.list = list(&mut text)?,
            '*' => {
                let rest = find(&pattern[position + 1..], text)?;
                found.ids.extend(rest.ids);
                found.numbers.extend(rest.numbers);
                found.list = found.list.with(rest.list);
                break;
            }
            _ => text = text.strip_prefix(symbol)?,
        }
    }
    Some(found)
}

fn number(text: &mut &str) -> Option<u64> {
    let end = text.find(|symbol: char| !symbol.is_ascii_digit() && symbol != ',' && symbol != '.');
    let written = text[..end.unwrap_or(text.len())].trim_end_matches([',', '.']);
    *text = &text[written.len()..];
    written.replace([',', '.'], "").parse().ok()
}

fn replica(text: &mut &str) -> Option<NodeId> {
    *text = text.strip_prefix('S')?;
    Some(NodeId(u8::try_from(number(text)?).ok()?.checked_sub(1)?))
}

fn list(text: &mut &str) -> Option<NodeSet> {
    let mut list = NodeSet::only(replica(text)?);
    while let Some(mut rest) = text.strip_prefix(", ").or_else(|| text.strip_prefix(" and "))
        && let Some(id) = replica(&mut rest)
    {
        list.insert(id);
        *text = rest;
    }
    Some(list)
}
