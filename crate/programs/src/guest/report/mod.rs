//! Findings and actions as sentences, with the protocol's names. No other code words findings, and none edits them.

pub mod actions;
mod advice;
mod breaches;
pub mod evidence;
pub mod findings;
pub mod full;
pub mod key_value;
mod ready;
pub mod source;
pub mod stalls;
pub mod title;
pub mod words;
