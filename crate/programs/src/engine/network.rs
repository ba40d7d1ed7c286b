//! The datagrams in flight between programs, and the faults of their network.

use std::collections::BTreeMap;

use crate::raft::Micros;
use crate::sim::{self, Address, Handling, Link, MessageId, Scenario, SettingsChange};

use super::message::Datagram;
use super::playback::{DropReason, ProgramEvent};
use super::random::Random;
use super::tracer::Tracer;

/// The stage shows a datagram that is held back as one that takes this long.
const HELD_FLIGHT: Micros = Micros(10_000_000);

#[derive(Clone)]
pub struct Flight {
    pub datagram: Datagram,
    /// Set if it will not arrive.
    pub dropped: Option<DropReason>,
    /// Whether it was held back. It is then past any cut.
    pub was_held: bool,
}

pub struct Network {
    /// How long a datagram travels unless the latency is tuned.
    pub hop: Micros,
    /// The links that actions have cut, by the rules of scenarios. Only its cuts are used.
    pub links: sim::Network,
    /// By the time at which they are due, then in the order of sending.
    flights: BTreeMap<(Micros, u64), Flight>,
    queued: u64,
    held: Vec<Datagram>,
    /// The datagrams that have arrived at paused replicas, in that order.
    unread: Vec<Datagram>,
    latency: Option<(Micros, Micros)>,
    loss: f64,
    duplication: f64,
    random: Random,
}

impl Network {
    pub fn new(hop: Micros, seed: u64) -> Self {
        Self {
            hop,
            links: sim::Network::new(Scenario::default().network, seed),
            flights: BTreeMap::new(),
            queued: 0,
            held: Vec::new(),
            unread: Vec::new(),
            latency: None,
            loss: 0.0,
            duplication: 0.0,
            // Not the run's own numbers: a fault of the network must not change the seeds of the processes.
            random: Random::new(seed + (1 << 31)),
        }
    }

    pub fn next_due(&self) -> Micros {
        self.flights.first_key_value().map_or(Micros::NEVER, |(&(due, _), _)| due)
    }

    pub fn take_next(&mut self) -> Option<Flight> {
        self.flights.pop_first().map(|(_, flight)| flight)
    }

    pub fn queue(&mut self, due: Micros, datagram: Datagram, dropped: Option<DropReason>) {
        self.queued += 1;
        self.flights.insert((due, self.queued), Flight { datagram, dropped, was_held: false });
    }

    pub fn is_cut(&self, datagram: &Datagram) -> bool {
        matches!((datagram.from, datagram.to), (Address::Replica(from), Address::Replica(to)) if self.links.is_cut((from, to)))
    }

    pub fn duplicates(&self) -> bool {
        self.duplication > 0.0
    }

    /// Whether every datagram on a link that is not cut arrives in time.
    pub fn is_reliable(&self) -> bool {
        self.loss == 0.0 && self.latency.is_none_or(|(_, max)| max <= self.hop)
    }

    pub fn tune(&mut self, change: &SettingsChange) {
        self.latency = change.latency.or(self.latency);
        self.loss = change.loss.unwrap_or(self.loss);
        self.duplication = change.duplication.unwrap_or(self.duplication);
    }

    /// Sends a datagram between replicas, and loses, repeats or delays it as the network is tuned.
    pub fn transmit(
        &mut self,
        now: Micros,
        delay: Micros,
        datagram: Datagram,
        dropped: Option<DropReason>,
        tracer: &mut Tracer,
    ) {
        if let Some(DropReason::Cut | DropReason::Lost) = dropped {
            return self.queue(now.after(Micros(self.hop.0.div_ceil(2))), datagram, dropped);
        }
        let due = self.arrival(now).after(delay);
        if due != now.after(self.hop) {
            tracer.record(|_| ProgramEvent::Delay { at: now.0, id: datagram.id, arrives: due.0 });
        }
        let is_lost = self.happens(self.loss);
        self.queue(due, datagram.clone(), if is_lost { Some(DropReason::Lost) } else { dropped });
        if self.happens(self.duplication) {
            let due = self.arrival(now);
            self.queue(due, tracer.post(now, due, datagram.from, datagram.to, &datagram.message), dropped);
        }
    }

    pub fn hold(&mut self, now: Micros, links: &[Link], tracer: &mut Tracer) {
        let is_on_link =
            |one: &Datagram| links.iter().any(|&(from, to)| (one.from, one.to) == (from.into(), to.into()));
        self.hold_where(now, is_on_link, tracer);
    }

    pub fn hold_where(&mut self, now: Micros, holds: impl Fn(&Datagram) -> bool, tracer: &mut Tracer) {
        self.flights.retain(|_, Flight { datagram, dropped, .. }| {
            let is_held = dropped.is_none() && holds(datagram);
            if is_held {
                tracer.record(|_| ProgramEvent::Delay {
                    at: now.0,
                    id: datagram.id,
                    arrives: now.after(HELD_FLIGHT).0,
                });
                self.held.push(datagram.clone());
            }
            !is_held
        });
    }

    pub fn held(&self) -> &[Datagram] {
        &self.held
    }

    pub fn release(&mut self, now: Micros, tracer: &mut Tracer) {
        let due = now.after(self.hop);
        for datagram in self.held.drain(..) {
            tracer.record(|_| ProgramEvent::Delay { at: now.0, id: datagram.id, arrives: due.0 });
            self.queued += 1;
            self.flights.insert((due, self.queued), Flight { datagram, dropped: None, was_held: true });
        }
    }

    pub fn keep_unread(&mut self, datagram: Datagram) {
        self.unread.push(datagram);
    }

    /// Lets the datagrams that have waited at a replica arrive now. They are past any cut. Those of clients come
    /// first, as they do for our own replicas: a stale leader then gets a request before it hears of its successor.
    pub fn deliver_unread(&mut self, now: Micros, to: Address) {
        self.unread.sort_by_key(|datagram| matches!(datagram.from, Address::Replica(_)));
        for datagram in self.unread.extract_if(.., |datagram| datagram.to == to) {
            self.queued += 1;
            self.flights.insert((now, self.queued), Flight { datagram, dropped: None, was_held: true });
        }
    }

    fn happens(&mut self, share: f64) -> bool {
        share > 0.0 && self.random.share() < share
    }

    fn arrival(&mut self, now: Micros) -> Micros {
        let Some((min, max)) = self.latency else { return now.after(self.hop) };
        let (min, max) = (min.0 as f64 / 1_000.0, max.0 as f64 / 1_000.0);
        now.after(Micros((1_000.0 * (min + self.random.share() * (max - min))).ceil() as u64))
    }

    /// # Errors
    /// If the datagram is not in flight.
    pub fn handle(
        &mut self,
        now: Micros,
        id: MessageId,
        handling: Handling,
        tracer: &mut Tracer,
    ) -> Result<(), String> {
        let found = self.flights.iter().find(|(_, flight)| flight.datagram.id == id.0);
        let (&key, flight) = found.ok_or("the message is no longer in flight")?;
        let Flight { datagram, dropped, .. } = flight.clone();
        if handling != Handling::Duplicate {
            self.flights.remove(&key);
        }
        match handling {
            Handling::Deliver => self.queue(now, datagram, dropped),
            Handling::Drop => self.queue(now, datagram, Some(DropReason::Dropped)),
            Handling::Delay(by) => {
                let due = Micros(key.0.0.saturating_add_signed(by)).max(now);
                tracer.record(|_| ProgramEvent::Delay { at: now.0, id: id.0, arrives: due.0 });
                self.queue(due, datagram, dropped);
            }
            Handling::Duplicate => {
                let due = now.after(self.hop);
                self.queue(
                    due,
                    tracer.post(now, due, datagram.from, datagram.to, &datagram.message),
                    dropped,
                );
            }
        }
        Ok(())
    }
}
