//! One replica: a Raft node, and the host that carries out its effects.

pub(crate) mod backlog;
mod clock;
pub(crate) mod disk;
mod disk_records;
pub(crate) mod fault_state;
pub(crate) mod host;
mod removed_entries;
pub(crate) mod serving;

use std::rc::Rc;

use crate::kv::{DecodeCache, Digest, Store};
use crate::raft::{
    self, Change, Entry, Input, Invitation, InvitationRequest, Log, LogIndex, Message, Micros, Node, NodeId,
    Payload, Persist, Role, Roster, Rules, Term,
};
use crate::scenario::{Address, Behavior};
use crate::sim::network::transport::Transport;
use crate::sim::replica::backlog::Backlog;
use crate::sim::replica::disk::Disk;
use crate::sim::replica::host::{Host, HostEffects};
use crate::trace::record::{Record, RecordKind};

/// The settings with which a cluster's replicas start and restart.
#[derive(Clone, Debug)]
pub struct ReplicaConfig {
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

impl ReplicaConfig {
    /// How long a write takes on this replica's disk.
    #[must_use]
    #[inline]
    pub fn sync_at(&self, id: NodeId) -> Micros {
        let own = self.sync_of.iter().find(|(replica, _)| *replica == id);
        own.map_or(self.sync, |&(_, sync)| sync)
    }

    /// Gives the disk of one replica its own latency. `None` restores the common one.
    pub fn set_sync_of(&mut self, id: NodeId, sync: Option<Micros>) {
        self.sync_of.retain(|&(replica, _)| replica != id);
        if let Some(sync) = sync {
            let position = self.sync_of.partition_point(|&(replica, _)| replica < id);
            self.sync_of.insert(position, (id, sync));
        }
    }
}

/// A replica, up or down.
#[derive(Clone, Debug)]
pub struct Replica {
    /// `None` while it is down.
    pub(super) node: Option<Node>,
    pub(super) host: Host,
    /// The work that waits while it is blocked or paused.
    pub(super) backlog: Backlog,
    /// The invitation on its disk, if it joined the cluster with one.
    pub(crate) invitation: Option<Invitation>,
    /// How many times it has restarted.
    incarnation: u64,
    down_since: Option<Micros>,
    /// Its range of election timeouts, if the layout gives it one.
    own_timeout: Option<(Micros, Micros)>,
    /// The last entry on its disk that it knew to be committed when it crashed.
    commit_at_crash: (LogIndex, Option<Term>),
}

/// What a replica needs during an event but does not own.
#[derive(Debug)]
pub struct ReplicaContext<'a> {
    /// The time.
    pub now: Micros,
    /// What the replica was created from.
    pub replica_config: &'a ReplicaConfig,
    /// Where its messages go.
    pub transport: &'a mut Transport,
    /// Where events are recorded.
    pub records: &'a mut Vec<Record>,
    /// The commands that were decoded last, by this replica or another.
    pub read: &'a mut DecodeCache,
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
    /// A replica that starts for the first time. This is unsafe for a former member: see [`Node::new`].
    #[must_use]
    pub fn new(id: NodeId, replica_config: &ReplicaConfig, now: Micros) -> Self {
        Self::on_disk(id, Disk::default(), replica_config, now)
    }

    /// A replica that starts from this disk. An empty or older disk is unsafe for a former member: see [`Node::new`].
    #[must_use]
    pub fn on_disk(id: NodeId, disk: Disk, replica_config: &ReplicaConfig, now: Micros) -> Self {
        Self::with_invitation(id, disk, None, replica_config, now)
    }

    /// Like [`Replica::on_disk`]. With an invitation, the replica joins a running cluster: see [`Node::joining`].
    #[must_use]
    pub fn with_invitation(
        id: NodeId,
        disk: Disk,
        invitation: Option<Invitation>,
        replica_config: &ReplicaConfig,
        now: Micros,
    ) -> Self {
        let mut replica = Self {
            node: None,
            host: Host::new(id, disk),
            backlog: Backlog::default(),
            invitation,
            incarnation: 0,
            down_since: None,
            own_timeout: None,
            commit_at_crash: (LogIndex::ZERO, None),
        };
        replica.start(replica_config, now);
        replica
    }

    pub(super) fn start(&mut self, replica_config: &ReplicaConfig, now: Micros) {
        self.host.start();

        // Each restart has its own seed. Otherwise it would repeat the same election timeouts.
        let seed = replica_config.seed ^ self.incarnation << 32;

        let (hard_state, log) = self.host.disk.durable();
        let mut node = Node::new(
            self.id(),
            replica_config.roster,
            self.own_settings(&replica_config.settings),
            replica_config.rules,
            seed,
            (hard_state, log.clone()),
            self.host.reading_at(now),
        );
        if let Some(invitation) = self.invitation {
            node = node.joining(invitation);
        }
        node.set_pacing(self.host.behavior.pacing);
        self.node = Some(node);
    }

    /// Must be called before the first event, and lasts through restarts.
    pub(crate) const fn set_behavior(&mut self, behavior: Behavior) {
        self.host.behavior = behavior;
        if let Some(node) = &mut self.node {
            node.set_pacing(behavior.pacing);
        }
    }

    /// Crashes during the write in progress, if there is one: its first records stay on the disk, and the next one is
    /// torn. The seed decides how many records stay.
    pub fn crash_torn(&mut self, context: &mut ReplicaContext<'_>) {
        if self.node.is_some() {
            let mut draw = Digest::default();
            draw.mix(context.replica_config.seed ^ self.incarnation << 32);
            draw.mix(context.now.0 << 8 | u64::from(self.id().0));
            self.host.disk.tear(draw.number());
        }

        self.crash(context);
    }

    /// Crashes, and loses everything that is not durable.
    pub fn crash(&mut self, context: &mut ReplicaContext<'_>) {
        let Some(node) = self.node.take() else { return };

        let lost = self.host.crash(&node);
        self.down_since = Some(context.now);

        let committed = node.commit_index().min(node.last_durable());
        self.commit_at_crash = (committed, node.log().term_at(committed));
        self.host.record(context, RecordKind::Crashed { lost });
    }

    /// Restarts with what is durable (§5.1): term, vote and log. The store is rebuilt from the snapshot and the log.
    pub fn restart(&mut self, context: &mut ReplicaContext<'_>) {
        if self.node.is_some() {
            return;
        }

        self.incarnation += 1;
        self.down_since = None;

        if let Some((kept, hard_state)) = self.host.disk.recover() {
            self.host.record(context, RecordKind::TornTailCut { kept });
            self.host.record_hard_state(hard_state, context);
        }

        self.start(context.replica_config, context.now);
        let (hard_state, log) = self.host.disk.durable();
        self.host.record(context, RecordKind::Restarted { term: hard_state.term, last: log.last_index() });
    }

    /// Handles a deadline: a compaction, a write that is durable, or a tick of the node.
    pub fn wake(&mut self, context: &mut ReplicaContext<'_>) {
        if self.host.compact_at <= context.now {
            self.compact(context);
        } else if self.host.disk.deadline() <= context.now {
            self.host.sync(context);
            self.confirm_writes(context);
            self.serve_waiting_requests(context);
        } else {
            self.step(Input::Tick, context);
        }
    }

    /// Handles a message from another replica.
    #[inline(always)]
    pub fn receive(&mut self, from: NodeId, message: &Message, context: &mut ReplicaContext<'_>) {
        self.host.requests.hear_from(from);

        if let Some(node) = &mut self.node {
            let now = self.host.reading_at(context.now);
            node.receive(now, from, message, &mut HostEffects { host: &mut self.host, context });
            self.confirm_writes(context);
        }

        self.serve_waiting_requests(context);
    }

    /// Makes the election timer expire.
    pub fn time_out(&mut self, context: &mut ReplicaContext<'_>) {
        if self.node.is_none() {
            return;
        }
        self.host.record(context, RecordKind::TimedOut);

        // A blocked replica notices the timeout when it next runs.
        if self.is_blocked(context.now, context.replica_config) {
            self.set_election_due(context.now);
        } else {
            self.step(Input::TimeOut, context);
        }
    }

    /// When the current write is durable, if work that is due at `time` has to wait for it. A write that begins at `time`
    /// blocks nothing yet, because the writes of one moment go to the disk together.
    #[must_use]
    pub fn blocked_until(&self, time: Micros, replica_config: &ReplicaConfig) -> Option<Micros> {
        let disk = &self.host.disk;
        (replica_config.sync_blocks && disk.is_busy_at(time)).then(|| disk.deadline())
    }

    /// Whether what is due at `time` has to wait, for the end of a pause or of a write.
    pub(super) fn is_blocked(&self, time: Micros, replica_config: &ReplicaConfig) -> bool {
        self.is_paused() || self.blocked_until(time, replica_config).is_some()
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
    pub fn transfer(&mut self, to: NodeId, context: &mut ReplicaContext<'_>) {
        self.step(Input::Transfer(to), context);
    }

    /// Appends a command to the log if this replica leads, on behalf of no client. Returns whether it did.
    pub fn propose_command(&mut self, command: Rc<[u8]>, context: &mut ReplicaContext<'_>) -> bool {
        let accepts_commands = self
            .node
            .as_ref()
            .is_some_and(|node| node.role() == Role::Leader && node.transfer_target().is_none());

        if accepts_commands {
            self.step(Input::Propose(Payload::Command(command)), context);
        }
        accepts_commands
    }

    /// Like [`Replica::propose_command`], for several commands with one write.
    pub(super) fn propose_all(
        &mut self,
        commands: impl IntoIterator<Item = Rc<[u8]>>,
        context: &mut ReplicaContext<'_>,
    ) -> bool {
        let Some(node) = &mut self.node else { return false };

        let now = self.host.reading_at(context.now);
        let first = node.propose_all(now, commands, &mut HostEffects { host: &mut self.host, context });
        self.confirm_writes(context);
        self.serve_waiting_requests(context);
        first.is_some()
    }

    /// Asks the node to change the configuration. Only a leader accepts this.
    pub fn change(&mut self, change: Change, context: &mut ReplicaContext<'_>) {
        self.step(Input::Change(change), context);
    }

    /// See [`Node::request_invitation`].
    pub(crate) fn request_invitation(
        &mut self,
        request: &mut InvitationRequest,
        context: &mut ReplicaContext<'_>,
    ) -> Option<Invitation> {
        let now = self.host.reading_at(context.now);
        self.node.as_mut()?.request_invitation(
            now,
            request,
            &mut HostEffects { host: &mut self.host, context },
        )
    }

    /// Gives the node an input, then serves the requests that no longer need to wait.
    #[inline]
    fn step(&mut self, input: Input, context: &mut ReplicaContext<'_>) {
        self.step_node(input, context);
        self.serve_waiting_requests(context);
    }

    /// Like `step`, without serving requests.
    #[inline]
    pub(super) fn step_node(&mut self, input: Input, context: &mut ReplicaContext<'_>) {
        let Some(node) = &mut self.node else { return };

        node.step(
            self.host.reading_at(context.now),
            input,
            &mut HostEffects { host: &mut self.host, context },
        );
        self.confirm_writes(context);
    }

    /// Tells the node which writes have become durable.
    #[inline]
    fn confirm_writes(&mut self, context: &mut ReplicaContext<'_>) {
        while let Some(node) = &mut self.node
            && let Some(write) = self.host.next_to_confirm()
        {
            let now = self.host.reading_at(context.now);
            node.step(now, Input::Persisted(write), &mut HostEffects { host: &mut self.host, context });
        }
    }

    /// Replaces the log up to the last applied entry by a snapshot of the store (§7).
    pub fn compact(&mut self, context: &mut ReplicaContext<'_>) {
        if self.is_paused() {
            return;
        }
        self.host.compact_at = Micros::NEVER;

        let last = self.host.applied;
        if last > self.log().snapshot_index() {
            self.step(Input::Compact { last, state: self.host.store.image() }, context);
            let base = self.log().base();
            self.host.removed_entries.forget_up_to(base);
        }
    }

    /// When the replica next acts on its own.
    #[must_use]
    #[inline(never)]
    pub fn deadline(&self) -> Micros {
        let host_deadline = self.host.disk.deadline().min(self.host.compact_at);
        self.node.as_ref().map_or(Micros::NEVER, |node| self.time_of(node.deadline()).min(host_deadline))
    }

    /// Inlined variant of `deadline` for the hot path. It assumes that the node's clock is right.
    #[inline(always)]
    pub(super) fn next_due(&self) -> Micros {
        let host_deadline = self.host.disk.deadline().min(self.host.compact_at);
        self.node.as_ref().map_or(Micros::NEVER, |node| node.deadline().min(host_deadline))
    }

    /// Applies changed settings.
    pub fn set_settings(&mut self, settings: &raft::Settings) {
        let settings = self.own_settings(settings);
        if let Some(node) = &mut self.node {
            node.set_settings(settings);
        }
    }

    pub(super) fn set_own_timeout(&mut self, range: Option<(Micros, Micros)>, common: &raft::Settings) {
        // New settings end a leader's lease, so only apply them if they differ.
        if self.own_timeout != range {
            self.own_timeout = range;
            self.set_settings(common);
        }
    }

    fn own_settings(&self, common: &raft::Settings) -> raft::Settings {
        let mut settings = common.clone();
        if let Some(range) = self.own_timeout {
            (settings.election_timeout_least, settings.election_timeout_most) = range;
        }
        settings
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
        held.or_else(|| self.host.removed_entries.entry(index, term))
            .or_else(|| self.on_lost_disk(index, term))
    }

    #[inline(never)]
    fn on_lost_disk(&self, index: LogIndex, term: Term) -> Option<&Entry> {
        self.lost_logs().iter().filter_map(|log| log.entry(index)).find(|entry| entry.term == term)
    }

    /// The entries that were not durable when it crashed. `None` while it is up.
    pub(crate) fn lost_in_crash(&self) -> Option<impl Iterator<Item = &Entry>> {
        self.node.is_none().then(|| self.host.removed_entries.latest())
    }

    /// The entries that it lost last, by a truncation or in a crash.
    pub fn last_removed(&self) -> impl Iterator<Item = &Entry> {
        self.host.removed_entries.latest()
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

    /// How far it knew its log to be committed when it last crashed. Zero if its disk lacks that entry.
    pub fn commit_at_crash(&self) -> LogIndex {
        let (index, term) = self.commit_at_crash;
        if self.log().term_at(index) == term { index } else { LogIndex::ZERO }
    }

    /// The address.
    #[must_use]
    pub const fn address(&self) -> Address {
        Address::Replica(self.host.id)
    }
}
