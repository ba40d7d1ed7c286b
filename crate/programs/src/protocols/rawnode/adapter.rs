//! A `RawNode` in a run: this reads each report once, sends messages on, and plays the clients and the operator.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::message::{Answer, Content, Message, Names, Request};
use crate::engine::process::{Cause, Failure};
use crate::engine::rpc::Rpc;
use crate::json::{Json, to_json};
use crate::kv::Op;
use crate::raft::{Change, Micros, NodeId, NodeSet};
use crate::rules::finding::{Finding, Kind};
use crate::run::adapter::{Adapter, Application, Baseline, Launch};
use crate::run::observer::Observer;
use crate::run::recovery::Probe;
use crate::run::routed::{Notice, Routed};
use crate::sim::{Action, Address, ClientId, Target};

use super::inspector::Inspector;
use super::report::{Implemented, Report, Role, Sent, line, node_of};
use super::setup::{RawNode, RawNodePart};
use super::shown::Shown;

/// The time between two calls of `Tick`. An election timeout has ten ticks or more, and a heartbeat two.
const TICK: Micros = Micros(20_000);

const CLIENT: Address = Address::Client(ClientId(0));

const LONGEST_WORD: usize = 40;

/// Nodes go by their ids, as in their own output.
pub fn names(replicas: u8) -> Names {
    Names { replicas: (1..=replicas).map(|id| format!("Node {id}")).collect(), clients: vec!["C1".into()] }
}

pub struct RawNodeAdapter {
    /// The last command that a node has refused, and why.
    pub refusal: Option<(String, String)>,
    settings: RawNode,
    all: NodeSet,
    pub inspector: Inspector,
    /// None unless the run is recorded.
    shown: Option<Shown>,
    /// Only the baseline run asks for it.
    implemented: Option<Implemented>,
    is_baseline: bool,
    leader: Option<NodeId>,
    /// The node that answers each command or read that has no answer yet.
    asked: BTreeMap<String, NodeId>,
    /// The reads that the monitor has not heard of yet.
    new_reads: Vec<String>,
    unnamed_requests: u64,
}

impl RawNodeAdapter {
    pub fn new(settings: &RawNode, replicas: u8, is_baseline: bool, records: bool) -> Self {
        Self {
            refusal: None,
            settings: settings.clone(),
            all: NodeSet::first(replicas),
            // Students write the application too, and some skip repeated entries there.
            inspector: Inspector::new(replicas, replicas - settings.spares, !settings.is_etcd()),
            shown: records.then(|| Shown::new(replicas)),
            implemented: None,
            is_baseline,
            leader: None,
            asked: BTreeMap::new(),
            new_reads: Vec::new(),
            unnamed_requests: 0,
        }
    }

    fn target(&self, to: Target) -> Result<NodeId, String> {
        if let Target::Replica(id) = to {
            Ok(id)
        } else {
            self.leader.ok_or_else(|| "there is no leader".into())
        }
    }

    /// A command or a context without a name gets the next number. A read has no `key`.
    fn request(&mut self, to: Target, key: Option<String>, name: &str) -> Result<Routed, String> {
        let (to, mut name, is_read) = (self.target(to)?, name.to_owned(), key.is_none());
        if name.len() > LONGEST_WORD || !name.bytes().all(|letter| letter.is_ascii_alphanumeric()) {
            return Err(format!("a command or a context can have up to {LONGEST_WORD} letters and digits"));
        } else if is_read && !self.settings.is_etcd() {
            return Err("TinyKV has no ReadIndex".into());
        } else if name.is_empty() {
            self.unnamed_requests += 1;
            name = format!("{}{}", if is_read { "read" } else { "c" }, self.unnamed_requests);
        }
        let (call, word, request) = if is_read {
            self.new_reads.push(name.clone());
            ("ReadIndex", "read", Request { key: name.clone(), value: None })
        } else {
            ("Propose", "propose", Request { key: key.unwrap_or_default(), value: Some(name.clone()) })
        };
        let text = format!("{word} {name}");
        self.asked.insert(text.clone(), to);
        let message = Message {
            sender: Some(CLIENT),
            body: Some(format!(r#"{{"data":"{name}"}}"#)),
            request: Some(text.clone()),
            content: Content::Request(request),
            ..Message::new(call, text)
        };
        Ok(Routed { requests: vec![(to, Rc::new(message))], ..Routed::idle() })
    }

    fn answer(&mut self, from: NodeId, request: String, name: &str, answer: Answer) -> Option<Message> {
        self.asked.get(&request).filter(|&&asked| asked == from)?;
        self.asked.remove(&request);
        Some(Message {
            receivers: vec![CLIENT],
            body: Some(to_json(&Json::Object(vec![("request".into(), Json::Text(request.clone()))]))),
            request: Some(request),
            content: Content::Answer(answer),
            rpc: Rpc::other_response(),
            ..Message::new(name, "")
        })
    }

    /// `call` is what a report calls the order.
    fn order(&self, to: NodeId, call: &str, text: String, part: RawNodePart) -> Result<Routed, String> {
        if !self.settings.has(part) {
            return Err(format!("this needs part {} of TinyKV", to_json(&part).trim_matches('"')));
        }
        let notice = Notice { to: to.into(), message: Rc::new(Message::new(call, text)) };
        Ok(Routed { notices: vec![notice], ..Routed::idle() })
    }

    /// The voters and learners to add and the nodes to remove, from the configuration that the leader has applied.
    fn change(&self, change: Change) -> Result<Routed, String> {
        let (leader, only) = (self.target(Target::Leader)?, NodeSet::only);
        let now = self.inspector.nodes[leader.index()].members;
        let (old_voters, old_learners) = (now.voters().incoming, now.learners());
        let (voters, learners) = match change {
            Change::AddVoter(id) => (old_voters.with(only(id)), old_learners),
            Change::AddLearner(id) => (old_voters.without(only(id)), old_learners.with(only(id))),
            Change::Remove(id) => (old_voters.without(only(id)), old_learners.without(only(id))),
            Change::Replace { old, new } => (old_voters.without(only(old)).with(only(new)), old_learners),
            Change::Configure { voters, learners } => (voters, learners),
        };
        let (learners, members) = (learners.without(voters), voters.with(learners));
        let sets = [
            voters.without(old_voters),
            learners.without(old_learners),
            old_voters.with(old_learners).without(members),
        ];
        let steps: usize = sets.iter().map(|set| set.len()).sum();
        let why = match steps {
            0 => "that changes nothing",
            _ if voters.is_empty() => "no voters would be left",
            _ if !members.within(now.removed()).is_empty() => "a removed node's ID cannot be reused",
            _ if !self.settings.is_etcd() && (steps > 1 || !learners.is_empty()) => {
                "TinyKV adds or removes one voter at a time, and has no learners"
            }
            _ => {
                let text = format!("change {} {} {}", sets[0].0, sets[1].0, sets[2].0);
                return self.order(leader, "ProposeConfChange", text, RawNodePart::Members);
            }
        };
        Err(why.into())
    }

    /// The message itself stays in Go, where the receiver finds it by its number.
    fn message(&self, sent: Sent) -> Message {
        Message {
            rpc: sent.rpc(),
            receivers: Vec::from_iter(node_of(sent.to, self.all).map(Address::from)),
            body: sent.body,
            place: line(&sent.place),
            ..Message::new(sent.name, format!("message {}", sent.number))
        }
    }
}

impl Adapter for RawNodeAdapter {
    fn report(&mut self, at: Micros, from: Address, text: &str, observer: &mut Observer) -> Option<Message> {
        let (Address::Replica(id), Ok(report)) = (from, serde_json::from_str(text)) else { return None };
        self.inspector.take(at, id, &report, observer);
        self.leader = self.inspector.leader(observer);
        self.shown.iter_mut().for_each(|shown| shown.take(at, id, &report, &self.inspector, observer));
        let finding = match report {
            Report::Sends(sent) => return Some(self.message(sent)),
            Report::Applies { entry, .. } => {
                return self.answer(id, format!("propose {}", entry.text), "ok", Answer::Ok(String::new()));
            }
            Report::Read { context, index, .. } => {
                return self.answer(
                    id,
                    format!("read {context}"),
                    "ReadState",
                    Answer::Ok(format!("index {index}")),
                );
            }
            Report::Refused { command, why } => {
                self.refusal = Some((command.clone(), why));
                return self.answer(id, format!("propose {command}"), "dropped", Answer::Fail);
            }
            Report::Library(implemented) => {
                self.implemented = Some(implemented);
                let failure =
                    Failure::of("has no Ready after Campaign, so part 2A of TinyKV is not finished");
                let failure = Failure { cause: Some(Cause::Unsupported), ..failure };
                implemented.part.is_none().then(|| Finding::failed(at, from, failure))?
            }
            Report::Spins { place } => {
                let text = "loops millions of times in one call".into();
                Finding::new(at, id, Kind::Stuck { text }, line(&place))
            }
            _ => return None,
        };
        observer.found(finding);
        None
    }

    fn waited(&mut self, _: Micros, observer: &mut Observer) {
        self.new_reads.drain(..).for_each(|context| observer.monitor.readies.read_asked(&context));
        self.leader = self.inspector.leader(observer);
    }

    fn route(&mut self, _: Micros, _: NodeId, _: &Message) -> Routed {
        Routed { passed: self.all, ..Routed::idle() }
    }

    fn probe(&mut self) -> Option<&mut dyn Probe> {
        Some(self)
    }

    /// All nodes share one instance of Go, so a panic ends the run.
    fn ended(&mut self, _: Micros, replica: NodeId) -> Routed {
        Routed { kill: vec![replica], ..Routed::over() }
    }

    fn act(&mut self, _: Micros, action: &Action) -> Result<Routed, String> {
        match *action {
            Action::Request { to, op: Op::Put { ref key, ref value }, .. } => {
                self.request(to, Some(key.to_string()), &value.to_string())
            }
            Action::Request { to, op: Op::Get { ref key }, .. } => self.request(to, None, &key.to_string()),
            Action::Crash(id) | Action::CrashTorn(id) => Ok(Routed { kill: vec![id], ..Routed::idle() }),
            Action::Compact(id) => self.order(id, "a compaction", "compact".into(), RawNodePart::Snapshots),
            Action::Transfer(to) => self.order(
                self.target(Target::Leader)?,
                "TransferLeader",
                format!("transfer {}", to.0 + 1),
                RawNodePart::Members,
            ),
            Action::Change(change) => self.change(change),
            _ => Ok(Routed::idle()),
        }
    }

    fn command(&self, value: usize) -> String {
        self.inspector.text(Some(value)).into()
    }

    fn takes_orders(&self) -> bool {
        true
    }

    fn crashed(&mut self, replica: NodeId) {
        self.inspector.nodes[replica.index()].role = None;
        self.leader.take_if(|&mut leader| leader == replica);
        self.shown.iter_mut().for_each(|shown| shown.crashed(replica));
    }

    fn leads(&self, replica: NodeId, _: Option<&Message>, _: &Observer) -> Option<bool> {
        Some(self.inspector.nodes[replica.index()].role == Some(Role::Leader))
    }

    fn launch(&self) -> Launch {
        let RawNode { spares, compact_every, ref options, .. } = self.settings;
        let mut settings = format!(
            "founders={} compactEvery={compact_every} inOrder={} probes={} startsEmpty={}",
            self.all.len() - usize::from(spares),
            u8::from(!self.settings.reorders()),
            u8::from(self.is_baseline),
            u8::from(self.settings.starts_empty()),
        );
        settings.extend(options.iter().map(|option| format!(" {}=1", to_json(option).trim_matches('"'))));
        Launch { application: Some(Application { tick: TICK.0, settings }), ..Launch::default() }
    }

    fn baseline(&self, _: &Observer) -> Option<Baseline> {
        self.implemented.as_ref().map(Baseline::of)
    }
}
