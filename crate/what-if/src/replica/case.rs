//! A case: a cluster in which one message is about to arrive. The learner sees only its receiver.

use serde::Serialize;

use crate::model::moves::WhatIfMove as Move;
use crate::model::state::{Cluster, Replica, Rpc, WhatIfRole, WhatIfRpcName as RpcName};
use crate::replay::views::{WhatIfEntry, entries};

use super::idea::{COMMIT_CHAPTER, Idea};
use super::v2::ReplicaBranch;

/// What the generator was asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// Version 1: the idea's misconception decides wrongly.
    Trap,
    /// Version 1: it looks like the trap, and punishes the opposite habit.
    Twin,
    Branch(ReplicaBranch),
}

#[derive(Clone, Debug)]
pub struct Case {
    pub(super) idea: Idea,
    pub(super) origin: Origin,
    pub(super) chapter: u8,
    /// The moves that lead from an empty cluster to `cluster`, under unchanged Raft.
    pub(super) history: Vec<Move>,
    pub(super) cluster: Cluster,
    /// Where the network holds the message.
    pub(super) slot: u8,
    /// The message: a request, or its reply if it has one.
    pub(super) rpc: Rpc,
}

/// All that the learner knows. Replicas count from 0.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct ReplicaCase {
    pub size: usize,
    pub me: usize,
    pub role: WhatIfRole,
    pub term: i32,
    /// Her vote in `term`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voted_for: Option<usize>,
    /// Absent if all logs are empty, because the case comes from a chapter before logs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<Vec<WhatIfEntry>>,
    /// Absent if it is not asked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit_index: Option<i32>,
    /// With a vote: the replicas whose votes she has counted, including herself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub votes: Option<Vec<usize>>,
    /// With the reply to an AppendEntries, if there are logs: all other replicas.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub followers: Option<Vec<ReplicaFollower>>,
    pub message: ReplicaMessage,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct ReplicaFollower {
    pub replica: usize,
    pub match_index: i32,
    pub next_index: i32,
}

/// In a reply, `sentTerm` and the fields after it describe the request that it answers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum ReplicaMessage {
    #[serde(rename_all = "camelCase")]
    RequestVote { from: usize, term: i32, last_log_index: i32, last_log_term: i32 },
    #[serde(rename_all = "camelCase")]
    AppendEntries {
        from: usize,
        term: i32,
        prev_log_index: i32,
        prev_log_term: i32,
        entries: Vec<WhatIfEntry>,
        leader_commit: i32,
    },
    #[serde(rename_all = "camelCase")]
    VoteReply { from: usize, term: i32, granted: bool, sent_term: i32 },
    #[serde(rename_all = "camelCase")]
    AppendReply {
        from: usize,
        term: i32,
        success: bool,
        sent_term: i32,
        prev_log_index: i32,
        prev_log_term: i32,
        entries: Vec<WhatIfEntry>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    RequestVote,
    AppendEntries,
    VoteReply,
    AppendReply,
}

/// An RPC as the message that is on its way: the reply if there is one, or else the request.
impl Rpc {
    pub(super) const fn kind(&self) -> Kind {
        match (self.name, self.reply.is_some()) {
            (RpcName::RequestVote, false) => Kind::RequestVote,
            (RpcName::AppendEntries, false) => Kind::AppendEntries,
            (RpcName::RequestVote, true) => Kind::VoteReply,
            (RpcName::AppendEntries, true) => Kind::AppendReply,
        }
    }

    pub(super) const fn receiver(&self) -> usize {
        if self.reply.is_some() { self.from } else { self.to }
    }

    pub(super) const fn sender(&self) -> usize {
        if self.reply.is_some() { self.to } else { self.from }
    }

    pub(super) fn arriving_term(&self) -> i32 {
        self.reply.map_or(self.term, |reply| reply.term)
    }

    pub(super) fn is_accepted(&self) -> bool {
        self.reply.is_some_and(|reply| reply.accepted)
    }

    /// The last index that an AppendEntries covers.
    pub(super) const fn covered(&self) -> i32 {
        self.log_index + self.entries.last_index()
    }

    /// How many of the first entries of an AppendEntries its receiver has already.
    pub(super) fn entries_known_to(&self, own: &Replica) -> i32 {
        let is_known = |&nth: &i32| own.log.term(self.log_index + nth) == self.entries.term(nth);
        (1..=self.entries.last_index()).take_while(is_known).count() as i32
    }
}

impl Case {
    pub(super) const fn own(&self) -> &Replica {
        &self.cluster.replicas[self.rpc.receiver()]
    }

    pub(super) const fn shows_commit(&self) -> bool {
        self.idea.has_logs() && self.chapter >= COMMIT_CHAPTER
    }

    /// Whether she has controls for matchIndex and nextIndex.
    pub(super) const fn asks_indexes(&self) -> bool {
        self.idea.has_logs() && matches!(self.rpc.kind(), Kind::AppendReply)
    }

    pub fn view(&self) -> ReplicaCase {
        let (own, me, size, kind) = (self.own(), self.rpc.receiver(), self.cluster.size, self.rpc.kind());
        let voters = (0..size).filter(|&one| own.has_vote_of(one));
        let followers = (0..size).filter(|&one| one != me).map(|replica| ReplicaFollower {
            replica,
            match_index: own.match_index[replica],
            next_index: own.next_index[replica],
        });

        ReplicaCase {
            size,
            me,
            role: own.role,
            term: own.term,
            voted_for: self.cluster.vote_of(me),
            log: self.idea.has_logs().then(|| entries(own.log.entries())),
            commit_index: self.shows_commit().then_some(own.commit_index),
            votes: (kind == Kind::VoteReply).then(|| voters.collect()),
            followers: self.asks_indexes().then(|| followers.collect()),
            message: ReplicaMessage::new(&self.rpc),
        }
    }
}

impl ReplicaMessage {
    fn new(rpc: &Rpc) -> Self {
        let (from, term, sent_term) = (rpc.sender(), rpc.arriving_term(), rpc.term);
        let (prev_log_index, prev_log_term) = (rpc.log_index, rpc.log_term);
        let entries = entries(rpc.entries.entries());

        match rpc.kind() {
            Kind::RequestVote => {
                Self::RequestVote { from, term, last_log_index: rpc.log_index, last_log_term: rpc.log_term }
            }
            Kind::AppendEntries => {
                let leader_commit = rpc.leader_commit;
                Self::AppendEntries { from, term, prev_log_index, prev_log_term, entries, leader_commit }
            }
            Kind::VoteReply => Self::VoteReply { from, term, granted: rpc.is_accepted(), sent_term },
            Kind::AppendReply => {
                let success = rpc.is_accepted();
                Self::AppendReply { from, term, success, sent_term, prev_log_index, prev_log_term, entries }
            }
        }
    }
}
