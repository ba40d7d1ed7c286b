//! Notable moments of a run, for the time line and for jumping along it.

use serde::Deserialize;
use serde::de::value::{Error, StrDeserializer};

use crate::raft::{Event, LogIndex, Micros};
use crate::sim::RequestId;

use super::record::{Answered, Record, RecordKind};

/// Kinds of notable moments. The numbers must match `MARKED` in `web/src/engine/protocol/marks.ts`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A replica won an election.
    Election = 0,
    /// A replica crashed.
    Crash = 1,
    /// A replica restarted.
    Restart = 2,
    /// Links were cut.
    Cut = 3,
    /// Links were healed.
    Heal = 4,
    /// Requests were pending, but for longer than an election takes nothing was committed or answered.
    Stall = 5,
    /// An invariant was violated.
    Violation = 6,
}

/// A notable moment or span of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Its kind.
    pub kind: MarkKind,
    /// When it begins.
    pub at: Micros,
    /// When it ends. For a moment this equals `at`.
    pub until: Micros,
}

impl Mark {
    const fn moment(kind: MarkKind, at: Micros) -> Self {
        Self { kind, at, until: at }
    }
}

/// The kind of a record that is notable by itself.
const fn of(kind: &RecordKind) -> Option<MarkKind> {
    match kind {
        RecordKind::Node(Event::BecameLeader { .. }) => Some(MarkKind::Election),
        RecordKind::Crashed { .. } => Some(MarkKind::Crash),
        RecordKind::Restarted { .. } => Some(MarkKind::Restart),
        RecordKind::Link { cut: true, .. } | RecordKind::CutOff { .. } => Some(MarkKind::Cut),
        RecordKind::Link { cut: false, .. } | RecordKind::HealedAll => Some(MarkKind::Heal),
        RecordKind::Broken { .. } => Some(MarkKind::Violation),
        _ => None,
    }
}

/// The requests that were sent since the last commit or success.
struct Wait {
    since: Micros,
    first: RequestId,
    unanswered: usize,
    last_answer: Micros,
}

impl Wait {
    /// When the clients stopped waiting, or `now` if they still wait.
    const fn end(&self, now: Micros) -> Micros {
        if self.unanswered == 0 { self.last_answer } else { now }
    }
}

/// The marks of a run up to `now` in the order of time. A run without progress for longer than `stall_after` has stalled.
pub fn marks(trace: impl Iterator<Item = Record>, stall_after: Micros, now: Micros) -> Vec<Mark> {
    let mut marks: Vec<Mark> = Vec::new();
    let mut waiting: Option<Wait> = None;

    let stall = |wait: Option<Wait>, now: Micros| {
        let wait = wait?;
        let mark = Mark { kind: MarkKind::Stall, at: wait.since, until: wait.end(now) };
        let is_long = mark.until.0.saturating_sub(mark.at.0) > stall_after.0;
        is_long.then_some(mark)
    };

    for record in trace {
        match record.kind {
            RecordKind::Asked { id, .. } => {
                // A client follows a redirect at once, which continues its wait. A later request begins a new one.
                let ended = waiting.take_if(|wait| wait.end(record.at) < record.at);
                marks.extend(stall(ended, record.at));

                let new_wait = Wait { since: record.at, first: id, unanswered: 0, last_answer: record.at };
                waiting.get_or_insert(new_wait).unanswered += 1;
            }
            RecordKind::Node(Event::Committed { .. }) | RecordKind::Answered { how: Answered::Ok, .. } => {
                marks.extend(stall(waiting.take(), record.at));
            }
            // A client that asked one particular replica is done after its redirect.
            RecordKind::Answered {
                id, how: Answered::Redirect | Answered::Fail | Answered::Expired, ..
            } => {
                if let Some(wait) = &mut waiting
                    && id >= wait.first
                {
                    wait.unanswered = wait.unanswered.saturating_sub(1);
                    wait.last_answer = record.at;
                }
            }
            _ => {}
        }

        if let Some(kind) = of(&record.kind) {
            // An action that cuts many links gets one mark.
            let mark = Mark::moment(kind, record.at);
            if marks.last() != Some(&mark) {
                marks.push(mark);
            }
        }
    }
    marks.extend(stall(waiting, now));
    marks.sort_by_cached_key(|mark| mark.at);
    marks
}

/// What users can jump to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum Landmark {
    /// An election is won.
    Election,
    /// The cluster's commit index advances. That is the highest one of any replica.
    Commit,
    /// An invariant is violated.
    Violation,
}

impl Landmark {
    /// Reads the name that the page uses.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::deserialize(StrDeserializer::<Error>::new(name)).ok()
    }

    /// The time of the first such record. A commit only counts if its index is above `committed`.
    #[must_use]
    pub fn first(self, mut records: impl Iterator<Item = Record>, committed: LogIndex) -> Option<Micros> {
        records
            .find(|record| self.is(record) && newly(record).is_none_or(|index| index > committed))
            .map(|record| record.at)
    }

    /// The time of the last such record. The records come in reverse.
    #[must_use]
    pub fn last(self, records: impl Iterator<Item = Record>) -> Option<Micros> {
        let mut found = records.filter(|record| self.is(record));
        if self != Self::Commit {
            return found.next().map(|record| record.at);
        }
        // If several replicas commit the same index, the earliest one counts.
        found
            .reduce(|best, earlier| if newly(&earlier) >= newly(&best) { earlier } else { best })
            .map(|record| record.at)
    }

    fn is(self, record: &Record) -> bool {
        match self {
            Self::Election => of(&record.kind) == Some(MarkKind::Election),
            Self::Commit => newly(record).is_some(),
            Self::Violation => of(&record.kind) == Some(MarkKind::Violation),
        }
    }
}

const fn newly(record: &Record) -> Option<LogIndex> {
    match record.kind {
        RecordKind::Node(Event::Committed { index }) => Some(index),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{NodeId, NodeSet, Term};
    use crate::sim::Address;

    fn record(at: u64, kind: RecordKind) -> Record {
        Record { at: Micros(at), subject: Some(Address::Replica(NodeId(0))), kind, message: None }
    }

    fn asked(at: u64) -> Record {
        record(at, RecordKind::Asked { to: NodeId(0), id: RequestId(at) })
    }

    fn redirected(at: u64, asked_at: u64) -> Record {
        record(at, RecordKind::Answered { by: NodeId(0), id: RequestId(asked_at), how: Answered::Redirect })
    }

    fn stalls(trace: &[Record], now: u64) -> Vec<(u64, u64)> {
        let found = marks(trace.iter().copied(), Micros(100), Micros(now));
        found.iter().map(|mark| (mark.at.0, mark.until.0)).collect()
    }

    fn committed(at: u64, index: u64) -> Record {
        record(at, RecordKind::Node(Event::Committed { index: LogIndex(index) }))
    }

    fn link(at: u64, to: u8, cut: bool) -> Record {
        record(at, RecordKind::Link { from: NodeId(0), to: NodeId(to), cut, both_ways: false })
    }

    #[test]
    fn elections_crashes_and_cuts_are_marked() {
        let votes = NodeSet(0);
        let trace = [
            record(3, RecordKind::Node(Event::BecameLeader { term: Term(1), votes })),
            link(5, 1, true),
            link(5, 2, true),
            record(6, RecordKind::Crashed { lost: 0 }),
            record(8, RecordKind::Restarted { term: Term(1), last: LogIndex(0) }),
            link(9, 1, false),
        ];
        let found: Vec<_> = marks(trace.into_iter(), Micros(100), Micros(10))
            .iter()
            .map(|mark| (mark.kind, mark.at.0))
            .collect();
        let wanted = [
            (MarkKind::Election, 3),
            (MarkKind::Cut, 5),
            (MarkKind::Crash, 6),
            (MarkKind::Restart, 8),
            (MarkKind::Heal, 9),
        ];
        assert_eq!(found, wanted);
    }

    #[test]
    fn a_stall_lasts_from_a_request_to_the_next_commit_or_until_now() {
        let trace = [asked(10), committed(50, 1), asked(60), asked(70), committed(300, 2), asked(400)];
        let stall = |at, until| Mark { kind: MarkKind::Stall, at: Micros(at), until: Micros(until) };
        assert_eq!(marks(trace.into_iter(), Micros(100), Micros(450)), [stall(60, 300)]);
        assert_eq!(marks(trace.into_iter(), Micros(100), Micros(501)), [stall(60, 300), stall(400, 501)]);
    }

    #[test]
    fn a_redirect_that_the_client_does_not_follow_is_no_stall() {
        assert_eq!(stalls(&[asked(10), redirected(30, 10)], 900), []);
        assert_eq!(stalls(&[asked(10), redirected(30, 10), asked(90), committed(130, 1)], 900), []);
    }

    #[test]
    fn a_redirect_hides_no_request_that_still_waits() {
        let in_circles = [asked(10), redirected(60, 10), asked(60), redirected(110, 60), asked(110)];
        assert_eq!(stalls(&in_circles, 150), [(10, 150)]);
        assert_eq!(stalls(&[asked(10), asked(20), redirected(30, 20)], 900), [(10, 900)]);
        assert_eq!(stalls(&[asked(10), committed(15, 1), asked(20), redirected(30, 10)], 900), [(20, 900)]);
    }

    #[test]
    fn commit_landmarks_follow_the_commit_index_of_the_cluster() {
        let trace = [committed(10, 1), committed(12, 1), committed(20, 2), committed(22, 2)];
        assert_eq!(Landmark::Commit.first(trace[1..].iter().copied(), LogIndex(1)), Some(Micros(20)));
        assert_eq!(Landmark::Commit.last(trace.iter().rev().copied()), Some(Micros(20)));
        assert_eq!(Landmark::Commit.last(trace[..2].iter().rev().copied()), Some(Micros(10)));
        assert_eq!(Landmark::Election.last(trace.iter().rev().copied()), None);
    }
}
