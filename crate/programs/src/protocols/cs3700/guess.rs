//! Guesses which of Raft's RPCs a message is. CS 3700 leaves the names of types and fields to each program.

use crate::engine::fields::Numbers;
use crate::engine::message::Message;
use crate::engine::rpc::{Command, Rpc, RpcKind};
use crate::json::Json;
use crate::observe::activity::names_term;
use crate::observe::naming::{integer, letters, names_outcome};

use super::entry::Values;
use super::layout::Votes;

const WORDS_OF_RESPONSE: [&str; 15] = [
    "resp", "result", "reply", "ack", "answer", "ok", "success", "accept", "confirm", "grant", "fail",
    "reject", "deny", "deni", "refus",
];

/// These are looked for anywhere in a name, so "den" alone would also match AppendEntries.
const WORDS_OF_REFUSAL: [&str; 5] = ["fail", "reject", "deny", "deni", "refus"];

/// `votes` are the messages of an election, if the baseline run has found them.
pub fn guess_rpc(message: &Message, votes: Option<&Votes>, values: &Values) -> Rpc {
    let mut rpc = by_names(message);
    if let Some(votes) = votes {
        correct_by_votes(&mut rpc, message, votes);
    }
    rpc.numbers = Numbers::of(&message.fields);
    rpc.term = stated_term(message).or_else(|| rpc.numbers.find(names_term));
    rpc.last_command = newest_value(&message.text, values).map(Command::named);
    rpc
}

/// The field that is called `term`. Only this one is certain enough for a rule.
pub fn stated_term(message: &Message) -> Option<i64> {
    message.fields.get("term").and_then(integer)
}

fn by_names(message: &Message) -> Rpc {
    let name = letters(&message.name).replace("rpc", "");
    let has = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
    let kind = if has(&["prevote"]) {
        RpcKind::PreVote
    } else if has(&["vote", "elect"]) {
        RpcKind::RequestVote
    } else if has(&["snapshot"]) {
        RpcKind::InstallSnapshot
    } else if has(&["append", "heartbeat"]) {
        RpcKind::AppendEntries
    } else if name == "timeoutnow" {
        RpcKind::TimeoutNow
    } else {
        RpcKind::Other
    };
    let rest = ["yes", "no", "give", "cast", "send"].iter().find_map(|start| name.strip_prefix(start));
    let is_vote = matches!(rest.unwrap_or(&name), "vote" | "voted");
    let outcome = outcome(&message.fields);
    let is_response = outcome.is_some() || is_vote || name.ends_with("res") || has(&WORDS_OF_RESPONSE);

    // "ElectionAck" has the letters of a nack too.
    let is_nack = has(&["nack"]) && !has(&["ionack"]);
    let is_refusal = has(&WORDS_OF_REFUSAL) || is_nack || name == "novote";
    let accepted = outcome.or_else(|| is_refusal.then_some(false));
    Rpc { kind, is_response, accepted, ..Rpc::default() }
}

/// What a message did in the baseline run counts more than its name.
fn correct_by_votes(rpc: &mut Rpc, message: &Message, votes: &Votes) {
    if votes.grant.matches(message) {
        *rpc = Rpc { kind: RpcKind::RequestVote, is_response: true, accepted: Some(true), ..Rpc::default() };
    } else if votes.request.matches(message) {
        *rpc = Rpc { kind: RpcKind::RequestVote, ..Rpc::default() };
    } else if rpc.is_response_to(RpcKind::RequestVote) {
        rpc.accepted = Some(false);
    } else if rpc.is_request(RpcKind::RequestVote) {
        // It may be a pre-vote with a flag, or the news that an election is won.
        rpc.kind = RpcKind::Other;
    }
}

/// The field of a response that says yes or no.
fn outcome(fields: &Json) -> Option<bool> {
    let Json::Object(fields) = fields else { return None };
    fields.iter().find_map(|(name, value)| match value {
        Json::Flag(flag) if names_outcome(name) => Some(*flag),
        // The value of a put may be any text.
        Json::Text(text) if names_outcome(name) && name != "value" => text.to_ascii_lowercase().parse().ok(),
        _ => None,
    })
}

/// Schedules put the values v1, v2 and so on. Entries can have any shape, so this takes the highest one in the whole text.
fn newest_value<'a>(text: &'a str, values: &Values) -> Option<&'a str> {
    let mut newest: Option<&str> = None;
    // The newest entry is usually the last, so starting there saves most lookups.
    for (start, _) in text.rmatch_indices('v') {
        let digits = text[start + 1..].bytes().take_while(u8::is_ascii_digit).count();
        let value = &text[start..=start + digits];
        let is_higher = newest.is_none_or(|known| (value.len(), value) > (known.len(), known));
        if digits > 0 && is_higher && values.number(value).is_some() {
            newest = Some(value);
        }
    }
    newest
}

#[cfg(test)]
mod tests {
    use super::super::signature::Signature;
    use super::*;

    fn message(name: &str, text: &str) -> Message {
        Message { fields: Json::parse(text).unwrap(), ..Message::new(name, text) }
    }

    #[test]
    fn a_request_has_its_term_its_indexes_and_its_newest_value() {
        let mut values = Values::default();
        values.add("v9");
        values.add("v10");
        let text = r#"{"leaderTerm": 3, "prev": 7, "entries": ["put x v10", "put é v9"], "id": "rev99"}"#;
        let expected = Rpc {
            kind: RpcKind::AppendEntries,
            term: Some(3),
            numbers: Numbers::from_iter([("leaderTerm".into(), 3), ("prev".into(), 7)]),
            last_command: Some(Command::numbered(10)),
            ..Rpc::default()
        };
        assert_eq!(guess_rpc(&message("append_rpc", text), None, &values), expected);
    }

    /// The page's fallback for older playbacks, in `guessed-rpc.ts`, must pass the same table.
    #[test]
    fn names_and_fields_give_the_guesses_in_the_table() {
        let rows: Vec<serde_json::Value> = serde_json::from_str(include_str!("guesses.json")).unwrap();

        for row in rows {
            let rpc = by_names(&message(row["name"].as_str().unwrap(), &row["fields"].to_string()));
            assert_eq!(format!("{:?}", rpc.kind), row["kind"], "{row}");
            assert_eq!(rpc.is_response, row["isResponse"], "{row}");
            assert_eq!(rpc.accepted, row["accepted"].as_bool(), "{row}");
        }
    }

    #[test]
    fn the_baseline_run_tells_a_grant_from_a_refusal_and_a_vote_from_a_pre_vote() {
        let (request, grant) =
            (message("ask_vote", r#"{"trial": false}"#), message("ballot", r#"{"y": true}"#));
        let votes = Votes { request: Signature::of(&request), grant: Signature::of(&grant) };
        let guess = |message: &Message| guess_rpc(message, Some(&votes), &Values::default());
        assert!(guess(&request).is_request(RpcKind::RequestVote));
        assert!(guess(&grant).is_response_to(RpcKind::RequestVote) && !guess(&grant).refuses());
        assert!(guess(&message("vote_reply", r#"{"y": false}"#)).refuses());
        assert_eq!(guess(&message("ask_vote", r#"{"trial": true}"#)).kind, RpcKind::Other);
    }
}
