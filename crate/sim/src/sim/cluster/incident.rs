//! Incidents: the trace's records of host faults.
//!
//! A [`Record`] must stay small, so the cluster keeps the incidents in a list, and a record has only the number of one.

use crate::raft::{Invitation, LogIndex, Micros, NodeId, Term};
use crate::scenario::Rate;
use crate::sim::replica::fault_state::Damage;
use crate::trace::record::{Record, RecordKind};

use super::Cluster;

/// Something that happened to the host of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Incident {
    /// When it happened.
    pub at: Micros,
    /// When it ended: later than `at` only for a pause, and [`Micros::NEVER`] while that lasts.
    pub until: Micros,
    /// The replica.
    pub replica: NodeId,
    /// What happened.
    pub event: HostEvent,
}

/// What happened to a host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostEvent {
    /// The process was paused.
    Paused,
    /// The process resumed.
    Resumed {
        /// How long it was paused.
        after: Micros,
    },
    /// The clock got another speed.
    ClockRuns(Rate),
    /// The wall clock jumped by this many microseconds.
    ClockJumped(i64),
    /// The disk was replaced by an empty one.
    Wiped,
    /// This stored entry was damaged.
    Corrupted(LogIndex),
    /// The replica removed a damaged entry and all after it.
    Truncated {
        /// The damaged entry.
        from: LogIndex,
        /// The last entry that the log had.
        last: LogIndex,
    },
    /// The replica refused to start.
    Refused(Damage),
    /// The disk was copied.
    BackedUp {
        /// The term in the copy.
        term: Term,
        /// The last entry in the copy.
        last: LogIndex,
    },
    /// The disk was replaced by its copy.
    Restored {
        /// When the copy was made.
        from: Micros,
    },
    /// The fault did not apply, for this reason: "is not paused".
    NoEffect(&'static str),
    /// The replica, which is not a member, got an empty disk and a leader's invitation.
    Rejoined(Invitation),
}

/// What a replica loses of its durable state.
enum Loss {
    Nothing,
    Entries,
    Disk,
}

impl HostEvent {
    /// Whether the replica has lost entries that were durable.
    #[must_use]
    pub const fn loses_entries(self) -> bool {
        !matches!(self.loss(), Loss::Nothing)
    }

    /// Whether the replica has lost its term and its vote too.
    #[must_use]
    pub const fn replaces_disk(self) -> bool {
        matches!(self.loss(), Loss::Disk)
    }

    const fn loss(self) -> Loss {
        match self {
            Self::Wiped | Self::Restored { .. } | Self::Rejoined(_) => Loss::Disk,
            Self::Truncated { .. } => Loss::Entries,
            Self::Paused
            | Self::Resumed { .. }
            | Self::ClockRuns(_)
            | Self::ClockJumped(_)
            | Self::Corrupted(_)
            | Self::Refused(_)
            | Self::BackedUp { .. }
            | Self::NoEffect(_) => Loss::Nothing,
        }
    }

    /// Its label in the diagram, if it is drawn there.
    #[must_use]
    pub fn label(self) -> Option<&'static str> {
        Some(match self {
            Self::Paused => "frozen",
            Self::ClockRuns(Rate::RIGHT) => "clock normal",
            Self::ClockRuns(rate) if rate > Rate::RIGHT => "clock fast",
            Self::ClockRuns(_) => "clock slow",
            Self::ClockJumped(_) => "clock jumps",
            Self::Wiped => "disk wiped",
            Self::Corrupted(_) => "entry damaged",
            Self::BackedUp { .. } => "backup",
            Self::Restored { .. } => "disk restored",
            Self::Rejoined(_) => "new disk",
            Self::Resumed { .. } | Self::Truncated { .. } | Self::Refused(_) | Self::NoEffect(_) => {
                return None;
            }
        })
    }
}

#[doc(hidden)]
impl Cluster {
    /// All incidents so far, in order.
    #[must_use]
    pub fn incidents(&self) -> &[Incident] {
        &self.incidents
    }

    /// The incident that a record stands for, if it stands for one.
    #[must_use]
    pub fn incident(&self, record: &Record) -> Option<&Incident> {
        let RecordKind::Incident(number) = record.kind else { return None };
        self.incidents.get(number)
    }

    pub(super) fn record_incident(&mut self, replica: NodeId, event: HostEvent) {
        self.record(Some(replica.into()), RecordKind::Incident(self.incidents.len()));

        let until = if event == HostEvent::Paused { Micros::NEVER } else { self.now };
        self.incidents.push(Incident { at: self.now, until, replica, event });
    }
}
