//! The CS 3700 protocol: one JSON object in each datagram, with `src`, `dst`, `leader` and `type`.
//!
//! - [`adapter`]: the CS 3700 grader as the clients and the network's switch. [`live`] does the same in real time.
//! - [`baseline`] finds a program's [`layout`]; with that, [`inspector`] and [`reader`] turn steps into observations.
//! - [`schedules`], [`step_scripts`], [`ending`], [`stall`]: faults, and how a trial ends. [`diagnosis`] and [`timer`]
//!   serve the diagnosis of a stall.
//! - [`verdict`], [`judge`]: the verdict of a test, and that on a submission. [`ours`] is our replica in this protocol.
//! - [`test_judge`]: whether a whole project earns a test's points.
//! - [`milestones`] and [`causes`] read the [`transcript`] of a run, for `check` and for a failed test.
//!   [`live_verdict`] does that for a run in real time.

pub mod adapter;
mod appends;
mod baseline;
pub mod causes;
mod diagnosis;
pub mod ending;
mod entry;
#[cfg(any(test, fuzzing))]
pub mod fuzz;
mod guess;
mod inspector;
pub mod judge;
mod layout;
mod like;
pub mod live;
mod live_steps;
pub mod live_verdict;
pub mod milestones;
mod ours;
mod peer_indexes;
mod reader;
#[cfg(test)]
mod rule_tests;
mod schedules;
mod settings;
mod signature;
mod stall;
mod step_scripts;
mod symptoms;
pub mod test_judge;
#[cfg(test)]
mod tests;
mod timer;
pub mod transcript;
pub mod verdict;
mod vote_lines;

pub use layout::baseline_of_figure_2;
pub use settings::Cs3700;
