//! Claims about a client's request.

use std::rc::Rc;

use raft_playground::explain::Question;
use raft_playground::raft::NodeId;
use raft_playground::sim::{Body, Reply, RequestId, What};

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
    ("$ was the leader, and applied it", |said, found| {
        let Some(step) = said.cited(0) else { return Some(true) };
        let answer = own_answer(said, step)?;
        let is_ok =
            matches!(answer.envelope.body, Body::Answer { reply: Reply::Ok(_) | Reply::Opened(_), .. });
        Some(is_ok && answer.envelope.from == found.ids[0].into())
    }),
    ("Its session is not among", |said, _| {
        let Some(step) = said.cited(0) else { return Some(true) };
        Some(matches!(
            own_answer(said, step)?.envelope.body,
            Body::Answer { reply: Reply::SessionExpired, .. }
        ))
    }),
    ("C# gets no answer and retries.", |said, _| {
        let Some(record) = said.cited_record(0) else { return Some(true) };
        let What::OutOfPatience { id } = record.what else { return None };
        Some(is_own(said, request(said, id)?))
    }),
    ("$ was the leader, and wrote it to its log as entry # of term #", |said, found| {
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
    ("$ crashes* It lost its pending requests", |said, found| {
        Some(had_arrived(said, found.ids[0], said.cited(0)?))
    }),
    ("$ * It cannot tell which pending requests", |said, found| {
        Some(had_arrived(said, found.ids[0], said.cited(0)?))
    }),
];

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
        return matches!(**op, raft_playground::kv::Op::OpenSession { .. });
    }

    if let Question::Request { number: Some(number), .. } = said.question {
        return said.cluster.clients().history().get(number).is_some_and(|own| Rc::ptr_eq(&own.op, op));
    }
    let Some(What::Asked { id, .. } | What::Answered { id, .. } | What::OutOfPatience { id }) =
        said.event().map(|(record, _)| record.what)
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

fn had_arrived(said: &Said<'_>, to: NodeId, step: usize) -> bool {
    let mut arrived = said
        .witness
        .messages
        .iter()
        .filter(|sent| sent.envelope.to == to.into() && sent.envelope.arrives.0 <= said.time(step));
    arrived.any(|sent| is_own(said, sent))
}
