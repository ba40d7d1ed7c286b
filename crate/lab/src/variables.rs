//! A replica's state as the variables that the monitor and the page read, under the names of Figure 2.

use std::rc::Rc;

use playground_programs::engine::process::{Key, Output, VariableChange};
use serde_json::json;

use crate::figure_2::name;
use crate::process::Call;
use crate::{Command, Entry, State};

pub(crate) fn changed_by(call: &Call) -> Option<Output> {
    // A new process has reported nothing yet.
    let old = (!call.is_start()).then_some(&call.before);
    let new = &call.after;
    if old.is_some_and(|old| Rc::ptr_eq(old, new)) {
        return None;
    }

    let mut changes = plain_variables(new);
    if let Some(reported) = old.map(|old| plain_variables(old)) {
        changes.retain(|variable| !reported.contains(variable));
    }
    if old.is_none_or(|old| old.log != new.log) {
        changes.push(log(new, old.map_or(0, |old| old.common_entries(new))));
    }
    if old.is_none_or(|old| old.store != new.store) {
        changes.push(store(new));
    }
    if old.map_or(new.snapshot.last_included_index > 0, |old| old.snapshot != new.snapshot) {
        changes.push(variable("snapshot", format!("{:?}", new.snapshot)));
    }
    Some(Output::Variables { changes, place: None })
}

fn variable(name: &str, text: String) -> VariableChange {
    VariableChange { name: name.into(), text: Some(text), ..VariableChange::default() }
}

fn plain_variables(state: &State) -> Vec<VariableChange> {
    vec![
        variable("term", state.current_term.to_string()),
        variable("role", format!("\"{:?}\"", state.role).to_lowercase()),
        variable("votedFor", json!(state.voted_for.map(name)).to_string()),
        variable("leader", json!(state.leader.map(name)).to_string()),
        variable("commitIndex", state.commit_index.to_string()),
    ]
}

/// The log after its first `kept` entries.
fn log(state: &State, kept: usize) -> VariableChange {
    let entries = state.log.iter().enumerate().skip(kept);
    let items = entries.map(|(index, entry)| (Key::Index(index), Some(entry_text(entry)))).collect();
    VariableChange { size: Some(state.log.len()), items, whole: kept == 0, ..variable("log", "Vec".into()) }
}

fn store(state: &State) -> VariableChange {
    let item = |(key, value)| (Key::Name(format!("{key:?}")), Some(format!("{value:?}")));
    let items = state.store.iter().map(item).collect();
    VariableChange { size: Some(state.store.len()), items, whole: true, ..variable("store", "Map".into()) }
}

fn entry_text(Entry { term, command }: &Entry) -> String {
    match command {
        Command::NoOp if *term == 0 => "{term: 0}".into(),
        Command::NoOp => format!(r#"{{term: {term}, op: "no_op"}}"#),
        Command::Get { key } => format!(r#"{{term: {term}, op: "get", key: {key:?}}}"#),
        Command::Put { key, value } => {
            format!(r#"{{term: {term}, op: "put", key: {key:?}, value: {value:?}}}"#)
        }
    }
}
