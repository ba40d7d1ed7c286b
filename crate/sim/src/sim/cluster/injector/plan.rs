//! The steps that the injector has yet to take.

use std::rc::Rc;

use oorandom::Rand32;

use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::{ClusterAction, Flap, Link, RandomFaults, RoleFault, RollingRestart, Site};

/// Faults have a random stream of their own, so that they change no latency and no timeout by drawing from it.
const RANDOM_STREAM: u64 = 9_000;

/// The state of the fault injector.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Injector {
    pub(super) random: Rand32,
    /// In the order of time, then of insertion.
    pub(super) plan: Vec<Planned>,
    /// The fault whose step is being taken. The steps that it plans belong to it too.
    pub(super) current: Option<RunningFault>,
    /// For each fault that has started, in order: whether it has hit a replica or a link.
    pub(super) have_hit: Vec<bool>,
    pub(super) steps_taken: usize,
    /// Whether the corrections in `lasting` apply.
    pub keeps_lasting_faults: bool,
}

/// A fault that will still hit or repair something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunningFault {
    /// Its number for `stop_faults`. Faults are counted from 1, in the order in which they start.
    pub id: u64,
    /// The action that started it.
    pub action: Rc<ClusterAction>,
}

#[derive(Clone, Debug)]
pub(super) struct Planned {
    pub at: Micros,
    pub fault: Option<RunningFault>,
    pub step: FaultStep,
}

#[derive(Clone, Debug)]
pub(super) enum FaultStep {
    Hit(RoleFault),
    /// Cuts the link, whose ends may not be chosen yet.
    Flap(Flap, Option<Link>),
    /// Starts the next replica's turn, after those in the set.
    NextTurn(RollingRestart, NodeSet),
    /// Stops a replica that has had time to transfer its leadership.
    StopAfterTransfer(RollingRestart, NodeSet, NodeId),
    Random(RandomFaults),
    Crash(NodeId),
    MoveLeader(Site),
    Repair(Repair),
}

/// How to undo a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Repair {
    Restart(NodeId),
    Resume(NodeId),
    Heal(Vec<Link>),
    /// Gives a disk the write time that it had; `None` for the common one.
    ResetDisk(NodeId, Option<Micros>),
}

impl Injector {
    pub fn new(seed: u64, keeps_lasting_faults: bool) -> Self {
        let random = Rand32::new_inc(seed, RANDOM_STREAM);
        Self {
            random,
            plan: Vec::new(),
            current: None,
            have_hit: Vec::new(),
            steps_taken: 0,
            keeps_lasting_faults,
        }
    }

    /// When the next step is due.
    pub fn deadline(&self) -> Micros {
        self.plan.first().map_or(Micros::NEVER, |planned| planned.at)
    }

    pub(super) fn add(&mut self, at: Micros, step: FaultStep) {
        let position = self.plan.partition_point(|planned| planned.at <= at);
        self.plan.insert(position, Planned { at, fault: self.current.clone(), step });
    }

    /// Notes that the fault whose step is being taken has hit something.
    pub(super) fn note_hit(&mut self) {
        if let Some(fault) = &self.current {
            self.have_hit[fault.id as usize - 1] = true;
        }
    }

    /// A random time from one microsecond to `longest`.
    pub(super) fn draw(&mut self, longest: Micros) -> Micros {
        let longest = u32::try_from(longest.0).unwrap_or(u32::MAX).max(1);
        Micros(u64::from(self.random.rand_range(0..longest)) + 1)
    }

    /// Takes the first repair that passes a test out of the plan.
    pub(super) fn cancel_repair(&mut self, test: impl Fn(&Repair) -> bool) -> Option<Repair> {
        let position = self.plan.iter().position(|planned| planned.repair().is_some_and(&test))?;
        self.plan.remove(position).repair().cloned()
    }

    /// Whether a fault keeps this link cut, and will heal it later.
    pub(super) fn will_heal(&self, link: Link) -> bool {
        let mut repairs = self.plan.iter().filter_map(Planned::repair);
        repairs.any(|repair| matches!(repair, Repair::Heal(links) if links.contains(&link)))
    }

    /// Makes sure that no planned repair heals these links.
    pub(super) fn keep_cut(&mut self, links: &[Link]) {
        for planned in &mut self.plan {
            if let FaultStep::Repair(Repair::Heal(healed)) = &mut planned.step {
                healed.retain(|link| !links.contains(link));
            }
        }
    }
}

impl Planned {
    pub const fn repair(&self) -> Option<&Repair> {
        if let FaultStep::Repair(repair) = &self.step { Some(repair) } else { None }
    }
}
