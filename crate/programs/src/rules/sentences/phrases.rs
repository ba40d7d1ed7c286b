//! Parts of the sentences in `Kind::describe`.

use crate::engine::message::Names;
use crate::engine::process::Cause;
use crate::observe::state::LogEnd;
use crate::raft::NodeId;

use super::words::{answered, short};

/// Continues "whose log".
pub fn log_end(LogEnd { term, length }: LogEnd) -> String {
    match term {
        Some(term) => format!("ends with entry {length} of term {term}"),
        None => "is empty".into(),
    }
}

pub fn answer_to_get(who: &str, key: &str, read: &str) -> String {
    format!("{who} answers get {} with {}", short(key), answered(read))
}

/// What the peers have failed to do after the faults, and where each of them stands.
pub fn after_recovery(terms: &[i64], leaders: &[NodeId], applied: Option<&[i64]>, names: &Names) -> String {
    let list = |numbers: &[i64]| Vec::from_iter(numbers.iter().map(i64::to_string)).join(", ");
    let leaders = Vec::from_iter(leaders.iter().map(|&id| names.of(id))).join(" and ");
    let leaders = if leaders.is_empty() { "nobody" } else { &leaders };
    let states = format!("GetState reports terms {}, and {leaders} as leader.", list(terms));

    match applied {
        Some(applied) => format!(
            "no new command is applied by all of them. {states} They have applied up to {}.",
            list(applied)
        ),
        None => format!("they do not agree on one leader. {states}"),
    }
}

/// Follows the sentence of a failure, so it begins with a space.
pub const fn about_cause(cause: Cause) -> &'static str {
    match cause {
        Cause::Python2 => " This program is written for Python 2, and the playground runs Python 3.",
        Cause::UnixSocket => {
            " This program is written for the course’s Unix socket of 2021 and before. The playground speaks the \
             later protocol: UDP, started as PROGRAM PORT ID OTHER_ID…"
        }
        Cause::Memory | Cause::Trespass | Cause::Unsupported | Cause::Harness | Cause::Syntax => "",
    }
}
