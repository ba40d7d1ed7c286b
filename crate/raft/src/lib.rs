//! Raft, and the key-value store that it replicates. Neither has a clock, a network or a disk of its own.
//!
//! - [`raft`]: the algorithm. A [`raft::Node`] takes inputs and emits effects.
//! - [`kv`]: the store that the log drives.
//!
//! The crate `raft-playground` offers the same two modules, with a simulated cluster around them.
//! Items that this documentation does not show are public only for that simulation, and are unstable.

mod entry_text;
pub mod kv;
pub mod raft;
