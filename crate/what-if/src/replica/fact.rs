//! Why Raft answers as it does. `text` puts a fact into English, and the page into other languages.

use serde::Serialize;

use crate::model::state::WhatIfRole;
use crate::replay::words::name;

/// `own` is the learner's, and `theirs` is the message's. `candidate` counts from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum ReplicaFact {
    // Terms and roles.
    HigherTerm {
        own: i32,
        theirs: i32,
    },
    LowerTerm {
        own: i32,
        theirs: i32,
    },
    StepsDown {
        own: i32,
        theirs: i32,
    },
    Yields {
        term: i32,
    },
    KeepsRole {
        role: WhatIfRole,
    },
    OldVote {
        own: i32,
        theirs: i32,
    },
    Majority {
        votes: i32,
        size: usize,
    },
    TooFewVotes {
        votes: i32,
        size: usize,
    },
    DuplicateVote {
        votes: i32,
        size: usize,
    },
    RefusedVote {
        votes: i32,
        size: usize,
    },

    // Replies.
    StaleRequest {
        own: i32,
        theirs: i32,
    },
    VotedForOther {
        candidate: usize,
        term: i32,
    },
    SameCandidate {
        candidate: usize,
        term: i32,
    },
    FreeVote {
        term: i32,
    },
    EarlierLastTerm {
        own: i32,
        theirs: i32,
    },
    ShorterLog {
        own: i32,
        theirs: i32,
    },
    LaterLastTerm {
        own: i32,
        theirs: i32,
    },
    LongEnough {
        own: i32,
        theirs: i32,
    },
    OtherTerm {
        index: i32,
        own: i32,
        theirs: i32,
    },
    NoEntry {
        index: i32,
        last: i32,
    },
    Matches {
        index: i32,
    },
    Heartbeat {
        term: i32,
    },

    // A follower's log and commitIndex.
    Rejected,
    Conflict {
        index: i32,
        own: i32,
        theirs: i32,
    },
    NoConflict {
        index: i32,
    },
    Adds {
        first: i32,
        last: i32,
    },
    AddsNothing,
    #[serde(rename_all = "camelCase")]
    FollowerCommit {
        index: i32,
        leader_commit: i32,
        covered: i32,
    },
    CommitStays {
        index: i32,
    },

    // A leader's indexes.
    Covered {
        index: i32,
    },
    OldReply {
        own: i32,
        theirs: i32,
    },
    LateSuccess {
        index: i32,
        covered: i32,
    },
    NextAfterMatch {
        index: i32,
    },
    MatchStays {
        index: i32,
    },
    BacksUp {
        index: i32,
    },
    #[serde(rename_all = "camelCase")]
    TooFewCopies {
        commit_index: i32,
        index: i32,
        copies: usize,
        size: usize,
    },
    /// commitIndex rises, but not as far as `index`.
    #[serde(rename_all = "camelCase")]
    CommitsFewer {
        commit_index: i32,
        index: i32,
        copies: usize,
        size: usize,
    },
    #[serde(rename_all = "camelCase")]
    EarlierTerm {
        commit_index: i32,
        index: i32,
        term: i32,
    },
    Commits {
        index: i32,
        copies: usize,
        size: usize,
    },
}

pub const fn role_name(role: WhatIfRole) -> &'static str {
    match role {
        WhatIfRole::Follower => "a follower",
        WhatIfRole::Candidate => "a candidate",
        WhatIfRole::Leader => "the leader",
    }
}

impl ReplicaFact {
    pub fn text(self, me: usize) -> String {
        match self {
            Self::HigherTerm { own, theirs } => {
                format!(
                    "Your term becomes {theirs}, because the message's term is higher than your term {own}."
                )
            }
            Self::LowerTerm { own, theirs } => {
                format!(
                    "Your term stays {own}. The message's term, {theirs}, is lower, and a term never falls."
                )
            }
            Self::StepsDown { own, theirs } => {
                format!("You become a follower, because term {theirs} is higher than your term {own}.")
            }
            Self::Yields { term } => {
                format!("You become a follower, because term {term} already has a leader.")
            }
            Self::KeepsRole { role } => {
                format!("You are still {}. Nothing in this message changes your role.", role_name(role))
            }
            Self::OldVote { own, theirs } => format!(
                "You are still a candidate. This vote is for term {theirs}, and your election is in term {own}."
            ),
            Self::Majority { votes, size } => {
                format!("You become the leader, with {votes} of {size} votes, counting your own.")
            }
            Self::TooFewVotes { votes, size } => format!(
                "You are still a candidate. You now have {votes} of {size} votes, which is not a majority."
            ),
            Self::DuplicateVote { votes, size } => format!(
                "You are still a candidate. You have counted this vote before, and {votes} of {size} votes are \
                 not a majority."
            ),
            Self::RefusedVote { votes, size } => format!(
                "You are still a candidate. A refusal adds no vote, so you still have {votes} of {size}."
            ),

            Self::StaleRequest { own, theirs } => {
                format!("Say no. The request is from term {theirs}, and you are already in term {own}.")
            }
            Self::VotedForOther { candidate, term } => {
                let whom = if candidate == me { "yourself".into() } else { name(candidate) };
                format!("Refuse. You have already voted for {whom} in term {term}.")
            }
            Self::SameCandidate { candidate, term } => {
                format!(
                    "Grant the vote again. Your vote in term {term} already belongs to {}.",
                    name(candidate)
                )
            }
            Self::FreeVote { term } => format!("Grant the vote. You have not voted in term {term} yet."),
            Self::EarlierLastTerm { own, theirs } => format!(
                "Refuse. The candidate's log ends in term {theirs}, and yours in the higher term {own}, so \
                 length does not matter."
            ),
            Self::ShorterLog { own, theirs } => format!(
                "Refuse. Both logs end in the same term, but the candidate's ends at index {theirs}, and yours \
                 at index {own}."
            ),
            Self::LaterLastTerm { own, theirs } => format!(
                "Grant the vote. The candidate's log ends in term {theirs}, and yours in the lower term {own}, \
                 so length does not matter."
            ),
            Self::LongEnough { own, theirs } => format!(
                "Grant the vote. Both logs end in the same term, and the candidate's is at least as long: it \
                 ends at index {theirs}, and yours at index {own}."
            ),
            Self::OtherTerm { index, own, theirs } => {
                format!(
                    "Reject. Your entry {index} is from term {own}, but the leader's is from term {theirs}."
                )
            }
            Self::NoEntry { index, last } => {
                format!("Reject. The previous entry is at index {index}, but your log ends at index {last}.")
            }
            Self::Matches { index: 0 } => {
                "Accept. The request's term is not lower than yours, and index 0 always matches.".into()
            }
            Self::Matches { index } => format!(
                "Accept. The request's term is not lower than yours, and your entry {index} has the term that \
                 the leader expects."
            ),
            Self::Heartbeat { term } => {
                format!("Accept. The sender leads term {term}, which is not lower than your term.")
            }

            Self::Rejected => {
                "A request that you reject changes none of your entries, and commits none.".into()
            }
            Self::Conflict { index, own, theirs } => format!(
                "Delete from index {index}. Your entry there is from term {own}, and the new one is from term \
                 {theirs}."
            ),
            Self::NoConflict { index } => {
                format!("Keep entry {index}. No entry of the request conflicts with it.")
            }
            Self::Adds { first, last } if first == last => {
                format!("Append only the entry that you lack, at index {first}.")
            }
            Self::Adds { first, last } => {
                format!("Append exactly the entries that you lack, in order, at indexes {first} to {last}.")
            }
            Self::AddsNothing => "Append nothing. The request has no entry that you lack.".into(),
            Self::FollowerCommit { index, leader_commit, covered } => format!(
                "commitIndex must be {index}. It follows leaderCommit, which is {leader_commit}, but never past \
                 index {covered}, the last that the request covers."
            ),
            Self::CommitStays { index } => format!(
                "commitIndex stays at {index}. This message commits nothing new, and commitIndex never falls."
            ),

            Self::Covered { index } => {
                format!("matchIndex becomes {index}, because your request ended at index {index}.")
            }
            Self::OldReply { own, theirs } => format!(
                "Ignore this reply. You sent its request in term {theirs}, and you are now in term {own}."
            ),
            Self::LateSuccess { index, covered } => format!(
                "matchIndex stays at {index}. This late reply confirms only index {covered}, and matchIndex \
                 never falls."
            ),
            Self::NextAfterMatch { index } => {
                format!("nextIndex belongs after matchIndex, which is {index}.")
            }
            Self::MatchStays { index } => {
                format!("matchIndex stays at {index}. A rejection confirms no entry.")
            }
            Self::BacksUp { index } => {
                format!(
                    "Move nextIndex below {index}, because the logs did not match at index {}.",
                    index - 1
                )
            }
            Self::TooFewCopies { commit_index, index, copies, size } => format!(
                "commitIndex must be {commit_index}. As far as you know, entry {index} is on only {copies} of \
                 {size} replicas, counting you."
            ),
            Self::CommitsFewer { commit_index, index, copies, size } => format!(
                "commitIndex becomes {commit_index}, because that entry is from your term, and on a majority. As far \
                 as you know, entry {index} is on only {copies} of {size} replicas, counting you."
            ),
            Self::EarlierTerm { commit_index, index, term } => format!(
                "commitIndex must be {commit_index}. Entry {index} is on a majority, but it is from term {term}, \
                 not from your term."
            ),
            Self::Commits { index, copies, size } => format!(
                "commitIndex becomes {index}. That entry is from your term, and on {copies} of {size} replicas, \
                 counting you."
            ),
        }
    }
}
