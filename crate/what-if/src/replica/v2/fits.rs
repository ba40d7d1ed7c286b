//! Which messages belong to a branch. This reads only what the learner sees.
//!
//! One right answer passes a branch, so a wrong rule must fail on every case of some branch. That is why each branch
//! also fixes details such as the role or a boundary. `../tests/wrong_rafts.rs` has the rules that they catch.

use std::cmp::Ordering::{Equal, Greater, Less};

use crate::model::state::WhatIfRole::{Candidate, Follower, Leader};
use crate::model::state::{Replica, Rpc, id};

use super::super::case::Kind;
use super::branch::ReplicaBranch::{self as Branch, *};

/// Whether `rpc`, which is about to arrive at `own`, is a case of the branch.
pub fn fits(branch: Branch, own: &Replica, rpc: &Rpc, size: usize) -> bool {
    match rpc.kind() {
        kind if kind != branch.kind() => false,
        Kind::RequestVote if branch.idea().has_logs() => fits_compared_logs(branch, own, rpc),
        Kind::RequestVote => fits_request_vote(branch, own, rpc),
        Kind::VoteReply => fits_vote_reply(branch, own, rpc, size),
        Kind::AppendEntries => fits_append_entries(branch, own, rpc),
        Kind::AppendReply => fits_append_reply(branch, own, rpc, size),
    }
}

const fn has_voted_for_other(own: &Replica, rpc: &Rpc) -> bool {
    own.voted_for != 0 && own.voted_for != id(rpc.from)
}

fn fits_request_vote(branch: Branch, own: &Replica, rpc: &Rpc) -> bool {
    match (branch, own.role, rpc.term.cmp(&own.term)) {
        (VotedForOther, Follower, Equal) => has_voted_for_other(own, rpc),
        (SameCandidate, Follower, Equal) => own.voted_for == id(rpc.from),
        // Her vote is free, so only the term can refuse.
        (StaleCandidate, Follower, Less) => own.voted_for == 0 && rpc.term == own.term - 1,
        (RivalCandidate, Candidate, Equal) | (HigherTermRequest, Leader, Greater) => true,
        _ => false,
    }
}

/// Her vote is always free, so only the logs decide.
fn fits_compared_logs(branch: Branch, own: &Replica, rpc: &Rpc) -> bool {
    let (last_term, last) = (own.log.last_term(), own.log.last_index());
    if last == 0 || rpc.log_index == 0 {
        return false;
    }

    let is_new_term_for = |role| rpc.term > own.term && own.role == role;
    let is_free_in_own_term = rpc.term == own.term && own.voted_for == 0;

    match (branch, rpc.log_term.cmp(&last_term), rpc.log_index.cmp(&last)) {
        (LowerAndShorter, Less, Less) | (EqualAndLonger, Equal, Greater) => is_free_in_own_term,
        (LowerAndAsLong, Less, Equal) => is_new_term_for(Leader),
        (LowerAndLonger, Less, Greater)
        | (HigherAndShorter, Greater, Less)
        | (HigherAndLonger, Greater, Greater) => is_new_term_for(Follower),
        // The candidate lacks only one entry, which she does not know to be committed.
        (EqualAndShorter, Equal, Less) => {
            is_new_term_for(Candidate) && rpc.log_index == last - 1 && own.commit_index < last
        }
        // Neither her old vote nor her currentTerm may stand in the way.
        (EqualAndAsLong, Equal, Equal) => {
            is_new_term_for(Follower) && has_voted_for_other(own, rpc) && last_term < own.term
        }
        (HigherAndAsLong, Greater, Equal) => is_new_term_for(Candidate),
        _ => false,
    }
}

fn fits_vote_reply(branch: Branch, own: &Replica, rpc: &Rpc, size: usize) -> bool {
    // Term 1 would tell her that no vote can be stale.
    if own.role != Candidate || own.term == 1 {
        return false;
    }

    let is_counted = own.has_vote_of(rpc.to);
    let lacks_one_vote = own.votes() as usize == size / 2;

    match (branch, rpc.is_accepted(), rpc.arriving_term().cmp(&own.term)) {
        (StaleVote, true, Less) => !is_counted && lacks_one_vote,
        _ if rpc.term != own.term => false,
        (WinningVote, true, Equal) | (RefusedVote, false, Equal) => !is_counted && lacks_one_vote,
        (TooFewVotes, true, Equal) => !is_counted && !lacks_one_vote,
        (DuplicateVote, true, Equal) => is_counted && lacks_one_vote,
        (HigherTermRefusal, false, Greater) => true,
        _ => false,
    }
}

fn fits_append_entries(branch: Branch, own: &Replica, rpc: &Rpc) -> bool {
    let (previous, carried, last) = (rpc.log_index, rpc.entries.last_index(), own.log.last_index());
    let previous_term = own.log.term(previous);
    let matches = previous_term == rpc.log_term;

    match (branch, own.role, rpc.term.cmp(&own.term)) {
        (RivalHasWon, Candidate, Equal) => true,
        _ if last == 0 => false,
        // Only the term speaks against these entries.
        (StaleLeader, Candidate, Less) => matches && rpc.covered() > last && rpc.term == own.term - 1,
        // Her log is one entry too short, and ends in the term that the leader asks for.
        (PreviousMissing, Follower, Greater) => {
            previous == last + 1 && own.log.last_term() == rpc.log_term && carried > 0
        }
        // Her entry's term is the higher one here, and the lower one in the next branch.
        (PreviousDiffers, Leader, Greater) => previous == 1 && previous_term > rpc.log_term && carried == 0,
        (RejectedCommit, Candidate, Equal) => {
            let could_commit = rpc.leader_commit >= previous;
            previous <= last && previous_term < rpc.log_term && carried > 0 && could_commit
        }
        (_, _, Equal | Greater) => matches && fits_accepted_entries(branch, own, rpc),
        _ => false,
    }
}

fn fits_accepted_entries(branch: Branch, own: &Replica, rpc: &Rpc) -> bool {
    let (previous, carried, covered) = (rpc.log_index, rpc.entries.last_index(), rpc.covered());
    let (last, leader_commit) = (own.log.last_index(), rpc.leader_commit);

    let known = rpc.entries_known_to(own);
    let has_news = known < carried;
    let has_conflict = has_news && previous + known < last;

    // Figure 2 commits up to the "last new entry". Readers disagree about that if it would lower commitIndex, or if
    // a heartbeat would raise it to an entry before her last.
    let commits = leader_commit > own.commit_index;
    let is_unclear_heartbeat = carried == 0 && own.commit_index < previous && previous < last;
    if commits && (covered < own.commit_index || is_unclear_heartbeat) {
        return false;
    }

    match (branch, own.role) {
        // She follows a leader that she did not vote for.
        (NewEntries, Follower) => {
            let is_from_other = rpc.term == own.term && own.voted_for != id(rpc.from);
            previous == last && carried > 1 && rpc.log_term < rpc.term && is_from_other
        }
        // The conflict is not at the first entry, and overwriting would leave some of hers behind.
        (Conflict, Follower) => {
            let is_hers_newer = own.log.term(known + 1) > rpc.entries.term(known + 1);
            previous == 0 && has_conflict && known > 0 && covered < last && is_hers_newer
        }
        // Her last entry is not from the previous entry's term.
        (LateHeartbeat, Follower) => {
            let is_late = carried == 0 && previous + 1 < last && own.log.last_term() == rpc.term;
            is_late && previous > 0 && rpc.log_term < rpc.term
        }
        (LateEntries, Follower) => {
            let is_late = carried > 0 && !has_news && own.log.term(covered + 1) == rpc.term;
            is_late && previous == 0
        }

        // She has the first entry already, and the leader has committed more than it sends.
        (CommitNewEntries, Follower) => known > 0 && !has_conflict && has_news && covered < leader_commit,
        // Only a leader has to wait for an entry of the current term.
        (CommitByHeartbeat, Follower) => {
            carried == 0
                && commits
                && leader_commit < last
                && previous == last
                && own.log.term(leader_commit) < rpc.term
        }
        // The heartbeat covers only what she has committed already.
        (CommitOnlyCovered, Follower) => {
            let has_leftover = covered < last && own.log.term(covered + 1) < rpc.term;
            carried == 0 && previous > 0 && has_leftover && commits
        }
        // Here the conflict is between the request's first entry and her last.
        (LowerLeaderCommit, Follower) => {
            let is_new_leader_behind = rpc.term > own.term && leader_commit < own.commit_index;
            let is_hers_older = own.log.last_term() < rpc.entries.term(1);
            is_new_leader_behind && has_conflict && previous == last - 1 && is_hers_older
        }
        _ => false,
    }
}

fn fits_append_reply(branch: Branch, own: &Replica, rpc: &Rpc, size: usize) -> bool {
    let is_current = rpc.term == own.term;
    if own.role != Leader {
        return false;
    }
    if rpc.arriving_term() > own.term {
        return branch == HigherTermRejection && is_current;
    }

    let (previous, carried, covered) = (rpc.log_index, rpc.entries.last_index(), rpc.covered());
    let (last, matched) = (own.log.last_index(), own.match_index[rpc.to]);
    let is_own = |index| own.log.term(index) == own.term;

    let mut match_index = own.match_index;
    match_index[rpc.from] = last;
    if is_current && rpc.is_accepted() {
        match_index[rpc.to] = matched.max(covered);
    }
    let copies = |index| match_index[..size].iter().filter(|&&one| one >= index).count();
    let on_majority = (own.commit_index + 1..=last).rev().find(|&index| 2 * copies(index) > size);

    // Only chapter 8 teaches why such an entry is not committed.
    if on_majority.is_some_and(|index| !is_own(index)) != (branch == OldEntryOnMajority) {
        return false;
    }

    match (branch, rpc.is_accepted()) {
        (StaleSuccess, true) => !is_current && carried > 0 && matched < covered && covered <= last,
        // A late rejection has more than one fair answer, because nextIndex is only a guess.
        _ if !is_current => false,
        (Rejection, false) => {
            previous > 1 && previous + 1 == own.next_index[rpc.to] && matched == 0 && carried == 0
        }
        // The sender's last entry is on two of five replicas.
        (LateSuccess, true) => {
            carried > 0 && covered < matched && matched < last && is_own(matched) && copies(matched) == 2
        }
        _ if covered <= matched => false,
        // Three of four replicas have one entry, exactly half have a later one, and only she has the last.
        (Success, true) => {
            let commits_some = on_majority.is_some_and(|index| copies(index) == 3);
            let is_next_batch = previous > 0 && previous + 1 == own.next_index[rpc.to] && carried > 1;
            commits_some && copies(covered) == 2 && is_next_batch && covered < last
        }
        (OldEntryOnMajority, true) => {
            // §5.4.2 allows a leader to commit an old entry that every replica has.
            let is_disputed = copies(own.commit_index + 1) == size;
            on_majority == Some(covered) && is_own(last) && !is_disputed
        }
        (OwnEntryOnMajority, true) => {
            on_majority == Some(covered) && !is_own(own.commit_index + 1) && covered == last
        }
        _ => false,
    }
}
