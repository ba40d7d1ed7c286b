//! The three answers, on the paper's figures and on cases that each need one part of the solver.

use crate::drawing::PuzzleMark;
use crate::raft::Micros;
use crate::rules::PuzzleReason;
use crate::run::{logs_of, shows};
use crate::sim::{Run, Scenario};
use crate::{Puzzle, occurrence, overwrite, safety, solve};
use playground_sim::predicate::check_scenario;

use super::{FIGURE_7, FIGURE_8, answers, puzzle};

fn places(marks: &[PuzzleMark]) -> Vec<(usize, usize)> {
    marks.iter().map(|mark| (mark.replica, mark.index)).collect()
}

fn safe_index(text: &str) -> usize {
    let safety = answers(text).safety.expect("the logs can occur");
    assert!(safety.complete, "{text}");
    safety.index
}

/// Checks that the entry's run passes through the logs and ends without the entry.
fn assert_lost(puzzle: &Puzzle, replica: usize, index: usize) {
    let lost = overwrite(puzzle, replica, index)
        .unwrap_or_else(|why| panic!("{puzzle:?}, {replica}, {index}: {why}"));
    let mut run = Run::new(&Scenario::read(&lost.scenario).expect("it is a scenario"), ());
    run.run_until(Micros::from_millis(lost.drawn_at_ms.into()));
    assert!(shows(run.cluster(), puzzle));
    while run.step() {}
    let prefix = &puzzle.log(replica).expect("it is known")[..index];
    assert!(logs_of(run.cluster()).iter().all(|log| !log.starts_with(prefix)));
}

#[test]
fn figure_7_occurs_and_its_first_nine_entries_are_safe() {
    let found = answers(FIGURE_7);
    assert_eq!(found.occurrence.possible, Some(true));
    assert_eq!(found.winners, [0, 1, 3, 4]);
    assert_eq!(found.safety.map(|safety| safety.index), Some(9));
    assert_eq!(answers(&FIGURE_7.replace("(leader of term 8)", "down")).winners, [1, 3, 4]);
}

#[test]
fn in_figure_8_an_entry_on_a_majority_is_lost_until_a_later_one_is_on_a_majority() {
    assert_eq!(answers(FIGURE_8).winners, [0, 1, 2, 4]);
    assert_eq!(safe_index(FIGURE_8), 1);
    assert_lost(&puzzle(FIGURE_8), 1, 2);
    assert_eq!(safe_index("1 2 4; 1 2 4; 1 2 4; 1; 1 3"), 3);
}

#[test]
fn a_no_names_its_rule_and_marks_the_entries() {
    type Places = &'static [(usize, usize)];
    let cases: [(&str, PuzzleReason, Places); 6] = [
        ("1 4 3; ?; ?", PuzzleReason::TermsDecrease, &[(0, 2), (0, 3)]),
        ("1 2 4; -; 1 3 4", PuzzleReason::LogMatching, &[(0, 2), (0, 3), (2, 2), (2, 3)]),
        ("1 2; 2; 1", PuzzleReason::TwoLeaders, &[(0, 2), (1, 1)]),
        ("1 3 leads term 2; 1; 1", PuzzleReason::LeaderLog, &[(0, 2)]),
        ("1 2 leads term 2; 1 2 2; 1", PuzzleReason::LeaderLog, &[(0, 3), (1, 3)]),
        ("1; 2; 3", PuzzleReason::Election, &[(0, 1), (1, 1), (2, 1)]),
    ];
    for (text, reason, marks) in cases {
        let found = answers(text);
        assert_eq!(
            (found.occurrence.possible, found.occurrence.reason),
            (Some(false), Some(reason)),
            "{text}"
        );
        assert_eq!(places(&found.occurrence.marks), marks, "{text}");
        assert_eq!((found.occurrence.bounds, found.safety), (None, None), "{text}");
    }
}

#[test]
fn a_no_of_the_search_states_its_bounds_and_marks_only_what_conflicts() {
    let found = answers("1 1 2 2; 1 1 3; 4 4").occurrence;
    assert_eq!(found.reason, Some(PuzzleReason::Election));
    assert!(found.text.starts_with("Nobody could have elected the leader of term 4."), "{}", found.text);
    assert_eq!(
        found.bounds.as_deref(),
        Some("The search covered all runs up to term 6 with at most 5 entries per log.")
    );
    assert!(found.text.ends_with("and each is needed for that."), "{}", found.text);
    assert!((3..=5).contains(&found.marks.len()), "{:?}", found.marks);
}

#[test]
fn logs_may_need_terms_that_left_no_entry() {
    for (text, leaders) in [("1 3; 1 3; 2 4", 5), ("1 5; 1 5; 2 6; 2 6; 3 7; 3 7; 4 8", 11)] {
        let run = answers(text).occurrence.run.expect("the logs can occur");
        assert_eq!(run.steps.len(), leaders, "{text}");
    }
}

#[test]
fn a_named_leader_is_stale_only_if_it_has_to_be() {
    assert!(!answers("1 leads term 2; 1; 1").occurrence.text.contains("stale"));
    assert!(answers("1 leads term 3; 1 2; 1 2").occurrence.text.contains("S1 is a stale leader"));
    assert!(answers("1 leads term 1; 1 2; 1").occurrence.text.contains("S1 is a stale leader"));
}

#[test]
fn a_run_is_an_ordinary_scenario_that_can_go_on() {
    for text in [FIGURE_7, "a: 2 2 down; b: ?; c: 2 5 (leader of term 7, down); d: -", "-; -; -"] {
        let (puzzle, found) = (puzzle(text), answers(text).occurrence.run.expect("the logs can occur"));
        let mut scenario = Scenario::read(&found.scenario).expect("it is a scenario");
        assert_eq!((check_scenario(&scenario), &scenario.warnings[..]), (Ok(()), &[][..]));
        assert!(scenario.captions.len() > 2 * found.steps.len());
        let end = scenario.end.take().expect("it ends");
        let mut run = Run::new(&scenario, ());
        run.run_until(end);
        assert!(shows(run.cluster(), &puzzle), "{text}");
        run.run_until(end.after(Micros::from_millis(2_000)));
        let has_majority = puzzle.replicas.iter().filter(|replica| !replica.down).count() >= puzzle.quorum();
        assert_eq!(run.cluster().newest_leader().is_some(), has_majority, "{text}");
    }
}

#[test]
fn votes_have_reasons_and_unknown_logs_leave_them_open() {
    let found = answers("1 1 1; 1 2; 1 down; ?; 1 1");
    let wins: Vec<_> = found.candidates.iter().map(|candidate| candidate.wins).collect();
    assert_eq!(wins, [None, Some(true), Some(false), None, Some(false)]);
    let texts: Vec<_> = found.candidates[0].votes.iter().map(|vote| vote.text.as_str()).collect();
    let expected = [
        "S1 votes for itself.",
        "S2 votes no: S1's last entry is from term 1, earlier than its own from term 2.",
        "S3 is down and does not vote.",
        "S4's log is unknown.",
        "S5 votes yes: both logs end in term 1, and S1's is longer (3 entries, not 2).",
    ];
    assert_eq!(texts, expected);
}

#[test]
fn an_entry_that_every_winner_has_can_still_be_lost() {
    let text = "1 1 5; 1 4; 1 4; 2; -";
    assert_eq!((answers(text).winners, safe_index(text)), (vec![0, 1, 2], 0));
    assert_lost(&puzzle(text), 0, 1);
}

#[test]
fn an_entry_is_safe_only_if_it_is_for_every_unknown_log() {
    assert_eq!(safe_index("1; 1; ?"), 0);
    assert_lost(&puzzle("1; 1; ?"), 0, 1);
    assert_eq!(safe_index("1 1 leads term 1; 1; ?"), 1);
}

#[test]
fn every_entry_is_marked_safe_or_has_a_run_that_overwrites_it() {
    for text in [FIGURE_8, "1 1 3 leads term 3; 1 1 down; 1 2 2 2", "1 1 2; 1 1; ?; 1 1 2 2 down"] {
        let puzzle = puzzle(text);
        let safe = places(&answers(text).safety.expect("the logs can occur").marks);
        for (replica, log) in puzzle.known() {
            for index in 1..=log.len() {
                if safe.contains(&(replica, index)) {
                    let why = overwrite(&puzzle, replica, index).expect_err("it is safe");
                    assert!(why.message.contains("is safe"), "{why}");
                } else {
                    assert_lost(&puzzle, replica, index);
                }
            }
        }
    }
}

#[test]
fn a_search_that_gives_up_says_so() {
    let (found, _) = occurrence::decide(&puzzle("1 1 2 2; 1 1 3; 4 4"), 0);
    assert_eq!((found.possible, found.reason, found.bounds.is_some()), (None, None, true));
    let safety = safety::decide(&puzzle("1 1 5; 1 4; 1 4; 2; -"), None, 0).expect("all logs are known");
    assert_eq!((safety.index, safety.complete), (0, false));
}

#[test]
fn a_puzzle_over_a_limit_is_refused_with_the_limit() {
    type Change = fn(&mut Puzzle);
    let cases: [(Change, &str); 4] = [
        (|puzzle| puzzle.replicas.truncate(2), "3 to 7 replicas"),
        (|puzzle| puzzle.replicas[0].log = Some(vec![1; 13]), "the limit is 12"),
        (|puzzle| puzzle.replicas[0].log = Some(vec![201]), "from 1 to 200"),
        (|puzzle| puzzle.leader.as_mut().expect("it has one").replica = 3, "no replica 3"),
    ];
    for (change, words) in cases {
        let mut puzzle = puzzle("1 leads term 1; 1; 1");
        change(&mut puzzle);
        let why = solve(&puzzle).expect_err("it is over a limit");
        assert!(why.message.contains(words), "{why}");
    }
    assert!(overwrite(&puzzle(FIGURE_8), 5, 1).is_err() && overwrite(&puzzle(FIGURE_8), 0, 0).is_err());
}

#[test]
fn a_drawing_can_rule_out_later_terms() {
    let logs = "1 1 2 (leader of term 2); 1 1 2; 1 1 2; ?; ?";
    let safe = |text: &str| answers(text).safety.expect("the logs can occur").index;
    assert_eq!((safe(logs), safe(&format!("{logs}; no later term"))), (0, 3));
    assert_eq!(safe("-; -; ?; no later term"), 0);
}

#[test]
fn high_terms_get_the_answers_of_low_ones() {
    let cases = [
        ("1 2 4; 1 2; 1 2; 1; 1 3", "20 57 200; 20 57; 20 57; 20; 20 130"),
        ("1 1 1; 1 1 2; 1 3", "40 40 40; 40 40 50; 40 60"),
        ("1 2 leads term 2; 1 2 3; ?", "15 30 leads term 30; 15 30 90; ?"),
    ];
    for (low, high) in cases {
        let [low, high] = [low, high]
            .map(answers)
            .map(|found| (found.occurrence.possible, found.winners, found.safety.map(|safety| safety.index)));
        assert_eq!(low, high);
    }
}
