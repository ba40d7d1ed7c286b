//! Tells what happens in a term.

use super::drawing::Puzzle;
use super::history::{History, HistoryStep};
use super::logs::{Log, shared};
use super::words;

/// "S1 wins term 3 with votes from S2 and S3."
pub fn election(puzzle: &Puzzle, step: &HistoryStep, before: &[Log], absent: Option<usize>) -> String {
    let mut voters = step.voters(before, absent);
    voters.retain(|&voter| voter != step.leader);
    let votes = words::plural(voters.len(), "a vote", "votes");
    format!(
        "{} wins term {} with {votes} from {}.",
        puzzle.name(step.leader),
        step.term,
        puzzle.names(voters)
    )
}

/// "S1 appends entries 3 and 4. It replicates its log to S2 up to index 3."
pub fn replication(puzzle: &Puzzle, step: &HistoryStep, before: &[Log]) -> String {
    let mut after = before.to_vec();
    step.apply(&mut after);
    let (leader, length) = (puzzle.name(step.leader), after[step.leader].len());
    let mut text = match step.appends {
        0 => format!("{leader} appends nothing."),
        count => {
            format!("{leader} appends {}.", words::entries_at(length - count + 1, length))
        }
    };
    let changed: Vec<usize> =
        (0..after.len()).filter(|&one| one != step.leader && after[one] != before[one]).collect();
    if changed.is_empty() && step.appends > 0 {
        text += &format!(" No other replica gets {}.", words::plural(step.appends, "it", "them"));
    }
    let mut parts = Vec::new();
    for index in (1..=length).rev() {
        let followers: Vec<usize> =
            changed.iter().copied().filter(|&one| after[one].len() == index).collect();
        if !followers.is_empty() {
            let part = if index == length { "in full".into() } else { format!("up to index {index}") };
            parts.push(format!("to {} {part}", puzzle.names(followers)));
        }
    }
    if !parts.is_empty() {
        text += &format!(" It replicates its log {}.", parts.join(", and "));
    }
    let losers: Vec<usize> =
        changed.into_iter().filter(|&one| shared(&before[one], &after[one]) < before[one].len()).collect();
    if !losers.is_empty() {
        let remove = words::plural(losers.len(), "removes", "remove");
        text += &format!(" {} {remove} conflicting entries.", puzzle.names(losers));
    }
    text
}

/// One line for each term that has a leader.
pub fn lines(puzzle: &Puzzle, history: &History) -> Vec<String> {
    let mut logs = vec![Log::new(); puzzle.size()];
    let past = history.past.iter().map(|step| (step, puzzle.absent_in(step.term)));
    let mut lines = Vec::new();
    for (step, absent) in past.chain(history.future.iter().map(|step| (step, None))) {
        lines.push(format!("{} {}", election(puzzle, step, &logs, absent), replication(puzzle, step, &logs)));
        step.apply(&mut logs);
    }
    lines
}
