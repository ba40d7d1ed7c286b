//! Notes when a leader ignores a rejection from a follower that has lost entries which it had acknowledged.
//!
//! The leader takes such a rejection for a late one, because matchIndex never falls (Figure 2). Only the simulation
//! sees both logs and can tell the difference. The public `Event` type has no room for that, so the cluster keeps notes.

use crate::raft::{Event, Lateness, LogIndex, Micros, Node, NodeId, Term};
use crate::scenario::Address;
use crate::sim::replica::Replica;
use crate::trace::record::{Record, RecordKind};

use super::Cluster;

/// The time during which one leader ignored the rejections of one follower.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct IgnoredRejections {
    leader: NodeId,
    follower: NodeId,
    term: Term,
    /// The follower's matchIndex at the leader.
    matched: LogIndex,
    first: Micros,
    last: Micros,
}

/// The leader, the follower and prevLogIndex, if the record says that a leader ignored a rejection.
const fn ignored_rejection(record: &Record) -> Option<(NodeId, NodeId, LogIndex)> {
    match (record.subject, record.kind) {
        (
            Some(Address::Replica(leader)),
            RecordKind::Node(Event::TooLate { from, why: Lateness::OldRefusal { previous } }),
        ) => Some((leader, from, previous)),
        _ => None,
    }
}

#[doc(hidden)]
impl Cluster {
    /// The follower's matchIndex at this leader, if the follower no longer holds that entry.
    pub fn lost_match(&self, leader: &Node, follower: NodeId) -> Option<LogIndex> {
        let matched = leader.progress(follower)?.matched;
        let node = self.replica(follower)?.node()?;

        // The leader of a later term may replace entries, and that is no loss.
        if node.term() > leader.term() {
            return None;
        }
        // The leader does lower the matchIndex of a member that it removed and added again.
        if leader.predates_removal(follower, matched) {
            return None;
        }

        let differs = match (node.log().term_at(matched), leader.log().term_at(matched)) {
            (Some(theirs), Some(own)) => theirs != own,
            _ => false,
        };
        (node.log().last_index() < matched || differs).then_some(matched)
    }

    /// Checks whether the records from `first` on, which one message caused, show an ignored rejection of lost entries.
    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn note_ignored_rejection(&mut self, first: usize) {
        let Some((leader, follower, _)) = self.records[first..].iter().find_map(ignored_rejection) else {
            return;
        };

        let Some(node) = self.replica(leader).and_then(Replica::node) else { return };
        let Some(matched) = self.lost_match(node, follower) else { return };
        let term = node.term();
        let now = self.now;

        // Extend the period that is already known, or start a new one.
        let known = self.ignored_rejections.iter_mut().find(|period| {
            period.leader == leader
                && period.follower == follower
                && period.term == term
                && period.matched == matched
        });
        if let Some(known) = known {
            known.last = now;
        } else {
            let new = IgnoredRejections { leader, follower, term, matched, first: now, last: now };
            self.ignored_rejections.push(new);
        }
    }

    /// The follower's matchIndex, if the record is about a rejection of entries that it had acknowledged and then lost.
    pub fn rejects_lost_entries(&self, record: &Record) -> Option<LogIndex> {
        let (leader, follower, previous) = ignored_rejection(record)?;
        let found = self.ignored_rejections.iter().find(|period| {
            period.leader == leader
                && period.follower == follower
                && (period.first..=period.last).contains(&record.at)
        })?;

        (previous <= found.matched).then_some(found.matched)
    }
}
