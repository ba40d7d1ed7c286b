//! The tests marked `ignore` measure the figures at full size: `cargo test --release -p playground-puzzle -- --ignored --nocapture`.

mod answers;
mod brute_force;
mod generated;
mod play;
mod random_runs;
mod surface_rules;
mod text;

use super::{Puzzle, PuzzleAnswers, read, solve};

/// Reads logs that are separated by semicolons.
fn puzzle(text: &str) -> Puzzle {
    read(text).unwrap_or_else(|why| panic!("{text}: {why}"))
}

fn answers(text: &str) -> PuzzleAnswers {
    solve(&puzzle(text)).expect("it is within the limits")
}

const FIGURE_7: &str = "leader: 1 1 1 4 4 5 5 6 6 6 (leader of term 8); a: 1 1 1 4 4 5 5 6 6; b: 1 1 1 4; \
    c: 1 1 1 4 4 5 5 6 6 6 6; d: 1 1 1 4 4 5 5 6 6 6 7 7; e: 1 1 1 4 4 4 4; f: 1 1 1 2 2 2 3 3 3 3 3";

/// The paper's Figure 8 (c).
const FIGURE_8: &str = "1 2 4; 1 2; 1 2; 1; 1 3";
