//! Figure 2 of the paper. Each `Line` is a condition or an assignment that a change can replace.
//!
//! Where the figure leaves a choice, a comment starts with "Choice".

use crate::rules::expression::{MessageKind, Variable};
use crate::rules::lines::Line;

use super::handler::{Handler, Impossible};
use super::state::WhatIfRole::{Candidate, Follower, Leader};
use super::state::WhatIfRpcName::{AppendEntries, RequestVote};
use super::state::{Entry, HIGHEST_VALUE, LONGEST_LOG, Log, Loss, MAX_REPLICAS, Replica, Reply, Rpc, id};

/// "State" and "All Servers".
impl Handler<'_> {
    pub fn restart(&mut self) -> Result<(), Impossible> {
        // The log comes first, because the other lines can only read what is left of it.
        let whole_log = self.own().log;
        let last_surviving = self.number_within(Line::RestartLog, 0, whole_log.last_index());
        self.own().log.truncate_after(last_surviving);

        // An impossible move must change nothing.
        let term = self.new_term(Line::RestartTerm).inspect_err(|_| self.own().log = whole_log)?;
        *self.own() = Replica {
            term,
            voted_for: self.number(Line::RestartVote),
            commit_index: self.number(Line::RestartCommit),
            log: self.own().log,
            ..Replica::default()
        };
        self.apply();
        Ok(())
    }

    fn new_term(&mut self, line: Line) -> Result<i32, Impossible> {
        let term = self.number(line);
        if term < HIGHEST_VALUE { Ok(term) } else { Err(Impossible::TermTooHigh) }
    }

    /// Choice: a replica applies an entry as soon as it is committed.
    pub fn apply(&mut self) {
        let cluster = &mut *self.cluster;
        let own = &mut cluster.replicas[self.me];
        while own.last_applied < own.commit_index
            && let Some(entry) = own.log.get(own.last_applied + 1)
        {
            own.last_applied += 1;
            let index = own.last_applied;
            match cluster.applied.get(index) {
                None => {
                    cluster.applied.push(entry);
                    cluster.applied_by[index as usize - 1] = self.me as u8;
                }
                Some(first) if first != entry && cluster.loss.is_none() => {
                    cluster.loss = Some(Loss { index, replica: self.me, entry });
                }
                Some(_) => {}
            }
        }
    }

    /// §5.1. Returns whether the term is still to be adopted once the message has been handled.
    fn see_term(&mut self, kind: MessageKind, sender: usize, term: i32) -> bool {
        let term_before = self.own().term;
        self.values.set(Variable::Message, kind as i32);
        self.values.set(Variable::Sender, id(sender));
        self.values.set(Variable::Term, term);
        self.values.set(Variable::TermBefore, term_before);
        if term <= term_before || !self.holds(Line::NewerAdopts) {
            return false;
        }

        let adopts_first = self.holds(Line::NewerFirst);
        if adopts_first {
            self.adopt(term);
        }
        !adopts_first
    }

    fn adopt(&mut self, term: i32) {
        let voted_for = self.number(Line::NewerVote);
        if self.own().role != Follower && self.holds(Line::NewerStepsDown) {
            self.own().role = Follower;
        }
        self.own().term = term;
        self.own().voted_for = voted_for;
    }

    pub fn on_request(&mut self, rpc: &Rpc) -> Reply {
        let kind = match rpc.name {
            RequestVote => MessageKind::RequestVote,
            AppendEntries => MessageKind::AppendEntries,
        };
        let adopts_afterward = self.see_term(kind, rpc.from, rpc.term);

        let accepted = match rpc.name {
            RequestVote => self.on_request_vote(rpc.from),
            AppendEntries => self.on_append_entries(rpc.log_index, &rpc.entries),
        };
        if adopts_afterward {
            self.adopt(rpc.term);
        }
        Reply { term: self.own().term, accepted }
    }

    /// Choice: a replica knows which request a reply answers, and ignores those of earlier terms.
    pub fn on_reply(&mut self, rpc: &Rpc, reply: Reply) {
        let kind = match rpc.name {
            RequestVote => MessageKind::VoteReply,
            AppendEntries => MessageKind::AppendReply,
        };
        let adopts_afterward = self.see_term(kind, rpc.to, reply.term);

        match (rpc.name, self.own().role) {
            (RequestVote, Candidate) if reply.accepted => self.on_vote(rpc.to),
            (AppendEntries, Leader) => self.on_append_reply(rpc.to, reply.accepted),
            _ => {}
        }
        if adopts_afterward {
            self.adopt(reply.term);
        }
    }
}

/// "RequestVote RPC" and "AppendEntries RPC".
impl Handler<'_> {
    /// Choice: a leader may send fewer entries than the follower lacks.
    pub fn request(&mut self, to: usize, max_entries: Option<u8>) -> Result<Rpc, Impossible> {
        let (from, last_index) = (self.me, self.own().log.last_index());
        let (name, log_index, count) = match self.own().role {
            Follower => return Err(Impossible::IsFollower(from)),
            Candidate => (RequestVote, last_index, 0),
            Leader => {
                let previous = (self.own().next_index[to] - 1).clamp(0, last_index);
                let max = (last_index - previous).min(max_entries.map_or(LONGEST_LOG, i32::from));
                self.read_progress(to);
                (AppendEntries, previous, self.number_within(Line::SendMost, 0, max))
            }
        };
        let own = self.own();
        let mut entries = Log::default();
        for &entry in &own.log.entries()[log_index as usize..(log_index + count) as usize] {
            entries.push(entry);
        }
        let (term, log_term, leader_commit) = (own.term, own.log.term(log_index), own.commit_index);
        Ok(Rpc { name, from, to, term, log_index, log_term, entries, leader_commit, reply: None })
    }

    /// §5.2, §5.4.1.
    fn on_request_vote(&mut self, candidate: usize) -> bool {
        // All three are evaluated, so that a trace tells whether Raft would have granted the vote.
        let granted =
            self.holds(Line::VoteFresh) & self.holds(Line::VoteFree) & self.holds(Line::VoteUpToDate);
        if granted {
            self.own().voted_for = id(candidate);
        }
        self.values.set(Variable::Granted, granted.into());
        self.own().resets_timer |= self.holds(Line::VoteResetsTimer);
        granted
    }

    /// §5.3, with the figure's step numbers.
    fn on_append_entries(&mut self, previous: i32, new: &Log) -> bool {
        // 1. The term.
        if !self.holds(Line::AppendFresh) {
            return false;
        }
        self.own().voted_for = self.number(Line::AppendVote);
        self.own().resets_timer = true;
        // Choice: a leader stays leader if it meets another in its own term, which only a change allows.
        if self.own().role == Candidate {
            self.own().role = Follower;
        }

        // 2. The consistency check.
        if !self.holds(Line::AppendMatches) {
            return false;
        }

        // 3. Conflicting entries.
        let log = &self.own().log;
        let is_known = |&nth: &i32| log.term(previous + nth) == new.term(nth);
        let known = (1..new.last_index() + 1).take_while(is_known).count() as i32;
        let has_more = previous + known < log.last_index();
        self.values.set(Variable::Conflict, (has_more && known < new.last_index()).into());
        if has_more && self.holds(Line::AppendTruncates) {
            self.own().log.truncate_after(previous + known);
        }

        // 4. New entries. Choice: if a changed check would leave a gap, they go to the end of the log.
        let log = &mut self.own().log;
        let present = (log.last_index() - previous).clamp(0, new.last_index());
        for &entry in &new.entries()[present as usize..] {
            log.push(entry);
        }

        // 5. Choice: a late request never lowers commitIndex.
        self.own().commit_index = self.number(Line::AppendCommit);
        self.apply();
        true
    }
}

/// "Followers" and "Candidates" (§5.2).
impl Handler<'_> {
    pub fn time_out(&mut self) -> Result<(), Impossible> {
        let me = self.me;
        if self.own().role == Leader {
            return Err(Impossible::IsLeader(me));
        }
        if !self.holds(Line::TimeoutStands) {
            return Err(Impossible::StartsNoElection(me));
        }
        let (term, voted_for) = (self.new_term(Line::TimeoutTerm)?, self.number(Line::TimeoutVote));
        let own = self.own();
        own.role = Candidate;
        own.term = term;
        own.voted_for = voted_for;
        own.voters = if voted_for == id(me) { 1 << me } else { 0 };
        self.count_votes();
        Ok(())
    }

    fn on_vote(&mut self, voter: usize) {
        if self.holds(Line::TallyFresh) {
            self.own().voters |= 1 << voter;
            self.count_votes();
        }
    }

    fn count_votes(&mut self) {
        let votes = self.own().votes();
        self.values.set(Variable::Votes, votes);
        if self.holds(Line::TallyWins) {
            self.become_leader();
        }
    }
}

/// "Leaders" (§5.3, §5.4.2).
impl Handler<'_> {
    fn become_leader(&mut self) {
        let next_index = self.number(Line::ElectedNext);
        self.values.set(Variable::NextIndex, next_index);
        self.own().next_index = [next_index; MAX_REPLICAS];
        self.own().match_index = [self.number(Line::ElectedMatch); MAX_REPLICAS];
        self.own().role = Leader;
        self.advance_commit();
    }

    pub fn require_leader(&mut self) -> Result<(), Impossible> {
        if self.own().role == Leader { Ok(()) } else { Err(Impossible::NotLeader(self.me)) }
    }

    pub fn write(&mut self) -> Result<(), Impossible> {
        self.append(self.cluster.writes + 1)?;
        self.cluster.writes += 1;
        Ok(())
    }

    pub fn append(&mut self, command: u16) -> Result<(), Impossible> {
        self.require_leader()?;
        if self.own().log.last_index() == LONGEST_LOG {
            return Err(Impossible::LogFull);
        }
        let entry = Entry { term: self.own().term as u16, command };
        self.own().log.push(entry);
        self.advance_commit();
        Ok(())
    }

    /// Choice: nextIndex moves only on a reply, so the leader does not pipeline.
    fn on_append_reply(&mut self, follower: usize, success: bool) {
        self.read_progress(follower);
        if !self.holds(Line::ReplyFresh) {
            return;
        }
        if success {
            let match_index = self.number(Line::ReplyMatch);
            self.own().match_index[follower] = match_index;
            self.own().next_index[follower] = match_index + 1;
            self.advance_commit();
        } else {
            let end = self.own().log.last_index() + 1;
            self.own().next_index[follower] = self.number_within(Line::ReplyBackUp, 1, end);
        }
    }

    /// Choice: the leader tries each N in ascending order, after its election, a write or a success.
    fn advance_commit(&mut self) {
        for index in self.own().commit_index + 1..self.own().log.last_index() + 1 {
            let copies = self.cluster.holders(self.me, index).count() as i32;
            if self.commits(index, copies) {
                self.own().commit_index = index;
            }
        }
        self.apply();
    }

    pub fn commits(&mut self, index: i32, copies: i32) -> bool {
        self.values.set(Variable::N, index);
        self.values.set(Variable::Copies, copies);
        self.holds(Line::LeaderCommits)
    }
}
