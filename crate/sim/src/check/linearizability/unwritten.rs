//! Finds a value that was read before anyone can have written it. The key must have had it from the start.

use std::collections::{BTreeMap, BTreeSet};

use crate::kv::Text;
use crate::raft::Micros;

use super::history::{Call, History, OperationOutcome};
use super::timeline::Task;
use super::values::START;

/// The value that a key must have had at first: the first one read that nobody had tried to write by then. The tasks
/// are in timeline order, and the first `answers` of them are answered.
///
/// With appends, only the first value read is examined, without the pieces that may have been appended to it.
pub(super) fn unwritten(tasks: &[Task], answers: usize, history: &History) -> Option<Text> {
    let written = Written::of(tasks, history);
    let mut found =
        tasks[..answers].iter().filter(|task| task.step.needs().is_some_and(|value| value != START));
    let value_found = |task: &Task| {
        let operation = &history.operations[task.operation];
        let value = match (&operation.call, &operation.outcome) {
            (Call::Get, OperationOutcome::Ok(result)) => result.as_deref(),
            (Call::CompareAndSet { expected, .. }, _) => expected.as_deref(),
            _ => None,
        }?;
        let by = task.answered?;
        let value = written.without_pieces(value, by);
        let is_known = value.is_empty() && !written.pieces.is_empty() || written.is_there(value, by);
        (!is_known).then(|| value.into())
    };
    if written.pieces.is_empty() { found.find_map(value_found) } else { found.next().and_then(value_found) }
}

/// The values and pieces that were written, with the times when that was requested.
struct Written<'a> {
    values: BTreeMap<&'a str, Micros>,
    pieces: Vec<(&'a str, Micros)>,
}

impl<'a> Written<'a> {
    fn of(tasks: &[Task], history: &'a History) -> Self {
        let mut written = Self { values: BTreeMap::new(), pieces: Vec::new() };
        for task in tasks.iter().filter(|task| !task.step.looks_only()) {
            match &history.operations[task.operation].call {
                Call::Put(value) | Call::CompareAndSet { value, .. } => {
                    let first = written.values.entry(value).or_insert(task.invoked);
                    *first = task.invoked.min(*first);
                }
                Call::Append(piece) if !piece.is_empty() => written.pieces.push((piece, task.invoked)),
                Call::Append(_) | Call::Get | Call::Delete => {}
            }
        }
        written
    }

    fn is_there(&self, value: &str, by: Micros) -> bool {
        self.values.get(value).is_some_and(|&asked| asked <= by)
    }

    /// The value without the pieces appended to it. Each append accounts for one piece.
    fn without_pieces<'b>(&self, mut value: &'b str, by: Micros) -> &'b str {
        let mut left: BTreeMap<&str, usize> = BTreeMap::new();
        for (piece, _) in self.pieces.iter().filter(|&&(_, asked)| asked <= by) {
            *left.entry(piece).or_default() += 1;
        }
        let lengths: BTreeSet<usize> = left.keys().map(|piece| piece.len()).collect();
        while !self.is_there(value, by) {
            let shorter = lengths.iter().rev().find_map(|&length| {
                let (before, piece) = value.split_at_checked(value.len().checked_sub(length)?)?;
                let times = left.get_mut(piece).filter(|times| **times > 0)?;
                *times -= 1;
                Some(before)
            });
            let Some(shorter) = shorter else { break };
            value = shorter;
        }
        value
    }
}
