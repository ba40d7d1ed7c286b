//! raft-rs in the bench `speed`, used as well as we know how.
//!
//! It has its default codec and `batch_append`. A batch is one proposal, and its commands are slices of one buffer, also
//! after decoding. Its messages have no checksum.

mod storage;
mod store;

use std::collections::VecDeque;

use bytes::Bytes;
use load::{Commands, REPLICAS};
use protobuf::Message as _;
use raft::eraftpb::{Entry, Message, MessageType};
use raft::{Config, RawNode};

use storage::MemoryStorage;
use store::Store;

/// The entries that a snapshot leaves in the log, for followers that are a batch behind.
const KEPT_ENTRIES: u64 = 128;

fn main() {
    load::main(|snapshot_interval| Box::new(Cluster::new(snapshot_interval)));
}

// Timeouts are drawn at random, and none ever runs out.
#[cfg(target_arch = "wasm32")]
getrandom::register_custom_getrandom!(no_randomness);
#[cfg(target_arch = "wasm32")]
fn no_randomness(bytes: &mut [u8]) -> Result<(), getrandom::Error> {
    bytes.fill(7);
    Ok(())
}

struct Cluster {
    nodes: Vec<Node>,
    network: VecDeque<Message>,
    command_lens: Vec<usize>,
}

struct Node {
    raw: RawNode<MemoryStorage>,
    store: Store,
    applied: u64,
    snapshot: Vec<u8>,
    snapshot_index: u64,
    snapshot_interval: u64,
}

impl Cluster {
    fn new(snapshot_interval: u64) -> Self {
        let nodes = (1..=REPLICAS).map(|id| Node::new(id.into(), snapshot_interval)).collect();
        let mut cluster = Self { nodes, network: VecDeque::new(), command_lens: Vec::new() };

        cluster.nodes[0].raw.campaign().expect("a follower may campaign");
        cluster.deliver_all();
        cluster
    }

    fn deliver_all(&mut self) {
        self.nodes[0].handle_ready(&mut self.network);

        while let Some(sent) = self.network.pop_front() {
            let bytes = Bytes::from(sent.write_to_bytes().expect("the message is complete"));
            drop(sent);
            let received = Message::parse_from_carllerche_bytes(&bytes).expect("the message is intact");

            let node = &mut self.nodes[received.to as usize - 1];
            node.raw.step(received).expect("the cluster is healthy");
            node.handle_ready(&mut self.network);
        }
    }
}

impl load::Cluster for Cluster {
    fn propose(&mut self, commands: &mut Commands, count: usize) {
        let mut buffer = Vec::with_capacity(count * commands.max_len());
        for _ in 0..count {
            let start = buffer.len();
            commands.write_next(&mut buffer);
            self.command_lens.push(buffer.len() - start);
        }

        let mut buffer = Bytes::from(buffer);
        let entry = |len| Entry { data: buffer.split_to(len), ..Entry::default() };
        let entries = self.command_lens.drain(..).map(entry).collect();

        let proposal = Message { msg_type: MessageType::MsgPropose, from: 1, entries, ..Message::default() };
        self.nodes[0].raw.step(proposal).expect("the first node leads");
        self.deliver_all();
    }

    fn applied(&self) -> Vec<u64> {
        self.nodes.iter().map(|node| node.applied).collect()
    }

    fn pairs(&self) -> Vec<(&[u8], &[u8])> {
        self.nodes[self.nodes.len() - 1].store.pairs().collect()
    }
}

impl Node {
    fn new(id: u64, snapshot_interval: u64) -> Self {
        let config = Config { id, max_size_per_msg: raft::NO_LIMIT, batch_append: true, ..Config::default() };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let raw = RawNode::new(&config, MemoryStorage::default(), &logger).expect("the settings are valid");

        Self {
            raw,
            store: Store::default(),
            applied: 0,
            snapshot: Vec::new(),
            snapshot_index: 0,
            snapshot_interval,
        }
    }

    /// Does the node's pending work in the order that its documentation requires. Writes are durable at once.
    fn handle_ready(&mut self, network: &mut VecDeque<Message>) {
        while self.raw.has_ready() {
            let mut ready = self.raw.ready();
            network.extend(ready.take_messages());
            self.apply(&ready.take_committed_entries());
            self.raw.mut_store().write(&mut ready);
            network.extend(ready.take_persisted_messages());

            let mut rest = self.raw.advance(ready);
            if let Some(commit) = rest.commit_index() {
                self.raw.mut_store().set_commit(commit);
            }
            network.extend(rest.take_messages());
            self.apply(&rest.take_committed_entries());
            self.raw.advance_apply();
        }

        if self.applied >= self.snapshot_index + self.snapshot_interval {
            self.snapshot = self.store.snapshot();
            self.snapshot_index = self.applied;
            self.raw.mut_store().forget_before(self.applied - KEPT_ENTRIES);
        }
    }

    fn apply(&mut self, entries: &[Entry]) {
        for entry in entries {
            self.store.apply(entry.index, &entry.data);
            self.applied = entry.index;
        }
    }
}
