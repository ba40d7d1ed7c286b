//! The twelve misconceptions. The page stores their numbers, which count from 1 in this order.

use crate::rules::Rules;

use super::judge::ReplicaPart as Part;

/// The essay's chapters that introduce logs and commitIndex, and the last one with cases.
pub const LOG_CHAPTER: u8 = 5;
pub const COMMIT_CHAPTER: u8 = 6;
pub const LAST_CHAPTER: u8 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Idea {
    VoteAgain,
    LeadersStay,
    EveryVoteCounts,
    ObeyAnyLeader,
    IndexSuffices,
    AlwaysCut,
    CommitToLogEnd,
    SuccessCoversAll,
    TwoCopiesSuffice,
    IgnoreLogs,
    LongerWins,
    MajoritySuffices,
}

use Idea::*;

/// The ideas that an assignment asks about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaTopic {
    All,
    Elections,
    Log,
    Commit,
    /// Elections without logs, for a class that has not met them yet.
    Votes,
}

impl ReplicaTopic {
    /// The chapter decides which controls the cases have. Stored assignments depend on the ideas' order.
    pub(super) const fn ideas_and_chapter(self) -> (&'static [Idea], u8) {
        match self {
            Self::All => (
                &[
                    IgnoreLogs,
                    LongerWins,
                    ObeyAnyLeader,
                    IndexSuffices,
                    TwoCopiesSuffice,
                    MajoritySuffices,
                    VoteAgain,
                    EveryVoteCounts,
                    AlwaysCut,
                    CommitToLogEnd,
                    LeadersStay,
                    SuccessCoversAll,
                ],
                LAST_CHAPTER,
            ),
            Self::Elections => {
                (&[IgnoreLogs, LongerWins, VoteAgain, EveryVoteCounts, LeadersStay], LAST_CHAPTER)
            }
            Self::Votes => (&[VoteAgain, EveryVoteCounts, LeadersStay], VoteAgain.chapter()),
            Self::Log => (&[ObeyAnyLeader, IndexSuffices, AlwaysCut], LOG_CHAPTER),
            Self::Commit => {
                (&[TwoCopiesSuffice, MajoritySuffices, CommitToLogEnd, SuccessCoversAll], LAST_CHAPTER)
            }
        }
    }
}

impl Idea {
    #[cfg(test)]
    pub const ALL: [Self; 12] = [
        VoteAgain,
        LeadersStay,
        EveryVoteCounts,
        ObeyAnyLeader,
        IndexSuffices,
        AlwaysCut,
        CommitToLogEnd,
        SuccessCoversAll,
        TwoCopiesSuffice,
        IgnoreLogs,
        LongerWins,
        MajoritySuffices,
    ];

    pub const fn number(self) -> usize {
        self as usize + 1
    }

    pub const fn chapter(self) -> u8 {
        match self {
            VoteAgain | LeadersStay | EveryVoteCounts => 4,
            ObeyAnyLeader | IndexSuffices | AlwaysCut => LOG_CHAPTER,
            CommitToLogEnd | SuccessCoversAll | TwoCopiesSuffice => COMMIT_CHAPTER,
            IgnoreLogs | LongerWins => 7,
            MajoritySuffices => LAST_CHAPTER,
        }
    }

    /// The cases of chapter 4 have empty logs wherever they appear.
    pub const fn has_logs(self) -> bool {
        self.chapter() >= LOG_CHAPTER
    }

    /// Figure 2, as someone with this misconception would write it.
    pub fn changed_rules(self) -> Rules {
        let change = match self {
            VoteAgain => "vote.free = true",
            LeadersStay => "newer.stepsDown = role != leader",
            EveryVoteCounts => "tally.fresh = true",
            ObeyAnyLeader => "append.fresh = true",
            IndexSuffices => "append.matches = prevLogIndex <= lastIndex",
            AlwaysCut => "append.truncates = true",
            CommitToLogEnd => "append.commit = max(commitIndex, min(leaderCommit, lastIndex))",
            SuccessCoversAll => "reply.match = lastIndex",
            TwoCopiesSuffice => "leader.commits = copies >= 2 and log(N) == currentTerm",
            IgnoreLogs => "vote.upToDate = true",
            LongerWins => "vote.upToDate = lastLogIndex >= lastIndex",
            MajoritySuffices => "leader.commits = 2 * copies > n",
        };
        Rules::read(change).expect("the ideas' changes are valid")
    }

    /// The part of the answer that a case is about. A right answer is explained by this part's rule.
    pub const fn deciding_part(self, is_trap: bool) -> Part {
        match (self, is_trap) {
            (LeadersStay, true) | (EveryVoteCounts, _) | (ObeyAnyLeader, false) => Part::Role,
            (VoteAgain | LeadersStay | ObeyAnyLeader | IndexSuffices | IgnoreLogs | LongerWins, _) => {
                Part::Reply
            }
            (AlwaysCut, _) => Part::Log,
            (SuccessCoversAll, true) => Part::MatchIndex,
            (SuccessCoversAll, false) => Part::NextIndex,
            (CommitToLogEnd | TwoCopiesSuffice | MajoritySuffices, _) => Part::CommitIndex,
        }
    }
}
