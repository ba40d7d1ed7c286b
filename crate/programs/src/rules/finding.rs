//! What can go wrong in a run of programs, as values.

use std::rc::Rc;

use crate::engine::process::{Cause, Failure, SourceLocation};
use crate::observe::variables::Meaning;
use crate::raft::{Micros, NodeId};
use crate::sim::Address;

pub use super::deadlock::{Goroutine, Hold, Holder};
pub use super::kind::{Kind, MissedPut};
use super::list::MonitorRule;
use super::ready_bug::{ReadyBug, Stall};
use super::stalls::Diagnosis;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub at: Micros,
    /// None if the finding is the whole cluster's.
    pub process: Option<Address>,
    pub place: Option<Rc<SourceLocation>>,
    pub earlier: Option<Earlier>,
    /// The number of voters that a count in `kind` is out of; none for all replicas.
    pub among: Option<usize>,
    /// For a stall or a failure, the broken rules that still affected a replica then. None if nobody has looked.
    pub damage: Option<Vec<MonitorRule>>,
    pub kind: Kind,
}

/// An earlier line that explains a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Earlier {
    pub what: Explanation,
    pub place: Rc<SourceLocation>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Explanation {
    VoteCleared,
    SentWithoutWinning,
    WrongLastTerm,
    /// The candidate's request names this last entry, which is newer than its real one.
    OverstatedLog {
        candidate: NodeId,
        index: i64,
        term: i64,
    },
    /// The leader has sent one of its entries at a position that stands for another index. Both count from 1.
    SentAtWrongIndex {
        in_request: usize,
        in_log: usize,
        previous: i64,
    },
    /// Two entries have another order or distance in a request than in its sender's log.
    SentOutOfOrder {
        in_request: [usize; 2],
        in_log: [usize; 2],
    },
    SentSnapshot,
    /// The replica has saved the leader's snapshot, and its service has not received that yet.
    SnapshotNotDelivered {
        index: i64,
    },
    AnsweredRepeat,
    TookLock,
    Replied,
    TookSnapshot,
    StoredAgain,
    ChangedKey,
    WentOnAfterRejecting,
    TimerNotReset,
    TimerResetAtDenial,
    /// The variable for the index of this snapshot had its initial value again after a restart.
    SnapshotIndexLost {
        index: i64,
    },
    /// A restart has left lastApplied at `value`, and the applier went on from there. `is_set_here` says whether the line
    /// assigns to it, or only sets up the rest of the state.
    AppliedBehindSnapshot {
        value: i64,
        snapshot: i64,
        is_set_here: bool,
    },
    /// A restart has set the term to that of the last entry, although a higher one had been saved.
    TermFromLog,
    /// `follower` has accepted an AppendEntries although the logs differ at its prevLogIndex.
    UncheckedRequest {
        follower: NodeId,
        previous: i64,
    },
    SnapshotAtOtherIndex {
        given: i64,
        noted: i64,
    },
    MatchTooHigh {
        follower: NodeId,
        value: i64,
    },
    /// The leader was elected at this line, and still has the matchIndex that it set in the earlier `term`.
    MatchNotReset {
        follower: NodeId,
        value: i64,
        term: i64,
    },
    NextOutsideLog {
        follower: NodeId,
        value: i64,
    },
    FalseReply {
        follower: NodeId,
        entry: usize,
    },
    CommitPastLog {
        /// As the program counts.
        commit: i64,
    },
    /// `leader` appended the entry at this line, committed it, and no longer had it after a restart.
    OwnEntryNotSaved {
        leader: NodeId,
        entry: usize,
    },
    /// A restart has loaded the saved state in the line `loaded_in`, and has then assigned to the variable.
    ResetAtStart {
        variable: Meaning,
        loaded_in: u32,
    },
    /// `replica` has received the snapshot of `index`, and has kept that of `on_disk`, which is 0 for none.
    SnapshotNotSaved {
        replica: NodeId,
        index: i64,
        on_disk: i64,
    },
}

impl Explanation {
    /// Whether this line holds the mistake, so that the finding's own line is only where the bug surfaced. The other
    /// explanations are context.
    pub const fn is_cause(self) -> bool {
        match self {
            Self::VoteCleared
            | Self::SentWithoutWinning
            | Self::WrongLastTerm
            | Self::OverstatedLog { .. }
            | Self::SentOutOfOrder { .. }
            | Self::SentAtWrongIndex { .. }
            | Self::WentOnAfterRejecting
            | Self::TimerNotReset
            | Self::TimerResetAtDenial
            | Self::AppliedBehindSnapshot { .. }
            | Self::SnapshotIndexLost { .. }
            | Self::TermFromLog
            | Self::UncheckedRequest { .. }
            | Self::SnapshotAtOtherIndex { .. }
            | Self::MatchTooHigh { .. }
            | Self::MatchNotReset { .. }
            | Self::NextOutsideLog { .. }
            | Self::FalseReply { .. }
            | Self::CommitPastLog { .. }
            | Self::ResetAtStart { .. }
            | Self::OwnEntryNotSaved { .. }
            | Self::SnapshotNotSaved { .. } => true,
            Self::SentSnapshot
            | Self::SnapshotNotDelivered { .. }
            | Self::AnsweredRepeat
            | Self::TookLock
            | Self::Replied
            | Self::TookSnapshot
            | Self::StoredAgain
            | Self::ChangedKey => false,
        }
    }
}

impl Finding {
    pub fn new(
        at: Micros,
        process: impl Into<Address>,
        kind: Kind,
        place: Option<Rc<SourceLocation>>,
    ) -> Self {
        Self { at, process: Some(process.into()), place, earlier: None, among: None, damage: None, kind }
    }

    pub const fn of_cluster(at: Micros, kind: Kind) -> Self {
        Self { at, process: None, place: None, earlier: None, among: None, damage: None, kind }
    }

    pub fn failed(at: Micros, process: Address, Failure { text, place, cause }: Failure) -> Self {
        Self::new(at, process, Kind::Failed { text, cause }, place.map(Rc::new))
    }

    /// Adds an earlier line, unless the finding has one.
    pub fn after(self, what: Explanation, place: Option<Rc<SourceLocation>>) -> Self {
        let earlier = place.map(|place| Earlier { what, place });
        Self { earlier: self.earlier.or(earlier), ..self }
    }

    /// Gives a stall its cause and its lines.
    pub fn diagnosed(mut self, diagnosis: Option<Diagnosis>) -> Self {
        let (
            Some(found),
            Kind::NeverServed { why, .. }
            | Kind::NoProgress { why, .. }
            | Kind::NotCommitted { why }
            | Kind::Ready(ReadyBug::Stall(Stall { why, .. })),
        ) = (diagnosis, &mut self.kind)
        else {
            return self;
        };
        (*why, self.place) = (Some(found.cause), found.place);
        self.after(Explanation::TimerResetAtDenial, found.timer_set_at)
            .after(Explanation::AnsweredRepeat, found.answered_at)
    }

    pub const fn cause(&self) -> Option<Cause> {
        if let Kind::Failed { cause, .. } = self.kind { cause } else { None }
    }

    /// The processes that the stage marks.
    pub fn processes(&self) -> impl Iterator<Item = Address> {
        let other = if let Kind::TwoLeaders { other, .. } = self.kind { Some(other.into()) } else { None };
        other.into_iter().chain(self.process)
    }
}
