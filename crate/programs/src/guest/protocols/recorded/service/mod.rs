//! Explains a failure of the key-value, `rsm` and sharded labs.
//!
//! The lab fixes only the clerk's methods. So the history comes from those, and RPCs, commands and stores are matched by
//! the keys and values that they hold. A mistake gets a name only if the recording shows it happen.
//!
//! - [`log`], [`bodies`]: what the service did, and how to read its messages.
//! - [`answer`], [`key`]: the first impossible answer, and all that happened to its key.
//! - [`mistakes`], [`moves`], [`story`]: why that answer is wrong, and the lines that tell it.
//! - [`stuck`]: the call that the test waits in.
//! - [`results`]: errors that a clerk must not return, configurations that differ, unwanted snapshots and slow operations.
//! - [`diagnosis`]: the result of each of these.

mod answer;
mod bodies;
mod diagnosis;
mod key;
mod log;
mod mistakes;
mod moves;
mod results;
mod story;
mod stuck;

pub use diagnosis::{Diagnosis, Story};
pub use log::ServiceLog;
pub use results::where_time_goes;

use super::failure::{FailureKind, Symptom, TestFailure};

#[derive(Default)]
pub struct ServiceResult {
    /// The most likely cause comes first.
    pub diagnoses: Vec<Diagnosis>,
    /// How many operations were checked, if all their answers are possible.
    pub linearizable: Option<usize>,
}

pub fn diagnose(log: &ServiceLog, failure: &TestFailure) -> ServiceResult {
    if !matches!(failure.kind, FailureKind::Message | FailureKind::Hang) {
        return ServiceResult::default();
    }
    let checked = answer::check(log);
    let wrong_value = checked.first_impossible.map(|wrong| {
        let trace = key::KeyTrace::new(log, wrong);
        let diagnosis = story::tell(&trace, mistakes::find(&trace));
        Diagnosis { is_linked: failure.symptom() == Symptom::Other, ..diagnosis }
    });
    let wrong_result = wrong_value.or_else(|| results::rejected_error(log, failure));
    let all = [
        results::differing_configurations(log, failure),
        results::unwanted_snapshot(log, failure),
        wrong_result,
        stuck::find(log, failure),
    ];
    let mut diagnoses = Vec::from_iter(all.into_iter().flatten());
    diagnoses.sort_by_cached_key(|one| u64::from(!one.is_linked));
    diagnoses.truncate(2);
    ServiceResult { diagnoses, linearizable: checked.linearizable }
}
