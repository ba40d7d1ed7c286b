//! Writes the manual's tables and the JSON Schema from the declared settings and actions.

mod actions;
mod manual_tables;
mod tests;

/// Strips links and markup from a text of the reference.
fn unmarked(text: &str) -> String {
    let mut parts = text.split('[');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once("](") {
            Some((words, address)) => {
                plain += words;
                plain += address.split_once(')').map_or("", |(_, rest)| rest);
            }
            None => plain = format!("{plain}[{part}"),
        }
    }
    plain.replace('`', "")
}

/// The keys that the reader names when it finds one that it does not know.
fn known_keys(error: &str) -> Vec<&str> {
    let (_, keys) = error.split_once("; valid keys: ").expect(error);
    keys.split(", ").collect()
}
