//! The state of a cluster. It has a fixed size, because the search copies it for every run.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

pub const MAX_REPLICAS: usize = 5;
pub const SIZES: RangeInclusive<usize> = 3..=MAX_REPLICAS;
pub const LONGEST_LOG: i32 = 16;
/// The number of messages that the network can hold back.
pub const SLOTS: u8 = 3;
/// The only command that a client ever retries.
pub const RETRIED: u16 = 1;
/// No line yields more. Terms stay below it, so that the limit never makes two of them equal.
pub const HIGHEST_VALUE: i32 = u16::MAX as i32;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    pub term: u16,
    /// Commands are numbered in the order that they were written, from 1.
    pub command: u16,
}

/// Indexes start at 1. They are signed, because an expression can ask for any index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Log {
    length: u8,
    entries: [Entry; LONGEST_LOG as usize],
}

impl Log {
    #[inline]
    pub fn entries(&self) -> &[Entry] {
        &self.entries[..self.length.into()]
    }

    #[inline]
    pub const fn last_index(&self) -> i32 {
        self.length as i32
    }

    #[inline]
    pub fn last_term(&self) -> i32 {
        self.term(self.last_index())
    }

    #[inline]
    pub fn get(&self, index: i32) -> Option<Entry> {
        (index >= 1 && index <= self.last_index()).then(|| self.entries[index as usize - 1])
    }

    /// 0 at index 0, and -1 where there is no entry.
    #[inline]
    pub fn term(&self, index: i32) -> i32 {
        if index == 0 { 0 } else { self.get(index).map_or(-1, |entry| entry.term.into()) }
    }

    /// A leader refuses writes when its log is full, and no follower's log outgrows the leader's.
    #[inline]
    pub fn push(&mut self, entry: Entry) {
        self.entries[usize::from(self.length)] = entry;
        self.length += 1;
    }

    pub fn truncate_after(&mut self, index: i32) {
        self.length = index as u8;
        self.entries[index as usize..].fill(Entry::default());
    }

    /// The length of the prefix that both logs have.
    #[inline]
    pub fn shared_with(&self, other: &Self) -> i32 {
        let shorter = usize::from(self.length.min(other.length));
        let mut shared = 0;
        while shared < shorter && self.entries[shared] == other.entries[shared] {
            shared += 1;
        }
        shared as i32
    }
}

/// The numbers are those of the constants in expressions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "lowercase")]
pub enum WhatIfRole {
    #[default]
    Follower = 0,
    Candidate = 1,
    Leader = 2,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    pub role: WhatIfRole,
    pub term: i32,
    /// An [`id`], or 0 for none. A changed line can put any other number here.
    pub voted_for: i32,
    pub log: Log,
    pub commit_index: i32,
    pub last_applied: i32,
    /// One bit for each replica whose vote this candidate has counted.
    pub voters: u8,
    pub next_index: [i32; MAX_REPLICAS],
    pub match_index: [i32; MAX_REPLICAS],
    pub is_down: bool,
    /// The model has no clock. `search::recovery` has one, and clears this flag.
    pub resets_timer: bool,
}

impl Replica {
    #[inline]
    pub const fn votes(&self) -> i32 {
        self.voters.count_ones() as i32
    }

    pub const fn has_vote_of(&self, voter: usize) -> bool {
        self.voters & (1 << voter) != 0
    }
}

/// Expressions number replicas from 1, and the code from 0.
#[inline]
pub const fn id(replica: usize) -> i32 {
    replica as i32 + 1
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum WhatIfRpcName {
    RequestVote,
    AppendEntries,
}

/// A request, and its reply once it has been handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rpc {
    pub name: WhatIfRpcName,
    pub from: usize,
    pub to: usize,
    pub term: i32,
    /// lastLogIndex or prevLogIndex.
    pub log_index: i32,
    /// lastLogTerm or prevLogTerm.
    pub log_term: i32,
    pub entries: Log,
    pub leader_commit: i32,
    pub reply: Option<Reply>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reply {
    pub term: i32,
    /// voteGranted or success.
    pub accepted: bool,
}

/// Two different commands were applied at one index, which breaks State Machine Safety (Figure 3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loss {
    pub index: i32,
    /// The replica that applied the second command.
    pub replica: usize,
    pub entry: Entry,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cluster {
    pub size: usize,
    pub replicas: [Replica; MAX_REPLICAS],
    pub held: [Option<Rpc>; SLOTS as usize],
    pub writes: u16,
    /// The first entry that any replica applied at each index, and that replica.
    pub applied: Log,
    pub applied_by: [u8; LONGEST_LOG as usize],
    pub loss: Option<Loss>,
    /// A changed line has decided differently from Raft's.
    pub has_diverged: bool,
}

impl Cluster {
    pub fn new(size: usize) -> Self {
        Self { size, ..Self::default() }
    }

    #[inline]
    pub fn all(&self) -> &[Replica] {
        &self.replicas[..self.size]
    }

    pub fn running(&self) -> impl Iterator<Item = usize> {
        (0..self.size).filter(|&one| !self.replicas[one].is_down)
    }

    /// The running replicas that consider themselves leader.
    pub fn leaders(&self) -> impl Iterator<Item = usize> {
        self.running().filter(|&one| self.replicas[one].role == WhatIfRole::Leader)
    }

    /// The replica that `voter` has voted for, if there is one with that number.
    pub fn vote_of(&self, voter: usize) -> Option<usize> {
        (0..self.size).find(|&one| id(one) == self.replicas[voter].voted_for)
    }

    pub fn longest_log(&self) -> i32 {
        self.all().iter().map(|replica| replica.log.last_index()).max().unwrap_or(0)
    }

    /// The replicas that have an entry, as far as the leader knows.
    #[inline]
    pub fn holders(&self, leader: usize, index: i32) -> impl Iterator<Item = usize> {
        (0..self.size).filter(move |&one| one == leader || self.replicas[leader].match_index[one] >= index)
    }
}
