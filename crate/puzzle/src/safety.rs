//! "Which entries are safe?": an entry is safe if no replica without it can ever become leader.

use serde::Serialize;

use super::drawing::{Puzzle, PuzzleMark, PuzzleNote};
use super::formula::SolverOutcome;
use super::future::{self, Depth, Futures};
use super::history::History;
use super::logs::{on_majority, shared, shared_by_electable};
use super::{votes, words};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct PuzzleSafety {
    /// The last safe index, or 0.
    pub index: usize,
    /// False if the search gave up, so that later entries may be safe too.
    pub complete: bool,
    pub text: String,
    /// Every drawn entry that is safe.
    pub marks: Vec<PuzzleMark>,
    /// How far the search looked, if the answer rests on that.
    pub bounds: Option<String>,
}

/// `history` ends in the puzzle's logs. Without one, there is an answer only if all logs are known.
pub fn decide(puzzle: &Puzzle, history: Option<&History>, conflicts: u64) -> Option<PuzzleSafety> {
    let all_logs = puzzle.all_logs();
    let logs = all_logs.clone().or_else(|| history?.drawn_logs(puzzle))?;
    let mut safe = shared_by_electable(&logs);
    safe.truncate(puzzle.known().map(|(_, log)| shared(log, &safe)).max().unwrap_or(0));

    let is_proved = |safe: &[u8]| {
        safe.is_empty() || all_logs.as_ref().is_some_and(|logs| future::is_proved_safe(logs, safe))
    };
    let mut complete = true;
    for depth in [Depth::Quick, Depth::Full] {
        let mut futures = None;
        while !is_proved(&safe) {
            let futures = futures.get_or_insert_with(|| Futures::new(puzzle, depth, conflicts));
            match futures.lose(&safe) {
                SolverOutcome::Found => {
                    while !safe.is_empty() && futures.also_loses(&safe) {
                        safe.pop();
                    }
                }
                SolverOutcome::GaveUp if depth == Depth::Full => {
                    complete = false;
                    safe.pop();
                }
                SolverOutcome::Impossible | SolverOutcome::GaveUp => break,
            }
        }
    }

    let mut text = match safe.len() {
        0 if complete && all_logs.is_some() => "No entry is safe.".to_owned(),
        0 if complete => "No entry is certain to be safe while some logs are unknown.".to_owned(),
        0 => "No entry is known to be safe.".to_owned(),
        1 => "The entry at index 1 is safe: no replica without it can become leader.".to_owned(),
        last => {
            format!("The entries up to index {last} are safe: no replica without them can become leader.")
        }
    };
    if !complete {
        text += " The search gave up on later entries, which may be safe too.";
    } else if let Some(threat) = threat(puzzle, &safe) {
        text += &format!(" {threat}");
        if all_logs.is_none() && !puzzle.no_later_term {
            text += " An unknown log may have entries from a later term. To rule that out, add \"no later term\".";
        }
    }
    let bounds = (!complete || !is_proved(&safe))
        .then(|| format!("The search looked {} terms ahead.", future::terms_ahead(puzzle)));
    let PuzzleNote { text, marks } = PuzzleNote::new(text, copies(puzzle, &safe));
    Some(PuzzleSafety { index: safe.len(), complete, text, marks, bounds })
}

/// Every drawn copy of these entries.
pub fn copies<'a>(puzzle: &'a Puzzle, prefix: &'a [u8]) -> impl Iterator<Item = (usize, usize)> + 'a {
    puzzle.known().flat_map(|(replica, log)| (1..=shared(log, prefix)).map(move |index| (replica, index)))
}

/// Says why the next entry is not safe, if a majority stores it.
pub fn threat(puzzle: &Puzzle, safe: &[u8]) -> Option<String> {
    let known: Vec<&[u8]> = puzzle.known().map(|(_, log)| log).collect();
    let next = on_majority(&known, puzzle.size()).get(..=safe.len())?;
    let stored = format!("A majority stores entry {} of term {}", next.len(), next[safe.len()]);
    let mut all_up = puzzle.clone();
    for replica in &mut all_up.replicas {
        replica.down = false;
    }
    let mut rivals = votes::winners(&votes::candidates(&all_up));
    rivals.retain(|&winner| puzzle.log(winner).is_some_and(|log| !log.starts_with(next)));
    Some(if !rivals.is_empty() {
        let each = words::plural(rivals.len(), "", " each");
        let restart = if all_up == *puzzle { "" } else { "once all replicas are up, " };
        format!(
            "{stored}, but {restart}{} can{each} still win and overwrite it (§5.4.2).",
            puzzle.names(rivals)
        )
    } else if known.len() < puzzle.size() {
        format!(
            "{stored}, but depending on the unknown logs, a replica without it can still become leader (§5.4.2)."
        )
    } else {
        format!(
            "{stored}, and every possible winner has it. But a winner can replace a follower's last entries with older \
             ones, and then a replica without this entry can win."
        )
    })
}
