//! Turns a teacher's drawing into a question, with the solver's answer as its key.

use crate::drawing::{Puzzle, PuzzleNote};
use crate::history::History;
use crate::json::BadInput;
use crate::occurrence::{self, PuzzleOccurrence};
use crate::rules::PuzzleReason;
use crate::{past, safety, votes};

use super::solution::{self, CHOICES, plain};
use super::{GeneratedPuzzle, PuzzleAnswer, PuzzleChoice, PuzzleQuestion};

const MINUTES: u32 = 5;

/// Refuses a question that has no certain answer.
pub fn pose(puzzle: &Puzzle, question: PuzzleQuestion) -> Result<GeneratedPuzzle, BadInput> {
    puzzle.check()?;
    let (found, history) = occurrence::decide(puzzle, past::CONFLICTS);
    let posed = match (question, found.possible) {
        (_, None) => Err("the solver cannot tell whether these logs can occur"),
        (PuzzleQuestion::Possible, _) => Ok(possible(puzzle, found)),
        (_, Some(false)) => Err("these logs cannot occur"),
        (PuzzleQuestion::Winners, _) => winners(puzzle),
        (PuzzleQuestion::Safe, _) => safe(puzzle, history.as_ref()),
    };
    posed.map_err(|why| BadInput::new("logs".into(), format!("{why}, so this question cannot be graded")))
}

fn question(
    puzzle: &Puzzle,
    prompt: &'static str,
    answer: PuzzleAnswer,
    answer_text: String,
    solution: Vec<PuzzleNote>,
) -> GeneratedPuzzle {
    GeneratedPuzzle {
        puzzle: puzzle.clone(),
        prompt,
        choices: Vec::new(),
        answer,
        answer_text,
        solution,
        misconception: "",
        minutes: MINUTES,
    }
}

fn possible(puzzle: &Puzzle, found: PuzzleOccurrence) -> GeneratedPuzzle {
    let mut choices = CHOICES.to_vec();
    choices.retain(|choice| choice.reason != PuzzleReason::Election);
    if puzzle.leader.is_some() {
        choices.push(PuzzleChoice {
            reason: PuzzleReason::LeaderLog,
            text: "The leader's log does not fit its term.",
        });
    }
    // Students cannot know whether the solver blames one election or several, so both are one choice.
    choices.push(PuzzleChoice {
        reason: PuzzleReason::Election,
        text: "No sequence of elections leads to these logs.",
    });
    let reason = found
        .reason
        .map(|reason| if reason == PuzzleReason::Search { PuzzleReason::Election } else { reason });
    let chosen = choices.iter().find(|choice| Some(choice.reason) == reason);
    let answer_text =
        chosen.map_or("Yes, these logs can occur.".into(), |choice| format!("No. {}", choice.text));
    let mut notes = vec![PuzzleNote { text: found.text, marks: found.marks }];
    notes.extend(found.run.into_iter().flat_map(|run| run.steps).chain(found.bounds).map(plain));
    let answer = PuzzleAnswer::Possible { possible: reason.is_none(), reason };
    GeneratedPuzzle { choices, ..question(puzzle, solution::CAN_OCCUR, answer, answer_text, notes) }
}

fn winners(puzzle: &Puzzle) -> Result<GeneratedPuzzle, &'static str> {
    let candidates = votes::candidates(puzzle);
    if candidates.iter().any(|candidate| candidate.wins.is_none()) {
        return Err("who can win depends on an unknown log");
    }
    let winners = votes::winners(&candidates);
    if winners.is_empty() {
        return Err("nobody can win, which looks the same as no answer");
    }
    let solved = solution::winners(puzzle, &winners);
    let prompt = match puzzle.leader {
        Some(_) => {
            "The leader's term ends now, and any replica that is down stays down. Which replicas can win the next \
                    election? Choose all that can."
        }
        None => solved.prompt,
    };
    Ok(question(puzzle, prompt, PuzzleAnswer::Winners { winners }, solved.answer_text, solved.notes))
}

fn safe(puzzle: &Puzzle, history: Option<&History>) -> Result<GeneratedPuzzle, &'static str> {
    let found = safety::decide(puzzle, history, past::CONFLICTS).filter(|found| found.complete);
    let found = found.ok_or("the solver cannot tell which entries are safe")?;
    let prompt = "No message is in flight. Up to which index are entries certain to be safe, so that no later leader \
                  can overwrite them? Answer 0 if none is.";
    let mut notes: Vec<PuzzleNote> =
        votes::candidates(puzzle).into_iter().map(|one| plain(one.text)).collect();
    notes.push(PuzzleNote { text: found.text, marks: found.marks });
    notes.extend(found.bounds.map(plain));
    let answer_text =
        if found.index == 0 { "0 (none).".into() } else { format!("Up to index {}.", found.index) };
    Ok(question(puzzle, prompt, PuzzleAnswer::Safe { index: found.index }, answer_text, notes))
}
