//! `Builder::faults`: what can happen to a task's request.
//!
//! [`search()`] runs a test many times, each with a [`Choice`] of faults. `inject.rs` carries those out in one run, and
//! `words.rs` and `advice.rs` write the report.

mod advice;
mod choice;
mod inject;
mod search;
mod words;

use std::panic::Location;

use crate::tasks::TaskId;

pub(crate) use advice::advice;
pub(crate) use choice::Choice;
pub(crate) use inject::Faults;
pub(crate) use search::search;

/// How long a fault lasts. Nobody knows the program's leases, so these span most of them.
const DURATIONS_MS: [u64; 5] = [50, 300, 1500, 5000, 15_000];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    LoseRequest,
    LoseAnswer,
    /// The write fails soon, and takes effect later.
    Late,
    /// The request is answered as usual, but later ones overtake it.
    Slow,
    Pause,
    CutOff,
    DieBefore,
    DieAfter,
    CrashLeader,
    IsolateLeader,
    IsolateFollower,
}

impl Kind {
    /// The simplest come first, so that a report names one of them if it can.
    const ALL: [Self; 11] = [
        Self::LoseRequest,
        Self::LoseAnswer,
        Self::Late,
        Self::Slow,
        Self::Pause,
        Self::CutOff,
        Self::DieBefore,
        Self::DieAfter,
        Self::CrashLeader,
        Self::IsolateLeader,
        Self::IsolateFollower,
    ];

    const fn hits_replica(self) -> bool {
        matches!(self, Self::CrashLeader | Self::IsolateLeader | Self::IsolateFollower)
    }

    const fn fits(self, request: Sent) -> bool {
        match self {
            // To a program, a get whose answer is lost or late is like a get that is lost.
            Self::LoseAnswer | Self::Late => request.is_write,
            Self::DieBefore => request.may_die,
            Self::DieAfter => request.may_die && request.is_write,
            _ => true,
        }
    }

    /// The duration of a fault that is tried alone.
    const fn usual_ms(self) -> u64 {
        match self {
            Self::LoseRequest | Self::LoseAnswer => 50,
            _ if self.hits_replica() => 1500,
            _ => 5000,
        }
    }

    fn durations(self) -> &'static [u64] {
        match self {
            // The test's own requests must get through in their 10 s, even if the cluster has no replica to spare.
            _ if self.hits_replica() => &DURATIONS_MS[1..3],
            Self::LoseRequest | Self::LoseAnswer => &DURATIONS_MS[..4],
            Self::Pause | Self::CutOff => &DURATIONS_MS[1..],
            _ => &DURATIONS_MS,
        }
    }
}

/// Where a task's requests come from. One line of a helper function sends many, so the key tells them apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Source {
    task: TaskId,
    line: &'static Location<'static>,
    key_hash: u64,
}

/// Names a request. Unlike a time, this mostly survives a change of other faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Place {
    source: Source,
    /// How many requests have come from this source, including this one.
    round: u64,
}

/// What the choice of a fault knows about a request.
#[derive(Clone, Copy, Debug)]
struct Sent {
    place: Place,
    is_write: bool,
    may_die: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Fault {
    place: Place,
    kind: Kind,
    ms: u64,
}
