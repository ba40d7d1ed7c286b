//! The tests of CS 3700, a networks course.
//!
//! CS 3700 grades a student's program by test files: a workload of eight clients, a share of messages to
//! lose, kills and partitions, and bounds for what is counted. [`TestFile`] reads such a file as a scenario
//! and the [`Bounds`] of its verdict; [`grade()`] runs it with the settings of a [`Profile`], and makes its
//! [`Report`]: CS 3700's [`TestVerdict`], from the counters of the grader (`grader`), and our own
//! [`Opinion`] of what the CS 3700 grader does not see.
//!
//! [`wire`] is the CS 3700 protocol, and [`Exam`] is its grader, standalone, for any program.

mod exam;
mod grading;
mod profile;
mod storm;
mod test_file;
mod verdict;
pub mod wire;

use crate::json::{BadInput, Json};
use crate::scenario::Scenario;

pub use exam::{Exam, ExamOutput, OutgoingDatagram};
pub use grading::{Opinion, Report, grade, scenario_of};
pub use profile::Profile;
pub use test_file::{Bounds, TestFile, Tiers};
pub use verdict::{Figure, Reason, TestVerdict, Tier};

/// Reads either a scenario or a CS 3700 test file.
///
/// # Errors
/// What is wrong with it, and where.
pub fn read_any(text: &str) -> Result<Scenario, BadInput> {
    let json = Json::parse(text)?;
    if is_test_file(&json) { Ok(TestFile::from_json(&json)?.scenario) } else { Scenario::from_json(&json) }
}

/// Either key marks a test file, since our format has neither. CS 3700 requires both, so a file with only one is
/// reported as a broken test file.
fn is_test_file(json: &Json) -> bool {
    ["lifetime", "requests"].iter().any(|key| json.get(key).is_some())
}
