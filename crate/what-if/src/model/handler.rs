//! Evaluates the rules for the replica that handles a move, and records their decisions.

use crate::rules::Rules;
use crate::rules::expression::{Values, Variable};
use crate::rules::lines::Line;

use super::state::{Cluster, HIGHEST_VALUE, Replica, Rpc, WhatIfRpcName, id};

/// Why a move cannot be played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Impossible {
    Down(usize),
    IsLeader(usize),
    IsFollower(usize),
    NotLeader(usize),
    StartsNoElection(usize),
    NothingHeld,
    AlreadyLost,
    LogFull,
    TermTooHigh,
}

/// One evaluation of a line, beside what Raft's line gives in the same state.
#[derive(Clone, Copy, Debug)]
pub struct Decision {
    pub line: Line,
    pub replica: usize,
    pub value: i32,
    pub raft: i32,
    pub is_changed: bool,
    pub values: Values,
}

/// What happened in one move.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    pub decisions: Vec<Decision>,
    pub rpc: Option<Rpc>,
    pub impossible: Option<Impossible>,
}

impl Trace {
    pub fn of(&self, lines: &[Line]) -> impl Iterator<Item = &Decision> {
        self.decisions.iter().filter(|decision| lines.contains(&decision.line))
    }

    /// The decisions that made this move go differently than in Raft.
    pub fn differences(&self) -> impl Iterator<Item = &Decision> {
        const VOTE: &[Line] = &[Line::VoteFresh, Line::VoteFree, Line::VoteUpToDate];

        // Which condition denies a vote makes no difference.
        let both_deny = self.of(VOTE).any(|one| one.value == 0) && self.of(VOTE).any(|one| one.raft == 0);
        let others = self
            .decisions
            .iter()
            .filter(move |one| one.line != Line::LeaderCommits && !(both_deny && VOTE.contains(&one.line)));

        // Committing an entry commits those before it, so only the highest N matters.
        let highest_commit =
            self.of(&[Line::LeaderCommits]).filter(|one| one.value != 0 || one.raft != 0).last();
        others.chain(highest_commit).filter(|one| one.value != one.raft)
    }

    /// The first condition that made the receiver deny or reject the request.
    pub fn refusal(&self) -> Option<&Decision> {
        use Line::{AppendFresh, AppendMatches, VoteFree, VoteFresh, VoteUpToDate};
        self.of(&[VoteFresh, VoteFree, VoteUpToDate, AppendFresh, AppendMatches]).find(|one| one.value == 0)
    }
}

pub(super) struct Handler<'a> {
    pub cluster: &'a mut Cluster,
    /// The replica that acts.
    pub me: usize,
    pub values: Values,
    rules: &'a Rules,
    trace: Option<&'a mut Trace>,
}

impl<'a> Handler<'a> {
    #[inline]
    pub fn new(cluster: &'a mut Cluster, rules: &'a Rules, trace: Option<&'a mut Trace>) -> Self {
        Self { cluster, me: 0, values: Values::default(), rules, trace }
    }

    /// Lets a running replica act next.
    #[inline]
    pub fn at(&mut self, replica: usize) -> Result<&mut Self, Impossible> {
        self.me = replica;
        if self.own().is_down { Err(Impossible::Down(replica)) } else { Ok(self) }
    }

    #[inline(always)]
    pub fn own(&mut self) -> &mut Replica {
        &mut self.cluster.replicas[self.me]
    }

    #[inline]
    pub fn holds(&mut self, line: Line) -> bool {
        self.number(line) != 0
    }

    #[inline]
    pub fn number(&mut self, line: Line) -> i32 {
        self.number_within(line, 0, HIGHEST_VALUE)
    }

    pub fn number_within(&mut self, line: Line, min: i32, max: i32) -> i32 {
        let (own, values) = (&self.cluster.replicas[self.me], &mut self.values);
        values.set(Variable::Size, self.cluster.size as i32);
        values.set(Variable::Me, id(self.me));
        values.set(Variable::Role, own.role as i32);
        values.set(Variable::CurrentTerm, own.term);
        values.set(Variable::VotedFor, own.voted_for);
        values.set(Variable::CommitIndex, own.commit_index);
        values.set(Variable::LastIndex, own.log.last_index());
        values.set(Variable::LastTerm, own.log.last_term());

        let rule = self.rules.get(line);
        let log = |index| own.log.term(index);
        let raft = rule.raft.value(values, &log).max(min).min(max);
        let value = match &rule.changed {
            Some((changed, _)) => {
                let value = changed.value(values, &log).max(min).min(max);
                rule.coverage.record(values, &log, value != raft);
                value
            }
            None => raft,
        };
        self.cluster.has_diverged |= value != raft;
        if let Some(trace) = &mut self.trace {
            let is_changed = rule.changed.is_some();
            trace.decisions.push(Decision {
                line,
                replica: self.me,
                value,
                raft,
                is_changed,
                values: *values,
            });
        }
        value
    }

    /// Makes a request's fields available. The parser keeps each line to those that it may read.
    pub fn read_fields(&mut self, rpc: &Rpc) {
        self.values.set(Variable::SentTerm, rpc.term);
        if rpc.name == WhatIfRpcName::RequestVote {
            self.values.set(Variable::LastLogIndex, rpc.log_index);
            self.values.set(Variable::LastLogTerm, rpc.log_term);
        }
        self.values.set(Variable::PrevLogIndex, rpc.log_index);
        self.values.set(Variable::PrevLogTerm, rpc.log_term);
        self.values.set(Variable::Entries, rpc.entries.last_index());
        self.values.set(Variable::LeaderCommit, rpc.leader_commit);
    }

    pub fn read_progress(&mut self, follower: usize) {
        let own = &self.cluster.replicas[self.me];
        self.values.set(Variable::NextIndex, own.next_index[follower]);
        self.values.set(Variable::MatchIndex, own.match_index[follower]);
    }

    #[inline]
    pub fn record(&mut self, rpc: &Rpc) {
        if let Some(trace) = &mut self.trace {
            trace.rpc = Some(*rpc);
        }
    }
}
