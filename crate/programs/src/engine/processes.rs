//! Which processes of a run have started, and when each wants to go on.

use std::collections::VecDeque;

use crate::raft::{Micros, NodeId, NodeSet};
use crate::sim::{Address, ClientId};

use super::process::{ProcessCall, ProcessStep};
use super::random::Random;

/// Processes start within this many µs, not in the same instant.
const STARTUP_SPREAD: u64 = 10_000;

/// A process that runs inside the crate, and so needs no driver.
pub trait Native {
    /// Starts or restarts the process with what it has made durable.
    fn start(&mut self, now: Micros, seed: u32, records: bool);

    fn step(&mut self, now: Micros, datagram: Option<&str>) -> ProcessStep;
}

pub struct Process {
    address: Address,
    /// None if the driver runs the process.
    pub native: Option<Box<dyn Native>>,
    pub has_started: bool,
    pub wake: Micros,
}

pub enum Begun {
    ByDriver(ProcessCall),
    Done(ProcessStep),
}

pub struct Processes {
    all: Vec<Process>,
    random: Random,
    records: bool,
    /// The processes that the driver has yet to kill.
    pub kills: VecDeque<ProcessCall>,
    /// Whether all clients are in the process of the first.
    pub clients_share_one: bool,
    /// These replicas take no step. Their timers fire late, when they resume.
    pub paused: NodeSet,
}

impl Processes {
    /// Every replica is a process, and so are the first `clients` clients.
    pub fn new(replicas: u8, clients: u8, seed: u64, records: bool) -> Self {
        let mut random = Random::new(seed);
        let addresses =
            (0..replicas).map(|id| NodeId(id).into()).chain((0..clients).map(|id| ClientId(id).into()));
        let process = |address| Process {
            address,
            native: None,
            has_started: false,
            wake: Micros(random.below(STARTUP_SPREAD)),
        };
        Self {
            all: addresses.map(process).collect(),
            random,
            records,
            kills: VecDeque::new(),
            clients_share_one: false,
            paused: NodeSet::default(),
        }
    }

    fn host_of(&self, address: Address) -> Address {
        if self.clients_share_one && matches!(address, Address::Client(_)) {
            ClientId(0).into()
        } else {
            address
        }
    }

    /// None for a client that the protocol plays itself.
    pub fn get(&mut self, address: impl Into<Address>) -> Option<&mut Process> {
        let address = self.host_of(address.into());
        self.all.iter_mut().find(|process| process.address == address)
    }

    pub fn has_natives(&self) -> bool {
        self.all.iter().any(|process| process.native.is_some())
    }

    pub const fn is_paused(&self, address: Address) -> bool {
        matches!(address, Address::Replica(id) if self.paused.contains(id))
    }

    fn running(&self) -> impl Iterator<Item = &Process> {
        self.all.iter().filter(|process| !self.is_paused(process.address))
    }

    pub fn next_wake(&self) -> Micros {
        self.running().map(|process| process.wake).fold(Micros::NEVER, Micros::min)
    }

    pub fn first_due(&self, now: Micros) -> Option<Address> {
        self.running().find(|process| process.wake <= now).map(|process| process.address)
    }

    /// Begins a step of the process, and starts the process first if necessary.
    pub fn begin_step(&mut self, address: Address, now: Micros, datagram: Option<&str>) -> Option<Begun> {
        let address = self.host_of(address);
        let (number, process) = (0..).zip(&mut self.all).find(|(_, process)| process.address == address)?;
        let seed = (!std::mem::replace(&mut process.has_started, true)).then(|| self.random.bits());
        let Some(native) = &mut process.native else {
            let datagram = datagram.map(String::from);
            return Some(Begun::ByDriver(ProcessCall::Step { process: number, now: now.0, datagram, seed }));
        };
        if let Some(seed) = seed {
            native.start(now, seed, self.records);
        }
        Some(Begun::Done(native.step(now, datagram)))
    }

    pub fn kill(&mut self, address: Address, slow_disk: bool) {
        let address = self.host_of(address);
        for (number, process) in (0..).zip(&mut self.all).filter(|(_, process)| process.address == address) {
            if process.has_started && process.native.is_none() {
                self.kills.push_back(ProcessCall::Kill { process: number, slow_disk });
            }
            (process.has_started, process.wake) = (false, Micros::NEVER);
        }
    }
}
