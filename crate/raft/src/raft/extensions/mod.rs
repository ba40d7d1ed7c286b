//! What a node can do beyond Figure 2, such as changing members, compacting its log, and reading without the log.

mod check_quorum;
mod fingerprint;
pub(super) mod joining;
mod lease;
pub(super) mod membership;
mod pre_vote;
pub(super) mod reads;
pub(super) mod snapshot;
pub(super) mod transfer;
