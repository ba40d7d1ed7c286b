//! Decides whether an entry can still be lost, and finds the terms that lose it.
//!
//! An entry is given as a prefix: the log up to and including it. It is lost if a replica without it becomes leader.
//!
//! It is not enough to ask who can win the next election. A leader can replace a follower's last entries with older
//! ones, and that follower may then vote for a replica that it refused before. With the logs 1 1 5, 1 4, 1 4, 2 and an
//! empty one, every possible winner has index 1, and yet the fourth replica can overwrite it two terms later.

use batsat::Lit;

use super::drawing::Puzzle;
use super::formula::{Bounds, Formula, SolverOutcome};
use super::history::{History, HistoryStep};
use super::logs::{Log, electable, rank, shared_by_electable};
use super::past;

/// How many more terms a full search tries.
pub fn terms_ahead(puzzle: &Puzzle) -> u8 {
    puzzle.size() as u8 + 2
}

/// How much a search tries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Depth {
    /// One more election. An unknown log differs from the drawn ones only by entries of the next term. This search is much
    /// smaller, and finds nearly every loss.
    Quick,
    Full,
}

/// Whether a majority has the entry, and every other log is less up to date than any log with the entry. Then only
/// replicas with the entry can win, and they pass it on.
pub fn others_are_behind(logs: &[Log], prefix: &[u8]) -> bool {
    electable(logs).iter().all(|&winner| logs[winner].starts_with(prefix))
        && logs.iter().all(|log| log.starts_with(prefix) || rank(log) < rank(prefix))
}

/// Whether the entry is safe by an argument that needs no search.
pub fn is_proved_safe(logs: &[Log], prefix: &[u8]) -> bool {
    let common = shared_by_electable(logs);
    let winners: Vec<&Log> = electable(logs).into_iter().map(|winner| &logs[winner]).collect();
    let weakest = winners.iter().map(|log| rank(log)).min().unwrap_or_default();
    // A winner that follows another one gets at least the entry after `common`. If that never puts it behind the weakest
    // winner, then every majority keeps a replica that refuses all logs without `common`.
    let stay_ahead =
        winners.iter().all(|log| log.get(..=common.len()).is_none_or(|next| rank(next) >= weakest));
    common.starts_with(prefix) && (stay_ahead || others_are_behind(logs, prefix))
}

/// A search for futures of one puzzle. If logs are unknown, it also tries every past.
pub struct Futures {
    formula: Formula,
    assumed: Vec<Lit>,
    /// The term at whose end the logs are the drawn ones.
    drawn_at: u8,
    last_term: u8,
}

impl Futures {
    pub fn new(puzzle: &Puzzle, depth: Depth, conflicts: u64) -> Self {
        let past = past::bounds(puzzle, conflicts);
        let (highest, drawn_at) = (puzzle.highest_term(), past.last_term);
        let bounds = match depth {
            Depth::Quick => Bounds { last_term: drawn_at + 1, conflicts: conflicts / 10, ..past },
            Depth::Full => Bounds { last_term: drawn_at + terms_ahead(puzzle), ..past },
        };
        let mut formula = if let Some(logs) = puzzle.all_logs() {
            Formula::new(puzzle, &logs, drawn_at, bounds, |_, term| term > drawn_at)
        } else {
            let may_write = |slot, term| match depth {
                Depth::Quick => term == highest + 1 || puzzle.has_entry(slot + 1, term),
                Depth::Full => puzzle.log_at_election(term).is_none_or(|(_, log)| slot >= log.len()),
            };
            let mut formula = Formula::from_empty(puzzle, bounds, may_write);
            for fact in past::literals(&past::facts(&mut formula, puzzle, drawn_at)) {
                formula.add(&[fact]);
            }
            formula
        };
        formula.use_in_order((drawn_at + 1..=bounds.last_term).rev());
        formula.add(&[formula.active(bounds.last_term)]);
        Self { formula, assumed: Vec::new(), drawn_at, last_term: bounds.last_term }
    }

    /// Searches for a future whose last leader lacks the entry.
    pub fn lose(&mut self, prefix: &[u8]) -> SolverOutcome {
        let lacks = !self.formula.leader_has(self.last_term, prefix);
        self.formula.solve(&[&self.assumed[..], &[lacks]].concat())
    }

    /// After a search that found a future: whether its last leader lacks this entry, too.
    pub fn also_loses(&self, prefix: &[u8]) -> bool {
        !self.formula.is_true(self.formula.leader_has(self.last_term, prefix))
    }

    /// After a search that found a future for `prefix`: one with as few terms as possible.
    fn shortest(&mut self, prefix: &[u8]) -> Vec<HistoryStep> {
        let mut steps = self.formula.steps();
        while let Some(first) = steps.iter().find(|step| step.term > self.drawn_at) {
            self.assumed.push(!self.formula.active(first.term));
            if self.lose(prefix) != SolverOutcome::Found {
                break;
            }
            steps = self.formula.steps();
        }
        steps
    }
}

/// A history that passes through the puzzle's logs and ends with the entry gone from every log. `known` is a history
/// that ends in the puzzle's logs.
pub fn losing(
    puzzle: &Puzzle,
    known: History,
    prefix: &[u8],
    conflicts: u64,
) -> Result<History, SolverOutcome> {
    let logs = known.drawn_logs(puzzle).ok_or(SolverOutcome::GaveUp)?;
    let mut history = known;
    if let Some(leader) = electable(&logs).into_iter().find(|&winner| !logs[winner].starts_with(prefix)) {
        let term = history.past.last().map_or(0, |step| step.term) + 1;
        history.future.push(HistoryStep { term, leader, appends: 0, copies: Vec::new() });
    } else if puzzle.all_logs().is_some() && is_proved_safe(&logs, prefix) {
        return Err(SolverOutcome::Impossible);
    } else {
        let search = |depth| {
            let mut futures = Futures::new(puzzle, depth, conflicts);
            match futures.lose(prefix) {
                SolverOutcome::Found => Ok(futures),
                other => Err(other),
            }
        };
        let mut futures = search(Depth::Quick).or_else(|_| search(Depth::Full))?;
        let (past, future) =
            futures.shortest(prefix).into_iter().partition(|step| step.term <= futures.drawn_at);
        history.future = future;
        if puzzle.all_logs().is_none() {
            history.past = past;
        }
    }
    let loses = |history: &History| match (history.future.last(), history.final_logs(puzzle)) {
        (Some(last), Some(logs)) => !logs[last.leader].starts_with(prefix),
        _ => false,
    };
    let mut history = history.shorten(puzzle, loses);
    // The last leader sends a new entry to everyone, which also removes entries beyond the end of its log.
    if let Some(last) = history.future.last_mut() {
        let followers = (0..puzzle.size()).filter(|&replica| replica != last.leader);
        last.copies = followers.map(|follower| (follower, usize::MAX)).collect();
        last.appends = 1;
    }
    Ok(history)
}
