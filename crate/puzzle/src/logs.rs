//! Raft's rules for logs that are only lists of terms.

use crate::raft::{Rules, majority_of};

/// The terms of a log's entries. The entry with index 1 comes first.
pub type Log = Vec<u8>;

/// How many of `replicas` are a majority.
pub fn quorum(replicas: usize) -> usize {
    majority_of(replicas, Rules::default())
}

/// The term of the last entry, or 0 for an empty log.
pub fn last_term(log: &[u8]) -> u8 {
    log.last().copied().unwrap_or(0)
}

/// Orders logs by how up to date they are: the later last term wins, then the longer log (§5.4.1).
pub fn rank(log: &[u8]) -> (u8, usize) {
    (last_term(log), log.len())
}

/// Whether a replica with the log `voter` may vote for a candidate with the log `candidate`.
pub fn grants(voter: &[u8], candidate: &[u8]) -> bool {
    rank(voter) <= rank(candidate)
}

/// How many entries two logs share, counted from the first.
pub fn shared(one: &[u8], other: &[u8]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}

/// The replicas that can win an election in which all replicas vote.
pub fn electable(logs: &[Log]) -> Vec<usize> {
    let votes = |candidate: &Log| logs.iter().filter(|voter| grants(voter, candidate)).count();
    (0..logs.len()).filter(|&replica| votes(&logs[replica]) >= quorum(logs.len())).collect()
}

/// The entries that every possible winner of the next election has.
pub fn shared_by_electable(logs: &[Log]) -> Log {
    let winners = electable(logs);
    let first = &logs[winners[0]];
    let length = winners.iter().map(|&winner| shared(first, &logs[winner])).min().unwrap_or(0);
    first[..length].to_vec()
}

/// The longest run of entries from index 1 on that a majority of `replicas` stores.
pub fn on_majority<'a>(logs: &[&'a [u8]], replicas: usize) -> &'a [u8] {
    let prefixes = logs.iter().flat_map(|&log| (1..=log.len()).map(move |length| &log[..length]));
    let copies = |prefix: &[u8]| logs.iter().filter(|log| log.starts_with(prefix)).count();
    let stored = prefixes.filter(|prefix| copies(prefix) >= quorum(replicas));
    stored.max_by_key(|prefix| prefix.len()).unwrap_or_default()
}
