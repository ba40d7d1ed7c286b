//! The data of the panels around the stage: settings, the timeline, the history, the diagram, predicates and "Why?".

mod diagram;
pub(super) mod explanation;
mod failed_call;
pub(super) mod faults;
pub mod layout_view;
pub(super) mod linearizability;
pub(super) mod measurement;
pub mod predicates;
mod request_chart;
pub mod settings_view;
mod stalls;
