//! Explains a failed test of the key-value, `rsm` and sharded labs. `crate::service` finds the mistakes. This folder adds
//! what needs the test's message.
//!
//! - [`reader`]: fills the service's log.
//! - [`stuck`]: tells about the call that the test waits in.
//! - [`results`]: errors that a clerk must not return, unwanted snapshots and slow operations.
//! - [`configurations`], [`large_state`], [`lock`]: the shard controller, a log that is not trimmed, and the lock.

mod configurations;
mod large_state;
mod lock;
mod reader;
mod results;
mod stuck;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod tests_without_raft;

pub use configurations::DIFFERENT_CONFIGURATIONS;
pub use reader::ServiceReader;
pub use results::where_time_goes;

use crate::service::diagnosis::Diagnosis;
use crate::service::log::ServiceLog;
use crate::service::waits::Calm;
use crate::service::{check_answers, leads, replies};

use super::failure::{FailureKind, Symptom, TestFailure};

#[derive(Default)]
pub struct ServiceResult {
    /// The most likely cause comes first.
    pub diagnoses: Vec<Diagnosis>,
    /// How many operations were checked, if all their answers are possible.
    pub linearizable: Option<usize>,
    /// Only if there is no diagnosis, which they would repeat.
    pub leads: Vec<Diagnosis>,
}

/// `failure` is none for a test that has passed, and `calm` unless the run has one group.
pub fn diagnose(log: &mut ServiceLog, failure: Option<&TestFailure>, calm: Option<Calm>) -> ServiceResult {
    let mut result = failure.map_or_default(|failure| explain(log, failure, calm));
    if result.diagnoses.is_empty() {
        result.leads = leads::find(log);
    }
    result
}

fn explain(log: &mut ServiceLog, failure: &TestFailure, calm: Option<Calm>) -> ServiceResult {
    if !matches!(failure.kind, FailureKind::Message | FailureKind::Hang) {
        return ServiceResult::default();
    }
    let answers = check_answers(log, None);
    // The check only decodes the replies if it needs them.
    if answers.wrong.is_none() {
        replies::decode(log);
    }

    let is_linked = failure.symptom() == Symptom::Other;
    let wrong_value = answers.wrong.map(|wrong| Diagnosis { is_linked, ..wrong.diagnosis });
    // The test of the lock gets an error from its own Put when two clients hold the lock.
    let of_lock = lock::find(log, failure);
    let explains_wait = of_lock.is_some();
    let wrong_result = wrong_value.or(of_lock).or_else(|| results::rejected_error(log, failure));
    let all = [
        configurations::find(log, failure),
        large_state::find(log, failure),
        results::unwanted_snapshot(log, failure),
        wrong_result,
        if explains_wait { None } else { stuck::find(log, failure, calm) },
    ];

    let mut diagnoses = Vec::from_iter(all.into_iter().flatten());
    diagnoses.sort_by_cached_key(|one| u64::from(!one.is_linked));
    diagnoses.truncate(2);
    ServiceResult { diagnoses, linearizable: answers.linearizable, leads: Vec::new() }
}
