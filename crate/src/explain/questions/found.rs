//! Explains the result of a get that went through the log.

use crate::explain::answer::Reason;
use crate::explain::evidence::case::Case;
use crate::explain::words::request_text;
use crate::kv::{Command, Op, Text};
use crate::raft::{LogIndex, NodeId, Payload};
use crate::sim::{ClientOperation, Reply};

use super::effect::is_done_in_session;

/// A get's result depends on its position in the log, not on who asked first.
pub(super) fn found(case: Case<'_>, operation: &ClientOperation, by: NodeId) -> Option<Reason> {
    let (Op::Get { key }, Some((_, _, Reply::Ok(Some(value))))) = (&*operation.op, &operation.answer) else {
        return None;
    };
    let (log, read_at) = (case.cluster.replica(by)?.log(), operation.entry);
    let write = |index: LogIndex| match &log.entry(index)?.payload {
        Payload::Command(command) => {
            let Command { op, header } = Command::decode(command).ok()?;
            let writes = op.key() == Some(key) && op.is_write();
            writes.then_some(Write { index, op, in_session: header.is_some() })
        }
        Payload::Internal(_) => None,
    };
    let before = (log.base().next().0..read_at.0).rev().filter_map(|index| write(LogIndex(index)));
    let before = last_to_take_effect(case, before, log.base()).filter(|(_, made)| made == value);
    let before = before.map(|(write, _)| format!("after {write}, which it read"));
    let after = (read_at.next().0..=log.last_index().0).find_map(|index| write(LogIndex(index)));
    let after = after.map(|write| format!("before {write}"));
    let stands: Vec<String> = before.into_iter().chain(after).collect();
    (read_at > LogIndex::ZERO && !stands.is_empty())
        .then(|| Reason::of(format!("It is in the log at index {read_at}, {}.", stands.join(", and "))))
}

/// A command that may change the value of the key.
struct Write {
    index: LogIndex,
    op: Op,
    in_session: bool,
}

impl std::fmt::Display for Write {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "{} at {}", request_text(&self.op), self.index)
    }
}

/// The last write before a get that took effect, and the value that it wrote. The writes come newest first. A
/// compare-and-set must find its expected value, and a command of a session takes effect once (§8).
fn last_to_take_effect(
    case: Case<'_>,
    writes: impl Iterator<Item = Write>,
    base: LogIndex,
) -> Option<(Write, Text)> {
    let is_done = |write: &Write| !write.in_session || is_done_in_session(case, write.index);
    let depends = |write: &Write| match write.op {
        Op::CompareAndSet { .. } => true,
        Op::Put { .. } | Op::Delete { .. } | Op::Get { .. } | Op::OpenSession { .. } | Op::Call { .. } => {
            false
        }
    };
    // Collect back to the last write that does not depend on an earlier one.
    let mut newest = Vec::new();
    for write in writes.filter(is_done) {
        newest.push(write);
        if !newest.last().is_some_and(depends) {
            break;
        }
    }
    // The value before the first of them is compacted.
    if base > LogIndex::ZERO && newest.last().is_none_or(depends) {
        return None;
    }
    newest.into_iter().rev().fold(None, |last, write| {
        let found = last.as_ref().map_or("", |(_, value): &(Write, Text)| value.as_str());
        let made = match &write.op {
            Op::Put { value, .. } => value.clone(),
            Op::CompareAndSet { expect, value, .. } if expect.as_str() == found => value.clone(),
            Op::Delete { .. } => Text::from(""),
            Op::CompareAndSet { .. } | Op::Get { .. } | Op::OpenSession { .. } | Op::Call { .. } => {
                return last;
            }
        };
        Some((write, made))
    })
}
