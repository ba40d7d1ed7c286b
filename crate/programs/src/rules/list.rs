//! The monitor's rules, and what each needs to see.

use serde::{Deserialize, Serialize};

use crate::observe::visibility::{Need, Visibility};

pub struct Listed {
    pub rule: MonitorRule,
    /// What people call the rule.
    pub title: &'static str,
    pub needs: &'static [Need],
}

/// Declares each rule together with its row, since a rule without a row would never be on.
macro_rules! rules {
    ($($rule:ident: $title:literal, $needs:expr;)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
        pub enum MonitorRule {
            $($rule,)+
        }

        pub const RULES: &[Listed] = &[$(Listed { rule: MonitorRule::$rule, title: $title, needs: $needs },)+];
    };
}

const LOGS_OF_LEADERS: &[Need] = &[Need::TERM, Need::ROLE, Need::LOG, Need::TermsOfEntries];
const COMMITS_OF_LEADERS: &[Need] = &[Need::TERM, Need::ROLE, Need::LOG, Need::TermsOfEntries, Need::COMMIT];

rules! {
    TermNeverFalls: "a term never decreases", &[Need::TERM];
    AdoptHigherTerm: "a higher term is adopted", &[Need::TERM, Need::Acceptances];
    VoteOncePerTerm: "one vote per term", &[Need::TERM, Need::Votes];
    CandidateLogUpToDate: "no vote for an older log", &[Need::TERM, Need::Votes, Need::LOG, Need::TermsOfEntries];
    MajorityOfVoters: "a leader has a majority", &[Need::Leaders, Need::Votes];
    TruncateOnlyOnConflict: "only conflicts are removed", LOGS_OF_LEADERS;
    ConsistencyCheck: "nothing is accepted after a conflict", LOGS_OF_LEADERS;
    AcknowledgeOnlyHeld: "a follower holds what it acknowledges", &[Need::TERM, Need::ROLE, Need::LOG, Need::Acceptances];
    LeaderAppendOnly: "a leader only appends", &[Need::TERM, Need::ROLE, Need::LOG];
    CommitOnMajority: "a commit has a majority", &[Need::LOG, Need::COMMIT];
    CommitOnlyCurrentTerm: "no old-term commit by counting replicas", COMMITS_OF_LEADERS;
    CommitToLastNewEntry: "no commit past what matches", COMMITS_OF_LEADERS;
    ApplyOnMajority: "a majority holds what is applied", &[Need::Applies, Need::LOG];
    AnswerAfterCommit: "no ok before the commit", &[Need::Answers, Need::LOG];
    ReadFresh: "a get sees acknowledged puts", &[Need::Answers];
    ReadyFitsStorage: "a Ready matches what is saved and applied", &[Need::Readies];
    ReadIndexFresh: "a ReadIndex sees what was applied", &[Need::ReadIndexes];
    PersistBeforeReply: "a restart forgets nothing", &[Need::TERM];
    Progress: "progress after the faults", &[Need::Recovery];
    Linearizable: "the clerks' history is linearizable", &[Need::Service];
    WriteOnce: "a write takes effect once", &[Need::Service];
    ReplyToOwnCommand: "a reply is for its own command", &[Need::Service];
    StateTrimmed: "Raft's state stays within 8 × maxraftstate", &[Need::Service, Need::Snapshots];
    HandlerAnswers: "every handler answers", &[Need::Service];
    RetryIsSame: "a retry is not a new request", &[Need::Service];
    MaybeAfterRetry: "ErrMaybe after a retry", &[Need::Service, Need::Versions];
    FindsLeader: "a clerk finds the leader", &[Need::Service];
}

impl Listed {
    /// Whether the protocol has what the rule is about.
    pub fn applies(&self, visibility: &Visibility) -> bool {
        self.needs.iter().all(|&need| visibility.has(need) || visibility.why_missing(need).is_some())
    }

    /// Why the monitor cannot check the rule on this program, as a clause.
    pub fn why_off<'a>(&self, visibility: &'a Visibility) -> Option<&'a str> {
        self.needs.iter().find_map(|&need| visibility.why_missing(need))
    }
}

impl MonitorRule {
    pub fn is_on(self, visibility: &Visibility) -> bool {
        RULES
            .iter()
            .any(|listed| listed.rule == self && listed.needs.iter().all(|&need| visibility.has(need)))
    }
}
