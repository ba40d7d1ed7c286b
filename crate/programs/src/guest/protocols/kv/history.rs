//! The clerks' operations, and whether they are linearizable.
//!
//! Each write has a value of its own, so the commands on `applyCh` say what each key holds. That model is cheap, and raises
//! doubts. Only the checker of linearizability, which knows nothing of the log, decides.

use std::collections::BTreeMap;

use crate::check::linearizability::{self as lin, BUDGET, Call, HistoryVerdict, Model, Outcome};
use crate::guest::engine::client_action::Verb;
use crate::guest::engine::process::Line;
use crate::guest::report::key_value::quoted;
use crate::guest::rules::key_value::ClerkOp;
use crate::raft::Micros;

use super::report::{CallId, values_in};

/// `kv_state.go` looks for the same keys in a service's maps.
pub const KEYS: [&str; 3] = ["x", "y", "z"];

/// Counts the invocations and returns of a run. Several happen in one instant of virtual time.
type Order = u64;

#[derive(Clone)]
pub struct Returned {
    pub value: String,
    pub version: u64,
    /// Empty without versions.
    pub err: String,
    pub place: Line,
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

pub struct Operation {
    pub op: ClerkOp,
    pub calls: Vec<CallId>,
    pub returned: Option<Returned>,
    /// Where `applyCh` has delivered this write.
    pub indexes: Vec<i64>,
    /// The state of its key that this write makes, or that this Get has read.
    pub state: Option<usize>,
    invoked: Order,
    ended: Order,
}

impl Operation {
    pub fn result(&self) -> String {
        match (&self.returned, self.op.verb) {
            (Some(Returned { value, err, .. }), Verb::Get) if err.is_empty() => quoted(value),
            (Some(Returned { value, version, err, .. }), Verb::Get) => {
                format!("{}, {version}, {err}", quoted(value))
            }
            (Some(Returned { err, .. }), _) if !err.is_empty() => err.clone(),
            _ => "success".into(),
        }
    }
}

/// What a key holds after a write. Its place in [`History::states`] is its version.
#[derive(Clone, Default)]
pub struct KeyState {
    pub value: String,
    pub index: i64,
    /// None at the start.
    pub write: Option<usize>,
}

#[derive(Default)]
pub struct History {
    pub has_versions: bool,
    pub operations: Vec<Operation>,
    states: BTreeMap<String, Vec<KeyState>>,
    /// The operation that writes each value.
    writes: BTreeMap<String, usize>,
    /// The keys on which the model has doubted an answer.
    doubted: Vec<String>,
    order: Order,
}

impl History {
    pub fn states(&self, key: &str) -> &[KeyState] {
        const EMPTY: &[KeyState] = &[KeyState { value: String::new(), index: 0, write: None }];
        self.states.get(key).map_or(EMPTY, Vec::as_slice)
    }

    pub fn write_of(&self, value: &str) -> Option<&Operation> {
        self.writes.get(value).map(|&nth| &self.operations[nth])
    }

    /// A Put gets the newest version, so that it only fails if another one overtakes it.
    pub fn invoke(&mut self, mut op: ClerkOp) -> usize {
        if self.has_versions && op.verb != Verb::Get {
            let seen = self.on_key(&op.key).filter_map(|(_, one)| {
                let returned = one.returned.as_ref().filter(|returned| returned.is_ok())?;
                Some(one.op.version.map_or(returned.version, |version| version.saturating_add(1)))
            });
            op.version = seen.max().max(Some(self.states(&op.key).len() as u64 - 1));
        }
        if op.verb != Verb::Get {
            self.writes.insert(op.value.clone(), self.operations.len());
        }
        self.order += 1;
        let (calls, returned, indexes, state) = Default::default();
        self.operations.push(Operation {
            op,
            calls,
            returned,
            indexes,
            state,
            invoked: self.order,
            ended: Order::MAX,
        });
        self.operations.len() - 1
    }

    /// Adds an operation of a recorded test, whose values need not be unique. Only [`Self::check`] works on those.
    pub fn add(&mut self, op: ClerkOp, invoked: Order, ended: Order, returned: Option<Returned>) {
        let (calls, indexes, state) = Default::default();
        self.operations.push(Operation { op, calls, returned, indexes, state, invoked, ended });
    }

    /// `applyCh` has delivered this command for the first time.
    pub fn apply(&mut self, index: i64, command: &str) {
        for value in values_in(command) {
            let Some(&nth) = self.writes.get(value) else { continue };
            if self.operations[nth].indexes.contains(&index) {
                continue;
            }
            let Operation { op, indexes, state, returned, .. } = &mut self.operations[nth];
            let states = self.states.entry(op.key.clone()).or_insert_with(|| vec![KeyState::default()]);
            indexes.push(index);
            if state.is_none() && op.version.is_none_or(|version| version == states.len() as u64 - 1) {
                let before = states.last().filter(|_| op.verb == Verb::Append).map_or("", |last| &last.value);
                *state = Some(states.len());
                states.push(KeyState { value: format!("{before}{value}"), index, write: Some(nth) });
                self.doubted.extend(returned.as_ref().map(|_| op.key.clone()));
            }
        }
    }

    /// Returns whether the history is now certainly not linearizable.
    pub fn finish(&mut self, nth: usize, returned: Returned) -> bool {
        let key = self.operations[nth].op.key.clone();
        let is_read = |(version, state): &(usize, &KeyState)| {
            state.value == returned.value && (!self.has_versions || *version as u64 == returned.version)
        };
        let read = self.states(&key).iter().enumerate().rfind(is_read).map(|(version, _)| version);
        self.order += 1;
        let operation = &mut self.operations[nth];
        (operation.returned, operation.ended) = (Some(returned), self.order);
        if operation.op.verb == Verb::Get {
            operation.state = read;
        }
        if !self.doubted.contains(&key) && self.is_doubtful(nth) {
            self.doubted.push(key.clone());
        }
        self.doubted.contains(&key) && self.first_unexplained(&key).is_some()
    }

    pub fn on_key<'a>(&'a self, key: &'a str) -> impl DoubleEndedIterator<Item = (usize, &'a Operation)> {
        self.operations.iter().enumerate().filter(move |(_, one)| one.op.key == key)
    }

    /// The latest state that an operation has written or read before this one began.
    pub fn floor(&self, operation: &Operation) -> usize {
        let counts = |one: &Operation| {
            one.ended < operation.invoked && one.returned.as_ref().is_some_and(Returned::is_ok)
        };
        self.on_key(&operation.op.key)
            .filter(|(_, one)| counts(one))
            .filter_map(|(_, one)| one.state)
            .max()
            .unwrap_or(0)
    }

    /// Whether the answer of an operation disagrees with the commands on `applyCh`.
    pub fn is_doubtful(&self, nth: usize) -> bool {
        let operation = &self.operations[nth];
        let Some(returned) = operation.returned.as_ref().filter(|one| one.is_ok() || one.is_refusal()) else {
            return false;
        };
        let newest = self.states(&operation.op.key).len() as u64 - 1;
        match (operation.op.verb, operation.state) {
            (Verb::Get, read) => read.is_none_or(|read| read < self.floor(operation)),
            (_, made) if returned.is_ok() => made.is_none(),
            (_, made) => made.is_some() || operation.op.version == Some(newest),
        }
    }

    /// The first operation on a key whose answer no order explains.
    pub fn first_unexplained(&self, key: &str) -> Option<usize> {
        let (verdict, first) = self.check(key);
        let last = || self.on_key(key).next_back().map(|(nth, _)| nth);
        first.or_else(last).filter(|_| verdict == HistoryVerdict::NotLinearizable)
    }

    /// The verdict on a key, with the first impossible answer if the checker has found it.
    pub fn check(&self, key: &str) -> (HistoryVerdict, Option<usize>) {
        let (numbers, all): (Vec<usize>, Vec<&Operation>) = self.on_key(key).unzip();
        let winners = winners(&all);
        let operations =
            all.iter().map(|one| for_check(one, self.has_versions.then_some(&winners))).collect();
        let report = lin::check(&lin::History { operations }, Model::Store, BUDGET);
        let found = report.keys.first().filter(|found| found.verdict == HistoryVerdict::NotLinearizable);
        (report.verdict, found.and_then(|found| found.misplaced.first()).map(|&nth| numbers[nth]))
    }
}

/// The value of each version: that of the first answer which names both.
fn winners<'a>(all: &[&'a Operation]) -> BTreeMap<u64, &'a str> {
    let mut in_order = all.to_vec();
    in_order.sort_by_key(|one| std::cmp::Reverse(one.ended));
    let named = |one: &'a Operation| {
        let returned = one.returned.as_ref().filter(|returned| returned.is_ok())?;
        let written = |version: u64| (version.saturating_add(1), one.op.value.as_str());
        Some(one.op.version.map_or((returned.version, returned.value.as_str()), written))
    };
    in_order.into_iter().filter_map(named).collect()
}

/// With versions, a key holds "version:value" for the checker, and a Put is a compare-and-set. A version whose value no
/// answer names is just "version:", whichever Put has made it.
fn for_check(operation: &Operation, winners: Option<&BTreeMap<u64, &str>>) -> lin::Operation {
    let Operation { op, returned, invoked, ended, .. } = operation;
    let held = |version: u64, value: &str| {
        (version > 0 || !value.is_empty()).then(|| format!("{version}:{value}").as_str().into())
    };
    let call = match (op.verb, winners.zip(op.version)) {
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
    let outcome = match (returned, op.verb) {
        (Some(read), Verb::Get) if winners.is_none() => Outcome::Ok(Some(read.value.as_str().into())),
        (Some(read), Verb::Get) if read.is_ok() => Outcome::Ok(held(read.version, &read.value)),
        (Some(read), Verb::Get) if read.err == "ErrNoKey" => Outcome::Ok(None),
        (Some(_), Verb::Get) => Outcome::Unknown,
        (Some(done), _) if done.is_ok() => Outcome::Ok(None),
        (Some(done), _) if done.is_refusal() => Outcome::Fail,
        _ => Outcome::Unknown,
    };
    lin::Operation {
        client: op.clerk.to_string().as_str().into(),
        key: op.key.as_str().into(),
        call,
        invoked: Micros(*invoked),
        returned: returned.as_ref().map(|_| Micros(*ended)),
        outcome,
    }
}
