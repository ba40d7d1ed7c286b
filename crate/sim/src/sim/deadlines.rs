//! When each part of a cluster next acts on its own.

use crate::raft::Micros;

/// Deadlines by owner. The earliest one is kept at hand, because it is needed after every event and other deadlines
/// rarely change it.
#[derive(Clone, Debug)]
pub struct Deadlines {
    due: Vec<Micros>,
    least: Micros,
}

impl Deadlines {
    /// Takes the deadline of each owner.
    #[must_use]
    pub fn new(due: Vec<Micros>) -> Self {
        let least = least(&due);
        Self { due, least }
    }

    /// Changes the deadline of an owner.
    #[inline]
    pub fn set(&mut self, owner: usize, due: Micros) {
        let before = std::mem::replace(&mut self.due[owner], due);
        if due <= self.least {
            self.least = due;
        } else if before == self.least {
            self.least = least(&self.due);
        }
    }

    /// The deadline of an owner.
    #[must_use]
    pub fn of(&self, owner: usize) -> Micros {
        self.due[owner]
    }

    /// The earliest deadline.
    #[must_use]
    #[inline]
    pub const fn least(&self) -> Micros {
        self.least
    }

    /// The first owner whose deadline has come.
    #[must_use]
    pub fn first_due(&self, now: Micros) -> Option<usize> {
        self.due.iter().position(|&due| due <= now)
    }
}

fn least(due: &[Micros]) -> Micros {
    due.iter().copied().min().unwrap_or(Micros::NEVER)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn the_earliest_deadline_is_always_known(
            mut due in proptest::collection::vec(0..9_u64, 1..6),
            changes in proptest::collection::vec((0..6_usize, 0..9_u64), 0..40),
        ) {
            let mut deadlines = Deadlines::new(due.iter().copied().map(Micros).collect());
            for (owner, at) in changes {
                let owner = owner % due.len();
                due[owner] = at;
                deadlines.set(owner, Micros(at));
                let least = *due.iter().min().expect("there is an owner");
                prop_assert_eq!(deadlines.least(), Micros(least));
                prop_assert_eq!(deadlines.first_due(Micros(least)), due.iter().position(|&due| due == least));
            }
        }
    }

    #[test]
    fn without_owners_nothing_is_ever_due() {
        assert_eq!(Deadlines::new(Vec::new()).least(), Micros::NEVER);
    }
}
