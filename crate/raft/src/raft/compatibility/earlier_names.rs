//! Names from earlier releases, so that programs which use them still compile.

use crate::raft::configuration::Configuration;
use crate::raft::effect::Effects;
use crate::raft::log::Log;
use crate::raft::message::Message;
use crate::raft::node::Node;
use crate::raft::nodes::NodeSet;
use crate::raft::rule::Rules;
use crate::raft::types::{LogIndex, Micros, NodeId, Term};

impl Node {
    /// The name of [`Self::receive`] in earlier releases.
    pub fn hear(&mut self, now: Micros, from: NodeId, message: &Message, effects: &mut impl Effects) {
        self.receive(now, from, message, effects);
    }

    /// The name of [`Self::can_campaign`] in earlier releases.
    #[must_use]
    pub const fn stands(&self) -> bool {
        self.can_campaign()
    }

    /// The name of [`Self::is_quorum_active`] in earlier releases.
    #[must_use]
    pub fn is_answered(&self) -> bool {
        self.is_quorum_active()
    }

    /// The name of [`Self::transfer_target`] in earlier releases.
    #[must_use]
    pub fn hands_over_to(&self) -> Option<NodeId> {
        self.transfer_target()
    }

    /// The name of [`Self::transfer_deadline`] in earlier releases.
    #[must_use]
    pub fn hands_over_until(&self) -> Option<Micros> {
        self.transfer_deadline()
    }

    /// The name of [`Self::accepts_changes`] in earlier releases.
    #[must_use]
    pub fn takes_changes(&self) -> bool {
        self.accepts_changes()
    }

    /// The name of [`Self::is_waiting_for_catch_up`] in earlier releases.
    #[must_use]
    pub const fn awaits_newcomers(&self) -> bool {
        self.is_waiting_for_catch_up()
    }
}

impl Configuration {
    /// The name of [`Self::is_quorum`] in earlier releases.
    #[must_use]
    pub fn decided_by(self, replicas: NodeSet, extra_voters: NodeSet, rules: Rules) -> bool {
        self.is_quorum(replicas, extra_voters, rules)
    }

    /// The name of [`Self::leave_joint`] in earlier releases.
    #[must_use]
    pub const fn settled(self) -> Self {
        self.leave_joint()
    }
}

impl Log {
    /// The name of [`Self::last_index_with_term_at_most`] in earlier releases.
    #[must_use]
    pub fn last_up_to(&self, max_index: LogIndex, term: Term) -> LogIndex {
        self.last_index_with_term_at_most(max_index, term)
    }
}
