//! Finds an order without a search if each value that is read was written once.
//!
//! Every read then identifies the write before it (Gibbons and Korach, "Testing Shared Memories", 1997). A write, the
//! reads of its value, the compare-and-set that expects it, the reads of the value that this one leaves, and so on,
//! form a *chain*. No other change fits in between. So the operations have an order if the chains can be lined up.
//!
//! Chain *a* must come before chain *b* if an operation in *a* was answered before one in *b* was invoked: if the first
//! answer in *a* is earlier than the last invocation in *b*. Sort the chains by the earlier of their own first answer
//! and last invocation, and they meet this condition wherever that is possible. (Suppose *a* must come before *b*, and
//! *b* need not come before *a*. Then the first answer in *a* is earlier than the last invocation in *b*, and the last
//! invocation in *a* is no later than the first answer in *b*. So the earlier of *a*'s two times is before *b*'s last
//! invocation and no later than *b*'s first answer.) If an operation still comes too late in this order, there is no
//! order.

use std::collections::BTreeMap;

use crate::raft::Micros;

use super::model::Transition;
use super::search::{Ending, Furthest};
use super::steps::Steps;
use super::timeline::Task;
use super::values::{START, Value};

/// Looks for an order that explains the first `answers` answers. The tasks are in timeline order. `None` if it takes a
/// search: a value that is read was written more than once, or there are appends or failed compare-and-sets.
pub(super) fn order(tasks: &[Task], answers: usize, steps: &mut Steps) -> Option<Ending> {
    steps.sort(tasks.len());
    let uses = Uses::of(tasks, answers)?;
    let order = uses.in_chains();
    // Some read a value that nobody wrote, or two compare-and-sets replaced the same write.
    if order.iter().filter(|&&task| task < answers).count() < answers {
        return Some(Ending::None(Furthest::default()));
    }
    let mut asked = Micros::ZERO;
    for &task in &order {
        steps.place();
        asked = asked.max(tasks[task].invoked);
        if uses.answered(task) < asked {
            return Some(Ending::None(Furthest::default()));
        }
    }
    Some(Ending::Found(order))
}

/// The tasks that read or write each value.
struct Uses<'a> {
    tasks: &'a [Task],
    answers: usize,
    of: BTreeMap<Value, Use>,
}

#[derive(Default)]
struct Use {
    /// The tasks that write it; `None` stands for the initial value.
    writers: Vec<Option<usize>>,
    /// The tasks that read it and leave it.
    looks: Vec<usize>,
    /// The compare-and-sets that replace it.
    swaps: Vec<usize>,
}

impl Use {
    const fn is_found(&self) -> bool {
        !(self.looks.is_empty() && self.swaps.is_empty())
    }
}

impl<'a> Uses<'a> {
    fn of(tasks: &'a [Task], answers: usize) -> Option<Self> {
        let mut uses = Self { tasks, answers, of: BTreeMap::new() };
        uses.at(START).writers.push(None);
        for (number, task) in tasks.iter().enumerate() {
            let is_answered = number < answers;
            match task.step {
                Transition::Is(value) if is_answered => uses.at(value).looks.push(number),
                Transition::IsNot(_) if is_answered => return None,
                Transition::Is(_) | Transition::IsNot(_) => {}
                Transition::Set(value) => uses.at(value).writers.push(Some(number)),
                Transition::Swap(from, to) => {
                    uses.at(to).writers.push(Some(number));
                    if is_answered {
                        uses.at(from).swaps.push(number);
                    }
                }
                Transition::Append(_) => return None,
            }
        }
        uses.follow_open_swaps()
    }

    /// If someone read the result of a compare-and-set without an answer, it took effect, so it read its expected value
    /// in turn. `None` if a value that is read has several writers.
    fn follow_open_swaps(mut self) -> Option<Self> {
        let found = self.of.iter().filter(|(_, known)| known.is_found());
        let mut found: Vec<Value> = found.map(|(&value, _)| value).collect();
        while let Some(value) = found.pop() {
            let writers = self.of.get(&value).map_or_default(|known| &known.writers[..]);
            match *writers {
                [Some(writer)] if writer >= self.answers => {
                    if let Transition::Swap(from, _) = self.tasks[writer].step {
                        let known = self.at(from);
                        if !known.is_found() {
                            found.push(from);
                        }
                        known.swaps.push(writer);
                    }
                }
                [_, _, ..] => return None,
                _ => {}
            }
        }
        Some(self)
    }

    fn at(&mut self, value: Value) -> &mut Use {
        self.of.entry(value).or_default()
    }

    fn is_found(&self, value: Value) -> bool {
        self.of.get(&value).is_some_and(Use::is_found)
    }

    /// When a task was answered, if that answer must be explained.
    fn answered(&self, task: usize) -> Micros {
        let answered = self.tasks[task].answered.filter(|_| task < self.answers);
        answered.unwrap_or(Micros::NEVER)
    }

    /// All tasks that took effect, chain by chain.
    fn in_chains(&self) -> Vec<usize> {
        let first = self.chain(None, START);
        let mut others: Vec<Vec<usize>> = Vec::new();
        for (number, task) in self.tasks.iter().enumerate() {
            if let Transition::Set(value) = task.step
                && (number < self.answers || self.is_found(value))
            {
                others.push(self.chain(Some(number), value));
            }
        }
        others.sort_by_cached_key(|chain| {
            let first_answer = chain.iter().map(|&task| self.answered(task)).min();
            let last_asked = chain.iter().map(|&task| self.tasks[task].invoked).max();
            (first_answer.min(last_asked), first_answer < last_asked)
        });
        [first].into_iter().chain(others).flatten().collect()
    }

    /// A write and everything that must come between it and the next one.
    fn chain(&self, write: Option<usize>, mut value: Value) -> Vec<usize> {
        let mut chain: Vec<usize> = write.into_iter().collect();
        while let Some(known) = self.of.get(&value) {
            let looks = chain.len();
            chain.extend(&known.looks);
            chain[looks..].sort_by_key(|&task| self.tasks[task].invoked);
            let Some(&swap) = known.swaps.first() else { break };
            let Transition::Swap(_, to) = self.tasks[swap].step else { break };
            chain.push(swap);
            value = to;
        }
        chain
    }
}
