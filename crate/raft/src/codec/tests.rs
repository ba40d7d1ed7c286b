use std::rc::Rc;

use proptest::prelude::*;
use proptest::sample::Index;

use super::fields::Field;
use super::file::Recovered;
use super::record::{digest, record};
use super::*;
use crate::raft::{
    Appended, Configuration, Entries, Entry, HardState, Log, LogIndex, Micros, Node, NodeId, NodeSet,
    Payload, PersistId, Received, Roster, Round, Rules, Settings, Snapshot, Term,
};

const JOINT: Configuration = Configuration { voters: NodeSet(3), learners: NodeSet(8), outgoing: NodeSet(5) };

fn entries() -> Entries {
    let payloads =
        [Payload::NO_OP, Payload::Command(Rc::from(*b"put")), Payload::Internal(Some(JOINT.into()))];
    payloads.map(|payload| Entry { term: Term(4), payload }).to_vec().into()
}

/// Every variant of every enum.
fn messages() -> Vec<Message> {
    let term = Term(5);
    let last_term = Term(3);
    let last_index = LogIndex(9);
    let conflict =
        Appended::Conflict { previous_index: last_index, hint_index: LogIndex(2), hint_term: Term(1) };
    let append = |entries, round| Message::AppendEntries {
        term,
        previous_index: last_index,
        previous_term: last_term,
        entries,
        commit: LogIndex(8),
        round,
    };

    vec![
        Message::RequestVote { term, last_index, last_term, transfer: true },
        Message::Vote { term, granted: false },
        append(entries(), Some(Round(7))),
        append(Entries::default(), None),
        Message::AppendAnswer { term, outcome: Appended::Matched(last_index), round: Round(7) },
        Message::AppendAnswer { term, outcome: conflict, round: Round(7) },
        Message::PreVote { asked: term, last_index, last_term },
        Message::PreVoteAnswer { term, asked: Term(6), granted: true },
        Message::TimeoutNow { term },
        Message::InstallSnapshot {
            term,
            last_index,
            last_term,
            configuration: JOINT,
            offset: 11,
            data: Rc::from(*b"state"),
            done: true,
        },
        Message::SnapshotAnswer { term, last_index, outcome: Received::Part { offset: 11, bytes: 16 } },
        Message::SnapshotAnswer { term, last_index, outcome: Received::Whole },
    ]
}

fn write() -> Persist {
    let snapshot = Snapshot {
        last_index: LogIndex(9),
        last_term: Term(3),
        configuration: JOINT,
        state: Rc::from(*b"state"),
    };

    Persist {
        id: PersistId(2),
        hard_state: Some(HardState { term: Term(5), voted_for: Some(NodeId(1)) }),
        truncate: Some(LogIndex(6)),
        append: entries(),
        snapshot: Some(snapshot.into()),
    }
}

#[test]
fn a_stream_of_messages_round_trips() {
    let stream: Vec<u8> = messages().iter().flat_map(Message::encode).collect();
    assert_eq!(Message::decode(&stream), Err(DecodeError::Invalid), "it is more than one");

    let mut rest = stream.as_slice();
    for message in messages() {
        assert_eq!(Message::decode_next(&mut rest), Ok(message));
    }
    assert!(rest.is_empty());
}

#[test]
fn a_write_round_trips_and_is_not_a_message() {
    let bytes = write().encode();
    let decoded = Persist::decode(&bytes).expect("it decodes");

    assert_eq!(format!("{decoded:?}"), format!("{:?}", write()));
    assert_eq!(Message::decode(&bytes), Err(DecodeError::Invalid));
}

#[test]
fn the_format_never_changes() {
    let all: Vec<u8> =
        messages().iter().flat_map(Message::encode).chain(encode(OLD_WRITE, &write())).collect();
    assert_eq!((all.len(), digest(&all)), (866, 12_908_849_663_681_148_023));

    let file = new_file(&invited_node());
    assert_eq!((file.len(), digest(&file)), (229, 5_335_174_366_906_327_662));
}

#[test]
fn a_torn_record_is_incomplete_and_is_not_consumed() {
    let bytes = write().encode();

    for length in 0..bytes.len() {
        let mut rest = &bytes[..length];
        assert_eq!(Persist::decode_next(&mut rest).err(), Some(DecodeError::Incomplete), "{length} bytes");
        assert_eq!(rest.len(), length);
    }
}

#[test]
fn every_flipped_bit_is_detected_and_never_looks_like_a_torn_write() {
    let whole = write().encode();

    for bit in 0..whole.len() * 8 {
        let mut bytes = whole.clone();
        bytes[bit / 8] ^= 1 << (bit % 8);

        let expected = if bit < 8 { DecodeError::Invalid } else { DecodeError::Damaged };
        assert_eq!(Persist::decode(&bytes).err(), Some(expected), "bit {bit}");
    }
}

#[test]
fn numbers_that_a_node_cannot_use_are_invalid() {
    for (term, candidate) in [(u64::MAX, 0), (1, NodeSet::CAPACITY)] {
        let hard_state = Some(HardState { term: Term(term), voted_for: Some(NodeId(candidate)) });
        let bytes = Persist { hard_state, ..write() }.encode();
        assert_eq!(Persist::decode(&bytes).err(), Some(DecodeError::Invalid));
    }
}

#[test]
fn three_bits_that_the_old_checksum_misses_are_detected() {
    let entry = Entry { term: Term(1), payload: Payload::Command(Rc::from([7; 100])) };
    let write = Persist::of_entries(PersistId(1), &entry.into());

    for (mut bytes, error) in
        [(encode(OLD_WRITE, &write), None), (write.encode(), Some(DecodeError::Damaged))]
    {
        for position in [47, 51, 55] {
            bytes[HEADER_LENGTH + position] ^= 0x80;
        }
        assert_eq!(Persist::decode(&bytes).err(), error);
    }
}

const INVITED: Invitation = Invitation::new(Term(3), LogIndex(7));

#[test]
fn a_header_gives_the_length_of_its_record() {
    for bytes in [messages()[0].encode(), write().encode(), encode(OLD_WRITE, &write()), INVITED.encode()] {
        assert_eq!(record_length(&bytes[..HEADER_LENGTH]), Ok(bytes.len()));
        assert_eq!(record_length(&bytes[..HEADER_LENGTH - 1]), Err(DecodeError::Incomplete));
    }
}

/// A node with a vote, a snapshot, entries and an invitation.
fn invited_node() -> Node {
    let durable = recover(&write().encode()).expect("it is intact").durable;
    let node =
        Node::new(NodeId(0), Roster::of(4), Settings::default(), Rules::default(), 1, durable, Micros::ZERO);
    node.joining(Invitation::decode(&INVITED.encode()).expect("it decodes"))
}

#[test]
fn the_whole_state_replaces_earlier_writes_or_follows_them() {
    let node = invited_node();
    let appended = [INVITED.encode(), encode(OLD_WRITE, &write()), node.whole_state().encode()].concat();

    for file in [new_file(&node), appended] {
        let Recovered { durable: (hard_state, log), invitation, length } =
            recover(&file).expect("it is intact");
        assert_eq!(
            (Some(hard_state), invitation, length),
            (write().hard_state, Some(INVITED), file.len() as u64)
        );
        assert_eq!(log.snapshot(), write().snapshot.as_ref());
        assert!(log.from(LogIndex(10)).eq(entries().as_slice()));
    }
}

#[test]
fn a_missing_or_zeroed_end_is_dropped_only_beyond_the_sync_mark() {
    let synced = new_file(&invited_node());
    let whole = [synced.clone(), write().encode()].concat();

    for end in 0..whole.len() {
        let expected = if end < synced.len() { Err(DecodeError::Damaged) } else { Ok(synced.len() as u64) };

        for length in [end, end + 1, whole.len(), 4_096] {
            let mut file = whole[..end].to_vec();
            file.resize(length, 0);
            assert_eq!(
                recover(&file).map(|recovered| recovered.length),
                expected,
                "zeros in {end}..{length}"
            );
        }
    }
}

#[test]
fn a_flipped_bit_is_never_a_torn_tail_even_without_a_sync_mark() {
    // The hardest case is a checksum that ends in a zero by chance.
    let mut old_writes = (0..).map(|id| encode(OLD_WRITE, &Persist { id: PersistId(id), ..write() }));
    let old_write = old_writes.find(|bytes| bytes.ends_with(&[0])).expect("there is one");

    for record in [write().encode(), old_write] {
        let whole = [&record[..], &record, &[0; 100]].concat();
        assert_eq!(recover(&whole).map(|recovered| recovered.length), Ok(2 * record.len() as u64));

        for bit in 0..2 * record.len() * 8 {
            let mut file = whole.clone();
            file[bit / 8] ^= 1 << (bit % 8);
            assert!(recover(&file).is_err(), "bit {bit}");
        }
    }
}

/// A record with a changed body and the right checksum, so that decoding reaches its fields.
fn mutated(kind: u8, value: &impl Field, changes: &[(Index, u8)]) -> Vec<u8> {
    let mut body = Vec::new();
    value.write(&mut body);

    for (position, byte) in changes {
        *position.get_mut(&mut body) = *byte;
    }
    record(kind, &body)
}

proptest! {
    #[test]
    fn any_bytes_can_be_decoded_safely(
        bytes in proptest::collection::vec(prop_oneof![8 => Just(0), 2 => 0..10_u8, 1 => any::<u8>()], 0..60),
    ) {
        fuzz(&bytes);
        fuzz(&[write().encode(), bytes].concat());
    }

    #[test]
    fn a_mutated_body_is_rejected_or_encodes_to_the_same_bytes(
        changes in proptest::collection::vec((any::<Index>(), prop_oneof![0..10_u8, any::<u8>()]), 1..4),
    ) {
        for message in messages() {
            let bytes = mutated(MESSAGE, &message, &changes);
            if let Ok(decoded) = Message::decode(&bytes) {
                prop_assert_eq!(decoded.encode(), bytes);
            }
        }

        let bytes = mutated(WRITE, &write(), &changes);
        if let Ok(decoded) = Persist::decode(&bytes) {
            decoded.apply_to(&mut HardState::default(), &mut Log::default());
            prop_assert_eq!(decoded.encode(), bytes);
        }
    }
}
