//! What a service and its clerks report, beside the reports of their Raft. `web/debugger/runtimes/go/lab/playground/kv_*.go` writes it.
//!
//! Files of programs hold a build with that code in it, so every report that a release has written must stay readable. In
//! the Raft's reports, a command is a name such as those here, and a snapshot is a checksum.

use serde::Deserialize;

use crate::protocols::mit::{PlaceId, Report};

/// Of a snapshot's bytes; 0 for none.
pub type Checksum = i64;

/// Tells one `Call` of a clerk from all others; 0 for none.
pub type CallId = u64;

/// Equal commands have the same name. Texts of values look like `{Key:x Seq:3}`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
#[rustfmt::skip]
pub enum ServiceReport {
    /// The first report of each process. The name of each of the Raft's files begins with `raft`.
    Service { has_versions: bool, raft: String },

    // The border between service and Raft.
    Starts { command: String, text: String },
    /// `call` is the request whose handler has called `Start`.
    StartReturned { command: String, index: i64, leads: bool, call: CallId, place: PlaceId },
    /// The service has received a command from `applyCh`, and is done with the message before it.
    Delivered { index: i64, command: String, place: PlaceId },
    DeliveredSnapshot { index: i64, sum: Checksum, place: PlaceId },
    /// `CondInstallSnapshot` has refused the last snapshot.
    Refused {},
    /// `has_values` says whether written values are visible in its bytes.
    Snapshots { index: i64, sum: Checksum, #[serde(default)] has_values: bool, place: PlaceId },
    /// The service calls `Make`, or has received a snapshot. Near this line it has to restore its state.
    Reads { place: PlaceId },
    /// An assignment after a start or a snapshot, and before the next command.
    Assigns { place: PlaceId },

    // The service's own state.
    /// Without a place, no assignment has made the change.
    Stored { key: String, value: String, place: PlaceId },
    /// A map of the service. A large one has no `items`.
    Table { name: String, size: usize, items: Vec<(String, String)> },
    /// The answer to "stacks": the goroutine of each open handler, and the one that reads `applyCh`. `Blocked` follows.
    Waits { handlers: Vec<(CallId, u64)>, applier: u64, has_unread: bool },

    // Clerks.
    Request { clerk: u8, call: CallId, to: i64, method: String, args: String, place: PlaceId, wire: String },
    /// `place` has last changed the reply. `selected` is the case that the handler took in its last `select`.
    Response { call: CallId, reply: String, place: PlaceId, #[serde(default)] selected: Option<PlaceId>, wire: String },
    Returned { clerk: u8, value: String, version: u64, err: String, place: PlaceId },
}

/// The variants of [`ServiceReport`], as a report spells them.
const SERVICE_REPORTS: [&str; 15] = [
    "service",
    "starts",
    "startReturned",
    "delivered",
    "deliveredSnapshot",
    "refused",
    "snapshots",
    "reads",
    "assigns",
    "stored",
    "table",
    "waits",
    "request",
    "response",
    "returned",
];

pub enum AnyReport {
    Raft(Report),
    Service(ServiceReport),
}

impl AnyReport {
    /// A report is an object with one key, which says what it is about.
    pub fn read(text: &str) -> Option<Self> {
        let key = text.split('"').nth(1)?;
        if SERVICE_REPORTS.contains(&key) {
            serde_json::from_str(text).ok().map(Self::Service)
        } else {
            serde_json::from_str(text).ok().map(Self::Raft)
        }
    }
}

/// The values of writes in a text, in their order: "v3;" and so on.
pub fn values_in(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive(';').filter_map(|part| {
        let digits = part.strip_suffix(';')?;
        let rest = digits.trim_end_matches(|letter: char| letter.is_ascii_digit());
        (rest.ends_with('v') && rest.len() < digits.len()).then(|| &part[rest.len() - 1..])
    })
}

/// The version in what a service stores for a key, such as "{value:v7; version:3}". None unless it has exactly one number.
pub fn version_in(stored: &str) -> Option<u64> {
    let without_values =
        values_in(stored).fold(stored.to_owned(), |text, value| text.replacen(value, " ", 1));
    let mut numbers = without_values.split([' ', ':', '{', '}']).filter_map(|word| word.parse().ok());
    let first = numbers.next();
    if numbers.next().is_some() { None } else { first }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_has_every_report_of_a_service() {
        // For an unknown variant, serde names all that it knows.
        let error = serde_json::from_str::<ServiceReport>(r#"{"?":{}}"#).unwrap_err().to_string();
        let known = Vec::from_iter(error.split('`').skip(3).step_by(2));
        assert_eq!(known, SERVICE_REPORTS);
    }
}
