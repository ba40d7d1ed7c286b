//! Compares an answer with the model's, and names the first line of the rules page that it breaks.

use serde::Serialize;

use crate::json::BadInput;
use crate::model::handler::Trace;
use crate::model::state::WhatIfRole as Role;
use crate::rules::Rules;
use crate::rules::lines::Line;

use super::answer::{AnswerOutcome, ReplicaAnswer};
use super::case::{Case, Kind, Origin};
use super::fact::ReplicaFact::{self, *};
use super::v2::ReplicaBranch;

/// In the order in which a replica decides them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub enum ReplicaPart {
    Term,
    Role,
    Reply,
    Log,
    MatchIndex,
    NextIndex,
    CommitIndex,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct ReplicaVerdict {
    pub is_right: bool,
    pub wrong: Vec<ReplicaPart>,
    /// Raft's answer. Other values of nextIndex can be right too.
    pub raft: ReplicaAnswer,
    /// A line of the rules page: the first that she broke, or else the one that decides the case.
    pub line: &'static str,
    pub fact: ReplicaFact,
    pub text: String,
    /// The branch that practices this line. Absent for a case of version 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub branch: Option<ReplicaBranch>,
}

/// A line's name on the rules page, and how it applies here.
type Reason = (&'static str, ReplicaFact);

/// Her answer beside Raft's.
pub(super) struct Comparison<'a> {
    case: &'a Case,
    before: AnswerOutcome,
    pub hers: AnswerOutcome,
    pub raft: AnswerOutcome,
    /// How Raft's lines decided.
    trace: Trace,
}

impl Case {
    pub fn judge(&self, answer: &ReplicaAnswer) -> Result<ReplicaVerdict, BadInput> {
        Ok(Comparison::new(&Rules::raft(), self, self.outcome_of(answer)?).verdict())
    }

    /// The verdict on Raft's own answer, which explains the case to someone who gave none.
    pub fn solution(&self) -> ReplicaVerdict {
        let rules = Rules::raft();
        Comparison::new(&rules, self, self.outcome_under(&rules).0).verdict()
    }
}

impl<'a> Comparison<'a> {
    pub fn new(rules: &Rules, case: &'a Case, hers: AnswerOutcome) -> Self {
        let (raft, trace) = case.outcome_under(rules);
        Self { case, before: case.unchanged(), hers, raft, trace }
    }

    pub fn verdict(&self) -> ReplicaVerdict {
        let Self { case, hers, raft, .. } = self;
        let parts = [
            (ReplicaPart::Term, hers.term == raft.term),
            (ReplicaPart::Role, hers.role == raft.role),
            (ReplicaPart::Reply, hers.reply == raft.reply),
            (ReplicaPart::Log, hers.log == raft.log),
            (ReplicaPart::MatchIndex, hers.match_index == raft.match_index),
            (ReplicaPart::NextIndex, self.allows_next_index()),
            (ReplicaPart::CommitIndex, !case.asks_commit() || hers.commit_index == raft.commit_index),
        ];
        let wrong: Vec<ReplicaPart> =
            parts.into_iter().filter(|(_, is_right)| !is_right).map(|(part, _)| part).collect();

        // Her other mistakes follow from obeying an old request, and that check comes first (§5.1).
        let obeys_old_request = hers.reply == Some(true) && case.rpc.term < self.before.term;
        let first_wrong = if obeys_old_request { Some(ReplicaPart::Reply) } else { wrong.first().copied() };

        let deciding_part = match case.origin {
            Origin::Branch(branch) => branch.deciding_part(),
            origin => case.idea.deciding_part(origin == Origin::Trap),
        };
        let part = first_wrong.unwrap_or(deciding_part);
        let (line, fact) = self.reason(part);
        let text = fact.text(case.rpc.receiver());

        let branch = match case.origin {
            Origin::Branch(branch) if part == deciding_part => Some(branch),
            Origin::Branch(branch) => Some(branch.practicing(fact)),
            Origin::Trap | Origin::Twin => None,
        };
        ReplicaVerdict {
            is_right: wrong.is_empty(),
            wrong,
            raft: case.answer_for(raft),
            line,
            fact,
            text,
            branch,
        }
    }

    /// Whether the message answers a request from a term that is over.
    const fn is_old_reply(&self) -> bool {
        self.case.rpc.reply.is_some() && self.case.rpc.term < self.raft.term
    }

    /// nextIndex is only a guess. The paper lets a leader back up further (§5.3), or send ahead.
    fn allows_next_index(&self) -> bool {
        match self.case.rpc.kind() {
            Kind::AppendReply if self.is_old_reply() => self.hers.next_index == self.before.next_index,
            Kind::AppendReply if self.case.rpc.is_accepted() => self.hers.next_index > self.raft.match_index,
            Kind::AppendReply => self.hers.next_index < self.before.next_index,
            _ => true,
        }
    }

    /// Whether she only did less than Raft. A lost message or a restart has the same effect, and Raft survives those.
    pub fn is_only_slower(&self) -> bool {
        let Self { before, hers, raft, .. } = self;
        let follows_raft = hers.term == raft.term && [raft.role, Role::Follower].contains(&hers.role);
        let keeps_term = hers.term == before.term && [before.role, Role::Follower].contains(&hers.role);

        let ignores_message = hers.reply != Some(true)
            && (hers.log, hers.commit_index, hers.match_index)
                == (before.log, before.commit_index, before.match_index);
        let stops_early = (hers.reply == raft.reply || hers.reply == Some(false))
            && hers.log == raft.log
            && (before.commit_index..=raft.commit_index).contains(&hers.commit_index)
            && (before.match_index..=raft.match_index).contains(&hers.match_index);

        (ignores_message && (follows_raft || keeps_term)) || (stops_early && follows_raft)
    }

    pub fn reason(&self, part: ReplicaPart) -> Reason {
        let (own, theirs) = (self.before.term, self.case.rpc.arriving_term());
        let (is_success, index) = (self.case.rpc.is_accepted(), self.raft.match_index);

        match part {
            ReplicaPart::Term if theirs > own => ("newer.adopts", HigherTerm { own, theirs }),
            ReplicaPart::Term => ("restart.term", LowerTerm { own, theirs }),
            ReplicaPart::Role => self.role_reason(),
            ReplicaPart::Reply => self.reply_reason(),
            ReplicaPart::Log | ReplicaPart::CommitIndex if self.raft.reply == Some(false) => {
                (self.reply_reason().0, Rejected)
            }
            ReplicaPart::Log => self.log_reason(),
            _ if self.is_old_reply() => ("reply.fresh", OldReply { own, theirs: self.case.rpc.term }),
            ReplicaPart::MatchIndex if is_success && self.case.rpc.covered() < index => {
                ("elected.match", LateSuccess { index, covered: self.case.rpc.covered() })
            }
            ReplicaPart::MatchIndex if is_success => ("reply.match", Covered { index }),
            ReplicaPart::MatchIndex => ("elected.match", MatchStays { index }),
            ReplicaPart::NextIndex if is_success => ("reply.match", NextAfterMatch { index }),
            ReplicaPart::NextIndex => ("reply.backUp", BacksUp { index: self.before.next_index }),
            ReplicaPart::CommitIndex if self.case.rpc.reply.is_some() => self.leader_commit_reason(),
            ReplicaPart::CommitIndex => self.follower_commit_reason(),
        }
    }

    fn role_reason(&self) -> Reason {
        let Self { case, before, hers, raft, .. } = self;
        let (own, theirs) = (before.term, case.rpc.arriving_term());

        if raft.role != before.role {
            return match raft.role {
                Role::Leader => {
                    ("tally.wins", Majority { votes: case.own().votes() + 1, size: case.cluster.size })
                }
                _ if theirs > own => ("newer.stepsDown", StepsDown { own, theirs }),
                _ => ("candidate.yields", Yields { term: own }),
            };
        }
        if case.rpc.kind() == Kind::VoteReply && hers.role != Role::Follower {
            return self.tally_reason();
        }

        // The line that she used without its condition.
        let line = match hers.role {
            Role::Follower => "newer.stepsDown",
            Role::Candidate => "timeout.stands",
            Role::Leader => "tally.wins",
        };
        (line, KeepsRole { role: raft.role })
    }

    /// Why a reply leaves her a candidate.
    fn tally_reason(&self) -> Reason {
        let (own, rpc, size) = (self.case.own(), &self.case.rpc, self.case.cluster.size);
        let votes = own.votes();

        if self.is_old_reply() {
            ("tally.fresh", OldVote { own: own.term, theirs: rpc.term })
        } else if !rpc.is_accepted() {
            ("tally.wins", RefusedVote { votes, size })
        } else if own.has_vote_of(rpc.sender()) {
            ("tally.wins", DuplicateVote { votes, size })
        } else {
            ("tally.wins", TooFewVotes { votes: votes + 1, size })
        }
    }

    fn reply_reason(&self) -> Reason {
        let (rpc, log) = (&self.case.rpc, &self.before.log);
        let (term, index) = (rpc.term, rpc.log_index);
        let vote = self.case.cluster.vote_of(rpc.to).filter(|_| term == self.before.term);
        let refusal = self.trace.refusal().map(|decision| decision.line);

        let (line, fact) = match (refusal, vote) {
            (Some(line @ (Line::VoteFresh | Line::AppendFresh)), _) => {
                (line, StaleRequest { own: self.before.term, theirs: term })
            }
            (Some(Line::VoteFree), Some(candidate)) => (Line::VoteFree, VotedForOther { candidate, term }),
            (Some(Line::AppendMatches), _) if index > log.last_index() => {
                (Line::AppendMatches, NoEntry { index, last: log.last_index() })
            }
            (Some(Line::AppendMatches), _) => {
                (Line::AppendMatches, OtherTerm { index, own: log.term(index), theirs: rpc.log_term })
            }
            _ if self.case.idea.has_logs() && rpc.kind() == Kind::RequestVote => {
                (Line::VoteUpToDate, self.compared_logs())
            }
            _ if self.case.idea.has_logs() => (Line::AppendMatches, Matches { index }),
            _ if rpc.kind() == Kind::AppendEntries => (Line::AppendFresh, Heartbeat { term }),
            (_, Some(candidate)) => (Line::VoteFree, SameCandidate { candidate, term }),
            (_, None) => (Line::VoteFree, FreeVote { term }),
        };
        (line.name(), fact)
    }

    fn compared_logs(&self) -> ReplicaFact {
        let (rpc, log) = (&self.case.rpc, &self.before.log);
        let is_granted = self.raft.reply == Some(true);
        if rpc.log_term == log.last_term() {
            let (own, theirs) = (log.last_index(), rpc.log_index);
            if is_granted { LongEnough { own, theirs } } else { ShorterLog { own, theirs } }
        } else {
            let (own, theirs) = (log.last_term(), rpc.log_term);
            if is_granted { LaterLastTerm { own, theirs } } else { EarlierLastTerm { own, theirs } }
        }
    }

    fn log_reason(&self) -> Reason {
        let (before, hers, raft) = (&self.before.log, &self.hers.log, &self.raft.log);
        let (she_keeps, raft_keeps) = (before.shared_with(hers), before.shared_with(raft));
        let (first_new, covered) = (raft_keeps + 1, self.case.rpc.covered());
        let has_conflict = raft_keeps < before.last_index();

        if she_keeps < raft_keeps {
            ("append.truncates", NoConflict { index: she_keeps + 1 })
        } else if has_conflict && (she_keeps > raft_keeps || hers == raft) {
            let (own, theirs) = (before.term(first_new), raft.term(first_new));
            ("append.truncates", Conflict { index: first_new, own, theirs })
        } else if hers == raft && covered < raft_keeps {
            ("append.truncates", NoConflict { index: covered + 1 })
        } else if first_new <= raft.last_index() {
            ("append.adds", Adds { first: first_new, last: raft.last_index() })
        } else {
            ("append.adds", AddsNothing)
        }
    }

    fn follower_commit_reason(&self) -> Reason {
        let (index, leader_commit) = (self.raft.commit_index, self.case.rpc.leader_commit);
        if leader_commit <= self.before.commit_index {
            return ("append.commit", CommitStays { index });
        }
        ("append.commit", FollowerCommit { index, leader_commit, covered: self.case.rpc.covered() })
    }

    fn leader_commit_reason(&self) -> Reason {
        let Self { case, before, hers, raft, .. } = self;
        let (commit_index, size) = (raft.commit_index, case.cluster.size);
        let copies_of = |index| {
            let others = case.cluster.holders(case.rpc.from, index).filter(|&one| one != case.rpc.to);
            others.count() + usize::from(raft.match_index >= index)
        };

        // The entry that she committed too early, or else the one that tempts her to.
        let tempting = if hers.commit_index == commit_index { raft.match_index } else { hers.commit_index };
        let index = tempting.min(before.log.last_index());

        let lacks_copies = index > commit_index && 2 * copies_of(index) <= size;
        let fact = if lacks_copies && commit_index > before.commit_index {
            CommitsFewer { commit_index, index, copies: copies_of(index), size }
        } else if lacks_copies {
            TooFewCopies { commit_index, index, copies: copies_of(index), size }
        } else if index > commit_index {
            EarlierTerm { commit_index, index, term: before.log.term(index) }
        } else if commit_index > before.commit_index {
            Commits { index: commit_index, copies: copies_of(commit_index), size }
        } else {
            CommitStays { index: commit_index }
        };
        ("leader.commits", fact)
    }
}
