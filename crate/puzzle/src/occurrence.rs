//! "Can it occur?"

use serde::Serialize;

use super::drawing::{Puzzle, PuzzleMark, PuzzleNote};
use super::history::History;
use super::past::{self, Conflict, Past};
use super::rules::{self, PuzzleReason};
use super::run::{self, PuzzleRun};
use super::words;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct PuzzleOccurrence {
    /// Missing if the search gave up.
    pub possible: Option<bool>,
    pub reason: Option<PuzzleReason>,
    pub text: String,
    pub marks: Vec<PuzzleMark>,
    /// How far the search looked, if the answer rests on that.
    pub bounds: Option<String>,
    /// A run that ends in the logs.
    pub run: Option<PuzzleRun>,
}

/// The answer, and the history behind a yes.
pub fn decide(puzzle: &Puzzle, conflicts: u64) -> (PuzzleOccurrence, Option<History>) {
    if let Some((reason, note)) = rules::broken(puzzle) {
        return (no(reason, note, None), None);
    }
    let bounds = past::bounds(puzzle, conflicts);
    let mut bounds = format!(
        "runs up to term {} with at most {} per log",
        bounds.last_term,
        words::entries(bounds.entries)
    );
    if !(1..puzzle.highest_term()).all(|term| puzzle.is_searched(term)) {
        bounds += &format!(" and {} leaders between two drawn terms", puzzle.size() - 1);
    }
    match past::search(puzzle, conflicts) {
        Past::Found(history) => match run::of(puzzle, &history, "") {
            Some(run) => (yes(puzzle, &history, run), Some(history)),
            None => (
                unknown(
                    "The search found a run, but it did not replay. This is a bug in Raft Playground.",
                    None,
                ),
                None,
            ),
        },
        Past::Impossible(conflict) => {
            let reason =
                if conflict.election.is_some() { PuzzleReason::Election } else { PuzzleReason::Search };
            (no(reason, explain(puzzle, &conflict), Some(format!("The search covered all {bounds}."))), None)
        }
        Past::GaveUp => {
            let text = "The logs break no simple rule, but the search gave up before it found a run or ruled one out.";
            (unknown(text, Some(format!("The search was trying {bounds}."))), None)
        }
    }
}

fn no(
    reason: PuzzleReason,
    PuzzleNote { text, marks }: PuzzleNote,
    bounds: Option<String>,
) -> PuzzleOccurrence {
    PuzzleOccurrence { possible: Some(false), reason: Some(reason), text, marks, bounds, run: None }
}

fn unknown(text: &str, bounds: Option<String>) -> PuzzleOccurrence {
    PuzzleOccurrence { possible: None, reason: None, text: text.into(), marks: Vec::new(), bounds, run: None }
}

fn yes(puzzle: &Puzzle, history: &History, run: PuzzleRun) -> PuzzleOccurrence {
    let mut text = match history.past.len() {
        0 => "Every cluster starts with empty logs.".to_owned(),
        count => format!(
            "A run with {count} successful {} ends in these logs.",
            words::plural(count, "election", "elections")
        ),
    };
    let drawn = puzzle.terms();
    let hidden: Vec<u8> =
        history.past.iter().map(|step| step.term).filter(|term| !drawn.contains(term)).collect();
    if !hidden.is_empty() {
        let leaders = words::plural(hidden.len(), "leader of term", "leaders of terms");
        text += &format!(" The {leaders} {} left no entry in the logs shown.", words::list(hidden));
    }
    let last_term = history.past.last().map_or(0, |step| step.term);
    if let Some(stale) = puzzle.absent_in(last_term) {
        let name = puzzle.name(stale);
        text += &format!(
            " In this run, {name} is a stale leader: it is cut off and has not heard of term {last_term}."
        );
    }
    PuzzleOccurrence {
        possible: Some(true),
        reason: None,
        text,
        marks: Vec::new(),
        bounds: None,
        run: Some(run),
    }
}

fn explain(puzzle: &Puzzle, conflict: &Conflict) -> PuzzleNote {
    let mut text = match conflict.election {
        Some(term) => {
            let mut text = format!("Nobody could have elected the leader of term {term}.");
            if let Some((_, log)) = puzzle.log_at_election(term) {
                text += &format!(" It was elected with {}.", words::the_log(log));
            }
            text + " In every order of events that leads to these logs, too few replicas could have voted for it (§5.4.1)."
        }
        None => "No order of elections and AppendEntries leads to these logs.".to_owned(),
    };
    let is_end =
        |&(replica, index): &(usize, usize)| puzzle.log(replica).is_some_and(|log| index > log.len());
    let parts = if conflict.entries.iter().any(is_end) { "entries and log ends" } else { "entries" };
    text += &format!(" The marked {parts} alone cannot occur together");
    if let Some(leader) = puzzle.leader.filter(|_| conflict.has_leader) {
        text += &format!(" while {} leads term {}", puzzle.name(leader.replica), leader.term);
    }
    if puzzle.no_later_term {
        text += &format!(" by the end of term {}", puzzle.highest_term());
    }
    text += if conflict.is_minimal { ", and each is needed for that." } else { ". Perhaps fewer would do." };
    PuzzleNote::new(text, conflict.entries.iter().copied())
}
