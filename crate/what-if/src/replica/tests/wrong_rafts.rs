//! A learner who follows one of these wrong rules does not earn its chapter's mark.
//!
//! A mark needs a right answer for every branch of the chapter, which `web/tests/unit/lessons/replica.test.ts` checks over 100
//! cases. So each wrong Raft must fail one of those branches with every seed. To try another, add a row to a table.

use super::super::answer::AnswerOutcome;
use super::super::case::Kind::{AppendEntries, AppendReply, RequestVote, VoteReply};
use super::branches::BRANCHES;
use super::*;

/// The chapter that catches it, and a changed line of "What if?".
const CHANGED_LINES: &[(u8, &str)] = &[
    (4, "newer.adopts = false"),
    (4, "newer.adopts = message != requestVote"),
    (4, "newer.adopts = message != voteReply"),
    (4, "newer.adopts = message != appendReply"),
    (4, "newer.first = false"),
    (4, "newer.stepsDown = role != leader"),
    (4, "newer.stepsDown = role != candidate"),
    (4, "newer.vote = votedFor"),
    (4, "vote.fresh = true"),
    (4, "vote.fresh = term >= currentTerm - 1"),
    (4, "vote.fresh = term > termBefore"),
    (4, "vote.fresh = term == termBefore"),
    (4, "vote.free = true"),
    (4, "vote.free = votedFor == none"),
    (4, "vote.free = votedFor == from"),
    (4, "vote.free = role == follower"),
    (4, "vote.free = votedFor == none or votedFor == from or votedFor == me"),
    (4, "tally.fresh = true"),
    (4, "tally.wins = votes >= 2"),
    (4, "tally.wins = 2 * votes >= n"),
    (4, "tally.wins = 2 * (votes - 1) > n"),
    (4, "tally.wins = votes == n"),
    (4, "append.fresh = term > termBefore"),
    (5, "newer.adopts = message != appendEntries"),
    (5, "newer.adopts = role != follower"),
    (5, "newer.stepsDown = message != appendEntries"),
    (5, "append.fresh = true"),
    (5, "append.fresh = term >= currentTerm or role == follower"),
    (5, "append.fresh = term > termBefore or term == termBefore and votedFor == from"),
    (5, "append.matches = true"),
    (5, "append.matches = prevLogIndex <= lastIndex"),
    (5, "append.matches = prevLogIndex > lastIndex or log(prevLogIndex) == prevLogTerm"),
    (5, "append.matches = prevLogIndex == lastIndex + 1 or log(prevLogIndex) == prevLogTerm"),
    (5, "append.matches = log(min(prevLogIndex, lastIndex)) == prevLogTerm"),
    (5, "append.matches = log(prevLogIndex) >= prevLogTerm"),
    (5, "append.matches = log(prevLogIndex) == term"),
    (5, "append.matches = entries == 0 or log(prevLogIndex) == prevLogTerm"),
    (5, "append.matches = prevLogIndex <= 1 or log(prevLogIndex) == prevLogTerm"),
    (5, "append.matches = prevLogIndex > 0 and log(prevLogIndex) == prevLogTerm"),
    (5, "append.matches = prevLogIndex < lastIndex and log(prevLogIndex) == prevLogTerm"),
    (5, "append.matches = prevLogIndex == lastIndex and lastTerm == prevLogTerm"),
    (5, "append.matches = prevLogIndex == 0 or prevLogIndex <= lastIndex and lastTerm == prevLogTerm"),
    (5, "append.truncates = true"),
    (5, "append.truncates = false"),
    (5, "append.truncates = entries > 0"),
    (5, "append.truncates = conflict or entries == 0"),
    (5, "append.truncates = conflict or prevLogIndex == 0"),
    // willemt/raft#37
    (5, "append.truncates = conflict or entries == 0 and prevLogIndex > 0 and prevLogIndex + 1 < lastIndex"),
    (6, "append.fresh = term == termBefore"),
    (6, "append.matches = prevLogIndex <= lastIndex and log(prevLogIndex) <= prevLogTerm"),
    (6, "append.commit = commitIndex"),
    (6, "append.commit = max(commitIndex, leaderCommit)"),
    (6, "append.commit = max(commitIndex, min(leaderCommit, lastIndex))"),
    (6, "append.commit = max(commitIndex, min(leaderCommit, prevLogIndex))"),
    (6, "append.commit = max(commitIndex, prevLogIndex + entries)"),
    (6, "append.commit = min(leaderCommit, prevLogIndex + entries)"),
    (6, "reply.fresh = true"),
    (6, "reply.match = lastIndex"),
    (6, "reply.match = prevLogIndex + entries"),
    (6, "reply.match = matchIndex + entries"),
    (6, "reply.match = nextIndex - 1 + entries"),
    (6, "reply.match = max(matchIndex, entries)"),
    (6, "reply.match = max(matchIndex, prevLogIndex)"),
    (6, "reply.match = max(matchIndex, prevLogIndex + entries + 1)"),
    (6, "reply.match = max(matchIndex, prevLogIndex + 1)"),
    (6, "reply.backUp = nextIndex"),
    (6, "reply.backUp = nextIndex - entries"),
    (6, "leader.commits = log(N) == currentTerm"),
    (6, "leader.commits = copies >= 2 and log(N) == currentTerm"),
    (6, "leader.commits = 2 * copies >= n and log(N) == currentTerm"),
    (6, "leader.commits = 2 * copies + 1 == n or 2 * copies > n"),
    (6, "leader.commits = 2 * (copies - 1) > n and log(N) == currentTerm"),
    (6, "leader.commits = copies == n and log(N) == currentTerm"),
    (6, "leader.commits = 2 * copies > n and N == lastIndex"),
    (7, "vote.upToDate = true"),
    (7, "vote.upToDate = lastLogIndex >= lastIndex"),
    (7, "vote.upToDate = lastLogTerm >= lastTerm"),
    (7, "vote.upToDate = lastLogTerm >= lastTerm and lastLogIndex >= lastIndex"),
    (7, "vote.upToDate = lastLogTerm > lastTerm or lastLogIndex >= lastIndex"),
    (7, "vote.upToDate = lastLogTerm > lastTerm or lastLogTerm == lastTerm and lastLogIndex > lastIndex"),
    (7, "vote.upToDate = lastLogTerm > lastTerm or lastLogTerm == lastTerm and lastLogIndex == lastIndex"),
    (7, "vote.upToDate = lastLogTerm > lastTerm or lastLogTerm == lastTerm and lastLogIndex >= commitIndex"),
    (7, "vote.upToDate = lastLogTerm < lastTerm or lastLogTerm == lastTerm and lastLogIndex >= lastIndex"),
    (7, "vote.upToDate = term > lastTerm or term == lastTerm and lastLogIndex >= lastIndex"),
    (7, "vote.upToDate = lastLogTerm >= termBefore and lastLogIndex >= lastIndex or lastLogTerm > lastTerm"),
    // markwylde/liferaft#6
    (7, "vote.upToDate = lastLogTerm >= lastTerm or lastLogIndex >= lastIndex"),
    (8, "leader.commits = 2 * copies > n"),
    (8, "leader.commits = 2 * copies > n and lastTerm == currentTerm"),
    (8, "leader.commits = 2 * copies > n and log(commitIndex + 1) == currentTerm"),
    (8, "leader.commits = 2 * copies > n + 1 and log(N) == currentTerm"),
];

/// Turns Raft's outcome into the wrong Raft's.
type Mistake = fn(&Case, &mut AnswerOutcome);

/// The wrong Rafts that no line can express: the chapter, the message that they misread, and how.
const MISTAKES: &[(u8, Kind, &str, Mistake)] = &[
    (4, RequestVote, "adopts a lower term", |case, hers| hers.term = case.rpc.term),
    (4, RequestVote, "steps down for an equal term", |_, hers| hers.role = Follower),
    (4, AppendEntries, "stays a candidate", |case, hers| hers.role = case.own().role),
    (4, VoteReply, "gives up after one refusal", |case, hers| {
        if !case.rpc.is_accepted() {
            hers.role = Follower;
        }
    }),
    (4, VoteReply, "counts a refusal", |case, hers| {
        if !case.rpc.is_accepted() && wins_with_one_more(case) {
            hers.role = Leader;
        }
    }),
    (4, VoteReply, "counts a vote twice", |case, hers| {
        if case.rpc.is_accepted() && wins_with_one_more(case) {
            hers.role = Leader;
        }
    }),
    (5, AppendEntries, "steps down for a stale leader", |_, hers| hers.role = Follower),
    (5, AppendEntries, "keeps its term when it rejects", keeps_term_when_refusing),
    (5, AppendEntries, "rejects a stale request, but appends its entries", |case, hers| {
        hers.log = case.outcome_under(&Rules::read("append.fresh = true").unwrap()).0.log;
    }),
    (5, AppendEntries, "appends entries that it has", |case, hers| {
        for &entry in &case.rpc.entries.entries()[..case.rpc.entries_known_to(case.own()) as usize] {
            hers.log.push(entry);
        }
    }),
    (5, AppendEntries, "looks only at the first entry", |case, hers| {
        if case.rpc.entries_known_to(case.own()) > 0 {
            hers.log = case.own().log;
        }
    }),
    (5, AppendEntries, "overwrites a conflict, and keeps what follows", |case, hers| {
        for &entry in case.own().log.entries().iter().skip(hers.log.entries().len()) {
            hers.log.push(entry);
        }
    }),
    // Hoverbear/old-raft-rs#99
    (5, AppendEntries, "stores entries under the request's term", |case, hers| {
        let right = hers.log;
        let kept = case.own().log.shared_with(&right);
        hers.log.truncate_after(kept);
        for mut entry in right.entries().iter().copied().skip(kept as usize) {
            entry.term = case.rpc.term as u16;
            hers.log.push(entry);
        }
    }),
    (5, AppendEntries, "keeps a conflicting entry whose term is higher", |case, hers| {
        let log = case.own().log;
        let index = log.shared_with(&hers.log) + 1;
        if log.term(index) > hers.log.term(index) {
            hers.log = log;
        }
    }),
    // atomix/copycat#265, eBay/NuRaft#57
    (6, AppendEntries, "commits unchecked entries on a heartbeat", |case, hers| {
        if hers.reply == Some(true) && case.rpc.entries.last_index() == 0 {
            hers.commit_index = hers.commit_index.max(case.rpc.leader_commit.min(hers.log.last_index()));
        }
    }),
    // apache/ratis#289
    (6, AppendEntries, "commits only entries of the current term", |case, hers| {
        if hers.log.term(hers.commit_index) != hers.term {
            hers.commit_index = case.own().commit_index;
        }
    }),
    (6, AppendEntries, "stays a candidate when it rejects", |case, hers| {
        if hers.reply == Some(false) && case.own().role == Candidate {
            hers.role = Candidate;
        }
    }),
    (6, AppendEntries, "commits although it rejects", |case, hers| {
        if hers.reply == Some(false) {
            hers.commit_index = hers.commit_index.max(case.rpc.leader_commit.min(hers.log.last_index()));
        }
    }),
    (6, AppendEntries, "commits before it appends", |case, hers| {
        hers.commit_index = hers.commit_index.min(case.own().log.last_index());
    }),
    (6, AppendEntries, "commits nothing on a heartbeat", |case, hers| {
        if case.rpc.entries.last_index() == 0 {
            hers.commit_index = case.own().commit_index;
        }
    }),
    (6, AppendReply, "takes matchIndex from nextIndex", |_, hers| hers.match_index = hers.next_index - 1),
    (6, AppendReply, "steps down for any rejection", |case, hers| {
        if !case.rpc.is_accepted() {
            hers.role = Follower;
        }
    }),
    (6, AppendReply, "tries to commit only the index that was confirmed", |case, hers| {
        if hers.commit_index != hers.match_index {
            hers.commit_index = case.own().commit_index;
        }
    }),
    (7, RequestVote, "keeps its term when it refuses", keeps_term_when_refusing),
    (7, RequestVote, "steps down only when it votes", |case, hers| {
        if hers.reply == Some(false) {
            hers.role = case.own().role;
        }
    }),
    (7, RequestVote, "votes again if the second log is up to date", |case, hers| {
        if case.view().log.is_some() {
            *hers = case.outcome_under(&Rules::read("vote.free = true").unwrap()).0;
        }
    }),
    (7, RequestVote, "compares logs only in a new term", |case, hers| {
        if case.rpc.term == case.own().term {
            hers.reply = Some(true);
        }
    }),
    (7, RequestVote, "votes for the shorter log if the last terms differ", |case, hers| {
        if case.rpc.log_term != hers.log.last_term() {
            hers.reply = Some(case.rpc.log_index < hers.log.last_index());
        }
    }),
];

fn wins_with_one_more(case: &Case) -> bool {
    case.rpc.arriving_term() == case.own().term && 2 * (case.own().votes() as usize + 1) > case.cluster.size
}

fn keeps_term_when_refusing(case: &Case, hers: &mut AnswerOutcome) {
    if hers.reply == Some(false) {
        hers.term = case.own().term;
    }
}

fn is_always_caught(chapter: u8, outcome_in: impl Fn(&Case) -> AnswerOutcome) -> bool {
    let raft = Rules::raft();
    let is_wrong = |case: &Case| !Comparison::new(&raft, case, outcome_in(case)).verdict().is_right;
    BRANCHES.iter().any(|(branch, cases)| branch.idea().chapter() == chapter && cases.iter().all(is_wrong))
}

#[test]
fn every_wrong_raft_fails_a_branch_of_its_chapter_with_all_100_seeds() {
    let raft = Rules::raft();
    let mut escaped = Vec::new();

    for &(chapter, change) in CHANGED_LINES {
        let rules = Rules::read(change).unwrap_or_else(|bad| panic!("{change}: {bad}"));
        if !is_always_caught(chapter, |case| case.outcome_under(&rules).0) {
            escaped.push(change);
        }
    }

    for &(chapter, kind, name, mistake) in MISTAKES {
        let outcome_in = |case: &Case| {
            let mut outcome = case.outcome_under(&raft).0;
            if case.rpc.kind() == kind {
                mistake(case, &mut outcome);
            }
            outcome
        };
        if !is_always_caught(chapter, outcome_in) {
            escaped.push(name);
        }
    }
    assert!(escaped.is_empty(), "these can earn their chapter's mark: {escaped:#?}");
}
