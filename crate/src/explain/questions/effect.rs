//! When a request took effect: twice, or in another order than it was sent.

use crate::explain::answer::Reason;
use crate::explain::evidence::case::Case;
use crate::explain::laws::Law;
use crate::explain::words::request_text;
use crate::kv::{Command, Effect, Op};
use crate::raft::{LogIndex, Payload, Rule};
use crate::sim::{ClientOperation, Handled, Kind, RecordKind, Reply};

/// The reason that a write was applied more than once.
pub(super) fn twice(case: Case<'_>, write: &ClientOperation) -> Option<Reason> {
    let indexes = applied_at(case, write);
    let [first, .., last] = indexes[..] else { return None };

    let ClientOperation { client, op, .. } = write;
    // The repeat of a compare-and-set usually fails.
    let did = if matches!(**op, Op::CompareAndSet { .. }) { "was applied" } else { "took effect" };
    let times = match indexes.len() {
        2 => "twice".to_owned(),
        count => format!("{count} times"),
    };
    let why =
        if write.has_timed_out() { format!("{client} retried it") } else { "it arrived again".to_owned() };
    let unnoticed = if case.rules().on(Rule::ApplyOnce) || !case.cluster.clients().have_sessions() {
        " without a session"
    } else {
        " and a rule is switched off"
    };

    Some(Reason::of(format!(
        "{client}'s {} {did} {times}, first as entry {first} and last as entry {last}, because {why}{unnoticed}.",
        request_text(op)
    )))
}

/// The reason that a get at this index found the repeat of a write, which undid the write before it.
pub(super) fn read_repeat(case: Case<'_>, get: &ClientOperation, index: LogIndex) -> Option<Reason> {
    let is_write = |op: &Op| op.is_write() && op.key() == get.op.key();
    let newest_first = (1..=index.0).rev().map(LogIndex);
    let mut writes = newest_first.filter_map(|index| Some((index, applied(case, index, is_write)?)));

    let (_, newest) = writes.next().filter(|(_, op)| !matches!(op, Op::CompareAndSet { .. }))?;
    let (undone, _) = writes.find(|(_, op)| *op != newest)?;

    let equal = case.cluster.clients().history().iter_from(0).filter(|write| *write.op == newest);
    let write = equal.max_by_key(|write| write.has_timed_out())?;
    twice(case, write).filter(|_| applied_at(case, write).first() < Some(&undone))
}

/// The reason that this request and another one on its key took effect in reverse order.
pub(super) fn reversed(case: Case<'_>, own: &ClientOperation) -> Option<Reason> {
    let overlaps = |earlier: &ClientOperation, later: &ClientOperation| {
        let was_open = matches!(earlier.answer, Some((at, _, Reply::Ok(_))) if later.asked <= at);
        let has_succeeded = matches!(later.answer, Some((_, _, Reply::Ok(_))));
        earlier.asked < later.asked && was_open && has_succeeded
    };
    let matters = |other: &&ClientOperation| {
        other.op.key() == own.op.key() && other.op != own.op && (overlaps(own, other) || overlaps(other, own))
    };

    // Looking for an operation's entries is slow, so the answers' indexes choose the pair. Two writes matter most.
    let others = case.cluster.clients().history().iter_from(0).filter(matters);
    let (earlier, later) = others
        .map(|other| if own.asked < other.asked { (own, other) } else { (other, own) })
        .filter(|(earlier, later)| LogIndex::ZERO < later.entry && later.entry < earlier.entry)
        .max_by_key(|(earlier, later)| (earlier.op.is_write() && later.op.is_write(), later.entry))?;

    let (second, first) = (only_index(case, earlier)?, only_index(case, later)?);
    (first < second && Law::LeaderCompleteness.holds(case.cluster)).then(|| {
        Reason::of(format!(
            "{}'s {} (entry {second}) was sent before {}'s {} (entry {first}), but took effect after it. The two requests overlapped, so either order is allowed.",
            earlier.client, request_text(&earlier.op), later.client, request_text(&later.op)
        ))
    })
}

/// The entry in which an answered request took effect, if there is just one.
fn only_index(case: Case<'_>, operation: &ClientOperation) -> Option<LogIndex> {
    if !operation.has_timed_out() {
        return Some(operation.entry);
    }
    let [index] = applied_at(case, operation)[..] else { return None };
    Some(index)
}

/// The entries in which a write was applied, as far as logs still have them. Empty if that is not certain.
fn applied_at(case: Case<'_>, write: &ClientOperation) -> Vec<LogIndex> {
    let is_duplicated = case
        .last(|record| {
            matches!(record.kind, RecordKind::Handled { kind: Kind::Request, how: Handled::Duplicated, .. })
        })
        .is_some();
    let may_repeat = write.has_timed_out() || is_duplicated;

    // Without this law, replicas may have applied different entries.
    if !write.op.is_write() || !may_repeat || !Law::LeaderCompleteness.holds(case.cluster) {
        return Vec::new();
    }

    // An entry does not name its request, so each equal operation must account for exactly its own entry.
    let history = case.cluster.clients().history().iter_from(0);
    let mut of_others = Vec::new();
    for other in history.filter(|other| other.op == write.op && !std::ptr::eq(*other, write)) {
        if other.answer.is_none() || other.has_timed_out() || is_duplicated {
            return Vec::new();
        }
        of_others.push(other.entry);
    }

    let end = case.cluster.replicas().iter().map(|replica| replica.log().last_index().0).max();
    let indexes = (1..=end.unwrap_or_default()).map(LogIndex);
    indexes
        .filter(|&index| applied(case, index, |op| *op == *write.op).is_some() && !of_others.contains(&index))
        .collect()
}

/// The matching operation that is committed at an index, unless its session kept it from being applied.
fn applied(case: Case<'_>, index: LogIndex, wanted: impl Fn(&Op) -> bool) -> Option<Op> {
    let term = case.committed_term(index)?;
    let mut entries = case.cluster.replicas().iter().filter_map(|replica| replica.log().entry(index));
    let Payload::Command(command) = &entries.find(|entry| entry.term == term)?.payload else { return None };

    let Command { op, header } = Command::decode(command).ok()?;
    (wanted(&op) && (header.is_none() || is_done_in_session(case, index))).then_some(op)
}

/// Whether the command of a session at this index was carried out. A repeat is not (§8).
pub(super) fn is_done_in_session(case: Case<'_>, wanted: LogIndex) -> bool {
    let is_done =
        |kind| matches!(kind, RecordKind::InSession { effect: Effect::Done(..), index } if index == wanted);
    case.last(|record| is_done(record.kind)).is_some()
}
