//! Why a log file cannot be used.

use std::{fmt, io};

use crate::raft::{NodeId, PersistId};

/// Why a call of a [`LogFile`](super::LogFile) failed.
#[derive(Debug)]
#[non_exhaustive]
pub enum LogFileError {
    /// The operating system reported an error.
    Io(io::Error),
    /// The replica's ID is not in its roster.
    NotInRoster(NodeId),
    /// There is no file. If the replica ever had one, it must join again.
    Missing,
    /// There is a file already, which a new one must not replace.
    AlreadyExists,
    /// Synced bytes are missing or changed. The replica must join again.
    Damaged,
    /// The file was written by release 1.2 or 1.3. Convert it first.
    NeedsConversion,
    /// The file belongs to another replica or cluster.
    #[non_exhaustive]
    OtherOwner {
        /// The cluster that the file names.
        cluster: u64,
        /// The replica that the file names.
        id: NodeId,
    },
    /// The roster has other founders than when the file was created.
    OtherFounders,
    /// A write is repeated, or an earlier one was left out. Nothing was appended.
    #[non_exhaustive]
    OutOfOrder {
        /// The write that should have come.
        expected: PersistId,
        /// The write that came.
        found: PersistId,
    },
    /// The file was deleted, moved or opened again while it was in use.
    Replaced,
    /// An earlier call failed, so nobody knows what the file holds. Drop the node, and open the file again.
    Stopped,
    /// Another process is using the file, and can go on. Nothing was changed.
    Locked,
}

impl fmt::Display for LogFileError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Io(error) => write!(out, "cannot read or write the log file: {error}"),
            Self::NotInRoster(id) => {
                write!(out, "NodeId({}) is not in the roster; IDs start at 0, which is shown as S1", id.0)
            }
            Self::Missing => {
                out.write_str("there is no log file; a replica that has lost its file must join again")
            }
            Self::AlreadyExists => out.write_str("the log file exists already; open it instead"),
            Self::Damaged => out.write_str("the log file is damaged; the replica must join again"),
            Self::NeedsConversion => {
                out.write_str("the log file has an earlier format; call `LogFile::convert`")
            }
            Self::OtherOwner { cluster, id } => {
                write!(out, "the log file belongs to {id} of cluster {cluster}")
            }
            Self::OtherFounders => {
                out.write_str("the log file was created with other founders in the roster")
            }
            Self::OutOfOrder { expected, found } => {
                write!(out, "the log file expects write {}, but got write {}", expected.0, found.0)
            }
            Self::Replaced => {
                out.write_str("the log file was deleted, moved or opened again while it was in use")
            }
            Self::Locked => {
                out.write_str("another process is using the log file; is this replica running already?")
            }
            Self::Stopped => {
                out.write_str("an earlier write failed; drop the node, and open the log file again")
            }
        }
    }
}

impl std::error::Error for LogFileError {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        if let Self::Io(error) = self { Some(error) } else { None }
    }
}

impl From<io::Error> for LogFileError {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}
