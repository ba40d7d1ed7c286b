//! The seam between a run and the protocol that its programs speak. An adapter reads the messages and reports of one
//! run, tells the monitor what it observes, and plays the clients that are no processes.

use std::any::Any;
use std::rc::Rc;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::engine::client_action::ClientAction;
use crate::engine::message::{Answer, Message};
use crate::engine::network::Flight;
use crate::engine::playback::DropReason;
use crate::engine::process::{Output, SourceLocation};
use crate::json::{Json, to_json};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::sim::{self, Address};

use super::observer::Observer;
use super::recovery::Probe;
use super::routed::{Notice, Routed};

/// What a process did in one step, for an adapter that sees whole steps.
pub struct Stepped<'a> {
    pub at: Micros,
    pub process: Address,
    pub received: Option<&'a Rc<Message>>,
    pub sent: &'a [Rc<Message>],
    pub output: &'a [Output],
    /// How many of its messages left before its first sync; none if it has not synced.
    pub sent_before_sync: Option<usize>,
    pub wake: Micros,
}

/// Only `route`, `ended` and `act` have no default.
pub trait Adapter: Any {
    /// Reads a datagram. That never fails: [`Adapter::route`] says what is wrong with one.
    fn read(&self, text: &str) -> Message {
        Message::new("", text)
    }

    /// Reads a report and observes what it shows. Returns the message that the process sends with it.
    fn report(&mut self, _at: Micros, _from: Address, _text: &str, _: &mut Observer) -> Option<Message> {
        None
    }

    /// Observes a step before its messages leave, so that a broken rule comes before its consequence.
    fn before_sending(&mut self, _: &Stepped<'_>, _: &mut Observer) {}

    /// Observes one message as it leaves.
    fn sends(&mut self, _at: Micros, _from: NodeId, _: &Message, _: &mut Observer) {}

    /// Observes a step after its messages have left. Its `output` is empty by then.
    fn after_sending(&mut self, _: &Stepped<'_>, _: &mut Observer) {}

    /// Time has moved on to `now`, and something is about to happen.
    fn waited(&mut self, _now: Micros, _: &mut Observer) {}

    /// A replica has sent a datagram to other replicas, or its answer has reached a client.
    fn route(&mut self, now: Micros, from: NodeId, message: &Message) -> Routed;

    /// Does what is due.
    fn tick(&mut self, _now: Micros, _: &mut Observer) -> Routed {
        Routed::idle()
    }

    /// The protocol's part in the recovery, if the run has one.
    fn probe(&mut self) -> Option<&mut dyn Probe> {
        None
    }

    /// A process has ended by itself.
    fn ended(&mut self, now: Micros, replica: NodeId) -> Routed;

    /// Does a request, a crash, a restart or the end of the protocol's own partition.
    ///
    /// # Errors
    /// Why the protocol cannot do it.
    fn act(&mut self, now: Micros, action: &sim::Action) -> Result<Routed, String>;

    /// # Errors
    /// Why the protocol cannot do it.
    fn act_on_client(&mut self, _now: Micros, _: &ClientAction, _: &mut Observer) -> Result<(), String> {
        Err("this protocol's clients are not programs".into())
    }

    /// How much longer than usual a message travels to or from a client that is a process.
    fn client_delay(&self, _: &Message) -> Micros {
        Micros::ZERO
    }

    /// A datagram is due. Returns why it does not arrive; `dropped` is the network's own reason.
    fn arrives(&mut self, _now: Micros, _: &Flight, dropped: Option<DropReason>) -> Option<DropReason> {
        dropped
    }

    /// What a process reads in place of a message's own text. The playback keeps the message as it was sent.
    fn text_for(&self, _receiver: Address, _: &Message) -> Option<String> {
        None
    }

    /// A notice that has come up outside of any [`Routed`].
    fn next_notice(&mut self) -> Option<Notice> {
        None
    }

    /// Whether a replica may be paused. That needs an adapter that sends it no notices, and rules that do not take its
    /// silence for a bug.
    fn allows_pauses(&self) -> bool {
        false
    }

    /// Whether [`Adapter::act`] also does a compaction, a transfer of leadership and a change of members.
    fn takes_orders(&self) -> bool {
        false
    }

    /// The process of a replica is gone, for whatever reason.
    fn crashed(&mut self, _: NodeId) {}

    /// When an answer arrives that the network would deliver at `due`. Clients may take time to act on it.
    fn arrival(&mut self, _: &Answer, due: Micros) -> Micros {
        due
    }

    /// Whether a network that repeats datagrams should also repeat a client's request to this replica.
    fn wants_repeats(&self, _: NodeId) -> bool {
        false
    }

    /// Whether the many messages of a run come from its clients, and are no storm of Raft.
    fn has_busy_clients(&self) -> bool {
        false
    }

    /// A person or a schedule has done something other than a request.
    fn disturbed(&mut self, _: Micros) {}

    /// A schedule holds this message back.
    fn held(&self, _: &Message) -> Option<Notice> {
        None
    }

    /// One side of the partition that the protocol's own test has made; empty if there is none.
    fn partition(&self) -> NodeSet {
        NodeSet::default()
    }

    /// Whether a replica leads, for targeted schedules; none if nothing new is known. `last` is its latest message.
    fn leads(&self, replica: NodeId, _last: Option<&Message>, observer: &Observer) -> Option<bool> {
        Some(observer.monitor.state(replica).leads)
    }

    /// The line that the diagnosis of a stall names for a message.
    fn line_of(&self, message: &Message) -> Option<Rc<SourceLocation>> {
        message.place.clone()
    }

    /// The fields of a message, for a bug's report. No search calls this, so it may take its time.
    fn describe(&self, message: &Message) -> Json {
        let body = message.body.as_ref().and_then(|body| serde_json::from_str(body).ok());
        body.unwrap_or(Json::Null)
    }

    /// The command in entries with this value, for a bug's report.
    fn command(&self, value: usize) -> String {
        format!("v{value}")
    }

    fn launch(&self) -> Launch {
        Launch::default()
    }

    /// What the run has shown of the program, if it is a baseline run.
    fn baseline(&self, _: &Observer) -> Option<Baseline> {
        None
    }
}

/// What the runtimes need to start a process: see `Launch` in `web/debugger/runtimes/guest.ts`.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Launch {
    pub records: bool,
    pub watch: Vec<String>,
    pub traces: bool,
    /// Variables that only give lines to a finding, so that only a traced run pays for watching them.
    #[serde(skip)]
    pub watch_if_traced: Vec<String>,
    /// Whether a run that keeps a journal should have `records`, because they cost this runtime nothing.
    #[serde(skip)]
    pub records_for_journal: bool,
    pub snapshot_every: u8,
    /// Multiplies `snapshot_every` for each replica.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub snapshot_factors: Vec<u8>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slow_service: Option<SlowService>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub service: Option<ServiceLaunch>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub application: Option<Application>,
}

/// For a Raft that our own code inside the process drives with ticks.
#[derive(Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Application {
    /// The time between two ticks, in µs.
    pub tick: u64,
    /// Words for that code.
    pub settings: String,
}

#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SlowService {
    pub delay_ms: u16,
    /// None if every peer's service is slow.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<u8>,
    /// In µs; none in free play.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<u64>,
}

/// For a program with a key-value service of its own.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ServiceLaunch {
    pub servers: u8,
    /// −1 for no snapshots.
    pub max_raft_state: i32,
    pub is_steady: bool,
}

impl Launch {
    pub fn traced(mut self, traces: bool) -> Self {
        if traces {
            self.watch.append(&mut self.watch_if_traced);
        }
        Self { traces, ..self }
    }
}

/// What a run without faults has shown of a program, such as its variables. Only its own protocol reads it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Baseline(String);

impl Baseline {
    pub fn of(found: &impl Serialize) -> Self {
        Self(to_json(found))
    }

    pub fn read<T: DeserializeOwned>(&self) -> Option<T> {
        serde_json::from_str(&self.0).ok()
    }
}
