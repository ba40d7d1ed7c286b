//! A cluster in virtual time, and its events: a message arrives (`deliver`), or a deadline comes (`wake`). The third
//! kind, an action, is in `perform`.

mod blocking;
pub(crate) mod client_faults;
mod cluster_actions;
mod deadlines;
mod host_faults;
pub(crate) mod incident;
pub(crate) mod injector;
mod lost_entries;
mod no_effect;
pub(crate) mod notice;
mod operator_requests;
pub(crate) mod perform;
mod regions;
pub(crate) mod setup;
mod tune;

use std::rc::Rc;

use crate::kv::{DecodeCache, Op};
use crate::raft::{Change, Configuration, Message, Micros, Node, NodeId, NodeSet, ReadWay, Role};
use crate::scenario::{Address, ClientId, Defenses, GraderVersion, Layout, Scenario, Target, Workload};
use crate::sim::clients::initial_sessions::initial_store;
use crate::sim::clients::operator::Operator;
use crate::sim::clients::workload::Generator;
use crate::sim::cluster::deadlines::Deadlines;
use crate::sim::cluster::incident::Incident;
use crate::sim::cluster::injector::Injector;
use crate::sim::cluster::lost_entries::IgnoredRejections;
use crate::sim::cluster::notice::Notice;
use crate::sim::cluster::setup::Changes;
use crate::sim::network::envelope::{Body, Ended, Envelope, MessageOutcome};
use crate::sim::network::past_messages::PastMessages;
use crate::sim::network::transport::{Slot, Transport};
use crate::trace::record::{Record, RecordKind};

use super::clients::{ClientContext, Clients};
use super::network::Network;
use super::replica::{Replica, ReplicaConfig, ReplicaContext};

/// How many events pass between calls of `share_logs`. Few enough for the new log entries to stay in the processor's
/// cache.
const SHARE_LOGS_INTERVAL: u64 = 4_096;

// `Cluster::deadlines` has one entry for each replica, followed by these.
/// The workload's next request.
const WORKLOAD: usize = 0;
/// The next retry by a client.
const CLIENT_RETRY: usize = 1;
/// The operator's next retry of a membership change.
const OPERATOR_RETRY: usize = 2;
/// The fault injector's next step.
const INJECTOR: usize = 3;

/// A cluster. It has no queue: a driver decides what comes next, and calls [`Cluster::deliver`], [`Cluster::wake`] or
/// [`Cluster::act`].
///
/// A clone is a checkpoint. Logs and histories share memory between clones; stores and data per term are copied.
#[derive(Clone, Debug)]
pub struct Cluster {
    pub(super) now: Micros,
    pub(super) replica_config: ReplicaConfig,
    pub(super) replicas: Vec<Replica>,
    pub(super) clients: Clients,
    pub(super) generator: Generator,
    pub(super) transport: Transport,
    /// Whether disks can block replicas or could earlier in this run, or a host has had a fault. Otherwise no replica
    /// has a backlog or a clock of its own, so the hot path need not look for them.
    pub(super) may_block: bool,
    /// When each replica, the workload, the clients, the operator and the injector next act on their own.
    deadlines: Deadlines,
    pub(super) operator: Operator,
    changes: Changes,
    pub(super) defenses: Defenses,
    pub(super) incidents: Vec<Incident>,
    pub(super) injector: Injector,
    pub(super) notices: Vec<Notice>,
    /// Each layout of the run, and since when it applies.
    pub(super) layouts: Vec<(Micros, Rc<Layout>)>,
    pub(super) ignored_rejections: Vec<IgnoredRejections>,
    pub(super) records: Vec<Record>,
    pub(super) past_messages: PastMessages,
    /// The time of each partition, and whom each replica could not reach after it.
    pub(super) partitions: Vec<(Micros, Rc<[NodeSet]>)>,
    decode_cache: DecodeCache,
    /// The replica that runs in this event.
    active_replica: Option<NodeId>,
    /// The replica whose message it is handling.
    active_sender: Option<NodeId>,
}

impl Cluster {
    /// The time of the last event.
    #[must_use]
    pub const fn now(&self) -> Micros {
        self.now
    }

    /// The leader of the latest term among the replicas that are up.
    #[must_use]
    pub fn newest_leader(&self) -> Option<&Node> {
        let nodes = self.replicas.iter().filter_map(Replica::node);
        nodes.filter(|node| node.role() == Role::Leader).max_by_key(|node| node.term())
    }
}

#[doc(hidden)]
impl Cluster {
    /// The cluster of a scenario before its first event.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        let behavior = scenario.revision.behavior();
        let replica_config = ReplicaConfig {
            settings: scenario.raft.clone(),
            rules: scenario.rules,
            roster: scenario.roster(),
            seed: scenario.seed,
            sync: scenario.sync,
            sync_of: scenario.sync_of.clone(),
            sync_blocks: scenario.sync_blocks,
            sessions_kept: scenario.client_settings.sessions_kept,
        };

        let seed = scenario.seed;
        let mut cluster = Self {
            now: Micros::ZERO,
            replicas: replica_config
                .roster
                .replicas
                .iter()
                .map(|id| Replica::new(id, &replica_config, Micros::ZERO))
                .collect(),
            clients: Clients::new(scenario.clients, seed, behavior),
            generator: Generator::new(scenario.workload.clone(), seed),
            transport: Transport::new(Network::new(scenario.network.clone(), seed), seed),
            may_block: replica_config.sync_blocks,
            deadlines: Deadlines::new(Vec::new()),
            operator: Operator::default(),
            changes: Changes::default(),
            defenses: scenario.defenses,
            incidents: Vec::new(),
            injector: Injector::new(seed, behavior.keeps_lasting_faults),
            notices: Vec::new(),
            layouts: Vec::new(),
            ignored_rejections: Vec::new(),
            records: Vec::new(),
            past_messages: PastMessages::default(),
            partitions: Vec::new(),
            decode_cache: DecodeCache::default(),
            active_replica: None,
            active_sender: None,
            replica_config,
        };

        for replica in &mut cluster.replicas {
            replica.set_behavior(behavior);
        }

        // Set up the CS 3700 grader, which sees every message.
        let grader = &mut cluster.transport.grader;
        for id in scenario.roster().replicas.iter() {
            grader.greet(id);
        }
        let is_cs3700_test = matches!(scenario.workload, Workload::Cs3700 { .. });
        grader.books = is_cs3700_test.then(Box::default);
        grader.version = scenario.grader_version();
        let is_on_loopback = grader.version == GraderVersion::V2;
        cluster.transport.network.set_ordered(scenario.network.ordered || is_on_loopback);

        let client_settings = &scenario.client_settings;
        cluster.clients.tune(Some(client_settings.retry), Some(client_settings.sessions));

        let deadlines = cluster.replicas.iter().map(Replica::deadline);
        let others = [cluster.generator.deadline(), Micros::NEVER, Micros::NEVER, Micros::NEVER];
        cluster.deadlines = Deadlines::new(deadlines.chain(others).collect());
        cluster.refresh_workload_deadline();

        if scenario.start_with_sessions {
            cluster.open_initial_sessions(scenario.clients);
        }
        if !scenario.layout.is_empty() {
            cluster.start_with_layout(&scenario.layout);
        }
        if let Some(site) = &scenario.first_leader {
            cluster.plan_first_leader(site);
        }
        cluster
    }

    /// Gives each client its session. Must be called before the first event.
    fn open_initial_sessions(&mut self, clients: u8) {
        self.clients.adopt_initial_sessions();

        for replica in &mut self.replicas {
            replica.host.initial_sessions = clients;
            replica.host.store = initial_store(clients);
        }
    }

    /// Handles a message that is due. Returns it if it ended without being read.
    pub fn deliver(&mut self, slot: Slot, now: Micros) -> Option<Box<Ended>> {
        self.begin(now);
        if self.may_block && self.queue_if_busy(slot) {
            return None;
        }

        let envelope = self.transport.envelope(slot)?;
        let outcome = self.outcome(envelope);
        self.transport.hash.mix(envelope.id.0 << 3 | outcome as u64);
        if outcome == MessageOutcome::Delivered {
            self.read_message(slot);
            return None;
        }

        // The message was lost, its link is cut, or its receiver is down.
        let envelope = self.transport.take(slot)?;
        self.record_end(&envelope, outcome);
        Some(Box::new(Ended { envelope, how: outcome }))
    }

    /// Lets the receiver read a message. Everything recorded meanwhile names the message as its cause.
    #[inline(never)]
    pub(super) fn read_message(&mut self, slot: Slot) {
        let first_record = self.records.len();
        let opened = self.transport.open(slot);
        if let Some(envelope) = &*opened {
            self.pass_to_receiver(envelope);

            // Explanations follow some messages back to their senders, so keep a summary of those. A vote that
            // counts leaves no record, so only its summary shows that it arrived.
            let mut is_needed = matches!(envelope.body, Body::Raft(Message::Vote { granted: true, .. }));
            for record in &mut self.records[first_record..] {
                record.message = Some(envelope.id);
                is_needed |= PastMessages::is_needed_for(record);
            }
            if is_needed {
                self.past_messages.record(envelope, self.now);
            }

            if !self.incidents.is_empty() {
                self.note_ignored_rejection(first_record);
            }
        }
        self.transport.recycle(opened);
    }

    /// Whether a message reaches its receiver. Cuts and crashes are checked on arrival, so they also stop messages that
    /// are already in flight.
    #[inline]
    pub(super) fn outcome(&self, envelope: &Envelope) -> MessageOutcome {
        if let Some(drop_reason) = envelope.doom {
            return drop_reason;
        }

        if self.transport.network.blocks(envelope.from, envelope.to) {
            return MessageOutcome::Cut;
        }

        let Address::Replica(to) = envelope.to else { return MessageOutcome::Delivered };
        if self.replicas[to.index()].node().is_none() {
            MessageOutcome::Down
        } else {
            MessageOutcome::Delivered
        }
    }

    #[inline(always)]
    fn pass_to_receiver(&mut self, envelope: &Envelope) {
        let &Envelope { from, to, leader, ref body, .. } = envelope;

        // The kind of a message determines who sends and receives it, so the patterns for the addresses always match.
        match body {
            Body::Raft(message) => {
                let (Address::Replica(from), Address::Replica(to)) = (from, to) else { return };
                self.active_sender = Some(from);
                self.run_replica(to, |replica, context| replica.receive(from, message, context));

                let due = self.replicas[to.index()].next_due();
                self.wake_at(to, due);
            }
            &Body::Request { id, ref op, header, way } => {
                let (Address::Client(client), Address::Replica(to)) = (from, to) else { return };
                self.clients.time_request(id, envelope.sent, envelope.arrives.min(self.now));
                self.with_replica(to, |replica, context| {
                    replica.receive_request(client, leader, id, (Rc::clone(op), header, way), context);
                });
            }
            &Body::Answer { id, ref reply, entry } => {
                let (Address::Replica(by), Address::Client(client)) = (from, to) else { return };
                let (clients, mut context) = self.clients_with_context();
                clients.learn_entry(id, entry);
                clients.time_answer(id, envelope.sent);
                clients.receive(client, by, leader, (id, reply.clone()), &mut context);
                self.refresh_retry_deadline();
            }
        }
    }

    /// Handles the earliest deadline: a write is durable, a timer expires, or a client has a request.
    pub fn wake(&mut self, now: Micros) {
        self.begin(now);
        let Some(owner) = self.deadlines.first_due(now) else { return };
        self.transport.hash.mix(now.0 << 8 | owner as u64);

        match owner.checked_sub(self.replicas.len()) {
            None => {
                // A replica works off its backlog before it looks at its timers.
                let id = NodeId(owner as u8);
                let had_backlog = self.may_block && self.process_backlog(id);
                if !had_backlog {
                    self.with_replica(id, Replica::wake);
                }
            }
            Some(WORKLOAD) => self.generate_request(),
            Some(CLIENT_RETRY) => {
                let (clients, mut context) = self.clients_with_context();
                clients.retry_overdue(&mut context);
                self.refresh_retry_deadline();
            }
            Some(INJECTOR) => self.wake_injector(),
            Some(_) => {
                self.deadlines.set(owner, Micros::NEVER);
                self.retry_change();
            }
        }
    }

    /// Has a client send the workload's next request.
    #[inline]
    fn generate_request(&mut self) {
        self.transport.grader.turned = self.now;

        if let Some((client, request)) = self.generator.draw(self.now, &self.clients) {
            if let Some(counters) = &mut self.transport.grader.books {
                counters.generate(&request, self.now);
            }
            self.ask(client, Target::Leader, request.op, None);
        }

        self.refresh_workload_deadline();
    }

    /// Has a client send a request.
    pub(super) fn ask(&mut self, client: ClientId, to: Target, op: Op, way: Option<ReadWay>) {
        let (clients, mut context) = self.clients_with_context();
        clients.ask(client, to, op, way, &mut context);
        self.refresh_retry_deadline();
    }

    /// Appends a command to the log of a replica if it leads, on behalf of no client. The benchmark loads the cluster
    /// this way. Returns whether the replica took the command.
    pub fn propose(&mut self, to: NodeId, command: Rc<[u8]>, now: Micros) -> bool {
        self.begin(now);

        let mut taken = false;
        self.with_replica(to, |replica, context| taken = replica.propose_command(command, context));
        taken
    }

    /// Like [`Cluster::propose`], for several commands with one write.
    pub fn propose_all(
        &mut self,
        to: NodeId,
        commands: impl IntoIterator<Item = Rc<[u8]>>,
        now: Micros,
    ) -> bool {
        self.begin(now);

        let mut taken = false;
        self.with_replica(to, |replica, context| taken = replica.propose_all(commands, context));
        taken
    }

    /// Starts an event at `now`.
    #[inline]
    pub(super) fn begin(&mut self, now: Micros) {
        // This crate is compiled without debug assertions, and the page must not pay for the check.
        #[cfg(not(target_arch = "wasm32"))]
        assert!(now >= self.now, "time runs forward: {now} ms comes after {} ms", self.now);
        self.now = now;
        self.active_replica = None;
        self.active_sender = None;

        self.transport.counters.processed += 1;
        if self.transport.counters.processed.is_multiple_of(SHARE_LOGS_INTERVAL) {
            self.share_logs();
        }
    }

    /// Runs `work` on a replica, then updates its deadline.
    #[inline]
    pub(super) fn with_replica(
        &mut self,
        id: NodeId,
        work: impl FnOnce(&mut Replica, &mut ReplicaContext<'_>),
    ) {
        if id.index() < self.replicas.len() {
            self.run_replica(id, work);
            self.refresh_deadline(id);
        }
    }

    /// Like `with_replica`, but the caller updates the deadline, and the replica must exist.
    #[inline(always)]
    fn run_replica(&mut self, id: NodeId, work: impl FnOnce(&mut Replica, &mut ReplicaContext<'_>)) {
        self.active_replica = Some(id);
        let mut context = ReplicaContext {
            now: self.now,
            replica_config: &self.replica_config,
            transport: &mut self.transport,
            records: &mut self.records,
            read: &mut self.decode_cache,
            writes: None,
        };
        work(&mut self.replicas[id.index()], &mut context);

        // What the replica did may change when the grader sends its next request, or when the operator retries.
        if self.transport.grader.version == GraderVersion::V2 {
            self.refresh_workload_deadline();
        }
        if self.operator.has_unfinished() {
            self.refresh_operator_deadline();
        }
    }

    pub(super) fn refresh_deadline(&mut self, id: NodeId) {
        self.wake_at(id, self.replicas[id.index()].deadline());
    }

    #[inline]
    pub(super) fn wake_at(&mut self, id: NodeId, due: Micros) {
        let due = if self.may_block { self.deadline_if_blocked(id, due) } else { due };

        // Timers of a replica that was blocked by its disk may have expired meanwhile.
        self.deadlines.set(id.index(), due.max(self.now));
    }

    /// The next deadline of a replica.
    pub(super) fn wakes_at(&self, id: NodeId) -> Micros {
        self.deadlines.of(id.index())
    }

    /// The owner of the earliest deadline, if that has come and belongs to a replica.
    pub(super) fn first_due(&self, now: Micros) -> Option<NodeId> {
        let owner = self.deadlines.first_due(now)?;
        (owner < self.replicas.len()).then_some(NodeId(owner as u8))
    }

    fn clients_with_context(&mut self) -> (&mut Clients, ClientContext<'_>) {
        // Clients do not ask replicas outside the configuration, unless they know the leader.
        let is_helpful = |node: &Node| node.leader().is_some() || !node.is_outside();
        let helpful = self.replicas.iter().filter(|replica| replica.node().is_some_and(is_helpful));

        let context = ClientContext {
            now: self.now,
            helpful: helpful.map(Replica::id).collect(),
            transport: &mut self.transport,
            records: &mut self.records,
        };
        (&mut self.clients, context)
    }

    /// Adds a record to the trace.
    pub(super) fn record(&mut self, subject: Option<Address>, kind: RecordKind) {
        self.records.push(Record { at: self.now, subject, kind, message: None });
    }

    /// Records that a message ended without being read.
    pub(super) fn record_end(&mut self, envelope: &Envelope, how: MessageOutcome) {
        self.past_messages.record(envelope, self.now);

        let kind = RecordKind::Ended { to: envelope.to, kind: envelope.body.kind(), how };
        let message = Some(envelope.id);
        self.records.push(Record { at: self.now, subject: Some(envelope.from), kind, message });
    }

    pub(super) fn refresh_retry_deadline(&mut self) {
        self.deadlines.set(self.replicas.len() + CLIENT_RETRY, self.clients.deadline());
    }

    pub(super) fn refresh_injector_deadline(&mut self) {
        self.deadlines.set(self.replicas.len() + INJECTOR, self.injector.deadline());
    }

    pub(super) fn refresh_workload_deadline(&mut self) {
        let due = self.transport.grader.happens(self.generator.deadline());
        self.deadlines.set(self.replicas.len() + WORKLOAD, due);
    }

    #[cold]
    fn refresh_operator_deadline(&mut self) {
        // Work on a copy, because the leader is borrowed from `self` too.
        let mut operator = self.operator;
        let should_retry = operator.should_retry(self.newest_leader());
        self.operator = operator;

        let due = if should_retry { self.now } else { Micros::NEVER };
        self.deadlines.set(self.replicas.len() + OPERATOR_RETRY, due);
    }

    /// Lets all replicas and disks share the memory of equal log entries, which are most of a checkpoint of a long run.
    /// This also happens by itself every few thousand events.
    #[cold]
    pub fn share_logs(&mut self) {
        let logs = self.replicas.iter().map(Replica::log);
        let Some(longest) = logs.max_by_key(|log| log.last_index()).cloned() else { return };

        for replica in &mut self.replicas {
            replica.share_logs(&longest);
        }
    }

    /// When the cluster next acts on its own.
    #[must_use]
    #[inline]
    pub const fn next_deadline(&self) -> Micros {
        self.deadlines.earliest()
    }

    /// Whether the run ends early: CS 3700 tests limit the number of messages.
    #[must_use]
    pub const fn is_over(&self) -> bool {
        self.generator.workload().is_over(self.transport.counters.messages)
    }

    /// The records since the last call of [`Cluster::clear_records`].
    #[must_use]
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// The messages that explanations follow.
    pub const fn past_messages(&self) -> &PastMessages {
        &self.past_messages
    }

    /// The replica that ran in the last event. There is never more than one.
    #[must_use]
    #[inline]
    pub const fn active_replica(&self) -> Option<NodeId> {
        self.active_replica
    }

    /// The replica whose progress the active one may have updated: the sender of the message that it handled, or itself.
    #[must_use]
    #[inline]
    pub const fn active_peer(&self) -> Option<NodeId> {
        match self.active_sender {
            Some(sender) => Some(sender),
            None => self.active_replica,
        }
    }

    /// Drops the records, once the driver has seen them.
    pub fn clear_records(&mut self) {
        self.records.clear();
    }

    /// The messages in flight and the network, for drivers.
    pub fn transport_mut(&mut self) -> &mut Transport {
        &mut self.transport
    }

    /// The messages in flight, the network, the hash and the counters.
    #[must_use]
    pub const fn transport(&self) -> &Transport {
        &self.transport
    }

    /// A copy to look at, as it is at a later time before its next event.
    pub(crate) fn idle_until(&self, now: Micros) -> Self {
        Self { now: now.max(self.now), ..self.clone() }
    }

    /// The replicas by index.
    #[must_use]
    pub fn replicas(&self) -> &[Replica] {
        &self.replicas
    }

    /// The replica with this id, if there is one.
    #[must_use]
    pub fn replica(&self, id: NodeId) -> Option<&Replica> {
        self.replicas.get(id.index())
    }

    /// The configuration that the next leader will most likely use: that of the replica with the most up-to-date log
    /// (§5.4.1) among those that are up, or among all if none is up.
    #[must_use]
    pub fn newest_configuration(&self) -> Configuration {
        let roster = self.replica_config.roster;
        let all_down = self.replicas.iter().all(|replica| replica.node().is_none());
        let candidates = self.replicas.iter().filter(|replica| all_down || replica.node().is_some());

        // With empty logs, only the founders have a configuration.
        let newest = candidates.max_by_key(|replica| {
            let log = replica.log();
            (log.last_term(), log.last_index(), roster.founders.contains(replica.id()))
        });
        let Some(newest) = newest else { return Configuration::default() };

        match newest.node() {
            Some(node) => node.configuration(),
            None => roster.configuration_with(newest.id(), newest.log()),
        }
    }

    /// The membership change that the next leader would be asked to repeat.
    #[must_use]
    pub fn unfinished_change(&self) -> Option<Change> {
        self.operator.unfinished_change()
    }

    /// The clients.
    #[must_use]
    pub const fn clients(&self) -> &Clients {
        &self.clients
    }

    /// The source of the clients' requests.
    #[must_use]
    pub const fn generator(&self) -> &Generator {
        &self.generator
    }

    /// What replicas are built from.
    #[must_use]
    pub const fn replica_config(&self) -> &ReplicaConfig {
        &self.replica_config
    }
}
