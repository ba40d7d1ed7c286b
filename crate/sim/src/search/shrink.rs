//! Makes a schedule as small as it goes while it still breaks the same thing, for our replicas and for programs.
//!
//! The shrinker runs nothing. It proposes smaller schedules, and is told the first that still fails. So the caller may
//! try several at once, and gets the same result. Passes are repeated until none of them finds anything more.

use crate::raft::{Micros, NodeId};
use crate::sim::Action;

use super::renumber::Gone;

/// Makes a smaller schedule of the best one so far, if it applies to that.
pub type Edit<S> = Box<dyn Fn(&S) -> Option<S>>;

pub enum Pass<S> {
    /// Lists its edits. It is given the time of the fault.
    Edits(fn(&S, Micros) -> Vec<Edit<S>>),
    /// Leaves out all actions, then halves, quarters, and so on down to single ones.
    Chunks,
    /// Like `Edits`, but only tried if nothing else in the round has helped.
    LastResort(fn(&S, Micros) -> Vec<Edit<S>>),
}

pub trait Shrinkable: Clone + PartialEq + 'static {
    const PASSES: &[Pass<Self>];

    /// The times of its actions, in order.
    fn times(&self) -> Vec<Micros>;

    /// Keeps the actions for whose index `is_retained` says so.
    fn retain(&mut self, is_retained: impl Fn(usize) -> bool);

    /// Gives an action another time, and keeps the actions in order.
    fn reschedule(&mut self, nth: usize, at: Micros);

    /// Takes a replica out of the cluster and of its actions. None if the cluster is too small for that.
    fn without_replica(&self, gone: Gone) -> Option<Self>;
}

pub struct Shrinker<S> {
    best: S,
    fault_at: Micros,
    pass: usize,
    /// How many actions [`Pass::Chunks`] leaves out at once; 0 in other passes.
    chunk: usize,
    edits: Vec<Edit<S>>,
    /// The edits before this one have been tried.
    from: usize,
    has_shrunk: bool,
    /// Schedules that are known not to fail.
    passed: Vec<S>,
}

impl<S: Shrinkable> Shrinker<S> {
    pub fn new(failing: S, fault_at: Micros) -> Self {
        let (edits, passed) = (Vec::new(), Vec::new());
        let mut shrinker =
            Self { best: failing, fault_at, pass: 0, chunk: 0, edits, from: 0, has_shrunk: false, passed };
        shrinker.begin_pass();
        shrinker.skip_empty_passes();
        shrinker
    }

    /// How many proposals there are now; 0 at the end.
    pub fn count(&self) -> usize {
        self.edits.len().saturating_sub(self.from)
    }

    /// None if this one need not be tried.
    pub fn proposal(&self, nth: usize) -> Option<S> {
        let smaller = self.edits.get(self.from + nth)?(&self.best)?;
        (smaller != self.best && !self.passed.contains(&smaller)).then_some(smaller)
    }

    /// Takes the first proposal that still fails, with the time of its fault.
    pub fn record(&mut self, first: Option<(usize, Micros)>) {
        let smaller = first.and_then(|(nth, at)| Some((self.proposal(nth)?, at)));
        let tried = first.map_or(self.count(), |(nth, _)| nth);
        let passed: Vec<S> = (0..tried).filter_map(|nth| self.proposal(nth)).collect();
        self.passed.extend(passed);
        self.from += tried;
        if let Some((smaller, at)) = smaller {
            (self.best, self.fault_at, self.has_shrunk) = (smaller, at, true);
            let length = self.best.times().len();
            self.passed.retain(|passed| passed.times().len() <= length);
            self.list_edits();
        } else {
            self.edits.clear();
        }
        self.skip_empty_passes();
    }

    /// Goes on after this proposal: neither it nor an earlier one fails.
    pub fn pass_over(&mut self, nth: usize) {
        self.passed.extend(self.proposal(nth));
        self.from += nth + 1;
        self.skip_empty_passes();
    }

    fn skip_empty_passes(&mut self) {
        while self.count() == 0 && self.pass < S::PASSES.len() {
            self.from = 0;
            if self.chunk > 1 {
                let is_whole = self.chunk == self.best.times().len();
                self.chunk = if is_whole { self.chunk.div_ceil(2) } else { self.chunk / 2 };
                self.list_edits();
                continue;
            }
            self.pass += 1;
            if self.pass == S::PASSES.len() && std::mem::take(&mut self.has_shrunk) {
                self.pass = 0;
            }
            self.begin_pass();
        }
    }

    fn begin_pass(&mut self) {
        self.chunk =
            if let Some(Pass::Chunks) = S::PASSES.get(self.pass) { self.best.times().len() } else { 0 };
        self.list_edits();
    }

    fn list_edits(&mut self) {
        self.edits = match S::PASSES.get(self.pass) {
            Some(Pass::Edits(edits)) => edits(&self.best, self.fault_at),
            Some(Pass::LastResort(edits)) if !self.has_shrunk => edits(&self.best, self.fault_at),
            Some(Pass::Chunks) if self.chunk > 0 => {
                let chunk = self.chunk;
                let starts = (0..self.best.times().len()).step_by(chunk);
                starts
                    .map(|start| {
                        change(move |less: &mut S| less.retain(|nth| !(start..start + chunk).contains(&nth)))
                    })
                    .collect()
            }
            _ => Vec::new(),
        };
    }

    /// Shrinks to the end. `fails` returns the time of the fault.
    pub fn run(mut self, fails: impl Fn(&S) -> Option<Micros>) -> S {
        while self.count() > 0 {
            let first = (0..self.count()).find_map(|nth| Some((nth, fails(&self.proposal(nth)?)?)));
            self.record(first);
        }
        self.best
    }
}

pub fn change<S: Clone>(change: impl Fn(&mut S) + 'static) -> Edit<S> {
    Box::new(move |best| {
        let mut changed = best.clone();
        change(&mut changed);
        Some(changed)
    })
}

/// Moves each action to a multiple of the largest unit that will do, but not before `earliest`.
/// Where both directions do, `prefers_later` decides.
pub fn round_times<S: Shrinkable>(
    best: &S,
    units: &'static [u64],
    earliest: Micros,
    prefers_later: bool,
) -> Vec<Edit<S>> {
    let edit = |nth: usize, unit: u64, is_later: bool| -> Edit<S> {
        Box::new(move |best| {
            let Micros(at) = *best.times().get(nth)?;
            let round = Micros(if is_later { at.div_ceil(unit) } else { at / unit } * unit);
            let mut moved = best.clone();
            moved.reschedule(nth, round);
            (round >= earliest).then_some(moved)
        })
    };
    let of_action = |nth| {
        units.iter().flat_map(move |&unit| [edit(nth, unit, prefers_later), edit(nth, unit, !prefers_later)])
    };
    (0..best.times().len()).flat_map(of_action).collect()
}

pub fn without_replica<S: Shrinkable>(id: u8) -> Edit<S> {
    Box::new(move |best: &S| best.without_replica(Gone(NodeId(id))))
}

/// Whether `later` ends what `action` has begun. One of the two alone can often not be left out.
pub fn undoes(later: &Action, action: &Action) -> bool {
    match action {
        Action::Crash(id) | Action::CrashTorn(id) => *later == Action::Restart(*id),
        Action::Cut(_) | Action::Isolate(_) | Action::Partition(_) => {
            matches!(later, Action::Heal(_) | Action::HealAll)
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Shrinkable for Vec<u64> {
        const PASSES: &[Pass<Self>] =
            &[Pass::Chunks, Pass::Edits(|best, _| round_times(best, &[100, 10], Micros(100), false))];

        fn times(&self) -> Vec<Micros> {
            self.iter().copied().map(Micros).collect()
        }

        fn retain(&mut self, is_retained: impl Fn(usize) -> bool) {
            *self = self.iter().enumerate().filter(|&(nth, _)| is_retained(nth)).map(|(_, &at)| at).collect();
        }

        fn reschedule(&mut self, nth: usize, at: Micros) {
            self[nth] = at.0;
            self.sort_unstable();
        }

        fn without_replica(&self, _: Gone) -> Option<Self> {
            None
        }
    }

    #[test]
    fn it_keeps_only_what_the_fault_needs_at_round_times_and_tries_nothing_twice() {
        let tried = std::cell::RefCell::new(Vec::new());
        let fails = |times: &Vec<u64>| {
            tried.borrow_mut().push(times.clone());
            let has = |min, max| times.iter().any(|at| (min..=max).contains(at));
            (has(150, 250) && has(731, 749)).then_some(Micros(800))
        };
        let all: Vec<u64> = (1..30).map(|nth| nth * 37 + 1).collect();
        assert_eq!(Shrinker::new(all, Micros(800)).run(fails), [200, 740]);
        let tried = tried.into_inner();
        assert!(tried.iter().enumerate().all(|(nth, one)| !tried[..nth].contains(one)), "{tried:?}");
    }
}
