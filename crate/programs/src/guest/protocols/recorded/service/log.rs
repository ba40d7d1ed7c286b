//! All that the service did in a recording: the test's operations, their RPCs, and what each server received and stored.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::guest::engine::client_action::Verb;
use crate::guest::engine::process::Place;
use crate::guest::protocols::kv::Returned;
use crate::guest::protocols::lab::Report;
use crate::guest::protocols::recorded::entries::{Entry, ServiceRequest, group_name};
use crate::guest::protocols::recorded::service_events::{Invoked, ServiceEvent, Stored, Wait};
use crate::guest::report::evidence::EventKind;
use crate::guest::report::key_value::{call, cut};
use crate::guest::rules::key_value::ClerkOp;
use crate::raft::Micros;
use crate::scenario::Json;
use crate::sim::ClientId;

use super::bodies::{NOT_LEADER, error_in, go_text, has_text, number_of, says, text_of};
use super::diagnosis::StoryLine;

/// Several things happen in one microsecond, so the line of the recording decides their order.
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
    pub is_handled: bool,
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

    pub fn is_from_follower(&self) -> bool {
        self.proposal.is_none() && self.error().is_some_and(|error| says(error, &NOT_LEADER))
    }

    /// Whether the reply certainly asks for a retry. Solutions have their own codes, and some of those mean success.
    pub fn is_rejected(&self) -> bool {
        let asks_for_retry =
            |error| says(error, &NOT_LEADER) || says(error, &["wronggroup", "timeout", "notready"]);
        self.error().is_some_and(asks_for_retry)
    }
}

pub struct Reply {
    pub when: When,
    pub body: Json,
    pub error: Option<String>,
    /// The line that chose the error, or else the handler's first line.
    pub place: Option<Place>,
    /// The keys whose data it carries.
    pub keys: Vec<String>,
}

/// A call of `Start` on a leader.
pub struct Proposal {
    pub when: When,
    pub server: u32,
    pub index: i64,
    pub command: Rc<str>,
    pub place: Option<Place>,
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
    pub place: Option<Place>,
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
    /// At the failure, if it was still running.
    pub state: Option<String>,
    keys_of_next_command: Vec<String>,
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
    pub snapshot_place: Option<Place>,
    pub now: When,
    pub is_cut: bool,
    groups: BTreeMap<u32, String>,
    commands: BTreeMap<(u32, String), Rc<str>>,
}

/// Leaves out Raft's own frames, up to the method that the service has called.
pub fn caller_of(method: &str, place: &Place) -> Option<Place> {
    let mut frames = [place].into_iter().chain(&place.callers);
    frames.find(|frame| frame.function.as_deref() == Some(method))?;
    let caller = frames.next()?;
    Some(Place { callers: frames.cloned().collect(), ..caller.clone() })
}

fn clerk_op(Invoked { method, args, .. }: &Invoked) -> Option<ClerkOp> {
    let (verb, key, value, version) = match (method.as_str(), &args[..]) {
        ("Get", [key]) => (Verb::Get, key, "", None),
        ("Put", [key, value]) => (Verb::Put, key, text_of(value)?, None),
        ("Put", [key, value, version]) => (Verb::Put, key, text_of(value)?, Some(number_of(version)?)),
        ("Append", [key, value]) => (Verb::Append, key, text_of(value)?, None),
        _ => return None,
    };
    // A test may have more clerks than a `ClientId` can number, so sentences take the name from the operation.
    Some(ClerkOp { clerk: ClientId(0), verb, key: text_of(key)?.into(), value: value.into(), version })
}

/// None if the results are not those of the lab's interface.
fn returned(op: &ClerkOp, results: &[Json], place: Option<Place>) -> Option<Returned> {
    let (value, version, err) = match (op.verb, op.version, results) {
        (Verb::Get, _, [value]) => (text_of(value)?, 0, None),
        (Verb::Get, _, [value, version, err]) => (text_of(value)?, number_of(version)?, Some(text_of(err)?)),
        (Verb::Put, Some(_), [err]) => ("", 0, Some(text_of(err)?)),
        (Verb::Put, None, []) | (Verb::Append, None, [] | [Json::Text(_)]) => ("", 0, None),
        _ => return None,
    };
    let err = if err == Some("") { "an empty error" } else { err.unwrap_or_default() };
    Some(Returned { value: value.into(), version, err: err.into(), place: place.map(Rc::new) })
}

impl ServiceLog {
    pub fn take(&mut self, entry: &mut Entry) {
        self.is_cut |= entry.cut.as_ref().is_some_and(|cut| !cut.keeps_service);
        if self.is_cut {
            return;
        }
        self.now = When { line: self.now.line + 1, at: self.now.at.max(entry.time()) };
        if let Some(group) = &entry.group {
            self.groups.insert(group.id, group_name(&group.servers));
        }
        if let Some(command) = &entry.command {
            self.commands.insert((command.group, command.name.clone()), command.text.as_str().into());
        }
        if let Some(life) = entry.life {
            self.take_from_raft(life, entry);
        }
        let server = entry.life.filter(|life| self.servers.contains_key(life));
        self.take_rpc(server, entry);
        if let Some(event) = entry.service.take() {
            self.take_event(server, *event);
        }
    }

    fn take_from_raft(&mut self, life: u32, entry: &Entry) {
        if let Some(made) = &entry.made {
            let (group, peer, started) = (made.group, made.peer, self.now);
            self.servers.entry(life).or_insert_with(|| Server { group, peer, started, ..Server::default() });
        }
        let Some(server) = self.servers.get_mut(&life) else { return };
        match &entry.report {
            Some(Report::Boots { snapshot }) => server.boot_index = *snapshot,
            Some(Report::Started { index, leads: true, .. }) => server.accepted.push((self.now, *index)),
            Some(Report::Applied { index, command, .. }) => server.deliveries.push(Delivery {
                when: self.now,
                index: *index,
                command: Some(
                    self.commands
                        .get(&(server.group, command.clone()))
                        .map_or_else(|| "nil".into(), Rc::clone),
                ),
                keys: std::mem::take(&mut server.keys_of_next_command),
                place: None,
            }),
            _ => {}
        }
    }

    fn take_rpc(&mut self, server: Option<u32>, entry: &Entry) {
        if let Some(request) = &entry.request {
            if let Some(operation) = self.operations.get_mut(&request.operation) {
                operation.rpcs.push(request.call);
            }
            let rpc = Rpc {
                request: request.clone(),
                sent: self.now,
                sender: server.filter(|_| request.operation == 0),
                is_handled: false,
                handler: None,
                proposal: None,
                reply: None,
                is_heard: false,
                lost: None,
            };
            self.rpcs.insert(request.call, rpc);
        }
        if let Some(rpc) = entry.handle.as_ref().and_then(|one| self.rpcs.get_mut(&one.call)) {
            (rpc.is_handled, rpc.handler) = (true, server);
        }
        if let Some(response) = &entry.response
            && let Some(rpc) = self.rpcs.get_mut(&response.call)
        {
            rpc.reply = Some(Reply {
                when: self.now,
                body: response.reply.clone(),
                error: response.error.clone().or_else(|| error_in(&response.reply)),
                place: response.line.clone(),
                keys: response.keys.clone(),
            });
        }
        if let Some(rpc) = entry.returned.as_ref().and_then(|one| self.rpcs.get_mut(&one.call)) {
            rpc.is_heard = true;
        }
        if let Some(lost) = &entry.lost
            && let Some(rpc) = self.rpcs.get_mut(&lost.call)
        {
            rpc.lost = Some(lost.why.clone());
        }
    }

    fn take_event(&mut self, id: Option<u32>, event: ServiceEvent) {
        let when = self.now;
        let is_sharded = self.is_sharded();
        match (event, id.and_then(|id| Some((id, self.servers.get_mut(&id)?)))) {
            (ServiceEvent::Invoked(invoked), _) => {
                let (number, op) = (invoked.operation, clerk_op(&invoked));
                let (returned, rpcs, proposal) = Default::default();
                let operation =
                    Operation { invoked, began: when, ended: When::NEVER, op, returned, rpcs, proposal };
                self.operations.insert(number, operation);
            }
            (ServiceEvent::Completed { operation, results, place }, _) => {
                if let Some(operation) = self.operations.get_mut(&operation) {
                    operation.ended = when;
                    operation.returned = operation.op.as_ref().and_then(|op| returned(op, &results, place));
                }
            }
            (ServiceEvent::ForeignWrite { key }, _) => {
                self.foreign_keys.insert(key);
            }
            (ServiceEvent::Waits(wait), _) => self.waits.push((id, wait)),
            (_, None) => {}
            (ServiceEvent::Proposed { operation, call, index, command, place }, Some((id, server))) => {
                let Some(command) = self.commands.get(&(server.group, command)).cloned() else { return };
                let place = place.and_then(|place| caller_of("Start", &place));
                let proposal = Some(Proposal { when, server: id, index, command, place });
                if let Some(rpc) = self.rpcs.get_mut(&call) {
                    rpc.proposal = proposal;
                } else if let Some(operation) = self.operations.get_mut(&operation) {
                    operation.proposal = proposal;
                }
            }
            (ServiceEvent::Stored(stored), Some((id, _))) => {
                self.stored.entry(stored.key.clone()).or_default().push((when, id, stored));
            }
            // With one group, a command that carries keys is something else, such as a snapshot.
            (ServiceEvent::Shard { .. }, _) if !is_sharded => {}
            (ServiceEvent::Shard { keys }, Some((_, server))) => server.keys_of_next_command = keys,
            (ServiceEvent::Installs { place }, Some((_, server))) => {
                if let Some(last) = server.deliveries.last_mut() {
                    last.place = place;
                }
            }
            (ServiceEvent::Snapshot { index, place }, Some((_, server))) => {
                server.deliveries.push(Delivery { when, index, command: None, keys: Vec::new(), place });
            }
            (ServiceEvent::State { text }, Some((_, server))) => server.state = Some(text),
        }
    }

    /// Takes a line at which Raft has saved a snapshot.
    pub fn note_snapshot(&mut self, saved_at: &Place) {
        self.snapshot_place = caller_of("Snapshot", saved_at).or_else(|| self.snapshot_place.take());
    }

    pub fn rpcs_of<'a>(&'a self, operation: &Operation) -> Vec<&'a Rpc> {
        operation.rpcs.iter().filter_map(|call| self.rpcs.get(call)).collect()
    }

    /// The RPCs that carry an operation itself. A clerk also sends others, such as queries to the controller.
    pub fn attempts<'a>(&'a self, operation: &Operation) -> Vec<&'a Rpc> {
        let Some(op) = &operation.op else { return Vec::new() };
        let mut all = self.rpcs_of(operation);
        all.retain(|Rpc { request, .. }| {
            has_text(&request.args, &op.key) && (op.verb == Verb::Get || has_text(&request.args, &op.value))
        });
        all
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

    fn peer_name(&self, group: u32, peer: u8) -> String {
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
