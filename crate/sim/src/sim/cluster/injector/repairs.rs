//! Injects a single fault, and undoes it later. Where faults overlap, a repair does not end the other one early.

use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::{FaultKind, FaultTarget, HostFault, Link, SettingsChange};
use crate::sim::cluster::Cluster;
use crate::sim::replica::Replica;

use super::plan::{FaultStep, Repair};

impl Cluster {
    /// Injects a fault. Without `lasts`, it is never repaired.
    pub(super) fn inject(&mut self, kind: FaultKind, target: FaultTarget, lasts: Option<Micros>) {
        // A replica that is down cannot be hit, but it can stay down for longer.
        if let (FaultKind::Crash, FaultTarget::Replica(id)) = (kind, target) {
            self.postpone_repair(Repair::Restart(id), lasts);
        }

        let Some(id) = self.choose(kind, target, NodeSet::default()) else { return };

        match kind {
            FaultKind::Crash => self.crash_for(id, lasts),
            FaultKind::Isolate => {
                self.cut_for(id, self.replica_config.roster.replicas.without(NodeSet::only(id)), lasts);
            }
            FaultKind::Cut => {
                let peer =
                    if self.is_newest_leader(id) { FaultTarget::Follower } else { FaultTarget::Leader };
                if let Some(peer) = self.choose(kind, peer, NodeSet::only(id)) {
                    self.cut_for(id, NodeSet::only(peer), lasts);
                }
            }
            FaultKind::Pause => self.pause_for(id, lasts),
            FaultKind::SlowDisk(sync) => self.slow_disk_for(id, sync, lasts),
        }
    }

    pub(super) fn crash_for(&mut self, id: NodeId, lasts: Option<Micros>) {
        self.injector.cancel_repair(|repair| *repair == Repair::Restart(id));
        self.injector.note_hit();
        self.with_replica(id, Replica::crash);
        self.plan_repair(lasts, Repair::Restart(id));
    }

    /// Cuts the links between a replica and its peers, in both directions.
    pub(super) fn cut_for(&mut self, id: NodeId, peers: NodeSet, lasts: Option<Micros>) {
        let mut links: Vec<Link> = peers.iter().flat_map(|peer| [(id, peer), (peer, id)]).collect();
        if !links.is_empty() {
            self.injector.note_hit();
        }
        if lasts.is_none() {
            self.injector.keep_cut(&links);
        }

        // A link that was cut for good must stay cut after the repair.
        links.retain(|&link| !self.transport.network.is_cut(link) || self.injector.will_heal(link));
        self.set_cuts(&links, true);
        self.plan_repair(lasts, Repair::Heal(links));
    }

    fn pause_for(&mut self, id: NodeId, lasts: Option<Micros>) {
        let was_paused = self.replicas[id.index()].is_paused();
        self.injector.note_hit();
        self.apply_host_fault(id, HostFault::Pause);

        if was_paused {
            self.postpone_repair(Repair::Resume(id), lasts);
        } else {
            self.injector.cancel_repair(|repair| *repair == Repair::Resume(id));
            self.plan_repair(lasts, Repair::Resume(id));
        }
    }

    fn slow_disk_for(&mut self, id: NodeId, sync: Micros, lasts: Option<Micros>) {
        // If an earlier fault still slows this disk, only its repair knows the original speed.
        let earlier =
            self.injector.cancel_repair(|repair| matches!(repair, Repair::ResetDisk(of, _) if *of == id));
        let own = self.replica_config.sync_of.iter().find(|&&(of, _)| of == id).map(|&(_, own)| own);

        self.injector.note_hit();
        self.set_disk(id, Some(sync));
        self.plan_repair(lasts, earlier.unwrap_or(Repair::ResetDisk(id, own)));
    }

    fn set_disk(&mut self, id: NodeId, sync: Option<Micros>) {
        self.tune(&SettingsChange { sync_of: vec![(id, sync)], ..SettingsChange::default() });
    }

    fn plan_repair(&mut self, after: Option<Micros>, repair: Repair) {
        if let Some(after) = after {
            self.plan_step(after, FaultStep::Repair(repair));
        }
    }

    pub(super) fn repair(&mut self, repair: Repair) {
        match repair {
            Repair::Restart(id) => self.restart(id),
            Repair::Resume(id) => {
                if self.replicas[id.index()].is_paused() {
                    self.apply_host_fault(id, HostFault::Resume);
                }
            }
            Repair::Heal(mut links) => {
                links.retain(|&(from, to)| {
                    !self.injector.will_heal((from, to))
                        && !self.transport.network.separates(from.into(), to.into())
                });
                self.set_cuts(&links, false);
            }
            Repair::ResetDisk(id, sync) => self.set_disk(id, sync),
        }
    }
}
