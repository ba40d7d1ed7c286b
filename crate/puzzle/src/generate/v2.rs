//! Version 2 of the generator. **Nothing here may change what is drawn**, down to the order of the random numbers.
//!
//! In version 1, every puzzle of a kind has the same trap, so its look gives the answer away. This version first draws
//! whether each shortcut will be right, and then plays random histories until one fits. `tests/surface_rules.rs` scores
//! the shortcuts.

use oorandom::Rand32;

use crate::drawing::Puzzle;
use crate::future::others_are_behind;
use crate::history::History;
use crate::logs::{Log, electable, grants, on_majority, quorum, rank, shared_by_electable};
use crate::rules::PuzzleReason::{Election, LogMatching, TermsDecrease, TwoLeaders};

use super::PuzzleDifficulty::{self, Easy, Hard};
use super::PuzzleQuestion::{Possible, Safe, Winners};
use super::v1::{self, Dice, Drawn, Shape};
use super::{PuzzleAnswer, PuzzleSpec, branches};

pub fn draw(&PuzzleSpec { question, difficulty, seed, .. }: &PuzzleSpec) -> Drawn {
    // Version 1 has the first nine streams.
    let stream = 9 + 3 * question as u64 + difficulty as u64;
    let dice = &mut Dice(Rand32::new_inc(seed.into(), stream));
    let shape = v1::shape(question, difficulty);
    match question {
        Possible if difficulty == Hard => {
            let (possible, four_in_a_column) = (dice.below(2) == 0, dice.below(2) == 0);
            let newest_is_longest = dice.below(2) == 0;
            retry(|| hard_possible(dice, possible, four_in_a_column, newest_is_longest))
        }
        Possible => {
            let reasons = [LogMatching, if difficulty == Easy { TermsDecrease } else { TwoLeaders }];
            let reason = reasons.get(dice.below(4)).copied();
            retry(|| v1::possible(dice, shape, reason))
        }
        Winners => {
            let longest_wins = dice.below(2) == 0;
            retry(|| winners(dice, shape, difficulty, longest_wins))
        }
        Safe => {
            // With three replicas, an unsafe entry on a majority means that everyone has the safe ones.
            let unsafe_entries = dice.one_of(if difficulty == Easy { &[0, 0, 1, 2] } else { &[0, 1, 2] });
            let all_have_safe = unsafe_entries > 0 && (difficulty == Easy || dice.below(4) == 0);
            retry(|| safe(dice, shape, unsafe_entries, all_have_safe))
        }
    }
}

fn retry(mut attempt: impl FnMut() -> Option<Drawn>) -> Drawn {
    loop {
        if let Some(drawn) = attempt() {
            return drawn;
        }
    }
}

/// A history and its logs, if they have the shape. Raft allows it, except that leader number `without_votes` can be anyone.
fn history(dice: &mut Dice, shape: Shape, without_votes: Option<usize>) -> Option<(History, Vec<Log>)> {
    let mut logs = vec![Log::new(); shape.replicas];
    let mut past = Vec::new();
    for term in 1..=shape.terms {
        let leader = if without_votes == Some(term) {
            dice.below(shape.replicas)
        } else {
            dice.one_of(&electable(&logs))
        };
        let room = shape.longest + 1 - logs[leader].len();
        if room == 0 {
            return None;
        }
        let (appends, reach) =
            if term == 1 { (2 + dice.below(3), 4) } else { (1 + dice.below(room.min(4)), dice.below(3)) };
        let step = dice.step(&logs, term as u8, leader, appends, reach);
        step.apply(&mut logs);
        past.push(step);
    }
    shape.fits(&logs).then_some((History { past, future: Vec::new() }, logs))
}

/// Logs that keep Log Matching, four of which conflict with each other. Only counting votes tells a yes from a no.
fn hard_possible(
    dice: &mut Dice,
    possible: bool,
    four_in_a_column: bool,
    newest_is_longest: bool,
) -> Option<Drawn> {
    const SHAPE: Shape = Shape { replicas: 5, terms: 5, longest: 5, different: 5 };
    let without_votes = (!possible).then(|| 4 + dice.below(2));
    let (history, logs) = history(dice, SHAPE, without_votes)?;
    let terms_at =
        |slot| logs.iter().filter_map(|log| log.get(slot)).fold(0_u32, |set, term: &u8| set | 1 << term);
    let has_four = (0..=SHAPE.longest).any(|slot| terms_at(slot).count_ones() >= 4);
    let newest = logs.iter().max_by_key(|log| rank(log))?;
    if has_four != four_in_a_column || logs.iter().all(|log| log.len() <= newest.len()) != newest_is_longest {
        return None;
    }
    let puzzle = Puzzle::of(&logs);
    let fits = branches::before(&puzzle, u8::MAX).len() == 4
        && (possible || branches::lost_election(&puzzle).is_some());
    let answer = PuzzleAnswer::Possible { possible, reason: (!possible).then_some(Election) };
    fits.then_some(Drawn { puzzle, answer, history })
}

/// Logs in which the longest ones that are up all win, or all lose. Unless it is easy, some loser's log is longer than a
/// winner's. In a hard one, two replicas are down, and that costs another replica its majority.
fn winners(dice: &mut Dice, shape: Shape, difficulty: PuzzleDifficulty, longest_wins: bool) -> Option<Drawn> {
    let (history, logs) = history(dice, shape, None)?;
    let mut up: Vec<usize> = (0..shape.replicas).collect();
    let down_count = if difficulty == Hard { 2 } else { 0 };
    let down: Vec<usize> = (0..down_count).map(|_| up.remove(dice.below(up.len()))).collect();
    let votes = |candidate: usize| up.iter().filter(|&&voter| grants(&logs[voter], &logs[candidate])).count();
    let (winners, losers): (Vec<usize>, Vec<usize>) =
        up.iter().partition(|&&replica| votes(replica) >= quorum(shape.replicas));
    let length = |&replica: &usize| logs[replica].len();
    let longest_loser = losers.iter().map(length).max()?;
    let longest_winner = winners.iter().map(length).max()?;
    let shortest_winner = winners.iter().map(length).min()?;
    let long_losers = losers.iter().filter(|loser| length(loser) >= shortest_winner).count();
    let fits = longest_winner != longest_loser
        && (longest_winner > longest_loser) == longest_wins
        && (difficulty == Easy || shortest_winner < longest_loser)
        && (difficulty != Hard
            || long_losers >= 2 && electable(&logs).iter().any(|replica| losers.contains(replica)));
    if !fits {
        return None;
    }
    let mut puzzle = Puzzle::of(&logs);
    for replica in down {
        puzzle.replicas[replica].down = true;
    }
    Some(Drawn { puzzle, answer: PuzzleAnswer::Winners { winners }, history })
}

/// Logs with a conflict, in which a majority stores this many entries that are not safe. 2 stands for 2 or more.
fn safe(dice: &mut Dice, shape: Shape, unsafe_entries: usize, all_have_safe: bool) -> Option<Drawn> {
    let (history, logs) = history(dice, shape, None)?;
    let safe = shared_by_electable(&logs);
    let slices: Vec<&[u8]> = logs.iter().map(Vec::as_slice).collect();
    let longest = logs.iter().max_by_key(|log| log.len())?;
    let fits = (1..longest.len()).contains(&safe.len())
        && logs.iter().all(|log| log.starts_with(&safe)) == all_have_safe
        && logs.iter().any(|log| !longest.starts_with(log))
        && on_majority(&slices, shape.replicas).len().saturating_sub(safe.len()).min(2) == unsafe_entries
        && others_are_behind(&logs, &safe);
    fits.then(|| Drawn {
        puzzle: Puzzle::of(&logs),
        answer: PuzzleAnswer::Safe { index: safe.len() },
        history,
    })
}
