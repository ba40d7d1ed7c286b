//! Keeps other processes away from a log file.
//!
//! Compaction replaces the log file, so the lock is on an empty file beside it. The operating system releases the lock
//! when its process ends. A lock file that a crash leaves behind therefore stops nobody.

use std::collections::BTreeMap;
use std::fs::{self, File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, PoisonError};

use super::error::LogFileError;

/// This process's locks, by their paths. The system would refuse us a second lock too, so our handles share one.
static HELD: Mutex<BTreeMap<PathBuf, Held>> = Mutex::new(BTreeMap::new());

struct Held {
    file: File,
    handles: usize,
    shared: Arc<Shared>,
}

/// Keeps this process's handles on one log file from losing each other's writes.
#[derive(Debug, Default)]
pub(super) struct Shared {
    /// Held for the whole of each call. Otherwise one handle could append after another has read the file to replace it.
    pub mutex: Mutex<()>,
    /// How often the handles have replaced the file. Only Unix would tell us.
    pub replacements: AtomicU64,
}

/// One handle on a lock, which ends when the last one is dropped.
#[derive(Debug)]
pub(super) struct Lock {
    path: PathBuf,
    pub shared: Arc<Shared>,
}

impl Lock {
    /// Locks the file at this canonical path, without waiting.
    pub fn acquire(path: PathBuf) -> Result<Self, LogFileError> {
        let mut all = HELD.lock().unwrap_or_else(PoisonError::into_inner);

        if let Some(held) = all.get_mut(&path) {
            // The folder may have been deleted and created again.
            if is_replaced(&held.file, &path)? {
                held.file = open_locked(&path)?;
            }
            held.handles += 1;
        } else {
            all.insert(path.clone(), Held { file: open_locked(&path)?, handles: 1, shared: Arc::default() });
        }

        let shared = Arc::clone(&all[&path].shared);
        Ok(Self { path, shared })
    }
}

impl Drop for Lock {
    fn drop(&mut self) {
        let mut all = HELD.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(held) = all.get_mut(&self.path) else { return };

        held.handles -= 1;
        if held.handles == 0 {
            // Errors leave only an unlocked file behind.
            let _ = release(&held.file, &self.path);
            all.remove(&self.path);
        }
    }
}

fn open_locked(path: &Path) -> Result<File, LogFileError> {
    let named =
        |error: io::Error| io::Error::new(error.kind(), format!("cannot lock {}: {error}", path.display()));

    loop {
        // Another user's crash may have left the file, and most systems lock it without write access. If reading fails
        // too, report the first error: in a read-only folder, the second would say that the file is missing.
        let writable = File::options().write(true).create(true).truncate(false).open(path);
        let file = writable.or_else(|error| File::open(path).map_err(|_| named(error)))?;

        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Err(LogFileError::Locked),
            Err(TryLockError::Error(error)) => return Err(named(error).into()),
        }

        // The last owner may have removed the file after we opened it. Nobody else would see a lock on that one.
        if !is_replaced(&file, path).map_err(named)? {
            return Ok(file);
        }
    }
}

fn release(file: &File, path: &Path) -> io::Result<()> {
    // Only on Unix can `open_locked` notice a removal.
    if cfg!(unix) && !is_replaced(file, path)? {
        fs::remove_file(path)?;
    }
    file.unlock()
}

/// Whether an open file is known to be no longer the one at `path`.
#[cfg(unix)]
pub(super) fn is_replaced(file: &File, path: &Path) -> io::Result<bool> {
    use std::os::unix::fs::MetadataExt;

    let open = file.metadata()?;
    match fs::metadata(path) {
        Ok(named) => Ok((named.dev(), named.ino()) != (open.dev(), open.ino())),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(true),
        Err(error) => Err(error),
    }
}

#[cfg(not(unix))]
pub(super) fn is_replaced(_: &File, _: &Path) -> io::Result<bool> {
    Ok(false)
}
