//! The monitor's rules, and what each needs to see.

use serde::{Deserialize, Serialize};

use crate::guest::observe::sight::{Need, Sight};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum MonitorRule {
    TermNeverFalls,
    AdoptHigherTerm,
    VoteOncePerTerm,
    CandidateLogUpToDate,
    MajorityOfVoters,
    TruncateOnlyOnConflict,
    ConsistencyCheck,
    AcknowledgeOnlyHeld,
    LeaderAppendOnly,
    CommitOnMajority,
    CommitOnlyCurrentTerm,
    CommitToLastNewEntry,
    ApplyOnMajority,
    AnswerAfterCommit,
    ReadFresh,
    ReadyFitsStorage,
    ReadIndexFresh,
    PersistBeforeReply,
    Progress,
    Linearizable,
    WriteOnce,
    ReplyToOwnCommand,
    StateTrimmed,
    HandlerAnswers,
    RetryIsSame,
    MaybeAfterRetry,
    FindsLeader,
}

pub struct Listed {
    pub rule: MonitorRule,
    /// What people call the rule.
    pub title: &'static str,
    pub needs: &'static [Need],
}

const fn listed(rule: MonitorRule, title: &'static str, needs: &'static [Need]) -> Listed {
    Listed { rule, title, needs }
}

const LOGS_OF_LEADERS: &[Need] = &[Need::TERM, Need::ROLE, Need::LOG, Need::TermsOfEntries];
const COMMITS_OF_LEADERS: &[Need] = &[Need::TERM, Need::ROLE, Need::LOG, Need::TermsOfEntries, Need::COMMIT];

#[rustfmt::skip]
pub const RULES: &[Listed] = &[
    listed(MonitorRule::TermNeverFalls, "a term never decreases", &[Need::TERM]),
    listed(MonitorRule::AdoptHigherTerm, "a higher term is adopted", &[Need::TERM, Need::Acceptances]),
    listed(MonitorRule::VoteOncePerTerm, "one vote per term", &[Need::TERM, Need::Votes]),
    listed(MonitorRule::CandidateLogUpToDate, "no vote for an older log", &[Need::TERM, Need::Votes, Need::LOG, Need::TermsOfEntries]),
    listed(MonitorRule::MajorityOfVoters, "a leader has a majority", &[Need::Leaders, Need::Votes]),
    listed(MonitorRule::TruncateOnlyOnConflict, "only conflicts are removed", LOGS_OF_LEADERS),
    listed(MonitorRule::ConsistencyCheck, "nothing is accepted after a conflict", LOGS_OF_LEADERS),
    listed(MonitorRule::AcknowledgeOnlyHeld, "a follower holds what it acknowledges", &[Need::TERM, Need::ROLE, Need::LOG, Need::Acceptances]),
    listed(MonitorRule::LeaderAppendOnly, "a leader only appends", &[Need::TERM, Need::ROLE, Need::LOG]),
    listed(MonitorRule::CommitOnMajority, "a commit has a majority", &[Need::LOG, Need::COMMIT]),
    listed(MonitorRule::CommitOnlyCurrentTerm, "no old-term commit by counting replicas", COMMITS_OF_LEADERS),
    listed(MonitorRule::CommitToLastNewEntry, "no commit past what matches", COMMITS_OF_LEADERS),
    listed(MonitorRule::ApplyOnMajority, "a majority holds what is applied", &[Need::Applies, Need::LOG]),
    listed(MonitorRule::AnswerAfterCommit, "no ok before the commit", &[Need::Answers, Need::LOG]),
    listed(MonitorRule::ReadFresh, "a get sees acknowledged puts", &[Need::Answers]),
    listed(MonitorRule::ReadyFitsStorage, "a Ready matches what is saved and applied", &[Need::Readies]),
    listed(MonitorRule::ReadIndexFresh, "a ReadIndex sees what was applied", &[Need::ReadIndexes]),
    listed(MonitorRule::PersistBeforeReply, "a restart forgets nothing", &[Need::TERM]),
    listed(MonitorRule::Progress, "progress after the faults", &[Need::Recovery]),
    listed(MonitorRule::Linearizable, "the clerks' history is linearizable", &[Need::Service]),
    listed(MonitorRule::WriteOnce, "a write takes effect once", &[Need::Service]),
    listed(MonitorRule::ReplyToOwnCommand, "a reply is for its own command", &[Need::Service]),
    listed(MonitorRule::StateTrimmed, "Raft's state stays within 8 × maxraftstate", &[Need::Service, Need::Snapshots]),
    listed(MonitorRule::HandlerAnswers, "every handler answers", &[Need::Service]),
    listed(MonitorRule::RetryIsSame, "a retry is not a new request", &[Need::Service]),
    listed(MonitorRule::MaybeAfterRetry, "ErrMaybe after a retry", &[Need::Service, Need::Versions]),
    listed(MonitorRule::FindsLeader, "a clerk finds the leader", &[Need::Service]),
];

impl Listed {
    /// Whether the protocol has what the rule is about.
    pub fn applies(&self, sight: &Sight) -> bool {
        self.needs.iter().all(|&need| sight.has(need) || sight.why_missing(need).is_some())
    }

    /// Why the monitor cannot check the rule on this program, as a clause.
    pub fn why_off<'a>(&self, sight: &'a Sight) -> Option<&'a str> {
        self.needs.iter().find_map(|&need| sight.why_missing(need))
    }
}

impl MonitorRule {
    pub fn is_on(self, sight: &Sight) -> bool {
        RULES.iter().any(|listed| listed.rule == self && listed.needs.iter().all(|&need| sight.has(need)))
    }
}
