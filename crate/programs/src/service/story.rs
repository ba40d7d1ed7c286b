//! Tells what happened to a key: the write that matters with its retries, the shard's moves, and the impossible answer.

use std::collections::{BTreeMap, BTreeSet};

use crate::report::evidence::EventKind;
use crate::report::key_value::quoted;
use crate::report::words::seconds;
use crate::sim::Address;

use super::answer::Access;
use super::diagnosis::{Diagnosis, LostWrite, Story, StoryLine};
use super::key::{Change, KeyTrace};
use super::log::{Rpc, ServiceLog, When};

const MAX_LINES: usize = 15;

/// A diagnosis, and what its story has to show.
pub struct Mistake<'a> {
    pub diagnosis: Diagnosis,
    pub write: Option<Access<'a>>,
    /// The moment at which it went wrong, with its group and its sentence.
    pub cause: Option<(When, u32, String)>,
    /// From when the moves matter, if that is before the write.
    pub since: Option<When>,
}

impl<'a> Mistake<'a> {
    pub const fn new(diagnosis: Diagnosis) -> Self {
        Self { diagnosis, write: None, cause: None, since: None }
    }

    pub const fn about(write: Access<'a>, diagnosis: Diagnosis) -> Self {
        Self { diagnosis, write: Some(write), cause: None, since: None }
    }

    pub fn at(self, when: When, group: u32, text: String) -> Self {
        Self { cause: Some((when, group, text)), ..self }
    }

    pub fn at_change(self, log: &ServiceLog, change: &Change<'_>) -> Self {
        let how = match change.delivery {
            _ if change.is_by_shard() => format!("installs a shard at index {}", change.index()),
            _ if change.is_by_command() => format!("applies index {}", change.index()),
            Some(_) => "restores a snapshot".into(),
            None => "starts".into(),
        };
        let text = format!(
            "{} {how}, and then {}.",
            log.server_name(change.server),
            holding(change.after.as_deref())
        );
        self.at(change.when, change.server.group, text)
    }
}

pub fn holding(value: Option<&str>) -> String {
    value.map_or_else(|| "lacks the key".into(), |value| format!("stores {}", quoted(value)))
}

/// If there are too many lines, the last of these are left out first.
#[derive(Clone, Copy)]
enum Importance {
    Essential,
    Evidence,
    Context,
}

struct Lines<'a> {
    trace: &'a KeyTrace<'a>,
    all: Vec<(Importance, When, StoryLine)>,
}

pub fn describe<'a>(
    trace: &'a KeyTrace<'a>,
    Mistake { mut diagnosis, write, cause, since }: Mistake<'a>,
) -> Diagnosis {
    let (answer, mut lines) = (trace.answer, Lines { trace, all: Vec::new() });
    let (ended, accepted) = (answer.operation.ended, trace.accepted(answer));
    let group =
        accepted.or_else(|| trace.log.attempts(answer.operation).pop()).and_then(|rpc| rpc.request.group);
    let source = accepted.map_or_default(|rpc| format!(" from {}", trace.log.receiver_name(rpc)));
    let result = result_around(answer, write);
    let sentence = format!("{}'s {} returns {result}{source}.", answer.operation.clerk(), answer.text());
    lines.add(Importance::Essential, ended, group, EventKind::Bug, &sentence);
    if let Some((when, group, text)) = &cause {
        lines.add(Importance::Essential, *when, Some(*group), EventKind::Cause, text);
    }

    if let Some(missed) = trace.missed_write().filter(|&missed| write.is_none_or(|own| own == missed)) {
        let blamed = match (&cause, diagnosis.blame.as_ref().map(|blame| blame.who)) {
            (Some((_, group, _)), Some(Address::Replica(peer))) => Some((*group, peer.0)),
            _ => None,
        };
        diagnosis.lost = LostWrite::new(trace, missed, blamed);
    }

    let mut from = answer.operation.began;
    if let Some(write) = write {
        from = write.operation.began;
        lines.add_operation(write);
        diagnosis.value = Some(write.op.value.clone()).filter(|value| (1..=60).contains(&value.len()));
    } else {
        let until = cause.as_ref().map_or(ended, |(when, ..)| *when);
        let may_count =
            |one: &Access<'_>| *one != answer && one.operation.began < until && one.error() != "ErrVersion";
        for write in trace.writes().rev().filter(may_count).take(3) {
            from = write.operation.began;
            lines.add_briefly(write);
        }
    }
    lines.add_moves(since.unwrap_or(from), cause.map_or(ended, |(when, ..)| when));
    lines.add_restarts(since.unwrap_or(from));
    if write != Some(answer) && (accepted.is_none() || trace.log.attempts(answer.operation).len() > 1) {
        // These lines may lie between the write's own attempts.
        let whose = format!("{}'s ", answer.operation.clerk());
        lines.add_attempts(answer, &whose, Importance::Context);
    }
    let story = lines.into_story();
    let link = format!(
        "No order of the test's operations explains the answer to {} at {}.",
        answer.text(),
        seconds(ended.at)
    );
    Diagnosis { story, at: ended.at, group, link, ..diagnosis }
}

/// A long value is cut to the part that has the write's text.
fn result_around(answer: Access<'_>, write: Option<Access<'_>>) -> String {
    let read = answer.read();
    let text = write.map(|write| &write.op.value).filter(|text| !text.is_empty() && read.len() > 40);
    match text.and_then(|text| Some(read.rfind(text)? + text.len())) {
        Some(end) if end < read.len() => quoted(&format!("{}…", &read[..end])),
        _ => answer.result(),
    }
}

fn is_retried_after_reply(log: &ServiceLog, rpc: &Rpc) -> bool {
    let (Some(reply), Some(operation)) = (&rpc.reply, log.operations.get(&rpc.request.operation)) else {
        return false;
    };
    log.attempts(operation).last().is_some_and(|last| last.sent > reply.when)
}

pub fn outcome_of(log: &ServiceLog, rpc: &Rpc) -> String {
    let index = rpc.proposal.as_ref().map_or_default(|one| format!("gets index {}, and ", one.index));
    let end = match (&rpc.reply, rpc.error()) {
        _ if !rpc.is_handled() => "does not arrive".into(),
        (None, _) => "has no reply".into(),
        _ if !rpc.is_heard => "loses its reply".into(),
        (_, Some(error)) => format!("returns {error}"),
        (_, None) if is_retried_after_reply(log, rpc) => "receives a reply, but the clerk tries again".into(),
        (_, None) => "receives a reply".to_owned(),
    };
    index + &end
}

impl Lines<'_> {
    /// One event of the run gets one line.
    fn add(&mut self, importance: Importance, when: When, group: Option<u32>, kind: EventKind, text: &str) {
        if when <= self.trace.answer.operation.ended && !self.all.iter().any(|(_, other, _)| *other == when) {
            self.all.push((importance, when, self.trace.log.line(when, group, kind, text)));
        }
    }

    fn add_briefly(&mut self, write: Access<'_>) {
        let accepted = self.trace.accepted(write);
        let source = accepted.map_or_default(|rpc| format!(" from {}", self.trace.log.receiver_name(rpc)));
        let end = if write.operation.returned.is_some() {
            format!(", and gets {}{source}", write.result())
        } else {
            String::new()
        };
        let text = format!("{} calls {}{end}.", write.operation.clerk(), write.text());
        let group = accepted.and_then(|rpc| rpc.request.group);
        self.add(Importance::Evidence, write.operation.began, group, EventKind::Message, &text);
    }

    fn add_operation(&mut self, write: Access<'_>) {
        let (trace, operation) = (self.trace, write.operation);
        let text = format!("{} calls {}.", operation.clerk(), write.text());
        self.add(Importance::Essential, operation.began, None, EventKind::Action, &text);
        for effect in trace.effects(write).into_iter().filter(|_| write.is_write()).take(3) {
            let group = effect.server.group;
            let text =
                format!("{} applies the write at index {}.", trace.log.group_name(group), effect.index());
            self.add(Importance::Essential, effect.when, Some(group), EventKind::Entry, &text);
        }
        let text = format!("{} returns {}.", write.text(), write.result());
        self.add(Importance::Essential, operation.ended, None, EventKind::Message, &text);
        self.add_attempts(write, "", Importance::Evidence);
    }

    /// Attempts in a row that reached no log share a line.
    fn add_attempts(&mut self, access: Access<'_>, whose: &str, importance: Importance) {
        let log = self.trace.log;
        let attempts = log.attempts(access.operation);
        let is_idle = |rpc: &Rpc| rpc.proposal.is_none() && (rpc.is_rejected() || !rpc.is_handled());
        let mut number = 1;
        for run in attempts.chunk_by(|one, next| is_idle(one) && is_idle(next)) {
            let (first, method) = (run[0], format!("{whose}{}", access.operation.invoked.method));
            let text = if let [only] = run {
                format!(
                    "{method} attempt {number}, to {}, {}.",
                    log.receiver_name(only),
                    outcome_of(log, only)
                )
            } else {
                let errors =
                    BTreeSet::from_iter(run.iter().map(|rpc| rpc.error().unwrap_or("not delivered")));
                let last = number + run.len() - 1;
                format!("{method} attempts {number} to {last} fail: {}.", Vec::from_iter(errors).join(", "))
            };
            let importance = if is_idle(first) { Importance::Context } else { importance };
            self.add(importance, first.sent, first.request.group, EventKind::Message, &text);
            number += run.len();
        }
    }

    fn add_moves(&mut self, from: When, to: When) {
        const MAX_STEPS: usize = 5;
        let (trace, mut steps) = (self.trace, Vec::new());
        for one in &trace.departures {
            steps.push((one.when, one.group, "sends the key's shard", format!("in {}", one.rpc.method())));
        }
        for one in &trace.arrivals {
            steps.push((
                one.delivery.when,
                one.group,
                "receives the shard",
                format!("at index {}", one.delivery.index),
            ));
        }
        let mut seen = BTreeSet::new();
        for one in trace.changes.iter().filter(|one| one.after.is_none() && one.is_by_command()) {
            if seen.insert((one.server.group, one.index())) {
                steps.push((
                    one.when,
                    one.server.group,
                    "deletes the key",
                    format!("at index {}", one.index()),
                ));
            }
        }
        steps.sort_by_cached_key(|(when, ..)| when.line);
        // A move's RPCs are retried too.
        steps.dedup_by_key(|&mut (_, group, what, _)| (group, what));
        steps.retain(|(when, ..)| *when <= to);
        // The move before the write says how its group got the shard.
        let first = steps.partition_point(|(when, ..)| *when < from);
        let first = if first == steps.len() { first.saturating_sub(3) } else { first };
        for (when, group, what, detail) in steps[first..].iter().rev().take(MAX_STEPS) {
            let text = format!("{} {what} {detail}.", trace.log.group_name(*group));
            self.add(Importance::Essential, *when, Some(*group), EventKind::Entry, &text);
        }
    }

    /// The last restart of each group. A restart can lose state without any line that changes it.
    fn add_restarts(&mut self, from: When) {
        let (log, ended) = (self.trace.log, self.trace.answer.operation.ended);
        let mut peers = BTreeSet::new();
        let mut last_restarts = BTreeMap::new();

        // Instances are numbered in the order in which they started.
        for server in log.servers.values() {
            let is_restart = !peers.insert((server.group, server.peer));
            if is_restart && from <= server.started && server.started <= ended {
                let (count, last) = last_restarts.entry(server.group).or_insert((0, server));
                *count += 1;
                *last = server;
            }
        }

        for (group, (count, server)) in last_restarts {
            let mut text = format!("{} restarts.", log.server_name(server));
            if count > 1 {
                text += &format!(
                    " That makes {count} restarts in {} since {}.",
                    log.group_name(group),
                    seconds(from.at)
                );
            }
            self.add(Importance::Evidence, server.started, Some(group), EventKind::Action, &text);
        }
    }

    fn into_story(mut self) -> Story {
        let mut heading = format!("What happened to key {}", quoted(&self.trace.answer.op.key));
        if self.all.len() > MAX_LINES {
            heading.push_str(" (without some attempts)");
        }
        self.all.sort_by_cached_key(|(importance, ..)| *importance as u64);
        self.all.truncate(MAX_LINES);
        self.all.sort_by_cached_key(|(_, when, _)| when.line);
        Story { heading, lines: self.all.into_iter().map(|(.., line)| line).collect() }
    }
}
