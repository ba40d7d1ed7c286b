//! Reads the kinds of value that recur in an exercise's file.

use crate::json::{BadInput, JsonCursor, Object, prose};

pub(super) fn id(cursor: JsonCursor<'_>) -> Result<String, BadInput> {
    let id = cursor.word().unwrap_or_default();
    let plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '-';
    if id.is_empty() || id.len() > 60 || !id.chars().all(plain) {
        return Err(cursor.refused("1 to 60 lowercase letters, digits and hyphens"));
    }
    Ok(id.into())
}

/// Reads each item of a list with `read`. A missing list is empty.
pub(super) fn list<'a, T>(
    object: &mut Object<'a>,
    key: &'static str,
    max: usize,
    read: impl FnMut(JsonCursor<'a>) -> Result<T, BadInput>,
) -> Result<Vec<T>, BadInput> {
    let Some(cursor) = object.get(key) else { return Ok(Vec::new()) };
    let items = cursor.items()?;
    if items.len() > max {
        return Err(cursor.error(format!("{} items are not allowed: at most {max}", items.len())));
    }
    items.map(read).collect()
}

/// Reads a non-empty text that is shown to students.
pub(super) fn words(cursor: JsonCursor<'_>, max: usize) -> Result<String, BadInput> {
    let text = prose(cursor, max)?;
    if text.trim().is_empty() {
        Err(cursor.error("it must not be empty: students read it".into()))
    } else {
        Ok(text)
    }
}
