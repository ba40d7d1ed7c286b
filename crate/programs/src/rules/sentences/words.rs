//! How sentences write values.

use crate::raft::Micros;
pub use playground_sim::words::list;

/// A key or a value in quotes. Those of the CS 3700 tests have 32 characters, so long ones are cut.
pub fn short(text: &str) -> String {
    if text.chars().count() > 12 {
        format!("\"{}…\"", String::from_iter(text.chars().take(8)))
    } else {
        format!("\"{text}\"")
    }
}

/// A get's result. The history keeps one that is not a string as its JSON, and quotes would make that look like a string.
pub fn answered(read: &str) -> String {
    if matches!(read, "[]" | "{}" | "null") { read.into() } else { short(read) }
}

pub fn seconds(at: Micros) -> String {
    format!("{:.3} s", at.0 as f64 / 1e6)
}

/// "1 replica", "2 replicas"
pub fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

pub fn schedules(count: usize) -> String {
    counted(count, "schedule")
}

/// None unless a time is at most 10% above its limit.
pub fn narrow_margin(measured: f64, limit: f64) -> Option<String> {
    let percent = 100.0 * (measured / limit - 1.0);
    if !(0.0..=10.0).contains(&percent) {
        return None;
    }

    let excess = if percent < 0.1 { "less than 0.1".into() } else { format!("only {percent:.1}") };
    Some(format!(
        "This run misses the speed limit by {excess}%. Timers drift on a real machine, so the test may pass there. \
         Run it with go test to find out."
    ))
}
