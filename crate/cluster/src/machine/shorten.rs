//! Shortens a long value, and keeps the parts in which it differs from another.

use super::debug_text::{Group, Item, Value};
use super::difference::{alike_groups, partners};

/// The most letters of a command, an answer or a state.
pub(super) const MAX_LETTERS: usize = 200;

/// What stays of a value. The first limit that fits is used.
const LIMITS: [Limit; 8] = [
    Limit { items: 8, changes: 8, letters: 80 },
    Limit { items: 4, changes: 4, letters: 60 },
    Limit { items: 2, changes: 2, letters: 40 },
    Limit { items: 1, changes: 2, letters: 30 },
    Limit { items: 0, changes: 8, letters: 30 },
    Limit { items: 0, changes: 4, letters: 30 },
    Limit { items: 0, changes: 2, letters: 30 },
    Limit { items: 0, changes: 1, letters: 30 },
];

#[derive(Clone, Copy)]
struct Limit {
    /// The first items of each collection. With none, a struct also loses its fields that have not changed.
    items: usize,
    /// The items of each collection that differ from the other value's.
    changes: usize,
    letters: usize,
}

/// At most `max_letters` letters of a value.
pub(super) fn shortened(value: &Value, other: Option<&Value>, max_letters: usize) -> String {
    if let Value::Text(text) = value {
        return text_around_difference(text, other, max_letters);
    }

    let mut text = value.to_string();
    for limit in LIMITS {
        if text.chars().count() <= max_letters {
            return text;
        }
        text = within(limit, value, other);
    }
    text_around_difference(&text, None, max_letters)
}

/// Two values that the reader compares. Both get the same limit, or the parts that are alike would look different.
pub(super) fn shortened_pair(one: &Value, other: &Value) -> [String; 2] {
    let fits = |texts: &[String; 2]| texts.iter().all(|text| text.chars().count() <= MAX_LETTERS);
    let pairs = [(one, other), (other, one)];

    let whole = [one.to_string(), other.to_string()];
    if fits(&whole) {
        return whole;
    }

    if matches!((one, other), (Value::Group(_), Value::Group(_))) {
        for limit in LIMITS {
            let texts = pairs.map(|(value, other)| within(limit, value, Some(other)));
            if fits(&texts) {
                return texts;
            }
        }
    }
    pairs.map(|(value, other)| shortened(value, Some(other), MAX_LETTERS))
}

fn within(limit: Limit, value: &Value, other: Option<&Value>) -> String {
    let group = match value {
        Value::Text(text) => return text_around_difference(text, other, limit.letters),
        Value::Group(group) => group,
    };

    let other_group = other.and_then(|other| alike_groups(value, other)).map(|(_, other)| other);
    let counterparts = counterparts(group, other_group);
    let is_kept = kept_items(limit, group, other_group, &counterparts);

    let is_cut = is_kept.contains(&false);

    let mut texts = Vec::new();
    let mut left_out = 0;
    for ((item, counterpart), is_kept) in group.items.iter().zip(counterparts).zip(is_kept) {
        if is_kept {
            texts.extend(gap(group, left_out));
            texts.push(item.around(within(limit, &item.value, counterpart)));
            left_out = 0;
        } else {
            left_out += 1;
        }
    }
    texts.extend(gap(group, left_out));

    // Among items that are left out, a reader cannot see that one is gone.
    if is_cut && let Some(other) = other_group.filter(|other| other.is_map_or_set()) {
        texts.extend(gone_items(limit, group, other));
    }
    group.around(&texts)
}

/// `without 7`, for the first keys that only the other map has.
fn gone_items(limit: Limit, group: &Group, other: &Group) -> Vec<String> {
    let gone = other.items.iter().zip(partners(other, group)).filter(|(_, partner)| partner.is_none());
    let name = |item: &Item| item.key.clone().unwrap_or_else(|| item.value.to_string());

    let text = |(item, _)| format!("without {}", text_around_difference(&name(item), None, limit.letters));
    gone.take(limit.changes).map(text).collect()
}

/// For each item, the value that corresponds to it in the other group.
fn counterparts<'a>(group: &Group, other: Option<&'a Group>) -> Vec<Option<&'a Value>> {
    let Some(other) = other else { return vec![None; group.items.len()] };
    partners(group, other).into_iter().map(|partner| Some(&other.items[partner?].value)).collect()
}

/// The first items stay, and the first of those that differ.
fn kept_items(
    limit: Limit,
    group: &Group,
    other: Option<&Group>,
    counterparts: &[Option<&Value>],
) -> Vec<bool> {
    let count = group.items.len();
    if group.is_tuple() || (group.is_struct() && limit.items > 0) {
        return vec![true; count];
    }

    let mut differing: Vec<usize> = Vec::new();
    if let Some(other) = other {
        differing.extend((0..count).filter(|&nth| counterparts[nth] != Some(&group.items[nth].value)));

        // With the same items, only their order can differ.
        if differing.is_empty() && count == other.items.len() {
            differing.extend((0..count).filter(|&nth| group.items[nth] != other.items[nth]));
        }
    }

    // A clock changes with every command, so a collection that has changed says more.
    if group.is_struct() {
        differing.sort_by_key(|&nth| matches!(group.items[nth].value, Value::Text(_)));
    }

    // A struct that is new has nothing to be compared with, and its first fields say what it is.
    let first = if group.is_struct() && other.is_none() { limit.changes / 2 } else { limit.items };

    let mut is_kept: Vec<bool> = (0..count).map(|nth| nth < first).collect();
    for nth in differing.into_iter().take(limit.changes) {
        is_kept[nth] = true;
    }
    is_kept
}

fn gap(group: &Group, left_out: usize) -> Option<String> {
    match left_out {
        0 => None,
        _ if group.is_struct() => Some("…".into()),
        _ => Some(format!("… {left_out} more")),
    }
}

fn text_around_difference(text: &str, other: Option<&Value>, max_letters: usize) -> String {
    let letters: Vec<char> = text.chars().collect();
    if letters.len() <= max_letters {
        return text.into();
    }

    let common = match other {
        Some(Value::Text(other)) if other != text => {
            letters.iter().zip(other.chars()).take_while(|&(&own, other)| own == other).count()
        }
        _ => 0,
    };

    // Each ellipsis takes one letter.
    let length = max_letters - 2;
    let start = if common < length { 0 } else { common - length / 2 };
    let end = letters.len().min(start + length);

    let before = if start > 0 { "…" } else { "" };
    let after = if end < letters.len() { "…" } else { "" };
    format!("{before}{}{after}", String::from_iter(&letters[start..end]))
}

#[cfg(test)]
mod tests {
    use super::{MAX_LETTERS, Value, shortened, shortened_pair};

    #[test]
    fn what_has_changed_in_a_map_is_shown_beside_a_clock() {
        let state = |now: u32, jobs: &[u32]| {
            let job = |id: &u32| {
                format!(
                    r#"{id}: Job {{ name: "send the mail", owner: Some("worker"), tries: 1, until: 9000 }}"#
                )
            };
            let jobs = jobs.iter().map(job).collect::<Vec<_>>().join(", ");
            Value::read(&format!(
                "Sm(Queue {{ next_id: 9, now: {now}, jobs: {{{jobs}}}, done: {{{}: 1}}, dead_letters: [{}] }})",
                job(&0),
                job(&0)
            ))
        };
        let before = state(7000, &[1, 2, 3]);

        let added = shortened(&state(7291, &[1, 2, 3, 4]), Some(&before), MAX_LETTERS);
        assert!(
            added.contains("now: 7291") && added.contains(r#"4: Job { name: "send the mail""#),
            "{added}"
        );

        let removed = shortened(&state(7291, &[1, 3]), Some(&before), MAX_LETTERS);
        assert!(removed.contains("jobs: {… 2 more, without 2}"), "{removed}");
    }

    #[test]
    fn what_is_alike_in_two_values_is_shortened_alike() {
        let with_last = |last: &str| {
            let mut lines = vec!["a line that both values have, word for word"; 3];
            lines.push(last);
            Value::of(&lines)
        };
        let long = with_last("we meet in the big room upstairs at 10:30 today, as usual");

        let [one, other] = shortened_pair(&long, &with_last("we meet"));
        assert_eq!(one.split("we meet").next(), other.split("we meet").next());
        assert!(one.contains("… 1 more"), "{one}");
    }
}
