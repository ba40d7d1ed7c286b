//! The mistakes that a host can make, with real files.

mod crashes;
mod failing_disk;
mod processes;

use std::assert_matches;
use std::fs;
use std::path::PathBuf;
use std::rc::Rc;

use super::LogFileError::{
    AlreadyExists, Damaged, Missing, NeedsConversion, NotInRoster, OtherFounders, OtherOwner, OutOfOrder,
};
use super::{LogFile, LogFileError, NodeOptions};
use crate::codec::{new_file, record_length, recover};
use crate::raft::{
    Configuration, Entry, HardState, Invitation, Log, LogIndex, Micros, Node, NodeId, Payload, Persist,
    PersistId, Roster, Rules, Settings, Snapshot, Term,
};
use failing_disk::FailingDisk;

const CLUSTER: u64 = 7;
const INVITATION: Invitation = Invitation::new(Term(3), LogIndex(9));

/// The term and vote, the snapshot, and the entries after it.
type State = (HardState, Option<Rc<Snapshot>>, Vec<Entry>);

fn state_of(hard_state: HardState, log: &Log) -> State {
    (hard_state, log.snapshot().cloned(), log.from(log.snapshot_index().next()).cloned().collect())
}

fn options(id: u8) -> NodeOptions {
    NodeOptions::new(CLUSTER, NodeId(id), Roster::of(3))
}

/// A write that appends one command of this many bytes.
fn write(id: u64, bytes: usize) -> Persist {
    let entry = Entry { term: Term(1), payload: Payload::Command(vec![b'x'; bytes].into()) };
    Persist::of_entries(PersistId(id), &vec![entry].into())
}

/// A file that is removed after its test.
struct Scratch(PathBuf);

impl Scratch {
    fn new(name: &str) -> Self {
        Self(std::env::temp_dir().join(format!("raft-log-file-{}-{name}", std::process::id())))
    }

    fn create(&self) -> LogFile {
        LogFile::create(&self.0, &options(0), Micros::ZERO).unwrap().0
    }

    fn open(&self, options: &NodeOptions) -> Result<Node, LogFileError> {
        LogFile::open(&self.0, options, Micros::ZERO).map(|(_, node)| node)
    }

    fn last_index(&self) -> u64 {
        self.open(&options(0)).unwrap().log().last_index().0
    }

    fn bytes(&self) -> Vec<u8> {
        fs::read(&self.0).unwrap()
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.0);
    }
}

#[test]
fn a_write_that_is_repeated_or_skipped_is_refused_also_after_compacting() {
    let scratch = Scratch::new("repeated");
    let mut file = scratch.create();
    file.append(&[write(1, 1)]).unwrap();
    file.compact().unwrap();

    for ids in [&[1][..], &[3], &[2, 2]] {
        let writes: Vec<_> = ids.iter().map(|&id| write(id, 1)).collect();
        assert_matches!(file.append(&writes), Err(OutOfOrder { .. }), "{ids:?}");
    }

    file.append(&[write(2, 1)]).unwrap();
    assert_eq!(scratch.last_index(), 2);
}

#[test]
fn a_record_that_is_in_the_file_twice_is_never_applied_twice() {
    let scratch = Scratch::new("twice");
    scratch.create().append(&[write(1, 1), write(2, 1)]).unwrap();

    let bytes = scratch.bytes();
    let header_length = record_length(&bytes).unwrap();
    let first = header_length + record_length(&bytes[header_length..]).unwrap();
    let second = first + record_length(&bytes[first..]).unwrap();

    fs::write(&scratch.0, [&bytes[..], &bytes[second..]].concat()).unwrap();
    assert_eq!(scratch.last_index(), 2);

    fs::write(&scratch.0, [&bytes[..second], &bytes[first..second]].concat()).unwrap();
    assert_matches!(scratch.open(&options(0)), Err(Damaged));
}

#[test]
fn the_file_of_another_replica_or_cluster_is_refused_and_left_alone() {
    let scratch = Scratch::new("owner");
    scratch.create().append(&[write(1, 1)]).unwrap();
    let before = scratch.bytes();

    for stranger in [options(1), NodeOptions { cluster: 8, ..options(0) }] {
        assert_matches!(scratch.open(&stranger), Err(OtherOwner { cluster: CLUSTER, id: NodeId(0) }));
        assert_matches!(LogFile::convert(&scratch.0, &stranger), Err(OtherOwner { .. }));
    }
    assert_matches!(scratch.open(&NodeOptions { roster: Roster::of(5), ..options(0) }), Err(OtherFounders));
    assert_matches!(LogFile::create(&scratch.0, &options(0), Micros::ZERO), Err(AlreadyExists));
    assert_eq!(scratch.bytes(), before);
}

#[test]
fn a_replica_outside_its_roster_or_without_a_file_does_not_start() {
    let scratch = Scratch::new("roster");
    assert_matches!(LogFile::create(&scratch.0, &options(3), Micros::ZERO), Err(NotInRoster(NodeId(3))));
    assert_matches!(scratch.open(&options(0)), Err(Missing));
}

#[test]
fn a_joined_replica_keeps_its_invitation_through_every_restart() {
    let scratch = Scratch::new("invitation");
    let (mut file, node) = LogFile::join(&scratch.0, &options(2), INVITATION, Micros::ZERO).unwrap();
    assert!(!node.can_campaign());
    file.compact().unwrap();

    for _ in 0..2 {
        let node = scratch.open(&options(2)).unwrap();
        assert_eq!((node.invitation(), node.term(), node.can_campaign()), (Some(INVITATION), Term(3), false));
    }
}

#[test]
fn an_unsynced_write_with_a_hole_is_dropped() {
    let scratch = Scratch::new("hole");
    let mut file = scratch.create();
    file.append(&[write(1, 1)]).unwrap();
    let synced = scratch.bytes();

    file.append(&[write(2, 10_000)]).unwrap();
    let mut torn = scratch.bytes();
    torn[4_096..8_192].fill(0);
    fs::write(&scratch.0, &torn).unwrap();
    assert_matches!(scratch.open(&options(0)), Err(Damaged), "the header says that it was synced");

    torn[..synced.len()].copy_from_slice(&synced);
    fs::write(&scratch.0, &torn).unwrap();
    assert_eq!(scratch.last_index(), 1);
}

#[test]
fn every_flipped_bit_and_every_missing_end_is_refused() {
    let scratch = Scratch::new("damage");
    scratch.create().append(&[write(1, 3), write(2, 3)]).unwrap();
    let bytes = scratch.bytes();
    let is_refused = |bytes: &[u8]| {
        let opened = LogFile::open_on(FailingDisk::holding(0, bytes).boxed(), &options(0));
        matches!(opened, Err(Damaged))
    };

    for position in 0..bytes.len() {
        assert!(is_refused(&bytes[..position]), "cut at {position}");
        for bit in 0..8 {
            let mut flipped = bytes.clone();
            flipped[position] ^= 1 << bit;
            assert!(is_refused(&flipped), "byte {position}, bit {bit}");
        }
    }
}

#[test]
fn compacting_drops_the_entries_that_a_snapshot_covers() {
    let scratch = Scratch::new("compact");
    let mut file = scratch.create();
    let configuration = Configuration::default();
    let snapshot =
        Snapshot { last_index: LogIndex(1), last_term: Term(1), configuration, state: Rc::from([5]) };
    file.append(&[write(1, 10_000), Persist { snapshot: Some(snapshot.into()), ..write(2, 1) }]).unwrap();

    file.compact().unwrap();
    assert!(scratch.bytes().len() < 1_000);

    let node = scratch.open(&options(0)).unwrap();
    assert_eq!((node.log().snapshot_index(), node.log().last_index()), (LogIndex(1), LogIndex(2)));
}

#[cfg(unix)]
#[test]
fn a_file_that_was_opened_again_or_deleted_acknowledges_nothing_more() {
    let scratch = Scratch::new("replaced");
    let mut first = scratch.create();
    let (mut second, _) = LogFile::open(&scratch.0, &options(0), Micros::ZERO).unwrap();
    assert_matches!(first.append(&[write(1, 1)]), Err(LogFileError::Replaced));

    fs::remove_file(&scratch.0).unwrap();
    assert_matches!(second.compact(), Err(LogFileError::Replaced));
}

#[test]
fn opening_the_file_on_another_thread_loses_no_acknowledged_write() {
    let scratch = Scratch::new("second-thread");
    let mut file = scratch.create();
    let mut acknowledged = 2_000;
    file.append(&(1..=acknowledged).map(|id| write(id, 1_000)).collect::<Vec<_>>()).unwrap();

    std::thread::scope(|scope| {
        let second = scope.spawn(|| scratch.last_index());
        while !second.is_finished() && file.append(&[write(acknowledged + 1, 1)]).is_ok() {
            acknowledged += 1;
        }
    });
    assert_eq!(scratch.last_index(), acknowledged);
}

/// Not even root can open a folder for writing, or follow a link to itself or into a missing folder.
#[cfg(unix)]
#[test]
fn a_lock_file_that_is_not_writable_is_locked_read_only_or_named_in_the_error() {
    let scratch = Scratch::new("left-lock");
    let lock_file = scratch.0.with_extension("in-use");
    drop(scratch.create());

    fs::create_dir(&lock_file).unwrap();
    let other_owner = fs::File::open(&lock_file).unwrap();
    other_owner.try_lock().unwrap();
    assert_matches!(scratch.open(&options(0)), Err(LogFileError::Locked));
    other_owner.unlock().unwrap();
    assert_eq!(scratch.last_index(), 0);
    fs::remove_dir(&lock_file).unwrap();

    for target in [lock_file.clone(), scratch.0.with_extension("missing").join("lock")] {
        std::os::unix::fs::symlink(target, &lock_file).unwrap();
        let error = scratch.open(&options(0)).unwrap_err().to_string();
        assert!(error.contains("left-lock.in-use"), "{error}");
        fs::remove_file(&lock_file).expect("a lock file that we never held is still there");
    }
}

#[test]
fn an_earlier_file_opens_only_after_its_conversion() {
    let scratch = Scratch::new("convert");
    let (settings, rules) = (Settings::default(), Rules::default());
    let node = Node::new(NodeId(0), Roster::of(3), settings, rules, 1, Default::default(), Micros::ZERO);
    let old_file = |ids: &[u64]| {
        let writes = ids.iter().flat_map(|&id| write(id, 1).encode());
        new_file(&node).into_iter().chain(writes).collect::<Vec<u8>>()
    };

    fs::write(&scratch.0, old_file(&[1, 2, 2])).unwrap();
    assert_matches!(LogFile::convert(&scratch.0, &options(0)), Err(Damaged), "a write is repeated");

    // The host restarted after the second write.
    fs::write(&scratch.0, old_file(&[1, 2, 1, 2])).unwrap();
    assert_matches!(scratch.open(&options(0)), Err(NeedsConversion));
    for _ in 0..2 {
        LogFile::convert(&scratch.0, &options(0)).unwrap();
        assert_eq!(scratch.last_index(), 4);
    }
    assert!(recover(&scratch.bytes()).is_err(), "the earlier functions must not misread it");
}

#[test]
fn the_format_never_changes() {
    let scratch = Scratch::new("format");
    let (mut file, _) = LogFile::join(&scratch.0, &options(2), INVITATION, Micros::ZERO).unwrap();
    file.append(&[write(1, 3)]).unwrap();

    let bytes = scratch.bytes();
    let checksum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(&bytes);
    assert_eq!((bytes.len(), checksum), (212, 2_564_445_129));
}

#[test]
fn a_failed_compaction_leaves_no_copy() {
    for successful_calls in 0..5 {
        let disk = FailingDisk::new(1);
        let mut file = LogFile::create_on(disk.boxed(), &options(0), None).unwrap();

        disk.fail_after(Some(successful_calls));
        assert!(file.compact().is_err());
        assert!(!disk.has_temporary(), "after {successful_calls} calls");
    }
}

#[test]
fn a_copy_that_was_left_behind_is_removed_instead_of_written_to() {
    let scratch = Scratch::new("left");
    scratch.create().append(&[write(1, 10)]).unwrap();

    // Permissions would not stop root, so a second name shows whether the copy is written to.
    let second_name = Scratch::new("left-link");
    fs::write(&second_name.0, "old").unwrap();
    fs::hard_link(&second_name.0, scratch.0.with_extension("new")).unwrap();

    assert_eq!(scratch.last_index(), 1);
    assert_eq!(second_name.bytes(), b"old");
}
