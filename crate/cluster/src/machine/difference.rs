//! Finds the parts in which two `Debug` texts differ.

use std::collections::{BTreeMap, VecDeque};

use super::debug_text::{Group, Item, Value};

/// Where a part is in its value.
#[derive(Clone, Debug, Default)]
pub(super) struct Path {
    /// `jobs[7].owner`.
    pub(super) text: String,
    /// Only the fields: `jobs` and `owner`.
    pub(super) fields: Vec<String>,
}

pub(super) struct ChangedPart<'a> {
    pub(super) path: Path,
    pub(super) change: Change<'a>,
}

pub(super) enum Change<'a> {
    Replaced { expected: &'a Value, found: &'a Value },
    Reordered { expected: &'a Value, found: &'a Value },
    Missing(&'a Item),
    Extra(&'a Item),
}

pub(super) fn differing_parts<'a>(expected: &'a Value, found: &'a Value) -> Vec<ChangedPart<'a>> {
    let mut parts = Vec::new();
    add_parts(expected, found, Path::default(), &mut parts);
    parts
}

fn add_parts<'a>(expected: &'a Value, found: &'a Value, path: Path, parts: &mut Vec<ChangedPart<'a>>) {
    if expected == found {
        return;
    }
    let Some((old, new)) = alike_groups(expected, found) else {
        return parts.push(ChangedPart { path, change: Change::Replaced { expected, found } });
    };

    let partners = partners(old, new);
    let count_before = parts.len();
    let mut is_extra = vec![true; new.items.len()];

    for (position, (item, partner)) in old.items.iter().zip(partners).enumerate() {
        let Some(partner) = partner else {
            parts.push(ChangedPart { path: path.clone(), change: Change::Missing(item) });
            continue;
        };

        is_extra[partner] = false;
        let other = &new.items[partner].value;
        if item.value != *other {
            add_parts(&item.value, other, path.to_item(old, position), parts);
        }
    }

    for (item, _) in new.items.iter().zip(is_extra).filter(|&(_, is_extra)| is_extra) {
        parts.push(ChangedPart { path: path.clone(), change: Change::Extra(item) });
    }
    if parts.len() == count_before {
        parts.push(ChangedPart { path, change: Change::Reordered { expected, found } });
    }
}

/// Both values as groups, if their items can be compared.
pub(super) fn alike_groups<'a>(one: &'a Value, other: &'a Value) -> Option<(&'a Group, &'a Group)> {
    let (Value::Group(one), Value::Group(other)) = (one, other) else { return None };
    (one.name == other.name && one.brackets == other.brackets).then_some((one, other))
}

/// For each item of `own`, the position of the item in `other` that corresponds to it.
pub(super) fn partners(own: &Group, other: &Group) -> Vec<Option<usize>> {
    let has_same_length = own.items.len() == other.items.len();
    if own.is_tuple() && has_same_length {
        return (0..own.items.len()).map(Some).collect();
    }

    let mut positions = BTreeMap::<_, VecDeque<usize>>::new();
    for (position, item) in other.items.iter().enumerate() {
        positions.entry(identity(item)).or_default().push_back(position);
    }
    let mut partners: Vec<Option<usize>> =
        own.items.iter().map(|item| positions.get_mut(&identity(item))?.pop_front()).collect();

    // In a list, an item that has changed is still at its position.
    if own.brackets[0] == '[' && has_same_length {
        for position in positions.into_values().flatten() {
            partners[position].get_or_insert(position);
        }
    }
    partners
}

/// An item is known by its key, or else by its value.
fn identity(item: &Item) -> Result<&String, &Value> {
    item.key.as_ref().ok_or(&item.value)
}

impl Path {
    fn to_item(&self, group: &Group, position: usize) -> Self {
        let mut path = self.clone();
        let dot = if self.text.is_empty() { "" } else { "." };

        match &group.items[position].key {
            // The `value` of a `RefCell` is no field of the user's.
            Some(_) if matches!(group.name.trim_end(), "Cell" | "RefCell" | "Mutex" | "RwLock") => {}
            Some(field) if group.is_struct() => {
                path.text += &format!("{dot}{field}");
                path.fields.push(field.clone());
            }
            Some(key) => path.text += &format!("[{key}]"),
            // A reader needs no number for the only value in `Some(7)`.
            None if group.is_tuple() && group.items.len() == 1 => {}
            None if group.is_tuple() => {
                path.text += &format!("{dot}{position}");
                path.fields.push(position.to_string());
            }
            None => path.text += &format!("[{position}]"),
        }
        path
    }
}
