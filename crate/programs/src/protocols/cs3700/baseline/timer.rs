//! Finds the variable of the election timer. It only gives a stall its line, so a wrong guess accuses nobody.

use crate::engine::rpc::RpcKind;
use crate::observe::naming::letters;

use super::record::BaselineStep;
use super::{Finder, mostly};

/// Parts of its name, the most telling first.
const HINTS: [&str; 9] =
    ["elect", "timer", "deadline", "timeout", "expir", "due", "heard", "beat", "lastappend"];

impl Finder<'_> {
    /// A follower changes this variable whenever an AppendEntries arrives.
    pub(super) fn timer(&self) -> Option<String> {
        let record = self.record;
        let hears_leader = |step: &BaselineStep| {
            step.received.as_ref().is_some_and(|message| message.rpc.is_request(RpcKind::AppendEntries))
        };
        let steps_of = |id| record.steps_of(id, 0, hears_leader).map(move |step| (id, step));
        let steps = Vec::from_iter(self.names.all().iter().flat_map(steps_of));
        let changes = |name: &str, id, step| {
            let last = record.changes_until(id, name, step).last();
            last.is_some_and(|(nth, change)| *nth == step && change.size.is_none())
        };
        let hint = |name: &str| {
            let word = letters(name.rsplit('.').next()?);
            HINTS.iter().position(|hint| word.contains(hint))
        };
        let behaves = |name: &str| mostly(steps.iter().map(|&(id, step)| changes(name, id, step)));
        let candidates = record.variables().filter_map(|name| Some((hint(name)?, name)));
        candidates.filter(|(_, name)| behaves(name)).min().map(|(_, name)| name.into())
    }
}
