//! The key-value service of MIT's lab: `kvraft` of 2020 to 2024, and `kvraft1` with `rsm` from 2025.
//!
//! Each replica is the student's server above its Raft, and one more process holds all the clerks. The Raft is watched by
//! the protocol `mit`. What happens above it arrives as a [`report::ServiceReport`].
//!
//! - [`adapter`]: hands each report to the file that it concerns.
//! - [`numbering`], [`servers`]: what Raft holds and delivers.
//! - [`clerks`], [`history`]: the clerks' calls and operations, and when an answer is in doubt.
//! - [`server_log`]: fills the log from which `crate::service` says why a history is wrong, or why a clerk is not served.
//! - [`blame`], [`stalls`], [`layers`]: make findings of that, and say whose bug each one is.
//! - [`schedules`], [`cases`], [`recovery`]: faults, and how a run ends after them.
//! - [`like`], [`speed`], [`symptoms`]: the lab's own tests.

mod adapter;
mod blame;
mod cases;
mod clerks;

#[cfg(any(test, fuzzing))]
pub mod fuzz;
mod history;
mod layers;
mod like;
mod numbering;
mod recovery;
mod report;
mod schedules;
mod server_log;
mod servers;
mod settings;
mod speed;
mod stalls;
mod symptoms;
#[cfg(test)]
mod tests;

pub use settings::Kv;
