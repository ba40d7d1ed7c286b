//! What the page reads from a run.

use js_sys::{Float64Array, Uint32Array};
use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::check::linearizability::{self, BUDGET, Model, check};
use crate::explain::{Case, Question, explain};
use crate::raft::{Event, LogIndex, Micros};
use crate::sim::{
    Address, ClientId, ClientOperation, Landmark, Record, RecordKind, Replica, Reply, Scenario, Slot, Topic,
    marks,
};
use crate::wasm::bridge::convert::{bad, json_text, refusal, shown, variant, whole};
use crate::wasm::bridge::packed;
use crate::wasm::panels::explanation::Explanation;
use crate::wasm::panels::faults::{Cuts, FaultView, RequestFaultView};
use crate::wasm::panels::linearizability::{History, LinearizabilityReport};
use crate::wasm::panels::settings_view::{SettingView, SettingsView};
use crate::wasm::views::hosts::{Note, add_marks};
use crate::wasm::views::mechanisms::{LabelView, MechanismsView};
use crate::wasm::views::stores::StoresView;
use crate::wasm::views::tiles::TilesView;
use crate::wasm::views::{
    AnswerView, CountersView, EntryView, EventView, MessageView, ReplicaView, ViolationView,
};

use super::simulation::Simulation;

/// How many events a filter looks back through, so that it takes no longer than a frame.
pub(in crate::wasm) const LOOK_BACK: usize = 100_000;

/// How many operations a frame searches for earlier answers.
const ANSWERS_LOOK_BACK: usize = 10_000;

/// Whether this is the record of an operation's first or last request.
fn sends(record: &Record, operation: &ClientOperation) -> bool {
    let RecordKind::Asked { id, .. } = record.kind else { return false };

    let is_first = record.at == operation.asked && record.subject == Some(operation.client.into());
    is_first || operation.last_request().is_some_and(|(last, _)| last == id)
}

#[wasm_bindgen]
impl Simulation {
    /// What stands out in the run up to `now` (`MARK`).
    #[must_use]
    pub fn marks(&self, now: f64) -> Float64Array {
        let stall_after = self.moment.cluster.replica_config().settings.election_timeout_most;

        // A request that a fault has lost or delayed does not wait for the cluster.
        let history = self.moment.cluster.clients().history().iter_from(0);
        let hit: Vec<_> = history.filter(|one| one.given_up().is_some() || one.is_delayed()).collect();
        let trace = self.trace.iter_from(0).filter(|record| !hit.iter().any(|one| sends(record, one)));

        let mut elections = Vec::new();
        let trace = trace.inspect(|record| {
            if let RecordKind::Node(Event::BecameLeader { term, .. }) = record.kind {
                elections.push((record.at, term));
            }
        });
        let marks = marks(trace, stall_after, Micros(now as u64));

        let mut marks: Vec<_> = marks.iter().map(|mark| packed::mark(mark, &elections)).collect();
        if !self.moment.cluster.incidents().is_empty() {
            add_marks(&mut marks, &self.moment.cluster);
        }
        marks.as_flattened().into()
    }

    /// Who led when (`LEADERSHIP`).
    #[must_use]
    pub fn leaderships(&self) -> Float64Array {
        let mut numbers = Vec::new();
        for led in self.moment.meter.leaderships() {
            numbers.extend_from_slice(&[
                packed::number(led.term.0),
                packed::time(led.from),
                packed::time(led.until),
            ]);
        }
        numbers.as_slice().into()
    }

    /// Whether an action was refused, or found nothing to act on, from event number `from` on.
    #[must_use]
    pub fn has_refusal(&self, from: usize) -> bool {
        self.trace.iter_from(from).any(|record| self.moment.cluster.is_refusal(&record, true))
    }

    /// Why the action of the last event had no effect, if it had none. That event's records start at number `from`.
    #[must_use]
    pub fn why_no_effect(&self, from: usize) -> Option<String> {
        let records: Vec<_> = self.trace.iter_from(from).collect();
        self.moment.cluster.why_no_effect(&self.moment.script.last_done()?.action, &records)
    }

    /// When the first `landmark` happened, from event number `from` on. A commit counts if it goes beyond `committed`.
    ///
    /// # Errors
    /// A `BadInput` if there is no such kind of landmark.
    pub fn first_landmark(
        &self,
        landmark: &Ts<Landmark>,
        from: usize,
        committed: f64,
    ) -> Result<Option<f64>, JsValue> {
        let at = variant(landmark, "landmark")?.first(self.trace.iter_from(from), LogIndex(committed as u64));
        Ok(at.map(|at| at.0 as f64))
    }

    /// When the last `landmark` before a time happened.
    ///
    /// # Errors
    /// A `BadInput` if there is no such kind of landmark.
    pub fn last_landmark(&self, landmark: &Ts<Landmark>, before: f64) -> Result<Option<f64>, JsValue> {
        let back = (0..self.trace.len()).rev().take(LOOK_BACK).filter_map(|number| self.trace.get(number));
        let at = variant(landmark, "landmark")?.last(back.filter(|record| (record.at.0 as f64) < before));
        Ok(at.map(|at| at.0 as f64))
    }

    /// All replicas, packed (`REPLICA`).
    #[must_use]
    pub fn replicas(&self) -> Float64Array {
        let mut packed = Vec::new();
        let cluster = &self.moment.cluster;
        let configuration = cluster.newest_configuration();
        for replica in cluster.replicas() {
            let is_replaced = self.moment.recent.replaced.contains(replica.id());
            packed.extend_from_slice(&packed::replica(
                replica,
                configuration,
                Note::of(replica, cluster),
                is_replaced,
            ));
        }
        packed.as_slice().into()
    }

    /// For each replica, the replicas it cannot reach, one bit each.
    #[must_use]
    pub fn cuts(&self) -> Uint32Array {
        Cuts::now(&self.moment.cluster).as_slice().into()
    }

    /// nextIndex and matchIndex of each replica, as the newest leader has them; empty without a leader.
    #[must_use]
    pub fn progress(&self) -> Float64Array {
        let cluster = &self.moment.cluster;
        let Some(leader) = cluster.newest_leader() else { return Float64Array::new_with_length(0) };
        let mut pairs = Vec::new();
        for id in cluster.replica_config().roster.replicas.iter() {
            let seen = leader.progress(id);
            pairs.push(seen.map_or(0.0, |seen| seen.next.0 as f64));
            pairs.push(seen.map_or(0.0, |seen| seen.matched.0 as f64));
        }
        pairs.as_slice().into()
    }

    /// The facts from which the stage draws stores, votes, log repair and commits.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn mechanisms(&self) -> Result<Ts<MechanismsView>, JsValue> {
        shown(&MechanismsView::new(&self.moment))
    }

    /// Compares the stores of the replicas whose bits are set, and lists `count` keys after the first `skipped`.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn stores(&self, replicas: u32, skipped: usize, count: usize) -> Result<Ts<StoresView>, JsValue> {
        let all = self.moment.cluster.replicas().iter();
        let chosen = all.filter(|replica| (replicas >> replica.id().0) & 1 == 1);
        let stores: Vec<_> = chosen.map(Replica::store).collect();
        shown(&StoresView::new(&stores, skipped, count))
    }

    /// The content of the clients' requests and answers that are in flight.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn labels(&self) -> Result<Vec<Ts<LabelView>>, JsValue> {
        let in_flight = self.moment.cluster.transport().in_flight();
        in_flight
            .filter_map(|envelope| LabelView::new(envelope, &self.moment))
            .map(|label| shown(&label))
            .collect()
    }

    /// The rolling hash, which names a run.
    #[must_use]
    pub fn hash(&self) -> String {
        self.moment.cluster.transport().hash.to_string()
    }

    /// The `count` entries from index `first` on, replica by replica.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn log_tiles(&self, first: f64, count: u32) -> Result<Vec<Ts<TilesView>>, JsValue> {
        let first = (first as u64).clamp(1, 1 << 53);
        let cluster = &self.moment.cluster;
        let tiles = |replica: &Replica| shown(&TilesView::of_log(replica.log(), first, count, cluster));
        cluster.replicas().iter().map(tiles).collect()
    }

    /// What the message in a slot carries, if it is an `AppendEntries` or a request for a vote.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn message_tiles(&self, slot: u32) -> Result<Option<Ts<TilesView>>, JsValue> {
        let cluster = &self.moment.cluster;
        let envelope = cluster.transport().envelope(Slot(slot));
        envelope.and_then(|envelope| TilesView::of_message(envelope, cluster)).as_ref().map(shown).transpose()
    }

    /// Everything about one replica.
    ///
    /// # Errors
    /// A `BadInput` if there is no such replica.
    pub fn replica(&self, name: &str) -> Result<Ts<ReplicaView>, JsValue> {
        let cluster = &self.moment.cluster;
        shown(&ReplicaView::new(self.find(name)?, cluster))
    }

    /// A message in flight.
    ///
    /// # Errors
    /// A `BadInput` if there is none in that slot.
    pub fn message(&self, slot: u32) -> Result<Ts<MessageView>, JsValue> {
        let envelope = self.moment.cluster.transport().envelope(Slot(slot));
        let envelope = envelope.ok_or_else(|| bad("message", "it is no longer in flight".into()))?;
        shown(&MessageView::new(envelope))
    }

    /// An entry in the log of a replica, if it is there.
    ///
    /// # Errors
    /// A `BadInput` if there is no such replica.
    pub fn entry(&self, replica: &str, index: f64) -> Result<Option<Ts<EntryView>>, JsValue> {
        EntryView::new(self.find(replica)?, LogIndex(index as u64), &self.moment.cluster)
            .as_ref()
            .map(shown)
            .transpose()
    }

    /// The newest `count` events before event number `before` that are of one of `kinds` and
    /// concern `subject`, oldest first.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    #[allow(clippy::needless_pass_by_value, reason = "wasm-bindgen hands over what JavaScript gives")]
    pub fn events(
        &self,
        count: usize,
        before: Option<f64>,
        subject: Option<String>,
        kinds: Option<Vec<String>>,
    ) -> Result<Vec<Ts<EventView>>, JsValue> {
        let before = before.map_or(self.trace.len(), |before| (before as usize).min(self.trace.len()));
        let subject = subject.as_deref().and_then(Address::named);
        let wanted = |record: &Record| {
            let kind = Topic::of(&record.kind).name();
            kinds.as_ref().is_none_or(|kinds| kinds.iter().any(|wanted| wanted == kind))
                && (subject.is_none() || record.subject == subject || record.peer() == subject)
        };
        let mut found: Vec<EventView> = (before.saturating_sub(LOOK_BACK)..before)
            .rev()
            .filter_map(|number| Some((number, self.trace.get(number)?)))
            .filter(|(_, record)| wanted(record))
            .take(count)
            .map(|(number, record)| EventView::new(number, &record, &self.moment.cluster))
            .collect();
        found.reverse();
        found.iter().map(shown).collect()
    }

    /// The caption under the stage, if there is one.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn caption(&self) -> Result<Option<Ts<EventView>>, JsValue> {
        let view = self.moment.caption.show(&self.moment.cluster, &self.trace);
        view.as_ref().map(shown).transpose()
    }

    /// The last `count` operations of clients, oldest first. If few of them have an answer, some earlier ones that do
    /// come before them, so that a slow cluster does not look dead.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn answers(&self, count: usize) -> Result<Vec<Ts<AnswerView>>, JsValue> {
        let history = self.moment.cluster.clients().history();
        let first = history.len().saturating_sub(count);

        let mut views = Vec::new();
        let mut answered = 0;
        for number in (first.saturating_sub(ANSWERS_LOOK_BACK)..history.len()).rev() {
            if number < first && answered >= count / 4 {
                break;
            }

            if let Some(operation) = history.get(number)
                && (number >= first || operation.answer.is_some())
            {
                answered += usize::from(operation.answer.is_some());
                views.push(shown(&AnswerView::new(number, operation, &self.moment.cluster))?);
            }
        }

        views.reverse();
        Ok(views)
    }

    /// One request with its answer, by its place among all requests of the run.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn answer(&self, number: usize) -> Result<Option<Ts<AnswerView>>, JsValue> {
        let operation = self.moment.cluster.clients().history().get(number);
        operation
            .map(|operation| shown(&AnswerView::new(number, operation, &self.moment.cluster)))
            .transpose()
    }

    /// The number of the request that a client last got an answer to. Clients count from 0.
    #[must_use]
    pub fn last_answered(&self, client: u8) -> Option<usize> {
        self.moment.cluster.clients().inbox(ClientId(client))?.last()
    }

    /// Crashes and cuts so far, in order of time.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn faults(&self) -> Result<Vec<Ts<FaultView>>, JsValue> {
        self.moment.cuts.faults(self.trace.iter_from(0), &self.moment.cluster).iter().map(shown).collect()
    }

    /// The counters of the run.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn counters(&self) -> Result<Ts<CountersView>, JsValue> {
        shown(&CountersView::new(&self.moment.cluster, &self.moment.checker))
    }

    /// The first invariant that broke, if one did.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn violation(&self) -> Result<Option<Ts<ViolationView>>, JsValue> {
        let violation = self.moment.checker.violation().map(ViolationView::new);
        violation.as_ref().map(shown).transpose()
    }

    /// The clients' requests and answers so far, as a history.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn history(&self) -> Result<Ts<History>, JsValue> {
        shown(&History::new(&self.clients_history()))
    }

    /// For each operation of the history, the log index of the entry that carried it out; 0 if there is none,
    /// or the client has no answer yet.
    #[must_use]
    pub fn history_entries(&self) -> Float64Array {
        let history = self.moment.cluster.clients().history().iter_from(0);
        let shown = history.filter(|operation| operation.op.key().is_some());
        shown.map(|operation| operation.entry.0 as f64).collect::<Vec<_>>().as_slice().into()
    }

    /// The answers that a history cannot express: redirects and expired sessions. Their `number` is the index of
    /// their operation in the history.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn history_rejections(&self) -> Result<Vec<Ts<AnswerView>>, JsValue> {
        let cluster = &self.moment.cluster;
        let history = cluster.clients().history().iter_from(0);
        let operations = history.filter(|operation| operation.op.key().is_some());

        let mut views = Vec::new();
        for (index, operation) in operations.enumerate() {
            if matches!(operation.answer, Some((_, _, Reply::Redirect | Reply::SessionExpired))) {
                views.push(shown(&AnswerView::new(index, operation, cluster))?);
            }
        }
        Ok(views)
    }

    /// The operations of the history that a fault has hit.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn history_faults(&self) -> Result<Vec<Ts<RequestFaultView>>, JsValue> {
        let history = self.moment.cluster.clients().history().iter_from(0);
        let operations = history.filter(|operation| operation.op.key().is_some());

        let faults =
            operations.enumerate().filter_map(|(index, operation)| RequestFaultView::new(index, operation));
        faults.map(|fault| shown(&fault)).collect()
    }

    /// Checks whether the history is linearizable, in at most `budget` steps.
    ///
    /// # Errors
    /// A `BadInput` if the budget is not a whole number.
    pub fn linearizability(&self, budget: Option<f64>) -> Result<Ts<LinearizabilityReport>, JsValue> {
        let budget = budget.map_or(Ok(BUDGET), |budget| whole(budget, "budget"))?;
        shown(&LinearizabilityReport::new(&check(&self.clients_history(), Model::Store, budget)))
    }

    /// Explains why something is as it is. `now` is the time, if that is later than the last event.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong with the question, and where.
    pub fn explain(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Question")] question: &JsValue,
        now: Option<f64>,
    ) -> Result<Ts<Explanation>, JsValue> {
        let Scenario { replicas, clients, .. } = self.scenario;
        let question = Question::read(&json_text(question), replicas, clients).map_err(refusal)?;
        let now = Micros(now.unwrap_or_default() as u64);
        let measured = (question == Question::Outage).then(|| self.measure(now));

        let cluster = &self.moment.cluster;
        let checker = Some(&self.moment.checker);
        let case = Case { cluster, trace: &self.trace, checker, measured: measured.as_ref() };
        shown(&Explanation::new(explain(question, case), cluster))
    }

    /// The current settings.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn settings(&self) -> Result<Ts<SettingsView>, JsValue> {
        shown(&SettingsView::new(&self.scenario, &self.moment.cluster))
    }

    /// How the page shows the settings that can change during a run, in its order.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn declared_settings(&self) -> Result<Vec<Ts<SettingView>>, JsValue> {
        SettingView::all().iter().map(shown).collect()
    }
}

impl Simulation {
    fn clients_history(&self) -> linearizability::History {
        linearizability::History::of(self.moment.cluster.clients())
    }

    pub(in crate::wasm) fn find(&self, name: &str) -> Result<&Replica, JsValue> {
        let found = match Address::named(name) {
            Some(Address::Replica(id)) => self.moment.cluster.replica(id),
            _ => None,
        };
        found.ok_or_else(|| {
            bad(
                "replica",
                format!("\"{name}\" is not a replica of this cluster: S1 to S{}", self.scenario.replicas),
            )
        })
    }
}
