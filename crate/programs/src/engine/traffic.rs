//! Counts messages by type and second, to name the type that a storm consists of.

use std::collections::BTreeMap;
use std::fmt;

use crate::json::to_json;
use crate::raft::Micros;

/// This many messages in a schedule are a storm.
pub const STORM: u64 = 50_000;

const LONGEST_TYPE: usize = 40;

#[derive(Default)]
pub struct Traffic {
    current: Second,
    busiest: Second,
}

#[derive(Default)]
struct Second {
    /// Since the start of the run.
    nth: u64,
    total: u64,
    by_type: BTreeMap<String, u64>,
}

/// The most frequent type of message in the busiest second.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Busiest {
    second: u64,
    total: u64,
    name: String,
    count: u64,
    /// The type of request that the marked line of a storm sends, if the storm has a line.
    pub marked_request: Option<String>,
}

impl Traffic {
    pub fn add(&mut self, at: Micros, name: &str) {
        let nth = at.0 / 1_000_000;
        if nth != self.current.nth {
            let past = std::mem::replace(&mut self.current, Second { nth, ..Second::default() });
            if past.total > self.busiest.total {
                self.busiest = past;
            }
        }
        self.current.total += 1;
        match self.current.by_type.get_mut(name) {
            Some(count) => *count += 1,
            None => drop(self.current.by_type.insert(name.into(), 1)),
        }
    }

    pub fn busiest(&self) -> Option<Busiest> {
        let second = if self.current.total > self.busiest.total { &self.current } else { &self.busiest };
        let (name, &count) = second.by_type.iter().max_by_key(|&(_, count)| count)?;
        Some(Busiest {
            second: second.nth,
            total: second.total,
            name: name.chars().take(LONGEST_TYPE).collect(),
            count,
            marked_request: None,
        })
    }
}

impl fmt::Display for Busiest {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { second, total, name, count, .. } = self;
        let name = to_json(name);
        write!(
            out,
            "In the busiest second, starting at {second} s, {count} of {total} messages have the type {name}."
        )
    }
}
