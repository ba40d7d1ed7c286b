//! The clock that a node reads, once it differs from the time of the run.

use crate::raft::Micros;
use crate::scenario::Rate;

/// From `time` on, the clock counts up from `reading` at `rate`.
#[derive(Clone, Copy, Debug)]
struct Segment {
    time: Micros,
    reading: Micros,
    rate: Rate,
}

/// A clock that may drift, jump or stop. A *time* is the run's true time, and a *reading* is what the clock shows then.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Clock {
    current: Segment,
    /// The earlier segments, for converting past readings, such as the end of a lease, to times.
    earlier: Vec<Segment>,
    /// The reading while the clock stands still.
    stopped_at: Option<Micros>,
}

impl Default for Clock {
    fn default() -> Self {
        let current = Segment { time: Micros::ZERO, reading: Micros::ZERO, rate: Rate::RIGHT };
        Self { current, earlier: Vec::new(), stopped_at: None }
    }
}

impl Clock {
    pub const fn rate(&self) -> Rate {
        self.current.rate
    }

    /// The reading at a present or future time, assuming that the clock does not change before then.
    pub fn reading_at(&self, time: Micros) -> Micros {
        let Segment { time: since, reading, rate } = self.current;
        let elapsed = time.0.saturating_sub(since.0).saturating_mul(rate.0.into()) / 1_000;
        self.stopped_at.unwrap_or(reading.after(Micros(elapsed)))
    }

    /// When the clock reaches this reading, or last did. For a reading that the clock skipped, the time of that jump.
    pub fn time_of(&self, reading: Micros) -> Micros {
        if reading == Micros::NEVER {
            return Micros::NEVER;
        }

        // Find the latest segment that starts at or before this reading.
        let mut end = Micros::NEVER;
        for segment in std::iter::once(&self.current).chain(self.earlier.iter().rev()) {
            if let Some(elapsed) = reading.0.checked_sub(segment.reading.0) {
                // Rounded up, so that a timer is due by the clock when its replica is woken.
                let duration = elapsed.saturating_mul(1_000).div_ceil(segment.rate.0.into());
                return segment.time.after(Micros(duration)).min(end);
            }
            end = segment.time;
        }
        Micros::ZERO
    }

    /// Changes the clock's rate, and moves it by `jump` microseconds, but not below zero.
    pub fn change(&mut self, now: Micros, rate: Rate, jump: i64) {
        let reading = Micros(self.reading_at(now).0.saturating_add_signed(jump));
        self.earlier.push(std::mem::replace(&mut self.current, Segment { time: now, reading, rate }));

        if self.stopped_at.is_some() {
            self.stopped_at = Some(reading);
        }
    }

    pub fn stop(&mut self, now: Micros) {
        self.stopped_at = Some(self.reading_at(now));
    }

    pub fn start(&mut self, now: Micros) {
        if self.stopped_at.is_some() {
            self.change(now, self.rate(), 0);
            self.stopped_at = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timer_is_due_at_the_first_time_with_its_reading() {
        for thousandths in [100, 333, 950, 1_000, 1_051, 10_000] {
            let mut clock = Clock::default();
            clock.change(Micros(1_000), Rate::of_thousandths(thousandths), -300);
            for due in (701..3_000).map(Micros) {
                let time = clock.time_of(due);
                assert!(clock.reading_at(time) >= due && clock.reading_at(Micros(time.0 - 1)) < due, "{due}");
            }
        }
    }

    #[test]
    fn a_stopped_clock_loses_the_time_that_it_stood_still() {
        let mut clock = Clock::default();
        clock.stop(Micros(100));
        assert_eq!(clock.reading_at(Micros(400)), Micros(100));
        clock.start(Micros(500));
        assert_eq!(clock.reading_at(Micros(530)), Micros(130));
        assert_eq!([60, 130].map(|reading| clock.time_of(Micros(reading))), [Micros(60), Micros(530)]);
    }

    #[test]
    fn a_skipped_reading_has_the_time_of_the_jump() {
        let mut clock = Clock::default();
        clock.change(Micros(100), Rate::RIGHT, 1_000);
        assert_eq!(clock.time_of(Micros(700)), Micros(100));
    }
}
