//! The cause of a cluster's trouble, and its repair. Start with `diagnosis.rs`.

mod backlog;
pub(crate) mod cause;
pub(crate) mod diagnosis;
mod forecast;
pub(crate) mod lasting;
pub(crate) mod part;
pub(crate) mod repair;
mod unserved;
mod waiting;
