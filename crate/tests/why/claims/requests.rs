//! Claims about a client's request.

use std::rc::Rc;

use raft_playground::explain::Question;
use raft_playground::kv::{Effect, Op};
use raft_playground::raft::{Assurance, Event, LogIndex, NodeId, Rule};
use raft_playground::sim::{Answered, Body, ClientId, ClientOperation, RecordKind, Reply, RequestId};

use super::{Claim, Said};
use crate::witness::Sent;

pub(super) const CLAIMS: &[Claim] = &[
    ("$ redirected C# to $, which it followed in term #", |said, found| {
        let redirect = own_answer(said, said.last_cited()?)?;
        let state = said.after(redirect.step, found.ids[0]);
        Some(state.leader == Some(found.ids[1]) && state.term == found.numbers[1])
    }),
    ("$ redirected C# because it was not the leader", |said, found| {
        Some(!said.after(own_answer(said, said.last_cited()?)?.step, found.ids[0]).leads())
    }),
    ("It went through the log: $ appended it as entry #", |said, found| {
        let answer = final_answer(said)?;
        let index = found.numbers[0];
        let applies = said.before(answer.step, found.ids[0]).commit < index
            && index <= said.after(answer.step, found.ids[0]).commit;
        Some(applies && entry_in(answer) == Some(index) && !is_repeated(said, answer))
    }),
    ("first as entry # and last as entry #, because", |said, found| {
        let first = author(said, found.numbers[0])?;
        let requests: Vec<&Sent> = said.witness.messages.iter().filter(|sent| has_op(sent, first)).collect();
        let has_session = matches!(requests.first()?.envelope.body, Body::Request { header: Some(_), .. });
        Some(
            found.numbers[0] < found.numbers[1]
                && Rc::ptr_eq(first, author(said, found.numbers[1])?)
                && names_op(said.text, first)
                && requests.len() > 1
                && has_session != said.text.contains("without a session")
                && (!has_session || !said.cluster.replica_config().rules.on(Rule::ApplyOnce)),
        )
    }),
    (
        "(entry #) was sent before *(entry #), but took effect after it. The two requests overlapped, so either",
        |said, found| {
            let operation = |index| {
                let op = author(said, index)?;
                said.cluster.clients().history().iter_from(0).find(|operation| Rc::ptr_eq(&operation.op, op))
            };
            let (earlier, later) = (operation(found.numbers[0])?, operation(found.numbers[1])?);
            let overlap = earlier.asked < later.asked && later.asked <= earlier.answer.as_ref()?.0;
            Some(overlap && found.numbers[0] > found.numbers[1] && earlier.op.key() == later.op.key())
        },
    ),
    ("It expected that * was not set, but", |said, _| {
        Some(matches!(final_answer(said)?.envelope.body, Body::Answer { reply: Reply::Fail, .. }))
    }),
    ("It is in the log at index #, ", |said, found| {
        Some(entry_in(final_answer(said)?) == Some(found.numbers[0]))
    }),
    ("Entry # repeated an earlier command, so $ gave", |said, _| {
        Some(is_repeated(said, final_answer(said)?))
    }),
    ("$ served it without the log", |said, found| {
        let answer = final_answer(said)?;
        let is_named = |kind| match kind {
            RecordKind::Node(Event::ReadServed { sure, .. }) => said.text.contains(match sure {
                Assurance::Quorum => "ReadIndex",
                Assurance::Lease => "lease",
                Assurance::Nothing => "did not check",
            }),
            _ => false,
        };
        let is_way_true = said.text.ends_with("log.") || happens_in(said, answer.step, is_named);
        Some(answer.envelope.from == found.ids[0].into() && entry_in(answer).is_none() && is_way_true)
    }),
    ("$ had been replaced by then: ", |said, found| {
        Some(said.is_replaced(found.ids[0], final_answer(said)?.step))
    }),
    ("The value was not stale: $ had applied", |said, found| {
        let asked = said.witness.messages.iter().find(|sent| is_own(said, sent))?.step;
        Some(said.after(final_answer(said)?.step, found.ids[0]).commit >= said.witness.steps[asked].committed)
    }),
    ("The value may be stale: $ had applied the log up to entry #, but entry #", |said, found| {
        // One reply can first confirm the read, and then commit more entries.
        let step = final_answer(said)?.step;
        let applied = said.before(step, found.ids[0]).commit..=said.after(step, found.ids[0]).commit;
        Some(applied.contains(&found.numbers[0]) && said.witness.steps[step].committed >= found.numbers[1])
    }),
    ("The value was stale: ", |said, _| {
        // Without a session, a repeated write can also bring an old value back.
        Some(said.witness.checker.violation().is_some() || !said.cluster.clients().have_sessions())
    }),
    ("$ answered C#'s *, at # ms", |said, found| {
        let mut answers = said
            .witness
            .records
            .iter()
            .filter(|(record, _)| record.at.0 == found.numbers[1])
            .filter_map(|&(_, step)| own_answer(said, step));
        Some(answers.any(|answer| answer.envelope.from == found.ids[0].into()))
    }),
    ("$ has answered C*: the answer would arrive at # ms", |said, found| {
        Some(
            said.cluster
                .transport()
                .in_flight()
                .any(|sent| sent.from == found.ids[0].into() && sent.arrives.0 == found.numbers[0]),
        )
    }),
    ("C# is waiting for its session", |said, _| Some(said.cluster.clients().have_sessions())),
    ("does not retry elsewhere: ", |said, _| {
        let mut receivers =
            said.witness.messages.iter().filter(|sent| is_own(said, sent)).map(|sent| sent.envelope.to);
        let first = receivers.next()?;
        Some(receivers.all(|to| to == first))
    }),
    ("its client already knows of $, and $ knows", |said, found| {
        Some(said.now(found.ids[1]).leader == Some(found.ids[0]))
    }),
    ("never retries, so*, although $ leads now. Let clients retry", |said, found| {
        Some(said.cluster.clients().retry().0 == 0 && said.is_leader(found.ids[0]))
    }),
    ("Only new requests will succeed, because C#'s request was lost", |said, _| {
        let clients = said.cluster.clients();
        let is_on_its_way = |request| {
            said.cluster.transport().in_flight().any(
                |sent| matches!(sent.body, Body::Request { id, .. } | Body::Answer { id, .. } if id == request),
            )
        };

        let mut waiting = operations(said).filter(|operation| operation.answer.is_none());
        Some(waiting.all(|operation| {
            operation.last_request().is_some_and(|(request, to)| {
                let is_held = said
                    .cluster
                    .replica(to)
                    .is_some_and(|replica| replica.unanswered().any(|id| id == request));
                !is_held && !is_on_its_way(request) && clients.asks_again_at(request).is_none()
            })
        }))
    }),
    ("C#'s request may get no answer, because C# does not retry it", |said, found| {
        let clients = said.cluster.clients();
        let mut own =
            operations(said).filter(|operation| u64::from(operation.client.0) + 1 == found.numbers[0]);
        Some(own.any(|operation| {
            let is_retried =
                operation.last_request().is_none_or(|(request, _)| clients.asks_again_at(request).is_some());
            operation.answer.is_none() && !is_retried
        }))
    }),
    ("A new request can succeed at $, which leads now", |said, found| Some(said.is_leader(found.ids[0]))),
    ("is lost, and can no longer commit", |said, _| {
        let clients = said.cluster.clients();
        let mut named = operations(said).filter(|one| one.answer.is_none() && names_op(said.text, &one.op));
        Some(named.any(|operation| {
            operation.last_request().is_some_and(|(request, to)| {
                let is_held =
                    said.cluster.replica(to).is_some_and(|one| one.unanswered().any(|id| id == request));
                !is_held && clients.asks_again_at(request).is_none()
            })
        }))
    }),
    ("$ will not answer the last request for C#", |said, found| {
        let client = ClientId(found.numbers[0] as u8 - 1);
        let last = said
            .witness
            .messages
            .iter()
            .rfind(|sent| sent.envelope.from == client.into() && is_own(said, sent))?;
        let Body::Request { id, .. } = last.envelope.body else { return None };
        Some(said.cluster.replica(found.ids[0])?.unanswered().all(|other| other != id))
    }),
    ("Its session was no longer open, so", |said, _| {
        let Some(step) = said.cited(0) else { return Some(true) };
        Some(matches!(
            own_answer(said, step)?.envelope.body,
            Body::Answer { reply: Reply::SessionExpired, .. }
        ))
    }),
    ("C# got no answer and retried.", |said, _| {
        let Some(record) = said.cited_record(0) else { return Some(true) };
        let RecordKind::OutOfPatience { id } = record.kind else { return None };
        Some(is_own(said, request(said, id)?))
    }),
    ("$ acted as leader, and wrote it to its log as entry # of term #", |said, found| {
        let step = said.cited(0)?;
        let state = said.after(step, found.ids[0]);
        let is_other_request = said
            .message_in(step)
            .is_some_and(|sent| matches!(sent.envelope.body, Body::Request { .. }) && !is_own(said, sent));
        Some(
            state.leads()
                && state.term == found.numbers[1]
                && !is_other_request
                && had_arrived(said, found.ids[0], step),
        )
    }),
    ("$ crashed* It lost its pending requests", |said, found| {
        Some(had_arrived(said, found.ids[0], said.cited(0)?))
    }),
    ("$ * It cannot tell which pending requests", |said, found| {
        Some(had_arrived(said, found.ids[0], said.cited(0)?))
    }),
];

/// The operation whose request became the committed entry at an index.
fn author<'a>(said: &'a Said<'_>, index: u64) -> Option<&'a Rc<Op>> {
    let term = said.witness.checker.committed_term(LogIndex(index))?;
    let answer = said.witness.messages.iter().find(|sent| entry_in(sent) == Some(index));
    let asked = if let Some(Body::Answer { id, .. }) = answer.map(|sent| &sent.envelope.body) {
        request(said, *id)?
    } else {
        // The leader never answered. It wrote the entry for the last such request that it had read.
        let is_written = |kind| matches!(kind, RecordKind::Node(Event::Appended { last, term: of, .. }) if last.0 >= index && of == term);
        let &(record, step) = said.witness.records.iter().find(|(record, _)| is_written(record.kind))?;
        let entry = said.cluster.replicas().iter().find_map(|one| one.entry_ever(LogIndex(index), term))?;
        said.witness.messages.iter().rfind(|sent| {
            let is_equal = matches!(&sent.envelope.body, Body::Request { op, .. } if entry.text().contains(&op.to_string()));
            is_equal && Some(sent.envelope.to) == record.subject && sent.was_read_by(step)
        })?
    };
    let Body::Request { op, .. } = &asked.envelope.body else { return None };
    Some(op)
}

/// An answer words a compare-and-set as the page does, and not as the trace does.
fn names_op(text: &str, op: &Op) -> bool {
    let Op::CompareAndSet { key, expect, value } = op else { return text.contains(&op.to_string()) };

    let condition = if expect.is_empty() { "not set".to_owned() } else { format!("it is {expect}") };
    text.contains(&format!("cas {key}={value} if {condition}"))
}

fn has_op(sent: &Sent, wanted: &Rc<Op>) -> bool {
    matches!(&sent.envelope.body, Body::Request { op, .. } if Rc::ptr_eq(op, wanted))
}

fn request<'a>(said: &'a Said<'_>, wanted: RequestId) -> Option<&'a Sent> {
    said.witness
        .messages
        .iter()
        .find(|sent| matches!(sent.envelope.body, Body::Request { id, .. } if id == wanted))
}

/// Whether a request is for the operation in question. All of an operation's requests share its memory.
fn is_own(said: &Said<'_>, sent: &Sent) -> bool {
    let Body::Request { op, .. } = &sent.envelope.body else { return false };
    if said.answer.verdict.contains("waiting for its session") {
        return matches!(**op, Op::OpenSession { .. });
    }

    if let Question::Request { number: Some(number), .. } = said.question {
        return said.cluster.clients().history().get(number).is_some_and(|own| Rc::ptr_eq(&own.op, op));
    }
    let Some(
        RecordKind::Asked { id, .. } | RecordKind::Answered { id, .. } | RecordKind::OutOfPatience { id },
    ) = said.event().map(|(record, _)| record.kind)
    else {
        return false;
    };
    request(said, id).is_some_and(
        |asked| matches!(&asked.envelope.body, Body::Request { op: own, .. } if Rc::ptr_eq(own, op)),
    )
}

/// The answer that a client read in this step, if it is for the operation in question.
fn own_answer<'a>(said: &'a Said<'_>, step: usize) -> Option<&'a Sent> {
    let answer = said.message_in(step)?;
    let Body::Answer { id, .. } = answer.envelope.body else { return None };
    is_own(said, request(said, id)?).then_some(answer)
}

/// The answer that ended the operation in question.
fn final_answer<'a>(said: &'a Said<'_>) -> Option<&'a Sent> {
    let at = said.elsewhere(", at # ms, ")?.numbers[0];
    let mut arrivals = said.witness.records.iter().filter(|(record, _)| {
        record.at.0 == at
            && matches!(record.kind, RecordKind::Answered { how: Answered::Ok | Answered::Fail, .. })
    });
    arrivals.find_map(|&(_, step)| own_answer(said, step))
}

fn entry_in(answer: &Sent) -> Option<u64> {
    let Body::Answer { entry, .. } = answer.envelope.body else { return None };
    Some(entry?.0)
}

fn happens_in(said: &Said<'_>, step: usize, wanted: impl Fn(RecordKind) -> bool) -> bool {
    said.witness.records.iter().any(|&(record, of)| of == step && wanted(record.kind))
}

fn is_repeated(said: &Said<'_>, answer: &Sent) -> bool {
    happens_in(
        said,
        answer.step,
        |kind| matches!(kind, RecordKind::InSession { effect: Effect::Repeated(..), index } if Some(index.0) == entry_in(answer)),
    )
}

fn had_arrived(said: &Said<'_>, to: NodeId, step: usize) -> bool {
    let mut arrived = said
        .witness
        .messages
        .iter()
        .filter(|sent| sent.envelope.to == to.into() && sent.envelope.arrives.0 <= said.time(step));
    arrived.any(|sent| is_own(said, sent))
}

fn operations<'a>(said: &'a Said<'_>) -> impl Iterator<Item = &'a ClientOperation> {
    let history = said.cluster.clients().history();
    (0..history.len()).filter_map(|index| history.get(index))
}
