//! The CS 3700 tests and their verdicts, for our replicas and for any other program.

pub mod exam;
mod grade_report;
pub mod grading;
