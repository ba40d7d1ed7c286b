//! What happened in a run: the records that the checks read and the page shows.
//!
//! They cover what replicas and clients did, and the messages that ended on the way. A message that simply arrives has
//! no record; it is in the hash of the run and on the stage.

use crate::kv::Effect;
use crate::raft::{Event, LogIndex, Micros, NodeId, NodeSet, Rule, Term};
use crate::scenario::{Address, MessageId};
use crate::sim::network::envelope::{Kind, MessageOutcome, RequestId};

/// One thing that happened.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Record {
    /// When it happened.
    pub at: Micros,
    /// The replica or client that it happened to. `None` for changes to the network.
    pub subject: Option<Address>,
    /// What happened.
    pub kind: RecordKind,
    /// The message that caused it, if any.
    pub message: Option<MessageId>,
}

/// The kinds of record, each with its details.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum RecordKind {
    /// An event that a node reports.
    Node(Event),
    /// Term and vote are durable.
    VoteDurable {
        /// The term.
        term: Term,
        /// The vote in it.
        voted_for: Option<NodeId>,
    },
    /// A write is durable. Only recorded while a journal is written.
    Synced,
    /// A replica crashed.
    Crashed {
        /// How many writes it lost.
        lost: usize,
    },
    /// A replica restarted with what was durable.
    Restarted {
        /// Its term.
        term: Term,
        /// The last index of its log.
        last: LogIndex,
    },
    /// An action made the election timer expire.
    TimedOut,
    /// A message ended on the way.
    Ended {
        /// The receiver.
        to: Address,
        /// The kind of the message.
        kind: Kind,
        /// How it ended.
        how: MessageOutcome,
    },
    /// A user changed what happens to a message in flight.
    Handled {
        /// The receiver.
        to: Address,
        /// The kind of the message.
        kind: Kind,
        /// What the user did.
        how: Handled,
    },
    /// An action names a message that is no longer in flight.
    MessageGone,
    /// A link was cut or healed.
    Link {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// Whether it was cut. Otherwise it was healed.
        cut: bool,
        /// Whether this applies to both directions.
        both_ways: bool,
    },
    /// All links between some replicas and the rest were cut.
    CutOff {
        /// The smaller side.
        side: NodeSet,
    },
    /// All links were healed.
    HealedAll,
    /// The election timers were set.
    TimersSet {
        /// Whether they all expire together.
        aligned: bool,
    },
    /// Settings were changed. The cluster knows the values before and after.
    Tuned {
        /// The number of the change, counted from 0.
        change: usize,
    },
    /// Something happened to a replica's host. The number is its position among the cluster's incidents.
    Incident(usize),
    /// Something was done to the whole cluster. The number is its position among the cluster's notices.
    Notice(usize),
    /// A checker found a violated invariant.
    Broken {
        /// The invariant's name.
        invariant: &'static str,
    },
    /// A configuration change was requested while nobody led.
    NobodyLeads,
    /// A leader is asked for a configuration change that the one before it accepted but did not finish.
    ChangeAskedAgain,
    /// A replica was asked for a transfer or a configuration change while it was down.
    AskedWhileDown,
    /// A client sent a request.
    Asked {
        /// The receiver.
        to: NodeId,
        /// The id of the request.
        id: RequestId,
    },
    /// A client received an answer.
    Answered {
        /// The replica that answered.
        by: NodeId,
        /// The id of the request.
        id: RequestId,
        /// What kind of answer.
        how: Answered,
    },
    /// A restarted replica found the last record on its disk torn, and cut it.
    TornTailCut {
        /// How many intact records of the same write it kept.
        kept: usize,
    },
    /// A write blocks a replica for so long that heartbeats are missed, from it or by it.
    HeldUp {
        /// When the write is durable and the replica continues.
        until: Micros,
    },
    /// A replica applied a command of a session.
    InSession {
        /// What it did to the store.
        effect: Effect,
        /// The entry with the command.
        index: LogIndex,
    },
    /// A request timed out, and its client retries.
    OutOfPatience {
        /// The id of the request.
        id: RequestId,
    },
}

/// What a user did to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handled {
    /// It arrives now.
    Delivered,
    /// It arrives at another time.
    Delayed,
    /// It was duplicated.
    Duplicated,
}

/// The kind of an answer to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answered {
    /// Done.
    Ok,
    /// Not done.
    Fail,
    /// Redirected to another replica.
    Redirect,
    /// The request had been answered before.
    Again,
    /// Not done: its session has expired.
    Expired,
}

impl Record {
    /// Whether this is about a timer that expired or a message that came too late. Most runs have such records, but
    /// earlier versions did not write them. So stored runs are identified by the number of all other records, and a
    /// predicate only finds these if it names them.
    #[must_use]
    pub const fn is_aside(&self) -> bool {
        matches!(self.kind, RecordKind::Node(Event::HeardNoLeader { .. } | Event::TooLate { .. }))
    }

    /// The rule that decided, if there was one.
    #[must_use]
    pub const fn rule(&self) -> Option<Rule> {
        match &self.kind {
            RecordKind::Node(event) => event.rule(),
            RecordKind::InSession { effect: Effect::Repeated(..), .. } => Some(Rule::ApplyOnce),
            _ => None,
        }
    }
}
