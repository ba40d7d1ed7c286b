//! The message queue of a headless run.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use crate::raft::Micros;
use crate::scenario::MessageId;
use crate::sim::network::transport::Ticket;

/// The tickets of all messages in flight.
///
/// If all messages take equally long, they arrive in the order in which they were sent. So a ticket that is due no
/// earlier than all before it goes into a plain queue, and only those that overtake others go into a heap.
#[derive(Clone, Debug, Default)]
pub(super) struct Tickets {
    in_order: VecDeque<Ticket>,
    heap: BinaryHeap<Reverse<Ticket>>,
}

impl Tickets {
    #[inline]
    pub(super) fn push(&mut self, ticket: Ticket) {
        if self.in_order.back().is_none_or(|last| *last < ticket) {
            self.in_order.push_back(ticket);
        } else {
            self.heap.push(Reverse(ticket));
        }
    }

    /// When the next message is due.
    #[inline]
    pub(super) fn next_due(&self) -> Micros {
        let due = |ticket: Option<&Ticket>| ticket.map_or(Micros::NEVER, |ticket| ticket.due);
        due(self.in_order.front()).min(due(self.heap.peek().map(|Reverse(ticket)| ticket)))
    }

    #[inline]
    pub(super) fn pop(&mut self) -> Option<Ticket> {
        let heap_is_first = match (self.in_order.front(), self.heap.peek()) {
            (Some(queued), Some(Reverse(overtaking))) => overtaking < queued,
            (Some(_), None) => false,
            (None, _) => true,
        };

        if heap_is_first { self.heap.pop().map(|Reverse(ticket)| ticket) } else { self.in_order.pop_front() }
    }

    /// The ticket of a message. This searches all of them, so it is only for what users do.
    pub(super) fn find(&self, id: MessageId) -> Option<Ticket> {
        let all = self.in_order.iter().chain(self.heap.iter().map(|Reverse(ticket)| ticket));
        all.copied().find(|ticket| ticket.id == id)
    }

    /// Removes a message.
    pub(super) fn remove(&mut self, id: MessageId) {
        self.in_order.retain(|ticket| ticket.id != id);
        self.heap.retain(|Reverse(ticket)| ticket.id != id);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::network::transport::Slot;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn messages_are_ordered_by_time_then_by_id(
            changes in proptest::collection::vec((0..4_u8, 0..30_u64), 0..200),
        ) {
            let mut tickets = Tickets::default();
            let mut plain = Vec::new();
            for (nth, (what, number)) in (1..).zip(changes) {
                match what {
                    0 => {
                        plain.sort_unstable();
                        let first = (!plain.is_empty()).then(|| plain.remove(0));
                        prop_assert_eq!(tickets.pop(), first);
                    }
                    1 => {
                        let found = plain.iter().position(|ticket: &Ticket| ticket.id == MessageId(number));
                        prop_assert_eq!(tickets.find(MessageId(number)), found.map(|index| plain.remove(index)));
                        tickets.remove(MessageId(number));
                    }
                    _ => {
                        let ticket = Ticket { due: Micros(number), id: MessageId(nth), slot: Slot(0) };
                        tickets.push(ticket);
                        plain.push(ticket);
                    }
                }
                let least = plain.iter().map(|ticket| ticket.due).min();
                prop_assert_eq!(tickets.next_due(), least.unwrap_or(Micros::NEVER));
            }
        }
    }
}
