//! The test's waits in a run with faults. They allow for each fault, so that every correct program passes.

use playground_raft::raft::Micros;

use crate::driver::{Driver, TIMEOUT_MS};
use crate::faults::LONG_MS;

/// How many milliseconds a test waits for its tasks, or for a condition.
#[derive(Clone, Copy)]
pub(crate) enum Limit {
    Default(u64),
    /// The test has named this limit, so it is a part of what the test checks.
    Chosen(u64),
}

impl Driver {
    #[track_caller]
    pub(crate) fn stop_faults(&self) {
        self.faults.is_stopped.set(true);
        self.wait_until_faults_are_over();
    }

    /// Also waits for the answers to the tasks' open requests, which a fault or a timeout may have left behind.
    #[track_caller]
    pub(crate) fn wait_until_faults_are_over(&self) {
        let faults = &self.faults;
        if !faults.are_on() {
            return;
        }

        faults.planned.borrow_mut().retain(|planned| planned.is_part_of_cut);
        while self.now() < faults.over_at.get() {
            self.wait(faults.over_at.get(), || None::<()>);
        }

        let mut open = self.executor.all_requests();
        self.wait(self.after(TIMEOUT_MS), || {
            // A request for one replica is sent only once, so it may never get an answer.
            open.retain(|&request| self.operation(request, |one| one.is_open() && one.asks_again()));
            open.is_empty().then_some(())
        });
    }

    /// Like [`wait`](Self::wait), but the limit starts again when a fault ends. An error has the limit in ms.
    #[track_caller]
    pub(crate) fn wait_past_faults<T>(
        &self,
        limit: Limit,
        mut find: impl FnMut() -> Option<T>,
    ) -> Result<T, u64> {
        let (start, returned_before) = (self.now(), self.executor.returned_count());

        loop {
            let limit_ms = || match limit {
                Limit::Default(ms) => {
                    ms + self.lease_time_ms(self.executor.returned_count() - returned_before)
                }
                Limit::Chosen(ms) => ms,
            };
            let deadline = || {
                let from = start.max(self.faults.over_at.get());
                Micros(from.0.saturating_add(limit_ms().saturating_mul(1000).max(1)))
            };

            let until = deadline();
            if let Some(found) = self.wait(until, &mut find) {
                return Ok(found);
            }
            if deadline() <= until {
                let had_lease_time = matches!(limit, Limit::Default(_)) && self.lease_time_ms(0) > 0;
                self.faults.has_used_up_lease_time.set(had_lease_time);
                return Err(limit_ms());
            }
        }
    }

    /// How to choose another limit, with this call. A test with faults has had minutes already.
    pub(crate) fn limit_advice(&self, limit: Limit, call: &str) -> Option<String> {
        let may_be_too_short = matches!(limit, Limit::Default(_)) && !self.faults.are_on();
        may_be_too_short.then(|| format!("For another limit, use `{call}`."))
    }

    /// A correct program may have to wait until a lease ends. Each fault can leave another lease behind, and so can each
    /// task that returns meanwhile.
    fn lease_time_ms(&self, returned: usize) -> u64 {
        if !self.faults.are_on() || self.faults.skips_lease_time.get() {
            return 0;
        }

        let leases = 1 + self.faults.hits.borrow().len() + returned;
        LONG_MS * leases as u64
    }
}
