//! Completes responses to AppendEntries that have only the fields of Figure 2: `term` and `success`.
//!
//! The paper has calls, so its leader knows which request a response belongs to. Datagrams do not tell, and some get
//! lost. So a success counts as the least that it can mean: the lowest last index, and the oldest round, of all requests
//! that this follower has not answered yet. That is safe as long as no response comes twice, or after its request was
//! forgotten. A follower that sends `matchIndex` and `round` needs neither assumption.

use std::collections::VecDeque;

use crate::json::{GREATEST_INTEGER, Json, JsonCursor};
use crate::raft::{Message, Micros, NodeId};

use super::AddressBook;

/// The AppendEntries of the latest term that wait for a response, oldest first, for each follower.
#[derive(Debug, Default)]
pub struct Unanswered {
    term: u64,
    requests: [VecDeque<Request>; 32],
}

#[derive(Clone, Copy, Debug)]
struct Request {
    forgotten: Micros,
    previous: u64,
    last: u64,
    round: u64,
}

impl Unanswered {
    /// Notes a message that leaves. After `timeout` it counts as lost.
    pub fn send(&mut self, to: NodeId, message: &Message, now: Micros, timeout: Micros) {
        let Message::AppendEntries { term, previous_index, entries, round, .. } = message else { return };
        if term.0 != self.term {
            *self = Self { term: term.0, ..Self::default() };
        }
        self.waiting(to, now).push_back(Request {
            forgotten: now.after(timeout),
            previous: previous_index.0,
            last: previous_index.0 + entries.as_slice().len() as u64,
            round: round.unwrap_or_default().0,
        });
    }

    /// Adds the fields that a response lacks. Other messages stay as they are.
    pub fn complete(&mut self, message: &mut Json, book: &AddressBook, now: Micros) -> Option<()> {
        let mut object = JsonCursor::root(message, "message").object().ok()?;
        let is_response = object.get("type")?.word()? == "AppendEntriesResponse";
        if !is_response || object.get("term")?.whole(0, GREATEST_INTEGER).ok()? != self.term {
            return None;
        }
        let from = book.find(object.get("src")?).ok()??;
        let success = object.get("success")?.flag().ok()?;
        let Request { previous, last, round, .. } = self.answer(from, success, now)?;
        let Json::Object(fields) = message else { return None };
        for (key, value) in [("prevLogIndex", previous), ("matchIndex", last), ("round", round)] {
            if fields.iter().all(|(known, _)| known != key) {
                fields.push((key.into(), Json::Number(value.into())));
            }
        }
        Some(())
    }

    /// Uses up one request. A refusal uses up the highest last index, which leaves the lower ones for successes, and it
    /// refers to the newest request, since backing up is always safe.
    fn answer(&mut self, from: NodeId, success: bool, now: Micros) -> Option<Request> {
        let waiting = self.waiting(from, now);
        let (oldest, newest) = (*waiting.front()?, *waiting.back()?);
        let used = if success {
            waiting.iter_mut().min_by_key(|request| request.last)?
        } else {
            waiting.iter_mut().max_by_key(|request| request.last)?
        };
        let last = std::mem::replace(&mut used.last, oldest.last);
        waiting.pop_front();
        Some(Request { previous: newest.previous, last, ..oldest })
    }

    fn waiting(&mut self, follower: NodeId, now: Micros) -> &mut VecDeque<Request> {
        let waiting = &mut self.requests[follower.index()];
        while waiting.front().is_some_and(|request| request.forgotten < now) {
            waiting.pop_front();
        }
        waiting
    }
}
