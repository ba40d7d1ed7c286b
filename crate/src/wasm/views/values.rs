//! The values in stores, requests and answers, for the stage, and which of them are stale or lost.

use serde::Serialize;
use tsify::Tsify;

use crate::explain::words::{label, reply_text, request_text};
use crate::kv::{Op, Text};
use crate::raft::{Micros, Node, NodeId, Role};
use crate::sim::{Address, Body, ClientId, ClientOperation, Cluster, Envelope, Replica, Reply};
use crate::wasm::bridge::packed::number;
use crate::wasm::run::simulation::RunMoment;

use super::stores::{key_count, set_pairs};

const MAX_KEYS: usize = 3;

/// How many of the latest operations are searched for keys.
const LOOK_BACK: usize = 64;

/// The keys of the latest operations that are answered or have reached a store, the latest first. A busy run may have
/// too few of those; then the first keys of a store fill the list.
pub(super) fn recent_keys(cluster: &Cluster) -> Vec<&Text> {
    let history = cluster.clients().history();
    let mut keys = Vec::new();
    let mut add = |key| {
        if keys.len() < MAX_KEYS && !keys.contains(&key) {
            keys.push(key);
        }
        keys.len() == MAX_KEYS
    };
    for index in (history.len().saturating_sub(LOOK_BACK)..history.len()).rev() {
        let Some(operation) = history.get(index) else { continue };
        let Some(key) = operation.op.key() else { continue };
        let is_stored = || cluster.replicas().iter().any(|replica| !replica.store().get(key).is_empty());
        if (done_at(operation).is_some() || is_stored()) && add(key) {
            break;
        }
    }
    for replica in cluster.replicas() {
        for (key, _) in set_pairs(replica.store()).take(MAX_KEYS) {
            add(key);
        }
    }
    keys
}

/// When the client learned that its operation succeeded.
const fn done_at(operation: &ClientOperation) -> Option<Micros> {
    match operation.answer {
        Some((at, _, Reply::Ok(_))) => Some(at),
        _ => None,
    }
}

/// An acknowledged write that an answer or a store does not reflect.
#[derive(Serialize, Tsify)]
pub struct MissedView {
    key: String,
    value: String,
}

impl MissedView {
    fn new(write: &ClientOperation) -> Option<Self> {
        let key = write.op.key()?;
        Some(Self { key: label(key), value: label(written(write, key)?) })
    }
}

/// The value that an operation gives to `key`, if it writes that key.
fn written<'a>(operation: &'a ClientOperation, key: &Text) -> Option<&'a str> {
    if operation.op.key() != Some(key) {
        return None;
    }

    match &*operation.op {
        Op::Put { value, .. } | Op::CompareAndSet { value, .. } => Some(value),
        Op::Delete { .. } => Some(""),
        Op::Get { .. } | Op::OpenSession { .. } | Op::Call { .. } => None,
    }
}

/// The write that proves `value` outdated at `time`: it was acknowledged before then, and it began after every write
/// of `value` had finished. A write that was not acknowledged may take effect at any time, so it proves nothing.
#[inline(never)]
fn missed_write<'a>(
    cluster: &'a Cluster,
    key: &Text,
    value: &str,
    time: Micros,
) -> Option<&'a ClientOperation> {
    let mut latest = None;
    let mut value_written = None;
    for operation in cluster.clients().history().iter_from(0) {
        let Some(new) = written(operation, key) else { continue };
        let done = done_at(operation).unwrap_or(Micros::NEVER);
        if new == value {
            value_written = value_written.max(Some(done));
        } else if done < time {
            latest = Some(operation);
        }
    }
    latest.filter(|write| value_written.is_none_or(|done| done < write.asked))
}

/// The write that a get has missed. Searching the history takes long, and only a run that has violated an invariant
/// can have such a get.
pub(super) fn stale(get: &ClientOperation, reply: &Reply, moment: &RunMoment) -> Option<MissedView> {
    moment.checker.violation()?;
    let (Op::Get { key }, Reply::Ok(value)) = (&*get.op, reply) else { return None };
    MissedView::new(missed_write(&moment.cluster, key, value.as_deref().unwrap_or_default(), get.asked)?)
}

/// One replica's values for the keys that the stage shows.
#[derive(Serialize, Tsify)]
pub struct StoreView {
    replica: f64,
    values: Vec<String>,
    size: usize,
    #[tsify(optional)]
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    rebuilds: bool,
    applied: f64,
    #[tsify(optional)]
    lacks: Option<usize>,
    #[tsify(optional)]
    stale: Option<MissedView>,
    #[tsify(optional)]
    lost: Option<MissedView>,
}

impl StoreView {
    pub(super) fn new(replica: &Replica, keys: &[&Text], lacks: Option<&Text>, moment: &RunMoment) -> Self {
        let mut values = Vec::new();
        for key in keys {
            values.push(label(&replica.store().get(key)));
        }
        let mut view = Self {
            replica: replica.id().0.into(),
            values,
            size: key_count(replica.store(), moment.recent.has_empty_writes),
            rebuilds: moment.recent.is_rebuilding(replica),
            applied: number(replica.applied().0),
            lacks: keys.iter().position(|&key| Some(key) == lacks),
            stale: None,
            lost: None,
        };
        if moment.checker.violation().is_some() {
            view.lost = keys.iter().find_map(|key| lost_write(replica, key, moment));
            view.stale = stale_answer(replica, moment);
        }
        view
    }
}

/// An acknowledged write that will not reach this store: the store has passed its entry, or its replica leads the
/// latest term without that entry.
#[inline(never)]
fn lost_write(replica: &Replica, key: &Text, moment: &RunMoment) -> Option<MissedView> {
    let RunMoment { cluster, checker, .. } = moment;
    let write = missed_write(cluster, key, &replica.store().get(key), Micros::NEVER)?;
    let node = replica.node()?;
    let mut terms = cluster.replicas().iter().filter_map(Replica::node).map(Node::term);
    let leads = node.role() == Role::Leader && terms.all(|term| term <= node.term());
    let lacks_entry = checker
        .committed_term(write.entry)
        .is_some_and(|term| term < node.term() && node.log().term_at(write.entry) != Some(term));
    let is_lost = replica.applied() >= write.entry || leads && lacks_entry;
    MissedView::new(write).filter(|_| is_lost)
}

/// A stale answer of this replica, in flight or the last that its client got, while the store still has that value.
#[inline(never)]
fn stale_answer(replica: &Replica, moment: &RunMoment) -> Option<MissedView> {
    let cluster = &moment.cluster;
    let in_flight = cluster.transport().in_flight().filter(|envelope| envelope.from == replica.address());
    let sent = in_flight.filter_map(|envelope| answered_by(envelope, cluster));
    let received = (0..cluster.clients().count() as u8).filter_map(|client| {
        let get = cluster.clients().history().get(cluster.clients().inbox(ClientId(client))?.last()?)?;
        let (_, by, reply) = get.answer.as_ref()?;
        (*by == replica.id()).then_some((get, reply))
    });
    sent.chain(received).find_map(|(get, reply)| {
        let Reply::Ok(value) = reply else { return None };
        let is_still_stored = *replica.store().get(get.op.key()?) == *value.as_deref().unwrap_or_default();
        stale(get, reply, moment).filter(|_| is_still_stored)
    })
}

/// The open operation that a message answers, and the answer.
fn answered_by<'a>(envelope: &'a Envelope, cluster: &'a Cluster) -> Option<(&'a ClientOperation, &'a Reply)> {
    let (Body::Answer { id, reply, .. }, Address::Client(client)) = (&envelope.body, envelope.to) else {
        return None;
    };
    for &index in cluster.clients().inbox(client)?.open() {
        let operation = cluster.clients().history().get(index)?;
        if operation.last_request().is_some_and(|(request, _)| request == *id) {
            return Some((operation, reply));
        }
    }
    None
}

/// The content of a message between a client and a replica.
#[derive(Serialize, Tsify)]
pub struct LabelView {
    id: f64,
    text: String,
}

impl LabelView {
    pub(in crate::wasm) fn new(envelope: &Envelope, moment: &RunMoment) -> Option<Self> {
        let text = if let Body::Request { op, .. } = &envelope.body {
            request_text(op)
        } else {
            let (operation, reply) = answered_by(envelope, &moment.cluster)?;
            let text = answer_label(&operation.op, reply, envelope);
            if stale(operation, reply, moment).is_some() { format!("stale: {text}") } else { text }
        };
        Some(Self { id: number(envelope.id.0), text })
    }
}

/// "x is 1", "ok: put x=1". The outcome comes first, because a label may be cut at its end.
fn answer_label(op: &Op, reply: &Reply, envelope: &Envelope) -> String {
    let outcome = reply_text(op, reply, NodeId(envelope.from.number()), envelope.leader);
    match (op, reply) {
        (Op::Get { key }, Reply::Ok(_)) => format!("{} is {outcome}", label(key)),
        (Op::Call { .. }, Reply::Ok(_)) => format!("answer to {}", request_text(op)),
        (_, Reply::Fail | Reply::Redirect) => outcome,
        _ => format!("{outcome}: {}", request_text(op)),
    }
}
