//! Persistent state (Figure 2): currentTerm, votedFor and the log are durable before the node replies to an RPC.
//!
//! The node does not wait for its disk. It numbers its writes and hands them to the host, and each reply names the
//! write that must be durable first. The host holds the reply back until then.

use std::collections::VecDeque;
use std::rc::Rc;

use super::effect::{Effects, HardState, Persist};
use super::event::Role;
use super::extensions::snapshot::Snapshot;
use super::log::{Entries, Entry};
use super::message::Message;
use super::node::Node;
use super::rule::Rule;
use super::types::{LogIndex, Micros, NodeId, PersistId};

/// What a node knows about its writes.
#[derive(Clone, Debug, Default)]
pub(super) struct Writes {
    /// The last write that was handed to the host.
    pub last_issued: PersistId,
    /// The last write that the node has processed as durable.
    pub last_durable: PersistId,
    /// The last write that was already durable when the host returned. A leader or candidate processes such a write at
    /// the end of the step, because doing so may commit entries or win the election.
    pub last_synchronous: PersistId,
    /// Whether currentTerm or votedFor changed since they were last written.
    pub hard_state_changed: bool,
    /// With [`Rule::TermDurableWithEntries`] off: whether currentTerm and votedFor were left out of a write, and must
    /// follow once it is durable.
    pub hard_state_postponed: bool,
    /// The writes that are not durable yet, each with the last log index that it will make durable.
    pub pending: VecDeque<(PersistId, LogIndex)>,
    /// The last entry that is durable.
    pub last_durable_index: LogIndex,
}

impl Writes {
    /// Notes that the log was truncated. If a deleted entry becomes durable later, that must not count for the entry
    /// that replaced it.
    #[inline]
    fn truncate(&mut self, from: LogIndex) {
        let last_unchanged = from.previous();

        self.last_durable_index = self.last_durable_index.min(last_unchanged);
        for (_, last_index) in &mut self.pending {
            *last_index = last_unchanged.min(*last_index);
        }
    }
}

impl Node {
    /// The term, the vote and the log as one write, which can replace all writes that the node has issued. Its `id` is
    /// the last of those. It lacks the node's invitation, which the host must store too.
    #[must_use]
    pub fn whole_state(&self) -> Persist {
        let entries: Vec<Entry> = self.log.from(self.log.snapshot_index().next()).cloned().collect();

        Persist {
            id: self.writes.last_issued,
            hard_state: Some(HardState { term: self.current_term, voted_for: self.voted_for }),
            // With this, the write gives the same log whether it replaces the earlier ones or follows them.
            truncate: Some(LogIndex(1)),
            append: entries.into(),
            snapshot: self.log.snapshot().cloned(),
        }
    }

    /// Sends a reply, which leaves once the state that it reports is durable.
    pub(super) fn reply(&mut self, to: NodeId, message: Message, effects: &mut impl Effects) {
        self.persist_hard_state(effects);
        effects.send(to, message, self.pending_write());
    }

    /// The write that must be durable before other servers may learn of the node's current state.
    pub(super) fn pending_write(&self) -> Option<PersistId> {
        let is_pending = self.writes.last_issued > self.writes.last_durable;
        if is_pending && self.rules.on(Rule::PersistBeforeReply) {
            Some(self.writes.last_issued)
        } else {
            None
        }
    }

    /// Changes votedFor. The next write stores it, together with currentTerm.
    pub(super) fn set_voted_for(&mut self, candidate: Option<NodeId>) {
        self.voted_for = candidate;
        self.writes.hard_state_changed = true;
    }

    /// Writes currentTerm and votedFor if they changed.
    pub(super) fn persist_hard_state(&mut self, effects: &mut impl Effects) {
        if self.writes.hard_state_changed {
            self.persist(None, Entries::default(), None, effects);
        }
    }

    /// Writes a change to the log, together with currentTerm and votedFor if they changed.
    pub(super) fn persist_log(
        &mut self,
        truncate: Option<LogIndex>,
        append: &Entries,
        effects: &mut impl Effects,
    ) {
        if truncate.is_some() || self.writes.hard_state_changed {
            self.persist(truncate, append.clone(), None, effects);
            return;
        }

        // Most writes only append entries, and hosts have a faster way to do that.
        let id = self.writes.last_issued.next();
        let is_durable = effects.persist_entries(id, append);
        self.record_write(id, is_durable);
    }

    /// Issues a write of any kind.
    pub(super) fn persist(
        &mut self,
        truncate: Option<LogIndex>,
        append: Entries,
        snapshot: Option<Rc<Snapshot>>,
        effects: &mut impl Effects,
    ) {
        // A new term goes into the same write as its entries. Otherwise a crash could leave the node with entries from
        // a term that it has forgotten.
        let mut hard_state = None;
        if std::mem::take(&mut self.writes.hard_state_changed) {
            if append.is_empty() || self.rules.on(Rule::TermDurableWithEntries) {
                hard_state = Some(HardState { term: self.current_term, voted_for: self.voted_for });
            } else {
                self.writes.hard_state_postponed = true;
            }
        }

        if let Some(from) = truncate {
            self.writes.truncate(from);
        }

        let id = self.writes.last_issued.next();
        let is_durable = effects.persist(Persist { id, hard_state, truncate, append, snapshot });
        self.record_write(id, is_durable);
    }

    /// Records a write that was handed to the host.
    #[inline]
    fn record_write(&mut self, id: PersistId, is_durable: bool) {
        self.writes.last_issued = id;
        if !is_durable {
            self.writes.pending.push_back((id, self.log.last_index()));
            return;
        }
        self.writes.last_synchronous = id;

        // A follower does nothing when a write becomes durable, so it need not wait for the end of the step.
        let needs_no_handling = self.role == Role::Follower && !self.writes.hard_state_postponed;
        if needs_no_handling && self.writes.last_durable.next() == id {
            self.writes.last_durable = id;
            self.writes.last_durable_index = self.log.last_index();
        }
    }

    /// Handles the writes of this step that were durable at once. Handling one may cause another.
    pub(super) fn process_synchronous_writes(&mut self, now: Micros, effects: &mut impl Effects) {
        while self.writes.last_synchronous > self.writes.last_durable {
            self.handle_persisted(now, self.writes.last_durable.next(), effects);
            self.run_deferred_work(now, effects);
        }
    }

    /// Handles the news that the write `id` and all earlier ones are durable.
    #[inline(always)]
    pub(super) fn handle_persisted(&mut self, now: Micros, id: PersistId, effects: &mut impl Effects) {
        let writes = &mut self.writes;
        if id > writes.last_issued || id <= writes.last_durable {
            return;
        }
        writes.last_durable = id;
        writes.hard_state_changed |= std::mem::take(&mut writes.hard_state_postponed);

        // Find the last durable entry. Synchronous writes are not in `pending`: if nothing is, the whole log is durable.
        while let Some(&(write, last_index)) = writes.pending.front()
            && write <= id
        {
            writes.last_durable_index = last_index;
            writes.pending.pop_front();
        }
        if id <= writes.last_synchronous && writes.pending.is_empty() {
            writes.last_durable_index = self.log.last_index();
        }

        // Only now may a leader count its own copy of an entry, or a candidate its own vote.
        match self.role {
            Role::Leader => self.update_own_match_index(now, effects),
            Role::Candidate if self.election.own_vote_write.is_some_and(|write| write <= id) => {
                self.election.own_vote_write = None;
                self.count_vote(now, self.id, effects);
            }
            _ => {}
        }
    }
}
