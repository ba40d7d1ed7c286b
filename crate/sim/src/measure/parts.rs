//! Splits the latency of one request into parts that add up.

use crate::raft::{Event, LogIndex, Micros, NodeId};
use crate::sim::{ClientOperation, RecordKind, Trace};

use super::requests::RequestStatus;

/// What a request spent time on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The client waited for its session to be opened.
    Session,
    /// Earlier tries were redirected or timed out.
    EarlierTries,
    /// The try that was answered traveled to the replica.
    Request,
    /// The replica held the request: it did not lead yet, or it was paused or busy.
    Held,
    /// The leader replicated the entry to a majority, including their disks.
    Commit,
    /// The replica made sure that it may answer a get without the log.
    Read,
    /// The answer traveled to the client.
    Answer,
}

/// One part of a request's latency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LatencyPart {
    /// What the time was spent on.
    pub phase: Phase,
    /// How long that took.
    pub length: Micros,
}

/// The parts of a request's latency in order, without those that took no time. Empty if it has no answer.
#[must_use]
pub fn parts_of(operation: &ClientOperation, trace: &Trace) -> Vec<LatencyPart> {
    let Some((answered, by, _)) = operation.answer else { return Vec::new() };
    let timing = operation.timing();

    let (work, work_began) = if operation.entry > LogIndex::ZERO {
        let appended = appended_at(trace, by, operation.entry, timing.arrived, timing.answer_sent);
        (Phase::Commit, appended.unwrap_or(timing.arrived))
    } else if RequestStatus::of(operation) == RequestStatus::Failed {
        (Phase::Held, timing.arrived)
    } else {
        (Phase::Read, timing.arrived)
    };

    let ends = [
        (Phase::Session, timing.first_sent),
        (Phase::EarlierTries, timing.sent),
        (Phase::Request, timing.arrived),
        (Phase::Held, work_began),
        (work, timing.answer_sent),
        (Phase::Answer, answered),
    ];

    let mut parts = Vec::new();
    let mut start = operation.asked;
    for (phase, end) in ends {
        if end > start {
            parts.push(LatencyPart { phase, length: Micros(end.0 - start.0) });
            start = end;
        }
    }
    parts
}

/// When a replica last appended an entry at `index`, between two times.
fn appended_at(trace: &Trace, id: NodeId, index: LogIndex, from: Micros, until: Micros) -> Option<Micros> {
    // Binary search for the first record that is not earlier than `from`.
    let mut low = 0;
    let mut high = trace.len();
    while low < high {
        let middle = low.midpoint(high);
        if trace.get(middle)?.at < from {
            low = middle + 1;
        } else {
            high = middle;
        }
    }

    let mut appended = None;
    for record in trace.iter_from(low).take_while(|record| record.at <= until) {
        if let RecordKind::Node(Event::Appended { first, last, .. }) = record.kind
            && record.subject == Some(id.into())
            && (first..=last).contains(&index)
        {
            appended = Some(record.at);
        }
    }
    appended
}
