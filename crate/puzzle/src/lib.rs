//! Log puzzles: given the logs of a cluster, can they occur, who can win the next election, and which entries are safe?
//!
//! | files | job |
//! | - | - |
//! | `drawing`, `text` | a puzzle and its limits; reading and writing it |
//! | `occurrence`, `votes`, `safety` | the three answers |
//! | `rules` | reasons for a "no" that need no search |
//! | `history`, `formula` | the model of Raft, one step per term, and the same model for a SAT solver |
//! | `past`, `future` | the searches: for a way to the logs, and for a way to lose an entry |
//! | `run`, `story` | a history as a captioned scenario of our Raft, which is replayed before anyone sees it |
//! | `play` | the judge of "Repair these logs" |
//! | `generate` | puzzles from a seed or a teacher's drawing, with solutions and grading |
//!
//! Everything here is public only for the crate `raft-playground`, and is unstable.

#![doc(hidden)]

mod drawing;
mod formula;
mod future;
mod generate;
mod history;
mod logs;
mod occurrence;
mod past;
mod play;
mod rules;
mod run;
mod safety;
mod story;
#[cfg(test)]
mod tests;
mod text;
mod votes;
mod words;

use playground_raft::{kv, raft};
use playground_sim::{check, json, sim};
use serde::Serialize;

use crate::json::BadInput;

pub use drawing::Puzzle;
pub use generate::{
    GeneratedPuzzle, PuzzleAnswer, PuzzleDifficulty, PuzzleGrade, PuzzleQuestion, PuzzleSpec, generate,
    grade, grade_answer, pose,
};
pub use play::{PuzzleGame, PuzzleMove, play};
pub use run::PuzzleRun;
pub use text::{read, read_with_notes, write};

use formula::SolverOutcome;
use occurrence::PuzzleOccurrence;
use safety::PuzzleSafety;
use votes::PuzzleCandidate;

const ASSUMPTIONS: &str = "This assumes the paper's Raft (Figure 2): no no-op entry, no snapshots, fixed \
    membership, and disks that store each entry at once and lose nothing. Winners and safe entries assume \
    that an election comes next, with no older message still in flight. A replica that is down may restart \
    later.";

/// What a puzzle may contain, and what its answers assume.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleLimits {
    #[serde(rename = "least_replicas")]
    min_replicas: usize,
    #[serde(rename = "most_replicas")]
    max_replicas: usize,
    #[serde(rename = "most_entries")]
    max_entries: usize,
    highest_term: u8,
    longest_name: usize,
    /// The newest version of the generator.
    generator: u32,
    assumptions: &'static str,
}

pub const LIMITS: PuzzleLimits = PuzzleLimits {
    min_replicas: drawing::MIN_REPLICAS,
    max_replicas: drawing::MAX_REPLICAS,
    max_entries: drawing::MAX_ENTRIES,
    highest_term: drawing::HIGHEST_TERM,
    longest_name: drawing::LONGEST_NAME,
    generator: generate::NEWEST_VERSION,
    assumptions: ASSUMPTIONS,
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct PuzzleAnswers {
    pub occurrence: PuzzleOccurrence,
    /// One for each replica.
    pub candidates: Vec<PuzzleCandidate>,
    /// The replicas that can certainly win the next election.
    pub winners: Vec<usize>,
    /// Missing if the logs cannot occur, or if the search found no way to fill in the unknown logs.
    pub safety: Option<PuzzleSafety>,
}

/// For `cargo xtask fuzz puzzle`: a text is refused, or gets answers whose runs replay.
///
/// # Panics
/// If it does not.
#[cfg(fuzzing)]
pub fn fuzz(text: &str) {
    let Ok(puzzle) = read(text) else { return };
    assert_eq!(write(&puzzle).and_then(|to_json| read(&to_json)).as_ref(), Ok(&puzzle), "{text:?}");
    // A small budget keeps each input quick.
    let (found, _) = occurrence::decide(&puzzle, 200);
    assert!(found.possible.is_some() || found.bounds.is_some(), "{text:?}: {}", found.text);
}

/// Answers all three questions.
pub fn solve(puzzle: &Puzzle) -> Result<PuzzleAnswers, BadInput> {
    puzzle.check()?;
    let (occurrence, history) = occurrence::decide(puzzle, past::CONFLICTS);
    let safety = match occurrence.possible {
        Some(false) => None,
        _ => safety::decide(puzzle, history.as_ref(), past::CONFLICTS),
    };
    let candidates = votes::candidates(puzzle);
    Ok(PuzzleAnswers { occurrence, winners: votes::winners(&candidates), candidates, safety })
}

/// A run that reaches the puzzle's logs, and then removes this entry from every log.
pub fn overwrite(puzzle: &Puzzle, replica: usize, index: usize) -> Result<PuzzleRun, BadInput> {
    puzzle.check()?;
    let refusal = |message: &str| BadInput::new("entry".into(), message.into());
    let log = puzzle.replicas.get(replica).and_then(|replica| replica.log.as_deref());
    let prefix = log.and_then(|log| log.get(..index)).filter(|prefix| !prefix.is_empty());
    let prefix = prefix.ok_or_else(|| refusal("the puzzle has no such entry"))?;
    let (_, history) = occurrence::decide(puzzle, past::CONFLICTS);
    let history = history.ok_or_else(|| refusal("no run is known that ends in these logs"))?;
    let history =
        future::losing(puzzle, history, prefix, past::CONFLICTS).map_err(|outcome| match outcome {
            SolverOutcome::Impossible => refusal("this entry is safe, so no run overwrites it"),
            _ => refusal("the search gave up before it found a run that overwrites this entry"),
        })?;
    let ending = format!("Entry {index} of term {} is now gone from every log.", prefix[index - 1]);
    run::of(puzzle, &history, &ending)
        .ok_or_else(|| refusal("the run did not replay, which is a bug in Raft Playground"))
}
