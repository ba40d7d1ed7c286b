//! The faults that a scenario can ask of the injector.

use crate::raft::{Micros, NodeId};

/// What a fault does to the replica that it hits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// The replica crashes.
    Crash,
    /// Its links to all other replicas are cut.
    Isolate,
    /// Its process is paused.
    Pause,
    /// Its link to the leader is cut. If it leads, its link to a follower is.
    Cut,
    /// Its disk takes this long for a write.
    SlowDisk(Micros),
}

/// Which replica a fault hits. Only replicas that are up count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultTarget {
    /// The leader with the latest term.
    Leader,
    /// A random voter other than that leader.
    Follower,
    /// A random member of the cluster.
    Any,
    /// This replica.
    Replica(NodeId),
}

/// A fault that hits whichever replica has a role at that moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleFault {
    /// What it does.
    pub kind: FaultKind,
    /// Which replica it hits.
    pub target: FaultTarget,
    /// How long until it is repaired; `None` for never.
    pub lasts: Option<Micros>,
    /// The time from one hit to the next, if it repeats.
    pub every: Option<Micros>,
    /// The longest random delay before the first hit.
    pub within: Option<Micros>,
}

/// A link that is cut and healed again and again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flap {
    /// The link's ends, which are chosen once.
    pub between: [FaultTarget; 2],
    /// How long the link is cut.
    pub down: Micros,
    /// How long it works in between.
    pub up: Micros,
}

/// A restart of each member in turn, from S1 on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RollingRestart {
    /// Whether a leader transfers its leadership before it stops.
    pub transfer: bool,
    /// How long each replica is down.
    pub down: Micros,
    /// The time from one replica's restart to the next one's turn.
    pub up: Micros,
    /// Whether it starts again after the last replica.
    pub repeat: bool,
}

/// Crashes, isolations and cut links at random. Each time is drawn evenly from zero to twice its mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RandomFaults {
    /// The mean time between two faults.
    pub every: Micros,
    /// The mean time until a fault is repaired.
    pub lasts: Micros,
}

impl RandomFaults {
    /// What the action has by default.
    pub const USUAL: Self = Self { every: Micros::from_millis(2_000), lasts: Micros::from_millis(1_000) };
}
