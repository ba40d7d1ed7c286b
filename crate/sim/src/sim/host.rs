//! The surroundings of a replica's node: its disk, its store, the clients that wait, and its connection to the network.
//! The host carries out the effects of the node's steps.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::kv::{self, Op, SessionRules, Store};
use crate::raft::{
    Effects, Entries, Event, HardState, Log, LogIndex, Message, Micros, Node, NodeId, Payload, Persist,
    PersistId, ReadId, Rule, Snapshot,
};

use super::address::Address;
use super::disk::Disk;
use super::envelope::{Body, Reply};
use super::faults::Condition;
use super::given_up::GivenUp;
use super::replica::{Surroundings, Written};
use super::waiting::Waiters;
use crate::trace::record::{Record, What};

/// A replica without its Raft state.
#[derive(Clone, Debug)]
pub(super) struct Host {
    pub id: NodeId,
    /// The leader that the node knows. All messages from here name it.
    leader: Option<NodeId>,
    pub disk: Disk,
    pub store: Store,
    pub applied: LogIndex,
    pub waiters: Waiters,
    /// Messages that may only leave once a write is durable, in the order of the writes.
    pub held: VecDeque<(PersistId, NodeId, Message)>,
    /// The last write that the node knows to be durable.
    confirmed: PersistId,
    /// When to compact the log. This is an event of its own, so that observers still find what was just committed in
    /// the log.
    pub compaction: Micros,
    pub given_up: GivenUp,
    /// `None` until the host has its first fault.
    pub condition: Option<Rc<Condition>>,
}

impl Host {
    pub(super) fn new(id: NodeId, disk: Disk) -> Self {
        Self {
            id,
            leader: None,
            disk,
            store: Store::default(),
            applied: LogIndex::ZERO,
            waiters: Waiters::default(),
            held: VecDeque::new(),
            confirmed: PersistId::ZERO,
            compaction: Micros::NEVER,
            given_up: GivenUp::default(),
            condition: None,
        }
    }

    /// Restores the store from the snapshot on the disk, if there is one.
    pub(super) fn start(&mut self) {
        if let Some(snapshot) = self.disk.durable().1.snapshot().cloned() {
            self.store = restored(&snapshot);
            self.applied = snapshot.last_index;
        }
    }

    /// Loses everything that is not durable. Returns the number of lost writes.
    pub(super) fn crash(&mut self, node: &Node) -> usize {
        self.given_up.take_over(node.log(), node.last_durable().next());
        let lost = self.disk.unsynced();
        self.disk.crash();
        self.waiters.clear();
        *self = Self {
            disk: std::mem::take(&mut self.disk),
            waiters: std::mem::take(&mut self.waiters),
            given_up: std::mem::take(&mut self.given_up),
            condition: self.condition.take(),
            ..Self::new(self.id, Disk::default())
        };
        lost
    }

    /// The next durable write that the node does not know to be durable.
    #[inline]
    pub(super) fn next_to_confirm(&mut self) -> Option<PersistId> {
        let next = self.confirmed.next();
        if !self.disk.holds(next) {
            return None;
        }
        self.confirmed = next;
        Some(next)
    }

    /// Completes the writes that are due.
    pub(super) fn sync(&mut self, around: &mut Surroundings<'_>) {
        while let Some(write) = self.disk.sync(around.now) {
            self.complete(write, around);
        }
    }

    /// Reports a write that has become durable. Most writes only append entries that nobody waits for, and are not
    /// reported.
    #[inline]
    fn complete(&mut self, write: Persist, around: &mut Surroundings<'_>) {
        if write.hard_state.is_some() || self.is_heard_writing(around) {
            self.tell_durable(write, around);
        }
    }

    /// Whether anyone waits for writes or records them.
    #[inline]
    fn is_heard_writing(&self, around: &Surroundings<'_>) -> bool {
        around.post.journaling || around.writes.is_some() || !self.held.is_empty()
    }

    /// Whether a write is durable as soon as it is issued.
    #[inline]
    fn writes_at_once(&self, id: PersistId, around: &Surroundings<'_>) -> bool {
        around.blueprint.sync_at(self.id) == Micros::ZERO && self.confirmed.next() == id
    }

    #[inline(never)]
    fn tell_durable(&mut self, write: Persist, around: &mut Surroundings<'_>) {
        let Persist { id, hard_state, .. } = write;
        if let Some(writes) = &mut around.writes {
            writes.push(Written { write, last: self.disk.durable().1.last_index() });
        }
        if around.post.journaling {
            self.tell(around, What::Synced);
        }
        self.tell_hard_state(hard_state, around);
        while self.held.front().is_some_and(|&(write, ..)| write <= id)
            && let Some((_, to, message)) = self.held.pop_front()
        {
            self.post(to.into(), Body::Raft(message), around);
        }
    }

    #[inline]
    pub(super) fn tell_hard_state(&self, durable: Option<HardState>, around: &mut Surroundings<'_>) {
        if let Some(HardState { term, voted_for }) = durable {
            self.tell(around, What::VoteDurable { term, voted_for });
        }
    }

    #[inline]
    pub(super) fn post(&self, to: Address, body: Body, around: &mut Surroundings<'_>) {
        around.post.told = around.records.len() as u32;
        around.post.send(around.now, self.id.into(), to, self.leader, body);
    }

    #[inline]
    pub(super) fn tell(&self, around: &mut Surroundings<'_>, what: What) {
        around.records.push(Record { at: around.now, subject: Some(self.id.into()), what, message: None });
    }
}

/// The host during one step of the node.
pub(super) struct Working<'a, 'b> {
    pub host: &'a mut Host,
    pub around: &'a mut Surroundings<'b>,
}

impl Effects for Working<'_, '_> {
    fn persist(&mut self, write: Persist) -> bool {
        let Self { host, around } = self;
        let id = write.id;
        if host.writes_at_once(id, around) {
            host.disk.make_durable(&write);
            host.complete(write, around);
            host.confirmed = id;
            return true;
        }
        let due = around.now.after(around.blueprint.sync_at(host.id));
        if around.blueprint.sync_blocks {
            host.disk.hold_up(around.now);
        }
        host.disk.write(due, write);
        host.sync(around);
        false
    }

    #[inline]
    fn persist_entries(&mut self, id: PersistId, entries: &Entries) -> bool {
        let Self { host, around } = self;
        if host.writes_at_once(id, around) && !host.is_heard_writing(around) {
            host.disk.append(id, entries);
            host.confirmed = id;
            return true;
        }
        self.persist(Persist::of_entries(id, entries))
    }

    #[inline]
    fn send(&mut self, to: NodeId, message: Message, after: Option<PersistId>) {
        let Self { host, around } = self;
        match after {
            Some(write) if !host.disk.holds(write) => host.held.push_back((write, to, message)),
            _ => host.post(to.into(), Body::Raft(message), around),
        }
    }

    /// Also answers the clients that wait for these entries.
    fn apply(&mut self, log: &Log, first: LogIndex, last: LogIndex) {
        let Self { host, around } = self;
        let blueprint = around.blueprint;
        let rules = SessionRules { kept: blueprint.sessions_kept, once: blueprint.rules.on(Rule::ApplyOnce) };
        let mut index = first;
        while index <= last {
            let Some(entry) = log.entry(index) else { break };
            let answer = match &entry.payload {
                Payload::Internal(_) => None,
                Payload::Command(command) => host.store.apply(index, command, rules, around.read).ok(),
            };
            if let Some((_, effect)) = &answer
                && *effect != kv::Effect::Plain
            {
                host.tell(around, What::InSession { effect: *effect, index });
            }
            let answer = answer.map(|(answer, _)| answer);
            host.applied = index;
            host.answer_pending(index, entry.term, answer.as_ref(), around);
            index = index.next();
        }
        around.post.hash.mix(host.applied.0);
        let threshold = blueprint.settings.snapshot_threshold;
        if threshold > 0 && host.applied.0 - log.snapshot_index().0 >= threshold {
            host.compaction = around.now;
        }
    }

    #[inline]
    fn tell(&mut self, mut event: Event) {
        if let Event::HeardNoLeader { .. } | Event::LeaseOver { .. } | Event::VoteRefused { .. } = event
            && let Some(condition) = &self.host.condition
        {
            event = condition.in_time_of_run(event);
        }
        if let Event::Truncated { from, .. } = event {
            // The truncated entries are still on the disk, because the write that removes them follows later.
            self.host.given_up.take_over(&self.host.disk.written(), from);
        }
        self.host.tell(self.around, What::Node(event));
    }

    fn led_by(&mut self, leader: Option<NodeId>) {
        self.host.leader = leader;
    }

    fn is_state(&self, bytes: &Rc<[u8]>) -> bool {
        Store::from_image(bytes).is_ok()
    }

    fn restore(&mut self, snapshot: Rc<Snapshot>) {
        let Self { host, around } = self;
        host.store = restored(&snapshot);
        host.applied = snapshot.last_index;
        host.waiters.give_up_before(host.applied);
        around.post.hash.mix(host.applied.0);
    }

    fn read_ready(&mut self, read: ReadId, _: LogIndex) {
        let Self { host, around } = self;
        if let Some(waiting) = host.waiters.reader(read)
            && let Op::Get { key } = &*waiting.op
        {
            host.answer(&waiting, Reply::Ok(Some(host.store.get(key))), around);
        }
    }

    fn read_lost(&mut self, read: ReadId) {
        self.host.waiters.wait_again(read);
    }
}

/// The store in a snapshot. The node has already checked that there is one (`is_state`).
fn restored(snapshot: &Snapshot) -> Store {
    Store::from_image(&snapshot.state).unwrap_or_default()
}
