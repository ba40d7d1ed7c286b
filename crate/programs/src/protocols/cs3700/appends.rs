//! A program's AppendEntries, and the response that accepts it.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::engine::message::Message;
use crate::engine::rpc::RpcKind;
use crate::json::{Json, to_json};
use crate::observe::naming::{deciding_line, integer};
use crate::observe::observation::{Acceptance, Receipt, ReplyField};
use crate::raft::NodeId;
use crate::sim::Address;

use super::entry::{Parts, Values};
use super::signature::Signature;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Appends {
    /// The type of the request.
    pub request: String,
    /// The request's field with the leader's term.
    pub term: String,
    pub accept: Signature,
}

impl Appends {
    pub fn is_request(&self, message: &Message) -> bool {
        message.name == self.request || message.rpc.is_request(RpcKind::InstallSnapshot)
    }

    /// Whether a message certainly is an AppendEntries in its sender's own name. Some programs answer with the type of the
    /// request, or pass the leader's message on.
    pub fn is_own_request(&self, message: &Message, sender: NodeId) -> bool {
        if message.name != self.request || self.accept.has_type(&self.request) || message.rpc.is_response {
            return false;
        }
        let Json::Object(fields) = &message.fields else { return false };
        let has_entries = fields.iter().any(|(_, field)| matches!(field, Json::List(_)));
        has_entries
            && message.sender == Some(sender.into())
            && message.leader.is_none_or(|leader| leader == sender)
    }

    pub fn term_of(&self, request: &Message) -> Option<i64> {
        integer(request.fields.get(&self.term)?)
    }

    /// What a response says, if it accepts. `leads` is the role of its sender.
    pub fn read(
        &self,
        request: &Message,
        response: &Message,
        leads: bool,
        values: &Values,
    ) -> Option<Acceptance> {
        let (Some(Address::Replica(leader)), true) = (request.sender, self.accept.matches(response)) else {
            return None;
        };
        let value = (request.name == self.request).then(|| last_value(&request.fields, values)).flatten();
        Some(Acceptance {
            leader,
            term: self.term_of(request)?,
            has_role_of_leader: leads,
            receipt: value.map(|value| Receipt { value, reply: news_in(response, request), was_cut: false }),
            place: deciding_line(response),
        })
    }
}

/// The one message of a step that goes to `to` alone. With several we cannot tell which is the response.
pub fn only_response(sent: &[Rc<Message>], to: NodeId) -> Option<&Message> {
    let mut responses = sent.iter().filter(|message| message.receivers == [to.into()]);
    responses.next().filter(|_| responses.next().is_none()).map(Rc::as_ref)
}

/// The last value of a put in the lists of a message.
fn last_value(fields: &Json, values: &Values) -> Option<usize> {
    let Json::Object(fields) = fields else { return None };
    fields.iter().find_map(|(_, field)| {
        let Json::List(entries) = field else { return None };
        entries.iter().rev().find_map(|entry| Parts::of(&to_json(entry)).values(values).first().copied())
    })
}

/// The fields of a response, apart from its head and what it only repeats from the request.
fn news_in(response: &Message, request: &Message) -> Vec<(String, ReplyField)> {
    let Json::Object(fields) = &response.fields else { return Vec::new() };
    let is_news = |(key, value): &&(String, Json)| {
        !["src", "dst", "leader", "type"].contains(&key.as_str()) && request.fields.get(key) != Some(value)
    };
    let read = |(key, value): &(String, Json)| {
        (key.clone(), integer(value).map_or_else(|| ReplyField::Other(to_json(value)), ReplyField::Number))
    };
    fields.iter().filter(is_news).map(read).collect()
}
