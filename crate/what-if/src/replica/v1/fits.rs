//! Which messages are an idea's trap, and which its twin. This reads only what the learner sees.

use crate::model::state::WhatIfRole::{Candidate, Follower, Leader};
use crate::model::state::{Replica, Rpc, id};

use super::super::case::Kind;
use super::super::idea::Idea::{self, *};
use super::Wanted;

pub const fn is_about_reply(idea: Idea) -> bool {
    matches!(idea, EveryVoteCounts | SuccessCoversAll | TwoCopiesSuffice | MajoritySuffices)
}

/// A message that is about to arrive at `own`.
pub struct Arrival<'a> {
    pub own: &'a Replica,
    pub rpc: &'a Rpc,
    pub size: usize,
    /// Some traps and twins have two forms.
    pub is_second_form: bool,
}

impl Arrival<'_> {
    pub fn fits(&self, Wanted { idea, is_trap, .. }: Wanted) -> bool {
        match (self.rpc.kind(), idea) {
            (Kind::RequestVote | Kind::AppendEntries, LeadersStay) => self.fits_leader(is_trap),
            (Kind::RequestVote, _) => self.fits_request_vote(idea, is_trap),
            (Kind::VoteReply, _) => idea == EveryVoteCounts && self.fits_vote(is_trap),
            (Kind::AppendEntries, _) => self.fits_append_entries(idea, is_trap),
            (Kind::AppendReply, _) => self.fits_append_reply(idea, is_trap),
        }
    }

    fn fits_leader(&self, is_trap: bool) -> bool {
        let Self { own, rpc, .. } = *self;
        let is_heartbeat = rpc.kind() == Kind::AppendEntries;
        let has_term = if is_trap { rpc.term > own.term } else { rpc.term < own.term };
        own.role == Leader && has_term && is_heartbeat == self.is_second_form
    }

    fn fits_request_vote(&self, idea: Idea, is_trap: bool) -> bool {
        let Self { own, rpc, .. } = *self;
        if own.role != Follower {
            return false;
        }

        let voted_for_other = own.voted_for != 0 && own.voted_for != id(rpc.from);
        let (own_term, own_index) = (own.log.last_term(), own.log.last_index());
        let only_logs_decide = rpc.term > own.term && rpc.log_index > 0 && own_index > 0;

        match (idea, is_trap) {
            (VoteAgain, true) => rpc.term == own.term && voted_for_other,
            (VoteAgain, false) if self.is_second_form => rpc.term > own.term && voted_for_other,
            (VoteAgain, false) => rpc.term == own.term && own.voted_for == id(rpc.from),
            (IgnoreLogs, true) => only_logs_decide && rpc.log_term == own_term && rpc.log_index < own_index,
            (IgnoreLogs, false) => only_logs_decide && rpc.log_term == own_term && rpc.log_index == own_index,
            (LongerWins, true) => only_logs_decide && rpc.log_term < own_term && rpc.log_index > own_index,
            (LongerWins, false) => only_logs_decide && rpc.log_term > own_term && rpc.log_index < own_index,
            _ => false,
        }
    }

    fn fits_vote(&self, is_trap: bool) -> bool {
        let Self { own, rpc, size, .. } = *self;
        let would_win = own.voters & (1 << rpc.to) == 0 && 2 * (own.votes() + 1) > size as i32;

        // Term 1 would give the twin away, because it has no earlier term.
        own.role == Candidate
            && own.term > 1
            && rpc.is_accepted()
            && would_win
            && (rpc.term < own.term) == is_trap
    }

    fn fits_append_entries(&self, idea: Idea, is_trap: bool) -> bool {
        let Self { own, rpc, .. } = *self;
        let (previous, carried, covered) = (rpc.log_index, rpc.entries.last_index(), rpc.covered());
        let last = own.log.last_index();
        let matches = own.log.term(previous) == rpc.log_term;

        let known = rpc.entries_known_to(own);
        let has_news = known < carried;
        let has_conflict = has_news && previous + known < last;

        // Figure 2 commits up to the "last new entry". Readers disagree about that if the request has no entries,
        // or if it would lower commitIndex.
        let is_disputed =
            rpc.leader_commit > own.commit_index && (carried == 0 || covered < own.commit_index);
        if matches && rpc.term >= own.term && is_disputed {
            return false;
        }

        match (idea, is_trap) {
            (ObeyAnyLeader, true) => {
                let role = if self.is_second_form { Candidate } else { Follower };
                own.role == role && rpc.term < own.term && matches && has_news && last > 0
            }
            (ObeyAnyLeader, false) => {
                own.role == Candidate
                    && rpc.term == own.term
                    && matches
                    && has_news
                    && !has_conflict
                    && last > 0
            }
            _ if own.role != Follower || rpc.term < own.term => false,
            (IndexSuffices, _) if (carried == 0) != self.is_second_form => false,
            (IndexSuffices, true) => previous <= last && !matches,
            _ if !matches => false,
            (IndexSuffices, false) => previous > 0 && previous == last && rpc.log_term < rpc.term,
            (AlwaysCut, true) => carried > 0 && !has_news && own.log.term(covered + 1) == rpc.term,
            (AlwaysCut, false) => has_conflict && previous + known > 0,
            (CommitToLogEnd, true) => {
                let has_leftover = covered < last && own.log.term(covered + 1) < rpc.term;
                !has_news && has_leftover && rpc.leader_commit > covered.max(own.commit_index)
            }
            (CommitToLogEnd, false) => {
                let commits_all = rpc.leader_commit >= covered && covered > own.commit_index;
                last > 0 && covered >= last && !has_conflict && commits_all
            }
            _ => false,
        }
    }

    fn fits_append_reply(&self, idea: Idea, is_trap: bool) -> bool {
        let Self { own, rpc, size, .. } = *self;
        if own.role != Leader || rpc.term != own.term || rpc.arriving_term() != own.term {
            return false;
        }

        let (covered, last) = (rpc.covered(), own.log.last_index());
        let matched = if rpc.is_accepted() { covered } else { own.match_index[rpc.to] };
        let copies = |index| {
            let has_copy =
                |&one: &usize| (if one == rpc.to { matched } else { own.match_index[one] }) >= index;
            1 + (0..size).filter(|&one| one != rpc.from).filter(has_copy).count()
        };
        let is_own = |index| own.log.term(index) == own.term;

        // Raft commits the highest entry on a majority, unless that entry is from an earlier term.
        let on_majority = (own.commit_index + 1..=last).rev().find(|&index| 2 * copies(index) > size);
        let is_held_back = on_majority.is_some_and(|index| !is_own(index));
        if is_held_back != (idea == MajoritySuffices && is_trap) {
            return false;
        }

        // A late rejection, or a late success that confirms nothing new, has more than one fair answer.
        if !rpc.is_accepted() {
            return idea == SuccessCoversAll && !is_trap && rpc.log_index + 1 == own.next_index[rpc.to];
        }
        if covered <= own.match_index[rpc.to] {
            return false;
        }

        let is_uncommitted = covered > own.commit_index;
        match (idea, is_trap) {
            (SuccessCoversAll, true) => rpc.entries.last_index() > 0 && covered < last && is_own(last),
            (TwoCopiesSuffice, true) => is_uncommitted && is_own(covered) && copies(covered) == 2,
            (TwoCopiesSuffice, false) => {
                is_uncommitted && is_own(covered) && copies(covered) == 3 && copies(covered + 1) == 1
            }
            (MajoritySuffices, true) => {
                // §5.4.2 allows a leader to commit an old entry that every replica has.
                let is_disputed = copies(own.commit_index + 1) == size;
                on_majority == Some(covered) && !is_disputed && (self.is_second_form || is_own(last))
            }
            (MajoritySuffices, false) => on_majority == Some(covered) && !is_own(own.commit_index + 1),
            _ => false,
        }
    }
}
