//! A service in a run: it reads each report once, and hands it to the servers or the clerks.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::engine::action;
use crate::engine::client_action::ClientAction;
use crate::engine::message::{Message, Names};
use crate::engine::network::Flight;
use crate::engine::playback::{DropReason, ProgramEvent};
use crate::engine::process::{Key, SourceLocation, VariableChange};
use crate::engine::rpc::Rpc;
use crate::engine::traffic::STORM;
use crate::json::{Json, to_json};
use crate::protocols::mit::{self, LabAdapter, PlaceId, Profile, Report, read_wire};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::finding::{Finding, Kind};
use crate::run::adapter::{Adapter, Baseline, Launch, ServiceLaunch};
use crate::run::observer::Observer;
use crate::run::recovery::{Probe, Progress, Round};
use crate::run::routed::{Notice, Routed};
use crate::service::bodies::from_go_text;
use crate::service::events::{ServiceRequest, Table};
use crate::service::linearizable::Returned;
use crate::service::log::Reply;
use crate::sim::{Action, Address, ClientId};

use super::blame::wrong_answer;
use super::clerks::{CLERKS, Call, Clerks, number_in_log};
use super::numbering::CommandId;
use super::recovery::{Goals, in_free_play};
use super::report::{AnyReport, CallId, ServiceReport, values_in, version_in};
use super::server_log::{self, GROUP};
use super::servers::{Servers, Waits};
use super::speed::{self, Speed};

/// Many clerks retry without a pause. So from a few tries on, a request to a follower takes this much longer, as it may in
/// the lab's unreliable network.
const LATER_TRY: Micros = Micros(19_000);

/// What the baseline run shows about a solution.
#[derive(Default, Serialize, Deserialize)]
pub struct ServiceProfile {
    pub raft: Profile,
    pub has_versions: bool,
    pub takes_snapshots: bool,
}

/// Servers go by their index in `servers`, as in the student's own output.
pub fn names(servers: u8) -> Names {
    Names {
        replicas: (0..servers).map(|id| format!("Server {id}")).collect(),
        clients: (0..CLERKS).map(|id| ClientId(id).to_string()).collect(),
    }
}

pub struct KvAdapter {
    pub servers: Servers,
    pub clerks: Clerks,
    goals: Goals,
    /// Takes the place of the recovery in a run that measures the speed.
    pub speed: Option<Speed>,
    max_raft_state: Option<u32>,
    /// The places of the clerks' process.
    places: BTreeMap<PlaceId, Rc<SourceLocation>>,
    /// When each server has last called `Start`.
    last_start: BTreeMap<NodeId, Micros>,
    /// How far the playback has each service receive the log.
    shown_applied: BTreeMap<NodeId, i64>,
    records: bool,
}

impl KvAdapter {
    /// Without a profile, the run is the baseline run.
    pub fn new(count: u8, max_raft_state: Option<u32>, profile: Option<Profile>, records: bool) -> Self {
        let raft = LabAdapter::new(count, mit::LabPart::D, 0, profile, records);
        let mut clerks = Clerks::new(NodeSet::first(count));
        for id in NodeSet::first(count).iter() {
            clerks.log.tick(Micros::ZERO);
            server_log::start(&mut clerks.log, id);
        }
        Self {
            servers: Servers::new(raft, count),
            clerks,
            goals: Goals::new(max_raft_state),
            speed: None,
            max_raft_state,
            places: BTreeMap::new(),
            last_start: BTreeMap::new(),
            shown_applied: BTreeMap::new(),
            records,
        }
    }

    fn message(
        &self,
        name: String,
        call: CallId,
        to: Address,
        wire: &str,
        place: Option<Rc<SourceLocation>>,
    ) -> Message {
        let is_response = matches!(to, Address::Client(_));
        Message {
            rpc: Rpc { is_response, call: Some(call), ..Rpc::default() },
            receivers: vec![to],
            request: Some(call.to_string()),
            body: self
                .records
                .then(|| read_wire(wire).map_or_else(|| "{}".into(), |fields| to_json(&fields))),
            place,
            ..Message::new(name, format!(r#"{{"wire":"{wire}"}}"#))
        }
    }

    fn of_clerks(&mut self, at: Micros, report: ServiceReport, observer: &mut Observer) -> Option<Message> {
        let line = |place| self.places.get(&place).cloned();
        match report {
            ServiceReport::Service { has_versions, .. } => self.clerks.start(at, has_versions, observer),
            ServiceReport::Request { clerk, call, to, method, args, place, wire } => {
                let (clerk, place) = (ClientId(clerk), line(place));
                let operation = self.clerks.all.get(clerk.index())?.current;
                let Some(to) = observer.names.all().iter().find(|id| i64::from(id.0) == to) else {
                    self.clerks.fail(call);
                    return None;
                };
                let message = self.message(method.clone(), call, to.into(), &wire, place.clone());
                let request = ServiceRequest {
                    call,
                    method: method.clone(),
                    server: to.0.to_string(),
                    group: Some(GROUP),
                    peer: Some(to.0),
                    args: from_go_text(&args),
                    operation: operation.map_or(0, number_in_log),
                    keys: Vec::new(),
                    line: place.map(Rc::unwrap_or_clone),
                };
                self.clerks.log.send(request, None);

                let sent = Call {
                    clerk,
                    operation,
                    to,
                    method,
                    arrived: None,
                    index: None,
                    has_reply: false,
                    is_heard: false,
                };
                self.clerks.sends(call, sent);
                return Some(Message { sender: Some(clerk.into()), ..message });
            }
            ServiceReport::Returned { clerk, value, version, err, place } => {
                let returned = Returned { value, version, err, place: line(place) };
                let doubted = self.clerks.returned(at, ClientId(clerk), returned, observer);
                let wrong =
                    doubted.and_then(|key| wrong_answer(at, &mut self.clerks.log, Some(&key), &self.servers));
                match wrong {
                    Some(finding) => observer.found(finding),
                    None => self.servers.has_served = true,
                }
            }
            _ => {}
        }
        None
    }

    /// The clerks' process has no Raft, but it reports its lines and its busy loops as a Raft does.
    fn of_clerks_runtime(&mut self, at: Micros, from: Address, report: Report, observer: &mut Observer) {
        match report {
            Report::Place { id, lines } => {
                if let Some((first, callers)) = lines.split_first() {
                    self.places
                        .insert(id, Rc::new(SourceLocation { callers: callers.to_vec(), ..first.clone() }));
                }
            }
            Report::Spins { place } => {
                observer.found(Finding::new(at, from, Kind::BusyLoop, self.places.get(&place).cloned()));
            }
            _ => {}
        }
    }

    fn of_service(
        &mut self,
        at: Micros,
        id: NodeId,
        report: ServiceReport,
        observer: &mut Observer,
    ) -> Option<Message> {
        let servers = &mut self.servers;
        let log = &mut self.clerks.log;
        match report {
            ServiceReport::Service { raft, .. } => servers.raft_folder = raft,
            ServiceReport::Starts { command, text } => {
                self.last_start.insert(id, at);
                self.goals.started(&command);
                servers.numbering.starts(id, command, text);
            }
            ServiceReport::StartReturned { command, index, leads, call, place } => {
                let command = servers.numbering.id_of(&command)?;
                if leads {
                    let place = servers.calling_line(id, place);
                    self.started(at, id, call, index, command, place);
                } else {
                    servers.numbering.end_start(id, command);
                }
            }
            ServiceReport::Delivered { index, command, place } => {
                self.speed.iter_mut().for_each(|speed| speed.delivered(at, id, index));
                let text = servers.text_of(servers.numbering.id_of(&command));
                server_log::deliver(log, id, index, Some(text), None);
                let command = servers.delivered(at, id, index, &command, place, observer)?;
                self.clerks.history.apply(index, &servers.numbering.commands[command].text);
            }
            ServiceReport::DeliveredSnapshot { index, sum, place } => {
                server_log::deliver(log, id, index, None, servers.line(id, place));
                server_log::begin_restore(log, id, sum, false);
                servers.offered(at, id, index, sum, place, observer);
            }
            ServiceReport::Refused {} => {
                server_log::refuse_snapshot(log, id);
                servers.refused(id);
            }
            ServiceReport::Snapshots { index, sum, has_values, place } => {
                servers.snapshots(at, id, index, sum, place, observer);
                server_log::take_snapshot(log, id, index, sum, has_values, servers.calling_line(id, place));
            }
            ServiceReport::Reads { place } => {
                server_log::note_reader(log, id, servers.service_line(id, place));
            }
            ServiceReport::Assigns { place } => server_log::note_assignment(log, id, servers.line(id, place)),
            ServiceReport::Stored { key, value, place } => {
                observer.tracer.record(|names| ProgramEvent::Store {
                    at: at.0,
                    member: names.of(id).into(),
                    key: key.clone(),
                    value: values_in(&value).collect(),
                    version: version_in(&value).filter(|_| self.clerks.history.has_versions),
                });
                server_log::store(log, id, key, &value, servers.line(id, place));
            }
            ServiceReport::Table { name, size, items } => {
                let table = Rc::new(Table { size, items });
                observer.tracer.record(|names| shown(at, names.of(id), &name, &table));
                server_log::note_table(log, id, name, table);
            }
            ServiceReport::Waits { handlers, applier, has_unread } => {
                let waits =
                    Waits { handlers, applier, has_unread, goroutines: BTreeMap::new(), blocked: None };
                servers.processes[id.index()].waits = Some(waits);
            }
            ServiceReport::Response { call, reply, place, selected, wire } => {
                let place = servers.line(id, place);
                let selected = selected.and_then(|selected| servers.line(id, selected));
                return self.responds(id, Response { call, text: reply, place, selected, wire });
            }
            ServiceReport::Request { .. } | ServiceReport::Returned { .. } => {}
        }
        None
    }

    /// A handler may leave `Start` to another goroutine. Its write then shows which request that is for.
    fn started(
        &mut self,
        at: Micros,
        id: NodeId,
        call: CallId,
        index: i64,
        command: CommandId,
        place: Option<Rc<SourceLocation>>,
    ) {
        self.servers.started(id, index, command);
        self.speed.iter_mut().for_each(|speed| speed.started(at, id, index, place.clone()));

        let text = self.servers.text_of(Some(command));
        let Clerks { calls, history, log, .. } = &mut self.clerks;
        let is_handled = |one: &Call| one.to == id && one.arrived.is_some() && !one.has_reply;
        let by_value = || {
            let write = history.write_of(values_in(text).next()?)?;
            write.calls.iter().rfind(|one| is_handled(&calls[one])).copied()
        };
        let call = Some(call).filter(|&call| call != 0).or_else(by_value);

        server_log::propose(log, id, call, index, text, place);
        if let Some(call) = call.and_then(|call| calls.get_mut(&call)) {
            call.index = Some(index);
        }
    }

    fn responds(&mut self, id: NodeId, response: Response) -> Option<Message> {
        let Response { call: number, text, place, selected, wire } = response;
        let Clerks { calls, log, .. } = &mut self.clerks;
        let call = calls.get_mut(&number)?;
        call.has_reply = true;

        let has_started = self.last_start.get(&id).is_some_and(|&at| Some(at) >= call.arrived);
        log.rpcs.get_mut(&number)?.reply = Some(Reply {
            selected: selected.map(Rc::unwrap_or_clone),
            is_without_start: !has_started,
            ..Reply::new(log.now, from_go_text(&text), place.as_deref().cloned())
        });

        let (name, to) = (format!("{}Reply", call.method), call.clerk.into());
        Some(self.message(name, number, to, &wire, place))
    }
}

/// A handler has returned. See [`ServiceReport::Response`].
struct Response {
    call: CallId,
    text: String,
    place: Option<Rc<SourceLocation>>,
    selected: Option<Rc<SourceLocation>>,
    wire: String,
}

/// A table as one of the server's variables.
fn shown(at: Micros, member: &str, name: &str, table: &Table) -> ProgramEvent {
    let items =
        table.items.iter().map(|(key, value)| (Key::Name(key.clone()), Some(value.clone()))).collect();
    let change = VariableChange {
        name: format!("kv.{name}"),
        text: Some("map".into()),
        size: Some(table.size),
        items,
        whole: true,
    };
    ProgramEvent::Variables { at: at.0, member: member.into(), changes: vec![change], place: None }
}

impl Probe for KvAdapter {
    fn measure(&mut self, now: Micros, observer: &mut Observer) -> Option<Routed> {
        Some(match self.speed.as_mut()?.round(now, &self.clerks, &self.servers, observer) {
            Some(actions) => Routed { actions, deadline: Some(now.after(speed::ROUND)), ..Routed::default() },
            None => Routed::over(),
        })
    }

    fn free_play(&self, round: u64) -> Vec<action::Action> {
        Vec::from_iter(in_free_play(round, &self.clerks))
    }

    fn progress(&mut self, round: Round, observer: &mut Observer) -> Progress {
        self.goals.progress(round, &mut self.clerks, &self.servers, observer)
    }

    fn requests(&mut self, round: Round) -> Vec<action::Action> {
        self.goals.requests(round, &mut self.clerks, &self.servers)
    }

    fn report_stall(&mut self, round: Round, observer: &mut Observer) {
        self.goals.report_stall(round, &mut self.clerks, &self.servers, observer);
    }
}

impl Adapter for KvAdapter {
    fn report(&mut self, at: Micros, from: Address, text: &str, observer: &mut Observer) -> Option<Message> {
        let report = AnyReport::read(text)?;
        self.clerks.log.tick(at);
        let Address::Replica(id) = from else {
            return match report {
                AnyReport::Service(report) => self.of_clerks(at, report, observer),
                AnyReport::Raft(report) => {
                    self.of_clerks_runtime(at, from, report, observer);
                    None
                }
            };
        };
        let boots = matches!(report, AnyReport::Raft(Report::Boots { .. }));
        if let AnyReport::Raft(Report::Boots { snapshot: sum }) = report
            && sum != 0
        {
            server_log::begin_restore(&mut self.clerks.log, id, sum, true);
        }

        let message = match report {
            AnyReport::Raft(report) => self.servers.take(at, id, report, text, observer),
            AnyReport::Service(report) => self.of_service(at, id, report, observer),
        };
        let reached = self.servers.reached(id);
        if boots && let Some(server) = server_log::process(&mut self.clerks.log, id) {
            server.boot_index = reached;
        }
        if self.records && self.shown_applied.insert(id, reached).unwrap_or_default() != reached {
            let applied = u64::try_from(reached).unwrap_or_default();
            observer.tracer.record(|names| ProgramEvent::Applied {
                at: at.0,
                member: names.of(id).into(),
                applied,
            });
        }
        message
    }

    fn route(&mut self, now: Micros, from: NodeId, message: &Message) -> Routed {
        self.servers.raft.route(now, from, message)
    }

    fn probe(&mut self) -> Option<&mut dyn Probe> {
        Some(self)
    }

    fn ended(&mut self, _: Micros, replica: NodeId) -> Routed {
        Routed { kill: vec![replica], ..Routed::idle() }
    }

    fn act(&mut self, now: Micros, action: &Action) -> Result<Routed, String> {
        match action {
            Action::Request { .. } => Err("only clerks can send requests to a service".into()),
            Action::Crash(id) | Action::CrashTorn(id) => Ok(self.ended(now, *id)),
            _ => Ok(Routed::idle()),
        }
    }

    fn act_on_client(
        &mut self,
        now: Micros,
        action: &ClientAction,
        observer: &mut Observer,
    ) -> Result<(), String> {
        self.clerks.act(now, action, observer)
    }

    fn client_delay(&self, message: &Message) -> Micros {
        let (Some(Address::Client(clerk)), &[Address::Replica(to)]) =
            (message.sender, &message.receivers[..])
        else {
            return Micros::ZERO;
        };
        let tries = self.clerks.all[clerk.index()]
            .current
            .map_or(0, |nth| self.clerks.history.operations[nth].calls.len());
        let leads = self.servers.raft.inspector.leaders().any(|(_, leader)| leader == to);
        if tries > self.servers.processes.len() && !leads { LATER_TRY } else { Micros::ZERO }
    }

    fn arrives(&mut self, now: Micros, flight: &Flight, dropped: Option<DropReason>) -> Option<DropReason> {
        self.clerks.arrives(now, flight, dropped)
    }

    fn next_notice(&mut self) -> Option<Notice> {
        self.clerks.notices.pop_front()
    }

    fn crashed(&mut self, replica: NodeId) {
        self.servers.crashed(replica);
        self.clerks.log.tick(Micros::ZERO);
        server_log::start(&mut self.clerks.log, replica);
        self.shown_applied.remove(&replica);
        self.clerks.fail_where(|call| call.to == replica && call.arrived.is_some());
    }

    fn has_busy_clients(&self) -> bool {
        self.clerks.calls.len() as u64 >= STORM / 10
    }

    fn disturbed(&mut self, _: Micros) {
        self.speed = None;
    }

    fn leads(&self, replica: NodeId, last: Option<&Message>, observer: &Observer) -> Option<bool> {
        self.servers.raft.leads(replica, last, observer)
    }

    fn describe(&self, message: &Message) -> Json {
        if message.request.is_none() {
            return self.servers.raft.describe(message);
        }
        read_wire(message.text.trim_end_matches(['"', '}'])).unwrap_or(Json::Null)
    }

    fn command(&self, value: usize) -> String {
        self.servers.raft.inspector.label(value)
    }

    fn launch(&self) -> Launch {
        let service = ServiceLaunch {
            servers: self.servers.processes.len() as u8,
            max_raft_state: self.max_raft_state.and_then(|max| i32::try_from(max).ok()).unwrap_or(-1),
            is_steady: self.speed.is_some(),
        };
        Launch { service: Some(service), ..self.servers.raft.launch() }
    }

    fn baseline(&self, _: &Observer) -> Option<Baseline> {
        Some(Baseline::of(&ServiceProfile {
            raft: self.servers.raft.inspector.baseline_run.as_ref()?.profile(),
            has_versions: self.clerks.history.has_versions,
            takes_snapshots: self.servers.has_snapshots(),
        }))
    }
}
