//! Sees what passes between processes and their protocol, in virtual or real time. It feeds the monitor, keeps the
//! findings and adds both to the playback.

use std::rc::Rc;

use crate::engine::message::{Answer, Content, Datagram, Message, Names};
use crate::engine::playback::{DropReason, ProgramEvent};
use crate::engine::process::SourceLocation;
use crate::engine::tracer::Tracer;
use crate::observe::activity::Activity;
use crate::observe::journal::Happening;
use crate::observe::naming::deciding_line;
use crate::observe::observation::Observation;
use crate::observe::visibility::Visibility;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::title::Title;
use crate::rules::bugs::{self, Bug};
use crate::rules::clients::{check_read, explain_value};
use crate::rules::finding::{Finding, Kind};
use crate::rules::list::MonitorRule;
use crate::rules::monitor::Monitor;
use crate::sim::Address;

use super::routed::{ProtocolError, Routed};

pub struct Observer {
    pub names: Names,
    pub tracer: Tracer,
    pub monitor: Monitor,
    /// The first finding of each title, in the order of time. Errors count for each process.
    findings: Vec<(Title, Finding)>,
    /// The same findings, sorted into bugs.
    pub bugs: Vec<Bug>,
    pub down: NodeSet,
    pub activity: Activity,
}

impl Observer {
    pub fn new(names: Names, visibility: Visibility, records: bool) -> Self {
        let (tracer, monitor) =
            (Tracer::new(names.clone(), records), Monitor::new(names.replicas.len(), visibility));
        Self {
            names,
            tracer,
            monitor,
            findings: Vec::new(),
            bugs: Vec::new(),
            down: NodeSet::default(),
            activity: Activity::default(),
        }
    }

    pub fn findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().map(|(_, finding)| finding)
    }

    pub fn first_finding(&self) -> Option<&Finding> {
        self.findings().next()
    }

    pub fn observe(&mut self, at: Micros, replica: NodeId, observations: Vec<Observation>) {
        for finding in self.monitor.observe(at, replica, observations) {
            self.found(finding);
        }
    }

    pub fn found(&mut self, finding: Finding) {
        let finding = self.monitor.explain(finding);
        let report = finding.report(&self.names);
        let (at, text, place, title) = (report.at, report.text, report.place, report.name);
        let failed = report.replica.filter(|_| title == Title::Error);
        let is_same = |(known, first): &(Title, Finding)| {
            *known == title && (failed.is_none() || first.process == finding.process)
        };
        if !self.findings.iter().any(is_same) {
            let is_own_bug = bugs::add(&mut self.bugs, finding.clone());
            if is_own_bug
                && bugs::may_follow_damaged_log(&finding.kind)
                && let Some(bug) = self.bugs.last_mut()
            {
                bug.log_lost_at.clone_from(&self.monitor.trail.log_lost_at);
            }
            // The stage must not point at correct code that only follows an earlier bug.
            if is_own_bug || !finding.kind.is_cause() {
                self.tracer.record(|names| {
                    let name = failed.map_or_else(|| title.text().into(), |name| format!("Error in {name}"));
                    // In a playback, a client is no member.
                    let replicas = finding.processes().filter(|one| matches!(one, Address::Replica(_)));
                    let members = replicas.map(|replica| names.of(replica).into()).collect();
                    ProgramEvent::Violation { at, name, members, text, place }
                });
            }
            if let Some(process) = finding
                .process
                .filter(|_| self.monitor.journal.as_ref().is_some_and(|journal| journal.now == finding.at))
            {
                self.monitor.note(process, || Happening::Found(self.findings.len()));
            }
            self.findings.push((title, finding));
        } else if title == Title::Error && place.is_some() {
            self.tracer.record(|_| ProgramEvent::Note { at, kind: "violation", member: failed, text, place });
        }
    }

    /// A replica has sent a message, which may start one needless election too many.
    pub fn watch_heartbeats(&mut self, at: Micros, from: NodeId, message: &Message) {
        if self.monitor.heartbeats.take(at, from, message)
            && MonitorRule::Progress.is_on(&self.monitor.visibility)
        {
            self.found(Finding::new(at, from, Kind::NeedlessElections, deciding_line(message)));
        }
    }

    pub fn printed(&mut self, at: Micros, process: Address, text: String, place: Option<SourceLocation>) {
        let member = |names: &Names| Some(names.of(process).into());
        self.tracer.record(|names| ProgramEvent::Note {
            at: at.0,
            kind: "output",
            member: member(names),
            text,
            place,
        });
    }

    pub fn crashed(&mut self, at: Micros, replica: NodeId) {
        self.down.insert(replica);
        self.monitor.crashed(replica);
        self.monitor.journal.iter_mut().for_each(|journal| journal.crashed(at, replica));
        self.tracer.record(|names| ProgramEvent::Crash { at: at.0, member: names.of(replica).into() });
    }

    pub fn restarted(&mut self, at: Micros, replica: NodeId) {
        self.down = self.down.without(NodeSet::only(replica));
        self.tracer.record(|names| ProgramEvent::Restart { at: at.0, member: names.of(replica).into() });
    }

    /// Why the protocol did not pass a datagram on, if it did not. `side` is one side of its partition.
    pub fn drop_reason(&self, datagram: &Datagram, routed: &Routed, side: NodeSet) -> Option<DropReason> {
        let (Address::Replica(from), Address::Replica(to)) = (datagram.from, datagram.to) else {
            return None;
        };
        if routed.passed.contains(to) {
            None
        } else if side.contains(from) != side.contains(to) {
            Some(DropReason::Cut)
        } else {
            Some(if self.down.contains(to) { DropReason::Down } else { DropReason::Lost })
        }
    }

    /// A client sends a request.
    pub fn asked(
        &mut self,
        at: Micros,
        arrives: Micros,
        to: NodeId,
        message: &Rc<Message>,
    ) -> Option<Datagram> {
        let (Some(Address::Client(client)), Content::Request(request)) = (message.sender, &message.content)
        else {
            return None;
        };
        if let Some(id) = self.monitor.history.ask(at, client, to, message.request.as_ref()?, request) {
            let (op, key, value) = (request.op(), request.key.clone(), request.value.clone());
            self.tracer.record(|names| ProgramEvent::Request {
                at: at.0,
                id,
                client: names.of(client).into(),
                op,
                key,
                value,
                expected: None,
                version: None,
                call: (message.name != op).then(|| message.name.clone()),
            });
        }
        Some(self.tracer.post(at, arrives, client.into(), to.into(), message))
    }

    /// The protocol has read a replica's message.
    pub fn routed(&mut self, at: Micros, from: NodeId, message: &Message, routed: &Routed) {
        if let Some(ProtocolError::Malformed(why)) = &routed.error {
            return self.found(Finding::new(at, from, Kind::Incorrect(why.clone()), None));
        }
        let (&[Address::Client(client)], Content::Answer(answer), Some(request)) =
            (&message.receivers[..], &message.content, &message.request)
        else {
            return;
        };
        let history = &mut self.monitor.history;
        let Some(id) = history.answer(at, client, request, answer, !routed.requests.is_empty()) else {
            return;
        };
        let (outcome, value) = match answer {
            Answer::Ok(value) => {
                ("ok", history.operations()[id].request.value.is_none().then(|| value.clone()))
            }
            _ => ("fail", None),
        };
        self.tracer.record(|names| ProgramEvent::Answer {
            at: at.0,
            id,
            outcome,
            from: names.of(from).into(),
            value,
            version: None,
            error: None,
        });
        let Monitor { history, visibility, .. } = &self.monitor;
        let get = &history.operations()[id];
        let unexpected = routed.error.as_ref().and_then(|_| explain_value(history, get));
        let stale = || MonitorRule::ReadFresh.is_on(visibility).then(|| check_read(history, get)).flatten();
        if let Some(kind) = unexpected {
            self.found(Finding::new(at, from, kind, message.place.clone()));
        } else if let Some(kind) = stale() {
            self.found(Finding::new(at, from, kind, deciding_line(message)));
        }
    }
}
