//! An answer lacks a write. This file tries each reason for that, and has those in which no store ever had the write.

use crate::engine::process::SourceLocation;
use crate::report::title::Title;
use crate::rules::key_value::{Hint, Wrong};
use crate::service::answer::Access;
use crate::service::diagnosis::{Blame, Diagnosis};
use crate::service::key::{Change, KeyTrace};
use crate::service::story::Mistake;
use crate::service::{identity, names};
use crate::show::facts::RunFilter;

use super::clerks::not_from_reply;
use super::early_replies::premature_reply;
use super::stale_reads::{read_too_early, stale_read};
use super::undone_writes::{dropped, dropped_before_move, overwritten};
use super::{Answering, line, lost, moves, reply_line, worded};

pub(super) fn missing_write<'a>(
    trace: &KeyTrace<'a>,
    write: Access<'a>,
    answering: Answering<'_>,
) -> Option<Mistake<'a>> {
    let effect = trace.effects(write).first().copied();
    if effect.is_none_or(|effect| effect.when > trace.answer.operation.began) && write.success().is_some() {
        let found = not_from_reply(trace, write).or_else(|| premature_reply(trace, write));
        if let Some(found) =
            found.or_else(|| never_stored(trace, write, answering).filter(|_| effect.is_none()))
        {
            return Some(found);
        }
    }
    // Unless the store explains the answer, the rest would blame the wrong line.
    let stored = |when| trace.stored_at(answering.server, when).unwrap_or_default();
    let is_complete = [trace.accepted(trace.answer)?.sent, answering.when]
        .into_iter()
        .all(|when| trace.reflects(stored(when), write));
    if is_complete {
        return None;
    }
    stale_read(trace, write, answering)
        .or_else(|| premature_reply(trace, trace.answer))
        .or_else(|| overwritten(trace, write, answering))
        .or_else(|| dropped_before_move(trace, write, answering))
        .or_else(|| moves::find(trace, write, answering))
        .or_else(|| dropped(trace, write, answering))
        .or_else(|| read_too_early(trace, write, answering))
        .or_else(|| lacks_delivered_write(trace, write, answering))
}

/// The answering server has received the write, and no other finding says where it went.
fn lacks_delivered_write<'a>(
    trace: &KeyTrace<'a>,
    write: Access<'a>,
    Answering { server, when }: Answering<'_>,
) -> Option<Mistake<'a>> {
    let log = trace.log;
    let index = trace.index_of(write, server.group);

    // Without the store, only a Get that went through the log shows what the server holds.
    let lacks_it = if trace.changes.is_empty() {
        !trace.answer.is_write() && log.was_applied(trace.accepted(trace.answer)?)
    } else {
        !trace.reflects(trace.stored_at(server, when).unwrap_or_default(), write)
    };
    if !lacks_it || log.is_sharded() || server.index_at(when) <= index {
        return None;
    }
    if let Some(mistake) = same_ids(trace, write, index).filter(|_| trace.changes.is_empty()) {
        return Some(mistake);
    }
    let diagnosis = worded(lost(trace, write, server, index), &log.server_name(server), &[write]);
    Some(Mistake::about(write, diagnosis.with_line("replies", trace.accepted(write).and_then(reply_line))))
}

/// A write is lost, and another one was sent with its IDs.
fn same_ids<'a>(trace: &KeyTrace<'a>, write: Access<'a>, index: Option<i64>) -> Option<Mistake<'a>> {
    if trace.has_versions {
        return None;
    }
    let (twin, ids) = identity::twin(trace.log, write)?;
    let place = trace.log.attempts(write.operation).first()?.request.line.as_ref();
    let which = if twin.began < write.operation.began { "The earlier" } else { "The concurrent" };
    let fact = format!("{which} {} by {} also had {ids}.", twin.call_text(), twin.clerk());

    let wrong = Wrong::Lost { write: write.op.clone(), index };
    let hints = vec![Hint::EqualIds { other: twin.op.clone()?, ids }];
    let blame = Blame { hints, ..Blame::new(wrong, write.op.clerk, line(place)) };
    let advice = "Each clerk needs an ID of its own, and each of its writes a new number (§8).";
    let diagnosis = Diagnosis { advice, facts: vec![fact], ..worded(blame, "", &[write]) };
    Some(Mistake::about(write, diagnosis.with_line("sends the same IDs again", place)))
}

/// A write was reported as successful, and no store ever had it.
fn never_stored<'a>(
    trace: &KeyTrace<'a>,
    write: Access<'a>,
    answering: Answering<'_>,
) -> Option<Mistake<'a>> {
    let (log, rpc) = (trace.log, trace.accepted(write)?);
    let sees_store = !trace.changes.is_empty()
        || !log.stored.is_empty() && !log.stored.contains_key(&write.op.key) && log.stored.len() < 100;
    let has_write = |one: &Change<'_>| one.is_since(write) && one.value().contains(&write.op.value);
    if !sees_store || trace.changes.iter().any(has_write) {
        return None;
    }
    let who = log.receiver_name(rpc);
    let headline = format!("{who} reports {} as successful, but no server ever stores it.", write.text());
    let index = rpc.request.group.and_then(|group| trace.indexes(write, group).first().copied());
    if let Some(mut mistake) = same_ids(trace, write, index) {
        mistake.diagnosis.headline = headline;
        return Some(mistake);
    }

    let advice = "A server may only report success for a write that has taken effect.";
    let mut diagnosis = Diagnosis { advice, ..Diagnosis::new(Title::WriteLost.text(), headline) }
        .of_kind(lost(trace, write, answering.server, index));
    // A group rightly skips a write for another's shard, and its reply may say so in a code that we do not know.
    if log.is_sharded() && names::result_in(&rpc.reply.as_ref()?.body).is_none() {
        diagnosis.layer = None;
    }
    if rpc.proposal.is_some() {
        let usual = trace
            .changes
            .iter()
            .rfind(|one| one.is_by_command() && !one.is_by_shard() && one.after.is_some());
        diagnosis.add_line("stored other writes, but not this one", usual.and_then(|one| one.place));
        diagnosis.skipped = skipped_store(trace, write);
    }
    Some(Mistake::about(write, diagnosis.with_line("replies", rpc.reply.as_ref()?.place.as_ref())))
}

/// The line that stores writes of this kind, and the time from this write's delivery to its reply.
fn skipped_store(trace: &KeyTrace<'_>, write: Access<'_>) -> Option<(SourceLocation, RunFilter)> {
    let rpc = trace.accepted(write)?;
    let server = trace.log.handler_of(rpc)?;

    // A later copy of the command is rightly skipped.
    let delivered = server.command_at(*trace.indexes(write, server.group).first()?)?.when;
    let replied = rpc.reply.as_ref()?.when;
    if !(rpc.sent..replied).contains(&delivered) {
        return None;
    }

    let mut alike = trace.writes().rev().filter(|other| other.op.verb == write.op.verb);
    let place = alike.find_map(|other| trace.effects(other).first()?.place)?;

    let replica = Some(trace.log.server_name(server));
    Some((place.clone(), RunFilter { replica, from: Some(delivered.at.0), to: Some(replied.at.0) }))
}
