//! Raft's rules: observations in, findings out. Each rule is written once, for every protocol.
//!
//! - A *rule of one step* (Figure 2) names the cause: this vote went to an older log.
//! - A *consequence* (Figure 3, and the clients' history) is what that leads to, often seconds later.
//! - A *lead* is a step that departs from Figure 2, and may be harmless. It is no bug.
//!
//! A false accusation is worse than a miss. So a rule is off unless all that it needs is seen, and each rule lets the
//! safe departures from Figure 2 pass. `web/debugger/ARCHITECTURE.md` says how to add one.

pub mod bugs;
pub mod clients;
pub mod conformance;
mod damage;
mod deadlock;
pub mod departure;
pub mod description;
mod elections;
pub mod finding;
mod followers;
pub mod key_value;
pub mod kind;
pub mod leads;
pub mod links;
pub mod list;
pub mod logs;
pub mod monitor;
mod next_index;
pub mod origins;
mod ready;
pub mod ready_bug;
mod restarts;
pub mod sentences;
mod service;
pub mod stalls;
#[cfg(test)]
mod tests;
mod timers;
mod transition;
