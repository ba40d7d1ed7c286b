//! What an adapter can see of one program. A rule only runs if all that it needs is seen.

use std::collections::{BTreeMap, BTreeSet};

use super::variables::Meaning;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    Variable(Meaning),
    /// The messages that ask for and grant votes.
    Votes,
    /// Which replica leads which term.
    Leaders,
    /// Whether the cluster recovers after its faults. Each protocol tests that in its own way.
    Recovery,
    TermsOfEntries,
    /// The replies that accept an AppendEntries, each with its request.
    Acceptances,
    /// The commands that Raft hands to the service above it.
    Applies,
    /// What Raft hands to its application in each `Ready`.
    Readies,
    ReadIndexes,
    /// What clients ask and hear.
    Answers,
    /// The program's own key-value service and its clerks, and whether that service has versions, or takes snapshots.
    Service,
    Versions,
    Snapshots,
}

impl Need {
    pub const TERM: Self = Self::Variable(Meaning::Term);
    pub const ROLE: Self = Self::Variable(Meaning::Role);
    pub const VOTE: Self = Self::Variable(Meaning::VotedFor);
    pub const LOG: Self = Self::Variable(Meaning::Log);
    pub const COMMIT: Self = Self::Variable(Meaning::CommitIndex);
}

/// A need that the adapter does not mention does not apply to its protocol.
#[derive(Clone, Debug, Default)]
pub struct Visibility {
    seen: BTreeSet<Need>,
    /// Why the adapter does not see each of these in this program, as a clause.
    missing: BTreeMap<Need, String>,
    /// What the adapter saw at first, but could not follow through the run.
    lost: BTreeSet<Need>,
    /// Why a variable that a person has pointed at is not read, as a clause. No rule need be off for that.
    pub unread: Vec<String>,
}

impl Visibility {
    pub fn add(&mut self, need: Need, why_missing: Option<String>) {
        match why_missing {
            Some(why) => drop(self.missing.insert(need, why)),
            None => drop(self.seen.insert(need)),
        }
    }

    pub fn lose(&mut self, need: Need) {
        self.lost.extend(self.seen.take(&need));
    }

    pub fn has(&self, need: Need) -> bool {
        self.seen.contains(&need)
    }

    pub fn has_lost(&self, need: Need) -> bool {
        self.lost.contains(&need)
    }

    pub fn why_missing(&self, need: Need) -> Option<&str> {
        self.missing.get(&need).map(String::as_str)
    }
}
