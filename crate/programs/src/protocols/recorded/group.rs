//! One Raft group of a recording: its inspector and monitor, its network, and in the last pass its journal and playback.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::message::{Message, Names};
use crate::engine::playback::{DropReason, ProgramEvent};
use crate::engine::process::SourceLocation;
use crate::engine::shown_rpc::ShownRpc;
use crate::json::{Json, to_json};
use crate::observe::journal::{Happening, Journal};
use crate::observe::observation::Observation;
use crate::observe::visibility::Visibility;
use crate::protocols::mit::{LabAdapter, LabPart, Profile, Report, number_of};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::actions::ActionLine;
use crate::report::evidence::{Evidence, Numbered, Past, Reader};
use crate::rules::finding::{Explanation, Finding, Goroutine, Kind};
use crate::run::adapter::Adapter;
use crate::run::observer::Observer;
use crate::service::events::ServiceRequest;
use crate::sim::{Address, ClientId};

use super::entries::{HeldLock, group_name, restore_lengths};
use super::failure::Symptom;
use super::findings::{Findings, Seen};
use super::locks::LongHold;
use super::network::Links;
use super::origins::Origins;
use super::waiting::{Accepted, LONGEST_WAIT, Period, Waiting};
use super::window::JournalSize;

/// Stands for all callers of the service above Raft.
const CLERKS: Address = Address::Client(ClientId(0));

/// What a peer does within this time after a message counts as one step.
const LONGEST_STEP: Micros = Micros(1_000);

/// A lost message is drawn as if it had been this long on its way.
const SHOWN_FLIGHT: Micros = Micros(2_000);

/// What the first pass has learned about a group.
#[derive(Clone, Copy, Default)]
pub struct GroupSurvey {
    pub period: Option<Period>,
    /// The recorder could not tell the index of some snapshot, as in the labs of 2020.
    pub has_unknown_snapshots: bool,
}

/// A finding that will be reported, for which the last pass collects the evidence.
#[derive(Clone)]
pub struct Wanted {
    pub finding: Finding,
    pub consequence: Option<Finding>,
    pub is_found: bool,
    pub evidence: Option<String>,
    /// See [`Evidence::traced`].
    pub traced: Option<Finding>,
    /// See [`Evidence::lost_at`].
    pub lost_at: Option<u64>,
}

#[derive(Default)]
struct Peer {
    has_state: bool,
    is_loaded: bool,
    /// When it last saved a snapshot or dropped one, until time has moved on.
    saved_at: Option<Micros>,
    length_at_crash: usize,
    /// The index that its service is at, if that service ignores every snapshot that would take it back.
    delivered: i64,
    goroutines: Vec<(Option<u64>, Goroutine)>,
}

struct OpenCall {
    caller: Address,
    callee: NodeId,
    request: Rc<Message>,
    reply: Option<Rc<Message>>,
    /// The playback's id for the request or the reply that is on its way.
    shown: Option<u64>,
}

struct Step {
    peer: NodeId,
    at: Micros,
}

/// Where the replay is in the recording.
#[derive(Clone, Copy)]
pub struct ReplayMoment<'a> {
    pub at: Micros,

    /// Whether messages and prints go into the playback here.
    pub is_shown: bool,
    /// Whether the student's own service reads `applyCh`, and not the tester.
    pub has_service: bool,
    pub symptom: &'a Symptom,
}

pub struct Group {
    /// The tester's name for each peer.
    pub servers: Vec<String>,
    pub lab: LabAdapter,
    pub observer: Observer,
    pub survey: GroupSurvey,
    /// The profile of a long run, once the first pass has seen enough.
    pub learned_profile: Option<Profile>,
    pub findings: Findings,
    pub waiting: Waiting,
    pub origins: Origins,
    pub holds: Vec<LongHold>,
    /// The first command that is only in order if the service has ignored an old snapshot before it.
    pub after_old_snapshot: Option<Finding>,
    /// What the tester has done to this group.
    pub actions: Vec<ActionLine>,
    pub running: NodeSet,
    pub has_crashed: bool,
    /// The largest set of running peers that reach each other, and when the links or that set last changed.
    pub connected: NodeSet,
    pub disturbed: Micros,
    /// A call of `Snapshot` that has not returned, with its index.
    pub in_snapshot: Option<(NodeId, i64)>,
    pub saves_snapshot_at: Option<Rc<SourceLocation>>,
    pub wanted: Vec<Wanted>,
    /// The events as JSON lines, if the run is to be shown.
    pub playback: Option<String>,
    /// Whether the journal has lost its beginning.
    pub is_journal_cut: bool,
    links: Links,
    peers: Vec<Peer>,
    calls: BTreeMap<u64, OpenCall>,
    step: Option<Step>,
    shown_messages: u64,
    journal_size: JournalSize,
}

impl Reader for Group {
    fn describe(&self, message: &Message) -> Json {
        let mut fields =
            message.body.as_ref().and_then(|body| serde_json::from_str(body).ok()).unwrap_or(Json::Null);
        restore_lengths(&mut fields);
        fields
    }

    fn command(&self, value: usize) -> String {
        self.lab.inspector.label(value)
    }
}

impl Group {
    /// Without a profile, the pass learns one.
    pub fn new(servers: Vec<String>, profile: Option<Profile>, survey: GroupSurvey, is_shown: bool) -> Self {
        let peers = servers.len();
        let names = Names {
            replicas: (0..peers).map(|peer| format!("Peer {peer}")).collect(),
            clients: vec!["Clerk".into()],
        };
        let visibility = profile
            .as_ref()
            .map_or_else(Visibility::default, |profile| profile.visibility(LabPart::D, false));
        let mut observer = Observer::new(names, visibility, is_shown);
        observer.activity.span = LONGEST_WAIT;
        let mut lab = LabAdapter::new(peers as u8, LabPart::D, 0, profile, is_shown);
        lab.inspector.placement.is_lost = survey.has_unknown_snapshots;
        Self {
            servers,
            lab,
            observer,
            survey,
            learned_profile: None,
            findings: Findings::default(),
            waiting: Waiting::new(peers, survey.period),
            origins: Origins::default(),
            holds: Vec::new(),
            after_old_snapshot: None,
            actions: Vec::new(),
            running: NodeSet::default(),
            has_crashed: false,
            connected: NodeSet::default(),
            disturbed: Micros::ZERO,
            in_snapshot: None,
            saves_snapshot_at: None,
            wanted: Vec::new(),
            playback: is_shown.then(String::new),
            is_journal_cut: false,
            links: Links::new(peers),
            peers: (0..peers).map(|_| Peer::default()).collect(),
            calls: BTreeMap::new(),
            step: None,
            shown_messages: 0,
            journal_size: JournalSize::default(),
        }
    }

    pub fn collect_evidence_for(&mut self, wanted: Vec<Wanted>) {
        self.observer.monitor.journal = (!wanted.is_empty()).then(Journal::default);
        self.wanted = wanted;
    }

    pub fn name(&self) -> String {
        group_name(&self.servers)
    }

    pub fn peer(&self, number: u8) -> Option<NodeId> {
        (usize::from(number) < self.peers.len()).then_some(NodeId(number))
    }

    pub fn show(&mut self, event: impl FnOnce(&Names) -> ProgramEvent) {
        if let Some(playback) = &mut self.playback {
            playback.push_str(&to_json(&event(&self.observer.names)));
            playback.push('\n');
        }
    }

    pub fn note(&mut self, at: Micros, kind: &'static str, peer: Option<NodeId>, text: &str) {
        self.show(|names| {
            let member = peer.map(|peer| names.of(peer).into());
            ProgramEvent::Note { at: at.0, kind, member, text: text.into(), place: None }
        });
    }

    /// Call this before anything happens at `now`.
    pub fn advance(&mut self, now: Micros) {
        self.waiting.advance(now, self.connected);
        let Some(at) = self.links.take_change(now) else { return };
        if let Some(text) = self.links.sentence(self.running, &self.observer.names) {
            self.actions.push(ActionLine { at: at.0, text });
        }
        let all_links = self.observer.names.all().links();
        let cut = Vec::from_iter(all_links.filter(|&(from, to)| !self.links.is_up(from, to)));
        self.show(|names| {
            let named = cut.iter().map(|&(from, to)| (names.of(from).into(), names.of(to).into()));
            ProgramEvent::Links { at: at.0, cut: named.collect() }
        });
    }

    fn disturb(&mut self, at: Micros) {
        self.connected = self.links.largest_partition(self.running);
        self.disturbed = at;
    }

    pub fn set_link(&mut self, at: Micros, from: NodeId, to: NodeId, is_up: bool) {
        self.links.set(at, from, to, is_up);
        self.disturb(at);
    }

    pub fn start(&mut self, at: Micros, peer: NodeId) {
        if self.observer.down.contains(peer) {
            self.observer.restarted(at, peer);
            let text = format!("The test restarts {}.", self.observer.names.of(peer));
            self.actions.push(ActionLine { at: at.0, text });
        }
        self.running = self.running.with(NodeSet::only(peer));
        self.disturb(at);
        self.flush_playback();
    }

    pub fn kill(&mut self, now: ReplayMoment<'_>, peer: NodeId) {
        self.check_save(now, peer);
        let length_at_crash = self.observer.monitor.state(peer).log.len();
        self.peers[peer.index()] = Peer { length_at_crash, ..Peer::default() };
        self.lab.crashed(peer);
        self.observer.crashed(now.at, peer);
        self.waiting.crashed(peer);
        self.in_snapshot.take_if(|(caller, _)| *caller == peer);
        let text = format!("The test crashes {}.", self.observer.names.of(peer));
        self.actions.push(ActionLine { at: now.at.0, text });
        self.running = self.running.without(NodeSet::only(peer));
        self.has_crashed = true;
        self.step = None;
        self.disturb(now.at);
        self.flush_playback();
    }

    fn begin_step(&mut self, at: Micros, peer: NodeId, received: Option<&Rc<Message>>) {
        let goes_on = |step: &Step| step.peer == peer && at <= step.at.after(LONGEST_STEP);
        let is_new = received.is_some() || !self.step.as_ref().is_some_and(goes_on);
        if is_new {
            self.step = Some(Step { peer, at });
        }
        if let Some(journal) = &mut self.observer.monitor.journal {
            journal.now = at;
            if is_new {
                journal.begin_step(at, peer.into(), received);
            }
        }
    }

    fn observe(&mut self, now: ReplayMoment<'_>, peer: NodeId, observation: Observation) {
        let findings = self.observer.monitor.observe(now.at, peer, vec![observation]);
        self.take_findings(now, findings, self.peers[peer.index()].length_at_crash);
    }

    /// A Raft may load its state after `Make` has returned, but not after it has begun to talk.
    fn check_loaded(&mut self, now: ReplayMoment<'_>, peer: NodeId) {
        let own = &mut self.peers[peer.index()];
        if own.has_state && !own.is_loaded {
            own.is_loaded = true;
            self.observe(now, peer, Observation::Loaded);
        }
    }

    /// A save only counts once the peer could have crashed with it, since a second one may follow at once.
    fn check_save(&mut self, now: ReplayMoment<'_>, peer: NodeId) {
        if self.peers[peer.index()].saved_at.take_if(|at| at.after(LONGEST_STEP) < now.at).is_some() {
            self.observe(now, peer, Observation::Waits);
        }
    }

    pub fn take_report(&mut self, now: ReplayMoment<'_>, peer: NodeId, report: Report, body: Option<&Json>) {
        self.begin_step(now.at, peer, None);
        self.check_save(now, peer);
        if matches!(report, Report::Call { .. }) {
            self.check_loaded(now, peer);
        }
        self.read_report(now, peer, &report);

        let own = &self.peers[peer.index()];
        let length_before =
            if own.is_loaded { self.observer.monitor.state(peer).log.len() } else { own.length_at_crash };
        let delivered = match report {
            Report::Boots { snapshot: index } => index.max(0),
            Report::Applied { index, .. } | Report::Installed { index, was_asked: true, .. } => index,
            Report::Installed { index, .. } => index.max(own.delivered),
            _ => own.delivered,
        };
        let known_leads = self.observer.monitor.leads.firsts().len();
        let (mut findings, message) = self.lab.take(now.at, peer, report, "", &mut self.observer);
        let new_leads = self.observer.monitor.leads.firsts()[known_leads..].to_vec();
        for lead in &new_leads {
            self.mark_in_journal(lead);
        }

        if let Some(message) = message {
            findings.append(&mut self.lab.route(now.at, peer, &message).findings);
            self.take_findings(now, findings, length_before);
            let needs_body = self.playback.is_some() || self.observer.monitor.journal.is_some();
            self.send(now, peer, Message { body: body.filter(|_| needs_body).map(to_json), ..message });
        } else {
            self.take_findings(now, findings, length_before);
        }
        self.peers[peer.index()].delivered = delivered;

        let state = self.observer.monitor.state(peer);
        if let Some(term) = state.term {
            self.waiting.saw_term(peer, term);
            self.waiting.saw_role(peer, term, state.leads);
        }
        self.flush_playback();
        self.limit_journal();
    }

    /// Notes what a report says beyond the monitor's rules.
    fn read_report(&mut self, now: ReplayMoment<'_>, peer: NodeId, report: &Report) {
        let process = &self.lab.inspector.processes[peer.index()];
        self.origins.take(now.at, peer, report, |place| process.line(place));
        let other = match *report {
            Report::Call { to, .. } | Report::Reply { to, .. } => self.peer(to),
            _ => None,
        };
        if self.waiting.is_examined(now.at, NodeSet::from_iter(other.into_iter().chain([peer]))) {
            self.waiting.slowness.take(peer, report, process);
        }
        match *report {
            Report::State { .. } => self.peers[peer.index()].has_state = true,
            Report::Boots { snapshot: ..0 } | Report::Installed { holds: ..0, .. } => {
                self.survey.has_unknown_snapshots = true;
            }
            Report::Saved { snapshot, place } => {
                self.survey.has_unknown_snapshots |= snapshot < 0;
                self.peers[peer.index()].saved_at = Some(now.at);
                // A restarted peer also saves its old snapshot again, from any line.
                if snapshot != 0 && (self.in_snapshot.is_some() || self.saves_snapshot_at.is_none()) {
                    self.saves_snapshot_at = process.line(place);
                }
            }
            Report::Snapshot { index, returned } => self.in_snapshot = (!returned).then_some((peer, index)),
            Report::Blocked { ref goroutines } => {
                self.peers[peer.index()].goroutines =
                    goroutines.iter().map(|one| (one.id, one.goroutine.clone())).collect();
            }
            Report::Started { ref command, index, leads: true, .. } => {
                self.started(now, peer, command, index);
            }
            Report::Applied { index, ref command, .. } => {
                let value = number_of(command);
                if let Some(accepted) = self.waiting.accepted.iter_mut().rfind(|one| Some(one.value) == value)
                {
                    accepted.applied_at.get_or_insert(index);
                }
                if now.is_shown {
                    let applied = index.max(0).unsigned_abs();
                    self.show(|names| ProgramEvent::Applied {
                        at: now.at.0,
                        member: names.of(peer).into(),
                        applied,
                    });
                }
            }
            _ => {}
        }
    }

    fn started(&mut self, now: ReplayMoment<'_>, peer: NodeId, command: &str, index: i64) {
        const MAX_TRIES: usize = 100;
        let Some(value) = number_of(command) else { return };
        let label = self.lab.inspector.label(value);
        if now.is_shown && self.playback.is_some() {
            let text = format!("Start({label}) returns index {index}.");
            self.note(now.at, "client", Some(peer), &text);
        }
        let Symptom::NoAgreement { command: Some(awaited) } = now.symptom else { return };
        let accepted = &mut self.waiting.accepted;
        let is_cut_copy = label.split_once('…').is_some_and(|(start, _)| awaited.starts_with(start));
        if *awaited == label || is_cut_copy {
            if accepted.len() == MAX_TRIES {
                accepted.remove(0);
            }
            accepted.push(Accepted { at: now.at, peer, index, value, applied_at: None });
        } else if accepted.last().is_some_and(|last| last.applied_at.is_some()) {
            // The test has moved on, so it will fail at a later use of the same command.
            accepted.clear();
        }
    }

    /// Whether the finding is about a command that goes on as if an old snapshot had not been sent.
    fn skips_old_snapshot(&self, finding: &Finding) -> bool {
        let (Kind::ApplyOutOfOrder { index, .. }, Some(Address::Replica(peer))) =
            (&finding.kind, finding.process)
        else {
            return false;
        };
        let follows_snapshot =
            finding.earlier.as_ref().is_some_and(|earlier| earlier.what == Explanation::SentSnapshot);
        follows_snapshot && *index == self.peers[peer.index()].delivered.saturating_add(1)
    }

    /// Several peers may have applied the other command. The monitor names the first, and the test any of them.
    fn name_same_peer_as_test(&self, finding: &mut Finding, symptom: &Symptom) {
        let Symptom::CommandsDiffer { index, servers: Some((applier, compared)) } = *symptom else { return };
        let peer_of = |server: i64| self.peer(u8::try_from(server).ok()?);

        if let Kind::ApplyDiffers { index: own, other, .. } = &mut finding.kind
            && *own == index
            && finding.process == peer_of(applier).map(Address::Replica)
            && let Some(named) = peer_of(compared)
        {
            *other = named;
        }
    }

    fn take_findings(&mut self, now: ReplayMoment<'_>, findings: Vec<Finding>, length_before: usize) {
        for finding in findings {
            // A service may change its commands after `Start`. Raft's own tests do not, and wait for that very command.
            let awaits_command = matches!(now.symptom, Symptom::NoAgreement { .. });
            if matches!(finding.kind, Kind::AppliesOtherCommand { .. }) && !awaits_command {
                continue;
            }
            // Many services ignore such a snapshot. If one goes back instead, the service's own checks report the harm.
            if now.has_service && self.skips_old_snapshot(&finding) {
                self.after_old_snapshot.get_or_insert(finding);
                continue;
            }

            let mut finding = self.observer.monitor.explain(finding);
            if let Kind::ApplyDiffers { command, theirs, .. } = &mut finding.kind {
                for name in [command, theirs] {
                    if let Some(value) = number_of(name) {
                        *name = self.lab.inspector.label(value);
                    }
                }
            }
            self.name_same_peer_as_test(&mut finding, now.symptom);

            let needs_snapshots = matches!(
                finding.kind,
                Kind::ApplyOutOfOrder { .. } | Kind::WrongSnapshot { .. } | Kind::SnapshotLost { .. }
            );
            let seen = Seen::new(finding, length_before, &self.observer.monitor, &self.observer.names);
            if needs_snapshots && self.survey.has_unknown_snapshots && !seen.matches(now.symptom) {
                continue;
            }
            self.mark_in_journal(&seen.finding);
            self.findings.add(seen, now.symptom);
        }
    }

    /// The finding of the nth report has the number 2n in the journal, and its consequence 2n + 1.
    fn mark_in_journal(&mut self, finding: &Finding) {
        let Some(process) = finding.process else { return };
        for (nth, wanted) in self.wanted.iter_mut().enumerate() {
            if wanted.finding == *finding && !wanted.is_found {
                wanted.is_found = true;
                self.observer.monitor.note(process, || Happening::Found(2 * nth));
            } else if wanted.consequence.as_ref() == Some(finding) {
                self.observer.monitor.note(process, || Happening::Found(2 * nth + 1));
            }
        }
    }

    fn limit_journal(&mut self) {
        let Some(journal) = &self.observer.monitor.journal else { return };
        if !self.journal_size.is_too_large(journal) {
            return;
        }
        self.take_evidence(false);
        if self.wanted.iter().all(|wanted| wanted.evidence.is_some()) {
            self.observer.monitor.journal = None;
        } else if let Some(journal) = &mut self.observer.monitor.journal {
            self.journal_size.shrink(journal);
            self.is_journal_cut = true;
        }
    }

    /// Takes the evidence of the findings whose time has passed.
    pub fn take_evidence(&mut self, is_end: bool) {
        let mut all = std::mem::take(&mut self.wanted);
        if let Some(journal) = self.observer.monitor.journal.as_ref().filter(|all| !all.records.is_empty()) {
            let (names, visibility) = (&self.observer.names, &self.observer.monitor.visibility);
            let past = Past { records: &journal.records, names, visibility, reader: self };
            for (nth, wanted) in all.iter_mut().enumerate() {
                if wanted.evidence.is_none() && (is_end || wanted.finding.at < journal.now) {
                    let own = Numbered { finding: &wanted.finding, number: Some(2 * nth) };
                    let consequence = wanted
                        .consequence
                        .as_ref()
                        .map(|finding| Numbered { finding, number: Some(2 * nth + 1) });
                    let evidence = Evidence::of(&past, own, consequence);
                    wanted.evidence = Some(to_json(&evidence));
                    wanted.traced = evidence.traced;
                    wanted.lost_at = evidence.lost_at;
                }
            }
        }
        self.wanted = all;
    }

    /// The recorder of a `Run` stops when it is full, but here the end matters most. So each one is used only once.
    fn flush_playback(&mut self) {
        let Some(recorder) = &mut self.observer.tracer.recorder else { return };
        if recorder.has_events() {
            for event in std::mem::take(recorder).take() {
                self.show(|_| event);
            }
        }
    }

    pub fn hold(&mut self, at: Micros, peer: NodeId, held: &HeldLock) {
        let process = &self.lab.inspector.processes[peer.index()];
        let goroutines = &self.peers[peer.index()].goroutines;
        self.holds.extend(LongHold::new(at, peer, held, goroutines, |place| process.line(place)));
    }

    /// Returns the message's id in the playback.
    fn show_message(
        &mut self,
        now: ReplayMoment<'_>,
        from: Address,
        to: Address,
        message: &Message,
    ) -> Option<u64> {
        self.playback.as_ref().filter(|_| now.is_shown)?;
        self.shown_messages += 1;
        let id = self.shown_messages;
        self.show(|names| ProgramEvent::Send {
            at: now.at.0,
            id,
            from: names.of(from).into(),
            to: names.of(to).into(),
            name: message.name.clone(),
            arrives: now.at.after(SHOWN_FLIGHT).0,
            rpc: ShownRpc::of(from, to, message),
            body: message.body.clone().unwrap_or_else(|| "{}".into()),
            place: message.place.as_deref().cloned(),
        });
        Some(id)
    }

    fn send(&mut self, now: ReplayMoment<'_>, from: NodeId, message: Message) {
        let (&[Address::Replica(to)], Some(call)) = (&message.receivers[..], message.rpc.call) else {
            return;
        };
        let message = Rc::new(message);
        self.observer.monitor.note(from, || Happening::Sends(Rc::clone(&message)));
        self.observer.monitor.trail.take_message(from, &message);
        self.waiting.take_message(now.at, from, &message.rpc, self.connected);
        if self.waiting.is_examined(now.at, NodeSet::only(from)) {
            self.observer.activity.add(now.at, from, &message);
        }
        if message.rpc.is_response {
            self.reply(now, call, message);
        } else {
            self.open_call(now, call, from.into(), to, message);
        }
    }

    fn open_call(
        &mut self,
        now: ReplayMoment<'_>,
        call: u64,
        caller: Address,
        callee: NodeId,
        request: Rc<Message>,
    ) {
        let shown = self.show_message(now, caller, callee.into(), &request);
        self.calls.insert(call, OpenCall { caller, callee, request, reply: None, shown });
    }

    fn reply(&mut self, now: ReplayMoment<'_>, call: u64, reply: Rc<Message>) {
        let Some(open) = self.calls.remove(&call) else { return };
        let shown = self.show_message(now, open.callee.into(), open.caller, &reply);
        self.calls.insert(call, OpenCall { reply: Some(reply), shown, ..open });
    }

    pub fn request_service(&mut self, now: ReplayMoment<'_>, peer: NodeId, request: &ServiceRequest) {
        let name = request.method.rsplit('.').next().unwrap_or_default();
        let message = Message {
            body: Some(to_json(&request.args)),
            place: request.line.clone().map(Rc::new),
            ..Message::new(name, "")
        };
        self.open_call(now, request.call, CLERKS, peer, Rc::new(message));
    }

    pub fn answer_service(&mut self, now: ReplayMoment<'_>, call: u64, reply: &Json) {
        let Some(open) = self.calls.get(&call) else { return };
        let name = format!("{}Reply", open.request.name);
        self.reply(now, call, Rc::new(Message { body: Some(to_json(reply)), ..Message::new(name, "") }));
    }

    pub fn has_call(&self, call: u64) -> bool {
        self.calls.contains_key(&call)
    }

    /// The handler begins.
    pub fn handle(&mut self, now: ReplayMoment<'_>, call: u64) {
        let Some(open) = self.calls.get_mut(&call) else { return };
        let (callee, shown, is_of_raft) = (open.callee, open.shown.take(), open.caller != CLERKS);
        let request = Rc::clone(&open.request);
        self.origins.last_requests.insert(callee, request.place.clone());
        if let Some(id) = shown {
            self.show(|_| ProgramEvent::Receive { at: now.at.0, id });
        }
        if is_of_raft && self.running.contains(callee) {
            self.begin_step(now.at, callee, None);
            self.check_loaded(now, callee);
            self.begin_step(now.at, callee, Some(&request));
        }
    }

    /// `Call` returns true. The caller may be an instance that was killed since.
    pub fn returned(&mut self, at: Micros, call: u64, is_caller_alive: bool) {
        let Some(open) = self.calls.remove(&call) else { return };
        if let Some(id) = open.shown {
            self.show(|_| ProgramEvent::Receive { at: at.0, id });
        }
        if let (Address::Replica(caller), Some(reply), true) = (open.caller, open.reply, is_caller_alive) {
            self.begin_step(at, caller, Some(&reply));
            if let Some(request_term) = open.request.rpc.term.filter(|_| open.request.rpc.is_from_leader()) {
                // No rule looks at this, so it gives no finding.
                let observation = Observation::GetsReply { from: open.callee, request_term };
                self.observer.monitor.observe(at, caller, vec![observation]);
            }
        }
    }

    pub fn lose(&mut self, at: Micros, call: u64, why: DropReason) {
        if let Some(id) = self.calls.remove(&call).and_then(|open| open.shown) {
            self.show(|_| ProgramEvent::Lose { at: at.0, id, why });
        }
    }

    /// The messages that are still on their way must not look delivered.
    pub fn end(&mut self, at: Micros) {
        self.advance(at);
        for id in std::mem::take(&mut self.calls).into_values().filter_map(|open| open.shown) {
            self.show(|_| ProgramEvent::Delay { at: at.0, id, arrives: at.after(SHOWN_FLIGHT).0 });
        }
        self.take_evidence(true);
    }
}
