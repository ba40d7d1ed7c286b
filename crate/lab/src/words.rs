//! Puts states, messages and calls into words, with the names that a student sees in her Rust.

use std::collections::BTreeMap;

use crate::figure_2::name;
use crate::host::{Effect, Line, Saved};
use crate::past::Past;
use crate::platform::Panic;
use crate::process::{Call, Input, Timer};
use crate::whole_log::store_of;
use crate::{AppendEntries, Entry, Message, Snapshot, State};

/// A longer list of entries shows only its last terms.
const MAX_TERMS: usize = 6;

/// The checks' sentences serve every language, and use the names on the left.
const RUST_NAMES: [(&str, &str); 14] = [
    // A datagram has an empty value for a missing key. No client puts an empty value.
    ("\"\"", "None"),
    ("commitIndex", "commit_index"),
    ("currentTerm", "current_term"),
    ("lastLogIndex", "last_log_index"),
    ("lastLogTerm", "last_log_term"),
    ("leaderCommit", "leader_commit"),
    ("matchIndex", "match_index"),
    ("nextIndex", "next_index"),
    ("prevLogIndex", "prev_log_index"),
    ("prevLogTerm", "prev_log_term"),
    ("rejectHint", "commit_index"),
    ("saved and synced", "saved"),
    ("votedFor", "voted_for"),
    ("voteGranted", "vote_granted"),
];

pub(crate) fn with_rust_names(sentence: &str) -> String {
    RUST_NAMES.iter().fold(sentence.into(), |text, (shared, rust)| text.replace(shared, rust))
}

pub(crate) fn votes(past: &Past) -> String {
    let voters = String::from_iter(past.voters.iter().map(|&voter| format!(", {}", name(voter))));
    format!(
        "it has {} of the {} votes in that term (its own{voters}), and a majority is {}",
        past.voters.len() + 1,
        past.replicas,
        past.majority()
    )
}

pub(crate) fn acknowledgements(past: &Past) -> String {
    let peers = past.acknowledged.iter().map(|(&peer, index)| format!("index {index} from {}", name(peer)));
    let peers = if past.acknowledged.is_empty() { "none".into() } else { Vec::from_iter(peers).join(", ") };
    format!(
        "a majority is {} of {} with the leader, and the highest acknowledgements in this term are {peers}",
        past.majority(),
        past.replicas
    )
}

/// A key whose value after the call is not the one that the log gives up to this index.
pub(crate) fn wrong_key(call: &Call, index: usize) -> String {
    let state = &call.after;
    let right = store_of(&state.log[..state.log.len().min(index.saturating_add(1))]);

    let Some(key) = differing_key(&right, &state.store) else {
        return "it has changed without a new entry to apply".into();
    };

    // Without the old value, a key that the call removes looks like a put that it has not applied.
    let (old, new) = (call.before.store.get(key), state.store.get(key));
    let what = if old == new { format!("is {new:?}") } else { format!("changes from {old:?} to {new:?}") };
    format!("{key:?} {what}, but its log up to index {index} gives {:?}", right.get(key))
}

type Store = BTreeMap<String, String>;

fn differing_key<'a>(one: &'a Store, other: &'a Store) -> Option<&'a String> {
    one.keys().chain(other.keys()).find(|key| one.get(*key) != other.get(*key))
}

/// One key in which two stores differ. Each comes after the words for it.
pub(crate) fn difference(name: &str, store: &Store, other_name: &str, other: &Store) -> String {
    let key = differing_key(store, other).expect("the stores differ");
    format!("{key:?} is {:?} in {name}, and {:?} in {other_name}", store.get(key), other.get(key))
}

pub(crate) fn panic(call: &Call, panic: &Panic) -> String {
    const ON_TODO: &str = "This step needs that call to finish. If the line belongs to a later step, leave its \
        method empty instead of writing todo!().";

    let what = format!("{} panics in {}", name(call.replica), method(&call.input));
    let place = panic.line.as_deref().map_or_default(place_of_panic);
    match panic.message.as_deref().and_then(|message| message.lines().next()) {
        Some(message)
            if call.panic.is_some()
                && (message.starts_with("not yet implemented") || message.starts_with("not implemented")) =>
        {
            format!("{what}: {message}{place}. {ON_TODO}")
        }
        Some(message) => format!("{what}: {}{place}.", message.trim_end_matches('.')),
        None => format!("{what}{place}."),
    }
}

/// A few functions of Rust's library, such as `Vec::drain`, report their own line in place of their caller's.
fn place_of_panic(line: &str) -> String {
    let is_in_library = line.starts_with("/rustc/") || line.contains("rustlib");
    match line.split_once("library") {
        Some((_, rest)) if is_in_library => {
            format!(" (in Rust's library{rest}; RUST_BACKTRACE=1 shows which of your functions called it)")
        }
        _ => format!(" ({line})"),
    }
}

pub(crate) fn endless_work(calls: &[Call]) -> String {
    let mut counts = BTreeMap::<Line, usize>::new();
    for (_, line) in calls.iter().flat_map(Call::effects_without_prints) {
        *counts.entry(line).or_default() += 1;
    }

    let time = seconds(calls.last().map_or(0, |call| call.at));
    let mut text = format!("The run reached the lab's limit on messages and calls within {time}.");
    if let Some((busiest, count)) = counts.into_iter().max_by_key(|&(_, count)| count) {
        text += &format!(" {} used the host most often, {count} times.", line(busiest));
    }
    text
}

pub(crate) fn method(input: &Input) -> &'static str {
    match input {
        Input::Start { .. } => "start",
        Input::Timeout => "on_timeout",
        Input::Message(..) => "on_message",
        Input::Request(_) => "on_request",
        Input::Compact => "on_compact",
    }
}

/// `fired` is the timer that was running before the call, if it is known.
pub(crate) fn input(input: &Input, fired: Option<Timer>) -> String {
    match (input, fired) {
        (Input::Start { .. }, _) => "starts with what it has saved".into(),
        (Input::Timeout, Some(fired)) => format!("times out: its timer was {}", timer(fired)),
        (Input::Timeout, None) => "times out".into(),
        (Input::Compact, _) => "is told to compact its log".into(),
        (Input::Message(from, got), _) => format!("gets from {}: {}", name(*from), message(got)),
        (Input::Request(request), _) => format!("gets from client {}: {:?}", request.client, request.command),
    }
}

/// `group` is one effect, the same message to several peers, or several saves in a row.
pub(crate) fn effect(group: &[&(Effect, Line)]) -> String {
    let receivers = group.iter().filter_map(|(effect, _)| match effect {
        Effect::Send(to, _) => Some(name(*to)),
        _ => None,
    });

    let (last, place) = group[group.len() - 1];
    let text = match last {
        Effect::Send(_, sent) => {
            format!("sends to {}: {}", Vec::from_iter(receivers).join(", "), message(sent))
        }
        Effect::Answer(request, value) => {
            format!("answers the {:?} of client {} with {value:?}", request.command, request.client)
        }
        Effect::Redirect(request, leader) => {
            format!("redirects the {:?} of client {} to {leader:?}", request.command, request.client)
        }
        Effect::Save(Saved { current_term, voted_for, snapshot, last_index, .. }) => {
            let snapshot = match snapshot.last_included_index {
                0 => String::new(),
                index => format!("a snapshot up to index {index}, "),
            };
            format!(
                "saves current_term: {current_term}, voted_for: {voted_for:?}, {snapshot}and its log up to index {last_index}"
            )
        }
        Effect::SetTimer(ms) => format!("sets its timer to {ms} ms"),
        Effect::Print(text) => format!("prints {text}"),
    };
    format!("{text} ({})", line(place))
}

fn message(message: &Message) -> String {
    match message {
        Message::RequestVote(request) => format!("{request:?}"),
        Message::RequestVoteResponse(response) => format!("{response:?}"),
        Message::AppendEntriesResponse(response) => format!("{response:?}"),
        Message::InstallSnapshot(request) => format!("{request:?}"),
        Message::InstallSnapshotResponse(response) => format!("{response:?}"),
        Message::AppendEntries(AppendEntries {
            term,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
        }) => {
            let entries = indexes_and_terms(*prev_log_index, entries);
            format!(
                "AppendEntries {{ term: {term}, prev_log_index: {prev_log_index}, prev_log_term: {prev_log_term}, \
                 entries: {entries}, leader_commit: {leader_commit} }}"
            )
        }
    }
}

/// All fields but the log, the snapshot and the store.
pub(crate) fn fields(state: &State) -> [String; 5] {
    [
        format!("role: {:?}", state.role),
        format!("current_term: {}", state.current_term),
        format!("voted_for: {:?}", state.voted_for),
        format!("leader: {:?}", state.leader),
        format!("commit_index: {}", state.commit_index),
    ]
}

/// The log as the replica keeps it, and its snapshot if it has one.
pub(crate) fn log(state: &State) -> String {
    let Snapshot { last_included_index: index, last_included_term: term, .. } = state.snapshot;
    let entries = match state.log.split_first() {
        Some((placeholder, entries)) if placeholder.term == term => after_placeholder(index, entries),
        Some((placeholder, entries)) if index > 0 => {
            format!("log[0] of term {}, then {}", placeholder.term, indexes_and_terms(index, entries))
        }
        _ => format!("{} entries, and no placeholder at index {index}", state.log.len()),
    };

    if index == 0 {
        return entries;
    }
    format!("{entries}, after a snapshot up to index {index} of term {term}")
}

/// The part of a whole log that the snapshot does not cover.
pub(crate) fn entries_after(snapshot: &Snapshot, whole_log: &[Entry]) -> String {
    let index = snapshot.last_included_index;
    after_placeholder(index, whole_log.get(index.saturating_add(1)..).unwrap_or_default())
}

fn after_placeholder(index: usize, entries: &[Entry]) -> String {
    if entries.is_empty() {
        return format!("only the placeholder at index {index}");
    }
    indexes_and_terms(index, entries)
}

/// Entries that follow the index `previous`, as in `[index 1 to 3 of term 1, index 4 of term 2]`.
fn indexes_and_terms(mut previous: usize, entries: &[Entry]) -> String {
    let mut parts = Vec::new();
    for same_term in entries.chunk_by(|one, next| one.term == next.term) {
        let (first, last) = (previous.saturating_add(1), previous.saturating_add(same_term.len()));
        let indexes = if first == last { first.to_string() } else { format!("{first} to {last}") };
        parts.push(format!("index {indexes} of term {}", same_term[0].term));
        previous = last;
    }

    if parts.len() > MAX_TERMS {
        parts.splice(..parts.len() - MAX_TERMS, ["…".into()]);
    }
    format!("[{}]", parts.join(", "))
}

pub(crate) fn timer(timer: Timer) -> String {
    format!("set to {} ms at {} ({})", timer.ms, seconds(timer.set_at), line(timer.line))
}

fn line(line: Line) -> String {
    format!("{}:{}", line.file(), line.line())
}

pub(crate) fn seconds(micros: u64) -> String {
    format!("{:.3} s", micros as f64 / 1e6)
}
