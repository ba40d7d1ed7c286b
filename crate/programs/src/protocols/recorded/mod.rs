//! Explains why a test of MIT's lab has failed, from a recording of that run. `web/debugger/runtimes/go/recorder` writes it.
//!
//! The student's own tester made the faults, so there is no `Run` and no schedule. The recording has the lab's reports,
//! and each Raft group gets its own inspector and monitor.
//!
//! - [`entries`]: the recording's format, read in pieces.
//! - [`messages`], [`failure`]: what the test's message says.
//! - [`slow_place`]: whether a failure counts if we have paused the code. It needs no recording.
//! - [`replay`], [`group`], [`network`]: one pass over the recording.
//! - [`findings`]: the rules that broke, and which of them led to the test's message.
//! - [`waiting`], [`locks`]: what the peers did while the test waited, and the locks that were never released.
//! - [`blocked`]: the line at which a test hangs, if nothing else explains that.
//! - [`service`],  [`service_report`]: wrong values and stuck calls above Raft.
//! - [`service_calls`]: the RPCs on the key or shard that the message names.
//! - [`culprits`], [`explanation`]: what is reported, in which order, and what was not checked.
//! - [`focus`]: where a replay has to look for the facts that a report leads with.
//! - [`window`]: keeps the journal and the playback within their limits.
//! - [`explainer`]: the three passes.

mod blocked;
mod culprits;
mod entries;
mod explainer;
mod explanation;
mod failure;
mod findings;
mod focus;
mod group;
mod locks;
mod messages;
mod network;
mod origins;
mod replay;
mod service;
mod service_calls;

mod service_report;
mod slow_place;
mod tester_files;
#[cfg(test)]
mod tests;
mod waiting;
mod window;

pub use explainer::Explainer;
pub use explanation::TestExplanation;
pub use failure::TestFailure;
pub use slow_place::{SlowPlaceRuns, SlowPlaceStep};
pub use tester_files::{DataRace, is_lab_library, is_tester_file};
