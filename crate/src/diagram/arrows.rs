//! Every message of a run, found by time. Each takes 56 bytes.

use std::collections::BTreeMap;

use playground_sim::chunks::Chunks;

use crate::raft::Micros;
use crate::sim::{Address, Envelope, Kind, MessageId, MessageOutcome};

/// One message, from where it was sent to where it ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// When it was sent.
    pub sent: Micros,
    /// When it arrived or was lost. For a message in flight, when it is due.
    pub ends: Micros,
    /// When it would have reached the far end.
    pub arrives: Micros,
    /// Its number.
    pub id: MessageId,
    /// How many entries or bytes it carries, or 1 for yes ([`crate::sim::Body::kind_and_note`]).
    pub note: u32,
    /// The sender's term.
    pub term: u32,
    /// The log index that it refers to ([`crate::sim::Body::index`]). For client messages, the operation's
    /// 1-based position in the run. Otherwise 0.
    pub index: u32,
    /// The sender.
    pub from: Address,
    /// The receiver.
    pub to: Address,
    /// The kind of message.
    pub kind: Kind,
    /// How it ended; `None` while it is in flight.
    pub outcome: Option<MessageOutcome>,
}

impl Arrow {
    fn new(envelope: &Envelope, operation: u32) -> Self {
        let body = &envelope.body;
        let small = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
        let (kind, note) = body.kind_and_note();
        Self {
            sent: envelope.sent,
            // The network's decision stays hidden until it takes effect.
            ends: envelope.arrives,
            arrives: envelope.arrives,
            id: envelope.id,
            note: small(note),
            term: small(body.term().0),
            index: if operation > 0 { operation } else { small(body.index().0) },
            from: envelope.from,
            to: envelope.to,
            kind,
            outcome: None,
        }
    }

    /// Whether it is from or to a client.
    #[must_use]
    pub const fn is_of_client(&self) -> bool {
        matches!(self.kind, Kind::Request | Kind::Answer)
    }

    /// Whether it ended on its way.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        self.outcome.is_some_and(|outcome| outcome != MessageOutcome::Delivered)
    }
}

/// Arrows per block. A query skips whole blocks outside its time range.
const BLOCK: usize = 1024;

/// The time range covered by a block of consecutive arrows.
#[derive(Clone, Copy, Debug)]
struct Block {
    /// When the first of them was sent.
    first_sent: Micros,
    /// When the last of them ended.
    last_end: Micros,
}

/// All messages: the finished ones in the order in which they ended, and those in flight.
#[derive(Clone, Debug, Default)]
pub(super) struct Arrows {
    ended: Chunks<Arrow>,
    blocks: Vec<Block>,
    /// Keyed by due time and id.
    in_flight: BTreeMap<(Micros, MessageId), Arrow>,
}

impl Arrows {
    /// A message is sent. For client messages, `operation` is the operation that it belongs to.
    pub(super) fn begin(&mut self, envelope: &Envelope, operation: u32) {
        self.in_flight.insert((envelope.due, envelope.id), Arrow::new(envelope, operation));
    }

    /// The user has rescheduled a message.
    pub(super) fn arrives(&mut self, envelope: &Envelope) {
        if let Some(arrow) = self.take(envelope.id, None) {
            let arrow = Arrow { ends: envelope.due, arrives: envelope.arrives, ..arrow };
            self.in_flight.insert((envelope.due, envelope.id), arrow);
        }
    }

    /// A message ends on its way. Returns it if it was in flight.
    pub(super) fn end(&mut self, id: MessageId, at: Micros, how: MessageOutcome) -> Option<Arrow> {
        let arrow = Arrow { ends: at, outcome: Some(how), ..self.take(id, Some(at))? };
        self.store_ended(arrow);
        Some(arrow)
    }

    /// Everything that was due before now and did not end on its way has arrived.
    pub(super) fn pass(&mut self, now: Micros) {
        while let Some(entry) = self.in_flight.first_entry() {
            let (due, _) = *entry.key();
            if due >= now {
                break;
            }
            let arrow = entry.remove();
            self.store_ended(Arrow { ends: due, outcome: Some(MessageOutcome::Delivered), ..arrow });
        }
    }

    /// Removes a message from those in flight. Most end at their due time.
    fn take(&mut self, id: MessageId, due: Option<Micros>) -> Option<Arrow> {
        if let Some(arrow) = due.and_then(|due| self.in_flight.remove(&(due, id))) {
            return Some(arrow);
        }
        let key = *self.in_flight.keys().find(|(_, other)| *other == id)?;
        self.in_flight.remove(&key)
    }

    fn store_ended(&mut self, arrow: Arrow) {
        let (sent, end) = (arrow.sent, arrow.ends);
        match self.blocks.last_mut() {
            Some(block) if !self.ended.len().is_multiple_of(BLOCK) => {
                block.first_sent = block.first_sent.min(sent);
                block.last_end = end;
            }
            _ => self.blocks.push(Block { first_sent: sent, last_end: end }),
        }
        self.ended.push(arrow);
    }

    /// The messages in flight at some point of a time range, unless there are more than `max`.
    pub(super) fn between(&self, from: Micros, to: Micros, max: usize) -> Option<Vec<Arrow>> {
        let mut found = Vec::new();
        let mut more = |arrow: &Arrow| {
            found.push(*arrow);
            found.len() <= max
        };
        self.while_each(from, to, &mut more).then_some(found)
    }

    /// Visits each message in flight at some point of a time range.
    pub(super) fn each(&self, from: Micros, to: Micros, mut see: impl FnMut(&Arrow)) {
        self.while_each(from, to, &mut |arrow| {
            see(arrow);
            true
        });
    }

    /// Like `each`, but stops when the callback asks to. Returns whether it visited all.
    fn while_each(&self, from: Micros, to: Micros, more: &mut impl FnMut(&Arrow) -> bool) -> bool {
        let within = |arrow: &&Arrow| arrow.sent <= to && arrow.ends >= from;
        let first = self.blocks.partition_point(|block| block.last_end < from);
        let blocks = self.blocks.iter().enumerate().skip(first);
        for (nth, _) in blocks.filter(|(_, block)| block.first_sent <= to) {
            if !self.ended.iter_from(nth * BLOCK).take(BLOCK).filter(within).all(&mut *more) {
                return false;
            }
        }
        self.in_flight.values().filter(within).all(more)
    }
}
