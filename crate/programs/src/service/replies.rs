//! Decodes each reply once. Solutions have their own codes, so a code means what the run shows it to mean: after which
//! codes the clerks ask again, and which ones follow an applied command. A name only counts where the run agrees with it.

use std::collections::{BTreeMap, BTreeSet};

use crate::engine::client_action::Verb;
use crate::json::Json;

use super::bodies::{has_text, leaves};
use super::log::{Reply, ReplyOutcome, ServiceLog};
use super::names;

/// A field with more different texts than this holds data.
const MAX_CODES: usize = 12;

/// A reply's error, and the fields that say how it went, each with its text.
type Code<'a> = (Option<&'a str>, Vec<(String, &'a str)>);

/// How often the replies with one code were followed by what.
#[derive(Clone, Copy, Default)]
struct Usage {
    /// The clerk returned, and the server had applied the command.
    confirmed: usize,
    returned: usize,
    retried: usize,
    /// The clerk asked again, and the server had not applied the command.
    rejected: usize,
    /// The server had called `Start`, and replied before it received that command.
    early: usize,
}

/// A reply's texts, and its flags that are set.
fn marks(body: &Json) -> impl Iterator<Item = (String, &str)> {
    leaves(body).into_iter().filter_map(|(path, value)| match value {
        Json::Text(text) if !text.is_empty() => Some((path, text.as_str())),
        Json::Flag(true) => Some((path, "true")),
        _ => None,
    })
}

/// The fields of replies that hold neither a value nor a part of the request.
fn code_fields(log: &ServiceLog) -> BTreeSet<String> {
    let mut texts = BTreeMap::<String, BTreeSet<&str>>::new();
    let mut data_fields = BTreeSet::new();
    for operation in log.operations.values() {
        let Some(op) = &operation.op else { continue };
        let read = operation.returned.as_ref().map_or("", |returned| &returned.value);
        for rpc in log.attempts(operation) {
            let Some(reply) = &rpc.reply else { continue };
            for (path, text) in marks(&reply.body) {
                if text == read || has_text(&rpc.request.args, text) {
                    data_fields.insert(path);
                } else if op.verb != Verb::Get || !log.was_applied(rpc) && rpc.is_heard {
                    texts.entry(path).or_default().insert(text);
                }
            }
        }
    }
    texts.retain(|path, all| all.len() <= MAX_CODES && !data_fields.contains(path));
    texts.into_keys().collect()
}

fn code_of<'a>(reply: &'a Reply, fields: &BTreeSet<String>) -> Code<'a> {
    let marks = Vec::from_iter(marks(&reply.body).filter(|(path, _)| fields.contains(path)));
    // A recording does not have the name of every error, so that only stands in for a code that is a number.
    let error = if marks.is_empty() { reply.error.as_deref() } else { None };
    (error, marks)
}

fn usages<'a>(log: &'a ServiceLog, fields: &BTreeSet<String>) -> BTreeMap<Code<'a>, Usage> {
    let mut all = BTreeMap::<_, Usage>::new();
    for operation in log.operations.values() {
        let attempts = log.attempts(operation);
        let Some(last) = attempts.last() else { continue };
        for rpc in attempts.iter().filter(|rpc| rpc.is_heard) {
            let Some(reply) = &rpc.reply else { continue };
            let usage = all.entry(code_of(reply, fields)).or_default();
            let was_applied = log.was_applied(rpc);

            usage.early += usize::from(rpc.proposal.is_some() && !was_applied);
            if last.sent > reply.when {
                usage.retried += 1;
                usage.rejected += usize::from(!was_applied);
            } else if operation.returned.is_some() {
                usage.returned += 1;
                usage.confirmed += usize::from(was_applied);
            }
        }
    }
    all
}

fn outcome_of(reply: &Reply, code: &Code<'_>, usages: &BTreeMap<Code<'_>, Usage>) -> ReplyOutcome {
    let own = usages.iter().find(|(one, _)| *one == code).map_or_default(|(_, usage)| *usage);
    let mut others = usages.iter().filter(|(one, _)| *one != code).map(|(_, usage)| usage);
    let error = reply.error.as_deref().unwrap_or_default();

    // A code can only ask for a retry if the clerks have another one to return on.
    let may_ask_for_retry = own.returned == 0 || others.clone().any(|other| other.returned > other.retried);
    if names::says_retry(error) {
        return if may_ask_for_retry { ReplyOutcome::Retry } else { ReplyOutcome::Unknown };
    }
    match names::result_in(&reply.body) {
        _ if names::says_refusal(error) => return ReplyOutcome::Refusal,
        Some(result) if names::says_refusal(result) => return ReplyOutcome::Refusal,
        // Some solutions leave "OK" in a reply that a flag or a number rejects.
        Some(_) if own.rejected == 0 => return ReplyOutcome::Success,
        _ => {}
    }
    if own.confirmed > 0 {
        return if own.rejected == 0 { ReplyOutcome::Success } else { ReplyOutcome::Unknown };
    }

    // The handler has a code of its own for giving up. An empty one is more likely a path that forgets to set it.
    let has_code = code.0.is_some() || !code.1.is_empty();
    let gives_up = has_code && own.early > 0 && others.any(|other| other.confirmed > 0);
    if may_ask_for_retry && (own.retried > 0 || gives_up) {
        ReplyOutcome::Retry
    } else {
        ReplyOutcome::Unknown
    }
}

/// Gives every reply its outcome. Call it again if the log has grown.
pub fn decode(log: &mut ServiceLog) {
    let fields = code_fields(log);
    let usages = usages(log, &fields);
    let outcomes = Vec::from_iter(
        log.rpcs
            .values()
            .filter_map(|rpc| rpc.reply.as_ref())
            .map(|reply| outcome_of(reply, &code_of(reply, &fields), &usages)),
    );

    for (reply, outcome) in log.rpcs.values_mut().filter_map(|rpc| rpc.reply.as_mut()).zip(outcomes) {
        reply.outcome = outcome;
    }
}
