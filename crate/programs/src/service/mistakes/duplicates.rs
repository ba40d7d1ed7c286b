//! A write takes effect twice.

use crate::engine::client_action::Verb;
use crate::engine::process::SourceLocation;
use crate::raft::NodeId;
use crate::report::key_value::hint;
use crate::report::title::Title;
use crate::report::words::seconds;
use crate::rules::finding::Explanation;
use crate::rules::key_value::{Hint, Wrong};
use crate::service::answer::Access;
use crate::service::diagnosis::{Blame, Diagnosis};
use crate::service::identity;
use crate::service::identity::ChangedField;
use crate::service::key::{Change, KeyTrace};
use crate::service::log::{ReplyOutcome, Rpc, Server};
use crate::service::story::Mistake;

use super::undone_writes::restored_since;
use super::{Answering, NO_NAMES, line, reply_line, worded};

pub(super) fn applied_twice<'a>(
    trace: &KeyTrace<'a>,
    answering: Option<Answering<'_>>,
) -> Option<Mistake<'a>> {
    if trace.has_versions {
        return version_made_twice(trace, answering?);
    }
    let (log, read) = (trace.log, trace.answer.read());
    let is_repeated = |write: &Access<'_>| {
        let value = &write.op.value;
        let is_doubled = write.op.verb == Verb::Append && read.matches(value).nth(1).is_some();
        // A Put may come back after a later write, and an Append after a Put that replaced it.
        let has_two_commands = || {
            let is_own = |one: &&&Change<'_>| {
                one.delivery.and_then(|one| one.command.as_ref()).is_some_and(|text| text.contains(value))
            };
            log.attempts(write.operation).len() > 1 && trace.effects(*write).iter().filter(is_own).count() > 1
        };
        // If an earlier round wrote the same text, only the store shows whose copies these are.
        let is_own = || {
            trace.is_distinct(*write)
                || trace.is_latest_with_its_text(*write) && trace.effects(*write).len() > 1
        };
        read.contains(value) && (is_doubled || has_two_commands() || overtakes(trace, *write)) && is_own()
    };
    let write = trace.writes().find(is_repeated)?;
    let effects = trace.effects(write);
    let is_distinct = trace.is_distinct(write);
    let is_doubling = |one: &&Change<'_>| {
        let is_later =
            is_distinct || effects.first().is_some_and(|first| one.first_applied > first.first_applied);
        write.op.verb == Verb::Append && is_later && one.value().matches(&write.op.value).nth(1).is_some()
    };
    let doubling = trace.changes.iter().find(is_doubling);
    let (Some(first), Some(again)) =
        (effects.first(), doubling.or_else(|| effects.last().copied().filter(|_| effects.len() > 1)))
    else {
        return Some(twice_without_store(trace, write, answering));
    };
    let (group, who) = (again.server.group, log.server_name(again.server));
    let mut indexes = vec![first.index(), again.index()];
    indexes.dedup();

    let changed = identity::changed_field(log, write).filter(|_| effects.len() > 1);
    let mut diagnosis = twice(trace, write, again.server, indexes, again.place, changed.as_ref());
    if !again.is_effect_of(write) {
        diagnosis.headline = format!("{who} gets a second copy of {} in its store.", write.text());
        diagnosis.advice = "A shard or a snapshot must replace the stored values.";
    } else if let Some(changed) = changed.filter(|one| one.is_id) {
        return Some(new_request(write, changed, again.place).at_change(log, again));
    } else if group != first.server.group {
        let (from, to) = (log.group_name(first.server.group), log.group_name(group));
        diagnosis.headline =
            format!("{} is applied by {from}, and after the shard's move again by {to}.", write.text());
        diagnosis.advice = "The new group must recognize the retry. Move the table of duplicates with the shard, merge it \
                            into the group's own, and check it when a command is applied (§8).";
        let arrival = trace.arrivals.iter().rfind(|one| {
            one.group == group && one.delivery.when < again.when && one.delivery.place.is_some()
        });
        diagnosis
            .add_line("runs when the shard arrives", arrival.and_then(|one| one.delivery.place.as_ref()));
    }
    diagnosis.add_line("applies the write again", again.place);
    if let Some((when, how)) = restored_since(again.server, first.when, again.when) {
        diagnosis.facts.push(format!("In between, at {}, {who} {how}.", seconds(when.at)));
    }
    let text = format!("{who} applies the write again, at index {}.", again.index());
    Some(Mistake::about(write, diagnosis).at(again.when, group, text))
}

/// Whether a Put is in the log again after a later write, which the answer lacks. Only for a store that is not seen.
fn overtakes(trace: &KeyTrace<'_>, put: Access<'_>) -> bool {
    if put.op.verb != Verb::Put || !trace.changes.is_empty() || trace.log.is_sharded() {
        return false;
    }
    // A Get that skips the log may simply be stale.
    let Some(rpc) = trace.accepted(trace.answer).filter(|rpc| rpc.proposal.is_some()) else { return false };
    let (Some(group), Some(missed)) = (rpc.request.group, trace.missed_write()) else { return false };
    let indexes = trace.indexes(put, group);
    let between = trace.index_of(missed, group);
    between.is_some() && indexes.first().copied() < between && between < indexes.last().copied()
}

/// A key has a later version than its last Put could make, and that Put or an earlier one is in the log twice.
fn version_made_twice<'a>(trace: &KeyTrace<'a>, answering: Answering<'_>) -> Option<Mistake<'a>> {
    let answer = trace.answer;
    let server = answering.server;
    let version = answer.version_after().filter(|_| !answer.is_write())?;
    let is_source = |put: &Access<'_>| {
        let made = put.op.version.map(|expected| expected.saturating_add(1));
        put.op.value == answer.read() && made < Some(version) && trace.is_distinct(*put)
    };
    let source = trace.writes().find(is_source)?;

    let is_repeated = |put: &Access<'_>| trace.indexes(*put, server.group).len() > 1;
    let put = if is_repeated(&source) {
        source
    } else {
        trace.writes().rfind(|put| is_repeated(put) && is_accepted_again(trace, *put, server))?
    };

    let place = trace.effects(put).last().and_then(|effect| effect.place);
    let diagnosis = twice(trace, put, server, trace.indexes(put, server.group), place, None);
    Some(Mistake::about(put, diagnosis.with_line("stores the write", place)))
}

/// Whether a Put's second command got a success, and no Get has shown the right version since.
fn is_accepted_again(trace: &KeyTrace<'_>, put: Access<'_>, server: &Server) -> bool {
    let first_index = trace.index_of(put, server.group);
    let is_accepted = |rpc: &&Rpc| {
        rpc.outcome() == ReplyOutcome::Success && rpc.proposal.as_ref().map(|one| one.index) > first_index
    };
    let clears_it = |get: &Access<'_>| {
        let is_between =
            get.operation.began > put.operation.ended && get.operation.ended < trace.answer.operation.ended;
        !get.is_write() && is_between
    };
    first_index.is_some()
        && trace.log.attempts(put.operation).iter().any(is_accepted)
        && !trace.accesses.iter().any(clears_it)
}

fn twice_without_store<'a>(
    trace: &KeyTrace<'a>,
    write: Access<'a>,
    answering: Option<Answering<'_>>,
) -> Mistake<'a> {
    let changed = match identity::changed_field(trace.log, write) {
        Some(changed) if changed.is_id => return new_request(write, changed, None),
        changed => changed,
    };
    let Some(Answering { server, .. }) = answering.filter(|_| !trace.log.is_sharded()) else {
        let headline = format!("The answer has the text of {} twice.", write.text());
        let mut diagnosis = Diagnosis::new(Title::WriteTwice.text(), headline);

        // Without Raft, each attempt that arrives is applied by its handler.
        let mut handled = trace.log.attempts(write.operation);
        handled.retain(|rpc| rpc.reply.is_some());
        if let [_, .., last] = handled[..]
            && trace.log.servers.is_empty()
        {
            diagnosis.facts.push(format!("The server handled {} attempts of that write.", handled.len()));
            diagnosis.advice = "A clerk must send the same IDs with each attempt, and the server must remember them \
                until no retry can come.";
            diagnosis.add_line("handles the retry", reply_line(last));
        }
        return Mistake::about(write, diagnosis);
    };
    let indexes = trace.indexes(write, server.group);
    Mistake::about(write, twice(trace, write, server, indexes, None, changed.as_ref()))
}

fn twice(
    trace: &KeyTrace<'_>,
    write: Access<'_>,
    server: &Server,
    indexes: Vec<i64>,
    place: Option<&SourceLocation>,
    changed: Option<&ChangedField<'_>>,
) -> Diagnosis {
    let wrong = Wrong::Twice { write: write.op.clone(), indexes };
    let mut blame = Blame::new(wrong, NodeId(server.peer), line(place));
    if let Some(ChangedField { first, later, .. }) = changed {
        blame.hints.push(Hint::ChangedField { first: first.clone(), later: later.clone() });
    }
    let facts = blame.hints.iter().map(|one| hint(one, NO_NAMES)).collect();
    Diagnosis { facts, ..worded(blame, &trace.log.server_name(server), &[write]) }
}

fn new_request<'a>(
    write: Access<'a>,
    changed: ChangedField<'_>,
    stored_at: Option<&SourceLocation>,
) -> Mistake<'a> {
    let ChangedField { first, later, retry, .. } = changed;
    let place = retry.request.line.as_ref();
    let wrong = Wrong::RetryIsNew { write: write.op.clone(), first, later };
    let blame =
        Blame::new(wrong, write.op.clerk, line(place)).after(Explanation::StoredAgain, line(stored_at));
    let diagnosis = worded(blame, &write.operation.clerk(), &[write]);
    Mistake::about(write, diagnosis.with_line("sends the retry", place))
}
