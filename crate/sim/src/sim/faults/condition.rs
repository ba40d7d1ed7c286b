//! What faults have left on the host of a replica, and what others ask about that.

use std::rc::Rc;

use crate::raft::{Event, HardState, Log, LogIndex, Micros, Node, Timer, VoteRefusal};
use crate::sim::host::Host;
use crate::sim::replica::Replica;

use super::clock::{Clock, Rate};

/// What is wrong with a disk, so that its replica refuses to start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Damage {
    /// The disk is empty.
    Empty,
    /// The checksum of this entry is wrong.
    Entry(LogIndex),
}

impl Damage {
    #[doc(hidden)]
    pub const fn leaves_disk_empty(self) -> bool {
        match self {
            Self::Empty => true,
            Self::Entry(_) => false,
        }
    }
}

/// A copy of a disk.
#[derive(Clone, Debug, Default)]
pub(super) struct Backup {
    pub at: Micros,
    pub hard_state: HardState,
    pub log: Log,
}

/// It belongs to the machine, so it outlasts a crash.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Condition {
    pub(super) clock: Clock,
    /// The sum of the wall clock's jumps in microseconds, whether the node sees them or not.
    pub(super) jumped: i64,
    /// The reading and the time at which the node had set its timer when its clock last changed. After a jump back the
    /// clock shows that reading twice.
    pub(super) timer_set: Option<(Micros, Micros)>,
    /// While the process is paused: the number of that incident.
    pub(super) pause: Option<usize>,
    pub(super) damage: Option<Damage>,
    pub(super) backup: Backup,
    /// The logs on the disks that were wiped, damaged or replaced.
    pub(super) lost_logs: Vec<Log>,
}

impl Condition {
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
    fn when_set(&self, set: Micros) -> Micros {
        let known = self.timer_set.filter(|&(reading, _)| reading == set);
        known.map_or_else(|| self.clock.time_of(set), |(_, time)| time)
    }

    /// An event with the times of the run in place of the node's readings.
    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn in_time_of_run(&self, event: Event) -> Event {
        match event {
            Event::HeardNoLeader { since } => Event::HeardNoLeader { since: self.when_set(since) },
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
        self.condition.as_ref().map_or(time, |condition| condition.reading_at(time))
    }
}

impl Replica {
    fn condition(&self) -> Option<&Condition> {
        self.host.condition.as_deref()
    }

    pub(super) fn condition_mut(&mut self) -> &mut Condition {
        Rc::make_mut(self.host.condition.get_or_insert_default())
    }

    /// Whether its host has had a fault.
    #[must_use]
    pub const fn has_had_host_fault(&self) -> bool {
        self.host.condition.is_some()
    }

    /// Whether its process is paused.
    #[must_use]
    pub fn is_paused(&self) -> bool {
        self.pause().is_some()
    }

    /// While its process is paused: the number of that incident.
    #[must_use]
    pub fn pause(&self) -> Option<usize> {
        self.condition()?.pause
    }

    /// Why it refuses to start, if it does.
    #[must_use]
    pub fn damage(&self) -> Option<Damage> {
        self.condition()?.damage
    }

    /// The speed of its clock.
    #[must_use]
    pub fn clock_rate(&self) -> Rate {
        self.condition().map_or(Rate::RIGHT, |condition| condition.clock.rate())
    }

    /// The sum of its wall clock's jumps in microseconds.
    #[must_use]
    pub fn clock_jumped(&self) -> i64 {
        self.condition().map_or(0, |condition| condition.jumped)
    }

    /// How many microseconds the clock that its node reads is ahead at `now`. Negative if the clock is behind.
    #[must_use]
    pub fn clock_ahead(&self, now: Micros) -> i64 {
        self.host.reading_at(now).0.cast_signed() - now.0.cast_signed()
    }

    /// The time of the run at which its node's clock shows `reading`. All times that a [`Node`] tells are such readings.
    #[must_use]
    pub fn time_of(&self, reading: Micros) -> Micros {
        self.condition().map_or(reading, |condition| condition.time_of(reading))
    }

    /// [`Node::timer`] in the time of the run. No timer runs while the replica is down or paused.
    #[must_use]
    pub fn timer(&self) -> Option<Timer> {
        let timer = self.node().and_then(Node::timer)?;
        let Some(condition) = self.condition() else { return Some(timer) };
        let timer = Timer { set: condition.when_set(timer.set), due: condition.time_of(timer.due) };
        condition.pause.is_none().then_some(timer)
    }

    /// The logs on its disks that were wiped, damaged or replaced by a backup, oldest first.
    #[must_use]
    pub fn lost_logs(&self) -> &[Log] {
        self.condition().map_or(&[], |condition| &condition.lost_logs)
    }

    /// The log that `restore` would bring back, if the host has had a fault.
    pub(crate) fn backed_up_log(&self) -> Option<&Log> {
        Some(&self.condition()?.backup.log)
    }
}
