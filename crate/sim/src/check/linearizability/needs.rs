//! Tracks who must still read each value, and who can write it. A value that is needed and that nobody can write again
//! must not be overwritten.

use std::collections::BTreeMap;

use super::model::Transition;
use super::slots::Slots;
use super::timeline::Timeline;
use super::values::Value;

/// The reads and writes of each value. Empty if there are appends, because their results depend on the value before
/// them.
pub(super) struct Needs(BTreeMap<Value, Need>);

#[derive(Default)]
struct Need {
    /// The answer before which the last read of this value is invoked.
    last_look: usize,
    /// The answered compare-and-sets that replace this value.
    swaps: Vec<usize>,
    /// The tasks that write it.
    makers: Vec<usize>,
}

/// Which changes may come next.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Allowed {
    Any,
    Only(usize),
    None,
}

impl Needs {
    /// What the first `answers` answers need.
    pub(super) fn new(timeline: &Timeline, answers: usize) -> Self {
        let mut needs: BTreeMap<Value, Need> = BTreeMap::new();
        for number in 0..timeline.len() {
            let task = timeline.task(number);
            match task.step {
                Transition::Is(value) if number < answers => {
                    let need = needs.entry(value).or_default();
                    need.last_look = need.last_look.max(timeline.asked(number));
                }
                Transition::Is(_) | Transition::IsNot(_) => {}
                Transition::Set(value) => needs.entry(value).or_default().makers.push(number),
                Transition::Swap(from, to) => {
                    if number < answers {
                        needs.entry(from).or_default().swaps.push(number);
                    }
                    needs.entry(to).or_default().makers.push(number);
                }
                Transition::Append(_) => return Self(BTreeMap::new()),
            }
        }
        Self(needs)
    }

    /// Which changes may follow on a value, once `passed` answers are passed and all pending reads that match it have
    /// taken effect.
    pub(super) fn allowed(&self, value: Value, passed: usize, taken: &Slots, timeline: &Timeline) -> Allowed {
        let Some(need) = self.0.get(&value) else { return Allowed::Any };
        let looked_for = need.last_look > passed;
        let mut swaps = left(&need.swaps, passed, taken, timeline);
        let (first, second) = (swaps.next(), swaps.next());
        if !looked_for && first.is_none() {
            return Allowed::Any;
        }
        // Later ones are more likely to be left.
        if left(&need.makers, passed, taken, timeline).next_back().is_some() {
            return Allowed::Any;
        }
        match (first, second) {
            (Some(&swap), None) if !looked_for => Allowed::Only(swap),
            _ => Allowed::None,
        }
    }
}

/// Those of the sorted tasks that have not taken effect yet. Tasks before the current answer are done. There may be
/// very many, so they are skipped by binary search.
fn left<'a>(
    tasks: &'a [usize],
    passed: usize,
    taken: &'a Slots,
    timeline: &'a Timeline,
) -> impl DoubleEndedIterator<Item = &'a usize> {
    let over = tasks.partition_point(|&task| task < passed);
    tasks[over..].iter().filter(move |&&task| timeline.is_left(task, passed, taken))
}
