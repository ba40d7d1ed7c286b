//! Five replicas with no simulation around them. The leader proposes 64 puts with each write.
//!
//! Shared replicas have one copy of each command and one `DecodeCache`, as in the simulation. Separate replicas copy
//! the commands that they receive, and each has its own cache, as the peer's do.

use std::collections::VecDeque;
use std::rc::Rc;

use raft_playground::kv::{DecodeCache, SessionRules, Store};
use raft_playground::raft::{
    Effects, Entry, Event, HardState, Input, Log, LogIndex, Message, Micros, Node, NodeId, Payload, Persist,
    PersistId, ReadId, Roster, Rules, Settings, Snapshot,
};

use crate::load::command;

const REPLICAS: u8 = 5;
const BATCH: usize = 64;

/// The host of all replicas.
#[derive(Default)]
struct Host {
    is_shared: bool,
    /// The replica that is running.
    active: usize,
    disks: [(HardState, Log); REPLICAS as usize],
    stores: [Store; REPLICAS as usize],
    caches: [DecodeCache; REPLICAS as usize],
    network: VecDeque<(NodeId, NodeId, Message)>,
    messages: u64,
}

impl Host {
    /// Delivers messages until there are none, and then makes the leader the active replica again.
    fn deliver_all(&mut self, nodes: &mut [Node]) {
        while let Some((from, to, message)) = self.network.pop_front() {
            self.messages += 1;
            self.active = to.index();
            nodes[to.index()].receive(Micros::ZERO, from, &message, self);
        }
        self.active = 0;
    }
}

impl Effects for Host {
    fn persist(&mut self, write: Persist) -> bool {
        let (hard_state, log) = &mut self.disks[self.active];
        write.apply_to(hard_state, log);
        true
    }

    fn send(&mut self, to: NodeId, mut message: Message, _: Option<PersistId>) {
        if !self.is_shared
            && let Message::AppendEntries { entries, .. } = &mut message
        {
            *entries = entries.as_slice().iter().map(copy).collect::<Vec<_>>().into();
        }
        self.network.push_back((NodeId(self.active as u8), to, message));
    }

    fn apply(&mut self, log: &Log, first: LogIndex, last: LogIndex) {
        let cache = &mut self.caches[if self.is_shared { 0 } else { self.active }];
        let rules = SessionRules { kept: 1, once: true };

        for index in (first.0..=last.0).map(LogIndex) {
            if let Some(Entry { payload: Payload::Command(command), .. }) = log.entry(index) {
                self.stores[self.active].apply(index, command, rules, cache).expect("it is a put");
            }
        }
    }

    // This load has no snapshots, clients or reads.
    fn is_state(&self, _: &Rc<[u8]>) -> bool {
        false
    }
    fn restore(&mut self, _: Rc<Snapshot>) {}
    fn tell(&mut self, _: Event) {}
    fn led_by(&mut self, _: Option<NodeId>) {}
    fn read_ready(&mut self, _: ReadId, _: LogIndex) {}
    fn read_lost(&mut self, _: ReadId) {}
}

fn copy(entry: &Entry) -> Entry {
    let Payload::Command(command) = &entry.payload else { return entry.clone() };
    Entry { term: entry.term, payload: Payload::Command(Rc::from(&**command)) }
}

fn new_node(id: u8) -> Node {
    let settings = Settings { commit_at_once: true, ..Settings::default() };
    Node::new(
        NodeId(id),
        Roster::of(REPLICAS),
        settings,
        Rules::default(),
        1,
        Default::default(),
        Micros::ZERO,
    )
}

/// Applies the puts on all replicas, and returns the number of messages. Like the peer, it also frees its memory.
pub fn run_minimal_host(puts: u64, is_shared: bool) -> u64 {
    let mut host = Host { is_shared, ..Host::default() };
    let mut nodes: Vec<Node> = (0..REPLICAS).map(new_node).collect();
    nodes[0].step(Micros::ZERO, Input::TimeOut, &mut host);
    host.deliver_all(&mut nodes);

    for first in (0..puts).step_by(BATCH) {
        nodes[0].propose_all(Micros::ZERO, (first..puts).take(BATCH).map(command), &mut host);
        host.deliver_all(&mut nodes);
    }

    // The leader's no-op comes before the puts.
    assert!(nodes.iter().all(|node| node.commit_index().0 == 1 + puts));
    host.messages
}
