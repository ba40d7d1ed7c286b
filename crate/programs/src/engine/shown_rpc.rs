//! The `rpc` of a playback's `send` event. Only runs that are shown pay for reading a message's body.

use serde::Serialize;

use crate::json::Json;
use crate::sim::Address;

use super::fields::integer;
use super::message::Message;
use super::rpc::RpcKind;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ShownRpc {
    kind: RpcKind,
    is_response: bool,
    /// The sender's term.
    #[serde(skip_serializing_if = "Option::is_none")]
    term: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    accepted: Option<bool>,
    /// The same for a request and its response. It is text, because JavaScript's numbers have only 53 bits.
    #[serde(skip_serializing_if = "Option::is_none")]
    call: Option<String>,
    /// prevLogIndex and prevLogTerm, counted as the program counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    previous: Option<(i64, i64)>,
    /// The index of a log's first entry, if the protocol fixes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    first_index: Option<u8>,
    #[serde(skip_serializing_if = "Option::is_none")]
    entries: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    commit: Option<i64>,
}

impl ShownRpc {
    /// None for a message to or from a client.
    pub fn of(from: Address, to: Address, message: &Message) -> Option<Self> {
        let (Address::Replica(_), Address::Replica(_)) = (from, to) else { return None };
        let body = message.body.as_ref().and_then(|body| serde_json::from_str::<Json>(body).ok());
        let (rpc, fields) = (&message.rpc, body.as_ref().unwrap_or(&message.fields));
        let stated_term = fields.get("term").or_else(|| fields.get("Term")).and_then(integer);
        // A response that the protocol pairs has its request's term in `rpc`.
        let has_own_term = !rpc.is_response || rpc.call.is_none();
        let mut shown = Self {
            kind: rpc.kind,
            is_response: rpc.is_response,
            term: stated_term.or(rpc.term.filter(|term| has_own_term && term.unsigned_abs() < 1 << 53)),
            accepted: rpc.accepted,
            call: rpc.call.map(|call| call.to_string()),
            ..Self::default()
        };
        if rpc.is_response || !matches!(rpc.kind, RpcKind::AppendEntries | RpcKind::Other) {
            return Some(shown);
        }

        let append = rpc.append(fields);
        shown.entries = append.entries;
        shown.commit = append.leader_commit;
        shown.previous = append.previous_index.zip(append.previous_term);
        if rpc.kind == RpcKind::Other {
            // Whatever its name, a request with entries and the entry before them is an AppendEntries.
            if shown.previous.is_some() && shown.entries.is_some() {
                shown.kind = RpcKind::AppendEntries;
            }
        } else if rpc.is_raftpb && body.is_some() {
            shown.first_index = Some(1);
        }
        Some(shown)
    }
}
