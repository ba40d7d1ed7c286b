//! Messages and their envelopes.

use std::rc::Rc;

use crate::kv::{Command, Digest, Op, SessionHeader, Text};
use crate::raft::{Appended, Entries, LogIndex, Message, Micros, NodeId, ReadWay, Received, Term};
use crate::scenario::{Address, MessageId};

/// The id of a request, which its answer repeats ("MID" in the CS 3700 protocol). Each retry gets a new one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId(pub u64);

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Envelope {
    /// Its id in the run.
    pub id: MessageId,
    /// The sender.
    pub from: Address,
    /// The receiver.
    pub to: Address,
    /// The leader that the sender knows. In the CS 3700 protocol every message names it.
    pub leader: Option<NodeId>,
    /// When it was sent.
    pub sent: Micros,
    /// When the queue handles it: on arrival, or earlier if it gets lost on the way.
    pub due: Micros,
    /// When it would arrive.
    pub arrives: Micros,
    /// Why it will not arrive, if the network decided on sending that it gets lost or hits a cut.
    pub doom: Option<MessageOutcome>,
    /// How many records of the same event precede it. A journal needs this to put both in one order.
    pub told: u32,
    /// Whether it is a copy of another message.
    pub copy: bool,
    /// Its content.
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, Debug)]
pub enum Body {
    /// Between replicas.
    Raft(Message),
    /// A client's request.
    Request {
        /// The id of the request.
        id: RequestId,
        /// The operation, shared with the client's history.
        op: Rc<Op>,
        /// Its session and sequence number, if the client has a session.
        header: Option<SessionHeader>,
        /// How to answer a get, if the client chose a way.
        way: Option<ReadWay>,
    },
    /// A replica's answer to a client.
    Answer {
        /// The id of the request.
        id: RequestId,
        /// The answer.
        reply: Reply,
        /// The log entry that carried out the request, if it went through the log.
        entry: Option<LogIndex>,
    },
}

/// An answer to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// Done. For a get, this holds the value.
    Ok(Option<Text>),
    /// Not done.
    Fail,
    /// Not done. The client should ask the leader that this message names.
    Redirect,
    /// The session with this id is open.
    Opened(LogIndex),
    /// Not done, because the session has expired. The command may have been executed before or not.
    SessionExpired,
}

/// How a message ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum MessageOutcome {
    /// It reached its receiver.
    Delivered = 0,
    /// The network lost it.
    Lost = 1,
    /// It hit a cut link.
    Cut = 2,
    /// Its receiver was down.
    Down = 3,
    /// The user dropped it.
    Dropped = 4,
}

/// A message that ended without being read.
#[derive(Clone, Debug)]
pub struct Ended {
    /// The message.
    pub envelope: Envelope,
    /// How it ended.
    pub how: MessageOutcome,
}

/// The kind of a message, as shown on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Kind {
    /// A candidate requests a vote.
    RequestVote = 0,
    /// The answer to it.
    Vote = 1,
    /// AppendEntries with entries.
    Append = 2,
    /// AppendEntries without entries.
    Heartbeat = 3,
    /// The answer to either.
    AppendAnswer = 4,
    /// A client's request.
    Request = 5,
    /// A replica's answer to a client.
    Answer = 6,
    /// A pre-candidate asks whether it would get a vote.
    PreVote = 7,
    /// The answer to it.
    PreVoteAnswer = 8,
    /// A leader tells a replica to start an election at once.
    TimeoutNow = 9,
    /// A leader sends part of its snapshot.
    InstallSnapshot = 10,
    /// The answer to it.
    SnapshotAnswer = 11,
}

/// Hashes the fields that all messages have.
#[inline]
fn mix_header(hash: &mut Digest, (kind, note): (Kind, u64), term: Term) {
    hash.mix(u64::from(kind as u8) | note << 8);
    hash.mix(term.0);
}

impl Body {
    /// The kind of the message.
    #[must_use]
    #[inline]
    pub fn kind(&self) -> Kind {
        self.kind_and_note().0
    }

    /// The kind of the message, and a number that summarizes it:
    ///
    /// - for an AppendEntries, how many entries it has
    /// - for an InstallSnapshot, how many bytes it has
    /// - for an answer, 1 if it is positive and 0 if it is negative. A snapshot chunk's answer is positive if
    ///   the chunk was accepted
    #[must_use]
    #[inline]
    pub fn kind_and_note(&self) -> (Kind, u64) {
        let message = match self {
            Self::Raft(message) => message,
            Self::Request { .. } => return (Kind::Request, 0),
            Self::Answer { reply, .. } => {
                return (Kind::Answer, u64::from(matches!(reply, Reply::Ok(_) | Reply::Opened(_))));
            }
        };

        match message {
            Message::AppendEntries { entries, .. } => match entries.len() as u64 {
                0 => (Kind::Heartbeat, 0),
                count => (Kind::Append, count),
            },
            Message::AppendAnswer { outcome, .. } => {
                (Kind::AppendAnswer, u64::from(matches!(outcome, Appended::Matched(_))))
            }
            Message::RequestVote { .. } => (Kind::RequestVote, 0),
            Message::Vote { granted, .. } => (Kind::Vote, u64::from(*granted)),
            Message::PreVote { .. } => (Kind::PreVote, 0),
            Message::PreVoteAnswer { granted, .. } => (Kind::PreVoteAnswer, u64::from(*granted)),
            Message::TimeoutNow { .. } => (Kind::TimeoutNow, 0),
            Message::InstallSnapshot { data, .. } => (Kind::InstallSnapshot, data.len() as u64),
            Message::SnapshotAnswer { outcome: Received::Part { offset, bytes }, .. } => {
                (Kind::SnapshotAnswer, u64::from(bytes > offset))
            }
            Message::SnapshotAnswer { outcome: Received::Whole, .. } => (Kind::SnapshotAnswer, 1),
        }
    }

    /// The first entry of an append, the last matching entry of its answer, or the last entry in a snapshot. Zero for
    /// all others.
    #[must_use]
    #[inline]
    pub fn index(&self) -> LogIndex {
        match self {
            Self::Raft(Message::AppendEntries { previous_index, entries, .. }) if !entries.is_empty() => {
                previous_index.next()
            }
            Self::Raft(
                Message::AppendAnswer { outcome: Appended::Matched(index), .. }
                | Message::InstallSnapshot { last_index: index, .. }
                | Message::SnapshotAnswer { last_index: index, .. },
            ) => *index,
            _ => LogIndex::ZERO,
        }
    }

    /// Drops the entries of an AppendEntries. Returns true if the message is now sure to own no memory, as most do.
    #[inline]
    pub fn release_entries(&mut self) -> bool {
        match self {
            // All fields are listed, so that a new one has to be considered here.
            Self::Raft(Message::AppendEntries {
                entries,
                term: _,
                previous_index: _,
                previous_term: _,
                commit: _,
                round: _,
            }) => {
                *entries = Entries::default();
                true
            }
            Self::Raft(Message::AppendAnswer { term: _, outcome: _, round: _ }) => true,
            _ => false,
        }
    }

    /// Adds the message to the hash of the run. The commands in entries are left out, because the hash already has the
    /// requests that they come from.
    #[inline(always)]
    pub fn mix_into(&self, hash: &mut Digest) {
        // Most messages replicate entries, so they have a fast path.
        match self {
            Self::Raft(Message::AppendEntries {
                term,
                previous_index,
                previous_term,
                entries,
                commit,
                round,
            }) => {
                let kind = if entries.is_empty() { Kind::Heartbeat } else { Kind::Append };
                mix_header(hash, (kind, entries.len() as u64), *term);
                let fields = previous_index.0 ^ previous_term.0.rotate_left(24) ^ commit.0.rotate_left(40);
                // "No answer wanted" must differ from round zero.
                hash.mix(fields ^ round.map_or(1, |round| round.0.rotate_left(52)));
            }
            Self::Raft(Message::AppendAnswer { term, outcome: Appended::Matched(index), round }) => {
                mix_header(hash, (Kind::AppendAnswer, 1), *term);
                hash.mix(index.0 ^ round.0.rotate_left(52));
            }
            _ => {
                mix_header(hash, self.kind_and_note(), self.term());
                self.mix_rare_into(hash);
            }
        }
    }

    /// Out of line, so that the fast path stays small.
    #[inline(never)]
    fn mix_rare_into(&self, hash: &mut Digest) {
        match self {
            Self::Raft(Message::RequestVote { last_index, last_term, transfer, .. }) => {
                hash.mix(last_index.0 ^ last_term.0.rotate_left(32) ^ u64::from(*transfer) << 63);
            }
            Self::Raft(Message::PreVote { last_index, last_term, .. }) => {
                hash.mix(last_index.0 ^ last_term.0.rotate_left(32));
            }
            Self::Raft(Message::PreVoteAnswer { asked, .. }) => hash.mix(asked.0),
            Self::Raft(Message::AppendAnswer {
                outcome: Appended::Conflict { previous_index, hint_index, hint_term },
                round,
                ..
            }) => {
                let fields = previous_index.0 ^ hint_term.0.rotate_left(24) ^ hint_index.0.rotate_left(40);
                hash.mix(fields ^ round.0.rotate_left(52));
            }
            Self::Raft(Message::InstallSnapshot { last_index, last_term, offset, data, done, .. }) => {
                hash.mix(last_index.0 ^ last_term.0.rotate_left(32) ^ u64::from(*done) << 63);
                hash.mix(*offset);
                hash.mix_bytes(data);
            }
            Self::Raft(Message::SnapshotAnswer { last_index, outcome, .. }) => {
                hash.mix(last_index.0);
                if let Received::Part { offset, bytes } = outcome {
                    hash.mix(offset ^ bytes.rotate_left(32));
                }
            }
            Self::Request { op, header, way, .. } => {
                hash.mix_bytes(&Command::encode(op, *header));
                if let Some(way) = way {
                    hash.mix(*way as u64);
                }
            }
            Self::Answer { reply: Reply::Ok(Some(value)), .. } => hash.mix_bytes(value.as_bytes()),
            Self::Answer { reply: Reply::Opened(session), .. } => hash.mix(session.0),
            // Kind and note say everything about these, or they were hashed above.
            Self::Raft(
                Message::Vote { .. }
                | Message::TimeoutNow { .. }
                | Message::AppendEntries { .. }
                | Message::AppendAnswer { .. },
            )
            | Self::Answer { .. } => {}
        }
    }

    /// The sender's term. Zero for messages from and to clients.
    #[must_use]
    #[inline]
    pub const fn term(&self) -> Term {
        match self {
            Self::Raft(message) => message.term(),
            Self::Request { .. } | Self::Answer { .. } => Term::ZERO,
        }
    }
}
