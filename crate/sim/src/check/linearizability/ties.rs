//! Ties: one operation is answered at the very time at which another on the same key is invoked.
//!
//! A coarse clock gives many ties. Two tied operations of one client follow each other, but those of two clients may
//! also have overlapped. And if two operations both begin and end at one time, either may have been first.
//!
//! The search knows only intervals. So for each [`Reading`], the history gets new times that have no ties.

use crate::kv::Text;
use crate::raft::Micros;

use super::by_key;
use super::history::{History, Operation};

/// What a tie is taken to mean.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reading {
    /// Tied operations never overlap. Those that take no time happen in the order of the history's list.
    InOrder,
    /// The same, but those that take no time happen in the opposite order.
    Reversed,
    /// Tied operations overlap unless their order is certain. What is not linearizable even then never is.
    Overlapping,
}

/// Where an operation lies, seen from a time at which it begins or ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Place {
    Before,
    /// It takes no time.
    Within,
    After,
}

/// An invocation or an answer.
#[derive(Clone, Copy)]
struct Event<'a> {
    at: Micros,
    operation: usize,
    client: &'a Text,
    is_answer: bool,
    place: Place,
}

/// The readings that must all be linearizable for the history to be. None if it has no ties.
pub(super) fn strict_readings(history: &History) -> &'static [Reading] {
    let mut readings: &[Reading] = &[];

    for operations in by_key(history).values() {
        for events in events_of(history, operations).chunk_by(|one, other| one.at == other.at) {
            let count = |place| events.iter().filter(|event| event.place == place).count();
            let instant_operations = count(Place::Within) / 2;
            if instant_operations > 1 {
                return &[Reading::InOrder, Reading::Reversed];
            }
            if events.iter().any(|event| event.place != events[0].place) {
                readings = &[Reading::InOrder];
            }
        }
    }
    readings
}

/// The history with new times: each key's events are numbered in the order that the reading gives them.
pub(super) fn without_ties(history: &History, reading: Reading) -> History {
    let mut untied = history.clone();

    for operations in by_key(history).values() {
        let mut events = events_of(history, operations);
        for simultaneous in events.chunk_by_mut(|one, other| one.at == other.at) {
            put_in_order(simultaneous, reading);
        }

        for (event, time) in events.iter().zip((0..).map(Micros)) {
            let operation = &mut untied.operations[event.operation];
            if event.is_answer {
                operation.returned = Some(time);
            } else {
                operation.invoked = time;
            }
        }
    }
    untied
}

/// The events of these operations by time, and otherwise in the order of the history's list.
fn events_of<'a>(history: &'a History, operations: &[usize]) -> Vec<Event<'a>> {
    let mut events = Vec::new();
    for &operation in operations {
        let whole @ Operation { client, invoked, .. } = &history.operations[operation];
        let answered = whole.answered();
        let event = |at, is_answer, place| {
            let place = if answered == Some(*invoked) { Place::Within } else { place };
            Event { at, operation, client, is_answer, place }
        };

        events.push(event(*invoked, false, Place::After));
        events.extend(answered.map(|at| event(at, true, Place::Before)));
    }
    events.sort_by_cached_key(|event| event.at);
    events
}

/// Orders events that have the same time.
fn put_in_order(events: &mut [Event<'_>], reading: Reading) {
    // Intervals can keep only one client's order here. A second one's would also put an order between the two clients.
    let ordered_client = if reading == Reading::Overlapping { client_with_order(events) } else { None };

    events.sort_by_cached_key(|&Event { operation, client, is_answer, place, .. }| match reading {
        Reading::Reversed if place == Place::Within => (0, place, usize::MAX - operation, is_answer),
        Reading::InOrder | Reading::Reversed => (0, place, operation, is_answer),

        // That client's events lie between everybody else's invocations and answers.
        Reading::Overlapping if Some(client) == ordered_client => (1, place, 0, is_answer),
        Reading::Overlapping => (if is_answer { 2 } else { 0 }, Place::Within, operation, is_answer),
    });
}

/// A client of whose operations one is certain to come before another.
fn client_with_order<'a>(events: &[Event<'a>]) -> Option<&'a Text> {
    let mut places = std::collections::BTreeMap::new();
    let has_other_place =
        |event: &&Event<'a>| *places.entry(event.client).or_insert(event.place) != event.place;
    events.iter().find(has_other_place).map(|event| event.client)
}

#[cfg(test)]
mod tests {
    use super::super::history::{Call, OperationOutcome};
    use super::super::{Case, HistoryVerdict, Lack};
    use super::*;

    use HistoryVerdict::{Linearizable, NotLinearizable, Unknown};

    fn put(client: &str, invoked: u64, returned: u64) -> Operation {
        let (invoked, returned) = (Micros(invoked), Some(Micros(returned)));
        let call = Call::Put("1".into());
        Operation {
            client: client.into(),
            key: "x".into(),
            call,
            invoked,
            returned,
            outcome: OperationOutcome::Ok(None),
        }
    }

    fn get(client: &str, invoked: u64, returned: u64, result: Option<&str>) -> Operation {
        Operation {
            call: Call::Get,
            outcome: OperationOutcome::Ok(result.map(Text::from)),
            ..put(client, invoked, returned)
        }
    }

    fn verdict(operations: &[Operation]) -> HistoryVerdict {
        let findings =
            Case { history: History { operations: operations.to_vec() }, ..Case::default() }.check();
        let verdict = findings.report.verdict;

        assert_eq!(findings.lacks.into_values().next(), (verdict == Unknown).then_some(Lack::Order));
        for point in &findings.report.keys[0].points {
            let operation = &operations[point.operation];
            assert!(operation.invoked <= point.at && Some(point.at) <= operation.returned);
        }
        verdict
    }

    #[test]
    fn a_lost_put_is_found_if_its_order_is_certain_and_otherwise_has_no_verdict() {
        for (operations, expected) in [
            ([put("A", 1, 2), get("A", 2, 3, None)], NotLinearizable),
            ([put("A", 2, 2), get("A", 2, 3, None)], NotLinearizable),
            ([put("A", 1, 2), get("A", 2, 2, None)], NotLinearizable),
            ([put("A", 1, 2), get("B", 2, 3, None)], Unknown),
            ([put("A", 2, 2), get("A", 2, 2, None)], Unknown),
            ([put("A", 2, 2), get("A", 2, 2, Some("1"))], Unknown),
            ([put("A", 1, 2), get("A", 2, 3, Some("1"))], Linearizable),
            ([put("A", 1, 2), get("B", 2, 3, Some("1"))], Linearizable),
            ([put("A", 1, 3), get("A", 2, 3, None)], Linearizable),
        ] {
            let [first, second] = operations.clone();
            assert_eq!(verdict(&operations), expected, "{operations:?}");
            assert_eq!(verdict(&[second, first]), expected, "{operations:?} in the other order");
        }
    }

    /// Whether some order explains the gets, if each operation comes after those that `precedes` it.
    fn has_order(
        left: &[&Operation],
        is_set: bool,
        precedes: &impl Fn(&Operation, &Operation) -> bool,
    ) -> bool {
        let can_be_next = |nth: usize| {
            let mut rest = left.to_vec();
            let next = rest.remove(nth);
            let is_put = next.call != Call::Get;
            let is_explained = is_put || next.outcome == OperationOutcome::Ok(is_set.then(|| "1".into()));

            is_explained
                && !rest.iter().any(|other| precedes(other, next))
                && has_order(&rest, is_set || is_put, precedes)
        };
        left.is_empty() || (0..left.len()).any(can_be_next)
    }

    #[test]
    fn no_verdict_on_three_operations_contradicts_a_search_of_all_orders() {
        let times = || (0..3).flat_map(|invoked| (invoked..3).map(move |returned| (invoked, returned)));
        let gets = || {
            let kinds = [("A", None), ("B", None), ("A", Some("1")), ("B", Some("1"))];
            times().flat_map(move |(from, to)| kinds.map(|(client, result)| get(client, from, to, result)))
        };
        let touches = |one: &Operation, other: &Operation| {
            one.returned == Some(other.invoked) && other.returned != Some(one.invoked)
        };
        let is_earlier = |one: &Operation, other: &Operation| one.returned < Some(other.invoked);

        for (from, to) in times() {
            for (first, second) in gets().flat_map(|first| gets().map(move |second| (first.clone(), second)))
            {
                let operations = [put("A", from, to), first, second];
                let all = operations.each_ref();

                let certain = |one: &_, other: &_| {
                    is_earlier(one, other) || touches(one, other) && one.client == other.client
                };
                let possible = |one: &_, other: &_| is_earlier(one, other) || touches(one, other);
                match verdict(&operations) {
                    Linearizable => assert!(has_order(&all, false, &possible), "{operations:?}"),
                    NotLinearizable => assert!(!has_order(&all, false, &certain), "{operations:?}"),
                    Unknown => {
                        assert!(!strict_readings(&History { operations: operations.to_vec() }).is_empty());
                    }
                }
            }
        }
    }
}
