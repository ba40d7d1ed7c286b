//! Searches for a history that ends in a puzzle's logs.

use batsat::Lit;

use super::drawing::Puzzle;
use super::formula::{Bounds, EMPTY, Formula, SolverOutcome};
use super::history::History;

/// The work after which a search gives up.
pub const CONFLICTS: u64 = 200_000;

/// What the search found out.
pub enum Past {
    Found(History),
    Impossible(Conflict),
    GaveUp,
}

/// Parts of a puzzle that cannot occur together.
pub struct Conflict {
    /// Replicas and indexes. An index past the last entry stands for the end of that log.
    pub entries: Vec<(usize, usize)>,
    /// Whether the named leader is one of the parts.
    pub has_leader: bool,
    /// Whether the search has shown that every part is needed.
    pub is_minimal: bool,
    /// A term such that the logs could occur if its leader needed no votes.
    pub election: Option<u8>,
}

/// How far the search looks.
///
/// Terms after the last drawn one can be needed to copy old entries: seven replicas with the logs 1 5, 1 5, 2 6, 2 6,
/// 3 7, 3 7 and 4 8 need three. That these bounds are enough is tested, not proved.
pub fn bounds(puzzle: &Puzzle, conflicts: u64) -> Bounds {
    let later_terms = if puzzle.no_later_term { 0 } else { puzzle.size() as u8 - 1 };
    let last_term = puzzle.highest_term() + later_terms;
    Bounds { last_term, entries: puzzle.longest() + 1, conflicts }
}

/// One thing that a puzzle states: an entry, the end of a log, or the named leader.
#[derive(Clone, Copy)]
pub struct Fact {
    literal: Lit,
    /// Its replica and index. The named leader has none.
    cell: Option<(usize, usize)>,
}

/// What the puzzle states, as facts about the end of `term`.
pub fn facts(formula: &mut Formula, puzzle: &Puzzle, term: u8) -> Vec<Fact> {
    formula.use_in_order(puzzle.highest_term() + 1..=term);
    let mut facts = Vec::new();
    if let Some(leader) = puzzle.leader {
        facts.push(Fact { literal: formula.named_leader(leader, term), cell: None });
    }
    for (replica, log) in puzzle.known() {
        for (index, &held) in (1..).zip(log.iter().chain(&[EMPTY])) {
            facts.push(Fact {
                literal: formula.holds(term, replica, index, held),
                cell: Some((replica, index)),
            });
        }
    }
    facts
}

pub fn literals(facts: &[Fact]) -> Vec<Lit> {
    facts.iter().map(|fact| fact.literal).collect()
}

pub fn search(puzzle: &Puzzle, conflicts: u64) -> Past {
    let bounds = bounds(puzzle, conflicts);
    // Nearly all logs can occur without an entry that is gone by the end. That search is much smaller, and its runs are
    // easier to follow.
    let is_drawn = |slot, term| puzzle.has_entry(slot + 1, term);
    let mut narrow = Formula::from_empty(puzzle, Bounds { conflicts: conflicts / 4, ..bounds }, is_drawn);
    let drawn = facts(&mut narrow, puzzle, bounds.last_term);
    if narrow.solve(&literals(&drawn)) == SolverOutcome::Found {
        return Past::Found(with_few_terms(&mut narrow, puzzle, &drawn, bounds));
    }
    let mut wide = Formula::from_empty(puzzle, bounds, |_, _| true);
    let drawn = facts(&mut wide, puzzle, bounds.last_term);
    match wide.solve(&literals(&drawn)) {
        SolverOutcome::Found => Past::Found(with_few_terms(&mut wide, puzzle, &drawn, bounds)),
        SolverOutcome::Impossible => Past::Impossible(conflict(&mut wide, puzzle, &drawn)),
        SolverOutcome::GaveUp => Past::GaveUp,
    }
}

/// After a search that found a history: a short one, without a leader in as many terms as possible.
fn with_few_terms(formula: &mut Formula, puzzle: &Puzzle, facts: &[Fact], bounds: Bounds) -> History {
    let drawn = puzzle.terms();
    let mut past = formula.steps();
    let mut assumed = literals(facts);
    for term in (1..=bounds.last_term).rev().filter(|term| !drawn.contains(term) && puzzle.is_searched(*term))
    {
        assumed.push(!formula.active(term));
        if past.iter().any(|step| step.term == term) {
            if formula.solve(&assumed) == SolverOutcome::Found {
                past = formula.steps();
            } else {
                assumed.pop();
            }
        }
    }
    History { past, future: Vec::new() }.shorten(puzzle, |shorter| shorter.drawn_logs(puzzle).is_some())
}

/// After a search that was impossible: finds out why.
fn conflict(formula: &mut Formula, puzzle: &Puzzle, facts: &[Fact]) -> Conflict {
    let mut untried: Vec<Fact> =
        facts.iter().copied().filter(|fact| formula.was_needed(fact.literal)).collect();
    let all = literals(facts);
    let mut latest_first = puzzle.terms().into_iter().rev();
    let election =
        latest_first.find(|&term| formula.solve_without_election(Some(term), &all) == SolverOutcome::Found);

    let mut needed = Vec::new();
    let mut is_minimal = true;
    while let Some(fact) = untried.pop() {
        match formula.solve(&[literals(&needed), literals(&untried)].concat()) {
            SolverOutcome::Impossible => untried.retain(|other| formula.was_needed(other.literal)),
            SolverOutcome::Found => needed.push(fact),
            SolverOutcome::GaveUp => {
                needed.push(fact);
                is_minimal = false;
            }
        }
    }
    Conflict {
        entries: needed.iter().filter_map(|fact| fact.cell).collect(),
        has_leader: needed.iter().any(|fact| fact.cell.is_none()),
        is_minimal,
        election,
    }
}
