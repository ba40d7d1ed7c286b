//! The one table of what MIT's testers print when a test fails. The testers of 2020 to 2026 use the same messages.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TesterError {
    TwoLeaders,
    OutOfOrder,
    CommandsDiffer,
    BadSnapshot,
    /// Any other message of the goroutine that reads `applyCh`.
    ApplyError,
    CommitWithoutMajority,
    /// A clerk got an answer that no order of the operations explains.
    WrongAnswer,
    NoAgreement,
    NoLeader,
    UnexpectedLeader,
    UnstableTerm,
    TooManyRpcs,
    StateTooLarge,
    TooSlow,
    Unfinished,
}

/// The first row that matches counts. "…" stands for any text.
///
/// These look like wrong answers, but a correct service that is slow can get them, so they have no row:
///
/// - "Reliable: Wrong number of puts" and "Get(1) returns (1, 2) != (1, 1)", if a retry ends in `ErrMaybe`.
/// - "Dec's in minority completed" if `Submit` gives up early, and "Submit 7 in minority completed" if it only calls
///   `Start` after the partition has healed.
const MESSAGES: [(TesterError, &[&str]); 15] = [
    (TesterError::TwoLeaders, &["(>1) leaders"]),
    (TesterError::OutOfOrder, &["apply out of order"]),
    (TesterError::CommandsDiffer, &["commit index=", "committed values"]),
    (
        TesterError::BadSnapshot,
        &["snapshot doesn't match", "snapshot decode error", "snapshot Decode() error", "nil snapshot"],
    ),
    (TesterError::ApplyError, &["apply error"]),
    (TesterError::CommitWithoutMajority, &["committed but no majority"]),
    (
        TesterError::WrongAnswer,
        &[
            "history is not linearizable",
            "get wrong value",
            "Get(…): expected",
            " in Append result",
            "Put in minority completed",
            "Get in minority completed",
            "Unreliable: Wrong number of puts",
            " puts on server",
            "skipped puts … on server",
        ],
    ),
    (TesterError::NoAgreement, &["failed to reach agreement", " decided for index "]),
    (TesterError::NoLeader, &["expected one leader"]),
    (TesterError::UnexpectedLeader, &["expected no leader"]),
    (TesterError::UnstableTerm, &["servers disagree on term", "term changed too often"]),
    (TesterError::TooManyRpcs, &["too many RPC", "too many or few RPC"]),
    (TesterError::StateTooLarge, &["Log size too large", "logs were not trimmed", "RaftStateSize()"]),
    (TesterError::TooSlow, &["took longer than", "too slowly"]),
    (
        TesterError::Unfinished,
        &[
            "did not complete",
            "didn't complete",
            "didn't finish",
            "didn't return",
            "didn't stop",
            "took too long",
            " completions; got",
        ],
    ),
];

pub fn tester_error_in(text: &str) -> Option<TesterError> {
    let row = MESSAGES.iter().find(|(_, patterns)| patterns.iter().any(|pattern| contains(text, pattern)));
    row.map(|&(error, _)| error)
}

fn contains(text: &str, pattern: &str) -> bool {
    let mut rest = text;
    for part in pattern.split('…') {
        let Some((_, after)) = rest.split_once(part) else { return false };
        rest = after;
    }
    true
}
