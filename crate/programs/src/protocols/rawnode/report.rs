//! What a node reports. `web/debugger/runtimes/go/rawnode/playground` writes it.
//!
//! Files of programs hold a built Raft with that code in it, so every report that a release has written must stay readable.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::engine::fields::Numbers;
use crate::engine::process::SourceLocation;
use crate::engine::rpc::{Command, Rpc, RpcKind};
use crate::observe::voters::Voters;
use crate::raft::{NodeId, NodeSet};

use super::setup::{Library, RawNodePart};

/// Only a traced run has places.
type MaybeLocation = Option<Box<SourceLocation>>;

pub fn line(place: &MaybeLocation) -> Option<Rc<SourceLocation>> {
    place.as_deref().cloned().map(Rc::new)
}

/// The ids of nodes count from 1, and 0 is none. Indexes are as the Raft has them, so they may be any number.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Report {
    /// Only in the baseline run.
    Library(Implemented),
    /// The application calls `NewRawNode`.
    Opens {
        applied: u64,
    },
    /// That call has returned, and the last `State` is what it has loaded.
    Opened {},
    /// The node has stopped for good.
    Ends {},
    Members(Members),
    /// The application has compacted the log up to this entry. Only a traced run reports that.
    Compacted {
        index: u64,
    },
    State(Box<NodeState>),
    Sends(Sent),
    Applies {
        entry: Slot,
        place: MaybeLocation,
    },
    Read {
        context: String,
        index: u64,
        place: MaybeLocation,
    },
    Refused {
        command: String,
        why: String,
    },
    /// An assignment has changed the `Match` of a follower.
    Matches {
        follower: u64,
        index: u64,
        place: MaybeLocation,
    },
    /// The variables of a traced node. `place` has begun the transfer of leadership.
    Shows {
        fields: BTreeMap<String, String>,
        progress: BTreeMap<String, String>,
        transferee: Option<u64>,
        place: MaybeLocation,
    },
    /// The first assignment in a `Tick` of a node that does not lead. Only a traced run reports it, once for each start.
    Ticks {
        place: MaybeLocation,
    },
    Spins {
        place: MaybeLocation,
    },
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Implemented {
    pub name: Library,
    /// None if not even the first part is there.
    pub part: Option<RawNodePart>,
}

/// The configuration that a node has applied. Each set has a bit for each node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Members {
    voters: u32,
    outgoing: u32,
    learners: u32,
    removed: u32,
    /// The index of the last change.
    pub version: u64,
}

impl Members {
    pub const fn founders(voters: NodeSet) -> Self {
        Self { voters: voters.0, outgoing: 0, learners: 0, removed: 0, version: 0 }
    }

    /// Without the nodes that the run lacks.
    pub const fn within(self, NodeSet(all): NodeSet) -> Self {
        Self {
            voters: self.voters & all,
            outgoing: self.outgoing & all,
            learners: self.learners & all,
            ..self
        }
    }

    pub const fn voters(self) -> Voters {
        Voters { incoming: NodeSet(self.voters), outgoing: NodeSet(self.outgoing) }
    }

    pub const fn learners(self) -> NodeSet {
        NodeSet(self.learners)
    }

    pub const fn removed(self) -> NodeSet {
        NodeSet(self.removed)
    }

    pub const fn all(self) -> NodeSet {
        self.voters().all().with(self.learners())
    }
}

/// What the Raft has in memory, and what the application has just saved.
#[derive(Debug, Deserialize)]
pub struct NodeState {
    pub term: u64,
    pub vote: u64,
    pub commit: u64,
    pub role: Role,
    /// Less than the saved log's length if the Raft has removed entries and not replaced them.
    pub last: u64,
    pub saved: Option<HardState>,
    pub snapshot: Option<Slot>,
    #[serde(default)]
    pub entries: Vec<Slot>,
    #[serde(default)]
    pub lines: Assignments,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    #[default]
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
pub struct HardState {
    pub term: u64,
    pub vote: u64,
    pub commit: u64,
}

#[derive(Debug, Deserialize)]
pub struct Slot {
    pub index: u64,
    pub term: u64,
    /// The command, or the change of members in words.
    pub text: String,
}

/// The last line since the last `State` that has changed each of these.
#[derive(Debug, Default, Deserialize)]
pub struct Assignments {
    pub term: MaybeLocation,
    pub role: MaybeLocation,
    pub vote: MaybeLocation,
    pub commit: MaybeLocation,
    pub cut: MaybeLocation,
    pub written: MaybeLocation,
    pub snapshot: MaybeLocation,
    /// The line that has replaced a vote, or the constructor's last assignment to the vote.
    pub unvoted: MaybeLocation,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Purpose {
    Vote,
    VoteResponse,
    Append,
    AppendResponse,
    Heartbeat,
    Snapshot,
    Other,
}

#[derive(Debug, Deserialize)]
pub struct Sent {
    /// The receiver finds the message by this number.
    pub number: u64,
    pub to: u64,
    pub name: String,
    pub kind: Purpose,
    pub term: u64,
    pub index: u64,
    #[serde(default)]
    pub rejects: bool,
    /// That of its last entry.
    #[serde(default)]
    pub command: String,
    /// The message that it answers, if no other input came before the same `Ready`.
    pub request: Option<Asked>,
    pub place: MaybeLocation,
    pub body: Option<String>,
}

impl Sent {
    pub fn rpc(&self) -> Rpc {
        // A build has no `Purpose` for some types, but the libraries have fixed their names.
        let kind = match self.kind {
            Purpose::Vote | Purpose::VoteResponse => RpcKind::RequestVote,
            Purpose::Append | Purpose::AppendResponse => RpcKind::AppendEntries,
            Purpose::Heartbeat => RpcKind::Heartbeat,
            Purpose::Snapshot => RpcKind::InstallSnapshot,
            Purpose::Other if self.name.starts_with("MsgPreVote") => RpcKind::PreVote,
            Purpose::Other if self.name.starts_with("MsgHeartbeat") => RpcKind::Heartbeat,
            Purpose::Other if self.name == "MsgTimeoutNow" => RpcKind::TimeoutNow,
            Purpose::Other => RpcKind::Other,
        };
        let is_response = matches!(self.kind, Purpose::VoteResponse | Purpose::AppendResponse)
            || self.name.contains("Resp");
        let (term, command) = match &self.request {
            Some(request) => (request.term, &request.command),
            None => (self.term, &self.command),
        };
        Rpc {
            kind,
            is_response,
            term: Some(term_of(term)),
            accepted: is_response.then_some(!self.rejects),
            call: None,
            is_raftpb: true,
            // A build reports the index of the last entry, which does not show how far a leader has backed up.
            numbers: Numbers::default(),
            last_command: (!command.is_empty()).then(|| Command::named(command)),
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Asked {
    pub kind: Purpose,
    pub term: u64,
    /// That of its last entry, if it has any.
    pub index: u64,
    pub has_entries: bool,
    pub command: String,
}

pub fn term_of(term: u64) -> i64 {
    i64::try_from(term).unwrap_or(i64::MAX)
}

/// No log is this long, and sums of such indexes do not overflow.
pub fn index_of(index: u64) -> usize {
    index.min(1 << 30) as usize
}

pub fn node_of(id: u64, all: NodeSet) -> Option<NodeId> {
    u8::try_from(id.checked_sub(1)?).ok().map(NodeId).filter(|&id| all.contains(id))
}
