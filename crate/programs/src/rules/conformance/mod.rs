//! Checks one replica against Figure 2 of the paper, for the steps of "Write Raft".
//!
//! Four correct replicas mask nearly any mistake of a fifth, so the answers to clients would tell little. This check
//! sees only what the replica receives and sends, under Figure 2's names, and keeps the term, vote, log and commit
//! index that follow from that.
//!
//! Stored runs and teachers' steps name their checks, so a released [`Check`] must not get stricter. A new demand gets
//! a new check, which the bundled steps turn on.

mod breach;
mod clients;
mod conventions;
mod elections;
mod replication;
mod saves;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::json::Json;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::sim::Address;

use crate::engine::message::{Content, Message, Names};
use crate::observe::naming::integer;

pub use breach::{Breach, Position};

/// A group of checks that a step can turn on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum Check {
    Votes,
    Elections,
    Heartbeats,
    Entries,
    Commits,
    Clients,
    /// A vote or an entry is synced before the message that promises it.
    Saves,
    /// `rejectHint` shows no commit that the replica cannot know of.
    Hints,
    /// What the texts of the bundled steps ask for, although a correct Raft could do it in another way.
    Conventions,
    /// Demands nothing, but gives the other checks more to see: heartbeats that do not fit the log, and schedules with
    /// stale messages.
    #[serde(rename = "edge-cases")]
    EdgeCases,
    /// Demands nothing, but makes our replicas send the program their commit index as `rejectHint`, as the task defines
    /// that field. Their usual hint can be higher.
    #[serde(rename = "commit-hints")]
    CommitHints,
}

impl Check {
    #[cfg(any(test, fuzzing))]
    pub const ALL: [Self; 11] = [
        Self::Votes,
        Self::Elections,
        Self::Heartbeats,
        Self::Entries,
        Self::Commits,
        Self::Clients,
        Self::Saves,
        Self::Hints,
        Self::Conventions,
        Self::EdgeCases,
        Self::CommitHints,
    ];
}

/// Bounds on the replica's timers, in µs. The texts of the steps and the Rust lab's starter state them.
pub const SOONEST_ELECTION: u64 = 300_000;
const LATEST_ELECTION: u64 = 2_000_000;
pub const LATEST_HEARTBEAT: u64 = 300_000;

/// A clock of whole milliseconds can make a deadline come almost this much too early.
pub const CLOCK_ROUNDING: u64 = 1_000;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Follower,
    Candidate,
    Leader,
}

#[derive(Default)]
struct Entry {
    term: i64,
    op: Option<Json>,
    key: Option<Json>,
    value: Option<Json>,
    request: Option<String>,
    /// Whether the replica has not sent this entry yet, so that only its term is known.
    is_unseen: bool,
}

/// The replica's state at an earlier moment.
struct Earlier {
    role: Role,
    term: i64,
    vote: Option<NodeId>,
    leader: Option<NodeId>,
    last: Rc<Entry>,
    last_index: i64,
    commit: i64,
}

pub struct Conformance {
    id: NodeId,
    peers: NodeSet,
    checks: Vec<Check>,
    /// The first breach that nobody has taken yet.
    breach: Option<Breach>,
    now: Micros,
    role: Role,
    term: i64,
    vote: Option<NodeId>,
    leader: Option<NodeId>,
    /// The leader that it last heard from, in any term.
    last_leader: Option<NodeId>,
    /// Its term and vote when it last sent a message with a term.
    promised: (i64, Option<NodeId>),
    /// Whether it has restarted since that message.
    may_have_lost_term: bool,
    /// Begins with a dummy entry, so that entries count from 1.
    log: Vec<Rc<Entry>>,
    /// The first entry that it may have removed when it rejected an AppendEntries, because that entry conflicts.
    removable: Option<i64>,
    /// A term in which it led, if its log may end in entries that it never sent.
    unsent: Option<i64>,
    /// The highest commit index that it can know of.
    commit: i64,
    /// The commit index that the last accepted AppendEntries gave it. Figure 2 lets that index fall.
    announced_commit: i64,
    votes: NodeSet,
    matches: BTreeMap<NodeId, i64>,
    heartbeats: BTreeMap<NodeId, Micros>,
    /// When its election timer last had to start over, and when it last may have.
    must_reset: Option<Micros>,
    may_reset: Micros,
    /// Its state at its last crash, to tell forgetting from other mistakes.
    crashed: Option<Earlier>,
    /// Whether it has synced in an earlier step, and has sent nothing since.
    has_synced: bool,
    requests: Vec<clients::Pending>,
    /// The clients that it has redirected since the last AppendEntries of its leader.
    redirected: Vec<Address>,
}

impl Conformance {
    pub fn new(id: NodeId, all: NodeSet, checks: &[Check]) -> Self {
        Self {
            id,
            peers: all.without(NodeSet::only(id)),
            checks: checks.to_vec(),
            breach: None,
            now: Micros::ZERO,
            role: Role::Follower,
            term: 0,
            vote: None,
            leader: None,
            last_leader: None,
            promised: (0, None),
            may_have_lost_term: false,
            log: vec![Rc::default()],
            removable: None,
            unsent: None,
            commit: 0,
            announced_commit: 0,
            votes: NodeSet::default(),
            matches: BTreeMap::new(),
            heartbeats: BTreeMap::new(),
            must_reset: None,
            may_reset: Micros::ZERO,
            crashed: None,
            has_synced: false,
            requests: Vec::new(),
            redirected: Vec::new(),
        }
    }

    /// Whether the network should repeat a client's request to the replica.
    pub fn wants_repeats(&self) -> bool {
        self.role == Role::Leader && self.checks.contains(&Check::Clients)
    }

    /// Stored bugs are recognized by their titles. So a run with only the earlier checks keeps the earlier titles.
    pub fn keeps_earlier_titles(&self) -> bool {
        !self.checks.contains(&Check::EdgeCases)
    }

    pub fn restart(&mut self, now: Micros) {
        self.may_have_lost_term = true;
        self.crashed = Some(self.state());
        (self.role, self.leader, self.must_reset, self.may_reset) = (Role::Follower, None, None, now);
        (self.announced_commit, self.has_synced) = (0, false);
        self.requests.clear();
        self.redirected.clear();
    }

    /// Checks what the replica should have done by now. It must be up.
    pub fn wait(&mut self, now: Micros) -> Option<Breach> {
        self.check_timers(now);
        self.breach.take()
    }

    /// The replica has received a message or woken up, and has sent these before it waits again.
    /// `sent_before_sync` is none if it has not synced its disk meanwhile.
    pub fn step(
        &mut self,
        now: Micros,
        received: Option<&Message>,
        sent: &[Rc<Message>],
        sent_before_sync: Option<usize>,
        names: &Names,
    ) -> Option<Breach> {
        self.check_timers(now);
        if let Some(malformed) = sent.iter().find_map(|message| malformed(message)) {
            return self.breach.take().or(Some(malformed));
        }

        let first_with_term = sent.iter().find(|message| has_term(message));
        if let Some(message) = first_with_term {
            self.allow_lost_term(message);
        }

        let before = self.state();
        if let Some(message) = received {
            self.receive(message, sent);
        }
        for message in sent {
            match message.name.as_str() {
                "RequestVote" => self.stand(message),
                "AppendEntries" => self.replicate(message, before.commit),
                _ => self.answer(message, names),
            }
        }
        if self.role == Role::Leader {
            self.check_waiting_clients(before.commit);
        }
        self.check_saves(&before, sent, sent_before_sync);
        self.check_conventions(&before, received, sent, names);

        if first_with_term.is_some() {
            (self.promised, self.may_have_lost_term) = ((self.term, self.vote), false);
        }
        self.breach.take()
    }

    fn check_timers(&mut self, now: Micros) {
        self.now = now;
        if self.role == Role::Leader {
            let is_late =
                |peer: &NodeId| self.heartbeats.get(peer).is_some_and(|at| now.0 - at.0 > LATEST_HEARTBEAT);
            if let Some(peer) = self.peers.iter().find(is_late) {
                self.fail(Check::Heartbeats, Breach::NoHeartbeat { term: self.term, peer });
            }
        } else if now.0 - self.may_reset.0 > LATEST_ELECTION {
            self.fail(Check::Elections, Breach::NoElection);
        }
    }

    fn receive(&mut self, message: &Message, sent: &[Rc<Message>]) {
        let term = message.fields.get("term").and_then(integer);
        if let Some(term) = term.filter(|&term| term > self.term) {
            (self.role, self.term, self.vote, self.leader) = (Role::Follower, term, None, None);
            self.may_reset = self.now;
        }
        if let Content::Request(request) = &message.content {
            return self.note_request(message, request);
        }
        let Some(Address::Replica(from)) = message.sender else { return };
        match message.name.as_str() {
            "RequestVote" => {
                if let Some(response) = self.response(Check::Votes, from, message, sent) {
                    self.vote_on(from, message, flag(response, "voteGranted"));
                }
            }
            "AppendEntries" => {
                if let Some(response) = self.response(Check::Entries, from, message, sent) {
                    let announced_before = self.announced_commit;
                    self.append(from, message, response);
                    self.check_hint(response, announced_before);
                }
            }
            _ if term != Some(self.term) => {}
            "RequestVoteResponse" => self.count_vote(from, message, sent),
            _ if self.role == Role::Leader => self.note_match(from, message),
            _ => {}
        }
    }

    /// The replica's response to a request, if it has sent one in the right term.
    fn response<'a>(
        &mut self,
        check: Check,
        from: NodeId,
        request: &Message,
        sent: &'a [Rc<Message>],
    ) -> Option<&'a Message> {
        let responds = |one: &&Rc<Message>| {
            one.name.strip_suffix("Response") == Some(&request.name)
                && !one.is_broadcast
                && one.receivers == [from.into()]
        };
        let Some(response) = sent.iter().find(responds) else {
            self.fail(check, Breach::NoResponse { message: request.name.clone(), to: from });
            return None;
        };
        if number(response, "term") != self.term {
            self.wrong_term(check, response, self.term);
            return None;
        }
        Some(response)
    }

    fn fail(&mut self, check: Check, breach: Breach) {
        if self.checks.contains(&check) {
            self.breach.get_or_insert(breach);
        }
    }

    fn wrong_term(&mut self, check: Check, sent: &Message, right: i64) {
        let (message, term) = (sent.name.clone(), number(sent, "term"));
        if term < right && self.crashed.as_ref().is_some_and(|crashed| crashed.term == self.term) {
            self.fail(check, Breach::TermForgotten { message, term, right, reached: self.term });
        } else {
            self.fail(check, Breach::WrongTerm { message, term, right });
        }
    }

    /// Blames the crash for a mistake about the log, if the log has not changed since.
    fn wrong_log(&mut self, check: Check, breach: Breach) {
        let is_unchanged =
            self.crashed.as_ref().is_some_and(|crashed| Rc::ptr_eq(&crashed.last, self.last_entry()));
        self.fail(
            check,
            if is_unchanged && self.log.len() > 1 { Breach::LogForgotten(Box::new(breach)) } else { breach },
        );
    }

    /// Whether the replica and this many others are a majority.
    fn is_majority(&self, others: usize) -> bool {
        2 * (others + 1) > self.peers.len() + 1
    }

    fn state(&self) -> Earlier {
        let &Self { role, term, vote, leader, commit, .. } = self;
        Earlier {
            role,
            term,
            vote,
            leader,
            last: Rc::clone(self.last_entry()),
            last_index: self.end().index,
            commit,
        }
    }

    fn last_entry(&self) -> &Rc<Entry> {
        &self.log[self.log.len() - 1]
    }

    fn end(&self) -> Position {
        Position { term: self.last_entry().term, index: self.log.len() as i64 - 1 }
    }

    fn term_at(&self, index: i64) -> Option<i64> {
        Some(self.log.get(usize::try_from(index).ok()?)?.term)
    }
}

/// The first field that one of Figure 2's messages lacks, or has with a wrong type.
fn malformed(message: &Message) -> Option<Breach> {
    let fields: &[&'static str] = match message.name.as_str() {
        "RequestVote" => &["term", "lastLogIndex", "lastLogTerm"],
        "RequestVoteResponse" => &["term", "voteGranted"],
        "AppendEntries" => &["term", "prevLogIndex", "prevLogTerm", "leaderCommit", "entries"],
        "AppendEntriesResponse" => &["term", "success"],
        _ => return None,
    };
    let is_whole = |value: Option<&Json>| value.and_then(integer).is_some_and(|number| number >= 0);
    let is_valid = |field: &str| match (field, message.fields.get(field)) {
        ("voteGranted" | "success", value) => matches!(value, Some(Json::Flag(_))),
        ("entries", Some(Json::List(entries))) => entries.iter().all(|entry| is_whole(entry.get("term"))),
        ("entries", _) => false,
        (_, value) => is_whole(value),
    };
    let field = fields.iter().find(|field| !is_valid(field))?;
    Some(Breach::Malformed { message: message.name.clone(), field })
}

/// Whether this is one of Figure 2's messages.
fn has_term(message: &Message) -> bool {
    matches!(message.name.trim_end_matches("Response"), "RequestVote" | "AppendEntries")
}

fn number(message: &Message, field: &str) -> i64 {
    message.fields.get(field).and_then(integer).unwrap_or_default()
}

fn flag(message: &Message, field: &str) -> bool {
    message.fields.get(field) == Some(&Json::Flag(true))
}
