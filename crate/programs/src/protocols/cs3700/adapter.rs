//! The CS 3700 grader ([`Exam`]) in a run: it plays the clients, and passes datagrams on.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::cs3700::{Exam, ExamOutput, TestFile};
use crate::engine::message::{Answer, Content, Message, Names, Request};
use crate::engine::playback::ShownState;
use crate::engine::process::{Output, SourceLocation};
use crate::engine::rpc::{Rpc, RpcKind};
use crate::grader::{Participants, WireAddress};
use crate::json::{BadInput, Json, to_json};
use crate::observe::naming::deciding_line;
use crate::observe::observation::{Claim, Observation};
use crate::observe::visibility::Need;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::conformance::{Breach, Conformance};
use crate::rules::finding::{Finding, Kind};
use crate::rules::stalls::requests::{ReplicaStep, RequestWatch};
use crate::run::adapter::{Adapter, Baseline, Launch, Stepped};
use crate::run::observer::Observer;
use crate::run::recovery::Probe;
use crate::run::routed::{ProtocolError, Routed};
use crate::scenario::write_action;
use crate::sim::{Action, Address, ClientId, Workload};

use super::baseline::BaselineRun;
use super::entry::Values;
use super::guess::{guess_rpc, stated_term};
use super::inspector::Inspector;
use super::stall::SteadyRequests;
use super::timer::Timer;
use super::transcript::Transcript;
use super::vote_lines::VoteLines;

/// The replica that runs the program among ours.
pub const FIRST: NodeId = NodeId(0);

/// A hop on the grader's machine, as in runs of our own replicas.
pub const LOOPBACK: Micros = Micros(100);

/// The real grader takes about this long to ask again after a redirect, which bounds a storm of them.
const REDIRECT: Micros = Micros(300);

/// A storm that has gone on for this many answers without one ok shows nothing new, so the rest of it is slowed down.
const LONG_STORM: u64 = 8_000;
/// The same in a test with our own key `"slow_storms": true`. Milestones have it, since they measure no latency.
const LONG_STORM_IF_SLOWED: u64 = 200;
const REDIRECT_IN_LONG_STORM: Micros = Micros(5_000);

pub struct Cs3700Adapter {
    pub names: Names,
    pub is_schedule: bool,
    pub(super) among_ours: bool,
    pub(super) exam: Exam,
    pub(super) workload: Workload,
    pub(super) inspector: Option<Inspector>,
    pub(super) baseline_run: Option<BaselineRun>,
    pub(super) conformance: Option<Conformance>,
    pub(super) values: Values,
    pub(super) timer: Option<Timer>,
    /// None unless the run is to be explained.
    pub(super) transcript: Option<Transcript>,
    vote_lines: VoteLines,
    /// None without the monitor's rules, and among ours.
    pub(super) request_watch: Option<RequestWatch>,
    /// None until a stall has to be confirmed.
    pub(super) steady_requests: Option<SteadyRequests>,
    /// The replicas that have said hello.
    pub(super) greeted: NodeSet,
    /// How many well-formed answers had a value that the grader did not expect.
    pub(super) unexpected_values: u64,
    participants: Participants,
    last_redirect: Micros,
    redirects_in_row: u64,
    long_storm: u64,
    /// What the messages of each replica have last shown of its state.
    inferred: BTreeMap<NodeId, ShownState>,
}

impl Cs3700Adapter {
    /// # Errors
    /// What is wrong with the test file, and where.
    pub fn new(test: &str, seed: u64) -> Result<Self, BadInput> {
        let json = Json::parse(test)?;
        let slows_storms = matches!(json.get("slow_storms"), Some(Json::Flag(true)));
        let test = TestFile::from_json(&json)?;
        let participants = Participants { replicas: test.scenario.replicas, clients: test.scenario.clients };
        let name = |address: Address| participants.address(address).to_string();
        let names = Names {
            replicas: (0..participants.replicas).map(|nth| name(NodeId(nth).into())).collect(),
            clients: (0..participants.clients).map(|nth| name(ClientId(nth).into())).collect(),
        };
        let exam = Exam::new(&test, seed);
        Ok(Self {
            exam,
            participants,
            workload: test.scenario.workload,
            names,
            last_redirect: Micros::ZERO,
            redirects_in_row: 0,
            long_storm: if slows_storms { LONG_STORM_IF_SLOWED } else { LONG_STORM },
            is_schedule: false,
            among_ours: false,
            greeted: NodeSet::default(),
            unexpected_values: 0,
            inspector: None,
            baseline_run: None,
            conformance: None,
            values: Values::default(),
            timer: None,
            transcript: None,
            vote_lines: VoteLines::default(),
            request_watch: None,
            steady_requests: None,
            inferred: BTreeMap::new(),
        })
    }

    /// Among our replicas, the messages would say little about the program, so such a run keeps none.
    pub fn keep_transcript(&mut self) {
        if !self.among_ours {
            self.transcript = Some(Transcript::default());
        }
    }

    /// `heard` is the datagram that the grader has just read.
    fn routed(&mut self, output: ExamOutput, heard: Option<&Message>) -> Routed {
        let has_value = heard.is_some_and(|heard| heard.fields.get("value").is_some());
        let mut routed = Routed {
            kill: output.kill.iter().filter_map(|name| self.names.replica(name)).collect(),
            error: output.incorrect.map(|why| {
                let is_wrong_value = has_value && why.place == "datagram.value";
                if is_wrong_value { ProtocolError::WrongValue } else { ProtocolError::Malformed(why) }
            }),
            deadline: output.deadline.map(|ms| Micros((ms * 1_000.0).round() as u64)),
            ..Routed::default()
        };
        self.unexpected_values += u64::from(matches!(routed.error, Some(ProtocolError::WrongValue)));

        for datagram in output.letters {
            let Some(to) = self.names.replica(&datagram.to) else { continue };
            if heard.is_some_and(|heard| heard.text == datagram.text) {
                routed.passed.insert(to);
            } else {
                let request = self.read(&datagram.text);
                if let Content::Request(Request { value: Some(value), .. }) = &request.content {
                    self.values.add(value);
                }
                routed.requests.push((to, Rc::new(request)));
            }
        }
        routed
    }

    /// Records role and term from a replica's message, for runs in which its variables are not recorded.
    pub(super) fn infer(&mut self, at: Micros, from: NodeId, message: &Message, observer: &mut Observer) {
        let before = self.inferred.entry(from).or_default();
        let named = message.leader.map(|leader| if leader == from { "leader" } else { "follower" });
        let role =
            message.rpc.is_request(RpcKind::RequestVote).then_some("candidate").or(named).or(before.role);
        let state = ShownState {
            role,
            term: stated_term(message).filter(|&term| term > 0).or(before.term),
            ..ShownState::default()
        };
        if message.sender == Some(from.into()) && state != *before {
            *before = state.clone();
            observer.tracer.record(|names| state.event(at.0, names.of(from).into(), true, None));
        }
    }
}

/// After one finding the conformance check no longer knows the replica's state.
fn blame(at: Micros, breach: Option<Breach>, observer: &mut Observer) {
    if let Some(breach) = breach.filter(|_| observer.first_finding().is_none()) {
        observer.found(Finding::new(at, FIRST, Kind::Breach(breach), None));
    }
}

impl Adapter for Cs3700Adapter {
    fn read(&self, text: &str) -> Message {
        let fields = serde_json::from_str(text).unwrap_or(Json::Null);
        let whose =
            |name: &str| WireAddress::parse(name).and_then(|address| self.participants.whose(address));
        let name = word_in(&fields, "type");
        let sender = text_in(&fields, "src").and_then(whose);
        let dst = text_in(&fields, "dst").unwrap_or_default().to_ascii_uppercase();
        let is_broadcast = WireAddress::parse(&dst) == Some(WireAddress::NOBODY);
        let receivers: Vec<Address> = if name == "hello" {
            Vec::new()
        } else if is_broadcast {
            self.names.all().iter().map(Address::from).filter(|&to| Some(to) != sender).collect()
        } else {
            whose(&dst).into_iter().collect()
        };
        let content = match (name.as_str(), receivers.first()) {
            ("ok", _) => Content::Answer(Answer::Ok(word_in(&fields, "value"))),
            ("redirect", _) => Content::Answer(Answer::Redirect(word_in(&fields, "leader"))),
            (_, Some(Address::Client(_))) => Content::Answer(Answer::Fail),
            ("get" | "put", _) => Content::Request(Request {
                key: word_in(&fields, "key"),
                value: (name == "put").then(|| word_in(&fields, "value")),
            }),
            _ => Content::Other,
        };
        let mut message = Message {
            text: text.into(),
            rpc: Rpc::default(),
            body: None,
            leader: text_in(&fields, "leader").and_then(|name| self.names.replica(name)),
            request: text_in(&fields, "MID").map(String::from),
            name,
            fields,
            sender,
            receivers,
            is_broadcast,
            content,
            place: None,
        };
        let votes = self.inspector.as_ref().and_then(|inspector| inspector.layout.votes.as_ref());
        message.rpc = guess_rpc(&message, votes, &self.values);
        message
    }

    /// Our replicas leave out the arguments of Figure 2 that only repeat `src`, but a student reads the paper.
    fn text_for(&self, receiver: Address, message: &Message) -> Option<String> {
        if !self.among_ours || receiver != FIRST.into() {
            return None;
        }
        let field = match message.name.as_str() {
            "RequestVote" => "candidateId",
            "AppendEntries" => "leaderId",
            _ => return None,
        };
        if message.fields.get(field).is_some() {
            return None;
        }
        let sender = to_json(message.fields.get("src")?);
        let unclosed = message.text.strip_suffix('}')?;
        Some(format!("{unclosed},\"{field}\":{sender}}}"))
    }

    fn before_sending(&mut self, step: &Stepped<'_>, observer: &mut Observer) {
        if let Some(transcript) = &mut self.transcript {
            transcript.add(step, &observer.monitor.history);
        }

        // A step that ends the process may not have reported its variables.
        let ends = step.output.iter().any(|one| matches!(one, Output::Exit(_) | Output::Stuck(_)));
        let (Address::Replica(id), false) = (step.process, ends) else { return };
        self.baseline_run.iter_mut().for_each(|baseline| baseline.record.add(id, step));
        if let Some(timer) = &mut self.timer {
            timer.observe(id, step);
            timer.note_lines(step, &mut observer.monitor.trail);
            self.vote_lines.note(id, step, &observer.names, &mut observer.monitor.trail);
        }
        self.inspector.iter_mut().for_each(|inspector| inspector.observe(id, step, &self.values, observer));
        if let Some(watch) = &mut self.request_watch {
            let (monitor, state) = (&observer.monitor, observer.monitor.state(id));
            let step = ReplicaStep {
                at: step.at,
                replica: id,
                received: step.received.map(Rc::as_ref),
                sent: step.sent,
                output: step.output,
                term: state.term,
                leads: monitor.visibility.has(Need::ROLE).then_some(state.leads),
            };
            watch.take(&step, &monitor.history);
        }
    }

    fn sends(&mut self, at: Micros, from: NodeId, message: &Message, observer: &mut Observer) {
        // Otherwise the stage would go on showing the last known leader.
        if observer.tracer.recorder.as_ref().is_some_and(|recorder| !recorder.has_room_for_variables()) {
            self.infer(at, from, message, observer);
        }
        // A former leader may still name itself, so a known role has to agree.
        if message.leader != Some(from) || self.leads(from, None, observer) == Some(false) {
            return;
        }
        if let Some(term) = stated_term(message).filter(|_| message.rpc.is_request(RpcKind::AppendEntries)) {
            let (claim, place) = (Claim::Guessed(message.name.clone()), deciding_line(message));
            observer.observe(at, from, vec![Observation::Leads { term, claim, place }]);
        }
    }

    fn after_sending(&mut self, step: &Stepped<'_>, observer: &mut Observer) {
        let check = self.conformance.as_mut().filter(|_| step.process == FIRST.into());
        let breach = check.and_then(|check| {
            check.step(step.at, step.received.map(Rc::as_ref), step.sent, step.sent_before_sync, &self.names)
        });
        blame(step.at, breach, observer);
    }

    /// The conformance check of a step times the program's timers.
    fn allows_pauses(&self) -> bool {
        self.conformance.is_none()
    }

    fn waited(&mut self, now: Micros, observer: &mut Observer) {
        if let Some(transcript) = &mut self.transcript {
            transcript.now = now;
            if transcript.majority_side.is_empty() {
                transcript.majority_side =
                    self.exam.partition().filter_map(|name| self.names.replica(&name)).collect();
            }
        }

        let check = self.conformance.as_mut().filter(|_| !observer.down.contains(FIRST));
        blame(now, check.and_then(|check| check.wait(now)), observer);
    }

    fn arrival(&mut self, answer: &Answer, due: Micros) -> Micros {
        if let Answer::Ok(_) = answer {
            self.redirects_in_row = 0;
            return due;
        }
        self.redirects_in_row += 1;
        let takes = if self.redirects_in_row > self.long_storm { REDIRECT_IN_LONG_STORM } else { REDIRECT };
        self.last_redirect = due.max(self.last_redirect.after(takes));
        self.last_redirect
    }

    fn route(&mut self, now: Micros, from: NodeId, message: &Message) -> Routed {
        let output = self.exam.receive_at(self.names.of(from), &message.text, ms(now));
        if output.hello.is_some() {
            self.greeted.insert(from);
        }
        self.routed(output, Some(message))
    }

    fn tick(&mut self, now: Micros, _: &mut Observer) -> Routed {
        let output = self.exam.tick(ms(now));
        self.routed(output, None)
    }

    fn probe(&mut self) -> Option<&mut dyn Probe> {
        Some(self.steady_requests.as_mut()?)
    }

    /// Clients follow redirects without a pause. The grader has its own limit for the replicas' messages.
    fn has_busy_clients(&self) -> bool {
        true
    }

    /// Most programs send through a helper, whose line would say little.
    fn line_of(&self, message: &Message) -> Option<Rc<SourceLocation>> {
        deciding_line(message)
    }

    fn ended(&mut self, now: Micros, replica: NodeId) -> Routed {
        let output = self.exam.ended(self.names.of(replica), ms(now));
        self.routed(output, None)
    }

    fn act(&mut self, now: Micros, action: &Action) -> Result<Routed, String> {
        if let Some(check) = self.conformance.as_mut().filter(|_| *action == Action::Restart(FIRST)) {
            check.restart(now);
        }
        let output = self.exam.act(&write_action(action), ms(now));
        match &output.incorrect {
            Some(why) => Err(why.message.clone()),
            None => Ok(self.routed(output, None)),
        }
    }

    fn partition(&self) -> NodeSet {
        self.exam.partition().filter_map(|name| self.names.replica(&name)).collect()
    }

    fn crashed(&mut self, replica: NodeId) {
        if let Some(transcript) = &mut self.transcript {
            transcript.crashes.push((transcript.now, replica));
        }
        if let Some(watch) = &mut self.request_watch {
            watch.crashed(replica);
        }
        self.inspector.iter_mut().for_each(|inspector| inspector.crashed(replica));
        self.baseline_run.iter_mut().for_each(|baseline| baseline.record.crashed(replica));
    }

    fn wants_repeats(&self, replica: NodeId) -> bool {
        replica == FIRST && self.conformance.as_ref().is_some_and(Conformance::wants_repeats)
    }

    /// By the role's variable if it is known, and otherwise by the leader that the replica's messages name.
    fn leads(&self, replica: NodeId, last: Option<&Message>, observer: &Observer) -> Option<bool> {
        let by_role =
            observer.monitor.visibility.has(Need::ROLE).then(|| observer.monitor.state(replica).leads);
        by_role.or(last.map(|message| message.leader == Some(replica)))
    }

    /// The report names the type, the sender and the receiver itself.
    fn describe(&self, message: &Message) -> Json {
        let mut fields = message.fields.clone();
        if let Json::Object(all) = &mut fields {
            all.retain(|(key, _)| !["type", "src", "dst"].contains(&key.as_str()));
        }
        fields
    }

    fn command(&self, value: usize) -> String {
        self.values.text(value).unwrap_or("?").into()
    }

    fn launch(&self) -> Launch {
        let watch = self
            .inspector
            .iter()
            .flat_map(|inspector| inspector.layout.variables.values().cloned())
            .chain(self.timer.iter().map(|timer| timer.variable.clone()))
            .collect();
        let indexes = self.inspector.iter().flat_map(|inspector| &inspector.layout.peer_variables);
        let watch_if_traced = indexes.map(|variable| variable.name.clone()).collect();
        Launch { records: self.baseline_run.is_some(), watch, watch_if_traced, ..Launch::default() }
    }

    fn baseline(&self, observer: &Observer) -> Option<Baseline> {
        Some(Baseline::of(&self.baseline_run.as_ref()?.layout(
            &observer.monitor.history,
            &self.values,
            &self.names,
        )))
    }
}

pub(super) fn ms(time: Micros) -> f64 {
    time.0 as f64 / 1_000.0
}

fn text_in<'a>(fields: &'a Json, key: &str) -> Option<&'a str> {
    if let Json::Text(text) = fields.get(key)? { Some(text) } else { None }
}

/// A field as a text, whatever the program has put there.
fn word_in(fields: &Json, key: &str) -> String {
    text_in(fields, key).map_or_else(|| to_json(&fields.get(key)), String::from)
}
