//! The model of Raft that the solver works with: one step is a whole term.
//!
//! A replica ignores messages from older terms, so every run can be reordered into one in which the terms follow each
//! other. In each term a majority elects at most one leader, the leader appends entries, and each follower takes some
//! prefix of the leader's log.

use super::drawing::Puzzle;
use super::logs::{Log, grants, quorum};

/// A term that has a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryStep {
    pub term: u8,
    pub leader: usize,
    /// How many entries the leader appends.
    pub appends: usize,
    /// The followers whose logs change, each with the index up to which it gets the leader's log.
    pub copies: Vec<(usize, usize)>,
}

impl HistoryStep {
    /// The replicas that vote for the leader, itself included.
    pub fn voters(&self, logs: &[Log], absent: Option<usize>) -> Vec<usize> {
        let votes = |&voter: &usize| Some(voter) != absent && grants(&logs[voter], &logs[self.leader]);
        (0..logs.len()).filter(votes).collect()
    }

    /// Whether Raft allows the step, without the replica that is `absent`.
    fn is_allowed(&self, logs: &[Log], absent: Option<usize>) -> bool {
        let mut involved = self.copies.iter().map(|&(follower, _)| follower).chain([self.leader]);
        involved.all(|replica| Some(replica) != absent)
            && self.voters(logs, absent).len() >= quorum(logs.len())
    }

    pub fn apply(&self, logs: &mut [Log]) {
        logs[self.leader].extend(std::iter::repeat_n(self.term, self.appends));
        let own = logs[self.leader].clone();
        for &(follower, index) in &self.copies {
            let sent = &own[..index.min(own.len())];
            // A follower removes entries only if they conflict with new ones (§5.3).
            if !logs[follower].starts_with(sent) {
                logs[follower] = sent.to_vec();
            }
        }
    }
}

/// How a cluster gets from empty logs to a puzzle's logs, and perhaps how it goes on from there.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    pub past: Vec<HistoryStep>,
    pub future: Vec<HistoryStep>,
}

impl History {
    /// The logs after the past, if Raft allows it and it ends in the puzzle. This includes the unknown logs.
    pub fn drawn_logs(&self, puzzle: &Puzzle) -> Option<Vec<Log>> {
        let mut logs = vec![Log::new(); puzzle.size()];
        for step in &self.past {
            if !step.is_allowed(&logs, puzzle.absent_in(step.term)) {
                return None;
            }
            step.apply(&mut logs);
        }
        let leads = puzzle.leader.is_none_or(|leader| {
            self.past.iter().any(|step| (step.leader, step.term) == (leader.replica, leader.term))
        });
        (leads && puzzle.known().all(|(replica, log)| logs[replica] == log)).then_some(logs)
    }

    /// The logs after the future, if Raft allows both past and future.
    pub fn final_logs(&self, puzzle: &Puzzle) -> Option<Vec<Log>> {
        let mut logs = self.drawn_logs(puzzle)?;
        for step in &self.future {
            if !step.is_allowed(&logs, None) {
                return None;
            }
            step.apply(&mut logs);
        }
        Some(logs)
    }

    /// Leaves out terms, copies and entries for as long as the history still `serves` its purpose.
    pub fn shorten(mut self, puzzle: &Puzzle, serves: impl Fn(&Self) -> bool) -> Self {
        while let Some(shorter) = self.shorter_ones().into_iter().find(&serves) {
            self = shorter;
        }
        // No known log has an entry from these terms, so they can be renumbered to close the gaps.
        let highest = puzzle.highest_term();
        let undrawn = self.past.iter_mut().chain(&mut self.future).filter(|step| step.term > highest);
        for (step, term) in undrawn.zip(highest + 1..) {
            step.term = term;
        }
        self
    }

    fn shorter_ones(&self) -> Vec<Self> {
        let pasts = shorter(&self.past).into_iter().map(|past| Self { past, future: self.future.clone() });
        let futures =
            shorter(&self.future).into_iter().map(|future| Self { past: self.past.clone(), future });
        pasts.chain(futures).collect()
    }
}

/// The steps with one thing left out, in every way.
fn shorter(steps: &[HistoryStep]) -> Vec<Vec<HistoryStep>> {
    let mut all = Vec::new();
    let mut add = |change: &dyn Fn(&mut Vec<HistoryStep>)| {
        let mut changed = steps.to_vec();
        change(&mut changed);
        all.push(changed);
    };
    for (nth, step) in steps.iter().enumerate().rev() {
        add(&|steps| drop(steps.remove(nth)));
        for copy in 0..step.copies.len() {
            add(&|steps| _ = steps[nth].copies.remove(copy));
        }
        if step.appends > 0 {
            add(&|steps| steps[nth].appends -= 1);
        }
    }
    all
}
