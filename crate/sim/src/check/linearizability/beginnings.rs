//! Rules out values with appends: the value must be a prefix of the next one that is read, unless an
//! operation other than an append can replace it before that.

use super::model::Transition;
use super::slots::Slots;
use super::steps::Steps;
use super::timeline::Timeline;
use super::values::{Value, Values};

/// The reads, and the tasks that can replace a value. Only needed if there are appends.
pub(super) struct Beginnings {
    /// For each answer, the next one from there on that belongs to a get.
    looks: Vec<usize>,
    /// The tasks that replace the value, each after the first answer before which it may do so, in that order.
    changes: Vec<(usize, usize)>,
}

impl Beginnings {
    /// For the first `answers` answers. `None` if there are no appends.
    pub(super) fn new(timeline: &Timeline, answers: usize) -> Option<Self> {
        let step = |task: usize| timeline.task(task).step;
        let all = 0..timeline.len();
        all.clone().find(|&task| matches!(step(task), Transition::Append(_)))?;
        let mut looks = vec![answers; answers + 1];
        for answer in (0..answers).rev() {
            looks[answer] =
                if matches!(step(answer), Transition::Is(_)) { answer } else { looks[answer + 1] };
        }
        let changes = all.filter(|&task| step(task).makes().is_some());
        let mut changes: Vec<(usize, usize)> = changes.map(|task| (timeline.asked(task), task)).collect();
        changes.sort_unstable();
        Some(Self { looks, changes })
    }

    /// Whether a value is a dead end: only appends can come before the next read, and the value is not a prefix of what
    /// that finds.
    pub(super) fn rule_out(
        &self,
        value: Value,
        (passed, taken): (usize, &Slots),
        timeline: &Timeline,
        values: &Values,
        steps: &mut Steps,
    ) -> bool {
        let is_left = |task: usize| timeline.is_left(task, passed, taken);
        let mut look = self.looks[passed];
        while look + 1 < self.looks.len() && !is_left(look) {
            look = self.looks[look + 1];
        }
        if look + 1 == self.looks.len() {
            return false;
        }
        let Transition::Is(found) = timeline.task(look).step else { return false };
        let by_then = self.changes.partition_point(|&(asked, _)| asked <= look);
        steps.look(by_then);
        let may_be_replaced = self.changes[..by_then].iter().rev().any(|&(_, task)| is_left(task));
        !may_be_replaced && !values.begins(value, found)
    }
}
