//! A learner's answer, and the state that it leaves her replica in.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use crate::json::BadInput;
use crate::model::handler::Trace;
use crate::model::moves::{WhatIfFate as Fate, WhatIfMove as Move};
use crate::model::state::{Cluster, LONGEST_LOG, Log, MAX_REPLICAS, Replica, Reply, WhatIfRole, id};
use crate::rules::Rules;

use super::case::{Case, Kind};

/// Submissions store this type. An absent field means no change, and one that the case does not ask is ignored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct ReplicaAnswer {
    /// Her own term, or the message's.
    pub term: i32,
    pub role: WhatIfRole,
    /// How many of her entries stay.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keeps: Option<i32>,
    /// The request's entries that she then appends, by their positions from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub appends: Option<Vec<usize>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit_index: Option<i32>,
    /// This field and the next are about the reply's sender.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub match_index: Option<i32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_index: Option<i32>,
    /// Whether she grants or accepts. Every request needs it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reply: Option<bool>,
}

/// What an answer decides. The indexes are those for the message's sender, and only a reply can move them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AnswerOutcome {
    pub term: i32,
    pub role: WhatIfRole,
    pub log: Log,
    pub commit_index: i32,
    pub match_index: i32,
    pub next_index: i32,
    pub reply: Option<bool>,
}

fn within(value: Option<i32>, range: RangeInclusive<i32>, place: &str) -> Result<Option<i32>, BadInput> {
    match value {
        Some(value) if !range.contains(&value) => {
            let message = format!("{value} is not allowed: expected {} to {}", range.start(), range.end());
            Err(BadInput::new(place.into(), message))
        }
        _ => Ok(value),
    }
}

impl Case {
    /// The outcome if she changes nothing and sends no reply.
    pub(super) fn unchanged(&self) -> AnswerOutcome {
        let &Replica { term, role, log, commit_index, match_index, next_index, .. } = self.own();
        let (match_index, next_index) = (match_index[self.rpc.sender()], next_index[self.rpc.sender()]);
        AnswerOutcome { term, role, log, commit_index, match_index, next_index, reply: None }
    }

    /// How the model handles the message.
    pub(super) fn outcome_under(&self, rules: &Rules) -> (AnswerOutcome, Trace) {
        let is_request = self.rpc.reply.is_none();
        let fate = if is_request { Fate::DropReply } else { Fate::Deliver };
        let mut cluster = self.cluster;
        let trace = cluster.trace(rules, Move::Deliver { slot: self.slot, fate });

        let own = &cluster.replicas[self.rpc.receiver()];
        let &Replica { term, role, log, commit_index, .. } = own;
        let mut outcome = AnswerOutcome { term, role, log, commit_index, ..self.unchanged() };
        if is_request {
            outcome.reply = trace.rpc.map(|rpc| rpc.is_accepted());
        } else if self.rpc.kind() == Kind::AppendReply {
            outcome.match_index = own.match_index[self.rpc.sender()];
            outcome.next_index = own.next_index[self.rpc.sender()];
        }
        (outcome, trace)
    }

    /// Fails if the page's controls cannot give this answer.
    pub(super) fn outcome_of(&self, answer: &ReplicaAnswer) -> Result<AnswerOutcome, BadInput> {
        let (before, kind) = (self.unchanged(), self.rpc.kind());
        if answer.term != before.term && answer.term != self.rpc.arriving_term() {
            return Err(BadInput::new("term".into(), "expected the replica's term or the message's".into()));
        }
        let mut outcome = AnswerOutcome { term: answer.term, role: answer.role, ..before };

        if self.rpc.reply.is_none() {
            let missing = || BadInput::new("reply".into(), "a request needs a reply: true or false".into());
            outcome.reply = Some(answer.reply.ok_or_else(missing)?);
        }
        if kind == Kind::AppendEntries {
            outcome.log = self.log_of(answer)?;
        }
        if self.asks_indexes() {
            let last = before.log.last_index();
            outcome.match_index =
                within(answer.match_index, 0..=last, "matchIndex")?.unwrap_or(before.match_index);
            outcome.next_index =
                within(answer.next_index, 1..=last + 1, "nextIndex")?.unwrap_or(before.next_index);
        }

        if self.asks_commit() {
            let index = within(answer.commit_index, 0..=LONGEST_LOG, "commitIndex")?;
            outcome.commit_index = index.unwrap_or(before.commit_index);
        } else if kind == Kind::AppendEntries && outcome.reply == Some(true) {
            // She has not met commitIndex yet, so it follows Figure 2 for the entries that she has.
            let known = self.rpc.leader_commit.min(self.rpc.covered()).min(outcome.log.last_index());
            outcome.commit_index = before.commit_index.max(known);
        }
        Ok(outcome)
    }

    pub(super) const fn asks_commit(&self) -> bool {
        self.shows_commit() && matches!(self.rpc.kind(), Kind::AppendEntries | Kind::AppendReply)
    }

    fn log_of(&self, answer: &ReplicaAnswer) -> Result<Log, BadInput> {
        let mut log = self.own().log;
        if let Some(keeps) = within(answer.keeps, 0..=log.last_index(), "keeps")? {
            log.truncate_after(keeps);
        }

        let positions = answer.appends.as_deref().unwrap_or_default();
        for (nth, position) in positions.iter().enumerate() {
            match self.rpc.entries.entries().get(*position) {
                Some(&entry) if !positions[..nth].contains(position) => log.push(entry),
                _ => {
                    let message = "expected positions of the request's entries, each at most once";
                    return Err(BadInput::new("appends".into(), message.into()));
                }
            }
        }
        Ok(log)
    }

    /// The answer that leads to one of the model's outcomes, with every field that the case asks.
    pub(super) fn answer_for(&self, outcome: &AnswerOutcome) -> ReplicaAnswer {
        let (has_entries, has_indexes) = (self.rpc.kind() == Kind::AppendEntries, self.asks_indexes());
        let keeps = self.own().log.shared_with(&outcome.log);
        let added = &outcome.log.entries()[keeps as usize..];
        let carried = self.rpc.entries.entries();
        let appends = (0..carried.len()).filter(|&position| added.contains(&carried[position]));

        ReplicaAnswer {
            term: outcome.term,
            role: outcome.role,
            keeps: has_entries.then_some(keeps),
            appends: has_entries.then(|| appends.collect()),
            commit_index: self.asks_commit().then_some(outcome.commit_index),
            match_index: has_indexes.then_some(outcome.match_index),
            next_index: has_indexes.then_some(outcome.next_index),
            reply: outcome.reply,
        }
    }

    /// The cluster just after her answer. The network holds her reply in the request's slot.
    pub(super) fn after(&self, raft: &Rules, outcome: &AnswerOutcome) -> Cluster {
        let (me, sender, before) = (self.rpc.receiver(), self.rpc.sender(), self.own());
        let &AnswerOutcome { term, role, log, commit_index, .. } = outcome;
        let mut own = Replica { term, role, log, commit_index, ..*before };

        // She has no controls for the rest of her state, so it follows Figure 2.
        if term != before.term {
            own.voted_for = 0;
        }
        if self.rpc.kind() == Kind::RequestVote && outcome.reply == Some(true) {
            own.voted_for = id(sender);
        }
        if term != before.term || role != before.role {
            own.voters = if own.voted_for == id(me) { 1 << me } else { 0 };
        }
        if self.rpc.kind() == Kind::VoteReply && self.rpc.is_accepted() && self.rpc.term == term {
            own.voters |= 1 << sender;
        }
        if role == WhatIfRole::Leader && before.role != WhatIfRole::Leader {
            own.next_index = [log.last_index() + 1; MAX_REPLICAS];
            own.match_index = [0; MAX_REPLICAS];
        } else {
            own.next_index[sender] = outcome.next_index;
            own.match_index[sender] = outcome.match_index;
        }

        let mut cluster = self.cluster;
        cluster.replace(raft, me, own);
        if let (Some(accepted), Some(held)) = (outcome.reply, &mut cluster.held[usize::from(self.slot)]) {
            held.reply = Some(Reply { term, accepted });
        }
        cluster
    }
}
