//! The RPCs to the service above Raft that concern the key, value or shard which the test's message names.

use std::collections::VecDeque;

use serde::Serialize;

use crate::engine::process::SourceLocation;
use crate::json::{Json, to_json};
use crate::raft::Micros;
use crate::service::bodies::find_field;
use crate::service::events::ServiceRequest;
use crate::service::names;

use super::failure::Topic;

const MAX_CALLS: usize = 16;
/// Calls that are still open may turn out to be rejected, so more are kept than shown.
const MAX_KEPT: usize = 20 * MAX_CALLS;
const LONGEST_TEXT: usize = 240;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ServiceCall {
    /// When it was sent, in µs.
    pub at: u64,
    pub method: String,
    pub server: String,
    pub args: String,
    /// What the handler returned, if it did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reply: Option<String>,
    /// Whether `Call` has returned true, and if so when, in µs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returned_at: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<SourceLocation>,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ServiceCallList {
    /// Such as `key "a"` or `shard 3`.
    pub topic: String,
    /// The last ones, in the order in which they were sent.
    pub calls: Vec<ServiceCall>,
    /// How many earlier ones are left out.
    pub earlier: usize,
    /// How many are left out because the request never arrived, or the server was not the leader.
    pub without_effect: usize,
}

pub struct ServiceCalls {
    topic: Topic,
    /// With their numbers in the recording.
    calls: VecDeque<(u64, ServiceCall)>,
    earlier: usize,
    without_effect: usize,
}

fn concerns(topic: &Topic, args: &Json) -> bool {
    find_field(args, &|name, value| match (topic, value) {
        (Topic::Key(key), Json::Text(text)) if names::holds_key(name) => text == key,
        // A shard that moves has its keys as the names in a map.
        (Topic::Key(key), _) => name == key,
        (Topic::Value(wanted), Json::Text(text)) => text == wanted,
        (Topic::Shard(shard), Json::Number(number)) => {
            names::holds_shard(name) && number.as_i64() == Some(*shard)
        }
        _ => false,
    })
    .is_some()
}

/// An appended value shows at the end of a string, so the middle is left out.
fn shortened(json: &Json) -> String {
    let letters = Vec::from_iter(to_json(json).chars());
    if letters.len() <= LONGEST_TEXT {
        return String::from_iter(letters);
    }
    let (start, end) = (&letters[..LONGEST_TEXT / 2], &letters[letters.len() - LONGEST_TEXT / 2..]);
    start.iter().chain(&['…']).chain(end).collect()
}

impl ServiceCalls {
    pub const fn new(topic: Topic) -> Self {
        Self { topic, calls: VecDeque::new(), earlier: 0, without_effect: 0 }
    }

    pub fn sent(&mut self, at: Micros, request: &ServiceRequest) {
        if !concerns(&self.topic, &request.args) {
            return;
        }
        if self.calls.len() == MAX_KEPT {
            self.calls.pop_front();
            self.earlier += 1;
        }
        let call = ServiceCall {
            at: at.0,
            method: request.method.clone(),
            server: request.server.clone(),
            args: shortened(&request.args),
            reply: None,
            returned_at: None,
            place: request.line.clone(),
        };
        self.calls.push_back((request.call, call));
    }

    fn position(&self, call: u64) -> Option<usize> {
        self.calls.iter().rposition(|(number, _)| *number == call)
    }

    pub fn answered(&mut self, call: u64, reply: &Json) {
        if names::error_in(reply).is_some_and(|error| names::says_not_leader(&error)) {
            self.leave_out(call);
        } else if let Some(position) = self.position(call) {
            self.calls[position].1.reply = Some(shortened(reply));
        }
    }

    pub fn returned(&mut self, at: Micros, call: u64) {
        if let Some(position) = self.position(call) {
            self.calls[position].1.returned_at = Some(at.0);
        }
    }

    pub fn leave_out(&mut self, call: u64) {
        if let Some(position) = self.position(call) {
            self.calls.remove(position);
            self.without_effect += 1;
        }
    }

    pub fn list(&self) -> ServiceCallList {
        let skipped = self.calls.len().saturating_sub(MAX_CALLS);
        ServiceCallList {
            topic: match &self.topic {
                Topic::Key(key) => format!("key {key:?}"),
                Topic::Value(value) => format!("value {value:?}"),
                Topic::Shard(shard) => format!("shard {shard}"),
            },
            calls: self.calls.iter().skip(skipped).map(|(_, call)| call.clone()).collect(),
            earlier: self.earlier + skipped,
            without_effect: self.without_effect,
        }
    }
}
