//! A lock that a peer has held for seconds when the test fails.

use std::rc::Rc;

use crate::guest::engine::message::Names;
use crate::guest::engine::process::{Line, Place};
use crate::guest::protocols::lab::PlaceId;
use crate::guest::report::stalls::who_holds;
use crate::guest::report::words::seconds;
use crate::guest::rules::finding::{Explanation, Finding, Goroutine, Hold, Holder, Kind};
use crate::raft::{Micros, NodeId};

use super::entries::HeldLock;

/// Computing takes next to no virtual time, so whoever holds a lock this long is waiting for something.
const SHORTEST_HOLD: Micros = Micros(1_000_000);

/// The lab's network fails any call within 7 s. A holder that waits for longer will never go on.
const LONGEST_CALL: Micros = Micros(7_500_000);

const MOST_GOROUTINES: usize = 6;

pub struct LongHold {
    pub peer: NodeId,
    pub since: Micros,
    hold: Hold,
    waiters: usize,
}

impl LongHold {
    pub fn new(now: Micros, peer: NodeId, held: &HeldLock, line: impl Fn(PlaceId) -> Line) -> Option<Self> {
        let since = Micros(held.since);
        if since.after(SHORTEST_HOLD) > now {
            return None;
        }
        let waits = |state: &str, place: Option<PlaceId>| {
            Some(Holder::Waits(Goroutine { state: state.into(), place: Place::clone(&*line(place?)?) }))
        };
        let holder = if held.holder.as_deref() == Some("returned") {
            Holder::HasReturned
        } else {
            let elsewhere = || waits(held.waits_in.as_ref()?, held.waits_at);
            waits("chan send", held.sends_at).or_else(elsewhere).unwrap_or(Holder::Unknown)
        };
        let hold = Hold { lock: held.lock.clone(), is_read: false, taken_at: line(held.place)?, holder };
        Some(Self { peer, since, hold, waiters: held.waiters })
    }

    pub fn is_deadlock(&self, now: Micros) -> bool {
        self.hold.holder == Holder::HasReturned || self.since.after(LONGEST_CALL) < now
    }

    /// `goroutines` are all those of the peer.
    pub fn finding(&self, now: Micros, goroutines: &[Goroutine]) -> Finding {
        let mut blocked: Vec<Goroutine> = Vec::new();
        for goroutine in goroutines {
            let is_blocked =
                ["Mutex", "semacquire", "chan send"].iter().any(|word| goroutine.state.contains(word));
            if is_blocked && !blocked.contains(goroutine) && blocked.len() < MOST_GOROUTINES {
                blocked.push(goroutine.clone());
            }
        }
        let taken_at = Some(Rc::clone(&self.hold.taken_at));
        let kind = Kind::Deadlock { goroutines: blocked, holds: vec![self.hold.clone()] };
        match &self.hold.holder {
            Holder::Waits(holder) => Finding::new(now, self.peer, kind, Some(Rc::new(holder.place.clone())))
                .after(Explanation::TookLock, taken_at),
            _ => Finding::new(now, self.peer, kind, taken_at),
        }
    }

    pub fn text(&self, names: &Names) -> String {
        let waiters = match self.waiters {
            0 => String::new(),
            1 => ", and another goroutine is waiting for it".into(),
            count => format!(", and {count} goroutines are waiting for it"),
        };
        let holder = who_holds("", std::slice::from_ref(&self.hold));
        // The first sentence of that text names a waiter, which ours has done already.
        let holder = holder.find(" A goroutine took").map_or("", |at| &holder[at..]);
        let (peer, since) = (names.of(self.peer), seconds(self.since));
        format!("{peer} has not released its lock {} since {since}{waiters}.{holder}", self.hold.lock)
    }
}
