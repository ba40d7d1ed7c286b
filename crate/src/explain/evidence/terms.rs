//! Follows a term back, message by message, to the candidate that started it.
//!
//! The term's number is not enough: several replicas can start the same term without hearing of each other.

use crate::raft::{Event, Micros, NodeId, Term};
use crate::sim::{Address, RecordKind};

use super::case::Case;

impl Case<'_> {
    /// The record in which a replica last entered `term`, before record `end` and no later than `time`.
    pub(crate) fn entered(self, who: NodeId, term: Term, end: usize, time: Micros) -> Option<usize> {
        let mut earliest = None;
        for (number, record) in self.trace.rare(0..end).rev() {
            if record.subject != Some(who.into()) || record.at > time {
                continue;
            }

            match record.kind {
                RecordKind::Node(Event::BecameCandidate { term: own }) if own == term => return Some(number),
                // A candidate also becomes a follower within its term, so there may be an earlier record.
                RecordKind::Node(Event::BecameFollower { term: own, .. }) if own == term => {
                    earliest = Some(number);
                }
                // The term came from the disk, so the replica entered it before this restart.
                RecordKind::Restarted { term: own, .. } if own == term => earliest = None,
                RecordKind::Node(Event::BecameCandidate { .. } | Event::BecameFollower { .. })
                | RecordKind::Restarted { .. }
                    if earliest.is_some() =>
                {
                    break;
                }
                _ => {}
            }
        }
        earliest
    }

    /// The candidacy whose term reached a replica in record `number`, and made it a follower.
    pub(crate) fn origin_of_term(self, mut number: usize) -> Option<usize> {
        loop {
            let term = match self.trace.get(number)?.kind {
                RecordKind::Node(Event::BecameCandidate { .. }) => return Some(number),
                RecordKind::Node(Event::BecameFollower { term, .. }) => term,
                _ => return None,
            };

            let message = self.message_of(number)?;
            let Address::Replica(sender) = message.from else { return None };
            number = self.entered(sender, term, number, message.sent)?;
        }
    }
}
