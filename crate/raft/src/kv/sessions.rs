//! Client sessions (§8; dissertation §6.3): each command of a session takes effect once, and gets the same
//! answer when it is sent again.
//!
//! A client whose answer is lost cannot know whether its command was executed, so it sends the command again, and the
//! log may then hold it twice. The store remembers its answers by serial number, and executes only the first copy.
//!
//! A session is opened by a command and named by the index of that entry, so its name is unique. Sessions are
//! part of the state machine: every replica opens, serves and expires them from the log alone. If too many
//! are open, the least recently used one expires.
//!
//! After a restore from a backup, or a fresh start, the log gives the same names again, so a client from before can
//! share a session with a new one. Real clients therefore start their numbers at a random place above 2³². Their
//! commands are then never taken for each other's, and the client with the lower numbers learns that its session has expired.

use std::collections::BTreeMap;

use crate::raft::LogIndex;

use super::command::{Sequence, SessionHeader};
use super::op::{BadCommand, Reader, write_text};
use super::store::Answer;

/// Real clients choose their first number from here on. Simulated clients count from 1, and never get this far.
const LEAST_RANDOM_SEQUENCE: Sequence = Sequence(1 << 32);

/// One client's session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// The index of the entry that opened it.
    pub id: LogIndex,
    /// The number of the client that opened it.
    pub client: u8,
    /// The index of the last entry that used it.
    pub used: LogIndex,
    /// The highest number of a command that was executed.
    pub last: Sequence,
    /// The client has the answers to all commands before this one.
    unanswered: Sequence,
    /// The answers to the other executed commands. A client may have thousands open, which arrive in any order.
    answers: BTreeMap<Sequence, Answer>,
}

/// The open sessions, in the order they were opened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sessions(Vec<Session>);

/// What the sessions know about a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lookup {
    /// It has not been executed yet.
    New,
    /// It was executed before, with this answer.
    Duplicate(Answer),
    /// Its answer has been dropped. It is a late copy, or comes from another client that shares the session.
    Forgotten,
    /// Its session is no longer open, or may be another client's, so nobody knows whether it was executed.
    Expired,
}

impl Sessions {
    /// Opens a session for the entry at `index`.
    pub(super) fn open(&mut self, index: LogIndex, client: u8, max_sessions: usize) {
        self.0.push(Session {
            id: index,
            client,
            used: index,
            last: Sequence(0),
            unanswered: Sequence(0),
            answers: BTreeMap::new(),
        });

        // Expire the least recently used session. Age is measured in log indexes and not by a clock, so that all
        // replicas expire the same one (dissertation §6.3).
        while self.0.len() > max_sessions.max(1) {
            let oldest = self.0.iter().map(|session| session.used).min();
            self.0.retain(|session| Some(session.used) != oldest);
        }
    }

    /// Finds out whether the command at `index` in the log was executed before.
    pub(super) fn look_up(&mut self, index: LogIndex, header: SessionHeader) -> Lookup {
        let Some(session) = self.find(header.session) else { return Lookup::Expired };
        session.used = index;

        // Each command says which answers the client has received. We no longer need those.
        session.unanswered = session.unanswered.max(header.unanswered);
        while let Some(oldest) = session.answers.first_entry()
            && *oldest.key() < session.unanswered
        {
            oldest.remove();
        }

        match session.answers.get(&header.sequence) {
            Some(answer) => Lookup::Duplicate(answer.clone()),
            None if header.sequence >= session.unanswered => Lookup::New,
            None if session.unanswered >= LEAST_RANDOM_SEQUENCE => Lookup::Expired,
            None => Lookup::Forgotten,
        }
    }

    /// Stores the answer to a command that was executed.
    pub(super) fn save_answer(&mut self, header: SessionHeader, answer: Answer) {
        let Some(session) = self.find(header.session) else { return };
        session.last = session.last.max(header.sequence);
        session.answers.insert(header.sequence, answer);
    }

    fn find(&mut self, id: LogIndex) -> Option<&mut Session> {
        let position = self.0.binary_search_by_key(&id, |session| session.id).ok()?;
        self.0.get_mut(position)
    }

    /// The open sessions, in the order they were opened.
    pub fn iter(&self) -> impl Iterator<Item = &Session> {
        self.0.iter()
    }

    /// Appends the sessions to `bytes`, for a snapshot.
    pub(super) fn write(&self, bytes: &mut Vec<u8>) {
        let write_number = |bytes: &mut Vec<u8>, number: u64| bytes.extend_from_slice(&number.to_le_bytes());

        for session in &self.0 {
            let Session { id, client, used, last, unanswered, answers } = session;
            for field in [id.0, u64::from(*client), used.0, last.0, unanswered.0, answers.len() as u64] {
                write_number(bytes, field);
            }

            for (sequence, answer) in answers {
                write_number(bytes, sequence.0);
                let (tag, value) = match answer {
                    Answer::Ok(None) => (OK, None),
                    Answer::Ok(Some(value)) => (VALUE, Some(value)),
                    Answer::Fail => (FAIL, None),
                    // Never stored: commands of a session do not get these answers.
                    Answer::Opened(_) | Answer::Expired => continue,
                };

                write_number(bytes, tag);
                if let Some(value) = value {
                    write_text(bytes, value);
                }
            }
        }
    }

    /// Reads sessions up to the end of the bytes. Their texts share the bytes.
    ///
    /// # Errors
    /// [`BadCommand`] if the bytes are not what [`Sessions::write`] gives.
    pub(super) fn read(reader: &mut Reader<'_>) -> Result<Self, BadCommand> {
        let mut sessions = Vec::new();
        while !reader.is_at_end() {
            let mut session = Session {
                id: LogIndex(reader.number()?),
                client: u8::try_from(reader.number()?).map_err(|_| BadCommand)?,
                used: LogIndex(reader.number()?),
                last: Sequence(reader.number()?),
                unanswered: Sequence(reader.number()?),
                answers: BTreeMap::new(),
            };

            for _ in 0..reader.number()? {
                let sequence = Sequence(reader.number()?);
                let answer = match reader.number()? {
                    OK => Answer::Ok(None),
                    VALUE => Answer::Ok(Some(reader.text()?)),
                    FAIL => Answer::Fail,
                    _ => return Err(BadCommand),
                };
                session.answers.insert(sequence, answer);
            }

            sessions.push(session);
        }
        Ok(Self(sessions))
    }
}

// The tags of stored answers.
const OK: u64 = 0;
const VALUE: u64 = 1;
const FAIL: u64 = 2;

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use proptest::prelude::*;

    use super::*;

    fn encoded(sessions: &Sessions) -> Rc<[u8]> {
        let mut bytes = Vec::new();
        sessions.write(&mut bytes);
        bytes.into()
    }

    fn decoded(bytes: &Rc<[u8]>) -> Result<Sessions, BadCommand> {
        Sessions::read(&mut Reader::new(bytes, 0))
    }

    fn header(session: u64, sequence: u64, unanswered: u64) -> SessionHeader {
        SessionHeader {
            session: LogIndex(session),
            sequence: Sequence(sequence),
            unanswered: Sequence(unanswered),
        }
    }

    fn open(count: u64, max: usize) -> Sessions {
        let mut sessions = Sessions::default();
        for index in 1..=count {
            sessions.open(LogIndex(index), 0, max);
        }
        sessions
    }

    fn ids(sessions: &Sessions) -> Vec<u64> {
        sessions.iter().map(|session| session.id.0).collect()
    }

    #[test]
    fn a_command_is_new_only_once_and_then_gets_its_first_answer() {
        let mut sessions = open(1, 4);
        assert_eq!(sessions.look_up(LogIndex(2), header(1, 1, 1)), Lookup::New);
        sessions.save_answer(header(1, 1, 1), Answer::Fail);
        assert_eq!(sessions.look_up(LogIndex(3), header(1, 1, 1)), Lookup::Duplicate(Answer::Fail));
    }

    #[test]
    fn commands_of_one_session_may_overtake_each_other() {
        // Dissertation §6.3: a client may have several commands in flight.
        let mut sessions = open(1, 4);
        assert_eq!(sessions.look_up(LogIndex(2), header(1, 3, 1)), Lookup::New);
        sessions.save_answer(header(1, 3, 1), Answer::Ok(None));
        assert_eq!(sessions.look_up(LogIndex(3), header(1, 1, 1)), Lookup::New);
        sessions.save_answer(header(1, 1, 1), Answer::Fail);
        assert_eq!(sessions.look_up(LogIndex(4), header(1, 3, 1)), Lookup::Duplicate(Answer::Ok(None)));
        assert_eq!(sessions.iter().next().map(|session| session.last), Some(Sequence(3)));
    }

    #[test]
    fn commands_whose_answers_are_forgotten_do_not_become_new_again() {
        let mut sessions = open(1, 4);
        for sequence in 1..=3 {
            assert_eq!(sessions.look_up(LogIndex(1 + sequence), header(1, sequence, sequence)), Lookup::New);
            sessions.save_answer(header(1, sequence, sequence), Answer::Ok(None));
        }
        assert_eq!(sessions.0[0].answers.len(), 1, "the third alone may come again");
        assert_eq!(sessions.look_up(LogIndex(5), header(1, 1, 1)), Lookup::Forgotten);
    }

    #[test]
    fn a_client_with_lower_numbers_learns_that_another_has_its_session() {
        let (low, high) = (LEAST_RANDOM_SEQUENCE.0, 1 << 40);
        let mut sessions = open(1, 4);
        assert_eq!(sessions.look_up(LogIndex(2), header(1, high, high)), Lookup::New);
        sessions.save_answer(header(1, high, high), Answer::Fail);

        assert_eq!(sessions.look_up(LogIndex(3), header(1, low, low)), Lookup::Expired);
        assert_eq!(sessions.look_up(LogIndex(4), header(1, high, high)), Lookup::Duplicate(Answer::Fail));
    }

    #[test]
    fn the_least_recently_used_session_expires() {
        let mut sessions = open(3, 3);
        sessions.look_up(LogIndex(4), header(1, 1, 1));
        sessions.open(LogIndex(5), 0, 3);
        assert_eq!(ids(&sessions), [1, 3, 5]);
        assert_eq!(sessions.look_up(LogIndex(6), header(2, 1, 1)), Lookup::Expired);
        assert_eq!(ids(&open(5, 0)), [5], "the session that was just opened is kept in any case");
    }

    #[test]
    fn an_unknown_session_counts_as_expired() {
        assert_eq!(open(2, 4).look_up(LogIndex(9), header(7, 1, 1)), Lookup::Expired);
    }

    proptest! {
        #[test]
        fn encoding_round_trips(commands in proptest::collection::vec((1..6_u64, 1..9_u64, 1..5_u64, 0..3_u8), 0..40)) {
            let mut sessions = open(5, 4);
            for ((session, sequence, unanswered, answer), index) in commands.into_iter().zip(6..) {
                let session_header = header(session, sequence, unanswered);
                if sessions.look_up(LogIndex(index), session_header) == Lookup::New {
                    let value = format!("{index}");
                    let answers = [Answer::Ok(None), Answer::Ok(Some(value.as_str().into())), Answer::Fail];
                    sessions.save_answer(session_header, answers[usize::from(answer)].clone());
                }
            }
            prop_assert_eq!(decoded(&encoded(&sessions)), Ok(sessions));
        }

        #[test]
        fn arbitrary_bytes_are_valid_sessions_or_rejected(bytes: Vec<u8>) {
            if let Ok(sessions) = decoded(&Rc::from(bytes.as_slice())) {
                prop_assert_eq!(&*encoded(&sessions), bytes.as_slice());
            }
        }
    }
}
