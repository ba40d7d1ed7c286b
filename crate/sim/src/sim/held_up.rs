//! What drivers and observers ask about replicas that are blocked by their disks (see `backlog`).

use crate::raft::{Micros, NodeId};

use super::action::MessageId;
use super::cluster::Cluster;
use super::envelope::Envelope;
use super::post::Slot;

impl Cluster {
    /// If a write blocks what is due at this replica at `time`: when that write is durable.
    #[must_use]
    pub fn held_up_until(&self, id: NodeId, time: Micros) -> Option<Micros> {
        self.replicas[id.index()].held_up_until(time, &self.blueprint)
    }

    /// Whether this replica is blocked until a write is durable.
    #[must_use]
    pub fn is_held_up(&self, id: NodeId) -> bool {
        // At the moment at which the write begins, the replica may still have messages to read, or a timer that is due.
        self.held_up_until(id, Micros::NEVER) == Some(self.wakes_at(id))
    }

    /// Whether it is blocked for longer than a heartbeat interval, so that others notice.
    #[must_use]
    pub fn misses_heartbeats(&self, id: NodeId) -> bool {
        let wait = self.replicas[id.index()].disk().wait();
        self.is_held_up(id) && wait > self.blueprint.settings.heartbeat
    }

    /// The message that ends when this one is handled at `now`; `None` if it would be left unread.
    #[must_use]
    #[inline]
    pub fn ends_with(&self, slot: Slot, now: Micros) -> Option<&Envelope> {
        let stays = self.may_wait && self.leaves_unread(slot, now).is_some();
        if stays { None } else { self.post.envelope(slot) }
    }

    /// The message that ends when the earliest deadline has come, if that lets a replica read one.
    #[must_use]
    #[inline]
    pub fn ends_at(&self, now: Micros) -> Option<&Envelope> {
        if !self.may_wait {
            return None;
        }
        let id = self.first_due(now)?;
        if self.held_up_until(id, now).is_some() {
            return None;
        }
        let &(_, slot) = self.replicas[id.index()].backlog.unread.front()?;
        self.post.envelope(slot)
    }

    /// How many messages have arrived at a replica but are unread.
    #[must_use]
    pub fn unread(&self, id: NodeId) -> usize {
        self.replica(id).map_or(0, |replica| replica.backlog.unread.len())
    }

    /// Whether this message has arrived but is unread.
    #[must_use]
    pub fn is_unread(&self, message: MessageId) -> bool {
        self.may_wait && self.replicas.iter().any(|replica| replica.backlog.has(message))
    }

    /// All messages that have not arrived yet.
    pub fn under_way(&self) -> impl Iterator<Item = &Envelope> {
        self.post.in_flight().filter(|envelope| !self.is_unread(envelope.id))
    }
}
