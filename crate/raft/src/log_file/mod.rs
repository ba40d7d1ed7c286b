//! A replica's term, vote and log in a file. This is the crate's only module with I/O, and wasm32 does not have it.
//!
//! Get the node from its [`LogFile`], and append each of its writes there. The [crate's example](crate#example) does so.
//!
//! | The replica | Call |
//! | --- | --- |
//! | starts with a new cluster | [`LogFile::create`] |
//! | joins a running cluster with an empty disk | [`LogFile::join`] |
//! | restarts | [`LogFile::open`] |
//! | has a file of release 1.3.0 or 1.2.0 | [`LogFile::convert`], and then `open` |
//!
//! # What survives a crash
//!
//! An append syncs its records, and then syncs the file's new length in the header. So everything within that length
//! must be intact, and everything beyond it is dropped, in whatever order its sectors reached the disk. This assumes
//! that the disk writes each sector of 512 bytes atomically, and does not lie about a sync.
//!
//! **Keep the file on a local disk.** Its file system must be able to lock a file and to sync a folder, which some network
//! and shared folders cannot. There, a `LogFile` refuses to start, with the system's error, such as "Invalid argument".
//!
//! A file that is replaced by an older copy of itself **cannot be detected.** Never restore one from a backup.

mod disk;
mod error;
mod lock;
#[cfg(test)]
mod tests;

use std::io::{self, ErrorKind};
use std::path::Path;

use crate::codec::log_format::{Contents, Header, repeats_a_write};
use crate::codec::recover;
use crate::raft::{
    HardState, Invitation, Log, Micros, Node, NodeId, Persist, PersistId, Roster, Rules, Settings,
};

use disk::{Disk, FileSystem};
pub use error::LogFileError;

/// Which replica a file belongs to, and how its node starts.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct NodeOptions {
    /// Tells this cluster's files from those of all others. Choose a random number when you create the cluster.
    pub cluster: u64,
    /// The replica's ID. The first one is 0.
    pub id: NodeId,
    /// The cluster's replicas. Its founders must never change.
    pub roster: Roster,
    /// These may change at a restart.
    pub settings: Settings,
    /// For the random election timeouts. Replicas may share a seed.
    pub seed: u64,
}

impl NodeOptions {
    /// Options with the [recommended settings](crate#recommended-settings), and the cluster's number as the seed.
    #[must_use]
    pub fn new(cluster: u64, id: NodeId, roster: Roster) -> Self {
        let settings = Settings { pre_vote: true, check_quorum: true, ..Settings::default() };
        Self { cluster, id, roster, settings, seed: cluster }
    }

    /// The header of a new file.
    fn header(&self, invitation: Option<Invitation>) -> Result<Header, LogFileError> {
        // Such a node would start, and then wait forever.
        if !self.roster.replicas.contains(self.id) {
            return Err(LogFileError::NotInRoster(self.id));
        }
        Ok(Header {
            length: 0,
            cluster: self.cluster,
            id: self.id,
            founders: self.roster.founders,
            invitation,
        })
    }
}

/// Owns one replica's file, for as long as its node runs. It stays on the node's thread.
///
/// It locks the file until it is dropped or its process ends. Meanwhile, every start from another process fails with
/// [`LogFileError::Locked`]. If the same process opens the file again, the new `LogFile` has every write that the
/// first one acknowledged, and the first one acknowledges no more.
///
/// Beside the file, it uses two others, whose names end in `.new` and `.in-use`. The second one holds the lock, so do not
/// delete it. After a crash, it does no harm. Release 1.4 neither takes nor checks the lock.
#[derive(Debug)]
pub struct LogFile {
    disk: Box<dyn Disk>,
    /// What the file holds. Its commands and snapshot share their memory with the node's.
    contents: Contents,
    last_write: PersistId,
    /// After a failed sync, the system may drop the unwritten bytes, and report the next sync as a success.
    is_stopped: bool,
}

impl LogFile {
    /// Creates the file of a replica in a new cluster, and returns its node.
    ///
    /// **A cluster is created only once.** Never call this just because [`LogFile::open`] found no file: a replica that
    /// has lost its file must [join again](crate#creating-a-cluster-and-joining-one).
    ///
    /// # Errors
    /// If the file exists or cannot be written, or the replica is not in its roster.
    pub fn create(
        path: impl AsRef<Path>,
        options: &NodeOptions,
        now: Micros,
    ) -> Result<(Self, Node), LogFileError> {
        let file = exclusively(file_system(path.as_ref())?, |disk| Self::create_on(disk, options, None))?;
        Ok(file.with_node(options, now))
    }

    /// Creates the file of a replica that joins a running cluster, and returns its node. The file keeps the invitation.
    ///
    /// **An invitation is for one disk.** If this file is lost too, ask with a new request. Using the old invitation or
    /// its request again can lose a committed command.
    ///
    /// # Errors
    /// If the file exists or cannot be written, or the replica is not in its roster.
    pub fn join(
        path: impl AsRef<Path>,
        options: &NodeOptions,
        invitation: Invitation,
        now: Micros,
    ) -> Result<(Self, Node), LogFileError> {
        let file = exclusively(file_system(path.as_ref())?, |disk| {
            Self::create_on(disk, options, Some(invitation))
        })?;
        Ok(file.with_node(options, now))
    }

    /// Restarts a replica from its file, with its invitation if it has one. Start the state machine from the snapshot in
    /// [`Node::log`]. This call [compacts](LogFile::compact) the file, so the disk needs room for a copy.
    ///
    /// # Errors
    /// If the file is missing, damaged, in an earlier format or another replica's. It is then left as it was. Also if
    /// it cannot be read or written.
    pub fn open(
        path: impl AsRef<Path>,
        options: &NodeOptions,
        now: Micros,
    ) -> Result<(Self, Node), LogFileError> {
        let file = exclusively(existing_file(path.as_ref())?, |disk| Self::open_on(disk, options))?;
        Ok(file.with_node(options, now))
    }

    /// Converts a file that was written by release 1.2 or 1.3. Those
    /// releases cannot read it afterward. A file that is already converted keeps its contents.
    ///
    /// The old file does not name its owner, so **you must make sure that it is this replica's.**
    ///
    /// # Errors
    /// If the file is missing, if it is damaged, or if its writes' IDs show that one was repeated. It is then
    /// left as it was. Also if it cannot be read or written.
    pub fn convert(path: impl AsRef<Path>, options: &NodeOptions) -> Result<(), LogFileError> {
        exclusively(existing_file(path.as_ref())?, |disk| Self::convert_on(disk, options)).map(drop)
    }

    /// Appends the node's next writes, which are durable when this returns. Each call syncs twice, so pass several
    /// writes together if you have them.
    ///
    /// # Errors
    /// If a write is repeated or left out, nothing is appended. After any other error, all later calls fail too. Then
    /// drop the node with its unsent messages, and [open](LogFile::open) the file again.
    pub fn append(&mut self, writes: &[Persist]) -> Result<(), LogFileError> {
        let mut last_write = self.last_write;
        for write in writes {
            if write.id != last_write.next() {
                return Err(LogFileError::OutOfOrder { expected: last_write.next(), found: write.id });
            }
            last_write = write.id;
        }

        self.change(|disk, contents| {
            let end = contents.header.length;
            let records: Vec<u8> = writes.iter().flat_map(|write| contents.append(write)).collect();
            if records.is_empty() {
                return Ok(());
            }

            // With only one sync, the header could reach the disk first. A crash would then look like damage.
            disk.write_at(end, &records)?;
            disk.sync()?;
            disk.write_at(0, &contents.header.encode())?;
            disk.sync()?;

            check_not_replaced(disk)
        })?;

        self.last_write = last_write;
        Ok(())
    }

    /// Shrinks the file to the term, the vote, the snapshot and the entries after it. Call this after appending a write
    /// with a snapshot. Writes that you have not appended yet still follow as usual.
    ///
    /// # Errors
    /// If the file cannot be written. As with [`LogFile::append`], all later calls then fail too.
    pub fn compact(&mut self) -> Result<(), LogFileError> {
        self.change(|disk, contents| {
            check_not_replaced(disk)?;
            rewrite(disk, contents)
        })
    }

    /// Runs a change, and stops for good unless it succeeds.
    fn change(
        &mut self,
        change: impl FnOnce(&mut dyn Disk, &mut Contents) -> Result<(), LogFileError>,
    ) -> Result<(), LogFileError> {
        if self.is_stopped {
            return Err(LogFileError::Stopped);
        }

        let shared = self.disk.shared();
        let _guard = shared.mutex.lock();

        self.is_stopped = true;
        change(self.disk.as_mut(), &mut self.contents)?;
        self.is_stopped = false;
        Ok(())
    }

    fn create_on(
        mut disk: Box<dyn Disk>,
        options: &NodeOptions,
        invitation: Option<Invitation>,
    ) -> Result<Self, LogFileError> {
        let header = options.header(invitation)?;
        if disk.read()?.is_some() {
            return Err(LogFileError::AlreadyExists);
        }

        Self::start(disk, Contents { header, hard_state: HardState::default(), log: Log::default() })
    }

    fn open_on(mut disk: Box<dyn Disk>, options: &NodeOptions) -> Result<Self, LogFileError> {
        let expected = options.header(None)?;
        let bytes = disk.read()?.ok_or(LogFileError::Missing)?;
        let Ok(contents) = Contents::decode(&bytes) else {
            let is_earlier_format = recover(&bytes).is_ok();
            return Err(if is_earlier_format {
                LogFileError::NeedsConversion
            } else {
                LogFileError::Damaged
            });
        };

        let Header { cluster, id, founders, .. } = contents.header;
        if (cluster, id) != (expected.cluster, expected.id) {
            return Err(LogFileError::OtherOwner { cluster, id });
        }
        if founders != expected.founders {
            return Err(LogFileError::OtherFounders);
        }
        Self::start(disk, contents)
    }

    fn convert_on(mut disk: Box<dyn Disk>, options: &NodeOptions) -> Result<Self, LogFileError> {
        let bytes = disk.read()?.ok_or(LogFileError::Missing)?;
        if Header::starts(&bytes) {
            return Self::open_on(disk, options);
        }

        let recovered = recover(&bytes).map_err(|_| LogFileError::Damaged)?;
        if repeats_a_write(&bytes[..recovered.length as usize]) {
            return Err(LogFileError::Damaged);
        }

        let header = options.header(recovered.invitation)?;
        let (hard_state, log) = recovered.durable;
        Self::start(disk, Contents { header, hard_state, log })
    }

    /// Writes a whole new file, even for an intact old one. After a failed sync, what we have just read may exist only in
    /// the system's cache, and the node must not rely on that.
    fn start(mut disk: Box<dyn Disk>, mut contents: Contents) -> Result<Self, LogFileError> {
        rewrite(disk.as_mut(), &mut contents)?;
        Ok(Self { disk, contents, last_write: PersistId::default(), is_stopped: false })
    }

    fn with_node(self, options: &NodeOptions, now: Micros) -> (Self, Node) {
        let NodeOptions { id, roster, settings, seed, .. } = options.clone();
        let durable = (self.contents.hard_state, self.contents.log.clone());

        let mut node = Node::new(id, roster, settings, Rules::default(), seed, durable, now);
        if let Some(invitation) = self.contents.header.invitation {
            node = node.joining(invitation);
        }
        (self, node)
    }
}

fn file_system(path: &Path) -> Result<Box<dyn Disk>, LogFileError> {
    Ok(Box::new(FileSystem::new(path)?))
}

/// Without its folder, a file cannot be locked, but the caller needs to know that it is missing.
fn existing_file(path: &Path) -> Result<Box<dyn Disk>, LogFileError> {
    match file_system(path) {
        Err(LogFileError::Io(error)) if error.kind() == ErrorKind::NotFound && !path.exists() => {
            Err(LogFileError::Missing)
        }
        result => result,
    }
}

/// Runs `start` while this process's other handles on the file wait.
fn exclusively<T>(disk: Box<dyn Disk>, start: impl FnOnce(Box<dyn Disk>) -> T) -> T {
    let shared = disk.shared();
    let _guard = shared.mutex.lock();
    start(disk)
}

/// Replaces the file atomically, so that a crash leaves either the old or the new one.
fn rewrite(disk: &mut dyn Disk, contents: &mut Contents) -> Result<(), LogFileError> {
    if let Err(error) = replace_with_copy(disk, &contents.compact()) {
        // On a full disk, the unfinished copy would keep the last free space.
        disk.remove_temporary();
        return Err(error.into());
    }

    disk.sync_folder()?;
    Ok(())
}

fn replace_with_copy(disk: &mut dyn Disk, bytes: &[u8]) -> io::Result<()> {
    disk.create_temporary()?;
    disk.write_at(0, bytes)?;
    disk.sync()?;
    disk.rename()
}

/// Unix lets us go on writing to a file that has lost its name, but no restart would find those writes.
fn check_not_replaced(disk: &mut dyn Disk) -> Result<(), LogFileError> {
    if disk.is_replaced()? { Err(LogFileError::Replaced) } else { Ok(()) }
}
