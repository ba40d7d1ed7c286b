//! The inputs and outputs of a [`Node`](super::Node). A node owns no channel, clock or disk: its host
//! implements [`Effects`].
//!
//! Durability is explicit. A message that depends on a write names it, and must not leave before that write is
//! durable. A leader counts itself for an entry, and a candidate its own vote, only once the write is durable.

use std::collections::VecDeque;
use std::rc::Rc;

use super::event::Event;
use super::extensions::membership::Change;
use super::extensions::reads::ReadWay;
use super::extensions::snapshot::Snapshot;
use super::log::{Entries, Log, Payload};
use super::message::Message;
use super::types::{LogIndex, NodeId, PersistId, ReadId, Term};

/// Something that happens to a node.
#[derive(Clone, Debug)]
pub enum Input {
    /// A message arrives.
    Message {
        /// The sender.
        from: NodeId,
        /// The message.
        message: Message,
    },
    /// The time has reached [`Node::deadline`](super::Node::deadline).
    Tick,
    /// Makes the election timer expire now, for demonstrations and tests.
    TimeOut,
    /// A command to replicate. Only a leader accepts it, and appends it to its log.
    Propose(Payload),
    /// This write and every earlier one are durable.
    Persisted(PersistId),
    /// Transfer the leadership to this replica. Only a leader does.
    Transfer(NodeId),
    /// Compact the log: a snapshot of the state machine replaces the entries up to `last` (§7).
    Compact {
        /// The last entry that the state machine has applied.
        last: LogIndex,
        /// The state machine.
        state: Rc<[u8]>,
    },
    /// Change the configuration. Only a leader accepts this.
    Change(Change),
    /// A client's read that bypasses the log. The node answers with [`Effects::read_ready`] or [`Effects::read_lost`].
    Read {
        /// Identifies the read in the answer.
        read: ReadId,
        /// By ReadIndex or by lease.
        way: ReadWay,
    },
}

/// What a node asks of its host. The calls come in order and take effect at once, so nothing has to be queued or moved.
///
/// [`Effect`] is the same as data: `VecDeque<Effect>` only records the calls, for tests that inspect a step.
pub trait Effects {
    /// Writes to disk after all earlier writes. Returns whether the write is already durable. If not,
    /// [`Input::Persisted`] must follow once it is, after this step.
    fn persist(&mut self, write: Persist) -> bool;

    /// Like [`Effects::persist`], for the common case of a write that only appends entries.
    fn persist_entries(&mut self, id: PersistId, entries: &Entries) -> bool {
        self.persist(Persist::of_entries(id, entries))
    }

    /// Sends a message. If `after` names a write, the host must hold the message back until that write
    /// is durable.
    fn send(&mut self, to: NodeId, message: Message, after: Option<PersistId>);

    /// Applies the entries from `first` to `last` to the state machine: they are now committed, and earlier
    /// ones have been applied.
    fn apply(&mut self, log: &Log, first: LogIndex, last: LogIndex);

    /// Reports what happened, and why. A host may log these events or ignore them.
    fn tell(&mut self, event: Event);

    /// The node now follows this leader, or knows none.
    fn led_by(&mut self, leader: Option<NodeId>);

    /// Whether these bytes are a valid state machine. If not, the node rejects the snapshot that holds them.
    fn is_state(&self, bytes: &Rc<[u8]>) -> bool;

    /// Replaces the state machine by this snapshot, whose entries are all committed (§7).
    fn restore(&mut self, snapshot: Rc<Snapshot>);

    /// The read may now be answered from the state machine, which has applied `index`: the commit index that
    /// the read noted.
    fn read_ready(&mut self, read: ReadId, index: LogIndex);

    /// The read cannot be answered here, because this node does not lead or no longer leads.
    fn read_lost(&mut self, read: ReadId);
}

/// A call to [`Effects`] as data.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the methods of `Effects` say what each holds")]
pub enum Effect {
    /// [`Effects::persist`]
    Persist(Persist),
    /// [`Effects::send`]
    Send { to: NodeId, message: Message, after: Option<PersistId> },
    /// [`Effects::apply`]
    Apply { first: LogIndex, last: LogIndex },
    /// [`Effects::tell`]
    Event(Event),
    /// [`Effects::led_by`]
    LedBy(Option<NodeId>),
    /// [`Effects::restore`]
    Restore(Rc<Snapshot>),
    /// [`Effects::read_ready`]
    ReadReady { read: ReadId, index: LogIndex },
    /// [`Effects::read_lost`]
    ReadLost(ReadId),
}

impl Effects for VecDeque<Effect> {
    fn persist(&mut self, write: Persist) -> bool {
        self.push_back(Effect::Persist(write));
        false
    }

    fn send(&mut self, to: NodeId, message: Message, after: Option<PersistId>) {
        self.push_back(Effect::Send { to, message, after });
    }

    fn apply(&mut self, _: &Log, first: LogIndex, last: LogIndex) {
        self.push_back(Effect::Apply { first, last });
    }

    fn tell(&mut self, event: Event) {
        self.push_back(Effect::Event(event));
    }

    fn led_by(&mut self, leader: Option<NodeId>) {
        self.push_back(Effect::LedBy(leader));
    }

    fn is_state(&self, _: &Rc<[u8]>) -> bool {
        true
    }

    fn restore(&mut self, snapshot: Rc<Snapshot>) {
        self.push_back(Effect::Restore(snapshot));
    }

    fn read_ready(&mut self, read: ReadId, index: LogIndex) {
        self.push_back(Effect::ReadReady { read, index });
    }

    fn read_lost(&mut self, read: ReadId) {
        self.push_back(Effect::ReadLost(read));
    }
}

/// One write to the disk. All of it becomes durable together.
#[derive(Clone, Debug)]
pub struct Persist {
    /// Identifies the write in [`Input::Persisted`].
    pub id: PersistId,
    /// Term and vote, if they changed.
    pub hard_state: Option<HardState>,
    /// Removes the entries from here on, before anything else.
    pub truncate: Option<LogIndex>,
    /// Entries to append, last of all.
    pub append: Entries,
    /// A snapshot that replaces the entries it covers, as in [`Log::install`]. Comes after the removal and
    /// before the new entries.
    pub snapshot: Option<Rc<Snapshot>>,
}

impl Persist {
    /// A write that only appends entries.
    #[must_use]
    pub fn of_entries(id: PersistId, entries: &Entries) -> Self {
        Self { id, hard_state: None, truncate: None, append: entries.clone(), snapshot: None }
    }

    /// Changes a disk's contents as this write does once it is durable.
    pub fn apply_to(&self, hard_state: &mut HardState, log: &mut Log) {
        if let Some(state) = self.hard_state {
            *hard_state = state;
        }
        if let Some(from) = self.truncate {
            log.truncate(from);
        }
        if let Some(snapshot) = &self.snapshot {
            log.install(Rc::clone(snapshot));
        }

        log.append(&self.append);
    }
}

/// What a replica must remember across a crash besides its log (Figure 2, persistent state).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HardState {
    /// currentTerm: the latest term that the replica has seen.
    pub term: Term,
    /// votedFor: the candidate that it voted for in that term.
    pub voted_for: Option<NodeId>,
}
