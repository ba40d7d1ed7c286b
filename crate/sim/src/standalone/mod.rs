//! A real replica that any program can host, over any transport: the JavaScript module's `Replica`.
//!
//! It is the simulation's replica (`sim::Replica`) without a network. The host gets its outgoing messages in
//! the CS 3700 wire form, along with the writes to persist.
//!
//! The host makes all writes of a call durable before it sends the messages. So the simulated disk has no
//! latency, and messages need not wait for it.

mod joining;
mod options;

use serde::Serialize;

use crate::cs3700::wire::{self, AddressBook, Asker, Durable, Incoming, Request, Unanswered};
use crate::json::{BadInput, Json, JsonCursor, plain, to_json};
use crate::kv::{DecodeCache, Op};
use crate::raft::{self, Micros, Node, Payload, Role, Term};
use crate::scenario::{GraderVersion, NetworkSettings, Revision};
use crate::sim::{
    Body, ClientId, Disk, Network, Record, Replica, ReplicaConfig, ReplicaContext, RequestId, Slot,
    Transport, Written,
};

pub use joining::Join;
use options::{Options, choose_sessions_kept, founders};

/// Max time that a host may pass, in ms. Every JavaScript clock, including `Date`, is far below it.
const LATEST_MS: f64 = 9_000_000_000_000.0;

/// The most bytes of keys and values that [`StandaloneReplica::compact`] puts into a snapshot. A snapshot is one write, which must
/// fit into a JavaScript string, and the replica does nothing else while it encodes it.
const MAX_SNAPSHOT_BYTES: usize = 64 << 20;

/// A snapshot up to this size is cheap, even if it saves little space.
const SMALL_SNAPSHOT_BYTES: usize = 1 << 20;

/// A replica that is hosted by another program.
///
/// The host calls [`StandaloneReplica::receive`] and [`StandaloneReplica::tick`] with the time of a monotonic clock, in
/// milliseconds. Each returns an [`Output`]. Handle outputs in order, and persist the writes of each before
/// sending its messages.
#[derive(Debug)]
pub struct StandaloneReplica {
    book: AddressBook,
    replica_config: ReplicaConfig,
    replica: Replica,
    transport: Transport,
    now: Micros,
    /// The number of the last write.
    last_write: u64,
    /// Whether one of the writes so far has `sessions_kept`.
    has_stored_sessions_kept: bool,
    /// The clients waiting for an answer, oldest first.
    askers: Vec<Waiting>,
    last_request: RequestId,
    unanswered: Unanswered,
    writes: Vec<Written>,
    records: Vec<Record>,
}

#[derive(Debug)]
struct Waiting {
    request: RequestId,
    asker: Asker,
    /// The term in which this replica led when it got a request for a session.
    opens_session_in: Option<Term>,
}

/// What the host of a replica has to do.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(missing_as_null, hashmap_as_object))]
pub struct Output {
    /// Make these durable, in this order, before any of the messages leaves.
    #[cfg_attr(feature = "typescript", tsify(type = "Wire.Write[]"))]
    pub writes: Vec<Json>,
    /// Send these. They are in the CS 3700 wire form.
    #[cfg_attr(feature = "typescript", tsify(type = "Wire.Message[]"))]
    pub messages: Vec<Json>,
    /// When to call `tick`, in ms on the host's clock; `None` if no timer is running.
    pub deadline: Option<f64>,
    /// Why the input was refused, if it was. Then nothing has changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", tsify(type = "InputError"))]
    pub refused: Option<BadInput>,
}

/// The state of a replica, for display.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct Status {
    id: String,
    #[cfg_attr(
        feature = "typescript",
        tsify(type = "'follower' | 'pre-candidate' | 'candidate' | 'leader'")
    )]
    role: &'static str,
    term: u64,
    voted_for: Option<String>,
    leader: Option<String>,
    commit_index: u64,
    last_applied: u64,
    last_log_index: u64,
}

impl StandaloneReplica {
    /// Creates a member at `now` from JSON options: `id`, `peers`, and optionally `voters`, `raft` (as in a
    /// scenario), `sessions_kept`, `seed`, `join` and `durable` (all writes persisted so far). The `seed` argument is
    /// the default for that option; it should differ on every restart.
    ///
    /// The writes record `sessions_kept`. A restart takes it from there, and a replica that joins takes it from `join`.
    /// Both refuse another value.
    ///
    /// Without `durable` and `join`, the member creates a cluster. That is unsafe for a replica that has been a member
    /// before. Such a replica needs `join` from [`StandaloneReplica::join_option`], on every start.
    ///
    /// # Errors
    /// What is wrong with the options, and where.
    pub fn new(options: &str, seed: u64, now: f64) -> Result<Self, BadInput> {
        Self::with_writes(options, std::iter::empty(), seed, now)
    }

    /// Like [`StandaloneReplica::new`], but takes the writes of `durable` one by one, so that they need not fit into one text.
    pub fn with_writes(
        options: &str,
        writes: impl Iterator<Item = String>,
        seed: u64,
        now: f64,
    ) -> Result<Self, BadInput> {
        let now = moment(now, Micros::ZERO)?;
        let json = Json::parse_any_length(options)?;
        let Options {
            book,
            mut replica_config,
            mut durable,
            given_sessions_kept,
            invited_sessions_kept,
            mut stored_sessions_kept,
            invitation,
        } = Options::read(JsonCursor::root(&json, "options"), seed)?;

        for (position, write) in writes.enumerate() {
            let in_write = durable.read_next(&write, &book).map_err(|bad| {
                BadInput::new(format!("options.durable[{position}]{}", bad.place), bad.message.clone())
            })?;
            stored_sessions_kept = in_write.or(stored_sessions_kept);
        }
        replica_config.sessions_kept =
            choose_sessions_kept(given_sessions_kept, invited_sessions_kept, stored_sessions_kept)?;

        let last_write = durable.last_write;
        let disk = Disk::holding(durable.hard_state, durable.log);
        let mut transport = Transport::new(Network::new(AT_ONCE, 0), 0);
        transport.grader.version = GraderVersion::V2;
        Ok(Self {
            replica: Replica::with_invitation(book.me(), disk, invitation, &replica_config, now),
            transport,
            book,
            replica_config,
            now,
            last_write,
            has_stored_sessions_kept: stored_sessions_kept.is_some(),
            askers: Vec::new(),
            last_request: RequestId::default(),
            unanswered: Unanswered::default(),
            writes: Vec::new(),
            records: Vec::new(),
        })
    }

    /// Behaves as in this revision of the simulation, so that saved runs replay. Call it before any input.
    #[must_use]
    pub const fn with_revision(mut self, revision: Revision) -> Self {
        self.replica.set_behavior(revision.behavior());
        self
    }

    /// A replica's first message, which tells the CS 3700 grader that it is running.
    #[must_use]
    pub fn hello(&self) -> Output {
        Output {
            writes: Vec::new(),
            messages: vec![wire::hello(&self.book)],
            deadline: self.deadline(),
            refused: None,
        }
    }

    /// Receives a JSON message.
    pub fn receive(&mut self, message: &str, now: f64) -> Output {
        let taken = self.take_in(message, now);
        self.output(taken)
    }

    fn take_in(&mut self, message: &str, now: f64) -> Result<(), BadInput> {
        let now = moment(now, self.now)?;
        let mut json = Json::parse_any_length(message)?;
        // Validate the message as received first, because a refused message must change nothing.
        let mut incoming = wire::read(&json, &self.book)?;
        if self.unanswered.complete(&mut json, &self.book, now).is_some() {
            incoming = wire::read(&json, &self.book)?;
        }
        self.now = now;
        match incoming {
            Incoming::Hello => {}
            Incoming::Raft { from, message } => {
                self.work(|replica, around| replica.receive(from, &message, around));
            }
            Incoming::Request(request) => self.ask(request),
        }
        Ok(())
    }

    fn ask(&mut self, Request { asker, leader, op, header, way }: Request) {
        // A retry waits for the first attempt's answer, because each further session could make another client's expire.
        // An attempt from an earlier term does not count, since its entry may never be committed.
        let leader_term = self.replica.node().filter(|node| node.role() == Role::Leader).map(Node::term);
        let opens_session_in = leader_term.filter(|_| matches!(op, Op::OpenSession { .. }));
        let is_same = |other: &Waiting| other.opens_session_in == opens_session_in && other.asker == asker;
        if opens_session_in.is_some() && self.askers.iter().any(is_same) {
            return;
        }

        let id = RequestId(self.last_request.0 + 1);
        self.last_request = id;
        // The replica only needs to tell clients apart, and the CS 3700 clients differ in these digits.
        let client = ClientId((asker.client.0 % 128) as u8);
        self.askers.push(Waiting { request: id, asker, opens_session_in });
        let asked = (op.into(), header, way);
        self.work(|replica, around| replica.receive_request(client, leader, id, asked, around));
    }

    /// Runs the timers that are due. Does nothing before the deadline.
    pub fn tick(&mut self, now: f64) -> Output {
        let taken = moment(now, self.now).map(|now| {
            self.now = now;
            while self.replica.deadline() <= now {
                self.work(Replica::wake);
            }
        });
        self.output(taken)
    }

    /// Hands the leadership over to another replica (dissertation §3.10), if this one leads.
    pub fn transfer(&mut self, to: &str, now: f64) -> Output {
        let taken = self.hand_over(to, now);
        self.output(taken)
    }

    fn hand_over(&mut self, to: &str, now: f64) -> Result<(), BadInput> {
        let now = moment(now, self.now)?;
        let to = self.book.read_replica(JsonCursor::root(&Json::Text(to.into()), "to"))?;
        self.now = now;
        self.work(|replica, around| replica.transfer(to, around));
        Ok(())
    }

    /// Changes the membership (§6), if this replica leads. Takes `voters` and `learners` as JSON.
    pub fn configure(&mut self, configuration: &str, now: f64) -> Output {
        let taken = self.change(configuration, now);
        self.output(taken)
    }

    fn change(&mut self, configuration: &str, now: f64) -> Result<(), BadInput> {
        let now = moment(now, self.now)?;
        let json = Json::parse(configuration)?;
        let mut object = JsonCursor::root(&json, "configuration").object()?;
        let voters = object.need("voters")?;
        let learners = object.get("learners").map(|list| self.book.read_set(list)).transpose()?;
        let change = raft::Change::Configure {
            voters: founders(voters, &self.book)?,
            learners: learners.unwrap_or_default(),
        };
        object.finish()?;
        self.now = now;
        self.work(|replica, around| replica.change(change, around));
        Ok(())
    }

    /// Replaces the applied entries by a snapshot of the store (§7). A large snapshot is costly, so this does nothing if
    /// the keys and values exceed 64 MiB, or if they exceed both 1 MiB and half of the log.
    pub fn compact(&mut self, now: f64) -> Output {
        let taken = moment(now, self.now).map(|now| {
            self.now = now;
            if self.is_worth_compacting() {
                self.work(Replica::compact);
            }
        });
        self.output(taken)
    }

    fn is_worth_compacting(&self) -> bool {
        let store_bytes: usize =
            self.replica.store().iter().map(|(key, value)| key.len() + value.len()).sum();

        let log = self.replica.log();
        let mut log_bytes = 0;
        for entry in log.from(log.snapshot_index().next()) {
            if let Payload::Command(command) = &entry.payload {
                log_bytes += command.len();
            }
        }

        store_bytes <= (log_bytes / 2).clamp(SMALL_SNAPSHOT_BYTES, MAX_SNAPSHOT_BYTES)
    }

    /// The voters of the committed configuration, if this replica leads and is ready for a membership change.
    #[must_use]
    pub fn voters(&self) -> Option<Vec<String>> {
        let leader = self.replica.node().filter(|node| node.accepts_changes())?;
        Some(leader.configuration().voters.iter().map(|id| self.book.address(id).to_string()).collect())
    }

    /// When to call [`StandaloneReplica::tick`], in ms; `None` if no timer is running.
    #[must_use]
    pub fn deadline(&self) -> Option<f64> {
        let deadline = self.replica.deadline();
        (deadline < Micros::NEVER).then(|| deadline.0 as f64 / 1_000.0)
    }

    /// All durable state as one write, which can replace all earlier writes.
    #[must_use]
    pub fn durable(&self) -> Json {
        let (hard_state, log) = self.replica.disk().durable();
        let durable = Durable { hard_state, log: log.clone(), last_write: self.last_write };

        let mut write = durable.write_whole(&self.book);
        wire::add_sessions_kept(&mut write, self.replica_config.sessions_kept);
        write
    }

    /// Its current state.
    #[must_use]
    pub fn status(&self) -> Status {
        let node = self.replica.node();
        let name = |id| self.book.address(id).to_string();
        let (durable, _) = self.replica.disk().durable();
        Status {
            id: name(self.book.me()),
            role: node.map_or(Role::Follower, Node::role).name(),
            term: node.map_or(durable.term, Node::term).0,
            voted_for: node.map_or(durable.voted_for, Node::voted_for).map(name),
            leader: node.and_then(Node::leader).map(name),
            commit_index: node.map_or(0, |node| node.commit_index().0),
            last_applied: self.replica.applied().0,
            last_log_index: self.replica.log().last_index().0,
        }
    }

    fn work(&mut self, work: impl FnOnce(&mut Replica, &mut ReplicaContext<'_>)) {
        let mut around = ReplicaContext {
            now: self.now,
            replica_config: &self.replica_config,
            transport: &mut self.transport,
            records: &mut self.records,
            read: &mut DecodeCache::default(),
            writes: Some(&mut self.writes),
        };
        work(&mut self.replica, &mut around);
        self.records.clear();
    }

    /// Collects the pending messages and writes.
    fn output(&mut self, taken: Result<(), BadInput>) -> Output {
        let mut writes = Vec::new();
        for write in self.writes.drain(..) {
            self.last_write += 1;
            writes.push(wire::durable_write(self.last_write, &write, &self.book));
        }
        if !self.has_stored_sessions_kept
            && let Some(first) = writes.first_mut()
        {
            wire::add_sessions_kept(first, self.replica_config.sessions_kept);
            self.has_stored_sessions_kept = true;
        }

        let fresh: Vec<Slot> = self.transport.fresh().map(|(slot, _)| slot).collect();
        self.transport.clear_fresh();
        let messages = fresh.into_iter().filter_map(|slot| self.message(slot)).collect();
        self.forget_unheard();
        Output { writes, messages, deadline: self.deadline(), refused: taken.err() }
    }

    fn message(&mut self, slot: Slot) -> Option<Json> {
        let envelope = self.transport.take(slot)?;
        let leader = envelope.leader;
        match (envelope.body, envelope.to) {
            (Body::Raft(message), crate::sim::Address::Replica(to)) => {
                self.unanswered.send(
                    to,
                    &message,
                    self.now,
                    self.replica_config.settings.election_timeout_most,
                );
                Some(wire::raft_message(&self.book, to, leader, &message))
            }
            (Body::Answer { id, reply, .. }, _) => {
                let index = self.askers.binary_search_by_key(&id, |waiting| waiting.request).ok()?;
                let Waiting { asker, .. } = self.askers.remove(index);
                Some(wire::answer(&self.book, &asker, leader, &reply))
            }
            _ => None,
        }
    }

    /// Installing a snapshot can leave requests unanswered. Forget their clients.
    fn forget_unheard(&mut self) {
        if self.askers.len() > self.replica.unanswered().count() {
            let waiting: std::collections::BTreeSet<_> = self.replica.unanswered().collect();
            self.askers.retain(|asker| waiting.contains(&asker.request));
        }
    }
}

/// No loss and no delay, because the host has its own network.
const AT_ONCE: NetworkSettings = NetworkSettings::with_latency(Micros(0), Micros(0));

/// Converts a time on the host's clock. Time never goes backward.
fn moment(ms: f64, before: Micros) -> Result<Micros, BadInput> {
    if (0.0..=LATEST_MS).contains(&ms) {
        return Ok(Micros((ms * 1_000.0).round() as u64).max(before));
    }
    let allowed = format!("milliseconds from 0 to {}", plain(LATEST_MS));
    Err(BadInput::new("now".into(), format!("{} is not allowed: expected {allowed}", to_json(&ms))))
}
