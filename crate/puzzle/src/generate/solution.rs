//! The words of a generated puzzle: its prompt and its worked solution.

use crate::drawing::{Puzzle, PuzzleNote};
use crate::history::History;
use crate::logs::{Log, rank, shared_by_electable};
use crate::rules::{self, PuzzleReason};
use crate::{safety, story, votes, words};

use super::{PuzzleAnswer, PuzzleChoice, branches};

pub const CHOICES: [PuzzleChoice; 4] = [
    PuzzleChoice { reason: PuzzleReason::TermsDecrease, text: "Terms decrease along a log." },
    PuzzleChoice { reason: PuzzleReason::LogMatching, text: "Two logs violate Log Matching." },
    PuzzleChoice {
        reason: PuzzleReason::TwoLeaders,
        text: "Log Matching holds, but one term would need two leaders.",
    },
    PuzzleChoice {
        reason: PuzzleReason::Election,
        text: "The leader of some term could not have won its election.",
    },
];

pub const CAN_OCCUR: &str =
    "Can these logs occur together in the paper's Raft? If not, choose the first reason that applies.";

pub struct Solution {
    pub prompt: &'static str,
    pub choices: Vec<PuzzleChoice>,
    pub answer_text: String,
    pub notes: Vec<PuzzleNote>,
    pub misconception: &'static str,
}

pub fn of(puzzle: &Puzzle, answer: &PuzzleAnswer, history: &History) -> Solution {
    match answer {
        PuzzleAnswer::Possible { reason, .. } => possible(puzzle, *reason, history),
        PuzzleAnswer::Winners { winners: replicas } => winners(puzzle, replicas),
        PuzzleAnswer::Safe { .. } => safe(puzzle, &puzzle.all_logs().unwrap_or_default()),
    }
}

pub fn plain(text: impl Into<String>) -> PuzzleNote {
    PuzzleNote::new(text.into(), [])
}

fn possible(puzzle: &Puzzle, reason: Option<PuzzleReason>, history: &History) -> Solution {
    let passed = [
        "Terms never decrease along a log.",
        "Log Matching holds: logs with the same term at the same index are identical up to there.",
        "Each term's entries start at the same index in every log, so one leader can have written them.",
    ];
    let failed = CHOICES.iter().position(|choice| Some(choice.reason) == reason);
    let mut notes: Vec<PuzzleNote> =
        passed.into_iter().take(failed.unwrap_or(passed.len())).map(plain).collect();
    let mut misconception = match reason {
        Some(PuzzleReason::TermsDecrease) => "A log can hold its terms in any order.",
        Some(PuzzleReason::LogMatching) => "Logs can agree again after they have differed.",
        Some(_) => "Log Matching is enough for logs to be possible.",
        None => "Logs with conflicting entries cannot occur in a correct Raft.",
    };
    let broken = rules::broken(puzzle).map(|(_, note)| note);
    if let Some(note) = broken.or_else(|| branches::lost_election(puzzle)) {
        notes.push(note);
    } else {
        let history = history.clone().shorten(puzzle, |shorter| shorter.drawn_logs(puzzle).is_some());
        if history.past.last().is_some_and(|step| step.term > puzzle.highest_term()) {
            misconception = "A follower got each entry in the term in which that entry was written.";
        }
        notes.push(plain(
            "These checks are not enough, because every leader also needs votes. Here is a run that works.",
        ));
        for (step, line) in history.past.iter().zip(story::lines(puzzle, &history)) {
            let written = puzzle.known().flat_map(|(replica, log)| {
                (1..=log.len())
                    .filter(|&index| log[index - 1] == step.term)
                    .map(move |index| (replica, index))
            });
            notes.push(PuzzleNote::new(line, written));
        }
    }
    Solution {
        prompt: CAN_OCCUR,
        choices: CHOICES.to_vec(),
        answer_text: failed
            .map_or("Yes, these logs can occur.".into(), |nth| format!("No. {}", CHOICES[nth].text)),
        notes,
        misconception,
    }
}

/// Orders the logs by how up to date they are.
fn ranking(puzzle: &Puzzle) -> PuzzleNote {
    let mut logs: Vec<(usize, &[u8])> = puzzle.known().collect();
    logs.sort_by_key(|&(_, log)| std::cmp::Reverse(rank(log)));
    let describe = |&(replica, log): &(usize, &[u8])| {
        let (term, index) = rank(log);
        format!("{} (term {term}, index {index})", puzzle.name(replica))
    };
    let text = format!(
        "A replica votes only for a log that is at least as up to date as its own. The later last term wins, and length \
         only breaks a tie (§5.4.1). By last entry, from the most up to date: {}.",
        logs.iter().map(describe).collect::<Vec<_>>().join(", "),
    );
    PuzzleNote::new(text, logs.iter().map(|&(replica, log)| (replica, log.len())))
}

pub fn winners(puzzle: &Puzzle, winners: &[usize]) -> Solution {
    let mut needed =
        format!("A winner needs {} of the {} votes, including its own.", puzzle.quorum(), puzzle.size());
    let mut prompt = "There is no leader. Which replicas can win the next election? Choose all that can.";
    if puzzle.replicas.iter().any(|replica| replica.down) {
        prompt = "There is no leader. Which replicas can win the next election, while those that are down stay down? \
                  Choose all that can.";
        needed += " Replicas that are down do not vote, but the majority stays the same.";
    }
    let mut notes = vec![ranking(puzzle), plain(needed)];
    for candidate in votes::candidates(puzzle) {
        let voters = candidate.votes.iter().filter(|vote| vote.granted == Some(true));
        let last_entries = voters.map(|vote| (vote.voter, puzzle.log(vote.voter).map_or(0, <[u8]>::len)));
        notes.push(PuzzleNote::new(candidate.text, last_entries));
    }
    Solution {
        prompt,
        choices: Vec::new(),
        answer_text: format!("{} can win.", puzzle.names(winners.iter().copied())),
        notes,
        misconception: "The longest log wins.",
    }
}

fn safe(puzzle: &Puzzle, logs: &[Log]) -> Solution {
    let safe = shared_by_electable(logs);
    let index = safe.len();
    let winners = votes::winners(&votes::candidates(puzzle));
    let can_win = format!(
        "An entry is safe if no replica without it can become leader. With {} votes needed, {} can win the next election.",
        puzzle.quorum(),
        puzzle.names(winners.iter().copied()),
    );
    let lacking: Vec<usize> = (0..logs.len()).filter(|&replica| !logs[replica].starts_with(&safe)).collect();
    let why_safe = if lacking.is_empty() {
        format!("Every replica has the same entries up to index {index}, so every later leader has them.")
    } else {
        format!(
            "All of them have the same entries up to index {index}. {} {} not, but no replica with these entries will vote \
             for a log that is behind them. So every later leader has them.",
            puzzle.names(lacking.iter().copied()),
            words::plural(lacking.len(), "does", "do"),
        )
    };
    let next =
        (0..logs.len()).filter(|&replica| logs[replica].len() > index).map(|replica| (replica, index + 1));
    let (why_no_more, misconception) = match safety::threat(puzzle, &safe) {
        Some(threat) => (threat, "An entry that is stored on a majority is committed."),
        None => (
            format!("No entry at index {} is on a majority, so a replica without it can win.", index + 1),
            "An entry is safe only when every replica has it.",
        ),
    };
    let notes = vec![
        ranking(puzzle),
        PuzzleNote::new(can_win, winners.iter().map(|&winner| (winner, logs[winner].len()))),
        PuzzleNote::new(why_safe, safety::copies(puzzle, &safe)),
        PuzzleNote::new(why_no_more, next),
    ];
    Solution {
        prompt: "There is no leader, and no message is in flight. Up to which index are entries safe, so \
                 that no later leader can overwrite them? Answer 0 if none is.",
        choices: Vec::new(),
        answer_text: format!("Up to index {index}."),
        notes,
        misconception,
    }
}
