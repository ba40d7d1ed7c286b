//! Pieces of sentences that several crates need.

/// "S1", "S1 and S2", "S1, S2 and S3".
pub fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    join(items.into_iter().map(|item| item.to_string()).collect())
}

/// Not generic, so that the core has only one copy.
fn join(mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} and {last}", items.join(", ")) }
}
