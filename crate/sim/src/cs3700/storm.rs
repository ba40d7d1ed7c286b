//! Detects message storms: replicas that send far more messages than they need to.
//!
//! A request or a heartbeat needs one round trip to each follower, and an election a few more. A second in
//! which replicas send more than [`STORM`] times what its requests and heartbeats need is a storm. So is a
//! run that reaches max_packets.

use crate::raft::Micros;
use crate::sim::Scenario;

/// A storm is this many times the messages needed.
const STORM: u64 = 4;

const SECOND: u64 = 1_000_000;

/// Counts messages and requests per second.
#[derive(Clone, Debug)]
pub struct Gauge {
    /// Messages per request or round of heartbeats: a round trip to each follower.
    round: u64,
    /// Rounds in a second without requests: heartbeats, and one for each replica that may stand for election.
    idle_rounds: u64,
    /// The end of the current second.
    until: Micros,
    /// Messages and requests at its beginning, and now.
    before: (u64, u64),
    now: (u64, u64),
    /// Requests of the previous second, whose messages may come late.
    late: u64,
    storm: Option<Micros>,
}

impl Gauge {
    /// A gauge for a run of this scenario.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        let replicas = u64::from(scenario.replicas);
        Self {
            round: 2 * (replicas - 1),
            idle_rounds: SECOND.div_ceil(scenario.raft.heartbeat.0.max(1)) + replicas,
            until: Micros(SECOND),
            before: (0, 0),
            now: (0, 0),
            late: 0,
            storm: None,
        }
    }

    /// Records the total messages and requests up to `now`, including this event.
    #[inline]
    pub fn read(&mut self, now: Micros, messages: u64, requests: u64) {
        if now >= self.until {
            self.close();
            self.until = Micros((now.0 / SECOND + 1) * SECOND);
        }
        self.now = (messages, requests);
    }

    /// The second is over.
    fn close(&mut self) {
        self.judge();
        self.late = self.now.1 - self.before.1;
        self.before = self.now;
    }

    fn judge(&mut self) {
        let (messages, requests) = (self.now.0 - self.before.0, self.now.1 - self.before.1);
        let needed = self.round * (requests + self.late + self.idle_rounds);
        if self.storm.is_none() && messages > STORM * needed {
            self.storm = Some(Micros(self.until.0 - SECOND));
        }
    }

    /// The start of the first second with a storm, if any. The current second counts too.
    #[must_use]
    pub fn storm(&self) -> Option<Micros> {
        let mut gauge = self.clone();
        gauge.judge();
        gauge.storm
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Five replicas with 20 heartbeats a second: 8 messages a request, and 8 × 25 without one.
    fn gauge() -> Gauge {
        Gauge::new(&Scenario::default())
    }

    #[test]
    fn a_storm_starts_one_message_above_four_times_the_need() {
        for (messages, storm) in [(4 * 200, None), (4 * 200 + 1, Some(Micros(0)))] {
            let mut gauge = gauge();
            gauge.read(Micros(999_999), messages, 0);
            assert_eq!(gauge.storm(), storm);
            gauge.read(Micros(5_000_000), messages, 0);
            assert_eq!(gauge.storm(), storm, "also when it is over");
        }
    }

    #[test]
    fn requests_of_this_second_and_the_previous_one_raise_the_need() {
        let mut gauge = gauge();
        gauge.read(Micros(500_000), 0, 10);
        gauge.read(Micros(1_500_000), 4 * (200 + 8 * 15), 15);
        assert_eq!(gauge.storm(), None);
        gauge.read(Micros(2_500_000), 4 * (200 + 8 * 15) + 4 * (200 + 8 * 5) + 1, 15);
        assert_eq!(gauge.storm(), Some(Micros(2_000_000)));
    }
}
