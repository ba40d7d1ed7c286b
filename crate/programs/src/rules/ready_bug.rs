//! What the rules of `Ready` and of `ReadIndex` can find.

use crate::raft::{Micros, NodeId};

use super::list::MonitorRule;
use super::stalls::StallCause;

/// Indexes count from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum ReadyBug {
    VoteNotSaved { term: i64 },
    CommitPastLog { index: usize, last: usize },
    AppliesUnsaved { index: usize },
    Gap { index: usize, last: usize },
    OutOfOrder { index: usize, applied: usize },
    OldSnapshot { index: usize, applied: usize },
    UnknownSnapshot { index: usize },
    StaleRead { context: String, index: usize, applied: usize },
    Stall(Stall),
}

/// No new command reaches all members after the faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stall {
    pub faults_end: Micros,
    pub members: Box<[MemberState]>,
    pub leader: Option<NodeId>,
    /// What the last call of `Propose` has returned, if that was an error.
    pub refusal: Option<Box<str>>,
    /// The replica to which the leader still wants to hand over.
    pub transferee: Option<NodeId>,
    pub why: Option<StallCause>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberState {
    pub id: NodeId,
    pub term: i64,
    pub applied: usize,
}

impl ReadyBug {
    pub const fn rule(&self) -> MonitorRule {
        match self {
            Self::VoteNotSaved { .. } => MonitorRule::PersistBeforeReply,
            Self::StaleRead { .. } => MonitorRule::ReadIndexFresh,
            Self::Stall(_) => MonitorRule::Progress,
            _ => MonitorRule::ReadyFitsStorage,
        }
    }

    pub const fn is_consequence(&self) -> bool {
        !matches!(
            self,
            Self::VoteNotSaved { .. }
                | Self::CommitPastLog { .. }
                | Self::AppliesUnsaved { .. }
                | Self::Stall(_)
        )
    }
}
