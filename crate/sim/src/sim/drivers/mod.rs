//! What decides which event comes next, without JavaScript.

pub mod campaign;
pub(super) mod run;
pub(super) mod script;
mod tickets;
