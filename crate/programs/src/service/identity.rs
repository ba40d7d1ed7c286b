//! Which fields identify a request. Their names are never read: a clerk may also number its attempts for its own log.
//! What counts is how a field changes from request to request, and whether the servers keep its value in a map.

use std::collections::{BTreeMap, BTreeSet};

use crate::engine::client_action::Verb;
use crate::json::Json;
use crate::rules::key_value::ClerkOp;

use super::answer::Access;
use super::bodies::{go_text, has_text, leaves};
use super::log::{Operation, Rpc, ServiceLog};

/// A value of this length is not in a map by chance.
const LONG_ID: usize = 6;

/// The values of the fields that may identify a request, by their paths.
type Fields = BTreeMap<String, String>;

/// Numbers, and texts with a digit, apart from the operation's key and value.
fn fields_of(rpc: &Rpc, op: &ClerkOp) -> Fields {
    let may_identify = |value: &Json| match value {
        Json::Text(text) => {
            let own = Json::List(vec![value.clone()]);
            let is_data = has_text(&own, &op.key) || has_text(&own, &op.value);
            !is_data && text.contains(|letter: char| letter.is_ascii_digit())
        }
        other => matches!(other, Json::Number(_)),
    };
    let all = leaves(&rpc.request.args).into_iter().filter(|(_, value)| may_identify(value));
    all.map(|(path, value)| (path, go_text(value))).collect()
}

fn first_fields(log: &ServiceLog, operation: &Operation) -> Option<Fields> {
    Some(fields_of(log.attempts(operation).first()?, operation.op.as_ref()?))
}

/// "Seq:3"
fn field_text(path: &str, value: &str) -> String {
    format!("{}:{value}", path.rsplit('.').next().unwrap_or_default())
}

fn is_write(operation: &Operation) -> bool {
    operation.op.as_ref().is_some_and(|op| op.verb != Verb::Get)
}

fn operations_of_clerk<'a>(log: &'a ServiceLog, write: Access<'_>) -> Vec<&'a Operation> {
    let clerk = write.operation.invoked.clerk;
    log.operations.values().filter(|one| one.invoked.clerk == clerk && one.op.is_some()).collect()
}

/// The keys and items of all maps that the servers show.
fn table_items(log: &ServiceLog) -> BTreeSet<&(String, String)> {
    let tables = log.servers.values().flat_map(|server| server.tables.values());
    tables.flat_map(|table| &table.items).collect()
}

/// The names and values in Go's text of a map's item, such as `{Seq:3 Err:OK}`.
fn words_of(item: &str) -> impl Iterator<Item = &str> {
    item.split([' ', '{', '}', ':'])
}

/// The fields whose values the servers keep in their maps.
#[derive(Default)]
struct Remembered {
    /// These are keys of a map, as a clerk's ID is.
    owners: BTreeSet<String>,
    /// These tell a request from the owner's others.
    counters: BTreeSet<String>,
}

/// Goes by the clerk's latest requests, since a table of duplicates forgets the earlier ones.
fn remembered(log: &ServiceLog, write: Access<'_>, may_own: &dyn Fn(&str) -> bool) -> Remembered {
    let own = operations_of_clerk(log, write);
    let last_writes = own.iter().rev().filter(|one| is_write(one)).take(2);
    let mut requests = BTreeSet::new();
    for operation in last_writes.chain(own.last()) {
        let Some(op) = &operation.op else { continue };
        requests.extend(log.attempts(operation).into_iter().map(|rpc| fields_of(rpc, op)));
    }
    let items = table_items(log);

    let mut found = Remembered::default();
    for fields in &requests {
        for (key, item) in &items {
            for (path, _) in fields.iter().filter(|(_, value)| *value == key) {
                let is_in_item = |value: &str| words_of(item).any(|word| word == value);
                let counters = Vec::from_iter(
                    fields.iter().filter(|(other, value)| *other != path && is_in_item(value)),
                );

                // A constant key with a number is probably a clerk's ID, even if the server has stored a wrong number.
                let is_constant = requests.iter().all(|other| other.get(path) == Some(key));
                let may_be_clerk_id = is_constant && words_of(item).any(|word| word.parse::<i64>().is_ok());

                if may_own(path) && !counters.is_empty() {
                    found.owners.insert(path.clone());
                    found.counters.extend(counters.into_iter().map(|(other, _)| other.clone()));
                } else if key.len() >= LONG_ID && !may_be_clerk_id {
                    found.counters.insert(path.clone());
                }
            }
        }
    }
    // With small numbers, two fields may each look like the other's owner. Only a long one is certainly no counter.
    let is_long =
        |path: &String| requests.iter().any(|one| one.get(path).is_some_and(|id| id.len() >= LONG_ID));
    found.counters.retain(|path| !(found.owners.contains(path) && is_long(path)));
    found
}

/// A field in which two attempts of one write differ.
pub struct ChangedField<'a> {
    /// Such as "Seq:1" and "Seq:2".
    pub first: String,
    pub later: String,
    pub retry: &'a Rpc,
    /// Whether the servers need this field to recognize the retry. Otherwise another field would do.
    pub is_id: bool,
}

/// None if the servers got the same command for each attempt.
pub fn changed_field<'a>(log: &'a ServiceLog, write: Access<'_>) -> Option<ChangedField<'a>> {
    let mut attempts = log.attempts(write.operation);
    let commands = Vec::from_iter(attempts.iter().filter_map(|rpc| Some(&rpc.proposal.as_ref()?.command)));
    if let [first, others @ ..] = &commands[..]
        && !others.is_empty()
    {
        // A recording leaves out the middle of a long command.
        if others.iter().all(|other| other == first) && !first.contains('…') {
            return None;
        }
        attempts.retain(|rpc| rpc.proposal.is_some());
    }

    let retry = *attempts.last()?;
    let first = fields_of(attempts.first()?, write.op);
    let later = fields_of(retry, write.op);
    let is_stable = |path: &str| first.get(path) == later.get(path);

    // A field that another write of this clerk shares cannot identify this one.
    let mut candidates = Vec::from_iter(first.keys().filter(|path| is_stable(path)));
    for other in operations_of_clerk(log, write) {
        if is_write(other) && other.began != write.operation.began {
            let fields = first_fields(log, other).unwrap_or_default();
            candidates.retain(|&path| fields.get(path) != first.get(path));
        }
    }

    let counters = remembered(log, write, &is_stable).counters;
    let changed = first.keys().filter(|path| !is_stable(path));
    let path = changed.min_by_key(|&path| !counters.contains(path))?;
    let is_only_counter = counters.contains(path) && !candidates.iter().any(|&one| counters.contains(one));
    Some(ChangedField {
        first: field_text(path, &first[path]),
        later: field_text(path, later.get(path)?),
        retry,
        is_id: candidates.is_empty() || is_only_counter,
    })
}

/// The fields that differ between two operations of any one clerk.
fn varying_within_a_clerk(log: &ServiceLog) -> BTreeSet<String> {
    let mut first_values = BTreeMap::new();
    let mut varying = BTreeSet::new();
    for operation in log.operations.values() {
        for (path, value) in first_fields(log, operation).unwrap_or_default() {
            let first =
                first_values.entry((operation.invoked.clerk, path.clone())).or_insert_with(|| value.clone());
            if *first != value {
                varying.insert(path);
            }
        }
    }
    varying
}

/// Another write that can make a server take this one for a duplicate, and the IDs that both were sent with.
pub fn twin<'a>(log: &'a ServiceLog, write: Access<'_>) -> Option<(&'a Operation, String)> {
    with_same_ids(log, write).or_else(|| with_same_clerk_id(log, write))
}

/// Another clerk's write with the same clerk ID and a later number. Most servers skip every number up to the last one.
fn with_same_clerk_id<'a>(log: &'a ServiceLog, write: Access<'_>) -> Option<(&'a Operation, String)> {
    let own = first_fields(log, write.operation)?;
    let varying = varying_within_a_clerk(log);
    let constants = Vec::from_iter(own.iter().filter(|(path, _)| !varying.contains(*path)));

    // If any constant field tells two clerks apart, that field may be their ID.
    let mut look_alikes = Vec::new();
    for other in log.operations.values() {
        if other.invoked.clerk == write.operation.invoked.clerk {
            continue;
        }
        let Some(fields) = first_fields(log, other) else { continue };
        if constants.iter().all(|&(path, value)| fields.get(path) == Some(value)) {
            look_alikes.push((other, fields));
        }
    }

    // A map must show that the servers keep a number from these requests under one of the constants.
    let all_requests = Vec::from_iter(log.operations.values().filter_map(|one| first_fields(log, one)));
    let was_sent = |counter: &String, word: &str| {
        all_requests.iter().any(|fields| fields.get(counter).is_some_and(|value| value == word))
    };

    for (key, item) in table_items(log) {
        let Some((owner, _)) = constants.iter().find(|(_, value)| *value == key) else { continue };

        for counter in &varying {
            if !words_of(item).any(|word| was_sent(counter, word)) {
                continue;
            }

            let Some(own_number) = sequence_number(&own, counter) else { continue };
            for (other, fields) in &look_alikes {
                let can_come_first = is_write(other) && other.began < write.operation.ended;
                let is_ahead = sequence_number(fields, counter).is_some_and(|number| number >= own_number);
                if can_come_first && is_ahead {
                    return Some((other, field_text(owner, key)));
                }
            }
        }
    }
    None
}

/// A long number is probably a random ID, which has no order.
fn sequence_number(fields: &Fields, path: &str) -> Option<i64> {
    let value = fields.get(path)?;
    if value.len() >= LONG_ID {
        return None;
    }
    value.parse().ok()
}

/// Another write, by any clerk, in which all IDs are the same.
fn with_same_ids<'a>(log: &'a ServiceLog, write: Access<'_>) -> Option<(&'a Operation, String)> {
    let mut ids = first_fields(log, write.operation)?;

    // If the maps show what the servers go by, another field only matters if it may be the clerk's ID.
    let Remembered { owners, counters } = remembered(log, write, &|_| true);
    if !counters.is_empty() {
        let varying = varying_within_a_clerk(log);
        ids.retain(|path, _| owners.contains(path) || counters.contains(path) || !varying.contains(path));
    } else if ids.len() < 2 {
        // A single number may be the kind of the operation.
        return None;
    }

    let has_same_ids = |fields: Fields| ids.iter().all(|(path, value)| fields.get(path) == Some(value));
    let mut writes =
        log.operations.values().filter(|one| is_write(one) && one.began != write.operation.began);
    let twin = writes
        .find(|one| one.began < write.operation.ended && first_fields(log, one).is_some_and(has_same_ids))?;
    let texts = Vec::from_iter(ids.iter().map(|(path, value)| field_text(path, value)));
    (!texts.is_empty()).then(|| (twin, texts.join(" ")))
}
