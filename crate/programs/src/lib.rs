//! Runs students' Raft programs in virtual time, and finds their bugs.
//!
//! - [`guest`]: one run of a program, the rules that it must follow, and the report of a bug.
//! - [`search`]: tries many schedules, and shrinks one that fails.
//!
//! Everything here is public only for the crate `raft-playground`, and is unstable.

#![doc(hidden)]

pub mod guest;
#[cfg(test)]
#[path = "../../sim/src/scenario/manual_tables.rs"]
mod manual_tables;
pub mod search;

use playground_raft::{kv, raft};
use playground_sim::{check, course, grader, scenario, sim};
