//! The stage's counts and reasons, as in `web/src/engine/protocol/mechanisms.ts`, but under the changed rules.
//!
//! A count is left out if no number of votes or copies would be enough.

use serde::Serialize;

use crate::model::handler::{Decision, Trace};
use crate::model::state::{Cluster, WhatIfRole as Role};
use crate::rules::Rules;
use crate::rules::expression::Variable;
use crate::rules::lines::Line;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfQuorums {
    pub tallies: Vec<WhatIfTally>,
    pub denials: Vec<WhatIfDenial>,
    pub commits: Vec<WhatIfCommit>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfCount {
    pub has: i32,
    pub needs: i32,
    pub of: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfTally {
    pub candidate: usize,
    pub counts: Vec<WhatIfCount>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct WhatIfDenial {
    voter: usize,
    candidate: usize,
    pub reason: WhatIfReason,
    #[serde(skip_serializing_if = "Option::is_none")]
    voted_for: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    candidate_last: Option<(i32, i32)>,
    #[serde(skip_serializing_if = "Option::is_none")]
    voter_last: Option<(i32, i32)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum WhatIfReason {
    Term,
    Voted,
    Log,
    ChangedRule,
}

impl WhatIfReason {
    pub fn of(refusal: &Decision) -> Self {
        match refusal.line {
            _ if refusal.raft != 0 => Self::ChangedRule,
            Line::VoteFresh | Line::AppendFresh => Self::Term,
            Line::VoteFree => Self::Voted,
            _ => Self::Log,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfCommit {
    leader: usize,
    index: i32,
    term: i32,
    holders: Vec<usize>,
    pub counts: Vec<WhatIfCount>,
    state: WhatIfCommitState,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum WhatIfCommitState {
    Counting,
    EarlierTerm,
    Committed,
}

impl WhatIfQuorums {
    /// Follows one move, which has led to `cluster`.
    pub fn update(&mut self, rules: &Rules, cluster: &Cluster, trace: &Trace) {
        let has_role =
            |one: usize, role| cluster.replicas[one].role == role && !cluster.replicas[one].is_down;
        let all = |role| (0..cluster.size).filter(move |&one| has_role(one, role));
        self.tallies = all(Role::Candidate).filter_map(|one| tally(rules, cluster, one)).collect();
        self.commits = all(Role::Leader).filter_map(|one| commit(rules, cluster, one)).collect();

        if let Some(timeout) = trace.of(&[Line::TimeoutVote]).next() {
            self.denials.retain(|denial| denial.candidate != timeout.replica);
        }
        if let Some(rpc) = trace.rpc
            && trace.of(&[Line::VoteFresh]).next().is_some()
            && rpc.term == cluster.replicas[rpc.from].term
        {
            self.denials.retain(|denial| (denial.candidate, denial.voter) != (rpc.from, rpc.to));
            self.denials.extend(denial(cluster, trace, rpc.from));
        }
        self.denials.retain(|denial| {
            let is_counted = cluster.replicas[denial.candidate].voters & (1 << denial.voter) != 0;
            has_role(denial.candidate, Role::Candidate) && !is_counted
        });
    }
}

fn tally(rules: &Rules, cluster: &Cluster, candidate: usize) -> Option<WhatIfTally> {
    let (has, needs) = (cluster.replicas[candidate].votes(), cluster.votes_needed(rules, candidate)?);
    Some(WhatIfTally { candidate, counts: vec![WhatIfCount { has, needs, of: cluster.size }] })
}

fn denial(cluster: &Cluster, trace: &Trace, candidate: usize) -> Option<WhatIfDenial> {
    let refusal = trace.refusal()?;
    let reason = WhatIfReason::of(refusal);
    let last = |index, term| {
        (reason == WhatIfReason::Log).then(|| (refusal.values.get(index), refusal.values.get(term)))
    };
    Some(WhatIfDenial {
        voter: refusal.replica,
        candidate,
        voted_for: cluster.vote_of(refusal.replica).filter(|_| reason == WhatIfReason::Voted),
        candidate_last: last(Variable::LastLogIndex, Variable::LastLogTerm),
        voter_last: last(Variable::LastIndex, Variable::LastTerm),
        reason,
    })
}

fn commit(rules: &Rules, cluster: &Cluster, leader: usize) -> Option<WhatIfCommit> {
    let own = &cluster.replicas[leader];
    let copies = |index| cluster.holders(leader, index).count() as i32;
    let view = |index, needs, state| WhatIfCommit {
        leader,
        index,
        term: own.log.term(index),
        holders: cluster.holders(leader, index).collect(),
        counts: vec![WhatIfCount { has: copies(index), needs, of: cluster.size }],
        state,
    };
    let (last, size) = (own.log.last_index(), cluster.size as i32);
    if own.commit_index >= last {
        let needs = cluster.copies_needed(rules, leader, last, 1)?;
        return (needs..size)
            .contains(&copies(last))
            .then(|| view(last, needs, WhatIfCommitState::Committed));
    }
    // The entry that will commit first is the one that lacks the fewest copies.
    let countable = (own.commit_index + 1..=last)
        .filter_map(|index| Some((index, cluster.copies_needed(rules, leader, index, copies(index))?)));
    if let Some((index, needs)) = countable.min_by_key(|&(index, needs)| needs - copies(index)) {
        return Some(view(index, needs, WhatIfCommitState::Counting));
    }
    let is_rafts_rule = rules.get(Line::LeaderCommits).changed.is_none();
    is_rafts_rule.then(|| view(own.commit_index + 1, size / 2 + 1, WhatIfCommitState::EarlierTerm))
}
