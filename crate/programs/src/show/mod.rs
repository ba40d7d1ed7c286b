//! Answers questions about a failed run, in any language.
//!
//! A language's runtime lists the [`sites`] of a program. A [`question`] becomes a [`facts::ReplayWatch`], the runtime replays
//! the run with that watch, and `answers` turns the resulting facts into an [`answer::RunAnswer`]. A [`report`] uses the same
//! facts. Only [`found_bug`] and [`related`] know Raft.

pub mod answer;
mod answers;
mod blockers;
mod counts;
mod decision;
mod dispatch;
pub mod facts;
pub mod found_bug;
pub mod missing;
mod passes;
pub mod question;
pub mod related;
pub mod report;
pub mod sites;
#[cfg(test)]
mod tests;
mod words;

pub use sites::Code;
