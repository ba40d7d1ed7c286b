//! Translates between a replica's calls and the JSON datagrams of "Write Raft". That format is no part of our API.

use playground_programs::engine::process::{Output, SourceLocation, Step};
use serde_json::{Value, json};

use crate::figure_2::name;
use crate::host::{Effect, Line, Saved};
use crate::process::{Call, Input};
use crate::{
    AppendEntries, AppendEntriesResponse, Command, Entry, Message, ReplicaId, Request, RequestVote,
    RequestVoteResponse, Role, variables,
};

const NOBODY: &str = "FFFF";

pub(crate) fn place(line: Line) -> SourceLocation {
    SourceLocation { file: line.file().into(), line: line.line(), function: None, callers: Vec::new() }
}

/// What the engine gets to know of a call. Prints are left out, so that adding one never changes a run.
pub(crate) fn step(call: &Call, with_variables: bool) -> Step {
    let mut output = Vec::new();
    if call.is_start() {
        output
            .push(Output::Send { datagram: datagram(call, NOBODY, json!({ "type": "hello" })), place: None });
    }
    if with_variables {
        output.extend(variables::changed_by(call));
    }

    for (effect, line) in &call.effects {
        let send = |to: &str, fields| Output::Send {
            datagram: datagram(call, to, fields),
            place: Some(place(line)),
        };
        output.push(match effect {
            Effect::Send(to, message) => send(&name(*to), write_message(call.replica, message)),
            Effect::Answer(request, value) => {
                let value = value.as_deref().unwrap_or_default();
                send(&request.client, json!({ "type": "ok", "MID": request.id, "value": value }))
            }
            Effect::Redirect(request, Some(leader)) => send(
                &request.client,
                json!({ "type": "redirect", "MID": request.id, "leader": name(*leader) }),
            ),
            Effect::Redirect(request, None) => {
                send(&request.client, json!({ "type": "fail", "MID": request.id, "leader": NOBODY }))
            }
            // Saving a new term must not count for the vote or the entries that follow in the same call.
            Effect::Save(saved) if *saved == Saved::of(&call.after) => Output::Synced,
            Effect::Save(_) | Effect::SetTimer(_) | Effect::Print(_) => continue,
        });
    }

    let wake = call.timer.map(|timer| timer.set_at as f64 + timer.ms as f64 * 1000.0);
    Step { wake, output, work: None }
}

fn datagram(call: &Call, to: &str, mut fields: Value) -> String {
    fields["src"] = name(call.replica).into();
    fields["dst"] = to.into();

    if fields["leader"].is_null() {
        let leader = match call.after.role {
            Role::Leader => Some(call.replica),
            _ => call.after.leader.filter(|&leader| leader != call.replica),
        };
        fields["leader"] = leader.map_or(NOBODY.into(), name).into();
    }
    fields.to_string()
}

fn write_message(sender: ReplicaId, message: &Message) -> Value {
    match message {
        Message::RequestVote(request) => json!({
            "type": "RequestVote",
            "term": request.term,
            "lastLogIndex": request.last_log_index,
            "lastLogTerm": request.last_log_term,
        }),
        Message::RequestVoteResponse(response) => json!({
            "type": "RequestVoteResponse",
            "term": response.term,
            "voteGranted": response.vote_granted,
        }),
        Message::AppendEntries(request) => json!({
            "type": "AppendEntries",
            "term": request.term,
            "leaderId": name(sender),
            "prevLogIndex": request.prev_log_index,
            "prevLogTerm": request.prev_log_term,
            "entries": Vec::from_iter(request.entries.iter().map(write_entry)),
            "leaderCommit": request.leader_commit,
        }),
        Message::AppendEntriesResponse(response) => {
            let mut fields = json!({
                "type": "AppendEntriesResponse",
                "term": response.term,
                "success": response.success,
                "rejectHint": response.commit_index,
            });
            if response.success {
                fields["matchIndex"] = response.match_index.into();
            }
            fields
        }
    }
}

fn write_entry(Entry { term, command }: &Entry) -> Value {
    match command {
        Command::NoOp => json!({ "term": term, "op": "no_op" }),
        Command::Get { key } => json!({ "term": term, "op": "get", "key": key }),
        Command::Put { key, value } => json!({ "term": term, "op": "put", "key": key, "value": value }),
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
