//! "You are the replica": a learner handles one message as one replica, and the model of Figure 2 judges her.
//!
//! | files | job |
//! | - | - |
//! | `idea` | the twelve misconceptions, each as a changed line |
//! | `walk` | a random run of Raft that ends at a case |
//! | `v1`, `v2` | the generator's versions. Assignments depend on them, so they never change |
//! | `practice` | which version makes each of the course's cases |
//! | `case` | a cluster with one arriving message, and what the learner sees of it |
//! | `answer` | her taps, and the state that they lead to |
//! | `judge`, `fact` | the verdict, and its reason |
//! | `consequence` | what can follow from a mistake |
//! | `review` | answers in words, for feedback |

mod answer;
mod case;
mod consequence;
mod fact;
mod idea;
mod judge;
mod practice;
mod review;
#[cfg(test)]
mod tests;
mod v1;
mod v2;
mod walk;

use serde::{Deserialize, Serialize};

use crate::json::BadInput;
use crate::rules::Rules;

pub use answer::ReplicaAnswer;
pub use case::{Case, ReplicaCase};
pub use consequence::ReplicaConsequence;
pub use idea::ReplicaTopic;
use idea::{Idea, LAST_CHAPTER};
use judge::Comparison;
pub use judge::ReplicaVerdict;
pub use review::ReplicaReview;
pub use v2::ReplicaBranch;

/// How long practice looks for a case in which the likely mistake does harm.
const MAX_WALKS_FOR_HARM: usize = 10_000;
const MAX_CASES_FOR_HARM: usize = 200;

/// Names one practice case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct ReplicaSpec {
    pub branch: ReplicaBranch,
    pub seed: u32,
    /// The chapter whose controls the case has. It is at least the idea's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chapter: Option<u8>,
    /// Asks instead for any case of the branch's idea in which the misconception does harm.
    #[serde(default)]
    pub is_example: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReplicaPractice {
    /// Names the same case, with a seed that finds it at once.
    pub spec: ReplicaSpec,
    pub case: ReplicaCase,
    /// From 1 to 12.
    pub idea: usize,
    /// For an example: the misconception's answer, which does harm.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub misconception: Option<ReplicaAnswer>,
}

impl ReplicaSpec {
    /// The case, and the seed that finds it at once.
    fn find(self, raft: &Rules) -> Result<(Case, u32), BadInput> {
        let chapter = self.chapter.unwrap_or(0);
        if chapter > LAST_CHAPTER {
            return Err(BadInput::new(
                "chapter".into(),
                format!("the last chapter with cases is {LAST_CHAPTER}"),
            ));
        }

        if !self.is_example {
            return Ok(practice::find(raft, self.branch, chapter, self.seed));
        }

        let idea = match self.branch {
            ReplicaBranch::VotedForOtherWithLogs => Idea::VoteAgain,
            branch => branch.idea(),
        };
        let changed = idea.changed_rules();
        let does_harm = |case: &Case| consequence::does_harm(raft, case, &case.outcome_under(&changed).0);
        Ok(v1::find(raft, v1::Wanted { idea, is_trap: true, chapter }, self.seed, &does_harm))
    }
}

pub fn replica_practice(spec: ReplicaSpec) -> Result<ReplicaPractice, BadInput> {
    let raft = Rules::raft();
    let (mut case, mut seed) = spec.find(&raft)?;
    let changed = if spec.is_example { case.idea.changed_rules() } else { spec.branch.likely_mistake() };
    let mistake_in = |case: &Case| case.outcome_under(&changed).0;

    // Most mistakes do no harm, because the hidden replicas happen to be in a safe state. Harm teaches more.
    if !spec.is_example && !Comparison::new(&raft, &case, mistake_in(&case)).is_only_slower() {
        let walks = practice::walks(&raft, spec.branch, case.chapter, seed).take(MAX_WALKS_FOR_HARM);
        let mut found = walks.flatten().take(MAX_CASES_FOR_HARM);
        if let Some(harmful) = found.find(|(one, _)| consequence::does_harm(&raft, one, &mistake_in(one))) {
            (case, seed) = harmful;
        }
    }

    Ok(ReplicaPractice {
        spec: ReplicaSpec { seed, ..spec },
        case: case.view(),
        idea: case.idea.number(),
        misconception: spec.is_example.then(|| case.answer_for(&mistake_in(&case))),
    })
}

pub fn judge_replica(spec: ReplicaSpec, answer: &ReplicaAnswer) -> Result<ReplicaVerdict, BadInput> {
    spec.find(&Rules::raft())?.0.judge(answer)
}

pub fn replica_consequence(
    spec: ReplicaSpec,
    answer: &ReplicaAnswer,
) -> Result<ReplicaConsequence, BadInput> {
    let raft = Rules::raft();
    let (case, _) = spec.find(&raft)?;
    consequence::consequence(&raft, &case, answer)
}

/// One student's cases. Fails if this release lacks that version of the generator.
pub fn assigned_cases(
    version: u32,
    topic: ReplicaTopic,
    count: usize,
    seed: u64,
) -> Result<Vec<Case>, BadInput> {
    match version {
        1 => Ok(v1::assign(&Rules::raft(), topic, count, seed)),
        2 => Ok(v2::assign(&Rules::raft(), topic, count, seed)),
        _ => {
            let message =
                format!("these cases need version {version} of the generator, which a newer release has");
            Err(BadInput::new("version".into(), message))
        }
    }
}
