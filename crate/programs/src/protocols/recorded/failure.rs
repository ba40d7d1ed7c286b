//! What a failed test has said, in Raft's terms.

use serde::Deserialize;

use crate::engine::process::SourceLocation;
use crate::report::words::narrow_margin;
use crate::rules::finding::Goroutine;

use super::messages::{TesterError, tester_error_in};

#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct TestFailure {
    pub kind: FailureKind,
    /// The test's message, or the text of the panic.
    pub message: String,
    /// The line that panics or loops, or the later access of a data race.
    #[serde(default)]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub place: Option<SourceLocation>,
    /// The earlier access of a data race: what it was, as a clause, and its line.
    #[serde(default)]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub also: Option<(String, SourceLocation)>,
    /// After a hang, the test's own goroutine or one that waits for a lock.
    #[serde(default)]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub blocked: Option<BlockedGoroutine>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct BlockedGoroutine {
    pub goroutine: Goroutine,
    pub runs_test: bool,
    #[serde(default)]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    pub lock: Option<BlockingLock>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct BlockingLock {
    pub taken_at: SourceLocation,
    pub holder: LockHolder,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum LockHolder {
    /// The goroutine that now waits for the lock.
    Same,
    Ended,
    Waits(Goroutine),
    /// It is no longer in the student's code.
    Elsewhere,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum FailureKind {
    Message,
    Panic,
    Race,
    Hang,
    BusyLoop,
}

/// What the test has seen, or has waited for in vain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Symptom {
    TwoLeaders {
        term: i64,
    },
    CommandsDiffer {
        index: i64,
        /// The server that has just applied its command, and the one that the test compares it with.
        servers: Option<(i64, i64)>,
    },
    OutOfOrder {
        server: i64,
        index: i64,
    },
    BadSnapshot,
    CommitWithoutMajority,
    /// A server that is cut off from the majority says that it leads.
    LeaderWithoutMajority {
        server: i64,
    },
    /// With the command, if the message names it.
    NoAgreement {
        command: Option<String>,
    },
    NoLeader,
    TooManyRpcs,
    StateTooLarge,
    /// The whole test, or the average operation, took too long.
    TooSlow,
    /// A clerk's call or the test itself never ended.
    Unfinished,
    Other,
}

/// What a message of the key-value and sharded labs is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Topic {
    Key(String),
    /// A value that was appended, such as "x 0 3 y".
    Value(String),
    Shard(i64),
}

/// The text between two markers.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(start)?;
    Some(rest.split_once(end)?.0)
}

/// The whole number that directly follows a marker.
fn number_after(text: &str, marker: &str) -> Option<i64> {
    text.match_indices(marker).find_map(|(at, _)| {
        let rest = &text[at + marker.len()..];
        let end = rest.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(rest.len());
        rest[..end].parse().ok()
    })
}

impl TestFailure {
    pub fn symptom(&self) -> Symptom {
        match self.kind {
            FailureKind::Message => symptom_in(&self.message).unwrap_or(Symptom::Other),
            FailureKind::Hang => Symptom::Unfinished,
            FailureKind::Panic | FailureKind::Race | FailureKind::BusyLoop => Symptom::Other,
        }
    }

    /// The speed test says "Operations completed too slowly 33.57ms/op > 33.333333ms/op".
    pub fn narrow_margin(&self) -> Option<String> {
        let millis_after = |marker| between(&self.message, marker, "ms/op")?.parse().ok();
        narrow_margin(millis_after("too slowly ")?, millis_after("/op > ")?)
    }

    pub fn topic(&self) -> Option<Topic> {
        if self.kind != FailureKind::Message {
            return None;
        }
        let text = &self.message;
        if let Some(value) = between(text, " element ", " in Append result") {
            return Some(Topic::Value(value.into()));
        }
        let markers = [
            ("Get(", "): expected"),
            ("Get(", ") returns"),
            (", key ", ", wanted"),
            ("Get \"", "\" err"),
            ("Put ", " ver "),
        ];
        if let Some(key) = markers.iter().find_map(|(start, end)| between(text, start, end)) {
            return Some(Topic::Key(key.into()));
        }
        number_after(text, "shard ").map(Topic::Shard)
    }
}

fn symptom_in(text: &str) -> Option<Symptom> {
    Some(match tester_error_in(text)? {
        TesterError::TwoLeaders => Symptom::TwoLeaders { term: number_after(text, "term ")? },
        TesterError::OutOfOrder => {
            let index = number_after(text, ", got ").or_else(|| number_after(text, "out of order "))?;
            Symptom::OutOfOrder { server: number_after(text, "server ")?, index }
        }
        TesterError::CommandsDiffer => Symptom::CommandsDiffer {
            index: number_after(text, "index=").or_else(|| number_after(text, "index "))?,
            servers: number_after(text, "server=").zip(number_after(text, "!= server=")),
        },
        TesterError::BadSnapshot => Symptom::BadSnapshot,
        TesterError::CommitWithoutMajority => Symptom::CommitWithoutMajority,
        TesterError::NoAgreement => {
            Symptom::NoAgreement { command: between(text, "one(", ") failed").map(String::from) }
        }
        TesterError::NoLeader | TesterError::UnstableTerm => Symptom::NoLeader,
        TesterError::UnexpectedLeader => {
            Symptom::LeaderWithoutMajority { server: number_after(text, "but ")? }
        }
        TesterError::TooManyRpcs => Symptom::TooManyRpcs,
        TesterError::StateTooLarge => Symptom::StateTooLarge,
        TesterError::TooSlow => Symptom::TooSlow,
        TesterError::Unfinished => Symptom::Unfinished,
        TesterError::ApplyError | TesterError::WrongAnswer => Symptom::Other,
    })
}
