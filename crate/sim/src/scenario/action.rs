//! Actions: the ways a user or a scenario intervenes in a run.
//!
//! Anything that happens to a run beyond its scenario and seed is an [`Action`] with a time, so scenario,
//! seed and actions determine the run.
//!
//! **To add an action**, give [`Action`] a variant, declare it below, and carry it out in `sim/cluster/perform.rs`. A
//! declaration reads:
//!
//! ```text
//! /// its description in scenarios.md
//! name_in_files { key: Argument; optional_key: Argument }
//!     for Anyone(22, "Its label in the editor of exercises");
//!     (one, None) = Variant(one);
//!     (one, Some(other)) = OtherVariant(one, other);
//! ```
//!
//! - [`Argument`] lists what a key can hold. If keys depend on each other, `read_by` after the braces names a
//!   function in `scenario/read_action.rs` that reads them together.
//! - `for` says who may do it: `Anyone` whose exercise allows it, or only the course's `Grader`. `PerReplica` is like
//!   `Anyone`, and the editor offers to limit it to some replicas. The number is its position in the editor.
//! - Each further line pairs the values of the keys with a variant. The reader goes from left to right, the writer
//!   from right to left, and the compiler checks that both sides cover every case.
//!
//! Then `RECORD=1 cargo test --lib reference` writes the reference, the schemas and the page's list.

use crate::kv::Op;
use crate::raft::Change::{AddLearner, AddVoter, Configure, Remove, Replace};
use crate::raft::{Change, NodeId, ReadWay};

use super::actions::{Argument, By, Choice, Declared, Key, declare};
use super::arguments::Member::{Learner, Voter};
use super::arguments::{Asked, Keys, Values};
use super::{BadInput, ClientId, ClusterAction, HostFault, Tuning, read_action as readers};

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
    Tune(Tuning),
    /// An event of the course's test files.
    Course(CourseEvent),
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
    /// This replica gets an order meant for a leader, whether it leads or not.
    Ask {
        /// The replica.
        whom: NodeId,
        /// The order.
        order: Order,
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
            Self::Tune(tuning) => tuning.ordered.is_none(),
            _ => true,
        }
    }
}

/// An operator's request to a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Transfer the leadership to this replica.
    HandOver(NodeId),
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

/// The events of the course's test files. Their target depends on the leader that the course's router
/// believes in, and on the seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CourseEvent {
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

declare! {
    /// the replica stops and loses everything that is not durable. With `"torn": true`, it stops in the middle of a
    /// disk write, and part of that write may remain
    crash { replica: Replica; torn: Flag }
        for PerReplica(1, "Crash a replica");
        (id, false) = Crash(id);
        (id, true) = CrashTorn(id);

    /// a crashed replica restarts with what is durable
    restart { replica: Replica }
        for PerReplica(2, "Restart a replica");
        (id,) = Restart(id);

    /// the replica's election timer fires
    time_out { replica: Replica }
        for PerReplica(3, "Expire an election timer");
        (id,) = TimeOut(id);

    /// all election timers fire together, after the shortest election timeout, which splits the vote (§5.2)
    align_timers {}
        for Anyone(4, "Expire all timers together");
        () = AlignTimers;

    /// election timers fire one after the other, S1 first, spread evenly between the shortest and the longest timeout
    spread_timers {}
        for Anyone(5, "Expire all timers in turn");
        () = SpreadTimers;

    /// every link to and from the replica is cut
    isolate { replica: Replica }
        for PerReplica(8, "Isolate a replica");
        (id,) = Isolate(id);

    /// links between the groups are cut, and links within them healed: `[["S1", "S2"], ["S3", "S4", "S5"]]`
    partition { groups: Groups }
        for Anyone(9, "Partition the network");
        (groups,) = Partition(groups);

    /// links are cut, each in one direction: `[["S1", "S2"]]`
    cut { links: Links }
        for PerReplica(10, "Cut individual links");
        (links,) = Cut(links);

    /// the links are healed; without `links`, all of them
    heal { ; links: Links }
        for PerReplica(11, "Heal the network");
        (Some(links),) = Heal(links);
        (None,) = HealAll;

    /// a client sends a request to a replica, or to the one that it believes to be the `"leader"`. `op` is "get",
    /// "put" with `value`, "delete", or "compare_and_set" with `expect` and `value`. `read` overrides `raft.reads`
    /// for a get
    request { client: Client, to: Target, op: Op, key: Text; value: Text, expect: Text, read: Way } read_by request
        for PerReplica(12, "Send a client request");
        (client, to, Asked(op, way)) = Request { client, to, op, way };

    /// a message in flight arrives now. `message` is its number: `id` in `trace --json`
    deliver { message: Message }
        for Anyone(13, "Deliver a message now");
        (id,) = Message(id, Handling::Deliver);

    /// a message arrives later, or earlier if `by_ms` is negative
    delay { message: Message, by_ms: Delay } read_by delay
        for Anyone(14, "Delay a message");
        (id, by) = Message(id, Handling::Delay(by));

    /// a message is lost
    drop { message: Message }
        for Anyone(15, "Drop a message");
        (id,) = Message(id, Handling::Drop);

    /// a copy of a message is sent
    duplicate { message: Message }
        for Anyone(16, "Duplicate a message");
        (id,) = Message(id, Handling::Duplicate);

    /// the replica replaces its applied entries with a snapshot (§7)
    compact { replica: Replica }
        for PerReplica(7, "Compact a log");
        (id,) = Compact(id);

    /// the leader transfers leadership to the replica (dissertation §3.10)
    transfer { replica: Replica; ask: Replica }
        for PerReplica(6, "Transfer leadership");
        (id, None) = Transfer(id);
        (id, Some(whom)) = Ask { whom, order: Order::HandOver(id) };

    /// the replica joins as a learner, and becomes a voter as soon as it has caught up. With `"as": "learner"`, it
    /// stays a learner, or becomes one if it was a voter
    add { replica: Replica; as: Member, ask: Replica }
        for Anyone(17, "Add a replica");
        (id, Voter, None) = Change(AddVoter(id));
        (id, Voter, Some(whom)) = Ask { whom, order: Order::Change(AddVoter(id)) };
        (id, Learner, None) = Change(AddLearner(id));
        (id, Learner, Some(whom)) = Ask { whom, order: Order::Change(AddLearner(id)) };

    /// the replica leaves the configuration
    remove { replica: Replica; ask: Replica }
        for Anyone(18, "Remove a replica");
        (id, None) = Change(Remove(id));
        (id, Some(whom)) = Ask { whom, order: Order::Change(Remove(id)) };

    /// the replica `by` joins as a learner, and takes the place of the voter `replica` as soon as it has caught up
    replace { replica: Replica, by: Replica; ask: Replica } read_by replace
        for Anyone(19, "Replace a replica");
        (old, new, None) = Change(Replace { old, new });
        (old, new, Some(whom)) = Ask { whom, order: Order::Change(Replace { old, new }) };

    /// exactly these replicas take part: `"voters": ["S3", "S4", "S5"], "learners": ["S2"]`
    configure { voters: Replicas; learners: Replicas, ask: Replica } read_by configure
        for Anyone(20, "Choose a whole configuration");
        (voters, learners, None) = Change(Configure { voters, learners });
        (voters, learners, Some(whom)) = Ask { whom, order: Order::Change(Configure { voters, learners }) };

    /// these settings change, and the others stay: `"network": { "loss": 0.2 }`. `raft.resend_adapts`,
    /// `asking.sessions_kept` and `workload.course` cannot change
    tune { ; raft: Settings, network: Settings, disk: Settings, asking: Settings, workload: Settings } read_by tune
        for Anyone(21, "Change settings");
        (tuning,) = Tune(tuning);

    /// the replica that the course's grader believes to be the leader crashes
    kill_leader {}
        for Grader;
        () = Course(CourseEvent::KillLeader);

    /// a replica crashes that the course's grader does not believe to be the leader
    kill_non_leader {}
        for Grader;
        () = Course(CourseEvent::KillNonLeader);

    /// a majority that includes the leader, as the course's grader knows it, is cut off from the rest
    part_easy {}
        for Grader;
        () = Course(CourseEvent::PartEasy);

    /// a random majority is cut off from the rest
    part_hard {}
        for Grader;
        () = Course(CourseEvent::PartHard);

    /// the partition ends
    part_end {}
        for Grader;
        () = Course(CourseEvent::PartEnd);
}
