//! Chooses the caption under the stage: the latest turning point while it is still true, or the reader's own request.

use crate::explain::words::{outcome_text, request_text};
use crate::raft::{AppendRefusal, ChangeRefusal, Event, Node, NodeId, Pace, Role, VoteRefusal};
use crate::sim::{Address, ClientOperation, Cluster, Record, RecordKind, Replica, Reply, Topic, Trace, Wait};

use super::EventView;
use super::link_changes::link_changes;

/// The candidates for the caption.
#[derive(Clone, Default)]
pub(in crate::wasm) struct Caption {
    /// The number of the newest record worth a caption.
    pub record: Option<usize>,
    /// The number of the first record of that record's event.
    pub first_of_event: usize,
    /// The last request that an action made, as opposed to the workload.
    pub request: Option<OwnRequest>,
}

#[derive(Clone, Copy)]
pub(in crate::wasm) struct OwnRequest {
    /// Its index in the clients' history.
    pub index: usize,
    /// The length of the trace when it was made.
    pub record: usize,
}

impl Caption {
    pub(in crate::wasm) fn show(&self, cluster: &Cluster, trace: &Trace) -> Option<EventView> {
        let record = self.record.and_then(|number| trace.get(number));

        if let Some(request) = self.request
            && let Some(operation) = cluster.clients().history().get(request.index)
        {
            let answered = operation.answer.as_ref().map(|&(at, ..)| at);
            let is_newest = self.record < Some(request.record) || record.map(|record| record.at) < answered;
            if is_newest {
                return Some(EventView {
                    number: request.record,
                    at: answered.unwrap_or(operation.asked).0 as f64,
                    subject: operation.client.to_string(),
                    kind: Topic::Client,
                    text: progress_of(operation, cluster),
                    rule: None,
                    section: None,
                    reason: None,
                    message: None,
                    peer: None,
                    entries: None,
                    explained: false,
                    client_fault: None,
                });
            }
        }

        let record = record.filter(|record| still_holds(record, cluster))?;
        let number = self.record?;
        let mut view = EventView::new(number, &record, cluster);

        // One action can change several links, and each has a record of its own.
        if self.first_of_event < number
            && matches!(record.kind, RecordKind::Link { .. } | RecordKind::CutOff { .. })
        {
            let records = (self.first_of_event..=number).filter_map(|number| trace.get(number));
            view.text = link_changes(&records.collect::<Vec<_>>()).unwrap_or(view.text);
        }
        Some(view)
    }
}

/// How far a request has come.
fn progress_of(operation: &ClientOperation, cluster: &Cluster) -> String {
    let ClientOperation { client, entry, .. } = operation;
    let op = request_text(&operation.op);
    if let Some(given_up) = operation.given_up() {
        return format!("{client}'s {op} {}", given_up.reason.outcome());
    }
    if let Some((_, by, reply)) = &operation.answer {
        return match reply {
            Reply::Ok(_) if entry.0 > 0 => {
                format!("{client}'s {op} is done: {by} applied it as entry {entry}")
            }
            _ => format!("{by} has answered {client}'s {op}: {}", outcome_text(operation, cluster)),
        };
    }

    let Some((id, to)) = operation.last_request() else {
        return format!("{client}'s {op} waits for a session");
    };
    match cluster.replica(to).and_then(|replica| replica.waits_for(id)) {
        Some(Wait::Entry { index, .. }) => {
            format!("{client}'s {op} waits at {to}: entry {index} must be committed first")
        }
        Some(Wait::Read(_)) => format!("{client}'s {op} waits at {to}: it must confirm that it still leads"),
        Some(Wait::Leader | Wait::OtherLeader) => format!("{client}'s {op} waits at {to} for a leader"),
        None => format!("{client} has sent {op} to {to}, and waits for the answer"),
    }
}

/// Whether the state that a record's sentence describes is still that of the cluster. Routine events, such as an
/// append, change that state without bringing a caption of their own.
fn still_holds(record: &Record, cluster: &Cluster) -> bool {
    let node_of = |id: NodeId| cluster.replica(id).and_then(Replica::node);
    let Some(Address::Replica(id)) = record.subject else { return true };
    let Some(node) = node_of(id) else { return true };

    let log_end = |node: &Node| (node.log().last_term(), node.log().last_index());
    let event = match record.kind {
        RecordKind::Node(event) => event,
        RecordKind::Restarted { term, last } => {
            return node.term() == term && node.log().last_index() == last;
        }
        RecordKind::HeldUp { until } => return cluster.now() < until,
        _ => return true,
    };

    match event {
        Event::BecameCandidate { .. } => node.role() == Role::Candidate,
        Event::BecamePreCandidate { .. } => node.role() == Role::PreCandidate,
        Event::VoteGranted { term, .. } => node.term() == term,
        Event::AppendRefused { leader, why } => match why {
            AppendRefusal::Missing { last, .. } => node.log().last_index() == last,
            AppendRefusal::Mismatch { previous, mine, .. } => node.log().term_at(previous) == Some(mine),
            AppendRefusal::StaleTerm { theirs, mine } => {
                node.term() == mine && node_of(leader).is_none_or(|leader| leader.term() == theirs)
            }
        },
        Event::VoteRefused { to, why } | Event::PreVoteRefused { to, why } => match why {
            VoteRefusal::LogBehind { theirs, mine } => {
                log_end(node) == mine && node_of(to).is_none_or(|candidate| log_end(candidate) == theirs)
            }
            VoteRefusal::StaleTerm { theirs, mine } => {
                node.term() == mine && node_of(to).is_none_or(|candidate| candidate.term() == theirs)
            }
            VoteRefusal::LeaderHeard { until } => cluster.now() < until,
            VoteRefusal::AlreadyVoted { .. } | VoteRefusal::LeaderAlive { .. } => true,
        },
        Event::SnapshotSent { to, .. } => {
            node.progress(to).is_some_and(|progress| matches!(progress.pace, Pace::Snapshot { .. }))
        }
        Event::ReadHeld { .. } | Event::ChangeRefused { why: ChangeRefusal::NothingCommitted { .. } } => {
            node.log().term_at(node.commit_index()) != Some(node.term())
        }
        _ => true,
    }
}
