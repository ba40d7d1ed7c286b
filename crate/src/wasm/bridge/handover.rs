//! What the queue in JavaScript reads after each call: the header and the messages that were sent.
//!
//! The queue reads both as numbers through one typed-array view of wasm memory, so no message costs an object. Most of
//! the time it need not even read the header, since a delivery returns the time of the next event.

use core::arch::wasm32::memory_size;

use crate::sim::{Cluster, Ended, Envelope, MessageId, MessageOutcome, Slot, Transport};

use super::packed::{self, header};
use super::room::Room;

/// Numbers in wasm memory for the queue. The header lies within this struct, so its
/// address holds until the struct moves.
#[derive(Debug, Default)]
pub struct Handover {
    pub(in crate::wasm) header: [f64; header::LENGTH],
    /// A ticket for each message that the last call sent.
    outbox: Vec<[f64; packed::TICKET]>,
    /// The full record of each message, by slot. It is written only when someone wants to see it, since most messages
    /// are gone before that. From then on it belongs to the queue, which may change it.
    flights: Vec<[f64; packed::FLIGHT]>,
    /// The newest message at the time when flights were last written.
    written: MessageId,
    /// The memory size in pages and the address of the outbox, after the last delivery.
    layout: [usize; 2],
    pub(in crate::wasm) room: Room,
}

impl Handover {
    /// The address of the header in wasm memory.
    #[must_use]
    pub fn header_ptr(&self) -> u32 {
        self.header.as_ptr() as u32
    }

    /// Packs the messages that were sent and the cluster's next deadline.
    #[inline]
    pub fn fill(&mut self, cluster: &mut Cluster) {
        self.room.keep_ahead();
        self.outbox.clear();
        self.outbox.extend(cluster.transport().tickets().iter().map(packed::ticket));
        cluster.transport_mut().clear_fresh();
        self.header[header::NEXT_DEADLINE] = packed::time(cluster.next_deadline());
        self.header[header::SENDS] = f64::from(self.outbox.len() as u32);
        self.header[header::OUTBOX] = f64::from(self.outbox.as_ptr() as u32);
    }

    /// Writes records for the messages in flight that were sent since the last call.
    pub fn write_flights(&mut self, transport: &Transport) {
        transport.by_slot().for_each(|(slot, envelope)| self.write_flight(slot, envelope));
        self.written = transport.last_id();
    }

    fn write_flight(&mut self, slot: Slot, envelope: &Envelope) {
        if envelope.id <= self.written {
            return;
        }
        let index = slot.0 as usize;
        if index >= self.flights.len() {
            self.flights.resize(index + 1, [0.0; packed::FLIGHT]);
            self.header[header::FLIGHTS] = f64::from(self.flights.as_ptr() as u32);
        }
        self.flights[index] = packed::flight(slot, envelope);
    }

    /// Call this when the cluster has gone to another moment: the queue restores the flight records by itself.
    pub const fn go_to(&mut self, transport: &Transport) {
        self.written = transport.last_id();
    }

    /// Sets when the next action is due; infinity means never.
    pub const fn announce_action(&mut self, at: f64) {
        self.header[header::NEXT_ACTION] = at;
    }

    /// The result of `Simulation::deliver`: the time of the next action or deadline, or −1 if the
    /// driver has to read the header.
    #[inline]
    pub fn ahead(&mut self, slot: Slot, ended: Option<Box<Ended>>) -> f64 {
        let how = ended.as_ref().map_or(MessageOutcome::Delivered, |ended| ended.how);
        self.header[header::OUTCOME] = f64::from(how as u8);
        if let Some(ended) = ended {
            self.write_flight(slot, &ended.envelope);
            return -1.0;
        }
        let is_plain = self.header[header::VIOLATED] + self.header[header::OVER] == 0.0;
        if self.has_moved() || !is_plain {
            return -1.0;
        }
        self.header[header::NEXT_ACTION].min(self.header[header::NEXT_DEADLINE])
    }

    /// Whether memory grew or the outbox moved since the last delivery, so that JavaScript has to find its place again.
    #[inline]
    fn has_moved(&mut self) -> bool {
        let layout = [memory_size::<0>(), self.outbox.as_ptr() as usize];
        std::mem::replace(&mut self.layout, layout) != layout
    }
}
