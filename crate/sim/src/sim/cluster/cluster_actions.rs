//! Carries out actions on the cluster as a whole.

use std::rc::Rc;

use crate::raft::NodeSet;
use crate::scenario::{Action, ClusterAction, RoleFault, Site, write_action};

use super::Cluster;
use super::notice::NoticeKind;

impl Cluster {
    #[inline(never)]
    pub(super) fn perform_on_cluster(&mut self, action: &ClusterAction) {
        self.transport.hash.mix_bytes(write_action(&Action::Cluster(action.clone())).as_bytes());

        // A user may have replaced the layout that a scenario's action refers to.
        let is_gone = |name: &&str| self.layout().region_names().all(|known| known != *name);
        if let Some(name) = action.regions().into_iter().find(is_gone) {
            self.record_no_effect(&format!("there is no region {name} anymore"));
            return;
        }

        if let ClusterAction::GiveUp { request, .. } | ClusterAction::Postpone(request, _) = *action
            && !self.clients.can_give_up(request)
        {
            self.record_no_effect(&format!("no client waits for request {request}"));
            return;
        }

        // A fault that hits once and at once has a notice of its own, which names the replica.
        let needs_notice =
            !matches!(action, ClusterAction::Fault(RoleFault { every: None, within: None, .. }));
        let action = Rc::new(action.clone());
        if needs_notice {
            self.record_notice(NoticeKind::Acted(Rc::clone(&action)));
        }

        match &*action {
            ClusterAction::Layout(layout) => self.set_layout(layout.clone()),
            ClusterAction::Move(member, to) => self.move_member(*member, to),
            ClusterAction::Link(link) => self.set_link(link),
            ClusterAction::ElectionTimeout(site, range) => self.set_election_timeout(site, *range),
            ClusterAction::IsolateRegion(name) => self.set_isolated(name, true),
            ClusterAction::CrashRegion(name) => self.crash_each(self.replicas_in(name)),
            ClusterAction::RestoreRegion(name) => {
                self.set_isolated(name, false);
                self.restart_each(self.replicas_in(name));
            }
            ClusterAction::MoveLeader(site) => self.move_leader(site),
            ClusterAction::Fault(fault) => self.start_role_fault(&action, *fault),
            ClusterAction::Flap(flap) => self.start_flap(&action, *flap),
            ClusterAction::RollingRestart(restart) => self.start_rolling_restart(&action, *restart),
            ClusterAction::RandomFaults(faults) => self.start_random_faults(&action, *faults),
            ClusterAction::StopFaults(id) => self.stop_faults(*id),
            &ClusterAction::GiveUp { request, reason, after } => self.give_up(request, reason, after),
            &ClusterAction::Postpone(request, by) => self.postpone(request, by),
            ClusterAction::Program(..) => {}
        }

        self.refresh_injector_deadline();
    }

    pub(super) fn replicas_in(&self, region: &str) -> NodeSet {
        self.layout().replicas_at(&Site::Region(region.into()), self.replica_config.roster.replicas)
    }
}
