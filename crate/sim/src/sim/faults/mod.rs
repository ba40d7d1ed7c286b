//! Faults that Raft's model leaves out: a process pauses, a clock is wrong, a disk loses what it has stored.
//!
//! They strike the host, which gives a node its time and its disk. The node itself knows nothing of them.
//!
//! - `declared` lists each [`HostFault`] with its keys in files, and `defences` each [`Defence`] of a host.
//! - `effects` carries a fault out. It changes the replica's `Condition`, of which `clock` is a part.
//! - What happened is recorded as an [`Incident`].
//! - `lost_entries` tells the rejections of a follower that has lost entries from late ones.
//!
//! A replica has no `Condition` until its first such fault, so other runs do not pay for any of this.

mod clock;
mod condition;
pub(crate) mod declared;
mod defences;
mod effects;
mod incident;
mod lost_entries;

pub use clock::Rate;
pub(super) use condition::Condition;
pub use condition::Damage;
pub use declared::{HostFault, TYPES};
pub use defences::{Defence, Defences};
pub use incident::{Happened, Incident};
pub(super) use lost_entries::IgnoredRejections;
