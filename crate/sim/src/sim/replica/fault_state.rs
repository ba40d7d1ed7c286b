//! The lasting effects of faults on a replica's host: a wrong clock, a pause, a damaged disk.

use std::rc::Rc;

use crate::raft::{Event, HardState, Invitation, Log, LogIndex, Micros, Node, Timer, VoteRefusal};
use crate::scenario::Rate;

use super::Replica;
use super::clock::Clock;
use super::host::Host;

/// What is wrong with a disk, so that its replica refuses to start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Damage {
    /// The disk is empty.
    Empty,
    /// The checksum of this entry is wrong.
    Entry(LogIndex),
}

impl Damage {
    pub const fn leaves_disk_empty(self) -> bool {
        match self {
            Self::Empty => true,
            Self::Entry(_) => false,
        }
    }
}

/// A copy of a disk.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Backup {
    pub at: Micros,
    pub hard_state: HardState,
    pub log: Log,
    pub invitation: Option<Invitation>,
}

/// The effects of a host's faults. They belong to the machine, so they outlast a crash of the process.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct FaultState {
    pub(in crate::sim) clock: Clock,
    /// The sum of the wall clock's jumps in microseconds, whether the node sees them or not.
    pub(in crate::sim) jumped: i64,
    /// Describes the timer that was running when the clock last changed: the clock's reading when it was set, and the
    /// real time then. After a jump back, the clock shows that reading twice, so the time cannot be computed from it.
    pub(in crate::sim) timer_set: Option<(Micros, Micros)>,
    /// While the process is paused: the number of that incident.
    pub(in crate::sim) pause: Option<usize>,
    pub(in crate::sim) damage: Option<Damage>,
    pub(in crate::sim) backup: Backup,
    /// The logs on the disks that were wiped, damaged or replaced.
    pub(in crate::sim) lost_logs: Vec<Log>,
}

impl FaultState {
    #[cold]
    #[inline(never)]
    fn reading_at(&self, time: Micros) -> Micros {
        self.clock.reading_at(time)
    }

    #[cold]
    #[inline(never)]
    fn time_of(&self, reading: Micros) -> Micros {
        self.clock.time_of(reading)
    }

    #[cold]
    #[inline(never)]
    fn timer_set_time(&self, reading: Micros) -> Micros {
        match self.timer_set {
            Some((saved_reading, time)) if saved_reading == reading => time,
            _ => self.clock.time_of(reading),
        }
    }

    /// Converts the clock readings in an event to the run's time.
    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn with_run_times(&self, event: Event) -> Event {
        match event {
            Event::HeardNoLeader { since } => Event::HeardNoLeader { since: self.timer_set_time(since) },
            Event::LeaseOver { until } => Event::LeaseOver { until: self.time_of(until) },
            Event::VoteRefused { to, why: VoteRefusal::LeaderHeard { until } } => {
                Event::VoteRefused { to, why: VoteRefusal::LeaderHeard { until: self.time_of(until) } }
            }
            other => other,
        }
    }
}

impl Host {
    /// What the node's clock shows at this time of the run.
    #[inline(always)]
    pub(in crate::sim) fn reading_at(&self, time: Micros) -> Micros {
        self.fault_state.as_ref().map_or(time, |fault_state| fault_state.reading_at(time))
    }
}

impl Replica {
    fn fault_state(&self) -> Option<&FaultState> {
        self.host.fault_state.as_deref()
    }

    pub(in crate::sim) fn fault_state_mut(&mut self) -> &mut FaultState {
        Rc::make_mut(self.host.fault_state.get_or_insert_default())
    }

    /// Whether its host has had a fault.
    #[must_use]
    pub const fn has_had_host_fault(&self) -> bool {
        self.host.fault_state.is_some()
    }

    /// Whether its process is paused.
    #[must_use]
    pub fn is_paused(&self) -> bool {
        self.pause().is_some()
    }

    /// While its process is paused: the number of that incident.
    #[must_use]
    pub fn pause(&self) -> Option<usize> {
        self.fault_state()?.pause
    }

    /// Why it refuses to start, if it does.
    #[must_use]
    pub fn damage(&self) -> Option<Damage> {
        self.fault_state()?.damage
    }

    /// The speed of its clock.
    #[must_use]
    pub fn clock_rate(&self) -> Rate {
        self.fault_state().map_or(Rate::RIGHT, |fault_state| fault_state.clock.rate())
    }

    /// The sum of its wall clock's jumps in microseconds.
    #[must_use]
    pub fn clock_jumped(&self) -> i64 {
        self.fault_state().map_or(0, |fault_state| fault_state.jumped)
    }

    /// How many microseconds the clock that its node reads is ahead at `now`. Negative if the clock is behind.
    #[must_use]
    pub fn clock_ahead(&self, now: Micros) -> i64 {
        self.host.reading_at(now).0.cast_signed() - now.0.cast_signed()
    }

    /// The time of the run at which its node's clock shows `reading`. All times that a [`Node`] reports are such readings.
    #[must_use]
    pub fn time_of(&self, reading: Micros) -> Micros {
        self.fault_state().map_or(reading, |fault_state| fault_state.time_of(reading))
    }

    /// [`Node::timer`] in the time of the run. No timer runs while the replica is down or paused.
    #[must_use]
    pub fn timer(&self) -> Option<Timer> {
        let timer = self.node().and_then(Node::timer)?;
        let Some(fault_state) = self.fault_state() else { return Some(timer) };
        if fault_state.pause.is_some() {
            return None;
        }

        Some(Timer { set: fault_state.timer_set_time(timer.set), due: fault_state.time_of(timer.due) })
    }

    /// The logs on its disks that were wiped, damaged or replaced by a backup, oldest first.
    #[must_use]
    pub fn lost_logs(&self) -> &[Log] {
        self.fault_state().map_or(&[], |fault_state| &fault_state.lost_logs)
    }

    /// The log that `restore` would bring back, if the host has had a fault.
    pub(crate) fn backed_up_log(&self) -> Option<&Log> {
        Some(&self.fault_state()?.backup.log)
    }
}
