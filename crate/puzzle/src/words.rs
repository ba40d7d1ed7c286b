//! Pieces of sentences.

pub use playground_sim::words::list;

/// "[1, 1, 2]".
pub fn log(log: &[u8]) -> String {
    format!("{log:?}")
}

/// "an empty log", "the log [1, 1, 2]".
pub fn the_log(entries: &[u8]) -> String {
    if entries.is_empty() { "an empty log".into() } else { format!("the log {}", log(entries)) }
}

/// The word for one thing or the word for several.
pub const fn plural(count: usize, one: &'static str, many: &'static str) -> &'static str {
    if count == 1 { one } else { many }
}

/// "1 entry", "2 entries".
pub fn entries(count: usize) -> String {
    format!("{count} {}", plural(count, "entry", "entries"))
}

/// "entry 3", "entries 3 and 4", "entries 3 to 5".
pub fn entries_at(first: usize, last: usize) -> String {
    match last - first {
        0 => format!("entry {first}"),
        1 => format!("entries {first} and {last}"),
        _ => format!("entries {first} to {last}"),
    }
}
