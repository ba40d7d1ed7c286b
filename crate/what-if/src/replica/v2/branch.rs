//! The branches of Figure 2 for receiving a message. `fits.rs` says exactly what each one looks like.

use serde::{Deserialize, Serialize};

use crate::rules::Rules;

use super::super::case::Kind::{self, AppendEntries, AppendReply, RequestVote, VoteReply};
use super::super::fact::ReplicaFact as Fact;
use super::super::idea::Idea::{self, *};
use super::super::judge::ReplicaPart::{self as Part, CommitIndex, Log, MatchIndex, NextIndex, Reply, Role};

/// The page stores a learner's progress under these names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum ReplicaBranch {
    // Chapter 4.
    VotedForOther,
    SameCandidate,
    RivalCandidate,
    StaleCandidate,
    HigherTermRequest,
    HigherTermRefusal,
    HigherTermRejection,
    RivalHasWon,
    WinningVote,
    TooFewVotes,
    DuplicateVote,
    StaleVote,
    RefusedVote,

    // Chapter 5.
    StaleLeader,
    NewEntries,
    PreviousMissing,
    PreviousDiffers,
    Conflict,
    LateHeartbeat,
    LateEntries,

    // Chapter 6.
    CommitNewEntries,
    CommitByHeartbeat,
    CommitOnlyCovered,
    LowerLeaderCommit,
    RejectedCommit,
    Rejection,
    LateSuccess,
    StaleSuccess,
    Success,

    // Chapter 7: the candidate's last term, and then its log's length, compared with the voter's.
    LowerAndShorter,
    LowerAndAsLong,
    LowerAndLonger,
    EqualAndShorter,
    EqualAndAsLong,
    EqualAndLonger,
    HigherAndShorter,
    HigherAndAsLong,
    HigherAndLonger,

    // Chapter 8.
    OldEntryOnMajority,
    OwnEntryOnMajority,

    // Chapters 5 and 7, but not in assignments. `../practice.rs` finds their cases.
    StaleLeaderAtFollower,
    VotedForOtherWithLogs,
}

use ReplicaBranch::*;

impl ReplicaBranch {
    /// A short assignment takes the first branches of its topic. So the most important come first, and those that
    /// say yes alternate with those that say no.
    pub(crate) const ALL: [Self; 40] = [
        HigherAndLonger,
        PreviousMissing,
        TooFewVotes,
        HigherTermRejection,
        LateHeartbeat,
        OldEntryOnMajority,
        Success,
        LowerAndLonger,
        VotedForOther,
        Conflict,
        CommitOnlyCovered,
        WinningVote,
        HigherTermRequest,
        StaleVote,
        HigherAndShorter,
        EqualAndShorter,
        PreviousDiffers,
        NewEntries,
        StaleSuccess,
        OwnEntryOnMajority,
        StaleLeader,
        CommitNewEntries,
        RivalHasWon,
        Rejection,
        StaleCandidate,
        SameCandidate,
        DuplicateVote,
        EqualAndAsLong,
        LowerAndAsLong,
        HigherTermRefusal,
        RivalCandidate,
        EqualAndLonger,
        RefusedVote,
        HigherAndAsLong,
        LowerAndShorter,
        LateEntries,
        RejectedCommit,
        LowerLeaderCommit,
        LateSuccess,
        CommitByHeartbeat,
    ];

    /// The idea that the branch belongs to, its message, and the part of the answer that it is about.
    const fn subject(self) -> (Idea, Kind, Part) {
        match self {
            VotedForOther | SameCandidate | RivalCandidate => (VoteAgain, RequestVote, Reply),
            StaleCandidate => (LeadersStay, RequestVote, Reply),
            HigherTermRequest => (LeadersStay, RequestVote, Role),
            HigherTermRefusal => (LeadersStay, VoteReply, Role),
            HigherTermRejection => (LeadersStay, AppendReply, Role),
            RivalHasWon => (EveryVoteCounts, AppendEntries, Role),
            WinningVote | TooFewVotes | DuplicateVote | StaleVote | RefusedVote => {
                (EveryVoteCounts, VoteReply, Role)
            }

            StaleLeader | StaleLeaderAtFollower | NewEntries => (ObeyAnyLeader, AppendEntries, Reply),
            PreviousMissing | PreviousDiffers => (IndexSuffices, AppendEntries, Reply),
            Conflict | LateHeartbeat | LateEntries => (AlwaysCut, AppendEntries, Log),

            CommitNewEntries | CommitByHeartbeat | CommitOnlyCovered | LowerLeaderCommit | RejectedCommit => {
                (CommitToLogEnd, AppendEntries, CommitIndex)
            }
            Rejection => (SuccessCoversAll, AppendReply, NextIndex),
            LateSuccess | StaleSuccess => (SuccessCoversAll, AppendReply, MatchIndex),
            Success => (TwoCopiesSuffice, AppendReply, CommitIndex),

            EqualAndShorter | EqualAndAsLong | EqualAndLonger | VotedForOtherWithLogs => {
                (IgnoreLogs, RequestVote, Reply)
            }
            LowerAndShorter | LowerAndAsLong | LowerAndLonger | HigherAndShorter | HigherAndAsLong
            | HigherAndLonger => (LongerWins, RequestVote, Reply),

            OldEntryOnMajority | OwnEntryOnMajority => (MajoritySuffices, AppendReply, CommitIndex),
        }
    }

    pub(crate) const fn idea(self) -> Idea {
        self.subject().0
    }

    pub(super) const fn kind(self) -> Kind {
        self.subject().1
    }

    pub(crate) const fn deciding_part(self) -> Part {
        self.subject().2
    }

    /// The rules of a learner who misses this branch. Only practice reads them, so they may change.
    pub(crate) fn likely_mistake(self) -> Rules {
        let change = match self {
            TooFewVotes | DuplicateVote => "tally.wins = votes >= 2",
            PreviousMissing | RejectedCommit => "append.matches = true",
            StaleSuccess => "reply.fresh = true",
            Success => "leader.commits = true",
            LateSuccess => return TwoCopiesSuffice.changed_rules(),
            VotedForOtherWithLogs => return VoteAgain.changed_rules(),
            LowerAndShorter => return IgnoreLogs.changed_rules(),
            _ => return self.idea().changed_rules(),
        };
        Rules::read(change).expect("these changes are valid")
    }

    /// The branch that practices the rule behind `fact`, for a mistake that a case of this branch is not about.
    pub(crate) const fn practicing(self, fact: Fact) -> Self {
        match fact {
            Fact::HigherTerm { .. } | Fact::StepsDown { .. } => match self.kind() {
                RequestVote | AppendEntries => HigherTermRequest,
                VoteReply | AppendReply => self,
            },
            Fact::LowerTerm { .. } => StaleCandidate,
            Fact::Yields { .. } => RivalHasWon,
            Fact::KeepsRole { .. } => RivalCandidate,
            Fact::OtherTerm { .. } => PreviousDiffers,
            Fact::Matches { .. } | Fact::Adds { .. } => NewEntries,
            Fact::Conflict { .. } => Conflict,
            Fact::NoConflict { .. } | Fact::AddsNothing => LateEntries,
            Fact::FollowerCommit { .. } => CommitNewEntries,
            Fact::Covered { .. } | Fact::TooFewCopies { .. } => Success,
            _ => self,
        }
    }
}
