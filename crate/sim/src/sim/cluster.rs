//! A cluster in virtual time.

use std::rc::Rc;

use crate::kv::{LastRead, Op};
use crate::raft::{Configuration, Micros, Node, NodeId, NodeSet, ReadWay, Role};

use super::action::{MessageId, Order};
use super::address::{Address, ClientId};
use super::backlog::Backlog;
use super::clients::{Clients, Counter};
use super::deadlines::Deadlines;
use super::envelope::{Body, Ended, Envelope, Outcome};
use super::faults::{Defences, IgnoredRejections, Incident};
use super::network::Network;
use super::operator::{Ask, Operator};
use super::past_messages::PastMessages;
use super::post::{Post, Slot};
use super::replica::{Blueprint, Replica, Surroundings};
use super::setup::Changes;
use super::workload::Generator;
use crate::scenario::{ExtendedScenario, GraderVersion, Scenario, Workload};
use crate::trace::record::{Record, What};

/// How many events pass between calls of `share_logs`. Few enough for the new log entries to stay in the processor's
/// cache.
const SHARES_LOGS_EVERY: u64 = 4_096;

/// A cluster. It has no queue: a driver decides what comes next, and calls [`Cluster::deliver`], [`Cluster::wake`] or
/// [`Cluster::act`].
///
/// A clone is a checkpoint. Logs and histories share memory between clones; stores and data per term are copied.
#[derive(Clone, Debug)]
pub struct Cluster {
    pub(super) now: Micros,
    pub(super) blueprint: Blueprint,
    pub(super) replicas: Vec<Replica>,
    pub(super) clients: Clients,
    pub(super) generator: Generator,
    pub(super) post: Post,
    /// Whether disks can block replicas or could earlier in this run, or a host has had a fault. Otherwise no replica
    /// has a backlog or a clock of its own, so the hot path need not look for them.
    pub(super) may_wait: bool,
    /// The next deadlines: one per replica, then those of the workload, of clients that wait for an answer, and of a
    /// configuration change that must be requested again.
    deadlines: Deadlines,
    operator: Operator,
    pub(super) changes: Changes,
    pub(super) defences: Defences,
    pub(super) incidents: Vec<Incident>,
    pub(super) ignored_rejections: Vec<IgnoredRejections>,
    pub(super) records: Vec<Record>,
    past_messages: PastMessages,
    /// The time of each partition, and whom each replica could not reach after it.
    pub(super) partitions: Vec<(Micros, Rc<[NodeSet]>)>,
    read: LastRead,
    /// The replica that works in this event, and the sender of the message that it works on.
    at_work: (Option<NodeId>, Option<NodeId>),
}

impl Cluster {
    /// The cluster of a scenario before its first event.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        let blueprint = Blueprint {
            settings: scenario.raft.clone(),
            rules: scenario.rules,
            roster: scenario.roster(),
            seed: scenario.seed,
            sync: scenario.sync,
            sync_of: scenario.sync_of.clone(),
            sync_blocks: scenario.sync_blocks,
            sessions_kept: scenario.asking.sessions_kept,
        };
        let seed = scenario.seed;
        let mut cluster = Self {
            now: Micros::ZERO,
            replicas: blueprint
                .roster
                .replicas
                .iter()
                .map(|id| Replica::new(id, &blueprint, Micros::ZERO))
                .collect(),
            clients: Clients::new(scenario.clients, seed),
            generator: Generator::new(scenario.workload.clone(), seed),
            post: Post::new(Network::new(scenario.network.clone(), seed), seed),
            may_wait: blueprint.sync_blocks,
            deadlines: Deadlines::new(Vec::new()),
            operator: Operator::default(),
            changes: Changes::default(),
            defences: Defences::default(),
            incidents: Vec::new(),
            ignored_rejections: Vec::new(),
            records: Vec::new(),
            past_messages: PastMessages::default(),
            partitions: Vec::new(),
            read: LastRead::default(),
            at_work: (None, None),
            blueprint,
        };
        scenario.roster().replicas.iter().for_each(|id| cluster.post.grader.greet(id));
        let of_the_course = matches!(scenario.workload, Workload::Course { .. });
        cluster.post.grader.books = of_the_course.then(Box::default);
        cluster.post.grader.version = scenario.grader_version();
        if cluster.post.grader.version == GraderVersion::V2 {
            cluster.post.network.keep_order();
        }
        let asking = &scenario.asking;
        cluster.clients.tune(Some(asking.retry), Some(asking.sessions));
        let deadlines = cluster.replicas.iter().map(Replica::deadline);
        let others = [cluster.generator.deadline(), Micros::NEVER, Micros::NEVER];
        cluster.deadlines = Deadlines::new(deadlines.chain(others).collect());
        cluster.refresh_workload_deadline();
        cluster
    }

    /// Like [`Cluster::new`], with the further settings.
    #[must_use]
    pub fn extended(scenario: &ExtendedScenario) -> Self {
        let mut cluster = Self::new(&scenario.base);
        cluster.defences = scenario.defences;
        cluster
    }

    /// Handles a message that is due. Returns it if it ended without being read.
    pub fn deliver(&mut self, slot: Slot, now: Micros) -> Option<Box<Ended>> {
        self.begin(now);
        if self.may_wait && self.keep_unread(slot) {
            return None;
        }
        let envelope = self.post.envelope(slot)?;
        let outcome = self.outcome(envelope);
        self.post.hash.mix(envelope.id.0 << 3 | outcome as u64);
        if outcome == Outcome::Delivered {
            self.have_read(slot);
            return None;
        }
        let envelope = self.post.take(slot)?;
        self.tell_end(&envelope, outcome);
        Some(Box::new(Ended { envelope, how: outcome }))
    }

    /// Lets the receiver read a message. Everything recorded meanwhile names the message as its cause.
    #[inline(never)]
    fn have_read(&mut self, slot: Slot) {
        let first = self.records.len();
        let opened = self.post.open(slot);
        if let Some(envelope) = &*opened {
            self.hand_over(envelope);

            let mut is_needed = false;
            for record in &mut self.records[first..] {
                record.message = Some(envelope.id);
                is_needed |= PastMessages::is_needed_for(record);
            }
            if is_needed {
                self.past_messages.keep(envelope, self.now);
            }

            if !self.incidents.is_empty() {
                self.note_ignored_rejection(first);
            }
        }
        self.post.put_away(opened);
    }

    /// Cuts and crashes are checked on arrival, so they also stop messages that are already in flight.
    #[inline]
    fn outcome(&self, envelope: &Envelope) -> Outcome {
        if let Some(drop_reason) = envelope.doom {
            return drop_reason;
        }
        let Address::Replica(to) = envelope.to else { return Outcome::Delivered };
        if let Address::Replica(from) = envelope.from
            && self.post.network.is_cut((from, to))
        {
            return Outcome::Cut;
        }
        if self.replicas[to.index()].node().is_none() { Outcome::Down } else { Outcome::Delivered }
    }

    #[inline(always)]
    fn hand_over(&mut self, &Envelope { from, to, leader, ref body, .. }: &Envelope) {
        // There is nothing else: replicas talk to replicas, and clients send requests and get answers.
        match body {
            Body::Raft(message) => {
                let (Address::Replica(from), Address::Replica(to)) = (from, to) else { return };
                self.at_work.1 = Some(from);
                self.let_work(to, |replica, around| replica.receive(from, message, around));
                let due = self.replicas[to.index()].next_due();
                self.wake_at(to, due);
            }
            &Body::Request { id, ref op, mark, way } => {
                let (Address::Client(client), Address::Replica(to)) = (from, to) else { return };
                self.at(to, |replica, around| {
                    replica.receive_request(client, leader, id, (Rc::clone(op), mark, way), around);
                });
            }
            &Body::Answer { id, ref reply, entry } => {
                let (Address::Replica(by), Address::Client(client)) = (from, to) else { return };
                let (clients, mut counter) = self.clients_at_counter();
                clients.learn_entry(id, entry);
                clients.receive(client, by, leader, (id, reply.clone()), &mut counter);
                self.refresh_retry_deadline();
            }
        }
    }

    /// Handles the earliest deadline: a write is durable, a timer expires, or a client has a request.
    pub fn wake(&mut self, now: Micros) {
        self.begin(now);
        let Some(who) = self.deadlines.first_due(now) else { return };
        self.post.hash.mix(now.0 << 8 | who as u64);
        match who.checked_sub(self.replicas.len()) {
            None => {
                let id = NodeId(who as u8);
                if !(self.may_wait && self.catches_up(id)) {
                    self.at(id, Replica::wake);
                }
            }
            Some(0) => {
                self.post.grader.turned = now;
                if let Some((client, request)) = self.generator.draw(now, &self.clients) {
                    if let Some(counters) = &mut self.post.grader.books {
                        counters.generate(&request, now);
                    }
                    self.ask(client, super::Target::Leader, request.op, None);
                }
                self.refresh_workload_deadline();
            }
            Some(1) => {
                let (clients, mut counter) = self.clients_at_counter();
                clients.retry_overdue(&mut counter);
                self.refresh_retry_deadline();
            }
            Some(_) => {
                self.deadlines.set(who, Micros::NEVER);
                self.ask_again();
            }
        }
    }

    pub(super) fn ask(&mut self, client: ClientId, to: super::Target, op: Op, way: Option<ReadWay>) {
        let (clients, mut counter) = self.clients_at_counter();
        clients.ask(client, to, op, way, &mut counter);
        self.refresh_retry_deadline();
    }

    /// Appends a command to the log of a replica if it leads, on behalf of no client. The benchmark loads the cluster
    /// this way. Returns whether the replica took the command.
    pub fn propose(&mut self, to: NodeId, command: Rc<[u8]>, now: Micros) -> bool {
        self.begin(now);
        let mut taken = false;
        self.at(to, |replica, around| taken = replica.propose_command(command, around));
        taken
    }

    #[inline]
    pub(super) fn begin(&mut self, now: Micros) {
        debug_assert!(now >= self.now, "time runs forward: {now} ms comes after {} ms", self.now);
        self.now = now;
        self.at_work = (None, None);
        self.post.counters.processed += 1;
        if self.post.counters.processed.is_multiple_of(SHARES_LOGS_EVERY) {
            self.share_logs();
        }
    }

    /// Lets a replica work, then updates its deadline.
    #[inline]
    pub(super) fn at(&mut self, id: NodeId, work: impl FnOnce(&mut Replica, &mut Surroundings<'_>)) {
        if id.index() < self.replicas.len() {
            self.let_work(id, work);
            self.refresh_deadline(id);
        }
    }

    /// Like `at`, but the caller updates the deadline, and the replica must exist.
    #[inline(always)]
    fn let_work(&mut self, id: NodeId, work: impl FnOnce(&mut Replica, &mut Surroundings<'_>)) {
        self.at_work.0 = Some(id);
        let mut around = Surroundings {
            now: self.now,
            blueprint: &self.blueprint,
            post: &mut self.post,
            records: &mut self.records,
            read: &mut self.read,
            writes: None,
        };
        work(&mut self.replicas[id.index()], &mut around);
        if self.post.grader.version == GraderVersion::V2 {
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
        let due = if self.may_wait { self.due_after_disk(id, due) } else { due };
        // Timers of a replica that was blocked by its disk may have expired meanwhile.
        self.deadlines.set(id.index(), due.max(self.now));
    }

    /// The next deadline of a replica.
    pub(super) fn wakes_at(&self, id: NodeId) -> Micros {
        self.deadlines.of(id.index())
    }

    /// The owner of the earliest deadline, if that has come and belongs to a replica.
    pub(super) fn first_due(&self, now: Micros) -> Option<NodeId> {
        let who = self.deadlines.first_due(now)?;
        (who < self.replicas.len()).then_some(NodeId(who as u8))
    }

    /// The replica that leaves a message unread if it arrives at `now`, because it is paused, its disk blocks it or it
    /// has others to read first. Also returns the id of the message.
    #[cold]
    pub(super) fn leaves_unread(&self, slot: Slot, now: Micros) -> Option<(NodeId, MessageId)> {
        let envelope = self.post.envelope(slot)?;
        let Address::Replica(to) = envelope.to else { return None };
        let replica = &self.replicas[to.index()];
        let is_busy = replica.is_blocked(now, &self.blueprint) || !replica.backlog.unread.is_empty();
        (is_busy && self.outcome(envelope) == Outcome::Delivered).then_some((to, envelope.id))
    }

    /// Leaves an arriving message unread if its receiver is busy. Returns whether it did.
    #[cold]
    fn keep_unread(&mut self, slot: Slot) -> bool {
        let Some((to, message)) = self.leaves_unread(slot, self.now) else { return false };
        self.post.hash.mix(message.0 << 3 | Outcome::Delivered as u64);
        self.replicas[to.index()].backlog.unread.push_back((message, slot));
        true
    }

    /// Lets a replica whose disk is free do the next thing that has waited for that. Returns whether there was one.
    #[cold]
    fn catches_up(&mut self, id: NodeId) -> bool {
        let replica = &mut self.replicas[id.index()];
        if replica.held_up_until(self.now, &self.blueprint).is_some() {
            return false;
        }
        if let Some((_, slot)) = replica.backlog.unread.pop_front()
            && self.post.envelope(slot).is_some()
        {
            self.have_read(slot);
        } else if let Some(ask) = replica.backlog.asks.pop_front() {
            self.carry_out_late(ask);
            self.refresh_deadline(id);
        } else {
            return false;
        }
        true
    }

    /// The next deadline of a replica that may be blocked, and whose own deadline is `due`. Its backlog comes before
    /// that.
    #[cold]
    fn due_after_disk(&mut self, id: NodeId, due: Micros) -> Micros {
        let replica = &self.replicas[id.index()];
        if replica.node().is_none() {
            self.end_pause(id);
            self.lose_backlog(id);
            return Micros::NEVER;
        }
        if replica.is_paused() {
            return Micros::NEVER;
        }
        // The hot path takes the node's clock to be right.
        let due = if replica.has_had_host_fault() { replica.deadline() } else { due };
        let due = if replica.backlog.is_empty() { due.max(self.now) } else { self.now };
        let Some(done) = replica.held_up_until(due, &self.blueprint) else { return due };
        // Recorded only once, after everything that need not wait is done.
        if done != self.wakes_at(id) && done >= self.now.after(self.blueprint.settings.heartbeat) {
            self.tell(Some(id.into()), What::HeldUp { until: done });
        }
        done
    }

    /// A crash loses what waited at a replica.
    fn lose_backlog(&mut self, id: NodeId) {
        let Backlog { unread, asks } = std::mem::take(&mut self.replicas[id.index()].backlog);
        for (_, slot) in unread {
            if let Some(envelope) = self.post.take(slot) {
                self.past_messages.keep(&envelope, self.now);
            }
        }
        for ask in asks {
            match ask.order {
                _ if ask.named => self.tell(Some(id.into()), What::AskedWhileDown),
                Order::Change(change) => self.operator.ask_next_leader(change),
                Order::HandOver(_) => {}
            }
        }
    }

    /// Gives an order to the current leader.
    #[inline(never)]
    pub(super) fn give(&mut self, order: Order) {
        let leader = self.newest_leader().map(Node::id);
        match self.operator.ask(order, leader) {
            Some(ask) if leader.is_some() || self.replica(ask.whom).is_some_and(Replica::is_paused) => {
                self.pass_on(ask);
            }
            Some(ask) => self.carry_out(ask),
            None => self.tell(None, What::NobodyLeads),
        }
    }

    /// Gives an order to a replica, once it is neither paused nor blocked by its disk.
    pub(super) fn pass_on(&mut self, ask: Ask) {
        let (now, blueprint) = (self.now, &self.blueprint);
        if let Some(replica) = self.replicas.get_mut(ask.whom.index())
            && (replica.is_blocked(now, blueprint) || !replica.backlog.is_empty())
        {
            replica.backlog.asks.push_back(ask);
            self.refresh_deadline(ask.whom);
        } else {
            self.carry_out(ask);
        }
    }

    /// Has a replica whose disk is free now carry out an order that has waited. If it was for the leader and another
    /// replica leads by now, it goes there. If nobody leads, a configuration change goes to the next leader, as after a
    /// crash.
    fn carry_out_late(&mut self, ask: Ask) {
        match (self.newest_leader().map(Node::id), ask.order) {
            (leader, _) if ask.named || leader == Some(ask.whom) => self.carry_out(ask),
            (None, Order::Change(change)) => self.operator.ask_next_leader(change),
            _ => self.give(ask.order),
        }
    }

    /// Has a replica carry out an order. It refuses if it does not lead.
    fn carry_out(&mut self, ask: Ask) {
        let by = self.replica(ask.whom).and_then(Replica::node).map(|node| (node.id(), node.term()));
        if ask.named && by.is_none() {
            return self.tell(Some(ask.whom.into()), What::AskedWhileDown);
        }
        let told = self.records.len();
        self.at(ask.whom, |replica, around| match ask.order {
            Order::HandOver(to) => replica.transfer(to, around),
            Order::Change(change) => replica.change(change, around),
        });
        self.operator.hear(ask, by, &self.records[told..]);
    }

    /// Asks the current leader for a change that an earlier one did not finish.
    #[cold]
    fn ask_again(&mut self) {
        let leader = self.newest_leader().map(|leader| leader.id().into());
        if let Some(order) = self.operator.ask_again() {
            self.tell(leader, What::ChangeAskedAgain);
            self.give(order);
        }
    }

    fn clients_at_counter(&mut self) -> (&mut Clients, Counter<'_>) {
        // Clients do not ask replicas outside the configuration, unless they know the leader.
        let helps = |node: &Node| node.leader().is_some() || !node.is_outside();
        let helpful = self.replicas.iter().filter(|replica| replica.node().is_some_and(helps));
        let counter = Counter {
            now: self.now,
            helpful: helpful.map(Replica::id).collect(),
            post: &mut self.post,
            records: &mut self.records,
        };
        (&mut self.clients, counter)
    }

    pub(super) fn tell(&mut self, subject: Option<Address>, what: What) {
        self.records.push(Record { at: self.now, subject, what, message: None });
    }

    pub(super) fn tell_end(&mut self, envelope: &Envelope, how: Outcome) {
        self.past_messages.keep(envelope, self.now);
        let what = What::Ended { to: envelope.to, kind: envelope.body.kind(), how };
        let message = Some(envelope.id);
        self.records.push(Record { at: self.now, subject: Some(envelope.from), what, message });
    }

    pub(super) fn refresh_retry_deadline(&mut self) {
        self.deadlines.set(self.replicas.len() + 1, self.clients.deadline());
    }

    pub(super) fn refresh_workload_deadline(&mut self) {
        let due = self.post.grader.happens(self.generator.deadline());
        self.deadlines.set(self.replicas.len(), due);
    }

    #[cold]
    fn refresh_operator_deadline(&mut self) {
        let mut operator = self.operator;
        let due = if operator.wants_to_ask_again(self.newest_leader()) { self.now } else { Micros::NEVER };
        self.operator = operator;
        self.deadlines.set(self.replicas.len() + 2, due);
    }

    /// Lets all replicas and disks share the memory of equal log entries, which are most of a checkpoint of a long run.
    /// This also happens by itself every few thousand events.
    #[cold]
    pub fn share_logs(&mut self) {
        let logs = self.replicas.iter().map(Replica::log);
        let Some(longest) = logs.max_by_key(|log| log.last_index()).cloned() else { return };
        self.replicas.iter_mut().for_each(|replica| replica.share_logs(&longest));
    }

    /// When the cluster next acts on its own.
    #[must_use]
    #[inline]
    pub const fn next_deadline(&self) -> Micros {
        self.deadlines.least()
    }

    /// Whether the run ends early: tests of the course limit the number of messages.
    #[must_use]
    pub const fn is_over(&self) -> bool {
        self.generator.workload().is_over(self.post.counters.messages)
    }

    /// The records since the last call of [`Cluster::clear_records`].
    #[must_use]
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// The messages that explanations follow.
    #[doc(hidden)]
    pub const fn past_messages(&self) -> &PastMessages {
        &self.past_messages
    }

    /// The replica that worked in the last event. There is never more than one.
    #[must_use]
    #[inline]
    pub const fn at_work(&self) -> Option<NodeId> {
        self.at_work.0
    }

    /// The replica whose progress the one at work may have updated: the sender of the message it worked on, or itself.
    #[must_use]
    #[inline]
    pub const fn at_work_on(&self) -> Option<NodeId> {
        match self.at_work {
            (_, Some(sender)) => Some(sender),
            (me, None) => me,
        }
    }

    /// Drops the records, once the driver has seen them.
    pub fn clear_records(&mut self) {
        self.records.clear();
    }

    /// The messages in flight and the network, for drivers.
    pub fn post_mut(&mut self) -> &mut Post {
        &mut self.post
    }

    /// The messages in flight, the network, the hash and the counters.
    #[must_use]
    pub const fn post(&self) -> &Post {
        &self.post
    }

    /// The time of the last event.
    #[must_use]
    pub const fn now(&self) -> Micros {
        self.now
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

    /// The leader of the latest term among the replicas that are up.
    #[must_use]
    pub fn newest_leader(&self) -> Option<&Node> {
        let nodes = self.replicas.iter().filter_map(Replica::node);
        nodes.filter(|node| node.role() == Role::Leader).max_by_key(|node| node.term())
    }

    /// The configuration that the next leader will most likely use: that of the replica with the most up-to-date log
    /// (§5.4.1) among those that are up, or among all if none is up.
    #[must_use]
    pub fn newest_configuration(&self) -> Configuration {
        let roster = self.blueprint.roster;
        let all_down = self.replicas.iter().all(|replica| replica.node().is_none());
        let able = self.replicas.iter().filter(|replica| all_down || replica.node().is_some());
        // With empty logs, only the founders have a configuration.
        let newest = able.max_by_key(|replica| {
            let log = replica.log();
            (log.last_term(), log.last_index(), roster.founders.contains(replica.id()))
        });
        newest.map_or_else(Configuration::default, |replica| match replica.node() {
            Some(node) => node.configuration(),
            None => roster.configuration_with(replica.id(), replica.log()),
        })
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
    pub const fn blueprint(&self) -> &Blueprint {
        &self.blueprint
    }
}
