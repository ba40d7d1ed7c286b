//! A puzzle as it is drawn, its limits, and marks on it.

use serde::{Deserialize, Serialize};

use crate::json::BadInput;

use super::logs::{self, Log};
use super::words;

pub const MIN_REPLICAS: usize = 3;
pub const MAX_REPLICAS: usize = 7;
pub const MAX_ENTRIES: usize = 12;
/// Searches add up to 15 terms, and the sum must fit a byte.
pub const HIGHEST_TERM: u8 = 200;
/// How many different terms a puzzle may show.
pub const MAX_TERMS: u8 = 12;
pub const LONGEST_NAME: usize = 16;

/// The logs of a cluster at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct Puzzle {
    /// Everywhere else, a replica is its position in this list.
    pub replicas: Vec<PuzzleReplica>,
    pub leader: Option<PuzzleLeader>,
    /// No replica has begun a term after the highest one shown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub no_later_term: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct PuzzleReplica {
    pub name: String,
    /// The terms of its entries, if they are known.
    pub log: Option<Vec<u8>>,
    /// A replica that is down takes no part in the next election, but may restart later.
    pub down: bool,
}

/// A replica that won this term and has not heard of a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleLeader {
    pub replica: usize,
    pub term: u8,
}

/// An entry to highlight. An index past the last entry marks the end of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleMark {
    pub replica: usize,
    pub index: usize,
}

/// An explanation, and the entries that it is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleNote {
    pub text: String,
    pub marks: Vec<PuzzleMark>,
}

impl PuzzleNote {
    /// A note that marks these pairs of replica and index. Index 0 is no entry, and is left out.
    pub fn new(text: String, marks: impl IntoIterator<Item = (usize, usize)>) -> Self {
        let marks = marks.into_iter().filter(|&(_, index)| index > 0);
        let mut marks: Vec<_> = marks.map(|(replica, index)| PuzzleMark { replica, index }).collect();
        marks.sort_unstable();
        marks.dedup();
        Self { text, marks }
    }
}

/// The name of a replica in a scenario, and in a puzzle that gives it none.
pub fn default_name(replica: usize) -> String {
    format!("S{}", replica + 1)
}

impl Puzzle {
    /// A puzzle in which these are the logs of S1, S2 and so on.
    pub fn of(logs: &[Log]) -> Self {
        let replica = |(nth, log): (usize, &Log)| PuzzleReplica {
            name: default_name(nth),
            log: Some(log.clone()),
            down: false,
        };
        Self { replicas: logs.iter().enumerate().map(replica).collect(), leader: None, no_later_term: false }
    }

    /// Refuses a puzzle that is over a limit. Everything else in this module relies on that.
    pub fn check(&self) -> Result<(), BadInput> {
        let refuse = |place: &str, message: String| Err(BadInput::new(place.into(), message));
        let count = self.size();
        if !(MIN_REPLICAS..=MAX_REPLICAS).contains(&count) {
            let message = format!("a puzzle has {MIN_REPLICAS} to {MAX_REPLICAS} replicas, not {count}");
            return refuse("puzzle.replicas", message);
        }
        for (nth, replica) in self.replicas.iter().enumerate() {
            if let Err(message) = replica.check(&self.replicas[..nth]) {
                return refuse(&format!("puzzle.replicas[{nth}]"), message);
            }
        }
        let terms = self.terms().len();
        if terms > MAX_TERMS.into() {
            return refuse(
                "logs",
                format!("there are {terms} different terms, and the limit is {MAX_TERMS}"),
            );
        }
        match self.leader {
            Some(leader) if leader.replica >= count => refuse(
                "puzzle.leader",
                format!("there is no replica {}: use 0 to {}", leader.replica, count - 1),
            ),
            Some(leader) => {
                check_term(leader.term.into()).map(drop).or_else(|why| refuse("puzzle.leader", why))
            }
            None => Ok(()),
        }
    }

    pub const fn size(&self) -> usize {
        self.replicas.len()
    }

    pub fn quorum(&self) -> usize {
        logs::quorum(self.size())
    }

    pub fn name(&self, replica: usize) -> &str {
        &self.replicas[replica].name
    }

    /// "S1, S2 and S3".
    pub fn names(&self, replicas: impl IntoIterator<Item = usize>) -> String {
        words::list(replicas.into_iter().map(|replica| self.name(replica)))
    }

    pub fn log(&self, replica: usize) -> Option<&[u8]> {
        self.replicas[replica].log.as_deref()
    }

    /// The known logs, each with its replica.
    pub fn known(&self) -> impl Iterator<Item = (usize, &[u8])> {
        (0..self.size()).filter_map(|replica| Some((replica, self.log(replica)?)))
    }

    /// All logs, if none is unknown.
    pub fn all_logs(&self) -> Option<Vec<Log>> {
        self.replicas.iter().map(|replica| replica.log.clone()).collect()
    }

    /// Whether a known log has this entry.
    pub fn has_entry(&self, index: usize, term: u8) -> bool {
        self.known().any(|(_, log)| log.get(index - 1) == Some(&term))
    }

    pub fn longest(&self) -> usize {
        self.known().map(|(_, log)| log.len()).max().unwrap_or(0)
    }

    /// The terms that certainly had a leader, in order.
    pub fn terms(&self) -> Vec<u8> {
        let of_entries = self.known().flat_map(|(_, log)| log.iter().copied());
        let mut terms: Vec<u8> = of_entries.chain(self.leader.map(|leader| leader.term)).collect();
        terms.sort_unstable();
        terms.dedup();
        terms
    }

    pub fn highest_term(&self) -> u8 {
        self.terms().pop().unwrap_or(0)
    }

    /// Whether searches let this term have a leader. If terms are high, a gap between two drawn terms gets only as many
    /// leaders as the time after the last one does, which keeps the formula small.
    pub fn is_searched(&self, term: u8) -> bool {
        let highest = self.highest_term();
        let drawn_before = self.terms().into_iter().rfind(|&drawn| drawn <= term).unwrap_or(0);
        highest <= MAX_TERMS || term > highest || usize::from(term - drawn_before) < self.size()
    }

    /// The log that the leader of `term` had when it was elected, and a replica whose log shows this. A leader only
    /// appends, so that log is what comes before the term's first entry.
    pub fn log_at_election(&self, term: u8) -> Option<(usize, &[u8])> {
        let by_entry = self.known().find_map(|(replica, log)| {
            let first = log.iter().position(|&entry| entry == term)?;
            Some((replica, &log[..first]))
        });
        by_entry.or_else(|| {
            let leader = self.leader.filter(|leader| leader.term == term)?;
            Some((leader.replica, self.log(leader.replica)?))
        })
    }

    /// The named leader, if it must stay out of `term` so that it never hears of that term.
    pub fn absent_in(&self, term: u8) -> Option<usize> {
        self.leader.filter(|leader| leader.term < term).map(|leader| leader.replica)
    }
}

impl PuzzleReplica {
    /// Says what is wrong with this replica, which comes after `earlier`.
    pub fn check(&self, earlier: &[Self]) -> Result<(), String> {
        let length = self.name.chars().count();
        if !(1..=LONGEST_NAME).contains(&length) {
            return Err(format!("a name has 1 to {LONGEST_NAME} characters, not {length}"));
        }
        if !self.name.starts_with(char::is_alphanumeric) || !self.name.chars().all(is_of_name) {
            return Err(format!("{:?} is not a name: use letters and digits, such as S1", self.name));
        }
        if earlier.iter().any(|other| other.name == self.name) {
            return Err(format!("two replicas are named {}", self.name));
        }
        let log = self.log.as_deref().unwrap_or_default();
        if log.len() > MAX_ENTRIES {
            return Err(format!("{} has {} entries, and the limit is {MAX_ENTRIES}", self.name, log.len()));
        }
        log.iter().try_for_each(|&term| check_term(term.into()).map(drop))
    }
}

/// Whether a name may contain this character.
pub fn is_of_name(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '-' | '.')
}

/// The term, if a puzzle may have it.
pub fn check_term(term: u64) -> Result<u8, String> {
    match u8::try_from(term) {
        Ok(term @ 1..=HIGHEST_TERM) => Ok(term),
        _ => Err(format!("term {term} is not allowed: terms go from 1 to {HIGHEST_TERM}")),
    }
}
