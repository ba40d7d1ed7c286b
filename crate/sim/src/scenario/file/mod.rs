//! Reads and writes a whole scenario. Its actions, settings and regions have their own readers and writers.

mod new_values;
mod read;
#[cfg(test)]
mod read_tests;
mod write;
#[cfg(test)]
mod write_tests;

pub use new_values::check_new_values;
pub(crate) use read::{grader_version, sort_by_time};
pub use read::{in_order, read_raft, read_timed_actions};
