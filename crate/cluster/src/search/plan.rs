//! The systematic search: every kind of fault starts at every request, and ends after every later step.
//!
//! Each fault first gets a probe, from which `ends.rs` takes its other durations.
//!
//! A request that only a fault brings out, such as a retry, gets a second fault if there is room.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::driver::{Driver, Step, StepRequest};
use crate::faults::{Hit, Kind, Pinned, Placed, SHORT_MS, Sent, Source};
use crate::machine::Thoroughness;

use super::ends::{Probed, STAGES_MS, next_probe_ms};
use super::runner::{ClusterKind, Failure, Run, Trial, Work};
use super::{MIN_SEEDS, Search};

/// The plan ends after this much work.
pub(super) const BUDGET: Work = 600_000;

/// The runs beyond the promise get this much of it: those with two faults, or those with a pinned fault's usual durations.
const PAIRS_BUDGET: Work = 12_000;
const USUAL_BUDGET: Work = 100_000;

/// The queues take turns, each for this much work. The first probes show the most, so their turns are longer.
const TURN: Work = BUDGET / 40;
const TURN_OF_FIRST_PROBES: Work = TURN * 4;

/// With at most this many requests, all first probes fit into the budget.
const FEW_STARTS: usize = 30;

/// A run that waits in the plan.
struct Planned {
    cluster: ClusterKind,
    /// The last one is the fault that this run is about.
    faults: Vec<Placed>,
    /// How deep inside loops that fault starts and ends.
    depth: usize,
    purpose: Purpose,
}

enum Purpose {
    Probe(Probe),
    /// A shorter fault than that of this probe.
    End(Rc<Probed>),
    /// A duration that random faults have.
    Usual,
}

#[derive(Clone, Copy)]
struct Probe {
    /// An earlier probe has shown the steps up to this duration.
    known_ms: u64,
    longest_ms: u64,
}

/// The order within a queue. If the budget leaves runs out, those are beyond the promise, or lie deep inside loops.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Order {
    is_extra: bool,
    depth: usize,
    number: u64,
}

#[derive(Default)]
struct Queue {
    waiting: BTreeMap<Order, Planned>,
    work: Work,
}

#[derive(Default)]
pub(super) struct Plan {
    seed: u64,
    /// One for the first probes, and one for the other runs of each stage.
    queues: [Queue; 1 + STAGES_MS.len()],
    added: u64,
    /// The requests at which faults start, each by its source and its place among that source's steps.
    known: BTreeSet<(Source, usize)>,
    singles_tried: usize,
    pairs_tried: usize,
    /// What the runs beyond the promise may still use.
    extra_work_left: Work,
    /// The requests that `only_fault` does not name.
    pub(super) other_requests: BTreeSet<String>,
}

impl Plan {
    pub(super) fn is_complete(&self) -> bool {
        self.singles_waiting() == 0
    }

    /// What a test that has passed has covered.
    pub(super) fn coverage(&self) -> String {
        let (tried, waiting) = (self.singles_tried, self.singles_waiting());
        let singles = match waiting {
            0 => format!("every single fault in {tried} runs"),
            _ => format!("only a sample of the single faults: {tried} of at least {} runs", tried + waiting),
        };

        match self.pairs_tried {
            0 => singles,
            pairs => format!("{singles}, two faults in {pairs} more"),
        }
    }

    pub(super) fn work(&self) -> Work {
        self.queues.iter().map(|queue| queue.work).sum()
    }

    fn singles_waiting(&self) -> usize {
        self.queues.iter().flat_map(|queue| queue.waiting.keys()).filter(|order| !order.is_extra).count()
    }

    fn add(&mut self, planned: Planned) {
        self.added += 1;
        let (is_extra, depth) = (planned.is_extra(), planned.depth);

        // With its bits reversed, the number spreads a sample evenly over the requests and the kinds.
        let spread = self.added.reverse_bits();

        let order = if !planned.is_first_probe() {
            Order { is_extra, depth, number: spread }
        } else if self.known.len() <= FEW_STARTS {
            // The simplest kinds were added first, and they make the simplest reports.
            Order { is_extra, depth: 0, number: self.added }
        } else {
            // After a lost answer, the write has taken effect and the program does not know it. So every round gets one.
            let is_urgent = planned.fault().kind == Kind::LoseAnswer;
            Order { is_extra, depth: if is_urgent { 0 } else { depth }, number: spread }
        };
        self.queues[planned.queue()].waiting.insert(order, planned);
    }

    fn next(&mut self, budget: Work) -> Option<Planned> {
        if self.work() >= budget {
            return None;
        }

        let turn_of = |(nth, queue): (usize, &Queue)| {
            let first =
                queue.waiting.keys().next().filter(|order| !order.is_extra || self.extra_work_left > 0)?;
            let turns = queue.work / if nth == 0 { TURN_OF_FIRST_PROBES } else { TURN };
            Some((first.is_extra, turns, nth))
        };

        let (.., nth) = self.queues.iter().enumerate().filter_map(turn_of).min()?;
        self.queues[nth].waiting.pop_first().map(|(_, planned)| planned)
    }

    fn count(&mut self, planned: &Planned, work: Work) {
        self.queues[planned.queue()].work += work;

        if planned.is_extra() {
            self.extra_work_left = self.extra_work_left.saturating_sub(work);
            self.pairs_tried += usize::from(planned.faults.len() > 1);
        } else {
            self.singles_tried += 1;
        }
    }

    /// Plans a probe of each kind for these requests, after the faults `before`.
    fn add_probes(
        &mut self,
        cluster: ClusterKind,
        before: &[Placed],
        starts: &[(Sent, usize)],
        kinds: &[Kind],
    ) {
        for &kind in kinds {
            for &(sent, depth) in starts.iter().filter(|(sent, _)| kind.fits(*sent)) {
                let longest_ms = kind.longest_ms(sent).max(1);
                let fault = Placed { place: sent.place, kind, ms: longest_ms.min(SHORT_MS) };

                let purpose = Purpose::Probe(Probe { known_ms: 0, longest_ms });
                self.add(Planned { cluster, faults: [before, &[fault]].concat(), depth, purpose });
            }
        }
    }

    /// Plans what random faults can do, because a report may have named one of them. They hit any round of a loop.
    fn add_usual_durations(&mut self, cluster: ClusterKind, requests: &[Sent], kinds: &[Kind]) {
        for &kind in kinds {
            for sent in requests.iter().filter(|&&sent| kind.fits(sent)) {
                for &ms in kind.durations() {
                    let faults = vec![Placed { place: sent.place, kind, ms }];
                    self.add(Planned {
                        cluster,
                        faults,
                        depth: sent.place.round as usize,
                        purpose: Purpose::Usual,
                    });
                }
            }
        }
    }

    /// The requests of these steps that have no faults in the plan yet, each with its depth.
    fn new_starts(&mut self, steps: &[Step], pinned: Option<&Pinned>) -> Vec<(Sent, usize)> {
        let mut starts = Vec::new();

        for step in steps {
            let Some(StepRequest { op, sent: Some(sent), nth, .. }) = &step.request else { continue };

            if pinned.is_some_and(|pinned| !pinned.matches(op)) {
                self.other_requests.insert(Pinned::words_of(op));
            } else if self.known.insert((sent.place.source, *nth)) {
                starts.push((*sent, step.depth));
            }
        }

        // The first task's requests come first, so that a report names C1 if it can.
        starts.sort_by_cached_key(|(sent, _)| sent.place.source.task);
        starts
    }

    /// Plans the ends that a probe has shown, and the next probe.
    fn follow_probe(&mut self, planned: &Planned, probe: Probe, hit: &Hit, driver: &Driver, steps: &[Step]) {
        let (probed, ends) = Probed::of(hit, driver, steps, probe.known_ms);
        let probed = Rc::new(probed);

        for (ms, depth) in ends {
            self.add(Planned {
                depth: planned.depth + depth,
                ..planned.lasting(ms, Purpose::End(Rc::clone(&probed)))
            });
        }

        if hit.fault.ms < probe.longest_ms
            && let Some(ms) = next_probe_ms(hit, driver)
        {
            let next = Purpose::Probe(Probe { known_ms: hit.fault.ms, ..probe });
            self.add(planned.lasting(ms.min(probe.longest_ms), next));
        }
    }

    fn follow_end(&mut self, planned: &Planned, probed: &Rc<Probed>, hit: &Hit, driver: &Driver) {
        if let Some(ms) = probed.next_order_ms(hit, driver) {
            self.add(Planned {
                depth: planned.depth + 1,
                ..planned.lasting(ms, Purpose::End(Rc::clone(probed)))
            });
        }
    }
}

impl Planned {
    fn fault(&self) -> Placed {
        self.faults[self.faults.len() - 1]
    }

    fn is_extra(&self) -> bool {
        self.faults.len() > 1 || matches!(self.purpose, Purpose::Usual)
    }

    fn is_first_probe(&self) -> bool {
        matches!(self.purpose, Purpose::Probe(Probe { known_ms: 0, .. }))
    }

    fn queue(&self) -> usize {
        let stage = STAGES_MS.partition_point(|&longest| longest < self.fault().ms);
        if self.is_first_probe() { 0 } else { 1 + stage }
    }

    fn lasting(&self, ms: u64, purpose: Purpose) -> Self {
        let mut faults = self.faults.clone();
        faults[self.faults.len() - 1].ms = ms;
        Self { cluster: self.cluster, faults, depth: self.depth, purpose }
    }
}

impl Search<'_> {
    /// Plans the first probes, for the requests of a run without faults. Returns that run's failure.
    pub(super) fn start_plan(&mut self) -> Option<Failure> {
        // A generated input may be empty, so the plan is for the first seed that has something to hit.
        for nth in 0..self.seeds.len().min(MIN_SEEDS) {
            let failure = self.start_plan_with(self.seeds[nth]);
            if failure.is_some() || !self.plan.known.is_empty() {
                return failure;
            }
        }
        None
    }

    fn start_plan_with(&mut self, seed: u64) -> Option<Failure> {
        let extra_work_left = if self.pinned.is_some() { USUAL_BUDGET } else { PAIRS_BUDGET };
        self.plan = Plan { seed, extra_work_left, ..Plan::default() };

        // The test's own cluster gets the faults that only it can show.
        let mut own_kinds = self.kinds.clone();
        own_kinds.retain(|kind| kind.hits_replica() && self.runner.can_clients_notice_replicas());
        let needs_own = self.runner.has_stand_in() && (self.pinned.is_some() || !own_kinds.is_empty());

        for cluster in needs_own.then_some(ClusterKind::Own).into_iter().chain([ClusterKind::StandIn]) {
            let run = self.runner.run(&Trial::new(seed, cluster));
            if run.failure.is_some() {
                return run.failure;
            }

            self.plan.known.clear();
            let starts = self.plan.new_starts(&run.driver.steps(), self.pinned.as_ref());
            let kinds = self.runner.kinds_at(cluster, &self.kinds);

            self.plan.add_probes(
                cluster,
                &[],
                &starts,
                if cluster == ClusterKind::Own { &own_kinds } else { &kinds },
            );
            if let Some(pinned) = &self.pinned {
                self.plan.add_usual_durations(cluster, &run.driver.targets_matching(pinned), &kinds);
            }
        }
        None
    }

    /// Goes on with the plan until a run fails. It skips the runs whose faults are not wanted.
    pub(super) fn next_planned_failure(
        &mut self,
        budget: Work,
        is_wanted: impl Fn(&[Placed]) -> bool,
    ) -> Option<Failure> {
        while let Some(planned) = self.plan.next(budget) {
            if !is_wanted(&planned.faults) {
                continue;
            }

            // The first probes bring out a machine's new states. The other runs mostly repeat those.
            let thoroughness =
                if planned.is_first_probe() { Thoroughness::EachCommand } else { Thoroughness::AtEnd };

            let trial = Trial {
                faults: planned.faults.clone(),
                thoroughness,
                ..Trial::new(self.plan.seed, planned.cluster)
            };
            let work_before = self.runner.work;
            let run = self.runner.run(&trial);
            self.plan.count(&planned, self.runner.work - work_before);

            self.follow(&planned, &run);

            if run.failure.is_some() {
                return run.failure;
            }
        }
        None
    }

    /// Plans the runs that this one has shown to be worth trying.
    fn follow(&mut self, planned: &Planned, Run { driver, failure }: &Run) {
        let (fault, hits) = (planned.fault(), driver.faults.hits.borrow());
        let Some(hit) = hits.iter().find(|hit| hit.fault == fault && !fault.kind.hits_replica()) else {
            return;
        };

        match &planned.purpose {
            Purpose::Probe(probe) => {
                let steps = driver.steps();
                self.plan.follow_probe(planned, *probe, hit, driver, &steps);

                if planned.faults.len() == 1 && failure.is_none() && self.pinned.is_none() {
                    let starts = self.plan.new_starts(&steps, None);
                    let kinds = self.runner.kinds_at(planned.cluster, &self.kinds);
                    self.plan.add_probes(planned.cluster, &planned.faults, &starts, &kinds);
                }
            }
            Purpose::End(probed) => self.plan.follow_end(planned, probed, hit, driver),
            Purpose::Usual => {}
        }
    }
}
