//! Finds machines that share their state, as clones of one handle do. Every other check would compare it with itself.
//!
//! This never calls `==`, which waits forever if both sides have the same `Mutex`.

use super::StateMachine;
use super::debug_text::Value;
use super::log::{Checked, Compared, Instance, Log, Mismatch, Origin, Progress};

/// A machine that applies nothing, so its text must stay the same.
pub(super) struct Untouched<M> {
    instance: Instance<M>,
    text: String,
}

impl<M: StateMachine> Untouched<M> {
    pub(super) fn new(log: &Log<M>) -> Self {
        let instance = log.instance(None);
        Self { text: format!("{:?}", instance.machine), instance }
    }

    /// `first` has just applied the log's last command.
    pub(super) fn check(&mut self, log: &Log<M>, first: &Instance<M>) -> Checked {
        let text = format!("{:?}", self.instance.machine);
        if text == self.text {
            return Ok(());
        }
        let (before, after) = (Value::read(&self.text), Value::read(&text));

        // Machines may share a count of their calls, beside their own state. Such a count grows with every replay.
        if after != Value::of(&first.machine) {
            let _ = log.replay(log.entries.len());
            self.text = format!("{:?}", self.instance.machine);
            if self.text != text {
                return Ok(());
            }
        }

        let progress = Progress { origin: Origin::Untouched, ..first.progress };
        Err(Box::new(Mismatch::new(progress, Compared::States, before, after)))
    }
}
