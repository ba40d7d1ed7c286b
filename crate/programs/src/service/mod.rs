//! Diagnoses a key-value, `rsm` or sharded service. `search` and `test` each fill a [`log::ServiceLog`], and share all
//! that follows from it.
//!
//! The lab fixes only the clerk's methods. So the history comes from those, and RPCs, commands and stores are matched by
//! the keys and values that they hold. A mistake gets a name only if the run shows it happen.
//!
//! - [`events`], [`log`], [`bodies`]: what the service did, and how to read its messages.
//! - [`names`]: every guess from a name that the student has chosen.
//! - [`replies`], [`identity`]: what a reply means, and which fields identify a request.
//! - [`linearizable`], [`answer`], [`key`]: the first impossible answer, and all that happened to its key.
//! - [`mistakes`], [`story`]: why that answer is wrong, and the lines that tell it.
//! - [`write_path`]: where a replay has seen the write that the answer lacks.
//! - [`fields`], [`restores`]: which of a server's fields are replicated, and which of them a snapshot has lost.
//! - [`waits`], [`trimming`]: why a call does not return, and why a log is not trimmed.
//! - [`leads`]: what a service does wrong before any answer shows it.
//! - [`diagnosis`]: the result of each of these.

mod answer;
pub mod bodies;
pub mod diagnosis;
pub mod events;
pub mod fields;
mod identity;
pub mod key;
pub mod leads;
pub mod linearizable;
pub mod log;
mod mistakes;
pub mod names;
pub mod replies;
pub mod restores;
pub mod story;
pub mod trimming;
pub mod waits;
pub mod write_path;

use crate::rules::key_value::ClerkOp;

use diagnosis::Diagnosis;
use log::ServiceLog;

/// The first answer that no order of the operations explains.
pub struct WrongAnswer {
    pub op: ClerkOp,
    /// What the operation has returned.
    pub result: String,
    /// The peer that has answered it, if any has.
    pub peer: Option<u8>,
    pub diagnosis: Diagnosis,
}

pub struct Answers {
    pub wrong: Option<WrongAnswer>,
    /// How many operations were checked, if all their answers are possible.
    pub linearizable: Option<usize>,
}

/// Checks the history of one key, or of all keys.
pub fn check_answers(log: &mut ServiceLog, only_key: Option<&str>) -> Answers {
    let checked = answer::check(log, only_key);
    let Some(impossible) = checked.first_impossible else {
        return Answers { wrong: None, linearizable: checked.linearizable };
    };
    let number = impossible.operation.invoked.operation;

    replies::decode(log);
    let trace = key::KeyTrace::new(log, number);
    let wrong = trace.map(|trace| WrongAnswer {
        op: trace.answer.op.clone(),
        result: trace.answer.result(),
        peer: trace.accepted(trace.answer).and_then(|rpc| rpc.request.peer),
        diagnosis: story::describe(&trace, mistakes::find(&trace)),
    });
    Answers { wrong, linearizable: None }
}
