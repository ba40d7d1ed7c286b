//! Actions: the ways a user or a scenario intervenes in a run.
//!
//! Anything that happens to a run beyond its scenario and seed is an [`Action`] with a time, so scenario,
//! seed and actions determine the run.
//!
//! This file has the types, and `declarations.rs` says how each action is written in files.

mod arguments;
pub(super) mod client_fault;
pub(super) mod cluster_action;
mod declarations;
mod declare;
pub(super) mod host_fault;
pub(super) mod read;
pub(super) mod role_faults;
pub(super) mod values;

use crate::kv::Op;
use crate::raft::{Change, NodeId, ReadWay};

use super::{ClientId, ClusterAction, HostFault, SettingsChange};

#[cfg(test)]
pub(super) use declarations::DESCRIPTIONS;
pub use declarations::{ACTIONS, TYPES};
pub use declare::Declared;
#[cfg(test)]
pub(super) use declare::{Choice, Description, Key};

/// The number of a message, in the order in which the messages of a run are sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u64);

/// Both ends of a directed link.
pub type Link = (NodeId, NodeId);

/// The receiver of a client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The replica that the client believes to lead, or a random one that is up.
    Leader,
    /// A specific replica.
    Replica(NodeId),
}

/// One intervention in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A replica stops and loses everything that is not durable.
    Crash(NodeId),
    /// A crashed replica restarts from its durable state.
    Restart(NodeId),
    /// A replica's election timer runs out now.
    TimeOut(NodeId),
    /// Every link to and from a replica is cut.
    Isolate(NodeId),
    /// Every link between two groups is cut, and every link within a group is healed.
    Partition(Vec<Vec<NodeId>>),
    /// These directed links are cut.
    Cut(Vec<Link>),
    /// These directed links are healed.
    Heal(Vec<Link>),
    /// Every link is healed.
    HealAll,
    /// A client sends a request.
    Request {
        /// The sender.
        client: ClientId,
        /// The receiver.
        to: Target,
        /// The operation.
        op: Op,
        /// How a get is answered; `None` follows the setting.
        way: Option<ReadWay>,
    },
    /// Acts on one message in flight.
    Message(MessageId, Handling),
    /// Settings change during the run.
    Tune(SettingsChange),
    /// An event of the CS 3700 test files.
    Cs3700(Cs3700Event),
    /// The current leader hands over to this replica.
    Transfer(NodeId),
    /// A replica crashes in the middle of a disk write, part of which may remain.
    CrashTorn(NodeId),
    /// A replica replaces its applied entries with a snapshot of its store (§7).
    Compact(NodeId),
    /// The leader with the latest term is asked to change the configuration.
    Change(Change),
    /// All election timers run out together, after the shortest election timeout: a split vote (§5.2).
    AlignTimers,
    /// Election timers run out one after the other, in the order of the replicas, evenly over the election timeouts.
    SpreadTimers,
    /// This replica gets a request meant for a leader, whether it leads or not.
    Ask {
        /// The replica.
        whom: NodeId,
        /// The request.
        request: OperatorRequest,
    },
    /// A fault of a replica's host.
    Host(NodeId, HostFault),
    /// An action on the cluster as a whole.
    Cluster(ClusterAction),
}

impl Action {
    /// The action, if it is one on the cluster as a whole.
    #[must_use]
    pub const fn on_cluster(&self) -> Option<&ClusterAction> {
        if let Self::Cluster(action) = self { Some(action) } else { None }
    }

    /// Whether an exercise can allow it, and a student can remove it from a run.
    #[must_use]
    pub const fn is_for_students(&self) -> bool {
        match self {
            Self::Host(..) | Self::Cluster(_) => false,
            // Stored tasks to shrink keep such an action, and their submissions do not list it.
            Self::Tune(change) => change.ordered.is_none(),
            _ => true,
        }
    }
}

/// An operator's request to a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperatorRequest {
    /// Transfer the leadership to this replica.
    Transfer(NodeId),
    /// Change the membership.
    Change(Change),
}

/// What a user does to a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    /// It arrives now.
    Deliver,
    /// It arrives this many microseconds later, or earlier if negative, but never before now.
    Delay(i64),
    /// It is lost.
    Drop,
    /// A copy is sent along with it.
    Duplicate,
}

/// The events of the CS 3700 test files. Their target depends on the leader that the CS 3700 grader's router
/// believes in, and on the seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cs3700Event {
    /// Kills the believed leader permanently. Does nothing if there is none.
    KillLeader,
    /// Permanently kills a random living replica other than the believed leader.
    KillNonLeader,
    /// A majority that includes the believed leader is cut off from the rest.
    PartEasy,
    /// A random majority is cut off from the rest, and the believed leader is forgotten.
    PartHard,
    /// The partition ends.
    PartEnd,
}
