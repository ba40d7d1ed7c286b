//! The message that a replica was handling: where it came from, what it answers, and what was unusual about its way.

use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::journal::{Happening, Record};
use crate::sim::Address;

use super::past::{Past, is_receipt};
use super::subject::Subject;
use super::values;

/// How many of a process's messages are searched for the other half of a call.
const MAX_LOOKS: usize = 600;

/// A handler is taken to have returned after this long, in µs.
const LONGEST_HANDLER: u64 = 500_000;

pub fn text(past: &Past<'_>, position: usize) -> String {
    past.message(position).map_or_default(|message| values::message(past, message))
}

fn call(past: &Past<'_>, position: usize) -> Option<u64> {
    past.message(position)?.rpc.call
}

fn is_response(past: &Past<'_>, position: usize) -> bool {
    past.message(position).is_some_and(|message| message.rpc.is_response)
}

fn goes_to(record: &Record, to: Address) -> bool {
    matches!(&record.what, Happening::Sends(message) if message.receivers.contains(&to))
}

/// Where the receiver of a request has sent its reply.
pub fn reply_to(past: &Past<'_>, receipt: usize) -> Option<usize> {
    let (process, sender, number) =
        (past.records[receipt].process, past.sender_of(receipt)?, call(past, receipt));
    let end = if number.is_some() { past.records.len() } else { past.step_around(receipt).end };
    let mut sent = (receipt..end)
        .filter(|&nth| past.records[nth].process == process && goes_to(&past.records[nth], sender))
        .take(MAX_LOOKS);
    let name = &past.message(receipt)?.name;
    // Without calls, what goes back may also be the next request.
    let fits = |&nth: &usize| match number {
        Some(_) => call(past, nth) == number && past.message(nth).is_some_and(|reply| reply.name != *name),
        None => is_response(past, nth) || matches!(sender, Address::Client(_)),
    };
    sent.find(fits).filter(|_| !is_response(past, receipt))
}

/// Where the request was received that a sent reply answers.
pub fn request_of(past: &Past<'_>, sent: usize) -> Option<usize> {
    let reply = past.message(sent).filter(|_| is_response(past, sent))?;
    let Some(number) = call(past, sent) else {
        let is_of_receiver = |&receipt: &usize| past.sender_of(receipt).as_ref() == reply.receivers.first();
        return past.receipt_in_step(sent).filter(is_of_receiver);
    };
    let receipts = past.back_in(past.records[sent].process, sent).filter(|(_, record)| is_receipt(record));
    receipts.take(MAX_LOOKS).map(|(nth, _)| nth).find(|&nth| call(past, nth) == Some(number))
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Certainty {
    Handling,
    JustReceived,
    LastReceived,
}

/// The message behind what a process did at this position and line. With threads, that need not be the step's own.
pub fn behind(
    past: &Past<'_>,
    position: usize,
    place: Option<&SourceLocation>,
) -> Option<(usize, Certainty)> {
    let Record { at, process, ref what, .. } = past.records[position];
    if let (Happening::Sends(_), Some(request)) = (what, request_of(past, position)) {
        return Some((request, Certainty::Handling));
    }
    let frames = Vec::from_iter(place.iter().flat_map(|place| place.callers.iter().chain([*place])));
    let is_in_handler = |&nth: &usize| {
        let name = past.message(nth).map(|message| &message.name);
        frames.iter().any(|frame| frame.function.as_ref() == name) && call(past, nth).is_some()
    };
    let receipts = past.back_in(process, position + 1).filter(|(_, record)| is_receipt(record));
    let recent = Vec::from_iter(
        receipts.take_while(|(_, record)| at.0 - record.at.0 <= LONGEST_HANDLER).map(|(nth, _)| nth).take(40),
    );
    let step = past.step_around(position);
    let open = recent.iter().copied().filter(is_in_handler).map(|nth| (nth, reply_to(past, nth)));
    let open = Vec::from_iter(open.filter(|(_, reply)| reply.is_none_or(|reply| reply >= step.start)));
    // Handlers that wait for the same lock finish one by one, so the next reply is that of the running one.
    let next = open.iter().filter_map(|&(nth, reply)| Some((reply.filter(|&at| at >= position)?, nth))).min();
    let own = past.receipt_in_step(position);
    match (&open[..], next, own) {
        (&[(only, _)], ..) => Some((only, Certainty::Handling)),
        (_, Some((reply, nth)), _) if step.contains(&reply) => Some((nth, Certainty::Handling)),
        (.., Some(own)) if call(past, own).is_none() => Some((own, Certainty::Handling)),
        (.., Some(own)) => Some((own, Certainty::JustReceived)),
        _ => recent.first().map(|&last| (last, Certainty::LastReceived)),
    }
}

/// The sentences about a received message. `moment` is the position that they explain.
pub fn describe(
    past: &Past<'_>,
    receipt: usize,
    how: Certainty,
    moment: usize,
    subject: &Subject,
) -> Vec<String> {
    let (who, message) = (past.who(receipt), text(past, receipt));
    let from = past.sender_of(receipt).map_or_else(String::new, |sender| match sender {
        Address::Client(_) => " from a client".into(),
        Address::Replica(_) => format!(" from {}", past.names.of(sender)),
    });
    let mut all = vec![match how {
        Certainty::Handling => format!("{who} was handling {message}{from}."),
        Certainty::JustReceived => format!("{who} had just received {message}{from}."),
        Certainty::LastReceived => {
            return vec![format!(
                "The last message that {who} had received, at {}, was {message}{from}.",
                past.ms(receipt)
            )];
        }
    }];
    if let Some(sent) = past.sending_of(receipt) {
        let request = request_of(past, sent);
        all.extend(request.map(|request| answered(past, request, receipt)));
        all.extend(oddity(past, sent, receipt, subject));
    }
    let reply = reply_to(past, receipt).filter(|&reply| reply != moment);
    all.extend(reply.map(|reply| format!("{who} answered {}.", text(past, reply))));
    all
}

fn answered(past: &Past<'_>, request: usize, receipt: usize) -> String {
    let asker = past.records[receipt].process;
    let when = past.sending_of(request).map_or_else(String::new, |sent| {
        let change = match (past.state(asker, sent).term, past.state(asker, receipt).term) {
            (Some(then), Some(now)) if then != now => format!(", in term {then}. It is now in term {now}"),
            _ => String::new(),
        };
        format!(", which {} sent at {}{change}", past.who(sent), past.ms(sent))
    });
    format!("That is the reply to {}{when}.", text(past, request))
}

/// Whether the message came twice or late.
pub fn is_odd(past: &Past<'_>, receipt: usize) -> bool {
    past.sending_of(receipt).is_some_and(|sent| oddity(past, sent, receipt, &Subject::default()).is_some())
}

/// Whether the message came twice, or a later one of its sender came first.
fn oddity(past: &Past<'_>, sent: usize, receipt: usize, subject: &Subject) -> Option<String> {
    let (message, receiver) = (past.message(receipt)?, past.records[receipt].process);
    let mut since = (sent..receipt).filter(|&nth| past.records[nth].process == receiver);
    let is_copy = |&nth: &usize| past.message(nth).is_some_and(|other| Rc::ptr_eq(other, message));
    if let Some(first) = since.clone().find(is_copy) {
        return Some(format!(
            "The network delivered that message twice: it first arrived at {}.",
            past.ms(first)
        ));
    }
    let sender = past.records[sent].process;
    let overtakes = |&nth: &usize| {
        let later = |other: usize| other > sent && past.records[other].process == sender;
        is_receipt(&past.records[nth]) && past.sending_of(nth).is_some_and(later)
    };
    since.clone().take(MAX_LOOKS).find(overtakes)?;
    let stored = since.find_map(|nth| {
        let Happening::Changes(change) = &past.records[nth].what else { return None };
        subject.entries.iter().find(|&&entry| change.touches(entry) && entry <= change.after.log.len())
    });
    let meanwhile = stored
        .map_or_else(String::new, |entry| format!(" {} stored entry {entry} in between.", past.who(receipt)));
    let (who, when) = (past.who(sent), past.ms(sent));
    Some(format!(
        "That message came late: {who} sent it at {when}, and newer ones arrived before it.{meanwhile}"
    ))
}
