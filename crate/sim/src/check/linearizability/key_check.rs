//! Checks the operations on one key. A check stops when its share of steps or memory is used up, and resumes with the
//! next share.
//!
//! If there is no order for all answers, a binary search finds the longest run of first answers that has one. The next
//! answer is then reported as misplaced, its outcome is treated as unknown, and the check repeats until there is an
//! order.

use std::mem;
use std::rc::Rc;

use crate::kv::Text;

use super::history::History;
use super::lifetimes;
use super::model::{Model, Transition};
use super::report::{HistoryVerdict, KeyReport, points};
use super::search::{Ending, Furthest, Lack, Trail};
use super::steps::Steps;
use super::timeline::{self, Effort, Task, Timeline};
use super::unwritten::unwritten;
use super::values::Values;
use super::written_once;

/// How far a check has to get.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Aim {
    /// To a verdict.
    HistoryVerdict,
    /// If not linearizable, to the first misplaced operation.
    Reason,
    /// To all misplaced operations.
    All,
}

/// The steps and bytes that a check may use.
#[derive(Clone, Copy)]
pub(super) struct Share {
    pub(super) steps: u64,
    pub(super) room: u64,
}

/// The check of one key.
pub(super) struct KeyCheck<'a> {
    history: &'a History,
    values: Values,
    /// In timeline order. The first `answers` of them are answered.
    tasks: Vec<Task>,
    /// The same tasks, with distinct numbers for values that were present at different times.
    apart: Vec<Task>,
    answers: usize,
    /// Built when a search first needs it.
    timeline: Option<Rc<Timeline>>,
    attempt: Attempt,
    /// Set while the longest run of answers that has an order is being searched for.
    between: Option<Between>,
    /// The furthest aim of this check.
    furthest_aim: Aim,
    /// Whether all misplaced operations are known.
    is_over: bool,
    steps: Steps,
    lack: Lack,
    report: KeyReport,
}

/// The state of the current attempt to explain a number of answers.
#[derive(Default)]
enum Attempt {
    /// Not started.
    #[default]
    None,
    /// The search needs a timeline, which costs this much.
    Timeline(Effort),
    Search(Box<Trail>),
    /// Finished, but perhaps not paid for yet.
    Ended(Ending),
}

/// The bounds of the binary search: `furthest` has an order, the first `too_many` answers have none.
struct Between {
    furthest: Furthest,
    too_many: usize,
}

impl<'a> KeyCheck<'a> {
    /// Checks these operations on a key that has the value `initial` at first.
    pub(super) fn new(
        key: &Text,
        operations: &[usize],
        history: &'a History,
        model: Model,
        initial: Option<&Text>,
    ) -> Self {
        let mut values = Values::new(model, initial);
        let task = |&operation: &usize| {
            let of = &history.operations[operation];
            let step = Transition::of(of, &mut values)?;
            Some(Task { operation, step, invoked: of.invoked, answered: of.answered() })
        };
        let tasks = operations.iter().filter_map(task).collect();
        let report = KeyReport {
            key: key.clone(),
            verdict: HistoryVerdict::Unknown,
            points: Vec::new(),
            prefix: Vec::new(),
            misplaced: Vec::new(),
            steps: 0,
        };
        let mut check = Self {
            history,
            values,
            tasks,
            apart: Vec::new(),
            answers: 0,
            timeline: None,
            attempt: Attempt::None,
            between: None,
            furthest_aim: Aim::All,
            is_over: false,
            steps: Steps::default(),
            lack: Lack::Steps,
            report,
        };
        check.put_in_order();
        check
    }

    /// Limits the check to its verdict.
    pub(super) const fn for_verdict(mut self) -> Self {
        self.furthest_aim = Aim::HistoryVerdict;
        self
    }

    /// The initial value that the key must have had, because it was read before anyone can have written it.
    pub(super) fn unwritten(&self) -> Option<Text> {
        unwritten(&self.tasks, self.answers, self.history)
    }

    pub(super) fn has_come_to(&self, aim: Aim) -> bool {
        match (self.report.verdict, aim.min(self.furthest_aim)) {
            (HistoryVerdict::Unknown, _) => false,
            (HistoryVerdict::Linearizable, _) | (HistoryVerdict::NotLinearizable, Aim::HistoryVerdict) => {
                true
            }
            (HistoryVerdict::NotLinearizable, Aim::Reason) => !self.report.misplaced.is_empty(),
            (HistoryVerdict::NotLinearizable, Aim::All) => self.is_over,
        }
    }

    /// Runs until the aim is reached or the share is used up. Returns the number of steps taken.
    pub(super) fn go_on(&mut self, aim: Aim, share: Share) -> u64 {
        self.steps.grant(share.steps);
        while !self.has_come_to(aim) {
            match self.order(share.room) {
                Ok(ending) => self.take_in(ending),
                Err(lack) => {
                    self.lack = lack;
                    break;
                }
            }
        }
        let taken = share.steps - self.steps.give_back();
        self.report.steps += taken;
        taken
    }

    /// The report, and for an unknown verdict the resource that ran out.
    pub(super) fn ended(mut self) -> (KeyReport, Option<Lack>) {
        let lack = (self.report.verdict == HistoryVerdict::Unknown).then_some(self.lack);
        if let (Some(_), Attempt::Search(trail)) = (lack, &self.attempt) {
            self.report.prefix = self.operations(&trail.furthest().order);
        }
        (self.report, lack)
    }

    fn put_in_order(&mut self) {
        self.timeline = None;
        self.answers = timeline::put_in_order(&mut self.tasks, &mut self.steps);
        self.apart = lifetimes::tell_apart(&self.tasks, &mut self.steps);
    }

    /// The indexes of the tasks in the history.
    fn operations(&self, tasks: &[usize]) -> Vec<usize> {
        tasks.iter().map(|&task| self.tasks[task].operation).collect()
    }

    /// How many answers to explain next.
    fn wanted(&self) -> usize {
        let halfway = |between: &Between| between.furthest.answers.midpoint(between.too_many);
        self.between.as_ref().map_or(self.answers, halfway)
    }

    /// Looks for an order that explains the next number of answers.
    fn order(&mut self, room: u64) -> Result<Ending, Lack> {
        let answers = self.wanted();
        loop {
            if self.steps.are_owed() {
                return Err(Lack::Steps);
            }
            self.attempt = match mem::take(&mut self.attempt) {
                Attempt::None => self.begin(answers),
                Attempt::Timeline(effort) if effort.room > room => {
                    self.attempt = Attempt::Timeline(effort);
                    return Err(Lack::Memory);
                }
                Attempt::Timeline(effort) => {
                    let timeline = Rc::new(Timeline::new(self.apart.clone(), effort));
                    self.timeline = Some(Rc::clone(&timeline));
                    self.search(timeline, answers)
                }
                Attempt::Search(mut trail) => {
                    let Self { values, steps, .. } = self;
                    match trail.go_on(values, steps, room) {
                        Ok(ending) => Attempt::Ended(ending),
                        Err(lack) => {
                            self.attempt = Attempt::Search(trail);
                            return Err(lack);
                        }
                    }
                }
                Attempt::Ended(ending) => return Ok(ending),
            };
        }
    }

    fn begin(&mut self, answers: usize) -> Attempt {
        if let Some(ending) = written_once::order(&self.apart, answers, &mut self.steps) {
            return Attempt::Ended(ending);
        }
        if let Some(timeline) = &self.timeline {
            return self.search(Rc::clone(timeline), answers);
        }
        let effort = Effort::of(&self.apart);
        self.steps.charge(effort.steps);
        Attempt::Timeline(effort)
    }

    fn search(&mut self, timeline: Rc<Timeline>, answers: usize) -> Attempt {
        Attempt::Search(Box::new(Trail::new(timeline, answers, &mut self.steps)))
    }

    /// Updates the report and the bounds with the result of a search.
    fn take_in(&mut self, ending: Ending) {
        let wanted = self.wanted();
        let between = match (ending, self.between.take()) {
            (Ending::Found(order), None) => {
                self.is_over = true;
                if self.report.verdict == HistoryVerdict::Unknown {
                    self.report.verdict = HistoryVerdict::Linearizable;
                    self.report.points = points(&self.operations(&order), self.history);
                }
                return;
            }
            (Ending::Found(order), Some(between)) => {
                Between { furthest: Furthest { answers: wanted, order }, ..between }
            }
            (Ending::None(further), None) => Between { furthest: further, too_many: wanted },
            (Ending::None(further), Some(Between { furthest, .. })) => {
                let furthest = if further.answers > furthest.answers { further } else { furthest };
                Between { furthest, too_many: wanted }
            }
        };
        self.report.verdict = HistoryVerdict::NotLinearizable;
        if self.report.misplaced.is_empty() {
            self.report.prefix = self.operations(&between.furthest.order);
        }
        if between.furthest.answers + 1 < between.too_many {
            self.between = Some(between);
        } else {
            self.misplace(between.furthest.answers);
        }
    }

    /// Treats the outcome of a task as unknown.
    fn misplace(&mut self, task: usize) {
        self.report.misplaced.push(self.tasks[task].operation);
        if self.tasks[task].step.looks_only() {
            self.tasks.remove(task);
        } else {
            self.tasks[task].answered = None;
        }
        self.put_in_order();
    }
}
