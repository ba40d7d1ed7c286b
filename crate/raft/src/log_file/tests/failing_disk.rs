//! A disk in memory that fails at a chosen call, and loses what was not synced when the power fails.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io;
use std::rc::Rc;
use std::sync::Arc;

use oorandom::Rand32;

use crate::log_file::disk::Disk;
use crate::log_file::lock::Shared;

const SECTOR: usize = 512;

#[derive(Debug, Default)]
struct File {
    /// What a read returns.
    cached: Vec<u8>,
    durable: Vec<u8>,
    /// The sectors that the next sync writes.
    dirty: BTreeSet<usize>,
}

impl File {
    fn flush(&mut self, sector: usize) {
        let start = sector * SECTOR;
        let end = self.cached.len().min(start + SECTOR);

        // A sector that is left out holds whatever was on the disk before.
        self.durable.resize(self.durable.len().max(end), 0xA5);
        self.durable[start..end].copy_from_slice(&self.cached[start..end]);
    }

    /// Writes some of the dirty sectors, and forgets that the others are dirty, as Linux does after a failed sync.
    fn flush_some(&mut self, random: &mut Rand32) {
        for sector in std::mem::take(&mut self.dirty) {
            if random.rand_range(0..2) == 0 {
                self.flush(sector);
            }
        }
    }
}

#[derive(Debug)]
struct State {
    random: Rand32,
    /// How many calls still succeed before one fails.
    calls_left: Option<usize>,
    /// The last file is the open one.
    files: Vec<File>,
    /// Which of the files has the path.
    named: Option<usize>,
    durably_named: Option<usize>,
    has_temporary: bool,
}

/// Clones are the same disk.
#[derive(Clone, Debug)]
pub struct FailingDisk(Rc<RefCell<State>>);

impl FailingDisk {
    pub fn new(seed: u64) -> Self {
        let random = Rand32::new(seed);
        let state = State {
            random,
            calls_left: None,
            files: Vec::new(),
            named: None,
            durably_named: None,
            has_temporary: false,
        };
        Self(Rc::new(RefCell::new(state)))
    }

    pub fn holding(seed: u64, bytes: &[u8]) -> Self {
        let mut disk = Self::new(seed);
        disk.create_temporary().unwrap();
        disk.write_at(0, bytes).unwrap();
        disk.sync().and_then(|()| disk.rename()).and_then(|()| disk.sync_folder()).unwrap();
        disk
    }

    pub fn boxed(&self) -> Box<dyn Disk> {
        Box::new(self.clone())
    }

    pub fn fail_after(&self, calls: Option<usize>) {
        self.0.borrow_mut().calls_left = calls;
    }

    pub fn has_temporary(&self) -> bool {
        self.0.borrow().has_temporary
    }

    pub fn lose_power(&self) {
        let state = &mut *self.0.borrow_mut();
        for file in &mut state.files {
            file.flush_some(&mut state.random);
            file.cached.clone_from(&file.durable);
        }

        // A renaming may reach the disk without a sync.
        if state.random.rand_range(0..2) == 0 {
            state.durably_named = state.named;
        }
        state.named = state.durably_named;
    }

    /// Runs one call, and tells it whether it is the one that fails.
    fn call(&self, effect: impl FnOnce(&mut State, bool)) -> io::Result<()> {
        let state = &mut *self.0.borrow_mut();
        let fails = state.calls_left == Some(0);
        state.calls_left = state.calls_left.and_then(|left| left.checked_sub(1));

        effect(state, fails);
        if fails { Err(io::Error::other("the disk failed")) } else { Ok(()) }
    }
}

impl Disk for FailingDisk {
    fn read(&mut self) -> io::Result<Option<Vec<u8>>> {
        let state = self.0.borrow();
        Ok(state.named.map(|named| state.files[named].cached.clone()))
    }

    fn create_temporary(&mut self) -> io::Result<()> {
        self.call(|state, _| {
            state.files.push(File::default());
            state.has_temporary = true;
        })
    }

    fn remove_temporary(&mut self) {
        self.0.borrow_mut().has_temporary = false;
    }

    fn write_at(&mut self, offset: u64, bytes: &[u8]) -> io::Result<()> {
        self.call(|state, fails| {
            let start = offset as usize;
            let mut end = start + bytes.len();
            if fails {
                // A short write ends at a sector's edge, as it does on a full disk.
                let reached = state.random.rand_range(start as u32..end as u32) as usize;
                end = start.max(reached - reached % SECTOR);
            }

            let file = state.files.last_mut().unwrap();
            file.cached.resize(file.cached.len().max(end), 0);
            file.cached[start..end].copy_from_slice(&bytes[..end - start]);
            file.dirty.extend(start / SECTOR..end.div_ceil(SECTOR));
        })
    }

    fn sync(&mut self) -> io::Result<()> {
        self.call(|state, fails| {
            let file = state.files.last_mut().unwrap();
            if fails {
                file.flush_some(&mut state.random);
            }

            for sector in std::mem::take(&mut file.dirty) {
                file.flush(sector);
            }
        })
    }

    fn rename(&mut self) -> io::Result<()> {
        self.call(|state, fails| {
            if !fails {
                state.named = Some(state.files.len() - 1);
                state.has_temporary = false;
            }
        })
    }

    fn sync_folder(&mut self) -> io::Result<()> {
        self.call(|state, fails| {
            if !fails {
                state.durably_named = state.named;
            }
        })
    }

    fn shared(&self) -> Arc<Shared> {
        Arc::default()
    }

    fn is_replaced(&mut self) -> io::Result<bool> {
        Ok(false)
    }
}
