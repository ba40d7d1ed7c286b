//! Explains why `GetState` does not return: who holds its lock, and what that goroutine does now.

use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::raft::{Micros, NodeId};
use crate::rules::finding::{Explanation, Finding, Goroutine, Hold, Holder, Kind};

use super::report::{Held, PlaceId, Waiting};

pub struct Blocked {
    goroutines: Vec<Waiting>,
    /// Empty for a stored build that does not report them, and if `GetState` waits for no mutex.
    holds: Vec<Hold>,
}

impl Blocked {
    pub const fn new(goroutines: Vec<Waiting>) -> Self {
        Self { goroutines, holds: Vec::new() }
    }

    pub fn note_holds(
        &mut self,
        holds: &[Held],
        has_all_stacks: bool,
        line: impl Fn(PlaceId) -> Option<Rc<SourceLocation>>,
    ) {
        let read = |held: &Held| {
            let waiting = self.goroutines.iter().find(|one| one.id == Some(held.goroutine));
            let holder = match waiting.map(|one| one.goroutine.clone()) {
                Some(goroutine) if held.awaits == held.lock => Holder::LocksAgain(goroutine.place),
                Some(goroutine) if !held.awaits.is_empty() => {
                    Holder::Locks(held.awaits.clone(), goroutine.place)
                }
                Some(goroutine) => Holder::Waits(goroutine),
                None if has_all_stacks => Holder::HasReturned,
                None => Holder::Unknown,
            };
            Some(Hold { lock: held.lock.clone(), is_read: held.is_read, taken_at: line(held.place)?, holder })
        };
        self.holds = holds.iter().map_while(read).collect();
    }

    pub fn finding(&self, now: Micros, id: NodeId) -> Finding {
        let mut goroutines: Vec<Goroutine> = Vec::new();
        for one in &self.goroutines {
            if !goroutines.contains(&one.goroutine) {
                goroutines.push(one.goroutine.clone());
            }
        }
        let (place, taken_at) = match self.holds.last() {
            Some(Hold { taken_at, holder, .. }) => match holder {
                Holder::LocksAgain(place)
                | Holder::Locks(_, place)
                | Holder::Waits(Goroutine { place, .. }) => {
                    (Some(Rc::new(place.clone())), Some(Rc::clone(taken_at)))
                }
                Holder::HasReturned | Holder::Unknown => (Some(Rc::clone(taken_at)), None),
            },
            // A send that nobody receives is the usual way to wait forever with the lock.
            None => {
                let sender = goroutines.iter().find(|one| one.state.starts_with("chan send"));
                (sender.map(|one| Rc::new(one.place.clone())), None)
            }
        };
        let kind = Kind::Deadlock { goroutines, holds: self.holds.clone() };
        Finding::new(now, id, kind, place).after(Explanation::TookLock, taken_at)
    }
}
