//! Carries out the faults of hosts, and their defenses.

use crate::raft::{HardState, Invitation, Log, LogIndex, Micros, Node, NodeId};
use crate::scenario::Action;
use crate::scenario::{Address, Defense, Defenses, HostFault, Rate, write_action};
use crate::sim::replica::Replica;
use crate::sim::replica::disk::Disk;
use crate::sim::replica::fault_state::{Backup, Damage};

use super::Cluster;
use super::incident::HostEvent;

#[doc(hidden)]
impl Cluster {
    /// The defenses of the hosts.
    #[must_use]
    pub const fn defenses(&self) -> Defenses {
        self.defenses
    }

    /// Carries out a fault of a replica's host.
    #[inline(never)]
    pub(in crate::sim) fn inject_fault(&mut self, id: NodeId, fault: HostFault) {
        self.transport.hash.mix_bytes(write_action(&Action::Host(id, fault)).as_bytes());
        if id.index() >= self.replicas.len() {
            return;
        }

        if fault == HostFault::Pause {
            self.keep_paused(id);
        }
        self.apply_host_fault(id, fault);
    }

    /// Like `inject_fault`, within an event that has already begun.
    pub(in crate::sim) fn apply_host_fault(&mut self, id: NodeId, fault: HostFault) {
        self.may_block = true;
        match fault {
            HostFault::Pause => self.pause(id),
            HostFault::Resume => self.resume(id),
            HostFault::Clock { rate, jump } => self.change_clock(id, rate, jump),
            HostFault::Wipe => self.wipe(id),
            HostFault::Corrupt { index } => self.corrupt(id, index),
            HostFault::Backup => self.back_up(id),
            HostFault::Restore => self.restore(id),
            HostFault::Rejoin => self.rejoin(id),
        }

        self.refresh_deadline(id);
    }

    fn pause(&mut self, id: NodeId) {
        let replica = &mut self.replicas[id.index()];
        if replica.node().is_none() {
            self.record_incident(id, HostEvent::NoEffect("is down, so it cannot be paused"));
            return;
        }
        if replica.is_paused() {
            self.record_incident(id, HostEvent::NoEffect("is paused already"));
            return;
        }

        let fault_state = replica.fault_state_mut();
        fault_state.pause = Some(self.incidents.len());
        if !self.defenses.on(Defense::ClockRunsInPause) {
            fault_state.clock.stop(self.now);
        }

        self.record_incident(id, HostEvent::Paused);
    }

    fn resume(&mut self, id: NodeId) {
        let Some(after) = self.end_pause(id) else {
            self.record_incident(id, HostEvent::NoEffect("is not paused, so it cannot resume"));
            return;
        };

        // A server may read its connections in any order. We choose the worst one for a lease: the server answers its
        // clients before it hears of a new leader.
        let is_from_replica = |slot| {
            self.transport.envelope(slot).is_some_and(|envelope| matches!(envelope.from, Address::Replica(_)))
        };
        let unread = &mut self.replicas[id.index()].backlog.unread;
        unread.make_contiguous().sort_by_key(|&(_, slot)| is_from_replica(slot));
        self.record_incident(id, HostEvent::Resumed { after });
    }

    /// Ends the pause of a replica that resumes or has crashed. Returns how long the pause lasted, if there was one.
    #[inline(never)]
    pub(in crate::sim) fn end_pause(&mut self, id: NodeId) -> Option<Micros> {
        let replica = &mut self.replicas[id.index()];
        let pause = &mut self.incidents[replica.pause()?];
        pause.until = self.now;

        let fault_state = replica.fault_state_mut();
        fault_state.pause = None;
        fault_state.clock.start(self.now);
        Some(Micros(pause.until.0 - pause.at.0))
    }

    fn change_clock(&mut self, id: NodeId, rate: Option<Rate>, jump: Option<i64>) {
        let replica = &mut self.replicas[id.index()];
        let timer_reading = replica.node().and_then(Node::timer).map(|timer| timer.set);
        let state = replica.fault_state_mut();

        // Save when the running timer was set, while the old clock can still tell.
        if timer_reading != state.timer_set.map(|(reading, _)| reading) {
            state.timer_set =
                timer_reading.map(|reading| (reading, state.clock.time_of(reading).min(self.now)));
        }

        // A monotonic clock hides jumps from the node. It does not hide drift, for which leases have a margin.
        let wall_jump = jump.unwrap_or_default();
        let visible_jump = if self.defenses.on(Defense::MonotonicClock) { 0 } else { wall_jump };
        state.clock.change(self.now, rate.unwrap_or(state.clock.rate()), visible_jump);
        state.jumped = state.jumped.saturating_add(wall_jump);

        if let Some(rate) = rate {
            self.record_incident(id, HostEvent::ClockRuns(rate));
        }
        if let Some(jump) = jump {
            self.record_incident(id, HostEvent::ClockJumped(jump));
        }
    }

    fn wipe(&mut self, id: NodeId) {
        self.with_replica(id, Replica::crash);

        let damage = self.defenses.on(Defense::RefuseEmptyDisk).then_some(Damage::Empty);
        self.replace_disk(id, (HardState::default(), Log::default()), damage);
        self.replicas[id.index()].invitation = None;
        self.record_incident(id, HostEvent::Wiped);

        self.restart(id);
    }

    fn corrupt(&mut self, id: NodeId, index: Option<LogIndex>) {
        let (hard_state, log) = self.replicas[id.index()].disk().durable();
        let mut log = log.clone();
        let last = log.last_index();

        let from = index.unwrap_or(last);
        if from <= log.snapshot_index() || from > last {
            self.record_incident(id, HostEvent::NoEffect("has no such entry on its disk to damage"));
            return;
        }

        self.with_replica(id, Replica::crash);
        self.record_incident(id, HostEvent::Corrupted(from));

        if self.defenses.on(Defense::RefuseDamagedLog) {
            self.replicas[id.index()].fault_state_mut().damage = Some(Damage::Entry(from));
        } else {
            log.truncate(from);
            self.replace_disk(id, (hard_state, log), None);
            self.record_incident(id, HostEvent::Truncated { from, last });
        }
        self.restart(id);
    }

    fn back_up(&mut self, id: NodeId) {
        let replica = &mut self.replicas[id.index()];
        if replica.damage().is_some() {
            self.record_incident(id, HostEvent::NoEffect("has no sound disk to back up"));
            return;
        }

        let (hard_state, log) = replica.disk().durable();
        let event = HostEvent::BackedUp { term: hard_state.term, last: log.last_index() };
        replica.fault_state_mut().backup =
            Backup { at: self.now, hard_state, log: log.clone(), invitation: replica.invitation };
        self.record_incident(id, event);
    }

    /// Restarts a replica from its backup. There is no defense against this: nothing on an old copy shows that it is old.
    fn restore(&mut self, id: NodeId) {
        self.with_replica(id, Replica::crash);

        let Backup { at, hard_state, log, invitation } =
            self.replicas[id.index()].fault_state_mut().backup.clone();
        self.replace_disk(id, (hard_state, log), None);
        self.replicas[id.index()].invitation = invitation;
        self.record_incident(id, HostEvent::Restored { from: at });

        self.restart(id);
    }

    /// Restarts a removed replica with an empty disk, in the safe way.
    fn rejoin(&mut self, id: NodeId) {
        let invitation = match self.invitation_for(id) {
            Ok(invitation) => invitation,
            Err(why) => {
                self.record_incident(id, HostEvent::NoEffect(why));
                return;
            }
        };
        self.with_replica(id, Replica::crash);

        let hard_state = HardState { term: invitation.term, voted_for: None };
        self.replace_disk(id, (hard_state, Log::default()), None);
        self.replicas[id.index()].invitation = Some(invitation);
        self.record_incident(id, HostEvent::Rejoined(invitation));

        self.restart(id);
    }

    /// The leader's invitation for a replica, or the reason why there is none.
    fn invitation_for(&self, id: NodeId) -> Result<Invitation, &'static str> {
        // A deposed leader would not know if its successor has added the replica again.
        let is_current =
            |leader: &&Node| self.replicas.iter().all(|replica| replica.log().last_term() <= leader.term());
        let Some(leader) = self.newest_leader().filter(is_current) else {
            return Err("cannot rejoin yet: there is no leader to confirm its removal");
        };

        if leader.configuration().members().contains(id) {
            return Err("is still a member, so it cannot rejoin: remove it first");
        }

        // The simulation sees every replica, so it needs no round of heartbeats to rule out a deposed leader.
        leader
            .unconfirmed_invitation(id)
            .ok_or("cannot rejoin yet: the leader is not ready for a membership change")
    }

    /// Gives a replica another disk. The replica must be down.
    fn replace_disk(&mut self, id: NodeId, (hard_state, log): (HardState, Log), damage: Option<Damage>) {
        let replica = &mut self.replicas[id.index()];
        let lost = std::mem::replace(&mut replica.host.disk, Disk::holding(hard_state, log));

        let fault_state = replica.fault_state_mut();
        fault_state.lost_logs.push(lost.durable().1.clone());
        fault_state.damage = damage;
    }

    /// Restarts a replica, unless it refuses to start from its disk.
    pub(in crate::sim) fn restart(&mut self, id: NodeId) {
        match self.replica(id).and_then(Replica::damage) {
            Some(damage) => self.record_incident(id, HostEvent::Refused(damage)),
            None => self.with_replica(id, Replica::restart),
        }
    }
}
