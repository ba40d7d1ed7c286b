//! Work that waits at a replica while it is paused, or while its disk blocks it.
//!
//! Some servers write their log and talk to others in one loop. During a write they read nothing, send nothing, and
//! their timers do not fire. So a leader whose write takes as long as an election timeout is presumed dead (§5.6). The
//! setting `blocks` makes the replicas of a cluster behave like that. Transfers and configuration changes that the user
//! requests have to wait as well.
//!
//! A write only blocks what is due after the moment at which it began. So a replica that becomes free reads all waiting
//! messages, each in its own event, carries out the user's requests, and fires the timers that are due, all at one
//! moment. The writes that this causes start together and become durable together. That way a replica keeps up even if
//! requests come faster than its disk can write.

use std::collections::VecDeque;

use crate::scenario::MessageId;
use crate::sim::clients::operator::AddressedRequest;
use crate::sim::network::transport::Slot;

/// The work that waits at one replica.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Backlog {
    /// Messages that have arrived but are unread, in the order of arrival. Their envelopes stay in
    /// [`Transport`](super::Transport).
    pub unread: VecDeque<(MessageId, Slot)>,
    /// The operator's requests. The replica handles them after the messages.
    pub operator_requests: VecDeque<AddressedRequest>,
}

impl Backlog {
    /// Whether nothing waits.
    pub fn is_empty(&self) -> bool {
        self.unread.is_empty() && self.operator_requests.is_empty()
    }

    /// Whether this message is unread.
    pub fn has(&self, message: MessageId) -> bool {
        self.unread.iter().any(|&(id, _)| id == message)
    }
}
