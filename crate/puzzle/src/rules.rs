//! Reasons why logs cannot occur that need no search. Each is a proof.

use serde::{Deserialize, Serialize};

use super::drawing::{Puzzle, PuzzleNote};
use super::logs::{last_term, shared};
use super::words;

/// Why logs cannot occur. If several reasons apply, the first one is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "snake_case")]
pub enum PuzzleReason {
    /// Terms decrease along a log.
    TermsDecrease,
    /// Two logs agree on an entry, but not on the entries before it.
    LogMatching,
    /// No single leader can have written all entries of one term.
    TwoLeaders,
    /// The named leader's log does not fit its term.
    LeaderLog,
    /// The leader of some term cannot have won its election.
    Election,
    /// The search found no run, and no single election is to blame.
    Search,
}

type Rule = fn(&Puzzle) -> Option<PuzzleNote>;

/// Each rule relies on the ones before it.
const RULES: [(PuzzleReason, Rule); 5] = [
    (PuzzleReason::TermsDecrease, terms_decrease),
    (PuzzleReason::LogMatching, log_matching),
    (PuzzleReason::TwoLeaders, two_leaders),
    (PuzzleReason::LeaderLog, leader_log),
    (PuzzleReason::Election, too_many_ahead),
];

/// The first rule that the logs break.
pub fn broken(puzzle: &Puzzle) -> Option<(PuzzleReason, PuzzleNote)> {
    RULES.iter().find_map(|&(reason, rule)| Some((reason, rule(puzzle)?)))
}

fn terms_decrease(puzzle: &Puzzle) -> Option<PuzzleNote> {
    puzzle.known().find_map(|(replica, log)| {
        let index = log.windows(2).position(|pair| pair[0] > pair[1])? + 1;
        let (earlier, later) = (log[index - 1], log[index]);
        let text = format!(
            "Terms decrease in {}'s log: index {index} has term {earlier}, and index {} has term {later}. The leader of \
             term {later} cannot have had an entry from term {earlier}, which came after its own (§5.3).",
            puzzle.name(replica),
            index + 1,
        );
        Some(PuzzleNote::new(text, [(replica, index), (replica, index + 1)]))
    })
}

/// Every two known logs.
fn pairs(puzzle: &Puzzle) -> impl Iterator<Item = [(usize, &[u8]); 2]> {
    puzzle.known().flat_map(|one| {
        let later = puzzle.known().filter(move |other| other.0 > one.0);
        later.map(move |other| [one, other])
    })
}

fn log_matching(puzzle: &Puzzle) -> Option<PuzzleNote> {
    pairs(puzzle).find_map(|[(a, one), (b, other)]| {
        let differ = shared(one, other) + 1;
        let agree = (differ..=one.len().min(other.len())).find(|&index| one[index - 1] == other[index - 1])?;
        let text = format!(
            "Log Matching fails: {} both have term {} at index {agree}, so their logs must be identical up to there \
             (§5.3). But they differ at index {differ}.",
            puzzle.names([a, b]),
            one[agree - 1],
        );
        Some(PuzzleNote::new(text, [(a, differ), (b, differ), (a, agree), (b, agree)]))
    })
}

fn two_leaders(puzzle: &Puzzle) -> Option<PuzzleNote> {
    pairs(puzzle).find_map(|[(a, one), (b, other)]| {
        let first = |log: &[u8], term: u8| log.iter().position(|&entry| entry == term);
        one.iter().find_map(|&term| {
            let (in_one, in_other) = (first(one, term)? + 1, first(other, term)? + 1);
            if in_one == in_other {
                return None;
            }
            let text = format!(
                "Term {term} would need two leaders: its entries start at index {in_one} in {}'s log, but at index \
                 {in_other} in {}'s. A term has at most one leader (§5.2), and that leader starts writing at one index, \
                 right after the log that it was elected with.",
                puzzle.name(a),
                puzzle.name(b),
            );
            Some(PuzzleNote::new(text, [(a, in_one), (b, in_other)]))
        })
    })
}

fn leader_log(puzzle: &Puzzle) -> Option<PuzzleNote> {
    let leader = puzzle.leader?;
    let (own, name, term) = (puzzle.log(leader.replica)?, puzzle.name(leader.replica), leader.term);
    if let Some(slot) = own.iter().position(|&entry| entry > term) {
        let text = format!(
            "{name} leads term {term}, but has an entry from term {} at index {}. A leader steps down as soon as it hears \
             of a later term (§5.1).",
            own[slot],
            slot + 1,
        );
        return Some(PuzzleNote::new(text, [(leader.replica, slot + 1)]));
    }
    puzzle.known().find_map(|(replica, log)| {
        let index = (1..=log.len()).find(|&index| log[index - 1] == term && own.get(index - 1) != Some(&term))?;
        let text = format!(
            "{} has an entry from term {term} at index {index}, and {name} does not. But only {name}, the leader of term \
             {term}, can have written that entry, and a leader never removes entries from its own log (§5.3).",
            puzzle.name(replica),
        );
        Some(PuzzleNote::new(text, [(replica, index), (leader.replica, index.min(own.len() + 1))]))
    })
}

/// Finds an election that too many earlier leaders would have refused.
fn too_many_ahead(puzzle: &Puzzle) -> Option<PuzzleNote> {
    puzzle.terms().into_iter().find_map(|term| {
        let (witness, base) = puzzle.log_at_election(term)?;
        let ahead = leaders_ahead(puzzle, term, base)?;
        let left = puzzle.size().saturating_sub(ahead.len());
        if left >= puzzle.quorum() {
            return None;
        }
        let text = format!(
            "Nobody could have elected the leader of term {term}. It was elected with {}. The leaders of terms {} had \
             each written their own entry at index {} by then, so they are {} different replicas, and all were more up to \
             date (§5.4.1). That leaves at most {left} of the {} votes needed.",
            words::the_log(base),
            words::list(ahead.iter().map(|&(earlier, _)| earlier)),
            base.len() + 1,
            ahead.len(),
            puzzle.quorum(),
        );
        let marked = ahead.iter().map(|&(_, replica)| replica).chain([witness]);
        Some(PuzzleNote::new(text, marked.map(|replica| (replica, base.len() + 1))))
    })
}

/// The terms before `term` whose leaders wrote an entry right after `base`, each with a replica that has that entry.
///
/// As long as every leader has `base`, a log that goes beyond it never shrinks back to it. So these leaders are all
/// different, and still ahead in `term`. Returns `None` if some leader in between may have lacked `base`.
fn leaders_ahead(puzzle: &Puzzle, term: u8, base: &[u8]) -> Option<Vec<(u8, usize)>> {
    let has_base = |between| puzzle.log_at_election(between).is_some_and(|(_, log)| log.starts_with(base));
    if !base.is_empty() && !(last_term(base) + 1..term).all(has_base) {
        return None;
    }
    let holder = |earlier: u8| {
        let mut logs = puzzle.known();
        let (replica, _) =
            logs.find(|(_, log)| log.starts_with(base) && log.get(base.len()) == Some(&earlier))?;
        Some((earlier, replica))
    };
    Some((1..term).filter_map(holder).collect())
}
