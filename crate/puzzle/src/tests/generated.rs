//! The generator and its grading.

use std::fmt::Write;
use std::path::Path;

use crate::generate::PuzzleDifficulty::{self, Easy, Hard, Medium};
use crate::generate::PuzzleQuestion::{self, Possible, Safe, Winners};
use crate::rules::PuzzleReason;
use crate::{PuzzleAnswer, PuzzleSpec, generate, grade, grade_answer, pose, solve, write};

fn spec(question: PuzzleQuestion, difficulty: PuzzleDifficulty, seed: u32) -> PuzzleSpec {
    PuzzleSpec { version: 1, question, difficulty, seed }
}

fn specs(version: u32, seeds: impl Iterator<Item = u32>) -> impl Iterator<Item = PuzzleSpec> {
    let kinds = [Possible, Winners, Safe]
        .map(|question| [Easy, Medium, Hard].map(|difficulty| (question, difficulty)));
    seeds.flat_map(move |seed| {
        kinds.into_iter().flatten().map(move |(question, difficulty)| PuzzleSpec {
            version,
            question,
            difficulty,
            seed,
        })
    })
}

/// Checks each key against the solver. Returns how many puzzles can occur, each with a replayed run.
fn check(specs: impl Iterator<Item = PuzzleSpec>) -> usize {
    let mut replayed = 0;
    for spec in specs {
        let made = generate(&spec).expect("the version exists");
        let found = solve(&made.puzzle).expect("it is within the limits");
        let (possible, reason) = (found.occurrence.run.is_some(), found.occurrence.reason);
        let solved = match spec.question {
            Possible => PuzzleAnswer::Possible { possible, reason },
            Winners => PuzzleAnswer::Winners { winners: found.winners },
            Safe => PuzzleAnswer::Safe { index: found.safety.expect("the logs can occur").index },
        };
        assert_eq!(made.answer, solved, "{spec:?}");
        assert!(possible || spec.question == Possible, "{spec:?}");
        assert!(made.solution.iter().all(|note| !note.text.is_empty()), "{spec:?}");
        assert!(made.solution.iter().any(|note| !note.marks.is_empty()), "{spec:?}");
        replayed += usize::from(possible);
    }
    replayed
}

#[test]
fn the_solver_agrees_with_each_key() {
    assert!(check(specs(1, 10..12).chain(specs(2, 10..14))) >= 36);
}

#[test]
#[ignore = "measures a figure"]
#[allow(clippy::print_stdout, reason = "it reports the figure")]
fn a_thousand_generated_puzzles() {
    println!(
        "1,000 generated puzzles of each version agree with the solver; all {} that can occur replay",
        check(specs(1, 0..).take(1_000).chain(specs(2, 0..).take(1_000)))
    );
}

/// Stored assignments hold only a spec. `RECORD=1 cargo test -p playground-puzzle` may add lines, but must never change one.
#[test]
fn a_spec_yields_the_same_puzzle_in_every_release() {
    let mut lines = String::new();
    let seeds = [0, 1, 2, 3, 4, 5, 2_026, u32::MAX];
    for spec in specs(1, seeds.into_iter()).chain(specs(2, seeds.into_iter())) {
        let made = generate(&spec).expect("the version exists");
        let logs = write(&made.puzzle).expect("it is within the limits").trim().replace('\n', "; ");
        let (spec, answer) = (serde_json::json!(spec), serde_json::json!(made.answer));
        writeln!(lines, "{spec} {logs} {answer}").expect("a string takes it");
    }
    let file = Path::new("src/tests/pinned.txt");
    if std::env::var_os("RECORD").is_some() {
        std::fs::write(file, &lines).expect("the file can be written");
    }
    let pinned = std::fs::read_to_string(file).expect("the file can be read");
    assert_eq!(pinned.lines().count(), lines.lines().count());
    for (made, pinned) in lines.lines().zip(pinned.lines()) {
        assert_eq!(made, pinned);
    }
}

#[test]
fn a_misconception_never_earns_full_credit() {
    for seed in 0..6 {
        for difficulty in [Easy, Medium] {
            let winners = spec(Winners, difficulty, seed);
            let logs =
                generate(&winners).expect("the version exists").puzzle.all_logs().expect("all are known");
            let outgrows_majority = |&one: &usize| {
                logs.iter().filter(|log| log.len() <= logs[one].len()).count() > logs.len() / 2
            };
            let longest =
                PuzzleAnswer::Winners { winners: (0..logs.len()).filter(outgrows_majority).collect() };
            assert!(grade(&winners, &longest).expect("it fits").score < 1.0, "{winners:?}");

            let safe = spec(Safe, difficulty, seed);
            let logs = generate(&safe).expect("the version exists").puzzle.all_logs().expect("all are known");
            let copies = |prefix: &[u8]| logs.iter().filter(|log| log.starts_with(prefix)).count();
            let stored = |&index: &usize| {
                logs.iter().filter_map(|log| log.get(..index)).any(|one| copies(one) > logs.len() / 2)
            };
            let index = (0..=12).rfind(stored).expect("index 0 is stored");
            assert_eq!(grade(&safe, &PuzzleAnswer::Safe { index }).expect("it fits").score, 0.0, "{safe:?}");
        }
    }
}

#[test]
fn answers_earn_partial_credit() {
    let score = |spec: PuzzleSpec, answer| grade(&spec, &answer).expect("it fits").score;
    let key = |spec: PuzzleSpec| generate(&spec).expect("the version exists").answer;

    let is_no = |&spec: &PuzzleSpec| matches!(key(spec), PuzzleAnswer::Possible { possible: false, .. });
    let no = (0..).map(|seed| spec(Possible, Easy, seed)).find(is_no).expect("half of them are");
    assert_eq!(score(no, key(no)), 1.0);
    assert_eq!(
        score(no, PuzzleAnswer::Possible { possible: false, reason: Some(PuzzleReason::Election) }),
        0.5
    );
    assert_eq!(score(no, PuzzleAnswer::Possible { possible: true, reason: None }), 0.0);

    let three = spec(Winners, Easy, 1);
    let PuzzleAnswer::Winners { winners } = key(three) else { panic!("it asks for winners") };
    let picks = [winners.clone(), vec![winners[0], winners[0]], vec![0, 1, 2], vec![]];
    assert_eq!(picks.map(|winners| score(three, PuzzleAnswer::Winners { winners })), [1.0, 0.5, 0.0, 0.0]);

    let safe = spec(Safe, Medium, 1);
    let PuzzleAnswer::Safe { index } = key(safe) else { panic!("it asks for an index") };
    let said = [index - 2, index - 1, index, index + 1];
    assert_eq!(said.map(|index| score(safe, PuzzleAnswer::Safe { index })), [0.0, 0.5, 1.0, 0.0]);

    assert!(grade(&three, &key(safe)).is_err());
    assert!(grade(&three, &PuzzleAnswer::Winners { winners: vec![3] }).is_err());
    assert!(generate(&PuzzleSpec { version: 3, ..safe }).is_err());
}

#[test]
fn a_drawing_becomes_a_question_only_if_its_answer_is_certain() {
    let posed = |logs, question| pose(&super::puzzle(logs), question);
    let key = |logs, question| posed(logs, question).expect(logs).answer_text;
    assert_eq!(key(super::FIGURE_8, Safe), "Up to index 1.");
    assert_eq!(key("1 2 leads term 1; 1; 1", Possible), "No. The leader's log does not fit its term.");
    let everyone = posed("1; 1; 1", Winners).expect("all can win");
    assert_eq!(grade_answer(&everyone, &everyone.answer).expect("it fits").score, 1.0);
    for (logs, cause) in
        [("1; 1; ?", "unknown log"), ("2 1; 1; 1", "cannot occur"), ("1; 1 down; 1 down", "nobody")]
    {
        assert!(posed(logs, Winners).expect_err(logs).message.contains(cause));
    }
}
