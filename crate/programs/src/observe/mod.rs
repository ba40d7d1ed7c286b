//! What can be seen of any Raft. Each protocol's adapter turns its messages and reports into these types, and the rules
//! and the targeted schedules read nothing else.

pub mod activity;
pub mod history;
pub mod journal;
pub mod naming;
pub mod observation;
pub mod ready;
pub mod state;
pub mod variables;
pub mod visibility;
pub mod voters;
