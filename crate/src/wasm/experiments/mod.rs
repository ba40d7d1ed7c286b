//! Work over many runs: Compare, the search for faults, and trying every schedule.

mod compare;
mod explore;
mod search;
