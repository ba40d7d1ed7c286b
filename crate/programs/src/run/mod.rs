//! Runs processes of a program in virtual time: one loop over datagrams, timers and the protocol's adapter.
//!
//! The run does no I/O. [`Run::next`] says which process is to step, and [`Run::took`] takes what that step did. One
//! process works at a time, and work takes no time. The same program, setup and actions give the same run.

pub mod adapter;
pub mod evidence;
pub mod observer;
pub mod recovery;
pub mod routed;
pub mod stall;
#[cfg(test)]
mod tests;

use std::any::Any;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::HostFault;
use crate::sim::{self, Address, Cs3700Event, Target};

use super::engine::action::{Action, get, put};
use super::engine::client_action::ClientAction;
use super::engine::message::{Content, Datagram, Message};
use super::engine::network::{Flight, Network};
use super::engine::playback::{DropReason, ProgramEvent};
use super::engine::process::{Cause, Failure, Output, ProcessCall, ProcessStep};
use super::engine::processes::{Begun, Processes};
use super::engine::traffic::STORM;
use super::engine::work::{Excess, Work};
use super::observe::journal::Happening;
use super::rules::finding::{Finding, Kind};

use adapter::{Adapter, Baseline, Stepped};
use observer::Observer;
use recovery::Recovery;
use routed::{Notice, Routed};

/// What decides a run, apart from the program, the protocol and the actions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct RunSetup {
    /// The text of a test file. Its `replicas` is the size of the cluster in every protocol.
    pub test: String,
    pub seed: u64,
    /// How long a datagram travels, in µs, if not as long as the protocol has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hop: Option<u32>,
    /// Turns on the rules that need the program's variables. None during the baseline run, which finds them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub baseline: Option<Baseline>,
}

pub struct Sent {
    pub from: Address,
    pub message: Rc<Message>,
}

pub struct Run {
    pub adapter: Box<dyn Adapter>,
    pub observer: Observer,
    /// None while the protocol's own clients and tests decide when the run ends.
    pub recovery: Option<Recovery>,
    pub processes: Processes,
    pub network: Network,
    pub now: Micros,
    pub is_over: bool,
    pub limit: Work,
    /// Why the run was ended early, if the program has used up its work.
    pub excess: Option<Excess>,
    /// Whether a process has ended by itself.
    pub has_exited: bool,
    /// Whether a restarted process has read what an earlier one wrote.
    pub reads_back: bool,
    /// When the last action other than a request was done.
    pub disturbed: Micros,
    /// The messages since someone last emptied this list; none if nobody does.
    pub sent: Option<Vec<Sent>>,
    adapter_due: Micros,
    notices: VecDeque<Notice>,
    work: Work,
    /// The process that the driver is stepping, and the message that it got.
    stepping: Option<(Address, Option<Rc<Message>>)>,
    /// A request that is to arrive a second time.
    repeat: Option<Datagram>,
    /// Whether each repeated request was answered. Its client only gets the first answer.
    repeated: BTreeMap<String, bool>,
}

impl Run {
    /// `hop` is the protocol's own. The first `client_processes` clients are processes; the adapter plays the others.
    pub fn new(
        adapter: impl Adapter,
        observer: Observer,
        setup: &RunSetup,
        hop: Micros,
        client_processes: u8,
    ) -> Self {
        let (replicas, records) = (observer.names.replicas.len() as u8, observer.tracer.recorder.is_some());
        Self {
            adapter: Box::new(adapter),
            observer,
            recovery: None,
            processes: Processes::new(replicas, client_processes, setup.seed, records),
            network: Network::new(setup.hop.map_or(hop, |hop| Micros(hop.max(1).into())), setup.seed),
            now: Micros::ZERO,
            is_over: false,
            limit: Work::UNLIMITED,
            excess: None,
            has_exited: false,
            reads_back: false,
            disturbed: Micros::ZERO,
            sent: None,
            adapter_due: Micros::ZERO,
            notices: VecDeque::new(),
            work: Work::default(),
            stepping: None,
            repeat: None,
            repeated: BTreeMap::new(),
        }
    }

    /// The adapter, if it has this type. A protocol's own code gets at its own state this way.
    pub fn adapter_as<A: Adapter>(&self) -> Option<&A> {
        (self.adapter.as_ref() as &dyn Any).downcast_ref()
    }

    pub fn adapter_as_mut<A: Adapter>(&mut self) -> Option<&mut A> {
        (self.adapter.as_mut() as &mut dyn Any).downcast_mut()
    }

    /// When the recovery begins; none in free play.
    pub fn faults_end(&self) -> Option<Micros> {
        self.recovery.as_ref()?.faults_end
    }

    /// Ends the faults now, and not at the time that was planned.
    pub fn begin_recovery(&mut self) {
        if let Some(recovery) = &mut self.recovery {
            *recovery = Recovery::new(recovery.plan, Some(self.now));
        }
    }

    pub const fn steps(&self) -> u64 {
        self.work.steps
    }

    /// The finding of a run that has sent too many messages. Its line sends the most frequent request.
    pub fn storm(&self) -> Option<Finding> {
        let tracer = &self.observer.tracer;
        if tracer.datagrams < STORM {
            return None;
        }
        let mut busiest = tracer.traffic.busiest()?;
        let (request, place) = self.observer.monitor.trail.storm().unzip();
        busiest.marked_request = request.map(String::from);
        Some(Finding { place, ..Finding::of_cluster(self.now, Kind::Storm(busiest)) })
    }

    /// When something is next due.
    pub fn next_due(&self) -> Micros {
        let next_round = self.recovery.as_ref().map_or(Micros::NEVER, |recovery| recovery.next_round);
        let next =
            self.processes.next_wake().min(self.network.next_due()).min(self.adapter_due).min(next_round);
        if self.is_over { Micros::NEVER } else { next.max(self.now) }
    }

    /// Runs what is due by `to`, until the driver is needed. None once it is there, or if `pauses` says so between two
    /// moments.
    pub fn next(&mut self, to: Micros, pauses: impl Fn(&Self) -> bool) -> Option<ProcessCall> {
        loop {
            if let Some(kill) = self.processes.kills.pop_front() {
                return Some(kill);
            }
            let due = self.next_due();
            let call = if let Some(request) = self.repeat.take() {
                self.deliver_again(&request)
            } else if self.is_over {
                return None;
            } else if let Some(Notice { to, message }) =
                self.notices.pop_front().or_else(|| self.adapter.next_notice())
            {
                let has_started = self.processes.get(to).is_some_and(|process| process.has_started);
                has_started.then(|| self.begin_step(to, Some(message))).flatten()
            } else if due > to {
                self.now = self.now.max(to);
                return None;
            } else if due > self.now && pauses(self) {
                return None;
            } else {
                self.now = due;
                self.do_next()
            };
            if call.is_some() {
                return call;
            }
        }
    }

    /// Takes the step that [`Run::next`] has asked for.
    pub fn took(&mut self, step: ProcessStep) {
        let Some((id, received)) = self.stepping.take() else { return };
        self.excess = self.work.add(&step, &self.limit);
        if self.excess.is_some() {
            (self.is_over, self.repeat) = (true, None);
        } else {
            self.finish_step(id, received.as_ref(), step);
        }
    }

    fn is_up(&self, id: NodeId) -> bool {
        !self.observer.down.contains(id)
    }

    /// Free play may last long enough for that many messages, and a run without a recovery has its own limit.
    fn ends_storms(&self) -> bool {
        self.faults_end().is_some() && !self.adapter.has_busy_clients()
    }

    fn do_next(&mut self) -> Option<ProcessCall> {
        self.adapter.waited(self.now, &mut self.observer);
        let is_recovering = self.recovery.as_ref().is_some_and(|recovery| recovery.has_begun(self.now));
        if let Some(probe) = self.adapter.probe().filter(|_| is_recovering) {
            probe.end_own_faults();
        }
        if self.network.next_due() <= self.now {
            let flight = self.network.take_next()?;
            self.arrive(flight)
        } else if let Some(process) = self.processes.first_due(self.now) {
            self.begin_step(process, None)
        } else {
            self.tick();
            None
        }
    }

    fn arrive(&mut self, flight: Flight) -> Option<ProcessCall> {
        let Datagram { id, from, to, .. } = flight.datagram;
        let (now, has_started) = (self.now, self.processes.get(to).map(|process| process.has_started));
        let dropped = flight.dropped.or(match (from, has_started) {
            _ if !flight.was_held && self.network.is_cut(&flight.datagram) => Some(DropReason::Cut),
            (_, Some(false)) => Some(DropReason::Down),
            // The clients that an adapter plays have closed the socket of a dead replica.
            (Address::Replica(from), None) if !self.is_up(from) => Some(DropReason::Lost),
            _ => None,
        });
        if dropped.is_none() && self.processes.is_paused(to) {
            self.network.keep_unread(flight.datagram);
            return None;
        }
        let (dropped, datagram) = (self.adapter.arrives(now, &flight, dropped), flight.datagram);
        if let Some(why) = dropped {
            self.observer.tracer.record(|_| ProgramEvent::Lose { at: now.0, id, why });
            return None;
        }
        self.observer.tracer.record(|_| ProgramEvent::Receive { at: now.0, id });
        match (from, to) {
            (Address::Replica(from), _) if has_started.is_none() => {
                let routed = self.adapter.route(now, from, &datagram.message);
                self.observer.routed(now, from, &datagram.message, &routed);
                self.follow(routed, false);
            }
            (Address::Client(_), Address::Replica(to))
                if self.network.duplicates() && self.adapter.wants_repeats(to) =>
            {
                self.repeated.extend(datagram.message.request.clone().map(|request| (request, false)));
                self.repeat = Some(datagram.clone());
            }
            (Address::Replica(from), Address::Replica(to)) if self.recovery.is_some() => {
                self.observer.monitor.trail.take_arrival(now, from, to, &datagram.message.rpc);
            }
            _ => {}
        }
        self.begin_step(to, Some(datagram.message))
    }

    fn deliver_again(&mut self, request: &Datagram) -> Option<ProcessCall> {
        self.processes.get(request.to).filter(|process| process.has_started)?;
        let (now, tracer) = (self.now, &mut self.observer.tracer);
        let Datagram { id, to, message, .. } =
            tracer.post(now, now, request.from, request.to, &request.message);
        tracer.record(|_| ProgramEvent::Receive { at: now.0, id });
        self.begin_step(to, Some(message))
    }

    fn begin_step(&mut self, process: Address, received: Option<Rc<Message>>) -> Option<ProcessCall> {
        let adapted = received.as_ref().and_then(|message| self.adapter.text_for(process, message));
        let text = adapted.as_deref().or(received.as_ref().map(|message| message.text.as_str()));
        match self.processes.begin_step(process, self.now, text)? {
            Begun::ByDriver(call) => {
                self.stepping = Some((process, received));
                Some(call)
            }
            Begun::Done(step) => {
                self.finish_step(process, received.as_ref(), step);
                None
            }
        }
    }

    fn finish_step(&mut self, process: Address, received: Option<&Rc<Message>>, mut step: ProcessStep) {
        self.processes.get(process).into_iter().for_each(|process| process.wake = step.wake());
        if let Some(journal) = &mut self.observer.monitor.journal {
            journal.begin_step(self.now, process, received);
        }
        let has_printed = step.output.iter().any(|output| matches!(output, Output::Print { .. }));
        let read = |output: &mut Output| match output {
            Output::Send { datagram, place } if !datagram.is_empty() => {
                Some(Rc::new(Message { place: place.take().map(Rc::new), ..self.adapter.read(datagram) }))
            }
            _ => None,
        };
        let sent: Vec<Rc<Message>> = step.output.iter_mut().filter_map(read).collect();
        let stepped = Stepped {
            at: self.now,
            process,
            received,
            sent: &sent,
            output: &[],
            sent_before_sync: step.sent_before_sync(),
            wake: step.wake(),
        };
        self.adapter.before_sending(&Stepped { output: &step.output, ..stepped }, &mut self.observer);
        let mut messages = sent.iter();
        for output in step.output {
            if self.is_over || self.processes.get(process).is_some_and(|process| !process.has_started) {
                break;
            }
            let message = match output {
                Output::Send { datagram, .. } if !datagram.is_empty() => messages.next().cloned(),
                Output::Report { text } => {
                    self.adapter.report(self.now, process, &text, &mut self.observer).map(Rc::new)
                }
                other => {
                    self.carry_out(process, other);
                    None
                }
            };
            if let Some(message) = message {
                let in_process = message.sender.filter(|_| self.processes.clients_share_one);
                self.send(in_process.unwrap_or(process), message);
            }
        }
        self.adapter.after_sending(&stepped, &mut self.observer);
        if let Some(storm) = self.storm().filter(|_| self.ends_storms()) {
            self.observer.found(storm);
            self.is_over = true;
        }
        // A grader that reads the output of its replicas wakes up, too.
        if has_printed {
            self.tick();
        }
    }

    fn carry_out(&mut self, process: Address, output: Output) {
        let now = self.now;
        match output {
            Output::Variables { changes, place } => self.observer.tracer.record(|names| {
                ProgramEvent::Variables { at: now.0, member: names.of(process).into(), changes, place }
            }),
            Output::Print { line, place } => self.observer.printed(now, process, line, place),
            Output::Report { .. } | Output::Synced => {}
            Output::ReadsBack => self.reads_back = true,
            Output::Error(failure) => self.observer.found(Finding::failed(now, process, failure)),
            Output::Exit(failure) => {
                // The other processes may share that memory, or would take as much again.
                self.is_over |= failure.cause == Some(Cause::Memory);
                self.has_exited = true;
                self.end(process, Finding::failed(now, process, failure));
            }
            Output::Send { .. } => {
                let failure = Failure::of("sends a datagram that is empty or not UTF-8");
                self.end(process, Finding::failed(now, process, failure));
            }
            Output::Stuck(Failure { text, place, .. }) => {
                self.end(process, Finding::new(now, process, Kind::Stuck { text }, place.map(Rc::new)));
                // The other processes would take as long to get stuck in the same place.
                self.is_over = true;
            }
        }
    }

    fn end(&mut self, process: Address, finding: Finding) {
        self.observer.found(finding);
        let Address::Replica(id) = process else { return self.processes.kill(process, false) };
        let routed = self.adapter.ended(self.now, id);
        self.follow(routed, false);
    }

    fn send(&mut self, sender: Address, message: Rc<Message>) {
        self.observer.monitor.note(sender, || Happening::Sends(Rc::clone(&message)));
        let (now, due) = (self.now, self.now.after(self.network.hop));
        let reaches_client_process =
            matches!(message.receivers[..], [to @ Address::Client(_)] if self.processes.get(to).is_some());
        match (sender, &message.receivers[..], &message.content) {
            (Address::Replica(from), [Address::Client(_)], Content::Answer(answer))
                if !reaches_client_process =>
            {
                let due = self.adapter.arrival(answer, due);
                let answered = message.request.as_ref().and_then(|request| self.repeated.get_mut(request));
                let is_repeated = answered.is_some_and(|answered| std::mem::replace(answered, true));
                self.adapter.sends(now, from, &message, &mut self.observer);
                for datagram in self.observer.tracer.post_all(now, due, sender, &message) {
                    self.network.queue(due, datagram, is_repeated.then_some(DropReason::Lost));
                }
            }
            (Address::Replica(from), ..) if !reaches_client_process => {
                let (routed, side) = (self.adapter.route(now, from, &message), self.adapter.partition());
                self.adapter.sends(now, from, &message, &mut self.observer);
                for datagram in self.observer.tracer.post_all(now, due, sender, &message) {
                    let cut = self.network.is_cut(&datagram).then_some(DropReason::Cut);
                    let dropped = cut.or_else(|| self.observer.drop_reason(&datagram, &routed, side));
                    self.network.transmit(now, routed.delay, datagram, dropped, &mut self.observer.tracer);
                }
                self.observer.activity.add(now, from, &message);
                self.observer.watch_heartbeats(now, from, &message);
                // CS 3700 runs only need the trail for its lines, and most of them are not traced.
                if self.recovery.is_some() || message.place.is_some() {
                    let line = self.adapter.line_of(&message);
                    self.observer.monitor.trail.take_message_with_line(from, &message, &line);
                }
                self.observer.routed(now, from, &message, &routed);
                self.follow(routed, false);
            }
            // A client that is a process has the same unreliable network as the replicas.
            _ => {
                let delay = self.adapter.client_delay(&message);
                for datagram in self.observer.tracer.post_all(now, due, sender, &message) {
                    self.network.transmit(now, delay, datagram, None, &mut self.observer.tracer);
                }
            }
        }
        if let Some(sent) = &mut self.sent {
            sent.push(Sent { from: sender, message });
        }
    }

    /// Lets the recovery or the adapter do what is due.
    pub fn tick(&mut self) {
        let due = self.recovery.as_mut().filter(|recovery| recovery.next_round <= self.now);
        let mut routed = match (due, self.adapter.probe()) {
            (Some(recovery), Some(probe)) => recovery.round(self.now, probe, &mut self.observer),
            _ => self.adapter.tick(self.now, &mut self.observer),
        };
        let actions = std::mem::take(&mut routed.actions);
        self.follow(routed, false);
        for action in actions {
            drop(self.perform(&action));
            self.record_links();
        }
    }

    /// Does what the adapter asks for.
    fn follow(&mut self, routed: Routed, slow_disk: bool) {
        let (now, due) = (self.now, self.now.after(self.network.hop));
        routed.findings.into_iter().for_each(|finding| self.observer.found(finding));
        self.notices.extend(routed.notices);
        for id in routed.kill {
            self.end_pause(id);
            self.processes.kill(id.into(), slow_disk);
            self.adapter.crashed(id);
            self.observer.crashed(now, id);
        }
        self.record_links();
        for (to, request) in routed.requests {
            if let Some(datagram) = self.observer.asked(now, due, to, &request) {
                self.network.queue(due, datagram, None);
            }
        }
        self.is_over |= routed.deadline.is_none();
        self.adapter_due = routed.deadline.unwrap_or(Micros::NEVER);
    }

    fn record_links(&mut self) {
        if self.observer.tracer.recorder.is_some() {
            let (side, links) = (self.adapter.partition(), &self.network.links);
            self.observer
                .tracer
                .links(self.now, |link| side.contains(link.0) != side.contains(link.1) || links.is_cut(link));
        }
    }

    /// Does an action now. Call [`Run::next`] afterwards, for what follows from it at once.
    ///
    /// # Errors
    /// Why it cannot be done.
    pub fn act(&mut self, action: &Action) -> Result<(), String> {
        let done = if self.is_over { Err("the run is over".into()) } else { self.perform(action) };
        if !action.is_request() {
            self.disturbed = self.now;
            self.adapter.disturbed(self.now);
            if let Some(recovery) = &mut self.recovery {
                recovery.disturbed(self.now);
            }
        }
        self.record_links();
        done
    }

    fn perform(&mut self, action: &Action) -> Result<(), String> {
        match action {
            Action::Scenario(sim::Action::Host(id, fault)) => self.inject_fault(*id, *fault)?,
            Action::Scenario(action) => self.perform_as_in_scenario(action)?,
            Action::GetAfterPut { to, key } if self.observer.monitor.history.has_acknowledged_put(key) => {
                self.notify_adapter(&get(*to, key))?;
            }
            Action::GetAfterPut { .. } => return Err("no put of this key has been acknowledged".into()),
            Action::Puts { to, key, first, count } => {
                for nth in *first..first.saturating_add(*count) {
                    self.notify_adapter(&put(0, Target::Replica(*to), key, &format!("v{nth}")))?;
                }
            }
            Action::ConnectOnly { center, with } => {
                let is_cut = |&(from, to): &sim::Link| {
                    !(from == *center && with.contains(&to) || to == *center && with.contains(&from))
                };
                self.perform_as_in_scenario(&sim::Action::HealAll)?;
                self.perform_as_in_scenario(&sim::Action::Cut(
                    self.observer.names.all().links().filter(is_cut).collect(),
                ))?;
            }
            Action::Hold(links) => {
                self.network.hold(self.now, links, &mut self.observer.tracer);
                let held = self.network.held().iter();
                self.notices.extend(held.filter_map(|datagram| self.adapter.held(&datagram.message)));
            }
            Action::Release => self.network.release(self.now, &mut self.observer.tracer),
            Action::Client(action) => {
                self.adapter.act_on_client(self.now, action, &mut self.observer)?;
                if let &ClientAction::HoldRequest(client) = action {
                    self.network.hold_where(
                        self.now,
                        |one| one.from == client.into(),
                        &mut self.observer.tracer,
                    );
                }
            }
        }
        Ok(())
    }

    fn inject_fault(&mut self, id: NodeId, fault: HostFault) -> Result<(), String> {
        let (at, is_paused) = (self.now.0, self.processes.paused.contains(id));
        match fault {
            _ if !self.adapter.allows_pauses() => {
                return Err("a replica cannot be paused in this kind of run".into());
            }
            HostFault::Pause if is_paused => return Err("it is already paused".into()),
            HostFault::Pause if !self.is_up(id) => return Err("it is down".into()),
            HostFault::Pause => {
                self.processes.paused.insert(id);
                self.observer.tracer.record(|names| ProgramEvent::Pause { at, member: names.of(id).into() });
            }
            HostFault::Resume if !is_paused => return Err("it is not paused".into()),
            HostFault::Resume => {
                self.end_pause(id);
                self.observer.tracer.record(|names| ProgramEvent::Resume { at, member: names.of(id).into() });
            }
            other => {
                let name = sim::Action::Host(id, other).name();
                return Err(format!("programs do not support the action {name}"));
            }
        }
        Ok(())
    }

    fn end_pause(&mut self, id: NodeId) {
        self.processes.paused = self.processes.paused.without(NodeSet::only(id));
        self.network.deliver_unread(self.now, id.into());
    }

    fn perform_as_in_scenario(&mut self, action: &sim::Action) -> Result<(), String> {
        let all = self.observer.names.all();
        match action {
            sim::Action::Request { .. } => self.notify_adapter(action),
            sim::Action::Crash(id) | sim::Action::CrashTorn(id) => match all.without(self.observer.down) {
                up if !up.contains(*id) => Err("it is already down".into()),
                up if up.len() == 1 => Err("the grader needs at least one running replica".into()),
                _ => self.notify_adapter(action),
            },
            sim::Action::Restart(id) if self.is_up(*id) => Err("it is already up".into()),
            sim::Action::Restart(id) => {
                self.processes.get(*id).into_iter().for_each(|process| process.wake = self.now);
                self.observer.restarted(self.now, *id);
                self.notify_adapter(action)
            }
            sim::Action::Tune(change) => {
                self.network.tune(change);
                Ok(())
            }
            sim::Action::Isolate(_) | sim::Action::Cut(_) => {
                self.network.links.change_links(action, all);
                Ok(())
            }
            sim::Action::Partition(_) | sim::Action::Heal(_) | sim::Action::HealAll => {
                // The protocol can only end its own partition as a whole, so what is left of it becomes cuts.
                self.network.links.cut_off(self.adapter.partition(), all);
                self.network.links.change_links(action, all);
                self.notify_adapter(&sim::Action::Cs3700(Cs3700Event::PartEnd))
            }
            sim::Action::Message(id, handling) => {
                self.network.handle(self.now, *id, *handling, &mut self.observer.tracer)
            }
            _ if self.adapter.takes_orders() => self.notify_adapter(action),
            _ => Err(format!("programs do not support the action {}", action.name())),
        }
    }

    fn notify_adapter(&mut self, action: &sim::Action) -> Result<(), String> {
        let routed = self.adapter.act(self.now, action)?;
        self.follow(routed, matches!(action, sim::Action::CrashTorn(_)));
        Ok(())
    }
}
