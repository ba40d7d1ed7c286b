//! Gives equal values distinct numbers if they were written at different times.
//!
//! A written value can be present from the invocation of its write until another write has certainly replaced it. That
//! is a write that was invoked after the first was answered, and that has an answer itself. A read of the value in that
//! time may have seen this write. If the same value is written again only after that, it may as well be another value.
//! With distinct numbers, most histories look as if each value was written once (`written_once`), and the others leave
//! less to search.

use crate::raft::Micros;

use super::model::Transition;
use super::steps::Steps;
use super::timeline::Task;
use super::values::{START, Value};

/// A time span in which a value may be present.
struct Lifetime {
    value: Value,
    from: Micros,
    until: Micros,
    /// The task that reads or writes it, if any.
    of: Option<(usize, Role)>,
}

#[derive(Clone, Copy)]
enum Role {
    Finds,
    Makes,
}

/// The same tasks in timeline order, with one number per value and time span. Overlapping spans of a value share a
/// number. With appends the tasks stay as they are, because the result of an append depends on the value before it.
pub(super) fn tell_apart(tasks: &[Task], steps: &mut Steps) -> Vec<Task> {
    let mut apart = tasks.to_vec();
    if tasks.iter().any(|task| matches!(task.step, Transition::Append(_))) {
        return apart;
    }
    let mut lifetimes = lifetimes(tasks);
    lifetimes.sort_by_key(|lifetime| (lifetime.value, lifetime.from));
    steps.sort(lifetimes.len());
    // The initial value sorts first and keeps the number `START`.
    let (mut number, mut value, mut until) = (START, START, Micros::ZERO);
    for lifetime in lifetimes {
        if lifetime.value != value || lifetime.from > until {
            (number, value, until) = (number.next(), lifetime.value, Micros::ZERO);
        }
        until = until.max(lifetime.until);
        if let Some((task, role)) = lifetime.of {
            let step = &mut apart[task].step;
            *step = match (*step, role) {
                (Transition::Is(_), _) => Transition::Is(number),
                (Transition::IsNot(_), _) => Transition::IsNot(number),
                (Transition::Set(_), _) => Transition::Set(number),
                (Transition::Swap(_, to), Role::Finds) => Transition::Swap(number, to),
                (Transition::Swap(from, _), Role::Makes) => Transition::Swap(from, number),
                (Transition::Append(piece), _) => Transition::Append(piece),
            };
        }
    }
    apart
}

fn lifetimes(tasks: &[Task]) -> Vec<Lifetime> {
    let replaced = replaced(tasks);
    // When a value written by then has certainly been replaced.
    let until = |written: Micros| {
        let next = replaced.partition_point(|&(asked, _)| asked <= written);
        replaced.get(next).map_or(Micros::NEVER, |&(_, answered)| answered)
    };
    let beginning = Lifetime { value: START, from: Micros::ZERO, until: until(Micros::ZERO), of: None };
    let mut lifetimes = vec![beginning];
    for (number, task) in tasks.iter().enumerate() {
        let (from, answered) = (task.invoked, task.answered.unwrap_or(Micros::NEVER));
        if let Some(value) = task.step.needs() {
            lifetimes.push(Lifetime { value, from, until: answered, of: Some((number, Role::Finds)) });
        }
        if let Some(value) = task.step.makes() {
            lifetimes.push(Lifetime { value, from, until: until(answered), of: Some((number, Role::Makes)) });
        }
        // A failed compare-and-set excludes every write of this value, so all of them keep one number.
        if let Transition::IsNot(value) = task.step {
            let (from, until) = (Micros::ZERO, Micros::NEVER);
            lifetimes.push(Lifetime { value, from, until, of: Some((number, Role::Finds)) });
        }
    }
    lifetimes
}

/// The writes that certainly took effect, in the order of their invocations. Each has the time of its invocation and
/// the earliest answer among itself and all later ones.
fn replaced(tasks: &[Task]) -> Vec<(Micros, Micros)> {
    let certain = tasks.iter().filter(|task| task.step.makes().is_some());
    let mut writes: Vec<(Micros, Micros)> =
        certain.filter_map(|task| Some((task.invoked, task.answered?))).collect();
    writes.sort_unstable();
    let mut first = Micros::NEVER;
    for (_, answered) in writes.iter_mut().rev() {
        first = first.min(*answered);
        *answered = first;
    }
    writes
}
