//! Puts the operations on one key into the form that the checker of linearizability takes.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::check::linearizability::{self as lin, BUDGET, Call, HistoryVerdict, Model, OperationOutcome};
use crate::engine::client_action::Verb;
use crate::engine::process::SourceLocation;
use crate::raft::Micros;
use crate::rules::key_value::ClerkOp;

#[derive(Clone)]
pub struct Returned {
    pub value: String,
    pub version: u64,
    /// Empty without versions.
    pub err: String,
    pub place: Option<Rc<SourceLocation>>,
}

impl Returned {
    pub fn is_ok(&self) -> bool {
        self.err.is_empty() || self.err == "OK"
    }

    /// Whether a Put says that it has certainly not taken effect, or a Get that the key is missing.
    pub fn is_refusal(&self) -> bool {
        self.err == "ErrVersion" || self.err == "ErrNoKey"
    }
}

/// `invoked` and `ended` only give an order. Several things happen in one instant of virtual time.
#[derive(Clone, Copy)]
pub struct Operation<'a> {
    pub op: &'a ClerkOp,
    pub returned: Option<&'a Returned>,
    pub invoked: u64,
    pub ended: u64,
}

/// The verdict, with the position of the first impossible answer if the checker has found it.
pub fn check(all: &[Operation<'_>], has_versions: bool) -> (HistoryVerdict, Option<usize>) {
    let winners = winners(all);
    let operations = all.iter().map(|&one| for_check(one, has_versions.then_some(&winners))).collect();
    let report = lin::check(&lin::History { operations }, Model::Store, BUDGET);

    let found = report.keys.first().filter(|found| found.verdict == HistoryVerdict::NotLinearizable);
    (report.verdict, found.and_then(|found| found.misplaced.first()).copied())
}

/// The value of each version: that of the first answer which names both.
fn winners<'a>(all: &[Operation<'a>]) -> BTreeMap<u64, &'a str> {
    let mut in_order = all.to_vec();
    in_order.sort_by_cached_key(|one| std::cmp::Reverse(one.ended));
    let named = |one: Operation<'a>| {
        let returned = one.returned.filter(|returned| returned.is_ok())?;
        let written = |version: u64| (version.saturating_add(1), one.op.value.as_str());
        Some(one.op.version.map_or((returned.version, returned.value.as_str()), written))
    };
    in_order.into_iter().filter_map(named).collect()
}

/// With versions, a key holds "version:value" for the checker, and a Put is a compare-and-set. A version whose value no
/// answer names is just "version:", whichever Put has made it.
fn for_check(operation: Operation<'_>, winners: Option<&BTreeMap<u64, &str>>) -> lin::Operation {
    let Operation { op, returned, invoked, ended } = operation;
    let held = |version: u64, value: &str| {
        (version > 0 || !value.is_empty()).then(|| format!("{version}:{value}").as_str().into())
    };

    // Such a Put says more than that it failed: it has seen that the key is missing.
    let finds_no_key = op.version > Some(0) && returned.is_some_and(|one| one.err == "ErrNoKey");
    let verb = if finds_no_key { Verb::Get } else { op.verb };

    let call = match (verb, winners.zip(op.version)) {
        (Verb::Get, _) => Call::Get,
        (_, Some((winners, version))) => {
            let next = version.saturating_add(1);
            let expected = held(version, winners.get(&version).filter(|_| version > 0).unwrap_or(&""));
            let value = if winners.contains_key(&next) { &op.value[..] } else { "" };
            Call::CompareAndSet { expected, value: format!("{next}:{value}").as_str().into() }
        }
        (Verb::Put, None) => Call::Put(op.value.as_str().into()),
        (Verb::Append, None) => Call::Append(op.value.as_str().into()),
    };
    let outcome = match (returned, verb) {
        (Some(read), Verb::Get) if winners.is_none() => {
            OperationOutcome::Ok(Some(read.value.as_str().into()))
        }
        (Some(read), Verb::Get) if read.is_ok() => OperationOutcome::Ok(held(read.version, &read.value)),
        (Some(read), Verb::Get) if read.err == "ErrNoKey" => OperationOutcome::Ok(None),
        (Some(_), Verb::Get) => OperationOutcome::Unknown,
        (Some(done), _) if done.is_ok() => OperationOutcome::Ok(None),
        (Some(done), _) if done.is_refusal() => OperationOutcome::Fail,
        _ => OperationOutcome::Unknown,
    };
    lin::Operation {
        client: op.clerk.to_string().as_str().into(),
        key: op.key.as_str().into(),
        call,
        invoked: Micros(invoked),
        returned: returned.map(|_| Micros(ended)),
        outcome,
    }
}
