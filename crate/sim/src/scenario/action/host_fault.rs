//! Faults that Raft's model leaves out: a process pauses, a clock is wrong, a disk loses what it has stored. They affect
//! the host, which gives a node its clock and its disk. The node itself does not know about them.

use crate::raft::LogIndex;

use super::ACTIONS;

/// The speed of a clock, in thousandths of the right speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rate(pub(crate) u32);

impl Rate {
    /// The speed of a clock that is right.
    pub const RIGHT: Self = Self(1_000);

    /// A rate in thousandths, limited to the range from 0.1 to 10 times the right speed.
    #[must_use]
    pub fn of_thousandths(thousandths: u32) -> Self {
        Self(thousandths.clamp(100, 10_000))
    }

    /// The rate as in files: 1 is right.
    #[must_use]
    pub fn factor(self) -> f64 {
        f64::from(self.0) / 1_000.0
    }
}

/// What happens to the host of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostFault {
    /// The process stops, and keeps its memory.
    Pause,
    /// A paused process goes on.
    Resume,
    /// The clock changes.
    Clock {
        /// The new speed of the clock.
        rate: Option<Rate>,
        /// How far the wall clock jumps, in microseconds.
        jump: Option<i64>,
    },
    /// The replica restarts with an empty disk.
    Wipe,
    /// A stored entry is damaged, and the replica restarts.
    Corrupt {
        /// The entry. By default, it is the last one.
        index: Option<LogIndex>,
    },
    /// The disk is copied.
    Backup,
    /// The replica restarts from the last copy of its disk.
    Restore,
    /// A removed replica restarts with an empty disk, and waits to be added.
    Rejoin,
}

impl HostFault {
    /// The names in files.
    pub fn names() -> impl Iterator<Item = &'static str> {
        ACTIONS.iter().filter(|action| action.is_host_fault).map(|action| action.name)
    }
}
