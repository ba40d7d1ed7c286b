//! Times membership changes. Most of that time goes into catching up new voters.

use crate::raft::{Configuration, Event, Micros, NodeSet};
use crate::sim::{Record, RecordKind};

#[derive(Clone, Debug, Default)]
pub(super) struct MembershipChanges {
    /// The configuration that is not committed yet, and when a leader first began to work on it.
    pending: Option<(Configuration, Micros)>,
    longest: Option<Micros>,
}

impl MembershipChanges {
    #[inline]
    pub(super) fn see(&mut self, record: &Record) {
        match record.kind {
            RecordKind::Node(Event::ChangeBegun { voters, learners }) => {
                self.begin(Configuration { voters, learners, outgoing: NodeSet::default() }, record.at);
            }
            RecordKind::Node(Event::ConfigurationCommitted { configuration, .. }) => {
                self.commit(configuration, record.at);
            }
            _ => {}
        }
    }

    /// A new leader may begin the same change again. That does not restart the clock.
    #[inline(never)]
    fn begin(&mut self, wanted: Configuration, now: Micros) {
        if self.pending.is_none_or(|(pending, _)| pending != wanted) {
            self.pending = Some((wanted, now));
        }
    }

    #[inline(never)]
    fn commit(&mut self, committed: Configuration, now: Micros) {
        if let Some((_, from)) = self.pending.take_if(|(wanted, _)| *wanted == committed) {
            self.longest = self.longest.max(Some(Micros(now.0 - from.0)));
        }
    }

    pub(super) const fn longest(&self) -> Option<Micros> {
        if self.pending.is_some() { Some(Micros::NEVER) } else { self.longest }
    }
}
