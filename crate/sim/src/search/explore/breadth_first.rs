//! Visits the states in the order of their distance from the start, so the first fault is a shortest one.

use super::invariants::Broken;
use super::model::{Model, State, Successor};
use super::tables::{NONE, Visited};

/// How a search ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum End {
    Exhausted,
    /// The steps from the start, and what the last one breaks.
    Broken(Vec<u32>, Broken),
}

pub(super) struct Search {
    pub model: Model,
    pub visited: Visited,
    /// All schedules of up to this many steps are checked.
    pub depth: u32,
    /// The next state to expand, and the first that is one step deeper.
    next: usize,
    deeper: usize,
    successors: Vec<Successor>,
}

impl Search {
    pub(super) fn new(mut model: Model) -> Self {
        let mut visited = Visited::new(model.width());
        let start = model.start();
        visited.insert(&model.canonical(&start)[..model.width()], NONE);
        Self { model, visited, depth: 0, next: 0, deeper: 1, successors: Vec::new() }
    }

    /// Expands up to `count` states.
    pub(super) fn advance(&mut self, count: usize) -> Option<End> {
        let width = self.model.width();
        for _ in 0..count {
            if self.next == self.visited.len() {
                return Some(End::Exhausted);
            }
            if self.next == self.deeper {
                (self.depth, self.deeper) = (self.depth + 1, self.visited.len());
            }
            self.model.successors(&self.state(self.next), &mut self.successors);
            for successor in &mut self.successors {
                if !successor.broken.is_empty() {
                    return Some(self.fault());
                }
                successor.state = self.model.canonical(&successor.state);
            }
            let touched = self.successors.iter().map(|one| self.visited.touch(&one.state[..width]));
            std::hint::black_box(touched.fold(0, u32::wrapping_add));
            for successor in &self.successors {
                self.visited.insert(&successor.state[..width], self.next as u32);
            }
            self.next += 1;
        }
        None
    }

    #[inline]
    pub(super) fn state(&self, number: usize) -> State {
        let mut state = State::default();
        state[..self.model.width()].copy_from_slice(self.visited.get(number).0);
        state
    }

    /// The way to the state being expanded, and the step from there that breaks something. The visited states are
    /// renamed from step to step, so this walks the way again under fixed names.
    #[cold]
    fn fault(&mut self) -> End {
        let parent =
            |&number: &usize| Some(self.visited.get(number).1).filter(|&up| up != NONE).map(|up| up as usize);
        let way: Vec<usize> = std::iter::successors(Some(self.next), parent).collect();
        let (mut state, mut steps) = (self.model.start(), Vec::new());
        for &number in way.iter().rev().skip(1) {
            let wanted = self.state(number);
            self.model.successors(&state, &mut self.successors);
            let found = self.successors.iter().find(|one| self.model.canonical(&one.state) == wanted);
            let found = found.expect("a renamed state has the same successors");
            state = found.state;
            steps.push(found.step);
        }
        self.model.successors(&state, &mut self.successors);
        let last = self.successors.iter().find(|one| !one.broken.is_empty());
        let last = last.expect("a renamed state breaks the same");
        steps.push(last.step);
        End::Broken(steps, last.broken)
    }
}
