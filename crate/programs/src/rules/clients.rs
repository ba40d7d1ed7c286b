//! The rules of what clients hear (§8), and whether they hear anything.

use std::collections::BTreeMap;

use crate::check::linearizability::{self as lin, BUDGET, Call, Model, OperationOutcome, check};
use crate::observe::history::{History, Operation};
use crate::observe::observation::{Holders, Observation};
use crate::raft::{Micros, NodeSet};

use super::finding::{Finding, Kind, MissedPut};
use super::sentences::title::Title;
use super::transition::Transition;

/// How long a cluster gets to recover from its last fault, and then to answer a request.
const RECOVERY_TIME: Micros = Micros(3_000_000);
const ANSWER_TIME: Micros = Micros(1_500_000);

/// The replicas that have ever had each value in their log.
#[derive(Default)]
pub(super) struct Copies(BTreeMap<usize, NodeSet>);

impl Copies {
    pub(super) fn check(&mut self, step: &Transition<'_>) -> Option<Finding> {
        step.observations.iter().find_map(|observation| match *observation {
            Observation::Stored { value } => {
                self.0.entry(value).or_default().insert(step.replica);
                None
            }
            Observation::AnswersPut { ref put, holders, ref place } => {
                let holders = match holders {
                    Holders::Of(value) => self.0.get(&value).map_or(0, |holders| holders.len()),
                    Holders::OnlyItself => 1,
                };
                let kind = Kind::EarlyAnswer { key: put.key.clone(), value: put.value.clone()?, holders };
                (!step.is_majority(holders)).then(|| step.finding(kind, place.clone()))
            }
            _ => None,
        })
    }
}

/// The value that an operation has read, if it is a get that was answered.
fn value_read(get: &Operation) -> Option<&String> {
    get.returned.as_ref().filter(|_| get.request.value.is_none()).map(|(_, read)| read)
}

fn missed(put: &Operation, read: &str) -> Option<MissedPut> {
    let (key, value) = (put.request.key.clone(), put.request.value.clone()?);
    Some(MissedPut { key, read: read.into(), value, by: put.to, acknowledged: put.returned_at() })
}

/// Looks for a put that was acknowledged before this get was sent, and after every put of the value that the get has read.
pub fn check_read(history: &History, get: &Operation) -> Option<Kind> {
    let (read, puts) = (value_read(get)?, || history.puts(&get.request.key));
    let read_until =
        puts().filter(|put| put.request.value.as_ref() == Some(read)).map(Operation::returned_at).max();
    let put = puts().find(|put| put.returned_at() < get.invoked && read_until < Some(put.invoked))?;
    missed(put, read).map(Kind::StaleRead)
}

/// Why a test has expected another value for this get.
pub fn explain_value(history: &History, get: &Operation) -> Option<Kind> {
    let (key, read) = (get.request.key.clone(), value_read(get)?.clone());
    let source = history.puts(&get.request.key).find(|put| put.request.value.as_ref() == Some(&read));
    if source.is_none() && !read.is_empty() {
        return Some(Kind::NeverPut { key, read });
    }
    let last = history.puts(&get.request.key).find(|put| put.returned_at() <= get.invoked);
    if let Some(last) = last.filter(|last| source.is_none_or(|source| source.returned_at() < last.invoked)) {
        return missed(last, &read).map(Kind::LostPut);
    }
    (source?.client == get.client).then_some(Kind::OverlappingPut { key, read })
}

/// The first answer that no order of the operations explains.
pub fn check_order(history: &History) -> Option<Finding> {
    let operations = history.operations().iter().map(for_check).collect();
    let report = check(&lin::History { operations }, Model::Store, BUDGET);
    let first = &history.operations()[*report.keys.iter().flat_map(|key| &key.misplaced).min()?];
    let (at, read) = first.returned.clone().unwrap_or((first.invoked, String::new()));
    Some(Finding::new(at, first.to, Kind::NotLinearizable { request: first.request.clone(), read }, None))
}

fn for_check(Operation { client, request, invoked, returned, .. }: &Operation) -> lin::Operation {
    lin::Operation {
        client: client.to_string().as_str().into(),
        key: request.key.as_str().into(),
        call: request.value.as_deref().map_or(Call::Get, |value| Call::Put(value.into())),
        invoked: *invoked,
        returned: returned.as_ref().map(|&(at, _)| at),
        outcome: returned.as_ref().map_or(OperationOutcome::Unknown, |(_, read)| {
            OperationOutcome::Ok(request.value.is_none().then(|| read.as_str().into()))
        }),
    }
}

fn after_recovery(history: &History, faults_end: Micros) -> impl Iterator<Item = &Operation> + Clone {
    history.operations().iter().filter(move |operation| operation.invoked >= faults_end.after(RECOVERY_TIME))
}

/// Whether there are requests from after the recovery, and all have their answer.
pub fn has_recovered(history: &History, faults_end: Micros) -> bool {
    let mut late = after_recovery(history, faults_end).peekable();
    late.peek().is_some() && late.all(|operation| !operation.is_open)
}

/// When the last request so far should have its answer.
pub fn answers_due(history: &History) -> Option<Micros> {
    Some(history.operations().last()?.invoked.after(ANSWER_TIME))
}

/// One request may fall into an election, but not two of one client that are seconds apart.
pub fn check_progress(history: &History, now: Micros, faults_end: Micros) -> Option<Finding> {
    let late =
        after_recovery(history, faults_end).filter(|operation| operation.invoked.after(ANSWER_TIME) <= now);
    let ignored = late.clone().find(|operation| {
        let mut own = late.clone().filter(|other| other.client == operation.client).peekable();
        own.peek().is_some_and(|first| operation.invoked >= first.invoked.after(RECOVERY_TIME))
            && own.all(|other| other.is_open)
    })?;
    Some(Finding::new(
        ignored.invoked,
        ignored.to,
        Kind::NeverServed { title: Title::Agreement, faults_end, why: None },
        None,
    ))
}
