//! What became of this message, and why?

use crate::explain::answer::{Answer, Reason};
use crate::explain::evidence::case::Case;
use crate::raft::NodeId;
use crate::sim::{Address, Envelope, MessageId, MessageOutcome, RecordKind};

pub(super) fn explain(case: Case<'_>, message: MessageId) -> Answer {
    let transport = case.cluster.transport();
    if message > transport.last_id() {
        return Answer::of(format!("Message {} has not been sent yet.", message.0));
    }
    if let Some(envelope) = transport.slot_of(message).and_then(|slot| transport.envelope(slot)) {
        return if case.cluster.is_unread(message) {
            unread(case, envelope)
        } else {
            on_its_way(case, envelope)
        };
    }
    // An action that came too late for a message did nothing to it.
    let records = case.trace.iter_from(0).enumerate().filter(|(_, record)| {
        record.message == Some(message) && !matches!(record.kind, RecordKind::MessageGone)
    });
    let numbers: Vec<usize> = records.map(|(number, _)| number).collect();
    if let Some(end) = numbers.iter().find_map(|&number| ended(case, number)) {
        return end;
    }
    let came_of_it = |number: &&usize| {
        !matches!(case.trace.get(**number).map(|record| record.kind), Some(RecordKind::Handled { .. }))
    };
    let Some(first) = numbers.iter().find(came_of_it) else {
        return Answer::of("It arrived and caused no event.")
            .because(numbers.iter().map(|&number| case.describe(number)));
    };
    Answer::of(format!("It arrived at {} ms.", case.at(*first)))
        .because(numbers.iter().map(|&number| case.describe(number)))
}

fn unread(case: Case<'_>, envelope: &Envelope) -> Answer {
    let Envelope { from, to, arrives, ref body, .. } = *envelope;
    let answer = Answer::of(format!(
        "{from}'s {} arrived at {arrives} ms, and {to} has not read it yet.",
        body.kind().name()
    ));
    let Address::Replica(receiver) = to else { return answer };
    answer
        .because(case.paused(receiver))
        .because(case.silence(receiver, case.cluster.now()).map(|number| case.describe(number)))
}

fn on_its_way(case: Case<'_>, envelope: &Envelope) -> Answer {
    let Envelope { from, to, arrives, ref body, .. } = *envelope;
    let name = body.kind().name();
    let answer =
        Answer::of(format!("{from}'s {name} to {to} is in flight, and would arrive at {arrives} ms."));
    let is_separated = case.cluster.transport().network.separates(from, to);
    let answer =
        answer.because(is_separated.then(|| Reason::of(format!("{from}'s region is cut off from {to}'s."))));

    let Address::Replica(receiver) = to else { return answer };
    let cut = match from {
        Address::Replica(from) if case.is_cut(from, receiver) => Some(case.cut(from, receiver)),
        _ => None,
    };
    let down = (!case.is_up(receiver)).then(|| case.down(receiver));
    answer.because(cut).because(down)
}

/// How the message ended, if this record says so.
pub(super) fn ended(case: Case<'_>, number: usize) -> Option<Answer> {
    let record = case.trace.get(number)?;
    let RecordKind::Ended { to, how, .. } = record.kind else { return None };
    let description = case.describe(number);
    let answer = Answer::of(format!("{} ms: {}", record.at, description.text));
    let ends = match (record.subject, to) {
        (Some(Address::Replica(from)), Address::Replica(to)) => Some((from, to)),
        _ => None,
    };
    let at = case.moment(number);
    let reason = match (how, to) {
        (MessageOutcome::Lost, _) => {
            Some(Reason::of("The network loses some messages. The seed decides which."))
        }
        (MessageOutcome::Cut, _) => Some(match ends {
            Some(ends) => met_a_cut(case, ends, number),
            None => Reason::of(
                "The client and the replica were in different regions, and one of those was cut off.",
            ),
        }),
        (MessageOutcome::Down, Address::Replica(to)) => Some(found_down(case, to, number)),
        (MessageOutcome::Dropped, _) => Some(Reason::of("It was dropped manually.")),
        _ => None,
    };
    Some(answer.because(reason.map(|reason| reason.since(at))))
}

/// The cut that blocked a message may be healed by now.
fn met_a_cut(case: Case<'_>, (from, to): (NodeId, NodeId), end: usize) -> Reason {
    let made = case.blocking_cut(end, from, to);
    Reason::of(format!("The link from {from} to {to} was cut when it was sent or when it was due."))
        .since(made.and_then(|made| case.moment(made)))
}

fn found_down(case: Case<'_>, to: NodeId, end: usize) -> Reason {
    let crash = case.crash_before(end, to);
    Reason::of(format!("{to} was down when it arrived. Messages to a crashed replica are dropped."))
        .since(crash.and_then(|crash| case.moment(crash)))
}
