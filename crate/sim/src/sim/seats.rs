//! A client's side of its session: the id of the session, and the next sequence number (§8).

use std::collections::VecDeque;

use crate::kv::Sequence;
use crate::raft::LogIndex;

/// A command's place in a session of its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SessionPlace {
    /// The session.
    pub session: LogIndex,
    /// The command's sequence number in it.
    pub sequence: Sequence,
}

/// What a client knows about its session.
#[derive(Clone, Debug, Default)]
pub struct Seat {
    session: Option<LogIndex>,
    /// The last sequence number used.
    last: Sequence,
    /// The operations that wait for the session, by index in the history.
    waiting: Vec<usize>,
    /// The commands without a final answer, sorted. Some may belong to sessions that have expired.
    unanswered: VecDeque<SessionPlace>,
}

impl Seat {
    /// The next sequence number, if the session is open.
    pub fn next_place(&mut self) -> Option<SessionPlace> {
        let session = self.session?;
        self.last = Sequence(self.last.0 + 1);

        let place = SessionPlace { session, sequence: self.last };
        self.unanswered.insert(self.unanswered.partition_point(|&other| other < place), place);
        Some(place)
    }

    /// Notes that a command has its final answer.
    pub fn answered(&mut self, place: SessionPlace) {
        if let Ok(index) = self.unanswered.binary_search(&place) {
            self.unanswered.remove(index);
        }
    }

    /// The lowest sequence number in a session that has no final answer.
    pub fn lowest_unanswered(&self, session: LogIndex) -> Option<Sequence> {
        let first = self.unanswered.get(self.unanswered.partition_point(|place| place.session < session))?;
        (first.session == session).then_some(first.sequence)
    }

    /// Lets an operation wait for the session. Returns whether it is the first one.
    pub fn wait(&mut self, place: usize) -> bool {
        self.waiting.push(place);
        self.waiting.len() == 1
    }

    /// The session is open. Returns the operations that waited for it.
    pub fn take(&mut self, session: LogIndex) -> Vec<usize> {
        self.session = Some(session);
        self.last = Sequence::default();
        std::mem::take(&mut self.waiting)
    }

    /// The session has expired. The next operation opens a new one.
    pub fn leave(&mut self, session: LogIndex) {
        if self.session == Some(session) {
            self.session = None;
        }
    }
}
