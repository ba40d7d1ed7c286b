//! When a leader sends what to a follower. This decides how fast replication is, and never whether it is safe.

pub(super) mod catch_up;
mod commit_at_once;
pub(super) mod flow_control;
mod retry;
mod thrifty;
