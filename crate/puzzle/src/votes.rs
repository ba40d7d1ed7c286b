//! "Who can win?": the next election, for each replica as the candidate (§5.4.1).

use serde::Serialize;

use super::drawing::{Puzzle, PuzzleMark, PuzzleNote};
use super::logs::{grants, last_term};
use super::words;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct PuzzleCandidate {
    pub replica: usize,
    /// Missing if the known logs do not decide it.
    pub wins: Option<bool>,
    pub text: String,
    /// One for each replica. A candidate that is down or whose log is unknown has none.
    pub votes: Vec<PuzzleVote>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct PuzzleVote {
    pub voter: usize,
    /// Missing if the voter's log is unknown.
    pub granted: Option<bool>,
    pub text: String,
    /// The last entries that were compared.
    pub marks: Vec<PuzzleMark>,
}

pub fn candidates(puzzle: &Puzzle) -> Vec<PuzzleCandidate> {
    (0..puzzle.size()).map(|replica| candidate(puzzle, replica)).collect()
}

/// The replicas that can certainly win.
pub fn winners(candidates: &[PuzzleCandidate]) -> Vec<usize> {
    candidates.iter().filter(|one| one.wins == Some(true)).map(|one| one.replica).collect()
}

fn candidate(puzzle: &Puzzle, replica: usize) -> PuzzleCandidate {
    let (name, quorum) = (puzzle.name(replica), puzzle.quorum());
    let without_votes = |wins, text| PuzzleCandidate { replica, wins, text, votes: Vec::new() };
    if puzzle.replicas[replica].down {
        return without_votes(Some(false), format!("{name} cannot win while it is down."));
    }
    let Some(log) = puzzle.log(replica) else {
        if puzzle.replicas.iter().filter(|other| !other.down).count() < quorum {
            return without_votes(
                Some(false),
                format!("{name} cannot win, because fewer than {quorum} replicas are up."),
            );
        }
        return without_votes(None, format!("{name}'s log is unknown, so its votes cannot be counted."));
    };
    let votes: Vec<PuzzleVote> = (0..puzzle.size()).map(|voter| vote(puzzle, voter, replica, log)).collect();
    let voters = |granted| votes.iter().filter(move |vote| vote.granted == granted).map(|vote| vote.voter);
    let (certain, open) = (voters(Some(true)).count(), voters(None).count());
    let counted = format!(
        "{certain} {} ({})",
        words::plural(certain, "vote", "votes"),
        puzzle.names(voters(Some(true)))
    );
    let (wins, text) = if certain >= quorum {
        (Some(true), format!("{name} can win: it gets {counted} and needs {quorum}."))
    } else if certain + open >= quorum {
        (None, format!("{name} gets {counted} and needs {quorum}. The rest depends on the unknown logs."))
    } else if open > 0 {
        (
            Some(false),
            format!("{name} cannot win: it gets {counted}, at most {open} more, and needs {quorum}."),
        )
    } else {
        (Some(false), format!("{name} cannot win: it gets {counted} and needs {quorum}."))
    };
    PuzzleCandidate { replica, wins, text, votes }
}

fn vote(puzzle: &Puzzle, voter: usize, candidate: usize, theirs: &[u8]) -> PuzzleVote {
    let name = puzzle.name(voter);
    let unmarked = |granted, text| PuzzleVote { voter, granted, text, marks: Vec::new() };
    if voter == candidate {
        return unmarked(Some(true), format!("{name} votes for itself."));
    }
    if puzzle.replicas[voter].down {
        return unmarked(Some(false), format!("{name} is down and does not vote."));
    }
    let Some(own) = puzzle.log(voter) else {
        return unmarked(None, format!("{name}'s log is unknown."));
    };
    let granted = grants(own, theirs);
    let why = comparison(own, theirs, puzzle.name(candidate));
    let text = format!("{name} votes {}: {why}.", if granted { "yes" } else { "no" });
    let PuzzleNote { text, marks } = PuzzleNote::new(text, [(voter, own.len()), (candidate, theirs.len())]);
    PuzzleVote { voter, granted: Some(granted), text, marks }
}

fn comparison(own: &[u8], theirs: &[u8], candidate: &str) -> String {
    let (term, their_term) = (last_term(own), last_term(theirs));
    if own.is_empty() {
        return "its own log is empty".into();
    }
    if theirs.is_empty() {
        return format!("it has entries, and {candidate}'s log is empty");
    }
    if term != their_term {
        let order = if their_term > term { "later" } else { "earlier" };
        return format!(
            "{candidate}'s last entry is from term {their_term}, {order} than its own from term {term}"
        );
    }
    if own.len() == theirs.len() {
        return format!("both logs end in term {term} at index {}", own.len());
    }
    let length = if theirs.len() > own.len() { "longer" } else { "shorter" };
    let entries = words::entries(theirs.len());
    format!("both logs end in term {term}, and {candidate}'s is {length} ({entries}, not {})", own.len())
}
