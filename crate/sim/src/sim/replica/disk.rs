//! The disk of one replica: what is durable, and what a crash loses or tears.

use std::collections::VecDeque;

use crate::raft::{Entries, HardState, Log, Micros, Persist, PersistId};

use super::disk_records::{Record, records};

/// A simulated disk. Writes become durable in order, each a sync latency after it was issued.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    hard_state: HardState,
    log: Log,
    /// The writes that are not durable yet, with the times at which they will be.
    unsynced: VecDeque<(Micros, Persist)>,
    /// When the current series of writes began. Only tracked if writes block the replica.
    busy_since: Micros,
    /// The last durable write.
    durable: PersistId,
    /// The records that a crash left behind in the middle of a write. The next restart examines them.
    torn: Vec<Record>,
}

impl Disk {
    /// A disk with this durable state.
    #[must_use]
    pub fn holding(hard_state: HardState, log: Log) -> Self {
        Self { hard_state, log, ..Self::default() }
    }

    /// Adds a write that becomes durable at `due`.
    pub fn write(&mut self, due: Micros, write: Persist) {
        // Keep the order even if the disk has become faster since the last write.
        let due = self.unsynced.back().map_or(due, |&(before, _)| due.max(before));
        self.unsynced.push_back((due, write));
    }

    /// Notes that the next write blocks the replica, starting now unless the disk is already busy.
    pub fn block_for_next_write(&mut self, now: Micros) {
        if self.unsynced.back().is_none_or(|&(due, _)| due <= now) {
            self.block_from(now);
        }
    }

    /// From now on writes block the replica, including those in progress.
    pub const fn block_from(&mut self, now: Micros) {
        self.busy_since = now;
    }

    /// How long the current write blocks the replica in total.
    #[must_use]
    pub fn wait(&self) -> Micros {
        Micros(self.deadline().0.saturating_sub(self.busy_since.0))
    }

    /// Whether the disk is busy at `time` with writes that began before.
    #[must_use]
    pub fn is_busy_at(&self, time: Micros) -> bool {
        self.busy_since < time && !self.unsynced.is_empty()
    }

    /// Makes the first write durable if it is due by `now`, and returns it.
    #[inline]
    pub fn sync(&mut self, now: Micros) -> Option<Persist> {
        if self.unsynced.front().is_none_or(|&(due, _)| due > now) {
            return None;
        }

        let (_, write) = self.unsynced.pop_front()?;
        self.make_durable(&write);
        Some(write)
    }

    /// Makes a write durable at once. No earlier write may be pending.
    #[inline]
    pub fn make_durable(&mut self, write: &Persist) {
        write.apply_to(&mut self.hard_state, &mut self.log);
        self.durable = write.id;
    }

    /// Like `make_durable`, for a write that only appends entries.
    #[inline]
    pub fn append(&mut self, id: PersistId, entries: &Entries) {
        self.log.append(entries);
        self.durable = id;
    }

    /// Interrupts the write in progress: its first records reach the disk intact, and the next one only in part. The
    /// random number `draw` decides how many are intact.
    pub fn tear(&mut self, draw: u64) {
        let Some((_, write)) = self.unsynced.front() else { return };
        self.torn = records(write);

        let intact = draw % self.torn.len() as u64;
        self.torn.truncate(intact as usize + 1);
        if let Some(last) = self.torn.last_mut() {
            last.tear();
        }
    }

    /// Recovers from a torn write, on restart: keeps its records up to the first wrong checksum, and drops the rest.
    ///
    /// If a write was torn, returns how many records were kept, and the term and vote if they are among them.
    pub fn recover(&mut self) -> Option<(usize, Option<HardState>)> {
        let records = std::mem::take(&mut self.torn);
        let intact = records.iter().take_while(|record| record.is_whole()).count();

        let mut hard_state = None;
        for record in &records[..intact] {
            record.write.apply_to(&mut self.hard_state, &mut self.log);
            hard_state = hard_state.or(record.write.hard_state);
        }

        (intact < records.len()).then_some((intact, hard_state))
    }

    /// A crash loses what is not durable. A restarted node numbers its writes from 1 again.
    pub fn crash(&mut self) {
        self.unsynced.clear();
        self.durable = PersistId::ZERO;
    }

    /// When the next write becomes durable.
    #[must_use]
    #[inline]
    pub fn deadline(&self) -> Micros {
        self.unsynced.front().map_or(Micros::NEVER, |&(due, _)| due)
    }

    /// Whether this write and all before it are durable.
    #[must_use]
    #[inline]
    pub fn holds(&self, write: PersistId) -> bool {
        write <= self.durable
    }

    /// The state that a restart finds.
    #[must_use]
    pub fn durable(&self) -> (HardState, &Log) {
        (self.hard_state, &self.log)
    }

    /// The log as it will be when all pending writes are durable.
    #[must_use]
    pub fn written(&self) -> Log {
        let mut hard_state = self.hard_state;
        let mut log = self.log.clone();

        for (_, write) in &self.unsynced {
            write.apply_to(&mut hard_state, &mut log);
        }
        log
    }

    /// Shares the memory of equal entries with another log.
    pub fn share_log(&mut self, other: &Log) {
        self.log.share(other);
    }

    /// How many writes a crash would lose.
    #[must_use]
    pub fn unsynced(&self) -> usize {
        self.unsynced.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::rc::Rc;

    use crate::raft::{Configuration, Entry, LogIndex, NodeId, Payload, Snapshot, Term};

    fn append(id: u64, term: u64, truncate: Option<u64>) -> Persist {
        Persist {
            id: PersistId(id),
            hard_state: None,
            truncate: truncate.map(LogIndex),
            append: Entries::from(Entry { term: Term(term), payload: Payload::NO_OP }),
            snapshot: None,
        }
    }

    #[test]
    fn a_write_is_durable_after_its_sync_latency() {
        let mut disk = Disk::default();
        disk.write(Micros(10), append(1, 1, None));
        assert!(disk.sync(Micros(9)).is_none() && !disk.holds(PersistId(1)));
        assert!(disk.sync(Micros(10)).is_some() && disk.holds(PersistId(1)));
        assert_eq!(disk.durable().1.last_index(), LogIndex(1));
    }

    #[test]
    fn a_crash_loses_only_what_is_not_durable() {
        let mut disk = Disk::default();
        disk.write(Micros(0), append(1, 1, None));
        disk.sync(Micros(0));
        disk.write(Micros(10), append(2, 2, Some(1)));
        disk.crash();
        assert_eq!((disk.unsynced(), disk.durable().1.last_term()), (0, Term(1)));
    }

    #[test]
    fn writes_stay_in_order_when_the_disk_becomes_faster() {
        let mut disk = Disk::default();
        disk.write(Micros(100), append(1, 1, None));
        disk.write(Micros(1), append(2, 2, None));
        assert_eq!(disk.deadline(), Micros(100));
        assert_eq!(disk.sync(Micros(100)).map(|write| write.id), Some(PersistId(1)));
        assert_eq!(disk.sync(Micros(100)).map(|write| write.id), Some(PersistId(2)));
        assert_eq!(disk.durable().1.last_term(), Term(2));
    }

    /// A write with a vote in term 2. It removes entry 1 and appends two entries.
    fn large_write() -> Persist {
        let entry = |term| Entry { term: Term(term), payload: Payload::NO_OP };
        Persist {
            id: PersistId(2),
            hard_state: Some(HardState { term: Term(2), voted_for: Some(NodeId(0)) }),
            truncate: Some(LogIndex(1)),
            append: Entries::from(vec![entry(2), entry(2)]),
            snapshot: None,
        }
    }

    /// A disk with an entry of term 1 that crashed during this write, with `whole` of its records intact, and was
    /// restarted.
    fn torn(write: Persist, whole: u64) -> (Option<(usize, Option<HardState>)>, Disk) {
        let mut disk = Disk::default();
        disk.write(Micros(0), append(1, 1, None));
        disk.sync(Micros(0));
        disk.write(Micros(10), write);
        disk.write(Micros(10), append(3, 9, None));
        disk.tear(whole);
        disk.crash();
        let found = disk.recover();
        (found, disk)
    }

    fn left(disk: &Disk) -> (u64, Vec<u64>) {
        let (hard_state, log) = disk.durable();
        (hard_state.term.0, log.from(LogIndex(1)).map(|entry| entry.term.0).collect())
    }

    #[test]
    fn a_restart_keeps_the_intact_records_of_a_torn_write() {
        for (whole, term, log) in [(0, 0, vec![1]), (1, 2, vec![1]), (2, 2, vec![]), (3, 2, vec![2])] {
            let (found, mut disk) = torn(large_write(), whole);
            let hard_state = if whole > 0 { large_write().hard_state } else { None };
            assert_eq!(found, Some((whole as usize, hard_state)));
            assert_eq!(left(&disk), (term, log), "with {whole} records");
            assert_eq!((disk.unsynced(), disk.recover()), (0, None), "the rest is gone, and is told once");
        }
    }

    #[test]
    fn a_torn_snapshot_leaves_the_log_intact() {
        let snapshot = Rc::new(Snapshot {
            last_index: LogIndex(5),
            last_term: Term(2),
            configuration: Configuration::default(),
            state: Rc::from([7; 100]),
        });
        let install = Persist { append: Entries::default(), snapshot: Some(snapshot), ..large_write() };
        for whole in 0..2 {
            let (found, disk) = torn(install.clone(), whole);
            assert_eq!(found.map(|(intact, _)| intact), Some(whole as usize));
            assert_eq!(disk.durable().1.base(), LogIndex(0));
            assert_eq!(left(&disk).1, [1], "neither the snapshot nor what it removes");
        }
    }

    #[test]
    fn a_crash_between_two_writes_tears_nothing() {
        let mut disk = Disk::default();
        disk.write(Micros(0), large_write());
        disk.sync(Micros(0));
        disk.tear(1);
        disk.crash();
        assert_eq!((disk.recover(), left(&disk)), (None, (2, vec![2, 2])));
    }
}
