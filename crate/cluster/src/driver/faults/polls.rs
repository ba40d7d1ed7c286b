//! Decides whether a request only repeats the one before it: the same request, with the same answer.
//!
//! Times do not count, because a program puts the time into each call of a machine, or into each try to take a lease.

use std::collections::BTreeSet;
use std::rc::Rc;

use playground_raft::kv::Op;
use playground_raft::raft::Micros;
use playground_sim::scenario::ClientId;
use playground_sim::sim::Reply;

use crate::faults::Sent;
use crate::machine::{CallResults, Record};

/// A program may round its times to whole milliseconds.
const ROUNDING_MS: f64 = 1.1;

pub(super) struct Request {
    /// Its place in the clients' history.
    pub(super) index: usize,
    pub(super) client: ClientId,
    pub(super) op: Rc<Op>,
    pub(super) reply: Option<Reply>,
    /// `None` if it cannot get a fault.
    pub(super) sent: Option<Sent>,
    pub(super) asked: Micros,
    pub(super) timed_out_at: Option<Micros>,
    /// When it reached the store, or else when it was sent.
    pub(super) at: Micros,
}

pub(super) struct Polls<'a> {
    /// The bits of each number that has grown with the clock from one request to the next.
    times: BTreeSet<u64>,
    /// `None` in a test of the store.
    calls: Option<CallResults<'a>>,
}

impl<'a> Polls<'a> {
    pub(super) fn new(senders: &[Vec<Request>], record: Option<&'a Record>) -> Self {
        let mut times = BTreeSet::new();

        for [one, next] in senders.iter().flat_map(|requests| requests.array_windows()) {
            let elapsed_ms = ms_of(next.asked) - ms_of(one.asked);

            for (old_text, new_text) in texts(&one.op).into_iter().zip(texts(&next.op)) {
                for (old, new) in changed_numbers(old_text, new_text).unwrap_or_default() {
                    if (new - old - elapsed_ms).abs() < ROUNDING_MS {
                        times.extend([old.to_bits(), new.to_bits()]);
                    }
                }
            }
        }
        Self { times, calls: record.map(Record::call_results) }
    }

    /// Both requests are from the same sender, and so for the same key.
    pub(super) fn are_equal(&self, one: &Request, next: &Request) -> bool {
        let are_answers_equal = match (&one.reply, &next.reply) {
            (Some(Reply::Ok(Some(old))), Some(Reply::Ok(Some(new)))) => self.differ_only_in_times(old, new),
            (old, new) => old == new,
        };

        are_answers_equal && self.ask_the_same(one, next) && self.is_poll_of_machine(one, next)
    }

    pub(super) fn ask_the_same(&self, one: &Request, next: &Request) -> bool {
        // A compare-and-set that fails writes nothing, so its value does not matter.
        let compared = if next.reply == Some(Reply::Fail) { 1 } else { 2 };
        let mut pairs = texts(&one.op).into_iter().zip(texts(&next.op)).take(compared);

        one.op.name() == next.op.name() && pairs.all(|(old, new)| self.differ_only_in_times(old, new))
    }

    /// A call that changes its machine is no poll, even if it always gets the same answer.
    fn is_poll_of_machine(&self, one: &Request, next: &Request) -> bool {
        let Some(calls) = &self.calls else { return true };
        let (old, new) = match (calls.answer(one.index), calls.answer(next.index)) {
            (Some(old), Some(new)) => (old, new),
            (old, new) => return old == new,
        };

        // If the states are too long to keep, the answers decide.
        self.differ_only_in_times(old, new) && changes_machine(calls, next.index, next.asked) != Some(true)
    }

    fn differ_only_in_times(&self, old: &str, new: &str) -> bool {
        let is_time = |number: f64| self.times.contains(&number.to_bits());
        changed_numbers(old, new)
            .is_some_and(|changes| changes.iter().all(|&(old, new)| is_time(old) && is_time(new)))
    }
}

/// Whether a call has changed more than times. `None` if it was not executed, or if its states are not known.
pub(super) fn changes_machine(calls: &CallResults<'_>, request: usize, asked: Micros) -> Option<bool> {
    let (before, after) = calls.states_around(request)?;

    // A machine keeps the time that its last command has brought, and the ends of its leases.
    let has_time = |command: &str| command.contains(&(asked.0 / 1000).to_string());
    let is_time = |&(_, new): &(f64, f64)| {
        new > ms_of(asked) - ROUNDING_MS && calls.command(request).is_some_and(has_time)
    };

    Some(!changed_numbers(before, after).is_some_and(|changes| changes.iter().all(is_time)))
}

/// What an operation has besides its key.
fn texts(op: &Op) -> [&str; 2] {
    match op {
        Op::Put { value, .. } => [value, ""],
        Op::CompareAndSet { expect, value, .. } => [expect, value],
        Op::Call { command, .. } => [command, ""],
        Op::Get { .. } | Op::Delete { .. } | Op::OpenSession { .. } => ["", ""],
    }
}

fn ms_of(time: Micros) -> f64 {
    time.0 as f64 / 1000.0
}

/// Each number that differs, with its old and its new value. `None` if the texts differ in anything else.
fn changed_numbers(mut old: &str, mut new: &str) -> Option<Vec<(f64, f64)>> {
    let mut changes = Vec::new();

    while old != new {
        let (old_bytes, new_bytes) = (old.as_bytes(), new.as_bytes());
        let common = common_length(old_bytes, new_bytes);
        let digits_before = old_bytes[..common].iter().rev().take_while(|&&byte| is_in_number(byte)).count();

        let (old_number, new_number);
        (old_number, old) = split_number(old.get(common - digits_before..)?)?;
        (new_number, new) = split_number(new.get(common - digits_before..)?)?;
        changes.push((old_number, new_number));
    }
    Some(changes)
}

/// A search by halves compares whole slices, which is quick even in an unoptimized build.
fn common_length(one: &[u8], other: &[u8]) -> usize {
    let (mut equal, mut too_long) = (0, one.len().min(other.len()) + 1);

    while equal + 1 < too_long {
        let middle = equal.midpoint(too_long);
        if one[..middle] == other[..middle] {
            equal = middle;
        } else {
            too_long = middle;
        }
    }
    equal
}

/// The number at the start of a text, and the rest.
fn split_number(text: &str) -> Option<(f64, &str)> {
    let length = text.bytes().take_while(|&byte| is_in_number(byte)).count();
    Some((text[..length].parse().ok()?, &text[length..]))
}

const fn is_in_number(byte: u8) -> bool {
    byte.is_ascii_digit() || byte == b'.'
}

#[cfg(test)]
mod tests {
    use super::changed_numbers;
    use crate::random::Random;

    #[test]
    fn only_numbers_may_differ() {
        assert_eq!(changed_numbers("C1 99.5, é7", "C1 100, é70"), Some(vec![(99.5, 100.0), (7.0, 70.0)]));
        assert_eq!(changed_numbers("same", "same"), Some(Vec::new()));

        for (old, new) in [("a1", "b1"), ("1", "1 2"), ("é", "è"), ("", "1"), ("1.2.3", "1.2.4")] {
            assert_eq!(changed_numbers(old, new), None, "{old} and {new}");
        }
    }

    #[test]
    fn texts_with_changed_numbers_are_equal_without_their_digits() {
        let pieces = ["1", "20", ".", " ", "é", "è"];
        let without_digits = |text: &str| text.replace(['0', '1', '2', '.'], "");

        for seed in 0..5000 {
            let random = Random::new(seed, 0);
            let piece = |_| pieces[random.below(pieces.len() as u64) as usize];
            let [old, new] = [(); 2].map(|()| (0..random.below(5)).map(piece).collect::<String>());

            if changed_numbers(&old, &new).is_some() {
                assert_eq!(without_digits(&old), without_digits(&new), "seed {seed}");
            }
        }
    }
}
