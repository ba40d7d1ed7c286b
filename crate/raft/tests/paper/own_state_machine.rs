//! §7 with a state machine that replicas encode in different bytes.

use std::rc::Rc;

use playground_raft::raft::{
    Effects, Event, HardState, Input, Log, LogIndex, Message, Micros, Node, NodeId, Persist, PersistId,
    ReadId, Roster, Rules, Settings, Snapshot, Term,
};

/// A valid state is four equal bytes. Each leader uses another byte.
#[derive(Default)]
struct Host {
    restored: Vec<Vec<u8>>,
}

impl Effects for Host {
    fn is_state(&self, bytes: &Rc<[u8]>) -> bool {
        bytes.len() == 4 && bytes.iter().all(|&byte| byte == bytes[0])
    }

    fn restore(&mut self, snapshot: Rc<Snapshot>) {
        self.restored.push(snapshot.state.to_vec());
    }

    fn persist(&mut self, _: Persist) -> bool {
        true
    }

    fn send(&mut self, _: NodeId, _: Message, _: Option<PersistId>) {}
    fn apply(&mut self, _: &Log, _: LogIndex, _: LogIndex) {}
    fn tell(&mut self, _: Event) {}
    fn led_by(&mut self, _: Option<NodeId>) {}
    fn read_ready(&mut self, _: ReadId, _: LogIndex) {}
    fn read_lost(&mut self, _: ReadId) {}
}

/// A chunk from the leader of `term`, which is 1 or 2. Both leaders' snapshots cover the same entries.
fn chunk(term: u8, offset: u64, data: &[u8], done: bool) -> Input {
    let from = NodeId(term);
    let message = Message::InstallSnapshot {
        term: Term(term.into()),
        last_index: LogIndex(6),
        last_term: Term(1),
        configuration: Roster::of(3).configuration_of(from),
        offset,
        data: data.into(),
        done,
    };
    Input::Message { from, message }
}

/// The states that a new follower restores after these inputs.
fn restored_after(inputs: impl IntoIterator<Item = Input>) -> Vec<Vec<u8>> {
    let disk = (HardState::default(), Log::default());
    let mut node =
        Node::new(NodeId(0), Roster::of(3), Settings::default(), Rules::default(), 1, disk, Micros::ZERO);

    let mut host = Host::default();
    for input in inputs {
        node.step(Micros::ZERO, input, &mut host);
    }
    host.restored
}

#[test]
fn a_late_last_chunk_of_the_old_leader_does_not_discard_the_new_leaders_chunks() {
    let chunks = [chunk(2, 0, b"bb", false), chunk(1, 2, b"aa", true), chunk(2, 2, b"bb", true)];
    assert_eq!(restored_after(chunks), [b"bbbb".to_vec()]);
}

#[test]
fn the_old_leaders_chunks_do_not_let_an_invalid_snapshot_through() {
    let chunks = [chunk(1, 0, b"aa", false), chunk(2, 0, b"invalid", true)];
    assert_eq!(restored_after(chunks), Vec::<Vec<u8>>::new());
}
