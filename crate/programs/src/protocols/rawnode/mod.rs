//! The protocol of etcd-io/raft and of the course `TinyKV`: a `RawNode` with `Tick`, `Step`, `Propose`, `Ready` and `Advance`.
//!
//! Each process is their Raft inside `web/debugger/runtimes/go/rawnode`, which is its application. All that happens there
//! arrives as a [`report::Report`].
//!
//! - [`adapter`]: sends messages on, and plays the clients and the operator.
//! - [`inspector`]: turns reports into observations.
//! - [`schedules`], [`recovery`]: faults, and how a run ends after them.
//! - [`shown`]: what the stage shows of a run.

mod adapter;
#[cfg(any(test, fuzzing))]
pub mod fuzz;
mod inspector;
mod recovery;
mod report;
mod schedules;
mod settings;
mod setup;
mod shown;
mod symptoms;
#[cfg(test)]
mod tests;

pub use setup::RawNode;
