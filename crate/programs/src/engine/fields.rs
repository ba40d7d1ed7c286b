//! Reads the fields of a message, whose names each program chooses itself.

use crate::json::Json;

/// A name in lower case, without anything but letters.
pub fn letters(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphabetic).map(|letter| letter.to_ascii_lowercase()).collect()
}

/// A whole number of up to 53 bits, also if it is written as `3.0`.
pub fn integer(value: &Json) -> Option<i64> {
    let Json::Number(number) = value else { return None };
    let number = number.as_f64()?;
    (number.fract() == 0.0 && number.abs() < 2_f64.powi(53)).then_some(number as i64)
}

/// Adds the whole numbers of a message with their names, including those in nested objects.
fn add_numbers(value: &Json, numbers: &mut Vec<(String, i64)>) {
    let Json::Object(fields) = value else { return };
    for (key, field) in fields.iter().filter(|(key, _)| key != "MID") {
        if let Some(number) = integer(field) {
            numbers.push((key.clone(), number));
        }
        add_numbers(field, numbers);
    }
}

/// The recorder of `go test` replaces the middle of a long slice with one item such as "… 40 more".
pub fn omitted_items(item: &Json) -> Option<usize> {
    let Json::Text(text) = item else { return None };
    text.strip_prefix("… ")?.strip_suffix(" more")?.parse().ok()
}

/// How many entries a message carries: the length of the list with a fitting name, or of its only list.
pub fn entry_count(message: &Json) -> Option<usize> {
    let Json::Object(fields) = message else { return None };
    let mut lists = Vec::new();
    for (name, field) in fields {
        if let Json::List(items) = field {
            lists.push((letters(name), items));
        }
    }
    if lists.len() > 1 {
        lists.retain(|(name, _)| name.contains("entr") || name == "log" || name == "logs");
    }
    let [(_, items)] = lists[..] else { return fields.iter().find_map(|(_, inner)| entry_count(inner)) };
    Some(items.iter().map(|item| omitted_items(item).unwrap_or(1)).fold(0, usize::saturating_add))
}

/// The whole numbers of a message. Only stalls and reports need their meanings, so those are read on demand.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Numbers(Vec<(String, i64)>);

impl FromIterator<(String, i64)> for Numbers {
    fn from_iter<I: IntoIterator<Item = (String, i64)>>(named: I) -> Self {
        Self(named.into_iter().collect())
    }
}

impl Numbers {
    pub fn of(message: &Json) -> Self {
        let mut numbers = Vec::new();
        add_numbers(message, &mut numbers);
        Self(numbers)
    }

    /// With the program's own names, as a report quotes them.
    pub fn named(&self) -> &[(String, i64)] {
        &self.0
    }

    /// The first one whose name fits.
    pub fn find(&self, fits: fn(&str) -> bool) -> Option<i64> {
        self.0.iter().find(|(name, _)| fits(name)).map(|&(_, number)| number)
    }

    pub fn of_append(&self) -> AppendFields {
        AppendFields::read(&self.0)
    }

    /// lastLogIndex and lastLogTerm of a RequestVote.
    pub fn last_entry(&self) -> Option<(i64, i64)> {
        self.find(names_last_index).zip(self.find(names_last_term))
    }

    /// Drops those that change even while a follower makes no progress.
    pub fn keep_log_position(&mut self) {
        let moves = |word: String| ["commit", "time", "seq", "round"].iter().any(|part| word.contains(part));
        self.0.retain(|(name, _)| !moves(letters(name)));
    }
}

/// The numbers in an AppendEntries (Figure 2), counted as the program counts. Each is None unless exactly one field fits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AppendFields {
    pub previous_index: Option<i64>,
    pub previous_term: Option<i64>,
    pub commit: Option<i64>,
}

impl AppendFields {
    fn read(numbers: &[(String, i64)]) -> Self {
        let words = Vec::from_iter(numbers.iter().map(|(name, number)| (letters(name), *number)));
        let only = |fits: &dyn Fn(&str) -> bool| {
            let mut fitting = words.iter().filter(|(word, _)| fits(word));
            let &(_, number) = fitting.next()?;
            fitting.next().is_none().then_some(number)
        };
        let commit = only(&|word| word.contains("commit"));
        let pair = |fits: fn(&str) -> bool| Self {
            previous_index: only(&|word| fits(word) && !word.contains("term") && !word.contains("commit")),
            previous_term: only(&|word| fits(word) && word.contains("term")),
            commit,
        };
        if words.iter().any(|(word, _)| names_previous(word)) {
            return pair(names_previous);
        }
        // Some programs reuse the names from RequestVote. A last index without a term is the end of the leader's log.
        let by_last =
            pair(|word| word.starts_with("last") && !word.contains("appl") && !word.contains("includ"));
        let as_in_etcd = pair(|word| matches!(word, "index" | "logindex" | "logterm"));
        if as_in_etcd.previous_index.is_none() && by_last.previous_term.is_some() {
            by_last
        } else {
            as_in_etcd
        }
    }
}

/// Whether a field of RequestVote holds the index of the candidate's last entry, as lastLogIndex does.
pub fn names_last_index(field: &str) -> bool {
    let word = letters(field);
    ["lastlogindex", "lastlogidx", "lastindex", "lastidx", "lastentryindex"]
        .iter()
        .any(|end| word.ends_with(end))
}

/// Whether a field of RequestVote holds the term of the candidate's last entry, as lastLogTerm does.
fn names_last_term(field: &str) -> bool {
    let word = letters(field);
    ["lastlogterm", "lastterm", "lastentryterm"].iter().any(|end| word.ends_with(end))
}

fn names_previous(word: &str) -> bool {
    ["pre", "prv", "prior", "plog", "pindex", "pidx", "pterm"].iter().any(|start| word.starts_with(start))
        || word.contains("prev")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn previous(names: &str) -> (Option<i64>, Option<i64>) {
        let numbers = Vec::from_iter(names.split(' ').map(String::from).zip(1..));
        let fields = AppendFields::read(&numbers);
        (fields.previous_index, fields.previous_term)
    }

    #[test]
    fn the_previous_entry_is_found_under_its_usual_names() {
        for names in [
            "PrevLogIndex PrevLogTerm Term LeaderCommit",
            "PreLogIndex PreLogTerm LastLogIndex LastLogTerm",
            "prev_idx prev_term prev_commit",
            "prefixLen prefixTerm",
            "last_log_index last_log_term last_applied",
            "Index LogTerm Term",
        ] {
            assert_eq!(previous(names), (Some(1), Some(2)), "{names}");
        }
    }

    #[test]
    fn ambiguous_names_give_nothing() {
        for names in ["prevIndex prevLeader", "lastIndex term", "a b"] {
            assert_eq!(previous(names), (None, None), "{names}");
        }
    }

    #[test]
    fn entries_are_counted_with_those_that_a_recording_omits() {
        for (text, count) in [
            (r#"{"Entries": [1, "… 40 more", 2], "Peers": [1]}"#, Some(42)),
            (r#"{"args": {"suffix": [1, 2]}}"#, Some(2)),
            (r#"{"a": [1], "b": []}"#, None),
        ] {
            assert_eq!(entry_count(&Json::parse(text).unwrap()), count, "{text}");
        }
    }
}
