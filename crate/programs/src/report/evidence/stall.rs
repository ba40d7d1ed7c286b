//! The step that a stalled cluster never takes. A replay can then say what was in its way.

use serde::{Deserialize, Serialize};

use crate::rules::finding::Finding;
use crate::rules::stalls::{Pattern, Stage};

use super::past::Past;

/// Without a diagnosis, the last part of the run stands for the stall. In µs.
const LAST_PART: u64 = 2_000_000;

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Awaited {
    Election,
    Leadership,
    /// A follower stores the leader's entries.
    Entries,
    /// An `ok` for a client.
    Answer,
}

/// What a replica fails to do with an entry that it holds. Each variant has the replica's name.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Lag {
    Commit(String),
    Apply(String),
}

impl Lag {
    fn of(past: &Past<'_>, pattern: &Pattern) -> Option<Self> {
        let Pattern::Stuck { peer, stage, .. } = pattern else { return None };
        let name = past.names.of(*peer).into();

        match stage {
            Stage::NotCommitted | Stage::NotCommittedOrApplied => Some(Self::Commit(name)),
            Stage::NotApplied | Stage::CommitsWithoutApplying => Some(Self::Apply(name)),
            _ => None,
        }
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct StalledStep {
    pub awaited: Awaited,
    /// None if any replica could have taken the step.
    pub replica: Option<String>,
    pub from: u64,
    pub to: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lag: Option<Lag>,
}

impl StalledStep {
    pub fn of(past: &Past<'_>, finding: &Finding) -> Option<Self> {
        let Some(stall) = finding.kind.stall_cause() else {
            let to = past.records.last()?.at.0;
            return Some(Self {
                awaited: Awaited::Answer,
                replica: None,
                from: to.saturating_sub(LAST_PART),
                to,
                lag: None,
            });
        };

        let (awaited, replica) = match &stall.pattern {
            Pattern::NobodyStands { reset, .. } => {
                (Awaited::Election, reset.as_ref().map(|reset| reset.replica))
            }
            Pattern::NoRetry => (Awaited::Election, None),
            Pattern::UnusedVotes { .. } | Pattern::Elections { led: 0, .. } => (Awaited::Leadership, None),
            Pattern::Repeats { follower, .. } => (Awaited::Entries, Some(*follower)),
            Pattern::Stuck { leader, .. } => (Awaited::Answer, Some(*leader)),
            _ => return None,
        };
        let replica = replica.map(|id| past.names.of(id).into());
        Some(Self {
            awaited,
            replica,
            from: stall.from.0,
            to: stall.to.0,
            lag: Lag::of(past, &stall.pattern),
        })
    }
}
