//! A case and its answers in English, for a student's feedback and for the captions of runs.

use serde::Serialize;

use crate::json::BadInput;
use crate::model::state::WhatIfRole as Role;
use crate::replay::words::{commands, list, name};
use crate::rules::Rules;

use super::answer::{AnswerOutcome, ReplicaAnswer};
use super::case::{Case, Kind, ReplicaCase};
use super::fact::role_name;
use super::judge::{Comparison, ReplicaVerdict};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct ReplicaReview {
    pub case: ReplicaCase,
    /// Her answer, such as "adopt term 3 and refuse S1 your vote". Absent if she gave none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
    pub is_right: bool,
    pub raft: String,
    /// The verdict's reason, and then one for each other wrong part. Parts that share a reason have it once.
    pub reasons: Vec<ReplicaReason>,
}

/// A line of the rules page, and how it applies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReplicaReason {
    pub line: &'static str,
    pub text: String,
}

impl Case {
    pub fn review(&self, answer: Option<&ReplicaAnswer>) -> Result<ReplicaReview, BadInput> {
        let in_words = |answer: &ReplicaAnswer| self.outcome_of(answer).map(|outcome| self.actions(&outcome));
        let ReplicaVerdict { is_right, wrong, raft, line, text, .. } = match answer {
            Some(answer) => self.judge(answer)?,
            None => ReplicaVerdict { is_right: false, ..self.solution() },
        };

        let mut reasons = vec![ReplicaReason { line, text }];
        if let Some(answer) = answer {
            let comparison = Comparison::new(&Rules::raft(), self, self.outcome_of(answer)?);
            for part in wrong {
                let (line, fact) = comparison.reason(part);
                let text = fact.text(self.rpc.receiver());
                if reasons.iter().all(|reason| reason.text != text) {
                    reasons.push(ReplicaReason { line, text });
                }
            }
        }

        let answer = answer.map(in_words).transpose()?;
        Ok(ReplicaReview { case: self.view(), answer, is_right, raft: in_words(&raft)?, reasons })
    }

    /// An answer in words, to follow "You".
    pub(super) fn actions(&self, outcome: &AnswerOutcome) -> String {
        let (before, sender) = (self.unchanged(), name(self.rpc.sender()));
        let kept = before.log.shared_with(&outcome.log) as usize;
        let (deleted, added) = (&before.log.entries()[kept..], &outcome.log.entries()[kept..]);
        let moves_commit = self.asks_commit() && outcome.commit_index != before.commit_index;
        let [yes, no] = match self.rpc.kind() {
            Kind::RequestVote => [format!("grant {sender} your vote"), format!("refuse {sender} your vote")],
            _ => [format!("accept {sender}'s request"), format!("reject {sender}'s request")],
        };

        let actions = [
            (outcome.term != before.term, format!("adopt term {}", outcome.term)),
            (outcome.role != before.role, format!("become {}", role_name(outcome.role))),
            (
                outcome.role == before.role && outcome.role != Role::Follower && outcome.term != before.term,
                format!("remain {}", role_name(outcome.role)),
            ),
            (!deleted.is_empty(), format!("delete {}", commands(deleted))),
            (!added.is_empty(), format!("append {}", commands(added))),
            (
                outcome.match_index != before.match_index,
                format!("set {sender}'s matchIndex to {}", outcome.match_index),
            ),
            (
                outcome.next_index != before.next_index,
                format!("set {sender}'s nextIndex to {}", outcome.next_index),
            ),
            (moves_commit, format!("set commitIndex to {}", outcome.commit_index)),
            (outcome.reply == Some(true), yes),
            (outcome.reply == Some(false), no),
        ];
        let taken = list(actions.into_iter().filter(|(is_taken, _)| *is_taken).map(|(_, words)| words));
        if taken.is_empty() { "change nothing".into() } else { taken }
    }
}
