//! What the page shows as text, as objects. tsify makes the TypeScript types from these structs.

pub(super) mod caption;
mod changes;
mod clients;
mod commands;
pub(super) mod hosts;
mod link_changes;
pub(super) mod mechanisms;
mod members;
mod quorums;
mod repairs;
mod retries;
pub(super) mod situation;
pub(super) mod stores;
pub(super) mod tiles;
mod values;

use serde::Serialize;
use tsify::Tsify;

use crate::check::{Checker, Violation};
use crate::explain::{Law, deciding_rule, has_cause, words};
use crate::kv::Session;
use crate::raft::{Configuration, Log, LogIndex, Node, NodeId, Pace, Payload, Rule};
use crate::sim::{
    ClientId, ClientOperation, Cluster, ClusterAction, Envelope, NoticeKind, Record, Replica, Reply, Topic,
    describe, fields,
};

/// Max store pairs and max waiting reads in a view.
const PAIRS: usize = 200;

/// One event of the trace.
#[derive(Serialize, Tsify)]
pub struct EventView {
    number: usize,
    at: f64,
    subject: String,
    kind: Topic,
    text: String,
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<&'static str>,
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    section: Option<&'static str>,
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<&'static str>,
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<f64>,
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    peer: Option<String>,
    /// The first and the last log entry that it is about.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    entries: Option<(f64, f64)>,
    /// Whether "Why?" has more to say about it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[tsify(optional)]
    explained: bool,
    /// Set if it is a fault of a client, for which the cluster's state is no reason.
    #[tsify(optional)]
    #[serde(rename = "clientFault", skip_serializing_if = "Option::is_none")]
    client_fault: Option<ClientFaultView>,
}

/// Whom a fault of a client has hit.
#[derive(Serialize, Tsify)]
pub struct ClientFaultView {
    client: String,
    /// The request's place among all requests of the run, unless the fault has hit the program.
    #[tsify(optional)]
    request: Option<usize>,
}

impl ClientFaultView {
    fn of(record: &Record, cluster: &Cluster) -> Option<Self> {
        let NoticeKind::Acted(action) = &cluster.notice(record)?.kind else { return None };

        let (client, request) = match **action {
            ClusterAction::Program(client, ..) => (client, None),
            ClusterAction::GiveUp { request, .. } | ClusterAction::Postpone(request, _) => {
                (cluster.clients().history().get(request)?.client, Some(request))
            }
            _ => return None,
        };
        Some(Self { client: client.to_string(), request })
    }
}

impl EventView {
    pub(super) fn new(number: usize, record: &Record, cluster: &Cluster) -> Self {
        let rule = deciding_rule(record, cluster);
        Self {
            number,
            at: record.at.0 as f64,
            subject: record.subject.map_or_default(|subject| subject.to_string()),
            kind: Topic::of(&record.kind),
            text: describe(record, cluster),
            rule: rule.map(Rule::name),
            section: rule.map(Rule::section),
            reason: rule.and_then(|rule| Law::behind(rule, cluster)).map(Law::sentence),
            message: record.message.map(|id| id.0 as f64),
            peer: record.peer().map(|peer| peer.to_string()),
            entries: record.entries().map(|(first, last)| (first.0 as f64, last.0 as f64)),
            explained: has_cause(record),
            client_fault: ClientFaultView::of(record, cluster),
        }
    }
}

/// A leader's view of a follower.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct ProgressView {
    replica: String,
    next_index: f64,
    match_index: f64,
    in_flight: usize,
    #[tsify(type = "'probe' | 'replicate' | 'snapshot'")]
    state: &'static str,
    /// While it gets a snapshot: how many bytes it is known to have.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    sent_bytes: Option<f64>,
}

/// The snapshot that replaces the first entries of a log.
#[derive(Serialize, Tsify)]
pub struct SnapshotView {
    index: f64,
    term: f64,
    bytes: usize,
}

impl SnapshotView {
    fn of(log: &Log) -> Option<Self> {
        let snapshot = log.snapshot()?;
        Some(Self {
            index: snapshot.last_index.0 as f64,
            term: snapshot.last_term.0 as f64,
            bytes: snapshot.state.len(),
        })
    }
}

/// What a restart would find on disk.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
#[serde(rename_all = "camelCase")]
pub struct DurableView {
    term: f64,
    voted_for: Option<String>,
    last_index: f64,
    snapshot: Option<SnapshotView>,
}

/// The configuration that a replica uses.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct ConfigurationView {
    voters: Vec<String>,
    learners: Vec<String>,
    /// The voters of the old configuration while this one is joint; else empty.
    outgoing: Vec<String>,
    /// The index of its entry; 0 for the initial configuration.
    index: f64,
    /// Whether the replica knows that it is committed.
    committed: bool,
}

impl ConfigurationView {
    fn new(node: &Node) -> Self {
        let Configuration { voters, learners, outgoing } = node.configuration();
        Self {
            voters: voters.names(),
            learners: learners.names(),
            outgoing: outgoing.names(),
            index: node.configured_at().0 as f64,
            committed: node.configured_at() <= node.commit_index(),
        }
    }
}

/// An open session of a client in the store.
#[derive(Serialize, Tsify)]
pub struct SessionView {
    /// Its name: the index of the entry that opened it.
    id: f64,
    client: String,
    /// The highest command number that was carried out.
    last: f64,
}

impl SessionView {
    fn new(session: &Session) -> Self {
        Self {
            id: session.id.0 as f64,
            client: ClientId(session.client).to_string(),
            last: session.last.0 as f64,
        }
    }
}

/// A read that waits at a leader: for a commit in its term, or for the heartbeat round that confirms the leader.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct ReadView {
    read: f64,
    index: Option<f64>,
    round: Option<f64>,
}

/// Everything about one replica.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
#[serde(rename_all = "camelCase")]
pub struct ReplicaView {
    name: String,
    up: bool,
    #[tsify(type = "'follower' | 'pre-candidate' | 'candidate' | 'leader'")]
    role: &'static str,
    term: f64,
    voted_for: Option<String>,
    leader: Option<String>,
    commit_index: f64,
    last_applied: f64,
    last_index: f64,
    last_term: f64,
    durable: DurableView,
    unsynced: usize,
    votes: Vec<String>,
    progress: Vec<ProgressView>,
    store: Vec<(String, String)>,
    store_size: usize,
    hands_over_to: Option<String>,
    snapshot: Option<SnapshotView>,
    configuration: Option<ConfigurationView>,
    sessions: Vec<SessionView>,
    reads: Vec<ReadView>,
    lease_until: Option<f64>,
    /// What faults have left on its host: a label and a text each.
    host: Vec<(String, String)>,
}

impl ReplicaView {
    pub(super) fn new(replica: &Replica, cluster: &Cluster) -> Self {
        let node = replica.node();
        let name = |id: NodeId| id.to_string();
        let (durable, durable_log) = replica.disk().durable();
        let pairs = stores::set_pairs(replica.store()).take(PAIRS);
        Self {
            name: name(replica.id()),
            up: node.is_some(),
            role: node.map_or_default(Node::role).name(),
            term: node.map_or(durable.term, Node::term).0 as f64,
            voted_for: node.map_or(durable.voted_for, Node::voted_for).map(name),
            leader: node.and_then(Node::leader).map(name),
            commit_index: node.map_or(LogIndex::ZERO, Node::commit_index).0 as f64,
            last_applied: replica.applied().0 as f64,
            last_index: replica.log().last_index().0 as f64,
            last_term: replica.log().last_term().0 as f64,
            durable: DurableView {
                term: durable.term.0 as f64,
                voted_for: durable.voted_for.map(name),
                last_index: durable_log.last_index().0 as f64,
                snapshot: SnapshotView::of(durable_log),
            },
            unsynced: replica.disk().unsynced(),
            votes: node.map_or_default(|node| node.votes().iter().map(name).collect()),
            progress: node.map_or_default(|node| progress(node, cluster)),
            store: pairs.map(|(key, value)| (key.to_string(), value.to_string())).collect(),
            store_size: stores::set_pairs(replica.store()).count(),
            hands_over_to: node.and_then(Node::transfer_target).map(name),
            snapshot: SnapshotView::of(replica.log()),
            configuration: node.map(ConfigurationView::new),
            sessions: replica.store().sessions().iter().map(SessionView::new).collect(),
            reads: node.map_or_default(reads),
            lease_until: node.and_then(Node::lease_until).map(|until| replica.time_of(until).0 as f64),
            host: if replica.has_had_host_fault() { hosts::facts(replica, cluster) } else { Vec::new() },
        }
    }
}

/// The first waiting reads.
fn reads(leader: &Node) -> Vec<ReadView> {
    let pending = leader.pending_reads().take(PAIRS);
    pending
        .map(|(read, noted)| ReadView {
            read: read.0 as f64,
            index: noted.map(|(index, _)| index.0 as f64),
            round: noted.map(|(_, round)| round.0 as f64),
        })
        .collect()
}

fn progress(leader: &Node, cluster: &Cluster) -> Vec<ProgressView> {
    cluster
        .replicas()
        .iter()
        .map(Replica::id)
        .filter(|&id| id != leader.id())
        .filter_map(|id| Some((id, leader.progress(id)?)))
        .map(|(id, progress)| ProgressView {
            replica: id.to_string(),
            next_index: progress.next.0 as f64,
            match_index: progress.matched.0 as f64,
            in_flight: progress.in_flight(),
            state: match progress.pace {
                Pace::Probe { .. } => "probe",
                Pace::Replicate { .. } => "replicate",
                Pace::Snapshot { .. } => "snapshot",
            },
            sent_bytes: match progress.pace {
                Pace::Snapshot { offset, .. } => Some(offset as f64),
                _ => None,
            },
        })
        .collect()
}

/// A message in flight.
#[derive(Serialize, Tsify)]
pub struct MessageView {
    id: f64,
    from: String,
    to: String,
    name: &'static str,
    sent: f64,
    due: f64,
    fields: Vec<(&'static str, String)>,
}

impl MessageView {
    pub(super) fn new(envelope: &Envelope) -> Self {
        Self {
            id: envelope.id.0 as f64,
            from: envelope.from.to_string(),
            to: envelope.to.to_string(),
            name: envelope.body.kind().name(),
            sent: envelope.sent.0 as f64,
            due: envelope.due.0 as f64,
            fields: fields(envelope),
        }
    }
}

/// A log entry, and the replicas that hold it.
#[derive(Serialize, Tsify)]
pub struct EntryView {
    index: f64,
    term: f64,
    text: String,
    /// Its label, if that differs from its text: the change that a configuration makes, or "cas x=2 if it is 1".
    #[tsify(optional)]
    short: Option<String>,
    on: Vec<String>,
}

impl EntryView {
    pub(super) fn new(replica: &Replica, index: LogIndex, cluster: &Cluster) -> Option<Self> {
        let entry = replica.log().entry(index)?;
        // Replicas whose snapshot covers a committed entry hold it, too.
        let committed = replica.node().is_some_and(|node| index <= node.commit_index());
        let holds = |other: &&Replica| {
            let log = other.log();
            match log.entry(index) {
                // With a rule off, two leaders of one term can put different commands at one index.
                Some(theirs) => theirs == entry,
                None if index == log.base() => log.term_at(index) == Some(entry.term),
                None => {
                    let base = log.base();
                    index < base && (committed || log.term_at(base) == replica.log().term_at(base))
                }
            }
        };
        Some(Self {
            index: index.0 as f64,
            term: entry.term.0 as f64,
            text: entry.text(),
            short: match &entry.payload {
                Payload::Internal(Some(new)) => Some(changes::label(**new, replica.log(), index, cluster)),
                _ => Some(words::entry_text(entry)).filter(|label| *label != entry.text()),
            },
            on: cluster.replicas().iter().filter(holds).map(|other| other.id().to_string()).collect(),
        })
    }
}

/// A client's request, and its answer if there is one.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct AnswerView {
    /// Its place among all requests of the run, from 0.
    number: usize,
    client: String,
    op: String,
    #[tsify(type = "'' | 'ok' | 'fail' | 'redirect' | 'expired' | 'given up'")]
    outcome: &'static str,
    /// The outcome in words.
    result: String,
    value: Option<String>,
    from: Option<String>,
    asked: f64,
    answered: Option<f64>,
}

impl AnswerView {
    pub(super) fn new(number: usize, operation: &ClientOperation, cluster: &Cluster) -> Self {
        let answer = operation.answer.as_ref();
        let value = answer.and_then(|(_, _, reply)| match reply {
            Reply::Ok(Some(value)) => Some(value.to_string()),
            _ => None,
        });
        Self {
            number,
            client: operation.client.to_string(),
            op: words::request_text(&operation.op),
            outcome: outcome_name(operation),
            result: words::outcome_text(operation, cluster),
            value,
            from: answer.map(|(_, by, _)| by.to_string()),
            asked: operation.asked.0 as f64,
            answered: answer.map(|(at, ..)| at.0 as f64),
        }
    }
}

/// Empty while the request's program waits.
fn outcome_name(operation: &ClientOperation) -> &'static str {
    match &operation.answer {
        _ if operation.given_up().is_some() => "given up",
        Some((_, _, reply)) => reply.name(),
        None => "",
    }
}

/// A broken invariant.
#[derive(Serialize, Tsify)]
pub struct ViolationView {
    invariant: &'static str,
    at: f64,
    text: String,
    replicas: Vec<String>,
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    index: Option<f64>,
}

impl ViolationView {
    pub(super) fn new(violation: &Violation) -> Self {
        Self {
            invariant: violation.invariant.name(),
            at: violation.at.0 as f64,
            text: violation.text.clone(),
            replicas: violation.replicas.iter().map(NodeId::to_string).collect(),
            index: violation.index.map(|index| index.0 as f64),
        }
    }
}

/// The counters of a run.
#[derive(Serialize, Tsify)]
pub struct CountersView {
    processed: f64,
    messages: f64,
    requests: f64,
    ok: f64,
    failed: f64,
    redirected: f64,
    committed: f64,
}

impl CountersView {
    pub(super) fn new(cluster: &Cluster, checker: &Checker) -> Self {
        let counters = cluster.transport().counters;
        Self {
            processed: counters.processed as f64,
            messages: counters.messages as f64,
            requests: counters.requests as f64,
            ok: counters.ok as f64,
            failed: counters.failed as f64,
            redirected: counters.redirected as f64,
            committed: checker.last_committed().0 as f64,
        }
    }
}
