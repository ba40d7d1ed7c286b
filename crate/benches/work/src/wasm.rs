//! The exports for JavaScript.

use raft_playground::check::Checker;
use raft_playground::sim::{Cluster, Slot};
use raft_playground::wasm::{Handover, Simulation, micros};
use wasm_bindgen::prelude::*;

use crate::load::{Load, Proposer, Work, leader};

fn load(in_flight: u32) -> Load {
    if in_flight == 0 { Load::OneAtATime } else { Load::InFlight(u64::from(in_flight)) }
}

/// Runs a whole load with the queue in Rust; `in_flight` 0 is one at a time. Returns the messages sent.
#[wasm_bindgen]
pub fn run(in_flight: u32, puts: u32, checked: bool) -> f64 {
    let (load, puts) = (load(in_flight), u64::from(puts));
    let work = if checked { Work::run(load, puts, Checker::default()) } else { Work::run(load, puts, ()) };
    work.messages as f64
}

/// Like [`run`], with batched proposals.
#[wasm_bindgen]
pub fn run_batches(in_flight: u32, puts: u32) -> f64 {
    let load = if in_flight == 0 { Load::OneAtATime } else { Load::Batches(u64::from(in_flight)) };
    Work::run(load, u64::from(puts), ()).messages as f64
}

/// A cluster under load, driven by the page's JavaScript queue.
///
/// The queue sees the first puts as an action. In page mode all puts are actions, due at once whenever the
/// load allows more. The bare cluster proposes them after handling a message.
#[wasm_bindgen]
pub struct Loaded {
    core: Core,
    load: Load,
    puts: u64,
    proposer: Option<Proposer>,
    messages_before: u64,
}

/// What the queue drives.
enum Core {
    /// The page's full simulation, with trace and checks.
    Page(Box<Simulation>),
    /// The bare cluster.
    Alone(Box<Cluster>, Box<Handover>),
}

#[wasm_bindgen]
impl Loaded {
    /// A load before an election, with trace and checks or without.
    ///
    /// # Errors
    /// Never, because the scenario is our own.
    #[wasm_bindgen(constructor)]
    pub fn new(in_flight: u32, puts: u32, alone: bool) -> Result<Self, JsValue> {
        let load = load(in_flight);
        let scenario = load.scenario();
        let mut core = if alone {
            Core::Alone(Cluster::new(&scenario).into(), Box::default())
        } else {
            Core::Page(Simulation::new(&scenario.write(), None)?.into())
        };
        core.load(|_| ());
        Ok(Self { core, load, puts: u64::from(puts), proposer: None, messages_before: 0 })
    }

    /// As of the simulation.
    pub fn deliver(&mut self, slot: u32, now: f64) -> f64 {
        let ahead = match &mut self.core {
            Core::Page(simulation) => simulation.deliver(slot, now),
            Core::Alone(cluster, handover) => {
                let ended = cluster.deliver(Slot(slot), micros(now));
                if let Some(proposer) = &mut self.proposer {
                    proposer.refill(cluster);
                }
                cluster.clear_records();
                handover.fill(cluster);
                return handover.ahead(Slot(slot), ended);
            }
        };
        // If the driver has to read the header anyway, that announces the action too.
        if self.invite(now) && ahead >= 0.0 { now } else { ahead }
    }

    /// As of the simulation.
    pub fn wake(&mut self, now: f64) {
        match &mut self.core {
            Core::Page(simulation) => simulation.wake(now),
            Core::Alone(..) => self.core.load(|cluster| cluster.wake(micros(now))),
        }
        self.invite(now);
    }

    /// Proposes as much as the load allows.
    pub fn act(&mut self, _now: f64) {
        if let Some(proposer) = &mut self.proposer {
            self.core.load(|cluster| proposer.refill(cluster));
        }
    }

    /// As of the simulation.
    pub fn header_ptr(&self) -> u32 {
        match &self.core {
            Core::Page(simulation) => simulation.header_ptr(),
            Core::Alone(_, handover) => handover.header_ptr(),
        }
    }

    /// Begins the load, if there is a leader.
    pub fn begin(&mut self, now: f64) -> bool {
        let cluster = self.core.cluster();
        if leader(cluster).is_some() {
            self.messages_before = cluster.transport().counters.messages;
            self.proposer = Some(Proposer::new(self.load, self.puts, cluster));
            self.invite(now);
        }
        self.proposer.is_some()
    }

    /// Whether every replica has applied all puts.
    pub fn done(&mut self) -> bool {
        let cluster = self.core.cluster();
        self.proposer.as_mut().is_some_and(|proposer| proposer.done(cluster))
    }

    /// Messages sent since the load began, once it is done.
    pub fn messages(&self) -> f64 {
        let cluster = self.core.cluster();
        self.proposer.iter().for_each(|proposer| proposer.check(cluster));
        (cluster.transport().counters.messages - self.messages_before) as f64
    }

    /// Lets the queue call [`Loaded::act`] next if there is something to propose. Returns whether there is.
    fn invite(&mut self, now: f64) -> bool {
        let wants = self.proposer.as_mut().is_some_and(|proposer| proposer.wants(self.core.cluster()));
        if wants {
            self.core.announce_action(now);
        }
        wants
    }
}

impl Core {
    #[inline]
    fn cluster(&self) -> &Cluster {
        match self {
            Self::Page(simulation) => simulation.cluster(),
            Self::Alone(cluster, _) => cluster,
        }
    }

    /// Changes the cluster directly, and hands over what it sends.
    fn load(&mut self, work: impl FnOnce(&mut Cluster)) {
        match self {
            Self::Page(simulation) => simulation.load(work),
            Self::Alone(cluster, handover) => {
                work(cluster);
                cluster.clear_records();
                handover.fill(cluster);
                // Like the simulation with an empty script.
                handover.announce_action(f64::INFINITY);
            }
        }
    }

    fn announce_action(&mut self, at: f64) {
        match self {
            Self::Page(simulation) => simulation.announce_action(at),
            Self::Alone(_, handover) => handover.announce_action(at),
        }
    }
}
