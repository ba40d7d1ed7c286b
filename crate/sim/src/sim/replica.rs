//! One replica: a Raft node, and the host that carries out its effects.

use std::rc::Rc;

use crate::kv::{Digest, LastRead, Store};
use crate::raft::{
    self, Change, Entry, Input, Log, LogIndex, Message, Micros, Node, NodeId, Payload, Persist, Role, Roster,
    Rules, Term,
};

use super::address::Address;
use super::backlog::Backlog;
use super::disk::Disk;
use super::host::{Host, Working};
use super::post::Post;
use crate::trace::record::{Record, What};

/// What the replicas of a cluster are created and restarted from.
#[derive(Clone, Debug)]
pub struct Blueprint {
    /// Timing and batching.
    pub settings: raft::Settings,
    /// The active rules.
    pub rules: Rules,
    /// The replicas, and those that vote from the start.
    pub roster: Roster,
    /// The seed of the run.
    pub seed: u64,
    /// How long a write takes to become durable.
    pub sync: Micros,
    /// The replicas whose disks take another time, in order.
    pub sync_of: Vec<(NodeId, Micros)>,
    /// Whether a replica is blocked while it writes.
    pub sync_blocks: bool,
    /// How many client sessions are kept open at most.
    pub sessions_kept: usize,
}

impl Blueprint {
    /// How long a write takes on this replica's disk.
    #[must_use]
    #[inline]
    pub fn sync_at(&self, id: NodeId) -> Micros {
        let own = self.sync_of.iter().find(|(replica, _)| *replica == id);
        own.map_or(self.sync, |&(_, sync)| sync)
    }

    /// Gives the disk of one replica its own latency. `None` takes it away.
    pub fn set_sync_of(&mut self, id: NodeId, sync: Option<Micros>) {
        self.sync_of.retain(|&(replica, _)| replica != id);
        if let Some(sync) = sync {
            let place = self.sync_of.partition_point(|&(replica, _)| replica < id);
            self.sync_of.insert(place, (id, sync));
        }
    }
}

/// A replica, up or down.
#[derive(Clone, Debug)]
pub struct Replica {
    /// `None` while it is down.
    pub(super) node: Option<Node>,
    pub(super) host: Host,
    /// What waits for its disk.
    pub(super) backlog: Backlog,
    incarnation: u64,
    down_since: Option<Micros>,
}

/// What a replica needs during an event but does not own.
#[derive(Debug)]
pub struct Surroundings<'a> {
    /// The time.
    pub now: Micros,
    /// What the replica was created from.
    pub blueprint: &'a Blueprint,
    /// Where its messages go.
    pub post: &'a mut Post,
    /// Where events are recorded.
    pub records: &'a mut Vec<Record>,
    /// The command that was decoded last, by this replica or another.
    pub read: &'a mut LastRead,
    /// Collects durable writes, for a host that stores them itself.
    pub writes: Option<&'a mut Vec<Written>>,
}

/// A write that has become durable.
#[derive(Clone, Debug)]
pub struct Written {
    /// The write.
    pub write: Persist,
    /// The last entry on the disk after it.
    pub last: LogIndex,
}

impl Replica {
    /// A replica that starts for the first time.
    #[must_use]
    pub fn new(id: NodeId, blueprint: &Blueprint, now: Micros) -> Self {
        Self::on_disk(id, Disk::default(), blueprint, now)
    }

    /// A replica that starts from this disk.
    #[must_use]
    pub fn on_disk(id: NodeId, disk: Disk, blueprint: &Blueprint, now: Micros) -> Self {
        let mut replica = Self {
            node: None,
            host: Host::new(id, disk),
            backlog: Backlog::default(),
            incarnation: 0,
            down_since: None,
        };
        replica.start(blueprint, now);
        replica
    }

    fn start(&mut self, blueprint: &Blueprint, now: Micros) {
        self.host.start();
        let (hard_state, log) = self.host.disk.durable();
        // Each life has its own seed. Otherwise a restart would repeat the election timeouts of the previous life.
        let seed = blueprint.seed ^ self.incarnation << 32;
        let (settings, rules) = (blueprint.settings.clone(), blueprint.rules);
        let (durable, now) = ((hard_state, log.clone()), self.host.reading_at(now));
        self.node = Some(Node::new(self.id(), blueprint.roster, settings, rules, seed, durable, now));
    }

    /// Crashes during the write in progress, if there is one: its first records stay on the disk, and the next one is
    /// torn. The seed decides how many records stay.
    pub fn crash_torn(&mut self, around: &mut Surroundings<'_>) {
        if self.node.is_some() {
            let mut draw = Digest::default();
            draw.mix(around.blueprint.seed ^ self.incarnation << 32);
            draw.mix(around.now.0 << 8 | u64::from(self.id().0));
            self.host.disk.tear(draw.number());
        }
        self.crash(around);
    }

    /// Crashes, and loses everything that is not durable.
    pub fn crash(&mut self, around: &mut Surroundings<'_>) {
        let Some(node) = self.node.take() else { return };
        let lost = self.host.crash(&node);
        self.down_since = Some(around.now);
        self.host.tell(around, What::Crashed { lost });
    }

    /// Restarts with what is durable (§5.1): term, vote and log. The store is rebuilt from the snapshot and the log.
    pub fn restart(&mut self, around: &mut Surroundings<'_>) {
        if self.node.is_some() {
            return;
        }
        self.incarnation += 1;
        self.down_since = None;
        if let Some((kept, hard_state)) = self.host.disk.recover() {
            self.host.tell(around, What::TornTailCut { kept });
            self.host.tell_hard_state(hard_state, around);
        }
        self.start(around.blueprint, around.now);
        let (hard_state, log) = self.host.disk.durable();
        let (term, last) = (hard_state.term, log.last_index());
        self.host.tell(around, What::Restarted { term, last });
    }

    /// Handles a deadline: a compaction, a write that is durable, or a tick of the node.
    pub fn wake(&mut self, around: &mut Surroundings<'_>) {
        if self.host.compaction <= around.now {
            self.compact(around);
        } else if self.host.disk.deadline() <= around.now {
            self.host.sync(around);
            self.confirm_writes(around);
            self.settle_waiting(around);
        } else {
            self.step(Input::Tick, around);
        }
    }

    /// Handles a message from another replica.
    #[inline(always)]
    pub fn receive(&mut self, from: NodeId, message: &Message, around: &mut Surroundings<'_>) {
        self.host.waiters.hear_of(from);
        if let Some(node) = &mut self.node {
            node.hear(
                self.host.reading_at(around.now),
                from,
                message,
                &mut Working { host: &mut self.host, around },
            );
            self.confirm_writes(around);
        }
        self.settle_waiting(around);
    }

    /// Makes the election timer expire.
    pub fn time_out(&mut self, around: &mut Surroundings<'_>) {
        if self.node.is_none() {
            return;
        }
        self.host.tell(around, What::TimedOut);
        if self.is_blocked(around.now, around.blueprint) {
            self.set_election_due(around.now);
        } else {
            self.step(Input::TimeOut, around);
        }
    }

    /// If a write blocks what is due at `time`: when that write is durable. Only a write that began earlier does,
    /// because writes of the same moment go together.
    #[must_use]
    pub fn held_up_until(&self, time: Micros, blueprint: &Blueprint) -> Option<Micros> {
        let disk = &self.host.disk;
        (blueprint.sync_blocks && disk.is_busy_at(time)).then(|| disk.deadline())
    }

    /// Whether what is due at `time` has to wait, for the end of a pause or of a write.
    pub(super) fn is_blocked(&self, time: Micros, blueprint: &Blueprint) -> bool {
        self.is_paused() || self.held_up_until(time, blueprint).is_some()
    }

    /// Whether its timer can start an election.
    #[must_use]
    pub fn awaits_election(&self) -> bool {
        self.node.as_ref().is_some_and(|node| node.role() != Role::Leader && node.timer().is_some())
    }

    /// Changes when the election timer expires.
    pub fn set_election_due(&mut self, due: Micros) {
        if let Some(node) = &mut self.node {
            node.set_election_due(self.host.reading_at(due));
        }
    }

    /// Asks the node to hand over its leadership.
    pub fn transfer(&mut self, to: NodeId, around: &mut Surroundings<'_>) {
        self.step(Input::Transfer(to), around);
    }

    /// Appends a command to the log if this replica leads, on behalf of no client. Returns whether it did.
    pub fn propose_command(&mut self, command: Rc<[u8]>, around: &mut Surroundings<'_>) -> bool {
        let leads = self
            .node
            .as_ref()
            .is_some_and(|node| node.role() == Role::Leader && node.hands_over_to().is_none());
        if leads {
            self.step(Input::Propose(Payload::Command(command)), around);
        }
        leads
    }

    /// Asks the node to change the configuration. Only a leader accepts this.
    pub fn change(&mut self, change: Change, around: &mut Surroundings<'_>) {
        self.step(Input::Change(change), around);
    }

    #[inline]
    fn step(&mut self, input: Input, around: &mut Surroundings<'_>) {
        self.take_in(input, around);
        self.settle_waiting(around);
    }

    #[inline]
    pub(super) fn take_in(&mut self, input: Input, around: &mut Surroundings<'_>) {
        let Some(node) = &mut self.node else { return };
        node.step(self.host.reading_at(around.now), input, &mut Working { host: &mut self.host, around });
        self.confirm_writes(around);
    }

    /// Tells the node which writes have become durable.
    #[inline]
    fn confirm_writes(&mut self, around: &mut Surroundings<'_>) {
        while let Some(node) = &mut self.node
            && let Some(write) = self.host.next_to_confirm()
        {
            let now = self.host.reading_at(around.now);
            node.step(now, Input::Persisted(write), &mut Working { host: &mut self.host, around });
        }
    }

    /// Replaces the log up to the last applied entry by a snapshot of the store (§7).
    pub fn compact(&mut self, around: &mut Surroundings<'_>) {
        if self.is_paused() {
            return;
        }
        self.host.compaction = Micros::NEVER;
        let last = self.host.applied;
        if last > self.log().snapshot_index() {
            self.step(Input::Compact { last, state: self.host.store.image() }, around);
            let base = self.log().base();
            self.host.given_up.forget_up_to(base);
        }
    }

    /// When the replica next acts on its own.
    #[must_use]
    #[inline(never)]
    pub fn deadline(&self) -> Micros {
        let earlier = self.host.disk.deadline().min(self.host.compaction);
        self.node.as_ref().map_or(Micros::NEVER, |node| self.time_of(node.deadline()).min(earlier))
    }

    /// Inlined variant of `deadline` for the hot path. It takes the node's clock to be right.
    #[inline(always)]
    pub(super) fn next_due(&self) -> Micros {
        let earlier = self.host.disk.deadline().min(self.host.compaction);
        self.node.as_ref().map_or(Micros::NEVER, |node| node.deadline().min(earlier))
    }

    /// Applies changed settings.
    pub fn set_settings(&mut self, settings: &raft::Settings) {
        if let Some(node) = &mut self.node {
            node.set_settings(settings.clone());
        }
    }

    /// The id.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.host.id
    }

    /// The Raft node, if the replica is up.
    #[must_use]
    pub const fn node(&self) -> Option<&Node> {
        self.node.as_ref()
    }

    /// The log of the node, or the one on disk while the replica is down.
    #[must_use]
    pub fn log(&self) -> &Log {
        self.node.as_ref().map_or_else(|| self.host.disk.durable().1, Node::log)
    }

    /// The entry with this index and term, if the log has it or ever had it.
    #[must_use]
    pub fn entry_ever(&self, index: LogIndex, term: Term) -> Option<&Entry> {
        let held = self.log().entry(index).filter(|entry| entry.term == term);
        held.or_else(|| self.host.given_up.entry(index, term)).or_else(|| self.on_lost_disk(index, term))
    }

    #[inline(never)]
    fn on_lost_disk(&self, index: LogIndex, term: Term) -> Option<&Entry> {
        self.lost_logs().iter().filter_map(|log| log.entry(index)).find(|entry| entry.term == term)
    }

    /// The entries that were not durable when it crashed. `None` while it is up.
    pub(crate) fn lost_in_crash(&self) -> Option<impl Iterator<Item = &Entry>> {
        self.node.is_none().then(|| self.host.given_up.latest())
    }

    /// The entries that it lost last, by a truncation or in a crash.
    #[doc(hidden)]
    pub fn last_removed(&self) -> impl Iterator<Item = &Entry> {
        self.host.given_up.latest()
    }

    /// Shares the memory of equal entries with another log.
    pub fn share_logs(&mut self, other: &Log) {
        if let Some(node) = &mut self.node {
            node.share_log(other);
        }
        self.host.disk.share_log(other);
    }

    /// The disk.
    #[must_use]
    pub const fn disk(&self) -> &Disk {
        &self.host.disk
    }

    /// The key-value store.
    #[must_use]
    pub const fn store(&self) -> &Store {
        &self.host.store
    }

    /// The last entry that the store has applied.
    #[must_use]
    pub const fn applied(&self) -> LogIndex {
        self.host.applied
    }

    /// The messages that wait for a write to become durable, and their receivers.
    pub fn held_back(&self) -> impl Iterator<Item = (NodeId, &Message)> {
        self.host.held.iter().map(|(_, to, message)| (*to, message))
    }

    /// When it crashed, if it is down.
    #[must_use]
    pub const fn down_since(&self) -> Option<Micros> {
        self.down_since
    }

    /// The address.
    #[must_use]
    pub const fn address(&self) -> Address {
        Address::Replica(self.host.id)
    }
}
