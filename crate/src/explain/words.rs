//! How the page and "Why?" word requests, outcomes and values. Traces keep the text of [`Op`].

use crate::explain::lost_requests::is_lost_for_good;
use crate::kv::{Command, Op};
use crate::raft::{Entry, NodeId, Payload};
use crate::sim::{ClientOperation, Cluster, Reply};

use playground_sim::words::NOT_SET;
pub(crate) use playground_sim::words::{label, request_text};

/// A longer key is left out of a failure's reason, which may be cut at its end.
const MAX_KEY_LETTERS: usize = 12;

/// Whether a sentence is about the present, or about a wait that is over.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tense {
    Present,
    Past,
}

impl Tense {
    /// Chooses between two forms of a verb.
    pub(super) const fn of(self, present: &'static str, past: &'static str) -> &'static str {
        match self {
            Self::Present => present,
            Self::Past => past,
        }
    }
}

/// A clause with a capital letter and a period.
pub(super) fn sentence(clause: &str) -> String {
    let (first, rest) = clause.split_at_checked(1).unwrap_or_default();
    format!("{}{rest}.", first.to_ascii_uppercase())
}

/// "ok", the value of a get, "failed: lock was already set", "not the leader, ask S3".
///
/// The reply comes from the replica `by`, and names `leader` as the leader.
pub(crate) fn reply_text(op: &Op, reply: &Reply, by: NodeId, leader: Option<NodeId>) -> String {
    match (op, reply) {
        (Op::Get { .. }, Reply::Ok(Some(value))) if !value.is_empty() => label(value),
        (Op::Get { .. }, Reply::Ok(_)) => NOT_SET.into(),
        // Only the test knows its machine's answer, which may be a refusal.
        (Op::Call { .. }, Reply::Ok(_)) => "answered".into(),
        (_, Reply::Ok(_) | Reply::Opened(_)) => "ok".into(),
        (Op::CompareAndSet { key, expect, .. }, Reply::Fail) => {
            let key = if key.chars().count() > MAX_KEY_LETTERS { "the value".into() } else { label(key) };
            if expect.is_empty() {
                format!("failed: {key} was already set")
            } else {
                // Without the quotes, an expected value "set" would read as "was not set".
                format!("failed: {key} was not \"{expect}\"")
            }
        }
        (_, Reply::Fail) => "failed".into(),
        (_, Reply::Redirect) => match leader {
            // A leader redirects only when too many requests are waiting.
            Some(leader) if leader == by => "too busy".into(),
            Some(leader) => format!("not the leader, ask {leader}"),
            None => "not the leader".into(),
        },
        (_, Reply::SessionExpired) => "session expired".into(),
    }
}

/// How a request has ended, as far as its client knows.
pub(crate) fn outcome_text(operation: &ClientOperation, cluster: &Cluster) -> String {
    if let Some(given_up) = operation.given_up() {
        return given_up.reason.text().into();
    }

    let Some((_, by, reply)) = &operation.answer else {
        return if is_lost_for_good(cluster, operation) { "no answer coming" } else { "waiting" }.into();
    };
    reply_text(&operation.op, reply, *by, named_leader(operation, cluster))
}

/// The leader that a final redirect named. Another replica may lead by now.
pub(super) fn named_leader(operation: &ClientOperation, cluster: &Cluster) -> Option<NodeId> {
    let Some((at, _, Reply::Redirect)) = operation.answer else { return None };
    let (request, _) = operation.last_request()?;
    cluster.past_messages().between(at, at).find(|message| message.answers == Some(request))?.leader
}

/// The operation that an entry holds, if it holds one.
pub(crate) fn op_of(entry: &Entry) -> Option<Op> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    Some(Command::decode(bytes).ok()?.op)
}

/// An entry's text, with its operation worded as in a request.
pub(crate) fn entry_text(entry: &Entry) -> String {
    let text = entry.text();
    let Some(op) = op_of(entry) else { return text };

    let session = text.strip_prefix(&op.to_string()).unwrap_or_default();
    request_text(&op) + session
}
