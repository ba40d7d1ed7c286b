//! Remembers who sent the messages that explanations follow, and when.
//!
//! A record has only the ID of the message that caused it, and adding fields would break its public type. So the cluster
//! keeps a summary of each message that changed a role or term, asked for a vote, truncated a log, redirected a client, or
//! was never read.

use crate::chunks::Chunks;
use crate::raft::{Event, LogIndex, Message, Micros, NodeId, Term};
use crate::scenario::{Address, MessageId};
use crate::trace::record::{Answered, Record, RecordKind};

use super::envelope::{Body, Envelope, Kind, RequestId};

/// What an explanation needs to know about a message.
#[derive(Clone, Copy, Debug)]
pub struct MessageSummary {
    /// The message's ID.
    pub id: MessageId,
    /// The sender.
    pub from: Address,
    /// The receiver.
    pub to: Address,
    /// The kind of message.
    pub kind: Kind,
    /// When it was sent.
    pub sent: Micros,
    /// The sender's term. For a PreVote and its answer, the term that the candidate would start.
    pub term: Term,
    /// The leader that the sender knew.
    pub leader: Option<NodeId>,
    /// The request that it answers, if it is for a client.
    pub answers: Option<RequestId>,
    /// The first and last entry that it carries or acknowledges.
    entries: (LogIndex, LogIndex),
}

impl MessageSummary {
    /// Summarizes a message.
    #[must_use]
    pub fn of(&Envelope { id, from, to, sent, leader, ref body, .. }: &Envelope) -> Self {
        let term = match body {
            Body::Raft(Message::PreVote { asked, .. } | Message::PreVoteAnswer { asked, .. }) => *asked,
            _ => body.term(),
        };
        let answers = if let Body::Answer { id, .. } = body { Some(*id) } else { None };

        let entries = match body {
            Body::Raft(Message::AppendEntries { previous_index, entries, .. }) => {
                // A forged message may have any index.
                let after = |count: u64| LogIndex(previous_index.0.saturating_add(count));
                (after(1), after(entries.len() as u64))
            }
            _ => (LogIndex(1), body.index()),
        };

        Self { id, from, to, kind: body.kind(), sent, term, leader, answers, entries }
    }

    /// Whether the message carries or acknowledges this entry.
    #[must_use]
    pub fn covers(&self, index: LogIndex) -> bool {
        (self.entries.0..=self.entries.1).contains(&index)
    }
}

/// The summaries, each with the time at which its message was read or lost, in that order.
#[derive(Clone, Debug, Default)]
pub struct PastMessages(Chunks<(Micros, MessageSummary)>);

impl PastMessages {
    /// Whether to keep the message whose arrival caused this record.
    #[inline]
    pub(in crate::sim) const fn is_needed_for(record: &Record) -> bool {
        matches!(
            record.kind,
            RecordKind::Answered { how: Answered::Redirect, .. }
                | RecordKind::Node(
                    Event::BecameFollower { .. }
                        | Event::Truncated { .. }
                        | Event::VoteGranted { .. }
                        | Event::VoteRefused { .. }
                        | Event::PreVoteGranted { .. }
                        | Event::PreVoteRefused { .. }
                )
        )
    }

    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn record(&mut self, envelope: &Envelope, now: Micros) {
        self.0.push((now, MessageSummary::of(envelope)));
    }

    /// The message that a record names, if it was kept.
    #[must_use]
    pub fn of(&self, record: &Record) -> Option<&MessageSummary> {
        let id = record.message?;
        self.between(record.at, record.at).find(|message| message.id == id)
    }

    /// The messages that were read or lost from `start` to `end`, inclusive.
    pub fn between(&self, start: Micros, end: Micros) -> impl Iterator<Item = &MessageSummary> {
        // Binary search for the first message that is not earlier than `start`.
        let mut low = 0;
        let mut high = self.0.len();
        while low < high {
            let middle = low.midpoint(high);
            match self.0.get(middle) {
                Some(&(at, _)) if at < start => low = middle + 1,
                _ => high = middle,
            }
        }

        self.0.iter_from(low).take_while(move |(at, _)| *at <= end).map(|(_, message)| message)
    }
}
