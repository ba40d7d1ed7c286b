//! What a message means in Raft's terms. The adapter decodes this once, when it reads the message. Schedules, rules and
//! reports use only the result, so they work the same for every protocol.

use serde::Serialize;

use crate::json::Json;

use super::fields::{AppendFields, Numbers, entry_count};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum RpcKind {
    PreVote,
    RequestVote,
    AppendEntries,
    /// A heartbeat that says nothing about the log. In the paper, a heartbeat is an AppendEntries without entries.
    Heartbeat,
    InstallSnapshot,
    TimeoutNow,
    /// A message to or from a client, or one that the adapter does not recognize.
    #[default]
    Other,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rpc {
    pub kind: RpcKind,
    pub is_response: bool,
    /// A response has the term of its request, if the protocol pairs the two.
    pub term: Option<i64>,
    /// Whether a response grants the vote or accepts the entries. None if it does not say.
    pub accepted: Option<bool>,
    /// The same for a request and its response, if the protocol has calls.
    pub call: Option<u64>,
    /// The request's whole numbers. A response has those of its request, if the protocol pairs the two.
    pub numbers: Numbers,
    /// The last command that a request carries, or that a response answers.
    pub last_command: Option<Command>,
    /// Whether the message has etcd's format, which counts entries from 1 and omits fields that are zero.
    pub is_raftpb: bool,
}

/// What an AppendEntries says (Figure 2), counted as the program counts. Each is None if the message does not show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Append {
    pub previous_index: Option<i64>,
    pub previous_term: Option<i64>,
    pub entries: Option<usize>,
    pub leader_commit: Option<i64>,
}

/// What tells a command from others in its protocol: the value of a put, or the name that a Go harness has given it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command(String);

impl Command {
    pub fn named(name: impl Into<String>) -> Self {
        Self(name.into())
    }

    /// One of the commands that schedules and the recorder number.
    pub fn numbered(number: u64) -> Self {
        Self(format!("v{number}"))
    }

    pub fn name(&self) -> &str {
        &self.0
    }
}

impl Rpc {
    /// A response that is none of Raft's RPCs, such as the answer to a client.
    pub fn other_response() -> Self {
        Self { is_response: true, ..Self::default() }
    }

    pub fn is_request(&self, kind: RpcKind) -> bool {
        self.kind == kind && !self.is_response
    }

    pub fn is_response_to(&self, kind: RpcKind) -> bool {
        self.kind == kind && self.is_response
    }

    /// Decodes an AppendEntries from its whole body, which only runs that are shown or explained have.
    pub fn append(&self, body: &Json) -> Append {
        let AppendFields { previous_index, previous_term, commit } = Numbers::of(body).of_append();
        let has_fields = matches!(body, Json::Object(fields) if !fields.is_empty());
        let omitted = (self.is_raftpb && self.kind == RpcKind::AppendEntries && has_fields).then_some(0);
        Append {
            previous_index: previous_index.or(omitted),
            previous_term: previous_term.or(omitted),
            entries: entry_count(body),
            leader_commit: commit,
        }
    }

    /// Whether this answers a heartbeat that asks nothing about the log. A follower accepts that even while it is behind.
    pub fn answers_without_check(&self) -> bool {
        self.call.is_some()
            && self.last_command.is_none()
            && self.numbers.of_append().previous_index <= Some(0)
    }

    pub fn refuses(&self) -> bool {
        self.accepted == Some(false)
    }

    /// Whether only a leader may send this.
    pub const fn is_from_leader(&self) -> bool {
        !self.is_response
            && matches!(self.kind, RpcKind::AppendEntries | RpcKind::Heartbeat | RpcKind::InstallSnapshot)
    }
}
