//! Carries out the faults of hosts, and their defences.

use crate::raft::{HardState, Log, LogIndex, Micros, Node, NodeId};
use crate::scenario::extended::write_host_fault;
use crate::sim::address::Address;
use crate::sim::cluster::Cluster;
use crate::sim::disk::Disk;
use crate::sim::replica::Replica;

use super::clock::Rate;
use super::condition::{Backup, Damage};
use super::{Defence, Defences, Happened, HostFault};

impl Cluster {
    /// The defences of the hosts.
    #[must_use]
    pub const fn defences(&self) -> Defences {
        self.defences
    }

    /// Carries out a fault of a replica's host.
    #[inline(never)]
    pub fn strike(&mut self, id: NodeId, fault: HostFault, now: Micros) {
        self.begin(now);
        self.post.hash.mix(now.0);
        self.post.hash.mix_bytes(write_host_fault(id, fault).as_bytes());
        if id.index() >= self.replicas.len() {
            return;
        }
        self.may_wait = true;
        match fault {
            HostFault::Pause => self.pause(id),
            HostFault::Resume => self.resume(id),
            HostFault::Clock { rate, jump } => self.change_clock(id, rate, jump),
            HostFault::Wipe => self.wipe(id),
            HostFault::Corrupt { index } => self.corrupt(id, index),
            HostFault::Backup => self.back_up(id),
            HostFault::Restore => self.restore(id),
        }
        self.refresh_deadline(id);
    }

    fn pause(&mut self, id: NodeId) {
        let replica = &mut self.replicas[id.index()];
        if replica.node().is_none() {
            return self.tell_incident(id, Happened::NoEffect("is down, so it cannot be paused"));
        }
        if replica.is_paused() {
            return self.tell_incident(id, Happened::NoEffect("is paused already"));
        }
        let condition = replica.condition_mut();
        condition.pause = Some(self.incidents.len());
        if !self.defences.on(Defence::ClockRunsInPause) {
            condition.clock.stop(self.now);
        }
        self.tell_incident(id, Happened::Paused);
    }

    fn resume(&mut self, id: NodeId) {
        let Some(after) = self.end_pause(id) else {
            return self.tell_incident(id, Happened::NoEffect("is not paused, so it cannot resume"));
        };
        // A server may read its connections in any order. This order is the one that a lease must withstand: the server
        // answers clients before it hears of a new leader.
        let (post, unread) = (&self.post, &mut self.replicas[id.index()].backlog.unread);
        let is_of_replica =
            |slot| post.envelope(slot).is_some_and(|one| matches!(one.from, Address::Replica(_)));
        unread.make_contiguous().sort_by_key(|&(_, slot)| is_of_replica(slot));
        self.tell_incident(id, Happened::Resumed { after });
    }

    /// Ends the pause of a replica that resumes or has crashed. Returns how long the pause lasted, if there was one.
    #[inline(never)]
    pub(in crate::sim) fn end_pause(&mut self, id: NodeId) -> Option<Micros> {
        let replica = &mut self.replicas[id.index()];
        let pause = &mut self.incidents[replica.pause()?];
        pause.until = self.now;
        let condition = replica.condition_mut();
        condition.pause = None;
        condition.clock.start(self.now);
        Some(Micros(pause.until.0 - pause.at.0))
    }

    fn change_clock(&mut self, id: NodeId, rate: Option<Rate>, jump: Option<i64>) {
        let replica = &mut self.replicas[id.index()];
        let set = replica.node().and_then(Node::timer).map(|timer| timer.set);
        let condition = replica.condition_mut();
        if set != condition.timer_set.map(|(reading, _)| reading) {
            condition.timer_set =
                set.map(|reading| (reading, condition.clock.time_of(reading).min(self.now)));
        }
        // No clock is proof against drift: a monotonic one counts the same oscillator. Leases have a margin for that.
        let seen = jump.filter(|_| !self.defences.on(Defence::MonotonicClock));
        condition.clock.change(self.now, rate.unwrap_or(condition.clock.rate()), seen.unwrap_or_default());
        condition.jumped = condition.jumped.saturating_add(jump.unwrap_or_default());
        for what in [rate.map(Happened::ClockRuns), jump.map(Happened::ClockJumped)].into_iter().flatten() {
            self.tell_incident(id, what);
        }
    }

    fn wipe(&mut self, id: NodeId) {
        self.at(id, Replica::crash);
        let damage = self.defences.on(Defence::RefuseEmptyDisk).then_some(Damage::Empty);
        self.replace_disk(id, (HardState::default(), Log::default()), damage);
        self.tell_incident(id, Happened::Wiped);
        self.restart(id);
    }

    fn corrupt(&mut self, id: NodeId, index: Option<LogIndex>) {
        let (hard_state, log) = self.replicas[id.index()].disk().durable();
        let (mut log, last) = (log.clone(), log.last_index());
        let from = index.unwrap_or(last);
        if from <= log.snapshot_index() || from > last {
            return self.tell_incident(id, Happened::NoEffect("has no such entry on its disk to damage"));
        }
        self.at(id, Replica::crash);
        self.tell_incident(id, Happened::Corrupted(from));
        if self.defences.on(Defence::RefuseDamagedLog) {
            self.replicas[id.index()].condition_mut().damage = Some(Damage::Entry(from));
        } else {
            log.truncate(from);
            self.replace_disk(id, (hard_state, log), None);
            self.tell_incident(id, Happened::Truncated { from, last });
        }
        self.restart(id);
    }

    fn back_up(&mut self, id: NodeId) {
        let replica = &mut self.replicas[id.index()];
        if replica.damage().is_some() {
            return self.tell_incident(id, Happened::NoEffect("has no sound disk to back up"));
        }
        let (hard_state, log) = replica.disk().durable();
        let what = Happened::BackedUp { term: hard_state.term, last: log.last_index() };
        replica.condition_mut().backup = Backup { at: self.now, hard_state, log: log.clone() };
        self.tell_incident(id, what);
    }

    /// There is no defence: an old copy is a sound disk, and nothing on it says that it is old.
    fn restore(&mut self, id: NodeId) {
        self.at(id, Replica::crash);
        let Backup { at, hard_state, log } = self.replicas[id.index()].condition_mut().backup.clone();
        self.replace_disk(id, (hard_state, log), None);
        self.tell_incident(id, Happened::Restored { from: at });
        self.restart(id);
    }

    /// The replica must be down.
    fn replace_disk(&mut self, id: NodeId, (hard_state, log): (HardState, Log), damage: Option<Damage>) {
        let replica = &mut self.replicas[id.index()];
        let lost = std::mem::replace(&mut replica.host.disk, Disk::holding(hard_state, log));
        let condition = replica.condition_mut();
        condition.lost_logs.push(lost.durable().1.clone());
        condition.damage = damage;
    }

    /// Restarts a replica, unless it refuses to start from its disk.
    pub(in crate::sim) fn restart(&mut self, id: NodeId) {
        match self.replica(id).and_then(Replica::damage) {
            Some(damage) => self.tell_incident(id, Happened::Refused(damage)),
            None => self.at(id, Replica::restart),
        }
    }
}
