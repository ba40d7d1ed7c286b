//! A lock that a peer has held for seconds when the test fails.

use std::rc::Rc;

use crate::engine::message::Names;
use crate::engine::process::SourceLocation;
use crate::protocols::mit::PlaceId;
use crate::raft::{Micros, NodeId};
use crate::report::words::seconds;
use crate::rules::finding::{Explanation, Finding, Goroutine, Hold, Holder, Kind};

use super::entries::HeldLock;

/// Computing takes next to no virtual time, so whoever holds a lock this long is waiting for something.
const SHORTEST_HOLD: Micros = Micros(1_000_000);

/// The lab's network fails any call within 7 s. A holder that waits for longer will never go on.
const LONGEST_CALL: Micros = Micros(7_500_000);

const MAX_GOROUTINES: usize = 6;

pub struct LongHold {
    pub peer: NodeId,
    pub since: Micros,
    hold: Hold,
    waiters: usize,
    /// The peer's goroutines that wait for a lock or in a send.
    blocked: Vec<Goroutine>,
    is_holder_gone: bool,
}

impl LongHold {
    /// `goroutines` are those of the peer that are in the student's code, with their ids.
    pub fn new(
        now: Micros,
        peer: NodeId,
        held: &HeldLock,
        goroutines: &[(Option<u64>, Goroutine)],
        line: impl Fn(PlaceId) -> Option<Rc<SourceLocation>>,
    ) -> Option<Self> {
        let since = Micros(held.since);
        if since.after(SHORTEST_HOLD) > now {
            return None;
        }
        let listed = goroutines.iter().find(|(id, _)| id.is_some() && *id == held.goroutine);
        let holder = match (listed, held.sends_at.and_then(&line)) {
            (Some((_, goroutine)), _) => Holder::Waits(goroutine.clone()),
            (None, Some(place)) => {
                Holder::Waits(Goroutine { state: "chan send".into(), place: SourceLocation::clone(&place) })
            }
            (None, None) => Holder::Unknown,
        };
        let hold = Hold { lock: held.lock.clone(), is_read: false, taken_at: line(held.place)?, holder };
        let mut blocked: Vec<Goroutine> = Vec::new();
        for (_, goroutine) in goroutines {
            let is_blocked =
                ["Mutex", "semacquire", "chan send"].iter().any(|word| goroutine.state.contains(word));
            if is_blocked && !blocked.contains(goroutine) && blocked.len() < MAX_GOROUTINES {
                blocked.push(goroutine.clone());
            }
        }
        let is_holder_gone =
            hold.holder == Holder::Unknown && held.goroutine.is_some() && !goroutines.is_empty();
        Some(Self { peer, since, hold, waiters: held.waiters, blocked, is_holder_gone })
    }

    pub fn is_deadlock(&self, now: Micros) -> bool {
        self.since.after(LONGEST_CALL) < now
    }

    /// Its time is when the lock was taken, since nothing happens in the peer after that.
    pub fn finding(&self) -> Finding {
        let taken_at = Some(Rc::clone(&self.hold.taken_at));
        let kind = Kind::Deadlock { goroutines: self.blocked.clone(), holds: vec![self.hold.clone()] };
        match &self.hold.holder {
            Holder::Waits(holder) => {
                Finding::new(self.since, self.peer, kind, Some(Rc::new(holder.place.clone())))
                    .after(Explanation::TookLock, taken_at)
            }
            _ => Finding::new(self.since, self.peer, kind, taken_at),
        }
    }

    pub fn text(&self, now: Micros, names: &Names) -> String {
        let waiters = match self.waiters {
            0 => String::new(),
            1 => ", and another goroutine waits for it".into(),
            count => format!(", and {count} goroutines wait for it"),
        };
        let holder = match &self.hold.holder {
            Holder::Waits(Goroutine { state, place }) => format!(
                " The goroutine that holds it waits in {state} at {}:{}. Release the lock before anything that can block.",
                place.file, place.line
            ),
            _ if self.is_holder_gone => {
                " The goroutine that took it is no longer in your code, so look for a return without an Unlock.".into()
            }
            _ => String::new(),
        };
        let (peer, lock, since, end) =
            (names.of(self.peer), &self.hold.lock, seconds(self.since), seconds(now));
        format!("{peer} holds its lock {lock} from {since} until the test ends at {end}{waiters}.{holder}")
    }
}
