//! The titles of findings.

use serde::{Deserialize, Serialize};

macro_rules! titles {
    ($($variant:ident = $title:literal,)+) => {
        /// Findings of one title count as the same while a schedule is shrunk. Stored schedules hold these titles.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub enum Title {
            $(#[serde(rename = $title)] $variant,)+
        }

        impl Title {
            pub const fn text(self) -> &'static str {
                match self {
                    $(Self::$variant => $title,)+
                }
            }
        }
    };
}

titles! {
    Error = "Error",
    IncorrectDatagram = "Incorrect datagram",
    TwoLeaders = "Two leaders",
    WrongAnswer = "Wrong answer",
    LostPut = "Lost put",
    OverlappingPut = "Overlapping put",
    Linearizability = "Linearizability",
    Storm = "Storm",
    Agreement = "Agreement",
    ClientNeverServed = "Client never served",
    NoAnswer = "No answer",
    TooSlow = "Too slow",
    TestFailed = "Test failed",
    MalformedMessage = "Malformed message",
    NoResponse = "No response",
    WrongTerm = "Wrong term",
    TermForgotten = "Term forgotten",
    VoteForgotten = "Vote forgotten",
    LogForgotten = "Log forgotten",
    VoteRefused = "Vote refused",
    VoteInOldTerm = "Vote in an old term",
    TwoVotes = "Two votes",
    VoteForOlderLog = "Vote for an older log",
    NoElection = "No election",
    TimerNotReset = "Timer not reset",
    EarlyElection = "Early election",
    WrongLastEntry = "Wrong last entry",
    SilentWinner = "Silent winner",
    NoMajority = "No majority",
    NoHeartbeat = "No heartbeat",
    WrongPreviousEntry = "Wrong previous entry",
    WrongEntries = "Wrong entries",
    OldLeaderObeyed = "Old leader obeyed",
    EntriesRefused = "Entries refused",
    GapAccepted = "Gap accepted",
    ConflictAccepted = "Conflict accepted",
    WrongMatchIndex = "Wrong matchIndex",
    EarlyCommit = "Early commit",
    WrongCommitIndex = "Wrong commit index",
    CommitMissed = "Commit missed",
    AppendedTwice = "Appended twice",
    AnsweredTwice = "Answered twice",
    WrongRedirect = "Wrong redirect",
    EarlyAnswer = "Early answer",
    UnconfirmedRead = "Unconfirmed read",
    ClientLeftWaiting = "Client left waiting",
    NotSaved = "Not saved",
    PeerNotAsked = "Peer not asked",
    ElectedTwice = "Elected twice",
    WrongLeader = "Wrong leader",
    TermFalls = "Term falls",
    TermNotAdopted = "Term not adopted",
    NoStepDown = "No step down",
    FalseAcknowledgement = "False acknowledgement",
    AppliedWithoutMajority = "Applied without a majority",
    EntryRemoved = "Entry removed",
    EntryMisplaced = "Entry misplaced",
    LeaderOverwrites = "Leader overwrites",
    CommitWithoutMajority = "Commit without a majority",
    CommitOfOldTerm = "Commit of an old term",
    CommitPastMatch = "Commit past what matches",
    StaleRead = "Stale read",
    CommittedEntryLost = "Committed entry lost",
    CommittedEntryDiffers = "Committed entry differs",
    ApplyOutOfOrder = "Applied out of order",
    ApplyDiffers = "Applied command differs",
    SnapshotLost = "Snapshot lost",
    WrongSnapshot = "Wrong snapshot",
    CommitPastLog = "Commit past the log",
    GapInLog = "Gap in the log",
    OldSnapshot = "Old snapshot",
    StaleReadIndex = "Stale ReadIndex",
    BusyLoop = "Busy loop",
    Deadlock = "Deadlock",
    NoProgress = "No progress",
    NeedlessElections = "Needless elections",
    LateApply = "Committed entry not applied",
    WriteTwice = "Write applied twice",
    WriteLost = "Write lost",
    StaleGet = "Stale Get",
    OtherCommand = "Reply for another command",
    EarlyReply = "Reply before the apply",
    NotTrimmed = "Log not trimmed",
    NeverAnswers = "Handler never answers",
    NeverServed = "Clerk never served",
    RetryIsNew = "Retry as a new request",
    MaybeDue = "ErrVersion after a retry",
    NotFromReply = "Result without a reply",
    NeverFindsLeader = "Leader never found",
    MisstatedLog = "Request misstates the log",
    ReplyWithoutTerm = "Reply without the term",
    MatchNotAcknowledged = "matchIndex not as acknowledged",
    NextNotAcknowledged = "nextIndex not as acknowledged",
    StaleReply = "Reply from an earlier term",
    DenialPostpones = "Denied vote postpones the election",
}

impl Title {
    pub const fn is_unserved_client(self) -> bool {
        matches!(self, Self::Agreement | Self::ClientNeverServed)
    }

    pub const fn blames_crash(self) -> bool {
        matches!(self, Self::TermForgotten | Self::VoteForgotten | Self::LogForgotten)
    }
}
