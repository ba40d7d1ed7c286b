//! What a run says about the service above Raft. A recording has these as JSON, which `FORMAT.md` beside the recorder
//! describes.

use serde::Deserialize;

use crate::engine::process::SourceLocation;
use crate::json::Json;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum ServiceEvent {
    Invoked(Invoked),
    Completed {
        operation: u64,
        results: Vec<Json>,
        place: Option<SourceLocation>,
    },
    ForeignWrite {
        key: String,
    },
    Proposed {
        operation: u64,
        call: u64,
        index: i64,
        command: String,
        place: Option<SourceLocation>,
    },
    Stored(Stored),
    Shard {
        keys: Vec<String>,
    },
    Installs {
        place: Option<SourceLocation>,
    },
    Snapshot {
        index: i64,
        place: Option<SourceLocation>,
    },
    Fields {
        changed: Vec<(String, Content)>,
        place: Option<SourceLocation>,
    },
    TooManyValues {},
    TakesSnapshot {
        index: i64,
        sum: i64,
        has_values: bool,
        place: Option<SourceLocation>,
    },
    Restores {
        sum: i64,
        is_saved: bool,
    },
    State {
        text: String,
        #[serde(default)]
        tables: Vec<(String, String)>,
    },
    Waits(Wait),
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Invoked {
    pub operation: u64,
    pub clerk: u32,
    pub method: String,
    pub args: Vec<Json>,
    /// The test's line, such as `test_test.go:14`.
    pub from: String,
    /// Whether the Test function's own goroutine has made the call.
    pub is_main: bool,
    pub network: u32,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Stored {
    pub field: String,
    pub key: String,
    /// None if the key was removed.
    pub text: Option<String>,
    /// Whether the text was appended to the previous value.
    #[serde(default)]
    pub extends: bool,
    /// Whether the field holds the key several times, with different values.
    #[serde(default)]
    pub has_copies: bool,
    /// Whether another goroutine than the reader of `applyCh` has made the change. A search does not say.
    #[serde(default)]
    pub is_by_other: bool,
    pub place: Option<SourceLocation>,
}

/// A goroutine at the moment of the failure.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Wait {
    pub goroutine: u64,
    /// The test's operation that it runs, or the RPC that it handles. 0 stands for none.
    pub operation: u64,
    pub call: u64,
    pub state: String,
    /// In µs.
    pub waited: u64,
    /// Whether it reads `applyCh`.
    pub is_applier: bool,
    /// Whether Raft waits to send it another message. A recording does not say.
    #[serde(skip)]
    pub has_unread: Option<bool>,
    /// If it waits for a lock, the goroutine that holds the lock and the line that took it.
    pub holder: Option<u64>,
    pub taken_at: Option<SourceLocation>,
    pub place: Option<SourceLocation>,
}

/// An RPC to the service above Raft.
#[derive(Clone, Deserialize)]
pub struct ServiceRequest {
    pub call: u64,
    pub method: String,
    pub server: String,
    pub group: Option<u32>,
    pub peer: Option<u8>,
    pub args: Json,
    /// The test's operation that has sent it, or 0.
    #[serde(default)]
    pub operation: u64,
    /// The keys whose data it carries.
    #[serde(default)]
    pub keys: Vec<String>,
    pub line: Option<SourceLocation>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum FieldKind {
    /// One flag or text. No driver reports a single number, since that may be a counter which no snapshot needs.
    #[default]
    Single,
    /// The items of a map or a list.
    Table,
    /// A table that has texts under the test's keys.
    Store,
    /// A table that the driver cannot read.
    Unreadable,
}

/// What a field holds. The default stands for an empty one.
#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
pub struct Content {
    pub kind: FieldKind,
    /// The number of its values.
    pub size: usize,
    /// A checksum of those values, with their keys.
    pub sum: u64,
}

/// The size and the items of a map in a service, as texts. A large one has no items.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Table {
    pub size: usize,
    pub items: Vec<(String, String)>,
}
