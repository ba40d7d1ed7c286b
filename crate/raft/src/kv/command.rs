//! The command in a log entry: a plain operation, or one that is numbered within a session.

use std::fmt;
use std::rc::Rc;

use crate::raft::LogIndex;

use super::op::{BadCommand, GET, Op, Reader};

/// A command's number within its session, counted from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sequence(pub u64);

/// A command's session and serial number. With these, the store recognizes a command that a client sends again (§8).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SessionHeader {
    /// The session, named by the index of the entry that opened it.
    pub session: LogIndex,
    /// The command's number.
    pub sequence: Sequence,
    /// The lowest number that the client may still send again. Answers to earlier commands can be forgotten.
    pub unanswered: Sequence,
}

/// An operation, with a header if it belongs to a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// The operation.
    pub op: Op,
    /// Its session and number, if its client has a session.
    pub header: Option<SessionHeader>,
}

/// The tag of a command in a session. It must differ from the tags of operations.
const SESSION_TAG: u8 = 128;

/// The bytes before the operation in a session's command: the tag, and the three numbers of the [`SessionHeader`].
const SESSION_HEADER_LEN: usize = 1 + 3 * 8;

impl Command {
    /// Encodes the command as the payload of a log entry: the operation, preceded by a tag and the numbers of
    /// the header if there is one.
    #[must_use]
    pub fn encode(op: &Op, header: Option<SessionHeader>) -> Rc<[u8]> {
        let Some(header) = header else { return op.encode() };

        let mut bytes = vec![SESSION_TAG];
        for number in [header.session.0, header.sequence.0, header.unanswered.0] {
            bytes.extend_from_slice(&number.to_le_bytes());
        }
        op.encode_into(&mut bytes);
        bytes.into()
    }

    /// Whether these bytes hold a get.
    #[must_use]
    pub fn is_get(bytes: &[u8]) -> bool {
        let op =
            if bytes.first() == Some(&SESSION_TAG) { bytes.get(SESSION_HEADER_LEN) } else { bytes.first() };
        op == Some(&GET)
    }

    /// Whether these bytes hold a command of a session. Anything else is a plain operation.
    pub(super) fn has_session(bytes: &[u8]) -> bool {
        bytes.first() == Some(&SESSION_TAG)
    }

    /// Decodes a command. Its texts share the bytes.
    ///
    /// # Errors
    /// [`BadCommand`] if the bytes are not what [`Command::encode`] gives.
    #[inline]
    pub fn decode(bytes: &Rc<[u8]>) -> Result<Self, BadCommand> {
        let (header, op_start) = if Self::has_session(bytes) {
            (Some(Self::decode_header(bytes)?), SESSION_HEADER_LEN)
        } else {
            (None, 0)
        };

        match Op::decode_at(bytes, op_start)? {
            // A session cannot be opened within another.
            Op::OpenSession { .. } if header.is_some() => Err(BadCommand),
            op => Ok(Self { op, header }),
        }
    }

    #[inline(never)]
    fn decode_header(bytes: &Rc<[u8]>) -> Result<SessionHeader, BadCommand> {
        let mut reader = Reader::new(bytes, 1);
        Ok(SessionHeader {
            session: LogIndex(reader.number()?),
            sequence: Sequence(reader.number()?),
            unanswered: Sequence(reader.number()?),
        })
    }
}

impl fmt::Display for Command {
    /// As a person would write it: "put x=3", "put x=3 (session 2, command 7)".
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.op.fmt(out)?;
        match self.header {
            Some(SessionHeader { session, sequence, .. }) => {
                write!(out, " (session {session}, command {})", sequence.0)
            }
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::kv::DecodeCache;

    proptest! {
        #[test]
        fn encoding_round_trips(key in ".{0,20}", numbers: Option<(u64, u64, u64)>) {
            let op = Op::Put { key: key.as_str().into(), value: "3".into() };
            let header = numbers.map(|(session, sequence, unanswered)| SessionHeader {
                session: LogIndex(session),
                sequence: Sequence(sequence),
                unanswered: Sequence(unanswered),
            });
            prop_assert_eq!(Command::decode(&Command::encode(&op, header)), Ok(Command { op, header }));
        }

        #[test]
        fn is_get_finds_gets_with_and_without_a_session(key in ".{0,20}", number: Option<u64>) {
            let header = number.map(|number| SessionHeader {
                session: LogIndex(number),
                sequence: Sequence(number),
                unanswered: Sequence(number),
            });
            let get = Op::Get { key: key.as_str().into() };
            let delete = Op::Delete { key: key.as_str().into() };
            let found = [get, delete].map(|op| Command::is_get(&Command::encode(&op, header)));
            prop_assert_eq!(found, [true, false]);
        }

        #[test]
        fn arbitrary_bytes_are_a_valid_command_or_rejected(marked: bool, rest: Vec<u8>) {
            let bytes: Vec<u8> = marked.then_some(SESSION_TAG).into_iter().chain(rest).collect();
            if let Ok(Command { op, header }) = Command::decode(&Rc::from(bytes.as_slice())) {
                prop_assert_eq!(&*Command::encode(&op, header), bytes.as_slice());
            }
        }
    }

    #[test]
    fn the_last_command_is_never_returned_for_another() {
        let commands = ["1", "2"].map(|value| Op::Put { key: "x".into(), value: value.into() }.encode());
        let mut read = DecodeCache::default();
        for bytes in [&commands[0], &commands[0], &commands[1], &commands[0]] {
            assert_eq!(read.command(bytes), Command::decode(bytes).as_ref().map_err(|&bad| bad));
        }
        assert_eq!(read.command(&Rc::from([9].as_slice())), Err(BadCommand));
        assert_eq!(
            read.command(&commands[0]).map(|command| &command.op),
            Ok(&Op::decode(&commands[0]).expect("it reads"))
        );
    }

    #[test]
    fn truncated_commands_of_a_session_are_rejected() {
        let header = SessionHeader { session: LogIndex(2), sequence: Sequence(7), unanswered: Sequence(6) };
        let whole = Command::encode(&Op::Get { key: "x".into() }, Some(header));
        for length in 0..whole.len() {
            assert_eq!(Command::decode(&Rc::from(&whole[..length])), Err(BadCommand), "{length} bytes");
        }
        let command = Command::decode(&whole).expect("the whole of it reads");
        assert_eq!(command.to_string(), "get x (session 2, command 7)");
    }
}
