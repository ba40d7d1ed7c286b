//! Pieces of sentences that several crates need.

use crate::kv::Op;

/// The store treats a missing key and an empty value alike.
pub const NOT_SET: &str = "not set";

/// "S1", "S1 and S2", "S1, S2 and S3".
pub fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    join(items.into_iter().map(|item| item.to_string()).collect())
}

/// Not generic, so that the core has only one copy.
fn join(mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} and {last}", items.join(", ")) }
}

/// A key or a value, in quotes if it would otherwise read as another one.
pub fn label(text: &str) -> String {
    let has_outer_space = text.starts_with(char::is_whitespace) || text.ends_with(char::is_whitespace);
    if has_outer_space || text == NOT_SET { format!("\"{text}\"") } else { text.into() }
}

/// "put x=1", "cas lock=me if not set", "cas x=2 if it is 1", "delete lock if it is me".
pub fn request_text(op: &Op) -> String {
    match op {
        Op::Get { key } => format!("get {}", label(key)),
        Op::Put { key, value } => format!("put {}={}", label(key), label(value)),
        Op::Delete { key } => format!("delete {}", label(key)),
        Op::CompareAndSet { key, expect, value } => {
            let condition =
                if expect.is_empty() { NOT_SET.into() } else { format!("it is {}", label(expect)) };

            if value.is_empty() {
                format!("delete {} if {condition}", label(key))
            } else {
                format!("cas {}={} if {condition}", label(key), label(value))
            }
        }
        Op::OpenSession { .. } | Op::Call { .. } => op.to_string(),
    }
}
