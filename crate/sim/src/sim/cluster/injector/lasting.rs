//! A fault can hit something that an earlier fault is going to repair. From revision 2 on, the longer fault decides.

use crate::raft::{Micros, NodeId};
use crate::scenario::{Action, Link};
use crate::sim::cluster::Cluster;

use super::plan::{FaultStep, Repair};

impl Cluster {
    /// Cancels the planned repairs that would undo an action.
    #[inline(never)]
    pub(in crate::sim) fn keep_effect_of(&mut self, action: &Action) {
        if !self.injector.keeps_lasting_faults {
            return;
        }

        match action {
            Action::Crash(id) | Action::CrashTorn(id) => self.postpone_repair(Repair::Restart(*id), None),
            Action::Cut(links) => self.injector.keep_cut(links),
            Action::Isolate(id) => self.keep_cut_where(&|(from, to)| from == *id || to == *id),
            // A partition decides anew about every link.
            Action::Partition(_) => self.keep_cut_where(&|_| true),
            Action::Tune(change) => {
                let is_set = |id| change.sync.is_some() || change.sync_of.iter().any(|&(of, _)| of == id);
                self.injector.plan.retain(
                    |planned| !matches!(planned.repair(), Some(&Repair::ResetDisk(id, _)) if is_set(id)),
                );
                self.refresh_injector_deadline();
            }
            _ => {}
        }
    }

    pub(in crate::sim) fn keep_paused(&mut self, id: NodeId) {
        self.postpone_repair(Repair::Resume(id), None);
    }

    fn keep_cut_where(&mut self, is_kept: &dyn Fn(Link) -> bool) {
        let mut kept = Vec::new();
        for link in self.replica_config.roster.replicas.links() {
            if is_kept(link) {
                kept.push(link);
            }
        }
        self.injector.keep_cut(&kept);
    }

    /// If this repair is planned, makes it wait for the end of a fault that starts now. Without `lasts`, cancels it.
    #[inline(never)]
    pub(super) fn postpone_repair(&mut self, repair: Repair, lasts: Option<Micros>) {
        let end = lasts.map_or(Micros::NEVER, |lasts| self.now.after(lasts));
        let is_too_early =
            self.injector.plan.iter().any(|planned| planned.at < end && planned.repair() == Some(&repair));
        if !self.injector.keeps_lasting_faults || !is_too_early {
            return;
        }

        self.injector.cancel_repair(|planned| *planned == repair);
        if lasts.is_some() {
            self.injector.add(end, FaultStep::Repair(repair));
        }
        self.refresh_injector_deadline();
    }
}
