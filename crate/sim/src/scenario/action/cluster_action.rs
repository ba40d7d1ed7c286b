//! Actions on the cluster as a whole: on its regions, links and clients, and faults that choose their replicas later.
//!
//! `trace/narrate_notice.rs` has their sentences.

use crate::raft::Micros;

use crate::scenario::{
    Address, ClientId, Flap, GiveUpReason, Layout, LinkSettings, ProgramEvent, RandomFaults, RoleFault,
    RollingRestart, Site,
};

/// An action on the cluster as a whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterAction {
    /// All regions and links are replaced.
    Layout(Layout),
    /// A replica or a client moves to the region with this name.
    Move(Address, String),
    /// A link is replaced, or removed if it has no values.
    Link(LinkSettings),
    /// A region or a replica gets its own election timeouts, or the common ones again.
    ElectionTimeout(Site, Option<(Micros, Micros)>),
    /// A region is cut off, together with its clients.
    IsolateRegion(String),
    /// A region's replicas crash.
    CrashRegion(String),
    /// A region is connected again, and its replicas restart.
    RestoreRegion(String),
    /// A replica at this site takes over the leadership.
    MoveLeader(Site),
    /// A fault hits whichever replica has a role.
    Fault(RoleFault),
    /// A link is cut and healed again and again.
    Flap(Flap),
    /// Each replica restarts in turn.
    RollingRestart(RollingRestart),
    /// Faults happen at random.
    RandomFaults(RandomFaults),
    /// The running fault with this number stops, or all do.
    StopFaults(Option<u64>),
    /// A client stops sending a request, and ignores its answers.
    GiveUp {
        /// The request's place in the clients' history.
        request: usize,
        /// What has happened to it.
        reason: GiveUpReason,
        /// How much later the program gets its error.
        after: Option<Micros>,
    },
    /// The next retry of the request at this place in the history comes this much later.
    Postpone(usize, Micros),
    /// Something happens to a client's program, for this long. That only leaves a notice.
    Program(ClientId, ProgramEvent, Option<Micros>),
}

impl ClusterAction {
    /// The regions that must exist for this action.
    #[must_use]
    pub fn regions(&self) -> Vec<&str> {
        match self {
            Self::Move(_, name)
            | Self::IsolateRegion(name)
            | Self::CrashRegion(name)
            | Self::RestoreRegion(name) => {
                vec![name]
            }
            Self::Link(link) => link.between.iter().filter_map(Site::region).collect(),
            Self::ElectionTimeout(site, _) | Self::MoveLeader(site) => site.region().into_iter().collect(),
            _ => Vec::new(),
        }
    }
}
