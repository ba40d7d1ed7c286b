//! What a host does against its faults. Like a rule of Raft, each defense can be switched off to see what it is for.

use serde::{Deserialize, Serialize};

/// One defense of a host.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum Defense {
    /// The node's clock runs on during a pause. Without this, time is counted in ticks, and a lease outlives a pause.
    ClockRunsInPause,
    /// The node reads a monotonic clock. Without this, it sees the jumps of the wall clock.
    MonotonicClock,
    /// A replica refuses to start with an empty disk. Without this, it votes under its old name.
    RefuseEmptyDisk,
    /// A replica refuses to start if the checksum of an entry is wrong. Without this, it truncates its log there.
    RefuseDamagedLog,
}

impl Defense {
    /// Every defense.
    pub const ALL: &[Self] =
        &[Self::ClockRunsInPause, Self::MonotonicClock, Self::RefuseEmptyDisk, Self::RefuseDamagedLog];
}

/// The defenses in force: all of them, unless a scenario switches some off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Defenses {
    off: u32,
}

impl Defenses {
    /// Whether `defense` is in force.
    #[must_use]
    pub const fn on(self, defense: Defense) -> bool {
        self.off >> defense as u8 & 1 == 0
    }

    /// These defenses without `defense`.
    #[must_use]
    pub const fn without(self, defense: Defense) -> Self {
        Self { off: self.off | 1 << defense as u8 }
    }

    /// The defenses that are switched off.
    pub fn off(self) -> impl Iterator<Item = Defense> {
        Defense::ALL.iter().copied().filter(move |&defense| !self.on(defense))
    }
}
