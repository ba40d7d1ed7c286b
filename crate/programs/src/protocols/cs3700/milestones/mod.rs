//! The milestones of `check`, in the order in which people build a replica.
//!
//! Four short tests in CS 3700's own format ([`list`]) show all of them, so a program only meets the clients and
//! faults that it was written for. [`steady`] and [`faults`] judge them from messages and answers alone. A milestone
//! fails only on evidence; without enough of it, the [`outcome`] is unknown.

mod faults;
pub mod list;
mod outcome;
mod steady;
