//! Compares all three answers with an enumeration that shares no code with the solver: three replicas, up to three
//! entries each, and terms 1 to 3.

use std::collections::BTreeSet;

use crate::{Puzzle, solve};

/// A log has room for one entry more than a puzzle shows. Zero is an empty slot.
type Log = [u8; 4];
type State = [Log; 3];

fn length(log: Log) -> usize {
    log.iter().filter(|&&term| term > 0).count()
}

fn wins(state: State, candidate: usize) -> bool {
    let last = |log: Log| (log.into_iter().rfind(|&term| term > 0), length(log));
    (0..3).any(|voter| voter != candidate && last(state[voter]) <= last(state[candidate]))
}

/// What a follower's log can be after one AppendEntries with any part of the leader's log, as Figure 2 words it.
fn after_append(follower: Log, leader: Log) -> BTreeSet<Log> {
    let mut results = BTreeSet::from([follower]);
    for previous in (0..length(leader)).filter(|&at| at == 0 || follower[at - 1] == leader[at - 1]) {
        let mut log = follower;
        for slot in previous..length(leader) {
            if log[slot] != leader[slot] {
                log[slot..].fill(0);
                log[slot] = leader[slot];
            }
            results.insert(log);
        }
    }
    results
}

/// The states after one more term, with their logs sorted.
fn after_term(states: &BTreeSet<State>, term: u8) -> BTreeSet<State> {
    let mut next = states.clone();
    for &state in states {
        for leader in (0..3).filter(|&candidate| wins(state, candidate)) {
            for end in length(state[leader])..=4 {
                let mut own = state[leader];
                own[length(state[leader])..end].fill(term);
                let others = after_append(state[(leader + 2) % 3], own);
                for one in after_append(state[(leader + 1) % 3], own) {
                    for &other in &others {
                        let mut state = [own, one, other];
                        state.sort_unstable();
                        next.insert(state);
                    }
                }
            }
        }
    }
    next
}

/// How many entries every leader of the next `elections` has in common.
fn safe(state: State, elections: u8) -> usize {
    let later = (4..3 + elections).fold(BTreeSet::from([state]), |states, term| after_term(&states, term));
    let leaders = later
        .iter()
        .flat_map(|&state| (0..3).filter(move |&one| wins(state, one)).map(move |one| state[one]));
    let leaders: Vec<Log> = leaders.collect();
    (0..4)
        .take_while(|&slot| leaders.iter().all(|log| log[slot] > 0 && log[slot] == leaders[0][slot]))
        .count()
}

/// Compares every `stride`th set of logs. Returns how many were compared, and how many of those can occur.
fn compare(stride: usize, last_term: u8, elections: u8) -> (usize, usize) {
    let reachable =
        (1..=last_term).fold(BTreeSet::from([[[0; 4]; 3]]), |states, term| after_term(&states, term));
    let by_term: Vec<_> = (0..=3)
        .map(|last| (1..=last).fold(BTreeSet::from([[[0; 4]; 3]]), |states, term| after_term(&states, term)))
        .collect();
    let digits = (0..64).map(|number| [number / 16, number / 4 % 4, number % 4, 0]);
    let logs: Vec<Log> = digits.filter(|log| !log[..length(*log)].contains(&0)).collect();
    let mut states = Vec::new();
    for (first, &a) in logs.iter().enumerate() {
        for (second, &b) in logs.iter().enumerate().skip(first) {
            states.extend(logs[second..].iter().map(|&c| [a, b, c]));
        }
    }
    let (mut compared, mut possible) = (0, 0);
    for sorted in states.into_iter().step_by(stride) {
        let mut state = sorted;
        state.rotate_left(compared % 3);
        let puzzle = Puzzle::of(&state.map(|log| log[..length(log)].to_vec()));
        let found = solve(&puzzle).expect("it is within the limits");
        let occurs_in_time = by_term[usize::from(puzzle.highest_term())].contains(&sorted);
        let in_time = solve(&Puzzle { no_later_term: true, ..puzzle }).expect("it is within the limits");
        assert_eq!(in_time.occurrence.possible, Some(occurs_in_time), "{state:?}, no later term");
        let occurs = reachable.contains(&sorted);
        assert_eq!(found.occurrence.possible, Some(occurs), "{state:?}");
        assert_eq!(found.winners, (0..3).filter(|&one| wins(state, one)).collect::<Vec<_>>(), "{state:?}");
        assert_eq!(
            found.safety.map(|safety| safety.index),
            occurs.then(|| safe(state, elections)),
            "{state:?}"
        );
        compared += 1;
        possible += usize::from(occurs);
    }
    (compared, possible)
}

#[test]
fn a_sample_of_small_puzzles_agrees_with_brute_force() {
    let (compared, possible) = compare(13, 4, 2);
    assert!(compared == 884 && possible > 30, "{compared} compared, {possible} possible");
}

#[test]
#[ignore = "measures a figure"]
#[allow(clippy::print_stdout, reason = "it reports the figure")]
fn all_small_puzzles_agree_with_brute_force() {
    let (compared, possible) = compare(1, 7, 4);
    assert_eq!(compared, 11_480);
    println!("{compared} sets of logs agree with brute force; {possible} of them can occur");
}
