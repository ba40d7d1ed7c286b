//! Shortens a long value, and keeps the parts in which it differs from another.

use super::debug_text::{Group, Value};
use super::difference::{alike_groups, partners};

/// The most letters of a command, an answer or a state.
pub(super) const MAX_LETTERS: usize = 200;

/// How many items of each collection, and how many letters of each text stay. The first pair that fits is used.
const LIMITS: [Limit; 5] = [
    Limit { items: 8, letters: 80 },
    Limit { items: 4, letters: 60 },
    Limit { items: 2, letters: 40 },
    Limit { items: 1, letters: 30 },
    Limit { items: 0, letters: 30 },
];

#[derive(Clone, Copy)]
struct Limit {
    items: usize,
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
    group.around(&texts)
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

    let mut is_kept: Vec<bool> = (0..count).map(|nth| nth < limit.items).collect();
    for nth in differing.into_iter().take(limit.items.max(1)) {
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
    use super::{Value, shortened_pair};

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
