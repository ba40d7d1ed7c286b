//! The bounds of an exploration, and those within which each rule is known to break.

use serde::{Deserialize, Serialize};

use crate::raft::{Micros, ReadWay, Rule, Settings};

pub(super) const MAX_REPLICAS: u8 = 5;

/// Which schedules are tried. Each number is the most that one schedule has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Bounds {
    /// The size of the cluster.
    pub replicas: u8,
    /// The last term that a replica may start.
    pub terms: u8,
    /// Puts that a leader takes.
    pub puts: u8,
    /// Gets that a leader takes. It answers them by ReadIndex.
    pub gets: u8,
    /// Crashes, each with a restart.
    pub crashes: u8,
    /// Changes of members. Each removes one voter.
    pub removals: u8,
    /// Whether a new leader appends a no-op.
    pub no_op: bool,
    /// Whether a request can arrive when its receiver is in a later term. If not, it is lost.
    pub stale_requests: bool,
    /// Whether a message can arrive any number of times.
    pub repeats: bool,
    /// Whether only the properties of Figure 3 and stale reads count. A schedule then goes on after a double vote,
    /// for example, until the term has two leaders.
    pub harm_only: bool,
}

impl Default for Bounds {
    fn default() -> Self {
        Self { terms: 2, puts: 1, crashes: 1, stale_requests: true, ..SMALLEST }
    }
}

const SMALLEST: Bounds = Bounds {
    replicas: 3,
    terms: 1,
    puts: 0,
    gets: 0,
    crashes: 0,
    removals: 0,
    no_op: true,
    stale_requests: false,
    repeats: false,
    harm_only: false,
};

impl Bounds {
    pub(super) const MIN: Self = Self { replicas: 2, ..SMALLEST };

    /// Far more than any memory holds together, and few enough for terms and indexes to fit a byte.
    pub(super) const MAX: Self =
        Self { replicas: MAX_REPLICAS, terms: 6, puts: 4, gets: 3, crashes: 3, removals: 3, ..SMALLEST };

    pub(super) const fn numbers(self) -> [(&'static str, u8); 6] {
        let Self { replicas, terms, puts, gets, crashes, removals, .. } = self;
        [
            ("replicas", replicas),
            ("terms", terms),
            ("puts", puts),
            ("gets", gets),
            ("crashes", crashes),
            ("removals", removals),
        ]
    }

    /// The settings of the model and of its scenarios. No timer expires within a scenario.
    pub(super) fn settings(self) -> Settings {
        let long = Micros::from_millis(60_000);
        Settings {
            election_timeout_least: Micros(2 * long.0),
            election_timeout_most: Micros(4 * long.0),
            heartbeat: long,
            no_op: self.no_op,
            reads: ReadWay::ReadIndex,
            ..Settings::default()
        }
    }

    /// Small bounds within which something breaks if `rule` is off.
    ///
    /// # Errors
    /// What its fault needs and the model lacks.
    #[allow(clippy::match_same_arms, reason = "a line for each rule")]
    pub const fn preset(rule: Rule) -> Result<Self, &'static str> {
        let two_terms = Self { terms: 2, ..SMALLEST };
        Ok(match rule {
            Rule::StepDownOnHigherTerm => Self { puts: 1, ..two_terms },
            Rule::RefuseStaleTerm => Self { puts: 1, stale_requests: true, ..two_terms },
            Rule::VoteOncePerTerm => SMALLEST,
            Rule::CountVotersOfThisTerm => two_terms,
            Rule::MajorityOfVoters => Self { replicas: 4, ..SMALLEST },
            Rule::KeepVoteInTerm => Self { no_op: false, ..SMALLEST },
            Rule::ConsistencyCheck => Self { terms: 3, ..SMALLEST },
            Rule::TruncateOnlyOnConflict => Self { puts: 1, gets: 1, ..two_terms },
            Rule::CommitToLastNewEntry => Self { gets: 1, ..two_terms },
            Rule::AcknowledgeWhatMatches => Self { puts: 2, no_op: false, ..two_terms },
            Rule::MatchNeverFalls => Self { puts: 2, ..SMALLEST },
            Rule::CandidateLogUpToDate => two_terms,
            // With `harm_only`, these bounds hold all of Figure 8.
            Rule::CommitOnlyCurrentTerm => Self { terms: 4, puts: 2, no_op: false, ..SMALLEST },
            Rule::ConfigInForceFromAppend => Self { puts: 1, crashes: 1, removals: 2, ..two_terms },
            Rule::OneChangeAtATime => Self { removals: 2, ..SMALLEST },
            Rule::ChangeAfterOwnCommit => Self { replicas: 4, terms: 3, removals: 2, ..SMALLEST },
            Rule::RemovedLeaderDoesNotCount => Self { removals: 1, ..SMALLEST },
            Rule::ReadAfterOwnCommit => Self { gets: 1, ..two_terms },
            Rule::ConfirmationBoundToRead => Self { puts: 1, gets: 1, ..two_terms },
            Rule::ReadAfterConfirmation => Self { gets: 1, ..two_terms },
            Rule::PersistBeforeReply | Rule::LeaderCountsItselfWhenDurable | Rule::TermDurableWithEntries => {
                return Err("slow disks");
            }
            Rule::RandomizedTimeouts => return Err("clocks"),
            Rule::AnswerStalePreVote => return Err("PreVote"),
            Rule::InstallKeepsMatchingTail => return Err("snapshots"),
            Rule::LeaseShorterThanTimeout => return Err("leases"),
            Rule::ApplyOnce => return Err("clients that retry"),
        })
    }
}
