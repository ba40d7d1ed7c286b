//! Limits on the work of a program in one run. Work is counted, never timed, so every machine stops alike.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::process::{Output, ProcessStep};

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Work {
    pub steps: u64,
    /// Of datagrams and printed lines.
    bytes: usize,
    outputs_in_a_step: usize,
    /// In the unit of [`ProcessStep::work`].
    computing: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Excess {
    Steps(u64),
    Bytes(usize),
    Outputs(usize),
    Computing,
}

impl Work {
    pub const UNLIMITED: Self =
        Self { steps: u64::MAX, bytes: usize::MAX, outputs_in_a_step: usize::MAX, computing: f64::INFINITY };

    /// For one schedule of the search.
    pub const OF_SEARCH: Self = Self { steps: 100_000, bytes: 30_000_000, computing: 2.0, ..Self::UNLIMITED };

    /// For one run of a submission.
    pub const OF_SUBMISSION: Self =
        Self { steps: 300_000, bytes: 30_000_000, outputs_in_a_step: 2_000, ..Self::UNLIMITED };

    pub fn add(&mut self, step: &ProcessStep, limit: &Self) -> Option<Excess> {
        let length = |output: &Output| match output {
            Output::Send { datagram: text, .. }
            | Output::Report { text }
            | Output::Print { line: text, .. } => text.len(),
            _ => 0,
        };
        self.steps += 1;
        self.bytes =
            step.output.iter().fold(self.bytes, |sum, output| sum.saturating_add(length(output) + 20));
        self.computing += step.work.unwrap_or_default();
        if step.output.len() > limit.outputs_in_a_step {
            Some(Excess::Outputs(step.output.len()))
        } else if self.bytes > limit.bytes {
            Some(Excess::Bytes(limit.bytes))
        } else if self.steps > limit.steps {
            Some(Excess::Steps(limit.steps))
        } else {
            (self.computing > limit.computing).then_some(Excess::Computing)
        }
    }
}

impl fmt::Display for Excess {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Outputs(count) => {
                write!(out, "it produces too much output: {count} messages and lines at once")
            }
            Self::Bytes(max) => {
                write!(out, "it produces too much output: more than {} MB in one run", max / 1_000_000)
            }
            Self::Steps(max) => write!(out, "it never goes idle: more than {max} steps in one run"),
            Self::Computing => out.write_str("it uses too much CPU time in one run"),
        }
    }
}
