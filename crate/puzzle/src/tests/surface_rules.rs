//! Scores shortcuts that answer a generated puzzle from its look, without Raft's rules.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::PuzzleDifficulty::{self, Easy, Hard, Medium};
use crate::PuzzleQuestion::{self, Possible, Safe, Winners};
use crate::logs::{on_majority, shared};
use crate::{GeneratedPuzzle, PuzzleAnswer, PuzzleSpec, generate, grade_answer};

fn guesses(GeneratedPuzzle { puzzle, answer, .. }: &GeneratedPuzzle) -> Vec<(&'static str, PuzzleAnswer)> {
    let logs: Vec<&[u8]> = puzzle.known().map(|(_, log)| log).collect();
    let longest = puzzle.longest();
    let mut lengths: Vec<usize> = logs.iter().map(|log| log.len()).collect();
    lengths.sort_unstable();
    let median = lengths[logs.len() / 2];
    match *answer {
        // A guessed "No" is given the right reason.
        PuzzleAnswer::Possible { reason, .. } => {
            let no_if = |no: bool| PuzzleAnswer::Possible { possible: !no, reason };
            let terms_at =
                |slot: usize| logs.iter().filter_map(|log| log.get(slot)).collect::<BTreeSet<_>>().len();
            let widest = (0..longest).map(terms_at).max().unwrap_or(0);
            let longest_is_newest =
                logs.iter().any(|log| log.len() == longest && log.contains(&puzzle.highest_term()));
            vec![
                ("always yes", no_if(false)),
                ("always no", no_if(true)),
                ("no if a column has four terms", no_if(widest >= 4)),
                ("yes if a column has four terms", no_if(widest < 4)),
                ("no if a column has three terms", no_if(widest >= 3)),
                ("yes if the longest log has the last term", no_if(!longest_is_newest)),
            ]
        }
        PuzzleAnswer::Winners { .. } => {
            let with_length = |lengths: Range<usize>| PuzzleAnswer::Winners {
                winners: (0..logs.len())
                    .filter(|&one| !puzzle.replicas[one].down && lengths.contains(&logs[one].len()))
                    .collect(),
            };
            vec![
                ("the longest log", with_length(longest..usize::MAX)),
                ("all but the longest log", with_length(0..longest)),
                ("the longer half", with_length(median..usize::MAX)),
            ]
        }
        PuzzleAnswer::Safe { .. } => {
            let common = logs.iter().map(|log| shared(log, logs[0])).min().unwrap_or(0);
            let majority = on_majority(&logs, logs.len()).len();
            let indexes = [
                ("what all logs share", common),
                ("one more than all logs share", common + 1),
                ("the majority's last index", majority),
                ("the index before the majority's last", majority - 1),
                ("the median length", median),
                ("one less than the median length", median - 1),
                ("the longest log", longest),
                ("the shortest log", lengths[0]),
                ("always 2", 2),
                ("always 3", 3),
            ];
            indexes.map(|(rule, index)| (rule, PuzzleAnswer::Safe { index })).into()
        }
    }
}

/// Each rule's mean score, with partial credit.
fn scores(
    version: u32,
    question: PuzzleQuestion,
    difficulty: PuzzleDifficulty,
    seeds: Range<u32>,
) -> BTreeMap<&'static str, f64> {
    let count = seeds.len() as f64;
    let mut scores = BTreeMap::new();
    for seed in seeds {
        let made = generate(&PuzzleSpec { version, question, difficulty, seed }).expect("the version exists");
        for (rule, guess) in guesses(&made) {
            *scores.entry(rule).or_default() += grade_answer(&made, &guess).expect("it fits").score / count;
        }
    }
    scores
}

#[allow(clippy::print_stdout, reason = "it reports the figure")]
fn check(seeds: Range<u32>) {
    let mut too_high = Vec::new();
    for question in [Possible, Winners, Safe] {
        for (difficulty, limit) in [(Easy, 0.8), (Medium, 0.65), (Hard, 0.65)] {
            let scores = scores(2, question, difficulty, seeds.clone());
            println!("{question:?} {difficulty:?}: {scores:.2?}");
            too_high.extend(
                scores
                    .into_iter()
                    .filter(|&(_, score)| score > limit)
                    .map(|rule| (question, difficulty, rule)),
            );
        }
    }
    assert_eq!(too_high, [], "seeds {seeds:?}");
}

#[test]
fn surface_rules_solve_version_1_but_not_version_2() {
    assert!(scores(1, Possible, Hard, 0..5)["no if a column has four terms"] > 0.99);
    assert!(scores(1, Safe, Easy, 0..5)["what all logs share"] > 0.99);
    check(0..100);
}

#[test]
#[ignore = "measures a figure"]
fn surface_rules_on_a_thousand_other_seeds() {
    check(5_000_000..5_001_000);
}
