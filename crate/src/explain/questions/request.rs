//! Why did a client get this answer, or none yet?

use crate::explain::answer::{Answer, Reason};
use crate::explain::client_faults;
use crate::explain::evidence::case::{Case, event_of};
use crate::explain::lost_requests::is_lost_for_good;
use crate::explain::trouble::diagnosis::Diagnosis;
use crate::explain::words::{op_of, outcome_text, request_text};
use crate::kv::{Command, Op};
use crate::raft::{Entry, Event, Log, LogIndex, Message, Micros, Node, NodeId, Payload, Role, Rule};
use crate::sim::{
    Address, Answered, Body, ClientId, ClientOperation, Kind, Record, RecordKind, Reply, RequestId, Wait,
};

use super::{entry, leader, replica, served};

/// Max attempts described for one operation.
const MAX_STEPS: usize = 12;

pub(super) fn explain(case: Case<'_>, client: ClientId, number: Option<usize>) -> Answer {
    let history = case.cluster.clients().history();
    let of_client = |index: &usize| history.get(*index).is_some_and(|operation| operation.client == client);
    let index = match number {
        Some(number) => Some(number).filter(of_client),
        None => (0..history.len()).rev().find(of_client),
    };
    let Some(operation) = index.and_then(|index| history.get(index)) else {
        return Answer::of(match number {
            Some(number) => format!("Request {number} did not come from {client}."),
            None => format!("{client} has not sent a request yet."),
        });
    };

    if let Some(given_up) = operation.given_up() {
        let verdict = format!("{} {}.", name(operation), given_up.reason.outcome());
        return Answer::of(verdict).because([Reason::of(client_faults::consequence(operation, given_up))]);
    }

    let route = route(case, operation);
    match &operation.answer {
        Some((at, by, reply)) => answered(case, operation, (*at, *by, reply)),
        None if can_never_commit(case, operation) => {
            let Answer { verdict, reasons } = unanswered(case, operation, route.last().copied());
            let cause = Diagnosis::of(case.cluster, case.trace).wait_words(operation);

            Answer::of(format!("{} is lost, and can no longer commit.", name(operation)))
                .because(cause.and_then(|(_, remedy)| remedy).map(Reason::of))
                .because([Reason::of(verdict)])
                .because(reasons)
        }
        None => with_cause(case, operation, unanswered(case, operation, route.last().copied())),
    }
    .because(route.iter().flat_map(|&number| step(case, operation, number)))
}

/// Whether a write is lost, and no log or message has an entry that could carry it out.
///
/// An entry does not name its request, and a snapshot not its entries. So an equal operation or a snapshot leaves
/// the question open.
fn can_never_commit(case: Case<'_>, operation: &ClientOperation) -> bool {
    let is_write = !matches!(*operation.op, Op::Get { .. } | Op::OpenSession { .. });
    if !is_write || !is_lost_for_good(case.cluster, operation) {
        return false;
    }

    let is_its_entry = |entry: &Entry| op_of(entry).is_some_and(|op| op == *operation.op);
    let may_be_in_log = |log: &Log| {
        let is_alive = |index: LogIndex| {
            let may_commit = |entry: &Entry| case.committed_term(index).is_none_or(|term| term == entry.term);
            log.entry(index).is_some_and(|entry| may_commit(entry) && is_its_entry(entry))
        };
        log.snapshot().is_some() || (1..=log.last_index().0).map(LogIndex).any(is_alive)
    };

    let mut replicas = case.cluster.replicas().iter();
    let is_stored = replicas.any(|one| may_be_in_log(one.log()) || may_be_in_log(one.disk().durable().1));
    let is_under_way = case.cluster.transport().in_flight().any(|envelope| match &envelope.body {
        Body::Raft(Message::AppendEntries { entries, .. }) => entries.as_slice().iter().any(is_its_entry),
        _ => false,
    });
    !is_stored && !is_under_way
}

/// Puts the cause of a wait before what is known about the request itself.
fn with_cause(case: Case<'_>, operation: &ClientOperation, answer: Answer) -> Answer {
    let Some((cause, remedy)) = Diagnosis::of(case.cluster, case.trace).wait_words(operation) else {
        return answer;
    };

    let ClientOperation { client, op, .. } = operation;
    let verdict = if operation.last_request().is_none() || matches!(**op, Op::OpenSession { .. }) {
        format!("{client} is still waiting for its session: {cause}.")
    } else {
        format!("{} waits: {cause}.", name(operation))
    };
    Answer::of(verdict)
        .because(remedy.map(Reason::of))
        .because([Reason::of(answer.verdict)])
        .because(answer.reasons)
}

/// The history index of the operation behind a request. The client may have retried elsewhere since.
pub(super) fn history_index_of(case: Case<'_>, client: ClientId, mut id: RequestId) -> Option<usize> {
    let who = Some(Address::Client(client));
    let history = case.cluster.clients().history();
    for _ in 0..MAX_STEPS {
        let is_last =
            |operation: &ClientOperation| operation.last_request().is_some_and(|(last, _)| last == id);
        if let Some(index) = (0..history.len()).rev().find(|&index| history.get(index).is_some_and(is_last)) {
            return Some(index);
        }
        // A retry is recorded right after its cause.
        id = (0..case.trace.len()).rev().find_map(|number| match case.trace.get(number)? {
            Record { subject, kind: RecordKind::Asked { id: next, .. }, message, .. } if subject == who => {
                let before = case.trace.get(number.checked_sub(1)?)?;
                let leads_on = matches!(
                    before.kind,
                    RecordKind::Answered { id: of, how: Answered::Redirect, .. } | RecordKind::OutOfPatience { id: of } if of == id
                );
                (before.subject == who && before.message == message && leads_on).then_some(next)
            }
            _ => None,
        })?;
    }
    None
}

/// The records of an operation's requests and answers, oldest first. A client's reaction is recorded right
/// after the answer.
fn route(case: Case<'_>, operation: &ClientOperation) -> Vec<usize> {
    let who = Some(Address::Client(operation.client));
    let mut steps = Vec::new();
    let mut wanted = operation.last_request().map(|(id, _)| id);
    while let Some(id) = wanted.take()
        && steps.len() < MAX_STEPS
    {
        let asks = |record: &Record| {
            record.subject == who && matches!(record.kind, RecordKind::Asked { id: asked, .. } if asked == id)
        };
        let Some(asked) = case.any_before(case.trace.len(), asks) else { break };
        steps.push(asked);
        let Some(before) = asked.checked_sub(1).and_then(|before| Some((before, case.trace.get(before)?)))
        else {
            break;
        };
        let (number, Record { subject, kind, message, .. }) = before;
        if case.trace.get(asked).is_some_and(|request| request.message == message)
            && subject == who
            && let RecordKind::Answered { id, how: Answered::Redirect, .. } | RecordKind::OutOfPatience { id } =
                kind
            && !is_last_request(case, id)
        {
            steps.push(number);
            wanted = Some(id);
        }
    }
    steps.reverse();
    steps
}

/// A redirect can end an operation for one replica. The request after it is then another one's, which was held back.
fn is_last_request(case: Case<'_>, id: RequestId) -> bool {
    let mut history = case.cluster.clients().history().iter_from(0);
    history.any(|operation| operation.last_request().is_some_and(|(last, _)| last == id))
}

/// Why a client had to retry.
fn step(case: Case<'_>, operation: &ClientOperation, number: usize) -> Vec<Reason> {
    match case.trace.get(number).map(|record| record.kind) {
        Some(RecordKind::Answered { by, id, how: Answered::Redirect }) => {
            redirected(case, operation, (by, id), number)
        }
        Some(RecordKind::OutOfPatience { .. }) => vec![case.describe(number)],
        _ => Vec::new(),
    }
}

/// Why a replica redirected a client.
fn redirected(
    case: Case<'_>,
    operation: &ClientOperation,
    (by, id): (NodeId, RequestId),
    number: usize,
) -> Vec<Reason> {
    let client = operation.client;
    let Some(redirect) = case.message_of(number) else { return Vec::new() };

    // What counts is whom the replica followed when it answered, not when the answer arrived.
    let follows = event_of(
        by,
        |event| matches!(*event, Event::LearntLeader { leader, .. } if Some(leader) == redirect.leader),
    );
    let known = case.last_before(number, |record| record.at <= redirect.sent && follows(record));

    // A replica reads a backlog at one instant. If it followed this leader in two terms at that instant, the trace
    // does not say in which of them it answered.
    let moves_on = event_of(by, |event| {
        matches!(
            event,
            Event::BecameFollower { .. } | Event::BecamePreCandidate { .. } | Event::BecameCandidate { .. }
        )
    });
    let is_ambiguous = |known: usize| {
        let had_moved_on = |record: &Record| record.at < redirect.sent && moves_on(record);
        case.at(known) == redirect.sent
            && case.last_before(known, &follows) > case.last_before(known, had_moved_on)
    };
    let known = known.filter(|&known| !is_ambiguous(known));

    let text = match known.and_then(|known| case.record_kind(known)) {
        Some(RecordKind::Node(Event::LearntLeader { leader, term })) => {
            format!("{by} redirected {client} to {leader}, which it followed in term {term}.")
        }
        _ if redirect.leader == Some(by) => {
            format!("{by} redirected {client} because too many requests were waiting.")
        }
        _ => format!("{by} redirected {client} because it was not the leader."),
    };
    let moments = [known, Some(number)].into_iter().flatten().filter_map(|number| case.moment(number));
    let wrote = gave_way(case, operation, (by, id), number);
    wrote.into_iter().chain([Reason::of(text).since(moments)]).collect()
}

/// The reason that a replica led when it was asked, but its entry was overwritten.
fn gave_way(
    case: Case<'_>,
    operation: &ClientOperation,
    (by, id): (NodeId, RequestId),
    answered: usize,
) -> Option<Reason> {
    let asked = case.any_before(
        answered,
        |record| matches!(record.kind, RecordKind::Asked { id: asked, .. } if asked == id),
    )?;
    let replica = case.cluster.replica(by)?;

    // An entry does not name its request. So if an equal operation was pending too, it could be that one's.
    let mut history = case.cluster.clients().history().iter_from(0);
    let has_twin = history.any(|other| {
        let overlaps = other.asked <= case.at(answered)
            && other.answer.as_ref().is_none_or(|(at, ..)| *at >= case.at(asked));
        overlaps && other.op == operation.op && !std::ptr::eq(other, operation)
    });
    if has_twin {
        return None;
    }

    let entry = |number: usize| match case.trace.get(number)? {
        Record { subject, kind: RecordKind::Node(Event::Appended { last, term, .. }), .. }
            if subject == Some(by.into()) =>
        {
            let Payload::Command(command) = &replica.entry_ever(last, term)?.payload else { return None };
            let is_it = Command::decode(command).is_ok_and(|command| command.op == *operation.op);
            let is_gone = case.committed_term(last).is_some_and(|committed| committed != term);
            (is_it && is_gone && case.led(by, number) == Some(term)).then_some((number, last, term))
        }
        _ => None,
    };
    let (number, index, term) = (asked..answered).find_map(entry)?;
    let text = format!(
        "{by} acted as leader, and wrote it to its log as entry {index} of term {term}, but a different entry was committed there."
    );
    Some(Reason::of(text).since(case.moment(number)))
}

/// "C1's put x=3".
fn name(ClientOperation { client, op, .. }: &ClientOperation) -> String {
    match **op {
        Op::OpenSession { .. } => format!("{client}'s request for a session"),
        _ => format!("{client}'s {}", request_text(op)),
    }
}

fn answered(
    case: Case<'_>,
    operation: &ClientOperation,
    (at, by, reply): (Micros, NodeId, &Reply),
) -> Answer {
    let took = Micros(at.0 - operation.asked.0);
    let result = match reply {
        // In the middle of a sentence, only quotes show where a value ends.
        Reply::Ok(Some(value)) if !value.is_empty() => format!("\"{value}\""),
        _ => outcome_text(operation, case.cluster),
    };
    let answer = Answer::of(format!(
        "{by} answered {}: {result}, at {at} ms, {took} ms after the request.",
        name(operation)
    ));
    let last = case.any_before(case.trace.len(), |record| {
        let Some((id, _)) = operation.last_request() else { return false };
        record.at == at && matches!(record.kind, RecordKind::Answered { id: answered, how, .. } if answered == id && how != Answered::Again)
    });
    let moment = last.and_then(|last| case.moment(last));
    match reply {
        Reply::Redirect => answer.because(last.into_iter().flat_map(|last| step(case, operation, last))),
        Reply::SessionExpired => {
            let text = format!(
                "Its session was no longer open, so {by} could not tell whether it was applied before."
            );
            answer.because([Reason::of(text).by(Rule::ApplyOnce).since(moment)])
        }
        Reply::Ok(_) | Reply::Opened(_) | Reply::Fail => {
            answer.because(served::reasons(case, operation, (by, reply), moment))
        }
    }
}

fn unanswered(case: Case<'_>, operation: &ClientOperation, last: Option<usize>) -> Answer {
    let ClientOperation { client, asked, .. } = operation;
    let what = name(operation);
    let Some((id, to)) = operation.last_request() else {
        return Answer::of(format!(
            "{what} has been queued since {asked} ms: {client} is waiting for its session to be \
             opened."
        ))
        .because(opening(case, *client));
    };
    if operation.is_held_back() {
        return Answer::of(format!(
            "{what} was redirected again and again. {client} holds it back until another of its requests gets through."
        ));
    }

    let carries = |body: &Body| matches!(body, Body::Request { id: other, .. } | Body::Answer { id: other, .. } if *other == id);
    if let Some(request) = case.under_way(*client, to, |envelope| carries(&envelope.body)) {
        return Answer::of(format!(
            "{what} is in flight to {to}, and would arrive at {} ms.",
            request.arrives
        ));
    }
    if let Some(reply) = case.under_way(to, *client, |envelope| carries(&envelope.body)) {
        return Answer::of(format!(
            "{to} has answered {what}: the answer would arrive at {} ms.",
            reply.arrives
        ));
    }
    if case.arrived(*client, to, carries).is_some() {
        let (when, now) = (case.when(to, Micros::ZERO), case.cluster.now());
        return Answer::of(format!("{what} has arrived at {to}, which reads it {when}."))
            .because(case.silence(to, now).map(|number| case.describe(number)));
    }
    match case.cluster.replica(to).and_then(|replica| replica.waits_for(id)) {
        Some(wait) => waits(case, &what, to, wait),
        None => Answer::of(format!("{to} will not answer the last request for {what}."))
            .because(last.and_then(|last| lost(case, operation, to, last))),
    }
    .because([asks_again(case, operation, id)])
}

/// The operation that opens a client's session.
fn opening(case: Case<'_>, client: ClientId) -> Vec<Reason> {
    let history = case.cluster.clients().history();
    let opens = |index: &usize| {
        history.get(*index).is_some_and(|operation| {
            operation.client == client
                && operation.answer.is_none()
                && matches!(*operation.op, Op::OpenSession { .. })
        })
    };
    let Some(index) = (0..history.len()).rev().find(opens) else { return Vec::new() };
    let Answer { verdict, reasons } = explain(case, client, Some(index));
    std::iter::once(Reason::of(verdict).by(Rule::ApplyOnce)).chain(reasons).collect()
}

/// A replica is holding the request.
fn waits(case: Case<'_>, what: &str, at: NodeId, wait: Wait) -> Answer {
    let node = case.node(at);
    match wait {
        Wait::Entry { index, term } => {
            let answer = Answer::of(format!(
                "{what} is waiting at {at} until its entry {index} of term {term} is committed there."
            ));
            let log_term = node.and_then(|node| node.log().term_at(index));
            if log_term.is_some_and(|other| other != term) || log_term.is_none() {
                return answer.because([Reason::of(format!(
                    "{at}'s log no longer has that entry; its fate is decided when entry {index} is committed."
                ))]);
            }
            let Answer { verdict, reasons } = entry::explain(case, Some(at), index);
            answer.because([Reason::of(verdict)]).because(reasons)
        }
        Wait::Read(read) => {
            let is_deferred =
                node.is_some_and(|node| node.pending_reads().any(|pending| pending == (read, None)));
            let until = if is_deferred {
                "commits an entry of its own term"
            } else {
                "confirms that it is still the leader"
            };
            Answer::of(format!("{what} is waiting at {at} until {at} {until}."))
                .because(node.and_then(|node| leader::replaced(case, node)))
                .because(node.and_then(replica::reads))
                .because(node.and_then(|node| leader::without_quorum(case, node)))
        }
        Wait::Leader => {
            let hands_over = node.and_then(Node::transfer_target);
            let answer = match hands_over {
                Some(to) => Answer::of(format!(
                    "{what} is waiting at {at}, which accepts no requests while it transfers leadership to \
                     {to}."
                )),
                None => Answer::of(format!(
                    "{what} is waiting at {at}, which does not know of a leader to redirect it to."
                )),
            };
            let Answer { verdict, reasons } = leader::explain(case);
            answer.because(unheard(case, at)).because([Reason::of(verdict)]).because(reasons)
        }
        Wait::OtherLeader => {
            let Some(leader) = node.and_then(Node::leader) else {
                return waits(case, what, at, Wait::Leader);
            };
            let timer = node.filter(|node| node.role() == Role::Follower).and_then(Node::timer);
            let until = timer
                .map_or_default(|timer| format!(", at {} ms at the earliest", case.time_of(at, timer.due)));
            let unheard = Some(leader).filter(|&leader| !case.is_up(leader) || case.is_cut(leader, at));
            let unheard = unheard
                .map(|leader| if case.is_up(leader) { case.cut(leader, at) } else { case.down(leader) });
            Answer::of(format!(
                "{what} is waiting at {at}: its client already knows of {leader}, and {at} knows of no other leader."
            ))
            .because(unheard)
            .because([Reason::of(format!("{at} redirects it when it hears from {leader} again, or else when it gives up on it{until}."))])
        }
    }
}

/// Why a replica has not heard from the current leader.
fn unheard(case: Case<'_>, at: NodeId) -> Option<Reason> {
    let leader = case.leader().map(Node::id).filter(|&leader| leader != at)?;
    Some(if case.is_cut(leader, at) {
        case.cut(leader, at)
    } else {
        Reason::of(format!("{at} does not follow {leader}, the leader."))
    })
}

/// How a request or its answer was lost without the client noticing.
fn lost(case: Case<'_>, operation: &ClientOperation, to: NodeId, asked: usize) -> Option<Reason> {
    let message = Some(operation.last_message());
    let first = (asked..case.trace.len())
        .filter_map(|number| Some((number, case.trace.get(number)?)))
        .find(|(_, record)| record.message == message && !matches!(record.kind, RecordKind::Handled { .. }));
    if let Some((end, Record { kind: RecordKind::Ended { .. }, .. })) = first {
        return Some(case.describe(end));
    }

    // The request arrived, so either its answer was lost or the replica forgot it.
    let (id, _) = operation.last_request()?;
    let lost_answer = case.first_between(case.since(asked), |record| {
        matches!(record.kind, RecordKind::Ended { kind: Kind::Answer, .. })
            && case.cluster.past_messages().of(record).is_some_and(|message| message.answers == Some(id))
    });
    if let Some(lost_answer) = lost_answer {
        return Some(case.describe(lost_answer));
    }

    let arrived = first.map(|(arrived, _)| arrived);
    let entry = first.and_then(|(_, record)| record.entries()).map(|(index, _)| index);
    let forgets = |record: &Record| match record.kind {
        RecordKind::Crashed { .. } => true,
        RecordKind::Node(Event::Installed { index, .. }) => entry.is_none_or(|entry| entry <= index),
        _ => false,
    };
    let since = case.trace.rare(case.since(arrived.unwrap_or(asked)));
    let mut ends = since.filter(|(_, record)| record.subject == Some(to.into()) && forgets(record));
    let (end, record) = ends.next()?;

    // Without a record of the arrival, the first of several crashes may have come before the request.
    let is_sure = entry.is_some() || arrived.is_some() && matches!(record.kind, RecordKind::Crashed { .. });
    if !is_sure && ends.next().is_some() {
        return None;
    }

    let description = case.describe(end);
    let text = match record.kind {
        RecordKind::Crashed { .. } => format!("{} It lost its pending requests.", description.text),
        RecordKind::Node(_) => {
            format!("{} It cannot tell which pending requests the snapshot includes.", description.text)
        }
        _ => description.text.clone(),
    };
    Some(Reason { text, ..description })
}

fn asks_again(case: Case<'_>, operation: &ClientOperation, id: RequestId) -> Reason {
    let client = operation.client;
    Reason::of(match case.cluster.clients().asks_again_at(id) {
        Some(at) => format!("{client} retries at {at} ms if no answer comes."),
        None if operation.asks_again() => {
            format!("{client} sends each request once and follows redirects.")
        }
        None => format!("{client} does not retry elsewhere: the request was for this replica only."),
    })
}
