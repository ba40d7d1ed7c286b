//! Describes what happened to the host of a replica.

use crate::json::{millis, plain};
use crate::raft::Micros;
use crate::scenario::{Defense, Defenses, Rate};
use crate::sim::cluster::incident::{HostEvent, Incident};
use crate::sim::replica::fault_state::Damage;

use super::narrate::entries;

impl Incident {
    /// The incident as a sentence, in a run with these defenses.
    #[must_use]
    pub fn text(&self, defenses: Defenses) -> String {
        let who = self.replica;
        match self.event {
            HostEvent::Paused => format!("{who} is paused"),
            HostEvent::Resumed { after } if defenses.on(Defense::ClockRunsInPause) => {
                format!("{who} resumes after {} ms", millis(after))
            }
            HostEvent::Resumed { after } => {
                format!(
                    "{who} resumes after {} ms, but by its count of ticks no time has passed",
                    millis(after)
                )
            }
            HostEvent::ClockRuns(rate) => format!("{who}'s clock {}", rate.text()),
            HostEvent::ClockJumped(by) if defenses.on(Defense::MonotonicClock) => {
                format!("{who}'s wall clock jumps {}; its monotonic clock does not", jump(by))
            }
            HostEvent::ClockJumped(by) => {
                format!("{who}'s wall clock jumps {}, and its timers and leases go by that clock", jump(by))
            }
            HostEvent::Wiped => format!("{who}'s disk is wiped"),
            HostEvent::Corrupted(index) => format!("Entry {index} on {who}'s disk is damaged"),
            HostEvent::Truncated { from, last } => {
                format!(
                    "{who} cuts its log at the damaged entry {from}, and loses {}",
                    entries(last.0 - from.0 + 1)
                )
            }
            HostEvent::Refused(damage) => format!("{who} refuses to start: {}", damage.text()),
            HostEvent::BackedUp { term, last } => {
                format!("{who}'s disk is backed up, in term {term} with {}", entries(last.0))
            }
            HostEvent::Restored { from } => {
                format!("{who}'s disk is restored to its state at {} ms", millis(from))
            }
            HostEvent::Rejoined(_) => format!("{who} gets an empty disk, and waits to be added"),
            HostEvent::NoEffect(why) => format!("{who} {why}"),
        }
    }
}

impl Damage {
    /// "its disk is empty"
    #[must_use]
    pub fn text(self) -> String {
        match self {
            Self::Empty => "its disk is empty".into(),
            Self::Entry(index) => format!("the checksum of entry {index} is wrong"),
        }
    }
}

impl Rate {
    /// "runs 5% fast"
    pub fn text(self) -> String {
        let percent = plain(((self.factor() - 1.0).abs() * 1_000.0).round() / 10.0);
        match self {
            Self::RIGHT => "runs at the right speed".into(),
            _ => format!("runs {percent}% {}", if self > Self::RIGHT { "fast" } else { "slow" }),
        }
    }
}

/// "500 ms back"
fn jump(by: i64) -> String {
    format!("{} ms {}", millis(Micros(by.unsigned_abs())), if by < 0 { "back" } else { "ahead" })
}
