//! The revisions of the simulation, and what each one corrects.
//!
//! A run is only a scenario, a seed and actions, so only the old behavior gives a stored run again. To change what the
//! simulation does by default, add a revision, and a row to `Revision::behavior`.

use crate::raft::Pacing;

/// A revision of the simulation. A stored run only replays with its own, so existing revisions must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Revision(u8);

/// The corrections that apply to a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Behavior {
    /// The repair of a temporary fault ends no lasting one.
    pub keeps_lasting_faults: bool,
    /// Clients hold back operations that keep being redirected.
    pub holds_back: bool,
    /// When a leader sends what to a follower.
    pub pacing: Pacing,
    /// An operation that times out goes to a replica that it has not tried yet.
    pub prefers_untried: bool,
    /// Gets are sent without a session, and lost writes are given up, so that the store keeps few answers.
    pub keeps_sessions_small: bool,
    /// A retried request for a session waits for the first one's entry.
    pub opens_one_session: bool,
    /// The store removes a key whose value is empty.
    pub removes_empty_values: bool,
    /// A replica that applies its log again after a restart does not record what the sessions did again.
    pub records_sessions_once: bool,
    /// No two clients share a session, so a command whose answer the store has dropped is a late copy.
    pub has_unique_sessions: bool,
    /// By default, a comparison moves the run's setup to 0 ms.
    pub compares_setup_first: bool,
}

impl Revision {
    /// The revision of whatever we stored without one.
    pub const FIRST: Self = Self(1);
    /// The revision of a new run.
    pub const NEWEST: Self = Self(6);

    /// The revision with this number in files.
    ///
    /// # Panics
    /// If there is none.
    #[must_use]
    pub const fn numbered(number: u8) -> Self {
        assert!(Self::FIRST.0 <= number && number <= Self::NEWEST.0);
        Self(number)
    }

    /// Its number in files.
    #[must_use]
    pub const fn number(self) -> u8 {
        self.0
    }

    /// Whether a comparison moves the run's setup to 0 ms by default.
    #[must_use]
    pub const fn compares_setup_first(self) -> bool {
        self.behavior().compares_setup_first
    }

    /// The first revision of each correction. Nothing else in the simulation reads a revision.
    pub(crate) const fn behavior(self) -> Behavior {
        let Self(number) = self;

        Behavior {
            keeps_lasting_faults: number >= 2,
            holds_back: number >= 2,
            pacing: Pacing {
                keeps_backlog: number >= 3,
                asks_before_resending: number >= 4,
                recovers_quickly: number >= 5,
            },
            prefers_untried: number >= 5,
            keeps_sessions_small: number >= 6,
            opens_one_session: number >= 6,
            removes_empty_values: number >= 6,
            records_sessions_once: number >= 6,
            has_unique_sessions: true,
            compares_setup_first: number >= 2,
        }
    }
}

impl Behavior {
    /// For a replica outside a simulation. Two of its clients may have the same number, and must not share a session.
    /// After a restore from a backup, they can still get the same one.
    pub const STANDALONE: Self =
        Self { opens_one_session: false, has_unique_sessions: false, ..Revision::NEWEST.behavior() };
}
