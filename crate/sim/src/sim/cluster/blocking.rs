//! Replicas that are paused or blocked by their disks: how work gets into their `backlog`, and out again.
//!
//! Most runs have no such replica. Their events skip all of this, because `Cluster::may_block` is false.

use crate::raft::{Micros, NodeId};
use crate::scenario::{Address, MessageId, OperatorRequest};
use crate::sim::network::envelope::{Envelope, MessageOutcome};
use crate::sim::network::transport::Slot;
use crate::sim::replica::backlog::Backlog;
use crate::trace::record::RecordKind;

use super::Cluster;

impl Cluster {
    /// The message's receiver and ID, if it would go into the receiver's backlog on arriving at `now`.
    #[cold]
    fn busy_receiver(&self, slot: Slot, now: Micros) -> Option<(NodeId, MessageId)> {
        let envelope = self.transport.envelope(slot)?;
        let Address::Replica(to) = envelope.to else { return None };

        // A new message must not overtake those that already wait.
        let replica = &self.replicas[to.index()];
        let is_busy = replica.is_blocked(now, &self.replica_config) || !replica.backlog.unread.is_empty();

        (is_busy && self.outcome(envelope) == MessageOutcome::Delivered).then_some((to, envelope.id))
    }

    /// Puts an arriving message into its receiver's backlog, if the receiver is busy. Returns whether it did.
    #[cold]
    pub(super) fn queue_if_busy(&mut self, slot: Slot) -> bool {
        let Some((to, message)) = self.busy_receiver(slot, self.now) else { return false };

        self.transport.hash.mix(message.0 << 3 | MessageOutcome::Delivered as u64);
        self.replicas[to.index()].backlog.unread.push_back((message, slot));
        true
    }

    /// Lets a replica handle the next item in its backlog, unless it is still blocked. Returns whether it did.
    #[cold]
    pub(super) fn process_backlog(&mut self, id: NodeId) -> bool {
        let replica = &mut self.replicas[id.index()];
        if replica.blocked_until(self.now, &self.replica_config).is_some() {
            return false;
        }

        if let Some((_, slot)) = replica.backlog.unread.pop_front()
            && self.transport.envelope(slot).is_some()
        {
            self.read_message(slot);
            return true;
        }

        let Some(addressed) = replica.backlog.operator_requests.pop_front() else { return false };
        self.execute_delayed_operator_request(addressed);
        self.refresh_deadline(id);
        true
    }

    /// When to wake a replica that may be blocked or paused, if its own next deadline is `due`.
    #[cold]
    pub(super) fn deadline_if_blocked(&mut self, id: NodeId, mut due: Micros) -> Micros {
        let replica = &self.replicas[id.index()];

        // A crash ends a pause and loses the backlog.
        if replica.node().is_none() {
            self.end_pause(id);
            self.discard_backlog(id);
            return Micros::NEVER;
        }
        if replica.is_paused() {
            return Micros::NEVER;
        }

        // The caller may have assumed that the replica's clock is right.
        if replica.has_had_host_fault() {
            due = replica.deadline();
        }

        // A backlog is due at once, but nothing happens before the current write is durable.
        let due = if replica.backlog.is_empty() { due.max(self.now) } else { self.now };
        let Some(unblocked_at) = replica.blocked_until(due, &self.replica_config) else { return due };

        // Record each wait once, and only if it is long enough for others to notice.
        let is_new_wait = unblocked_at != self.wakes_at(id);
        if is_new_wait && unblocked_at >= self.now.after(self.replica_config.settings.heartbeat) {
            self.record(Some(id.into()), RecordKind::HeldUp { until: unblocked_at });
        }
        unblocked_at
    }

    /// Empties the backlog of a replica that has crashed.
    fn discard_backlog(&mut self, id: NodeId) {
        let Backlog { unread, operator_requests } = std::mem::take(&mut self.replicas[id.index()].backlog);

        for (_, slot) in unread {
            if let Some(envelope) = self.transport.take(slot) {
                self.past_messages.record(&envelope, self.now);
            }
        }

        for addressed in operator_requests {
            if addressed.is_explicit {
                self.record(Some(id.into()), RecordKind::AskedWhileDown);
            } else if let OperatorRequest::Change(change) = addressed.request {
                self.operator.ask_next_leader(change);
            }
        }
    }
}

// What drivers and observers need to know.
#[doc(hidden)]
impl Cluster {
    /// When the replica's current write is durable, if work that is due at `time` has to wait for it.
    #[must_use]
    pub fn blocked_until(&self, id: NodeId, time: Micros) -> Option<Micros> {
        self.replicas[id.index()].blocked_until(time, &self.replica_config)
    }

    /// Whether this replica is blocked until a write is durable.
    #[must_use]
    pub fn is_blocked_by_disk(&self, id: NodeId) -> bool {
        // At the moment at which the write begins, the replica may still have messages to read, or a timer that is due.
        self.blocked_until(id, Micros::NEVER) == Some(self.wakes_at(id))
    }

    /// Whether this replica is blocked for longer than a heartbeat interval, so that others notice.
    #[must_use]
    pub fn misses_heartbeats(&self, id: NodeId) -> bool {
        let wait = self.replicas[id.index()].disk().wait();
        self.is_blocked_by_disk(id) && wait > self.replica_config.settings.heartbeat
    }

    /// The message that [`Cluster::deliver`] would finish with at `now`. `None` if it would go into a backlog.
    #[must_use]
    #[inline]
    pub fn message_to_deliver(&self, slot: Slot, now: Micros) -> Option<&Envelope> {
        let is_queued = self.may_block && self.busy_receiver(slot, now).is_some();
        if is_queued { None } else { self.transport.envelope(slot) }
    }

    /// The message that [`Cluster::wake`] would let a replica read from its backlog at `now`, if any.
    #[must_use]
    #[inline]
    pub fn message_to_read(&self, now: Micros) -> Option<&Envelope> {
        if !self.may_block {
            return None;
        }

        let id = self.first_due(now)?;
        if self.blocked_until(id, now).is_some() {
            return None;
        }

        let &(_, slot) = self.replicas[id.index()].backlog.unread.front()?;
        self.transport.envelope(slot)
    }

    /// How many messages have arrived at a replica but are unread.
    #[must_use]
    pub fn unread(&self, id: NodeId) -> usize {
        self.replica(id).map_or(0, |replica| replica.backlog.unread.len())
    }

    /// Whether this message has arrived but is unread.
    #[must_use]
    pub fn is_unread(&self, message: MessageId) -> bool {
        self.may_block && self.replicas.iter().any(|replica| replica.backlog.has(message))
    }

    /// All messages that have not arrived yet.
    pub fn under_way(&self) -> impl Iterator<Item = &Envelope> {
        self.transport.in_flight().filter(|envelope| !self.is_unread(envelope.id))
    }
}
