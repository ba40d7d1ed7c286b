//! Translates between a replica's calls and the JSON datagrams of "Write Raft". That format is no part of our API.
//!
//! Datagrams are written as text. Building a JSON value for each would take a fifth of a run's time.

use playground_programs::engine::process::{Output, ProcessStep, SourceLocation};
use serde_json::{Value, json};

use crate::figure_2::name;
use crate::host::{Effect, Line, Saved};
use crate::process::{Call, Input};
use crate::{
    AppendEntries, AppendEntriesResponse, Command, Entry, InstallSnapshot, InstallSnapshotResponse, Message,
    ReplicaId, Request, RequestVote, RequestVoteResponse, Role, Snapshot, variables,
};

const NOBODY: &str = "FFFF";

pub(crate) fn place(line: Line) -> SourceLocation {
    SourceLocation { file: line.file().into(), line: line.line(), function: None, callers: Vec::new() }
}

/// What the engine gets to know of a call. Prints are left out, so that adding one never changes a run.
pub(crate) fn step(call: &Call, with_variables: bool) -> ProcessStep {
    let own_leader = match call.after.role {
        Role::Leader => Some(call.replica),
        _ => call.after.leader.filter(|&leader| leader != call.replica),
    };
    let own_leader = own_leader.map_or(NOBODY.into(), name);

    let mut output = Vec::new();
    if call.is_start() {
        let hello = datagram(call, NOBODY, &own_leader, r#""type":"hello""#);
        output.push(Output::Send { datagram: hello, place: None });
    }
    if with_variables {
        output.extend(variables::changed_by(call));
    }

    for (effect, line) in &call.effects {
        let send = |to: &str, leader: &str, fields: String| Output::Send {
            datagram: datagram(call, to, leader, &fields),
            place: Some(place(line)),
        };
        output.push(match effect {
            Effect::Send(to, message) => send(&name(*to), &own_leader, write_message(call.replica, message)),
            Effect::Answer(request, value) => {
                let (id, value) = (quoted(&request.id), quoted(value.as_deref().unwrap_or_default()));
                send(&request.client, &own_leader, format!(r#""type":"ok","MID":{id},"value":{value}"#))
            }
            Effect::Redirect(request, leader) => {
                let (kind, leader) =
                    leader.map_or(("fail", NOBODY.into()), |leader| ("redirect", name(leader)));
                send(&request.client, &leader, format!(r#""type":"{kind}","MID":{}"#, quoted(&request.id)))
            }
            Effect::Save(saved) if is_complete(saved, call) => Output::Synced,
            Effect::Save(_) | Effect::SetTimer(_) | Effect::Print(_) => continue,
        });
    }

    if let Some((leader, response)) = response_cut_off(call) {
        let fields = write_message(call.replica, &response.into());
        output.push(Output::Send {
            datagram: datagram(call, &name(leader), &own_leader, &fields),
            place: None,
        });
    }

    let timeout = call.timer.map(|timer| timer.set_at as f64 + timer.ms as f64 * 1000.0);
    let wake = if call.is_compaction_due { Some(call.at as f64) } else { timeout };
    ProcessStep { wake, output, work: None }
}

/// The checks learn a log from the responses, and need it to judge votes. So if a replica takes entries, and panics
/// before it responds, the lab responds for it.
fn response_cut_off(call: &Call) -> Option<(ReplicaId, AppendEntriesResponse)> {
    let request = call.append_entries().filter(|_| call.excused_panic.is_some() && call.lacks_response())?;
    let (old, new) = (&call.before, &call.after);

    let has_entries = new.log.get(request.prev_log_index + 1..)?.starts_with(&request.entries);
    let response = AppendEntriesResponse {
        term: new.current_term,
        success: true,
        match_index: request.prev_log_index + request.entries.len(),
        commit_index: new.commit_index,
    };
    call.current_leader().filter(|_| has_entries && old.log != new.log).map(|leader| (leader, response))
}

/// Saving a new term must not count for the vote or the entries that follow in the same call.
fn is_complete(saved: &Saved, call: &Call) -> bool {
    let mut needed = Saved::of(&call.kept_after);

    // No message promises such a vote, so a crash may lose it.
    if call.notes_leader_as_vote() && saved.voted_for.is_none() {
        needed.voted_for = None;
    }
    *saved == needed
}

fn datagram(call: &Call, to: &str, leader: &str, fields: &str) -> String {
    format!(r#"{{"src":"{}","dst":"{to}","leader":"{leader}",{fields}}}"#, name(call.replica))
}

fn quoted(text: &str) -> String {
    serde_json::to_string(text).expect("any text can be JSON")
}

/// The message's fields, without braces.
fn write_message(sender: ReplicaId, message: &Message) -> String {
    match message {
        Message::RequestVote(RequestVote { term, last_log_index, last_log_term }) => format!(
            r#""type":"RequestVote","term":{term},"lastLogIndex":{last_log_index},"lastLogTerm":{last_log_term}"#
        ),
        Message::RequestVoteResponse(RequestVoteResponse { term, vote_granted }) => {
            format!(r#""type":"RequestVoteResponse","term":{term},"voteGranted":{vote_granted}"#)
        }
        Message::AppendEntries(request) => {
            let AppendEntries { term, prev_log_index, prev_log_term, entries, leader_commit } = request;
            let head = format!(r#""type":"AppendEntries","term":{term},"leaderId":"{}""#, name(sender));
            let previous = format!(r#""prevLogIndex":{prev_log_index},"prevLogTerm":{prev_log_term}"#);
            let entries = Vec::from_iter(entries.iter().map(write_entry)).join(",");
            format!(r#"{head},{previous},"entries":[{entries}],"leaderCommit":{leader_commit}"#)
        }
        Message::AppendEntriesResponse(response) => {
            let AppendEntriesResponse { term, success, match_index, commit_index } = response;
            let fields = format!(
                r#""type":"AppendEntriesResponse","term":{term},"success":{success},"rejectHint":{commit_index}"#
            );
            if *success { format!(r#"{fields},"matchIndex":{match_index}"#) } else { fields }
        }
        Message::InstallSnapshot(InstallSnapshot { term, snapshot }) => {
            let Snapshot { last_included_index, last_included_term, store } = snapshot;
            let head = format!(r#""type":"InstallSnapshot","term":{term},"leaderId":"{}""#, name(sender));
            let last = format!(
                r#""lastIncludedIndex":{last_included_index},"lastIncludedTerm":{last_included_term}"#
            );
            format!(r#"{head},{last},"data":{}"#, json!(store))
        }
        Message::InstallSnapshotResponse(InstallSnapshotResponse { term, success, match_index }) => format!(
            r#""type":"InstallSnapshotResponse","term":{term},"success":{success},"matchIndex":{match_index}"#
        ),
    }
}

fn write_entry(Entry { term, command }: &Entry) -> String {
    match command {
        Command::NoOp => format!(r#"{{"term":{term},"op":"no_op"}}"#),
        Command::Get { key } => format!(r#"{{"term":{term},"op":"get","key":{}}}"#, quoted(key)),
        Command::Put { key, value } => {
            format!(r#"{{"term":{term},"op":"put","key":{},"value":{}}}"#, quoted(key), quoted(value))
        }
    }
}

/// Every datagram was written by our own code: by a client, by one of our replicas, or by [`step`].
pub(crate) fn read(datagram: &str) -> Input {
    let fields: Value = serde_json::from_str(datagram).expect("a datagram is JSON");
    let number = |key: &str| fields[key].as_u64().unwrap_or_default();
    let (term, sender) = (number("term"), text(&fields, "src"));

    let message = match text(&fields, "type") {
        "RequestVote" => Message::from(RequestVote {
            term,
            last_log_index: number("lastLogIndex") as usize,
            last_log_term: number("lastLogTerm"),
        }),
        "RequestVoteResponse" => {
            Message::from(RequestVoteResponse { term, vote_granted: fields["voteGranted"] == true })
        }
        "AppendEntries" => Message::from(AppendEntries {
            term,
            prev_log_index: number("prevLogIndex") as usize,
            prev_log_term: number("prevLogTerm"),
            entries: fields["entries"].as_array().into_iter().flatten().map(read_entry).collect(),
            leader_commit: number("leaderCommit") as usize,
        }),
        "AppendEntriesResponse" => Message::from(AppendEntriesResponse {
            term,
            success: fields["success"] == true,
            match_index: number("matchIndex") as usize,
            commit_index: number("rejectHint") as usize,
        }),
        "InstallSnapshot" => Message::from(InstallSnapshot {
            term,
            snapshot: Snapshot {
                last_included_index: number("lastIncludedIndex") as usize,
                last_included_term: number("lastIncludedTerm"),
                store: serde_json::from_value(fields["data"].clone()).unwrap_or_default(),
            },
        }),
        "InstallSnapshotResponse" => Message::from(InstallSnapshotResponse {
            term,
            success: fields["success"] == true,
            match_index: number("matchIndex") as usize,
        }),
        op => {
            let (command, id) = (read_command(op, &fields), text(&fields, "MID").into());
            return Input::Request(Request { command, client: sender.into(), id });
        }
    };
    Input::Message(ReplicaId::from_str_radix(sender, 16).expect("a replica's name is its number"), message)
}

fn read_entry(fields: &Value) -> Entry {
    Entry::new(fields["term"].as_u64().unwrap_or_default(), read_command(text(fields, "op"), fields))
}

fn read_command(op: &str, fields: &Value) -> Command {
    let key = text(fields, "key").into();
    match op {
        "no_op" => Command::NoOp,
        "get" => Command::Get { key },
        "put" => Command::Put { key, value: text(fields, "value").into() },
        other => unreachable!("nobody sends {other:?} in a step"),
    }
}

fn text<'a>(fields: &'a Value, key: &str) -> &'a str {
    fields[key].as_str().unwrap_or_default()
}
