//! What a changed line did in all runs so far. A search says nothing about a case that never came up.

use std::cell::Cell;
use std::ops::Range;

use super::expression::{Expression, Values, Variable};
use super::lines::Definition;
use super::misreadings::{Misreading, misreading};
use super::parse::comparisons;

/// The model shares its rules between runs, so the records are cells.
#[derive(Clone, Default)]
pub struct Coverage {
    pub was_reached: Cell<bool>,
    /// One bit for each cluster size at which the line decided differently from Raft's.
    differing_sizes: Cell<u8>,
    pub comparisons: Vec<Comparison>,
}

/// A comparison that the author typed, and that Raft's own line lacks.
#[derive(Clone)]
pub struct Comparison {
    /// Its bytes in the line's text.
    pub span: Range<usize>,
    pub typed: Outcomes,
    /// What the author may have meant. It is watched too, and only suggested if it does vary.
    pub meant: Option<(Misreading, Outcomes)>,
}

#[derive(Clone)]
pub struct Outcomes {
    pub condition: Expression,
    pub was_true: Cell<bool>,
    was_false: Cell<bool>,
}

impl Outcomes {
    const fn new(condition: Expression) -> Self {
        Self { condition, was_true: Cell::new(false), was_false: Cell::new(false) }
    }

    #[inline]
    pub const fn has_varied(&self) -> bool {
        self.was_true.get() && self.was_false.get()
    }

    fn record(&self, values: &Values, log: &impl Fn(i32) -> i32) {
        let outcome = if self.condition.value(values, log) == 0 { &self.was_false } else { &self.was_true };
        outcome.set(true);
    }
}

impl Coverage {
    pub fn new(text: &str, line: &Definition, raft: &Expression) -> Self {
        let mut coverage = Self::default();
        for (span, condition) in comparisons(text, line) {
            if raft.parts().contains(&&condition) {
                continue;
            }

            let meant = misreading(&text[span.clone()], &condition, line).and_then(|misreading| {
                let (_, condition) = comparisons(&misreading.replacement, line).pop()?;
                Some((misreading, Outcomes::new(condition)))
            });
            coverage.comparisons.push(Comparison { span, typed: Outcomes::new(condition), meant });
        }
        coverage
    }

    pub fn record(&self, values: &Values, log: &impl Fn(i32) -> i32, differs: bool) {
        self.was_reached.set(true);
        if differs {
            self.differing_sizes.set(self.differing_sizes.get() | 1 << values.get(Variable::Size));
        }

        // Most comparisons vary within the first runs, and are never evaluated here again.
        for comparison in &self.comparisons {
            if !comparison.typed.has_varied() {
                comparison.typed.record(values, log);
                if let Some((_, meant)) = &comparison.meant {
                    meant.record(values, log);
                }
            }
        }
    }

    pub const fn has_differed(&self) -> bool {
        self.differing_sizes.get() != 0
    }

    pub const fn has_differed_at(&self, size: usize) -> bool {
        self.differing_sizes.get() & 1 << size != 0
    }
}
