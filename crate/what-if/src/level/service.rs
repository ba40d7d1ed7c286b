//! Plays a level's moves on our real Raft and its key-value store.
//!
//! As in the model, one move is one whole RPC, and disks are instant. Every other message that a node sends is lost.

use std::collections::VecDeque;

use playground_raft::kv::{self, Command, DecodeCache, Op, Sequence, SessionHeader, SessionRules, Store};
use playground_raft::raft::{
    self, Effect, Input, LogIndex, Message, Micros, Node, NodeId, Pace, Pacing, Payload, ReadId, ReadWay,
    Role, Roster, Rule, Settings,
};

use crate::model::moves::WhatIfMove as Move;
use crate::model::state::{Cluster, Entry, RETRIED, Replica, WhatIfRole, id};
use crate::replay::WhatIfStep;
use crate::replay::differences::WhatIfDifference;
use crate::replay::level_views::{WhatIfClientEvent as Event, WhatIfClients, WhatIfWin};
use crate::replay::words::{KEY, name};

use super::clients::Clients;

/// The session and the number of the write that is retried.
const RETRY_MARK: SessionHeader =
    SessionHeader { session: LogIndex(1), sequence: Sequence(1), unanswered: Sequence(1) };

#[derive(Clone)]
struct Server {
    node: Node,
    store: Store,
    /// The latest request to each replica.
    requests: Vec<Option<Message>>,
}

#[derive(Clone)]
pub struct Service {
    pub clients: Clients,
    servers: Vec<Server>,
    /// The rule that the level is about.
    rule: Rule,
    rules: raft::Rules,
    now: Micros,
}

impl Service {
    pub fn new(size: usize, rule: Rule, is_rule_on: bool) -> Self {
        let all_rules = raft::Rules::default();
        let rules = if is_rule_on { all_rules } else { all_rules.without(rule) };
        let servers = (0..size).map(|replica| Server::new(replica, size, rules)).collect();

        Self { clients: Clients::default(), servers, rule, rules, now: Micros::ZERO }
    }

    /// The move must be possible in its replica's role.
    pub fn play(&mut self, next: Move) {
        self.clients.events.clear();

        match next {
            Move::Timeout { replica } => _ = self.step(replica, Input::TimeOut),
            Move::Write { replica } => {
                let value = self.clients.begin_write();
                self.propose(replica, value);
            }
            Move::Retry { replica } => self.propose(replica, RETRIED),
            Move::Read { replica } => self.read(replica),
            Move::Send { from, to, .. } => self.call(from, to),
            Move::Restart { .. } | Move::Crash { .. } | Move::Deliver { .. } | Move::Drop { .. } => {
                unreachable!("no level with clients offers this move")
            }
        }
    }

    fn propose(&mut self, leader: usize, value: u16) {
        let put = Op::Put { key: KEY.into(), value: value.to_string().as_str().into() };
        let command = Command::encode(&put, (value == RETRIED).then_some(RETRY_MARK));
        self.step(leader, Input::Propose(Payload::Command(command)));
    }

    fn read(&mut self, replica: usize) {
        let read = ReadId(self.clients.begin_read(replica) as u64);
        self.step(replica, Input::Read { read, way: ReadWay::ReadIndex });

        match self.servers[replica].node.pending_reads().find(|(pending, _)| *pending == read) {
            Some((_, Some(_))) => self.clients.events.push(Event::ReadWaitsForMajority { replica }),
            Some((_, None)) => self.clients.events.push(Event::ReadWaitsForCommit { replica }),
            None => {}
        }
    }

    fn call(&mut self, from: usize, to: usize) {
        // After a heartbeat interval, a leader sends each follower whatever it still lacks.
        if self.servers[from].node.role() == Role::Leader {
            self.now = self.now.after(Settings::default().heartbeat);
            self.step(from, Input::Tick);
        }

        let Some(request) = self.servers[from].requests[to].clone() else { return };
        if let Some(reply) = self.step(to, Input::Message { from: NodeId(from as u8), message: request }) {
            self.step(from, Input::Message { from: NodeId(to as u8), message: reply });
        }
    }

    /// Returns the node's reply, if the input was a request.
    fn step(&mut self, replica: usize, input: Input) -> Option<Message> {
        let mut effects = VecDeque::new();
        let mut reply = None;
        self.servers[replica].node.step(self.now, input, &mut effects);

        while let Some(effect) = effects.pop_front() {
            let server = &mut self.servers[replica];
            match effect {
                Effect::Persist(write) => {
                    server.node.step(self.now, Input::Persisted(write.id), &mut effects);
                }
                Effect::Send { message, .. } if message.is_answer() => reply = Some(message),
                Effect::Send { to, message, .. } => server.requests[to.index()] = Some(message),
                Effect::Apply { first, last } => {
                    for index in first.0..=last.0 {
                        self.apply(replica, LogIndex(index));
                    }
                }
                Effect::ReadReady { read, .. } => {
                    self.clients.answer_read(read.0 as usize, replica, server.value());
                }
                Effect::ReadLost(read) => self.clients.reject_read(read.0 as usize, replica),
                Effect::Event(_) | Effect::LedBy(_) | Effect::Restore(_) => {}
            }
        }
        reply
    }

    fn apply(&mut self, replica: usize, index: LogIndex) {
        let server = &mut self.servers[replica];
        let Some(entry) = server.node.log().entry(index) else { return };
        let Payload::Command(command) = &entry.payload else { return };
        let value = value_of(entry);

        let before = server.value();
        let sessions = SessionRules { kept: 1, once: self.rules.on(Rule::ApplyOnce) };
        let applied = server.store.apply(index, command, sessions, &mut DecodeCache::default());
        self.clients.see_store(replica, before, server.value());
        if matches!(applied, Ok((_, kv::Effect::Repeated(..)))) {
            self.clients.events.push(Event::RetrySkipped { replica, value });
        }

        // The level about retries begins with a lost answer.
        let is_answer_lost = self.rule == Rule::ApplyOnce && index == LogIndex(1);
        let took_request = server.node.role() == Role::Leader && entry.term == server.node.term();
        if took_request && !is_answer_lost {
            self.clients.confirm_write(replica, value);
        }
    }

    /// The replicas' state in the model's form, which the captions and pictures are made from.
    pub fn as_cluster(&self) -> Cluster {
        let mut cluster = Cluster { writes: self.clients.writes, ..Cluster::new(self.servers.len()) };
        for (replica, server) in cluster.replicas.iter_mut().zip(&self.servers) {
            *replica = server.as_replica();
        }
        cluster
    }

    /// Adds what only the real replicas know to the step that they have just played or skipped.
    pub fn add_to(&self, step: &mut WhatIfStep, was_played: bool) {
        step.clients = Some(WhatIfClients {
            stores: self.servers.iter().map(Server::value).collect(),
            requests: self.clients.requests.clone(),
            events: if was_played { self.clients.events.clone() } else { Vec::new() },
        });

        let (replica, in_raft) = match self.clients.harm {
            Some(WhatIfWin::RepeatedWrite { replica, .. }) => {
                (replica, "recognized the retry and skipped it")
            }
            Some(WhatIfWin::StaleRead { replica, .. }) => (replica, "checked with a majority first"),
            _ => return,
        };
        let text = format!("In Raft, {} would have {in_raft}.", name(replica));
        step.differences.push(WhatIfDifference { line: self.rule.name(), replica, text });
    }
}

impl Server {
    fn new(replica: usize, size: usize, rules: raft::Rules) -> Self {
        // The essay's figures leave out the no-op too.
        let settings = Settings { no_op: false, ..Settings::default() };
        let (id, roster) = (NodeId(replica as u8), Roster::of(size as u8));
        let mut node = Node::new(id, roster, settings, rules, 1, Default::default(), Micros::ZERO);

        // Stored games must replay, however long their logs are.
        node.set_pacing(Pacing { asks_before_resending: false, recovers_quickly: false, ..Pacing::DEFAULT });

        let mut store = Store::default();
        store.add_initial_session(RETRY_MARK.session, 0);
        Self { node, store, requests: vec![None; size] }
    }

    fn value(&self) -> u16 {
        self.store.get(&KEY.into()).parse().unwrap_or(0)
    }

    fn as_replica(&self) -> Replica {
        let node = &self.node;
        let commit_index = node.commit_index().0 as i32;
        let mut replica = Replica {
            role: match node.role() {
                Role::Follower => WhatIfRole::Follower,
                Role::PreCandidate | Role::Candidate => WhatIfRole::Candidate,
                Role::Leader => WhatIfRole::Leader,
            },
            term: node.term().0 as i32,
            voted_for: node.voted_for().map_or(0, |candidate| id(candidate.index())),
            commit_index,
            last_applied: commit_index,
            voters: node.votes().iter().map(|voter| 1_u8 << voter.0).sum(),
            ..Replica::default()
        };

        for entry in node.log().from(LogIndex(1)) {
            replica.log.push(Entry { term: entry.term.0 as u16, command: value_of(entry) });
        }

        for peer in 0..self.requests.len() {
            let Some(progress) = node.progress(NodeId(peer as u8)) else { continue };

            // Entries in flight are lost, so the next request starts with them again.
            let is_probing = matches!(progress.pace, Pace::Probe { .. });
            let next = if is_probing { progress.next } else { progress.matched.next() };
            replica.next_index[peer] = next.0 as i32;
            replica.match_index[peer] = progress.matched.0 as i32;
        }
        replica
    }
}

fn value_of(entry: &raft::Entry) -> u16 {
    if let Payload::Command(bytes) = &entry.payload
        && let Ok(Command { op: Op::Put { value, .. }, .. }) = Command::decode(bytes)
    {
        return value.parse().unwrap_or(0);
    }
    0
}
