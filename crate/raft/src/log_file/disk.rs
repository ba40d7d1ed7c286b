//! The calls that a log file makes to the operating system. Tests replace them with a disk that can fail.

use std::fmt::Debug;
use std::fs::{self, File};
use std::io::{self, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;

use super::error::LogFileError;
use super::lock::{Lock, Shared, is_replaced};

/// One path, a temporary path beside it, and at most one open file.
pub(super) trait Disk: Debug {
    /// The file at the path, or `None` if there is none.
    fn read(&mut self) -> io::Result<Option<Vec<u8>>>;

    /// Opens an empty file at the temporary path.
    fn create_temporary(&mut self) -> io::Result<()>;

    /// Closes the open file, and removes the one at the temporary path, if it can.
    fn remove_temporary(&mut self);

    fn write_at(&mut self, offset: u64, bytes: &[u8]) -> io::Result<()>;

    fn sync(&mut self) -> io::Result<()>;

    /// Moves the temporary file to the path. It stays open.
    fn rename(&mut self) -> io::Result<()>;

    /// Makes the renaming durable.
    fn sync_folder(&mut self) -> io::Result<()>;

    /// Whether the open file is known to be no longer the one at the path.
    fn is_replaced(&mut self) -> io::Result<bool>;

    /// What this process's handles on the path share.
    fn shared(&self) -> Arc<Shared>;
}

#[derive(Debug)]
pub(super) struct FileSystem {
    path: PathBuf,
    temporary: PathBuf,
    file: Option<File>,
    lock: Lock,
    /// The shared count of replacements, after our own last one.
    replacements: u64,
}

impl FileSystem {
    /// Takes the lock, before anything is read or written.
    pub fn new(path: &Path) -> Result<Self, LogFileError> {
        // Renaming would replace a symbolic link, and leave an outdated log at its target.
        let path = canonical(path)?;

        // Not `.lock`, which a host may be using for a lock of its own.
        let lock = Lock::acquire(with_suffix(&path, ".in-use"))?;
        Ok(Self { temporary: with_suffix(&path, ".new"), path, file: None, lock, replacements: 0 })
    }

    fn file(&mut self) -> io::Result<&mut File> {
        self.file.as_mut().ok_or_else(|| io::Error::other("no file is open"))
    }
}

impl Disk for FileSystem {
    fn read(&mut self) -> io::Result<Option<Vec<u8>>> {
        match fs::read(&self.path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            result => result.map(Some),
        }
    }

    fn create_temporary(&mut self) -> io::Result<()> {
        // A crash may have left a copy that we cannot write, such as one of another user.
        self.remove_temporary();

        let file = File::create(&self.temporary)?;
        if let Ok(old) = fs::metadata(&self.path) {
            file.set_permissions(old.permissions())?;
        }

        self.file = Some(file);
        Ok(())
    }

    fn remove_temporary(&mut self) {
        // A removed file keeps its space for as long as it is open.
        self.file = None;

        // Usually there is no such file. If one stays and is in the way, creating the next one reports that.
        let _ = fs::remove_file(&self.temporary);
    }

    fn write_at(&mut self, offset: u64, bytes: &[u8]) -> io::Result<()> {
        let file = self.file()?;
        file.seek(SeekFrom::Start(offset))?;
        file.write_all(bytes)
    }

    fn sync(&mut self) -> io::Result<()> {
        self.file()?.sync_all()
    }

    fn rename(&mut self) -> io::Result<()> {
        fs::rename(&self.temporary, &self.path)?;
        self.replacements = self.lock.shared.replacements.fetch_add(1, Ordering::Relaxed) + 1;
        Ok(())
    }

    fn sync_folder(&mut self) -> io::Result<()> {
        match self.path.parent() {
            Some(folder) if cfg!(unix) => File::open(folder)?.sync_all(),
            // Windows cannot open a folder as a file. Syncing the renamed file is the most that we can do there.
            _ => self.sync(),
        }
    }

    fn is_replaced(&mut self) -> io::Result<bool> {
        let Some(file) = &self.file else { return Ok(false) };

        let is_opened_again = self.lock.shared.replacements.load(Ordering::Relaxed) != self.replacements;
        Ok(is_opened_again || is_replaced(file, &self.path)?)
    }

    fn shared(&self) -> Arc<Shared> {
        Arc::clone(&self.lock.shared)
    }
}

/// The path without symbolic links. Only its folder has to exist.
fn canonical(path: &Path) -> io::Result<PathBuf> {
    let path = std::path::absolute(path)?;

    fs::canonicalize(&path).or_else(|error| match (path.parent(), path.file_name()) {
        (Some(folder), Some(name)) => Ok(fs::canonicalize(folder)?.join(name)),
        _ => Err(error),
    })
}

/// With `with_extension`, the files `log.1` and `log.2` would get the same result.
fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    name.into()
}
