//! The CS 3700 grader, standalone: runs a CS 3700 test on any programs, over the host's transport.
//!
//! It is the simulation's grader (`crate::grader`) with its clients and network, and counts programs'
//! messages exactly as it counts our replicas'. The host owns processes, sockets and clock. Unlike
//! the real one, it can show a student the exact datagram that counts as incorrect, the place in it, and what is
//! allowed there.
//!
//! The CS 3700 grader has a socket for each replica, so it knows the real sender whatever `src` says. It
//! uses the socket for `hello`, and `src` for partitions.

use serde::Serialize;

use crate::grader::{CountedError, FaultTarget, GraderCounters, Participants, Said, Taken, WireAddress, mid};
use crate::json::{BadInput, to_json};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::{Revision, read_action};
use crate::sim::{
    Action, Address, Body, ClientContext, ClientId, ClientOperation, Clients, Cs3700Event, Generator,
    Network, Record, Reply, RequestId, Scenario, Script, Slot, Target, Transport,
};

use super::grading::{Meter, Report, report};
use super::test_file::{Bounds, TestFile};
use super::wire;

/// A test that runs on programs. The host reports events through [`Exam::receive_at`], [`Exam::ended`] and
/// [`Exam::tick`], with the milliseconds since the programs started. Each returns an [`ExamOutput`].
#[derive(Debug)]
pub struct Exam {
    scenario: Scenario,
    bounds: Bounds,
    participants: Participants,
    clients: Clients,
    generator: Generator,
    script: Script,
    transport: Transport,
    /// The replicas whose programs run.
    running: NodeSet,
    meter: Meter,
    now: Micros,
    records: Vec<Record>,
}

/// What the host has to do.
#[derive(Debug, Default, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct ExamOutput {
    /// The replica that just said hello: send its datagrams to where this one came from.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hello: Option<String>,
    /// Datagrams to send.
    pub letters: Vec<OutgoingDatagram>,
    /// Replicas whose programs the host must kill.
    pub kill: Vec<String>,
    /// Why the datagram counts as incorrect, if it does.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", tsify(type = "InputError"))]
    pub incorrect: Option<BadInput>,
    /// A likely mistake in a datagram that was accepted anyway.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", tsify(type = "InputError"))]
    pub odd: Option<BadInput>,
    /// When to call `tick`, in ms; none once the exam is over.
    pub deadline: Option<f64>,
}

/// A datagram for a replica.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct OutgoingDatagram {
    /// The replica's address.
    pub to: String,
    /// What it says.
    pub text: String,
}

impl Exam {
    /// Starts a test with this seed.
    #[must_use]
    pub fn new(test: &TestFile, seed: u64) -> Self {
        let TestFile { scenario, bounds } = test.clone();
        let mut transport = Transport::new(Network::new(scenario.network.clone(), seed), seed);
        transport.grader.books = Some(Box::default());
        transport.grader.version = scenario.grader_version();
        let mut clients = Clients::new(scenario.clients, seed, Revision::FIRST.behavior());
        clients.tune(Some(scenario.client_settings.retry), Some(scenario.client_settings.sessions));
        Self {
            participants: Participants { replicas: scenario.replicas, clients: scenario.clients },
            clients,
            generator: Generator::new(scenario.workload.clone(), seed),
            script: Script::new(scenario.script.clone()),
            transport,
            running: NodeSet::first(scenario.replicas),
            meter: Meter::new(&scenario, &bounds),
            now: Micros::ZERO,
            records: Vec::new(),
            scenario: Scenario { seed, ..scenario },
            bounds,
        }
    }

    /// The replicas' addresses. Each program gets them as arguments, its own first.
    pub fn replicas(&self) -> impl Iterator<Item = String> {
        let Participants { replicas, .. } = self.participants;
        (0..replicas).map(|number| WireAddress(number.into()).to_string())
    }

    /// Receives a datagram on a socket shared by all replicas. `src` identifies the sender.
    pub fn receive(&mut self, text: &str, now: f64) -> ExamOutput {
        self.hear_from(None, text, now)
    }

    /// Receives a datagram on a replica's own socket, as in CS 3700.
    pub fn receive_at(&mut self, replica: &str, text: &str, now: f64) -> ExamOutput {
        self.hear_from(self.replica(replica), text, now)
    }

    fn hear_from(&mut self, sender: Option<NodeId>, text: &str, now: f64) -> ExamOutput {
        self.pass_time(now);
        let mut output = ExamOutput::default();
        if !self.is_over() && sender.is_none_or(|sender| self.running.contains(sender)) {
            match Taken::read(text, self.participants) {
                Ok(datagram) => self.take_in(sender, datagram, text, &mut output),
                Err(why) => {
                    let now = self.now;
                    self.counters().refuse(now);
                    output.incorrect = Some(why);
                }
            }
        }
        self.turn(output)
    }

    fn take_in(&mut self, sender: Option<NodeId>, datagram: Taken, text: &str, output: &mut ExamOutput) {
        let Taken { src, leader, what, odd } = datagram;
        let sender = sender.or(src);
        // A program's last datagrams may arrive after it has ended.
        if sender.is_some_and(|sender| !self.running.contains(sender)) {
            return;
        }
        output.odd = odd;
        if what != Said::Hello {
            self.hear(src, leader);
        }
        match what {
            Said::Hello => {
                if let Some(sender) = sender {
                    self.transport.grader.greet(sender);
                    output.hello = Some(self.address(sender));
                }
            }
            Said::ToReplicas(all) => {
                // A broadcast is counted as if its sender were one of the replicas.
                let others = usize::from(self.participants.replicas) - 1;
                self.transport.counters.messages += all.len().min(others) as u64;
                for to in all.iter() {
                    if self.arrives(src, to) && self.knows(to) && self.running.contains(to) {
                        output.letters.push(OutgoingDatagram { to: self.address(to), text: text.into() });
                    }
                }
            }
            Said::Answer { client, id, reply } => {
                let before = self.counters().counts.incorrect;
                // The id of another client's request is unknown to this client.
                let id = if self.counters().asked_by(id) == Some(client) { id } else { RequestId(0) };
                let (answer, by) = ((id, reply.clone()), sender.unwrap_or(NodeId(0)));
                self.with_clients(|clients, context| clients.receive(client, by, leader, answer, context));
                if self.counters().counts.incorrect > before {
                    output.incorrect = Some(self.why_incorrect(client, id, &reply));
                }
            }
        }
    }

    /// A sender that is not a replica is outside every partition.
    fn hear(&mut self, src: Option<NodeId>, leader: Option<NodeId>) {
        let grader = &mut self.transport.grader;
        match src {
            Some(src) => grader.hear(src, leader),
            None if grader.partition.is_none() => grader.believed_leader = leader,
            None => {}
        }
    }

    /// Whether a message is delivered: both ends are on the same side of the partition, and it is not lost.
    fn arrives(&mut self, src: Option<NodeId>, to: NodeId) -> bool {
        let ends = src.map_or(NodeSet::default(), NodeSet::only).with(NodeSet::only(to));
        let within = self
            .transport
            .grader
            .partition
            .map_or(0, |set| ends.iter().filter(|&end| set.contains(end)).count());
        // Loss is drawn only for links between replicas, so two replicas stand in for the real ends.
        let (from, other) = (Address::Replica(NodeId(0)), Address::Replica(NodeId(1)));
        within != 1 && self.transport.network.delivery(self.now, from, other).doom.is_none()
    }

    /// Whether a replica has said hello. A replica that is sent something earlier counts as dead.
    fn knows(&mut self, to: NodeId) -> bool {
        let known = self.transport.grader.knows(to);
        if !known {
            self.transport.grader.pass_on(Address::Replica(to), to, self.now);
        }
        known
    }

    /// Reports that a replica's program exited, or sent something unreadable such as invalid UTF-8. The
    /// replica counts as dead, and the host must kill the rest of the program.
    pub fn ended(&mut self, replica: &str, now: f64) -> ExamOutput {
        self.pass_time(now);
        let mut output = ExamOutput::default();
        if let Some(id) = self.replica(replica)
            && !self.is_over()
            && self.running.contains(id)
        {
            if self.living().contains(id) {
                let now = self.now;
                self.counters().count_died(now);
            }
            self.end(id, &mut output);
        }
        self.turn(output)
    }

    fn end(&mut self, id: NodeId, output: &mut ExamOutput) {
        self.running = self.running.without(NodeSet::only(id));
        output.kill.push(self.address(id));
    }

    /// The replicas that clients ask. Excludes those counted as dead, even if their programs still run.
    fn living(&self) -> NodeSet {
        self.running.without(self.transport.grader.lost)
    }

    fn replica(&self, address: &str) -> Option<NodeId> {
        match self.participants.whose(WireAddress::parse(address)?) {
            Some(Address::Replica(id)) => Some(id),
            _ => None,
        }
    }

    /// Why a well-formed answer is incorrect: its value differs from the client's put, or nobody is waiting
    /// for it.
    fn why_incorrect(&mut self, client: ClientId, id: RequestId, reply: &Reply) -> BadInput {
        let asker = self.participants.address(client.into());
        if let (Some((_, CountedError::WrongValue)), Reply::Ok(Some(value))) =
            (self.counters().errors().last(), reply)
        {
            let last = self.last_value(client, id).unwrap_or_default();
            let allowed = format!("{last:?}, the last value of this key that {asker} put and got an ok for");
            return BadInput::new(
                "datagram.value".into(),
                format!("{value:?} is not allowed: expected {allowed}"),
            );
        }
        let why = match self.counters().heard(id) {
            Some(heard) => {
                format!("{asker} was answered {} and has retried with another MID", heard.name())
            }
            None => format!("{asker} sent no request with this MID"),
        };
        BadInput::new("datagram.MID".into(), why)
    }

    /// The expected answer to a client's get of one of its own keys.
    fn last_value(&self, client: ClientId, id: RequestId) -> Option<&str> {
        let asked =
            |operation: &&ClientOperation| operation.last_request().is_some_and(|(last, _)| last == id);
        let asked_for = self.clients.history().iter_from(0).find(asked)?.op.key()?;
        let mut own = self.clients.beliefs().acknowledged(client).iter();
        own.find(|(key, _)| key == asked_for).map(|(_, value)| value.as_str())
    }

    /// Wakes the grader, after a quiet period or when a program has printed something.
    pub fn tick(&mut self, now: f64) -> ExamOutput {
        self.pass_time(now);
        self.turn(ExamOutput::default())
    }

    /// Applies a user's action, given as JSON: a request, a crash, a restart, or an event of a test file. The
    /// host cuts links and handles messages itself. An invalid action has no effect, and `incorrect` says
    /// why.
    pub fn act(&mut self, action: &str, now: f64) -> ExamOutput {
        self.pass_time(now);
        let mut output = ExamOutput::default();
        let Participants { replicas, clients } = self.participants;
        match read_action(action, replicas, clients) {
            Ok(Action::Request { client, to, op, .. }) => {
                self.with_clients(|clients, context| clients.ask(client, to, op, None, context));
            }
            Ok(Action::Crash(id) | Action::CrashTorn(id)) => self.end(id, &mut output),
            Ok(Action::Restart(id)) => {
                self.running.insert(id);
            }
            Ok(Action::Cs3700(event)) => self.inject(event, &mut output),
            Ok(other) => {
                let message = format!("the grader cannot do {}", other.name());
                output.incorrect = Some(BadInput::new("action".into(), message));
            }
            Err(why) => output.incorrect = Some(why),
        }
        self.complete(output)
    }

    /// The addresses on one side of the test's partition; none if there is no partition.
    pub fn partition(&self) -> impl Iterator<Item = String> {
        self.transport.grader.partition.unwrap_or_default().iter().map(|id| self.address(id))
    }

    /// One turn of the grader's loop: runs what is due and sends the clients' requests.
    fn turn(&mut self, mut output: ExamOutput) -> ExamOutput {
        self.transport.grader.turned = self.now;
        while !self.is_over() && self.next() <= self.now {
            if self.script.next_at() > self.generator.deadline() {
                self.ask_next();
            } else if let Some(&Action::Cs3700(event)) = self.script.take_next().map(|timed| &timed.action) {
                self.inject(event, &mut output);
            }
        }
        self.complete(output)
    }

    /// Applies an event of the test file.
    fn inject(&mut self, event: Cs3700Event, output: &mut ExamOutput) {
        let (living, all) = (self.living(), NodeSet::first(self.participants.replicas));
        let Some(fault) = self.transport.grader.fault_of(event, living, all) else { return };
        if let FaultTarget::Down(id) = fault.strikes
            && living.contains(id)
        {
            self.end(id, output);
        }
        if fault.resets_beliefs {
            self.clients.forget_leader();
        }
    }

    /// A client asks.
    fn ask_next(&mut self) {
        if let Some((client, request)) = self.generator.draw(self.now, &self.clients) {
            let now = self.now;
            self.counters().generate(&request, now);
            self.with_clients(|clients, context| {
                clients.ask(client, Target::Leader, request.op, None, context);
            });
        }
    }

    /// Adds the clients' requests and the current status to the output.
    fn complete(&mut self, mut output: ExamOutput) -> ExamOutput {
        let fresh: Vec<Slot> = self.transport.fresh().map(|(slot, _)| slot).collect();
        self.transport.clear_fresh();
        output.letters.extend(fresh.into_iter().filter_map(|slot| self.datagram(slot)));
        self.meter.read(self.now, self.transport.counters);
        let turns = self.transport.grader.happens(self.next()).min(self.time());
        output.deadline = (!self.is_over()).then_some(turns.0 as f64 / 1_000.0);
        output
    }

    /// A client's request in wire form. `None` if its replica is dead.
    fn datagram(&mut self, slot: Slot) -> Option<OutgoingDatagram> {
        let envelope = self.transport.take(slot)?;
        let (Address::Client(client), Address::Replica(to)) = (envelope.from, envelope.to) else {
            return None;
        };
        let Body::Request { id, op, .. } = &envelope.body else { return None };
        let leader = envelope.leader.map_or(WireAddress::NOBODY, |id| self.participants.address(id.into()));
        let (from, receiver) =
            (self.participants.address(client.into()), self.participants.address(to.into()));
        let text = to_json(&wire::ask(from, receiver, leader, &mid(*id, client, self.participants), op));
        self.running.contains(to).then(|| OutgoingDatagram { to: receiver.to_string(), text })
    }

    /// Whether the test is over: time is up, the message limit is reached, or all replicas are dead.
    fn is_over(&self) -> bool {
        let has_had_all = self.scenario.workload.is_over(self.transport.counters.messages);
        self.now >= self.time() || has_had_all || self.living().is_empty()
    }

    fn time(&self) -> Micros {
        self.scenario.end.unwrap_or(Micros::NEVER)
    }

    /// When the next event or request is due.
    fn next(&self) -> Micros {
        self.script.next_at().min(self.generator.deadline())
    }

    /// The result of the test.
    #[must_use]
    pub fn report(&self) -> Report {
        let mut counters = self.transport.grader.books.as_deref().cloned().unwrap_or_default();
        if self.is_over() {
            counters.generate_rest(self.generator.remaining_requests(&self.clients));
        }
        let seen = (&counters, self.transport.counters.messages, &self.clients);
        report(&self.scenario, &self.bounds, seen, &self.meter, None)
    }

    /// Advances the clock. It never goes backward.
    fn pass_time(&mut self, ms: f64) {
        self.now = self.now.max(Micros((ms * 1_000.0).round() as u64));
    }

    fn with_clients(&mut self, work: impl FnOnce(&mut Clients, &mut ClientContext<'_>)) {
        let helpful = self.living();
        let (transport, records) = (&mut self.transport, &mut self.records);
        work(&mut self.clients, &mut ClientContext { now: self.now, helpful, transport, records });
        self.records.clear();
    }

    fn counters(&mut self) -> &mut GraderCounters {
        self.transport.grader.books.get_or_insert_default()
    }

    fn address(&self, id: NodeId) -> String {
        self.participants.address(id.into()).to_string()
    }
}
