//! When each part of a cluster next acts on its own.

use crate::raft::Micros;

/// Deadlines by owner. The earliest one is cached, because every event needs it and few events change it.
#[derive(Clone, Debug)]
pub struct Deadlines {
    due: Vec<Micros>,
    earliest: Micros,
}

impl Deadlines {
    /// Takes the deadline of each owner.
    #[must_use]
    pub fn new(due: Vec<Micros>) -> Self {
        let earliest = earliest(&due);
        Self { due, earliest }
    }

    /// Changes the deadline of an owner.
    #[inline]
    pub fn set(&mut self, owner: usize, due: Micros) {
        let before = std::mem::replace(&mut self.due[owner], due);

        // Search again only if the earliest deadline was postponed.
        if due <= self.earliest {
            self.earliest = due;
        } else if before == self.earliest {
            self.earliest = earliest(&self.due);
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
    pub const fn earliest(&self) -> Micros {
        self.earliest
    }

    /// The first owner whose deadline has come.
    #[must_use]
    pub fn first_due(&self, now: Micros) -> Option<usize> {
        self.due.iter().position(|&due| due <= now)
    }
}

fn earliest(due: &[Micros]) -> Micros {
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
                let earliest = *due.iter().min().expect("there is an owner");
                prop_assert_eq!(deadlines.earliest(), Micros(earliest));
                prop_assert_eq!(deadlines.first_due(Micros(earliest)), due.iter().position(|&due| due == earliest));
            }
        }
    }

    #[test]
    fn without_owners_nothing_is_ever_due() {
        assert_eq!(Deadlines::new(Vec::new()).earliest(), Micros::NEVER);
    }
}
