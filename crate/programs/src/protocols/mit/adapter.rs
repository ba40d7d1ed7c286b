//! The lab in a run: it reads each report once, sends RPCs on, and calls `Start`.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::engine::message::{Answer, Content, Message, Names, Request};
use crate::engine::rpc::{Command, Rpc};
use crate::json::{Json, to_json};
use crate::kv::Op;
use crate::observe::journal::Happening;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::finding::{Finding, Kind};
use crate::rules::stalls::unapplied::ApplyWatch;
use crate::run::adapter::{Adapter, Baseline, Launch, SlowService};
use crate::run::observer::Observer;
use crate::run::recovery::Probe;
use crate::run::routed::{Notice, Routed};
use crate::sim::{Action, Address, ClientId, Target};

use super::gob;
use super::inspector::{Incarnation, Inspector};
use super::meter::Meter;
use super::network::{Unreliable, Wire};
use super::profile::{LabPart, Profile};
use super::report::{PlaceId, Report, number_of, rpc_of};
use super::shown::Shown;
use super::starts::Starts;

/// Stands for the callers of `Start`.
const CLIENT: Address = Address::Client(ClientId(0));

/// With uneven snapshots, the first peers take one this many times more rarely. One of them hardly ever does.
const SNAPSHOT_FACTORS: [u8; 3] = [1, 3, 100];

/// Longer than any targeted run holds a message back.
const WAIT_FOR_HELD_REPLY_MS: u64 = 15_000;

pub struct LabAdapter {
    pub part: LabPart,
    pub unreliable: Option<Unreliable>,
    /// Takes the place of the recovery in a run that measures a limit.
    pub meter: Option<Meter>,
    /// None in runs that were stored before the recovery looked for entries that are not applied.
    pub apply_watch: Option<ApplyWatch>,
    pub slow_service: Option<SlowService>,
    pub has_uneven_snapshots: bool,
    pub awaits_held_replies: bool,
    snapshot_every: u8,
    all: NodeSet,
    pub inspector: Inspector,
    /// One for each replica, if the run is recorded.
    shown: Vec<Shown>,
    /// The numbers of the commands so far. The rules rely on each being given once.
    commands: BTreeSet<u64>,
    /// The findings in the last call or reply, until that is routed.
    unrouted: Vec<Finding>,
    starts: Starts,
}

/// Replicas go by their index in `peers`, as in the student's own output.
pub fn names(replicas: u8) -> Names {
    Names { replicas: (0..replicas).map(|id| format!("Peer {id}")).collect(), clients: vec!["C1".into()] }
}

impl LabAdapter {
    pub fn new(
        replicas: u8,
        part: LabPart,
        snapshot_every: u8,
        profile: Option<Profile>,
        records: bool,
    ) -> Self {
        Self {
            part,
            unreliable: None,
            meter: None,
            apply_watch: None,
            slow_service: None,
            has_uneven_snapshots: false,
            awaits_held_replies: false,
            snapshot_every,
            all: NodeSet::first(replicas),
            inspector: Inspector::new(replicas, profile),
            shown: (0..replicas).filter(|_| records).map(|_| Shown::default()).collect(),
            commands: BTreeSet::new(),
            unrouted: Vec::new(),
            starts: Starts::default(),
        }
    }

    pub fn unused_command(&self) -> u64 {
        (1..u64::MAX).find(|number| !self.commands.contains(number)).unwrap_or_default()
    }

    /// An empty command stands for the first that was not given yet.
    fn start(&mut self, to: Target, command: &str) -> Result<Routed, String> {
        let to = if let Target::Replica(id) = to {
            Some(id)
        } else {
            self.inspector.leaders().max().map(|(_, id)| id)
        };
        let to = to.ok_or("there is no leader")?;
        let number = if command.is_empty() {
            Some(self.unused_command())
        } else {
            number_of(command).map(|number| number as u64)
        };
        let number = number.filter(|&number| number > 0 && self.commands.insert(number));
        let command =
            format!("v{}", number.ok_or("the lab's commands are v1, v2 and so on, each used once")?);
        let request = Message {
            sender: Some(CLIENT),
            body: Some(format!(r#"{{"command":"{command}"}}"#)),
            request: Some(command.clone()),
            content: Content::Request(Request { key: "command".into(), value: Some(command.clone()) }),
            ..Message::new("Start", format!(r#"{{"wire":"start {command}"}}"#))
        };
        Ok(Routed { requests: vec![(to, Rc::new(request))], ..Routed::idle() })
    }

    /// The message that a report sends. Its receiver gets the whole `text`, as stored builds expect.
    fn message_in(&self, report: Report, text: &str, sender: &Incarnation) -> Option<Message> {
        let answer = |command: String, name: &str, answer| Message {
            receivers: vec![CLIENT],
            body: Some(to_json(&Json::Object(vec![("command".into(), Json::Text(command.clone()))]))),
            rpc: Rpc { last_command: Some(Command::named(command.clone())), ..Rpc::other_response() },
            request: Some(command),
            content: Content::Answer(answer),
            ..Message::new(name, text)
        };
        let between_peers = |to: u8, name: String, rpc: Rpc, wire: &str, place: Option<PlaceId>| {
            let fields = || gob::read_wire(wire).unwrap_or(Json::Object(Vec::new()));
            Message {
                rpc,
                receivers: Vec::from_iter(self.all.iter().filter(|id| id.0 == to).map(Address::from)),
                body: (!self.shown.is_empty()).then(|| to_json(&fields())),
                place: place.and_then(|place| sender.line(place)),
                ..Message::new(name, text)
            }
        };
        Some(match report {
            Report::Call { to, method, args, wire, place } => {
                let rpc = rpc_of(&method, args, None, &wire);
                between_peers(to, method, rpc, &wire, Some(place))
            }
            Report::Reply { to, method, args, reply, wire, place, .. } => {
                let rpc = rpc_of(&method, args, Some(&reply), &wire);
                between_peers(to, method + "Reply", rpc, &wire, place)
            }
            Report::Answer { command } => answer(command, "ok", Answer::Ok(String::new())),
            Report::Started { command, leads: false, .. } => answer(command, "not leader", Answer::Fail),
            _ => return None,
        })
    }
}

impl LabAdapter {
    /// Observes a report, whose whole text is `text`. Returns the findings that are due now, and the message that it sends.
    pub fn take(
        &mut self,
        at: Micros,
        id: NodeId,
        report: Report,
        text: &str,
        observer: &mut Observer,
    ) -> (Vec<Finding>, Option<Message>) {
        let seen = self.inspector.observe(id, &report, &mut observer.monitor);
        let (mut findings, sender) =
            (observer.monitor.observe(at, id, seen), &self.inspector.processes[id.index()]);
        self.meter.iter_mut().for_each(|meter| meter.take(id, &report, sender));
        if let Some(finding) = self.starts.take(at, id, &report, &self.inspector) {
            // Nobody holds a command that the applier has made up, but the entry was committed correctly.
            findings.retain(|other| !matches!(other.kind, Kind::AppliedWithoutMajority { holders: 0, .. }));
            findings.push(finding);
        }
        if let Report::Spins { place } = report {
            findings.push(Finding::new(at, id, Kind::BusyLoop, sender.line(place)));
        }
        if let Report::Fields { changes, .. } = &report {
            // The report has Raft's state in plain words already.
            let known = &self.inspector.profile.variables;
            let is_news = |(name, _): &&(String, String)| {
                !known.values().any(|one| one == name) && !["me", "dead"].contains(&name.as_str())
            };
            observer
                .monitor
                .note(id, || Happening::Fields(changes.iter().filter(is_news).cloned().collect()));
        }
        if let Some(shown) = self.shown.get_mut(id.index()) {
            let events = shown.events(at, id, &report, &self.inspector, observer);
            events.into_iter().for_each(|event| observer.tracer.record(|_| event));
        }
        if matches!(report, Report::Call { .. } | Report::Reply { .. }) {
            self.unrouted.append(&mut findings);
        }
        (findings, self.message_in(report, text, sender))
    }
}

impl Adapter for LabAdapter {
    fn report(&mut self, at: Micros, from: Address, text: &str, observer: &mut Observer) -> Option<Message> {
        let (Address::Replica(id), Ok(report)) = (from, serde_json::from_str(text)) else { return None };
        let (findings, message) = self.take(at, id, report, text, observer);
        findings.into_iter().for_each(|finding| observer.found(finding));
        message
    }

    fn route(&mut self, _: Micros, from: NodeId, message: &Message) -> Routed {
        let mut routed =
            Routed { passed: self.all, findings: std::mem::take(&mut self.unrouted), ..Routed::idle() };
        self.unreliable.iter_mut().for_each(|network| network.route(from, message, &mut routed));
        self.meter.iter_mut().for_each(|meter| meter.route(from, message, &mut routed));
        routed
    }

    fn probe(&mut self) -> Option<&mut dyn Probe> {
        Some(self)
    }

    fn ended(&mut self, _: Micros, replica: NodeId) -> Routed {
        Routed { kill: vec![replica], ..Routed::idle() }
    }

    fn act(&mut self, now: Micros, action: &Action) -> Result<Routed, String> {
        match action {
            Action::Request { to, op: Op::Put { value, .. }, .. } => self.start(*to, &value.to_string()),
            Action::Request { .. } => Err("the lab supports only commands".into()),
            Action::Crash(id) | Action::CrashTorn(id) => Ok(self.ended(now, *id)),
            _ => Ok(Routed::idle()),
        }
    }

    fn crashed(&mut self, replica: NodeId) {
        self.inspector.processes[replica.index()] = Incarnation::default();
        self.shown.get_mut(replica.index()).into_iter().for_each(|shown| *shown = Shown::default());
    }

    fn disturbed(&mut self, _: Micros) {
        self.meter = None;
    }

    fn held(&self, message: &Message) -> Option<Notice> {
        let reply = Wire::of(message).filter(|wire| self.awaits_held_replies && !wire.is_call)?;
        Some(reply.expires(reply.to, WAIT_FOR_HELD_REPLY_MS))
    }

    fn leads(&self, replica: NodeId, _: Option<&Message>, _: &Observer) -> Option<bool> {
        Some(self.inspector.leaders().any(|(_, leader)| leader == replica))
    }

    /// Reading gob is slow, so it waits until a report needs the fields.
    fn describe(&self, message: &Message) -> Json {
        let fields = match serde_json::from_str(&message.text) {
            Ok(Report::Call { wire, .. } | Report::Reply { wire, .. }) => gob::read_wire(&wire),
            _ => message.body.as_ref().and_then(|body| serde_json::from_str(body).ok()),
        };
        fields.unwrap_or(Json::Null)
    }

    fn launch(&self) -> Launch {
        Launch {
            records_for_journal: true,
            snapshot_every: self.snapshot_every,
            snapshot_factors: if self.has_uneven_snapshots { SNAPSHOT_FACTORS.into() } else { Vec::new() },
            slow_service: self.slow_service,
            ..Launch::default()
        }
    }

    fn baseline(&self, _: &Observer) -> Option<Baseline> {
        Some(Baseline::of(&self.inspector.baseline_run.as_ref()?.profile()))
    }
}
