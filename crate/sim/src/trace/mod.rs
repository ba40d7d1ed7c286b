//! What happened in a run: the trace's records, a sentence for each, and a journal for other programs.

pub(crate) mod journal;
pub(crate) mod marks;
pub(crate) mod narrate;
pub(crate) mod narrate_corrections;
mod narrate_event;
mod narrate_fault;
mod narrate_incident;
mod narrate_mechanisms;
mod narrate_membership;
pub(crate) mod narrate_message;
mod narrate_notice;
mod narrate_settings;
pub(crate) mod record;
pub(crate) mod shiviz;
pub(crate) mod storage;
mod vector_clock;
