//! How a replica served a request, and whether a get's value was stale.

use crate::explain::answer::{Reason, RecordedMoment};
use crate::explain::evidence::case::{Case, event_of};
use crate::explain::laws::Law;
use crate::explain::words::request_text;
use crate::kv::{Effect, Op, Text};
use crate::raft::{Assurance, Event, LogIndex, NodeId, Rule};
use crate::sim::{ClientOperation, Record, RecordKind, Reply};

use super::effect;
use super::found::found;

/// A get that bypassed the log.
struct Read {
    /// The record in which the replica accepted it.
    accepted: usize,
    /// The record in which the replica answered it.
    served: usize,
    /// The commit index that the replica noted for it.
    index: LogIndex,
    assurance: Assurance,
}

/// Explains an answer from a replica's store. `arrival` is when it reached the client, if it answers the last request.
pub(super) fn reasons(
    case: Case<'_>,
    operation: &ClientOperation,
    (by, reply): (NodeId, &Reply),
    arrival: Option<RecordedMoment>,
) -> Vec<Reason> {
    let mut reasons =
        Vec::from_iter(effect::twice(case, operation).or_else(|| effect::reversed(case, operation)));
    let mut read = None;
    let index = operation.entry;

    if index == LogIndex::ZERO {
        read = find_read(case, operation, by, arrival.is_some());
        reasons.push(without_log(by, read.as_ref()).since(arrival));
        reasons.extend(read.as_ref().and_then(|read| replaced_before(case, by, read.served)));
    } else if is_repeated(case, operation, by) {
        let text =
            format!("Entry {index} repeated an earlier command, so {by} gave the answer that it had saved.");
        reasons.push(Reason::of(text).by(Rule::ApplyOnce).since(arrival));
    } else {
        // The replica may have stopped leading before it applied the entry.
        let text = format!(
            "It went through the log: {by} appended it as entry {index}, and applied it once that was committed."
        );
        reasons.push(Reason::of(text).since(arrival));
        reasons.extend(found(case, operation, by));
    }

    match (&*operation.op, reply) {
        (Op::CompareAndSet { key, expect, .. }, Reply::Fail) if expect.as_str().is_empty() => {
            reasons.push(Reason::of(format!("It expected that {key} was not set, but {key} had a value.")));
        }
        (Op::CompareAndSet { key, expect, .. }, Reply::Fail) => {
            reasons.push(Reason::of(format!("When it was applied, {key} was not \"{expect}\".")));
        }
        (Op::Get { .. }, Reply::Ok(Some(value))) => {
            let read_at = read.as_ref().map_or(index, |read| read.index);
            match effect::read_repeat(case, operation, read_at) {
                // The replica was up to date, and yet an old value came back.
                Some(repeat) => reasons.insert(0, repeat),
                None => reasons.push(freshness(case, operation, (by, value), read.as_ref())),
            }
        }
        (
            Op::Get { .. }
            | Op::Put { .. }
            | Op::Delete { .. }
            | Op::CompareAndSet { .. }
            | Op::OpenSession { .. }
            | Op::Call { .. },
            _,
        ) => {}
    }
    reasons
}

/// Whether the session had already executed the command (§8).
fn is_repeated(case: Case<'_>, operation: &ClientOperation, by: NodeId) -> bool {
    let repeats = |record: &Record| {
        record.subject == Some(by.into())
            && record.at == operation.timing().answer_sent
            && matches!(record.kind, RecordKind::InSession { effect: Effect::Repeated(..), index } if index == operation.entry)
    };
    case.last(repeats).is_some()
}

/// Finds a get in the trace, whose reads do not name their requests.
fn find_read(case: Case<'_>, operation: &ClientOperation, by: NodeId, is_last_request: bool) -> Option<Read> {
    let timing = operation.timing();
    let newest_first = case.trace.rare(case.since(0)).rev();

    let mut candidates = Vec::new();
    for (served, record) in newest_first.take_while(|(_, record)| record.at >= timing.answer_sent) {
        let RecordKind::Node(Event::ReadServed { read, index, sure }) = record.kind else { continue };
        if record.subject != Some(by.into()) || record.at != timing.answer_sent {
            continue;
        }

        let accepted = case.last_before(served, event_of(by, |event| *event == Event::ReadAsked { read }))?;
        let candidate = Read { accepted, served, index, assurance: sure };
        if is_last_request && case.trace.get(accepted)?.message == Some(operation.last_message()) {
            return Some(candidate);
        }
        if case.at(accepted) >= timing.arrived {
            candidates.push(candidate);
        }
    }

    // The request waited in a queue, or was retried. Of the reads that were served together, it is the first after
    // its arrival, or one just like that.
    let first = candidates.pop()?;
    candidates.iter().all(|other| other.assurance == first.assurance).then_some(first)
}

fn without_log(by: NodeId, read: Option<&Read>) -> Reason {
    let served = format!("{by} served it without the log");
    match read.map(|read| read.assurance) {
        Some(Assurance::Quorum) => Reason::of(format!(
            "{served}, by ReadIndex, after it had counted heartbeat answers from a quorum."
        ))
        .by(Rule::ReadAfterConfirmation),
        Some(Assurance::Lease) => {
            Reason::of(format!("{served}, under its lease, and asked no other replica."))
        }
        Some(Assurance::Nothing) => Reason::of(format!("{served}, and did not check whether it still led.")),
        None => Reason::of(format!("{served}.")),
    }
}

fn replaced_before(case: Case<'_>, by: NodeId, served: usize) -> Option<Reason> {
    let win = case.later_win(case.led(by, served)?, served)?;
    let text = format!("{by} had been replaced by then: {} had won a later term.", case.subject(win)?);
    Some(Reason::of(text).since(case.moment(win)))
}

/// Whether a get's value was stale.
fn freshness(
    case: Case<'_>,
    get: &ClientOperation,
    (by, value): (NodeId, &Text),
    read: Option<&Read>,
) -> Reason {
    let missed = read.and_then(|read| missed_entries(case, by, read));

    // Indexes prove something only while all replicas commit the same entries.
    let is_traced = read.is_some() || get.entry > LogIndex::ZERO;
    if is_traced && missed.is_none() && Law::LeaderCompleteness.holds(case.cluster) {
        return Reason::of(format!(
            "The value was not stale: {by} had applied all entries that were committed before {} asked.",
            get.client
        ));
    }

    overwritten(case, get, value)
        .or(missed)
        .unwrap_or_else(|| Reason::of("No completed write shows that the value was stale."))
}

/// The reason that a replica read its store without an entry that was committed before the read began.
fn missed_entries(case: Case<'_>, by: NodeId, read: &Read) -> Option<Reason> {
    let mut applied = read.index;
    let mut committed = LogIndex::ZERO;
    for (number, who, event) in case.writes_and_commits(read.served) {
        match event {
            Event::Committed { index } if number < read.accepted => committed = committed.max(index),
            Event::Committed { index } if who == by => applied = applied.max(index),
            _ => {}
        }
    }

    (applied < committed).then(|| {
        Reason::of(format!(
            "The value may be stale: {by} had applied the log up to entry {applied}, but entry {committed} was already committed."
        ))
    })
}

/// A write that began after all writes of this value had ended, and that succeeded before the get began.
fn overwritten(case: Case<'_>, get: &ClientOperation, value: &Text) -> Option<Reason> {
    let history = case.cluster.clients().history();
    let of_key = || {
        history
            .iter_from(0)
            .filter(|other| other.op.key() == get.op.key() && other.asked <= get.timing().answer_sent)
    };

    let mut written_by = None;
    for write in of_key().filter(|other| written(&other.op) == Some(value.as_str())) {
        // A write without an answer can take effect at any time.
        let (ended, ..) = write.answer.as_ref()?;
        written_by = written_by.max(Some(*ended));
    }

    let newer = of_key().filter(|other| {
        let has_succeeded = matches!(other.answer, Some((at, _, Reply::Ok(_))) if at < get.asked);
        written(&other.op).is_some() && Some(other.asked) > written_by && has_succeeded
    });
    let ClientOperation { client, op, .. } = newer.last()?;
    let op = request_text(op);
    Some(Reason::of(format!(
        "The value was stale: {client}'s {op} had succeeded before {} asked.",
        get.client
    )))
}

/// The value that a get finds after this operation has succeeded, if it is a write.
fn written(op: &Op) -> Option<&str> {
    match op {
        Op::Put { value, .. } | Op::CompareAndSet { value, .. } => Some(value.as_str()),
        Op::Delete { .. } => Some(""),
        Op::Get { .. } | Op::OpenSession { .. } | Op::Call { .. } => None,
    }
}
