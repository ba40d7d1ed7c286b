//! A proof that an election cannot have been won, from the logs that conflict with each other. Version 2 draws with it, so
//! what it accepts must not change.

use crate::drawing::{Puzzle, PuzzleNote};
use crate::logs::grants;
use crate::words;

/// The logs without their entries from `term` on, each with its replica. A log that is part of another is left out, so any
/// two of them conflict.
pub fn before(puzzle: &Puzzle, term: u8) -> Vec<(usize, &[u8])> {
    let mut branches: Vec<(usize, &[u8])> = Vec::new();
    for (replica, log) in puzzle.known() {
        let older = &log[..log.partition_point(|&entry| entry < term)];
        if !branches.iter().any(|(_, other)| other.starts_with(older)) {
            branches.retain(|(_, other)| !older.starts_with(other));
            branches.push((replica, older));
        }
    }
    branches
}

/// Finds a leader that too many replicas were ahead of. An entry that outlasts a term was in some log when that term
/// began, and conflicting entries were in different logs.
pub fn lost_election(puzzle: &Puzzle) -> Option<PuzzleNote> {
    puzzle.terms().into_iter().find_map(|term| {
        let (witness, base) = puzzle.log_at_election(term)?;
        let mut ahead = before(puzzle, term);
        ahead.retain(|(_, branch)| !grants(branch, base));
        let left = puzzle.size() - ahead.len();
        if left >= puzzle.quorum() {
            return None;
        }
        let text = format!(
            "Nobody could have elected the leader of term {term}. It was elected with {}. The entries {} are from \
             earlier terms and still exist, so some replica had each of them by then. They conflict, so those were {} \
             different replicas, and all were more up to date (§5.4.1). That leaves at most {left} of the {} votes needed.",
            words::the_log(base),
            words::list(ahead.iter().map(|(_, branch)| words::log(branch))),
            ahead.len(),
            puzzle.quorum(),
        );
        let marks = ahead.iter().map(|&(replica, branch)| (replica, branch.len()));
        Some(PuzzleNote::new(text, marks.chain([(witness, base.len() + 1)])))
    })
}
