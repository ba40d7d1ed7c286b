//! Compares a request's entries with its sender's log. A follower that stores a wrong request faithfully is not at fault.

use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::json::Json;
use crate::observe::journal::Happening;
use crate::observe::naming::deciding_line;
use crate::rules::finding::{Earlier, Explanation, Finding, Kind};

use super::doubts;
use super::past::Past;

/// How many earlier requests are read to learn how a program counts its entries.
const MAX_EXAMPLES: usize = 20;

/// An entry of a request that we can find in the sender's log. Both positions count from 1.
#[derive(Clone, Copy)]
struct Carried {
    in_request: usize,
    in_log: usize,
    /// None if we do not recognize the name of prevLogIndex.
    previous: Option<i64>,
}

impl Carried {
    /// In a correct request, this is 0 if the program counts entries from 1, and 1 if it counts from 0.
    fn offset(self) -> Option<i64> {
        Some((self.in_log as i64 - self.in_request as i64).saturating_sub(self.previous?))
    }
}

fn mentions(json: &Json, command: &str) -> bool {
    match json {
        Json::Text(text) => text.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == command),
        Json::List(items) => items.iter().any(|item| mentions(item, command)),
        Json::Object(fields) => fields.iter().any(|(_, field)| mentions(field, command)),
        _ => false,
    }
}

/// None unless the record at `sent` sends an AppendEntries of the sender's current term.
fn carried(past: &Past<'_>, sent: usize) -> Option<Vec<Carried>> {
    let Happening::Sends(request) = &past.records[sent].what else { return None };
    if !request.rpc.is_request(RpcKind::AppendEntries) {
        return None;
    }

    let body = past.reader.describe(request);
    let append = request.rpc.append(&body);
    let (previous, count) = (append.previous_index, append.entries.filter(|&count| count > 0)?);

    let state = past.state(past.records[sent].process, sent);
    if state.term != request.rpc.term || !past.sees_logs(sent) {
        return None;
    }

    let commands =
        Vec::from_iter(state.log.iter().map(|entry| entry.value.map(|value| past.reader.command(value))));
    let locate = |in_request: usize, is_it: &dyn Fn(&str) -> bool| {
        let mut found = (1..).zip(&commands).filter(|(_, command)| command.as_deref().is_some_and(is_it));
        let (in_log, _) = found.next().filter(|_| found.next().is_none())?;
        Some(Carried { in_request, in_log, previous })
    };

    // Go's commands can have any type, so only the harness can name one.
    if request.rpc.call.is_some() {
        let last_command = request.rpc.last_command.as_ref()?;
        return Some(vec![locate(count, &|command| command == last_command.name())?]);
    }

    let Json::Object(fields) = &body else { return None };
    let entries = fields.iter().find_map(|(_, field)| match field {
        Json::List(items) if items.len() == count => Some(items),
        _ => None,
    })?;
    Some(
        (1..)
            .zip(entries)
            .filter_map(|(nth, entry)| locate(nth, &|command| mentions(entry, command)))
            .collect(),
    )
}

/// The offsets that a correct request of this program may have.
fn usual_offsets(past: &Past<'_>, sent: usize) -> Vec<i64> {
    let earlier = past.back(past.step_around(sent).start).filter_map(|(nth, _)| carried(past, nth));
    let seen = Vec::from_iter(earlier.take(MAX_EXAMPLES).flatten().filter_map(Carried::offset));

    let is_usual = |&offset: &i64| 2 * seen.iter().filter(|&&other| other == offset).count() > seen.len();
    [0, 1].into_iter().find(is_usual).map_or_else(|| vec![0, 1], |offset| vec![offset])
}

fn out_of_order(entries: &[Carried]) -> Option<Explanation> {
    let pair = entries
        .windows(2)
        .find(|pair| pair[0].in_log + pair[1].in_request != pair[1].in_log + pair[0].in_request)?;
    Some(Explanation::SentOutOfOrder {
        in_request: [pair[0].in_request, pair[1].in_request],
        in_log: [pair[0].in_log, pair[1].in_log],
    })
}

/// The follower has stored an entry where the request says, and the leader has it elsewhere.
fn at_wrong_index(entries: &[Carried], kind: &Kind, usual: &[i64]) -> Option<Explanation> {
    let &Kind::Misplaced { entry, at } = kind else { return None };
    let sent = *entries.iter().find(|one| one.in_log == entry)?;
    let stored = Carried { in_log: at, ..sent };

    if usual.contains(&sent.offset()?) || !usual.contains(&stored.offset()?) {
        return None;
    }
    Some(Explanation::SentAtWrongIndex {
        in_request: sent.in_request,
        in_log: entry,
        previous: sent.previous?,
    })
}

/// `moment` is the position at which the follower changed its log. Also returns the position of the sending.
pub fn wrong_entries(past: &Past<'_>, finding: &Finding, moment: usize) -> Option<(Earlier, usize)> {
    let (receipt, request) = doubts::handled(past, finding, moment, RpcKind::AppendEntries)?;
    let sent = past.sending_of(receipt)?;
    let entries = carried(past, sent)?;
    let what = out_of_order(&entries)
        .or_else(|| at_wrong_index(&entries, &finding.kind, &usual_offsets(past, sent)))?;

    // Its callers decide when to send, but not what.
    let place = SourceLocation { callers: Vec::new(), ..Rc::unwrap_or_clone(deciding_line(request)?) };
    Some((Earlier { what, place: Rc::new(place) }, sent))
}
