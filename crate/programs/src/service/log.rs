//! All that the service did in a run: the clerks' operations, their RPCs, and what each server received and stored.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::engine::client_action::Verb;
use crate::engine::process::SourceLocation;
use crate::json::Json;
use crate::raft::Micros;
use crate::report::evidence::EventKind;
use crate::report::key_value::{call, cut};
use crate::rules::key_value::ClerkOp;

use super::bodies::{go_text, has_text};
use super::diagnosis::StoryLine;
use super::events::{Content, Invoked, ServiceRequest, Stored, Table, Wait};
use super::linearizable::Returned;
use super::names;

/// Several things happen in one microsecond, so `line` counts them.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct When {
    pub line: u64,
    pub at: Micros,
}

impl When {
    pub const NEVER: Self = Self { line: u64::MAX, at: Micros::NEVER };
}

pub struct Operation {
    pub invoked: Invoked,
    pub began: When,
    /// `NEVER` while it is open.
    pub ended: When,
    /// Only for Get, Put and Append.
    pub op: Option<ClerkOp>,
    pub returned: Option<Returned>,
    pub rpcs: Vec<u64>,
    /// The test calls `Submit` without any RPC.
    pub proposal: Option<Proposal>,
}

impl Operation {
    pub fn call_text(&self) -> String {
        let args = || cut(&Vec::from_iter(self.invoked.args.iter().map(go_text)).join(", "));
        self.op.as_ref().map_or_else(|| format!("{}({})", self.invoked.method, args()), call)
    }

    pub fn clerk(&self) -> String {
        format!("Clerk {}", self.invoked.clerk)
    }
}

pub struct Rpc {
    pub request: ServiceRequest,
    pub sent: When,
    /// The server that has sent it, unless it belongs to one of the test's operations.
    pub sender: Option<u32>,
    /// When its handler began.
    pub arrived: Option<When>,
    pub handler: Option<u32>,
    pub proposal: Option<Proposal>,
    pub reply: Option<Reply>,
    pub is_heard: bool,
    /// Why `Call` has returned false.
    pub lost: Option<String>,
}

impl Rpc {
    pub fn method(&self) -> &str {
        self.request.method.rsplit('.').next().unwrap_or_default()
    }

    pub fn error(&self) -> Option<&str> {
        self.reply.as_ref()?.error.as_deref()
    }

    pub const fn is_handled(&self) -> bool {
        self.arrived.is_some()
    }

    pub fn is_from_follower(&self) -> bool {
        self.proposal.is_none() && self.error().is_some_and(names::says_not_leader)
    }

    pub fn outcome(&self) -> ReplyOutcome {
        self.reply.as_ref().map_or(ReplyOutcome::Unknown, |reply| reply.outcome)
    }

    pub fn is_rejected(&self) -> bool {
        self.outcome() == ReplyOutcome::Retry
    }
}

/// What a reply tells its clerk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyOutcome {
    Success,
    /// The clerk has to ask again.
    Retry,
    /// A final result that is no success: a missing key, or a wrong version.
    Refusal,
    /// The reply may mean any of these.
    Unknown,
}

pub struct Reply {
    pub when: When,
    pub body: Json,
    /// What a report calls its error.
    pub error: Option<String>,
    /// `Unknown` until [`super::replies::decode`] has run.
    pub outcome: ReplyOutcome,
    /// The line that chose the error or last changed the reply, or else the handler's first line.
    pub place: Option<SourceLocation>,
    /// The case that the handler took in its last `select`, if the run shows that.
    pub selected: Option<SourceLocation>,
    /// Whether the server is known not to have called `Start` at all since the request arrived.
    pub is_without_start: bool,
    /// The keys whose data it carries.
    pub keys: Vec<String>,
}

impl Reply {
    pub fn new(when: When, body: Json, place: Option<SourceLocation>) -> Self {
        Self {
            when,
            error: names::error_in(&body),
            body,
            outcome: ReplyOutcome::Unknown,
            place,
            selected: None,
            is_without_start: false,
            keys: Vec::new(),
        }
    }
}

/// A call of `Start` on a leader.
pub struct Proposal {
    pub when: When,
    pub server: u32,
    pub index: i64,
    pub command: Rc<str>,
    pub place: Option<SourceLocation>,
}

/// A message on `applyCh`.
pub struct Delivery {
    pub when: When,
    /// 0 for a snapshot whose index is not known.
    pub index: i64,
    /// None for a snapshot.
    pub command: Option<Rc<str>>,
    /// The keys whose data the command carries.
    pub keys: Vec<String>,
    /// The line that sent a snapshot, or the first one that handled a shard's data.
    pub place: Option<SourceLocation>,
}

/// A call of `Snapshot`.
pub struct TakenSnapshot {
    pub when: When,
    pub index: i64,
    /// A checksum of its bytes.
    pub sum: i64,
    /// Whether written values are visible in its bytes.
    pub has_values: bool,
    pub place: Option<SourceLocation>,
}

/// A snapshot that a service has to restore.
pub struct Restore {
    pub when: When,
    pub sum: i64,
    /// The saved one after a restart, and not one from `applyCh`.
    pub is_saved: bool,
    /// The line that restores it, or else the one where that is due. Only a search has this.
    pub place: Option<SourceLocation>,
    /// The last line that has changed each field while the service restored it. Only a recording has these.
    pub field_lines: BTreeMap<String, SourceLocation>,
}

impl Restore {
    pub const fn new(when: When, sum: i64, is_saved: bool) -> Self {
        Self { when, sum, is_saved, place: None, field_lines: BTreeMap::new() }
    }
}

/// The changes of one server's fields. A driver reports them before each message on `applyCh`, and before `Snapshot`.
#[derive(Default)]
pub struct FieldHistory {
    changes: BTreeMap<String, Vec<(When, Content)>>,
    /// From then on the state was too large to be read.
    pub ends: Option<When>,
}

impl FieldHistory {
    pub fn note(&mut self, when: When, name: String, content: Content) {
        let content = if content.size == 0 { Content::default() } else { content };
        self.changes.entry(name).or_default().push((when, content));
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.changes.keys().map(String::as_str)
    }

    pub fn is_known_at(&self, when: When) -> bool {
        self.ends.is_none_or(|end| when < end)
    }

    pub fn at(&self, name: &str, when: When) -> Content {
        let changes = self.changes.get(name).map_or(&[][..], Vec::as_slice);
        let earlier = &changes[..changes.partition_point(|(at, _)| *at <= when)];
        earlier.last().map_or_default(|&(_, content)| content)
    }
}

/// One instance of a server, from its start to its crash.
#[derive(Default)]
pub struct Server {
    pub group: u32,
    pub peer: u8,
    pub started: When,
    /// The index of the snapshot that it started from: 0 without one, and -1 if it is not known.
    pub boot_index: i64,
    pub deliveries: Vec<Delivery>,
    /// When `Start` accepted a command, and its index.
    pub accepted: Vec<(When, i64)>,
    /// The term of the last one, and the index of its last call of `Snapshot`. Only a recording has these.
    pub start_term: Option<i64>,
    pub snapshot_called: Option<i64>,
    /// At the failure, if it was still running.
    pub state: Option<String>,
    /// Its maps as they were last seen, by their names.
    pub tables: BTreeMap<String, Rc<Table>>,
    pub fields: FieldHistory,
    pub snapshots: Vec<TakenSnapshot>,
    pub restores: Vec<Restore>,
}

impl Server {
    pub fn delivered_by(&self, when: When) -> &[Delivery] {
        &self.deliveries[..self.deliveries.partition_point(|one| one.when <= when)]
    }

    /// The last index that the service has received, if it is known.
    pub fn index_at(&self, when: When) -> Option<i64> {
        match self.delivered_by(when).last() {
            Some(last) => Some(last.index).filter(|&index| index > 0),
            None => Some(self.boot_index).filter(|&index| index >= 0),
        }
    }

    /// A restore lasts until the next message on `applyCh`.
    pub fn open_restore(&mut self) -> Option<&mut Restore> {
        let last = self.deliveries.last();
        self.restores.last_mut().filter(|restore| last.is_none_or(|last| last.when <= restore.when))
    }

    pub fn command_at(&self, index: i64) -> Option<&Delivery> {
        self.deliveries.iter().find(|one| one.index == index && one.command.is_some())
    }
}

#[derive(Default)]
pub struct ServiceLog {
    pub operations: BTreeMap<u64, Operation>,
    pub rpcs: BTreeMap<u64, Rpc>,
    pub servers: BTreeMap<u32, Server>,
    /// The changes of each key, with their servers.
    pub stored: BTreeMap<String, Vec<(When, u32, Stored)>>,
    /// The history of these keys is incomplete.
    pub foreign_keys: BTreeSet<String>,
    pub waits: Vec<(Option<u32>, Wait)>,
    /// The service's line that calls `Snapshot`.
    pub snapshot_place: Option<SourceLocation>,
    /// Whether a Raft has saved a snapshot, whichever method the service has called for that.
    pub has_saved_snapshot: bool,
    pub now: When,
    pub is_cut: bool,
    /// The name of each group.
    pub groups: BTreeMap<u32, String>,
}

impl ServiceLog {
    /// Call this for each event.
    pub fn tick(&mut self, at: Micros) -> When {
        self.now = When { line: self.now.line + 1, at: self.now.at.max(at) };
        self.now
    }

    pub fn invoke(&mut self, invoked: Invoked, op: Option<ClerkOp>) {
        let operation = Operation {
            invoked,
            began: self.now,
            ended: When::NEVER,
            op,
            returned: None,
            rpcs: Vec::new(),
            proposal: None,
        };
        self.operations.insert(operation.invoked.operation, operation);
    }

    /// `returned` is none unless the results are those of a Get, a Put or an Append.
    pub fn complete(&mut self, operation: u64, returned: Option<Returned>) {
        if let Some(operation) = self.operations.get_mut(&operation) {
            operation.ended = self.now;
            operation.returned = returned;
        }
    }

    pub fn send(&mut self, request: ServiceRequest, sender: Option<u32>) {
        if let Some(operation) = self.operations.get_mut(&request.operation) {
            operation.rpcs.push(request.call);
        }
        let rpc = Rpc {
            request,
            sent: self.now,
            sender,
            arrived: None,
            handler: None,
            proposal: None,
            reply: None,
            is_heard: false,
            lost: None,
        };
        self.rpcs.insert(rpc.request.call, rpc);
    }

    pub fn handle(&mut self, call: u64, server: Option<u32>) {
        if let Some(rpc) = self.rpcs.get_mut(&call) {
            rpc.arrived = Some(self.now);
            rpc.handler = server;
        }
    }

    pub fn hear(&mut self, call: u64) {
        if let Some(rpc) = self.rpcs.get_mut(&call) {
            rpc.is_heard = true;
        }
    }

    pub fn lose(&mut self, call: u64, why: &str) {
        if let Some(rpc) = self.rpcs.get_mut(&call) {
            rpc.lost = Some(why.into());
        }
    }

    pub fn store(&mut self, server: u32, stored: Stored) {
        self.stored.entry(stored.key.clone()).or_default().push((self.now, server, stored));
    }

    /// The latest instance of a peer in the only group.
    pub fn instance_of(&self, peer: u8) -> Option<u32> {
        self.servers.iter().rfind(|(_, server)| server.peer == peer).map(|(&id, _)| id)
    }

    pub fn rpcs_of<'a>(&'a self, operation: &Operation) -> Vec<&'a Rpc> {
        operation.rpcs.iter().filter_map(|call| self.rpcs.get(call)).collect()
    }

    /// The RPCs that carry an operation itself. A clerk also sends others, such as queries to the controller.
    pub fn attempts<'a>(&'a self, operation: &Operation) -> Vec<&'a Rpc> {
        let Some(op) = &operation.op else { return Vec::new() };
        let carries_it = |Rpc { request, .. }: &&Rpc| {
            has_text(&request.args, &op.key) && (op.verb == Verb::Get || has_text(&request.args, &op.value))
        };
        let mut all = self.rpcs_of(operation);

        // A request may hide its key in bytes or in a longer text. With one group, it is the operation's all the same.
        if self.is_sharded() || all.iter().any(carries_it) {
            all.retain(carries_it);
        }
        all
    }

    /// Whether the server that replied had received the command of this attempt by then.
    pub fn was_applied(&self, rpc: &Rpc) -> bool {
        let (Some(proposal), Some(reply), Some(server)) = (&rpc.proposal, &rpc.reply, self.handler_of(rpc))
        else {
            return false;
        };
        let mut since = server.delivered_by(reply.when).iter().rev().take_while(|one| one.when > rpc.sent);
        since.any(|one| one.command.as_ref() == Some(&proposal.command))
    }

    /// Whether `applyCh` gave all servers of a group the same commands, in order and without a gap. This needs none of
    /// Raft's variables.
    pub fn is_apply_order_intact(&self) -> bool {
        let mut commands = BTreeMap::new();
        self.servers.values().all(|server| {
            let mut last = server.boot_index;
            server.deliveries.iter().all(|one| {
                let previous = std::mem::replace(&mut last, one.index);
                let Some(command) = &one.command else { return one.index >= previous.max(1) };
                let first = *commands.entry((server.group, one.index)).or_insert(command);
                one.index == previous.saturating_add(1) && first == command
            })
        })
    }

    /// When each group first received the command at each index.
    pub fn first_deliveries(&self) -> BTreeMap<(u32, i64), When> {
        let mut all = BTreeMap::new();
        for server in self.servers.values() {
            for one in server.deliveries.iter().filter(|one| one.command.is_some()) {
                let first = all.entry((server.group, one.index)).or_insert(one.when);
                *first = one.when.min(*first);
            }
        }
        all
    }

    pub fn is_sharded(&self) -> bool {
        self.groups.len() > 1
    }

    pub fn group_name(&self, group: u32) -> &str {
        self.groups.get(&group).filter(|_| self.is_sharded()).map_or("the cluster", String::as_str)
    }

    pub fn peer_name(&self, group: u32, peer: u8) -> String {
        if self.is_sharded() {
            format!("Peer {peer} of {}", self.group_name(group))
        } else {
            format!("Peer {peer}")
        }
    }

    pub fn server_name(&self, server: &Server) -> String {
        self.peer_name(server.group, server.peer)
    }

    pub fn receiver_name(&self, Rpc { request, .. }: &Rpc) -> String {
        match request.group.zip(request.peer) {
            Some((group, peer)) => self.peer_name(group, peer),
            None if request.server.starts_with("server") => request.server.clone(),
            None => format!("server {}", request.server),
        }
    }

    pub fn handler_of(&self, rpc: &Rpc) -> Option<&Server> {
        self.servers.get(&rpc.handler?)
    }

    pub fn line(&self, when: When, group: Option<u32>, kind: EventKind, text: &str) -> StoryLine {
        let group = self.groups.keys().position(|&id| Some(id) == group);
        StoryLine { at: when.at.0, group, kind, text: capitalized(text) }
    }
}

pub fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}
