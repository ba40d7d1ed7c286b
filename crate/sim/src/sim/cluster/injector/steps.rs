//! Starts and stops faults, and takes their steps when they are due.

use std::rc::Rc;

use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::{
    Action, ClusterAction, FaultKind, FaultTarget, Flap, Link, RandomFaults, RoleFault, RollingRestart, Site,
};
use crate::sim::cluster::Cluster;
use crate::sim::replica::Replica;

use super::plan::{FaultStep, Planned, Repair, RunningFault};

#[doc(hidden)]
impl Cluster {
    /// The faults that will still hit or repair something, in the order in which they started.
    #[must_use]
    pub fn running_faults(&self) -> Vec<&RunningFault> {
        let mut running: Vec<&RunningFault> = Vec::new();
        for fault in self.injector.plan.iter().filter_map(|planned| planned.fault.as_ref()) {
            if let Err(position) = running.binary_search_by_key(&fault.id, |other| other.id) {
                running.insert(position, fault);
            }
        }
        running
    }

    /// How many faults have started. That is also the last one's number.
    #[must_use]
    pub const fn faults_started(&self) -> u64 {
        self.injector.have_hit.len() as u64
    }

    /// Whether the fault with this number has hit a replica or a link.
    #[must_use]
    pub fn has_fault_hit(&self, id: u64) -> bool {
        self.injector.have_hit[id as usize - 1]
    }

    /// How many steps the injector has taken on its own. Like an action, each may change cuts and settings.
    pub const fn injector_steps(&self) -> usize {
        self.injector.steps_taken
    }

    pub(in crate::sim) fn start_role_fault(&mut self, action: &Rc<ClusterAction>, fault: RoleFault) {
        let delay = fault.within.map(|within| self.injector.draw(within));
        self.start(action, delay, FaultStep::Hit(fault));
    }

    pub(in crate::sim) fn start_flap(&mut self, action: &Rc<ClusterAction>, flap: Flap) {
        self.start(action, None, FaultStep::Flap(flap, None));
    }

    pub(in crate::sim) fn start_rolling_restart(
        &mut self,
        action: &Rc<ClusterAction>,
        restart: RollingRestart,
    ) {
        self.start(action, None, FaultStep::NextTurn(restart, NodeSet::default()));
    }

    pub(in crate::sim) fn start_random_faults(&mut self, action: &Rc<ClusterAction>, faults: RandomFaults) {
        let delay = self.draw_with_mean(faults.every);
        self.start(action, Some(delay), FaultStep::Random(faults));
    }

    /// Takes a new fault's first step, now or after a delay.
    fn start(&mut self, action: &Rc<ClusterAction>, delay: Option<Micros>, first: FaultStep) {
        self.injector.have_hit.push(false);
        self.injector.current = Some(RunningFault { id: self.faults_started(), action: Rc::clone(action) });

        match delay {
            Some(delay) => self.plan_step(delay, first),
            None => self.take_step(first),
        }
        self.injector.current = None;
    }

    /// Stops one fault or all. Their planned repairs happen now.
    pub(in crate::sim) fn stop_faults(&mut self, id: Option<u64>) {
        let is_stopped = |planned: &mut Planned| {
            planned.fault.as_ref().is_some_and(|fault| id.is_none_or(|id| id == fault.id))
        };
        let stopped: Vec<Planned> = self.injector.plan.extract_if(.., is_stopped).collect();

        for planned in stopped.into_iter().filter(|planned| planned.repair().is_some()) {
            self.plan_step(Micros::ZERO, planned.step);
        }
    }

    pub(in crate::sim) fn crash_each(&mut self, replicas: NodeSet) {
        for id in replicas.iter() {
            self.injector.cancel_repair(|repair| *repair == Repair::Restart(id));
            self.plan_step(Micros::ZERO, FaultStep::Crash(id));
        }
    }

    pub(in crate::sim) fn restart_each(&mut self, replicas: NodeSet) {
        for id in replicas.iter() {
            self.plan_step(Micros::ZERO, FaultStep::Repair(Repair::Restart(id)));
        }
    }

    #[inline(never)]
    pub(in crate::sim) fn plan_first_leader(&mut self, site: &Site) {
        self.plan_step(Micros::ZERO, FaultStep::MoveLeader(site.clone()));
        self.refresh_injector_deadline();
    }

    pub(super) fn plan_step(&mut self, after: Micros, step: FaultStep) {
        self.injector.add(self.now.after(after), step);
    }

    /// Takes the step that is due.
    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn wake_injector(&mut self) {
        let Planned { fault, step, .. } = self.injector.plan.remove(0);

        self.injector.current = fault;
        self.take_step(step);
        self.injector.current = None;

        self.injector.steps_taken += 1;
        self.refresh_injector_deadline();
    }

    fn take_step(&mut self, step: FaultStep) {
        match step {
            FaultStep::Hit(fault) => {
                self.inject(fault.kind, fault.target, fault.lasts);
                if let Some(every) = fault.every {
                    self.plan_step(every, step);
                }
            }
            FaultStep::Flap(flap, link) => self.flap(flap, link),
            FaultStep::NextTurn(restart, done) => self.next_turn(restart, done),
            FaultStep::StopAfterTransfer(restart, done, id) => self.stop_in_turn(restart, done, id),
            FaultStep::Random(faults) => self.inject_at_random(faults),
            FaultStep::Crash(id) => self.with_replica(id, Replica::crash),
            FaultStep::MoveLeader(site) => self.move_leader(&site),
            FaultStep::Repair(repair) => self.repair(repair),
        }
    }

    fn flap(&mut self, flap: Flap, link: Option<Link>) {
        let link = link.or_else(|| self.choose_link(flap.between));
        if let Some((one, other)) = link {
            self.cut_for(one, NodeSet::only(other), Some(flap.down));
        }

        self.plan_step(flap.down.after(flap.up), FaultStep::Flap(flap, link));
    }

    fn next_turn(&mut self, restart: RollingRestart, done: NodeSet) {
        let members = self.newest_configuration().members().within(self.replicas_up());
        let Some(id) = members.without(done).iter().next() else {
            if restart.repeat {
                // If all replicas are down, time must pass before the next try.
                let wait = if done.is_empty() { restart.up } else { Micros::ZERO };
                self.plan_step(wait, FaultStep::NextTurn(restart, NodeSet::default()));
            }
            return;
        };

        // A successor that has had its turn will not have to hand over again.
        let others = self.voters_up().without(NodeSet::only(id));
        let successor = self.best_successor(others.within(done)).or_else(|| self.best_successor(others));

        match successor {
            Some(successor) if restart.transfer && self.is_newest_leader(id) => {
                self.operate(&Action::Transfer(successor));

                // After an election timeout, the transfer has either succeeded or been given up.
                let (_, timeout) = self.election_timeout_of(id, self.now);
                self.plan_step(timeout, FaultStep::StopAfterTransfer(restart, done, id));
            }
            _ => self.stop_in_turn(restart, done, id),
        }
    }

    fn stop_in_turn(&mut self, restart: RollingRestart, done: NodeSet, id: NodeId) {
        if self.replicas_up().contains(id) {
            self.crash_for(id, Some(restart.down));
        }

        self.plan_step(
            restart.down.after(restart.up),
            FaultStep::NextTurn(restart, done.with(NodeSet::only(id))),
        );
    }

    fn inject_at_random(&mut self, faults: RandomFaults) {
        let lasts = Some(self.draw_with_mean(faults.lasts));
        match self.injector.random.rand_range(0..3) {
            0 => self.inject(FaultKind::Crash, FaultTarget::Any, lasts),
            1 => self.inject(FaultKind::Isolate, FaultTarget::Any, lasts),
            _ => {
                if let Some((one, other)) = self.choose_link([FaultTarget::Any; 2]) {
                    self.cut_for(one, NodeSet::only(other), lasts);
                }
            }
        }

        let wait = self.draw_with_mean(faults.every);
        self.plan_step(wait, FaultStep::Random(faults));
    }

    fn draw_with_mean(&mut self, mean: Micros) -> Micros {
        self.injector.draw(mean.after(mean))
    }
}
