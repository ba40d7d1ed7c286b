//! Version 1 of the generator. **Nothing here may change what is drawn**, down to the order of the random numbers.
//!
//! It plays random histories until the logs have the difficulty's shape and contain the question's trap. So all puzzles of
//! one question and difficulty have the same number of replicas and of terms, nearly the same length, and need the same
//! insight. Every answer is proved by its history or by a rule, so no search and no SAT solver has a say.

use oorandom::Rand32;

use crate::drawing::Puzzle;
use crate::future::others_are_behind;
use crate::history::{History, HistoryStep};
use crate::logs::{Log, electable, grants, on_majority, quorum, rank, shared_by_electable};
use crate::rules::{self, PuzzleReason};
use crate::votes;

use super::PuzzleDifficulty::{self, Easy, Hard, Medium};
use super::{PuzzleAnswer, PuzzleQuestion, PuzzleSpec};

pub struct Drawn {
    pub puzzle: Puzzle,
    pub answer: PuzzleAnswer,
    /// How the logs came about, if they can occur.
    pub history: History,
}

/// What all puzzles of one question and difficulty share.
#[derive(Clone, Copy)]
pub struct Shape {
    pub replicas: usize,
    /// How many different terms the entries have.
    pub terms: usize,
    /// The longest log has this many entries, or one more.
    pub longest: usize,
    /// At least this many logs differ from each other.
    pub different: usize,
}

pub const fn shape(question: PuzzleQuestion, difficulty: PuzzleDifficulty) -> Shape {
    match (question, difficulty) {
        (PuzzleQuestion::Safe, Easy) => Shape { replicas: 3, terms: 3, longest: 5, different: 3 },
        (_, Easy) => Shape { replicas: 3, terms: 3, longest: 4, different: 3 },
        (PuzzleQuestion::Safe, Medium) => Shape { replicas: 5, terms: 4, longest: 6, different: 4 },
        (_, Medium) => Shape { replicas: 5, terms: 4, longest: 5, different: 4 },
        (PuzzleQuestion::Possible, Hard) => Shape { replicas: 5, terms: 4, longest: 4, different: 4 },
        (_, Hard) => Shape { replicas: 7, terms: 5, longest: 7, different: 6 },
    }
}

pub fn draw(spec: &PuzzleSpec) -> Drawn {
    let stream = 3 * spec.question as u64 + spec.difficulty as u64;
    let mut dice = Dice(Rand32::new_inc(spec.seed.into(), stream));
    let shape = shape(spec.question, spec.difficulty);
    // The answer is drawn first. Otherwise the one that is easiest to hit would be a good guess.
    let reasons = match spec.difficulty {
        Easy => [PuzzleReason::TermsDecrease, PuzzleReason::LogMatching],
        Medium => [PuzzleReason::LogMatching, PuzzleReason::TwoLeaders],
        Hard => [PuzzleReason::Election, PuzzleReason::Election],
    };
    let reason = reasons.get(dice.below(4)).copied();
    let safe_index = if spec.difficulty == Easy { 1 } else { 2 } + dice.below(4);
    loop {
        let attempt = match spec.question {
            PuzzleQuestion::Possible if spec.difficulty == Hard => hard_possible(&mut dice, shape, reason),
            PuzzleQuestion::Possible => possible(&mut dice, shape, reason),
            PuzzleQuestion::Winners => winners(&mut dice, shape, spec.difficulty),
            PuzzleQuestion::Safe => safe(&mut dice, shape, spec.difficulty, safe_index),
        };
        if let Some(drawn) = attempt {
            return drawn;
        }
    }
}

pub struct Dice(pub Rand32);

impl Dice {
    pub fn below(&mut self, limit: usize) -> usize {
        self.0.rand_range(0..limit as u32) as usize
    }

    pub fn one_of(&mut self, items: &[usize]) -> usize {
        items[self.below(items.len())]
    }

    /// A term in which each follower gets entries with a chance of `reach` in 4.
    pub fn step(
        &mut self,
        logs: &[Log],
        term: u8,
        leader: usize,
        appends: usize,
        reach: usize,
    ) -> HistoryStep {
        let length = logs[leader].len() + appends;
        let mut copies = Vec::new();
        for follower in (0..logs.len()).filter(|&replica| replica != leader) {
            if self.below(4) < reach {
                copies.push((follower, length.saturating_sub(self.below(3))));
            }
        }
        HistoryStep { term, leader, appends, copies }
    }

    /// A history that Raft allows, and its logs, if they have the shape.
    fn history(&mut self, shape: Shape) -> Option<(History, Vec<Log>)> {
        let mut logs = vec![Log::new(); shape.replicas];
        let mut past = Vec::new();
        let mut term = 1;
        for _ in 0..shape.terms + self.below(2) {
            let leader = self.one_of(&electable(&logs));
            let (appends, reach) =
                if term == 1 { (2 + self.below(3), 4) } else { (self.below(4), self.below(4)) };
            let step = self.step(&logs, term, leader, appends, reach);
            step.apply(&mut logs);
            past.push(step);
            // Half of the time an election fails, and its term is skipped.
            term += 1 + self.below(2) as u8;
        }
        shape.fits(&logs).then_some((History { past, future: Vec::new() }, logs))
    }
}

impl Shape {
    pub fn fits(self, logs: &[Log]) -> bool {
        let longest = logs.iter().map(Vec::len).max().unwrap_or(0);
        let terms = logs.iter().flatten().fold(0_u32, |terms, &term| terms | 1 << term);
        let different = (0..logs.len()).filter(|&nth| !logs[..nth].contains(&logs[nth])).count();
        (self.longest..=self.longest + 1).contains(&longest)
            && terms.count_ones() as usize == self.terms
            && different >= self.different
            && logs.iter().all(|log| !log.is_empty())
    }
}

/// Logs in which some entries conflict. For a "no", one entry's term is then changed so that it breaks that rule.
pub fn possible(dice: &mut Dice, shape: Shape, reason: Option<PuzzleReason>) -> Option<Drawn> {
    let (history, mut logs) = dice.history(shape)?;
    let longest = logs.iter().max_by_key(|log| log.len())?;
    if logs.iter().all(|log| longest.starts_with(log)) {
        return None;
    }
    if reason.is_some() {
        let log = &mut logs[dice.below(shape.replicas)];
        let slot = dice.below(log.len());
        log[slot] = history.past[dice.below(history.past.len())].term;
    }
    with_reason(shape, &logs, history, reason)
}

fn with_reason(shape: Shape, logs: &[Log], history: History, reason: Option<PuzzleReason>) -> Option<Drawn> {
    if !shape.fits(logs) {
        return None;
    }
    let puzzle = Puzzle::of(logs);
    let answer = PuzzleAnswer::Possible { possible: reason.is_none(), reason };
    (rules::broken(&puzzle).map(|(broken, _)| broken) == reason).then_some(Drawn { puzzle, answer, history })
}

/// Logs that keep Log Matching, and in which a majority looks too up to date to have elected the last leader. Either it
/// really was, or some replicas got their entries only after that election.
fn hard_possible(dice: &mut Dice, shape: Shape, reason: Option<PuzzleReason>) -> Option<Drawn> {
    let mut logs = vec![Log::new(); shape.replicas];
    let mut past = Vec::new();
    let last = shape.terms as u8;
    let anyone: Vec<usize> = (0..shape.replicas).collect();
    for term in 1..=last + 1 {
        let candidates = if term == last && reason.is_some() { anyone.clone() } else { electable(&logs) };
        let leader = dice.one_of(&candidates);
        let (appends, reach) = match term {
            1 => (2 + dice.below(3), 4),
            _ if term <= last => (1 + dice.below(2), dice.below(2)),
            _ => (0, 1),
        };
        let step = dice.step(&logs, term, leader, appends, reach);
        step.apply(&mut logs);
        past.push(step);
    }
    let drawn = with_reason(shape, &logs, History { past, future: Vec::new() }, reason)?;
    let (_, base) = drawn.puzzle.log_at_election(last)?;
    let ahead = logs.iter().filter(|log| !log.contains(&last) && !grants(log, base)).count();
    (ahead >= quorum(shape.replicas)).then_some(drawn)
}

/// Logs in which a replica loses although its log is longer than a winner's. In a hard one, two replicas are down, and
/// that costs another replica its majority.
fn winners(dice: &mut Dice, shape: Shape, difficulty: PuzzleDifficulty) -> Option<Drawn> {
    let (history, logs) = dice.history(shape)?;
    let mut puzzle = Puzzle::of(&logs);
    let mut up: Vec<usize> = (0..shape.replicas).collect();
    if difficulty == Hard {
        for _ in 0..2 {
            puzzle.replicas[up.remove(dice.below(up.len()))].down = true;
        }
    }
    let winners = votes::winners(&votes::candidates(&puzzle));
    let losers: Vec<usize> = up.into_iter().filter(|replica| !winners.contains(replica)).collect();
    let any_pair = |holds: fn(&Log, &Log) -> bool| {
        losers.iter().any(|&loser| winners.iter().any(|&winner| holds(&logs[loser], &logs[winner])))
    };
    let longer_loses = any_pair(|loser, winner| loser.len() > winner.len());
    let length_decides = any_pair(|loser, winner| rank(loser).0 == rank(winner).0);
    let down_matters = electable(&logs).iter().any(|replica| losers.contains(replica));
    let is_trap = match difficulty {
        Easy => longer_loses,
        Medium => longer_loses && length_decides,
        Hard => longer_loses && length_decides && down_matters,
    };
    is_trap.then_some(Drawn { puzzle, answer: PuzzleAnswer::Winners { winners }, history })
}

/// Logs in which an entry on a majority is not safe. Unless it is easy, some replica also lacks a safe entry.
fn safe(dice: &mut Dice, shape: Shape, difficulty: PuzzleDifficulty, index: usize) -> Option<Drawn> {
    let (history, logs) = dice.history(shape)?;
    let safe = shared_by_electable(&logs);
    let slices: Vec<&[u8]> = logs.iter().map(Vec::as_slice).collect();
    let is_trap = safe.len() == index
        && on_majority(&slices, shape.replicas).len() > safe.len()
        && others_are_behind(&logs, &safe)
        && (difficulty == Easy || logs.iter().any(|log| !log.starts_with(&safe)));
    is_trap.then(|| Drawn { puzzle: Puzzle::of(&logs), answer: PuzzleAnswer::Safe { index }, history })
}
