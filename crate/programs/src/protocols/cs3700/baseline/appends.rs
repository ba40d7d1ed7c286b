//! Finds the AppendEntries by the puts that it carries, and the response that accepts it.

use crate::engine::message::{Content, Message};
use crate::json::Json;
use crate::observe::naming::{integer, letters};
use crate::observe::variables::Meaning;
use crate::protocols::cs3700::appends::{Appends, only_response};
use crate::protocols::cs3700::signature::Signature;

use super::{Finder, usual_value};

/// A request that has first brought a put to a follower, with the follower's response and the leader's term.
struct Exchange<'a> {
    request: &'a Message,
    response: &'a Message,
    term: Option<i64>,
}

impl Finder<'_> {
    pub(super) fn appends(&self) -> Option<Appends> {
        let exchanges = self.exchanges(self.variable(Meaning::Term)?);
        let kind = |one: &Exchange<'_>| (one.request.name.clone(), Signature::of(one.response));
        let usual = usual_value(exchanges.iter().map(kind))?;
        let alike = Vec::from_iter(exchanges.iter().filter(|one| kind(one) == usual));
        let first = alike.first().filter(|first| says_yes(first.response))?;
        let Json::Object(fields) = &first.request.fields else { return None };
        let is_term = |key: &&String| {
            let has = |parts: &[&str]| parts.iter().any(|part| letters(key).contains(part));
            has(&["term", "epoch"])
                && !has(&["prev", "pref", "last", "log", "commit", "entry"])
                && alike.iter().all(|one| one.request.fields.get(key).and_then(integer) == one.term)
        };
        let term = fields.iter().map(|(key, _)| key).find(is_term)?.clone();
        Some(Appends { request: usual.0, term, accept: usual.1 })
    }

    fn exchanges(&self, term: &str) -> Vec<Exchange<'_>> {
        let (record, mut all) = (self.record, Vec::new());
        for put in &self.puts {
            let leader = put.lead.leader;
            let carries = |message: &Message| {
                message.sender == Some(leader.into())
                    && matches!(message.content, Content::Other)
                    && message.text.contains(put.value)
            };
            all.extend(self.names.all().iter().filter_map(|id| {
                let nth =
                    record.steps_of(id, 0, |step| step.received.as_deref().is_some_and(carries)).next()?;
                let step = &record.steps[nth];
                Some(Exchange {
                    request: step.received.as_deref()?,
                    response: only_response(&step.sent, leader)?,
                    term: record.number(leader, term, nth),
                })
            }));
        }
        all
    }
}

/// Whether a refusal must have another type or flag than this response.
fn says_yes(response: &Message) -> bool {
    let Json::Object(fields) = &response.fields else { return false };
    let is_outcome = |name: &str| {
        let name = letters(name);
        ["success", "accept", "confirm", "status", "result"].iter().any(|part| name.contains(part))
            || name.ends_with("ok")
            || name.ends_with("ack")
    };
    let mut outcomes = fields.iter().filter(|(key, _)| is_outcome(key)).map(|(_, value)| value).peekable();
    let has_no_outcome = outcomes.peek().is_none();
    let is_named = is_outcome(&response.name) && !letters(&response.name).contains("result");
    !response.rpc.refuses()
        && (outcomes.any(|value| *value == Json::Flag(true)) || has_no_outcome && is_named)
}
