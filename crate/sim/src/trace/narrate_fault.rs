//! Describes a host fault as a step of a schedule.

use crate::json::{millis, plain};
use crate::raft::Micros;
use crate::scenario::HostFault;

impl HostFault {
    /// What happens to the replica called `name`.
    pub fn sentence(self, name: &str) -> String {
        match self {
            Self::Pause => format!("{name} is paused."),
            Self::Resume => format!("{name} resumes."),
            Self::Clock { rate, jump } => {
                let rate = rate.map(|rate| format!("runs at {} times normal speed", plain(rate.factor())));
                let jump = jump.map(|by| {
                    format!(
                        "jumps {} ms {}",
                        millis(Micros(by.unsigned_abs())),
                        if by < 0 { "back" } else { "ahead" }
                    )
                });
                format!("{name}'s clock {}.", Vec::from_iter(rate.into_iter().chain(jump)).join(" and "))
            }
            Self::Wipe => format!("{name}'s disk is wiped."),
            Self::Corrupt { index: Some(index) } => {
                format!("Entry {index} on {name}'s disk is corrupted.")
            }
            Self::Corrupt { index: None } => format!("The last entry on {name}'s disk is corrupted."),
            Self::Backup => format!("{name}'s disk is backed up."),
            Self::Restore => format!("{name} restarts from an older copy of its disk."),
            Self::Rejoin => format!("{name} rejoins with an empty disk, if it has been removed."),
        }
    }
}
