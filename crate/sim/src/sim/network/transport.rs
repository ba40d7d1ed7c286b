//! Messages in flight, and the tickets by which drivers refer to them.

use crate::grader::Grader;
use crate::kv::Digest;
use crate::raft::{Micros, NodeId};
use crate::scenario::{Address, MessageId};

use super::envelope::{Body, Envelope};
use super::{Delivery, Network};

/// Where an envelope is stored until its message is handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slot(pub u32);

/// The statistics of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    /// Events processed: deliveries, deadlines and actions.
    pub processed: u64,
    /// Messages sent between replicas, whether they arrive or not. A message to all replicas counts once for each.
    pub messages: u64,
    /// Operations that clients requested, without retries.
    pub requests: u64,
    /// Requests answered ok.
    pub ok: u64,
    /// Requests answered "fail" or "session expired".
    pub failed: u64,
    /// Requests answered "redirect".
    pub redirected: u64,
}

/// An entry in a driver's queue. Tickets are ordered by time, then by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket {
    /// When to handle the message.
    pub due: Micros,
    /// Its id.
    pub id: MessageId,
    /// Where it is stored.
    pub slot: Slot,
}

/// The storage of a slot. Readers get the box itself, because an envelope is expensive to move.
pub type EnvelopeBox = Box<Option<Envelope>>;

/// Sends messages and stores them until they are handled. The driver decides in which order that happens.
#[derive(Clone, Debug)]
pub struct Transport {
    /// Decides what happens to each message.
    pub network: Network,
    /// The CS 3700 grader, which sees every message.
    pub grader: Grader,
    /// The hash of everything that was sent and handled.
    pub hash: Digest,
    /// The statistics of the run.
    pub counters: Counters,
    /// How many records of the current event come before the next message.
    pub told: u32,
    /// Whether a journal is being written, which needs extra records.
    pub journaling: bool,
    in_flight: Vec<EnvelopeBox>,
    free: Vec<Slot>,
    /// An empty box for the next message that is read.
    spare: Option<EnvelopeBox>,
    next_id: u64,
    /// The messages that the driver has not seen yet.
    fresh: Vec<Ticket>,
}

impl Transport {
    /// Starts without messages.
    #[must_use]
    pub fn new(network: Network, seed: u64) -> Self {
        Self {
            network,
            grader: Grader::new(seed),
            hash: Digest::default(),
            counters: Counters::default(),
            told: 0,
            journaling: false,
            in_flight: Vec::new(),
            free: Vec::new(),
            spare: None,
            next_id: 0,
            fresh: Vec::new(),
        }
    }

    /// Shows the grader a message.
    #[inline(always)]
    fn observe(&mut self, now: Micros, from: Address, to: Address, leader: Option<NodeId>) {
        if let Address::Replica(sender) = from {
            self.grader.hear(sender, leader);
            self.grader.turned = now;
        }
        if let Address::Replica(receiver) = to {
            self.counters.messages += u64::from(self.grader.pass_on(from, receiver, now));
        }
    }

    /// Counts a message from an external program, without storing it. Returns whether it arrives.
    pub fn pass(&mut self, now: Micros, from: NodeId, to: Address, leader: Option<NodeId>) -> bool {
        self.observe(now, from.into(), to, leader);
        self.network.delivery(now, from.into(), to).doom.is_none()
    }

    /// Sends a message, and a second one if the network duplicates it.
    pub fn send(&mut self, now: Micros, from: Address, to: Address, leader: Option<NodeId>, body: Body) {
        self.observe(now, from, to, leader);

        if self.network.duplicates(from, to) {
            self.dispatch_copy(now, from, to, leader, &body);
        }
        self.dispatch(now, from, to, leader, false, body);
    }

    #[cold]
    fn dispatch_copy(
        &mut self,
        now: Micros,
        from: Address,
        to: Address,
        leader: Option<NodeId>,
        body: &Body,
    ) {
        self.dispatch(now, from, to, leader, true, body.clone());
    }

    // Inlined with everything it calls, so that the envelope is built where it is stored.
    #[inline(always)]
    fn dispatch(
        &mut self,
        now: Micros,
        from: Address,
        to: Address,
        leader: Option<NodeId>,
        copy: bool,
        body: Body,
    ) {
        let Delivery { arrives, due, doom } = self.network.delivery(now, from, to);
        let id = self.take_id();
        let told = self.told;
        self.mix(from, to, due, &body);
        self.store(Envelope { id, from, to, leader, sent: now, due, arrives, doom, told, copy, body });
    }

    fn take_id(&mut self) -> MessageId {
        self.next_id += 1;
        MessageId(self.next_id)
    }

    /// Adds a message to the hash of the run. This must happen before the envelope is built: reading from the envelope
    /// afterwards would force a copy.
    #[inline(always)]
    fn mix(&mut self, from: Address, to: Address, due: Micros, body: &Body) {
        let addresses = u64::from(from.number()) << 8 | u64::from(to.number());
        self.hash.mix(addresses | due.0 << 16);
        body.mix_into(&mut self.hash);
    }

    #[inline(always)]
    fn store(&mut self, envelope: Envelope) {
        // Memory runs out long before 4 billion messages.
        let slot = self.free.pop().unwrap_or(Slot(self.in_flight.len() as u32));
        self.fresh.push(Ticket { due: envelope.due, id: envelope.id, slot });

        match self.in_flight.get_mut(slot.0 as usize) {
            Some(stored) if stored.is_none() => **stored = Some(envelope),
            _ => self.in_flight.push(Box::new(Some(envelope))),
        }
    }

    /// Duplicates a message in flight. The copy arrives with the original.
    pub fn duplicate(&mut self, slot: Slot) {
        let Some(original) = self.envelope(slot).cloned() else { return };
        let id = self.take_id();
        let due = original.arrives;

        self.mix(original.from, original.to, due, &original.body);
        self.store(Envelope { id, due, doom: None, told: self.told, copy: true, ..original });
    }

    /// Takes out a message to be read. [`Transport::recycle`] takes the box back.
    #[inline]
    pub fn open(&mut self, slot: Slot) -> EnvelopeBox {
        let spare = self.spare.take().unwrap_or_default();
        let Some(stored) = self.in_flight.get_mut(slot.0 as usize) else { return spare };

        let opened = std::mem::replace(stored, spare);
        if opened.is_some() {
            self.free.push(slot);
        }
        opened
    }

    /// Takes back the box of a message that was read.
    #[inline]
    pub fn recycle(&mut self, mut opened: EnvelopeBox) {
        if opened.as_mut().as_mut().is_some_and(|envelope| envelope.body.release_entries()) {
            // The envelope owns nothing now, so skipping its destructor is faster and leaks nothing.
            std::mem::forget(opened.take());
        } else {
            *opened = None;
        }

        self.spare = Some(opened);
    }

    /// Removes a message.
    #[inline]
    pub fn take(&mut self, slot: Slot) -> Option<Envelope> {
        let envelope = self.in_flight.get_mut(slot.0 as usize)?.take();
        if envelope.is_some() {
            self.free.push(slot);
        }
        envelope
    }

    /// A message in flight.
    #[must_use]
    #[inline]
    pub fn envelope(&self, slot: Slot) -> Option<&Envelope> {
        (**self.in_flight.get(slot.0 as usize)?).as_ref()
    }

    /// Lets a message arrive at `time`, whatever the network had decided.
    pub fn arrive_at(&mut self, slot: Slot, time: Micros) {
        if let Some(Some(envelope)) = self.in_flight.get_mut(slot.0 as usize).map(|stored| &mut **stored) {
            envelope.doom = None;
            envelope.due = time;
            envelope.arrives = time;
        }
    }

    /// The slot of a message in flight. This searches all of them, so it is only for what users do.
    #[must_use]
    pub fn slot_of(&self, id: MessageId) -> Option<Slot> {
        let holds = |stored: &EnvelopeBox| (**stored).as_ref().is_some_and(|envelope| envelope.id == id);
        let index = self.in_flight.iter().position(holds)?;
        u32::try_from(index).ok().map(Slot)
    }

    /// The id of the last message sent; zero if there is none.
    #[must_use]
    pub const fn last_id(&self) -> MessageId {
        MessageId(self.next_id)
    }

    /// All messages in flight.
    pub fn in_flight(&self) -> impl Iterator<Item = &Envelope> {
        self.by_slot().map(|(_, envelope)| envelope)
    }

    /// All messages in flight with their slots, in the order of the slots.
    pub fn by_slot(&self) -> impl Iterator<Item = (Slot, &Envelope)> {
        let numbered = (0..).map(Slot).zip(&self.in_flight);
        numbered.filter_map(|(slot, stored)| Some((slot, (**stored).as_ref()?)))
    }

    /// The messages sent since [`Transport::clear_fresh`] was called, in the order of sending.
    pub fn fresh(&self) -> impl Iterator<Item = (Slot, &Envelope)> {
        self.fresh.iter().filter_map(|&Ticket { slot, .. }| Some((slot, self.envelope(slot)?)))
    }

    /// The tickets of the messages in [`Transport::fresh`].
    #[must_use]
    #[inline]
    pub fn tickets(&self) -> &[Ticket] {
        &self.fresh
    }

    /// Marks all messages as seen by the driver.
    pub fn clear_fresh(&mut self) {
        self.fresh.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Entries, Entry, LogIndex, Message, Payload, Term};
    use crate::sim::Scenario;
    use std::rc::Rc;

    #[test]
    fn reading_a_message_frees_its_memory() {
        let command: Rc<[u8]> = Rc::from(*b"put x 3");
        let entry = Entry { term: Term(1), payload: Payload::Command(Rc::clone(&command)) };
        let appends = |entries| Message::AppendEntries {
            term: Term(1),
            previous_index: LogIndex::ZERO,
            previous_term: Term::ZERO,
            entries,
            commit: LogIndex::ZERO,
            round: None,
        };
        let mut transport = Transport::new(Network::new(Scenario::default().network, 1), 1);
        for entries in [Entries::from(entry), Entries::default()] {
            transport.send(Micros(0), NodeId(0).into(), NodeId(1).into(), None, Body::Raft(appends(entries)));
        }
        let slots: Vec<Slot> = transport.tickets().iter().map(|ticket| ticket.slot).collect();
        for slot in slots {
            let opened = transport.open(slot);
            transport.recycle(opened);
        }
        assert_eq!((Rc::strong_count(&command), transport.in_flight().count()), (1, 0));
    }
}
