//! The host of a Raft node: its disk, its store, its clients' requests, and its connection to the network. This is the
//! simulation's implementation of [`Effects`].

use std::collections::VecDeque;
use std::rc::Rc;

use crate::kv::{self, Op, SessionRules, Store};
use crate::raft::{
    Effects, Entries, Event, HardState, Log, LogIndex, Message, Micros, Node, NodeId, Payload, Persist,
    PersistId, ReadId, Rule, Snapshot,
};
use crate::scenario::{Address, Behavior};
use crate::sim::clients::initial_sessions::initial_store;
use crate::sim::network::envelope::{Body, Reply};
use crate::trace::record::{Record, RecordKind};

use super::disk::Disk;
use super::fault_state::FaultState;
use super::removed_entries::RemovedEntries;
use super::serving::Requests;
use super::{ReplicaContext, Written};

/// A replica without its Raft state.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Host {
    pub id: NodeId,
    /// The leader that the node knows. All messages from here name it.
    leader: Option<NodeId>,
    pub disk: Disk,
    pub store: Store,
    /// How many clients have a session in the store before its first entry.
    pub initial_sessions: u8,
    /// lastApplied: the last entry that the store has applied.
    pub applied: LogIndex,
    /// The last entry that the store had applied before any crash.
    applied_before_crash: LogIndex,
    pub behavior: Behavior,
    pub requests: Requests,
    /// Messages that may only leave once a write is durable, in the order of the writes.
    pub held: VecDeque<(PersistId, NodeId, Message)>,
    /// The last write that the node knows to be durable.
    confirmed: PersistId,
    /// When to compact the log. This is an event of its own, so that observers still find what was just committed in
    /// the log.
    pub compact_at: Micros,
    pub removed_entries: RemovedEntries,
    /// `None` until the host has its first fault.
    pub fault_state: Option<Rc<FaultState>>,
}

impl Host {
    pub(in crate::sim) fn new(id: NodeId, disk: Disk) -> Self {
        Self {
            id,
            leader: None,
            disk,
            store: Store::default(),
            initial_sessions: 0,
            applied: LogIndex::ZERO,
            applied_before_crash: LogIndex::ZERO,
            behavior: Behavior::STANDALONE,
            requests: Requests::default(),
            held: VecDeque::new(),
            confirmed: PersistId::ZERO,
            compact_at: Micros::NEVER,
            removed_entries: RemovedEntries::default(),
            fault_state: None,
        }
    }

    /// Restores the store from the snapshot on the disk, if there is one.
    pub(in crate::sim) fn start(&mut self) {
        if let Some(snapshot) = self.disk.durable().1.snapshot().cloned() {
            self.load(&snapshot);
        }
    }

    /// Replaces the store by the one in a snapshot. The node has already checked that there is one (`is_state`).
    fn load(&mut self, snapshot: &Snapshot) {
        self.store = Store::from_image(&snapshot.state).unwrap_or_default();
        self.applied = snapshot.last_index;

        if self.behavior.removes_empty_values {
            self.store.remove_empty_values();
        }
    }

    /// Loses everything that is not durable. Returns the number of lost writes.
    pub(in crate::sim) fn crash(&mut self, node: &Node) -> usize {
        self.removed_entries.add(node.log(), node.last_durable().next());

        let lost = self.disk.unsynced();
        self.disk.crash();
        self.requests.clear();

        *self = Self {
            disk: std::mem::take(&mut self.disk),
            requests: std::mem::take(&mut self.requests),
            removed_entries: std::mem::take(&mut self.removed_entries),
            fault_state: self.fault_state.take(),
            store: initial_store(self.initial_sessions),
            initial_sessions: self.initial_sessions,
            applied_before_crash: self.applied_before_crash.max(self.applied),
            behavior: self.behavior,
            ..Self::new(self.id, Disk::default())
        };
        lost
    }

    /// Takes the next durable write that the node has not been told about.
    #[inline]
    pub(in crate::sim) fn next_to_confirm(&mut self) -> Option<PersistId> {
        let next = self.confirmed.next();
        if !self.disk.holds(next) {
            return None;
        }

        self.confirmed = next;
        Some(next)
    }

    /// Completes the writes that are due.
    pub(in crate::sim) fn sync(&mut self, context: &mut ReplicaContext<'_>) {
        while let Some(write) = self.disk.sync(context.now) {
            self.complete(write, context);
        }
    }

    /// Reports a write that has become durable. Most writes only append entries that nobody waits for, and are not
    /// reported.
    #[inline]
    fn complete(&mut self, write: Persist, context: &mut ReplicaContext<'_>) {
        if write.hard_state.is_some() || self.has_write_listeners(context) {
            self.report_durable(write, context);
        }
    }

    /// Whether anyone waits for writes or records them.
    #[inline]
    fn has_write_listeners(&self, context: &ReplicaContext<'_>) -> bool {
        context.transport.journaling || context.writes.is_some() || !self.held.is_empty()
    }

    /// Whether a write is durable as soon as it is issued.
    #[inline]
    fn is_synchronous(&self, id: PersistId, context: &ReplicaContext<'_>) -> bool {
        context.replica_config.sync_at(self.id) == Micros::ZERO && self.confirmed.next() == id
    }

    /// Records a durable write, and sends the messages that waited for it.
    #[inline(never)]
    fn report_durable(&mut self, write: Persist, context: &mut ReplicaContext<'_>) {
        let Persist { id, hard_state, .. } = write;

        if let Some(writes) = &mut context.writes {
            writes.push(Written { write, last: self.disk.durable().1.last_index() });
        }
        if context.transport.journaling {
            self.record(context, RecordKind::Synced);
        }
        self.record_hard_state(hard_state, context);

        while self.held.front().is_some_and(|&(write, ..)| write <= id)
            && let Some((_, to, message)) = self.held.pop_front()
        {
            self.post(to.into(), Body::Raft(message), context);
        }
    }

    #[inline]
    pub(in crate::sim) fn record_hard_state(
        &self,
        durable: Option<HardState>,
        context: &mut ReplicaContext<'_>,
    ) {
        if let Some(HardState { term, voted_for }) = durable {
            self.record(context, RecordKind::VoteDurable { term, voted_for });
        }
    }

    /// Sends a message from this replica.
    #[inline]
    pub(in crate::sim) fn post(&self, to: Address, body: Body, context: &mut ReplicaContext<'_>) {
        context.transport.told = context.records.len() as u32;
        context.transport.send(context.now, self.id.into(), to, self.leader, body);
    }

    /// Adds a record about this replica to the trace.
    #[inline]
    pub(in crate::sim) fn record(&self, context: &mut ReplicaContext<'_>, kind: RecordKind) {
        context.records.push(Record { at: context.now, subject: Some(self.id.into()), kind, message: None });
    }
}

/// Carries out the effects of one step of the node.
pub(in crate::sim) struct HostEffects<'a, 'b> {
    pub host: &'a mut Host,
    pub context: &'a mut ReplicaContext<'b>,
}

impl Effects for HostEffects<'_, '_> {
    fn persist(&mut self, write: Persist) -> bool {
        let Self { host, context } = self;
        let id = write.id;

        if host.is_synchronous(id, context) {
            host.disk.make_durable(&write);
            host.complete(write, context);
            host.confirmed = id;
            return true;
        }

        // The write becomes durable later, and `Replica::confirm_writes` then tells the node.
        let due = context.now.after(context.replica_config.sync_at(host.id));
        if context.replica_config.sync_blocks {
            host.disk.block_for_next_write(context.now);
        }
        host.disk.write(due, write);
        host.sync(context);
        false
    }

    #[inline]
    fn persist_entries(&mut self, id: PersistId, entries: &Entries) -> bool {
        let Self { host, context } = self;

        // The fast path: nobody needs a `Persist` for this write.
        if host.is_synchronous(id, context) && !host.has_write_listeners(context) {
            host.disk.append(id, entries);
            host.confirmed = id;
            return true;
        }

        self.persist(Persist::of_entries(id, entries))
    }

    #[inline]
    fn send(&mut self, to: NodeId, message: Message, after: Option<PersistId>) {
        let Self { host, context } = self;

        match after {
            Some(write) if !host.disk.holds(write) => host.held.push_back((write, to, message)),
            _ => host.post(to.into(), Body::Raft(message), context),
        }
    }

    /// Also answers the clients that wait for these entries.
    fn apply(&mut self, log: &Log, first: LogIndex, last: LogIndex) {
        let Self { host, context } = self;
        let replica_config = context.replica_config;
        let rules = SessionRules {
            kept: replica_config.sessions_kept,
            once: replica_config.rules.on(Rule::ApplyOnce),
        };
        if !host.behavior.removes_empty_values {
            host.store.keep_empty_values();
        }
        if host.behavior.has_unique_sessions {
            host.store.assume_unique_sessions();
        }

        let mut index = first;
        while index <= last
            && let Some(entry) = log.entry(index)
        {
            // No-ops and configurations do not concern the store.
            let result = match &entry.payload {
                Payload::Internal(_) => None,
                Payload::Command(command) => host.store.apply(index, command, rules, context.read).ok(),
            };
            host.applied = index;

            // A restart applies the whole log again. Recording that each time would make the trace grow with the number
            // of restarts times the log's length.
            if let Some((_, effect)) = result
                && effect != kv::Effect::Plain
                && (index > host.applied_before_crash || !host.behavior.records_sessions_once)
            {
                host.record(context, RecordKind::InSession { effect, index });
            }

            let answer = result.map(|(answer, _)| answer);
            host.answer_pending(index, entry.term, answer.as_ref(), context);
            index = index.next();
        }
        context.transport.hash.mix(host.applied.0);

        // Schedule a snapshot once enough entries have been applied since the last one (§7).
        let threshold = replica_config.settings.snapshot_threshold;
        if threshold > 0 && host.applied.0 - log.snapshot_index().0 >= threshold {
            host.compact_at = context.now;
        }
    }

    #[inline]
    fn tell(&mut self, mut event: Event) {
        // The node's clock may be wrong, but the trace uses the run's time.
        if let Event::HeardNoLeader { .. } | Event::LeaseOver { .. } | Event::VoteRefused { .. } = event
            && let Some(fault_state) = &self.host.fault_state
        {
            event = fault_state.with_run_times(event);
        }

        if let Event::Truncated { from, .. } = event {
            // The truncated entries are still on the disk, because the write that removes them follows later.
            self.host.removed_entries.add(&self.host.disk.written(), from);
        }

        self.host.record(self.context, RecordKind::Node(event));
    }

    fn led_by(&mut self, leader: Option<NodeId>) {
        self.host.leader = leader;
    }

    fn is_state(&self, bytes: &Rc<[u8]>) -> bool {
        Store::from_image(bytes).is_ok()
    }

    fn restore(&mut self, snapshot: Rc<Snapshot>) {
        let Self { host, context } = self;
        host.load(&snapshot);

        host.requests.drop_covered_by_snapshot(host.applied);
        context.transport.hash.mix(host.applied.0);
    }

    fn read_ready(&mut self, read: ReadId, _: LogIndex) {
        let Self { host, context } = self;
        if let Some(request) = host.requests.take_read(read)
            && let Op::Get { key } = &*request.op
        {
            host.answer(&request, Reply::Ok(Some(host.store.get(key))), context);
        }
    }

    fn read_lost(&mut self, read: ReadId) {
        self.host.requests.requeue_read(read);
    }
}
