//! Reads the kinds of value that recur in an exercise's file.

use crate::json::{BadInput, Item, Object, prose};

pub(super) fn id(item: Item<'_>) -> Result<String, BadInput> {
    let id = item.word().unwrap_or_default();
    let plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '-';
    if id.is_empty() || id.len() > 60 || !id.chars().all(plain) {
        return Err(item.refused("1 to 60 lowercase letters, digits and hyphens"));
    }
    Ok(id.into())
}

/// Reads each item of a list with `read`. A missing list is empty.
pub(super) fn list<'a, T>(
    object: &mut Object<'a>,
    key: &'static str,
    max: usize,
    read: impl FnMut(Item<'a>) -> Result<T, BadInput>,
) -> Result<Vec<T>, BadInput> {
    let Some(item) = object.get(key) else { return Ok(Vec::new()) };
    let items = item.items()?;
    if items.len() > max {
        return Err(item.error(format!("{} items are not allowed: at most {max}", items.len())));
    }
    items.map(read).collect()
}

/// Reads a non-empty text that is shown to students.
pub(super) fn words(item: Item<'_>, max: usize) -> Result<String, BadInput> {
    let text = prose(item, max)?;
    if text.trim().is_empty() {
        Err(item.error("it must not be empty: students read it".into()))
    } else {
        Ok(text)
    }
}
