//! A client's side of its session: the id of the session, and the next sequence number (§8).

use std::collections::VecDeque;

use crate::kv::Sequence;
use crate::raft::{LogIndex, Micros};

/// A command that is sent only once counts as lost when it is this old, and this many later commands have their answers.
const LOST_AFTER: Micros = Micros::from_millis(10_000);
const LOST_AFTER_ANSWERS: u64 = 64;

/// Identifies a command by its session and sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CommandId {
    /// The session.
    pub session: LogIndex,
    /// The command's sequence number in it.
    pub sequence: Sequence,
}

/// What a client knows about its session.
#[derive(Clone, Debug, Default)]
pub struct ClientSession {
    session: Option<LogIndex>,
    /// The last sequence number used.
    last: Sequence,
    /// The operations that wait for the session, by index in the history.
    waiting: Vec<usize>,
    /// The commands without a final answer, sorted. Some may belong to sessions that have expired.
    unanswered: VecDeque<CommandId>,
    /// The commands that are never retried, and when they were sent, oldest first.
    sent_once: VecDeque<(CommandId, Micros)>,
}

impl ClientSession {
    /// Numbers the next command, if the session is open.
    pub fn next_command(&mut self) -> Option<CommandId> {
        let session = self.session?;
        self.last = Sequence(self.last.0 + 1);

        let command = CommandId { session, sequence: self.last };
        self.unanswered.insert(self.unanswered.partition_point(|&other| other < command), command);
        Some(command)
    }

    /// Notes that a command has its final answer.
    pub fn answered(&mut self, command: CommandId) {
        if let Ok(index) = self.unanswered.binary_search(&command) {
            self.unanswered.remove(index);
        }
    }

    /// Notes that a command will not be retried.
    pub fn send_once(&mut self, command: CommandId, now: Micros) {
        self.sent_once.push_back((command, now));
    }

    /// Stops waiting for commands that seem lost and are never retried. The store keeps all answers from the lowest
    /// unanswered command on (dissertation §6.3), so one of them would make it grow forever.
    pub fn give_up_lost(&mut self, now: Micros) {
        while let Some(&(command, sent)) = self.sent_once.front() {
            if let Ok(position) = self.unanswered.binary_search(&command)
                && self.session == Some(command.session)
            {
                let later = self.last.0.saturating_sub(command.sequence.0);
                let later_unanswered = (self.unanswered.len() - position - 1) as u64;
                if now < sent.after(LOST_AFTER) || later < later_unanswered + LOST_AFTER_ANSWERS {
                    return;
                }
                self.unanswered.remove(position);
            }
            self.sent_once.pop_front();
        }
    }

    /// Whether a command has neither had its final answer nor been given up.
    pub fn waits_for(&self, command: CommandId) -> bool {
        self.unanswered.binary_search(&command).is_ok()
    }

    /// The lowest sequence number in a session that has no final answer.
    pub fn lowest_unanswered(&self, session: LogIndex) -> Option<Sequence> {
        let position = self.unanswered.partition_point(|command| command.session < session);
        let first = self.unanswered.get(position)?;
        (first.session == session).then_some(first.sequence)
    }

    /// Makes the operation at `index` in the history wait for the session. Returns whether it is the first one.
    pub fn enqueue(&mut self, index: usize) -> bool {
        self.waiting.push(index);
        self.waiting.len() == 1
    }

    /// The session is open. Returns the operations that waited for it.
    pub fn opened(&mut self, session: LogIndex) -> Vec<usize> {
        self.session = Some(session);
        self.last = Sequence::default();
        std::mem::take(&mut self.waiting)
    }

    /// The session has expired. The next operation opens a new one.
    pub fn expired(&mut self, session: LogIndex) {
        if self.session == Some(session) {
            self.session = None;
        }
    }
}
