//! The runs with a single fault, which the search tries first.

use crate::faults::{Choice, Kind, LONG_MS, Placed, Sent};

use super::{Failure, Run, Search};

/// The most runs with a short fault, and how many are enough once each source's first request has had all kinds.
const MAX_SHORT: usize = 1000;
const ENOUGH_SHORT: usize = 200;

const MAX_LONG: usize = 300;

/// A client that is alone need not wait for another to take over, so this outlasts its deadline of 60 s.
const PAST_DEADLINE_MS: u64 = 61_000;

/// The short faults, and then the long ones, for the requests of a run without faults.
pub(super) fn all(plain: &Run, kinds: &[Kind]) -> Vec<Placed> {
    [short(&plain.sent, kinds), long(plain, kinds)].concat()
}

/// Each kind for the first request from each source, the simplest kind first. Later requests get the remaining runs.
fn short(sent: &[Sent], kinds: &[Kind]) -> Vec<Placed> {
    let mut faults = Vec::new();
    for &kind in kinds {
        let requests = sent.iter().filter(|&&request| kind.fits(request));
        faults.extend(requests.map(|request| Placed { place: request.place, kind, ms: kind.usual_ms() }));
    }
    faults.sort_by_key(|fault| fault.place.round);

    let of_first_requests = faults.partition_point(|fault| fault.place.round == 1);
    if of_first_requests >= ENOUGH_SHORT {
        return spread(&faults[..of_first_requests], MAX_SHORT);
    }

    // Half of the remaining runs go to the next rounds. The others reach even the last request of a long loop.
    let of_early_requests = of_first_requests.midpoint(ENOUGH_SHORT).min(faults.len());
    let mut later = faults.split_off(of_early_requests);

    // A lost answer shows the most: the write has taken effect, and the program does not know it.
    later.sort_by_key(|fault| fault.kind != Kind::LoseAnswer);
    let (lost_answers, others) =
        later.split_at(later.partition_point(|fault| fault.kind == Kind::LoseAnswer));

    faults.extend(spread(lost_answers, ENOUGH_SHORT - faults.len()));
    faults.extend(spread(others, ENOUGH_SHORT - faults.len()));
    faults
}

/// Each kind for the first request from each source. In a task that returns, also for the last one, with which a loop
/// that polls has succeeded. The remaining runs go to the second one, with which a loop renews its lease.
fn long(Run { sent, returned, .. }: &Run, kinds: &[Kind]) -> Vec<Placed> {
    let is_last = |request: &Sent| {
        let last = sent.iter().rfind(|other| other.place.source == request.place.source);
        returned.contains(&request.place.source.task) && last.is_some_and(|last| last.place == request.place)
    };
    let (main, mut second): (Vec<Sent>, Vec<Sent>) =
        sent.iter().partition(|request| request.place.round == 1 || is_last(request));
    second.retain(|request| request.place.round == 2);

    let mut faults = spread(&each_long_kind(&main, kinds), MAX_LONG);
    faults.extend(spread(&each_long_kind(&second, kinds), MAX_LONG - faults.len()));
    faults
}

fn each_long_kind(requests: &[Sent], kinds: &[Kind]) -> Vec<Placed> {
    let mut faults = Vec::new();
    for &kind in kinds {
        let fitting = requests.iter().filter(|&&request| kind.fits_long(request));
        faults.extend(fitting.map(|request| Placed { place: request.place, kind, ms: LONG_MS }));
    }
    faults
}

/// At most `count` of these faults, evenly from the first to the last.
fn spread(faults: &[Placed], count: usize) -> Vec<Placed> {
    let count = count.min(faults.len());
    (0..count).map(|nth| faults[(nth as u64 * faults.len() as u64 / count as u64) as usize]).collect()
}

impl Search<'_> {
    pub(super) fn try_single(&mut self, seed: u64, fault: Placed) -> Option<Failure> {
        if self.harmless.contains(&(seed, fault)) {
            return None;
        }

        let failure = if fault.ms < LONG_MS {
            self.failure_with(seed, vec![fault])
        } else {
            // The test has chosen how long a run may be, and a long fault need not fit in.
            self.try_long(seed, fault).filter(|failure| !failure.is_out_of_time)
        };

        if failure.is_none() {
            self.harmless.push((seed, fault));
        }
        failure
    }

    fn try_long(&mut self, seed: u64, fault: Placed) -> Option<Failure> {
        let run = self.run(seed, Choice::WhileOthersRun(fault));
        let Some(early_end) = run.early_end else { return run.failure };
        let lasted_ms = early_end.lasted_ms;

        // A link shows a fault's duration from its start, so the failure must come again with a fixed one.
        let durations = if run.failure.is_some() {
            vec![lasted_ms.next_multiple_of(1000), lasted_ms, LONG_MS]
        } else if early_end.may_have_deadline && lasted_ms < PAST_DEADLINE_MS {
            vec![PAST_DEADLINE_MS]
        } else {
            Vec::new()
        };
        durations.into_iter().find_map(|ms| self.failure_with(seed, vec![Placed { ms, ..fault }]))
    }
}
