//! A clerk returns something else than its replies allow.

use crate::rules::key_value::Wrong;
use crate::service::answer::Access;
use crate::service::bodies::{go_text, has_text, leaves, text_of};
use crate::service::diagnosis::Blame;
use crate::service::key::KeyTrace;
use crate::service::log::{ReplyOutcome, Rpc};
use crate::service::names;
use crate::service::story::Mistake;

use super::{line, worded};

fn of_clerk(wrong: Wrong, access: Access<'_>) -> Mistake<'_> {
    let place = access.operation.returned.as_ref().and_then(|one| one.place.as_deref());
    let blame = Blame::new(wrong, access.op.clerk, line(place));
    let diagnosis = worded(blame, &access.operation.clerk(), &[access]);
    Mistake::about(access, diagnosis.with_line(format!("returns {}", access.result()), place))
}

/// The clerk has returned although every attempt was lost or rejected, or has returned something else than its reply.
pub(super) fn not_from_reply<'a>(trace: &KeyTrace<'a>, access: Access<'a>) -> Option<Mistake<'a>> {
    let attempts = trace.log.attempts(access.operation);
    let has_result = access.operation.returned.as_ref().is_some_and(|one| one.is_ok() || one.is_refusal());

    // We may not have recognized the RPC that carries the operation: among those to the controller, or from a goroutine.
    let period = access.operation.began..access.operation.ended;
    let may_be_own = |rpc: &Rpc| rpc.request.operation == 0 && period.contains(&rpc.sent);
    let may_miss_attempts =
        || trace.log.is_sharded() || trace.log.rpcs.is_empty() || trace.log.rpcs.values().any(may_be_own);
    if !has_result || attempts.is_empty() && may_miss_attempts() {
        return None;
    }

    let heard = Vec::from_iter(attempts.into_iter().filter(|rpc| rpc.is_heard && rpc.reply.is_some()));
    if heard.iter().any(|rpc| !rpc.is_rejected() && !contradicts(trace, access, rpc)) {
        return None;
    }
    let reply = heard.last().and_then(|rpc| rpc.reply.as_ref()).map(|one| go_text(&one.body));
    Some(of_clerk(Wrong::NotFromReply { op: access.op.clone(), reply }, access))
}

/// Whether a reply certainly says something else than the clerk has returned.
fn contradicts(trace: &KeyTrace<'_>, access: Access<'_>, rpc: &Rpc) -> bool {
    let Some(reply) = &rpc.reply else { return false };
    let result = names::result_in(&reply.body);
    if trace.has_versions && access.is_write() {
        // A clerk may turn ErrVersion into OK after it has read its own value, but that takes another RPC.
        let is_last = access.operation.rpcs.last() == Some(&rpc.request.call);
        return result.is_some() && !has_text(&reply.body, access.error()) && is_last;
    }
    let read = access.read();
    let has_read = !read.is_empty() && has_text(&reply.body, read);
    if access.is_write() || has_read {
        return false;
    }

    // A reply may hide its value in bytes, so it has to show another one, or other replies have to show theirs.
    let texts = Vec::from_iter(leaves(&reply.body).into_iter().filter_map(|(_, value)| text_of(value)));
    let written = trace.writes().map(|write| write.op.value.as_str()).filter(|value| !value.is_empty());
    let is_value = |text: &&str| {
        written.clone().any(|value| text.starts_with(value))
            && written.clone().any(|value| text.ends_with(value))
    };
    let has_other_value = texts.iter().any(is_value);
    let shows_value = |other: &Access<'_>| {
        let reply = trace.accepted(*other).and_then(|rpc| rpc.reply.as_ref());
        !other.read().is_empty() && reply.is_some_and(|reply| has_text(&reply.body, other.read()))
    };
    has_other_value || !read.is_empty() && trace.accesses.iter().any(shows_value)
}

/// A Put has returned `ErrVersion`, and its value is in the key all the same.
pub(super) fn rejected_but_applied<'a>(trace: &KeyTrace<'a>) -> Option<Mistake<'a>> {
    let answer = trace.answer;
    let is_concerned = |put: Access<'_>| {
        let made = put.op.version.map(|version| version.saturating_add(1));
        put.op.version == answer.op.version
            || answer.op.version == made
            || answer.version_after() == made && answer.read() == put.op.value
    };
    let mut rejected = trace.writes().filter(|&put| put.error() == "ErrVersion" && is_concerned(put));
    rejected.find_map(|put| {
        let attempts = trace.log.attempts(put.operation);
        let (_, earlier) = attempts.split_last()?;
        let mut effect = trace.effects(put).first().map(|one| one.index());
        if trace.changes.is_empty() && !trace.log.is_sharded() && is_without_rival(trace, put) {
            effect = attempts.last()?.request.group.and_then(|group| trace.index_of(put, group));
        }
        let is_read = trace.accesses.iter().any(|one| one.read() == put.op.value);
        let is_applied = trace.is_distinct(put) && (effect.is_some() || is_read);
        // Without Raft there is no store to watch, but the reply that got lost says enough.
        let lost_success = earlier.iter().find(|rpc| rpc.outcome() == ReplyOutcome::Success);
        let mut indexes = earlier.iter().filter_map(|rpc| Some(rpc.proposal.as_ref()?.index));
        let is_last_one = effect.is_some()
            && attempts.last()?.proposal.as_ref().map(|one| one.index) == effect
            && !indexes.any(|index| Some(index) == effect);
        if lost_success.is_none()
            && (!is_applied || is_last_one || !earlier.iter().any(|rpc| rpc.is_handled()))
        {
            return None;
        }
        let index = effect.or_else(|| Some(lost_success?.proposal.as_ref()?.index));
        let mut mistake =
            of_clerk(Wrong::MaybeDue { write: put.op.clone(), index, tries: attempts.len() }, put);
        let last = attempts.last()?;
        if earlier.iter().any(|rpc| rpc.request.group != last.request.group) {
            mistake.diagnosis.facts.push(
                "The attempts went to different groups, so the clerk has to remember them across groups."
                    .into(),
            );
        }
        mistake.diagnosis.add_line("sends each attempt", last.request.line.as_ref());
        Some(mistake)
    })
}

/// Whether no other Put expects the same version.
fn is_without_rival(trace: &KeyTrace<'_>, put: Access<'_>) -> bool {
    !trace.writes().any(|other| other != put && other.op.version == put.op.version)
}
