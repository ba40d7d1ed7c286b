//! Every replica's variables at one time, and where its threads wait.

use std::collections::BTreeSet;

use crate::report::words::list;
use crate::show::answer::AnswerWait;
use crate::show::facts::{ProcessState, RunFilter, WaitingThread};
use crate::show::words::{REPLAY_STOPPED, cut, time, time_argument};

use super::draft::Draft;

const ROWS: usize = 20;
const WAITS: usize = 8;

/// The replicas' columns share this many characters.
const TABLE_WIDTH: usize = 90;
const NARROWEST_COLUMN: usize = 10;
const ONLY_COLUMN: usize = 400;

pub fn answer(draft: &mut Draft<'_>, at: u64) {
    let Draft { facts, filter, .. } = *draft;
    let is_wanted = |state: &&ProcessState| filter.replica.as_ref().is_none_or(|name| *name == state.replica);
    let (down, up): (Vec<_>, Vec<_>) = facts.states.iter().filter(is_wanted).partition(|state| state.is_down);

    let end = if draft.code.is_cut { REPLAY_STOPPED } else { ", when the run ends" };
    let moment = if at == draft.code.end { end } else { "" };
    draft.answer.summary = format!("The state at {}{moment}.", time(at));
    if !down.is_empty() {
        draft.answer.summary += &format!(" Not running: {}.", list(down.iter().map(|state| &state.replica)));
    }

    let with_variables = Vec::from_iter(up.iter().copied().filter(|state| !state.variables.is_empty()));
    if !with_variables.is_empty() {
        show_variables(draft, &with_variables, at);
    }
    show_waits(draft, &up);
}

fn value_of<'a>(state: &'a ProcessState, name: &str) -> &'a str {
    state.variables.iter().find(|(own, _)| own == name).map_or("", |(_, value)| value)
}

fn show_variables(draft: &mut Draft<'_>, states: &[&ProcessState], at: u64) {
    let code = draft.code;
    let mut seen = BTreeSet::new();
    let all = states.iter().flat_map(|state| &state.variables).map(|(name, _)| name.as_str());
    let mut names = Vec::from_iter(all.filter(|name| seen.insert(*name)));

    // A variable with at most one assignment is usually a setting, so it is the first to go.
    let is_setting = |name: &str| code.writers(name.rsplit('.').next().unwrap_or(name)).len() < 2;
    let room = draft.limit.unwrap_or(ROWS);
    if names.len() > room {
        names.sort_by_cached_key(|name| usize::from(is_setting(name)));
        let total = names.len();
        let rest = cut(&list(names.split_off(room)), ONLY_COLUMN);
        draft.leave_out(format!("Left out: {rest}. Use --limit {total} to see all variables."));
    }

    let width =
        if states.len() == 1 { ONLY_COLUMN } else { (TABLE_WIDTH / states.len()).max(NARROWEST_COLUMN) };
    let replicas = states.iter().map(|state| state.replica.clone());
    draft.answer.table.push([String::new()].into_iter().chain(replicas).collect());
    for &name in &names {
        let values = states.iter().map(|state| cut(value_of(state, name), width));
        draft.answer.table.push([name.to_owned()].into_iter().chain(values).collect());
    }

    if states.len() > 1 {
        let one = RunFilter { replica: Some(states[0].replica.clone()), ..RunFilter::default() };
        draft.answer.next.push(one.ask(&time_argument(at), "one replica, with longer values"));
    }

    names.retain(|name| !is_setting(name));
    let differs =
        |name: &&&str| states.iter().any(|state| value_of(state, name) != value_of(states[0], name));
    if let Some(name) = names.iter().find(differs).or(names.first()) {
        let before = RunFilter { from: None, to: Some(at), ..draft.filter.clone() };
        draft.answer.next.push(before.ask(name, "how a variable got its value"));
    }
}

fn show_waits(draft: &mut Draft<'_>, states: &[&ProcessState]) {
    let mut groups: Vec<Vec<(&str, &WaitingThread)>> = Vec::new();
    for state in states {
        for thread in &state.threads {
            let is_alike = |other: &WaitingThread| other.place == thread.place && other.state == thread.state;
            match groups.iter_mut().find(|group| is_alike(group[0].1)) {
                Some(group) => group.push((&state.replica, thread)),
                None => groups.push(vec![(&state.replica, thread)]),
            }
        }
    }

    let earliest =
        |group: &[(&str, &WaitingThread)]| group.iter().filter_map(|(_, thread)| thread.since).min();
    groups.sort_by_cached_key(|group| earliest(group).unwrap_or(u64::MAX));

    let room = draft.limit.unwrap_or(WAITS);
    if groups.len() > room {
        draft.leave_out(format!(
            "Only the {room} longest waits are shown. Use --limit {} to see all.",
            groups.len()
        ));
    }

    for group in groups.iter().take(room) {
        let WaitingThread { state, place, .. } = group[0].1;
        let mut text = format!("{}× {state}", group.len());

        let replicas =
            BTreeSet::from_iter(group.iter().map(|(name, _)| *name).filter(|name| !name.is_empty()));
        if !replicas.is_empty() {
            text += &format!(" on {}", list(replicas));
        }
        if let Some(since) = earliest(group) {
            text += &format!(", {}since {}", if group.len() > 1 { "the first " } else { "" }, time(since));
        }
        draft.answer.waits.push(AnswerWait { place: place.clone(), text });
    }

    let longest = draft.answer.waits.first().map(|wait| &wait.place);
    if let Some(id) = longest.and_then(|place| draft.code.at_line(&place.file, place.line)) {
        draft.suggest_function_of(id);
    }
}
