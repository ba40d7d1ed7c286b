//! When a leader sends what to a follower. This decides how fast replication is, and never whether it is safe.

pub(super) mod catch_up;
mod commit_at_once;
mod flow_control;
pub(super) mod follower_state;
pub(super) mod pacing;
mod retry;
mod thrifty;
