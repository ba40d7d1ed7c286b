//! What a run lacks for a stale read that a client can see. That takes comparing requests, which a predicate cannot do.

use crate::check::Invariant;
use crate::check::linearizability::{Call, History, Operation, OperationOutcome};
use crate::exercise::Attempt;
use crate::raft::{Micros, Node, Role};

/// A leader with a majority answers sooner than this.
const ANSWER_TIME: Micros = Micros(100_000);

pub(super) fn describe(attempt: &Attempt) -> String {
    let next_step = next_step(attempt);

    // The invariant compares log indexes, so it can break although the client gets the right value.
    let violations = attempt.checker().violations();
    if violations.iter().any(|violation| violation.invariant == Invariant::ReadFresh) {
        return format!(
            "That read was unsafe: an old leader answered from an outdated log. \
             But no newer value was confirmed before that get, so its answer was still right. {next_step}"
        );
    }
    next_step
}

fn next_step(attempt: &Attempt) -> String {
    let cluster = attempt.cluster();
    let Some(newest) = cluster.newest_leader().map(Node::id) else {
        return "There is no leader now. Let the run play until a majority elects one.".into();
    };

    let mut nodes = cluster.replicas().iter().filter_map(|replica| replica.node());
    let Some(old) = nodes.find(|node| node.role() == Role::Leader && node.id() != newest).map(Node::id)
    else {
        return format!(
            "Only {newest} leads, and a stale read needs two leaders. \
             The others must elect a new one while {newest} is cut off."
        );
    };

    let mut requests = cluster.clients().history().iter_from(0);
    if requests.any(|request| request.answer.is_none() && cluster.now() < request.asked.after(ANSWER_TIME)) {
        return "Your request has no answer yet. Let the run play for a moment.".into();
    }

    let history = History::of(cluster.clients());
    let is_confirmed_by_newest = |put: &Operation| {
        let mut answers = cluster.clients().history().iter_from(0).filter_map(|asked| asked.answer.as_ref());
        matches!(put.outcome, OperationOutcome::Ok(_))
            && answers.any(|&(at, from, _)| from == newest && put.returned == Some(at))
    };
    let is_repeated = |put: &Operation| {
        let mut confirmed =
            history.operations.iter().filter(|other| matches!(other.outcome, OperationOutcome::Ok(_)));
        confirmed
            .any(|other| other.key == put.key && other.call == put.call && !is_confirmed_by_newest(other))
    };

    let mut puts = history.operations.iter().filter(|operation| matches!(operation.call, Call::Put(_)));
    match puts.rfind(|put| is_confirmed_by_newest(put)) {
        None => format!(
            "The new leader, {newest}, has not confirmed a put. \
             Open Client, choose {newest} under “To”, and put a new value."
        ),
        Some(put) if is_repeated(put) => {
            format!("{newest} has confirmed a value that was put before. Put a different one.")
        }
        Some(put) => format!(
            "{newest} has confirmed a new value. Now open Client, choose {old} under “To”, and get {}.",
            put.key.as_str()
        ),
    }
}
