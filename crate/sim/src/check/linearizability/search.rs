//! Searches for an order in which the operations on one key can have taken effect.
//!
//! Wing and Gong ("Testing and Verifying Concurrent Objects", 1993) try every order that agrees with real time, and
//! backtrack when one fails. Lowe ("Testing for Linearizability", 2017) makes this fast with two ideas, both of which
//! are used here:
//!
//! - *Just in time.* An operation takes effect as late as possible: when its answer is due, or earlier if another
//!   operation must see its change. So the search moves from answer to answer, and its state is small, a
//!   [`Configuration`]: the value, and which of the pending operations have taken effect.
//! - *Memoization.* Equal configurations lead to the same results, so each is visited once. The set of visited ones
//!   stores and compares them whole, so a hash collision cannot cause a wrong verdict.
//!
//! Four more rules keep the branches few. The first two lose nothing, because for any order that breaks them there is
//! one that follows them and explains the same answers. The other two only exclude orders that would fail later:
//!
//! - *Seen at once.* An operation that only reads takes effect as soon as the value matches its answer, because no
//!   other operation can tell the difference. So the search only branches over changes.
//! - *Covered.* Of several puts without a read in between, only the last one matters. So a put or an append takes
//!   effect before its answer is due only if another operation sees it before the next put. Once its answer is due, it
//!   may also have taken effect unseen, right before any put that came while it was pending.
//! - *Kept.* A value that must still be read and that nobody can write again is not overwritten (`needs`).
//! - *Begun.* If only appends can follow, the value must be a prefix of the next one that is read (`beginnings`).

use std::collections::HashSet;
use std::hash::{BuildHasherDefault, DefaultHasher};
use std::rc::Rc;

use super::beginnings::Beginnings;
use super::needs::{Allowed, Needs};
use super::slots::Slots;
use super::steps::Steps;
use super::timeline::{Task, Timeline};
use super::values::{START, Value, Values};

/// The result of a search. Tasks have the numbers of its timeline.
#[derive(Debug)]
pub(super) enum Ending {
    /// An order that explains all requested answers.
    Found(Vec<usize>),
    /// There is no such order.
    None(Furthest),
}

/// The resource that a search ran out of. With more of it, the search resumes where it stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lack {
    /// Steps.
    Steps,
    /// Memory.
    Memory,
    /// The verdict depends on the order of operations whose times are equal.
    Order,
}

/// The furthest point that a search has reached.
#[derive(Debug, Default)]
pub(super) struct Furthest {
    /// How many answers, counted from the first, have an order. There may be more.
    pub(super) answers: usize,
    /// That order.
    pub(super) order: Vec<usize>,
}

/// The state of the search: everything that decides how it can go on.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Configuration {
    /// How many answers are passed, in the order of time.
    passed: usize,
    value: Value,
    /// The pending operations that have taken effect.
    taken: Slots,
    /// The other pending operations that may have taken effect unseen.
    coverable: Slots,
    /// Whether the last change came ahead of its answer and nobody has seen it yet.
    unseen: bool,
}

/// A configuration from which the search can go several ways.
struct Fork {
    configuration: Configuration,
    /// The length of the order at this point.
    placed: usize,
    /// The ways not tried yet, the next one last.
    ways: Vec<Way>,
}

/// One step on from a configuration.
#[derive(Clone, Copy)]
enum Way {
    /// The operation whose answer is due took effect unseen.
    Cover(usize),
    /// This operation takes effect now.
    Take(usize),
}

/// The furthest point so far. Each time, only the new part of the way there is copied.
#[derive(Default)]
struct Reached {
    /// How many answers are passed there.
    answers: usize,
    /// The way there.
    way: Vec<Way>,
    /// How much of it is still part of the current way.
    shared_length: usize,
}

/// The state of a search between two shares.
pub(super) struct Trail {
    timeline: Rc<Timeline>,
    /// How many answers, counted from the first, to explain. All other operations may take effect or not.
    answers: usize,
    needs: Needs,
    beginnings: Option<Beginnings>,
    /// The first configuration, until the search has begun.
    start: Option<Configuration>,
    /// The way so far.
    placed: Vec<Way>,
    /// The forks on the way here.
    forks: Vec<Fork>,
    /// How many ways there is room for in the forks.
    ways: usize,
    reached: Reached,
    visited: HashSet<Configuration, BuildHasherDefault<DefaultHasher>>,
}

/// The sizes of a stored configuration, a fork and a way in wasm. Native builds count the same, so that a check ends
/// the same way everywhere.
const CONFIGURATION: u64 = 49;
const FORK: u64 = 64;
const WAY: u64 = 8;

/// A full table or list is copied into one of twice its size, and both exist meanwhile.
const COPIED: u64 = 3;

impl Trail {
    pub(super) fn new(timeline: Rc<Timeline>, answers: usize, steps: &mut Steps) -> Self {
        steps.sort(timeline.len());
        let none = Slots::none_of(timeline.width());
        let (taken, coverable) = (none.clone(), none);
        Self {
            answers,
            needs: Needs::new(&timeline, answers),
            beginnings: Beginnings::new(&timeline, answers),
            start: Some(Configuration { passed: 0, value: START, taken, coverable, unseen: false }),
            placed: Vec::new(),
            forks: Vec::new(),
            ways: 0,
            reached: Reached::default(),
            visited: HashSet::default(),
            timeline,
        }
    }

    /// Searches depth first until there is an order, there can be none, or steps or memory run out.
    pub(super) fn go_on(
        &mut self,
        values: &mut Values,
        steps: &mut Steps,
        room: u64,
    ) -> Result<Ending, Lack> {
        let timeline = Rc::clone(&self.timeline);
        Search { trail: self, timeline: &timeline, values, steps }.run(room)
    }

    /// The approximate memory in bytes that it takes to go on.
    fn room(&self) -> u64 {
        let slots = 2 * 8 * (self.timeline.width().saturating_sub(1) / 64) as u64;
        let (visited, forks) = (self.visited.len() as u64, self.forks.len() as u64);
        let table = ((visited + 1) * 8 / 7).next_power_of_two() * CONFIGURATION * COPIED / 2;
        let lists = forks * FORK + (self.placed.len() + self.reached.way.len()) as u64 * WAY;
        let ways = self.ways as u64 * WAY;
        self.timeline.room() + table + (visited + forks) * slots + lists * COPIED + ways
    }

    pub(super) fn furthest(&self) -> Furthest {
        Furthest { answers: self.reached.answers, order: order(&self.reached.way, &self.timeline) }
    }
}

/// A running search.
struct Search<'a> {
    trail: &'a mut Trail,
    timeline: &'a Timeline,
    values: &'a mut Values,
    steps: &'a mut Steps,
}

impl Search<'_> {
    fn run(mut self, room: u64) -> Result<Ending, Lack> {
        loop {
            let needed = self.trail.room() + self.values.room();
            // The browser may have less memory than `room`.
            if needed > room || self.trail.visited.try_reserve(1).is_err() {
                self.note_furthest();
                return Err(Lack::Memory);
            }
            let Some(mut configuration) = self.trail.start.take().or_else(|| self.next_way()) else {
                return Ok(Ending::None(self.trail.furthest()));
            };
            self.pass_answers(&mut configuration);
            if configuration.passed == self.trail.answers {
                return Ok(Ending::Found(order(&self.trail.placed, self.timeline)));
            }
            self.steps.look(self.timeline.width());
            // A dead end also gets a fork, so that the furthest point is noted on the way back.
            let placed = self.trail.placed.len();
            if self.is_ruled_out(&configuration) {
                self.trail.forks.push(Fork { configuration, placed, ways: Vec::new() });
            } else if self.trail.visited.insert(configuration.clone()) {
                let ways = self.ways(&configuration);
                self.trail.ways += ways.capacity();
                self.trail.forks.push(Fork { configuration, placed, ways });
            }
            if self.steps.left() == 0 {
                self.note_furthest();
                return Err(Lack::Steps);
            }
        }
    }

    /// Goes on as long as there is no choice: reads that match the value take effect, and answers pass whose operations
    /// have taken effect.
    fn pass_answers(&mut self, configuration: &mut Configuration) {
        while configuration.passed < self.trail.answers {
            let looks = self.timeline.looks(configuration.passed);
            self.steps.look(looks.len());
            for &task in looks {
                self.take(task, configuration);
            }
            let slot = self.timeline.slot(configuration.passed);
            if !configuration.taken.contains(slot) {
                return;
            }
            configuration.taken.remove(slot);
            configuration.passed += 1;
        }
    }

    fn is_ruled_out(&mut self, configuration: &Configuration) -> bool {
        let &Configuration { passed, value, ref taken, .. } = configuration;
        let Self { trail, timeline, values, steps } = self;
        let beginnings = trail.beginnings.as_ref();
        beginnings.is_some_and(|known| known.rule_out(value, (passed, taken), timeline, values, steps))
    }

    /// The ways that are worth trying, the most promising one last.
    fn ways(&mut self, configuration: &Configuration) -> Vec<Way> {
        let &Configuration { passed, value, ref taken, ref coverable, unseen } = configuration;
        let timeline = self.timeline;
        self.steps.look(timeline.changes(passed).len() + timeline.open(passed).len());
        let allowed = self.trail.needs.allowed(value, passed, taken, timeline);
        let is_worth_it = |task: usize| {
            // Equal operations without answers are interchangeable, so they take effect in order.
            let second = timeline.twin(task).is_some_and(|twin| !taken.contains(timeline.slot(twin)));
            // Overwriting a change that nobody has seen is pointless: the order works without that change.
            let too_early = unseen && timeline.task(task).step.covers();
            let allowed = allowed == Allowed::Any || allowed == Allowed::Only(task);
            !taken.contains(timeline.slot(task)) && allowed && !too_early && !second
        };
        let changes = timeline.changes(passed).iter().copied().chain(timeline.open(passed));
        let mut changes: Vec<usize> = changes.filter(|&task| is_worth_it(task)).collect();
        // First those that make the value which the due answer needs, then by the order of answers.
        if let Some(wanted) = timeline.task(passed).step.needs() {
            changes.sort_by_key(|&task| timeline.task(task).step.makes() != Some(wanted));
        }
        let covers = !unseen && coverable.contains(timeline.slot(passed));
        let covers = covers.then_some(Way::Cover(passed)).into_iter();
        covers.chain(changes.into_iter().map(Way::Take)).rev().collect()
    }

    /// The next way of the last fork that has any left.
    fn next_way(&mut self) -> Option<Configuration> {
        loop {
            let fork = self.trail.forks.last_mut()?;
            self.trail.placed.truncate(fork.placed);
            self.trail.reached.shared_length = self.trail.reached.shared_length.min(fork.placed);
            let Some(way) = fork.ways.pop() else {
                self.note_furthest();
                self.trail.ways -= self.trail.forks.pop().map_or(0, |fork| fork.ways.capacity());
                continue;
            };
            let mut next = fork.configuration.clone();
            match way {
                Way::Cover(task) => self.cover(task, &mut next),
                Way::Take(task) if !self.take(task, &mut next) => continue,
                Way::Take(_) => {}
            }
            return Some(next);
        }
    }

    /// Lets an operation take effect if it can and has not yet.
    fn take(&mut self, task: usize, configuration: &mut Configuration) -> bool {
        let slot = self.timeline.slot(task);
        if configuration.taken.contains(slot) {
            return false;
        }
        let Task { step, answered, .. } = self.timeline.task(task);
        let Some(value) = step.after(configuration.value, self.values) else { return false };
        // Without an answer, an operation that changes nothing can be skipped, unless it can cover another.
        let changes = value != configuration.value || (step.covers() && self.would_cover(configuration));
        if answered.is_none() && !changes {
            return false;
        }
        self.place(Way::Take(task), slot, configuration);
        configuration.value = value;
        // A change ahead of its answer must be seen, except by an answered compare-and-set. That one reads the value
        // itself and can only take effect here.
        let ahead = task != configuration.passed;
        configuration.unseen = ahead && (answered.is_none() || step.is_coverable());
        if step.covers() {
            self.cover_pending(configuration);
        }
        true
    }

    /// A put has taken effect, and pending operations may have done so unseen right before it.
    fn cover_pending(&self, configuration: &mut Configuration) {
        let changes = self.timeline.changes(configuration.passed).iter();
        for &task in changes.filter(|&&task| self.timeline.task(task).step.is_coverable()) {
            let slot = self.timeline.slot(task);
            if !configuration.taken.contains(slot) {
                configuration.coverable.insert(slot);
            }
        }
    }

    /// Whether a put would cover a pending operation that no earlier one could cover.
    fn would_cover(&self, configuration: &Configuration) -> bool {
        self.timeline.changes(configuration.passed).iter().any(|&task| {
            let slot = self.timeline.slot(task);
            let is_new = !configuration.taken.contains(slot) && !configuration.coverable.contains(slot);
            is_new && self.timeline.task(task).step.is_coverable()
        })
    }

    /// Lets an operation take effect right before a put that covers it.
    fn cover(&mut self, task: usize, configuration: &mut Configuration) {
        self.place(Way::Cover(task), self.timeline.slot(task), configuration);
    }

    fn place(&mut self, way: Way, slot: usize, configuration: &mut Configuration) {
        configuration.taken.insert(slot);
        configuration.coverable.remove(slot);
        self.trail.placed.push(way);
        self.steps.place();
    }

    /// Updates the furthest point before the search goes back from the last fork.
    fn note_furthest(&mut self) {
        let Some(fork) = self.trail.forks.last() else { return };
        let Reached { answers, way, shared_length } = &mut self.trail.reached;
        if fork.configuration.passed > *answers {
            *answers = fork.configuration.passed;
            self.steps.look(fork.placed - *shared_length);
            way.truncate(*shared_length);
            way.extend_from_slice(&self.trail.placed[*shared_length..fork.placed]);
            *shared_length = way.len();
        }
    }
}

/// The order that a way stands for. A covered operation comes right before the last put that covers it.
fn order(way: &[Way], timeline: &Timeline) -> Vec<usize> {
    let mut last_cover = 0;
    let with_position = |(position, &way): (usize, &Way)| match way {
        Way::Cover(task) => (last_cover, task),
        Way::Take(task) => {
            // Odd numbers, so that covered operations fit in before a put.
            let position = 2 * position + 1;
            if timeline.task(task).step.covers() {
                last_cover = position - 1;
            }
            (position, task)
        }
    };
    let mut order: Vec<(usize, usize)> = way.iter().enumerate().map(with_position).collect();
    order.sort_by_key(|&(position, _)| position);
    order.into_iter().map(|(_, task)| task).collect()
}
