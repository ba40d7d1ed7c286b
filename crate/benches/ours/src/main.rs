//! Our Raft and our store in the bench `speed`. The replicas share no memory, as on separate machines.

use std::collections::VecDeque;
use std::hint::black_box;
use std::rc::Rc;

use load::{Commands, REPLICAS};
use playground_raft::codec::Encoder;
use playground_raft::kv::{DecodeCache, SessionRules, Store};
use playground_raft::raft::{
    Effects, Entry, Event, HardState, Input, Log, LogIndex, Message, Micros, Node, NodeId, Payload, Persist,
    PersistId, ReadId, Roster, Rules, Settings, Snapshot,
};

const SESSION_RULES: SessionRules = SessionRules { kept: 1_000, once: true };

/// No timer ever fires.
const NOW: Micros = Micros::ZERO;

fn main() {
    load::main(|snapshot_interval| Box::new(Cluster::new(snapshot_interval)));
}

struct Cluster {
    nodes: Vec<Node>,
    host: Host,
    snapshot_interval: u64,
    command: Vec<u8>,
}

/// The host of all replicas.
#[derive(Default)]
struct Host {
    /// The replica that is running.
    active: usize,
    servers: [Server; REPLICAS as usize],
    network: VecDeque<(NodeId, NodeId, Message)>,
}

/// What belongs to one replica.
#[derive(Default)]
struct Server {
    disk: (HardState, Log),
    store: Store,
    cache: DecodeCache,
    encoder: Encoder,
}

impl Cluster {
    fn new(snapshot_interval: u64) -> Self {
        let nodes = (0..REPLICAS).map(new_node).collect();
        let mut cluster = Self { nodes, host: Host::default(), snapshot_interval, command: Vec::new() };

        cluster.nodes[0].step(NOW, Input::TimeOut, &mut cluster.host);
        cluster.deliver_all();
        cluster
    }

    /// Delivers messages until there are none, and then makes the leader the active replica again.
    fn deliver_all(&mut self) {
        let host = &mut self.host;

        while let Some((from, to, message)) = host.network.pop_front() {
            host.active = to.index();
            let node = &mut self.nodes[to.index()];
            node.receive(NOW, from, &message, host);

            let last = node.commit_index();
            if last.0 >= node.log().snapshot_index().0 + self.snapshot_interval {
                let state = host.servers[to.index()].store.image();
                node.step(NOW, Input::Compact { last, state }, host);
            }
        }
        host.active = 0;
    }
}

fn new_node(id: u8) -> Node {
    // raft-rs also tells its followers of each commit at once.
    let settings = Settings { commit_at_once: true, ..Settings::default() };
    Node::new(NodeId(id), Roster::of(REPLICAS), settings, Rules::default(), 1, Default::default(), NOW)
}

impl load::Cluster for Cluster {
    fn propose(&mut self, commands: &mut Commands, count: usize) {
        let batch = (0..count).map(|_| {
            self.command.clear();
            commands.write_next(&mut self.command);
            Rc::from(self.command.as_slice())
        });
        self.nodes[0].propose_all(NOW, batch, &mut self.host);
        self.deliver_all();
    }

    fn applied(&self) -> Vec<u64> {
        self.nodes.iter().map(|node| node.commit_index().0).collect()
    }

    fn pairs(&self) -> Vec<(&[u8], &[u8])> {
        let [.., last] = &self.host.servers;
        last.store.iter().map(|(key, value)| (key.as_bytes(), value.as_bytes())).collect()
    }
}

impl Effects for Host {
    fn persist(&mut self, write: Persist) -> bool {
        let (hard_state, log) = &mut self.servers[self.active].disk;
        write.apply_to(hard_state, log);
        true
    }

    fn send(&mut self, to: NodeId, message: Message, _: Option<PersistId>) {
        let bytes = self.servers[self.active].encoder.encode(&message);
        let received = Message::decode(black_box(bytes)).expect("the message is intact");
        self.network.push_back((NodeId(self.active as u8), to, received));
    }

    fn apply(&mut self, log: &Log, first: LogIndex, last: LogIndex) {
        let Server { store, cache, .. } = &mut self.servers[self.active];

        for index in (first.0..=last.0).map(LogIndex) {
            if let Some(Entry { payload: Payload::Command(command), .. }) = log.entry(index) {
                store.apply(index, command, SESSION_RULES, cache).expect("the command is valid");
            }
        }
    }

    // No follower falls behind, and there are no clients or reads.
    fn is_state(&self, _: &Rc<[u8]>) -> bool {
        false
    }
    fn restore(&mut self, _: Rc<Snapshot>) {}
    fn tell(&mut self, _: Event) {}
    fn led_by(&mut self, _: Option<NodeId>) {}
    fn read_ready(&mut self, _: ReadId, _: LogIndex) {}
    fn read_lost(&mut self, _: ReadId) {}
}
