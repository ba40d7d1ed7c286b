//! The messages and variables that a value entered and left.

use std::collections::BTreeSet;

use crate::report::words::list;
use crate::show::answer::AnswerEvent;
use crate::show::facts::{SightingKind, ValueSighting};
use crate::show::words::{LONGEST_VALUE, ask_step, cut, number, time};

use super::draft::{Draft, SEE_MORE};

const ROWS: usize = 24;

const fn is_message(sighting: &ValueSighting) -> bool {
    matches!(sighting.kind, SightingKind::Sent | SightingKind::Received)
}

pub fn answer(draft: &mut Draft<'_>, value: &str) {
    let Draft { facts, counts, .. } = *draft;
    let (value, scope) = (cut(value, LONGEST_VALUE), counts.scope());

    let Some(last) = facts.sightings.last() else {
        draft.answer.summary =
            format!("\"{value}\" was not seen in a message, and entered or left no variable{scope}.");
        draft.leave_out("A value is only found as a whole word, and not if it is encoded.".into());
        return;
    };
    draft.answer.summary = format!("The path of \"{value}\"{scope}.{}", holders(&facts.sightings));

    let mut events = Vec::from_iter(grouped(&facts.sightings).iter().map(|group| event(draft, group)));
    let room = draft.limit.unwrap_or(ROWS);
    if events.len() > room {
        let middle = room / 2..room / 2 + events.len() - room;
        let (first, last) = (time(events[middle.start].when.at), time(events[middle.end - 1].when.at));
        draft.leave_out(format!("Rows from {first} to {last} are left out ({}). {SEE_MORE}", middle.len()));
        events.drain(middle);
    }
    if facts.dropped > 0 {
        draft
            .leave_out(format!("Nothing after {} was recorded. Use --from to see more.", time(last.when.at)));
    }
    draft.answer.events = events;

    let is_change = |one: &&ValueSighting| matches!(one.kind, SightingKind::Entered | SightingKind::Left);
    let change = facts.sightings.iter().rfind(is_change);
    draft.answer.next.push(match change {
        Some(change) => ask_step(change.when.step, "the last step in which it entered or left a variable"),
        None => ask_step(last.when.step, "the last step that sent or received it"),
    });
    if let Some(change) = change.filter(|change| !draft.code.writers(&change.holder).is_empty()) {
        draft.suggest(&change.holder, "each write, and the assignments that never ran");
    }
}

/// " It entered log on 0000 and 0001; store on 0000."
fn holders(sightings: &[ValueSighting]) -> String {
    let entries = || sightings.iter().filter(|one| one.kind == SightingKind::Entered);
    let variables = BTreeSet::from_iter(entries().map(|one| one.holder.as_str()));

    let parts = Vec::from_iter(variables.into_iter().map(|name| {
        let replicas = entries().filter(|one| one.holder == name).map(|one| one.when.replica.as_str());
        format!("{name} on {}", list(BTreeSet::from_iter(replicas)))
    }));
    if parts.is_empty() { String::new() } else { format!(" It entered {}.", parts.join("; ")) }
}

/// A replica's messages of one type share a row.
fn grouped(sightings: &[ValueSighting]) -> Vec<Vec<&ValueSighting>> {
    let mut groups: Vec<Vec<&ValueSighting>> = Vec::new();
    for one in sightings {
        let is_alike = |other: &ValueSighting| {
            is_message(one)
                && (one.kind, &one.holder, &one.when.replica)
                    == (other.kind, &other.holder, &other.when.replica)
        };
        match groups.iter_mut().find(|group| is_alike(group[0])) {
            Some(group) => group.push(one),
            None => groups.push(vec![one]),
        }
    }
    groups
}

fn event(draft: &Draft<'_>, group: &[&ValueSighting]) -> AnswerEvent {
    let ValueSighting { when, site, kind, holder, text: item, .. } = group[0];
    let peers = list(BTreeSet::from_iter(group.iter().filter_map(|one| one.peer.as_deref())));
    let with_peers = |word: &str| if peers.is_empty() { String::new() } else { format!(" {word} {peers}") };
    let item = item.as_ref().map_or_default(|item| format!(" as {}", cut(item, LONGEST_VALUE)));

    let mut text = match kind {
        SightingKind::Sent => format!("sent in {holder}{}", with_peers("to")),
        SightingKind::Received => format!("received in {holder}{}", with_peers("from")),
        SightingKind::Entered => format!("entered {holder}{item}"),
        SightingKind::Left => format!("left {holder}"),
        SightingKind::Crashed => "the replica stopped running".into(),
    };
    if let [_, .., last] = group {
        text += &format!(" ({} messages, the last at {})", number(group.len() as u64), time(last.when.at));
    }

    let mut event = draft.event(when, text, *site);
    event.when.message = None;
    event
}
