//! Finds the line that lowers one follower's nextIndex.
//!
//! A new leader may allocate a slice of zeros and then fill it. So only the net change between two requests counts.

use std::rc::Rc;

use crate::engine::process::SourceLocation;

#[derive(Default)]
pub struct Lowering {
    pub value: Option<i64>,
    /// A drop since the last request: the value before it, and its line.
    pending: Option<(i64, Option<Rc<SourceLocation>>)>,
    confirmed: Option<Rc<SourceLocation>>,
}

impl Lowering {
    pub fn take_assignment(&mut self, value: i64, place: Option<Rc<SourceLocation>>) {
        let Some(last) = self.value.replace(value) else { return };
        let before = self.pending.as_ref().map_or(last, |&(before, _)| before);

        if value >= before {
            self.pending = None;
        } else if value < last {
            self.pending = Some((before, place));
        }
    }

    /// Returns whether nextIndex has dropped since the last request.
    pub fn take_request(&mut self) -> bool {
        let Some((_, place)) = self.pending.take() else { return false };
        self.confirmed = place;
        true
    }

    pub fn line(&self) -> Option<Rc<SourceLocation>> {
        self.pending.as_ref().map_or(&self.confirmed, |(_, place)| place).clone()
    }
}
