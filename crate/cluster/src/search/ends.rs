//! The durations of one fault that are worth a run.
//!
//! Until its fault ends, a run does not depend on the duration. So a *probe*, which is a run with a lasting fault, shows
//! every step after which a shorter one could end.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use playground_raft::kv::Op;
use playground_raft::raft::Micros;

use crate::driver::{Driver, Step};
use crate::faults::{Hit, Kind, LONG_MS, SHORT_MS};

/// While time costs work, the probes of a fault get longer in these stages. So a sample reaches short leases first.
pub(super) const STAGES_MS: [u64; 4] = [SHORT_MS, 20_000, 90_000, LONG_MS];

/// How many of a client's requests after its fault are placed between those of the others.
const MAX_PLACED: usize = 6;

/// What a probe has shown.
pub(super) struct Probed {
    /// The other clients' requests, each with its arrival.
    others: Vec<(Micros, Rc<Op>)>,
    /// The durations in the plan, up to that of the probe.
    planned_ms: RefCell<BTreeSet<u64>>,
}

impl Probed {
    /// Also returns the durations above `known_ms` with which the fault ends right after a step, with that step's depth.
    pub(super) fn of(
        hit: &Hit,
        driver: &Driver,
        steps: &[Step],
        known_ms: u64,
    ) -> (Self, BTreeMap<u64, usize>) {
        let mut ends = ends_after_steps(hit, driver, steps);

        ends.retain(|&ms, _| known_ms < ms && ms < hit.fault.ms);

        // `next_order_ms` only looks for longer faults, so it must start at the stage's shortest.
        if !ends.is_empty() || (known_ms == 0 && hit.fault.ms > 1) {
            ends.insert(known_ms + 1, 0);
        }

        let of_other = |step: &Step| {
            let request = step.request.as_ref().filter(|request| request.client != hit.client)?;
            Some((step.at, Rc::clone(&request.op)))
        };
        let planned_ms = ends.keys().copied().chain([hit.fault.ms]).collect();

        (
            Self {
                others: steps.iter().filter_map(of_other).collect(),
                planned_ms: RefCell::new(planned_ms),
            },
            ends,
        )
    }

    /// An end places only the client's next request. With a longer fault than in this run, a later request may pass
    /// another client's. Returns the next such duration, unless the plan has a run with that order of requests.
    pub(super) fn next_order_ms(&self, hit: &Hit, driver: &Driver) -> Option<u64> {
        let mut changes_ms = BTreeSet::new();

        for (arrived, op) in driver.requests_moved_by(hit).into_iter().take(MAX_PLACED) {
            let conflicts = |other: &Op| other.key() == op.key() && (other.is_write() || op.is_write());
            let later = self.others.iter().filter(|(at, other)| *at > arrived && conflicts(other));
            changes_ms.extend(later.map(|(at, _)| hit.fault.ms + (at.0 - arrived.0) / 1000 + 1));
        }

        let mut planned_ms = self.planned_ms.borrow_mut();
        let next_planned_ms = *planned_ms.range(hit.fault.ms + 1..).next()?;

        // The latencies differ in each run, so no duration can aim at an order that lasts less than that difference.
        let margin_ms = driver.latency_spread().0 / 1000;
        let changes_ms: Vec<u64> = changes_ms.into_iter().take_while(|&ms| ms <= next_planned_ms).collect();
        let [from_ms, _] = changes_ms.array_windows().find(|[from, until]| until - from > 2 * margin_ms)?;

        let ms = from_ms + margin_ms;
        planned_ms.insert(ms).then_some(ms)
    }
}

fn ends_after_steps(hit: &Hit, driver: &Driver, steps: &[Step]) -> BTreeMap<u64, usize> {
    let kind = hit.fault.kind;
    let waits = if kind == Kind::CutOff { driver.waits_of(hit.client) } else { Vec::new() };

    let mut ends = BTreeMap::new();

    for step in steps.iter().filter(|step| step.at > hit.counts_from) {
        let end = match kind {
            // Nobody waits for a late write, so only its place among the requests for its key matters.
            Kind::Late if step.request.as_ref().is_none_or(|request| request.op.key() != hit.op.key()) => {
                continue;
            }
            // Between an error and its next request, a client cannot notice when its cut ends.
            Kind::CutOff => {
                let lost = &waits[..waits.partition_point(|wait| wait.start <= step.at)];
                lost.iter().map(|wait| wait.end).max().map_or(step.at, |last_error| last_error.min(step.at))
            }
            _ => step.at,
        };

        let ms = end.0.saturating_sub(hit.counts_from.0) / 1000 + 1;

        // A cut that ends just before the client's own request lets that one through.
        let is_own = step.request.as_ref().is_some_and(|request| request.client == hit.client);
        let just_before = (kind == Kind::CutOff && is_own && ms > 2).then(|| ms - 2);

        for ms in just_before.into_iter().chain([ms]) {
            let depth = ends.entry(ms).or_insert(step.depth);
            *depth = step.depth.min(*depth);
        }
    }
    ends
}

/// How long the next probe of this fault lasts. `None` if a longer fault could change nothing.
pub(super) fn next_probe_ms(hit: &Hit, driver: &Driver) -> Option<u64> {
    // A cut's last error comes at its end, so we look at the moment before.
    let last_moment = Micros(hit.ends_at().0 - 1000);

    // A client that has sent its last request cannot notice a longer cut.
    if hit.fault.kind == Kind::CutOff
        && driver.waits_of(hit.client).iter().all(|wait| wait.end <= last_moment)
    {
        return None;
    }

    // If everybody waits for the fault's end, only the clock can tell how long that takes.
    if !driver.is_anything_pending_at(last_moment) {
        return driver.faults.has_read_clock.get().then_some(LONG_MS);
    }

    let second_half = hit.counts_from.after(Micros::from_millis(hit.fault.ms / 2))..hit.ends_at();
    let does_time_cost_work = driver.scenario.replicas > 1 || driver.has_served_in(second_half);
    STAGES_MS.into_iter().find(|&ms| ms > hit.fault.ms && (does_time_cost_work || ms == LONG_MS))
}
