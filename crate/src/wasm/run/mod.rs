//! What JavaScript runs and reads: a whole cluster, or one replica without a cluster.

mod library;
pub(super) mod look;
pub(super) mod observer;
pub(super) mod replica;
pub(super) mod simulation;
