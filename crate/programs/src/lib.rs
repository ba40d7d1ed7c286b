//! Runs students' Raft programs in virtual time, and finds their bugs.
//!
//! This crate does no I/O. A [`run::Run`] says which process is to step next, and takes what that step did. The
//! runtimes in `web/debugger/runtimes` do the stepping, and so does the Rust lab. A *step* is what one process does
//! between two waits.
//!
//! Each folder imports only from those before it, which `boundary_tests.rs` enforces:
//! [`engine`], [`observe`], [`rules`], [`report`], [`show`], [`service`], [`run`], [`schedules`], [`protocols`], [`search`].
//!
//! Programs stay out of `sim::Cluster`, which is synchronous and is cloned for checkpoints.
//!
//! Everything here is public only for the debugger's WebAssembly module in `../wasm` and for the Rust lab in
//! `../lab`, and is unstable.

#![doc(hidden)]

#[cfg(test)]
mod boundary_tests;
pub mod engine;
#[cfg(test)]
#[path = "../../sim/src/scenario/reference/manual_tables.rs"]
mod manual_tables;
pub mod observe;
pub mod protocols;
pub mod report;
pub mod rules;
pub mod run;
#[cfg(test)]
#[path = "../../tests/sample/mod.rs"]
mod sample;
pub mod schedules;
pub mod search;
pub mod service;
pub mod show;

use playground_raft::{kv, raft};
use playground_sim::{check, cs3700, grader, json, scenario, sim, standalone};
