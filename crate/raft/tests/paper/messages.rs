//! Short constructors for messages, entries and replicas.

use std::rc::Rc;

use playground_raft::raft::{
    Appended, Configuration, Entries, Entry, LogIndex, Message, NodeId, NodeSet, Payload, Received, Round,
    Snapshot, Term,
};

/// The replica that the paper calls S`number`.
pub(crate) const fn s(number: u8) -> NodeId {
    NodeId(number - 1)
}

/// An entry of a term. Entries of different terms carry different commands.
pub(crate) fn entry(term: u64) -> Entry {
    Entry { term: Term(term), payload: command(term) }
}

pub(crate) fn command(number: u64) -> Payload {
    Payload::Command(number.to_le_bytes().as_slice().into())
}

/// These replicas vote.
pub(crate) fn voters(numbers: &[u8]) -> Configuration {
    Configuration { voters: set(numbers), ..Configuration::default() }
}

pub(crate) fn set(numbers: &[u8]) -> NodeSet {
    numbers.iter().map(|&number| s(number)).collect()
}

/// An entry of a term with a configuration.
pub(crate) fn configured(term: u64, configuration: Configuration) -> Entry {
    Entry { term: Term(term), payload: Payload::Internal(Some(configuration.into())) }
}

/// AppendEntries of `term` with these entries after `previous`, an index and its term.
pub(crate) fn append_of(term: u64, previous: (u64, u64), entries: Vec<Entry>, commit: u64) -> Message {
    Message::AppendEntries {
        term: Term(term),
        previous_index: LogIndex(previous.0),
        previous_term: Term(previous.1),
        entries: Entries::from(entries),
        commit: LogIndex(commit),
        round: Some(Round::ZERO),
    }
}

pub(crate) fn vote_request(term: u64, last_index: u64, last_term: u64) -> Message {
    let (last_index, last_term) = (LogIndex(last_index), Term(last_term));
    Message::RequestVote { term: Term(term), last_index, last_term, transfer: false }
}

/// A vote request from a transfer target.
pub(crate) fn vote_request_of_transfer(term: u64, last_index: u64, last_term: u64) -> Message {
    let (last_index, last_term) = (LogIndex(last_index), Term(last_term));
    Message::RequestVote { term: Term(term), last_index, last_term, transfer: true }
}

/// A pre-vote request for the term `asked`.
pub(crate) fn pre_vote(asked: u64, last_index: u64, last_term: u64) -> Message {
    Message::PreVote { asked: Term(asked), last_index: LogIndex(last_index), last_term: Term(last_term) }
}

/// A pre-vote granted by a voter in `term`.
pub(crate) fn pre_granted(term: u64, asked: u64) -> Message {
    Message::PreVoteAnswer { term: Term(term), asked: Term(asked), granted: true }
}

/// A pre-vote refused by a voter in `term`.
pub(crate) fn pre_refused(term: u64, asked: u64) -> Message {
    Message::PreVoteAnswer { term: Term(term), asked: Term(asked), granted: false }
}

pub(crate) fn timeout_now(term: u64) -> Message {
    Message::TimeoutNow { term: Term(term) }
}

pub(crate) fn granted(term: u64) -> Message {
    Message::Vote { term: Term(term), granted: true }
}

pub(crate) fn refused(term: u64) -> Message {
    Message::Vote { term: Term(term), granted: false }
}

/// AppendEntries of `term` with entries of these terms after `previous`, an index and its term.
pub(crate) fn append(term: u64, previous: (u64, u64), entries: &[u64], commit: u64) -> Message {
    append_of(term, previous, entries.iter().map(|&term| entry(term)).collect(), commit)
}

/// The follower's log agrees up to `index`.
pub(crate) fn matched(term: u64, index: u64) -> Message {
    Message::AppendAnswer {
        term: Term(term),
        outcome: Appended::Matched(LogIndex(index)),
        round: Round::ZERO,
    }
}

/// The follower's log lacks the leader's entry at `previous`. The logs may agree at `hint`, an index and the
/// follower's term there.
pub(crate) fn conflict(term: u64, previous: u64, hint: (u64, u64)) -> Message {
    let (previous_index, hint_index, hint_term) = (LogIndex(previous), LogIndex(hint.0), Term(hint.1));
    let outcome = Appended::Conflict { previous_index, hint_index, hint_term };
    Message::AppendAnswer { term: Term(term), outcome, round: Round::ZERO }
}

/// The same message or answer, of this round.
pub(crate) fn of_round(number: u64, mut message: Message) -> Message {
    match &mut message {
        Message::AppendEntries { round, .. } => *round = Some(Round(number)),
        Message::AppendAnswer { round, .. } => *round = Round(number),
        _ => {}
    }
    message
}

/// A commit notice from the leader of `term`, which needs no answer. `previous` is the last entry that the
/// follower is known to hold, with its term.
pub(crate) fn commit_notice(term: u64, previous: (u64, u64), commit: u64) -> Message {
    let mut message = append(term, previous, &[], commit);
    if let Message::AppendEntries { round, .. } = &mut message {
        *round = None;
    }
    message
}

/// The round of a message or answer.
pub(crate) fn round(message: &Message) -> Option<u64> {
    match message {
        Message::AppendEntries { round, .. } => round.map(|round| round.0),
        Message::AppendAnswer { round, .. } => Some(round.0),
        _ => None,
    }
}

/// The index before a message's entries, and their terms; `None` if it is not an AppendEntries.
pub(crate) fn carried(message: &Message) -> Option<(u64, Vec<u64>)> {
    let Message::AppendEntries { previous_index, entries, .. } = message else { return None };
    Some((previous_index.0, entries.as_slice().iter().map(|entry| entry.term.0).collect()))
}

/// The commit index in a leader's message.
pub(crate) fn leader_commit(message: &Message) -> Option<u64> {
    let Message::AppendEntries { commit, .. } = message else { return None };
    Some(commit.0)
}

/// The state machine after entry `last`: as many bytes as entries.
pub(crate) fn state(last: u64) -> Rc<[u8]> {
    (1..=last).map(|index| index as u8).collect()
}

/// The snapshot up to entry `last` of `term`.
pub(crate) fn snapshot(last: u64, term: u64) -> Snapshot {
    let configuration = voters(&[1, 2, 3]);
    Snapshot { last_index: LogIndex(last), last_term: Term(term), configuration, state: state(last) }
}

/// Bytes `from..to` of the snapshot that ends with entry `last`, an index and its term. The snapshot's final
/// byte belongs to that entry.
pub(crate) fn install(term: u64, last: (u64, u64), from: usize, to: usize) -> Message {
    Message::InstallSnapshot {
        term: Term(term),
        last_index: LogIndex(last.0),
        last_term: Term(last.1),
        configuration: voters(&[1, 2, 3]),
        offset: from as u64,
        data: Rc::from(&state(last.0)[from..to]),
        done: to as u64 == last.0,
    }
}

/// The answer to the chunk at `offset` of the snapshot up to `last`, with the bytes received so far.
pub(crate) fn received(term: u64, last: u64, offset: u64, bytes: u64) -> Message {
    let outcome = Received::Part { offset, bytes };
    Message::SnapshotAnswer { term: Term(term), last_index: LogIndex(last), outcome }
}

/// The answer that the follower has everything the snapshot up to `last` covers.
pub(crate) fn received_whole(term: u64, last: u64) -> Message {
    Message::SnapshotAnswer { term: Term(term), last_index: LogIndex(last), outcome: Received::Whole }
}
