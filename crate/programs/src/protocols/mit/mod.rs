//! The protocol of MIT's lab (6.824, 6.5840): `Make`, `Start`, `GetState`, `Snapshot`, `applyCh`, `Persister`, `Call`.
//!
//! Each process is the student's Raft inside `web/debugger/runtimes/go/lab`, which is its network, disk and service. All that
//! happens there arrives as a [`report::Report`].
//!
//! - [`adapter`]: sends RPCs on to their receiver, and plays the callers of `Start`.
//! - [`profile`]: what the baseline run shows about a solution: its variables, and its last part.
//! - [`inspector`], [`placement`]: turn reports into observations.
//! - [`schedules`], [`recovery`]: faults, and how a run ends after them.
//! - [`symptoms`], [`like`], [`network`]: how the lab's own tests show a bug, their schedules, and their network.
//! - [`limits`], [`meter`], [`slowness`]: the limits of those tests, a run that measures one, and why it is too slow.
//! - [`shown`], [`gob`]: what the stage shows of a run.

mod adapter;
mod deadlock;
#[cfg(any(test, fuzzing))]
pub mod fuzz;
mod gob;
mod inspector;
mod like;
mod limits;
mod meter;
mod network;
mod placement;
mod profile;
mod recovery;
mod report;
mod schedules;
mod sent;
mod settings;
mod shown;
mod slow_service;
mod slowness;
mod starts;
mod symptoms;
#[cfg(test)]
mod tests;

pub use settings::Lab;

// The key-value service stands above the same Raft, and a recorded test has the same reports.
pub(super) use adapter::LabAdapter;
pub(super) use deadlock::Blocked;
pub(super) use gob::read_wire;
pub(super) use profile::{BaselineRun, LabPart, Profile};
pub(super) use recovery::lack_of_progress;
pub(super) use report::{PlaceId, Report, Slot, kind_of, number_of};
pub(super) use schedules::{BRIEF_FAULTS_END_MS, FAULTS_END_MS, random};
pub(super) use slowness::Evidence as SlownessEvidence;
