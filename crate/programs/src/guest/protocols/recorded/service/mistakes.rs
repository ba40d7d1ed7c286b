//! Names the mistake behind an impossible answer. The kinds that need no shards are the search's, with its words.

use crate::guest::engine::client_action::Verb;
use crate::guest::engine::message::Names;
use crate::guest::protocols::kv::ids_in;
use crate::guest::report::key_value::{cut, parts, quoted};
use crate::guest::report::title::Title;
use crate::guest::report::words::seconds;
use crate::guest::rules::key_value::{ClerkOp, Layer, Wrong};
use crate::raft::Micros;
use crate::sim::ClientId;

use super::answer::Access;
use super::bodies::{go_text, has_text, says};
use super::diagnosis::Diagnosis;
use super::key::{Change, KeyTrace};
use super::log::{Rpc, Server, When};
use super::moves::{self, Answering};
use super::story::{Mistake, holding};

pub fn find<'a>(trace: &KeyTrace<'a>) -> Mistake<'a> {
    let answering = trace.accepted(trace.answer).and_then(|rpc| {
        Some(Answering { server: trace.log.handler_of(rpc)?, when: rpc.reply.as_ref()?.when })
    });
    without_reply(trace, trace.answer)
        .or_else(|| old_snapshot(trace, answering?))
        .or_else(|| rejected_but_applied(trace))
        .or_else(|| applied_twice(trace))
        .or_else(|| missing_write(trace, trace.missed_write()?, answering?))
        .or_else(|| premature_reply(trace, trace.answer))
        .or_else(|| not_from_store(trace, answering?))
        .unwrap_or_else(|| unknown(trace, answering))
}

/// `ClientId(n)` in `wrong` stands for the clerk of the nth of `accesses`.
fn by_rule(wrong: &Wrong, layer: Layer, who: &str, accesses: &[Access<'_>]) -> Diagnosis {
    let names =
        Names { replicas: Vec::new(), clients: accesses.iter().map(|one| one.operation.clerk()).collect() };
    let (title, headline, advice) = parts(wrong, who, &names);
    Diagnosis::new(title.text(), headline).blaming(layer, advice)
}

fn of_clerk<'a>(wrong: &Wrong, access: Access<'a>) -> Mistake<'a> {
    let place = access.operation.returned.as_ref().and_then(|one| one.place.as_deref());
    let diagnosis = by_rule(wrong, Layer::Clerk, &access.operation.clerk(), &[access]);
    Mistake::about(access, diagnosis.with_line(format!("returns {}", access.result()), place))
}

/// The clerk has returned, although every attempt was lost or rejected.
fn without_reply<'a>(trace: &KeyTrace<'a>, access: Access<'a>) -> Option<Mistake<'a>> {
    let attempts = trace.log.attempts(access.operation);
    let has_result = access.operation.returned.as_ref().is_some_and(|one| one.is_ok() || one.is_refusal());
    if attempts.is_empty() || !has_result || trace.accepted(access).is_some() {
        return None;
    }
    let last = attempts.iter().rfind(|rpc| rpc.is_heard).and_then(|rpc| rpc.reply.as_ref());
    Some(of_clerk(
        &Wrong::NotFromReply { op: access.op.clone(), reply: last.map(|one| go_text(&one.body)) },
        access,
    ))
}

/// A snapshot took the key back on the answering server, or on one from which it may have got its state.
fn old_snapshot<'a>(trace: &KeyTrace<'a>, answering: Answering<'_>) -> Option<Mistake<'a>> {
    let rollback = |change: &Change<'a>| {
        let snapshot = change.delivery.filter(|one| one.command.is_none() && one.index > 0)?;
        let delivered = change.server.delivered_by(snapshot.when);
        let last = delivered.iter().map(|one| one.index).max().filter(|&last| last > snapshot.index)?;
        // The damage must still be there: no command or snapshot has brought the old value back.
        let mut later = trace.changes.iter().filter(|one| one.is_on(change.server) && one.when > change.when);
        let is_repaired = later.any(|one| one.after == change.before || !one.is_by_command());
        let is_seen = change.is_on(answering.server)
            || change.server.group == answering.server.group
                && restored_since(answering.server, change.when, answering.when).is_some();
        if is_repaired || !is_seen {
            return None;
        }
        let who = trace.log.server_name(change.server);
        let diagnosis = by_rule(&Wrong::OldSnapshot { index: snapshot.index, last }, Layer::Raft, &who, &[])
            .with_line("sends the old snapshot", snapshot.place.as_ref());
        let text = format!(
            "{who} gets snapshot {} after index {last}, and then {}.",
            snapshot.index,
            holding(change.after.as_deref())
        );
        Some(Mistake::new(diagnosis).at(change.when, change.server.group, text))
    };
    let own = trace.changes.iter().filter(|one| one.is_on(answering.server)).find_map(rollback);
    own.or_else(|| trace.changes.iter().find_map(rollback))
}

/// When a server last took its state from a snapshot within a period, and how.
fn restored_since(server: &Server, from: When, to: When) -> Option<(When, &'static str)> {
    let received = server.delivered_by(to).iter().rfind(|one| one.command.is_none());
    let booted = (server.boot_index != 0).then_some((server.started, "restarts from a snapshot"));
    received.map(|one| (one.when, "receives a snapshot")).or(booted).filter(|(when, _)| *when > from)
}

/// A Put has returned `ErrVersion`, and its value is in the key all the same.
fn rejected_but_applied<'a>(trace: &KeyTrace<'a>) -> Option<Mistake<'a>> {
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
        let effect = trace.effects(put).first().map(|one| one.index());
        let is_read = trace.accesses.iter().any(|one| one.read() == put.op.value);
        let is_applied = trace.is_distinct(put) && (effect.is_some() || is_read);
        // Without Raft there is no store to watch, but the reply that got lost says enough.
        let lost_success =
            earlier.iter().find(|rpc| rpc.reply.as_ref().is_some_and(|reply| has_text(&reply.body, "OK")));
        let mut indexes = earlier.iter().filter_map(|rpc| Some(rpc.proposal.as_ref()?.index));
        let is_last_one = effect.is_some()
            && attempts.last()?.proposal.as_ref().map(|one| one.index) == effect
            && !indexes.any(|index| Some(index) == effect);
        if lost_success.is_none() && (!is_applied || is_last_one || !earlier.iter().any(|rpc| rpc.is_handled))
        {
            return None;
        }
        let index = effect.or_else(|| Some(lost_success?.proposal.as_ref()?.index));
        let wrong = Wrong::MaybeDue {
            write: put.op.clone(),
            index: index.unwrap_or_default(),
            tries: attempts.len(),
        };
        let mut mistake = of_clerk(&wrong, put);
        if index.is_none() {
            let clerk = put.operation.clerk();
            mistake.diagnosis.headline =
                format!("{clerk} returns ErrVersion for {}, but an earlier attempt took effect.", put.text());
        }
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

/// The fields that identify a request. A configuration's number may change between attempts.
fn ids_of(rpc: &Rpc) -> Vec<String> {
    let text = go_text(&rpc.request.args);
    ids_in(&text)
        .into_iter()
        .filter(|id| !says(id, &["conf", "cfg", "shard", "gid:", "group"]) || says(id, &["msgid"]))
        .map(String::from)
        .collect()
}

fn first_ids(trace: &KeyTrace<'_>, write: Access<'_>) -> Vec<String> {
    trace.log.attempts(write.operation).first().map(|rpc| ids_of(rpc)).unwrap_or_default()
}

fn applied_twice<'a>(trace: &KeyTrace<'a>) -> Option<Mistake<'a>> {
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
        !trace.has_versions && read.contains(value) && (is_doubled || has_two_commands()) && is_own()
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
        let headline = format!("The answer has the text of {} twice.", write.text());
        return Some(
            new_request(trace, write)
                .unwrap_or_else(|| Mistake::about(write, Diagnosis::new(Title::WriteTwice.text(), headline))),
        );
    };
    let (group, who) = (again.server.group, log.server_name(again.server));
    let mut indexes = vec![first.index(), again.index()];
    indexes.dedup();
    let mut diagnosis =
        by_rule(&Wrong::Twice { write: write.op.clone(), indexes }, Layer::Service, &who, &[write]);
    if !again.is_effect_of(write) {
        diagnosis.headline =
            format!("{who} gets a second copy of {} when it merges other data into its store.", write.text());
        diagnosis.advice = "A shard or a snapshot must replace the stored values.";
    } else if let Some(mistake) = new_request(trace, write).filter(|_| effects.len() > 1) {
        return Some(mistake.at_change(log, again));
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

/// Two attempts have different IDs, and those that stay the same do not tell the write from the clerk's others.
fn new_request<'a>(trace: &KeyTrace<'a>, write: Access<'a>) -> Option<Mistake<'a>> {
    let (first, last) = (first_ids(trace, write), trace.log.attempts(write.operation).pop()?);
    let later = ids_of(last);
    let (one, other) = first.iter().zip(&later).find(|(one, other)| one != other)?;
    let is_of_clerk = |other: &Access<'_>| {
        *other != write && other.operation.invoked.clerk == write.operation.invoked.clerk
    };
    let of_other_write = first_ids(trace, trace.writes().find(is_of_clerk)?);
    if first.iter().any(|id| later.contains(id) && !of_other_write.contains(id)) {
        return None;
    }
    let wrong = Wrong::RetryIsNew { write: write.op.clone(), first: one.clone(), later: other.clone() };
    let diagnosis = by_rule(&wrong, Layer::Clerk, &write.operation.clerk(), &[write]);
    Some(Mistake::about(write, diagnosis.with_line("sends the retry", last.request.line.as_ref())))
}

/// The clerk took a reply for a success, although `applyCh` had not given that server the command of any attempt.
fn premature_reply<'a>(trace: &KeyTrace<'a>, access: Access<'a>) -> Option<Mistake<'a>> {
    let rpc = trace.accepted(access)?;
    let (server, proposal, reply) = (trace.log.handler_of(rpc)?, rpc.proposal.as_ref()?, rpc.reply.as_ref()?);
    let attempts = trace.log.attempts(access.operation);
    let commands = Vec::from_iter(attempts.iter().filter_map(|rpc| Some(&rpc.proposal.as_ref()?.command)));
    let mut meanwhile =
        server.delivered_by(reply.when).iter().filter(|one| one.when > access.operation.began);
    // A snapshot may hold any command.
    if meanwhile.any(|one| one.command.as_ref().is_none_or(|command| commands.contains(&command))) {
        return None;
    }
    let (op, index) = (access.op.clone(), proposal.index);
    let wrong = if let Some(other) = server.command_at(index).filter(|one| one.when < reply.when) {
        Wrong::OtherCommand { op, index, other: other.command.as_deref()?.into() }
    } else {
        let waited = Micros(reply.when.at.0.saturating_sub(proposal.when.at.0));
        Wrong::EarlyReply { op, index, waited, reply: go_text(&reply.body), is_line_of_select: false }
    };
    let who = trace.log.server_name(server);
    let diagnosis = by_rule(&wrong, Layer::Service, &who, &[access])
        .with_line(format!("gets index {index}"), proposal.place.as_ref());
    Some(Mistake::about(access, diagnosis).at(
        reply.when,
        server.group,
        format!("{who} replies without having applied the command."),
    ))
}

fn missing_write<'a>(
    trace: &KeyTrace<'a>,
    write: Access<'a>,
    answering: Answering<'_>,
) -> Option<Mistake<'a>> {
    let effect = trace.effects(write).first().copied();
    if effect.is_none_or(|effect| effect.when > trace.answer.operation.began) && write.success().is_some() {
        let found = without_reply(trace, write).or_else(|| premature_reply(trace, write));
        if let Some(found) = found.or_else(|| never_stored(trace, write).filter(|_| effect.is_none())) {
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
}

/// A write was reported as successful, and no store ever had it.
fn never_stored<'a>(trace: &KeyTrace<'a>, write: Access<'a>) -> Option<Mistake<'a>> {
    let (log, rpc) = (trace.log, trace.accepted(write)?);
    let sees_store = !trace.changes.is_empty()
        || !log.stored.is_empty() && !log.stored.contains_key(&write.op.key) && log.stored.len() < 100;
    let has_write = |one: &Change<'_>| one.is_since(write) && one.value().contains(&write.op.value);
    if !sees_store || trace.changes.iter().any(has_write) {
        return None;
    }
    let who = log.receiver_name(rpc);
    let headline = format!("{who} reports {} as successful, but no server ever stores it.", write.text());
    let advice = "Look at what can skip a write and still reply with success: a check for duplicates, or \
        a check of the shard whose error does not reach the reply.";
    let mut diagnosis = Diagnosis { advice, ..Diagnosis::new(Title::WriteLost.text(), headline) };
    let ids = ids_of(rpc);
    let twin = log.operations.values().find(|other| {
        let is_write = other.op.as_ref().is_some_and(|op| op.verb != Verb::Get);
        is_write
            && other.began < write.operation.began
            && log.attempts(other).first().is_some_and(|rpc| ids_of(rpc) == ids)
    });
    if let Some(twin) = twin.filter(|_| ids.len() > 1) {
        diagnosis.facts.push(format!(
            "The earlier {} by {} also had {}.",
            twin.call_text(),
            twin.clerk(),
            ids.join(" ")
        ));
        diagnosis.add_line("sends the same IDs again", rpc.request.line.as_ref());
    }
    if rpc.proposal.is_some() {
        let usual = trace
            .changes
            .iter()
            .rfind(|one| one.is_by_command() && !one.is_by_shard() && one.after.is_some());
        diagnosis.add_line("stored other writes, but not this one", usual.and_then(|one| one.place));
    }
    Some(Mistake::about(write, diagnosis.with_line("replies", rpc.reply.as_ref()?.place.as_ref())))
}

/// The answering server had not reached the write's index.
fn stale_read<'a>(
    trace: &KeyTrace<'a>,
    write: Access<'a>,
    Answering { server, when }: Answering<'_>,
) -> Option<Mistake<'a>> {
    let (get, rpc) = (trace.answer, trace.accepted(trace.answer)?);
    let effect = trace.effects(write).into_iter().find(|one| one.server.group == server.group)?;
    if get.is_write()
        || rpc.proposal.is_some()
        || server.index_at(when)? >= effect.index()
        || write.operation.ended > get.operation.began
    {
        return None;
    }
    let missed = ClerkOp { clerk: ClientId(1), ..write.op.clone() };
    // Another goroutine may have called Start for the handler, so nothing is said about that.
    let wrong = Wrong::Stale { get: get.op.clone(), missed, was_started: true };
    let who = trace.log.server_name(server);
    let diagnosis = by_rule(&wrong, Layer::Service, &who, &[get, write])
        .with_line("answers", rpc.reply.as_ref()?.place.as_ref());
    let text = format!("{who} answers, although it has only applied up to index {}.", server.index_at(when)?);
    Some(Mistake::about(write, diagnosis).at(when, server.group, text))
}

fn loses(trace: &KeyTrace<'_>, change: &Change<'_>, write: Access<'_>) -> bool {
    change.is_since(write) && trace.reflects(change.old(), write) && !trace.reflects(change.value(), write)
}

/// A shard's data has replaced the write on a server that had it, and the write has not come back to that group.
fn overwritten<'a>(trace: &KeyTrace<'a>, write: Access<'a>, answering: Answering<'_>) -> Option<Mistake<'a>> {
    let change = trace
        .changes
        .iter()
        .find(|one| one.is_by_shard() && one.after.is_some() && loses(trace, one, write))?;
    let group = change.server.group;
    let first = trace
        .changes
        .iter()
        .find(|one| one.server.group == group && one.is_since(write) && trace.reflects(one.value(), write))?;
    // If the shard was elsewhere meanwhile, the write got lost there.
    let was_away = trace.changes.iter().any(|one| {
        one.server.group != group && one.is_by_shard() && (first.when..change.when).contains(&one.when)
    }) && trace.departures.iter().any(|one| one.group == group && one.when < change.when);
    let is_seen = group == answering.server.group
        || trace.departures.iter().any(|one| one.group == group && one.when > change.when);
    if was_away || !is_seen {
        return None;
    }
    let who = trace.log.server_name(change.server);
    let headline =
        format!("{who} installs a copy of the shard over newer data, which undoes {}.", write.text());
    let advice = "A group must install a shard only once for each configuration, and accept no write for \
        it before that. Check both when the command is applied.";
    let diagnosis = Diagnosis::new("Shard overwritten", headline).blaming(Layer::Service, advice);
    Some(
        Mistake::about(write, diagnosis.with_line("overwrites the key", change.place))
            .at_change(trace.log, change),
    )
}

/// The last group that had the write lost it in a snapshot while it still had the shard, so the move is not to blame.
fn dropped_before_move<'a>(
    trace: &KeyTrace<'a>,
    write: Access<'a>,
    answering: Answering<'_>,
) -> Option<Mistake<'a>> {
    let gains =
        |one: &&Change<'_>| one.is_by_command() && one.is_since(write) && trace.reflects(one.value(), write);
    let last = trace.changes.iter().rfind(gains).filter(|one| one.server.group != answering.server.group)?;
    let group = last.server.group;
    let sent = trace.departures.iter().filter(|one| one.group == group).map(|one| one.when);
    let deleted = trace
        .changes
        .iter()
        .filter(|one| one.server.group == group && one.is_by_command() && one.after.is_none());
    let left = sent
        .chain(deleted.map(|one| one.when))
        .filter(|&when| when > last.when)
        .min()
        .unwrap_or(answering.when);
    let when = When { line: left.line.saturating_sub(1), ..left };
    let leader = trace
        .log
        .servers
        .values()
        .filter(|one| one.group == group)
        .max_by_key(|one| one.accepted.iter().rfind(|(at, _)| *at < when))?;
    restored_since(leader, last.when, when)?;
    if trace.reflects(trace.stored_at(leader, when).unwrap_or_default(), write) {
        return None;
    }
    dropped(trace, write, Answering { server: leader, when })
}

/// The answering server's group had the write, and this server has lost it or never got it.
fn dropped<'a>(
    trace: &KeyTrace<'a>,
    write: Access<'a>,
    Answering { server, when }: Answering<'_>,
) -> Option<Mistake<'a>> {
    const IN_SNAPSHOT: &str = "Data lost in a snapshot";
    const ABOUT_SNAPSHOTS: &str = "A snapshot must hold the whole store as of its index, in exported \
        fields. The service must restore it at its start, and whenever applyCh delivers one.";
    let (log, who) = (trace.log, trace.log.server_name(server));
    let has_write = |one: &&Change<'_>| {
        one.server.group == server.group && one.is_since(write) && trace.reflects(one.value(), write)
    };
    let first = trace.changes.iter().find(has_write)?;
    let is_loss = |one: &&Change<'_>| one.when < when && loses(trace, one, write);
    let own = trace.changes.iter().filter(|one| one.is_on(server)).rfind(is_loss);
    // A snapshot only passes on what a command has done on another server.
    let in_group = trace
        .changes
        .iter()
        .filter(|one| one.server.group == server.group && one.is_by_command())
        .rfind(is_loss);
    let is_final =
        |loss: &&Change<'_>| !trace.changes.iter().filter(has_write).any(|one| one.index() > loss.index());
    if let Some(change) = own.filter(|one| one.is_by_command()).or_else(|| in_group.filter(is_final)) {
        let (who, command) = (log.server_name(change.server), cut(change.delivery?.command.as_deref()?));
        let what = if change.after.is_none() { "deletes" } else { "overwrites" };
        let headline = format!(
            "{who} {what} key {} after it received {command}, and later answers lack {}.",
            quoted(&write.op.key),
            write.text()
        );
        let diagnosis = Diagnosis::new(Title::WriteLost.text(), headline)
            .with_line(format!("{what} the key"), change.place);
        return Some(Mistake::about(write, diagnosis).at_change(log, change));
    }
    let restored = restored_since(server, first.when, when);
    let is_covered = |&(at, _): &(When, &str)| server.index_at(at).is_none_or(|index| index >= first.index());
    if let Some((at, how)) = restored.filter(is_covered) {
        let headline = format!(
            "{who} {how}, and afterward lacks {}, which was stored by index {}.",
            write.text(),
            first.index()
        );
        let restoring = trace.changes.iter().rfind(|one| one.is_on(server) && !one.is_by_command());
        let diagnosis = Diagnosis { advice: ABOUT_SNAPSHOTS, ..Diagnosis::new(IN_SNAPSHOT, headline) }
            .with_line("restores the snapshot", restoring.and_then(|one| one.place))
            .with_line("takes the snapshots", log.snapshot_place.as_ref());
        return Some(Mistake::about(write, diagnosis).at(at, server.group, format!("{who} {how}.")));
    }
    let skipped = server
        .command_at(first.index())
        .filter(|one| own.is_none() && one.when < when && !first.is_on(server))?;
    if skipped.command != first.delivery?.command {
        return None;
    }
    let other = if first.server.peer == server.peer {
        "it did before its restart".into()
    } else {
        format!("Peer {} did", first.server.peer)
    };
    let headline = format!(
        "{who} does not store {} when it receives index {}, although {other}.",
        write.text(),
        skipped.index
    );
    let advice = "Every server must get the same result from the same log. So whatever decides about a \
        command may change only through the log, and must be in the snapshot.";
    let mut diagnosis =
        Diagnosis::new("Servers apply a command differently", headline).blaming(Layer::Service, advice);
    if let Some((at, how)) = restored_since(server, When::default(), skipped.when) {
        diagnosis.facts.push(format!("Before that, at {}, {who} {how}.", seconds(at.at)));
    }
    let text = format!("{who} receives index {}, and does not store the write.", skipped.index);
    Some(Mistake::about(write, diagnosis.with_line("stored the write the first time", first.place)).at(
        skipped.when,
        server.group,
        text,
    ))
}

/// A Get's value was not in the answering server's store at any time during the call.
fn not_from_store<'a>(
    trace: &KeyTrace<'a>,
    Answering { server, when }: Answering<'_>,
) -> Option<Mistake<'a>> {
    let (get, reply) = (trace.answer, trace.accepted(trace.answer)?.reply.as_ref()?);
    let (at_start, at_end) = (trace.stored_at(server, get.operation.began)?, trace.stored_at(server, when)?);
    let mut meanwhile = trace.changes.iter().filter(|one| one.when > get.operation.began);
    if get.is_write() || at_start == get.read() || meanwhile.any(|one| one.value() == get.read()) {
        return None;
    }
    if has_text(&reply.body, at_end) && !has_text(&reply.body, get.read()) {
        return Some(of_clerk(
            &Wrong::NotFromReply { op: get.op.clone(), reply: Some(go_text(&reply.body)) },
            get,
        ));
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
    Some(Mistake::new(diagnosis.with_line("answers", reply.place.as_ref())))
}

fn unknown<'a>(trace: &KeyTrace<'a>, answering: Option<Answering<'_>>) -> Mistake<'a> {
    let (answer, write) = (trace.answer, trace.missed_write());
    let despite = write.map(|write| format!(" despite the earlier {}", write.text())).unwrap_or_default();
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
    }
    Mistake { write, ..Mistake::new(diagnosis) }
}
