//! Names the mistake behind an impossible answer. [`find`] has the order of the detectors, and each file one kind.

mod clerks;
mod duplicates;
mod early_replies;
mod lost_fields;
mod lost_writes;
mod moves;
mod stale_reads;
mod undone_writes;
mod wrong_values;

use std::rc::Rc;

use crate::engine::message::Names;
use crate::engine::process::SourceLocation;
use crate::raft::NodeId;
use crate::report::key_value::parts;
use crate::rules::key_value::{ClerkOp, Wrong};
use crate::service::answer::Access;
use crate::service::diagnosis::{Blame, Diagnosis};
use crate::service::key::KeyTrace;
use crate::service::log::{Rpc, Server, When};
use crate::service::story::Mistake;

use clerks::{not_from_reply, rejected_but_applied};
use duplicates::applied_twice;
use early_replies::premature_reply;
use lost_fields::add_lost_fields;
use lost_writes::missing_write;
use undone_writes::old_snapshot;
use wrong_values::{not_from_store, unknown, wrong_version_check};

/// The sentences of wrong answers name no replica but the one that they are about.
const NO_NAMES: &Names = &Names { replicas: Vec::new(), clients: Vec::new() };

/// The server that gave the impossible answer, and when.
#[derive(Clone, Copy)]
struct Answering<'a> {
    server: &'a Server,
    when: When,
}

pub fn find<'a>(trace: &KeyTrace<'a>) -> Mistake<'a> {
    let answering = trace.accepted(trace.answer).and_then(|rpc| {
        Some(Answering { server: trace.log.handler_of(rpc)?, when: rpc.reply.as_ref()?.when })
    });
    let mistake = not_from_reply(trace, trace.answer)
        .or_else(|| old_snapshot(trace, answering?))
        .or_else(|| rejected_but_applied(trace))
        .or_else(|| applied_twice(trace, answering))
        .or_else(|| missing_write(trace, trace.missed_write()?, answering?))
        .or_else(|| premature_reply(trace, trace.answer))
        .or_else(|| not_from_store(trace, answering?))
        .or_else(|| wrong_version_check(trace))
        .unwrap_or_else(|| unknown(trace, answering));
    add_lost_fields(trace, mistake)
}

fn line(place: Option<&SourceLocation>) -> Option<Rc<SourceLocation>> {
    place.cloned().map(Rc::new)
}

fn reply_line(rpc: &Rpc) -> Option<&SourceLocation> {
    rpc.reply.as_ref()?.place.as_ref()
}

/// A server lacks a write. It is known by the line that reported the write as successful.
fn lost(trace: &KeyTrace<'_>, write: Access<'_>, server: &Server, index: Option<i64>) -> Blame {
    let place = trace.accepted(write).and_then(reply_line);
    Blame::new(Wrong::Lost { write: write.op.clone(), index }, NodeId(server.peer), line(place))
}

/// Takes the words of the blame's kind. `accesses` are the operations that those words name.
fn worded(blame: Blame, who: &str, accesses: &[Access<'_>]) -> Diagnosis {
    let clerk_of =
        |op: &ClerkOp| accesses.iter().find(|one| one.op == op).map_or_default(|one| one.operation.clerk());
    let (title, headline, advice) = parts(&blame.wrong, who, NO_NAMES, &clerk_of);
    Diagnosis { advice, ..Diagnosis::new(title.text(), headline) }.of_kind(blame)
}
