//! Why a cluster does not make progress, from what its replicas did in the last seconds of a stall.
//!
//! A cause never accuses: it only explains a stall that is a finding already. Each cause states what the run shows, and
//! a stall that fits none of them has none. All of this works from observations alone, for every protocol and for
//! a recorded `go test`.
//!
//! - `cause`: the causes, as values.
//! - `denials`: votes that are denied without a reason.
//! - `messages`: the causes that the messages alone show.
//! - [`stuck`]: follows the new commands through the replicas' state, for the other causes.
//! - `rejections`: why a follower keeps rejecting its leader's entries.
//! - `repair`: a log repair that takes too long.
//! - [`trail`]: the lines that a cause can point at.
//!
//! Four rules find a lack of progress that the recovery would hide:
//!
//! - [`uncommitted`]: a leader commits nothing while only a bare majority is connected.
//! - [`unapplied`]: a committed entry waits for the next command before it is applied.
//! - [`heartbeats`]: followers keep starting elections although heartbeats reach them.
//! - [`requests`]: a replica that is not the leader receives a request and never answers it.

mod cause;
mod denials;
pub mod heartbeats;
pub mod lowering;
mod messages;
mod rejections;
mod repair;
pub mod requests;
pub mod stuck;
#[cfg(test)]
mod tests;
pub mod trail;
pub mod unapplied;
pub mod uncommitted;

pub use cause::{
    Diagnosis, HeldEntry, LateApply, LineOf, Pattern, Rejection, Reset, Sample, SmallSteps, Stage, StallCause,
};
pub use messages::Window;
