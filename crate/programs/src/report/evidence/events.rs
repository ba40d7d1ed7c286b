//! The few events of a run that matter for one bug: its elections, and what happened to the entries concerned.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::journal::{Change, Happening, Record};
use crate::report::findings::clause;
use crate::report::words::list;
use crate::rules::finding::{Finding, Kind};
use crate::sim::Address;

use super::messages::{self, Certainty};
use super::past::Past;
use super::subject::Subject;
use super::values;

/// Of each sort of event, only the last ones are listed.
const MAX_ELECTIONS: usize = 6;
const MAX_OF_ENTRY: usize = 6;
const MAX_VOTES: usize = 8;
const MAX_APPLIES: usize = 4;
const MAX_MESSAGES: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReportEvent {
    /// In µs.
    pub at: u64,
    pub kind: EventKind,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum EventKind {
    /// What the schedule does to the cluster.
    Action,
    Election,
    Entry,
    Message,
    /// The step that holds the mistake, if the bug surfaced later.
    Cause,
    Bug,
    Consequence,
}

/// An event with its position in the journal.
type Placed = (usize, EventKind, String);

fn last<T>(max: usize, mut all: Vec<T>) -> Vec<T> {
    all.split_off(all.len().saturating_sub(max))
}

/// The positions in the journal that matter for one bug.
#[derive(Clone, Copy)]
pub struct Moments {
    /// Where the finding's own line ran, and where the earlier line that holds the mistake ran.
    pub own: Option<usize>,
    pub cause: Option<usize>,
    /// The finding, and its consequence.
    pub end: usize,
    pub until: usize,
}

pub fn about(past: &Past<'_>, finding: &Finding, subject: &Subject, moments: Moments) -> Vec<ReportEvent> {
    let Moments { end, until, .. } = moments;
    let mut all = elections(past, finding, end, until);
    if !subject.is_stall {
        all.extend(triggers(past, finding, moments));
    }
    for &entry in &subject.entries {
        all.extend(of_entry(past, entry, end, until));
    }
    if let Some(term) = subject.election {
        all.extend(last(MAX_VOTES, votes(past, term, end)));
    }
    match (finding.process, &finding.kind) {
        (Some(process), Kind::NoMajority { .. }) => all.extend(counted(past, process, end)),
        (Some(process), _) if subject.is_about_service => {
            all.extend(applies(past, process, end));
            all.extend(last_snapshot(past, process, end));
        }
        _ if subject.is_stall => all.extend(last_messages(past, subject, end)),
        _ => {}
    }
    all.sort_by_key(|&(position, ..)| position);
    all.dedup();
    let event = |(position, kind, text): Placed| ReportEvent { at: past.records[position].at.0, kind, text };
    all.into_iter().map(event).collect()
}

/// The step that holds the mistake, and the messages that set the bug off.
fn triggers(past: &Past<'_>, finding: &Finding, moments: Moments) -> Vec<Placed> {
    let handled = |moment: usize, place: Option<&SourceLocation>| {
        let (receipt, certainty) = messages::behind(past, moment, place)?;
        (certainty != Certainty::LastReceived).then_some(receipt)
    };
    let mut all = Vec::new();
    if let (Some(moment), Some(earlier)) = (moments.cause, &finding.earlier) {
        all.extend(handled(moment, Some(&earlier.place)).map(|receipt| received(past, receipt)));
        let what = clause(earlier.what, past.names);
        let who = past.who(moment);
        let on_whom = if what.starts_with(who) { String::new() } else { format!(", on {who}") };
        all.push((moment, EventKind::Cause, format!("Look here first{on_whom}: {what}.")));
    }
    // A message that comes late or twice is only harmful because of when it was sent.
    let receipt = moments.own.and_then(|moment| handled(moment, finding.place.as_deref()));
    if let Some(receipt) = receipt.filter(|&receipt| messages::is_odd(past, receipt))
        && let Some(sent) = past.sending_of(receipt)
    {
        let (sender, message, receiver) = (past.who(sent), messages::text(past, sent), past.who(receipt));
        let text =
            format!("{sender} sends {message} to {receiver}, which will handle it at {}.", past.ms(receipt));
        all.push((sent, EventKind::Message, text));
    }
    all
}

/// The last snapshot that a replica has received, even if it has crashed since.
fn last_snapshot(past: &Past<'_>, process: Address, end: usize) -> Option<Placed> {
    let is_it = |(_, record): &(usize, &Record)| {
        record.process == process
            && matches!(&record.what, Happening::Receives(message) if message.rpc.is_request(RpcKind::InstallSnapshot))
    };
    past.back(end).find(is_it).map(|(nth, _)| received(past, nth))
}

fn elections(past: &Past<'_>, finding: &Finding, end: usize, until: usize) -> Vec<Placed> {
    let (mut known, mut all) = (BTreeSet::new(), Vec::new());
    for (nth, record) in past.records[..until].iter().enumerate() {
        let term = match &record.what {
            Happening::Changes(change) if change.after.leads => change.after.term,
            &Happening::Leads(term) => Some(term),
            _ => None,
        };
        // A leader that only keeps its role has not become the leader of that term.
        if let Kind::StaysLeader { term: unwon, .. } = finding.kind
            && (term, finding.process) == (Some(unwon), Some(record.process))
        {
            continue;
        }
        if let Some(term) = term.filter(|&term| known.insert((past.who(nth), term))) {
            all.push((
                nth,
                EventKind::Election,
                format!("{} becomes the leader of term {term}.", past.who(nth)),
            ));
        }
    }
    let (before, after): (Vec<_>, Vec<_>) = all.into_iter().partition(|&(nth, ..)| nth < end);
    let left_out = before.len().saturating_sub(MAX_ELECTIONS);
    let mut all = last(MAX_ELECTIONS, before);
    if let Some((_, _, text)) = all.first_mut().filter(|_| left_out > 0) {
        *text = format!("{text} Earlier elections not shown: {left_out}.");
    }
    all.extend(last(MAX_ELECTIONS / 2, after));
    all
}

fn votes(past: &Past<'_>, term: i64, end: usize) -> Vec<Placed> {
    let mut known = BTreeSet::new();
    let describe = |(nth, record): (usize, &Record)| {
        let text = match record.what {
            Happening::Stands if past.state(record.process, nth).term == Some(term) => {
                format!("{} asks for votes in term {term}.", past.who(nth))
            }
            Happening::Votes { candidate, term: of } if of == term => {
                format!("{} votes for {} in term {term}.", past.who(nth), past.names.of(candidate))
            }
            _ => return None,
        };
        known.insert(text.clone()).then_some((nth, EventKind::Election, text))
    };
    past.records[..end].iter().enumerate().filter_map(describe).collect()
}

/// The replies to RequestVote that a candidate has received in its last election.
fn counted(past: &Past<'_>, candidate: Address, end: usize) -> Vec<Placed> {
    let since = past.back_in(candidate, end).take_while(|(_, one)| !matches!(one.what, Happening::Stands));
    let describe = |(nth, record): (usize, &Record)| {
        let Happening::Receives(message) = &record.what else { return None };
        message.rpc.is_response_to(RpcKind::RequestVote).then(|| received(past, nth))
    };
    since.filter_map(describe).take(MAX_MESSAGES).collect()
}

fn received(past: &Past<'_>, nth: usize) -> Placed {
    let from = past.sender_of(nth).map_or_default(|from| format!(" from {}", past.names.of(from)));
    (nth, EventKind::Message, format!("{} receives {}{from}.", past.who(nth), messages::text(past, nth)))
}

/// Replicas that do the same at the same time share a sentence.
struct Deed {
    position: usize,
    who: Vec<String>,
    verb: &'static str,
    rest: String,
}

fn of_entry(past: &Past<'_>, entry: usize, end: usize, until: usize) -> Vec<Placed> {
    let (mut deeds, mut committed) = (Vec::<Deed>::new(), Vec::new());
    for (position, record) in past.records[..until].iter().enumerate() {
        let Happening::Changes(change) = &record.what else { continue };
        if !change.sees_log {
            continue;
        }
        let (who, held) = (past.who(position).to_owned(), change.after.log.get(entry - 1));
        if let Some((verb, rest)) =
            change.touches(entry).then(|| deed(past, position, change, entry)).flatten()
        {
            let is_same = |one: &&mut Deed| {
                (past.records[one.position].at, one.verb, &one.rest) == (record.at, verb, &rest)
            };
            match deeds.last_mut().filter(is_same) {
                Some(deed) => deed.who.push(who.clone()),
                None => deeds.push(Deed { position, who: vec![who.clone()], verb, rest }),
            }
        }
        if let Some(&held) = held.filter(|held| change.after.commit >= entry && !committed.contains(*held)) {
            committed.push(held);
            let rest = format!("entry {entry} ({})", values::entry(past, held));
            deeds.push(Deed { position, who: vec![who], verb: "commit", rest });
        }
    }
    // The finding's own sentence tells its step.
    let own = past.records.get(end).filter(|one| matches!(one.what, Happening::Found(_))).map(|one| one.step);
    deeds.retain(|deed| deed.who.len() > 1 || Some(past.records[deed.position].step) != own);
    let describe = |Deed { position, mut who, verb, rest }: Deed| {
        who.sort();
        (
            position,
            EventKind::Entry,
            format!("{} {verb}{} {rest}.", list(&who), if who.len() == 1 { "s" } else { "" }),
        )
    };
    let (before, after): (Vec<_>, Vec<_>) = deeds.into_iter().partition(|deed| deed.position < end);
    last(MAX_OF_ENTRY, before).into_iter().chain(last(MAX_OF_ENTRY / 2, after)).map(describe).collect()
}

/// None if the replica has only loaded the entry from its disk, or has kept it.
fn deed(past: &Past<'_>, position: usize, change: &Change, entry: usize) -> Option<(&'static str, String)> {
    let before = past.state(past.records[position].process, position);
    let [old, new] = [before, &change.after].map(|state| state.log.get(entry - 1).copied());
    let receipt = messages::behind(past, position, None).filter(|&(_, how)| how != Certainty::LastReceived);
    if old == new || before.term.is_none() && receipt.is_none() {
        return None;
    }
    let from = receipt.and_then(|(nth, _)| Some((nth, past.sender_of(nth)?)));
    let cause = match from.filter(|_| !change.after.leads) {
        Some((nth, sender @ Address::Replica(_))) => {
            format!(", on {} from {}", past.message(nth)?.name, past.names.of(sender))
        }
        _ => String::new(),
    };
    let [old, new] = [old, new].map(|one| one.map(|one| values::entry(past, one)));
    Some(match (old, new) {
        (None, Some(new)) if change.after.leads => ("append", format!("entry {entry} ({new}) as the leader")),
        (None, Some(new)) => ("store", format!("entry {entry} ({new}){cause}")),
        (Some(old), Some(new)) => ("replace", format!("entry {entry} ({old}) with {new}{cause}")),
        (old, None) => ("remove", format!("entry {entry} ({}){cause}", old?)),
    })
}

/// What a replica has last handed to its service, before the finding.
fn applies(past: &Past<'_>, process: Address, end: usize) -> Vec<Placed> {
    let describe = |(nth, record): (usize, &Record)| {
        let text = match &record.what {
            Happening::Applies { index, command, value, .. } => {
                format!("applies {} as index {index}", values::applied(past, command, *value))
            }
            Happening::Installs { index, .. } => format!("hands its service a snapshot with index {index}"),
            Happening::Saves { snapshot: index @ 1.., .. } => format!("saves a snapshot with index {index}"),
            _ => return None,
        };
        Some((nth, EventKind::Entry, format!("{} {text}.", past.who(nth))))
    };
    past.back_in(process, end).filter_map(describe).take(MAX_APPLIES).collect()
}

/// Whether a received message is an AppendEntries or a reply that went well, in a stall that is about rejected ones.
fn hides_rejection(past: &Past<'_>, subject: &Subject, receipt: usize) -> bool {
    let is_append = past.message(receipt).is_some_and(|message| message.rpc.kind == RpcKind::AppendEntries);
    if !is_append || !subject.is_rejection {
        return false;
    }
    let reply = messages::reply_to(past, receipt).unwrap_or(receipt);
    past.message(reply).is_some_and(|reply| reply.rpc.accepted == Some(true))
}

/// The last message of each type between replicas in a stall. With a leader, only those to and from its slowest follower.
fn last_messages(past: &Past<'_>, subject: &Subject, end: usize) -> Vec<Placed> {
    let pair = subject
        .leader
        .zip(subject.slowest(past, end))
        .map(|(leader, follower)| [leader, follower].map(Address::from));
    let (mut known, now) = (BTreeSet::new(), past.records[..end].last().map_or(0, |last| last.at.0));
    let is_news = |&(nth, record): &(usize, &Record)| {
        let Happening::Receives(message) = &record.what else { return false };
        let is_of_pair =
            |one: Address| pair.map_or(matches!(one, Address::Replica(_)), |pair| pair.contains(&one));
        !known.contains(&message.name)
            && is_of_pair(record.process)
            && past.sender_of(nth).is_some_and(is_of_pair)
            && !hides_rejection(past, subject, nth)
            && known.insert(message.name.clone())
    };
    let recent = past.back(end).take_while(|(_, record)| record.at.0 + 2_000_000 >= now);
    recent.filter(is_news).take(MAX_MESSAGES).map(|(nth, _)| received(past, nth)).collect()
}
