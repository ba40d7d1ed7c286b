//! The operations on one key in the order of time, and which ones are pending at each answer.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::raft::Micros;

use super::model::Transition;
use super::slots::Slots;
use super::steps::{Steps, price_of_looking};

/// An operation on the key. It is *open* if its outcome is unknown.
#[derive(Clone, Copy, Debug)]
pub(super) struct Task {
    /// Its index in the history.
    pub(super) operation: usize,
    /// Its effect.
    pub(super) step: Transition,
    /// When it was invoked.
    pub(super) invoked: Micros,
    /// When it was answered. `None` for an open one, which may take effect at any later time, or never.
    pub(super) answered: Option<Micros>,
}

/// The tasks and answers of a key in the order of time. If an answer and an invocation have the same time, the
/// invocation comes first, so the two operations overlap.
pub(super) struct Timeline {
    tasks: Vec<Task>,
    /// The slot of each task.
    slots: Vec<usize>,
    /// For each task, the first answer before which it may take effect.
    asked: Vec<usize>,
    /// For each open task, the previous open one with the same step.
    twins: Vec<Option<usize>>,
    answers: Vec<Answer>,
    /// The tasks that the ranges in `answers` refer to.
    pending: Vec<usize>,
    /// The number of slots.
    width: usize,
}

/// An answer, and the tasks that may take effect between the previous answer and this one. An answer has the number of
/// its task.
struct Answer {
    /// Pending tasks with an answer that only read, in the order of their answers.
    looks: Range<usize>,
    /// Pending tasks with an answer that change the value.
    changes: Range<usize>,
    /// How many open tasks are invoked by then.
    open: usize,
}

/// Sorts tasks into timeline order: first the answered ones by answer, then the open ones by invocation. Returns how
/// many are answered.
pub(super) fn put_in_order(tasks: &mut [Task], steps: &mut Steps) -> usize {
    tasks.sort_by_key(|task| match task.answered {
        Some(at) => (false, at, task.operation),
        None => (true, task.invoked, task.operation),
    });
    steps.sort(tasks.len());
    tasks.partition_point(|task| task.answered.is_some())
}

/// The cost of recording which tasks are pending at each answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Effort {
    /// In steps.
    pub(super) steps: u64,
    /// In bytes.
    pub(super) room: u64,
}

impl Effort {
    /// The cost for tasks in timeline order.
    pub(super) fn of(tasks: &[Task]) -> Self {
        let closed = &tasks[..tasks.partition_point(|task| task.answered.is_some())];
        let mut invoked: Vec<Micros> = closed.iter().map(|task| task.invoked).collect();
        invoked.sort_unstable();
        let mut effort = Self::default();
        let mut asked = 0;
        for (passed, task) in closed.iter().enumerate() {
            asked += invoked[asked..].partition_point(|&at| Some(at) <= task.answered);
            let pending = asked - passed;
            effort.steps += price_of_looking(pending);
            effort.room += pending as u64 * BYTES_PENDING;
        }
        effort
    }
}

/// The bytes in wasm that record one task as pending at one answer.
const BYTES_PENDING: u64 = 4;

impl Timeline {
    /// Builds the timeline of tasks that are in order, at the cost computed for them.
    pub(super) fn new(tasks: Vec<Task>, effort: Effort) -> Self {
        let closed = tasks.partition_point(|task| task.answered.is_some());
        let mut timeline = Self {
            slots: vec![0; tasks.len()],
            asked: vec![closed; tasks.len()],
            twins: twins(&tasks[closed..]),
            answers: Vec::with_capacity(closed),
            pending: Vec::with_capacity((effort.room / BYTES_PENDING) as usize),
            width: 0,
            tasks,
        };
        timeline.note_answers(closed);
        for open in closed..timeline.tasks.len() {
            timeline.slots[open] = timeline.width;
            timeline.width += 1;
        }
        timeline
    }

    /// Records the pending tasks of each answer. A task has its slot to itself while it is pending.
    fn note_answers(&mut self, closed: usize) {
        let mut by_invocation: Vec<usize> = (0..closed).collect();
        by_invocation.sort_by_key(|&task| self.tasks[task].invoked);
        let mut asked = by_invocation.into_iter().peekable();
        let (mut pending, mut free): (Vec<usize>, Vec<usize>) = (Vec::new(), Vec::new());
        let mut open = closed;
        for answered in 0..closed {
            let now = self.tasks[answered].answered;
            while let Some(task) = asked.next_if(|&task| Some(self.tasks[task].invoked) <= now) {
                self.asked[task] = answered;
                self.slots[task] = free.pop().unwrap_or(self.width);
                self.width = self.width.max(self.slots[task] + 1);
                pending.push(task);
            }
            while self.tasks.get(open).is_some_and(|task| Some(task.invoked) <= now) {
                self.asked[open] = answered;
                open += 1;
            }
            pending.sort_unstable();
            let (looks, changes) = (self.store_pending(&pending, true), self.store_pending(&pending, false));
            self.answers.push(Answer { looks, changes, open: open - closed });
            pending.retain(|&task| task != answered);
            free.push(self.slots[answered]);
        }
    }

    /// Stores those of the pending tasks that only read, or all others.
    fn store_pending(&mut self, pending: &[usize], looks: bool) -> Range<usize> {
        let start = self.pending.len();
        let wanted = pending.iter().filter(|&&task| self.tasks[task].step.looks_only() == looks);
        self.pending.extend(wanted);
        start..self.pending.len()
    }

    /// The approximate size in bytes.
    pub(super) const fn room(&self) -> u64 {
        self.pending.len() as u64 * BYTES_PENDING
    }

    /// The number of tasks.
    pub(super) fn len(&self) -> usize {
        self.tasks.len()
    }

    /// The first answer before which a task may take effect.
    pub(super) fn asked(&self, task: usize) -> usize {
        self.asked[task]
    }

    /// Whether a task has not taken effect yet, after `passed` answers and with the pending tasks in `taken`.
    pub(super) fn is_left(&self, task: usize, passed: usize, taken: &Slots) -> bool {
        let is_over = task < passed;
        let is_asked = self.asked[task] <= passed;
        !(is_over || is_asked && taken.contains(self.slots[task]))
    }

    pub(super) fn task(&self, task: usize) -> Task {
        self.tasks[task]
    }

    pub(super) fn slot(&self, task: usize) -> usize {
        self.slots[task]
    }

    /// The tasks pending at an answer that have an answer and only read.
    pub(super) fn looks(&self, answer: usize) -> &[usize] {
        &self.pending[self.answers[answer].looks.clone()]
    }

    /// The tasks pending at an answer that have an answer and change the value.
    pub(super) fn changes(&self, answer: usize) -> &[usize] {
        &self.pending[self.answers[answer].changes.clone()]
    }

    /// The open tasks invoked before an answer.
    pub(super) fn open(&self, answer: usize) -> Range<usize> {
        let closed = self.answers.len();
        closed..closed + self.answers[answer].open
    }

    /// The previous open task with the same step as this open one.
    pub(super) fn twin(&self, task: usize) -> Option<usize> {
        let open = task.checked_sub(self.answers.len())?;
        self.twins[open].map(|twin| twin + self.answers.len())
    }

    /// The number of slots.
    pub(super) fn width(&self) -> usize {
        self.width
    }
}

fn twins(open: &[Task]) -> Vec<Option<usize>> {
    let mut last: BTreeMap<Transition, usize> = BTreeMap::new();
    open.iter().enumerate().map(|(nth, task)| last.insert(task.step, nth)).collect()
}
