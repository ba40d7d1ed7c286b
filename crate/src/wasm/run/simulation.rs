//! One run for JavaScript: the cluster, its script, its checker and its trace, without the queue.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::check::Checker;
use crate::cs3700::read_any;
use crate::measure::Meter;
use crate::predicate::check_scenario;
use crate::raft::{Event, Micros, NodeSet};
use crate::sim::{
    Action, Cluster, ClusterAction, Form, Handling, Journal, MessageId, QueueCommand, Record, RecordKind,
    Scenario, Script, Slot, TimedAction, Trace, Watcher,
};
use crate::wasm::bridge::convert::{bad, json_text, refusal, variant, whole};
use crate::wasm::bridge::handover::Handover;
use crate::wasm::bridge::packed::{self, header};
use crate::wasm::panels::faults::Cuts;
use crate::wasm::panels::predicates::Sought;
use crate::wasm::views::caption::{Caption, OwnRequest};
use crate::wasm::views::mechanisms::Recent;

use super::observer::Observer;

/// A cluster in virtual time. The driver owns the queue: it calls [`Simulation::deliver`], [`Simulation::wake`] or
/// [`Simulation::act`] for the next event, then reads the results from the header.
#[wasm_bindgen]
pub struct Simulation {
    pub(in crate::wasm) scenario: Scenario,
    /// Whether the run's seed differs from the file's.
    has_other_seed: bool,
    pub(in crate::wasm) moment: RunMoment,
    /// Everything that happened so far, in order.
    pub(in crate::wasm) trace: Trace,
    handover: Handover,
    /// Observes each event, if set.
    pub(in crate::wasm) observer: Option<Box<Observer>>,
    /// Saved moments by number. [`Simulation::save`] reuses the gaps that [`Simulation::forget`] leaves.
    checkpoints: Vec<Option<(RunMoment, Trace)>>,
    /// What this run is searched for, if it is a search.
    pub(in crate::wasm) sought: Option<Box<Sought>>,
}

/// Everything in a run that changes, except the trace. Clones share most of their data.
#[derive(Clone)]
pub(in crate::wasm) struct RunMoment {
    pub(in crate::wasm) cluster: Cluster,
    pub(in crate::wasm) script: Script,
    pub(in crate::wasm) checker: Checker,
    pub(in crate::wasm) meter: Meter,
    pub(in crate::wasm) caption: Caption,
    pub(in crate::wasm) cuts: Cuts,
    pub(in crate::wasm) recent: Recent,
    /// The replicas that a leader has given up making voters. Kept here, so that no frame has to search the trace.
    pub(in crate::wasm) unpromoted: NodeSet,
}

impl RunMoment {
    fn first(scenario: &Scenario, script: Script) -> Self {
        Self {
            cluster: Cluster::new(scenario),
            script,
            checker: Checker::default(),
            meter: Meter::default(),
            caption: Caption::default(),
            cuts: Cuts::default(),
            recent: Recent::default(),
            unpromoted: NodeSet::default(),
        }
    }
}

#[wasm_bindgen]
impl Simulation {
    /// Starts a run. `text` is a scenario in our JSON or a CS 3700 test file;
    /// `seed` replaces the one in the file.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong with the text, and where.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str, seed: Option<f64>) -> Result<Self, JsValue> {
        let mut scenario = read_any(text).map_err(refusal)?;
        let own_seed = scenario.seed;
        if let Some(seed) = seed {
            scenario.seed = whole(seed, "seed")?;
        }
        if scenario.shows.is_some() || !scenario.captions.is_empty() {
            check_scenario(&scenario).map_err(refusal)?;
        }
        let script = Script::new(std::mem::take(&mut scenario.script));
        let moment = RunMoment::first(&scenario, script);
        let mut simulation = Self {
            has_other_seed: scenario.seed != own_seed,
            scenario,
            moment,
            trace: Trace::default(),
            handover: Handover::default(),
            observer: None,
            checkpoints: Vec::new(),
            sought: None,
        };
        simulation.take_note();
        Ok(simulation)
    }

    /// Delivers a message, unless the network loses it. Returns the time of the next action or deadline, or −1 if
    /// the driver has to read the header: the message did not arrive, an invariant broke, the run is over, or
    /// memory grew or the outbox moved.
    pub fn deliver(&mut self, slot: u32, now: f64) -> f64 {
        if let Some(observer) = &mut self.observer {
            observer.receives(self.moment.cluster.message_to_deliver(Slot(slot), packed::micros(now)));
        }
        let ended = self.moment.cluster.deliver(Slot(slot), packed::micros(now));
        self.take_note();
        self.handover.ahead(Slot(slot), ended)
    }

    /// Handles the earliest deadline, which is due now.
    pub fn wake(&mut self, now: f64) {
        if let Some(observer) = &mut self.observer {
            observer.receives(self.moment.cluster.message_to_read(packed::micros(now)));
        }

        let RunMoment { cluster, cuts, .. } = &mut self.moment;
        let steps = cluster.injector_steps();
        cluster.wake(packed::micros(now));
        if cluster.injector_steps() > steps {
            cuts.note(packed::micros(now), cluster);
        }
        self.take_note();
    }

    /// How many steps running faults have taken. Like an action, each may change the settings.
    #[must_use]
    pub fn injector_steps(&self) -> usize {
        self.moment.cluster.injector_steps()
    }

    /// Runs the next action of the script. If it moves, drops or copies a message, the
    /// header tells the queue what to do.
    pub fn act(&mut self, now: f64) {
        let RunMoment { cluster, script, cuts, caption, recent, .. } = &mut self.moment;
        let scripted = script.take_next();

        // To reschedule a message, the queue needs the arrival time that it had before the action. A request moves no
        // message, and a program may send thousands at once, so it does not pay for a look at all others.
        if !matches!(scripted, Some(TimedAction { action: Action::Request { .. }, .. })) {
            self.handover.write_flights(cluster.transport());
        }

        let requests = cluster.clients().history().len();
        let command = scripted.and_then(|scripted| cluster.act(&scripted.action, packed::micros(now)));
        if let Some(request) = cluster.clients().history().get(requests) {
            recent.note_request(&request.op);
            caption.request = Some(OwnRequest { index: requests, record: self.trace.len() });
        }
        cuts.note(packed::micros(now), cluster);
        self.handover.header[header::VERB] = 0.0;
        if let Some(QueueCommand { message, handling }) = command {
            let (verb, by) = match handling {
                Handling::Deliver => (1.0, None),
                Handling::Delay(by) => (2.0, Some(by)),
                Handling::Drop => (3.0, None),
                Handling::Duplicate => (4.0, None),
            };
            let header = &mut self.handover.header;
            header[header::VERB] = verb;
            header[header::MESSAGE] = packed::number(message.0);
            header[header::BY] = by.unwrap_or_default() as f64;
            if let (Handling::Deliver | Handling::Delay(_), Some(slot)) =
                (handling, cluster.transport().slot_of(message))
                && !cluster.is_unread(message)
            {
                cluster.reschedule_message(slot, by);
            }
        }
        self.take_note();
    }

    /// Drops a message by hand.
    pub fn drop(&mut self, slot: u32) {
        if let Some(observer) = &mut self.observer {
            observer.receives(self.moment.cluster.transport().envelope(Slot(slot)));
        }
        self.moment.cluster.drop_message(Slot(slot));
        self.take_note();
    }

    /// Duplicates a message by hand.
    pub fn duplicate(&mut self, slot: u32) {
        self.moment.cluster.duplicate_message(Slot(slot));
        self.take_note();
    }

    /// Records that an action named a message that is no longer in flight.
    pub fn missing(&mut self, id: f64) {
        self.moment.cluster.message_gone(MessageId(id as u64));
        self.take_note();
    }

    /// Writes a record for each message in flight that has none yet.
    pub fn write_flights(&mut self) {
        self.handover.write_flights(self.moment.cluster.transport());
    }

    /// The address of the header in wasm memory.
    #[must_use]
    pub fn header_ptr(&self) -> u32 {
        self.handover.header_ptr()
    }

    /// Adds a person's action to the script.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong with the action, and where.
    pub fn enqueue(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Action")] action: &JsValue,
        at: f64,
    ) -> Result<(), JsValue> {
        let at = Micros(whole(at, "at")?);
        let action =
            TimedAction::read(&json_text(action), at, self.scenario.cluster_size()).map_err(refusal)?;
        if action.action.on_cluster().is_some_and(|action| !action.regions().is_empty()) {
            let earlier = self.moment.script.all().take_while(|other| other.at <= at);
            self.scenario.check_regions(&mut earlier.chain([&action]), "action").map_err(refusal)?;
        }

        self.moment.script.add(action);
        self.handover.announce_action(packed::time(self.moment.script.next_at()));
        Ok(())
    }

    /// Checks a program's new action. A stored run may have a loss that hits nothing, so `enqueue` accepts one.
    ///
    /// # Errors
    /// A `BadInput` if the action is invalid, or sets a loss that can hit no message.
    pub fn check_loss(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Action")] action: &JsValue,
    ) -> Result<(), JsValue> {
        let timed = TimedAction::read(&json_text(action), Micros::ZERO, self.scenario.cluster_size())
            .map_err(refusal)?;
        let Some(ClusterAction::Link(link)) = timed.action.on_cluster() else { return Ok(()) };

        match self.moment.cluster.why_loss_hits_nothing(link) {
            Some(reason) => Err(bad("action.loss", reason)),
            None => Ok(()),
        }
    }

    /// Cancels the scenario's actions after the person's action that was just enqueued for `at`.
    pub fn end_script(&mut self, at: f64) {
        self.moment.script.cancel_after(packed::micros(at));
    }

    /// Saves the current moment and returns its number. That includes the messages in flight,
    /// but not their order in the queue.
    pub fn save(&mut self) -> usize {
        self.handover.room.keep_ahead();
        self.moment.cluster.share_logs();
        let saved = Some((self.moment.clone(), self.trace.clone()));
        let gap = self.checkpoints.iter().position(Option::is_none);
        let number = gap.unwrap_or(self.checkpoints.len());
        match self.checkpoints.get_mut(number) {
            Some(gap) => *gap = saved,
            None => self.checkpoints.push(saved),
        }
        number
    }

    /// Goes to a saved moment, earlier or later. Actions added by people stay in the
    /// script only if they had run by then.
    ///
    /// # Errors
    /// A `BadInput` if there is no such checkpoint.
    pub fn restore(&mut self, checkpoint: usize) -> Result<(), JsValue> {
        let saved = self.checkpoints.get(checkpoint).and_then(Option::as_ref);
        let (moment, trace) = saved.ok_or_else(|| bad("checkpoint", "it is not kept".into()))?;
        (self.moment, self.trace) = (moment.clone(), trace.clone());
        self.moment.script.forget_added();
        self.handover.go_to(self.moment.cluster.transport());
        self.take_note();
        Ok(())
    }

    /// Goes back to the start and removes all actions added by people. This needs no checkpoint.
    pub fn rewind(&mut self) {
        let mut script = std::mem::take(&mut self.moment.script);
        script.rewind();
        self.moment = RunMoment::first(&self.scenario, script);
        self.trace = Trace::default();
        self.handover.go_to(self.moment.cluster.transport());
        self.take_note();
    }

    /// How many of the actions added by people have run.
    #[must_use]
    pub fn added_done(&self) -> usize {
        self.moment.script.added_done()
    }

    /// Deletes a checkpoint.
    pub fn forget(&mut self, checkpoint: usize) {
        if let Some(saved) = self.checkpoints.get_mut(checkpoint) {
            *saved = None;
        }
    }

    /// The run as a scenario file: settings, seed and every action.
    #[must_use]
    pub fn export(&self) -> String {
        let script = &self.moment.script;
        // Actions may have run after the scenario's end; the exported run must include them.
        let end = self.scenario.end.map(|end| end.max(script.done_until()));
        let mut scenario = self.scenario.clone();
        let is_changed = self.has_other_seed || script.scripted().count() < script.len();
        if is_changed && !scenario.captions.is_empty() {
            // These describe the scenario's own run.
            scenario.captions.clear();
            scenario.shows = None;
        }
        scenario.write_with(script.all(), end)
    }

    /// Where the run ends if nothing gives it an end, in µs.
    ///
    /// # Errors
    /// Never, because the scenario has been read before.
    pub fn default_end(&self) -> Result<f64, JsValue> {
        let end = crate::compare::default_end(&self.export(), self.scenario.replicas).map_err(refusal)?;
        Ok(end.0 as f64)
    }

    /// Starts a journal of all events from now on.
    ///
    /// # Errors
    /// A `BadInput` if there is no such format.
    pub fn keep_journal(&mut self, format: &Ts<Form>) -> Result<(), JsValue> {
        let journal = Journal::begin(variant(format, "format")?, &mut self.moment.cluster);
        self.observer = Some(Box::new(Observer::Journal(journal)));
        Ok(())
    }

    /// What the journal gained since the last call.
    pub fn take_journal(&mut self) -> String {
        let journal = self.observer.as_mut().and_then(|observer| observer.journal());
        journal.map_or_default(Journal::take)
    }
}

/// For the benchmark, which drives the cluster without clients. JavaScript does not see these.
impl Simulation {
    /// The cluster in its current state.
    #[must_use]
    pub const fn cluster(&self) -> &Cluster {
        &self.moment.cluster
    }

    /// Changes the cluster directly.
    pub fn load<T>(&mut self, work: impl FnOnce(&mut Cluster) -> T) -> T {
        let done = work(&mut self.moment.cluster);
        self.take_note();
        done
    }

    /// Tells the queue when an action outside the script is due.
    pub const fn announce_action(&mut self, at: f64) {
        self.handover.announce_action(at);
    }
}

impl Simulation {
    /// Checks the latest records, adds them to the trace, and packs the messages that were sent.
    fn take_note(&mut self) {
        let RunMoment { cluster, checker, meter, script, caption, recent, unpromoted, .. } = &mut self.moment;
        if let Some(observer) = &mut self.observer {
            observer.note(cluster, cluster.records());
        }
        let broken_before = checker.violation().is_some();
        checker.see(cluster, cluster.records());
        if !cluster.records().is_empty() {
            meter.see(cluster, cluster.records());
            let first = self.trace.len();
            for record in cluster.records() {
                let shown = || caption.record.and_then(|number| self.trace.get(number));
                if record.notable() || record.outdates(shown) {
                    caption.record = Some(self.trace.len());
                    caption.first_of_event = first;
                }
                self.trace.push(record);
                recent.see(record, cluster);
                match record.kind {
                    RecordKind::Node(Event::ChangeGivenUp { late }) => *unpromoted = unpromoted.with(late),
                    RecordKind::Node(Event::ChangeBegun { voters, learners }) => {
                        *unpromoted = unpromoted.within(learners).without(voters);
                    }
                    _ => {}
                }
            }
            cluster.clear_records();
        }
        let newly = checker.violation().filter(|_| !broken_before).map(|broken| {
            let kind = RecordKind::Broken { invariant: broken.invariant.name() };
            Record { at: broken.at, subject: None, kind, message: None }
        });
        if let Some(record) = newly {
            caption.record = Some(self.trace.len());
            self.trace.push(&record);
        }
        self.handover.fill(cluster);
        if let (Some(observer), Some(record)) = (&mut self.observer, newly) {
            observer.note(cluster, &[record]);
        }

        self.handover.announce_action(packed::time(script.next_at()));
        let header = &mut self.handover.header;
        header[header::EVENTS] = packed::number(self.trace.len() as u64);
        header[header::VIOLATED] = f64::from(u8::from(checker.violation().is_some()));
        header[header::OVER] = f64::from(u8::from(cluster.is_over()));
    }
}
