//! The rules of Raft by name.
//!
//! Every guard that the paper demands is one [`Rule`]. The code asks [`Rules::on`] before it applies the
//! guard, and the event of a refusal carries the rule, so the page can say why. Switching a rule off gives a
//! broken Raft: `scenarios/rules` has a run for each rule that shows what goes wrong without it.

use std::fmt;

use serde::Serialize;

macro_rules! rules {
    ($($(#[doc = $doc:literal])+ $name:ident, $section:literal, $reason:literal;)+) => {
        /// One guard of the algorithm.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
        #[repr(u8)]
        pub enum Rule {
            $($(#[doc = $doc])+ $name,)+
        }

        impl Rule {
            /// Every rule, in the order they were added. New ones go at the end.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// The name used in the code, on the page and in scenario files.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$name => stringify!($name),)+ }
            }

            /// The section of the extended Raft paper, or of the dissertation, that demands the rule.
            #[must_use]
            pub const fn section(self) -> &'static str {
                match self { $(Self::$name => $section,)+ }
            }

            /// Why the rule exists, in one sentence.
            #[must_use]
            pub const fn reason(self) -> &'static str {
                match self { $(Self::$name => $reason,)+ }
            }
        }
    };
}

rules! {
    /// A node that sees a higher term becomes a follower in that term, whatever its role.
    StepDownOnHigherTerm, "§5.1", "Two active leaders would commit different entries.";
    /// A request from an earlier term is refused with the current term; an answer from an earlier term is ignored.
    RefuseStaleTerm, "§5.1", "A deposed leader must learn that its term is over, and change nothing.";
    /// Term, vote and log are durable before any message that depends on them is sent.
    PersistBeforeReply, "Figure 2", "A crash must not erase a vote or an entry that others rely on.";
    /// Each replica grants at most one vote per term.
    VoteOncePerTerm, "§5.2", "Two candidates with a majority each would both lead the term.";
    /// A candidate counts each voter once, and only votes of its own term.
    CountVotersOfThisTerm, "§5.2", "A repeated or late vote must not make a majority.";
    /// An election and a commit need a majority of all voters.
    MajorityOfVoters, "§5.2", "Half of an even cluster is not a quorum: the other half may decide otherwise.";
    /// A replica that learns who leads its term keeps the vote it cast in that term.
    KeepVoteInTerm, "§5.2", "A vote that is forgotten within the term could be cast again.";
    /// Election timeouts are drawn at random.
    RandomizedTimeouts, "§5.2", "Candidates that always start together split the vote forever.";
    /// A follower accepts entries only after an entry that matches the leader's.
    ConsistencyCheck, "§5.3", "Logs that agree at an entry agree in all entries before it.";
    /// A follower removes entries only where one conflicts with the leader's.
    TruncateOnlyOnConflict, "§5.3", "A late, shorter append must not remove entries acknowledged since.";
    /// A follower commits at most up to the last entry that the leader's message covers.
    CommitToLastNewEntry, "Figure 2", "A follower's entries beyond the leader's message may be stale.";
    /// A follower acknowledges the last entry that the message covers, not the end of its log.
    AcknowledgeWhatMatches, "§5.3", "A longer stale tail would be counted as replicated.";
    /// A follower's matchIndex never decreases while the same leader leads.
    MatchNeverFalls, "Figure 2", "A late answer must not lower a follower's matchIndex.";
    /// A leader counts itself for an entry only once its own copy is durable.
    LeaderCountsItselfWhenDurable, "dissertation §10.2.1", "A copy that a crash can lose must not count.";
    /// A vote goes only to a candidate whose log is at least as up to date as the voter's.
    CandidateLogUpToDate, "§5.4.1", "A leader must hold every entry that was committed in an earlier term.";
    /// A leader commits by counting only entries of its own term.
    CommitOnlyCurrentTerm, "§5.4.2", "An old entry on a majority can still be overwritten (Figure 8).";
    /// A pre-vote request from an earlier term is answered, not ignored.
    AnswerStalePreVote, "§5.1", "A replica stuck in an earlier term must learn the later one, or elections can stall.";
    /// A follower that holds a snapshot's last entry keeps the entries after it.
    InstallKeepsMatchingTail, "§7", "A snapshot must not remove acknowledged entries that follow it.";
    /// The term is durable no later than the entries written with it.
    TermDurableWithEntries, "Figure 2", "A replica that holds entries of a term it forgot could start that term again.";
    /// A configuration takes effect as soon as it is in the log, not when it is committed.
    ConfigInForceFromAppend, "§6", "Otherwise configurations can drift far enough apart to elect two leaders.";
    /// A configuration change starts only after the previous one is committed.
    OneChangeAtATime, "dissertation §4.1", "Majorities that are two changes apart need not overlap.";
    /// A leader changes the configuration only after it has committed an entry of its own term. The dissertation
    /// lacks this rule: Ongaro added it in "bug in single-server membership changes" (raft-dev, July 2015).
    ChangeAfterOwnCommit, "dissertation §4.1, corrected in 2015", "Changes by leaders of two terms could have majorities that share no replica.";
    /// A leader that the newest configuration removes does not count itself.
    RemovedLeaderDoesNotCount, "dissertation §4.2.2", "Only voters count toward a majority.";
    /// A new leader serves reads only after it has committed an entry of its own term.
    ReadAfterOwnCommit, "dissertation §6.4", "A new leader holds all committed entries, but does not yet know which they are.";
    /// An answer confirms a leader only for reads that arrived before the answer's round began.
    ConfirmationBoundToRead, "dissertation §6.4", "An older answer does not rule out a newer leader.";
    /// A leader's lease ends before any follower that granted it may vote again.
    LeaseShorterThanTimeout, "dissertation §6.4.1", "Another leader could commit entries that the lease holder misses.";
    /// The state machine executes each command of a session once.
    ApplyOnce, "§8", "A client resends its command when the answer is lost.";
    /// A leader confirms that it still leads before it answers a read.
    ReadAfterConfirmation, "§8", "A leader that was deposed without noticing misses newer commits.";
}

impl fmt::Display for Rule {
    /// The rule as events cite it: "CandidateLogUpToDate, §5.4.1".
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}, {}", self.name(), self.section())
    }
}

/// The rules in force: all of them, unless a scenario or an exercise switches some off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules(u64);

impl Default for Rules {
    fn default() -> Self {
        Self(u64::MAX)
    }
}

impl Rules {
    /// Whether `rule` is in force.
    #[must_use]
    pub const fn on(self, rule: Rule) -> bool {
        self.0 >> rule as u8 & 1 == 1
    }

    /// These rules without `rule`.
    #[must_use]
    pub const fn without(self, rule: Rule) -> Self {
        Self(self.0 & !(1 << rule as u8))
    }

    /// The rules that are switched off.
    pub fn off(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.iter().copied().filter(move |&rule| !self.on(rule))
    }
}
