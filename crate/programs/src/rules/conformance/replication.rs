//! AppendEntries and commits (§5.3, §5.4.2).

use std::rc::Rc;

use crate::engine::message::Message;
use crate::json::{Json, to_json};
use crate::observe::naming::integer;
use crate::raft::NodeId;
use crate::sim::Address;

use super::{Breach, Check, Conformance, Entry, Position, Role, flag, number};

/// The most entries in one AppendEntries, as in the starters.
const BATCH: i64 = 50;

/// No schedule makes a log this long. The limit keeps a wrong index from using up the memory.
const LONGEST_LOG: i64 = 10_000;

impl Entry {
    pub(super) fn is(&self, name: &str) -> bool {
        matches!(&self.op, Some(Json::Text(op)) if op == name)
    }

    fn is_same(&self, other: &Self) -> bool {
        // Our replicas pass on only the value of a put.
        (self.term, &self.op) == (other.term, &other.op) && (!self.is("put") || self.value == other.value)
    }
}

fn entries_in(request: &Message) -> Vec<Rc<Entry>> {
    let Some(Json::List(entries)) = request.fields.get("entries") else { return Vec::new() };
    let read = |entry: &Json| Entry {
        term: entry.get("term").and_then(integer).unwrap_or_default(),
        // Our replicas also take an entry with a key and no op for a put.
        op: entry.get("op").cloned().or_else(|| entry.get("key").map(|_| Json::Text("put".into()))),
        key: entry.get("key").cloned(),
        value: entry.get("value").cloned(),
        request: if let Some(Json::Text(id)) = entry.get("MID") { Some(id.clone()) } else { None },
        is_unseen: false,
    };
    entries.iter().map(read).map(Rc::new).collect()
}

fn previous_entry_in(request: &Message) -> Position {
    Position { term: number(request, "prevLogTerm"), index: number(request, "prevLogIndex") }
}

impl Conformance {
    /// The replica says that it has this entry. A leader may append entries long before it sends them.
    pub(super) fn add_unseen_entries(&mut self, Position { term, index }: Position) {
        if Some(term) != self.unsent || index > LONGEST_LOG {
            return;
        }
        while self.end().index < index {
            self.log.push(Rc::new(Entry { term, is_unseen: true, ..Entry::default() }));
        }
    }

    /// A follower may remove a conflicting entry as soon as it rejects. Takes it that the replica has done so, if the
    /// end of that shorter log `explains` its message.
    pub(super) fn allow_removed_conflict(&mut self, explains: impl Fn(Position) -> bool) {
        let Some(index) = self.removable.map(|first| first - 1) else { return };
        if self.term_at(index).is_some_and(|term| explains(Position { term, index })) {
            self.log.truncate(index as usize + 1);
            (self.removable, self.unsent) = (None, None);
        }
    }

    /// The replica has received AppendEntries, and responded.
    pub(super) fn append(&mut self, leader: NodeId, request: &Message, response: &Message) {
        let (term, after, success) =
            (number(request, "term"), previous_entry_in(request), flag(response, "success"));
        if term < self.term {
            if success {
                self.fail(Check::Entries, Breach::OldLeaderObeyed { leader, term, own: self.term });
            }
            return;
        }
        (self.role, self.leader, self.must_reset, self.may_reset) =
            (Role::Follower, Some(leader), Some(self.now), self.now);
        self.last_leader = Some(leader);

        if !success && self.term_at(after.index) == Some(after.term) {
            self.allow_removed_conflict(|end| end.index < after.index);
        }
        let own = self.term_at(after.index);
        if !success {
            if own == Some(after.term) {
                self.wrong_log(Check::Entries, Breach::EntriesRefused { after });
            } else if own.is_some() {
                self.removable = Some(self.removable.map_or(after.index, |first| first.min(after.index)));
            }
            return;
        }
        let Some(own) = own else {
            return self.fail(Check::Entries, Breach::GapAccepted { after, own: self.end() });
        };
        if own != after.term {
            self.fail(Check::Entries, Breach::ConflictAccepted { after, own });
        }
        let entries = entries_in(request);
        let (said, last) = (response.fields.get("matchIndex"), after.index + entries.len() as i64);
        if said.and_then(integer) != Some(last) {
            let said = said.map_or_else(|| "undefined".into(), to_json);
            self.fail(Check::Entries, Breach::WrongMatchIndex { said, right: last });
        }
        for (index, entry) in (after.index + 1..).zip(entries) {
            if self.term_at(index) != Some(entry.term) {
                self.log.truncate(index as usize);
                self.log.push(entry);
                (self.removable, self.unsent) = (None, None);
            } else if let Some(id) = &self.log[index as usize].request {
                self.requests
                    .iter_mut()
                    .filter(|pending| pending.id == *id)
                    .for_each(|pending| pending.was_sent_back = true);
            }
        }
        self.removable = self.removable.map(|first| first.max(last + 1));
        self.announced_commit = number(request, "leaderCommit").min(last);
        self.commit = self.commit.max(self.announced_commit);
    }

    /// A follower's `rejectHint` is its commit index, which no other message shows. `announced_before` is `announced_commit`
    /// before this AppendEntries: a replica may fill in its response before it takes the entries.
    pub(super) fn check_hint(&mut self, response: &Message, announced_before: i64) {
        let least = announced_before.min(self.announced_commit);
        match response.fields.get("rejectHint").and_then(integer) {
            Some(said) if said > self.commit => {
                let has_earlier_title = self.keeps_earlier_titles();
                self.fail(Check::Hints, Breach::HintTooHigh { said, known: self.commit, has_earlier_title });
            }
            Some(said) if said < least => {
                self.fail(Check::Conventions, Breach::HintTooLow { said, known: least });
            }
            Some(_) => {}
            None => self.fail(
                Check::Conventions,
                Breach::Malformed { message: response.name.clone(), field: "rejectHint" },
            ),
        }
    }

    /// The replica sends AppendEntries. `committed` is its commit index before this step.
    pub(super) fn replicate(&mut self, request: &Message, committed: i64) {
        let (term, after, said) =
            (number(request, "term"), previous_entry_in(request), number(request, "leaderCommit"));
        if term != self.term {
            self.wrong_term(Check::Heartbeats, request, self.term);
        }
        if self.role != Role::Leader {
            self.fail(Check::Elections, Breach::NoMajority { term });
        }

        let mut matched = 0;
        for receiver in &request.receivers {
            if let Address::Replica(peer) = receiver {
                self.heartbeats.insert(*peer, self.now);
                matched = matched.max(self.matches.get(peer).copied().unwrap_or_default());
            }
        }

        self.add_unseen_entries(after);
        if self.term_at(after.index) != Some(after.term) {
            return self.fail(Check::Heartbeats, Breach::WrongPreviousEntry(after));
        }
        let entries = entries_in(request);
        let count = entries.len() as i64;
        for (index, entry) in (after.index + 1..).zip(entries) {
            self.check_entry(index, entry, term);
        }

        // A leader may announce only what this follower can commit, as etcd's heartbeats do.
        let least = committed.min(matched).min(after.index + count);
        if said > self.commit {
            self.fail(Check::Commits, Breach::EarlyCommit { said, known: self.commit });
        } else if said < least && self.term_at(committed) == Some(term) {
            self.fail(Check::Commits, Breach::CommitMissed { said, known: committed });
        }

        if count > BATCH || (count == 0 && after.index < self.end().index) {
            self.fail(Check::Conventions, Breach::WrongBatch { after: after.index, count });
        }
    }

    /// The leader of `term` sends an entry. If it is a new one, it joins the log.
    fn check_entry(&mut self, index: i64, entry: Rc<Entry>, term: i64) {
        if let Some(held) = self.log.get(index as usize).filter(|held| !held.is_unseen) {
            if !held.is_same(&entry) {
                self.fail(Check::Heartbeats, Breach::WrongEntries { index });
            }
            return;
        }
        if entry.term != self.term_at(index).unwrap_or(term) {
            self.fail(Check::Heartbeats, Breach::WrongEntries { index });
        // Each put of a schedule has a value of its own.
        } else if entry.is("put") && self.log.iter().any(|held| held.is_same(&entry)) {
            self.fail(Check::Clients, Breach::AppendedTwice { op: "put", index });
        } else if entry.is("get")
            && entry.request.is_some()
            && self.log.iter().any(|held| held.request == entry.request)
        {
            self.fail(Check::Conventions, Breach::AppendedTwice { op: "get", index });
        }

        match self.log.get_mut(index as usize) {
            Some(unseen) => *unseen = entry,
            None => self.log.push(entry),
        }
    }

    /// The replica leads, and a follower has responded.
    pub(super) fn note_match(&mut self, follower: NodeId, response: &Message) {
        for request in &mut self.requests {
            request.heard.insert(follower);
        }
        if !flag(response, "success") {
            return;
        }
        let matched = self.matches.entry(follower).or_default();
        *matched = number(response, "matchIndex").max(*matched);
        for index in self.commit + 1..=self.end().index {
            let holders = self.matches.values().filter(|&&matched| matched >= index).count();
            if self.term_at(index) == Some(self.term) && self.is_majority(holders) {
                self.commit = index;
            }
        }
    }
}
