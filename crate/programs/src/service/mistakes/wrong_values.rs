//! An answer is wrong, although it neither lacks a write nor repeats one.

use crate::raft::NodeId;
use crate::report::key_value::quoted;
use crate::rules::key_value::{Layer, Wrong};
use crate::service::answer::Access;
use crate::service::bodies::{has_text, leaves, number_of};
use crate::service::diagnosis::{Blame, Diagnosis};
use crate::service::key::{Change, KeyTrace};
use crate::service::story::{Mistake, holding};

use super::early_replies::reply_without_command;
use super::{Answering, line, reply_line};

/// A Get's value was not in the answering server's store at any time during the call.
pub(super) fn not_from_store<'a>(
    trace: &KeyTrace<'a>,
    Answering { server, when }: Answering<'_>,
) -> Option<Mistake<'a>> {
    let (get, reply) = (trace.answer, trace.accepted(trace.answer)?.reply.as_ref()?);
    let (at_start, at_end) = (trace.stored_at(server, get.operation.began)?, trace.stored_at(server, when)?);
    let mut meanwhile = trace.changes.iter().filter(|one| one.when > get.operation.began);
    if get.is_write() || at_start == get.read() || meanwhile.any(|one| one.value() == get.read()) {
        return None;
    }

    // That an earlier attempt was applied is no excuse for a value from nowhere.
    if let Some(mistake) = reply_without_command(trace, get) {
        return Some(mistake);
    }

    let who = trace.log.server_name(server);
    let headline = format!(
        "{} returns {}, although {who}, which answered it, stores {}.",
        get.text(),
        get.result(),
        quoted(at_end)
    );
    let advice = "Follow the value from the store to the clerk. A saved reply may belong to another \
        request, and a Get that counts as a duplicate still needs its value.";
    let diagnosis = Diagnosis { advice, ..Diagnosis::new("Answer differs from the store", headline) };
    let wrong = Wrong::Unexplained { stored: Some(at_end.into()) };
    let diagnosis = diagnosis.of_kind(Blame::new(wrong, NodeId(server.peer), line(reply.place.as_ref())));
    let mut diagnosis = diagnosis.with_line("answers", reply.place.as_ref());

    // The code that applies commands decides what a duplicate gets, and the run shows that code by its stores.
    if let [first, second, ..] = trace.indexes(get, server.group)[..] {
        diagnosis
            .facts
            .push(format!("The clerk retried this Get, so the log has it at indexes {first} and {second}."));

        let is_applied_here =
            |one: &&Change<'_>| one.is_on(server) && one.when <= when && one.is_by_command();
        let last_change = trace.changes.iter().rfind(is_applied_here);
        let label = "last stored the key; check what the code around it does for a duplicate Get";
        diagnosis.add_line(label, last_change.and_then(|one| one.place));
    }

    Some(Mistake::new(diagnosis))
}

/// A server's only reply breaks the lab's rules for versions, while nothing else was happening to the key.
pub(super) fn wrong_version_check<'a>(trace: &KeyTrace<'a>) -> Option<Mistake<'a>> {
    let answer = trace.answer;
    let [rpc] = trace.log.attempts(answer.operation)[..] else { return None };
    let reply = rpc.reply.as_ref().filter(|reply| has_text(&reply.body, answer.error()))?;

    // With several servers, the one that answered may simply lack a write.
    if !trace.has_versions || !trace.log.servers.is_empty() {
        return None;
    }
    let is_settled = |put: Access<'_>| {
        let has_result = put.operation.returned.as_ref().is_some_and(|one| one.is_ok() || one.is_refusal());
        let attempts = trace.log.attempts(put.operation).len();
        put == answer || has_result && attempts == 1 && put.operation.ended < answer.operation.began
    };
    if !trace.writes().all(is_settled) {
        return None;
    }

    let earlier = trace.writes().filter(|&put| put != answer);
    let version = earlier.filter_map(Access::version_after).max().unwrap_or_default();
    let is_version_shown =
        leaves(&reply.body).iter().any(|(_, value)| number_of(value) == answer.version_after());
    let has_other_version = answer.version_after() != Some(version) && is_version_shown;
    if !answer.is_write() && answer.success().is_some() && !has_other_version {
        return None;
    }

    let state = match version {
        0 => "no Put has created that key".into(),
        _ => format!("the Puts so far have given that key version {version}"),
    };
    let headline =
        format!("The server answers {} with {}, although {state}.", answer.text(), answer.result());
    let advice = "A Put must succeed exactly if its version is the key's, and then add 1 to the stored version. A \
        missing key has version 0, and gives ErrNoKey to a Get or to a Put with another version.";
    let diagnosis = Diagnosis::new("Wrong version", headline).blaming(Layer::Service, advice);
    Some(Mistake::new(diagnosis.with_line("answers", reply.place.as_ref())))
}

pub(super) fn unknown<'a>(trace: &KeyTrace<'a>, answering: Option<Answering<'_>>) -> Mistake<'a> {
    let (answer, write) = (trace.answer, trace.missed_write());
    let despite = write.map_or_default(|write| format!(" despite the earlier {}", write.text()));
    let headline =
        format!("{} returns {}{despite}. The kind of mistake is not known.", answer.text(), answer.result());
    let mut diagnosis = Diagnosis::new("Impossible answer", headline);
    if let Some(Answering { server, when }) = answering.filter(|_| !trace.changes.is_empty()) {
        diagnosis.facts.push(format!(
            "At that moment, {} {}.",
            trace.log.server_name(server),
            holding(trace.stored_at(server, when))
        ));
        let last = trace.changes.iter().rfind(|one| one.is_on(server) && one.when < when);
        diagnosis.add_line("last changed the key, and may well be correct", last.and_then(|one| one.place));
    } else {
        diagnosis.add_line("answers, and may well be correct", trace.accepted(answer).and_then(reply_line));
    }

    // The report names no layer. A search has ruled out Raft and the clerk by now, so it takes this one.
    diagnosis.blame = answering.map(|Answering { server, when }| {
        let wrong = Wrong::Unexplained { stored: trace.stored_at(server, when).map(String::from) };
        let is_wrong = |one: &&Change<'_>| {
            let is_seen = one.value() == answer.read() || one.value() == answer.op.value;
            is_seen && one.place.is_some() && !trace.writes().any(|write| one.is_effect_of(write))
        };
        let stored_at = trace.changes.iter().find(is_wrong).and_then(|one| one.place);
        let place = stored_at.or_else(|| reply_line(trace.accepted(answer)?));
        Blame::new(wrong, NodeId(server.peer), line(place))
    });
    Mistake { write, ..Mistake::new(diagnosis) }
}
