//! Pieces of sentences.

use crate::model::handler::Decision;
use crate::model::state::{Entry, Rpc, WhatIfRpcName as RpcName, id};
use crate::rules::expression::Variable;
pub use playground_sim::words::list;

use super::grounds::WhatIfGround as Ground;

/// Every command writes its own number to this key.
pub const KEY: &str = "x";

pub fn name(replica: usize) -> String {
    format!("S{}", id(replica))
}

pub fn command(entry: Entry) -> String {
    write(entry.command)
}

pub fn write(value: u16) -> String {
    format!("{KEY}={value}")
}

pub fn commands(entries: &[Entry]) -> String {
    list(entries.iter().copied().map(command))
}

/// "1 vote", "2 votes".
pub fn count(number: i32, one: &str, many: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { many })
}

/// "612,000".
pub fn thousands(number: usize) -> String {
    if number < 1_000 {
        number.to_string()
    } else {
        format!("{},{:03}", thousands(number / 1_000), number % 1_000)
    }
}

/// "no vote", "a vote for S2".
pub fn vote(voted_for: i32, voter: usize) -> String {
    match voted_for {
        0 => "no vote".into(),
        _ if voted_for == id(voter) => "a vote for itself".into(),
        _ => format!("a vote for S{voted_for}"),
    }
}

/// "S1's heartbeat to S2 from term 1".
pub fn message(rpc: &Rpc) -> String {
    let (from, to, term) = (name(rpc.from), name(rpc.to), rpc.term);
    let entries = commands(rpc.entries.entries());
    let what = match (rpc.name, rpc.reply.map(|reply| reply.accepted)) {
        (RpcName::RequestVote, None) => format!("{from}'s vote request to {to}"),
        (RpcName::RequestVote, Some(true)) => format!("{to}'s vote for {from}"),
        (RpcName::RequestVote, Some(false)) => format!("{to}'s denial to {from}"),
        (RpcName::AppendEntries, None) if entries.is_empty() => format!("{from}'s heartbeat to {to}"),
        (RpcName::AppendEntries, None) => format!("{from}'s AppendEntries to {to} with {entries}"),
        (RpcName::AppendEntries, Some(true)) => format!("{to}'s acknowledgment to {from}"),
        (RpcName::AppendEntries, Some(false)) => format!("{to}'s rejection to {from}"),
    };
    format!("{what} from term {term}")
}

/// Why a condition on a message is false, to follow "because".
pub fn reason(decision: &Decision) -> String {
    clause(Ground::against(decision), decision)
}

pub fn clause(ground: Ground, decision: &Decision) -> String {
    let sender = format!("S{}", decision.values.get(Variable::Sender));

    match ground {
        Ground::InLaterTerm { term } => format!("it is already in term {term}"),
        Ground::VotedForItself => "it has voted for itself".into(),
        Ground::VotedForOther { id } => format!("it has voted for S{id}"),
        Ground::EmptyLog => format!("{sender}'s log is empty and its own isn't"),
        Ground::ShorterLog => format!("{sender}'s log is shorter than its own"),
        Ground::EarlierLastTerm { theirs, own } => {
            format!("its last entry, from term {own}, beats {sender}'s, from term {theirs}")
        }
        Ground::NoEntry { index } => format!("it has no entry {index}"),
        Ground::OtherEntry { index, term } => format!("its entry {index} is not from term {term}"),
        Ground::OldRequest { term } => format!("the request was from term {term}"),
        Ground::ChangeForbids => format!("the changed rule {} is false", decision.line.name()),

        Ground::FreeVote { term } => format!("its vote in term {term} is still free"),
        Ground::SameVote => format!("it has already chosen {sender}"),
        Ground::OwnLogEmpty => "its empty log can't be ahead".into(),
        Ground::LongEnough => format!("{sender}'s log ends in the same term and is at least as long"),
        Ground::LaterLastTerm { theirs, own } => {
            format!("{sender}'s last entry, from term {theirs}, beats its own, from term {own}")
        }
        Ground::ChangeAllowsTerm => "the changed rule accepts an earlier term".into(),
        Ground::ChangeAllowsVote => "the changed rule lets it vote again".into(),
        Ground::ChangeAllowsLog => "the changed rule accepts a log that is behind".into(),
    }
}
