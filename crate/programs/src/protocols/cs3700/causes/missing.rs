//! Says which statements would have taken the step that a stalled program is missing.

use crate::report::evidence::Awaited;
use crate::show::Code;
use crate::show::found_bug::statements_for;
use crate::show::missing::MissingStep;

use super::lookup::{Paths, Sending};

#[derive(Clone, Copy)]
pub enum Missing {
    /// The program has sent such a message at another time.
    Message(Sending),
    Step(Awaited),
}

impl Missing {
    pub const fn example_step(self) -> Option<usize> {
        if let Self::Message(sending) = self { Some(sending.step) } else { None }
    }

    pub fn step(self, code: &Code, paths: &Paths) -> Option<MissingStep> {
        match self {
            Self::Message(sending) => paths.sender(sending).cloned().map(MissingStep::Path),
            Self::Step(awaited) => Some(statements_for(awaited, code)),
        }
    }
}
